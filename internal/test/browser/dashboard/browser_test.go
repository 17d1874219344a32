//go:build slow && unix

package dashboard

import (
	"fmt"
	"testing"

	"github.com/cajun-go/cajun/internal/test/browser/chromium"
)

// browser opens the pages of the console.
type browser struct{ *chromium.Browser }

func newBrowser(t *testing.T) *browser {
	t.Helper()
	return &browser{chromium.Start(t)}
}

// tab is an open page.
type tab struct{ *chromium.Tab }

// view describes the screen of a tab.
type view struct {
	width, height int
	scheme        string
	// speed divides the time of all timers of the page.
	speed int
}

// open opens an address. The tab fails the test if the page logs an error.
func (b *browser) open(t *testing.T, v view, address string) *tab {
	t.Helper()
	p := &tab{b.NewTab(t)}
	p.Screen(v.width, v.height, v.scheme)
	p.Prepare(fmt.Sprintf(`{ const wait = setTimeout; window.setTimeout = (f, ms) => wait(f, ms / %d) }`, max(v.speed, 1)))
	p.Navigate(address)
	return p
}

// sees waits until the page shows all texts.
func (p *tab) sees(texts ...string) {
	p.T.Helper()
	for _, text := range texts {
		p.Until(fmt.Sprintf("document.body.innerText.includes(%q)", text))
	}
}

// press clicks the first enabled button or link with a text, only in the dialog if there is one. It finds and clicks in one step,
// because the page can change between two.
func (p *tab) press(text string) {
	p.T.Helper()
	p.Until(fmt.Sprintf(`[...document.querySelectorAll($("dialog") ? "dialog[open] button" : "button, a")].find(e =>
		!e.disabled && e.innerText.trim() === %q).click() ?? true`, text))
}
