//go:build slow && unix

package dashboard

import (
	"bufio"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"

	"github.com/cajun-go/cajun/internal/test/browser/example"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/internal/testserver"
	"github.com/cajun-go/cajun/metadata/embedetcd"
)

// greeters runs processes of the greeter example.
type greeters struct{ program, etcd string }

func newGreeters(t *testing.T) greeters {
	t.Helper()
	etcd, err := embedetcd.Start(t.Context(), "")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { etcd.Close() })
	return greeters{program: example.Build(t, "greeter"), etcd: strings.Join(etcd.Config().Endpoints, ",")}
}

func (g greeters) start(t *testing.T, ready string, args ...string) *os.Process {
	t.Helper()
	return startProcess(t, ready, g.program, append(args, "-etcd", g.etcd)...)
}

// startProcess starts a process, and returns when it has printed a text. The process is killed at the end of the test.
func startProcess(t *testing.T, ready, program string, args ...string) *os.Process {
	t.Helper()
	cmd := exec.Command(program, args...)
	out, err := cmd.StdoutPipe()
	if err == nil {
		_, err = cmd.StdinPipe() // a node of the bank ends with its input
	}
	cmd.Stderr = cmd.Stdout
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		t.Fatal(err)
	}
	seen := make(chan struct{})
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		tell := sync.OnceFunc(func() { close(seen) })
		for lines := bufio.NewScanner(out); lines.Scan(); {
			if strings.Contains(lines.Text(), ready) {
				tell()
			}
		}
	}()
	t.Cleanup(func() {
		_ = cmd.Process.Kill() // fails for a process that the test has killed
		<-ended
		_ = cmd.Wait()
	})
	select {
	case <-seen:
	case <-ended:
		t.Fatalf("%s %q ended before it printed %q", program, args, ready)
	}
	return cmd.Process
}

// TestLiveCluster shows a cluster of three processes under load. One of them is killed.
func TestLiveCluster(t *testing.T) {
	thorough.Only(t, "a cluster of real nodes takes long")
	b := newBrowser(t)
	g := newGreeters(t)
	address := testserver.FreeAddress(t)
	g.start(t, "node is up", "-serve", "-name", "one", "-console", address)
	g.start(t, "node is up", "-serve", "-name", "two")
	victim := g.start(t, "node is up", "-serve", "-name", "three")
	g.start(t, "Greeting", "-nodes", "0", "-calls", "1000000000", "-actors", "500", "-callers", "4")

	p := b.open(t, desktop, "http://"+address+"/#/")
	p.sees("Greeter.Greet", "three has joined")
	if err := victim.Signal(syscall.SIGKILL); err != nil {
		t.Fatal(err)
	}
	p.sees("three has left", "moved from three to")
	p.photograph("live-overview")
	for _, v := range [][]string{{"nodes", "one", "two", "leader"}, {"methods", "Greeter.Greet"}, {"actors", "greeter-"}} {
		p.Eval("location.hash = '#/" + v[0] + "'")
		p.sees(v[1:]...)
		p.photograph("live-" + v[0])
	}
	p.Until(`document.querySelector("a[href*='greeter.v1.Greeter/']")`)
	p.Eval(`document.querySelector("a[href*='greeter.v1.Greeter/']").click()`)
	p.sees("Greet", "ok")
	p.photograph("live-actor")
}

// photograph writes a picture of the page with the flag -shots.
func (p *tab) photograph(name string) {
	p.T.Helper()
	if *shots == "" {
		return
	}
	if err := os.WriteFile(filepath.Join(*shots, name+".png"), p.Photo(), 0o600); err != nil {
		p.T.Fatal(err)
	}
}
