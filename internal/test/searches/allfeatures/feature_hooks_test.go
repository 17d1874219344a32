package allfeatures

import (
	"context"
	"errors"
	"math/rand/v2"
	"slices"
	"sync/atomic"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/simulation/faults"
	promisesv1 "github.com/cajun-go/cajun/internal/test/support/gen/promises/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/promises/v1/promisesv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/state"
)

const (
	wayHookTell way = "Tell of a hook"

	hooksSend    promise = "fields: the messages of OnActivate are stored"
	hookIsWhole  promise = "fields: the calls and the messages of a hook are stored with its change of the state, or none of them"
	contextEnds  promise = "fields: the context of an instance ends before its node runs the constructor again"
	contextLasts promise = "fields: each instance has a context of its own"
)

// hookCell is the cell that hooks change. No handler calls it, because the checks do not know whether a hook has joined a transaction.
const hookCell = "hooks/cell"

// Hooks lets OnActivate and OnPassivate call cells, send messages, and change the state.
func (catalog) Hooks() feature {
	return feature{50, []promise{hooksSend, hookIsWhole, contextEnds, contextLasts}, func(w *history, r *rand.Rand) {
		w.checkContexts()

		// The budget ends chains in which each hook activates the next actor.
		var budget atomic.Int64
		budget.Store(150)
		d := draft{Rand: seed.New(w.seed, r.Uint64()).Rand, w: w, partner: faults.Pick(r, "", w.cells[0], w.cells[2], w.cells[2])}
		var hooks []*run
		greeted := map[*run]bool{}
		hook := func(name string) func(context.Context, *actor) error {
			calls := r.IntN(4) > 0
			sends := r.IntN(4) > 0
			return func(ctx context.Context, a *actor) error {
				isHelper := a.self.Key() == notary || a.self.Key() == hookCell
				if isHelper || !w.isLoaded.Load() || !(calls || sends) || budget.Add(-1) <= 0 {
					return nil
				}

				r := &run{w: w, caller: a.self, actor: a, key: a.self.Key(), isHook: true, plan: d.planOf(drawHook(d, name, calls, sends))}
				err := r.execute(ctx)
				w.locked(func() {
					hooks = append(hooks, r)
					if a.state.GetLast() != 0 { // the other checks take a cell without a run for a deleted one
						a.state.Greeting, greeted[r] = int64(r.id), true
					}
				})
				return err
			}
		}
		onActivate := hook(activation)
		w.activators = append(w.activators, func(ctx context.Context, a *actor) { _ = onActivate(ctx, a) }) // it would fail the calls of its actor
		w.passivator = hook("OnPassivate")
		w.reasons = append(w.reasons, func(q *request) bool { return says(q.err, "is in a deadlock") })
		w.store.observers = append(w.store.observers, func(c state.Commit, now moment) { w.checkGreetings(c, now, greeted) })
		w.checks = append(w.checks, func() {
			for _, r := range hooks {
				w.checkHook(r)
			}
		})
	}}
}

const activation = "OnActivate"

// checkHook compares the effects of a hook with each other.
func (w *history) checkHook(r *run) {
	var change, message *request
	for _, q := range r.requests {
		switch {
		case q.err != nil:
			w.expect(hookIsWhole, q.effect() == nil, "%v has failed, and has an effect", q)
		case q.way == wayDo:
			change = q
		case q.way == wayHookTell:
			message = q
		}
		w.expect(hookIsWhole, r.err == nil || q.effect() == nil, "%v has failed, and %v has an effect", r, q)
	}
	if message == nil {
		return
	}

	isHandled := message.effect() != nil
	if change != nil {
		isChanged := change.effect() != nil
		mayBeMissing := isChanged && !w.isCalm()
		w.expect(hookIsWhole, isChanged == isHandled || mayBeMissing, "only one of %v and %v has an effect", change, message)
	}

	// If the first handler of the instance is stored, no undo has dropped the message.
	first := subject[run](&w.trace, int64(r.actor.first))
	if r.plan.steps[0].text == activation && first != nil && first.stored != 0 && w.isCalm() {
		w.expect(hooksSend, isHandled, "%v has had no effect, beside %v", message, first)
	}
}

// checkContexts compares the context of each new instance with that of its predecessor on the same machine.
func (w *history) checkContexts() {
	type place struct {
		machine   int
		kind, key string
	}
	type instance struct {
		self *cajun.Self
		ctx  context.Context
	}
	latest := map[place]instance{}

	w.constructors = append(w.constructors, func(a *actor) {
		at := place{a.machine, a.self.Kind(), a.self.Key()}
		next := instance{a.self, a.self.Context()}
		w.locked(func() {
			if next.ctx.Err() != nil { // its shard is gone, so it may be older than the latest one
				return
			}
			if old, ok := latest[at]; ok {
				w.expect(contextEnds, old.ctx.Err() != nil, "%v has a new instance, and the context of the old one has not ended", at)
				w.expect(contextLasts, old.self.Context().Err() != nil, "the old instance of %v gets a context that has not ended", at)
			}
			latest[at] = next
		})
	})
}

// checkGreetings checks the state in a commit against the messages of the hooks that have changed it.
func (w *history) checkGreetings(c state.Commit, now moment, greeted map[*run]bool) {
	for _, row := range c.Put {
		task := new(statev1.StoredTask)
		m := new(promisesv1.Request)
		if proto.Unmarshal(row.Value, task) != nil || task.GetMessage().GetMethod() != "Tell" || proto.Unmarshal(task.GetMessage().GetPayload(), m) != nil {
			continue
		}
		if q := subject[request](&w.trace, m.GetNumber()); q != nil && greeted[q.from] && q.from.key == c.Actor.Key {
			s := w.store.states[c.Actor.Key]
			isDeleted := s.GetLast() == 0 || slices.ContainsFunc(w.store.since(c.Actor.Key, q.from.id), func(r *run) bool { return r.saw == nil })
			w.expect(hookIsWhole, s.GetGreeting() >= int64(q.from.id) || isDeleted, "commit %v has %v, but not the change of its hook", now, q)
		}
	}
}

func drawHook(d draft, name string, calls, sends bool) *step {
	return &step{text: name, do: func(ctx context.Context, r *run) error {
		if to := d.cell(); calls && to != r.key && d.IntN(2) > 0 {
			_ = call(ctx, r, &request{way: wayGet, to: to, plan: d.planOf()})
		}
		if calls && d.IntN(4) > 0 {
			change := d.planOf()
			change.isQuiet = false
			_ = call(ctx, r, &request{way: wayDo, to: hookCell, plan: change})
		}
		if sends && d.IntN(4) > 0 {
			q := &request{way: wayHookTell, to: d.cell(), plan: d.planOf(), mayLack: func() bool { return true }}
			_ = send(ctx, r, q, promisesv1cajun.CellPid.Tell)
		}
		if name != activation && d.IntN(4) == 0 {
			return errors.New("the hook fails as planned")
		}
		return nil
	}}
}
