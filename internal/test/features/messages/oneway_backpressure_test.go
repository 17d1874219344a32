package messages

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/actor/memory"
	"github.com/cajun-go/cajun/runtime/call/peer"
	"github.com/cajun-go/cajun/runtime/engine"
)

const printerCapacity = 8

var (
	printerKind   = &cajun.Kind{Name: "office.v1.Printer", Delivery: guarantee.AtMostOnce, MailboxCapacity: printerCapacity}
	printerSubmit = cajun.NewOneWay[*text](printerKind, "Submit", cajun.MethodOptions{})
	printerPing   = cajun.NewMethod[*text, *text](printerKind, "Ping", cajun.MethodOptions{})
	// printerRelay calls Ping of the printer that the request names.
	printerRelay = cajun.NewMethod[*text, *text](printerKind, "Relay", cajun.MethodOptions{})
)

type printer struct {
	*printers
	self *cajun.Self
}

// Submit waits for the paper, unless the printer is the spare one. It fails for the text "jam".
func (p *printer) Submit(_ context.Context, r *text) error {
	if p.self.Key() != "spare" {
		<-p.paper
	}
	if strings.HasPrefix(r.GetValue(), "jam") {
		return errors.New("the paper is stuck")
	}

	p.mu.Lock()
	defer p.mu.Unlock()
	p.printed++
	return nil
}

func (p *printer) Ping(_ context.Context, r *text) (*text, error) { return r, nil }

func (p *printer) Relay(ctx context.Context, r *text) (*text, error) {
	return printerPing.Call(ctx, cajun.NewPid(p.self, printerKind, r.GetValue()), r)
}

// printers is a cluster whose printers have no paper at first.
type printers struct {
	*harness.World
	log    harness.Log
	paper  chan struct{}
	refill func()
	// sent counts the calls that have returned nil.
	sent int

	mu      sync.Mutex
	printed int
}

func withPrinters(t *testing.T, nodes int, test func(w *printers), opts ...cajun.Option) {
	harness.FakeTime(t, func(t *testing.T) {
		w := &printers{paper: make(chan struct{})}
		w.refill = sync.OnceFunc(func() { close(w.paper) })
		defer w.refill()

		spawn := func(self *cajun.Self) (*printer, error) {
			if self.Key() == "broken" {
				return nil, errors.New("the printer has no power")
			}
			return &printer{w, self}, nil
		}
		w.World = harness.Start(t, nodes, w.log.Option(), cajun.Options(opts...), cajun.Host(printerKind, spawn,
			cajun.HandleOneWay(printerSubmit, (*printer).Submit), cajun.Handle(printerPing, (*printer).Ping), cajun.Handle(printerRelay, (*printer).Relay)))
		test(w)
	})
}

// send makes a call, and reports whether it has returned nil. Its only allowed error is ErrMailboxFull.
func (w *printers) send(from *cajun.Node, key, page string) bool {
	w.Helper()
	err := printerSubmit.Send(w.TB.Context(), cajun.NewPid(from, printerKind, key), wrapperspb.String(page))
	if err == nil {
		w.sent++
		return true
	}
	if !errors.Is(err, cajun.ErrMailboxFull) || cajun.OutcomeOf(err) != guarantee.NotExecuted {
		w.Fatalf("%v: %v", cajun.OutcomeOf(err), err)
	}
	return false
}

// flood sends until a call is refused. It fails the test if more than the given number are taken.
func (w *printers) flood(from *cajun.Node, key, page string, most int) {
	w.Helper()
	for range most + 1 {
		isSent := w.send(from, key, page)
		if !isSent {
			return
		}
	}
	w.Fatalf("more than %d calls have returned nil", most)
}

// wantAllPrinted lets the printers work, and checks that each call has run that has returned nil.
func (w *printers) wantAllPrinted() {
	w.Helper()
	w.refill()
	time.Sleep(5 * time.Second)
	dropped := linesWith(&w.log, "dropped")

	w.mu.Lock()
	defer w.mu.Unlock()
	if w.printed != w.sent || len(dropped) > 0 {
		w.Errorf("%d calls have returned nil, and %d have run: %q", w.sent, w.printed, dropped)
	}
}

// owner returns the number of the node that has a printer.
func (w *printers) owner(key string) int {
	pid := cajun.NewPid(w.Client(), printerKind, key)
	if _, err := printerPing.Call(w.TB.Context(), pid, new(text)); err != nil {
		w.Fatal(err)
	}
	return w.Owner(pid)
}

// oneWayWindow is how many small calls may be on their way.
var oneWayWindow = peer.OneWayWindow / peer.OneWayWeight(0)

func TestFloodIsRefusedAndNothingIsLost(t *testing.T) {
	senders := map[string]func(*printers) *cajun.Node{
		"client":     func(w *printers) *cajun.Node { return w.Client() },
		"other node": func(w *printers) *cajun.Node { return w.Node(1 - w.owner("main")) },
		"same node":  func(w *printers) *cajun.Node { return w.Node(w.owner("main")) },
	}
	for name, sender := range senders {
		t.Run(name, func(t *testing.T) {
			withPrinters(t, 2, func(w *printers) {
				from := sender(w)
				w.flood(from, "main", "page", printerCapacity+1+oneWayWindow)
				synctest.Wait()
				w.flood(from, "main", "page", 1)
				time.Sleep(time.Second)
				w.flood(from, "main", "page", 0)
				if isSent := w.send(from, "spare", "page"); !isSent {
					w.Error("a full actor holds back the calls to another one")
				}

				w.wantAllPrinted()
				if isSent := w.send(from, "main", "page"); !isSent {
					w.Error("the call is refused although the mailbox is empty")
				}
				w.wantAllPrinted()
			})
		})
	}
}

func TestSlowFloodIsRefusedAtTheCapacity(t *testing.T) {
	withPrinters(t, 1, func(w *printers) {
		for range 100 {
			w.send(w.Client(), "main", "page")
			synctest.Wait()
		}
		if most := printerCapacity + 2; w.sent > most { // one runs, and one causes the report
			w.Errorf("%d calls have returned nil, want at most %d", w.sent, most)
		}
		w.wantAllPrinted()
	})
}

// TestLargeCallsOnASlowLinkAreBounded: no report arrives while the sender is busy, so only the window stops it.
func TestLargeCallsOnASlowLinkAreBounded(t *testing.T) {
	withPrinters(t, 1, func(w *printers) {
		w.owner("main")
		w.Faults(link.Faults{Seed: 1, Delay: 20 * time.Millisecond})
		page := strings.Repeat("x", peer.OneWayWindow/16)
		w.flood(w.Client(), "main", page, printerCapacity+1+16)
		w.wantAllPrinted()
	})
}

// TestFloodsOfManyActorsAreBounded: each actor gets a burst before its report arrives, until the budget for calls is full. That has 64 MiB.
func TestFloodsOfManyActorsAreBounded(t *testing.T) {
	limit := extend.WithConfig(func(c *engine.Config) error {
		c.Gauge = emptyHeap{limit: 512 << 20}
		return nil
	})
	withPrinters(t, 1, func(w *printers) {
		w.owner("main")
		page := strings.Repeat("x", peer.OneWayWindow/4)
		for i := range 60 {
			key := fmt.Sprint("printer ", i)
			for range printerCapacity + 1 {
				w.send(w.Client(), key, "page")
				synctest.Wait()
			}
			w.Faults(link.Faults{Seed: 1, Delay: time.Millisecond})
			w.flood(w.Client(), key, page, 4)
			w.Faults(link.Faults{})
			time.Sleep(10 * time.Millisecond)
		}
		if large := w.sent - 60*(printerCapacity+1); large > 64+4 {
			w.Errorf("the node holds %d MiB beyond its mailboxes", large)
		}
		w.wantAllPrinted()
	}, limit)
}

// emptyHeap is a memory.Gauge that has only a limit.
type emptyHeap struct{ limit int64 }

func (h emptyHeap) Read() memory.Reading { return memory.Reading{GoLimit: h.limit, Percent: 100} }
func (emptyHeap) Collect(bool)           {}

func TestFloodDuringAHandoffLosesNothing(t *testing.T) {
	withPrinters(t, 2, func(w *printers) {
		old := w.Node(w.owner("main"))
		w.send(w.Client(), "main", "page")
		synctest.Wait()

		var drain sync.WaitGroup
		drain.Go(func() {
			if err := old.Drain(w.TB.Context()); err != nil {
				w.Error(err)
			}
		})
		time.Sleep(100 * time.Millisecond)
		w.flood(w.Client(), "main", "page", printerCapacity+oneWayWindow)
		w.flood(old, "main", "page", printerCapacity)

		w.refill()
		drain.Wait()
		w.wantAllPrinted()
	})
}

// TestExcessLeavesRoomForNestedCalls: a handler waits for such a call, and only a mailbox shows if that is a deadlock.
func TestExcessLeavesRoomForNestedCalls(t *testing.T) {
	withPrinters(t, 1, func(w *printers) {
		w.send(w.Client(), "main", "page")
		w.Faults(link.Faults{Seed: 1, Delay: time.Millisecond})
		for range 10 * printerCapacity {
			w.send(w.Client(), "main", "page")
		}
		time.Sleep(100 * time.Millisecond)

		time.AfterFunc(time.Second, w.refill)
		if _, err := printerRelay.Call(w.TB.Context(), cajun.NewPid(w.Client(), printerKind, "spare"), wrapperspb.String("main")); err != nil {
			w.Error(err)
		}
		w.wantAllPrinted()
	})
}

func TestErrorOfOneWayHandlerIsLogged(t *testing.T) {
	withPrinters(t, 1, func(w *printers) {
		for _, from := range []*cajun.Node{w.Node(0), w.Client()} {
			for range 3 {
				w.send(from, "spare", "jam with a secret")
			}
			time.Sleep(time.Minute)
		}

		lines := linesWith(&w.log, "the paper is stuck")
		if len(lines) != 2 || !strings.Contains(lines[0], "method=Submit") || !strings.Contains(lines[1], "calls=3") {
			w.Errorf("want two lines, the second one for three calls: %q", lines)
		}
		if leaks := append(linesWith(&w.log, "secret"), linesWith(&w.log, "spare")...); len(leaks) > 0 {
			w.Errorf("the log has the request or the key: %q", leaks)
		}
	})
}

func TestDroppedCallsAreLoggedAndCounted(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	withPrinters(t, 1, func(w *printers) {
		w.send(w.Client(), "broken", "page")
		time.Sleep(time.Minute)
		newer := cajun.NewOneWay[*wrapperspb.BytesValue](printerKind, "Submit", cajun.MethodOptions{})
		w.Must(newer.Send(w.TB.Context(), cajun.NewPid(w.Client(), printerKind, "spare"), wrapperspb.Bytes([]byte{0xff})))
		time.Sleep(time.Second)

		lines := linesWith(&w.log, "a one-way call was dropped")
		if len(lines) != 2 || !strings.Contains(lines[0], "no power") || !strings.Contains(lines[1], "cannot be read") {
			w.Errorf("want a line for the constructor and one for the request: %q", lines)
		}
		const want = `cajun_calls_dropped_total{cajun_kind="office.v1.Printer"} 2`
		if metrics := neutral.Metrics(w.TB, w.Node(0)); !strings.Contains(metrics, want) {
			w.Errorf("the metrics lack %s:\n%s", want, metrics)
		}
	})
}
