//go:build unix

package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/test/thorough"
)

type object = map[string]any

// browser controls a headless Chromium over two pipes, with one command at a time. Each message is JSON and ends with a zero byte.
type browser struct {
	t       *testing.T
	in, out *os.File
	answers *bufio.Reader
	// last is the ID of the last command, and loads counts the pages that were loaded.
	last, loads int
}

func newBrowser(t *testing.T) *browser {
	t.Helper()
	thorough.Only(t, "a browser takes long")
	var program string
	for _, name := range []string{"google-chrome", "chromium-browser", "chromium"} {
		if path, err := exec.LookPath(name); err == nil {
			program = path
		}
	}
	if program == "" {
		thorough.Missing(t, "chromium")
	}
	theirIn, in, err := os.Pipe()
	check(t, err)
	out, theirOut, err := os.Pipe()
	check(t, err)
	// The sandbox of Chromium needs permissions that containers lack. The browser opens only the chat.
	cmd := exec.Command(program, "--headless", "--no-sandbox", "--disable-gpu", "--disable-dev-shm-usage", "--no-first-run",
		"--disable-background-networking", "--disable-component-update", "--disable-extensions", "--hide-scrollbars",
		"--user-data-dir="+t.TempDir(), "--remote-debugging-pipe", "about:blank")
	cmd.ExtraFiles = []*os.File{theirIn, theirOut}
	check(t, cmd.Start())
	_, _ = theirIn.Close(), theirOut.Close()
	b := &browser{t: t, in: in, out: out, answers: bufio.NewReader(out)}
	t.Cleanup(func() {
		_, _ = in.WriteString(`{"id": 0, "method": "Browser.close"}` + "\x00")
		_ = out.SetReadDeadline(time.Now().Add(time.Minute))
		_, _ = b.answers.WriteTo(io.Discard) // until all processes of the browser have closed the pipe
		_, _, _, _ = in.Close(), out.Close(), cmd.Process.Kill(), cmd.Wait()
	})
	return b
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// tab is a page in a window of its own, so that it counts as visible.
type tab struct {
	*browser
	session string
}

func (b *browser) newTab() tab {
	p := tab{browser: b}
	var target struct{ TargetID, SessionID string }
	p.do("Target.createTarget", object{"url": "about:blank", "newWindow": true}, &target)
	p.do("Target.attachToTarget", object{"targetId": target.TargetID, "flatten": true}, &target)
	p.session = target.SessionID
	for _, domain := range []string{"Page", "Runtime", "Log"} {
		p.do(domain+".enable", nil, nil)
	}
	p.do("Emulation.setFocusEmulationEnabled", object{"enabled": true}, nil)
	p.screen(1000, 640, "light")
	return p
}

func (p tab) screen(width, height int, scheme string) {
	p.do("Emulation.setDeviceMetricsOverride", object{"width": width, "height": height, "deviceScaleFactor": 1, "mobile": width < 600}, nil)
	p.do("Emulation.setEmulatedMedia", object{"features": []object{{"name": "prefers-color-scheme", "value": scheme}}}, nil)
}

// do sends a command and waits for its result.
func (p tab) do(method string, params object, result any) {
	p.t.Helper()
	p.last++
	command := object{"id": p.last, "method": method, "params": params}
	if p.session != "" {
		command["sessionId"] = p.session
	}
	text, err := json.Marshal(command)
	check(p.t, err)
	_, err = p.in.Write(append(text, 0))
	check(p.t, err)
	a := p.receive()
	for a.ID != p.last {
		a = p.receive()
	}
	if a.Error != nil {
		p.t.Fatalf("%s: %s", method, a.Error)
	}
	if result != nil {
		check(p.t, json.Unmarshal(a.Result, result))
	}
}

// answer is the result of a command, or an event.
type answer struct {
	ID            int
	Method        string
	Result, Error json.RawMessage
	Params        struct {
		Entry struct{ Level, Source string }
	}
}

// receive reads a message. An exception or a violation of the policy in any page fails the test.
func (b *browser) receive() (a answer) {
	b.t.Helper()
	check(b.t, b.out.SetReadDeadline(time.Now().Add(90*time.Second)))
	text, err := b.answers.ReadBytes(0)
	check(b.t, err)
	check(b.t, json.Unmarshal(text[:len(text)-1], &a))
	switch entry := a.Params.Entry; {
	case a.Method == "Runtime.exceptionThrown", entry.Level == "error" && entry.Source != "network":
		b.t.Errorf("a page has an error: %s", text[:len(text)-1])
	case a.Method == "Page.loadEventFired":
		b.loads++
	}
	return a
}

// load does something that loads a page, and waits until the scripts of the new page have run.
func (p tab) load(cause func()) {
	p.t.Helper()
	p.loads = 0
	cause()
	for p.loads == 0 {
		p.receive()
	}
}

// eval runs JavaScript in the page, and returns its value as a text. It waits for promises.
func (p tab) eval(format string, args ...any) string {
	p.t.Helper()
	var r struct {
		Result           struct{ Value any }
		ExceptionDetails json.RawMessage
	}
	script := fmt.Sprintf(format, args...)
	p.do("Runtime.evaluate", object{"expression": script, "awaitPromise": true, "returnByValue": true}, &r)
	if r.ExceptionDetails != nil {
		p.t.Fatalf("%s: %s", script, r.ExceptionDetails)
	}
	return fmt.Sprint(r.Result.Value)
}

// until waits until a condition in JavaScript holds. The condition can use $ for querySelector.
func (p tab) until(format string, args ...any) {
	p.t.Helper()
	condition := fmt.Sprintf(format, args...)
	if p.eval(`(async ($) => {
		for (const end = Date.now() + 60000; Date.now() < end; await new Promise((wake) => setTimeout(wake, 20))) if (%s) return true;
	})((selector) => document.querySelector(selector))`, condition) != "true" {
		p.t.Fatalf("never true: %s\nThe page shows:\n%s", condition, p.eval("document.body.innerText"))
	}
}

// sees waits until an element has a text. A missing element has the empty text.
func (p tab) sees(selector, text string) {
	p.t.Helper()
	p.until(`($(%q)?.textContent ?? "") === %q`, selector, text)
}

// click waits until an element is visible, and clicks it.
func (p tab) click(selector string) {
	p.t.Helper()
	p.until(`$(%q)?.checkVisibility() && ($(%[1]q).click(), true)`, selector)
}

// write types a text into a field.
func (p tab) write(selector, text string) {
	p.t.Helper()
	p.until(`$(%q)?.checkVisibility() && ($(%[1]q).focus(), true)`, selector)
	p.do("Input.insertText", object{"text": text}, nil)
}

// enter presses the Enter key.
func (p tab) enter() {
	p.t.Helper()
	p.do("Input.dispatchKeyEvent", object{"type": "keyDown", "key": "Enter", "windowsVirtualKeyCode": 13, "text": "\r"}, nil)
}
