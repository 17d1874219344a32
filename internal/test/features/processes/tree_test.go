package processes

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/simulation/faults"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/randomprocess"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/state/memstate"
)

// Groves run the programs of package randomprocess, and have the Go type of orders.
var (
	groves      = &cajun.Kind{Name: "shop.v1.Grove", Delivery: guarantee.ExactlyOnce, Shards: 4}
	groveRetry  = guarantee.RetryPolicy{MaxBackoff: time.Second}
	groveSaga   = cajun.NewOneWay[*wrappedInt](groves, "Saga", cajun.MethodOptions{Version: 1, Retry: groveRetry})
	groveTree   = cajun.NewMethod[*wrappedInt, *wrappedInt](groves, "Tree", cajun.MethodOptions{Process: true, Version: 1, Retry: groveRetry})
	groveLeaf   = cajun.NewMethod[*wrappedInt, *wrappedInt](groves, "Leaf", cajun.MethodOptions{Process: true, Version: 1, Retry: groveRetry})
	groveSignal = cajun.NewMethod[*wrappedBool, *wrappedBool](groves, "Signal", cajun.MethodOptions{})
	groveHalt   = cajun.NewMethod[*wrappedInt, *wrappedInt](groves, "Halt", cajun.MethodOptions{})
	groveHas    = cajun.NewMethod[*wrappedInt, *wrappedBool](groves, "Has", cajun.MethodOptions{NoSideEffects: true})
	groveTwig   = cajun.NewMethod[*wrappedInt, *wrappedInt](groves, "Twig", cajun.MethodOptions{Process: true, Version: 1, Retry: groveRetry,
		Queue: &cajun.QueueOptions{AtOnce: 2, MaxLength: 3}})
)

type grovePid struct{ cajun.Pid }

func grove(from cajun.Caller, key string) grovePid { return grovePid{cajun.NewPid(from, groves, key)} }

func (p grovePid) Saga(ctx context.Context, n *wrappedInt) error {
	return groveSaga.Send(ctx, p.Pid, n)
}
func (p grovePid) Tree(ctx context.Context, n *wrappedInt) (*wrappedInt, error) {
	return groveTree.Call(ctx, p.Pid, n)
}
func (p grovePid) Twig(ctx context.Context, n *wrappedInt) (*wrappedInt, error) {
	return groveTwig.Call(ctx, p.Pid, n)
}
func (p grovePid) Leaf(ctx context.Context, n *wrappedInt) (*wrappedInt, error) {
	return groveLeaf.Call(ctx, p.Pid, n)
}

func (p grovePid) replying(m randomprocess.Method) func(context.Context, *wrappedInt) (*wrappedInt, error) {
	return []func(context.Context, *wrappedInt) (*wrappedInt, error){p.Tree, p.Twig, p.Leaf}[m-randomprocess.Tree]
}

func (p grovePid) cancel(ctx context.Context, m randomprocess.Method) error {
	if m == randomprocess.Saga {
		return cajun.Cancel(ctx, p.Saga)
	}
	return cajun.Cancel(ctx, p.replying(m))
}

// A forest is one scenario of TestTrees.
type forest struct {
	*harness.World
	ledger *randomprocess.Ledger
	chance seed.Random
	turns  atomic.Int64
	// events gets a token for each line of the timeline, while somebody waits for it.
	events chan struct{}

	mu       sync.Mutex
	began    time.Time
	timeline strings.Builder
}

func (f *forest) note(line string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	fmt.Fprintln(&f.timeline, time.Since(f.began), strings.TrimSpace(line))
	select {
	case f.events <- struct{}{}:
	default:
	}
}

// Write takes the warnings of the nodes.
func (f *forest) Write(line []byte) (int, error) {
	f.note(string(line))
	return len(line), nil
}

// Turn sometimes changes the limits of the queue, or cancels processes of the actor, perhaps its own.
func (f *forest) Turn(ctx context.Context, o *order, _ string, _ bool) (isStored func() bool, err error) {
	id := f.turns.Add(1)
	key := o.self.Key()
	switch own := grove(o.self, key); f.chance.IntN(24) {
	case 0, 1, 2:
		err = cajun.QueueOfCall(own.Twig).SetLimits(ctx, cajun.QueueLimits{AtOnce: f.chance.IntN(4), Rate: 1 + f.chance.IntN(20), Per: time.Second})
	case 3:
		line := randomprocess.Line{Key: key, Method: randomprocess.Method(f.chance.IntN(4))}
		f.ledger.MayCancel(line)
		err = own.cancel(ctx, line.Method)
	}
	return sync.OnceValue(func() bool {
		has, err := groveHas.Call(f.TB.Context(), grove(f.Client(), key).Pid, number(id))
		if err != nil {
			f.Error(err)
		}
		return has.GetValue()
	}), errors.Join(err, o.set(fmt.Sprint(id), 1), o.set("signals", o.number("signals")+1))
}

func (f *forest) Signal(o *order) int64 { return int64(o.number("signals")) }

func (f *forest) Continue(p *process, next *randomprocess.Program) error {
	return p.Continue(number(next.ID))
}

func (f *forest) Await(p *process, name string, child *randomprocess.Program) (int64, error) {
	reply, err := cajun.Await(p, name, grove(p, child.Key).replying(child.Method), number(child.ID))
	return reply.GetValue(), err
}

func (f *forest) Call(ctx context.Context, g *randomprocess.Program) (int64, error) {
	pid := grove(f.Client(), g.Key)
	if g.Method == randomprocess.Saga {
		return 0, pid.Saga(ctx, number(g.ID))
	}
	reply, err := pid.Tree(ctx, number(g.ID))
	return reply.GetValue(), err
}

func (f *forest) Cancel(ctx context.Context, line randomprocess.Line) error {
	return grove(f.Client(), line.Key).cancel(ctx, line.Method)
}

func (f *forest) host() cajun.Option {
	run := replying(func(p *process, id int64) (int64, error) { return randomprocess.Run(f.ledger, f, p, id) }).run
	return cajun.HostWithState(groves, newOrder, cajun.HandleProcessWithReply(groveTree, run), cajun.HandleProcessWithReply(groveTwig, run),
		cajun.HandleProcessWithReply(groveLeaf, run), cajun.Handle(groveSignal, (*order).Signal),
		cajun.HandleProcess(groveSaga, func(p *process, n *wrappedInt) error { _, err := run(p, n); return err }),
		cajun.Handle(groveHalt, func(o *order, ctx context.Context, m *wrappedInt) (*wrappedInt, error) {
			return m, errors.Join(o.set("signals", o.number("signals")+1), grove(o.self, o.self.Key()).cancel(ctx, randomprocess.Method(m.GetValue())))
		}),
		cajun.Handle(groveHas, func(o *order, _ context.Context, n *wrappedInt) (*wrappedBool, error) {
			return &wrappedBool{Value: o.number(fmt.Sprint(n.GetValue())) > 0}, nil
		}))
}

// signal changes the actors, and sometimes lets a handler cancel processes.
func (f *forest) signal(ctx context.Context, r *rand.Rand) {
	for range r.IntN(12) {
		sleep.For(ctx, faults.UpTo(r, 5*f.ledger.Unit, 50*f.ledger.Unit))
		line := randomprocess.Line{Key: faults.Pick(r, f.ledger.Keys...), Method: randomprocess.Method(r.IntN(4))}
		if pid := grove(f.Client(), line.Key).Pid; r.IntN(6) > 0 {
			_, err := groveSignal.Call(ctx, pid, new(wrappedBool))
			f.note(fmt.Sprint("Signal to ", line.Key, " returns ", err))
		} else {
			_ = f.ledger.Cancel(line, nil, func() error { _, err := groveHalt.Call(ctx, pid, number(int64(line.Method))); return err })
		}
	}
}

// awaitEvents returns after some events, so that most faults meet processes at work.
func (f *forest) awaitEvents(n int) {
	for range n {
		select {
		case <-f.events:
		case <-time.After(6 * time.Second):
			return
		}
	}
}

// disturb kills and adds nodes, and lets requests to the store fail. More than three crashes could make dead letters.
func (f *forest) disturb(r *rand.Rand, stores *faults.Stores) {
	for range faults.Pick(r, 0, 1, 2, 3, 3, 3) {
		f.awaitEvents(1 + r.IntN(faults.Pick(r, 5, 20, 50)))
		time.Sleep(faults.UpTo(r, 1, time.Millisecond, 3*f.ledger.Unit))
		f.ledger.Fault(func() {
			switch i := r.IntN(f.Size()); r.IntN(6) {
			case 0:
				f.note("NEW node")
				f.Add()
			case 1:
				trouble := (&faults.Injector{Nodes: 1}).Draw(r, faults.Store).Trouble
				trouble.Metadata = 0
				f.note(fmt.Sprintf("TROUBLE %+v", trouble))
				stores.SetTrouble(trouble)
				f.awaitEvents(20)
				stores.SetTrouble(faults.Trouble{})
			default:
				f.note(fmt.Sprint("KILL of node ", i))
				f.Crash(i)
			}
		})
	}
}

var treeSeeds = flag.Int("trees.seeds", 0, "the number of seeds of TestTrees, instead of the default")

// TestTrees runs random programs with branches, children and compensations, while nodes are killed and added, and while processes are
// cancelled. Package randomprocess has the promises.
//
// A seed does not fix the order of goroutines, so repeat a failure with -count.
func TestTrees(t *testing.T) {
	thorough.Slow(t, "it takes a second or more")
	t.Parallel()
	seeds := thorough.Rounds(50, 1000)
	if bubble.RaceDetector { // as in TestModel
		seeds = thorough.Rounds(10, 50)
	}
	for n := range seed.Range(t, cmp.Or(*treeSeeds, seeds)) {
		t.Run(fmt.Sprint("seed ", n), func(t *testing.T) { bubble.Test(t, func(t *testing.T) { playForest(t, n) }) })
	}
}

func playForest(t *testing.T, n uint64) {
	random := func(stream uint64) *rand.Rand { return rand.New(rand.NewPCG(n, stream)) }
	r := random(0)
	stores := faults.NewStores(seed.New(n, 1))
	f := &forest{chance: seed.New(n, 2), began: time.Now(), events: make(chan struct{})}
	f.ledger = randomprocess.New(randomprocess.Settings{Keys: []string{"a", "b", "c"}[r.IntN(3):], HasMoreKeys: true, SeesFaults: true, Note: f.note,
		Unit: faults.Pick(r, time.Millisecond, 10*time.Millisecond, 100*time.Millisecond)})
	t.Cleanup(func() { time.Sleep(time.Minute); stores.Wait() }) // stopped nodes do not wait for steps that ignore their context
	f.World = harness.Start(t, faults.Pick(r, 1, 1, 2), f.host(), cajun.WithProcessReplay(n%2 == 0), cajun.WithWaitSkipping(n%2 == 0),
		cajun.WithState(stores.Connect().State(memstate.New())),
		cajun.WithLogger(slog.New(slog.NewTextHandler(f, &slog.HandlerOptions{Level: slog.LevelWarn}))))
	f.Client()
	stores.SetPace(faults.Pick(r, 0, time.Millisecond, 5*time.Millisecond), 0)
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Minute)
	defer cancel()
	var all sync.WaitGroup
	for i := range 1 + r.Uint64N(4) {
		g := f.ledger.Draw(r, faults.Pick(r, randomprocess.Saga, randomprocess.Tree, randomprocess.Tree))
		all.Go(func() { f.ledger.Play(ctx, random(10+i), f, g) })
	}
	all.Go(func() { f.signal(ctx, random(3)) })
	f.disturb(random(4), stores)
	all.Wait()
	f.check()
}

func (f *forest) check() {
	ctx, cancel := context.WithTimeout(f.TB.Context(), 10*time.Minute)
	defer cancel()
	expect := func(promise string, holds bool, format string, arguments ...any) {
		if !holds && !f.Failed() {
			f.Errorf("BROKEN: %s\n%s", promise, fmt.Sprintf(format, arguments...))
		}
	}
	left := f.ledger.AwaitEnds(ctx, f.Client(), groves.Name)
	expect(randomprocess.NothingStuck, left == "", "%s", left)
	for letter, err := range f.Client().DeadLetters(f.TB.Context(), groves.Name) {
		expect(randomprocess.NothingStuck, false, "%+v, %v", letter, err)
	}
	never := func(string) bool { return false }
	f.ledger.Check(randomprocess.Judge{Expect: expect, IsDeleted: never})
	if f.Failed() {
		programs := f.ledger.String()
		f.mu.Lock()
		defer f.mu.Unlock()
		f.Log(programs, f.timeline.String())
	}
}
