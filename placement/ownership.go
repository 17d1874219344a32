package placement

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/state"
)

// claimConditions returns the conditions for a claim of a shard by the session me. present is the condition that me is
// a member. The record must be unchanged since it was read.
//
// There is no further condition if the record names the claiming node, or if the shard was released to that node or to
// any node. Any other claim requires that the session with the right to the shard is not a member any more.
func claimConditions(space metadata.Space, s state.Shard, me string, present metadata.Cond, rec Record,
	found bool) []metadata.Cond {
	key := space.Shard(s.Kind, s.Number)
	if !found {
		return []metadata.Cond{present, metadata.Absent(key)}
	}
	conds := []metadata.Cond{present, metadata.ModifiedAt(key, rec.Modified)}
	holder := rec.Owner
	if rec.Phase == Released {
		holder = rec.Target
	}
	if holder != me && holder != "" {
		conds = append(conds, metadata.Absent(space.Member(holder)))
	}
	return conds
}

// claim writes this node into the record, seals the shard and serves it.
func (m *Manager) claim(sl *slot, rec Record, found bool) {
	conds := claimConditions(m.cfg.Space, sl.shard, m.me, m.cfg.Session.Present(), rec, found)
	floors := m.fences.floors(sl.shard, rec.Owner != "" && !sl.fencedOff)
	mine, applied, err := m.records.write(sl.shard, conds, rec.Claimed(m.me, append(floors, sl.floor)...))
	switch {
	case err != nil:
		// The write may have been applied. Then the record names this node, which does not serve the shard, so this
		// node claims the shard again.
		m.failed(sl, "claiming", err)
		return
	case !applied:
		m.claimRefused(sl, rec, found)
		return
	}
	err = m.fences.sealInTime(sl.shard, mine.Epoch)
	var fenced *state.FencedError
	switch {
	case m.ctx.Err() != nil:
	case err == nil:
		m.count(rec, found, m.me)
		m.cfg.Logger.Debug("shard claimed", "shard", sl.shard.String(), "epoch", mine.Epoch)
		m.serve(sl, mine.Epoch, m.hasCrashed(rec))
	case errors.As(err, &fenced):
		// Another node has taken the shard since, and then the next claim fails. Or another cluster uses a copy of the
		// metadata with the same state store.
		m.behind.Do(func() {
			m.cfg.Logger.Warn("the state store has a later owner of a shard than the metadata store; this node claims "+
				"such shards above the stored epoch",
				"shard", sl.shard.String(), "epoch", mine.Epoch, "fence", fenced.Current.Epoch)
		})
		sl.floor = highestEpoch(fenced.Current.Epoch, mine.Epoch)
		sl.pauseAfterRefusal(m.ctx)
	default:
		m.releaseUnsealed(sl, mine, err)
	}
}

// endingTimeout limits the time to find out how the owner of a claimed shard has ended.
const endingTimeout = time.Second

// hasCrashed reports whether the owner in the record of a claimed shard has crashed. In doubt it has.
func (m *Manager) hasCrashed(rec Record) bool {
	if m.cfg.Endings == nil || rec.Owner == "" || rec.Owner == m.me || rec.Phase == Released {
		return false
	}
	ctx, cancel := context.WithTimeout(m.ctx, endingTimeout)
	defer cancel()
	crashed, err := m.cfg.Endings.HasCrashed(ctx, rec.Owner)
	return crashed || err != nil
}

// claimRefused finds out why the conditions of a claim did not hold.
func (m *Manager) claimRefused(sl *slot, rec Record, found bool) {
	now, exists, err := m.records.refresh(sl.shard)
	if err != nil {
		m.failed(sl, "reading the record", err)
		return
	}
	if exists && now.Modified != rec.Modified {
		return // another node was faster
	}
	// The record has not changed. So its holder, or this node itself, has another state than the view shows. Send the
	// callers to the holder, and wait for the view to catch up. (The record may also have been deleted, although no
	// node does that. Then wait for the table to catch up.)
	m.mu.Lock()
	m.answerLocked(sl, now, m.cfg.Session.Check())
	m.mu.Unlock()
	sl.pause(m.ctx)
}

// releaseUnsealed releases a shard that could not be sealed to any node.
func (m *Manager) releaseUnsealed(sl *slot, mine Record, cause error) {
	m.cfg.Logger.Error("the state store did not seal a shard in time; releasing the shard to any node", "shard",
		sl.shard.String(), "epoch", mine.Epoch, "error", cause)
	key := m.cfg.Space.Shard(sl.shard.Kind, sl.shard.Number)
	released, applied, err := m.records.write(sl.shard, []metadata.Cond{metadata.ModifiedAt(key, mine.Modified)},
		mine.ReleasedTo(""))
	if !applied {
		released = mine
	}
	m.mu.Lock()
	m.answerLocked(sl, released, fmt.Errorf("%w: shard %s: %w", ErrUnsealed, sl.shard, cause))
	m.mu.Unlock()
	if err != nil {
		m.failed(sl, "releasing", err)
	} else if !applied {
		m.markStale(sl)
	}
}

func (m *Manager) markStale(sl *slot) {
	m.mu.Lock()
	defer m.mu.Unlock()
	sl.stale = true
}

// serve tells the host to serve a sealed shard.
func (m *Manager) serve(sl *slot, epoch uint64, afterCrash bool) {
	m.mu.Lock()
	sl.epoch = epoch
	sl.drained = false
	sl.floor = 0
	sl.fencedOff = false
	sl.pauses = 0
	m.mu.Unlock()
	m.cfg.Host.Serve(sl.shard, epoch, afterCrash)
}

// drop tells the host to stop serving a shard.
func (m *Manager) drop(sl *slot) {
	m.cfg.Host.Drop(sl.shard, sl.epoch)
	if m.dropped(sl) {
		sl.pauseAfterRefusal(m.ctx)
	}
}

// dropped updates the slot after the host has dropped the shard. It reports whether a fence was the reason.
func (m *Manager) dropped(sl *slot) (fenced bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.cfg.Logger.Debug("shard dropped", "shard", sl.shard.String(), "epoch", sl.epoch)
	// The record may still name this node, so read it from the store.
	fenced = sl.fenced
	sl.stale = sl.stale || fenced
	sl.epoch, sl.drained, sl.fenced, sl.fencedOff = 0, false, false, fenced
	return fenced
}

const (
	// drainTimeout limits how long handlers may run when their shard is handed over. After that they are cancelled. While
	// the node drains, the time that Drain has replaces this limit. The host ends the wait earlier for handlers that do
	// not return after their deadlines.
	drainTimeout = 30 * time.Second
	// handoverTime is the part of Drain's time in which the shards of cancelled handlers are handed off. Handlers have at
	// least as much time to end.
	handoverTime = 5 * time.Second
	// isolatedDrainTimeout replaces drainTimeout at a node that the others cannot reach. Callers get no answers from this
	// node, and its handlers may wait for actors that they cannot reach.
	isolatedDrainTimeout = time.Second
)

// handlerLimit returns how long handlers may run when their shard is handed over now.
func (m *Manager) handlerLimit() time.Duration {
	if self, _ := m.cfg.View.Get(m.me); self.Unreachable != "" {
		return isolatedDrainTimeout
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.handlersEnd.IsZero() {
		return drainTimeout
	}
	return max(time.Until(m.handlersEnd), isolatedDrainTimeout)
}

// drain tells the host to finish all work of a shard.
func (m *Manager) drain(sl *slot) {
	ctx, cancel := context.WithTimeout(m.ctx, m.handlerLimit())
	defer cancel()
	m.mu.Lock()
	sl.interrupt = cancel
	if !m.mayFinishLocked(sl) {
		cancel()
	}
	m.mu.Unlock()
	m.cfg.Host.Drain(ctx, sl.shard, sl.epoch)
	m.mu.Lock()
	sl.interrupt = nil
	sl.drained = true
	m.mu.Unlock()
}

// release releases a drained shard to its target, or to any node if the target cannot take it.
func (m *Manager) release(sl *slot, rec Record) {
	target := rec.Target
	if target == m.me {
		target = ""
	}
	m.change(sl, rec, rec.ReleasedTo(target))
}

// reopen cancels a move, because the target is gone or cannot take the shard, or because the move yields to others.
func (m *Manager) reopen(sl *slot, rec Record) {
	var conds []metadata.Cond
	if _, known := m.cfg.View.Get(rec.Target); !known && rec.Target != m.me {
		conds = append(conds, metadata.Absent(m.cfg.Space.Member(rec.Target)))
	}
	m.change(sl, rec, rec.Reopened(), conds...)
}

// change replaces a record that names this node, if it is unchanged and conds hold.
func (m *Manager) change(sl *slot, from, to Record, conds ...metadata.Cond) {
	key := m.cfg.Space.Shard(sl.shard.Kind, sl.shard.Number)
	_, applied, err := m.records.write(sl.shard, append(conds, metadata.ModifiedAt(key, from.Modified)), to)
	if err != nil {
		m.failed(sl, "changing the record", err)
		return
	}
	if applied {
		return
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	sl.stale = true
	if len(conds) > 0 {
		// If the record has not changed, the target is alive, and the view is behind.
		sl.targetAlive = from.Modified
	}
}
