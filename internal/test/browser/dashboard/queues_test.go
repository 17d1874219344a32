//go:build slow && unix

package dashboard

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connecthttp"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/gen/cajun/admin/v1/adminv1connect"
	"github.com/cajun-go/cajun/internal/approval"
	"github.com/cajun-go/cajun/internal/extend"
	queuesv1 "github.com/cajun-go/cajun/internal/test/support/gen/queues/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/queues/v1/queuesv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/programs/queues"
)

// testQueues watches and changes the queues of a real node.
func testQueues(t *testing.T, b *browser) {
	program := new(queues.Program)
	program.Change(func(c *queues.Code) {
		c.Job = func(_ context.Context, r queues.Run) error {
			switch {
			case r.Key == "acme" && r.Number == 0:
				return cajun.Final(errors.New("410 Gone " + hostile))
			case r.Key == "globex":
				return cajun.RetryIn(errors.New("503 Service Unavailable"), 5*time.Hour)
			}
			return nil
		}
	})
	c := cajuntest.Start(t, 1, program.Host())
	node := c.Node(0)
	send := func(to func(context.Context, *queuesv1.Job) error, n int64) {
		for i := range n {
			if err := to(t.Context(), &queuesv1.Job{Number: i}); err != nil {
				t.Fatal(err)
			}
		}
	}
	acme := queuesv1cajun.NewWorkerPid(node, "acme")
	send(acme.StrictProcess, 5)
	send(queuesv1cajun.NewWorkerPid(node, "globex").StrictProcess, 120)
	c.Advance(3 * time.Hour)
	send(queuesv1cajun.NewWorkerPid(node, "initech").RatedProcess, 40)
	mux := http.NewServeMux()
	api := connect.NewServer()
	adminv1connect.RegisterAdminServiceHandler(api, approval.Admin{AdminServiceHandler: extend.Engine(node).Admin(), Node: node})
	adminv1connect.RegisterQueueServiceHandler(api, extend.Engine(node).Queues())
	connecthttp.Mount(mux, api)
	mux.Handle("/", pageFiles(t))
	site := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Cajun-Time", c.Now().Format(time.RFC3339Nano))
		mux.ServeHTTP(w, r)
	}))
	t.Cleanup(site.Close)
	t.Cleanup(site.CloseClientConnections)

	p := b.open(t, view{1280, 800, "light", 10}, site.URL+"/#/")
	p.sees("blocked", hostile, "3 h", "next run in 2 h", "throttled", "at most 5 in 1 min")
	p.Until(`document.body.innerText.split("503 Service").length === 2`)
	p.photograph("queues-overview")
	p.press("All queues")
	p.sees("All queues by method", "initech")
	p.audit("wcag2a", "wcag2aa", "best-practice")
	p.photograph("queues")

	p = b.open(t, view{390, 1000, "dark", 1}, site.URL+"/#/queues")
	p.sees("initech")
	p.Until(`document.documentElement.scrollWidth <= innerWidth`)
	p.photograph("queues-phone")

	p = b.open(t, view{1280, 900, "light", 10}, site.URL+"/#/actors/queues.v1.Worker/acme")
	p.sees("blocks its queue", "3 h ago")
	p.photograph("queues-actor")
	change := func(action, confirmation, result string, want func(cajun.QueueStatus) bool) {
		t.Helper()
		p.Until(`[...document.querySelectorAll("table[aria-label=Queues] tr")].find(r => r.innerText.includes("StrictProcess")).` +
			`querySelectorAll("button").values().find(b => b.innerText === "` + action + `").click() ?? true`)
		p.sees("the queue StrictProcess of acme?")
		p.press(confirmation)
		p.sees(result)
		if s, err := cajun.QueueOf(acme.StrictProcess).Status(t.Context()); err != nil || !want(s) {
			t.Fatalf("after %s, the queue is %+v: %v", action, s, err)
		}
	}
	change("Pause", "Pause queue", "Pause: done.", func(s cajun.QueueStatus) bool { return s.Paused })
	change("Skip", "Skip element", "Skip: done.", func(s cajun.QueueStatus) bool { return !s.Blocked && s.Length == 4 })
	p.Until(`!document.body.innerText.includes("blocks its queue")`)
	change("Clear", "Delete 4 elements", "4 elements deleted.", func(s cajun.QueueStatus) bool { return s.Length == 0 })
	change("Resume", "Resume queue", "Resume: done.", func(s cajun.QueueStatus) bool { return !s.Paused })
}
