package journal

import (
	"time"

	"github.com/cajun-go/cajun/guarantee"
)

// This file removes actors from the store that nobody needs any more.
//
// An actor without a state, messages, timers and dead letters still has a record: it remembers the calls that it has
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

// lifetime knows when an actor was used.
type lifetime struct {
	// ttl is the time without use after which the actor is deleted, or 0 for never.
	ttl time.Duration
	// used is the stored time of the latest use, in seconds of Clock.Elapsed. It is 0 if it was not stored.
	used  int64
	clock Clock
	// keepsValues is true if the history has old values, a queue has limits of its own, or a process must never run again. They last like a
	// state, also if that has only default values now.
	keepsValues bool
}

// life returns the lifetime of the actor.
func (a *Actor) life() lifetime {
	keepsValues := (a.collections != nil && a.Headers().KeepValues()) || a.KeepsLimits() || a.KeepsResults()
	return lifetime{ttl: a.shard.TTL, used: a.used, clock: a.shard.Journal.clock, keepsValues: keepsValues}
}

// hasData reports whether an actor with this encoded state has something that only a deletion or its ttl removes.
func (l lifetime) hasData(encoded []byte) bool { return len(encoded) > 0 || l.keepsValues }

// period returns how long an actor with this encoded state stays without use, and the exactness of that time. It
// returns 0 if the actor stays forever.
func (l lifetime) period(encoded []byte) (stays, step time.Duration) {
	switch {
	case !l.hasData(encoded):
		return Retention, retentionStep
	case l.ttl > 0:
		return l.ttl, max(l.ttl/ttlSteps, time.Second)
	}
	return 0, 0
}

// usedAt returns the time of the latest use for a record that is written now.
func (l lifetime) usedAt(encoded []byte) int64 {
	stays, step := l.period(encoded)
	if stays == 0 {
		return 0
	}
	if l.used != 0 && l.clock.Since(l.used*int64(time.Second)) < step {
		return l.used
	}
	return (l.clock.Elapsed() + int64(time.Second) - 1) / int64(time.Second)
}

// left returns the time until an actor with this state and time of use has been unused for long enough. The time is not
// positive if that is the case now. forever is true if the actor stays without use.
func (l lifetime) left(encoded []byte, used int64) (left time.Duration, forever bool) {
	stays, step := l.period(encoded)
	if stays == 0 {
		return 0, true
	}
	return stays + step - l.clock.Since(used*int64(time.Second)), false
}

// due returns the due time in the agenda of an actor that has no other work, or 0.
func (l lifetime) due(encoded []byte, used int64) int64 {
	left, forever := l.left(encoded, used)
	if forever {
		return 0
	}
	return upkeepDue(l.clock.Now(), left)
}

// End of a lifetime.
const (
	// Lives means that the actor stays.
	Lives = iota
	// Expired means that the actor has a state, and was not used for its ttl.
	Expired
	// Removable means that the actor has nothing but remembered calls, which nobody repeats. A repeat of a stored message
	// is possible, so Remove may still refuse to remove the actor.
	Removable
	// Outdated means that records of ended processes are old. ForgetArchived removes them.
	Outdated
)
