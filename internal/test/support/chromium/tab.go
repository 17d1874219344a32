package chromium

import (
	"encoding/json"
	"fmt"
	"testing"
)

type object = map[string]any

// Tab is a page. Its methods end the test T if they fail.
type Tab struct {
	T               *testing.T
	browser         *Browser
	target, session string
}

// NewTab opens an empty page in front of the others, which then count as hidden.
func (b *Browser) NewTab(t *testing.T) *Tab {
	t.Helper()
	return b.open(t, object{"url": "about:blank"})
}

// NewWindow opens an empty page that always counts as visible, and has the focus.
func (b *Browser) NewWindow(t *testing.T) *Tab {
	t.Helper()
	p := b.open(t, object{"url": "about:blank", "newWindow": true})
	p.Do("Emulation.setFocusEmulationEnabled", object{"enabled": true}, nil)
	return p
}

func (b *Browser) open(t *testing.T, params object) *Tab {
	t.Helper()
	p := &Tab{T: t, browser: b}
	var target struct{ TargetID, SessionID string }
	p.Do("Target.createTarget", params, &target)
	p.Do("Target.attachToTarget", object{"targetId": target.TargetID, "flatten": true}, &target)
	p.target, p.session = target.TargetID, target.SessionID
	for _, domain := range []string{"Page", "Runtime", "Log"} {
		p.Do(domain+".enable", nil, nil)
	}
	return p
}

// Close closes the page before the browser ends.
func (p *Tab) Close() {
	p.T.Helper()
	p.Do("Target.closeTarget", object{"targetId": p.target}, nil)
}

// Do sends a command of the DevTools protocol and waits for its result, which may be nil.
func (p *Tab) Do(method string, params map[string]any, result any) {
	p.T.Helper()
	b := p.browser
	b.last++
	command := object{"id": b.last, "method": method, "params": params}
	if p.session != "" {
		command["sessionId"] = p.session
	}
	text, err := json.Marshal(command)
	check(p.T, err)
	_, err = b.in.Write(append(text, 0))
	check(p.T, err)
	a := b.receive(p.T)
	for a.ID != b.last {
		a = b.receive(p.T)
	}
	if a.Error != nil {
		p.T.Fatalf("%s: %s", method, a.Error)
	}
	if result != nil {
		check(p.T, json.Unmarshal(a.Result, result))
	}
}

// Screen sets the size of the screen, and the scheme "light" or "dark". A narrow screen is that of a phone.
func (p *Tab) Screen(width, height int, scheme string) {
	p.T.Helper()
	p.Do("Emulation.setDeviceMetricsOverride", object{"width": width, "height": height, "deviceScaleFactor": 1, "mobile": width < 600}, nil)
	p.Do("Emulation.setEmulatedMedia", object{"features": []object{{"name": "prefers-color-scheme", "value": scheme}}}, nil)
}

// Navigate goes to an address. It does not wait until the page is loaded.
func (p *Tab) Navigate(address string) {
	p.T.Helper()
	p.Do("Page.navigate", object{"url": address}, nil)
}

// Load does something that loads a page, and waits until the scripts of the new page have run.
func (p *Tab) Load(cause func()) {
	p.T.Helper()
	p.browser.loads = 0
	cause()
	for p.browser.loads == 0 {
		p.browser.receive(p.T)
	}
}

// Eval runs JavaScript in the page, and returns its value. It waits for promises.
func (p *Tab) Eval(script string) any {
	p.T.Helper()
	var r struct {
		Result           struct{ Value any }
		ExceptionDetails json.RawMessage
	}
	p.Do("Runtime.evaluate", object{"expression": script, "awaitPromise": true, "returnByValue": true}, &r)
	if r.ExceptionDetails != nil {
		p.T.Fatalf("%s: %s", script, r.ExceptionDetails)
	}
	return r.Result.Value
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

// Key presses the key Enter, Tab or Escape. text is what the key types.
func (p *Tab) Key(name, text string) {
	p.T.Helper()
	code := map[string]int{"Enter": 13, "Tab": 9, "Escape": 27}[name]
	p.Do("Input.dispatchKeyEvent", object{"type": "keyDown", "key": name, "windowsVirtualKeyCode": code, "text": text}, nil)
	p.Do("Input.dispatchKeyEvent", object{"type": "keyUp", "key": name, "windowsVirtualKeyCode": code}, nil)
}

// Type types a text into the field with the focus.
func (p *Tab) Type(text string) {
	p.T.Helper()
	p.Do("Input.insertText", object{"text": text}, nil)
}

// Photo returns a picture of the visible part of the page as PNG.
func (p *Tab) Photo() []byte {
	p.T.Helper()
	var png struct{ Data []byte }
	p.Do("Page.captureScreenshot", nil, &png)
	return png.Data
}
