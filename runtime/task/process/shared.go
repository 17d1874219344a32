package process

import (
	"context"
	"errors"
	"runtime"
	"sync"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/journal"
)

// This file lets the runs of one queue share a turn of their actor. No function of the program runs in it. Each run changes only the rows of
// its own process, so it need not see the changes of the others.
//
// A shared turn only reports success. A run whose write does not fit, fails, or is not known to be stored takes a turn of its own next.
// So all rules for failures stay in commitWith, and no run fails because of another one.

// maxSharedBytes bounds the changes of a shared turn. The reserve of a commit has room for them beside any state.
const maxSharedBytes = journal.MaxItem

// sharedTurns has the shared turns of a shard that further runs can join.
type sharedTurns struct {
	mu   sync.Mutex
	open map[queueID]*sharedTurn
}

// queueID identifies a queue in a shard.
type queueID struct{ key, method string }

// sharedTurn is a turn for several runs. The first one takes it, and the others wait.
type sharedTurn struct {
	// sharedTurns.mu guards shares and rows while the turn is open. rows is the number of the changes that the runs expect.
	shares []*share
	rows   int
	// isStored is set before done is closed.
	isStored bool
	done     chan struct{}
}

// share is the part of one run in a shared turn.
type share struct {
	write func(context.Context, Actor) error
	// isIncluded is true if the turn has its changes.
	isIncluded bool
}

// join adds a share with about so many changes to the open turn of a queue. If it begins a turn, the caller has to take that.
func (s *sharedTurns) join(id queueID, own *share, rows, maxRows int) (t *sharedTurn, isFirst bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	t = s.open[id]
	isFirst = t == nil || t.rows+rows > maxRows
	if isFirst {
		t = &sharedTurn{done: make(chan struct{})}
		if s.open == nil {
			s.open = make(map[queueID]*sharedTurn)
		}
		s.open[id] = t
	}

	t.shares = append(t.shares, own)
	t.rows += rows
	return t, isFirst
}

// close lets no further run join a turn.
func (s *sharedTurns) close(id queueID, t *sharedTurn) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.open[id] == t {
		delete(s.open, id)
	}
}

// storeShared runs write in a shared turn, and reports whether its changes are stored. Otherwise they may be stored all the same.
func (r *Run) storeShared(rows int, write func(context.Context, Actor) error) bool {
	id := queueID{r.Process.Key, r.Row.GetMessage().GetMethod()}
	own := &share{write: write}
	t, isFirst := r.Process.shared.join(id, own, rows, r.Process.MaxSharedChanges)
	if isFirst {
		r.takeShared(id, t)
	}

	select {
	case <-t.done:
		return t.isStored && own.isIncluded
	case <-r.Context.Done():
		return false
	}
}

// takeShared takes a shared turn. It stays open until the actor begins it.
func (r *Run) takeShared(id queueID, t *sharedTurn) {
	all := &r.Process.shared
	defer close(t.done)
	defer all.close(id, t)

	runtime.Gosched() // one commit has woken many runs, which are about to join
	fail, isTaken := r.turn(TurnWork{Run: func(ctx context.Context, a Actor) error {
		all.close(id, t)
		if r.Context.Err() != nil { // the others may have gone on to turns of their own
			return ErrStopped
		}

		shared := &sharedActor{Actor: a, changes: make([]journal.Change, 0, t.rows), maxChanges: r.Process.MaxSharedChanges}
		for _, s := range t.shares {
			err := s.write(ctx, shared)
			s.isIncluded = err == nil
		}
		return a.Store(shared.changes...)
	}})
	t.isStored = isTaken && fail == nil
}

// errNeedsOwnTurn is the answer to a run that cannot share a turn.
var errNeedsOwnTurn = errors.New("the write needs a turn of its own")

// sharedActor is the actor in a shared turn. It collects the changes of the runs.
type sharedActor struct {
	Actor
	changes           []journal.Change
	bytes, maxChanges int
}

// Room implements Actor.
func (a *sharedActor) Room(size int) error { return a.Actor.Room(a.bytes + size) }

// Bytes implements Actor.
func (a *sharedActor) Bytes() int { return a.Actor.Bytes() + a.bytes }

// PutValue implements Actor. The other runs must not wait for the pieces of a large value.
func (a *sharedActor) PutValue(uint64, []byte) (collection.Value, error) {
	return collection.Value{}, errNeedsOwnTurn
}

// Store implements Actor. It takes all changes, or none.
func (a *sharedActor) Store(changes ...journal.Change) error {
	bytes := a.bytes
	all := a.changes
	for _, c := range changes {
		c = c.Measured()
		all = append(all, c)
		bytes += c.Size()
	}
	if len(all) > a.maxChanges || bytes > maxSharedBytes {
		return errNeedsOwnTurn
	}

	a.changes = all
	a.bytes = bytes
	return nil
}

// rowsOfEnd returns about how many rows the end of a run changes in a shared turn, or 0 if it needs a turn of its own.
func (r *Run) rowsOfEnd(end error) int {
	if end != ErrDone || r.Ending.Continues() {
		return 0
	}
	return rowsOfEnded(r.Row)
}

// rowsOfEnded returns the number of the changes that Processes.ended usually makes: the process, its steps, its record, and an answer.
func rowsOfEnded(row *statev1.StoredTask) int {
	if row.GetAwaiter() != nil {
		return 4
	}
	return 3
}
