package transactions

import (
	"context"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/cajun-go/cajun/internal/simulation/faults"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/test/searches/transactions/gen/v1/historiesv1cajun"
	"github.com/cajun-go/cajun/link/memlink"
)

// This file decides when the faults of package faults happen, and records them.

// These faults begin when a root returns. They hit its node, or the node of an actor that it has called.
const (
	faultCutAtReturn  faults.Kind = "cut at return"
	faultKillAtReturn faults.Kind = "kill at return"
)

// forever is the end of a fault that has not ended yet.
const forever = time.Duration(math.MaxInt64)

type fault struct {
	Kind         faults.Kind
	Detail       string `json:",omitempty"`
	Began, Ended time.Duration
}

// losesSilently reports whether the fault can lose messages while the nodes keep their connection.
func (f *fault) losesSilently() bool {
	return f.Kind == faults.Link || (isCut(f.Kind) && f.Ended-f.Began <= memlink.DetectionDelay)
}

func isCut(k faults.Kind) bool {
	return k == faults.Partition || k == faultCutAtReturn || k == faults.Lose
}

// longestCalm returns the longest time without a fault between two moments. The faults are in the order of their begins.
func longestCalm(faults []*fault, from, to time.Duration) (longest time.Duration) {
	for _, f := range faults {
		longest = max(longest, min(f.Began, to)-from)
		from = max(from, f.Ended)
	}
	return max(longest, to-from)
}

// disturb causes faults until ctx ends. After each round of faults, it waits for all calls that may have noticed them. So the next
// round can neither hide nor end a hang.
func (w *historyCluster) disturb(ctx context.Context) {
	r := rand.New(rand.NewPCG(w.Seed, 2))
	for len(w.Faults) > 0 && sleep.For(ctx, w.someCommits(r, 10)) {
		w.round(ctx, r)
		sleep.For(ctx, w.someCommits(r, 10))
		for calm := time.Now(); w.recorder.hasOpen(calm); {
			time.Sleep(w.Commit + time.Since(calm)/10)
		}
		w.injector.Revive()
	}
}

func (w *historyCluster) someCommits(r *rand.Rand, n int64) time.Duration {
	return time.Duration(r.Int64N(n * int64(w.Commit+w.Delay)))
}

// round causes one fault. Faults of the link and of the store can accompany it.
func (w *historyCluster) round(ctx context.Context, r *rand.Rand) {
	kind := pick(r, w.Faults...)
	has := func(k faults.Kind) bool { return kind == k || (slices.Contains(w.Faults, k) && r.IntN(2) == 0) }
	noisyLink := kind != faults.Drain && has(faults.Link)
	noisyStore := kind != faults.Drain && has(faults.Store)
	if noisyLink {
		defer w.recorder.beginFault(faults.Link, "")()
		defer w.injector.Begin(w.injector.Draw(r, faults.Link))()
	}
	if noisyStore {
		defer w.recorder.beginFault(faults.Store, "")()
		defer w.injector.Begin(faults.Fault{Kind: faults.Store, Trouble: faults.Trouble{Commits: 0.07, Rows: 0.07}})()
	}
	if noisyLink || noisyStore {
		sleep.For(ctx, w.someCommits(r, 100))
	}
	if kind == faults.Link || kind == faults.Store {
		return
	}
	f := w.injector.Draw(r, kind)
	if kind == faultCutAtReturn || kind == faultKillAtReturn {
		var ok bool
		if f.Node, f.Other, ok = w.awaitReturn(ctx, r); !ok {
			return
		}
		// A locked actor asks for the decision after 1 s, so most cuts are a little longer.
		f.Lasts = faults.UpTo(r, time.Second) + pick(r, 0, time.Second, time.Second, 2*time.Second)
		if kind == faultKillAtReturn && r.IntN(3) > 0 {
			f.Node, f.Other = f.Other, f.Node
		}
	}
	w.strike(f)
}

// awaitReturn waits until a root returns that has called an actor of another node. It returns both nodes. It prefers roots
// that hold several locks.
func (w *historyCluster) awaitReturn(ctx context.Context, r *rand.Rand) (root, called int, ok bool) {
	for timeout := time.After(time.Second); ; {
		select {
		case <-ctx.Done():
			return 0, 0, false
		case <-timeout:
			return 0, 0, false
		case ret := <-w.workload.returning:
			var others []int
			for s := range ret.root.all() {
				if s.Do != doRead && s.Do != doAppend {
					continue
				}
				owner := w.cluster.Owner(historiesv1cajun.NewChainPid(w.cluster.Node(ret.node), w.address(s.Key)))
				if owner >= 0 && owner != ret.node {
					others = append(others, owner)
				}
			}
			if len(others) > 0 && (ret.root.changesSeveral() || r.IntN(8) == 0) {
				return ret.node, pick(r, others...), true
			}
		}
	}
}

// strike causes a fault of a node or of its link, and ends it.
func (w *historyCluster) strike(f faults.Fault) {
	detail := fmt.Sprint("node ", f.Node)
	if isCut(f.Kind) {
		detail += fmt.Sprint(" to node ", f.Other)
	}
	end := w.recorder.beginFault(f.Kind, detail)
	switch f.Kind {
	case faults.Kill, faultKillAtReturn:
		f.Kind = faults.Kill
		w.killed.Store(w.cluster.Node(f.Node))
		end() // The other nodes must do without this one.
	case faults.Drain:
		f.Lasts = 2 * longDeadline
		end() // Drain waits for handlers, so its time is no excuse for them.
	case faultCutAtReturn:
		f.Kind = faults.Partition
		defer end()
	default:
		defer end()
	}
	_ = w.injector.Cause(f)
}

// liveNode returns a random node. It prefers those that run.
func (w *historyCluster) liveNode(r *rand.Rand) int {
	node := r.IntN(w.Nodes)
	if w.killed.Load() == w.cluster.Node(node) || faults.HasStopped(w.cluster.Node(node)) {
		return (node + 1) % w.Nodes
	}
	return node
}
