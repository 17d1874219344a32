package engine_test

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/simulation/faults"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/state/memstate"
)

// payers are actors on nodes 1 and 2 that pay a shop on node 0.
type payers struct {
	*probes
	shop probev1cajun.CounterPid
	all  []probev1cajun.CounterPid
}

// newPayers starts a cluster whose state store needs 10 ms for a commit.
func newPayers(t *testing.T, opts ...cajun.Option) *payers {
	w := startProbes(t, 3, append(opts, cajun.WithState(slowStore(memstate.New(), 10*time.Millisecond)))...)
	w.Faults(link.Faults{Delay: 100 * time.Microsecond})
	p := &payers{probes: w, shop: w.counterOn(0, 0, "shop")}
	for _, name := range []string{"a", "b", "c", "d", "e", "f"} { // the mailboxes of counters are small
		p.all = append(p.all, w.counterOn(1+len(p.all)%2, 1+len(p.all)%2, name))
	}
	p.chain("pay", step{p.shop, &probev1.AddRequest{Amount: 1}})
	return p
}

// pay makes each payer pay n times, and returns how long that took.
func (p *payers) pay(t *testing.T, n int) time.Duration {
	t.Helper()
	return p.each(t, n, func(payer probev1cajun.CounterPid) error {
		_, err := payer.AddOnce(testContext(t), &probev1.AddRequest{Amount: -1, Script: "pay"})
		return err
	})
}

// each calls f n times for each payer, and returns how long that took.
func (p *payers) each(t *testing.T, n int, f func(probev1cajun.CounterPid) error) time.Duration {
	t.Helper()
	began := time.Now()
	var all sync.WaitGroup
	for _, payer := range p.all {
		all.Go(func() {
			for range n {
				if err := f(payer); err != nil {
					t.Error(err)
				}
			}
		})
	}
	all.Wait()
	return time.Since(began)
}

// TestNodeOfBusyActorIsStorer checks that an actor which callers on other nodes change is not locked until each commit is
// stored.
func TestNodeOfBusyActorIsStorer(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		p := newPayers(t)
		const n = 20
		took := p.pay(t, n)
		t.Logf("%d payments in %v", n*len(p.all), took)
		if took > time.Duration(n*len(p.all))*5*time.Millisecond {
			t.Errorf("%d payments took %v, although a commit takes 10ms", n*len(p.all), took)
		}
		p.sumOf(t, p.shop, int64(n*len(p.all)))
		for _, payer := range p.all {
			p.sumOf(t, payer, -n)
		}
	})
}

// TestBusyActorOfAnyTransaction is TestNodeOfBusyActorIsStorer for the other ways in which transactions call a busy actor.
func TestBusyActorOfAnyTransaction(t *testing.T) {
	thorough.Slow(t, "it takes a second or more")
	t.Parallel()
	add := func(ctx context.Context, from cajun.Caller, key string, amount int64, script string) error {
		_, err := counterFrom(from, key).AddOnce(ctx, &probev1.AddRequest{Amount: amount, Script: script})
		return err
	}
	inProgram := func(node int) func(context.Context, *payers, string) error {
		return func(ctx context.Context, p *payers, payer string) error {
			return cajun.Atomically(ctx, p.Node(node), func(ctx context.Context) error {
				return errors.Join(add(ctx, p.Node(node), payer, -1, ""), add(ctx, p.Node(node), key(p.shop), 1, ""))
			})
		}
	}
	inHandler := func(script string) func(context.Context, *payers, string) error {
		return func(ctx context.Context, p *payers, payer string) error {
			return add(ctx, p.Node(1), payer, -1, script)
		}
	}
	const n = 10
	for name, c := range map[string]struct {
		pay func(ctx context.Context, p *payers, payer string) error
		sum int64
	}{
		"Atomically on its node":     {inProgram(0), 6 * n},
		"Atomically on another node": {inProgram(1), 6 * n},
		"after another call":         {inHandler("log and pay"), 6 * n},
		"with an idempotency key":    {inHandler("pay with key"), 6 * n},
		"it deletes itself":          {inHandler("pay and delete"), 0},
	} {
		t.Run(name, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				p := newPayers(t)
				logs := make(map[string]string)
				for _, payer := range p.all {
					logs[key(payer)] = key(p.counterOn(0, 0, "log of "+key(payer)))
				}
				p.on("log and pay", func(ctx context.Context, self *cajun.Self) error {
					return errors.Join(add(ctx, self, logs[self.Key()], 1, ""), add(ctx, self, key(p.shop), 1, ""))
				})
				p.on("pay with key", func(ctx context.Context, self *cajun.Self) error {
					call, _ := cajun.CallFrom(ctx)
					return add(cajun.WithIdempotencyKey(ctx, call.ID), self, key(p.shop), 1, "")
				})
				p.on("delete", func(ctx context.Context, self *cajun.Self) error { return self.Delete(ctx) })
				p.chain("pay and delete", step{p.shop, &probev1.AddRequest{Amount: 1, Script: "delete"}})
				took := p.each(t, n, func(payer probev1cajun.CounterPid) error { return c.pay(testContext(t), p, key(payer)) })
				t.Logf("%d payments in %v", n*len(p.all), took)
				if took > time.Duration(n*len(p.all))*5*time.Millisecond {
					t.Errorf("%d payments took %v, although a commit takes 10ms", n*len(p.all), took)
				}
				p.sumOf(t, p.shop, c.sum)
				for _, payer := range p.all {
					p.sumOf(t, payer, -n)
				}
			})
		})
	}
}

// TestAtomicallyKeepsUnstoredStateInside lets a function of Atomically see a change that is being stored. Neither its error nor
// a call outside of the transaction may pass that on before the commit.
func TestAtomicallyKeepsUnstoredStateInside(t *testing.T) {
	t.Parallel()
	for _, way := range []string{"error", "call"} {
		t.Run(way, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				w := startProbes(t, 1, cajun.WithState(slowStore(memstate.New(), time.Second)))
				ctx := testContext(t)
				shop := w.counterOn(0, 0, "shop")
				told := make(chan struct{}, 10)
				w.on("listen", func(context.Context, *cajun.Self) error { told <- struct{}{}; return nil })
				change := async(func() (*probev1.AddReply, error) { return shop.AddOnce(ctx, &probev1.AddRequest{Amount: 7}) })
				synctest.Wait() // the change is on its way to the store
				runs := 0
				done := async(func() (any, error) {
					return nil, cajun.Atomically(ctx, w.Node(0), func(ctx context.Context) error {
						runs++
						r, err := shop.AddOnce(ctx, &probev1.AddRequest{Amount: 1})
						if err != nil || way == "error" {
							return fmt.Errorf("the sum is %d, %v", r.GetSum(), err)
						}
						_, err = echoOutside(ctx, w.Node(0), "listener", "listen")
						return err
					})
				})
				<-time.After(900 * time.Millisecond)
				if len(change)+len(done)+len(told) > 0 {
					t.Error("somebody has learned about the change before it was stored")
				}
				if got := receive(t, "the end", done).err; (way == "call" && got != nil) ||
					(way == "error" && (got == nil || got.Error() != "the sum is 8, <nil>")) || runs != 2 {
					t.Errorf("after %d runs, the result is %v", runs, got)
				}
			})
		})
	}
}

// TestRootOfBusyActorIsStoredFirst checks payers that also handle calls of others. Such a turn may still wait for its commit
// when the payer hands the next one to a storer.
func TestRootOfBusyActorIsStoredFirst(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		p := newPayers(t)
		const n, others = 20, 2
		var all sync.WaitGroup
		for _, payer := range slices.Repeat(p.all, others) {
			all.Go(func() {
				for range n {
					if _, err := payer.Add(testContext(t), &probev1.AddRequest{Amount: 10}); err != nil {
						t.Error(err)
					}
				}
			})
		}
		p.pay(t, n)
		all.Wait()
		p.sumOf(t, p.shop, int64(n*len(p.all)))
		for _, payer := range p.all {
			p.sumOf(t, payer, n*(10*others-1))
		}
	})
}

// drawBusy returns a random program that changes actor 0. Most begin at another actor.
func drawBusy(rnd *rand.Rand, pause time.Duration) program {
	levels := []guarantee.Level{guarantee.AtLeastOnce, guarantee.ExactlyOnce, guarantee.AtMostOnce}
	pay := program{Writes: true, Level: levels[rnd.IntN(2)], Fails: rnd.IntN(10) == 0, Strict: rnd.IntN(2) == 0}
	root := rnd.IntN(historyActors)
	if root == 0 {
		return pay
	}
	if rnd.IntN(8) == 0 { // the busy actor calls another one
		pay.Calls = []program{draw(rnd, []int{root, 0, root}, false, pause)}
	}
	p := program{Actor: root, Writes: rnd.IntN(6) > 0, Level: levels[rnd.IntN(3)], Fails: rnd.IntN(12) == 0, Calls: []program{pay},
		Pause: time.Duration(rnd.Int64N(int64(pause)))}
	switch rnd.IntN(7) {
	case 3:
		p.Calls = append([]program{draw(rnd, []int{root}, false, pause)}, p.Calls...)
	case 0:
		p.Calls = append(p.Calls, draw(rnd, []int{root}, false, pause))
	case 1:
		p.Calls = append(p.Calls, pay)
	case 2:
		p.Calls = append([]program{draw(rnd, []int{root}, true, pause)}, p.Calls...)
	}
	if rnd.IntN(3) == 0 { // a program makes the same calls
		p.Actor = atomically
		p.Writes = false
		p.Level = guarantee.ExactlyOnce
	}
	return p
}

// TestBusyActorIsSerializable is TestTransactionsAreSerializable for transactions that all change one actor.
func TestBusyActorIsSerializable(t *testing.T) {
	histories(t, func(s *storm, h *history, rnd *rand.Rand) {
		s.stores.SetPace(20*time.Millisecond, 0)
		s.network.SetFaults(link.Faults{Seed: rnd.Uint64(), Delay: time.Duration(rnd.IntN(3)) * time.Millisecond})
		h.clients(s, rnd, drawBusy, 2*time.Millisecond, 30*time.Second)
	})
}

// TestBusyActorInAStorm is TestTransactionsInAStorm for transactions that all change one actor.
func TestBusyActorInAStorm(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	histories(t, func(s *storm, h *history, rnd *rand.Rand) {
		s.stores.SetPace(20*time.Millisecond, 0)
		s.stores.SetTrouble(faults.Storm())
		var clients sync.WaitGroup
		own := rand.New(rand.NewPCG(rnd.Uint64(), 0))
		clients.Go(func() { h.clients(s, own, drawBusy, 20*time.Millisecond, 10*time.Second) })
		for range 8 {
			<-time.After(time.Duration(rnd.Int64N(int64(300 * time.Millisecond))))
			s.disturb(rnd)
		}
		clients.Wait()
		s.calm()
	})
}
