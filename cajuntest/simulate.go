package cajuntest

import (
	"context"
	"flag"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/simulation"
)

// go test reads its flags before any test runs, so they cannot be declared later. Other programs do not get them.
var _ = testing.Testing() && simulation.DeclareFlags(flag.CommandLine)

// ErrOutside is the error of [Sim.Outside] if the request or the reply is lost. As in production, the caller cannot tell which.
var ErrOutside = simulation.ErrOutside

// Simulate runs a fault simulation, to find bugs that only a failure reveals, such as a payment without an idempotency key. It runs the
// scenario without faults, then with each fault at each possible point, and then with several faults, within a budget. It fails the test at
// the first failing run, with a timeline and the command that reproduces it. docs/simulation.md lists the faults.
//
//	cajuntest.Simulate(t, func(s *cajuntest.Sim) {
//		card := &fakeCard{s: s} // its Charge calls s.Outside
//		client := s.Start(3, shopv1cajun.HostOrder(newOrder, fulfilment{card}))
//		s.Go("ann", func(ctx context.Context) { shopv1cajun.NewOrderPid(client, "17").Fulfil(ctx, request) })
//		s.Settle(time.Minute)
//		if card.charges != 1 {
//			s.Errorf("the card is charged %d times", card.charges)
//		}
//	})
//
// Each run has a new cluster in a [testing/synctest] bubble. So create all fakes inside the scenario, use no sockets, and report failures
// to s instead of t. A passing search is no proof, because it tries only some combinations of faults.
//
// It adds these flags to go test:
//
//	-cajun.replay PLAN  runs only this plan, and prints its whole timeline
//	-cajun.runs N       makes up to N runs with random faults instead of 50, and raises the budget in proportion
//	-cajun.seed N       gives the search other times and choices
//	-cajun.plans        prints each plan before its run, in case the program crashes
func Simulate(t *testing.T, scenario func(*Sim)) {
	t.Helper()
	simulation.Test(t, simulation.OptionsIn(flag.CommandLine), simulated(scenario))
}

// Replay runs the scenario once with a plan from a report of [Simulate], as a regression test for a fixed bug. It also fails if the run
// does not reach all faults of the plan.
func Replay(t *testing.T, plan string, scenario func(*Sim)) {
	t.Helper()
	simulation.Replay(t, plan, simulated(scenario))
}

func simulated(scenario func(*Sim)) simulation.Scenario {
	return simulation.Scenario{NewCluster: newSimCluster, Run: func(r *simulation.Run) { scenario(&Sim{r, r}) }}
}

// Sim is one run of a scenario. It is a [testing.TB] whose failures end this run, and whose logs go into the timeline. Its context
// ends with the run. All methods are safe for concurrent use.
type Sim struct {
	testing.TB
	run simRun
}

// simRun is a *simulation.Run. See "Compile time" in docs/architecture.md.
type simRun interface {
	Start(nodes int, program []cajun.Option) *cajun.Node
	Next(program []cajun.Option)
	Go(name string, mayCrash bool, f func(context.Context))
	Outside(ctx context.Context, name string, effect func()) error
	Sleep(ctx context.Context, d time.Duration)
	Now() time.Time
	Settle(d time.Duration)
	AllowDeadLetters(kind string)
	LeaveOut(fault string)
}

// Start starts this number of nodes with the program's options, and returns a client. Call it once. It rejects options that replace the
// stores, the transport or the clock, or that start a server. It also rejects a lease above 19 s, unless the fault "pause" is excluded.
func (s *Sim) Start(nodes int, program ...cajun.Option) *cajun.Node {
	return s.run.Start(nodes, program)
}

// Next sets all options of the program's next version. A run may upgrade to it at any point, and may downgrade to the version of Start for
// a while. Without Next, a deployment restarts the same version.
//
// A new version of a workflow needs no copy of the old code. Pass [cajun.WithProcessVersion] to Start, whose nodes then lack the later versions:
//
//	client := s.Start(3, host, cajun.WithProcessVersion(shopv1cajun.OrderPid.Fulfil, 1))
//	s.Next(host)
func (s *Sim) Next(program ...cajun.Option) { s.run.Next(program) }

// Go starts a simulated user, with a name for the timeline. Users run concurrently. Pass ctx to everything that f calls.
func (s *Sim) Go(name string, f func(ctx context.Context)) { s.run.Go(name, false, f) }

// Worker is Go for code that production restarts after a crash, such as the consumer of a message broker. A run may terminate f, as with
// [runtime.Goexit], after each of its calls to actors, to Atomically and to Outside, and then call it again. f need not return: Settle
// proceeds once it is idle, and its context ends with the run. When it has no work, f should wait on a channel and its context, or poll
// with [Sim.Sleep], which ends its goroutine when the run ends. Other goroutines of f see a crash as the cancellation of their context.
func (s *Sim) Worker(name string, f func(ctx context.Context)) { s.run.Go(name, true, f) }

// Outside simulates one call to an external service, such as a payment provider. It takes time, and calls effect at most once before it
// returns. If the caller gets no answer, it returns [ErrOutside] or the error of ctx, possibly after the side effect has happened. Pass the
// context of the step, the handler or the user, because a killed node must have no further side effects.
//
// Effects never overlap, so fakes need no mutex. They must not call Outside or actors.
func (s *Sim) Outside(ctx context.Context, name string, effect func()) error {
	return s.run.Outside(ctx, name, effect)
}

// Sleep lets d of cluster time pass for the user that ctx belongs to, or for the scenario with its own context. Other users and all work
// that becomes due meanwhile run first. A day costs no more than a second, unlike with [time.Sleep]. If the run has failed, Sleep ends its
// goroutine, as with [runtime.Goexit].
func (s *Sim) Sleep(ctx context.Context, d time.Duration) { s.run.Sleep(ctx, d) }

// Now returns the cluster time, as cajun.Now does in handlers.
func (s *Sim) Now() time.Time { return s.run.Now() }

// Settle waits for the users, and lets d of cluster time pass. Then it gives retries five more minutes without a fault. It ends the run as
// failed if there is a dead letter, a stopped workflow, or work that still fails. Check the results after it: there are no faults until the next Go, Worker,
// Sleep or Settle, or a call of a method without NO_SIDE_EFFECTS. Only the goroutine of the scenario may call it.
func (s *Sim) Settle(d time.Duration) { s.run.Settle(d) }

// AllowDeadLetters lets Settle accept the dead letters and the failing work of an actor type, such as shopv1cajun.OrderKind.
func (s *Sim) AllowDeadLetters(kind string) { s.run.AllowDeadLetters(kind) }

// LeaveOut excludes a fault, such as "pause", from the search, if you accept its risk. Call it before Start.
func (s *Sim) LeaveOut(fault string) { s.run.LeaveOut(fault) }
