package actor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/cluster/clustertime"
	"github.com/cajun-go/cajun/internal/commit/transaction"
	"github.com/cajun-go/cajun/internal/sleep"
)

// Atomically runs fn, and stores the changes of all its calls together. If fn returns an error,
// nothing is stored. The calls must use the context that fn gets. Calls at AT_MOST_ONCE do not take
// part. If all calls only read, fn gets a consistent view of several actors.
//
// Atomically may run fn several times, because other transactions can be in the way. It returns the
// error of fn, or its own error. The outcome of its own error shows whether the changes may be
// stored. Atomically ends with the deadline of ctx, or after the time of WithCallTimeout.
//
// Handlers do not need Atomically, because each turn is a transaction. Atomically refuses their
// contexts.
func (sys *System) Atomically(ctx context.Context, fn func(ctx context.Context) error) error {
	return sys.transact(ctx, transaction.NotShown, "", fn)
}

// Show is Atomically for a transaction that is shown. fn finds the changes so far with ShownParts, and returns an error unless
// they are to be stored. The handlers get the same call IDs in all transactions with this name.
func (sys *System) Show(ctx context.Context, name string, showing transaction.Showing, fn func(ctx context.Context) error) error {
	return sys.transact(ctx, showing, "shown/"+name, fn)
}

// transact implements Atomically and Show.
func (sys *System) transact(ctx context.Context, showing transaction.Showing, name string, fn func(context.Context) error) error {
	if IsInside(ctx) {
		return rpc.FailedPrecondition("Atomically was called within a transaction: " +
			"make the calls directly, because a transaction stores them together already").Err()
	}
	if _, bounded := ctx.Deadline(); !bounded {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, sys.CallTimeout)
		defer cancel()
	}
	age := transaction.Age{Began: time.Now().UnixNano(), Random: rand.Uint64()}
	name = cmp.Or(name, fmt.Sprintf("atomically/%d/%x", age.Began, age.Random))
	for attempt, storesItself := 0, false; ; attempt++ {
		id := transaction.ID{Session: sys.id, Number: sys.transactions.NextNumber()}
		locksReads := attempt > 0 || showing != transaction.NotShown
		s := newScope(transaction.Info{ID: id, Age: age, LockReads: locksReads, Showing: showing}, sys.node, nil, nil)
		s.name, s.place = name, transaction.RootPlace(1)
		s.mayBeKept = !s.IsShown() && mayLeave(attempt, storesItself)
		retry, err := sys.atomically(ctx, s, fn)
		if retry == nil {
			return err
		}
		if isNotShown(retry) {
			return rpc.FailedPrecondition("%s", retry.Message).WithCause(ErrNotShown).WithOutcome(guarantee.NotCommitted).Err()
		}
		storesItself = storesItself || s.mustStoreItself()
		if ctx.Err() != nil || attempt > 0 && !sleep.For(ctx, turnBackoff.Pause(attempt, rand.Float64())) {
			late := rpc.Interrupted(rpc.CauseOf(ctx), guarantee.NotCommitted,
				"while other transactions were in the way: "+retry.Message)
			return rpc.CallerError(ctx, time.Time{}, late.Err())
		}
	}
}

// atomically makes one attempt. It returns the reason for another attempt, or the error of
// Atomically. A panic of fn goes on, unless the attempt has to be repeated.
func (sys *System) atomically(ctx context.Context, s *Scope, fn func(context.Context) error) (retry *rpc.Failure, err error) {
	inner, stop := context.WithCancelCause(ctx)
	defer stop(rpc.ErrTurnEnded)
	run := functionRun{scope: s, began: time.Now()}
	s.stop = stop
	sys.transactions.Open(s.ID, s)
	defer func() { sys.Decide(s.ID, run.decision) }()
	returned := false
	defer func() {
		if returned {
			return
		}
		checking, cancel := context.WithTimeout(context.WithoutCancel(ctx), storeTimeout)
		defer cancel()
		if retry, _ = run.store(checking, errPanicked); retry != nil {
			_ = recover() // fn may have seen only a part of another transaction
		}
	}()
	err = fn(&functionContext{inner, s})
	returned = true
	return run.store(ctx, err)
}

// functionContext is the context of a function of Atomically.
type functionContext struct {
	context.Context
	scope *Scope
}

// Value implements context.Context.
func (c *functionContext) Value(key any) any {
	switch key.(type) {
	case insideKey:
		return c.scope
	case clustertime.Key:
		return c.scope.node.Time
	}
	return c.Context.Value(key)
}

// errPanicked takes the place of the error of a function that has panicked.
var errPanicked = errors.New("the function of Atomically has panicked")

// functionRun is one run of a function of Atomically.
type functionRun struct {
	scope *Scope
	began time.Time
	// decision is what the locked actors are told in the end.
	decision transaction.Decision
}

// store stores the changes after the function has returned err, or only checks what it has read. It returns the reason for
// another attempt, or the error of Atomically. All actors stay locked meanwhile, because waiting writers would outdate the reads.
func (run *functionRun) store(ctx context.Context, err error) (retry *rpc.Failure, _ error) {
	s := run.scope
	parts := s.close(err != nil)
	if err != nil && s.isLeft() {
		return s.storeItself("its error may depend on changes that are not stored"), nil
	}
	if err != nil && s.IsShown() {
		return s.aborted(), err // even a check of the versions would store a reply, so the reads are locked instead
	}
	statements, refusal := s.takeStatements(err, parts)
	if refusal != nil {
		return nil, refusal.Err()
	}
	if retry := s.aborted(); retry != nil || !mustStore(parts) && len(statements) == 0 {
		return retry, err
	}
	if time.Since(run.began) > guarantee.MaxCallTime {
		return retryTransaction("%v", errTooOld), nil // see rootTransaction.isTooOld
	}
	// The error of the function may depend on the state that its calls have read, so this state is checked, too.
	switch fail := s.storeParts(ctx, guarantee.ExactlyOnce, parts, statements...); {
	case fail == nil:
		run.decision = decisionOf(parts)
	case fail.Code == connect.CodeAborted && fail.Outcome != guarantee.MaybeExecuted:
		return fail, nil
	default:
		run.decision.Unknown = fail.Outcome == guarantee.MaybeExecuted
		return nil, rpc.CallerError(ctx, time.Time{}, fail.Err())
	}
	return nil, err
}
