package processes

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"strings"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// The processes of the model have the Go type and the name of orders. Each of their versions adds a step.
var (
	modelOrders = &cajun.Kind{Name: orders.Name, Delivery: orders.Delivery}
	modelFulfil = cajun.NewOneWay[*wrappedInt](modelOrders, "Fulfil", cajun.MethodOptions{Version: modelVersions - 1})
)

const modelVersions = 4

type modelPid struct{ cajun.Pid }

func (p modelPid) Fulfil(ctx context.Context, n *wrappedInt) error {
	return modelFulfil.Send(ctx, p.Pid, n)
}

// program is a random process. Its decisions come from the seed, so all runs make the same.
type program struct {
	seed uint64
	// chance decides what differs between runs: the results and the errors of steps.
	chance seed.Random
	model  *model
	// got has the results of steps that the code of one run has got, by their names.
	got *sync.Map
}

// host returns the options of a node that starts processes with a version.
func (g program) host(version int) cajun.Option {
	return cajun.Options(cajun.WithProcessVersion(modelPid.Fulfil, version), cajun.HostWithState(modelOrders, newOrder,
		cajun.HandleProcess(modelFulfil, g.run), cajun.Handle(status, (*order).Status), cajun.Handle(signal, (*order).Signal)))
}

// act is an effect that depends on all results that the run has got. From now on, they must not change. The code between steps has no
// effects, so a result may get lost before.
func (g program) act() {
	for name, result := range g.got.Range {
		g.model.same(g.model.results, "result", name.(string), result.(string))
		g.got.Delete(name)
	}
}

// model remembers what the runs of all processes have seen.
type model struct {
	mu sync.Mutex
	// keys has the key of each step by its name, results the first result, and owners the step of each key.
	keys, results, owners map[string]string
	wrong                 []string
}

func newModel() *model {
	return &model{keys: make(map[string]string), results: make(map[string]string), owners: make(map[string]string)}
}

// same reports a value that differs from the first one.
func (m *model) same(known map[string]string, what, name, value string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if first, found := known[name]; !found {
		known[name] = value
	} else if first != value {
		m.wrong = append(m.wrong, fmt.Sprintf("the %s of %s was %s and then %s", what, name, first, value))
	}
}

// run takes random steps: calls, turns, waits for a change of the actor, sleeps, and parallel steps.
func (g program) run(p *process, r *wrapperspb.Int64Value) error {
	random := rand.New(rand.NewPCG(g.seed, uint64(r.GetValue())))
	turns := 0
	g.got = new(sync.Map)
	g.got.Store(p.Key()+" version", fmt.Sprint(p.Version()))
	for i := range 20 + random.IntN(60) {
		name := fmt.Sprint(p.Key(), "/", i)
		for version := 1; version <= p.Version(); version++ {
			if added := fmt.Sprint(name, " of version ", version); i == 3*version%20 {
				_ = g.step(p, added)
			}
		}
		switch random.IntN(6) {
		case 0, 1:
			if err := g.step(p, name); err != nil {
				return err
			}
		case 2, 3:
			turns++
			count, err := cajun.Turn(p, name, func(_ context.Context, o *order) (float64, error) {
				if g.chance.IntN(20) == 0 {
					return 0, errors.Join(o.set("turns", -1), errors.New("sometimes"))
				}
				return o.number("turns"), o.set("turns", o.number("turns")+1)
			})
			if err != nil {
				return err
			}
			g.act() // the effect of a Turn is its commit, which also stores the result before it
			g.model.same(g.model.results, "result", name, fmt.Sprint(count))
		case 4:
			at := random.IntN(3)
			n, ended := cajun.Wait(p, name, time.Duration(random.IntN(400))*time.Millisecond, func(o *order) (float64, bool) {
				return o.number("signals"), int(o.number("signals")) > at
			})
			if err := p.Step(name+" seen", func(context.Context, string) error { g.act(); return nil }); err != nil {
				return err
			}
			g.model.same(g.model.results, "result", name, fmt.Sprint(n, ended))
		case 5:
			p.Sleep(name, time.Duration(random.IntN(50))*time.Millisecond)
			if err := g.fanOut(p, name, random.IntN(3)); err != nil {
				return err
			}
		}
	}
	return setEnd(p, turns)
}

// fanOut runs three steps at the same time, in one of three ways.
func (g program) fanOut(p *process, name string, way int) error {
	part := func(p *process, n int) error {
		p.Sleep(fmt.Sprint(name, " pause ", n), time.Duration(n)*100*time.Millisecond)
		return g.step(p, fmt.Sprint(name, " part ", n))
	}
	if way < 2 {
		return cajun.All(p, name+" all", 2*way, each(3, part)...)
	}
	first, err := cajun.First(p, name+" first", func(p *process) error { return part(p, 0) }, func(p *process) error { return part(p, 1) })
	g.got.Store(name+" first", fmt.Sprint(first))
	return err
}

func (g program) step(p *process, name string) error {
	result, err := cajun.Step(p, name, func(ctx context.Context, key string) (string, error) {
		g.act()
		g.model.same(g.model.keys, "key", name, key)
		g.model.same(g.model.owners, "step", key, name)
		time.Sleep(time.Duration(g.chance.IntN(3)) * time.Millisecond)
		switch g.chance.IntN(15) {
		case 0:
			return "", errors.New("sometimes")
		case 1:
			return "", cajun.Final(fmt.Errorf("never %d", g.chance.Int()))
		}
		return fmt.Sprint(g.chance.Int()), ctx.Err()
	})
	g.got.Store(name, fmt.Sprint(result, err))
	return nil // the process goes on after a final error
}

// processes is the number of processes in a run of TestModel.
var processes = flag.Int("model.processes", 30, "number of processes at the same time in each run of TestModel")

// TestModel runs random programs while nodes are killed, paused, drained and replaced by nodes with another version, and while
// the store loses and repeats commits. Each turn counts once, no key changes, no result changes that a later step has used, and all
// processes end. For 10,000 processes:
//
//	go test -tags slow ./internal/test/features/processes -run TestModel/seed_0 -v -timeout 1h -model.processes 10000
func TestModel(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	t.Parallel()
	seeds := thorough.Rounds(2, 15)
	if bubble.RaceDetector { // it makes the search ten times as slow, so CI runs the long one without it
		seeds = thorough.Rounds(2, 2)
	}
	for seed := range seed.Range(t, seeds) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) { harness.FakeTime(t, func(t *testing.T) { testModel(t, seed) }) })
	}
}

// fleet is a cluster with three machines that have faults, and one that has none.
type fleet struct {
	*harness.World
	program
	machines [3]int
	faults   map[string]int
}

// disturb causes a fault at a random machine, and ends it.
func (f *fleet) disturb(ctx context.Context, fault string, random *rand.Rand) {
	i := &f.machines[random.IntN(len(f.machines))]
	f.faults[fault]++
	switch fault {
	case "kill":
		f.Crash(*i)
	case "drain":
		_ = f.Node(*i).Drain(ctx)
		f.Restart(*i)
	case "pause":
		f.Pause(*i)
		time.Sleep(time.Duration(random.IntN(7000)) * time.Millisecond)
		f.Resume(*i)
		time.Sleep(2 * time.Second)
		if f.Node(*i).Err() != nil { // it has noticed that it was removed from the members
			f.Crash(*i)
		}
	case "deployment":
		_ = f.Node(*i).Drain(ctx)
		f.Kill(*i)
		*i = f.Add(f.host(f.faults[fault] % modelVersions))
	}
}

func testModel(t *testing.T, number uint64) {
	random := rand.New(rand.NewPCG(number, 0))
	lossy := statetest.Random(number, 0.02)
	store := statetest.NewUnreliable(memstate.New(), func(w statetest.Write) statetest.Fate {
		if len(w.Commits) == 0 || w.Commits[0].Actor.Shard.Kind != orders.Name {
			return statetest.Deliver // a node does not start without its first writes
		}
		return lossy(w)
	})
	f := &fleet{program: program{seed: number, chance: seed.New(number, 1<<32), model: newModel()},
		machines: [3]int{1, 2, 3}, faults: make(map[string]int),
		World: harness.Start(t, 0, cajun.WithProcessReplay(random.IntN(2) == 0), cajun.WithLeaseTTL(5*time.Second), cajun.WithState(store.Store()))}
	for i := range 1 + len(f.machines) {
		f.Add(f.host(i % modelVersions))
	}
	pids := make([]cajun.Pid, *processes)
	var signals sync.WaitGroup
	for a := range pids {
		pids[a] = cajun.NewPid(f.Client(), orders, fmt.Sprint(a))
		signals.Go(func() {
			err := fulfil.Send(t.Context(), pids[a], wrapperspb.Int64(int64(a)))
			for i := 0; i < 3 && err == nil; i++ {
				time.Sleep(time.Duration(f.chance.IntN(300)) * time.Millisecond)
				_, err = signal.Call(t.Context(), pids[a], new(wrapperspb.BoolValue))
			}
			if err != nil {
				t.Error(err)
			}
		})
	}
	running, stop := context.WithCancel(t.Context())
	var faults sync.WaitGroup
	faults.Go(func() {
		order := []string{"kill", "deployment", "drain", "kill", "deployment", "kill", "pause"}
		for n := number; sleep.For(running, time.Duration(30+random.IntN(100))*time.Millisecond); n++ {
			f.disturb(t.Context(), order[n%uint64(len(order))], random)
		}
	})
	for a, pid := range pids {
		harness.Until(t, time.Minute, "the end", func() bool {
			if reason := failure(t, f.World, pid); strings.Contains(reason, "has stopped") {
				t.Errorf("a false alarm: %s", reason)
			}
			return stateOf(t, pid).GetFields()["end"] != nil
		})
		end := await(t, pid, "end").GetNumberValue()
		if s := stateOf(t, pid).GetFields(); s["turns"].GetNumberValue() != end {
			t.Errorf("actor %d has %v turns of %v", a, s["turns"], end)
		}
	}
	signals.Wait()
	stop()
	faults.Wait()
	t.Logf("%d processes, %d steps, faults: %v", len(pids), len(f.model.keys), f.faults)
	for _, w := range f.model.wrong {
		t.Error(w)
	}
}
