package bulkapi

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/budget"
	"github.com/cajun-go/cajun/internal/input"
	"github.com/cajun-go/cajun/internal/schema"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/dispatch"
	"github.com/cajun-go/cajun/state"
)

// This file brings steps and calls to the owners of their actors.

const (
	// writtenAtOnce is the number of actors that all requests write at the same time. They share store transactions.
	writtenAtOnce = 256
	// A request begins no work after workTime. It stops waiting for steps after answerTime, and for calls after callTime, which ends their
	// handlers. That is above the usual timeout of a call, and below that of the importer.
	workTime, answerTime, callTime = 2 * time.Second, 8 * time.Second, 45 * time.Second
	// partsTime replaces answerTime for a step that ends staged ones. Its actor may check all their rows, and does not store a refusal. So no
	// repeat would get an answer that the first request has not waited for.
	partsTime = time.Hour
	// While the callers of this node wait, a request writes burst actors at a time, and then rests for as long, but at least for shortRest.
	burst, shortRest = 16, 10 * time.Millisecond
)

// each calls work for the numbers up to n at the same time, until the time of the request is over. It always begins the first one.
func (s *Service) each(ctx context.Context, n int, timeout time.Duration, work func(ctx context.Context, i int, isLate func() bool)) {
	began := time.Now()
	isLate := func() bool { return time.Since(began) > workTime }
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	var running sync.WaitGroup
	defer running.Wait()
	for i := range n {
		if i > 0 && i%burst == 0 && s.callersWait() {
			since := time.Now()
			running.Wait()
			sleep.For(ctx, max(min(time.Since(since), workTime-time.Since(began)), shortRest))
		}
		if i > 0 && isLate() {
			return
		}
		select {
		case s.slots <- struct{}{}:
		case <-ctx.Done():
			return
		}
		running.Go(func() {
			defer func() { <-s.slots }()
			work(ctx, i, isLate)
		})
	}
}

// callersWait reports whether calls wait for room on this node. Steps pass no admission, so only this makes them give way.
func (s *Service) callersWait() bool { return len(s.node.Actors.Lanes()) > 0 }

// failureOf describes the error of a step or call. The answer of an actor is final, because its key keeps it.
func failureOf(err error, isAnswer bool) *adminv1.BulkFailure {
	code := connect.CodeOf(err)
	text := err.Error()
	limit := cajunv1.Limit_LIMIT_UNSPECIFIED
	if e := new(connect.Error); errors.As(err, &e) {
		text, limit = e.Message(), rpc.ExceededIn(e.Details()).GetLimit()
	}
	isTransient := slices.Contains([]connect.Code{connect.CodeUnavailable, connect.CodeDeadlineExceeded, connect.CodeCanceled, connect.CodeAborted}, code)
	switch limit {
	case cajunv1.Limit_LIMIT_OVERLOAD, cajunv1.Limit_LIMIT_MEMORY, cajunv1.Limit_LIMIT_MAILBOX, cajunv1.Limit_LIMIT_MESSAGES:
		isTransient = true
	case cajunv1.Limit_LIMIT_UNSPECIFIED: // a full store, for example, also fails the repeat of a call that is stored already
		isTransient = isTransient || code == connect.CodeResourceExhausted
	}
	return &adminv1.BulkFailure{Code: uint32(code), Message: rpc.CleanText(text), IsTransient: isTransient && !isAnswer}
}

// Import implements the API. The principal of ctx is in the histories.
func (s *Service) Import(ctx context.Context, r *adminv1.ImportRequest) (*adminv1.ImportResponse, error) {
	actors := r.GetActors()
	if err := s.checkWrites(ctx); err != nil {
		return nil, err
	}
	all, err := s.kindsOf(ctx, actors)
	if err != nil {
		return nil, err
	}
	reply := new(adminv1.ImportResponse)
	seen := make(map[state.Actor]bool, len(actors))
	for _, a := range actors {
		id := state.Actor{Shard: state.Shard{Kind: all[a.GetKind()].Identity}, Key: a.GetKey()}
		if seen[id] || len(a.GetSteps()) == 0 {
			return nil, invalid("an actor of %s appears twice in the request, or has no steps", a.GetKind())
		}
		seen[id], reply.Actors = true, append(reply.Actors, new(adminv1.ImportedActor))
	}
	if err := s.checkHidden(ctx, all, actors); err != nil {
		return nil, err
	}
	s.each(ctx, len(actors), timeFor(actors), func(ctx context.Context, i int, isLate func() bool) {
		a := actors[i]
		out := reply.Actors[i]
		for j := range a.GetSteps() {
			result, now, err := s.step(ctx, all[a.GetKind()], a, j)
			if err != nil {
				out.Failure = failureOf(err, false)
				return
			}
			out.Answered = uint32(j + 1)
			out.Result = result
			out.AfterRepeat = now
			if result.GetOutcome() != statev1.ImportResult_OUTCOME_DONE || isLate() {
				return
			}
		}
	})
	return reply, nil
}

// timeFor returns how long a request waits for the steps of some actors.
func timeFor(actors []*adminv1.ActorSteps) time.Duration {
	if len(actors) == 1 {
		if step := actors[0].GetSteps()[0]; step.GetStaged() > 0 && step.GetAction() != statev1.ImportStep_ACTION_STAGE {
			return partsTime
		}
	}
	return answerTime
}

// step makes the i-th step of an actor. If an earlier request has made it, now is what the actor has.
func (s *Service) step(ctx context.Context, k *kind, a *adminv1.ActorSteps, i int) (_ *statev1.ImportResult, now *adminv1.StoredActor, _ error) {
	if fail := checkKey(k.KindInfo, a.GetKey()); fail != nil {
		return nil, nil, fail.Err()
	}
	result := new(statev1.ImportResult)
	keyed := ctx
	isRepeat := false
	if i == len(a.GetSteps())-1 && a.GetCallKey() != "" {
		keyed = dispatch.NoteReplay(dispatch.WithIdempotencyKey(ctx, a.GetCallKey()), &isRepeat)
	}
	if err := s.ask(keyed, k.Identity, a.GetKey(), link.TaskImport, a.GetSteps()[i], result); err != nil || !isRepeat {
		return result, nil, err
	}
	id := idOf(k.KindInfo, a.GetKey())
	stored, err := s.peek(ctx, id)
	if err == nil {
		now, err = s.describe(ctx, id, stored)
	}
	if err != nil {
		return nil, nil, unread(err)
	}
	return result, now, nil
}

// ask brings a request to the owner of an actor, and decodes its answer.
func (s *Service) ask(ctx context.Context, kind, key string, task link.TaskKind, request, answer proto.Message) error {
	encoded, err := proto.Marshal(request)
	if err != nil {
		return invalid("the request cannot be encoded: %v", err)
	}
	encoded, err = dispatch.Ask(ctx, s.node, kind, key, task, encoded)
	if err != nil {
		return err
	}
	if len(encoded) == 0 && task == link.TaskImport {
		return invalid("the idempotency key of the step belongs to another call")
	}
	if err := proto.Unmarshal(encoded, answer); err != nil {
		return rpc.UnreadableReply(err).Err()
	}
	return nil
}

// CallEach implements the API.
func (s *Service) CallEach(ctx context.Context, r *adminv1.CallEachRequest) (*adminv1.CallEachResponse, error) {
	if err := s.checkWrites(ctx); err != nil {
		return nil, err
	}
	m, err := s.method(ctx, r.GetKind(), r.GetMethod())
	if err != nil {
		return nil, err
	}
	reply := new(adminv1.CallEachResponse)
	var keys []string
	byKey := make(map[string][]int)
	for i, c := range r.GetCalls() {
		if c.GetCallKey() == "" {
			return nil, invalid("a call has no idempotency key")
		}
		if byKey[c.GetKey()] == nil {
			keys = append(keys, c.GetKey())
		}
		byKey[c.GetKey()] = append(byKey[c.GetKey()], i)
		reply.Results = append(reply.Results, &adminv1.KeyedCallResult{Failure: &adminv1.BulkFailure{Code: uint32(connect.CodeUnavailable),
			Message: "the call was not made, because earlier ones were slow or have failed: repeat it", IsTransient: true}})
	}
	s.each(ctx, len(keys), callTime, func(ctx context.Context, i int, isLate func() bool) {
		for _, at := range byKey[keys[i]] {
			reply.Results[at] = s.call(ctx, m, r.GetCalls()[at])
			if !reply.Results[at].GetIsKept() || isLate() {
				return
			}
		}
	})
	return reply, nil
}

// method returns a method whose calls take effect exactly once with an idempotency key.
func (s *Service) method(ctx context.Context, kindName, name string) (*schema.Method, error) {
	k, err := s.kind(ctx, kindName)
	if err != nil {
		return nil, err
	}
	m, exists := k.schema.Method(name)
	switch {
	case !exists:
		return nil, rpc.Refuse(connect.CodeNotFound, "the kind %s has no method %.300s", kindName, name).Err()
	case m.NoSideEffects():
		return nil, invalid("%s has no side effects, so its calls would store nothing", name)
	case m.Streams() || m.Descriptor().IsStreamingClient():
		return nil, invalid("%s has a stream, so nothing can make its calls exactly once", name)
	}
	return m, nil
}

func (s *Service) call(ctx context.Context, m *schema.Method, c *adminv1.KeyedCall) *adminv1.KeyedCallResult {
	request := m.NewRequest(true)
	charge := input.NewCharge(ctx)
	defer charge.Release()
	err := input.UnmarshalBinary(charge, nil, c.GetRequest(), m.Descriptor().Input(), request)
	if errors.Is(err, budget.ErrFull) {
		return &adminv1.KeyedCallResult{Failure: &adminv1.BulkFailure{Code: uint32(connect.CodeResourceExhausted),
			Message: input.Refusal(err).Message(), IsTransient: true}}
	}
	if err != nil {
		return &adminv1.KeyedCallResult{Failure: failureOf(invalid("the request cannot be read: %v", err), false)}
	}
	isAnswer := false
	ctx = dispatch.NoteAnswer(dispatch.WithIdempotencyKey(ctx, rpc.ImportedCall+c.GetCallKey()), &isAnswer)
	reply, err := m.Call(ctx, s.node, c.GetKey(), request)
	result := &adminv1.KeyedCallResult{IsRepeat: reply.Replayed, IsKept: err == nil || isAnswer}
	if err != nil {
		result.Failure, result.MayHaveRun = failureOf(err, isAnswer), rpc.OutcomeOf(err) == guarantee.MaybeExecuted
	}
	return result
}
