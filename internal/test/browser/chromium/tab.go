//go:build slow

package chromium

import (
	"context"
	"fmt"
	"sync"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/css"
	"github.com/chromedp/cdproto/dom"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/cdproto/log"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// Tab is a page, which is closed at the end of the test T. Its methods end that test if they fail. An exception or a violation of the
// policy in the page fails it, too.
type Tab struct {
	T   *testing.T
	ctx context.Context

	mu     sync.Mutex
	faults []string
}

// NewTab opens an empty page in front of the others, which then count as hidden.
func (b *Browser) NewTab(t *testing.T) *Tab {
	t.Helper()
	return b.open(t, chromedp.WithNewWindow(false))
}

// NewWindow opens an empty page that always counts as visible, and has the focus.
func (b *Browser) NewWindow(t *testing.T) *Tab {
	t.Helper()
	p := b.open(t, chromedp.WithNewWindow(true))
	p.Call(emulation.SetFocusEmulationEnabled, emulation.SetFocusEmulationEnabledParams{Enabled: true})
	return p
}

func (b *Browser) open(t *testing.T, where chromedp.ContextOption) *Tab {
	t.Helper()
	p := &Tab{T: t}
	ctx, closeTab := chromedp.NewContext(b.ctx, where, chromedp.WithListener(p.noteFault))
	p.ctx = ctx
	t.Cleanup(func() {
		p.reportFaults()
		closeTab()
	})

	check(t, chromedp.Do(ctx))

	// chromedp would get an event for each frame of a socket and each change of the document, which slows down a page in real time.
	p.Call(network.Disable, cdp.Empty{})
	p.Call(css.Disable, cdp.Empty{})
	p.Call(dom.Disable, cdp.Empty{})
	return p
}

// noteFault keeps an event that shows an error of the page. Failed requests are none, because tests cause them.
func (p *Tab) noteFault(event any) {
	p.mu.Lock()
	defer p.mu.Unlock()

	switch e := event.(type) {
	case *runtime.EventExceptionThrown:
		p.faults = append(p.faults, (&chromedp.ExceptionError{ExceptionDetails: e.ExceptionDetails}).Error())
	case *log.EventEntryAdded:
		if e.Entry.Level == log.EntryLevelError && e.Entry.Source != log.EntrySourceNetwork {
			p.faults = append(p.faults, e.Entry.Text)
		}
	}
}

func (p *Tab) reportFaults() {
	p.mu.Lock()
	defer p.mu.Unlock()

	for _, fault := range p.faults {
		p.T.Errorf("a page has an error: %s", fault)
	}
}

// run runs an action of chromedp, and returns its value.
func (p *Tab) run[T any](action chromedp.Action[T]) T {
	p.T.Helper()
	ctx, cancel := context.WithTimeout(p.ctx, commandTimeout)
	defer cancel()

	value, err := chromedp.Run(ctx, action)
	check(p.T, err)
	return value
}

// Call sends a command of the DevTools protocol, and returns its result.
func (p *Tab) Call[P, R any](command cdp.Command[P, R], params P) R {
	p.T.Helper()
	return p.run(func(ctx context.Context, _ *chromedp.Target) (R, error) { return chromedp.Call(ctx, command, params) })
}

// Screen sets the size of the screen, and the scheme "light" or "dark". A narrow screen is that of a phone.
func (p *Tab) Screen(width, height int, scheme string) {
	p.T.Helper()
	p.Call(emulation.SetDeviceMetricsOverride,
		emulation.SetDeviceMetricsOverrideParams{Width: int64(width), Height: int64(height), DeviceScaleFactor: 1, Mobile: width < 600})
	p.Scheme(scheme)
}

// Scheme sets the scheme "light" or "dark".
func (p *Tab) Scheme(scheme string) {
	p.T.Helper()
	p.Call(emulation.SetEmulatedMedia,
		emulation.SetEmulatedMediaParams{Features: []*emulation.MediaFeature{{Name: "prefers-color-scheme", Value: scheme}}})
}

// Prepare lets each page that the tab loads from now on run a script before its own ones.
func (p *Tab) Prepare(script string) {
	p.T.Helper()
	p.Call(page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: script})
}

// Navigate goes to an address. It does not wait until the page is loaded.
func (p *Tab) Navigate(address string) {
	p.T.Helper()
	p.Call(page.Navigate, page.NavigateParams{URL: address})
}

// Load does something that loads a page, and waits until the scripts of the new page have run.
func (p *Tab) Load(cause func()) {
	p.T.Helper()
	trigger := chromedp.Func(func(context.Context, *chromedp.Target) error {
		cause()
		return nil
	})
	p.run(chromedp.WaitEvent(page.LoadEventFired, nil, trigger))
}

// Eval runs JavaScript in the page, and returns its value. It waits for promises.
func (p *Tab) Eval(script string) any {
	p.T.Helper()
	return p.run(func(ctx context.Context, t *chromedp.Target) (any, error) {
		value, err := chromedp.Evaluate[any](script, chromedp.EvalAwaitPromise)(ctx, t)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", script, err)
		}
		return value, nil
	})
}

// Until waits until a condition in JavaScript holds. The condition can use $ for querySelector. An exception counts as false.
func (p *Tab) Until(condition string) {
	p.T.Helper()
	if p.Eval(fmt.Sprintf(`(async ($) => {
		for (const end = Date.now() + %d; Date.now() < end; await new Promise((wake) => setTimeout(wake, 20))) {
			try { if (%s) return true } catch {}
		}
	})((selector) => document.querySelector(selector))`, patience.Milliseconds(), condition)) != true {
		p.T.Fatalf("never true: %s\nThe page shows:\n%v", condition, p.Eval("document.body.innerText"))
	}
}

// Key presses the key for a character, such as '\r' for Enter. chromedp.KeyEvent would type it even if the page prevents that.
func (p *Tab) Key(character rune) {
	p.T.Helper()
	key := kb.Keys[character]
	p.Call(input.DispatchKeyEvent, input.DispatchKeyEventParams{Type: "keyDown", Key: key.Key, WindowsVirtualKeyCode: key.Windows, Text: key.Text})
	p.Call(input.DispatchKeyEvent, input.DispatchKeyEventParams{Type: "keyUp", Key: key.Key, WindowsVirtualKeyCode: key.Windows})
}

// Type types a text into the field with the focus.
func (p *Tab) Type(text string) {
	p.T.Helper()
	p.Call(input.InsertText, input.InsertTextParams{Text: text})
}

// Photo returns a picture of the visible part of the page as PNG.
func (p *Tab) Photo() []byte {
	p.T.Helper()
	return p.run(chromedp.CaptureScreenshot())
}
