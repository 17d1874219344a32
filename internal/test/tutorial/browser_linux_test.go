package tutorial

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"
)

// browser is a page in Chromium. The test talks to it with the DevTools protocol, over two pipes.
type browser struct {
	t        *testing.T
	commands io.Writer
	output   *os.File
	replies  *bufio.Reader
	session  string
	last     int
}

// newBrowser returns when the page is loaded.
func newBrowser(t *testing.T, url string) *browser {
	// The sandbox of Chromium needs permissions that containers lack. The browser opens only this page.
	cmd := exec.Command(program(t, "chromium", "chromium-browser", "google-chrome"), "--headless", "--no-sandbox", "--disable-gpu",
		"--disable-dev-shm-usage", "--no-first-run", "--disable-background-networking", "--disable-component-update", "--disable-extensions",
		"--remote-debugging-pipe", "--user-data-dir="+t.TempDir())
	in, commands := pipe(t)
	output, out := pipe(t)
	cmd.ExtraFiles = []*os.File{in, out}
	startGroup(t, cmd)
	out.Close()
	b := &browser{t: t, commands: commands, output: output, replies: bufio.NewReader(output)}
	target := b.call("Target.createTarget", map[string]any{"url": "about:blank"}).TargetID
	b.session = b.call("Target.attachToTarget", map[string]any{"targetId": target, "flatten": true}).SessionID
	b.call("Page.navigate", map[string]any{"url": url})
	if !soon(func() bool { return b.evaluate("document.readyState + location.href") == "complete"+url }) {
		t.Fatalf("the browser does not load %s", url)
	}
	return b
}

// submit fills the form with fields like name=value, and clicks its button.
func (b *browser) submit(fields []string) {
	for _, field := range fields {
		name, value, _ := strings.Cut(field, "=")
		b.evaluate(fmt.Sprintf("document.forms[0].elements[%q].value = %q", name, value))
	}
	b.evaluate(`document.querySelector("button").click()`)
}

// evaluate returns the text that an expression has in the page.
func (b *browser) evaluate(expression string) string {
	r := b.call("Runtime.evaluate", map[string]any{"expression": expression})
	if r.ExceptionDetails != nil {
		b.t.Fatalf("%s: %v", expression, r.ExceptionDetails)
	}
	return r.Result.Value
}

// result has the fields of all results that the test needs.
type result struct {
	TargetID, SessionID string
	Result              struct{ Value string }
	ExceptionDetails    any
}

func (b *browser) call(method string, params map[string]any) result {
	b.last++
	command := map[string]any{"id": b.last, "method": method, "params": params}
	if b.session != "" {
		command["sessionId"] = b.session
	}
	b.check(method, b.output.SetReadDeadline(time.Now().Add(patience)))
	encoded, err := json.Marshal(command)
	b.check(method, err)
	_, err = b.commands.Write(append(encoded, 0))
	b.check(method, err)
	for {
		message, err := b.replies.ReadBytes(0)
		b.check(method, err)
		var reply struct {
			ID     int // 0 in events
			Result result
			Error  any
		}
		b.check(method, json.Unmarshal(message[:len(message)-1], &reply))
		if reply.Error != nil {
			b.t.Fatalf("the browser refuses %s: %v", method, reply.Error)
		}
		if reply.ID == b.last {
			return reply.Result
		}
	}
}

func (b *browser) check(method string, err error) {
	if err != nil {
		b.t.Fatalf("the browser, in %s: %v", method, err)
	}
}
