//go:build slow && unix

package dashboard

import (
	"slices"
	"testing"
)

// testProcesses goes from the list of a kind to a timeline, and cancels the process.
func testProcesses(t *testing.T, b *browser) {
	s := newShop(t)
	p := b.open(t, view{1280, 400, "light", 1}, s.address+"/#/processes?kind=bank.v1.Account")
	p.sees("refund decision", "the server is away")
	p.Until(`[...document.querySelectorAll("td .badge")].some(b => b.innerText === "queued")`)
	p.audit("wcag2a", "wcag2aa", "best-practice")
	p.photograph("processes")

	p = b.open(t, view{1280, 560, "light", 1}, s.address+"/#/processes")
	p.sees("Open workflows of Auction", `the code comes to "weigh"`)
	p.Until(`[...document.querySelectorAll("table[aria-label=Counts] tbody tr")]
		.map(r => [...r.cells].map(c => c.innerText.replace("–", "").trim()).join("|")).join() === "Ship|2||1||||1||,Ship|3||2||||||"`)
	p.audit("wcag2a", "wcag2aa", "best-practice")
	p.photograph("versions")

	p = b.open(t, view{1280, 640, "light", 1}, s.address+"/#/processes?kind=bank.v1.Account&status=FAILING")
	p.sees("Remind")
	p.Until(`$("table[aria-label=Workflows]")?.innerText.includes("Fulfil") === false`)
	p.press("Remind")
	p.sees("not needed", "branch 0 finished first", `"receipt":"<b>r-81</b>"`, "48 bytes, not shown", "after 2 failed attempts", "next attempt in")
	p.Until(`$("td a[href='#/actors/shop.v1.Auction/lamp']") && $("dd a[href='#/processes/shop.v1.Auction/lamp?id=12']") && true`)
	p.audit("wcag2a", "wcag2aa", "best-practice")
	p.photograph("timeline")
	p.press("Cancel and compensate")
	p.sees("ends when its compensations have run")
	p.press("Cancel and compensate")
	p.sees("Cancel and compensate: done.")
	if got := s.Changes(); !slices.Equal(got, []string{"compensate bank.v1.Account/acc-001/5"}) {
		t.Errorf("the changes are %q", got)
	}

	p = b.open(t, view{390, 1300, "dark", 1}, s.address+"/#/processes/bank.v1.Account/acc-001?id=5")
	p.sees("not needed")
	p.Until(`document.documentElement.scrollWidth <= innerWidth`)
	p.photograph("timeline-phone")
}
