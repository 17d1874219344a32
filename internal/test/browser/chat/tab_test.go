//go:build slow && unix

package chat

import (
	"fmt"
	"testing"

	"github.com/cajun-go/cajun/internal/test/browser/chromium"
)

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// tab is a page of the chat.
type tab struct{ *chromium.Tab }

// eval is Eval with a format, and returns the value as a text.
func (p tab) eval(format string, args ...any) string {
	p.T.Helper()
	return fmt.Sprint(p.Eval(fmt.Sprintf(format, args...)))
}

// until is Until with a format.
func (p tab) until(format string, args ...any) {
	p.T.Helper()
	p.Until(fmt.Sprintf(format, args...))
}

// sees waits until an element has a text. A missing element has the empty text.
func (p tab) sees(selector, text string) {
	p.T.Helper()
	p.until(`($(%q)?.textContent ?? "") === %q`, selector, text)
}

// click waits until an element is visible, and clicks it.
func (p tab) click(selector string) {
	p.T.Helper()
	p.until(`$(%q)?.checkVisibility() && ($(%[1]q).click(), true)`, selector)
}

// write types a text into a field.
func (p tab) write(selector, text string) {
	p.T.Helper()
	p.until(`$(%q)?.checkVisibility() && ($(%[1]q).focus(), true)`, selector)
	p.Type(text)
}

// enter presses the Enter key.
func (p tab) enter() {
	p.T.Helper()
	p.Key('\r')
}
