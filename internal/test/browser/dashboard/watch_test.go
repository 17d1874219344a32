//go:build slow && unix

package dashboard

import (
	"errors"
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/console"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/programs/dryrun"
	labv1 "github.com/cajun-go/cajun/internal/test/support/programs/dryrun/gen/v1"
	"github.com/cajun-go/cajun/internal/test/support/programs/dryrun/gen/v1/labv1cajun"
	"github.com/cajun-go/cajun/internal/testserver"
)

// testWatch follows an actor on a real console, whose node does not host it.
func testWatch(t *testing.T, b *browser) {
	var isRevoked atomic.Bool
	var events atomic.Int64
	address := testserver.FreeAddress(t)
	c := cajuntest.Start(t, 0)
	c.Add(new(dryrun.Lab).Host())
	c.Add(console.With(address, console.WithAuthorize(func(r *http.Request) (console.Operator, error) {
		if strings.HasSuffix(r.URL.Path, "WatchEvents") {
			events.Add(1)
		}
		if isRevoked.Load() && strings.HasSuffix(r.URL.Path, "WatchCall") {
			return console.Operator{}, errors.New("revoked")
		}
		return console.Operator{Name: "Olga", Data: true, Changes: true}, nil
	})))
	watches := func(want int) {
		t.Helper()
		pgtest.Until(t, fmt.Sprint("the console has watches: ", want), func() bool {
			var all strings.Builder
			_ = c.Node(1).WriteMetrics(&all)
			_, line, _ := strings.Cut(all.String(), "\ncajun_watch_feeds")
			line, _, _ = strings.Cut(line, "\n")
			return strings.HasSuffix(line, fmt.Sprint(" ", want))
		})
	}
	dryrun.Put(t, c.Node(0), "alice", 500)
	p := b.open(t, desktop, "http://"+address+"/#/actors/lab.v1.Account/alice")
	p.sees(`"cents": "500"`)
	p.Eval(`window.polls = []; window.wait = setTimeout
		window.setTimeout = (f, ms) => ms == 3000 ? (polls.push(f), 0) : wait(f, ms); 0`) // holds the polls back
	for cents := range int64(3) {
		dryrun.Put(t, c.Node(0), "alice", 501+cents)
		p.sees(fmt.Sprintf(`"cents": "%d"`, 501+cents))
	}
	watch := func() {
		p.Until(`document.querySelector("form select")`)
		p.Eval(`{ const s = document.querySelector("form select"); s.value = "Get"; s.dispatchEvent(new Event("change")) }`)
		p.press("Watch")
		watches(1)
	}
	watch()
	p.sees(`{"cents":"503"}`)
	if _, err := labv1cajun.NewAccountPid(c.Node(0), "alice").Put(t.Context(), &labv1.State{Log: []string{hostile}, Pin: "4711"}); err != nil {
		t.Fatal(err)
	}
	p.sees(`{"log":["<img src=x`)
	c.Kill(1)
	p.Eval(`window.setTimeout = wait; polls.forEach(poll => poll())`)
	p.sees("connecting", "The page shows data from")
	p.audit("wcag2a", "wcag2aa", "best-practice")
	p.photograph("watch-outage")
	c.Restart(1)
	watches(1)
	dryrun.Put(t, c.Node(0), "alice", 7)
	p.sees(`{"cents":"7"}`)
	p.Until(`!$("main.old")`)
	if text := p.Eval(`document.querySelector(".results").innerText`).(string); strings.Count(text, "{") != 3 || strings.Contains(text, "4711") {
		t.Errorf("the results are\n%s", text)
	}
	p.audit("wcag2a", "wcag2aa", "best-practice")
	p.Eval(`document.querySelector(".results").scrollIntoView()`)
	p.photograph("watch")

	for _, hidden := range []bool{true, false} {
		p.Eval(fmt.Sprintf(`Object.defineProperty(document, "hidden", { value: %t, configurable: true })
			document.dispatchEvent(new Event("visibilitychange"))`, hidden))
		watches(map[bool]int{false: 1}[hidden])
	}
	p.press("Stop")
	watches(0)
	for range 7 { // more than a browser has connections
		watch()
		p.Eval(`location.hash = "#/nodes"`)
		watches(0)
		p.Eval(`location.hash = "#/actors/lab.v1.Account/alice"`)
	}
	watch()
	isRevoked.Store(true)
	dryrun.Put(t, c.Node(0), "alice", 8)
	p.sees("ended", "Permission denied")
	watches(0)
	if events.Load() > 0 {
		t.Error("the page of an actor takes a connection for events")
	}
}
