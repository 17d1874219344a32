package transactions

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"math/rand/v2"
	"slices"
	"strconv"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	historiesv1 "github.com/cajun-go/cajun/internal/test/searches/transactions/gen/v1"
	"github.com/cajun-go/cajun/internal/test/searches/transactions/gen/v1/historiesv1cajun"
	engineactor "github.com/cajun-go/cajun/runtime/actor"
)

// maxAttempts is how often a client makes a call with an idempotency key.
const maxAttempts = 3

// perform runs an operation on random nodes, and records it.
func (w *historyCluster) perform(op operation, r *rand.Rand) *entry {
	e := w.recorder.add(op)
	for i := range maxAttempts {
		a := w.attempt(e, w.liveNode(r), i == 0)
		if op.IdempotencyKey == "" || (a.isFinal() && (i > 0 || !op.Repeat)) {
			break
		}
	}
	return e
}

// attempt makes one call. Only the first attempt of an operation can have a short deadline.
func (w *historyCluster) attempt(e *entry, node int, first bool) *attempt {
	ctx, giveUp := context.WithTimeout(context.Background(), longDeadline)
	defer giveUp()
	if first {
		var cancel context.CancelFunc
		ctx, cancel = limit(ctx, e.Root)
		defer cancel()
	}
	if e.IdempotencyKey != "" {
		ctx = cajun.WithIdempotencyKey(ctx, e.IdempotencyKey)
	}
	a := w.recorder.begin(e, node, giveUp)
	w.recorder.end(a, w.execute(ctx, node, e.operation))
	return a
}

func (w *historyCluster) execute(ctx context.Context, node int, op operation) result {
	// All attempts with one idempotency key must have the same request. Inner calls have positive numbers.
	from := w.cluster.Node(node)
	r := &historiesv1.Request{Plan: op.Root.ID, Call: -op.Root.ID, Hint: w.workload.hint(op.Root)}
	client := &actor{workload: w.workload, node: node, self: from}
	var reply *historiesv1.Reply
	var err error
	switch {
	case op.Way == wayStates:
		v, err := w.snapshot(ctx, from, op.Root)
		if err != nil {
			return resultOf(nil, err, false)
		}
		return resultOf([]view{v}, nil, false)
	case op.Root.Key == "":
		return w.atomically(ctx, client, r, op.Way == wayPreview)
	case op.Way == wayLoose:
		reply, err = historiesv1cajun.NewChainPid(from, w.address(op.Root.Key)).RunLoose(ctx, r)
	case op.Way == wayMessage:
		err = historiesv1cajun.NewChainPid(from, w.address(op.Root.Key)).Tell(ctx, r)
	case op.Way == wayTimer:
		timer := cajun.Timer{Name: fmt.Sprint("timer", op.Root.ID), After: 3 * w.Commit}
		err = cajun.Schedule(ctx, historiesv1cajun.NewChainPid(from, w.address(op.Root.Key)).Tell, r, timer)
	default:
		reply, err = client.send(ctx, op.Root, r)
	}
	return resultOf(w.workload.viewsOf(r, reply, err), err, false)
}

// atomically runs a plan as the function of Atomically, or of Preview. A panic of the function counts like its error.
func (w *historyCluster) atomically(ctx context.Context, a *actor, r *historiesv1.Request, isPreview bool) (res result) {
	defer func() {
		if p := recover(); p != nil {
			planned, ok := p.(plannedPanic)
			if !ok {
				panic(p)
			}
			err := connect.NewError(connect.CodeDataLoss, strconv.Itoa(planned.run))
			res = resultOf(a.viewsOf(r, nil, err), err, true)
		}
	}()
	var reply *historiesv1.Reply
	var own error
	run := func(ctx context.Context) error {
		if _, s := engineactor.Inside(ctx); s.SkipsNumbers {
			return errors.New("the models of the rows have no gaps, so the preview goes on without its probe")
		}
		reply, own = a.Run(ctx, r)
		return own
	}
	var err error
	if isPreview {
		_, err = cajun.Preview(ctx, a.self.(*cajun.Node), fmt.Sprint(r.GetPlan()), run)
	} else {
		err = cajun.Atomically(ctx, a.self, run)
	}
	if err != nil {
		reply = nil
	}
	if res = resultOf(a.viewsOf(r, reply, err), err, err == own); isPreview && res.Status == statusOK {
		res.Status = statusAnswered
	} else if isPreview && res.Status == statusUnknown {
		res.Status = statusFailed
	}
	return res
}

// resultOf classifies the end of a call. isOwn says that the error comes from the function of Atomically.
func resultOf(views []view, err error, isOwn bool) result {
	if err == nil {
		return result{Status: statusOK, Views: views}
	}
	outcome := cajun.OutcomeOf(err)
	r := result{Status: statusFailed, Error: fmt.Sprint(outcome, ": ", err), Views: views}
	r.IsAboveLimit = connect.CodeOf(err) == connect.CodeResourceExhausted
	switch {
	case isOwn || outcome == guarantee.Answered:
		r.Status = statusAnswered
	case outcome == guarantee.MaybeExecuted:
		r.Status = statusUnknown
	}
	return r
}

// snapshot makes the reads of a plan with one query.
func (w *historyCluster) snapshot(ctx context.Context, from *cajun.Node, root *step) (view, error) {
	var keys []string
	for _, s := range root.Steps {
		keys = append(keys, w.address(s.Key))
	}
	states, err := collect(historiesv1cajun.ChainsByKey(from).From(slices.Min(keys)).UpTo(slices.Max(keys)).States(ctx))
	v := view{}
	for s := range root.all() {
		if s.Do != doRead {
			v[s.ID] = sight{}
		} else if !isInRows(s.Key) { // A query returns no rows.
			v[s.ID] = sight{List: states[s.Key].GetValues()}
		}
	}
	return v, err
}

// states has the states of actors by their keys.
type states map[string]*historiesv1.State

func (all states) lists() map[string][]int64 {
	lists := map[string][]int64{}
	for key, s := range all {
		lists[key] = s.GetValues()
	}
	return lists
}

// collect returns the states that a query finds.
func collect[P interface{ Key() string }](query iter.Seq2[cajun.Stored[P, *historiesv1.State], error]) (states, error) {
	all := states{}
	for a, err := range query {
		if err != nil {
			return nil, err
		}
		all[withoutHome(a.Pid.Key())] = a.State
	}
	return all, nil
}
