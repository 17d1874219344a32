package actor

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/cajun-go/cajun/runtime/commit/coverage"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
)

// This file finds the tasks that have failed under an earlier owner, and whose actors are not in memory. It activates no actor.

const (
	// recallsAtOnce is how many actors a search loads at the same time. Their loads share requests to the store.
	recallsAtOnce = 128
	// recallTimeout ends the search of one kind if the store does not answer. It is enough to load millions of actors.
	recallTimeout = 10 * time.Minute
)

// Recalled has the ownerships that RecallFailing has searched.
type Recalled struct{ ownerships map[uint64]bool }

// RecallFailing lets Failing know the processes that have failed under an earlier owner, and whose actors this one has not loaded. It
// searches each ownership once. It returns false after an error.
func (in Inspector) RecallFailing(ctx context.Context, r *Recalled) (isComplete bool) {
	if in.journal == nil {
		return true
	}
	known := make(map[uint64]bool)
	left := make(map[string]map[uint32]*Shard)
	for s := range in.shards {
		if r.ownerships[s.ownership] {
			known[s.ownership] = true
			continue
		}
		if left[s.id.Kind] == nil {
			left[s.id.Kind] = make(map[uint32]*Shard)
		}
		left[s.id.Kind][s.id.Number] = s
	}
	r.ownerships = known

	for kind, shards := range left {
		if err := in.recallKind(ctx, kind, shards); err != nil {
			return false
		}
		for _, s := range shards {
			known[s.ownership] = true
		}
	}
	return true
}

// recallKind notes the failing tasks in some shards of a kind, if it has processes.
func (in Inspector) recallKind(ctx context.Context, identity string, shards map[uint32]*Shard) error {
	h := in.Kinds[identity]
	if !slices.ContainsFunc(h.MethodNames(), func(name string) bool { return h.process(name) != nil }) {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, recallTimeout)
	defer cancel()
	record, err := coverage.Load(ctx, in.State, identity)
	if err != nil {
		return err
	}
	suspects := journal.AgendasWithTasks()
	if record.MarksFailing() {
		suspects = journal.AgendasWithTrouble()
	}

	numbers := slices.Sorted(maps.Keys(shards))
	first := state.Actor{Shard: state.Shard{Kind: identity, Number: numbers[0]}}
	loads, ctx := errgroup.WithContext(ctx)
	loads.SetLimit(recallsAtOnce)
	err = suspects.Each(ctx, in.State, identity, first, func(a state.Actor, agenda state.Agenda) bool {
		if s := shards[a.Shard.Number]; s != nil && waitsForTime(agenda) {
			loads.Go(func() error {
				if err := s.recallFailingOf(ctx, a.Key); err != nil && !s.IsGone() && !errors.Is(err, journal.ErrCorrupt) {
					return err
				}
				return nil
			})
		}
		return ctx.Err() == nil && a.Shard.Number <= numbers[len(numbers)-1]
	})
	ended := ctx.Err() // before Wait, which ends the context
	return cmp.Or(loads.Wait(), err, ended)
}

// waitsForTime reports whether an actor with this agenda is only loaded when its work is due.
func waitsForTime(a state.Agenda) bool { return a.Due > journal.AtOnce && !journal.IsUpkeep(a) }

// waitsWithTrouble is waitsForTime for the actors whose agenda tells that they may have failing tasks. Older agendas do not tell that.
func waitsWithTrouble(a state.Agenda) bool { return waitsForTime(a) && journal.MayHaveTrouble(a) }

// recallFailing notes the failing tasks of the actors whose agendas tell of them.
func (s *Shard) recallFailing(ctx context.Context) error {
	for e, err := range s.storedAgenda {
		if err == nil && waitsWithTrouble(e.Agenda) {
			err = s.recallFailingOf(ctx, e.Key)
		}
		if err != nil && !errors.Is(err, journal.ErrCorrupt) {
			return err
		}
	}
	return nil
}

// recallFailingOf notes the failing tasks of an actor, unless it is in memory, where it does that itself. The actor may have come and
// gone during the read, so a second one confirms the note.
func (s *Shard) recallFailingOf(ctx context.Context, key string) error {
	var noted *journal.Actor
	for noted != nil || s.find(key) == nil {
		j, err := s.readStored(ctx, key)
		if err != nil || (noted != nil && noted.Check().Version == j.Check().Version) {
			return err
		}
		s.mu.Lock()
		fails := false
		if s.actors[key] == nil && (noted != nil || hasFailing(j)) {
			fails = s.failing.Set(key, j, s.node.Clock)
		}
		s.mu.Unlock()
		noted = j
		if !fails {
			break
		}
	}
	return nil
}

func hasFailing(j *journal.Actor) bool {
	for range j.Failing {
		return true
	}
	return false
}
