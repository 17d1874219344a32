package memory

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/runtime/actor/memory"
	"github.com/cajun-go/cajun/runtime/engine"
)

const (
	// budget is that for calls, and that for messages, under the limit of depots.
	budget = 32 * mib
	// letter is the size of a large stored message.
	letter = 100 << 10
)

type parcel = probev1.AddRequest

var (
	depotKind = &cajun.Kind{Name: "test.v1.Depot", Shards: 4, IdleTimeout: 24 * time.Hour}
	depotCall = cajun.NewMethod[*parcel, *number](depotKind, "Call", cajun.MethodOptions{Delivery: cajun.ExactlyOnce})
	depotCast = cajun.NewOneWay[*parcel](depotKind, "Cast", cajun.MethodOptions{Delivery: cajun.AtMostOnce})
	depotPost = cajun.NewOneWay[*parcel](depotKind, "Post", cajun.MethodOptions{Delivery: cajun.ExactlyOnce})
	depotJob  = cajun.NewOneWay[*parcel](depotKind, "Job", cajun.MethodOptions{Delivery: cajun.ExactlyOnce, Queue: &cajun.QueueOptions{}})
)

// depots is a cluster whose nodes have a limit of 256 MiB, and a heap that is always empty. So only the budgets refuse work.
type depots struct {
	*harness.World
	// opened is closed by open.
	opened chan struct{}
	open   func()
	// taken counts the calls and messages that have returned nil, and handled those whose handlers have succeeded.
	taken, handled atomic.Int64
}

// withDepots runs a test in fake time, and beside no other, so that it can measure the real heap.
func withDepots(t *testing.T, nodes int, test func(*depots)) {
	bubble.Test(t, func(t *testing.T) {
		w := &depots{opened: make(chan struct{})}
		w.open = sync.OnceFunc(func() { close(w.opened) })
		defer w.open()

		limit := extend.WithConfig(func(c *engine.Config) error {
			c.Gauge = &heap{reading: memory.Reading{GoLimit: 8 * budget, Percent: 100}}
			c.HandlerReplay = nil
			return nil
		})
		host := cajun.HostWithState(depotKind, func(self *cajun.Self, _ *number) (depot, error) { return depot{w, self}, nil },
			cajun.Handle(depotCall, depot.call), cajun.HandleOneWay(depotCast, depot.run), cajun.HandleOneWay(depotPost, depot.run),
			cajun.HandleOneWay(depotJob, depot.run))
		w.World = &harness.World{TB: t, Cluster: cajuntest.Start(t, nodes, limit, host, harness.Quiet(), cajun.WithCallTimeout(time.Hour))}
		test(w)
	})
}

type depot struct {
	w    *depots
	self *cajun.Self
}

func (d depot) call(ctx context.Context, p *parcel) (*number, error) {
	return new(number), d.run(ctx, p)
}

// run runs a script: "wait" or "fail" until the depots open, "call KEY SIZE", or "send KEY COUNT SCRIPT" for large messages.
func (d depot) run(ctx context.Context, p *parcel) (err error) {
	words := append(strings.SplitN(p.GetScript(), " ", 4), "", "", "")
	to := cajun.NewPid(d.self, depotKind, words[1])
	n, _ := strconv.Atoi(words[2])
	switch words[0] {
	case "wait":
		<-d.w.opened
	case "fail":
		select {
		case <-d.w.opened:
		default:
			err = errors.New("the depot is closed")
		}
	case "call":
		_, err = depotCall.Call(ctx, to, parcelOf("", n))
	case "send":
		for i := 0; i < n && err == nil; i++ {
			err = depotPost.Send(ctx, to, parcelOf(words[3], letter))
		}
	}
	if err != nil {
		return err
	}

	if words[0] == "call" {
		n = 1
	}
	d.w.taken.Add(int64(n))
	d.w.handled.Add(1)
	return nil
}

func parcelOf(script string, size int) *parcel {
	return &parcel{Script: script, Padding: make([]byte, size)}
}

func depotAt(from *cajun.Node, key any) cajun.Pid {
	return cajun.NewPid(from, depotKind, fmt.Sprint(key))
}

// note counts a result, and reports whether it is nil. The only allowed error is refusal.
func (w *depots) note(err, refusal error) bool {
	w.Helper()
	if err == nil {
		w.taken.Add(1)
	} else if refusal == nil || !errors.Is(err, refusal) || cajun.OutcomeOf(err) != guarantee.NotExecuted {
		w.Errorf("%v: %v", cajun.OutcomeOf(err), err)
	}
	return err == nil
}

// cast makes a one-way call, and reports whether it has returned nil.
func (w *depots) cast(from *cajun.Node, key any, p *parcel) bool {
	w.Helper()
	return w.note(depotCast.Send(w.TB.Context(), depotAt(from, key), p), cajun.ErrMailboxFull)
}

// call makes a call that has to succeed within a minute.
func (w *depots) call(from *cajun.Node, key any, p *parcel) {
	w.Helper()
	ctx, cancel := context.WithTimeout(w.TB.Context(), time.Minute)
	defer cancel()
	_, err := depotCall.Call(ctx, depotAt(from, key), p)
	w.note(err, nil)
}

// block makes a depot wait until all open.
func (w *depots) block(key any) {
	w.Helper()
	w.note(depotCast.Send(w.TB.Context(), depotAt(w.Node(0), key), parcelOf("wait", 0)), nil)
	synctest.Wait()
}

// flood calls send until it returns false, and returns how often it has returned true. That must be at least once, and at most so often.
func (w *depots) flood(most int, send func(i int) bool) (taken int) {
	w.Helper()
	for send(taken) {
		taken++
		if taken > most {
			w.Fatalf("the node has taken more than %d", most)
		}
	}
	if taken == 0 {
		w.Error("the node has taken nothing")
	}
	return taken
}

// wantAllHandled opens the depots, and checks that all work has run that was taken.
func (w *depots) wantAllHandled() {
	w.Helper()
	w.open()
	harness.Pass(10 * time.Minute)
	if w.taken.Load() != w.handled.Load() {
		w.Errorf("%d calls and messages were taken, and %d were handled", w.taken.Load(), w.handled.Load())
	}
}

// eachSender runs a test for callers on the host, and on another node.
func eachSender(t *testing.T, test func(w *depots, from *cajun.Node)) {
	t.Run("local", func(t *testing.T) { withDepots(t, 1, func(w *depots) { test(w, w.Node(0)) }) })
	t.Run("remote", func(t *testing.T) { withDepots(t, 1, func(w *depots) { test(w, w.Client()) }) })
}

// liveHeap returns the bytes that the test program can reach.
func liveHeap() int64 {
	var stats runtime.MemStats
	runtime.GC()
	runtime.GC() // for the pools
	runtime.ReadMemStats(&stats)
	return int64(stats.HeapAlloc)
}
