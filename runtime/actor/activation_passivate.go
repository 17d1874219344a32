package actor

import (
	"errors"
	"math/rand/v2"
	"time"

	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/call/telemetry"
	"github.com/cajun-go/cajun/runtime/commit/transaction"
)

// This file runs OnPassivate, which only actors without a state have.

// passivationRetries is how long OnPassivate runs again after conflicts. It is shorter than lateTime, because the hook may need an actor whose
// shard moves, and waits for this one.
const passivationRetries = 3 * time.Second

// runPassivator runs OnPassivate as a transaction of its own, if the actor has it. Errors are logged.
func (a *activation) runPassivator(rules *workRules) {
	h, ok := a.passivationHook(rules)
	if !ok {
		return
	}

	if d := a.durable; d != nil {
		if err := d.settle(); err != nil { // the hook would act on turns that are undone, such as a deletion
			return
		}
	}

	// A second run finds the fields that the first one has left. So the first one locks what it reads, and is older than other transactions.
	h.attempt = 1
	h.age = transaction.Age{Began: 1, Random: rand.Uint64()}

	end := time.Now().Add(passivationRetries)
	for {
		err := a.runGuarded(h)
		retry, runsAgain := errors.AsType[*hookRetry](err)
		if !runsAgain || time.Now().After(end) {
			a.logPassivation(err)
			return
		}

		h.attempt++
		a.warnOfLoss("OnPassivate runs again, because its transaction was rolled back; what it has removed from its fields is lost")
		if retry.scope != nil {
			h.age = retry.scope.nextAge()
		}
		if a.loadState() == outdated {
			a.dropFailed()
		}
		if a.actor == nil || !turnBackoff.Wait(a.shard.ctx, h.attempt-1) {
			a.logPassivation(err)
			return
		}
	}
}

// passivateDeleted runs OnPassivate after the handler of a joined call has deleted its actor. The transaction locks the actor, so the hook
// belongs to the turn.
func (c *call) passivateDeleted() {
	a := c.activation
	h, ok := a.passivationHook(passivationRules)
	if !ok {
		return
	}

	deletes := false
	_ = c.turn().withEffects(func(e *effects) *rpc.Failure { // an abandoned turn deletes nothing
		deletes = e.deletes()
		return nil
	})
	if !deletes || c.turn().retried() != nil {
		return
	}

	h.needs = c
	h.joins = true
	a.endContext(endDeleted)
	err := a.runGuarded(h)
	if retry, runsAgain := errors.AsType[*hookRetry](err); runsAgain {
		c.turn().retry(retry.why)
	} else {
		a.logPassivation(err)
	}
	if a.actor != nil {
		a.shard.kind.metrics.Count(telemetry.Passivation)
	}
	a.dropInstance()
}

// passivationHook returns OnPassivate, if the instance has it, and may still act.
func (a *activation) passivationHook(rules *workRules) (_ hook, ok bool) {
	instance, ok := a.actor.(passivator)
	if !ok || a.shard.phase.Load() == shardGone {
		return hook{}, false
	}
	return hook{name: "OnPassivate", run: instance.OnPassivate, rules: rules}, true
}

// runGuarded is runHook for OnPassivate, whose panic is only logged.
func (a *activation) runGuarded(h hook) error {
	defer func() {
		if recovered := recover(); recovered != nil {
			p, stack := describePanic(recovered)
			a.shard.node.Logger.Error("OnPassivate panicked", a.logFields("panic", p, "stack", stack)...)
		}
	}()
	a.shard.node.workers.Yield(a)
	return a.runHook(h)
}

func (a *activation) logPassivation(err error) {
	if err != nil {
		a.shard.node.Logger.Warn("OnPassivate failed", a.logFields("error", err)...)
	}
}
