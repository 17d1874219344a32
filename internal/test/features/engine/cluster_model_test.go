package engine_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/simulation/faults"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/link"
)

// seeds runs a campaign with fake time for each seed.
func seeds(t *testing.T, campaign func(t *testing.T, rnd *rand.Rand)) {
	eachSeed(t, rounds(1, 2), func(t *testing.T, rnd *rand.Rand) {
		bubble.Test(t, func(t *testing.T) { campaign(t, rnd) })
	})
}

// eachSeed runs a campaign for n seeds. Campaigns with the same seed make different choices.
func eachSeed(t *testing.T, n int, campaign func(t *testing.T, rnd *rand.Rand)) {
	for number := range seed.Range(t, n) {
		t.Run(fmt.Sprint(number), func(t *testing.T) { campaign(t, seed.For(t).Rand) })
	}
}

// model records the result of every call. Each call leaves its own label in the state of its actor.
type model struct {
	*harness.World
	stage  *stage
	actors int

	mu   sync.Mutex
	told map[string]map[string]verdict // by actor and label
}

type verdict struct {
	level   guarantee.Level
	outcome guarantee.Outcome
	err     error
}

// newModel starts nodes that host actors, and then a client.
func newModel(t *testing.T, nodes int) *model {
	m := &model{World: harness.Start(t, 0), stage: newStage(), actors: 36, told: make(map[string]map[string]verdict)}
	for range nodes {
		m.Add(m.stage.options())
	}
	m.Add(cajun.WithClientOnly())
	return m
}

// calls makes calls through a node, one after the other, until stop is closed. It continues after a restart of the
// node.
func (m *model) calls(rnd *rand.Rand, caller, through int, stop <-chan struct{}) {
	for n := 0; ; n++ {
		select {
		case <-stop:
			return
		case <-time.After(time.Duration(rnd.IntN(40)) * time.Millisecond):
		}
		level := []guarantee.Level{guarantee.AtMostOnce, guarantee.AtLeastOnce, guarantee.ExactlyOnce}[rnd.IntN(3)]
		actor := fmt.Sprint("a", rnd.IntN(m.actors))
		label := fmt.Sprint(caller, "-", n)
		patience := time.Minute
		if level == guarantee.AtMostOnce {
			patience = 2 * time.Second // the request or the reply may be lost
		}
		ctx, cancel := context.WithTimeout(m.TB.Context(), patience)
		pid := probev1cajun.NewCounterPid(m.Node(through), actor)
		_, err := pid.Add(cajun.WithLevel(ctx, level), &probev1.AddRequest{Amount: 1, Labels: map[string]int64{label: 1}})
		cancel()
		m.mu.Lock()
		if m.told[actor] == nil {
			m.told[actor] = make(map[string]verdict)
		}
		m.told[actor][label] = verdict{level, cajun.OutcomeOf(err), err}
		m.mu.Unlock()
	}
}

// check compares the results of the calls with the stored states. The client must be able to reach the actors.
func (m *model) check() {
	m.Helper()
	counts := make(map[string]int)
	for actor, calls := range m.told {
		ctx, cancel := context.WithTimeout(m.TB.Context(), time.Minute)
		stored, err := probev1cajun.NewCounterPid(m.Node(m.Size()-1), actor).AddSure(ctx, &probev1.AddRequest{})
		cancel()
		if err != nil {
			m.Errorf("actor %s cannot be read: %v", actor, err)
			continue
		}
		for label := range stored.GetByLabel() {
			if _, known := calls[label]; !known {
				m.Errorf("actor %s has the label of an unknown call: %s", actor, label)
			}
		}
		for label, v := range calls {
			ran := stored.GetByLabel()[label]
			switch {
			case v.err == nil && ran == 0:
				m.Errorf("%v call %s of actor %s succeeded, but its change is not stored", v.level, label, actor)
			case v.level != guarantee.AtLeastOnce && ran > 1:
				m.Errorf("%v call %s of actor %s took effect %d times, want at most 1; its error was %v",
					v.level, label, actor, ran, v.err)
			case v.err != nil && ran > 0 && (v.outcome == guarantee.NotExecuted || v.outcome == guarantee.NotCommitted):
				m.Errorf("%v call %s of actor %s took effect %d times, but its outcome was %v: %v",
					v.level, label, actor, ran, v.outcome, v.err)
			}
			if v.err == nil {
				counts[fmt.Sprint(v.level, " done")]++
			} else {
				counts[fmt.Sprint(v.level, " ", v.outcome)]++
			}
		}
	}
	m.Logf("calls by level and outcome: %v", counts)
}

// run makes calls through the given nodes while disturb runs.
func (m *model) run(rnd *rand.Rand, through []int, disturb func()) {
	stop := make(chan struct{})
	var callers sync.WaitGroup
	for caller, i := range through {
		own := rand.New(rand.NewPCG(rnd.Uint64(), 0))
		callers.Go(func() { m.calls(own, caller, i, stop) })
	}
	disturb()
	close(stop)
	callers.Wait()
}

// TestClusterWithABadLink checks that all guarantees hold on a link that loses, repeats, reorders and delays frames.
// Calls that may be retried must succeed.
func TestClusterWithABadLink(t *testing.T) {
	seeds(t, func(t *testing.T, rnd *rand.Rand) {
		m := newModel(t, 3)
		m.run(rnd, []int{0, 0, 1, 1, 2, 2, 3, 3, 3, 3}, func() {
			for range 4 {
				m.Faults(faults.BadLink(rnd))
				<-time.After(2 * time.Second)
			}
			m.Faults(link.Faults{})
		})
		m.check()
		for actor, calls := range m.told {
			for label, v := range calls {
				if v.err != nil && v.level > guarantee.AtMostOnce && cajun.OutcomeOf(v.err) != guarantee.NotExecuted {
					t.Errorf("%v call %s of %s failed although retries should have repaired the faults of the link: %v",
						v.level, label, actor, v.err)
				}
			}
		}
	})
}

// TestClusterCampaign checks that all guarantees hold while nodes are killed, paused, drained, cut off and restarted.
func TestClusterCampaign(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	seeds(t, func(t *testing.T, rnd *rand.Rand) {
		const nodes = 3
		m := newModel(t, nodes)
		m.run(rnd, []int{0, 1, 2, nodes, nodes}, func() {
			for range 5 {
				m.disturb(rnd, nodes)
				<-time.After(time.Duration(rnd.IntN(2000)) * time.Millisecond)
			}
		})
		m.check()
	})
}

// disturb causes a random fault of one of the first nodes or of the link, and ends it.
func (m *model) disturb(rnd *rand.Rand, nodes int) {
	m.Helper()
	in := &faults.Injector{Cluster: m.Cluster, Nodes: nodes}
	f := in.Draw(rnd, faults.Kill, faults.Kill, faults.Pause, faults.Partition, faults.Link, faults.Drain)
	f.Lasts, f.Link = faults.UpTo(rnd, 8*time.Second), faults.BadLink(rnd)
	f.Other = (f.Node + 1 + rnd.IntN(nodes)) % (nodes + 1) // perhaps the client
	switch f.Kind {
	case faults.Drain:
		f.Lasts = 30 * time.Second
	case faults.Kill: // the node stays away for longer than its lease, or shorter
		f.Lasts = faults.UpTo(rnd, 2*time.Second, 32*time.Second)
	}
	m.Log(f)
	if err := in.Cause(f); err != nil {
		m.Error("the drain failed:", err)
	}
	if f.Kind == faults.Pause {
		<-time.After(2 * time.Second) // a node that has lost its session notices it
		in.Revive()
	}
}
