//go:build slow && unix

package dashboard

import (
	"fmt"
	"net/http"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/page"
	"google.golang.org/protobuf/types/known/durationpb"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

var desktop = view{width: 1280, height: 900, scheme: "light"}

// TestPage runs tests of the page in one browser.
func TestPage(t *testing.T) {
	b := newBrowser(t)
	for name, test := range map[string]func(*testing.T, *browser){
		"Views":        testViews,
		"DeadLetters":  testDeadLetters,
		"Operations":   testOperations,
		"Timers":       testTimers,
		"Calls":        testCalls,
		"Watch":        testWatch,
		"Table":        testTable,
		"History":      testHistory,
		"Rows":         testRows,
		"Queues":       testQueues,
		"Processes":    testProcesses,
		"Pause":        testPause,
		"Overload":     testOverload,
		"Stalled":      testStalled,
		"HostileKey":   testHostileKey,
		"Search":       testSearch,
		"Outage":       testOutage,
		"HiddenData":   testHiddenData,
		"Polling":      testPolling,
		"ClearOfShown": testClearOfShown,
		"LostReply":    testLostReply,
		"DeadRequests": testDeadRequests,
		"HangingStep":  testHangingStep,
		"SlowDryRun":   testSlowDryRun,
		"SlowSteps":    testSlowSteps,
		"Widths":       testWidths,
	} {
		t.Run(name, func(t *testing.T) { test(t, b) })
	}
}

// testViews opens each view, and checks its data and its accessibility.
func testViews(t *testing.T, b *browser) {
	s := newShop(t)
	for address, texts := range map[string][]string{
		"":                               {"cannot reach", "36.3k", "Account.Refund", "lamp-1874", "stuck", "panicked", "Busiest homes", "globex"},
		"nodes":                          {"leader", "10.0.0.2:8080", "i/o timeout", "2 shards", "5: shop-2 → shop-1"},
		"methods":                        {"Auction.Bid", "aborted"},
		"actors":                         {"acc-099", "not enough money", "Page 1"},
		"actors?busy=1&key=lamp":         {"lamp-1874", "lamp-0021", "shop.v1.Auction / lamp"},
		"actors/bank.v1.Account/acc-003": {`"balance": "120"`, "failed_precondition", "every 24 h", "Refund on Auction", "Deposit (received)"},
		"tables":                         {"acc-001", "<b>Bob</b>", "1 to 3 of 3"},
		"dead-letters":                   {"the payment provider answers 503", "may have run", "acc-2"},
		"timers?kind=shop.v1.Auction":    {"AddInterest", "in 23 h", "0 2 * * MON-FRI Europe/Berlin"},
		"events?type=SHARD_MOVED":        {"Account: shard 5 moved from shop-0 to shop-2"},
		"nothing":                        {"Page not found"},
	} {
		t.Run(address, func(t *testing.T) {
			p := b.open(t, desktop, s.address+"/#/"+address)
			p.sees(texts...)
			p.audit("wcag2a", "wcag2aa", "wcag21aa", "best-practice")
			p.Scheme("dark")
			p.audit("wcag2aa")
		})
	}
}

// audit looks for barriers for people with disabilities, such as low contrast and fields without a name, if everything
// runs.
func (p *tab) audit(rules ...string) {
	p.T.Helper()
	if !thorough.On() {
		return
	}
	axe, err := os.ReadFile("../../../../console/internal/ui/web/node_modules/axe-core/axe.min.js")
	if err != nil {
		p.T.Fatal(err)
	}
	p.Eval(string(axe) + "; 0")
	p.Eval(`window.text = v => v.help + ": " + v.nodes.slice(0, 3).map(n => n.html + " " + n.failureSummary).join("; ")`)
	found := p.Eval(fmt.Sprintf(`axe.run({ runOnly: %q.split(" ") }).then(r => r.violations.map(text).join("\n"))`,
		strings.Join(rules, " ")))
	if found != "" {
		p.T.Error(found)
	}
}

func testTable(t *testing.T, b *browser) {
	p := b.open(t, desktop, newShop(t).address+"/#/tables?kind=bank.v1.Account&where=cents>100")
	p.press("cents")
	p.Until(`document.querySelector("[aria-sort=ascending]")?.innerText.includes("cents")`)
	p.press("cents")
	p.Until(`document.querySelector("td")?.innerText == "acc-002"`)
	p.Eval(`URL.createObjectURL = blob => (blob.text().then(text => (window.csv = text)), "data:,"); 0`)
	p.press("Download CSV")
	p.Until(`window.csv?.startsWith("key,cents,owner\nacc-002,240")`)
	p.Eval(`location.hash = "#/tables?where=nothing"`)
	p.sees("there is no such column")
}

func testDeadLetters(t *testing.T, b *browser) {
	s := newShop(t)
	p := b.open(t, desktop, s.address+"/#/dead-letters")
	p.press("Resend")
	p.sees("Resend the message Refund (ID 7) to Auction / lamp?")
	p.press("Do not resend")
	p.Until(`!document.querySelector("dialog")`)
	if got := s.Changes(); len(got) > 0 {
		t.Errorf("a cancelled dialog has changed %q", got)
	}
	p.press("Resend")
	p.press("Resend message")
	p.sees("1 dead letter resent.")
	p.Until(`!document.body.innerText.includes("acc-0")`)
	p.press("Discard all")
	p.sees("This cannot be undone.")
	p.press("Discard 2 dead letters")
	p.sees("2 dead letters discarded.", "No dead letters.")
	want := []string{"resend bank.v1.Account/acc-0/7",
		"discard bank.v1.Account/acc-1/8", "discard bank.v1.Account/acc-2/9"}
	if got := s.Changes(); !slices.Equal(got, want) {
		t.Errorf("changes %q, want %q", got, want)
	}
}

func testOperations(t *testing.T, b *browser) {
	s := newShop(t)
	p := b.open(t, desktop, s.address+"/#/nodes")
	p.press("Drain")
	p.sees("Drain shop-0?", "hands off 42 shards")
	p.press("Drain shop-0")
	p.sees("shop-0 has started draining")
	p.Eval(`location.hash = "#/actors/bank.v1.Account/a%2Fb%20%25"`)
	p.press("Passivate")
	p.sees("Passivate a/b %?")
	p.press("Passivate")
	p.sees("a/b % is being passivated")
	want := []string{"drain session-shop-0", "passivate bank.v1.Account/a/b %"}
	if got := s.Changes(); !slices.Equal(got, want) {
		t.Errorf("changes %q, want %q", got, want)
	}
}

func testTimers(t *testing.T, b *browser) {
	s := newShop(t)
	p := b.open(t, desktop, s.address+"/#/timers?kind=bank.v1.Account")
	p.press("Pause")
	p.sees("Pause: the timer interest of acc-001?")
	p.press("Pause timer")
	p.sees("paused")
	p.Eval(`location.hash = "#/actors/bank.v1.Account/acc-001"`)
	p.sees("paused", "0 2 * * MON-FRI Europe/Berlin")
	p.press("Resume")
	p.sees("once for all missed times")
	p.press("Resume timer")
	p.Until(`!document.body.innerText.includes("paused")`)
	p.press("Skip")
	p.press("Skip this call")
	p.sees("Skip: done.")
	p.press("Run now")
	p.press("Run timer now")
	p.sees("Run now: done.")
	p.press("Remove")
	p.sees("Only the application can set it again")
	p.press("Remove timer")
	p.sees("Remove: done.")
	want := []string{"pause bank.v1.Account/acc-001/interest", "resume bank.v1.Account/acc-001/interest",
		"skip bank.v1.Account/acc-001/interest", "run bank.v1.Account/acc-001/interest", "remove bank.v1.Account/acc-001/interest"}
	if got := s.Changes(); !slices.Equal(got, want) {
		t.Errorf("changes %q, want %q", got, want)
	}
}

// testPause checks that each page shows a pause in red, until it ends.
func testPause(t *testing.T, b *browser) {
	s := newShop(t)
	s.set(func(s *shop) { s.paused = true })
	p := b.open(t, desktop, s.address)
	for _, view := range []string{"", "nodes", "methods", "actors", "dead-letters", "timers", "events", "actors/bank.v1.Account/a"} {
		p.Eval(fmt.Sprintf(`location.hash = "#/%s"`, view))
		p.Until(`document.querySelector("[role=alert] .notice.bad")?.innerText.includes("Timers and async messages are paused.")`)
	}
	p.press("Resume")
	p.sees("Resume shop?", "including their side effects on other systems")
	p.press("Resume")
	p.Until(`!document.querySelector("[role=alert]")`)
	if got := s.Changes(); !slices.Equal(got, []string{"resume"}) {
		t.Errorf("changes %q", got)
	}
}

// testOverload has a method that is refused, one that waits for long, one that waits for a moment, and full memory.
func testOverload(t *testing.T, b *browser) {
	s := newShop(t)
	s.set(func(s *shop) {
		s.lanes = []*adminv1.Lane{
			{Kind: "shop.v1.Auction", Method: "Bid", Running: 12, Limit: 12, Waiting: 345, Refuses: true, Bottleneck: "commits",
				Reason: "commits wait", Advice: "buy disks"},
			{Method: "Atomically", Waiting: 7, LongestWait: durationpb.New(3 * time.Second), Bottleneck: "processor"},
			{Kind: "shop.v1.Auction", Method: "Brief", Waiting: 1, LongestWait: durationpb.New(time.Millisecond)},
			{Bottleneck: "memory", Refuses: true},
		}
	})
	p := b.open(t, desktop, s.address)
	p.sees("shop-1 is overloaded (commits). It rejects calls to", "Auction.Bid, because commits wait: buy disks.")
	p.Eval(`location.hash = "#/nodes"`)
	p.sees("overloaded: commits", "Auction.Bid", "345", "Atomically", "processor", "new actors", "memory")
	p.Until(`!document.body.innerText.includes("Brief")`)
}

func testStalled(t *testing.T, b *browser) {
	s := newShop(t)
	s.set(func(s *shop) {
		s.stalled = []*adminv1.StalledWork{{Work: "sql_copy", Subject: "shop.v1.Auction", Node: "shop-2", Error: "the trigger raised " + hostile}}
	})

	p := b.open(t, desktop, s.address)
	p.sees("Stalled background work", "sql_copy", "the trigger raised "+hostile)
}

// testHostileKey checks that HTML in a key stays text in lists, links, titles and dialogs.
func testHostileKey(t *testing.T, b *browser) {
	s := newShop(t)
	s.set(func(s *shop) { s.key = hostile })
	p := b.open(t, desktop, s.address)
	p.sees(hostile)
	p.Eval(`[...document.querySelectorAll("a")].find(a => a.innerText.includes("<img")).click()`)
	p.Until(fmt.Sprintf(`document.querySelector("h1").innerText === %q`, hostile))
	p.press("Passivate")
	p.sees("Passivate " + hostile + "?")
	if n := p.Eval(`document.querySelectorAll("main img, dialog img").length`); n != 0.0 {
		t.Errorf("the page has %v images from a key", n)
	}
	if title := fmt.Sprint(p.Eval("document.title")); title != hostile+" · shop" {
		t.Errorf("the title is %q", title)
	}
}

func testSearch(t *testing.T, b *browser) {
	s := newShop(t)
	p := b.open(t, desktop, s.address)
	p.sees("36.3k")
	p.Key('/')
	p.Type("account/acc-12")
	p.Key('\r')
	p.Until(`document.querySelectorAll("tbody tr").length === 10`)
	if got := p.Eval("location.hash"); got != "#/actors?kind=bank.v1.Account&key=acc-12" {
		t.Errorf("the address is %v", got)
	}
}

// testOutage checks that the page shows that its data is old or not complete, and continues afterwards.
func testOutage(t *testing.T, b *browser) {
	s := newShop(t)
	v := desktop
	v.speed = 20
	p := b.open(t, v, s.address)
	p.sees("36.3k")
	s.set(func(s *shop) { s.missing = "shop-2" })
	p.sees("No response from node shop-2", "24.1k")
	s.set(func(s *shop) { s.down = http.StatusServiceUnavailable })
	p.sees("is not responding (HTTP status 503)", "The page shows data from", "24.1k")
	late := b.open(t, v, s.address)
	late.sees("is not responding")
	late.Until(`[...document.querySelectorAll(".figure strong")].every(e => e.innerText === "–")`)
	p.Call(page.BringToFront, cdp.Empty{}) // a page behind another one is hidden
	s.set(func(s *shop) { s.down = http.StatusUnauthorized })
	p.sees("Sign in first.")
	s.set(func(s *shop) {
		s.down = 0
		s.missing = ""
	})
	p.sees("36.3k")
	p.Until(`!document.querySelector("[role=alert]")`)
}

func testHiddenData(t *testing.T, b *browser) {
	s := newShop(t)
	s.set(func(s *shop) { s.blind = true })
	p := b.open(t, desktop, s.address+"/#/actors")
	p.sees("You do not have permission to view keys.", "Account / hidden key")
	p.Eval(`location.hash = "#/actors/bank.v1.Account/acc-003"`)
	p.sees("you do not have permission to view it")
}

// testPolling checks that the page never repeats a request that has no answer yet, and that a hidden page is silent.
func testPolling(t *testing.T, b *browser) {
	s := newShop(t)
	v := desktop
	v.speed = 100
	p := b.open(t, v, s.address)
	s.awaitStatistics(p, 10)
	s.set(func(s *shop) {
		for method, most := range s.most {
			if most > 1 {
				t.Errorf("%d requests for %s at the same time", most, method)
			}
		}
	})
	hide := func(hidden bool) {
		p.Eval(fmt.Sprintf(`Object.defineProperty(document, "hidden", { value: %t, configurable: true })
			document.dispatchEvent(new Event("visibilitychange"))`, hidden))
	}
	hide(true)
	// The page counts, because an earlier request can still be on its way to the server.
	p.Eval(`{ const send = fetch; window.requests = 0; window.fetch = (...args) => (requests++, send(...args)) }; 0`)
	for running := 1; running > 0; { // the last answers, and the end of the stream
		running = 0
		s.set(func(s *shop) {
			for _, n := range s.running {
				running += n
			}
		})
	}
	p.Eval("new Promise(done => setTimeout(done, 60000))") // a minute of the page's time
	if n := p.Eval("requests"); n != 0.0 {
		t.Errorf("a hidden page has made %v requests", n)
	}
	hide(false)
	p.Until("requests > 0")
	s.awaitStatistics(p, 2)
	p.sees("36.3k")
	if text := fmt.Sprint(p.Eval("document.body.innerText")); strings.Contains(text, "is not responding") {
		t.Error("the page reports an error after it was hidden")
	}
}
