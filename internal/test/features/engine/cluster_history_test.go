package engine_test

import (
	"context"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/simulation/faults"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/link"
)

// historiesPerSeed is the number of histories for each seed of the other campaigns.
const historiesPerSeed = 10

// draw returns a random program for an actor that is not among its callers.
// pause is the longest pause of a handler between two steps.
func draw(rnd *rand.Rand, callers []int, reads bool, pause time.Duration) program {
	p := program{
		Actor: atomically, Pause: time.Duration(rnd.Int64N(int64(pause))), Strict: rnd.IntN(2) == 0, Fails: rnd.IntN(10) == 0,
	}
	if len(callers) > 0 || rnd.IntN(5) > 0 {
		actors := historyActors
		if !reads {
			actors += 2
		}
		for p.Actor = rnd.IntN(actors); slices.Contains(callers, p.Actor); {
			p.Actor = rnd.IntN(actors)
		}
	}
	p.Writes = !reads && p.Actor < historyActors && rnd.IntN(3) > 0
	if depth := len(callers); depth < 3 {
		for range rnd.IntN(4 - depth) {
			p.Calls = append(p.Calls, draw(rnd, append(slices.Clone(callers), p.Actor), reads || rnd.IntN(4) == 0, pause))
		}
	}
	levels := []guarantee.Level{guarantee.AtLeastOnce, guarantee.ExactlyOnce, guarantee.AtMostOnce}
	if p.readOnly() {
		levels[1] = guarantee.AtLeastOnce
	}
	switch {
	case p.Actor == atomically:
		levels = levels[1:2]
	case len(callers) > 0:
		levels = levels[:2] // calls below these levels do not join the transaction
	}
	p.Level = levels[rnd.IntN(len(levels))]
	return p
}

// drawAny returns a random program.
func drawAny(rnd *rand.Rand, pause time.Duration) program {
	return draw(rnd, nil, rnd.IntN(4) == 0, pause)
}

// clients makes transactions from several goroutines, and returns after all have ended. The longest pause of a
// handler is pause, and each transaction has the timeout limit.
func (h *history) clients(s *storm, rnd *rand.Rand, draw func(*rand.Rand, time.Duration) program, pause, limit time.Duration) {
	var clients sync.WaitGroup
	for client := range 4 {
		own := rand.New(rand.NewPCG(rnd.Uint64(), 0))
		clients.Go(func() {
			for range 12 {
				<-time.After(time.Duration(own.Int64N(int64(4 * pause))))
				p := draw(own, pause)
				ctx, cancel := context.WithTimeout(s.t.Context(), limit)
				err := h.transact(ctx, s.node(client%(len(s.nodes)+1)-1), p)
				cancel()
				if err != nil && !s.stores.IsTroubled() {
					s.t.Errorf("a transaction failed although there was no fault: %v", err)
				}
			}
		})
	}
	clients.Wait()
}

// last reads the values of all actors after the history.
func (h *history) last(s *storm) (v values) {
	for i := range v {
		ctx, cancel := context.WithTimeout(s.t.Context(), time.Minute)
		if err := h.transact(ctx, s.node(-1), program{Actor: i, Level: guarantee.AtLeastOnce}); err != nil {
			s.t.Errorf("an actor cannot be read: %v", err)
		} else {
			v[i] = h.outer[len(h.outer)-1].answer.read
		}
		cancel()
	}
	return v
}

// histories records and checks a history for each seed. A seed fixes the programs and the faults, but not the order
// of goroutines. To replay a failure, use -count 20.
func histories(t *testing.T, record func(s *storm, h *history, rnd *rand.Rand)) {
	eachSeed(t, historiesPerSeed*rounds(1, 3), func(t *testing.T, rnd *rand.Rand) {
		h := new(history)
		var last values
		bubble.Test(t, func(t *testing.T) {
			s := newStorm(t, rnd, 3, h.options())
			defer s.close()
			record(s, h, rnd)
			last = h.last(s)
		})
		h.check(t, last)
	})
}

// TestTransactionsAreSerializable checks that concurrent transactions all complete. Their results must equal the
// results of some order without concurrency.
func TestTransactionsAreSerializable(t *testing.T) {
	histories(t, func(s *storm, h *history, rnd *rand.Rand) {
		s.network.SetFaults(link.Faults{Seed: rnd.Uint64(), Delay: time.Duration(rnd.IntN(5)) * time.Millisecond})
		h.clients(s, rnd, drawAny, 5*time.Millisecond, 30*time.Second)
	})
}

// TestTransactionsInAStorm is like TestTransactionsAreSerializable, but nodes, links and stores fail. A transaction
// without a reply may have taken effect or not.
func TestTransactionsInAStorm(t *testing.T) {
	histories(t, func(s *storm, h *history, rnd *rand.Rand) {
		s.stores.SetTrouble(faults.Storm())
		var clients sync.WaitGroup
		own := rand.New(rand.NewPCG(rnd.Uint64(), 0))
		clients.Go(func() { h.clients(s, own, drawAny, 200*time.Millisecond, 10*time.Second) })
		for range 8 {
			<-time.After(time.Duration(rnd.Int64N(int64(2 * time.Second))))
			s.disturb(rnd)
		}
		clients.Wait()
		s.calm()
	})
}
