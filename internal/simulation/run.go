package simulation

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/simulation/faults"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/state"
)

const (
	// graceTime is how long the goroutines of the program get to end with the run.
	graceTime = time.Minute
)

// A Scenario is the test of a user.
type Scenario struct {
	// NewCluster returns a cluster without nodes, which ends with the cleanups of t.
	NewCluster func(t testing.TB) Cluster
	Run        func(*Run)
}

// A Cluster has the nodes of a run, which have numbers. cajuntest.Cluster describes the methods of package faults.
type Cluster interface {
	faults.Cluster
	faults.Machines
	// Launch starts a node. last comes after all other options, and sees the stores as the node does.
	Launch(isClient bool, program, last cajun.Option) (number int, err error)
	// Store returns the state store without faults.
	Store() state.Store
	Now() time.Time
	// Due returns the actors whose stored work is due. If there are none, it returns the time of the next work.
	Due() (due []state.Actor, next time.Time, err error)
	// Jump moves the cluster's time. Tidy does what nodes do after a long time: idle actors leave memory, and old keys go.
	Jump(to time.Time)
	Tidy()
}

// A result is what one run has shown.
type result struct {
	// failure is nil if the run has passed. skip is the reason of the scenario to skip its test, or nil.
	failure *failure
	skip    *string
	// done has the faults that have happened.
	done     plan
	chances  []chance
	timeline []line
	// sessions has pairs of a session and the name of its node.
	sessions []string
	// cost grows with the CPU time of the run, but does not depend on the machine. costOfPolls is the part for polls without news.
	cost, costOfPolls int
	// lasted is the time of its bubble.
	lasted time.Duration
	// isFinal is true if no further run can follow the failure, because it would take minutes, or because the test has failed.
	isFinal bool
}

// A Run is one run of a scenario. cajuntest.Sim describes its methods.
type Run struct {
	testing.TB
	plan     plan
	scenario Scenario
	watchdog faults.Watchdog
	// memory is shared by the runs of a search. See seam.Seam.Remember.
	memory *sync.Map

	// These do not change after the begin of the bubble.
	ctx     context.Context
	cancel  context.CancelFunc
	cluster Cluster
	stores  *faults.Stores
	main    *user
	// tasks waits for the goroutines of the simulation itself. They end with ctx, or with their faults.
	tasks sync.WaitGroup
	// Each of these is full while one goroutine does its work. A goroutine that waits for a mutex would stop the time.
	effecting, launching, deploying chan struct{}
	// hung is closed when the scenario does not end by itself, and over when no failure counts any more.
	hung, over chan struct{}

	mu     sync.Mutex
	result result
	// hasFaults is true while points count. isSettled is true from Settle until the next user. After isOver, nothing counts.
	hasFaults, isSettled, isOver bool
	counts, lags                 map[string]int
	// services has the names of the first points of outside services.
	services map[string]bool
	// sinceNews has the events and points since the latest call of noteNews.
	sinceNews map[string]bool
	// unstored has point.steps for the next commits of actors, by their names.
	unstored map[string]int
	// covered has the counts at the begin of the time for retries, and is nil outside of it. These points have no further faults.
	covered  map[string]int
	leftOut  []faults.Kind
	helpers  map[string]bool
	cleanups []func()
	users    []*user
	clock
	machines
	stored
}

// run runs one plan. t is that of the test, outside of a bubble.
func run(t *testing.T, p plan, s Scenario, memory *sync.Map) *result {
	r := &Run{plan: p, scenario: s, memory: memory, counts: map[string]int{}, lags: map[string]int{}, helpers: map[string]bool{},
		services: map[string]bool{}, sinceNews: map[string]bool{}, unstored: map[string]int{}, stored: newStored()}
	r.result.done.seed = p.seed
	hadFailed := t.Failed()
	ticks := time.NewTicker(time.Second)
	defer ticks.Stop()
	ended := make(chan struct{})
	stalled := make(chan string, 1)
	defer r.watchdog.Start(ticks.C, func(stacks string, isStuck bool) {
		if !isStuck {
			stalled <- stacks
		}
	})()
	go func() { // nobody can wait for a bubble whose time stands still
		defer close(ended)
		r.inBubble(t)
	}()
	select {
	case <-ended:
	case stacks := <-stalled:
		r.abandon(stacks)
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.isOver = true
	result := r.result
	if !hadFailed && t.Failed() {
		result.isFinal = true
		result.failure = &failure{text: "the test has failed during this run, through t or the race detector. A scenario that reports to " +
			"its Sim gets a plan with fewer faults"}
	}
	return &result
}

// inBubble runs the scenario in a new bubble. A bubble panics if goroutines outlive it.
func (r *Run) inBubble(t *testing.T) {
	defer func() {
		switch cause := recover(); {
		case cause == nil:
		case r.ctx == nil:
			r.fail("bubble", fmt.Sprintf("%v: call Simulate outside of synctest.Test, because each run has a bubble of its own", cause))
		default:
			r.noteLeak()
		}
	}()
	bubble.Test(t, func(t *testing.T) {
		r.begin(t)
		scenarioEnded := make(chan struct{})
		go func() { // it may hang
			defer close(scenarioEnded)
			r.guard(&r.main.origin, func() {
				r.scenario.Run(r)
				if r.needsSettle() {
					r.Settle(0)
				}
			})
		}()
		r.tasks.Go(r.watchSilence)
		select {
		case <-scenarioEnded:
		case <-r.hung:
		}
		r.end()
	})
}

func (r *Run) begin(t *testing.T) {
	r.TB, r.stores = t, faults.NewStores(seed.New(r.plan.seed, 0))
	r.effecting, r.launching, r.deploying = make(chan struct{}, 1), make(chan struct{}, 1), make(chan struct{}, 1)
	r.hung, r.over, r.clock = make(chan struct{}), make(chan struct{}), newClock()
	r.main = r.newUser("test")
	r.ctx, r.cancel = context.WithCancel(withOrigin(context.Background(), &r.main.origin))
	r.users = append(r.users, r.main)
	r.cluster = r.scenario.NewCluster(clusterTB{r})
	r.mu.Lock()
	defer r.mu.Unlock()
	r.bubble = bubbleOf(ownHeader())
}

func (r *Run) needsSettle() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.client != nil && !r.isSettled && r.result.failure == nil
}

// end stops the cluster after the cleanups of the scenario.
func (r *Run) end() {
	r.mu.Lock()
	r.hasFaults = false
	r.isOver = true
	r.result.cost, r.result.lasted = r.cost(), time.Since(r.born)
	r.mu.Unlock()
	r.passivateAll()
	r.cancel()
	time.Sleep(restTime) // what the end of the context causes is no failure
	r.tasks.Wait()
	r.stores.Wait()
	r.runCleanups()
	close(r.over)
	r.watchdog.Beats.Add(1)
	time.Sleep(graceTime)
}

// cost returns the cost of the run so far. The caller holds r.mu.
func (r *Run) cost() int {
	invariant.Held(&r.mu)
	return costOfNode*r.launched + costOfEvent*(len(r.result.timeline)+r.jumps) + int(time.Since(r.born)/time.Second)*costOfSecond
}
