package importer

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"connectrpc.com/connect/v2"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// This file repeats the last steps that may succeed after others, because these free a unique value.

// waiter is an actor whose last step is tried again. If isTaken is true, another actor has had its unique value. holder is that
// actor, unless it has given up the value before nameHolders has looked.
type waiter struct {
	at            place
	actor, holder actor
	isTaken       bool
}

// retryAll repeats the steps in all.later, until a pass over all of them writes none. write adds those that fail to all.later.
func (m *Import) retryAll(ctx context.Context, all *outcome, write func(context.Context, []*planned) error) error {
	for before := 0; len(all.later) != before; {
		before = len(all.later)
		all.retried = Result{}
		if err := m.retryPass(ctx, all, write); err != nil {
			return err
		}
		if len(all.later) != before { // some of these problems are over
			all.retried = Result{}
		}
	}
	return nil
}

// retryPass repeats each step once, and again after its holder is written. So a chain of n actors takes about 2n steps.
func (m *Import) retryPass(ctx context.Context, all *outcome, write func(context.Context, []*planned) error) error {
	byHolder := make(map[actor][]waiter)
	for round := all.later; len(round) > 0; {
		places := make([]place, len(round))
		for i, w := range round {
			places[i] = w.at
		}
		slices.SortFunc(places, func(a, b place) int { return cmp.Compare(a.Offset, b.Offset) })
		all.later = nil
		if err := m.eachBatch(ctx, m.folder.at(places), write); err != nil {
			return err
		}
		hasFailed := make(map[actor]bool)
		var freed []waiter
		for _, w := range all.later {
			hasFailed[w.actor] = true
			if w.isTaken && w.holder.key == "" && len(all.later) < len(round) {
				freed = append(freed, w)
			} else {
				byHolder[w.holder] = append(byHolder[w.holder], w)
			}
		}
		for _, w := range round {
			if !hasFailed[w.actor] {
				freed = append(freed, byHolder[w.actor]...)
				delete(byHolder, w.actor)
			}
		}
		round = freed
	}
	all.later = slices.Concat(slices.Collect(maps.Values(byHolder))...)
	return nil
}

// isTaken reports whether another actor has a unique value of the step.
func (got answer) isTaken() bool {
	return connect.Code(got.failure.GetCode()) == connect.CodeAlreadyExists
}

// nameHolders lets the failures of unique values name the actors that have these. The store does not tell them.
func (m *Import) nameHolders(ctx context.Context, batch []*planned, answers []answer) {
	c := &check{ended: make(chan struct{})}
	var taken []*answer
	for i, a := range batch {
		step := a.step
		if step.GetPatch() == nil {
			step = &statev1.ImportStep{Action: step.GetAction(), State: step.GetState()}
		}
		if answers[i].isTaken() {
			c.request.Actors = append(c.request.Actors, &adminv1.ActorSteps{Kind: a.kind, Key: a.key, Steps: []*statev1.ImportStep{step}})
			taken = append(taken, &answers[i])
		}
	}
	c.run(ctx, &m.client) // after an error, the other failures keep their texts
	for i, checked := range c.answers {
		if checked.GetTakenBy() != "" {
			taken[i].failure.Message, taken[i].takenBy = checked.GetRefusal(), checked.GetTakenBy()
		}
	}
}
