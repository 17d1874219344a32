package logmeta

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"sync/atomic"
	"time"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/ended"
	"github.com/cajun-go/cajun/internal/inflight"
	"github.com/cajun-go/cajun/metadata"
)

// logTimeout is the time for the database to answer. Other calls wait meanwhile.
const logTimeout = 5 * time.Second

// maxChange is lower than MaxRecord, because the copy of an entry also contains its purpose.
const maxChange = MaxRecord - 16

// unknown is the outcome of a change without an answer.
const unknown = "logmeta: the database has not confirmed the change, which may or may not have been applied"

var errWentBack = errors.New("logmeta: the database has lost changes that were already confirmed: list again")

// appender appends records to the log, and applies the records of all nodes to the replica. Calls take turns.
type appender struct {
	log     Log
	replica *replica
	calls   *inflight.Group
	// turn is full while a call uses the log.
	turn chan struct{}
	// started counts the reads of the log.
	started atomic.Uint64
	// current is the number of a read. All records that existed when it started were applied. Only the call that has the
	// turn uses it.
	current uint64
}

func newAppender(log Log) *appender {
	return &appender{log: log, replica: newReplica(), calls: inflight.NewGroup(metadata.ErrClosed), turn: make(chan struct{}, 1)}
}

// enter begins a call and waits for its turn. leave ends the call. The replica is current for this call after a read
// with a number above since.
func (a *appender) enter(ctx context.Context) (_ context.Context, since uint64, leave func(), err error) {
	if err := ctx.Err(); err != nil {
		return nil, 0, nil, err
	}
	since = a.started.Load()
	ctx, leave, err = a.calls.EnterSlot(ctx, a.turn, "logmeta: waiting for other calls")
	return ctx, since, leave, err
}

// read calls look with the lock held, after all records that existed before the call were applied.
func (a *appender) read(ctx context.Context, look func(*replica)) error {
	ctx, since, leave, err := a.enter(ctx)
	if err != nil {
		return err
	}
	defer leave()
	if a.current <= since {
		if err := a.catchUp(ctx); err != nil {
			return err
		}
	}
	a.replica.Lock()
	defer a.replica.Unlock()
	look(a.replica)
	return nil
}

// change appends the record that decide returns for the next revision. If another node has appended a record in the
// meantime, change calls decide again. It calls decide with the lock held. If decide returns no record, its result is
// final only when all records that existed before the call were applied.
func (a *appender) change(ctx context.Context, decide func(r *replica, revision int64) (*statev1.LogRecord, error)) error {
	ctx, since, leave, err := a.enter(ctx)
	if err != nil {
		return err
	}
	defer leave()
	for {
		a.replica.Lock()
		record, err := decide(a.replica, revisionOf(a.replica.position+1))
		a.replica.Unlock()
		if record != nil {
			if done, err := a.append(ctx, record); done || err != nil {
				return err
			}
			continue
		}
		if a.current > since {
			return err
		}
		if err := a.catchUp(ctx); err != nil {
			return err
		}
	}
}

// append appends a record at the next position, and reports whether it did. If another record has this position, append
// applies that one.
func (a *appender) append(ctx context.Context, record *statev1.LogRecord) (bool, error) {
	record.Id = rand.Uint64() | 1 // never 0
	data, err := proto.Marshal(record)
	if err != nil {
		return false, fmt.Errorf("logmeta: %w", err)
	}
	if record.Purpose == statev1.LogPurpose_LOG_PURPOSE_UNSPECIFIED && len(data) > maxChange {
		return false, fmt.Errorf("logmeta: the change needs %d bytes, and the limit is %d: nothing was changed; "+
			"split the transaction", len(data), maxChange)
	}
	if a.replica.trying.IsZero() {
		a.replica.trying = time.Now()
	}
	short, cancel := context.WithTimeout(ctx, logTimeout)
	defer cancel()
	position := a.replica.position + 1
	stored, err := a.log.Append(short, position, data)
	switch {
	case errors.Is(err, ErrLost):
		a.replica.reset(0, errWentBack)
	case err != nil:
		return false, failure(ctx, unknown, err)
	case stored:
		a.replica.apply(record, len(data))
		return true, nil
	}
	// A client of the database may have repeated the request after the first answer was lost. Then the other record is this
	// one.
	a.replica.pending = record.Id
	if err := a.catchUp(ctx); err != nil {
		return false, fmt.Errorf("%s: %w", unknown, err)
	}
	if a.replica.pending != 0 && a.replica.start > position {
		return false, errors.New(unknown + ", because other nodes have already deleted its record: read the entries again")
	}
	return a.replica.pending == 0, nil
}

// catchUp applies all records that existed when it was called.
func (a *appender) catchUp(ctx context.Context) error {
	r := a.replica
	for {
		number := a.started.Add(1)
		short, cancel := context.WithTimeout(ctx, logTimeout)
		first, records, more, err := a.log.Read(short, r.position+1)
		cancel()
		if errors.Is(err, ErrLost) && r.position > 0 {
			r.reset(0, errWentBack)
			continue
		}
		if err != nil {
			return failure(ctx, "logmeta: cannot read from the database", err)
		}
		r.reached()
		if len(records) > 0 && first > r.position+1 {
			r.reset(first-1, metadata.ErrCompacted) // this node was so slow that others have deleted what it needs
		}
		for _, data := range records {
			record := new(statev1.LogRecord)
			if err := proto.Unmarshal(data, record); err != nil {
				return fmt.Errorf("logmeta: the record at position %d is damaged: %w", r.position+1, err)
			}
			r.apply(record, len(data))
		}
		if !more {
			a.current = number
			return nil
		}
	}
}

// failure returns the error of a call to the database. what says what happened.
func failure(ctx context.Context, what string, err error) error {
	if why := ended.Why(ctx); why != nil && !errors.Is(err, why) {
		err = fmt.Errorf("%w: %w", why, err)
	}
	return fmt.Errorf("%s: %w", what, err)
}

// close ends the watches and all calls, and then closes the log.
func (a *appender) close() error {
	a.replica.Lock()
	a.replica.contents.Watches.End(metadata.ErrClosed)
	a.replica.Unlock()
	first := a.calls.End()
	a.replica.contents.Watches.Wait()
	if !first {
		return nil
	}
	return a.log.Close()
}
