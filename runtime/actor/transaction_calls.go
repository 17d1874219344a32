package actor

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"slices"
	"strconv"

	"connectrpc.com/connect/v2"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/digest"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/transaction"
	"github.com/cajun-go/cajun/state"
)

// This file adds the calls of a handler to its transaction.

// Join adds a call to the transaction of a function of Atomically. It returns nil if the call does not belong to the
// transaction.
func (s *Scope) Join(o *rpc.Call) (*Scope, *rpc.Failure) {
	o.HasWaited = true // the call may first wait for other calls of the function, or for the state store
	if s.IsPreview() {
		if fail := s.joinPreview(o); fail != nil {
			return nil, fail
		}
	}

	switch {
	case s.Watch != nil:
		if fail := joinWatched(o); fail != nil {
			return nil, fail
		}
	case o.Task.Kind != link.TaskCall, isUndeclaredOneWay(o):
		return nil, rpc.FailedPrecondition("%s sends a stored message, which cannot be part of Atomically: send it after "+
			"Atomically has returned, or let a handler send it", o.Method.Path())
	case o.Method.OneWay, o.Method.Streams, !s.owns(o):
		return nil, s.storeSeen()
	}

	o.Nested = true
	return s, nil
}

// storeSeen stores all changes that the handler may have seen, because a call that does not belong to its transaction can
// depend on them.
func (s *Scope) storeSeen() *rpc.Failure {
	seen := s.callers
	s.mu.Lock()
	seesStorer := false
	for _, v := range s.view.Versions().All() {
		seesStorer = seesStorer || (v.IsAtStorer() && !s.owner.isActor(v.Actor))
		if c, ok := v.Local.(*calledActor); ok {
			seen = append(seen[:len(seen):len(seen)], c.durable)
		}
	}
	s.mu.Unlock()

	if seesStorer {
		return s.abort(s.retryWithoutStorer("it has seen changes of another node that may not be stored"))
	}
	for _, d := range seen {
		if err := d.participant.Settle(); err != nil {
			return s.abort(retryTransaction("an actor that it has called could not be stored"))
		}
	}
	return nil
}

// Next returns the description of the transaction for a call that has begun. id is that of a call which is made again, or empty.
func (s *Scope) Next(o *rpc.Call, id string) (*transaction.CallData, *rpc.Failure) {
	payload, err := digest.Encode(o.Request)
	if err != nil {
		return nil, rpc.Refuse(connect.CodeInvalidArgument, "the request of %s cannot be encoded: %v", o.Method.Path(), err)
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed {
		return nil, turnHasEnded()
	}

	s.attempts++
	if id == "" {
		id = s.nextCallID(o, payload)
	}
	c := &transaction.CallData{Info: s.Info, Place: s.place.Below(s.attempts), Relies: s.view.Versions(), CallID: id}

	mayBeStoredElsewhere := s.storer.isChosen || s.schedule.offersStorer
	if !mayBeStoredElsewhere { // otherwise the called actor is locked until the decision, also on this node
		if s.callers != nil {
			c.Local = &s.callers
		}
		c.AllowsStorer = s.storer.isAllowed && !s.schedule.overlaps && !s.view.HasLocal()
	}
	if s.schedule.overlaps {
		c.SetParallel(o.StateActor())
	}
	return c, nil
}

// Again returns the description for another attempt of a call. The earlier attempt may still arrive, so this one has a later place.
// If other calls have begun since, that place is after theirs, so the attempt is parallel.
func (s *Scope) Again(o *rpc.Call) *transaction.CallData {
	s.mu.Lock()
	defer s.mu.Unlock()

	c := *o.Transaction
	s.attempts++
	c.Place = s.place.Below(s.attempts)
	if s.schedule.overlaps {
		c.SetParallel(o.StateActor())
	}
	return &c
}

// nextCallID returns the ID of a call with this request. It is the same in all attempts and in all releases. The caller holds
// s.mu.
func (s *Scope) nextCallID(o *rpc.Call, request []byte) string {
	invariant.Held(&s.mu)

	count := s.counts.add(methodOf{o.ActorID, o.Method.FirstName()})

	text := make([]byte, 0, 256)
	for _, word := range [...]string{s.owner.callID(), o.Path(), o.Method.FirstName()} {
		text = append(strconv.AppendQuote(text, word), ' ')
	}
	text = append(strconv.AppendUint(text, uint64(count), 10), '\n')
	hash := sha256.Sum256(append(text, request...))
	return hex.EncodeToString(hash[:16])
}

// GoesTo prepares an attempt of a call for another node. isRetry is true if an earlier attempt went to any other node. GoesTo returns
// a failure if the transaction has ended, because nobody would tell that node the decision.
func (s *Scope) GoesTo(to *member.Member, o *rpc.Call, isRetry bool) *rpc.Failure {
	if s.IsWatchWithoutLocks() {
		return nil // no actor waits for a decision, and the call relies on no version
	}
	isOpen := s.node.transactions.AddCalled(s.ID, to.Session)
	if !isOpen {
		return retryTransaction("it has ended before the call")
	}

	c := *o.Transaction // an earlier attempt on this node may still use it
	o.Transaction = &c
	c.Delta = nil
	if c.AllowsStorer {
		c.AllowsStorer = s.offerStorer()
	}
	if !c.IsParallel { // parallel calls may arrive in any order, and their lists are short
		c.Delta = s.node.transactions.DeltaFor(&c, to.Session, isRetry)
	}
	return nil
}

// Returned adds the parts and statements that a call has returned to the transaction, and lets the next calls begin. It returns
// the failure of the call.
func (s *Scope) Returned(o *rpc.Call, r rpc.Result) *rpc.Failure {
	defer s.end(o.ActorID)
	fail := s.addResult(o, r)
	return s.stopSharingAfter(fail)
}

// addResult is the part of Returned that changes the transaction.
func (s *Scope) addResult(o *rpc.Call, r rpc.Result) *rpc.Failure {
	changes := cmp.Or(r.Changes, new(transaction.Changes))
	fail := r.Fail
	if s.Watch != nil {
		return s.addSeen(changes.Seen, fail)
	}

	isUnimplemented := fail != nil && fail.Code == connect.CodeUnimplemented && fail.Outcome == guarantee.NotExecuted
	if isUnimplemented && s.IsPreview() {
		fail = noPreview("the node of its actor cannot preview %s: update all nodes", o.Method.Path()) // clients get this text
	}

	switch {
	case fail == nil, fail.Outcome == guarantee.Kept:
		if refused := s.accept(changes.Parts, changes.Statements); refused != nil {
			return undoneCall(o, refused)
		}
		return fail
	case fail.RetryTransaction:
		if s.hasStorer() {
			fail = s.retryWithoutStorer(fail.Message)
		}
		return s.abort(fail)
	case isLostWithoutRetry(o, fail):
		return s.abort(retryTransaction("the call of %s was lost: %s", o.Method.Path(), fail.Message))
	case s.owner.mustNotSee(fail):
		s.abort(retryTransaction("the call of %s had no answer in time", o.Method.Path()))
	}

	if len(changes.Parts) > 0 { // the error may depend on what the call has read
		if refused := s.accept(changes.Parts, nil); refused != nil {
			return undoneCall(o, refused)
		}
	}
	// A stored reply can have this outcome, too.
	if fail.Outcome == guarantee.MaybeExecuted && !fail.IsAnswer() {
		undone := *fail // the transaction does not contain the changes of a call without an answer
		undone.Outcome = guarantee.NotCommitted
		fail = &undone
	}
	return fail
}

// isLostWithoutRetry reports whether a call has failed for a passing reason, such as the crash of a node, and only its level has kept it from
// being retried. Its caller would take that for an answer.
func isLostWithoutRetry(o *rpc.Call, fail *rpc.Failure) bool {
	mayHaveRun := fail.Outcome != guarantee.NotExecuted && !fail.IsAnswer()
	return o.Level <= guarantee.AtMostOnce && mayHaveRun && fail.Retryable && !fail.IsTimeoutOrCancel()
}

// undoneCall returns the failure of a call that has run, and whose changes its transaction has not accepted.
func undoneCall(o *rpc.Call, why *rpc.Failure) *rpc.Failure {
	undone := *why // it may be the reason why the whole turn runs again
	undone.Outcome = guarantee.NotCommitted
	undone.Message = "the call of " + o.Method.Path() + " is undone: " + why.Message
	return &undone
}

// accept adds the parts and the statements of a call to the transaction: all of them, or none.
func (s *Scope) accept(parts []transaction.Part, statements []state.Statement) *rpc.Failure {
	if len(statements) == 0 {
		return s.acceptInto(new([]state.Statement), parts, nil)
	}
	return s.owner.changeStatements(func(own *[]state.Statement) *rpc.Failure { return s.acceptInto(own, parts, statements) })
}

// acceptInto is accept for a handler that has its statements in own.
func (s *Scope) acceptInto(own *[]state.Statement, parts []transaction.Part, statements []state.Statement) *rpc.Failure {
	s.mu.Lock()
	defer s.mu.Unlock()

	if s.closed {
		return rpc.FailedPrecondition("its caller has returned without waiting for it")
	}
	if fail := roomForStatements(*own, statements); fail != nil {
		return fail
	}
	if fail := s.add(parts); fail != nil {
		return fail
	}
	*own = append(*own, statements...)
	return nil
}

// add adds the parts of a call to the transaction. It returns a failure if the state store could not store them
// together. The caller holds s.mu.
func (s *Scope) add(parts []transaction.Part) *rpc.Failure {
	invariant.Held(&s.mu)
	if len(parts) == 0 {
		return nil
	}

	limits, fail := s.owner.limitsWith(s, parts[0].Commit.Actor)
	if fail != nil {
		return fail
	}
	if first, ok := s.view.First(); ok {
		if err := s.node.together(limits, first, parts[0].Commit.Actor); err != nil {
			return notTogether(err)
		}
	}

	if err := s.view.Add(parts, limits); err != nil {
		if many, ok := errors.AsType[*transaction.ActorsError](err); ok {
			return tooManyActors(many, s.node.transactionLimits().Commits)
		}
		return notTogether(err)
	}
	if s.storer.isAllowed && !s.storer.isChosen {
		s.storer.isChosen = slices.ContainsFunc(parts, func(p transaction.Part) bool { return p.IsAtStorer() })
	}
	return nil
}

// notTogether returns the failure of a call whose changes cannot be in one commit with the others of its transaction.
func notTogether(err error) *rpc.Failure {
	if errors.As(err, new(*state.PartitionError)) {
		return rpc.FailedPrecondition("%v", err)
	}
	return rpc.Exceeded(cajunv1.Limit_LIMIT_SIZE, "%v: change less at once, or send messages", err)
}

// tooManyActors returns the failure of a call for whose actors its transaction has no room. most is the limit of the state store. That of
// e is lower by the room that is kept for the first actor.
func tooManyActors(e *transaction.ActorsError, most int) *rpc.Failure {
	return rpc.Exceeded(cajunv1.Limit_LIMIT_SIZE, "%v. The first actor counts, and so do actors that are only read, and values of unique "+
		"fields: call fewer actors, use a query or a watch to read many, or send messages to change many",
		&transaction.ActorsError{Actors: e.Actors + most - e.Limit, Limit: most})
}

// callID implements scopeOwner.
func (t *Turn) callID() string { return t.call.idString() }

// isActor implements scopeOwner.
func (t *Turn) isActor(id state.Actor) bool { return t.call.activation.stateActor() == id }

// limitsWith implements scopeOwner. The handler's own actor may be in the commit, too.
func (t *Turn) limitsWith(s *Scope, called state.Actor) (state.Limits, *rpc.Failure) {
	a := t.call.activation
	limits := s.node.transactionLimits()
	if s.node.journal == nil {
		return limits, rpc.FailedPrecondition("it stores a state, and node %s, which makes the call, has no state store: "+
			"start it with WithState", s.node.Node)
	}

	isInCommit := s.root != nil || (a.durable != nil && a.durable.state != nil)
	if isInCommit {
		if err := s.node.together(limits, a.stateActor(), called); err != nil {
			return limits, notTogether(err)
		}
	}
	if s.root != nil { // the turn of the root needs a commit, too, and may take and release values of unique fields
		limits.Commits -= 1 + 2*a.shard.kind.unique
	}
	return limits, nil
}

// mustNotSee implements scopeOwner. A timeout of another actor does not count as a failed attempt of a message's handler.
func (t *Turn) mustNotSee(fail *rpc.Failure) bool {
	if t.call.rules.hasEarlierEffects { // the handler would take the failure for an answer, although other calls had their effect
		return fail.IsTransient()
	}
	return t.call.rules.retriesFailure && fail.IsTransient() && t.interruption() != nil
}
