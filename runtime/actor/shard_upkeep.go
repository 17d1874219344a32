package actor

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"github.com/cajun-go/cajun/internal/stall"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/feature"
	"github.com/cajun-go/cajun/runtime/task/agenda"
	"github.com/cajun-go/cajun/state"
)

// This file deletes actors whose lifetime has ended.

const (
	// upkeepInterval is the time between two searches for actors whose lifetime has ended. Kinds with a short ttl are
	// searched more often.
	upkeepInterval = time.Hour
	// upkeepsPerTTL is the number of searches per ttl.
	upkeepsPerTTL = 16
)

// keepUp searches the shards of a kind for actors whose lifetime has ended, until the node stops. These are actors that
// were not used for their ttl, and actors without a state. The state store lists when each actor is due, so these
// actors take no memory before.
func (sys *System) keepUp(h *Hosted) {
	interval := upkeepInterval
	if h.ttl > 0 {
		interval = min(max(h.ttl/upkeepsPerTTL, roundPause), interval)
	}
	keepRounds(sys.Context, interval, h.overdueArrived, func(isRegular bool) (err error) {
		if isRegular {
			err = sys.search(h)
		} else {
			err = sys.searchIn(slices.DeleteFunc(slices.Collect(h.served), func(s *Shard) bool { return !s.hasOverdue.Load() }))
		}
		sys.Stalled.Note(stall.Task{Work: stall.Expiry, Subject: h.Spec().Name}, err)
		return err
	})
}

// KeepUp is like keepUp, but it searches the shards of all kinds now, and once. It also calls PruneKeys.
func (sys *System) KeepUp() {
	sys.PruneKeys(sys.Context)
	for _, h := range sys.Kinds {
		_ = sys.search(h) // it logs its failure
	}
}

// search starts the upkeep of the actors of a kind whose lifetime has ended. It returns the first error of the store.
func (sys *System) search(h *Hosted) error {
	var shards []*Shard
	for from, more := uint32(0), true; more; {
		ctx, cancel := context.WithTimeout(sys.Context, loadTimeout)
		numbers, err := sys.State.AgendaShards(ctx, h.identity, from, agenda.Page)
		cancel()
		if err != nil {
			sys.Logger.Debug("the agendas of a kind cannot be read; trying again later", "kind", h.identity, "error", err)
			return err
		}
		for _, number := range numbers {
			from = number + 1
			if s := h.Shard(number); s != nil {
				shards = append(shards, s)
			}
		}
		more = len(numbers) == agenda.Page
	}
	return sys.searchIn(shards)
}

// searchIn is search for some shards, which it reorders.
func (sys *System) searchIn(shards []*Shard) (failure error) {
	sys.sortForRound(shards)
	for _, s := range shards {
		s.hasOverdue.Store(false)
		err := s.keepUp(nil)
		failure = cmp.Or(failure, err)
	}
	return failure
}

// isDueForUpkeep reports whether the agenda of an actor asks for its upkeep now.
func (s *Shard) isDueForUpkeep(a state.Agenda) bool {
	return journal.IsUpkeep(a) && a.Due <= s.node.Clock.Now()/int64(time.Millisecond)
}

// keepUp starts the upkeep of the actors of a shard that are due for it. If wg is not nil, it waits until the results are stored.
// It fails if the store does not list the actors of a shard that the node still owns.
func (s *Shard) keepUp(wg *sync.WaitGroup) error {
	for e, err := range s.storedAgenda {
		if s.ctx.Err() != nil {
			return nil
		}
		if err != nil {
			s.node.Logger.Debug("the agenda of a shard cannot be read; trying again later", "kind", s.id.Kind,
				"shard", s.id.Number, "epoch", s.epoch, "error", err)
			return err
		}
		if !s.isDueForUpkeep(e.Agenda) {
			continue
		}
		if s.phase.Load() != shardServing {
			return nil
		}
		if !s.node.loads.Take(s.ctx) {
			return nil
		}

		done := func() {}
		if wg != nil {
			wg.Add(1)
			done = wg.Done
		}
		s.inSlot(e.Key, done, func(a *activation, finish func()) {
			w := a.background.work()
			w.chores = append(w.chores, func(a *activation, fail *rpc.Failure) {
				defer finish()
				if fail == nil {
					a.keepUp()
				}
				if wg != nil {
					_ = a.durable.flush() // after an error, the actor stays due
				}
			})
		})
	}
	return nil
}

// KeepUpShard starts the upkeep that is due in a shard, for tests. wg waits until its results are stored. KeepUpShard returns
// false if this node does not serve the shard.
func (sys *System) KeepUpShard(id state.Shard, wg *sync.WaitGroup) bool {
	h := sys.Kinds[id.Kind]
	if h == nil {
		return false
	}
	s := h.Shard(id.Number)
	if s == nil || s.phase.Load() != shardServing {
		return false
	}
	_ = s.keepUp(wg) // it logs its failure
	return s.phase.Load() == shardServing
}

// keepUp deletes or removes the actor if its lifetime has ended. No handler runs meanwhile.
func (a *activation) keepUp() {
	d := a.durable
	err := d.flush()
	if err != nil || a.durable != d {
		return
	}

	d.participant.Lock()
	lifetime := d.journal.Lifetime()
	d.participant.Unlock()

	switch {
	case lifetime == journal.Outdated:
		d.runJobs(feature.Lazy)
		return // further steps may follow
	case lifetime == journal.Removable:
		hasDropped := d.dropBuiltIn()
		if !hasDropped {
			a.removeStored()
		}
	case lifetime == journal.Expired && !a.isUsed():
		d.expire()
	default:
		hasRunJob := d.runJobs(feature.Lazy) // if the agenda is outdated as well, the next search replaces it
		if !hasRunJob && lifetime == journal.Lives && d.hasData() {
			// The agenda is outdated, for example because the kind has got a longer ttl.
			d.participant.Lock()
			d.journal.ReplaceAgenda()
			d.participant.Unlock()
			d.submit(journal.Write{Cause: journal.ByUpkeep})
		}
	}

	if a.actor == nil {
		a.leaveUnlessUsed()
	}
}

// isUsed reports whether somebody uses the actor now. Calls in the mailbox have arrived before the actor was deleted,
// so they must find it.
func (a *activation) isUsed() bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.head != nil || len(a.streams) > 0
}

// removeStored removes what the store has about an actor that does not exist.
func (a *activation) removeStored() {
	a.shard.node.workers.Yield(a)
	d := a.durable
	d.participant.Lock()
	_, err := d.participant.Journal.Remove(a.shard.ctx)
	d.participant.Unlock()
	if err != nil {
		a.shard.noteFence(err)
		a.shard.node.Logger.Debug("a tombstone cannot be removed from the store; trying again later",
			a.logFields("error", err)...)
		a.dropMemory()
	}
}

// dropBuiltIn deletes the rest of the history and the empty backlogs of an actor that is to be removed. It returns false if there are none.
func (d *durable) dropBuiltIn() bool {
	d.participant.Lock()
	hs := d.journal.Headers()
	changes := (*collection.Changes)(nil).WithoutHistory(hs).Without(hs, collection.Header.IsBacklog)
	d.participant.Unlock()
	if changes != nil {
		d.submit(journal.Write{Cause: journal.ByUpkeep, Rows: changes, Wakes: true})
	}
	return changes != nil
}
