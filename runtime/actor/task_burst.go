package actor

import (
	"sync"
	"time"
)

// This file bounds the memory of a burst, in which the agendas wake very many actors that nobody calls. A million timers may be due at
// one midnight, and their actors would all stay for the idle timeout.

// maxWoken is how many actors of a kind the agendas load within one idle timeout, before the others leave after their work.
const maxWoken = 2048

// burst counts the actors of a kind that the agendas have loaded.
type burst struct {
	mu sync.Mutex
	// woken is their number since this time of the cluster.
	woken int
	since int64
}

// add counts an actor, and reports whether it belongs to a burst.
func (b *burst) add(now int64, idle time.Duration) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	if now-b.since > int64(idle) {
		b.woken = 0
		b.since = now
	}
	b.woken++
	return b.woken > maxWoken
}

// joinsBurst reports whether an actor that is due should leave memory after its work. One without a state stays, because it would lose
// its fields.
func (s *Shard) joinsBurst(key string) bool {
	if s.kind.newState == nil || s.find(key) != nil {
		return false
	}
	return s.kind.burst.add(s.node.Clock.Now(), s.kind.spec.Idle())
}

// leaveBurst lets an actor of a burst leave memory when its turns are stored, unless it is needed within its idle timeout. next is the time
// of its next work, or 0. The caller holds d.participant.
func (d *durable) leaveBurst(now, next int64) {
	d.participant.AssertLocked()

	a := d.activation
	a.mu.Lock()
	isInBurst := a.background.isInBurst
	a.mu.Unlock()
	if !isInBurst {
		return
	}
	isNeededSoon := next != 0 && next-now < int64(a.shard.kind.spec.Idle())
	if isNeededSoon {
		return
	}
	if have := d.journal.Counts(); have.Outbox+have.Inbox+have.Processes > 0 {
		return
	}
	leave := func(error) {
		a.mu.Lock()
		defer a.mu.Unlock()
		if a.background.isInBurst && a.departure == departNever && a.phase != phaseRemoved {
			a.beginPassivation()
		}
	}
	d.afterCommit(leave)
}
