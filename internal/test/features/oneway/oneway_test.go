package oneway

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/peer"
)

type text = wrapperspb.StringValue

const capacity = 8

var (
	printers = &cajun.Kind{Name: "office.v1.Printer", Delivery: guarantee.AtMostOnce, MailboxCapacity: capacity}
	submit   = cajun.NewOneWay[*text](printers, "Submit", cajun.MethodOptions{})
	ping     = cajun.NewMethod[*text, *text](printers, "Ping", cajun.MethodOptions{})
	// relay calls Ping of the printer that the request names.
	relay = cajun.NewMethod[*text, *text](printers, "Relay", cajun.MethodOptions{})
)

type printer struct {
	*office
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
	return ping.Call(ctx, cajun.NewPid(p.self, printers, r.GetValue()), r)
}

// office is a cluster whose printers have no paper at first.
type office struct {
	*cajuntest.Cluster
	t      *testing.T
	paper  chan struct{}
	refill func()
	// sent counts the calls that have returned nil.
	sent int

	mu      sync.Mutex
	printed int
	log     strings.Builder
}

func inOffice(t *testing.T, nodes int, test func(o *office)) {
	t.Parallel()
	bubble.Test(t, func(t *testing.T) {
		o := &office{t: t, paper: make(chan struct{})}
		o.refill = sync.OnceFunc(func() { close(o.paper) })
		defer o.refill()

		spawn := func(self *cajun.Self) (*printer, error) {
			if self.Key() == "broken" {
				return nil, errors.New("the printer has no power")
			}
			return &printer{o, self}, nil
		}
		logger := slog.New(slog.NewTextHandler(o, &slog.HandlerOptions{Level: slog.LevelWarn}))
		o.Cluster = neutral.Start(t, nodes, cajun.WithLogger(logger), cajun.Host(printers, spawn,
			cajun.HandleOneWay(submit, (*printer).Submit), cajun.Handle(ping, (*printer).Ping), cajun.Handle(relay, (*printer).Relay)))
		test(o)
	})
}

// Write takes the lines of the log.
func (o *office) Write(line []byte) (int, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.log.Write(line)
}

// lines returns the lines of the log that contain a text.
func (o *office) lines(with string) (found []string) {
	o.mu.Lock()
	defer o.mu.Unlock()
	for line := range strings.Lines(o.log.String()) {
		if strings.Contains(line, with) {
			found = append(found, line)
		}
	}
	return found
}

// send makes a call, and reports whether it has returned nil. Its only allowed error is ErrMailboxFull.
func (o *office) send(from *cajun.Node, key, page string) bool {
	o.t.Helper()
	err := submit.Send(o.t.Context(), cajun.NewPid(from, printers, key), wrapperspb.String(page))
	if err == nil {
		o.sent++
		return true
	}
	if !errors.Is(err, cajun.ErrMailboxFull) || cajun.OutcomeOf(err) != guarantee.NotExecuted {
		o.t.Fatalf("%v: %v", cajun.OutcomeOf(err), err)
	}
	return false
}

// flood sends until a call is refused. It fails the test if more than the given number are taken.
func (o *office) flood(from *cajun.Node, key, page string, most int) {
	o.t.Helper()
	for range most + 1 {
		isSent := o.send(from, key, page)
		if !isSent {
			return
		}
	}
	o.t.Fatalf("more than %d calls have returned nil", most)
}

// wantAllPrinted lets the printers work, and checks that each call has run that has returned nil.
func (o *office) wantAllPrinted() {
	o.t.Helper()
	o.refill()
	time.Sleep(5 * time.Second)
	dropped := o.lines("dropped")

	o.mu.Lock()
	defer o.mu.Unlock()
	if o.printed != o.sent || len(dropped) > 0 {
		o.t.Errorf("%d calls have returned nil, and %d have run: %q", o.sent, o.printed, dropped)
	}
}

// owner returns the number of the node that has a printer.
func (o *office) owner(key string) int {
	pid := cajun.NewPid(o.Client(), printers, key)
	if _, err := ping.Call(o.t.Context(), pid, new(text)); err != nil {
		o.t.Fatal(err)
	}
	return o.Owner(pid)
}

// window is how many small calls may be on their way.
var window = peer.OneWayWindow / peer.OneWayWeight(0)

func TestFloodIsRefusedAndNothingIsLost(t *testing.T) {
	senders := map[string]func(*office) *cajun.Node{
		"client":     func(o *office) *cajun.Node { return o.Client() },
		"other node": func(o *office) *cajun.Node { return o.Node(1 - o.owner("main")) },
		"same node":  func(o *office) *cajun.Node { return o.Node(o.owner("main")) },
	}
	for name, sender := range senders {
		t.Run(name, func(t *testing.T) {
			inOffice(t, 2, func(o *office) {
				from := sender(o)
				o.flood(from, "main", "page", capacity+1+window)
				synctest.Wait()
				o.flood(from, "main", "page", 1)
				time.Sleep(time.Second)
				o.flood(from, "main", "page", 0)
				if isSent := o.send(from, "spare", "page"); !isSent {
					o.t.Error("a full actor holds back the calls to another one")
				}

				o.wantAllPrinted()
				if isSent := o.send(from, "main", "page"); !isSent {
					o.t.Error("the call is refused although the mailbox is empty")
				}
				o.wantAllPrinted()
			})
		})
	}
}

func TestSlowFloodIsRefusedAtTheCapacity(t *testing.T) {
	inOffice(t, 1, func(o *office) {
		for range 100 {
			o.send(o.Client(), "main", "page")
			synctest.Wait()
		}
		if most := capacity + 2; o.sent > most { // one runs, and one causes the report
			o.t.Errorf("%d calls have returned nil, want at most %d", o.sent, most)
		}
		o.wantAllPrinted()
	})
}

// TestLargeCallsOnASlowLinkAreBounded: no report arrives while the sender is busy, so only the window stops it.
func TestLargeCallsOnASlowLinkAreBounded(t *testing.T) {
	inOffice(t, 1, func(o *office) {
		o.owner("main")
		o.Faults(link.Faults{Seed: 1, Delay: 20 * time.Millisecond})
		page := strings.Repeat("x", peer.OneWayWindow/16)
		o.flood(o.Client(), "main", page, capacity+1+16)
		o.wantAllPrinted()
	})
}

// TestFloodsOfManyActorsAreBounded: each actor gets a burst before its report arrives, until the node is crowded.
func TestFloodsOfManyActorsAreBounded(t *testing.T) {
	inOffice(t, 1, func(o *office) {
		o.owner("main")
		page := strings.Repeat("x", peer.OneWayWindow/4)
		for i := range 60 {
			key := fmt.Sprint("printer ", i)
			for range capacity + 1 {
				o.send(o.Client(), key, "page")
				synctest.Wait()
			}
			o.Faults(link.Faults{Seed: 1, Delay: time.Millisecond})
			o.flood(o.Client(), key, page, 4)
			o.Faults(link.Faults{})
			time.Sleep(10 * time.Millisecond)
		}
		if large := o.sent - 60*(capacity+1); large > 64+4 {
			o.t.Errorf("the node holds %d MiB beyond its mailboxes", large)
		}
		o.wantAllPrinted()
	})
}

func TestFloodDuringAHandoffLosesNothing(t *testing.T) {
	inOffice(t, 2, func(o *office) {
		old := o.Node(o.owner("main"))
		o.send(o.Client(), "main", "page")
		synctest.Wait()

		var drain sync.WaitGroup
		drain.Go(func() {
			if err := old.Drain(o.t.Context()); err != nil {
				o.t.Error(err)
			}
		})
		time.Sleep(100 * time.Millisecond)
		o.flood(o.Client(), "main", "page", capacity+window)
		o.flood(old, "main", "page", capacity)

		o.refill()
		drain.Wait()
		o.wantAllPrinted()
	})
}

// TestExcessLeavesRoomForNestedCalls: a handler waits for such a call, and only a mailbox shows if that is a deadlock.
func TestExcessLeavesRoomForNestedCalls(t *testing.T) {
	inOffice(t, 1, func(o *office) {
		o.send(o.Client(), "main", "page")
		o.Faults(link.Faults{Seed: 1, Delay: time.Millisecond})
		for range 10 * capacity {
			o.send(o.Client(), "main", "page")
		}
		time.Sleep(100 * time.Millisecond)

		time.AfterFunc(time.Second, o.refill)
		if _, err := relay.Call(o.t.Context(), cajun.NewPid(o.Client(), printers, "spare"), wrapperspb.String("main")); err != nil {
			o.t.Error(err)
		}
		o.wantAllPrinted()
	})
}

func TestErrorOfAHandlerIsLogged(t *testing.T) {
	inOffice(t, 1, func(o *office) {
		for _, from := range []*cajun.Node{o.Node(0), o.Client()} {
			for range 3 {
				o.send(from, "spare", "jam with a secret")
			}
			time.Sleep(time.Minute)
		}

		lines := o.lines("the paper is stuck")
		if len(lines) != 2 || !strings.Contains(lines[0], "method=Submit") || !strings.Contains(lines[1], "calls=3") {
			o.t.Errorf("want two lines, the second one for three calls: %q", lines)
		}
		if leaks := append(o.lines("secret"), o.lines("spare")...); len(leaks) > 0 {
			o.t.Errorf("the log has the request or the key: %q", leaks)
		}
	})
}

func TestDroppedCallsAreLoggedAndCounted(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	inOffice(t, 1, func(o *office) {
		o.send(o.Client(), "broken", "page")
		time.Sleep(time.Minute)
		newer := cajun.NewOneWay[*wrapperspb.BytesValue](printers, "Submit", cajun.MethodOptions{})
		if err := newer.Send(o.t.Context(), cajun.NewPid(o.Client(), printers, "spare"), wrapperspb.Bytes([]byte{0xff})); err != nil {
			o.t.Fatal(err)
		}
		time.Sleep(time.Second)

		lines := o.lines("a one-way call was dropped")
		if len(lines) != 2 || !strings.Contains(lines[0], "no power") || !strings.Contains(lines[1], "cannot be read") {
			o.t.Errorf("want a line for the constructor and one for the request: %q", lines)
		}
		const want = `cajun_calls_dropped_total{cajun_kind="office.v1.Printer"} 2`
		if metrics := neutral.Metrics(o.t, o.Node(0)); !strings.Contains(metrics, want) {
			o.t.Errorf("the metrics lack %s:\n%s", want, metrics)
		}
	})
}
