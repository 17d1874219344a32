package faults

import (
	"context"
	"fmt"
	"math/rand/v2"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/link"
)

// A Kind is a sort of fault.
type Kind string

// The kinds of faults.
const (
	Store     Kind = "store"     // The stores have trouble.
	Link      Kind = "link"      // The link loses, duplicates and reorders messages.
	Partition Kind = "partition" // Two nodes cannot reach each other.
	Lose      Kind = "lose"      // All messages in one direction are lost.
	Kill      Kind = "kill"      // A node dies, and starts again after a quarter of the time.
	Drain     Kind = "drain"     // A node hands its shards over within the time, and starts again.
	Close     Kind = "close"     // A node stops without waiting for handlers, and starts again.
	Pause     Kind = "pause"     // A node reaches nothing, and may lose its lease.
	Clock     Kind = "clock"     // The wall clock of a node jumps by up to an hour.
)

// These kinds hit one request, so an Injector does not cause them. [Stores.Fail] does.
const (
	LoseRequest Kind = "lose-request" // The request has no effect, and gets no answer.
	LoseReply   Kind = "lose-reply"   // It has its effect, and gets no answer.
	Late        Kind = "late"         // It gets no answer, and has its effect afterwards.
)

// All returns all kinds that an Injector causes.
func All() []Kind { return []Kind{Store, Link, Partition, Lose, Kill, Drain, Close, Pause, Clock} }

// A Fault has all random choices of one fault, so a test can change some of them, or cause it again.
type Fault struct {
	Kind Kind
	// Node is hit. Other is the second node of Partition and Lose.
	Node, Other int
	Lasts       time.Duration
	// Step is for Clock, Link for Link, and Trouble for Store.
	Step    time.Duration
	Link    link.Faults
	Trouble Trouble
}

// String describes the fault for a timeline.
func (f Fault) String() string {
	switch f.Kind {
	case Store:
		return fmt.Sprintf("store for %v: %+v", f.Lasts, f.Trouble)
	case Link:
		return fmt.Sprintf("link for %v: %+v", f.Lasts, f.Link)
	case Partition, Lose:
		return fmt.Sprintf("%s from node %d to node %d for %v", f.Kind, f.Node, f.Other, f.Lasts)
	case Clock:
		return fmt.Sprintf("clock of node %d by %v", f.Node, f.Step)
	}
	return fmt.Sprintf("%s of node %d for %v", f.Kind, f.Node, f.Lasts)
}

// A Cluster has nodes with numbers. *cajuntest.Cluster implements it, and describes the methods.
type Cluster interface {
	Node(i int) *cajun.Node
	Kill(i int)
	Restart(i int)
	Partition(a, b int)
	Lose(from, to int)
	Heal()
	Faults(link.Faults)
}

// Machines has the further methods that a Cluster needs for Pause and Clock.
type Machines interface {
	Pause(i int)
	Resume(i int)
	StepClock(i int, d time.Duration)
}

// An Injector causes the faults of a cluster. Only one goroutine may use it at a time.
type Injector struct {
	Cluster Cluster
	// Nodes is the number of nodes that get faults.
	Nodes int
	// Stores is needed for the kind Store. While a node starts, at most one commit fails, because cajuntest does not repeat a start.
	Stores *Stores
	// Delay is the longest delay of a message while the link has no fault.
	Delay time.Duration
}

// Pick returns one of some values.
func Pick[T any](r *rand.Rand, from ...T) T { return from[r.IntN(len(from))] }

// UpTo returns a time that is shorter than one of some limits.
func UpTo(r *rand.Rand, limits ...time.Duration) time.Duration {
	return time.Duration(r.Int64N(int64(Pick(r, limits...))))
}

// BadLink returns faults of a link that are much worse than those of Draw.
func BadLink(r *rand.Rand) link.Faults {
	return link.Faults{Seed: r.Uint64(), Loss: r.Float64() / 5, Duplicate: r.Float64() / 3, Reorder: r.Float64() / 3,
		Delay: time.Duration(r.IntN(100)) * time.Millisecond}
}

// Draw returns a fault of one of these kinds. Some faults end before a node notices them, and some last longer than a lease.
func (in *Injector) Draw(r *rand.Rand, kinds ...Kind) Fault {
	node := r.IntN(in.Nodes)
	share := Pick(r, 0.07, 0.2)
	return Fault{
		Kind: Pick(r, kinds...), Node: node, Other: (node + 1 + r.IntN(max(1, in.Nodes-1))) % in.Nodes,
		Lasts:   UpTo(r, 100*time.Millisecond, 1500*time.Millisecond, 8*time.Second),
		Step:    time.Duration(r.IntN(7200)-3600) * time.Second,
		Link:    link.Faults{Seed: r.Uint64(), Loss: Pick(r, 0.003, 0.02), Duplicate: 0.03, Reorder: 0.05, Delay: in.Delay},
		Trouble: Trouble{Commits: share, Rows: share, Full: Pick(r, 0, share/2), Others: Pick(r, 0, share/2)},
	}
}

// Cause causes a fault, lets its time pass, and ends it. It returns the error of a drain, which stops its node in any case.
func (in *Injector) Cause(f Fault) (err error) {
	in.Revive()
	defer in.Revive()
	switch f.Kind {
	case Drain:
		ctx, cancel := context.WithTimeout(context.Background(), f.Lasts)
		defer cancel()
		err = in.Cluster.Node(f.Node).Drain(ctx)
		fallthrough
	case Close:
		in.Cluster.Node(f.Node).Close()
	case Clock:
		in.Cluster.(Machines).StepClock(f.Node, f.Step)
	case Kill:
		defer in.Begin(f)()
		time.Sleep(f.Lasts / 4)
	default:
		defer in.Begin(f)()
		time.Sleep(f.Lasts)
	}
	return err
}

// Begin begins a fault that lasts until the call of end, so that faults of different kinds can overlap. It panics for Drain, Close
// and Clock, which do not last.
func (in *Injector) Begin(f Fault) (end func()) {
	switch c := in.Cluster; f.Kind {
	case Store:
		in.Stores.SetTrouble(f.Trouble)
		return func() { in.Stores.SetTrouble(Trouble{}) }
	case Link:
		c.Faults(f.Link)
		return func() { c.Faults(link.Faults{Seed: f.Link.Seed, Delay: in.Delay}) }
	case Partition:
		c.Partition(f.Node, f.Other)
		return c.Heal
	case Lose:
		c.Lose(f.Node, f.Other)
		return c.Heal
	case Kill:
		c.Kill(f.Node)
		return func() { in.restart(f.Node) }
	case Pause:
		c.(Machines).Pause(f.Node)
		return func() { c.(Machines).Resume(f.Node) }
	}
	panic(fmt.Sprintf("faults: %q does not last: use Cause", f.Kind))
}

// Revive starts the nodes again that have stopped. A node that has lost its lease may need some seconds to notice that.
func (in *Injector) Revive() {
	for i := range in.Nodes {
		if HasStopped(in.Cluster.Node(i)) {
			in.restart(i)
		}
	}
}

func (in *Injector) restart(node int) {
	if in.Stores != nil {
		before := in.Stores.Trouble()
		defer in.Stores.SetTrouble(before)
		in.Stores.SetTrouble(Trouble{Commits: before.Commits})
		defer in.Stores.most.Store(0)
		in.Stores.most.Store(in.Stores.failed.Load() + 1)
	}
	in.Cluster.Restart(node)
}

// HasStopped reports whether a node has stopped.
func HasStopped(n *cajun.Node) bool {
	select {
	case <-n.Done():
		return true
	default:
		return false
	}
}
