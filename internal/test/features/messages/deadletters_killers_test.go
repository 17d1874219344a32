package messages

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// The sorts of stored work. A message goes to an actor on its sender's node, and a far message to one on another node.
const (
	timerSort      = "timer"
	acceptedSort   = "accepted message"
	messageSort    = "message"
	farMessageSort = "far message"
	stepSort       = "step"
	turnSort       = "turn"
)

func handlerSorts() []string { return []string{timerSort, acceptedSort, messageSort, farMessageSort} }

func processSorts() []string { return []string{stepSort, turnSort} }

// killers is a cluster whose work may kill nodes. Node 0 hosts the workers and the near senders, and the other nodes host far
// senders.
type killers struct {
	*harness.World
	// work is the code of all handlers and steps, and activate that of OnActivate, or nil.
	work     func(ctx context.Context, name string) error
	activate func(ctx context.Context, key string) error

	workers, near  *cajun.Kind
	far            []*cajun.Kind
	handle, fulfil *cajun.OneWay[*text]
	inTurn         *cajun.OneWay[*text]
	ask            *cajun.Method[*text, *text]
	tell, relay    map[*cajun.Kind]*cajun.Method[*text, *text]

	kills chan struct{}
	mu    sync.Mutex
	// begun and done have the names of the runs that have begun and succeeded, in their order.
	begun, done []string
	crashes     int
}

type killer struct {
	*killers
	self *cajun.Self
}

func (a *killer) OnActivate(ctx context.Context) error {
	if a.activate == nil || a.self.Kind() != a.workers.Name {
		return nil
	}
	return a.activate(ctx, a.self.Key())
}

// forEachSort runs a test with fake time for each sort of work.
func forEachSort(t *testing.T, sorts []string, test func(t *testing.T, sort string)) {
	t.Parallel()
	for _, sort := range sorts {
		t.Run(sort, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) { test(t, sort) })
		})
	}
}

// startKillers starts a cluster with this number of nodes for far senders. All its methods have the given number of attempts.
func startKillers(t *testing.T, far, maxAttempts int, opts ...cajun.Option) *killers {
	kind := func(name string) *cajun.Kind {
		return &cajun.Kind{Name: "crash.v1." + name, Delivery: guarantee.ExactlyOnce, Shards: 2}
	}
	w := &killers{workers: kind("Worker"), near: kind("Near"), kills: make(chan struct{}),
		tell: make(map[*cajun.Kind]*cajun.Method[*text, *text]), relay: make(map[*cajun.Kind]*cajun.Method[*text, *text])}
	o := cajun.MethodOptions{Retry: guarantee.RetryPolicy{MaxAttempts: maxAttempts}, Timeout: 24 * time.Hour}
	w.fulfil, w.inTurn = cajun.NewOneWay[*text](w.workers, "Fulfil", o), cajun.NewOneWay[*text](w.workers, "InTurn", o)
	o.Timeout = 0
	w.handle = cajun.NewOneWay[*text](w.workers, "Handle", o)
	w.ask = cajun.NewMethod[*text, *text](w.workers, "Ask", cajun.MethodOptions{})
	w.World = harness.Start(t, 0, cajun.WithProcessReplay(false), harness.Quiet(), cajun.Options(opts...))
	hosts := []cajun.Option{cajun.Options(w.hostWorkers(), w.hostSenders(w.near))}
	for i := range far {
		w.far = append(w.far, kind(fmt.Sprint("Far", i)))
		hosts = append(hosts, w.hostSenders(w.far[i]))
	}
	for _, h := range hosts {
		w.Add(h)
	}
	return w
}

func (w *killers) spawn(self *cajun.Self) (*killer, error) { return &killer{w, self}, nil }

func (w *killers) hostWorkers() cajun.Option {
	return cajun.Host(w.workers, w.spawn,
		cajun.HandleOneWay(w.handle, func(_ *killer, ctx context.Context, r *text) error { return w.run(ctx, r.GetValue()) }),
		cajun.Handle(w.ask, func(_ *killer, ctx context.Context, r *text) (*text, error) { return r, w.run(ctx, r.GetValue()) }),
		cajun.HandleProcess(w.fulfil, func(p *cajun.Process[*killer], r *text) error {
			if err := p.Step("first", func(ctx context.Context, _ string) error { return w.run(ctx, r.GetValue()) }); err != nil || r.GetValue() != "two steps" {
				return err
			}
			return p.Step("second", func(ctx context.Context, _ string) error { return w.run(ctx, "second step") })
		}),
		cajun.HandleProcess(w.inTurn, func(p *cajun.Process[*killer], r *text) error {
			return p.Turn("first", func(ctx context.Context, _ *killer) error { return w.run(ctx, r.GetValue()) })
		}))
}

// hostSenders hosts actors that send to the worker in the request "worker name".
func (w *killers) hostSenders(k *cajun.Kind) cajun.Option {
	tell := cajun.NewMethod[*text, *text](k, "Tell", cajun.MethodOptions{})
	ask := cajun.NewMethod[*text, *text](k, "Ask", cajun.MethodOptions{})
	w.tell[k], w.relay[k] = tell, ask
	to := func(a *killer, r *text) (cajun.Pid, *text) {
		var key, name string
		if _, err := fmt.Sscanf(r.GetValue(), "%q %q", &key, &name); err != nil {
			w.Error(err)
		}
		return cajun.NewPid(a.self, w.workers, key), wrapperspb.String(name)
	}
	return cajun.Host(k, w.spawn,
		cajun.Handle(tell, func(a *killer, ctx context.Context, r *text) (*text, error) {
			pid, name := to(a, r)
			return r, w.handle.Send(ctx, pid, name)
		}),
		cajun.Handle(ask, func(a *killer, ctx context.Context, r *text) (*text, error) {
			pid, name := to(a, r)
			return w.ask.Call(ctx, pid, name)
		}))
}

func (w *killers) run(ctx context.Context, name string) error {
	w.note(&w.begun, name)
	err := w.work(ctx, name)
	if err == nil {
		w.note(&w.done, name)
	}
	return err
}

func (w *killers) note(list *[]string, name string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	*list = append(*list, name)
}

// count returns how often a list has the name.
func (w *killers) count(list *[]string, name string) int {
	return len(slices.DeleteFunc(w.copyOf(list), func(s string) bool { return s != name }))
}

func (w *killers) copyOf(list *[]string) []string {
	w.mu.Lock()
	defer w.mu.Unlock()
	return slices.Clone(*list)
}

// kill kills node 0 from one of its handlers.
func (w *killers) kill(ctx context.Context) error {
	select {
	case w.kills <- struct{}{}:
		<-ctx.Done()
	case <-ctx.Done():
	}
	return ctx.Err()
}

// takeTime is work that takes the time d.
func takeTime(ctx context.Context, d time.Duration) error {
	sleep.For(ctx, d)
	return ctx.Err()
}

// crash kills node 0, and starts it again.
func (w *killers) crash() {
	w.crashes++
	w.Crash(0)
}

// crashUntil crashes node 0 whenever its work asks for that, until the condition holds.
func (w *killers) crashUntil(what string, holds func() bool) {
	w.Helper()
	for began := time.Now(); !holds(); {
		if time.Since(began) > 3*time.Hour || w.crashes > 20 {
			w.Fatalf("not after %v and %d crashes: %s", time.Since(began), w.crashes, what)
		}
		select {
		case <-w.kills:
			w.crash()
		case <-time.After(max(200*time.Millisecond, time.Since(began)/64)):
		}
	}
}

func (w *killers) untilBegun(name string, n int) {
	w.Helper()
	w.crashUntil(fmt.Sprint("run ", n, " of ", name), func() bool { return w.count(&w.begun, name) >= n })
}

func (w *killers) untilDone(name string) {
	w.Helper()
	w.crashUntil(name+" is done", func() bool { return w.count(&w.done, name) > 0 })
}

// untilGivenUp returns the dead letters when there is one.
func (w *killers) untilGivenUp() (all []cajun.DeadLetter) {
	w.Helper()
	w.crashUntil("a dead letter", func() bool {
		all = w.deadLetters()
		return slices.ContainsFunc(all, func(l cajun.DeadLetter) bool { return l.NextAttempt.IsZero() })
	})
	return all
}

func (w *killers) deadLetters() (all []cajun.DeadLetter) {
	w.Helper()
	for _, k := range append([]*cajun.Kind{w.workers, w.near}, w.far...) {
		ctx, cancel := context.WithTimeout(w.TB.Context(), 50*time.Millisecond) // an actor may wait for its node to be killed
		for l, err := range w.Client().DeadLetters(ctx, k.Name) {
			if err == nil {
				all = append(all, l)
			}
		}
		cancel()
	}
	return all
}

// begin stores work with a name for the worker with this key. The number from selects the sender of a message.
func (w *killers) begin(sort, key, name string, from int) {
	w.Helper()
	ctx := w.TB.Context()
	pid := cajun.NewPid(w.Client(), w.workers, key)
	r := wrapperspb.String(name)
	var err error
	switch sort {
	case timerSort:
		err = w.schedule(pid, name, cajun.Timer{Name: name, After: time.Second})
	case acceptedSort:
		err = w.handle.Send(ctx, pid, r)
	case stepSort:
		err = w.fulfil.Send(ctx, pid, r)
	case turnSort:
		err = w.inTurn.Send(ctx, pid, r)
	default:
		k := w.near
		if sort == farMessageSort {
			k = w.far[from%len(w.far)]
		}
		_, err = w.tell[k].Call(ctx, cajun.NewPid(w.Client(), k, fmt.Sprint(from)), wrapperspb.String(fmt.Sprintf("%q %q", key, name)))
	}
	w.Must(err)
}

func (w *killers) schedule(pid cajun.Pid, name string, at cajun.Timer) error {
	return cajun.Schedule(w.TB.Context(), func(ctx context.Context, r *text) error { return w.handle.Send(ctx, pid, r) },
		wrapperspb.String(name), at)
}
