package group

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/runtime/commit/journal"
)

// Participant is an actor in memory, until it leaves memory or a commit of it fails.
type Participant struct {
	// Journal is the stored part of the actor. Lock guards it.
	Journal journal.Writer
	owner   Owner
	// in is the group that the actor belongs to. Without others, that is own.
	in  atomic.Pointer[group]
	own group

	// isOpen is true while the actor may soon add turns to those that are staged, and after a failure. isContended is true if several
	// replies have waited for the last commit.
	isOpen, isContended atomic.Bool
	// pending tells what waits for a commit. It changes only under the lock of the group.
	pending atomic.Uint32
	// hasFailed is true if a write was not stored.
	hasFailed atomic.Bool

	// The mutex of the group guards these fields. flushing has the turns that are on their way to the store, or is nil.
	flushing *batch
	// waiting has what waits for the next commit, or is nil.
	waiting *waiting
	// failed is nil unless the actor must be loaded again.
	failed *failure
}

// These are the values of Participant.pending.
const (
	nothingPending     = iota
	turnsPending       // turns or replies wait for a commit, or have failed
	writeBehindPending // write-behind turns do, and no others
)

// failure is the reason why an actor must be loaded again. aborted is the batch that has failed then, or nil.
type failure struct {
	err     error
	aborted *batch
}

// Owner is the actor in package actor. All methods but EndFlush and Context are called while the group is locked.
type Owner interface {
	// BeginFlush and EndFlush enclose a flush, so that the owner can wait for it.
	BeginFlush()
	EndFlush()
	// Context ends when the node does not own the actor any more.
	Context() context.Context
	// LocksOthers reports whether actors of other nodes may be locked until the staged turns of this actor are stored.
	LocksOthers() bool
	// IsShared reports whether the running handler adds to the transaction of staged turns. Then they wait for it.
	IsShared() bool
	// FlushStarted is called when the staged turns are on their way. A running handler cannot add to their transaction.
	FlushStarted()
	// Failed is called when the actor must be loaded again.
	Failed(error)
	// LostWriteBehind is called before Failed if write-behind turns may be lost.
	LostWriteBehind(error)
}

// CommitResult is the result of a commit.
type CommitResult struct {
	// Err is nil if the commit is stored, and otherwise a *journal.Error.
	Err error
	// Alone is true if the commit had only one turn and one reply.
	Alone bool
}

// DeferredReply is the reply of a turn that was staged. It waits for the commit with this turn, and for no other one.
type DeferredReply struct {
	mu      sync.Mutex
	result  CommitResult
	isKnown bool
	send    func(CommitResult)
}

// Send calls f with the result of the commit: at once if it is known, and otherwise later.
func (r *DeferredReply) Send(f func(CommitResult)) {
	r.mu.Lock()
	result := r.result
	isKnown := r.isKnown
	r.send = f
	r.mu.Unlock()
	if isKnown {
		f(result)
	}
}

// tell passes the result of the commit on.
func (r *DeferredReply) tell(result CommitResult) {
	r.mu.Lock()
	send := r.send
	r.result = result
	r.isKnown = true
	r.mu.Unlock()
	if send != nil {
		send(result)
	}
}

// waiting has the functions that wait for a commit. Those in after run before the replies.
type waiting struct {
	after   []func(error)
	replies []func(CommitResult)
	// first saves an allocation for the first reply.
	first [1]func(CommitResult)
}

// tell passes the result of the commit on. w may be nil.
func (w *waiting) tell(r CommitResult) {
	if w == nil {
		return
	}
	for _, f := range w.after {
		f(r.Err)
	}
	for _, f := range w.replies {
		f(r)
	}
}

// countReplies returns the number of replies. w may be nil.
func (w *waiting) countReplies() int {
	if w == nil {
		return 0
	}
	return len(w.replies)
}

// list returns what waits for the next commit, for an addition.
func (m *Participant) list() *waiting {
	m.AssertLocked()
	if m.waiting == nil {
		m.waiting = new(waiting)
		m.waiting.replies = m.waiting.first[:0]
	}
	return m.waiting
}

func (m *Participant) addAfter(f func(error)) {
	w := m.list()
	w.after = append(w.after, f)
}

func (m *Participant) addReply(f func(CommitResult)) {
	w := m.list()
	w.replies = append(w.replies, f)
}

// take returns what waits, and leaves nothing.
func (m *Participant) take() *waiting {
	m.AssertLocked()
	taken := m.waiting
	m.waiting = nil
	return taken
}

// errGone is the failure of an actor that has left memory.
var errGone = errors.New("the actor has left memory")

// New returns a participant without unstored turns.
func New(j journal.Writer, owner Owner) *Participant {
	m := &Participant{Journal: j, owner: owner}
	m.own.order = j.Number()
	m.in.Store(&m.own)
	return m
}

// Lock locks the actor, and those that are stored with it.
func (m *Participant) Lock() { m.lock() }

// Unlock unlocks the actor.
func (m *Participant) Unlock() { m.in.Load().mu.Unlock() }

// AssertLocked asserts that the actor is locked. See package invariant.
func (m *Participant) AssertLocked() {
	if invariant.Enabled {
		invariant.Held(&m.in.Load().mu)
	}
}

// GuardJournal makes the methods of Journal assert the lock from now on. The load of an actor calls it last: until then, no other
// goroutine knows the participant.
func (m *Participant) GuardJournal() { m.Journal.GuardWith(m) }

// lock locks the group of the actor, and returns it.
func (m *Participant) lock() *group {
	for {
		g := m.in.Load()
		g.mu.Lock()
		if m.in.Load() == g {
			return g
		}
		g.mu.Unlock()
	}
}

// IsOpen reports whether the actor has to call Close, or must be loaded again, when its mailbox is empty.
func (m *Participant) IsOpen() bool { return m.isOpen.Load() }

// IsPending reports whether turns or replies may wait for a commit, or have failed. It takes no lock.
func (m *Participant) IsPending() bool { return m.pending.Load() != nothingPending }

// HasFailed reports whether a write was not stored, so that the actor must be loaded again. It takes no lock.
func (m *Participant) HasFailed() bool { return m.hasFailed.Load() }

// IsContended reports whether several replies have waited for the last commit. Their callers may call again soon.
func (m *Participant) IsContended() bool { return m.isContended.Load() }

// IsUnstored reports whether the actor has changes that may not be stored. The caller holds the lock.
func (m *Participant) IsUnstored() bool {
	m.AssertLocked()
	return m.Journal.Waiting() > 0 || m.flushing != nil
}

// Err returns the reason why the actor must be loaded again, or nil. The caller holds the lock.
func (m *Participant) Err() error {
	m.AssertLocked()
	if m.failed == nil {
		return nil
	}
	return m.failed.err
}

// DeferReply keeps the reply of a turn without changes until everything that it may show is stored. It returns false if that is
// the case already. The caller holds the lock, and has checked Err.
func (m *Participant) DeferReply(reply func(CommitResult)) bool {
	m.AssertLocked()
	invariant.Check(m.failed == nil, "no reply is deferred at an actor that has failed, because no commit would send it")
	if !m.IsUnstored() {
		return false
	}
	m.addReply(reply)
	m.Hurry()
	return true
}

// After is DeferReply for a function that runs before the replies.
func (m *Participant) After(f func(error)) bool {
	m.AssertLocked()
	if !m.IsUnstored() {
		return false
	}
	m.addAfter(f)
	m.Hurry()
	return true
}

// Close tells that the actor has no more turns to add. The last actor of a group may get the function that stores the group. It has to
// call that function before it waits for anything, on its own goroutine or on another one.
func (m *Participant) Close() (store func()) {
	g := m.lock()
	defer g.mu.Unlock()
	m.isOpen.Store(false)
	if g.isClosed() {
		if b, isNew := g.beginFlush(); isNew {
			return b.run
		}
	}
	return nil
}

// CloseLater is Close for an actor that expects one more turn at once. It begins no commit, so the staged turns wait for that turn, for
// maxGathering at most.
func (m *Participant) CloseLater() {
	m.Lock()
	defer m.Unlock()
	m.isOpen.Store(m.failed != nil)
}

// Settle stores all turns of the actor's group, and waits until the actor is in no flush. That includes turns that have
// only read the actor, because a change of it that another node stores must not pass them. Settle returns the reason if the actor
// must be loaded again. Then everything that has waited for the lost turns knows it, so the actor can be loaded now.
func (m *Participant) Settle() error {
	for {
		g := m.lock()
		ahead := m.flushing
		failed := m.failed
		if failed == nil && g.next != nil {
			ahead = g.flush()
		}
		isLastBehind := ahead != nil && ahead.behind != nil && m.in.Load().next == nil
		g.mu.Unlock()

		switch {
		case ahead != nil:
			<-ahead.done
			if isLastBehind && ahead.err == nil {
				return nil // another goroutine than the actor's would never see the end of its write-behind turns
			}
			continue
		case failed == nil:
			return nil
		case failed.aborted != nil:
			<-failed.aborted.done
		}
		return failed.err
	}
}

// Leave stores all turns of an actor that leaves memory, like Settle. Transactions that have read the actor run again.
func (m *Participant) Leave() {
	_ = m.Settle()

	g := m.lock()
	defer g.mu.Unlock()
	if m.failed == nil {
		m.failed = &failure{err: errGone}
	}
}

// fail makes the actor load again. The caller holds the lock of its group, and splits that group afterwards.
func (m *Participant) fail(err error, aborted *batch) {
	m.AssertLocked()
	if m.failed == nil {
		if m.IsWriteBehind() {
			m.owner.LostWriteBehind(err)
		}
		m.failed = &failure{err, aborted}
		m.hasFailed.Store(true)
		m.pending.Store(turnsPending)
		m.isOpen.Store(true)
		m.owner.Failed(err)
	}
}
