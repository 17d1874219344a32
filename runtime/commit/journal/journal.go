// Package journal commits the turns of actors. One atomic commit to the state store contains everything that a turn changes:
// the actor's state, the reply to an EXACTLY_ONCE call, messages, dead letters and timers.
//
// Package group explains the protocol, and decides which turns share a commit.
//
// A Journal writes the commits of many actors in few store transactions. An Actor is the durable part of
// one activation. It knows which calls were answered, and writes the turns in order. If the store leaves open whether a
// commit was applied, the Actor finds that out before any call is answered or repeated.
package journal

import (
	"context"
	"crypto/rand"
	"encoding/binary"
	"errors"
	"log/slog"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/delay"
	"github.com/cajun-go/cajun/state"
)

const (
	// writeTimeout limits one store transaction. After a timeout the outcome is unknown, see Actor.findStored.
	writeTimeout = 5 * time.Second
	// maxTransactions is the maximum number of concurrent store transactions for each partition of the store. Meanwhile,
	// further commits gather for the next transaction.
	maxTransactions = 4
	// switches is the number of goroutines that run in sequence between the answer to a call and the commit of the
	// same caller's next call.
	switches = 3
)

// Journal writes the commits of one node. Its methods are safe for concurrent use.
type Journal struct {
	// Unique is what the journal asks about unique indexes. Committed gets the number of commits and the duration of each store
	// transaction, with an error if the store has not worked. It may be nil. Set both before the first Load.
	Unique    Unique
	Committed func(commits int, took time.Duration, err error)
	// Cache has the rows of collections. Replace it only before the first Load.
	Cache *collection.Cache

	full atomic.Pointer[fullStore] // see Full

	store    state.Store
	pruner   state.Pruner // nil if the store is none
	sessions Sessions
	clock    Clock
	logger   *slog.Logger
	nonce    [8]byte
	serial   atomic.Uint64
	senders  senders
	loading  *loading
	rowReads atomic.Int64
	tickets  tickets
	// noExtras and onlyApart never change, and drafts has unused values of *draft. See idle.go.
	noExtras, onlyApart extras
	drafts              sync.Pool
	// recordsNodes is the result of that function.
	recordsNodes bool

	ctx    context.Context
	cancel context.CancelFunc
	tasks  sync.WaitGroup

	mu     sync.Mutex
	closed bool
	// lanes has a lane for each partition of the store. So a slow database does not delay the commits of the others. The last
	// lane is for commits with statements of the program, which may have to wait for locks.
	lanes []lane
}

// lane has the waiting commits of one partition. Journal.mu guards it.
type lane struct {
	queue []*entry
	// overdue contains commits of actors whose earlier commit has failed or has an unknown outcome. They are written
	// first, because thousands of commits may wait in queue after an outage of the store.
	overdue []*entry
	// running is the number of store transactions.
	running int
	// unanswered counts the entries whose callers wait. wasFirst is true if the latest entry has found no other one.
	unanswered atomic.Int32
	wasFirst   bool
	// aloneUntil is the time until which entries share no store transaction, because their statements were in each other's way.
	aloneUntil time.Time
	// delay has the commits that wait or are being written. It has a lock of its own.
	delay delay.Meter
}

// Delays measures the commits and loads of each partition of the store. Commits with statements of the program are left out.
func (j *Journal) Delays() (commits, loads []*delay.Meter) {
	for i := range j.loading.delays {
		commits = append(commits, &j.lanes[i].delay)
		loads = append(loads, &j.loading.delays[i])
	}
	return commits, loads
}

// Sessions tells which sessions have ended for good, so that actors can forget their calls. Every commit calls its
// methods, so they must not block.
type Sessions interface {
	// Generation changes whenever a session may have ended.
	Generation() uint64
	// Over reports whether a session has ended for good. It must return true only if every later owner of any actor
	// learns that before it answers a call of the session. Otherwise a repeated call whose reply was forgotten would
	// run again.
	Over(session string) bool
}

// Clock measures the age of stored replies. All nodes of the cluster share its time. Every commit calls its methods, so
// they must not block.
type Clock interface {
	// Now returns the present time in Unix nanoseconds. It may depend on wall clocks.
	Now() int64
	// Elapsed returns the time since a fixed point in nanoseconds.
	Elapsed() int64
	// Since returns a lower bound of the time that has passed since Elapsed returned stored on any node. It must never
	// return more than that, because a call runs again if its reply is forgotten too early.
	Since(stored int64) time.Duration
}

// entry contains one or more commits that wait to be written. The store applies all commits of an entry, or none. It
// gets exactly one result.
type entry struct {
	commits []state.Commit
	size    Size
	// alone is true if the entry shares its store transaction with no other one.
	alone bool
	// sentWith is the number of commits in the store transaction of the entry. It is set before the result.
	sentWith int
	// err is the result, once done has ended.
	err  error
	done sync.WaitGroup
}

func newEntry(commits []state.Commit) *entry {
	e := &entry{commits: commits, size: sizeOf(commits, 1)}
	e.done.Add(1)
	return e
}

// finish gives the entry its result.
func (e *entry) finish(err error) {
	e.err = err
	e.done.Done()
}

// New returns a journal that writes to store. The caller closes store after the journal.
func New(store state.Store, sessions Sessions, clock Clock, logger *slog.Logger) *Journal {
	partitions := max(store.Limits().Partitions, 1)
	j := &Journal{store: store, pruner: state.PrunerOf(store), sessions: sessions, clock: clock, logger: logger, loading: newLoading(partitions),
		Cache: collection.NewCache(collection.DefaultCacheBytes), recordsNodes: recordsNodes(store.Limits()),
		senders: senders{store: store, clock: clock}, lanes: make([]lane, partitions+1)}
	j.onlyApart.apart = true
	rand.Read(j.nonce[:]) // never fails, see its documentation
	j.ctx, j.cancel = context.WithCancel(context.Background())
	return j
}

// Close cancels running store transactions and waits for them. Commits that were cancelled return the outcome
// MaybeExecuted.
func (j *Journal) Close() {
	j.mu.Lock()
	j.closed = true
	j.mu.Unlock()
	j.cancel()
	j.tasks.Wait()
}

// commitIDBytes is the length of a commit ID.
const commitIDBytes = 16

// commitID returns an ID that no other write has.
func (j *Journal) commitID() []byte {
	return binary.BigEndian.AppendUint64(j.nonce[:len(j.nonce):len(j.nonce)], j.serial.Add(1))
}

// write adds commits to the queue and waits for their result. The result is the same as if state.Store.Commit was
// called with these commits alone. Overdue commits are written before all others.
func (j *Journal) write(commits []state.Commit, overdue bool) error {
	e := newEntry(commits)
	l := &j.lanes[j.store.Limits().Partition(commits[0].Actor.Shard)]
	j.mu.Lock()
	if e.size.statements > 0 {
		l = j.statementLane(e)
	}
	if j.closed {
		j.mu.Unlock()
		return ErrClosed
	}

	// If this commit and the one before have found the lane empty, there is probably nobody to share a transaction with.
	isFirst := l.unanswered.Add(1) == 1
	defer l.unanswered.Add(-1)
	isDirect := isFirst && l.wasFirst && l.running < maxTransactions
	l.wasFirst = isFirst
	if isDirect {
		l.running++
		j.tasks.Add(1)
	} else {
		j.enqueue(l, e, overdue)
	}
	j.mu.Unlock()

	request := l.delay.Begin()
	if isDirect {
		j.writeDirectly(l, e)
	}
	e.done.Wait()
	l.delay.End(request, e.sentWith, e.err == nil)
	return e.err
}

// enqueue makes another goroutine write an entry. The caller holds j.mu.
func (j *Journal) enqueue(l *lane, e *entry, overdue bool) {
	invariant.Held(&j.mu)
	if overdue {
		l.overdue = append(l.overdue, e)
	} else {
		l.queue = append(l.queue, e)
	}
	if l.running < maxTransactions {
		l.running++
		j.tasks.Go(func() { j.drain(l) })
	}
}

// writeDirectly writes an entry on the goroutine of its caller, because commits come one after the other, and none would share its
// transaction. Entries that arrive meanwhile start goroutines of their own.
func (j *Journal) writeDirectly(l *lane, e *entry) {
	defer j.tasks.Done()
	growStack(0)
	j.writeBatch([]*entry{e})
	j.mu.Lock()
	defer j.mu.Unlock()
	l.running--
}

// growStack(0) gives a new goroutine the stack that the driver of a database needs. Otherwise the runtime copies the stack several
// times when it has many frames, which takes a tenth of a node's time for a commit.
//
//go:noinline
func growStack(i int) byte {
	if i == 0 {
		return 0
	}
	var frame [12 << 10]byte
	frame[i] = 1
	return frame[i/2]
}

// drain writes batches until the lane is empty.
func (j *Journal) drain(l *lane) {
	growStack(0)
	for {
		// Callers that were just answered may commit again at once. A yield for each
		// switch lets their commits share this transaction, whose cost is mostly fixed.
		for range switches {
			runtime.Gosched()
		}
		j.mu.Lock()
		batch := j.take(l)
		if len(batch) == 0 {
			l.running--
			j.mu.Unlock()
			return
		}
		j.mu.Unlock()
		j.writeBatch(batch)
	}
}

// take removes the entries of the next store transaction from the queue. It returns at least one entry if there is any.
// Entries that do not fit stay at the front of the queue. The caller holds j.mu.
func (j *Journal) take(l *lane) []*entry {
	invariant.Held(&j.mu)
	return l.take(j.store.Limits())
}

// take is Journal.take for these limits.
func (l *lane) take(limits state.Limits) []*entry {
	queue := &l.queue
	if len(l.overdue) > 0 {
		queue = &l.overdue
	}

	b := batch{limits: limits}
	next := (*queue)[:min(len(*queue), b.limits.Commits)]
	b.entries = make([]*entry, 0, len(next))
	var left []*entry
	for _, e := range next {
		if !b.add(e) {
			left = append(left, e)
		}
	}

	taken := len(next) - len(left)
	copy(next[taken:], left)
	*queue = (*queue)[taken:]
	if len(*queue) == 0 {
		*queue = nil
	}
	return b.entries
}

// batch collects entries for one store transaction. Each entry is usually a batch of package group.
type batch struct {
	limits  state.Limits
	entries []*entry
	actors  map[state.Actor]struct{}
	size    Size
}

// add reports whether e joins the batch. The first entry always does. Each actor appears in at most one entry of a
// batch, written or checked. Otherwise the store would accept two entries that each check the actor which the other one
// writes.
func (b *batch) add(e *entry) bool {
	if len(b.entries) > 0 {
		if e.alone || b.entries[0].alone || !b.size.Plus(e.size).isWithin(b.limits) {
			return false
		}
		for i := range e.commits {
			if _, twice := b.actors[e.commits[i].Actor]; twice {
				return false
			}
		}
	} else {
		b.actors = make(map[state.Actor]struct{}, min(len(e.commits)*cap(b.entries), b.limits.Commits))
	}
	for i := range e.commits {
		b.actors[e.commits[i].Actor] = struct{}{}
	}
	b.entries = append(b.entries, e)
	b.size = b.size.Plus(e.size)
	return true
}

// writeBatch writes a batch in one transaction. If the store refuses an entry, that entry gets the error, and the
// others are sent again. The store names only one entry at a time, so after a second refusal they are sent in halves. Otherwise
// the work of the store would grow with the square of their number.
func (j *Journal) writeBatch(batch []*entry) {
	for refusals := 0; len(batch) > 0; {
		if refusals > 1 && len(batch) > 1 {
			j.writeBatch(batch[:len(batch)/2])
			batch = batch[len(batch)/2:]
			refusals = 0
		}

		commits := commitsOf(batch)
		err := j.commit(commits)
		if err != nil && len(batch) > 1 {
			if refused, ok := errors.AsType[*state.StatementError](err); ok {
				batch = j.splitAt(refused, batch)
				continue
			}
			// These errors do not name the entry that causes them.
			if errors.Is(err, state.ErrTooLarge) || errors.Is(err, state.ErrInvalid) {
				j.writeBatch(batch[:len(batch)/2])
				batch = batch[len(batch)/2:]
				continue
			}
			if kept, ok := removeRefused(batch, err); ok {
				batch = kept
				refusals++
				continue
			}
		}

		if err != nil && !notWritten(err) {
			j.logger.Warn("the state store did not report whether a transaction was stored; its actors wait until that is known",
				"actors", len(commits), "error", err)
		}
		for _, e := range batch {
			e.sentWith = len(commits)
			e.finish(err)
		}
		return
	}
}

// commitsOf returns the commits of all entries.
func commitsOf(batch []*entry) []state.Commit {
	more := 0
	for _, e := range batch[1:] {
		more += len(e.commits)
	}
	commits := slices.Grow(slices.Clip(batch[0].commits), more)
	for _, e := range batch[1:] {
		commits = append(commits, e.commits...)
	}
	return commits
}

// commit makes one transaction of the store, and measures it.
func (j *Journal) commit(commits []state.Commit) error {
	ctx, cancel := context.WithTimeout(j.ctx, writeTimeout)
	defer cancel()
	began := time.Now()
	err := j.store.Commit(ctx, commits)

	failure := err
	if err != nil && isOvertaken(err) {
		failure = nil // the store works
	}
	if j.Committed != nil {
		j.Committed(len(commits), time.Since(began), failure)
	}
	j.noteRoom(commits, err)
	for i := 0; err == nil && i < len(commits); i++ {
		j.NoteCommit(commits[i].Actor)
	}
	return err
}

// removeRefused sends the error to the entries with a refused commit, and returns the other entries. It reports false
// if err does not refuse a commit of the batch.
func removeRefused(batch []*entry, err error) (kept []*entry, ok bool) {
	refused := func(state.Commit) bool { return false }
	if fenced := new(state.FencedError); errors.As(err, &fenced) {
		refused = func(c state.Commit) bool { return c.Actor.Shard == fenced.Shard && c.Fence != fenced.Current }
	} else if conflict := new(state.ConflictError); errors.As(err, &conflict) {
		refused = func(c state.Commit) bool { return c.Actor == conflict.Actor }
	}
	for _, e := range batch {
		if slices.ContainsFunc(e.commits, refused) {
			e.finish(err)
		} else {
			kept = append(kept, e)
		}
	}
	return kept, len(kept) < len(batch)
}
