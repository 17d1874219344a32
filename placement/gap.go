package placement

import (
	"context"
	"slices"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/state"
)

// This file lets a move for balance wait until it cuts no long work. The record is Draining meanwhile, and callers still use its owner.

// patientHost is a Host with work that can take longer than a drain.
type patientHost interface {
	// AwaitGap serves the shard as usual, and returns true when no such work runs. Drain must follow then. It returns false if ctx
	// ends while such work runs.
	AwaitGap(ctx context.Context, s state.Shard, epoch uint64) bool
}

// gapWait is the wait of one move for a gap.
type gapWait struct {
	// move is the revision of the record.
	move int64
	// leaving has the members that were leaving when the wait began.
	leaving []string
	cancel  context.CancelFunc
}

// awaitGap reports whether the host may drain a shard now. If not, the slot has another next step, or has to hurry.
func (m *Manager) awaitGap(sl *slot, rec Record) bool {
	host, isPatient := m.cfg.Host.(patientHost)
	ctx, cancel := context.WithCancel(m.ctx)
	defer cancel()
	m.mu.Lock()
	if !isPatient || m.mustHurryLocked() {
		m.mu.Unlock()
		return true
	}
	sl.gap = gapWait{move: rec.Modified, leaving: m.peers.leaving(), cancel: cancel}
	m.reviewGapLocked(sl)
	m.mu.Unlock()
	found := host.AwaitGap(ctx, sl.shard, sl.epoch)
	m.mu.Lock()
	defer m.mu.Unlock()
	sl.gap.cancel = nil
	if found {
		sl.gap = gapWait{}
	}
	return found
}

// mustHurryLocked reports whether this node has to give up its shards, so that their moves are not for balance.
func (m *Manager) mustHurryLocked() bool {
	invariant.Held(&m.mu)
	self, _ := m.cfg.View.Get(m.me)
	return m.draining || self.Unreachable != ""
}

// reviewGapLocked ends the wait of a slot if its move has changed.
func (m *Manager) reviewGapLocked(sl *slot) {
	invariant.Held(&m.mu)

	next, rec, _ := m.nextLocked(sl)
	if next != stepDrain || rec.Modified != sl.gap.move || m.mustHurryLocked() {
		sl.gap.cancel()
		return
	}
	m.answerLocked(sl, rec, nil) // callers do not wait for the end of a move
}

// yieldsLocked reports whether a move that waits is abandoned, because another member has begun to leave. That may be the target.
func (m *Manager) yieldsLocked(sl *slot, rec Record) bool {
	invariant.Held(&m.mu)
	return sl.gap.move == rec.Modified && !m.mustHurryLocked() &&
		slices.ContainsFunc(m.peers.leaving(), func(session string) bool { return !slices.Contains(sl.gap.leaving, session) })
}
