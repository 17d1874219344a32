package journal

import (
	"context"
	"reflect"
	"time"
)

// Add stages a turn. It returns false if the next commit has no room for it.
func (a *Actor) Add(t Delta) bool {
	hasRoom := a.HasRoom(a.Size(t))
	if hasRoom {
		a.Stage(t)
	}
	return hasRoom
}

// Flush writes the added turns, and returns when the outcome is known.
func (a *Actor) Flush(ctx context.Context) error {
	if a.Waiting() == 0 {
		return nil
	}
	l, err := Launch([]*Actor{a})
	if err == nil {
		err = l.Write([]context.Context{ctx})
	}
	if err == nil {
		l.Land(0)
	}
	return a.Failure(err)
}

// Commit writes a single turn.
func (a *Actor) Commit(ctx context.Context, t Delta) error {
	a.Add(t)
	return a.Flush(ctx)
}

// Ticks returns how many due times of timers are stored, including the times of replaced timers.
func (a *Actor) Ticks() int { return len(a.items.due) }

// ExpireAfter sets Shard.TTL for an actor from Journal.Load.
func (a *Actor) ExpireAfter(ttl time.Duration) {
	a.shard.TTL = ttl
	a.doubtAgenda()
}

// KeepPast sets Shard.KeepsPast for an actor from Journal.Load.
func (a *Actor) KeepPast(d time.Duration) {
	a.shard.KeepsPast, a.own().keepsPast = d, d
	a.doubtAgenda()
}

// SharesNothing reports whether the extras that actors share are still empty.
func (j *Journal) SharesNothing() bool { return reflect.ValueOf(j.noExtras).IsZero() }

// IsSmall reports whether the actor has neither a draft nor extras of its own.
func (a *Actor) IsSmall() bool { return a.draft == nil && a.extras == &a.shard.Journal.noExtras }
