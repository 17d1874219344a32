package histories

import (
	"context"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/test/histories/gen/v1/historiesv1cajun"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/link/memlink"
)

type faultKind string

const (
	faultLink      faultKind = "link"  // The link loses, duplicates and reorders messages.
	faultStore     faultKind = "store" // Commits fail before or after they are stored.
	faultKill      faultKind = "kill"
	faultDrain     faultKind = "drain"
	faultPartition faultKind = "partition"
	faultLose      faultKind = "lose" // All messages in one direction are lost.
	faultPause     faultKind = "pause"
	faultClock     faultKind = "clock"
	// These faults begin when a root returns. They hit its node, or the node of an actor that it has called.
	faultCutAtReturn  faultKind = "cut at return"
	faultKillAtReturn faultKind = "kill at return"
)

// forever is the end of a fault that has not ended yet.
const forever = time.Duration(math.MaxInt64)

type fault struct {
	Kind         faultKind
	Detail       string `json:",omitempty"`
	Began, Ended time.Duration
}

// losesSilently reports whether the fault can lose messages while the nodes keep their connection.
func (f *fault) losesSilently() bool {
	return f.Kind == faultLink || f.Kind.isCut() && f.Ended-f.Began <= memlink.DetectionDelay
}

func (k faultKind) isCut() bool {
	return k == faultPartition || k == faultCutAtReturn || k == faultLose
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
func (w *world) disturb(ctx context.Context) {
	r := rand.New(rand.NewPCG(w.Seed, 2))
	for len(w.Faults) > 0 && sleep.For(ctx, w.someCommits(r, 10)) {
		w.round(ctx, r)
		sleep.For(ctx, w.someCommits(r, 10))
		for calm := time.Now(); w.recorder.hasOpen(calm); {
			time.Sleep(w.Commit + time.Since(calm)/10)
		}
		w.revive()
	}
}

func (w *world) someCommits(r *rand.Rand, n int64) time.Duration {
	return time.Duration(r.Int64N(n * int64(w.Commit+w.Delay)))
}

// round causes one fault. Faults of the link and of the store can accompany it.
func (w *world) round(ctx context.Context, r *rand.Rand) {
	kind := pick(r, w.Faults...)
	has := func(k faultKind) bool { return kind == k || slices.Contains(w.Faults, k) && r.IntN(2) == 0 }
	noisyLink, noisyStore := kind != faultDrain && has(faultLink), kind != faultDrain && has(faultStore)
	if noisyLink {
		defer w.recorder.beginFault(faultLink, "")()
		w.cluster.Faults(link.Faults{Seed: r.Uint64(), Loss: pick(r, 0.003, 0.02), Duplicate: 0.03, Reorder: 0.05, Delay: w.Delay})
		defer w.cluster.Faults(link.Faults{Seed: r.Uint64(), Delay: w.Delay})
	}
	if noisyStore {
		defer w.recorder.beginFault(faultStore, "")()
		w.database.faulty.Store(true)
		defer w.database.faulty.Store(false)
	}
	if noisyLink || noisyStore {
		sleep.For(ctx, w.someCommits(r, 100))
	}
	if kind == faultLink || kind == faultStore {
		return
	}
	a := r.IntN(w.Nodes)
	b := (a + 1 + r.IntN(w.Nodes-1)) % w.Nodes
	lasts := time.Duration(r.Int64N(int64(pick(r, 100*time.Millisecond, 1500*time.Millisecond, 7*time.Second))))
	if kind == faultCutAtReturn || kind == faultKillAtReturn {
		var ok bool
		if a, b, ok = w.awaitReturn(ctx, r); !ok {
			return
		}
		// A locked actor asks for the decision after 1 s, so most cuts are a little longer.
		lasts = time.Duration(r.Int64N(int64(time.Second))) + pick(r, 0, time.Second, time.Second, 2*time.Second)
		if kind == faultKillAtReturn && r.IntN(3) > 0 {
			a, b = b, a
		}
	}
	w.strike(kind, a, b, lasts, r)
}

// awaitReturn waits until a root returns that has called an actor of another node. It returns both nodes. It prefers roots
// that hold several locks.
func (w *world) awaitReturn(ctx context.Context, r *rand.Rand) (root, called int, ok bool) {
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

// strike causes a fault of node a, or of its link to node b, and ends it.
func (w *world) strike(kind faultKind, a, b int, lasts time.Duration, r *rand.Rand) {
	detail := fmt.Sprint("node ", a)
	if kind.isCut() {
		detail += fmt.Sprint(" to node ", b)
	}
	end := w.recorder.beginFault(kind, detail)
	switch kind {
	case faultKill, faultKillAtReturn:
		w.connections[a].killed.Store(true)
		w.cluster.Kill(a)
		end() // The other nodes must do without this one.
		time.Sleep(lasts / 4)
		w.connections[a].killed.Store(false)
		w.cluster.Restart(a)
	case faultDrain:
		end() // Drain waits for handlers, so its time is no excuse for them.
		ctx, cancel := context.WithTimeout(context.Background(), 2*longDeadline)
		defer cancel()
		_ = w.cluster.Node(a).Drain(ctx)
	case faultPartition, faultCutAtReturn, faultLose:
		if kind == faultLose {
			w.cluster.Lose(a, b)
		} else {
			w.cluster.Partition(a, b)
		}
		time.Sleep(lasts)
		w.cluster.Heal()
		end()
	case faultPause:
		w.connections[a].paused.Store(true)
		w.cluster.Pause(a)
		time.Sleep(lasts)
		w.connections[a].paused.Store(false)
		w.cluster.Resume(a)
		end()
	case faultClock:
		w.cluster.StepClock(a, time.Duration(r.IntN(7200)-3600)*time.Second)
		end()
	}
}

// revive restarts the nodes that have stopped.
func (w *world) revive() {
	for i := range w.Nodes {
		if w.hasStopped(i) {
			w.cluster.Restart(i)
		}
	}
}

func (w *world) hasStopped(node int) bool {
	select {
	case <-w.cluster.Node(node).Done():
		return true
	default:
		return false
	}
}

// liveNode returns a random node. It prefers those that run.
func (w *world) liveNode(r *rand.Rand) int {
	node := r.IntN(w.Nodes)
	if w.connections[node].killed.Load() || w.hasStopped(node) {
		return (node + 1) % w.Nodes
	}
	return node
}
