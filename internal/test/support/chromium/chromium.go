// Package chromium lets tests use pages in a headless Chromium.
package chromium

import (
	"bufio"
	"encoding/json"
	"io"
	"os"
	"os/exec"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// patience is how long a test waits for a page.
const patience = time.Minute

// Command returns the command that starts Chromium with a new profile. It ends the test if Chromium is not installed.
func Command(t testing.TB, args ...string) *exec.Cmd {
	t.Helper()
	for _, name := range []string{"chromium", "chromium-browser", "google-chrome"} {
		if path, err := exec.LookPath(name); err == nil {
			// The sandbox of Chromium needs permissions that containers lack. The browser opens only the pages of the test.
			return exec.Command(path, append([]string{"--headless", "--no-sandbox", "--disable-gpu", "--disable-dev-shm-usage",
				"--no-first-run", "--disable-background-networking", "--disable-component-update", "--disable-extensions",
				"--hide-scrollbars", "--user-data-dir=" + t.TempDir()}, args...)...)
		}
	}
	thorough.Missing(t, "chromium")
	return nil
}

// Browser controls Chromium with the DevTools protocol over two pipes. Each message is JSON and ends with a zero byte. Only one
// goroutine at a time may use a browser and its tabs.
type Browser struct {
	in, out *os.File
	answers *bufio.Reader
	// last is the ID of the last command, and loads counts the pages that were loaded.
	last, loads int
}

// Start starts a browser, which ends with the test. It skips the test unless everything runs. Windows cannot pass the pipes.
func Start(t testing.TB) *Browser {
	t.Helper()
	thorough.Only(t, "a browser takes long")
	cmd := Command(t, "--remote-debugging-pipe", "about:blank")
	theirIn, in, err := os.Pipe()
	check(t, err)
	out, theirOut, err := os.Pipe()
	check(t, err)
	cmd.ExtraFiles = []*os.File{theirIn, theirOut}
	check(t, cmd.Start())
	_, _ = theirIn.Close(), theirOut.Close()
	b := &Browser{in: in, out: out, answers: bufio.NewReader(out)}
	t.Cleanup(func() {
		_, _ = in.WriteString(`{"id": 0, "method": "Browser.close"}` + "\x00")
		_ = out.SetReadDeadline(time.Now().Add(patience))
		_, _ = b.answers.WriteTo(io.Discard) // until all processes of the browser have closed the pipe
		_, _, _, _ = in.Close(), out.Close(), cmd.Process.Kill(), cmd.Wait()
	})
	return b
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
func (b *Browser) receive(t testing.TB) (a answer) {
	t.Helper()
	check(t, b.out.SetReadDeadline(time.Now().Add(patience*3/2))) // Until gives up first, and says more
	text, err := b.answers.ReadBytes(0)
	check(t, err)
	text = text[:len(text)-1]
	check(t, json.Unmarshal(text, &a))
	switch entry := a.Params.Entry; {
	case a.Method == "Runtime.exceptionThrown", entry.Level == "error" && entry.Source != "network":
		t.Errorf("a page has an error: %s", text)
	case a.Method == "Page.loadEventFired":
		b.loads++
	}
	return a
}

func check(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal("the browser:", err)
	}
}
