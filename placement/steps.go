package placement

import (
	"errors"
	"fmt"
	"log/slog"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/state"
)

// step is the next task for a shard.
type step uint8

const (
	stepRest step = iota
	stepDrop
	stepRefresh
	stepDrain   // tell the host to finish
	stepRelease // write that the shard is released
	stepReopen  // write that a move is cancelled
	stepClaim
	stepWait // wait until the session is valid again
)

// slotLocked returns the slot of a shard, and creates it if necessary.
func (m *Manager) slotLocked(s state.Shard) *slot {
	invariant.Held(&m.mu)

	sl := m.slots[s]
	if sl == nil {
		sl = &slot{shard: s, wake: sleep.NewBell()}
		m.slots[s] = sl
		m.active.Store(true)
	}
	return sl
}

func (m *Manager) wakeAll() {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, sl := range m.slots {
		m.wakeLocked(sl)
	}
	m.idle.Ring()
}

// startLocked starts a goroutine for a slot that has work to do.
func (m *Manager) startLocked(sl *slot) {
	invariant.Held(&m.mu)

	if !sl.busy {
		if next, _, _ := m.nextLocked(sl); next == stepRest {
			m.restLocked(sl)
			return
		}
		sl.busy = true
		m.work.Go(func() { m.run(sl) })
		return
	}
	if sl.interrupt != nil && !m.mayFinishLocked(sl) {
		sl.interrupt()
	}
	if sl.gap.cancel != nil {
		m.reviewGapLocked(sl)
	}
}

// wakeLocked is like startLocked, but also ends the slot's pause, because the record or the members have changed.
func (m *Manager) wakeLocked(sl *slot) {
	invariant.Held(&m.mu)
	m.startLocked(sl)
	sl.wake.Ring()
}

// mayFinishLocked reports whether a draining host should continue to drain.
func (m *Manager) mayFinishLocked(sl *slot) bool {
	invariant.Held(&m.mu)
	rec, _ := m.cfg.Table.Lookup(sl.shard.Kind, sl.shard.Number)
	return m.ended == nil && !sl.fenced && rec.Owner == m.me && rec.Epoch == sl.epoch
}

// restLocked answers the waiters of a slot that has nothing to do. It removes the slot if the shard is not served.
func (m *Manager) restLocked(sl *slot) {
	invariant.Held(&m.mu)

	rec, _ := m.cfg.Table.Lookup(sl.shard.Kind, sl.shard.Number)
	m.answerLocked(sl, rec, m.unableLocked(sl.shard.Kind, rec))
	if sl.epoch == 0 {
		delete(m.slots, sl.shard)
	}
}

// unableLocked returns the reason why this node does not serve or claim a shard with this record, or nil if another
// node has the shard.
func (m *Manager) unableLocked(kind string, rec Record) error {
	invariant.Held(&m.mu)

	switch err := m.cfg.Session.Check(); {
	case m.ended != nil:
		return m.ended
	case err != nil:
		return err
	case rec.Epoch != 0 && !m.peers.orphaned(rec):
		return nil // another node has the shard, or this one
	}
	return m.refusalLocked(kind)
}

// refusalLocked returns the reason why this node takes no shards of a kind, or nil.
func (m *Manager) refusalLocked(kind string) error {
	invariant.Held(&m.mu)

	self, known := m.cfg.View.Get(m.me)
	switch _, hosted := m.kinds[kind]; {
	case !hosted:
		return ErrNotHosted
	case m.draining || (known && (self.Draining || self.Joining)):
		return ErrDraining
	case self.Unreachable != "" && m.peers.excluded(kind):
		return ErrUnreachable
	}
	return nil
}

// run works on a slot until there is nothing left to do.
func (m *Manager) run(sl *slot) {
	for {
		m.mu.Lock()
		next, rec, found := m.nextLocked(sl)
		if next == stepRest {
			sl.busy = false
			m.restLocked(sl)
			m.idle.Ring()
			m.mu.Unlock()
			return
		}
		switch next {
		case stepDrain, stepRelease, stepReopen:
			if found {
				m.answerLocked(sl, rec, nil) // callers do not wait for the end of a move
			}
		case stepWait:
			m.answerLocked(sl, rec, m.unableLocked(sl.shard.Kind, rec))
		}
		m.mu.Unlock()
		m.perform(sl, next, rec, found)
	}
}

func (m *Manager) perform(sl *slot, next step, rec Record, found bool) {
	switch next {
	case stepDrop:
		m.drop(sl)
	case stepRefresh:
		if _, _, err := m.records.refresh(sl.shard); err != nil {
			m.failed(sl, "reading the record", err)
			return
		}
		m.mu.Lock()
		sl.stale = false
		m.mu.Unlock()
	case stepDrain:
		if m.awaitGap(sl, rec) {
			m.drain(sl)
		}
	case stepRelease:
		m.release(sl, rec)
	case stepReopen:
		m.reopen(sl, rec)
	case stepClaim:
		m.claim(sl, rec, found)
	case stepWait:
		sl.pause(m.ctx)
	}
}

// nextLocked returns the next step for a shard. The decision depends only on the slot, the record and the live members,
// and is made again after each step.
func (m *Manager) nextLocked(sl *slot) (next step, rec Record, found bool) {
	invariant.Held(&m.mu)

	rec, found = m.cfg.Table.Lookup(sl.shard.Kind, sl.shard.Number)
	switch {
	case sl.epoch != 0 && (m.ended != nil || sl.fenced):
		next = stepDrop
	case m.ended != nil:
		next = stepRest
	case sl.stale:
		next = stepRefresh
	case sl.epoch != 0:
		next = m.nextOfServedLocked(sl, rec)
	default:
		next = m.nextOfOtherLocked(sl, rec, found)
	}
	return next, rec, found
}

// nextOfServedLocked returns the next step for a shard that the host serves or has drained.
func (m *Manager) nextOfServedLocked(sl *slot, rec Record) step {
	invariant.Held(&m.mu)

	release := rec.Phase == Draining
	switch {
	case rec.Owner != m.me || rec.Epoch != sl.epoch || rec.Phase == Released:
		return stepDrop
	case rec.Phase == Draining && (m.targetGone(sl, rec) || m.yieldsLocked(sl, rec)):
		return stepReopen
	case rec.Phase == Open:
		release = m.draining && !m.peers.othersHost(sl.shard.Kind)
	}
	switch {
	case release && sl.drained:
		return stepRelease
	case release:
		return stepDrain
	case sl.drained:
		// The move was cancelled. A handler that was still running when the drain ended has a valid fence. The shard
		// must get the next epoch, so that the store refuses the commits of that handler.
		return stepDrop
	}
	return stepRest
}

// nextOfOtherLocked returns the next step for a shard that the host does not serve.
func (m *Manager) nextOfOtherLocked(sl *slot, rec Record, found bool) step {
	invariant.Held(&m.mu)

	refused := m.refusalLocked(sl.shard.Kind) != nil
	mine := found && rec.Owner == m.me && rec.Phase != Released
	toMe := found && rec.Target == m.me && (rec.Phase == Released || m.peers.orphaned(rec))
	switch {
	case mine && (refused || (rec.Phase == Draining && !m.targetGone(sl, rec))):
		return stepRelease
	case toMe && refused && rec.Phase == Released:
		return stepRelease
	case refused:
		return stepRest
	case mine || toMe:
		if m.cfg.Session.Check() != nil {
			return stepWait
		}
		return stepClaim
	case sl.asked && (!found || m.peers.orphaned(rec)) && m.cfg.Session.Check() == nil:
		return stepClaim
	}
	return stepRest
}

// targetGone reports whether the target of a record cannot take the shard.
func (m *Manager) targetGone(sl *slot, rec Record) bool {
	if rec.Target == m.me {
		return rec.Owner == m.me
	}
	target, known := m.cfg.View.Get(rec.Target)
	if !known {
		return sl.targetAlive != rec.Modified
	}
	return !target.Hosts(sl.shard.Kind)
}

// failed handles an error of a store. It pauses the slot, and marks the record as stale, so that the next step reads it
// again.
func (m *Manager) failed(sl *slot, what string, err error) {
	failure := fmt.Errorf("placement: %s of shard %s failed: %w", what, sl.shard, err)
	level := slog.LevelWarn
	m.mu.Lock()
	if sl.failure != nil {
		level = slog.LevelDebug // the current callers already had a warning, and an outage may last for hours
	}
	sl.stale = true
	sl.failure = failure
	if errors.Is(err, metadata.ErrFull) { // the store stays full until an operator frees space
		m.answerLocked(sl, Record{}, failure)
	}
	m.mu.Unlock()
	if m.cfg.OnFull != nil && (errors.Is(err, metadata.ErrFull) || errors.Is(err, state.ErrFull)) {
		m.cfg.OnFull(err)
	}
	if m.ctx.Err() == nil {
		m.cfg.Logger.Log(m.ctx, level, "a request to a store failed; retrying", "while", what, "shard", sl.shard.String(),
			"error", err)
	}
	sl.pause(m.ctx)
}
