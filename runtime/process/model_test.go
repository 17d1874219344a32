package process_test

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/internal/thorough"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// program is a random process. Its decisions come from the seed, so all runs make the same.
type program struct {
	seed  uint64
	model *model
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
func (g *program) run(p *process, r *wrapperspb.Int64Value) error {
	random := rand.New(rand.NewPCG(g.seed, uint64(r.GetValue())))
	turns := 0
	for i := range 20 + random.IntN(60) {
		name := fmt.Sprint(p.Key(), "/", i)
		switch random.IntN(6) {
		case 0, 1:
			if err := g.step(p, name); err != nil {
				return err
			}
		case 2, 3:
			turns++
			count, err := cajun.Turn(p, name, func(_ context.Context, o *order) (float64, error) {
				if rand.IntN(20) == 0 {
					return 0, errors.Join(o.set("turns", -1), errors.New("sometimes"))
				}
				return o.number("turns"), o.set("turns", o.number("turns")+1)
			})
			if err != nil {
				return err
			}
			g.model.same(g.model.results, "result", name, fmt.Sprint(count))
		case 4:
			at := random.IntN(3)
			n, ended := cajun.Wait(p, name, time.Duration(random.IntN(400))*time.Millisecond, func(o *order) (float64, bool) {
				return o.number("signals"), int(o.number("signals")) > at
			})
			g.model.same(g.model.results, "result", name, fmt.Sprint(n, ended))
		case 5:
			p.Sleep(name, time.Duration(random.IntN(50))*time.Millisecond)
			var all sync.WaitGroup
			for n := range 3 {
				all.Go(func() { _ = g.step(p, fmt.Sprint(name, " part ", n)) })
			}
			all.Wait()
		}
	}
	return setEnd(p, turns)
}

func (g *program) step(p *process, name string) error {
	result, err := cajun.Step(p, name, func(ctx context.Context, key string) (string, error) {
		g.model.same(g.model.keys, "key", name, key)
		g.model.same(g.model.owners, "step", key, name)
		time.Sleep(time.Duration(rand.IntN(3)) * time.Millisecond)
		switch rand.IntN(15) {
		case 0:
			return "", errors.New("sometimes")
		case 1:
			return "", cajun.Final(fmt.Errorf("never %d", rand.Int()))
		}
		return fmt.Sprint(rand.Int()), ctx.Err()
	})
	g.model.same(g.model.results, "result", name, fmt.Sprint(result, err))
	return nil // the process goes on after a final error
}

// TestModel runs random programs while nodes are killed, paused, drained and started again, and while the store loses and repeats
// commits. Each turn counts once, no result and no
// key changes, and all processes end.
func TestModel(t *testing.T) {
	t.Parallel()
	for seed := range uint64(thorough.Rounds(2, 15)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) { fakeTime(t, func(t *testing.T) { testModel(t, seed) }) })
	}
}

func testModel(t *testing.T, seed uint64) {
	const actors = 30
	g := &program{seed, newModel()}
	random := rand.New(rand.NewPCG(seed, 0))
	lossy := statetest.Random(seed, 0.02)
	store := statetest.NewUnreliable(memstate.New(), func(w statetest.Write) statetest.Fate {
		if len(w.Commits) == 0 || w.Commits[0].Actor.Shard.Kind != orders.Name {
			return statetest.Deliver // a node does not start without its first writes
		}
		return lossy(w)
	})
	c := cajuntest.Start(t, 4, host(g.run), cajun.WithProcessReplay(random.IntN(2) == 0), cajun.WithLeaseTTL(5*time.Second),
		cajun.WithState(store))
	pids := make([]cajun.Pid, actors)
	for a := range pids {
		pids[a] = cajun.NewPid(c.Client(), orders, fmt.Sprint(a))
		begin(t, pids[a], int64(a))
	}
	stop := make(chan struct{})
	var faults sync.WaitGroup
	n := 0
	faults.Go(func() {
		for {
			select {
			case <-stop:
				return
			case <-time.After(time.Duration(30+random.IntN(100)) * time.Millisecond):
			}
			n++
			i := random.IntN(3)
			dead := []int{i}
			switch random.IntN(8) {
			default:
			case 0, 1:
				_ = c.Node(i).Drain(context.WithoutCancel(t.Context()))
			case 2:
				c.Pause(i)
				time.Sleep(time.Duration(random.IntN(7000)) * time.Millisecond)
				c.Resume(i)
				dead = nil
			}
			for other := range c.Size() {
				if c.Node(other).Err() != nil && !slices.Contains(dead, other) { // it was removed from the members
					dead = append(dead, other)
				}
			}
			for _, i := range dead {
				c.Kill(i)
			}
			for _, i := range dead {
				c.Restart(i)
			}
		}
	})
	var signals sync.WaitGroup
	for _, pid := range pids {
		signals.Go(func() {
			for range 3 {
				time.Sleep(time.Duration(rand.IntN(300)) * time.Millisecond)
				if _, err := signal.Call(t.Context(), pid, new(wrapperspb.BoolValue)); err != nil {
					t.Error(err)
				}
			}
		})
	}
	for a, pid := range pids {
		end := await(t, pid, "end").GetNumberValue()
		if s := stateOf(t, pid).GetFields(); s["turns"].GetNumberValue() != end {
			t.Errorf("actor %d has %v turns of %v", a, s["turns"], end)
		}
	}
	signals.Wait()
	close(stop)
	faults.Wait()
	t.Logf("%d faults, %d steps", n, len(g.model.keys))
	for _, w := range g.model.wrong {
		t.Error(w)
	}
}
