package demo

import (
	"context"
	"crypto/rand"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun"
	greeterv1 "github.com/cajun-go/cajun/examples/gen/greeter/v1"
	"github.com/cajun-go/cajun/examples/gen/greeter/v1/greeterv1cajun"
	"github.com/cajun-go/cajun/guarantee"
)

// callTimeout is the timeout of one greeting. It is long enough for retries after the death of a
// node.
const callTimeout = 20 * time.Second

// levels contains the delivery levels of the greetings. Actor i uses levels[i%3].
var levels = [...]guarantee.Level{guarantee.AtMostOnce, guarantee.AtLeastOnce, guarantee.ExactlyOnce}

// load sends greetings and counts the results.
type load struct {
	settings
	node *cajun.Node
	// id is part of every actor's key, so that each run has new actors with empty counters.
	id     string
	actors []callCounts
	next   atomic.Int64
	// The field killed is the time of the kill in Unix nanoseconds. The field moved contains the
	// actors of the killed node. The field failover is the time until the first answer from one of
	// them, in nanoseconds.
	killed   atomic.Int64
	moved    atomic.Pointer[move]
	failover atomic.Int64
}

// callCounts counts the results of the calls to one actor.
type callCounts struct{ sent, ok, failed, unknown atomic.Int64 }

func newLoad(s settings, node *cajun.Node) *load {
	return &load{settings: s, node: node, id: strings.ToLower(rand.Text()[:8]), actors: make([]callCounts, s.actors)}
}

// key returns the key of the i-th actor.
func (l *load) key(i int) string { return fmt.Sprintf("greeter-%s-%04d", l.id, i) }

// pid returns the address of the i-th actor.
func (l *load) pid(i int) greeterv1cajun.GreeterPid {
	return greeterv1cajun.NewGreeterPid(l.node, l.key(i))
}

// run sends n greetings and waits for all results.
func (l *load) run(ctx context.Context, n int) { l.start(ctx, n)() }

// start starts n greetings. The returned function waits for the results.
func (l *load) start(ctx context.Context, n int) (wait func()) {
	var left atomic.Int64
	left.Store(int64(n))
	var callers sync.WaitGroup
	for range l.callers {
		callers.Go(func() {
			for ctx.Err() == nil && left.Add(-1) >= 0 {
				l.greet(ctx, int(l.next.Add(1)-1)%l.settings.actors)
			}
		})
	}
	return callers.Wait
}

// greet sends one greeting and counts the result.
func (l *load) greet(ctx context.Context, i int) {
	b := &l.actors[i]
	b.sent.Add(1)
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	reply, err := l.pid(i).Greet(cajun.WithLevel(ctx, levels[i%len(levels)]), &greeterv1.GreetRequest{Name: "world"})
	switch {
	case err == nil:
		b.ok.Add(1)
		l.recordFailover(i, reply.GetNode())
	case cajun.OutcomeOf(err) == guarantee.MaybeExecuted:
		b.unknown.Add(1)
	default:
		b.failed.Add(1)
	}
}

// move contains the actors that must leave a node.
type move struct {
	from   string
	actors map[int]bool
}

// expectMove sets the actors that will move to another node.
func (l *load) expectMove(m move) { l.moved.Store(&m) }

// recordFailover records the time of the first answer from an actor that has moved from the killed
// node.
func (l *load) recordFailover(i int, node string) {
	moved := l.moved.Load()
	killed := l.killed.Load()
	if moved != nil && killed != 0 && moved.actors[i] && node != moved.from {
		l.failover.CompareAndSwap(0, max(1, time.Now().UnixNano()-killed))
	}
}

// audit compares the results of the callers with the counters of the actors.
func (l *load) audit(ctx context.Context, r *report) error {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	for i := range l.actors {
		tally, err := l.pid(i).Tally(cajun.WithLevel(ctx, guarantee.AtLeastOnce), &greeterv1.TallyRequest{})
		if err != nil {
			return fmt.Errorf("cannot read the counters of %s: %w", l.key(i), err)
		}
		b := &l.actors[i]
		ok := b.ok.Load()
		unknown := b.unknown.Load()
		c := counts{Sent: b.sent.Load(), OK: ok, Failed: b.failed.Load(), Unknown: unknown}
		switch levels[i%len(levels)] {
		case guarantee.AtMostOnce:
			r.Calls.AtMostOnce.add(c)
			r.check(l.key(i), int64(tally.GetAtMostOnce()), ok, ok+unknown)
		case guarantee.AtLeastOnce:
			r.Calls.AtLeastOnce.add(c)
			r.checkAtLeast(l.key(i), int64(tally.GetAtLeastOnce()), ok)
		case guarantee.ExactlyOnce:
			r.Calls.ExactlyOnce.add(c)
			r.ExactlyOnce.Expected += ok
			r.ExactlyOnce.Applied += int64(tally.GetExactlyOnce())
			r.check(l.key(i), int64(tally.GetExactlyOnce()), ok, ok+unknown)
		}
	}
	r.Failover = (l.failover.Load() + int64(time.Millisecond) - 1) / int64(time.Millisecond)
	return nil
}

// progress describes the progress of the greetings.
func (l *load) progress() string {
	var ok, failed, unknown int64
	for i := range l.actors {
		b := &l.actors[i]
		ok, failed, unknown = ok+b.ok.Load(), failed+b.failed.Load(), unknown+b.unknown.Load()
	}
	note := ""
	if l.killed.Load() != 0 {
		note = ", one node killed"
	}
	return fmt.Sprintf("  %5d of %d greetings: %d ok, %d failed, %d unknown%s", ok+failed+unknown, l.settings.calls, ok,
		failed, unknown, note)
}
