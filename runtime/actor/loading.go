package actor

import (
	"context"
	"math/rand/v2"
	"sync"
	"time"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/journal"
	"github.com/cajun-go/cajun/state"
)

// takeOver continues the work of earlier owners. It puts their timers into the shard's agenda, and loads every
// actor with messages. Then it starts the outbox.
func (s *Shard) takeOver() {
	var loading sync.WaitGroup
	after := ""
	for attempt := 1; ; {
		page, err := s.node.readAgenda(s.ctx, s.id, after)
		if s.ctx.Err() != nil {
			return // the ownership has ended, so the error is expected
		}
		if err != nil {
			s.node.Logger.Warn("the agenda of a shard cannot be read; trying again",
				"kind", s.id.Kind, "shard", s.id.Number, "epoch", s.epoch, "error", err)
			if !sleep.For(s.ctx, recoveryBackoff.Pause(attempt, rand.Float64())) {
				return
			}
			attempt++
			continue
		}
		for _, e := range page {
			after = e.Key
			if e.Agenda.Due == journal.AtOnce || e.Agenda.Dead > 0 {
				if !s.takeLoadSlot() {
					return
				}
				loading.Add(1)
				s.loadInSlot(e.Key, loading.Done)
			} else if e.Agenda.Due != 0 && !journal.IsUpkeep(e.Agenda) {
				s.agenda.advance(e.Key, e.Agenda.Due*1e6)
			}
		}
		if len(page) < agendaPage {
			break
		}
	}
	loading.Wait()
	if s.ctx.Err() == nil {
		s.outbox.Start()
	}
}

// load loads an actor, and then calls loaded. If the actor is loaded already, load calls loaded at once. It reports
// whether the actor is busy. A busy actor is loaded after its present turn.
func (s *Shard) load(key string, loaded func()) (busy bool) {
	already := false
	s.addWork(key, func(a *activation) {
		if already = a.background.loaded; !already {
			busy = a.phase == phaseRunning
			w := a.background.work()
			w.onLoad = append(w.onLoad, loaded)
		}
	})
	if already {
		loaded()
	}
	return busy
}

// addWork calls add with the activation of an actor, and starts the actor's background work. A shard that moves to
// another owner leaves the work to this owner.
func (s *Shard) addWork(key string, add func(*activation)) {
	for {
		a, fail := s.activation(key, false)
		if fail != nil {
			return
		}
		a.mu.Lock()
		if a.phase != phaseRemoved {
			add(a)
			a.background.wanted = true
			a.wake(false)
			a.mu.Unlock()
			return
		}
		a.mu.Unlock()
	}
}

// tryLoadSlot implements loader.
func (s *Shard) tryLoadSlot() bool {
	select {
	case s.node.loads <- struct{}{}:
		return true
	default:
		return false
	}
}

// takeLoadSlot waits for a slot. It returns false if the shard is gone.
func (s *Shard) takeLoadSlot() bool {
	select {
	case s.node.loads <- struct{}{}:
		return true
	case <-s.ctx.Done():
		return false
	}
}

// loadInSlot loads an actor, and starts its background work. It calls done when the actor is loaded or the shard is
// gone. The caller has taken a slot, which loadInSlot releases. A busy actor releases the slot at once, so that
// other actors do not wait for its handler.
func (s *Shard) loadInSlot(key string, done func()) {
	release := sync.OnceFunc(func() { <-s.node.loads })
	finish := sync.OnceFunc(func() {
		release()
		done()
	})
	stop := context.AfterFunc(s.ctx, finish)
	busy := s.load(key, func() {
		stop()
		finish()
	})
	if busy {
		release()
	}
}

// keepUp starts the upkeep of the actors that are due for it.
func (s *Shard) keepUp() {
	for after := ""; s.phase.Load() == shardServing; {
		page, err := s.node.readAgenda(s.ctx, s.id, after)
		if err != nil {
			s.node.Logger.Debug("the agenda of a shard cannot be read; trying again later", "kind", s.id.Kind,
				"shard", s.id.Number, "epoch", s.epoch, "error", err)
			return
		}
		now := s.node.Clock.Now() / int64(time.Millisecond)
		for _, e := range page {
			after = e.Key
			if !isUpkeepDue(e.Agenda, now) {
				continue
			}
			if !s.takeLoadSlot() {
				return
			}
			s.keepUpInSlot(e.Key)
		}
		if len(page) < agendaPage {
			return
		}
	}
}

func isUpkeepDue(a state.Agenda, now int64) bool { return journal.IsUpkeep(a) && a.Due <= now }

// keepUpInSlot starts the upkeep of an actor. The caller has taken a slot, which keepUpInSlot releases when the upkeep
// has ended. A busy actor releases it at once.
func (s *Shard) keepUpInSlot(key string) {
	release := sync.OnceFunc(func() { <-s.node.loads })
	stop := context.AfterFunc(s.ctx, release)
	s.addWork(key, func(a *activation) {
		w := a.background.work()
		w.upkeep = append(w.upkeep, func() { stop(); release() })
		if a.phase == phaseRunning {
			release()
		}
	})
}

const (
	// maxLoads bounds how many actors a node loads at the same time without a call.
	maxLoads = 256
	// maxReaders bounds how many agendas a node reads at the same time. A node that takes over many
	// shards also reads other rows.
	maxReaders = 16
)

// recoveryBackoff is the backoff of a new owner that cannot read stored data.
var recoveryBackoff = guarantee.RetryPolicy{InitialBackoff: 50 * time.Millisecond, MaxBackoff: 5 * time.Second}
