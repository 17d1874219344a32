//go:build slow && unix

package dashboard

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"path"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/console"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/approval"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/test/support/adminfake"
	queuesv1 "github.com/cajun-go/cajun/internal/test/support/gen/queues/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/queues/v1/queuesv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/programs/queues"
	"github.com/cajun-go/cajun/internal/testserver"
)

var phone = view{width: 390, height: 900, scheme: "dark"}

// workshop is a real node with workers. The browser reaches its console through a proxy.
type workshop struct {
	*cajuntest.Cluster
	queues.Program
	t       *testing.T
	address string
	// operator is the answer of the authorizer.
	operator atomic.Pointer[console.Operator]
	// onReply sees the next reply to ChangeTimer in the proxy, which drops the reply after an error.
	onReply atomic.Pointer[func() error]
	// ahead is added to the time that the page gets, because Advance would wait for running steps.
	ahead atomic.Int64
}

func newWorkshop(t *testing.T) *workshop {
	w := &workshop{Cluster: cajuntest.Start(t, 0), t: t}
	w.operator.Store(&console.Operator{Name: "olga", Data: true, Changes: true})
	addr := testserver.FreeAddress(t)
	w.Add(w.Host(), approval.Host(), console.With(addr, console.WithAuthorize(func(*http.Request) (console.Operator, error) {
		return *w.operator.Load(), nil
	})))

	proxy := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: addr})
	proxy.ErrorHandler = func(w http.ResponseWriter, _ *http.Request, _ error) { w.WriteHeader(http.StatusBadGateway) }
	proxy.ModifyResponse = func(r *http.Response) error {
		r.Header.Set("Cajun-Time", w.Now().Add(time.Duration(w.ahead.Load())).Format(time.RFC3339Nano))
		if path.Base(r.Request.URL.Path) != "ChangeTimer" {
			return nil
		}
		if see := w.onReply.Swap(nil); see != nil {
			return (*see)()
		}
		return nil
	}
	site := httptest.NewServer(proxy)
	t.Cleanup(site.Close)
	t.Cleanup(site.CloseClientConnections)
	w.address = site.URL + "/#/"
	return w
}

func (w *workshop) worker(key string) queuesv1cajun.WorkerPid {
	return queuesv1cajun.NewWorkerPid(w.Node(0), key)
}

func (w *workshop) check(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
}

func (w *workshop) send(to func(context.Context, *queuesv1.Job) error, numbers ...int64) {
	w.t.Helper()
	for _, n := range numbers {
		w.check(to(w.t.Context(), &queuesv1.Job{Number: n}))
	}
}

// show opens a view on a phone and on a desktop, where it has to fit the screen. It returns the second tab.
func (w *workshop) show(b *browser, name, address string, texts ...string) (p *tab) {
	w.t.Helper()
	for _, v := range []view{phone, desktop} {
		p = b.open(w.t, v, w.address+address)
		p.sees(texts...)
		p.fits()
		p.photograph(fmt.Sprint(name, "-", v.width))
	}
	return p
}

// fits checks that neither the page nor one of its tables is wider than the screen.
func (p *tab) fits() {
	p.T.Helper()
	wide := p.Eval(`[document.documentElement, ...document.querySelectorAll(".scroll")].filter(e => e.scrollWidth > e.clientWidth)
		.map(e => e.ariaLabel ?? "the page").join()`)
	if wide != "" {
		p.T.Errorf("too wide at %v px: %v", p.Eval("innerWidth"), wide)
	}
}

func testClearOfShown(t *testing.T, b *browser) {
	w := newWorkshop(t)
	strict := w.worker("acme").Strict
	w.check(cajun.QueueOf(strict).Pause(t.Context()))
	w.send(strict, 1)

	p := w.show(b, "clear", "queues", "acme")
	p.press("Clear")
	p.sees("Keep elements")
	w.send(strict, 2, 3, 4, 5, 6, 7, 8, 9, 10)
	p.photograph("clear-dialog")
	p.press("Delete 1 element")
	p.sees("1 element deleted.")
	if s, err := cajun.QueueOf(strict).Status(t.Context()); err != nil || s.Length != 9 {
		t.Errorf("the queue is %+v: %v", s, err)
	}
}

func testLostReply(t *testing.T, b *browser) {
	const day = 24 * time.Hour
	w := newWorkshop(t)
	acme := w.worker("acme")
	w.check(cajun.Schedule(t.Context(), acme.Plain, new(queuesv1.Job), cajun.Timer{Name: "daily", After: day, Every: day}))
	b.open(t, desktop, w.address+"timers").Until(`$("select")?.value.startsWith("queues.")`)
	p := w.show(b, "timers", "timers?kind=queues.v1.Worker", "daily", "in 24 h")

	w.onReply.Store(new(func() error { return errors.New("the reply is lost") }))
	p.press("Skip")
	p.press("Skip this call")
	p.sees("The change may have been made.", "in 2 days")
	p.photograph("lost-reply")
	p.press("Close")
	p.press("Skip")
	p.sees("may have taken effect")
	p.press("Skip this call")
	p.sees("Skip: done.")
	if s, err := cajun.TimerOf(acme, "daily").Status(t.Context()); err != nil || s.Next.Sub(w.Now()).Round(day) != 2*day {
		t.Errorf("the timer is %+v: %v", s, err)
	}

	arrives := make(chan struct{})
	w.onReply.Store(new(func() error {
		select {
		case <-arrives:
		case <-t.Context().Done():
		}
		return nil
	}))
	p.press("Run now")
	p.press("Run timer now")
	p.press("Close")
	p.sees("the request was already sent")
	close(arrives)
	p.sees("Run now: done.")

	w.check(cajun.TimerOf(acme, "daily").Pause(t.Context()))
	w.Advance(5 * day)
	w.show(b, "overdue", "actors/queues.v1.Worker/acme", "paused", "overdue by 3 days")
}

func testDeadRequests(t *testing.T, b *browser) {
	w := newWorkshop(t)
	w.Change(func(c *queues.Code) {
		c.Job = func(context.Context, queues.Run) error { return cajun.Final(errors.New("410 Gone")) }
	})
	w.send(w.worker("acme").Parallel, 81)
	w.Advance(time.Second)
	w.send(w.worker("acme").Plain, 82, 83)
	w.Advance(5 * time.Minute)

	p := w.show(b, "dead", "dead-letters", `{"number":"81"}`, `{"number":"82"}`, `{"number":"83"}`)
	p.audit("wcag2a", "wcag2aa", "best-practice")
	p.press("Discard")
	p.sees("Discard the workflow Parallel", "its compensations do not run")
	p.photograph("dead-dialog")
	p.press("Keep")
	p.press("Discard all")
	w.Advance(time.Second)
	w.send(w.worker("acme").Plain, 84)
	w.Advance(5 * time.Minute)
	p.press("Discard 3 dead letters")
	p.sees("3 dead letters discarded.", `{"number":"84"}`)
	p.Eval(`location.hash = "#/events?type=DEAD_LETTER"`)
	p.press("Worker / acme")
	p.sees("Passivate", `{"number":"84"}`)

	w.operator.Store(&console.Operator{Name: "guest"})
	p = w.show(b, "dead-guest", "dead-letters", "ID ", "connected to")
	p.Until(`!document.body.innerText.includes("number") && [...document.querySelectorAll("main button:not(.sort)")].every(b => b.disabled)`)
}

func testHangingStep(t *testing.T, b *browser) {
	w := newWorkshop(t)
	answered, answer := context.WithCancel(t.Context())
	defer answer()
	w.Change(func(c *queues.Code) {
		c.Job = func(context.Context, queues.Run) error { <-answered.Done(); return nil }
	})
	for _, key := range []string{"acme", "globex", "initech"} {
		w.send(w.worker(key).Parallel, 1)
	}
	for len(w.Runs("Parallel")) < 3 && sleep.For(t.Context(), 10*time.Millisecond) {
	}
	w.Add(w.Host(), approval.Host())
	w.ahead.Store(int64(2 * time.Minute))

	p := w.show(b, "workflows", "processes", "initech", "in one step for 2 min")
	p.press("Parallel")
	p.press("Cancel without compensation")
	p.sees("ends for good")
	p.photograph("cancel-dialog")
	p.Screen(phone.width, phone.height, phone.scheme)
	p.fits()
	p.photograph("cancel-dialog-390")
	p.Screen(desktop.width, desktop.height, desktop.scheme)
	p.press("Keep workflow")

	p.Eval(`location.hash = "#/nodes"`)
	p.press("Drain")
	p.sees("This node serves this page")
	p.photograph("drain-dialog")
	p.press("Drain " + w.Node(0).Name())
	w.show(b, "drain-overview", "", "The drain waits for the step", "asks to drain node (node "+w.Node(0).Name()+")")
	p = w.show(b, "drain", "nodes", "The drain waits for the step", "and for 2 other steps")
	answer()
	p.sees("served this page, and was drained")
	p.photograph("drained")
}

func testSlowSteps(t *testing.T, b *browser) {
	s := newShop(t)
	s.set(func(s *shop) {
		for _, key := range []string{"lamp", "vase", "sofa"} {
			s.slowSteps = append(s.slowSteps, &adminv1.SlowStep{Kind: adminfake.Auction, Key: key, Method: "Ship", Step: "book courier",
				Since: timestamppb.New(time.Now().Add(-3 * time.Minute)), Node: "shop-1"})
		}
	})

	p := b.open(t, desktop, s.address)
	p.sees("Slow workflow steps", "charge", "book courier", "3 min ago")
	p.photograph("slow-steps")
	p.press("and 2 more")
	p.sees("Open workflows of Auction")
}

// testWidths opens the views with the widest tables.
func testWidths(t *testing.T, b *browser) {
	s := newShop(t)
	for address, text := range map[string]string{"nodes": "gateway", "processes": "weigh", "processes?kind=bank.v1.Account": "Remind"} {
		for _, v := range []view{phone, desktop} {
			p := b.open(t, v, s.address+"/#/"+address)
			p.sees(text)
			p.fits()
		}
	}
}
