package journal

import (
	"slices"
	"time"

	"github.com/cajun-go/cajun/guarantee"
)

// This file decides whether an actor exists, and removes actors from the store that nobody needs any more.
//
// An actor exists from its first committed change until its deletion or its ttl. A change is one of its state or its rows, or of the items
// that last like these: the limits of a queue, and the result of a process that must never run again. Replies and other tasks are none.
// The stored state of an actor that exists is never empty, see emptyState. So indexes, SQL views and the ttl need no rule of their own.
//
// An actor that does not exist, and has no messages, timers and dead letters, still has a record: it remembers the calls that it has
// answered, so that a repeated call does not run again. Remove deletes this tombstone. The next call then finds an
// actor that was never stored. That is safe because of these rules:
//
//  1. A node repeats an EXACTLY_ONCE call for guarantee.MaxCallTime at most. Retention is twice as long, so a frame may
//     also be late by MaxCallTime.
//  2. A call with an idempotency key is remembered for KeyRetention, which is not longer than Retention.
//  3. A stored message has no such limit, because its sender may be without an owner for days, and an operator can send
//     a dead letter again after years. So the actor stays while the store of the sender has a message to it, see
//     senders.
//  4. Versions start again after Remove, so an old commit could match a version of the next actor. No commit can be
//     so late: the store has got it before Retention began, or never will. A commit of a transaction is written within
//     guarantee.MaxCallTime after its first call. Each commit and each probe of findStored begins Retention again.
//     For that reason, Remove does not try again after a write whose outcome was unknown. Only the step of a sweep
//     does not begin Retention again. So it is not written again after a probe, which it would undo.
//  5. Only time that has certainly passed counts, see Clock.

// Retention is how long the store keeps the tombstone of an actor at least. It takes up to one retentionStep longer.
const Retention = max(2*guarantee.MaxCallTime, KeyRetention)

const (
	// retentionStep and ttlSteps set how exactly the store knows the time of the latest use. An exact time would need a
	// write for each use.
	retentionStep = time.Hour
	ttlSteps      = 16
)

// emptyState is the stored state of an actor that exists, and whose state message is empty. It is an unknown field with the highest number.
const emptyState = "\xf8\xff\xff\xff\x0f\x00"

// bare returns a stored state without emptyState.
func bare(stored []byte) []byte {
	if string(stored) == emptyState {
		return nil
	}
	return stored
}

// Exists reports whether the actor exists after all writes, including the prepared ones.
func (a *Actor) Exists() bool {
	a.assertLocked()
	return len(a.latestStored()) > 0
}

// Existed reports whether the actor exists after the last commit.
func (a *Actor) Existed() bool {
	a.assertLocked()
	return len(a.state) > 0
}

// HasData reports whether the actor has something that only a deletion or its ttl removes. It counts all writes, like Exists.
func (a *Actor) HasData() bool {
	a.assertLocked()
	return a.life(a.latestStored()).hasData
}

// storedAfter returns the form in which the state after a write is stored.
func (a *Actor) storedAfter(w *Write) []byte {
	if encoded := a.StateAfter(w); len(encoded) > 0 {
		return encoded
	}
	if a.existsAfter(w) {
		return []byte(emptyState)
	}
	return nil
}

// existsAfter reports whether the actor exists after a write that leaves an empty state.
func (a *Actor) existsAfter(w *Write) bool {
	if w.deletes {
		return false
	}
	headers := a.Headers()
	if w.Rows != nil {
		headers = w.Rows.Headers()
	}
	goesOn := a.Exists() && !w.replaces
	return goesOn || w.creates || headers.AreLive() || slices.ContainsFunc(w.Changes, a.isLasting)
}

// isLasting reports whether the change of an item gives the actor something that lasts like a state.
func (a *Actor) isLasting(c Change) bool {
	setsLimits := HasOwnLimits(c.row.GetQueue()) && !HasOwnLimits(a.items.row(c.name).GetQueue())
	return setsLimits || c.row.GetResult().GetKeepsActor()
}

// lifetime knows when an actor was used.
type lifetime struct {
	// ttl is the time without use after which the actor is deleted, or 0 for never.
	ttl time.Duration
	// used is the stored time of the latest use, in seconds of Clock.Elapsed. It is 0 if it was not stored.
	used  int64
	clock Clock
	// hasData is true if only a deletion or the ttl ends the actor.
	hasData bool
}

// life returns the lifetime of the actor with this stored state.
func (a *Actor) life(stored []byte) lifetime {
	hasData := len(stored) > 0 || hasUnlistedData(a.Headers(), &a.items)
	return lifetime{ttl: a.shard.TTL, used: a.used, clock: a.shard.Journal.clock, hasData: hasData}
}

// period returns how long the actor stays without use, and the exactness of that time. It returns 0 if the actor stays forever.
func (l lifetime) period() (stays, step time.Duration) {
	switch {
	case !l.hasData:
		return Retention, retentionStep
	case l.ttl > 0:
		return l.ttl, max(l.ttl/ttlSteps, time.Second)
	}
	return 0, 0
}

// usedAt returns the time of the latest use for a record that is written now.
func (l lifetime) usedAt() int64 {
	stays, step := l.period()
	if stays == 0 {
		return 0
	}
	if l.used != 0 && l.clock.Since(l.used*int64(time.Second)) < step {
		return l.used
	}
	return (l.clock.Elapsed() + int64(time.Second) - 1) / int64(time.Second)
}

// left returns the time until an actor with this time of use has been unused for long enough. The time is not
// positive if that is the case now. forever is true if the actor stays without use.
func (l lifetime) left(used int64) (left time.Duration, forever bool) {
	stays, step := l.period()
	if stays == 0 {
		return 0, true
	}
	return stays + step - l.clock.Since(used*int64(time.Second)), false
}

// due returns the due time in the agenda of an actor that has no other work, or 0.
func (l lifetime) due(used int64) int64 {
	left, forever := l.left(used)
	if forever {
		return 0
	}
	return upkeepDue(l.clock.Now(), left)
}

// End of a lifetime.
const (
	// Lives means that the actor stays.
	Lives = iota
	// Expired means that the actor has data, and was not used for its ttl.
	Expired
	// Removable means that the actor has nothing but remembered calls, which nobody repeats. A repeat of a stored message
	// is possible, so Remove may still refuse to remove the actor.
	Removable
	// Outdated means that records of ended processes are old. ForgetArchived removes them.
	Outdated
)
