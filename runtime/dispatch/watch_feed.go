package dispatch

import (
	"cmp"
	"context"
	"errors"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/transaction"
)

// This file has the loop of a watch. Only the reader's node knows the watch, so a failover has nothing to restore.
//
//  1. feed.evaluate makes the call as a transaction that only reads. Each actor answers with a stamp.
//  2. Dispatcher.checkStamps asks whether all stamps are still valid. Then the evaluation has seen one moment (watch_stamps.go).
//  3. feed.publish passes the result to the readers (watch_reader.go).
//  4. stampWait waits until a stamp ends (watch_wait.go). feed.enter then decides when the next evaluation begins (watch_pace.go).

const (
	// lockAfter is the number of evaluations in a row that writers may spoil. The next one locks its actors.
	lockAfter = 2
	// An evaluation with locks ends after firstLock. Then the next one has twice the time, up to maxLock.
	firstLock, maxLock = 100 * time.Millisecond, time.Second
)

var (
	// evaluationBackoff is the backoff after failures of nodes.
	evaluationBackoff = sleep.Backoff{First: 20 * time.Millisecond, Longest: time.Second, Jitter: sleep.BelowStep}
	// pollBackoff is the time until the next evaluation if a result depends on something without a stamp. It rises only after errors.
	pollBackoff = sleep.Backoff{First: 2 * time.Second, Longest: 30 * time.Second}
)

// feed runs a call for its readers: when a reader comes, and when an actor that it has read may have changed.
type feed struct {
	*Dispatcher
	id    feedID
	read  Read
	pacer *pacer
	stop  context.CancelFunc
	// wanted rings when a reader comes, or needs a page that was dropped.
	wanted sleep.Bell
	// mayHaveRoom is false if the feed has no room in largePages. Only its goroutine uses it.
	mayHaveRoom bool
	// result is never nil. Readers load it without the mutex, which publish holds while it wakes them.
	result atomic.Pointer[feedResult]

	mu sync.Mutex
	// readers has the number of the first evaluation for each reader.
	readers map[*Reader]uint64
	// begun counts the evaluations.
	begun uint64
	// hasNewReader is true if a watch has begun since the last evaluation.
	hasNewReader bool
}

// feedResult is immutable.
type feedResult struct {
	// ended is the number of the last evaluation with a result, which is latest.
	ended  uint64
	latest *Update
	// isPersonal is true if a header was asked for, in this evaluation or a later one.
	isPersonal bool
}

// startFeed starts a feed with the reader's ID. The caller holds the mutex of watches.
func (r *Reader) startFeed() *feed {
	d := deref(r.read.Pid.from)
	invariant.Held(&d.watches.mu)

	f := &feed{Dispatcher: d, id: r.id, read: r.read, pacer: d.watches.pacerOf(r.read.Pid), wanted: sleep.NewBell(),
		readers: make(map[*Reader]uint64)}
	f.result.Store(new(feedResult))
	f.read.Request = nil // the caller may change it, so each evaluation decodes f.id.request

	var options callOptions
	if r.id.headers != "" {
		options.headers = r.headers
	}
	var ctx context.Context
	ctx, f.stop = context.WithCancel(options.in(r.values))

	d.Tasks.Go(func() {
		defer context.AfterFunc(d.Context, f.stop)()
		if f.wanted.Wait(ctx) {
			f.run(ctx)
		}
		f.mu.Lock()
		defer f.mu.Unlock()
		for r := range f.readers { // the node is closed
			r.bell.Ring()
		}
	})
	return f
}

// add adds a reader, and returns the number of the first evaluation whose result it may take.
func (f *feed) add(r *Reader, isNew bool) (first uint64) {
	f.pacer.readers.Add(1)
	f.mu.Lock()
	defer f.mu.Unlock()
	f.readers[r] = f.begun + 1
	f.hasNewReader = f.hasNewReader || isNew
	f.wanted.Ring()
	return f.begun + 1
}

// remove removes a reader, and returns the number of the others.
func (f *feed) remove(r *Reader) (left int) {
	f.pacer.readers.Add(-1)
	f.mu.Lock()
	defer f.mu.Unlock()
	delete(f.readers, r)
	return len(f.readers)
}

// resultSince returns the latest result, or nil if its evaluation has begun before the one with the number first.
func (f *feed) resultSince(first uint64) (u *Update, isPersonal bool) {
	r := f.result.Load()
	if r.ended >= first {
		u = r.latest
	}
	return u, r.isPersonal
}

// beginEvaluation counts an evaluation, which serves all readers that have come before. It reports whether one of their watches has just begun.
func (f *feed) beginEvaluation() (hasNewReader bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.begun++
	select {
	case <-f.wanted:
	default:
	}
	hasNewReader = f.hasNewReader
	f.hasNewReader = false
	return hasNewReader
}

// publish passes the result of the last evaluation to the readers. u is nil if the evaluation does not count.
func (f *feed) publish(u *Update, isPersonal bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	before := f.result.Load()
	now := &feedResult{ended: before.ended, latest: before.latest, isPersonal: isPersonal || (u == nil && before.isPersonal)}
	if u != nil {
		now.ended = f.begun
		hasLatest := now.latest != nil && !now.latest.isDropped
		if !hasLatest || !now.latest.hasSameResult(u) {
			now.latest = u
		}
	}
	f.result.Store(now)

	differs := now.latest != before.latest || now.isPersonal != before.isPersonal
	for r, first := range f.readers {
		if differs || before.ended < first {
			r.bell.Ring()
		}
	}
}

// run is the loop of the feed.
func (f *feed) run(ctx context.Context) {
	wait := f.awaitStamps(nil)
	defer func() { wait.end() }()
	defer f.releasePage()

	var failedPolls, failedWaits int
	for {
		u, seen := f.nextResult(ctx, wait)
		if ctx.Err() != nil {
			return
		}
		size := len(u.Payload)
		isPublished := f.publishIfRoom(u, seen.IsPersonal)
		if !isPublished {
			f.awaitRoom(ctx, size)
			continue
		}

		var poll <-chan time.Time
		failedPolls++
		if u.Err == nil || !seen.IsPolled {
			failedPolls = 0
		}
		if seen.IsPolled {
			step := pollBackoff.Pause(failedPolls)
			poll = time.After(step/2 + rand.N(step/2))
		}

		before := wait
		wait = f.awaitStamps(seen.Stamps)
		before.end() // only now, so that the questions about stamps that are still valid go on
		select {
		case <-wait.over:
		case <-poll:
			f.watches.counts.polls.Add(1)
		case <-f.wanted:
		case <-ctx.Done():
		}

		failedWaits++
		if !wait.hasFailedAtOnce() {
			failedWaits = 0
		} else if failedWaits > 1 { // a node answers calls, but no questions
			evaluationBackoff.Wait(ctx, failedWaits)
		}
	}
}

// nextResult makes evaluations until one counts, or ctx ends. Like a call, it reports failures only after the timeout. wait is the one for the
// stamps of the last result.
func (f *feed) nextResult(ctx context.Context, wait *stampWait) (*Update, transaction.Seen) {
	timeout := cmp.Or(f.read.Method.Options.Timeout, f.CallTimeout)
	eval := actor.Evaluation{Age: transaction.Age{Began: time.Now().UnixNano(), Random: rand.Uint64()}}
	failing := time.Duration(0)
	lockLimit := firstLock
	var spoiled, failures int
	for {
		wantsLocks := false
		if spoiled >= lockAfter {
			wantsLocks = f.answerNow(ctx, wait.sessions())
		}
		slot, ok := f.enter(ctx, wantsLocks)
		if !ok {
			return nil, transaction.Seen{}
		}

		began := time.Now()
		limit := timeout - failing
		eval.Locks = slot.locks
		if eval.Locks {
			limit = min(limit, lockLimit)
		}
		eval.Watch = wait.reuse()
		u, r := f.evaluateWithin(ctx, limit, eval)
		slot.leave(r)

		switch {
		case r.Fail == nil:
			return u, r.Seen
		case r.Fail.Reason == rpc.Conflict:
			spoiled++
			sleep.For(ctx, r.Fail.Pause())
		case eval.Locks && time.Since(began) >= lockLimit && lockLimit < maxLock:
			lockLimit = min(2*lockLimit, maxLock)
		default:
			spoiled = 0
			failures++
			evaluationBackoff.Wait(ctx, failures)
		}

		failing += time.Since(began)
		if failing >= timeout {
			late := rpc.Unavailable("%s has had no result for %v, and the watch goes on", f.read.Method.Path(), timeout)
			u = newUpdate(nil, late.WithCause(errors.New(r.Fail.Message)).Err(), 0)
			failing = 0
			f.releasePage()
		}
		f.publish(u, r.IsPersonal || f.id.headers != "") // an evaluation that has failed may not have come to its question
	}
}

// evaluateWithin makes an evaluation. If that may have failed because of an outdated reply that it has reused, another one follows at once. It
// replaces such replies before the evaluations of other feeds find them. The update is nil if no evaluation counts.
func (f *feed) evaluateWithin(ctx context.Context, limit time.Duration, eval actor.Evaluation) (*Update, actor.WatchResult) {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()

	hasNewReader := f.beginEvaluation()
	if hasNewReader {
		eval.Watch = transaction.Watch{} // a reply may depend on the time, and a first result has to be as fresh as a call
	}
	u, r := f.evaluate(ctx, eval)
	if eval.Reuses && r.Fail != nil && errors.Is(r.Fail.Cause, errStampEnded) {
		eval.Watch = transaction.Watch{}
		u, r = f.evaluate(ctx, eval)
	}
	return u, r
}

func (f *feed) evaluate(ctx context.Context, eval actor.Evaluation) (*Update, actor.WatchResult) {
	var reply proto.Message
	var err error
	eval.IsLog = f.read.Next != 0
	eval.Call = func(ctx context.Context) { reply, err = f.invoke(ctx) }
	eval.Check = func(ctx context.Context, seen transaction.Seen) *rpc.Failure {
		if len(seen.Stamps) == 1 && (err == nil || rpc.OutcomeOf(err) == guarantee.Answered) {
			return nil // the evaluation has read one actor, in one turn
		}
		return f.checkStamps(ctx, seen.Stamps)
	}

	r := f.Actors.Evaluate(ctx, eval)
	f.watches.counts.add(eval, r)
	if r.Fail != nil {
		return nil, r
	}

	r.IsPolled = r.IsPolled || len(r.Stamps) == 0 // an outbound interceptor has answered
	u := newUpdate(reply, err, f.read.Next)
	u.lives = livesIn(r.Seen)
	return u, r
}

// invoke makes the watched call.
func (f *feed) invoke(ctx context.Context) (proto.Message, error) {
	req := f.read.Method.Request().New().Interface()
	if err := proto.Unmarshal([]byte(f.id.request), req); err != nil {
		return nil, rpc.Unreadable(err).Err()
	}
	return f.read.Pid.Invoke(ctx, f.read.Method, req)
}
