package deadletters

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
)

type text = wrapperspb.StringValue

// The sorts of stored work. A message goes to an actor on its sender's node, and a far message to one on another node.
const (
	timer, accepted, message, farMessage = "timer", "accepted message", "message", "far message"
	step, turn                           = "step", "turn"
)

func handlerSorts() []string { return []string{timer, accepted, message, farMessage} }

func processSorts() []string { return []string{step, turn} }

// world is a cluster whose work may kill nodes. Node 0 hosts the workers and the near senders, and the other nodes host far
// senders.
type world struct {
	*cajuntest.Cluster
	t *testing.T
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

type actor struct {
	*world
	self *cajun.Self
}

func (a *actor) OnActivate(ctx context.Context) error {
	if a.activate == nil || a.self.Kind() != a.workers.Name {
		return nil
	}
	return a.activate(ctx, a.self.Key())
}

// forEach runs a test with fake time for each sort of work.
func forEach(t *testing.T, sorts []string, test func(t *testing.T, sort string)) {
	t.Parallel()
	for _, sort := range sorts {
		t.Run(sort, func(t *testing.T) {
			t.Parallel()
			bubble.Test(t, func(t *testing.T) { test(t, sort) })
		})
	}
}

// newWorld starts a world with this number of nodes for far senders. All its methods have the given number of attempts.
func newWorld(t *testing.T, far, maxAttempts int, opts ...cajun.Option) *world {
	kind := func(name string) *cajun.Kind {
		return &cajun.Kind{Name: "crash.v1." + name, Delivery: guarantee.ExactlyOnce, Shards: 2}
	}
	w := &world{t: t, workers: kind("Worker"), near: kind("Near"), kills: make(chan struct{}),
		tell: make(map[*cajun.Kind]*cajun.Method[*text, *text]), relay: make(map[*cajun.Kind]*cajun.Method[*text, *text])}
	o := cajun.MethodOptions{Retry: guarantee.RetryPolicy{MaxAttempts: maxAttempts}, Timeout: 24 * time.Hour}
	w.fulfil, w.inTurn = cajun.NewOneWay[*text](w.workers, "Fulfil", o), cajun.NewOneWay[*text](w.workers, "InTurn", o)
	o.Timeout = 0
	w.handle = cajun.NewOneWay[*text](w.workers, "Handle", o)
	w.ask = cajun.NewMethod[*text, *text](w.workers, "Ask", cajun.MethodOptions{})
	w.Cluster = neutral.Start(t, 0, cajun.WithProcessReplay(false), cajun.WithLogger(slog.New(slog.DiscardHandler)), cajun.Options(opts...))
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

func (w *world) spawn(self *cajun.Self) (*actor, error) { return &actor{w, self}, nil }

func (w *world) hostWorkers() cajun.Option {
	return cajun.Host(w.workers, w.spawn,
		cajun.HandleOneWay(w.handle, func(_ *actor, ctx context.Context, r *text) error { return w.run(ctx, r.GetValue()) }),
		cajun.Handle(w.ask, func(_ *actor, ctx context.Context, r *text) (*text, error) { return r, w.run(ctx, r.GetValue()) }),
		cajun.HandleProcess(w.fulfil, func(p *cajun.Process[*actor], r *text) error {
			if err := p.Step("first", func(ctx context.Context, _ string) error { return w.run(ctx, r.GetValue()) }); err != nil || r.GetValue() != "two steps" {
				return err
			}
			return p.Step("second", func(ctx context.Context, _ string) error { return w.run(ctx, "second step") })
		}),
		cajun.HandleProcess(w.inTurn, func(p *cajun.Process[*actor], r *text) error {
			return p.Turn("first", func(ctx context.Context, _ *actor) error { return w.run(ctx, r.GetValue()) })
		}))
}

// hostSenders hosts actors that send to the worker in the request "worker name".
func (w *world) hostSenders(k *cajun.Kind) cajun.Option {
	tell := cajun.NewMethod[*text, *text](k, "Tell", cajun.MethodOptions{})
	ask := cajun.NewMethod[*text, *text](k, "Ask", cajun.MethodOptions{})
	w.tell[k], w.relay[k] = tell, ask
	to := func(a *actor, r *text) (cajun.Pid, *text) {
		var key, name string
		if _, err := fmt.Sscanf(r.GetValue(), "%q %q", &key, &name); err != nil {
			w.t.Error(err)
		}
		return cajun.NewPid(a.self, w.workers, key), wrapperspb.String(name)
	}
	return cajun.Host(k, w.spawn,
		cajun.Handle(tell, func(a *actor, ctx context.Context, r *text) (*text, error) {
			pid, name := to(a, r)
			return r, w.handle.Send(ctx, pid, name)
		}),
		cajun.Handle(ask, func(a *actor, ctx context.Context, r *text) (*text, error) {
			pid, name := to(a, r)
			return w.ask.Call(ctx, pid, name)
		}))
}

func (w *world) run(ctx context.Context, name string) error {
	w.note(&w.begun, name)
	err := w.work(ctx, name)
	if err == nil {
		w.note(&w.done, name)
	}
	return err
}

func (w *world) note(list *[]string, name string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	*list = append(*list, name)
}

// count returns how often a list has the name.
func (w *world) count(list *[]string, name string) int {
	return len(slices.DeleteFunc(w.copyOf(list), func(s string) bool { return s != name }))
}

func (w *world) copyOf(list *[]string) []string {
	w.mu.Lock()
	defer w.mu.Unlock()
	return slices.Clone(*list)
}

// kill kills node 0 from one of its handlers.
func (w *world) kill(ctx context.Context) error {
	select {
	case w.kills <- struct{}{}:
		<-ctx.Done()
	case <-ctx.Done():
	}
	return ctx.Err()
}

// take is work that takes the time d.
func take(ctx context.Context, d time.Duration) error {
	sleep.For(ctx, d)
	return ctx.Err()
}

// crash kills node 0, and starts it again.
func (w *world) crash() {
	w.crashes++
	w.Kill(0)
	w.Restart(0)
}

// until crashes node 0 whenever its work asks for that, until the condition holds.
func (w *world) until(what string, holds func() bool) {
	w.t.Helper()
	for began := time.Now(); !holds(); {
		if time.Since(began) > 3*time.Hour || w.crashes > 20 {
			w.t.Fatalf("not after %v and %d crashes: %s", time.Since(began), w.crashes, what)
		}
		select {
		case <-w.kills:
			w.crash()
		case <-time.After(max(200*time.Millisecond, time.Since(began)/64)):
		}
	}
}

func (w *world) untilBegun(name string, n int) {
	w.t.Helper()
	w.until(fmt.Sprint("run ", n, " of ", name), func() bool { return w.count(&w.begun, name) >= n })
}

func (w *world) untilDone(name string) {
	w.t.Helper()
	w.until(name+" is done", func() bool { return w.count(&w.done, name) > 0 })
}

// untilGivenUp returns the dead letters when there is one.
func (w *world) untilGivenUp() (all []cajun.DeadLetter) {
	w.t.Helper()
	w.until("a dead letter", func() bool {
		all = w.letters()
		return slices.ContainsFunc(all, func(l cajun.DeadLetter) bool { return l.NextAttempt.IsZero() })
	})
	return all
}

func (w *world) letters() (all []cajun.DeadLetter) {
	w.t.Helper()
	for _, k := range append([]*cajun.Kind{w.workers, w.near}, w.far...) {
		ctx, cancel := context.WithTimeout(w.t.Context(), 50*time.Millisecond) // an actor may wait for its node to be killed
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
func (w *world) begin(sort, key, name string, from int) {
	w.t.Helper()
	ctx := w.t.Context()
	pid := cajun.NewPid(w.Client(), w.workers, key)
	r := wrapperspb.String(name)
	var err error
	switch sort {
	case timer:
		err = w.schedule(pid, name, cajun.Timer{Name: name, After: time.Second})
	case accepted:
		err = w.handle.Send(ctx, pid, r)
	case step:
		err = w.fulfil.Send(ctx, pid, r)
	case turn:
		err = w.inTurn.Send(ctx, pid, r)
	default:
		k := w.near
		if sort == farMessage {
			k = w.far[from%len(w.far)]
		}
		_, err = w.tell[k].Call(ctx, cajun.NewPid(w.Client(), k, fmt.Sprint(from)), wrapperspb.String(fmt.Sprintf("%q %q", key, name)))
	}
	if err != nil {
		w.t.Fatal(err)
	}
}

func (w *world) schedule(pid cajun.Pid, name string, at cajun.Timer) error {
	return cajun.Schedule(w.t.Context(), func(ctx context.Context, r *text) error { return w.handle.Send(ctx, pid, r) },
		wrapperspb.String(name), at)
}
