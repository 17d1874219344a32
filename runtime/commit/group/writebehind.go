package group

import (
	"context"
	"sync"
	"time"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/runtime/commit/journal"
)

// This file stages and stores write-behind turns. See "Write-behind" in the comment of the package.

// writeBehind is what a batch of write-behind turns has besides the fields of each batch. Such a batch has one participant.
type writeBehind struct {
	backlog *Backlog
	// began is the time of the first turn.
	began time.Time
	// due is when the flush has to begin. The lock of the group guards it.
	due time.Time
}

// IsWriteBehind reports whether the actor has unstored write-behind turns. It then has no other unstored turns. It takes no lock.
func (m *Participant) IsWriteBehind() bool { return m.pending.Load() == writeBehindPending }

// StageWriteBehind stages a turn whose flush begins within this time, and whose reply does not wait. It first waits until the other
// turns of the actor's group are stored. It also waits if the batch is full while the one before it is being flushed.
//
// It stages nothing and returns false if the backlog is closed or isRuledOut returns true, or with the error of Err if the actor must be
// loaded again. isRuledOut is called under the lock after all waits, so that no commit outdates its result.
func (m *Participant) StageWriteBehind(t journal.Write, within time.Duration, backlog *Backlog, isRuledOut func() bool) (
	isStaged bool, err error,
) {
	t.IsWriteBehind = true
	for {
		g := m.lock()
		if m.failed != nil {
			err = m.failed.err
			g.mu.Unlock()
			return false, err
		}

		size, ahead := m.roomBehind(g, t)
		if ahead == nil {
			if !isRuledOut() {
				isStaged = m.addBehind(g, t, size, within, backlog)
			}
			g.mu.Unlock()
			return isStaged, nil
		}
		g.mu.Unlock()
		<-ahead.done
	}
}

// roomBehind returns the size of a write-behind turn, or else a batch that it has to wait for. The caller has locked the group.
func (m *Participant) roomBehind(g *group, t journal.Write) (size journal.Size, ahead *batch) {
	invariant.Held(&g.mu)
	if g.next != nil && g.next.behind == nil {
		return size, g.flush()
	}
	if m.flushing != nil && m.flushing.behind == nil {
		return size, m.flushing
	}

	size = m.Journal.Size(t)
	if g.next == nil || m.Journal.HasRoom(size) {
		return size, nil
	}
	if m.flushing != nil {
		return size, m.flushing
	}
	g.flush()
	return m.Journal.Size(t), nil
}

// addBehind adds a turn to the write-behind batch of the group, which it begins if necessary. The caller has locked the group.
func (m *Participant) addBehind(g *group, t journal.Write, size journal.Size, within time.Duration, backlog *Backlog) bool {
	invariant.Held(&g.mu)
	invariant.Check(g == &m.own, "a write-behind turn shares its batch with no other actor")

	now := time.Now()
	due := dueTime(now, within)
	if m.waiting != nil {
		due = now // it has begun to wait during a flush, when Hurry found no batch, and now waits for this one
	}
	if g.next == nil {
		b := &batch{participants: m.members(), done: make(chan struct{}), behind: &writeBehind{backlog: backlog, began: now, due: due}}
		if !backlog.add(b) {
			return false
		}
		b.timer = time.AfterFunc(due.Sub(now), g.endGathering)
		g.next = b
	}

	g.next.advance(due)
	g.next.size = g.next.size.Plus(size)
	m.Journal.Stage(t)
	m.pending.Store(writeBehindPending)
	return true
}

// flushTimes is the number of times in each period of store_within at which flushes begin.
const flushTimes = 8

// dueTime returns when the flush of a turn begins. Many actors get the same time, so that they share a transaction of the store.
func dueTime(now time.Time, within time.Duration) time.Time {
	latest := now.Add(within)
	early := latest.Sub(latest.Truncate(within / flushTimes))
	return latest.Add(-early) // unlike Truncate, Add keeps the monotonic clock
}

// advance makes a write-behind batch due at this time, unless it is due earlier. The caller has locked its group.
func (b *batch) advance(due time.Time) {
	if due.Before(b.behind.due) {
		b.behind.due = due
		b.timer.Reset(time.Until(due))
	}
}

// isEarly reports whether the batch has write-behind turns that are not due yet. The caller has locked its group.
func (b *batch) isEarly() bool { return b.behind != nil && time.Now().Before(b.behind.due) }

// Hurry makes the write-behind turns of the actor due now. It does not wait. The caller holds the lock.
func (m *Participant) Hurry() {
	m.AssertLocked()
	if b := m.in.Load().next; b != nil && b.behind != nil {
		b.advance(time.Now())
	}
}

// flushBehind begins to store the write-behind turns of the actor, and returns a batch to wait for. It returns nil if there are no
// such turns. The caller holds the lock.
func (m *Participant) flushBehind() (ahead *batch) {
	m.AssertLocked()
	if !m.IsWriteBehind() {
		return nil
	}
	if m.flushing != nil {
		return m.flushing
	}
	return m.in.Load().flush()
}

// StoreWriteBehind returns true when the write-behind turns of the actor are stored or have failed, and false if ctx ends first.
// The actor must not stage turns meanwhile.
func (m *Participant) StoreWriteBehind(ctx context.Context) bool {
	for {
		g := m.lock()
		ahead := m.flushBehind()
		g.mu.Unlock()
		if ahead == nil {
			return true
		}

		select {
		case <-ahead.done:
		case <-ctx.Done():
			return false
		}
	}
}

// retryPause gives the pauses between the attempts to write a batch of write-behind turns.
var retryPause = sleep.Backoff{First: 50 * time.Millisecond, Longest: time.Second, Jitter: sleep.BelowStep}

// writeAgain repeats the failed write of a write-behind batch, because no caller would repeat its turns. It gives up when the node has
// lost the shard, or if the store would never accept the commit.
func (b *batch) writeAgain(contexts []context.Context) {
	for n := 1; journal.MayWriteAgain(b.err); n++ {
		b.behind.backlog.Retries(b.err)
		if !retryPause.Wait(contexts[0], n) {
			return
		}
		b.err = b.commit.Write(contexts)
	}
}

// end tells those who wait for a batch that it is completed or aborted.
func (b *batch) end() {
	if b.behind != nil {
		b.behind.backlog.remove(b)
	}
	close(b.done)
}

// Backlog has the unstored write-behind batches of a shard, at most two for each actor. Its mutex comes after the lock of a group.
type Backlog struct {
	// Retries gets the error of each write that is repeated. Set it before the first turn.
	Retries func(error)

	mu      sync.Mutex
	batches map[*batch]struct{}
	// isClosed is final. isSuspended is set by Empty, which may take it back.
	isClosed, isSuspended bool
}

// add adds a batch, unless the backlog is closed or suspended.
func (l *Backlog) add(b *batch) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.isClosed || l.isSuspended {
		return false
	}

	if l.batches == nil {
		l.batches = make(map[*batch]struct{})
	}
	l.batches[b] = struct{}{}
	return true
}

func (l *Backlog) remove(b *batch) {
	l.mu.Lock()
	defer l.mu.Unlock()
	delete(l.batches, b)
	if len(l.batches) == 0 {
		l.batches = nil
	}
}

func (l *Backlog) all() (all []*batch) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for b := range l.batches {
		all = append(all, b)
	}
	return all
}

// Age returns the time since the oldest turn that is not stored, or 0.
func (l *Backlog) Age(now time.Time) (age time.Duration) {
	for _, b := range l.all() {
		age = max(age, now.Sub(b.behind.began))
	}
	return age
}

// Close refuses further batches, and makes the present ones due. It does not wait for the store.
func (l *Backlog) Close() {
	l.mu.Lock()
	l.isClosed = true
	l.mu.Unlock()
	l.Hurry()
}

// Empty stores all batches, and refuses further ones. If ctx ends first, it returns false, and the backlog takes batches as before.
//
// It refuses none until the store has taken the present ones, so that actors go on while the store is absent.
func (l *Backlog) Empty(ctx context.Context) bool {
	l.Hurry()
	if !l.Wait(ctx) {
		return false
	}

	l.suspend(true)
	l.Hurry()
	isEmpty := l.Wait(ctx)
	l.suspend(isEmpty)
	return isEmpty
}

func (l *Backlog) suspend(isSuspended bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.isSuspended = isSuspended
}

// Hurry makes the present batches due. It does not wait for the store.
func (l *Backlog) Hurry() {
	for _, b := range l.all() {
		m := b.participants[0]
		m.Lock()
		m.Hurry()
		m.Unlock()
	}
}

// Wait returns true when the present batches are stored or have failed, and false if ctx ends first.
func (l *Backlog) Wait(ctx context.Context) bool {
	for _, b := range l.all() {
		select {
		case <-b.done:
		case <-ctx.Done():
			return false
		}
	}
	return true
}
