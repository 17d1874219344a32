package transactions

import (
	"cmp"
	"context"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/simulation/faults"
	historiesv1 "github.com/cajun-go/cajun/internal/test/searches/transactions/gen/v1"
	"github.com/cajun-go/cajun/internal/test/searches/transactions/gen/v1/historiesv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// This file has the handlers that make their calls from goroutines.

// TestRandomGoroutines is TestRandomHistories with mostly such handlers. Each third history has collections.
func TestRandomGoroutines(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	runSeeds(t, thorough.Rounds(4, 48), func(seed uint64, sum *summary) {
		s := drawSettings(seed)
		if seed%3 == 0 {
			s = drawRowSettings(seed)
		}
		r := rand.New(rand.NewPCG(seed, 200))
		s.Operations, s.Hot = 200, s.Hot+r.IntN(4)
		s.Ways = append(s.Ways, slices.Repeat([]way{wayParallel}, len(s.Ways)*pick(r, 1, 3))...)
		runSeed(t, s, nil, sum)
	})
}

// fillParallel gives the root calls that it makes from goroutines. They can reach the same lists, also through other actors, and
// their handlers can have goroutines, too.
func (g *generator) fillParallel(root *step, accesses []access) {
	g.fill(root, place{aims: keysOf(accesses), nests: g.oneIn(2), troubled: true}, accesses)
	for s := range root.all() {
		if s.Parallel = s == root || (s.isCall() && len(s.Steps) > 1 && g.oneIn(2)); s.Parallel {
			// The checks cannot order a call for which nobody waits among other calls of its list.
			s.Steps = slices.DeleteFunc(s.Steps, func(call *step) bool { return call.Abandon && s.callsOf(call.Key) > 1 })
		}
		if s != root && s.isCall() && g.oneIn(2) {
			g.insert(s, g.sleep(g.upTo(1)))
		}
	}
}

// callsOf returns the number of calls of an actor in a plan.
func (s *step) callsOf(key string) (n int) {
	for inner := range s.all() {
		if inner.isCall() && inner.Key == key {
			n++
		}
	}
	return n
}

// inOrder returns the steps of a handler in the order in which they have taken effect. Calls from goroutines that reach a common actor
// must not overlap, so that is the order in which their handlers have ended. The handler's own steps reach no actor of its calls.
func (v view) inOrder(plan *step) []*step {
	if !plan.Parallel {
		return plan.Steps
	}
	return slices.SortedStableFunc(slices.Values(plan.Steps), func(a, b *step) int { return cmp.Compare(v[a.ID].Run, v[b.ID].Run) })
}

// sortAppends puts the appends of a transaction whose run is unknown into their stored order, if it has goroutines.
func (c *checker) sortAppends(plan *step, appends []effect) {
	if plan.Parallel {
		slices.SortFunc(appends, func(a, b effect) int {
			return cmp.Compare(slices.Index(c.Lists[a.key], a.value), slices.Index(c.Lists[b.key], b.value))
		})
	}
}

// method is the description of Run or Look.
type method = cajun.Method[*historiesv1.Request, *historiesv1.Reply]

// methodUse identifies the calls that share a description of their method.
type methodUse struct {
	node                 int
	isBoss, isUndeclared bool
	do                   action
}

// sendBeside is send for a call from a goroutine. A node lets all calls of a method run alone after one handler has called an actor,
// and most plans call actors. So the calls after such a one get a new description of the method, about which the node knows nothing.
func (a *actor) sendBeside(ctx context.Context, s *step, r *historiesv1.Request) (*historiesv1.Reply, error) {
	pid := historiesv1cajun.NewChainPid(a.self, a.settings.address(s.Key)).Pid
	if isBoss(s.Key) {
		pid = historiesv1cajun.NewBossPid(a.self, a.settings.address(s.Key)).Pid
	}
	m := a.describe(s)
	if slices.ContainsFunc(s.Steps, (*step).isCall) {
		defer a.methods.CompareAndDelete(a.useOf(s), m)
	}
	return m.Call(ctx, pid, r)
}

func (a *actor) useOf(s *step) methodUse {
	return methodUse{a.node, isBoss(s.Key), a.isUndeclared(s), s.Do}
}

// describe returns a description of the method that a step calls.
func (a *actor) describe(s *step) *method {
	use := a.useOf(s)
	kind := &cajun.Kind{Name: historiesv1cajun.ChainKind, Delivery: guarantee.ExactlyOnce}
	if use.isBoss {
		kind.Name = historiesv1cajun.BossKind
	}
	if use.isUndeclared {
		kind.Delivery = guarantee.Unspecified
	}
	name := "Run"
	if s.Do == doLook {
		name = "Look"
	}
	m, _ := a.methods.LoadOrStore(use,
		cajun.NewMethod[*historiesv1.Request, *historiesv1.Reply](kind, name, cajun.MethodOptions{NoSideEffects: s.Do == doLook}))
	return m.(*method)
}

// isUndeclared reports whether an inner call of an actor without a state has no declared level. It still belongs to the transaction. It is
// not retried, so it would look like a hang after a fault that loses it.
func (a *actor) isUndeclared(s *step) bool {
	losesCalls := slices.ContainsFunc(a.settings.Faults, func(k faults.Kind) bool { return k != faults.Store })
	return isBoss(s.Key) && !a.roots[s.ID] && s.ID%2 == 1 && !losesCalls
}

// isStopped reports whether a call has failed because its caller overlaps with other calls.
func isStopped(err error) bool {
	return err != nil && strings.Contains(err.Error(), "runs again alone")
}
