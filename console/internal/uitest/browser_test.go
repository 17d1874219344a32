//go:build unix

package uitest

import (
	"bufio"
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/test/thorough"
)

// browser controls a headless Chromium over two pipes. Each message is JSON and ends with a zero byte.
type browser struct {
	in *os.File

	mu      sync.Mutex
	last    int
	waiting map[int]chan answer
	// faults are the errors in the logs of all pages, such as exceptions and violations of the policy.
	faults []string
	closed bool
}

type answer struct {
	ID     int
	Method string
	Params struct {
		Entry            struct{ Level, Source, Text string }
		ExceptionDetails json.RawMessage
	}
	Result json.RawMessage
	Error  *struct{ Message string }
}

// newBrowser starts Chromium if everything runs.
func newBrowser(t *testing.T) *browser {
	t.Helper()
	thorough.Only(t, "a browser takes long")
	var program string
	for _, name := range []string{"chromium", "chromium-browser", "google-chrome"} {
		if path, err := exec.LookPath(name); err == nil && program == "" {
			program = path
		}
	}
	if program == "" {
		thorough.Missing(t, "chromium")
	}
	theirIn, in, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	out, theirOut, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	// The sandbox of Chromium needs permissions that containers lack. The browser opens only the console.
	cmd := exec.Command(program, "--headless", "--no-sandbox", "--disable-gpu", "--disable-dev-shm-usage",
		"--no-first-run", "--disable-background-networking", "--disable-component-update", "--disable-extensions",
		"--hide-scrollbars", "--user-data-dir="+t.TempDir(), "--remote-debugging-pipe", "about:blank")
	cmd.ExtraFiles = []*os.File{theirIn, theirOut}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	_, _ = theirIn.Close(), theirOut.Close()
	b := &browser{in: in, waiting: make(map[int]chan answer)}
	ended := make(chan struct{})
	go func() { defer close(ended); b.read(out) }()
	t.Cleanup(func() {
		_, _ = b.call(context.Background(), "", "Browser.close", nil)
		<-ended // all processes of the browser have closed the pipe
		_, _, _ = in.Close(), out.Close(), cmd.Wait()
	})
	return b
}

func (b *browser) read(out io.Reader) {
	for r := bufio.NewReader(out); ; {
		text, err := r.ReadBytes(0)
		if err != nil {
			break
		}
		var a answer
		if err := json.Unmarshal(text[:len(text)-1], &a); err != nil {
			a = answer{Method: "Runtime.exceptionThrown"}
			a.Params.ExceptionDetails = json.RawMessage(err.Error())
		}
		b.receive(a)
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	b.closed = true
	for _, c := range b.waiting {
		close(c)
	}
}

func (b *browser) receive(a answer) {
	b.mu.Lock()
	defer b.mu.Unlock()
	switch {
	case a.ID != 0:
		b.waiting[a.ID] <- a
		delete(b.waiting, a.ID)
	case a.Method == "Runtime.exceptionThrown":
		b.faults = append(b.faults, string(a.Params.ExceptionDetails))
	case a.Method == "Log.entryAdded" && a.Params.Entry.Level == "error" && a.Params.Entry.Source != "network":
		b.faults = append(b.faults, a.Params.Entry.Text)
	}
}

func (b *browser) call(ctx context.Context, session, method string, params map[string]any) (json.RawMessage, error) {
	c := make(chan answer, 1)
	b.mu.Lock()
	if b.closed {
		b.mu.Unlock()
		return nil, errors.New("the browser has ended")
	}
	b.last++
	message := map[string]any{"id": b.last, "method": method, "params": params}
	if session != "" {
		message["sessionId"] = session
	}
	text, err := json.Marshal(message)
	if err == nil {
		b.waiting[b.last] = c
		_, err = b.in.Write(append(text, 0))
	}
	b.mu.Unlock()
	if err != nil {
		return nil, err
	}
	select {
	case a, ok := <-c:
		if !ok {
			return nil, errors.New("the browser has ended")
		} else if a.Error != nil {
			return nil, fmt.Errorf("%s: %s", method, a.Error.Message)
		}
		return a.Result, nil
	case <-ctx.Done():
		return nil, fmt.Errorf("%s: %w", method, ctx.Err())
	}
}

// tab is an open page.
type tab struct {
	*browser
	t       *testing.T
	session string
}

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
	p := &tab{browser: b, t: t}
	var target struct{ TargetID, SessionID string }
	p.do("Target.createTarget", map[string]any{"url": "about:blank"}, &target)
	p.do("Target.attachToTarget", map[string]any{"targetId": target.TargetID, "flatten": true}, &target)
	p.session = target.SessionID
	for _, domain := range []string{"Page", "Runtime", "Log"} {
		p.do(domain+".enable", nil, nil)
	}
	p.do("Emulation.setDeviceMetricsOverride",
		map[string]any{"width": v.width, "height": v.height, "deviceScaleFactor": 1, "mobile": v.width < 600}, nil)
	p.do("Emulation.setEmulatedMedia",
		map[string]any{"features": []any{map[string]any{"name": "prefers-color-scheme", "value": v.scheme}}}, nil)
	faster := fmt.Sprintf(`{ const wait = setTimeout; window.setTimeout = (f, ms) => wait(f, ms / %d) }`, max(v.speed, 1))
	p.do("Page.addScriptToEvaluateOnNewDocument", map[string]any{"source": faster}, nil)
	p.do("Page.navigate", map[string]any{"url": address}, nil)
	t.Cleanup(func() {
		p.do("Target.closeTarget", map[string]any{"targetId": target.TargetID}, nil)
		b.mu.Lock()
		defer b.mu.Unlock()
		for _, fault := range b.faults {
			t.Error("the page has an error:", fault)
		}
		b.faults = nil
	})
	return p
}

func (p *tab) do(method string, params map[string]any, result any) {
	p.t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	data, err := p.call(ctx, p.session, method, params)
	if err == nil && result != nil {
		err = json.Unmarshal(data, result)
	}
	if err != nil {
		p.t.Fatal(err)
	}
}

// eval runs JavaScript in the page, and returns its value. It waits for promises.
func (p *tab) eval(script string) any {
	p.t.Helper()
	var r struct {
		Result           struct{ Value any }
		ExceptionDetails struct {
			Exception struct{ Description string }
		}
	}
	p.do("Runtime.evaluate", map[string]any{"expression": script, "awaitPromise": true, "returnByValue": true}, &r)
	if text := r.ExceptionDetails.Exception.Description; text != "" {
		p.t.Fatalf("%s: %s", script, text)
	}
	return r.Result.Value
}

// until waits until a condition in JavaScript holds.
func (p *tab) until(condition string) {
	p.t.Helper()
	ok := p.eval(fmt.Sprintf(`(async () => {
		for (const end = Date.now() + 30000; Date.now() < end; await new Promise(requestAnimationFrame)) {
			try { if (%s) return true } catch {}
		}
		return false
	})()`, condition))
	if ok != true {
		p.t.Fatalf("never true: %s\nThe page shows:\n%v", condition, p.eval("document.body.innerText"))
	}
}

// sees waits until the page shows all texts.
func (p *tab) sees(texts ...string) {
	p.t.Helper()
	for _, text := range texts {
		p.until(fmt.Sprintf("document.body.innerText.includes(%q)", text))
	}
}

// press clicks the first enabled button or link with a text.
func (p *tab) press(text string) {
	p.t.Helper()
	find := fmt.Sprintf(`[...document.querySelectorAll("dialog[open] button, button, a")].find(e =>
		!e.disabled && e.innerText.trim() === %q && (!document.querySelector("dialog[open]") || e.closest("dialog")))`, text)
	p.until(find + " !== undefined")
	p.eval(find + ".click()")
}

// key presses a key of the keyboard.
func (p *tab) key(name, text string) {
	p.t.Helper()
	codes := map[string]int{"Enter": 13, "Tab": 9, "Escape": 27}
	for _, kind := range []string{"keyDown", "keyUp"} {
		event := map[string]any{"type": kind, "key": name, "windowsVirtualKeyCode": codes[name]}
		if kind == "keyDown" {
			event["text"] = text
		}
		p.do("Input.dispatchKeyEvent", event, nil)
	}
}

// write types a text into the field with the focus.
func (p *tab) write(text string) {
	p.t.Helper()
	p.do("Input.insertText", map[string]any{"text": text}, nil)
}

// photo returns a picture of the visible part of the page as PNG.
func (p *tab) photo() []byte {
	p.t.Helper()
	var r struct{ Data string }
	p.do("Page.captureScreenshot", map[string]any{"format": "png"}, &r)
	data, err := base64.StdEncoding.DecodeString(r.Data)
	if err != nil {
		p.t.Fatal(err)
	}
	return data
}
