package actor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/cluster/clustertime"
	"github.com/cajun-go/cajun/internal/ctxowner"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/actor/admission"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/commit/transaction"
	"github.com/cajun-go/cajun/state"
)

// This file has the transactions whose root is a function, and no actor. Such a root has nothing to commit with, so it delegates the
// commit to the node of one of its actors (Scope.storeParts).

// Atomically runs fn, and stores the changes of all its calls together. If fn returns an error,
// nothing is stored. The calls must use the context that fn gets. Methods that declare AT_MOST_ONCE do not take
// part. If all calls only read, fn gets a consistent view of several actors.
//
// Atomically may run fn several times, because other transactions can be in the way. It returns the
// error of fn, or its own error. The outcome of its own error shows whether the changes may be
// stored. Atomically ends with the deadline of ctx, or after the time of WithCallTimeout.
//
// Handlers do not need Atomically, because each turn is a transaction. Atomically refuses their
// contexts.
func (sys *System) Atomically(ctx context.Context, fn func(ctx context.Context) error) error {
	err := sys.transact(ctx, transaction.NoPreview, "", fn)
	if sys.Seam != nil {
		sys.Seam.Transacted(ctx)
	}
	return err
}

// Preview is Atomically for the transaction of a preview. fn finds the changes so far with PreviewParts, and returns an error unless
// they are to be stored. The handlers get the same call IDs in all transactions with this name.
func (sys *System) Preview(ctx context.Context, name string, preview transaction.Preview, fn func(ctx context.Context) error) error {
	return sys.transact(ctx, preview, "shown/"+name, fn)
}

// transact implements Atomically and Preview.
func (sys *System) transact(ctx context.Context, preview transaction.Preview, name string, fn func(context.Context) error) error {
	if IsInside(ctx) {
		return rpc.FailedPrecondition("Atomically was called within a transaction: " +
			"make the calls directly, because a transaction stores them together already").Err()
	}

	if _, bounded := ctx.Deadline(); !bounded {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, sys.CallTimeout)
		defer cancel()
	}

	var entry *admission.Entry
	if preview == transaction.NoPreview {
		var fail *rpc.Failure
		entry, fail = sys.admit(ctx, sys.functions, link.Client{})
		defer entry.Leave()
		if fail != nil {
			return rpc.CallerError(ctx, time.Time{}, fail.Err())
		}
	}

	age := transaction.Age{Began: time.Now().UnixNano(), Random: rand.Uint64()}
	name = cmp.Or(name, fmt.Sprintf("atomically/%d/%x", age.Began, age.Random))
	refusesStorer := false
	for attempt := 0; ; attempt++ {
		id := transaction.ID{Session: sys.Session.ID(), Number: sys.transactions.NextNumber()}
		locksReads := attempt > 0 || preview != transaction.NoPreview
		f := &function{name: name, entry: entry}
		s := newScope(transaction.Info{ID: id, Age: age, LockReads: locksReads, Preview: preview}, sys.node, f, nil)
		f.scope = s
		s.place = transaction.RootPlace(1)
		s.storer.isAllowed = !s.IsPreview() && mayHaveStorer(attempt, refusesStorer)

		retry, err := f.run(ctx, fn)
		if retry == nil {
			return err
		}
		if retry.Reason == rpc.NoPreview {
			return rpc.FailedPrecondition("%s", retry.Message).WithCause(ErrNoPreview).WithOutcome(guarantee.NotCommitted).Err()
		}

		age = s.nextAge()
		refusesStorer = refusesStorer || s.refusesStorer()
		if pause := retry.Pause(); pause > 0 {
			sleep.For(ctx, pause)
		}
		hasTime := ctx.Err() == nil
		if hasTime && attempt > 0 { // the first retry has no backoff
			hasTime = turnBackoff.Wait(ctx, attempt)
		}
		if !hasTime {
			late := rpc.Interrupted(rpc.CauseOf(ctx), guarantee.NotCommitted,
				"while other transactions were in the way: "+retry.Message)
			return rpc.CallerError(ctx, time.Time{}, late.Err())
		}
	}
}

// function is one attempt of a function of Atomically, and its context. It implements scopeOwner.
type function struct {
	context.Context
	stop  context.CancelCauseFunc
	scope *Scope
	// name is the ID from which those of the calls derive.
	name  string
	began time.Time
	entry *admission.Entry // nil if the transaction is a preview
	// statements has those of the calls. retryBecause is the reason why the function must run again, or nil. scope.mu guards both.
	statements   []state.Statement
	retryBecause *rpc.Failure
	// decision is what the locked actors are told in the end.
	decision transaction.Decision
}

// run makes one attempt. It returns the reason for another attempt, or the error of Atomically. A panic of fn goes on, unless
// the attempt has to be repeated.
func (f *function) run(ctx context.Context, fn func(context.Context) error) (retry *rpc.Failure, err error) {
	s := f.scope
	f.Context, f.stop = context.WithCancelCause(ctx)
	defer f.stop(rpc.ErrTurnEnded)
	f.began = time.Now()

	s.node.transactions.Open(s.ID, s)
	defer func() { s.node.Decide(s.ID, f.decision) }()

	returned := false
	defer func() {
		if returned {
			return
		}
		checking, cancel := context.WithTimeout(context.WithoutCancel(ctx), storeTimeout)
		defer cancel()
		retry, _ = f.store(checking, errPanicked)
		if retry != nil {
			_ = recover() // fn may have seen only a part of another transaction
		}
	}()

	func() {
		began := f.entry.BeginHandler()
		defer f.entry.EndHandler(began)
		ctxowner.Run(f, ctxowner.Transaction, func() { err = fn(f) })
	}()
	returned = true
	return f.end(ctx, err)
}

// end is store for each error of the function. The result has the outcome of this transaction where it could mislead otherwise.
func (f *function) end(ctx context.Context, err error) (retry *rpc.Failure, _ error) {
	if rpc.Keeps(err) {
		retry, failed := f.store(ctx, nil)
		if retry != nil || failed != nil {
			return retry, failed
		}
		return nil, rpc.Concluded(err, guarantee.Kept)
	}

	if err != nil && rpc.OutcomeOf(err) == guarantee.Kept { // the function passes on the error of a call, whose changes are rolled back now
		err = rpc.Concluded(err, guarantee.Answered)
	}
	return f.store(ctx, err)
}

// errPanicked takes the place of the error of a function that has panicked.
var errPanicked = errors.New("the function of Atomically has panicked")

// store stores the changes after the function has returned err, or only checks what it has read. It returns the reason for
// another attempt, or the error of Atomically. All actors stay locked meanwhile, because waiting writers would outdate the reads.
func (f *function) store(ctx context.Context, err error) (retry *rpc.Failure, _ error) {
	s := f.scope
	parts := slices.Clone(s.close(err != nil)) // storeParts changes their order
	if err != nil && s.hasStorer() {
		return s.retryWithoutStorer("its error may depend on changes that are not stored"), nil
	}
	if err != nil && s.IsPreview() {
		return f.checkPreview(ctx, parts, err)
	}

	statements, refusal := f.takeStatements(err, parts)
	if refusal != nil {
		return nil, refusal.Err()
	}
	if retry := f.retried(); retry != nil {
		return retry, err
	}
	if !mustStore(parts) && len(statements) == 0 {
		return nil, err
	}
	if time.Since(f.began) > guarantee.MaxCallTime {
		return retryTransaction("%v", errTooOld), nil // see rootTransaction.isTooOld
	}

	// The error of the function may depend on the state that its calls have read, so this state is checked, too.
	fail := s.storeParts(ctx, guarantee.ExactlyOnce, parts, statements...)
	switch {
	case fail == nil:
		f.decision = decisionOf(parts)
	case fail.Reason == rpc.Conflict && fail.Outcome != guarantee.MaybeExecuted:
		return fail, nil
	default:
		f.decision.Unknown = fail.Outcome == guarantee.MaybeExecuted
		return nil, rpc.CallerError(ctx, time.Time{}, fail.Err())
	}
	return nil, err
}

// takeStatements returns the statements that the function has to store with these parts.
func (f *function) takeStatements(err error, parts []transaction.Part) ([]state.Statement, *rpc.Failure) {
	f.scope.mu.Lock()
	defer f.scope.mu.Unlock()
	var refused *rpc.Failure
	switch {
	case err != nil || len(f.statements) == 0:
		return nil, nil
	case len(parts) == 0:
		refused = rpc.FailedPrecondition("the statements were not run, because the transaction has no actor that stores them: call one in it")
	default:
		return f.statements, nil
	}
	return nil, refused.WithOutcome(guarantee.NotCommitted)
}

// Value implements context.Context.
func (f *function) Value(key any) any {
	switch key.(type) {
	case insideKey:
		return f.scope
	case ctxowner.Key:
		return f
	case clustertime.Key:
		return f.scope.node.Time
	}
	return f.Context.Value(key)
}

// retry implements scopeOwner.
func (f *function) retry(why *rpc.Failure) {
	f.scope.mu.Lock()
	defer f.scope.mu.Unlock()
	if !f.scope.closed && f.retryBecause == nil {
		f.retryBecause = why
		f.stop(retryCause{why})
	}
}

// retried implements scopeOwner.
func (f *function) retried() *rpc.Failure {
	f.scope.mu.Lock()
	defer f.scope.mu.Unlock()
	return f.retryBecause
}

// callID implements scopeOwner.
func (f *function) callID() string { return f.name }

// changeStatements implements scopeOwner. It runs without scope.mu, because it only passes the address on: its one caller is Scope.accept,
// whose function takes that lock before it uses the statements.
func (f *function) changeStatements(change func(*[]state.Statement) *rpc.Failure) *rpc.Failure {
	return change(&f.statements)
}

// limitsWith implements scopeOwner.
func (f *function) limitsWith(s *Scope, _ state.Actor) (state.Limits, *rpc.Failure) {
	return s.node.transactionLimits(), nil
}

// isActor and mustNotSee implement scopeOwner. A function is no actor and no message.
func (*function) isActor(state.Actor) bool     { return false }
func (*function) mustNotSee(*rpc.Failure) bool { return false }

// storeRequest is a delegated commit: a transaction that an actor stores for a function of Atomically, or as the storer.
type storeRequest struct {
	transaction.Info
	parts      []transaction.Part
	statements []state.Statement
	// isNew is true if the actor has found no reply to the request, so that no earlier attempt of it can be stored. A
	// repeat that has found one waits for a commit whose failure says nothing about that reply.
	isNew bool
}

// storeRequestOf decodes the request of storeParts. It returns nil if the request is malformed.
func storeRequestOf(req proto.Message) *storeRequest {
	m, _ := req.(*statev1.Message)
	call, payload, err := transaction.DecodeCall(m.GetPayload())
	if err != nil {
		return nil
	}
	reply, _, err := transaction.DecodeReply(payload)
	if err != nil || len(reply.Parts) == 0 {
		return nil
	}
	return &storeRequest{Info: call.Info, parts: reply.Parts, statements: reply.Statements}
}

// storeTransaction stages a storeRequest as a turn of this actor. The changes that the actor has prepared are stored with the reply,
// which retries get.
func (c *call) storeTransaction() rpc.Result {
	a := c.activation
	c.stores.isNew = true
	if c.checksPreview() {
		return c.checkForPreview()
	}

	own := c.stores.parts[0]
	parts := c.stores.parts[1:]
	if fail := a.follow("", own.ID); fail != nil {
		return rpc.Failed(fail)
	}
	d := a.durable
	var earlierErr error
	if !own.IsAtStorer() { // then the part is based on a stored version
		if !d.hasStill(transaction.Version{Number: own.Commit.Version}) {
			return rpc.Failed(retryTransaction("%s was changed after the transaction had read it", a.self.Kind()))
		}
		earlierErr = d.flush()
	}
	if earlierErr != nil || d == nil {
		return rpc.Failed(rpc.Unavailable("an earlier turn of the actor could not be stored"))
	}

	if a.lock != nil { // also without a change, because the staging ends the lock
		parts = append(parts, transaction.Part{ID: own.ID, Local: newCalledActor(d)})
	}
	turn := &journal.Write{Cause: journal.ByRequest, Statements: c.stores.statements}
	if c.isDeduplicated {
		c.addReply(turn, rpc.Result{})
	}

	s := newScope(c.stores.Info, a.shard.node, c.turn(), nil)
	s.root = &rootTransaction{Info: c.stores.Info, began: time.Now(), complete: true}
	turn.Others = d.commitsWith(s, parts)
	if unstorable := d.checkSize(turn); unstorable != nil {
		return rpc.Failed(unstorable)
	}
	return d.submitFor(turn, rpc.Result{}, s, parts)
}
