package simulation

import (
	"context"
	"slices"
	"time"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/simulation/faults"
	"github.com/cajun-go/cajun/internal/sleep"
)

// The times of faults. Three of them together are shorter than the default timeout of a call.
const (
	delayTime, restartTime, cutTime = 2 * time.Second, time.Second, 3 * time.Second
	// A paused node stands still for its lease and pauseMargin. Its code goes on for wakeTime before the node learns anything.
	pauseMargin, wakeTime = 2 * time.Second, 50 * time.Millisecond
	// maxPaused bounds the pauses of a run together. It is enough for three with the default lease.
	maxPaused = 21 * time.Second
	// holdTime is how long a point waits for its deployment. It ends, because the deployment may wait for the code at that point.
	holdTime, drainTime = time.Second, 30 * time.Second
	// coolTime is the time after a fault in which the cluster's time does not jump, because callers and watches may pause before a retry.
	coolTime = 2 * time.Second
	// shortDeadline is the longest one that a call misses because of one fault.
	shortDeadline = 10 * time.Second
	// Wall clocks go back by clockStep, and are soon corrected. A clock that is ahead makes timers early if no node is left that knows the
	// cluster's time, and no program can prevent that.
	clockStep = time.Hour
)

// LeaveOut takes a fault out of the run.
func (r *Run) LeaveOut(name string) {
	if !slices.Contains(kinds(), faults.Kind(name)) || r.hasStarted() {
		r.Fatalf("cajuntest: LeaveOut(%q): call it before Start, with one of %v", name, kinds())
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.leftOut = append(r.leftOut, faults.Kind(name))
}

// canHave reports whether a fault is possible for o now. The caller holds the lock of the run.
func (o *origin) canHave(kind faults.Kind) bool {
	invariant.Held(&o.run.mu)

	r := o.run
	if slices.Contains(r.leftOut, kind) {
		return false
	}
	switch kind {
	case faults.Kill, faults.Close, faults.Lose:
		return slices.Contains(r.nodes, o.node)
	case loseUnstored:
		return o.canHave(faults.Kill)
	case faults.Pause:
		return slices.Contains(r.nodes, o.node) && r.paused+o.node.pauseTime() <= maxPaused
	case faults.Partition:
		return o.node == nil || slices.Contains(r.nodes, o.node)
	case crash:
		return o.user != nil && o.user.again != nil
	case deploy:
		return r.version == 0
	case slowDeploy:
		return r.version == 0 && r.next != nil
	case rollBack:
		return r.version == 1 && r.next != nil
	}
	return true
}

// strike begins a fault that o can have. The caller holds the lock of the run, and calls wait without it. The point itself causes the
// faults of its request or its actor.
func (o *origin) strike(kind faults.Kind) (wait func()) {
	invariant.Held(&o.run.mu)

	switch r := o.run; kind {
	case delay:
		return r.lasting(func() (end func()) { time.Sleep(delayTime); return func() {} }, 0)
	case crash:
		o.user.crash()
	case loseUnstored:
		o.node.noteLoss()
		return o.strike(faults.Kill)
	case faults.Kill, faults.Close:
		r.remove(o.node)
		return r.stop(o.node, kind)
	case faults.Pause:
		n := o.node
		if !slices.ContainsFunc(r.nodes, func(other *node) bool { return other != n && !other.resumes.After(time.Now()) }) {
			r.goFault(r.addNode) // a request is late only if another node goes on meanwhile
		}
		r.paused += n.pauseTime()
		n.resumes = time.Now().Add(n.pauseTime())
		r.goFault(func() {
			n.awaitResume()
			r.mu.Lock()
			defer r.mu.Unlock()
			if !n.isDead.Load() {
				r.note(line{who: n.name, text: "goes on after its pause, and does not know yet that it has lost its lease", isFault: true})
			}
		})
		return r.lasting(r.injection(faults.Fault{Kind: kind, Node: n.number}), n.pauseTime()+wakeTime)
	case faults.Partition, faults.Lose:
		return r.cut(o.node, kind)
	case faults.Link:
		return r.lasting(r.injection(faults.Fault{Kind: kind, Link: faults.BadLink(r.random("link"))}), cutTime)
	case faults.Store:
		return r.lasting(r.injection(faults.Fault{Kind: kind, Trouble: faults.Storm()}), cutTime)
	case faults.Clock:
		nodes := slices.Clone(r.nodes)
		step := func(d time.Duration) {
			for _, n := range nodes {
				r.cluster.StepClock(n.number, d)
			}
		}
		return r.lasting(func() func() { step(-clockStep); return func() { step(clockStep) } }, cutTime)
	case deploy, slowDeploy, rollBack:
		ended := r.beginDeployment(o.node, kind == slowDeploy)
		if kind != slowDeploy {
			return func() { r.await(ended, holdTime) }
		}
	case faults.LoseRequest, faults.LoseReply, faults.Late:
		r.goFault(func() {})
	}
	return func() {}
}

// goFault runs a part of a fault. The cluster's time does not jump meanwhile. The caller holds r.mu.
func (r *Run) goFault(f func()) {
	invariant.Held(&r.mu)

	r.faulting++
	r.tasks.Go(func() {
		defer func() {
			sleep.For(r.ctx, coolTime)
			r.mu.Lock()
			defer r.mu.Unlock()
			r.faulting--
		}()
		f()
	})
}

// lasting returns the function that begins a fault, which ends after d. The caller holds r.mu.
func (r *Run) lasting(begin func() (end func()), d time.Duration) (wait func()) {
	invariant.Held(&r.mu)

	begun := make(chan struct{})
	r.goFault(func() {
		end := func() func() {
			defer close(begun)
			return begin()
		}()
		sleep.For(r.ctx, d)
		end()
	})
	return func() { <-begun }
}

// injection returns the function that begins these faults together.
func (r *Run) injection(all ...faults.Fault) func() (end func()) {
	return func() func() {
		var ends []func()
		for _, f := range all {
			in := faults.Injector{Cluster: replacing{r.cluster, r}, Delay: linkLag}
			if f.Kind == faults.Store {
				in.Stores = r.stores
			}
			ends = append(ends, in.Begin(f))
		}
		return func() {
			for _, end := range ends {
				end()
			}
		}
	}
}

// replacing is a cluster in which a new node takes the place of a killed one.
type replacing struct {
	Cluster
	run *Run
}

func (c replacing) Restart(int) { c.run.addNode() }

// stop kills or closes a node, and starts another one. The caller holds r.mu.
func (r *Run) stop(n *node, kind faults.Kind) (wait func()) {
	invariant.Held(&r.mu)

	if kind == faults.Kill {
		n.isDead.Store(true)
		return r.lasting(r.injection(faults.Fault{Kind: kind, Node: n.number}), restartTime)
	}
	r.goFault(func() {
		r.cluster.Node(n.number).Close()
		r.addNode()
	})
	return func() { time.Sleep(wakeTime) }
}

// cut separates a node from all others, or the client if n is nil. The caller holds r.mu.
func (r *Run) cut(n *node, kind faults.Kind) (wait func()) {
	invariant.Held(&r.mu)

	if n == nil {
		n = r.client
	}
	var cuts []faults.Fault
	for _, other := range append(slices.Clone(r.nodes), r.client) {
		if other != n {
			cuts = append(cuts, faults.Fault{Kind: kind, Node: n.number, Other: other.number})
		}
	}
	return r.lasting(r.injection(cuts...), cutTime)
}

// beginDeployment replaces all nodes by those of the next version, one after the other. The node last may be nil. The caller holds r.mu.
func (r *Run) beginDeployment(last *node, isSlow bool) (ended chan struct{}) {
	invariant.Held(&r.mu)

	r.version++
	version, ended := r.version, make(chan struct{})
	r.goFault(func() {
		defer close(ended)
		r.deploying <- struct{}{}
		defer func() { <-r.deploying }()
		for old := r.takeOlder(version, last); old != nil; old = r.takeOlder(version, last) {
			r.addNode()
			ctx, cancel := context.WithTimeout(r.ctx, drainTime)
			_ = r.cluster.Node(old.number).Drain(ctx)
			cancel()
			r.cluster.Node(old.number).Close() // it goes on after a drain that has failed
			old.isDead.Store(true)
			if isSlow {
				sleep.For(r.ctx, delayTime)
			}
		}
		r.mu.Lock()
		defer r.mu.Unlock()
		if r.next != nil && r.version == version {
			text := "all nodes run the program of " + map[bool]string{true: "Next", false: "Start"}[version%2 == 1]
			r.note(line{text: text, essence: text})
		}
	})
	return ended
}

// takeOlder removes a node that is older than a version from those that run. It returns nil if there is none, or if the run is over.
func (r *Run) takeOlder(version int, last *node) (old *node) {
	r.launching <- struct{}{} // a node that starts may be one
	defer func() { <-r.launching }()
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, n := range r.nodes {
		if n.version < version && (old == nil || old == last) && r.ctx.Err() == nil {
			old = n
		}
	}
	r.remove(old)
	return old
}

// lacksKind reports whether a rollback has left an actor without a host. The caller holds r.mu.
func (r *Run) lacksKind() bool {
	invariant.Held(&r.mu)

	if r.version == 2 {
		for a := range r.states {
			if !r.kinds[a.Shard.Kind].isInFirst {
				return true
			}
		}
	}
	return false
}

// rollForward deploys the next program again after a rollback, and reports whether it does. Operators do that when the old program
// cannot finish what the new one has begun. The caller holds r.mu.
func (r *Run) rollForward() bool {
	invariant.Held(&r.mu)

	if r.version != 2 || r.isOver {
		return false
	}
	r.note(line{text: "the program of Next is deployed again"})
	r.beginDeployment(nil, false)
	return true
}
