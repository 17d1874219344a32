//go:build slow

package tutorial

import (
	"errors"
	"fmt"
	"go/format"
	"io/fs"
	"math/rand/v2"
	"net"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/test/browser/chromium"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/internal/test/support/usermodule"
)

// database is the URL on the page. The test has a server of its own.
const database = "postgres://postgres:secret@127.0.0.1/postgres"

// patience is how long the test waits for something that the page promises within seconds.
const patience = time.Minute

// TestTutorial types the whole page into one shell and one browser, and compares what they show with the page.
func TestTutorial(t *testing.T) {
	thorough.Only(t, "the tutorial builds six programs, and kills real nodes")
	page := withFreePorts(t, read(t, "tutorial.md"))
	if !strings.Contains(page, "DATABASE_URL="+database+"\n") {
		t.Fatalf("the page does not use %s", database)
	}
	page = strings.ReplaceAll(page, database, "'postgres:///postgres?"+strings.ReplaceAll(pgtest.New(t, "fsync = off\n").Conn, " ", "&")+"'")
	r := &reader{t: t, shell: newShell(t)}
	defer r.showLogs()
	all := blocks(page)
	stage := ""
	began := time.Now()
	for i := 0; i < len(all); i++ {
		b := all[i]
		if b.stage != stage {
			stage = b.stage
			t.Logf("%3.0f s: %s", time.Since(began).Seconds(), stage)
		}
		switch {
		case b.file() != "":
			r.write(b)
		case b.has("install"):
			r.install(b)
		case b.has("browser"):
			r.look(b)
		case b.language == "sh" && i+1 < len(all) && all[i+1].language == "text" && !all[i+1].has("browser"):
			i++
			r.compare(b, all[i])
		case b.language == "sh":
			r.run(b.line, b.text)
		default:
			t.Fatalf("line %d: the test does not know what to do with this block", b.line)
		}
	}
	if out := r.run(0, "go tool cajun doctor"); strings.Contains(out, "warning") {
		t.Errorf("the finished project has findings:\n%s", out)
	}
}

// reader follows the page.
type reader struct {
	t       *testing.T
	shell   *shell
	browser *chromium.Tab
}

func (r *reader) run(line int, commands string) string {
	r.t.Helper()
	out, failures := r.shell.run(commands)
	if failures > 0 {
		r.t.Fatalf("line %d: a command fails:\n%s\n%s", line, commands, out)
	}
	return out
}

// install runs the commands with this checkout in place of the download, so that the tests share their compiled packages.
func (r *reader) install(b block) {
	commands := ""
	for line := range strings.Lines(b.text) {
		if !isDownload(line) {
			commands += line
		}
	}
	r.run(b.line, commands+fmt.Sprintf(`cp '%s/go.sum' .
go mod edit %s -tool=github.com/cajun-go/cajun/cmd/cajun
go list -mod=mod -deps tool`, usermodule.Checkout(r.t), usermodule.Use(r.t)))
}

func (r *reader) write(b block) {
	path := filepath.Join(r.shell.dir, b.file())
	old, err := os.ReadFile(path)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		r.t.Fatal(err)
	}
	text, err := edit(string(old), b)
	if err != nil {
		r.t.Fatalf("line %d: %v", b.line, err)
	}
	if filepath.Ext(path) == ".go" {
		if formatted, err := format.Source([]byte(text)); string(formatted) != text {
			r.t.Errorf("line %d: gofmt would write\n%s%v", b.line, formatted, err)
		}
	}
	if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, []byte(text), 0o644)); err != nil {
		r.t.Fatal(err)
	}
}

func (r *reader) compare(commands, want block) {
	var out string
	var failures, expected int
	if want.has("fails") {
		expected = 1
	}
	isRight := func() bool {
		out, failures = r.shell.run(commands.text)
		return failures == expected && want.shows(out)
	}
	if !isRight() && !(commands.has("soon") && soon(isRight)) {
		r.t.Errorf("line %d: %d commands fail, and they print\n%s\nbut the page has\n%s", commands.line, failures, out, want.text)
	}
}

func (r *reader) look(b block) {
	if len(b.marks) > 1 {
		if !strings.Contains(b.intro, "<"+b.marks[1]+">") {
			r.t.Errorf("line %d: the paragraph before the block does not link to %s", b.line, b.marks[1])
		}
		r.browser = submitForm(r.t, b.marks[1], b.marks[2:])
	}
	var text string
	if !soon(func() bool { text = fmt.Sprint(r.browser.Eval("document.body.innerText")); return b.shows(text) }) {
		r.t.Errorf("line %d: the browser shows\n%s\nbut the page has\n%s", b.line, text, b.text)
	}
}

func (r *reader) showLogs() {
	if r.t.Failed() {
		logs, _ := filepath.Glob(filepath.Join(r.shell.dir, "*.log"))
		for _, name := range logs {
			text, err := os.ReadFile(name)
			r.t.Logf("%s (%v):\n%s", filepath.Base(name), err, text)
		}
	}
}

// soon reports whether a condition becomes true in time.
func soon(isTrue func() bool) bool {
	again := time.Tick(time.Second)
	end := time.After(patience)
	for !isTrue() {
		select {
		case <-again:
		case <-end:
			return false
		}
	}
	return true
}

// withFreePorts gives the page other ports. The page makes a port from three digits and the number of a node, so each prefix
// needs ten free ports. They are below the range from which the system takes the ports of connections.
func withFreePorts(t *testing.T, page string) string {
	prefixes := map[string]string{}
	return regexp.MustCompile(`127\.0\.0\.1:\d{3}`).ReplaceAllStringFunc(page, func(prefix string) string {
		for try := 0; prefixes[prefix] == ""; try++ {
			if try == 100 {
				t.Fatal("there are no ten free ports in a row")
			}
			if other := fmt.Sprint("127.0.0.1:", 2000+500*len(prefixes)+rand.N(500)); areFree(other) {
				prefixes[prefix] = other
			}
		}
		return prefixes[prefix]
	})
}

func areFree(prefix string) bool {
	for digit := range 10 {
		listener, err := net.Listen("tcp", fmt.Sprint(prefix, digit))
		if err != nil {
			return false
		}
		listener.Close()
	}
	return true
}
