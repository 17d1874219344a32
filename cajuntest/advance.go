package cajuntest

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/nanos"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/commit/transaction"
	"github.com/cajun-go/cajun/runtime/engine"
	"github.com/cajun-go/cajun/state"
)

const (
	// maxSteps is the maximum number of due times in one Advance.
	maxSteps = 100_000
	// workTimeout is how long Advance waits for work that is due. It is shorter than cajun.DefaultCallTimeout, after
	// which a handler that blocks would begin again. The timeout is faultTimeout if a fault may prevent the work, and
	// for the removal of unused actors whose shard no node serves.
	workTimeout, faultTimeout = 20 * time.Second, 5 * time.Second
	// lastYear is the last year of the cluster's time. Its nanoseconds have 64 bits, which end in 2262.
	lastYear = 2260
	// maxUpkeeps is the number of upkeeps after which an actor stays. A node postpones the removal, for example while the
	// actor has a stream. One upkeep does not suffice, because it removes only a part of the records of ended processes.
	maxUpkeeps = 3
	// maxLooks bounds the looks at the stored work that find nothing due, because calls of the test may commit without an end.
	maxLooks = 16
	// firstPause is the shortest time between two looks at the stored work. The pauses grow with the time that Advance
	// has waited, to pauseShare of it.
	firstPause, pauseShare = 100 * time.Microsecond, 8
)

// Advance moves the cluster time forward by d. It jumps from one due time to the next, so a month takes milliseconds. When it returns,
// everything that became due has run: retries and timers, including timers that handlers set meanwhile. Idempotency keys and dead letters
// age, actors whose ttl has expired are deleted, and idle actors are passivated. A killed or paused node loses its lease if d is longer
// than that lease.
//
// Work that cannot run because of a [Cluster.Partition] or another injected fault waits until the fault ends. The test fails if other work
// takes longer than 20 seconds, or after 100,000 distinct due times.
//
// The cluster time cannot pass the end of the year 2260. While more than 100 retries are scheduled, they run in batches, and each may be
// late by an eighth of the time since its first failure.
//
// Handlers read this clock with cajun.Now. Go's clock is not affected: time.Now, contexts and call timeouts continue as before.
func (c *Cluster) Advance(d time.Duration) {
	c.t.Helper()
	c.advance(d, maxSteps)
}

// advance is Advance with a maximum number of due times.
func (c *Cluster) advance(d time.Duration, maxSteps int) {
	c.t.Helper()
	if d < 0 {
		c.t.Fatalf("cajuntest: Advance(%v): the time cannot go back", d)
	}
	c.advancing <- struct{}{}
	defer func() { <-c.advancing }()
	if now := c.Now(); now.Add(d).Year() > lastYear {
		c.t.Fatalf("cajuntest: Advance(%v) would move the time from the year %d beyond %d, where the cluster's time ends: "+
			"advance by a shorter time", d, now.Year(), lastYear)
	}
	c.agendas.setAdvancing(true)
	defer c.agendas.setAdvancing(false)
	c.sleep(d)
	a := c.newAdvance()
	now := c.now()
	if now == 0 { // no node runs, so only the clocks of the machines go on
		c.advanced.Add(int64(d))
		return
	}
	for end, step := max(now, c.latest())+int64(d), 0; ; step++ {
		next := a.finishDue()
		a.finishTurns()
		now = c.now()
		if now == 0 || (now >= end && next > end) {
			a.pruneKeys()
			a.passivate()
			return
		}
		if step == maxSteps {
			c.t.Fatalf("cajuntest: Advance(%v) has stopped %v before the end, after %d due times: advance by a shorter time, "+
				"or use timers with a longer period", d, time.Duration(end-now), maxSteps)
		}
		if to := min(end, nanos.Add(next, journal.DueStep)); to > now { // the time also passes by itself
			a.jump(to)
		}
	}
}

// Now returns the cluster time, as cajun.Now does in handlers.
func (c *Cluster) Now() time.Time {
	return time.Unix(0, cmp.Or(c.now(), time.Now().UnixNano()+c.advanced.Load()))
}

// sleep makes the machines of killed and paused nodes sleep for d. Their leases end if they are shorter.
func (c *Cluster) sleep(d time.Duration) {
	for i := range c.Size() {
		h := c.host(i)
		g := c.gateOf(h)
		if g == nil || g.isOpen() {
			continue
		}
		h.clock.slept.Add(int64(d))
		if err := g.endLease(d); err != nil {
			c.t.Errorf("cajuntest: the lease of %s does not end: %v", h.name, err)
		}
	}
}

// reachable returns the nodes that run and reach their stores.
func (c *Cluster) reachable() (nodes []*cajun.Node) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, h := range c.nodes {
		if c.isReachable(h) {
			nodes = append(nodes, h.node)
		}
	}
	return nodes
}

// isReachable reports whether the node runs, reaches its stores, and is no client. The caller holds the lock of the cluster.
func (c *Cluster) isReachable(h *host) bool {
	invariant.Held(&c.mu)

	if !h.alive {
		return false
	}
	select {
	case <-h.node.Done():
		return false
	default:
		return h.gate.isOpen() && h.node.Err() == nil && engine.PartsOf(extend.Engine(h.node)).Actors().Clock != nil
	}
}

// advance is one call of Advance.
type advance struct {
	c *Cluster
	// left is the work that does not run now. Advance does not wait for it again.
	left map[journal.Work]bool
	// keptUp counts how often a node has done the upkeep that was due.
	keptUp map[journal.Work]int
	// isStuck is true if an actor has not finished its turns in time. Advance does not wait for that again.
	isStuck bool
}

func (c *Cluster) newAdvance() *advance {
	return &advance{c: c, left: make(map[journal.Work]bool), keptUp: make(map[journal.Work]int)}
}

// now returns the cluster's time in Unix nanoseconds, or 0 if no node runs.
func (c *Cluster) now() (latest int64) {
	for _, n := range c.reachable() {
		latest = max(latest, engine.PartsOf(extend.Engine(n)).Actors().Clock.Now())
	}
	return latest
}

// latest returns the time from which the nodes count new waits, or 0 if no node runs. It is ahead of now by the latency of the link.
func (c *Cluster) latest() (latest int64) {
	for _, n := range c.reachable() {
		latest = max(latest, engine.PartsOf(extend.Engine(n)).Actors().Clock.Latest())
	}
	return latest
}

// jump moves the cluster's time to at, and the wall clocks of the machines by the same duration.
func (a *advance) jump(at int64) {
	a.c.t.Helper()
	a.c.advanced.Add(max(0, at-a.c.now()))
	ctx, cancel := context.WithTimeout(context.Background(), workTimeout)
	defer cancel()
	for _, n := range a.c.reachable() {
		err := engine.PartsOf(extend.Engine(n)).Actors().Clock.AdvanceTo(ctx, at)
		if err != nil && slices.Contains(a.c.reachable(), n) { // the node was not killed meanwhile
			a.c.t.Fatalf("cajuntest: %s: %v", n.Name(), err)
		}
	}
}

// finishDue waits until all work that is due has run. It returns the time of the next jump.
func (a *advance) finishDue() (next int64) {
	a.c.t.Helper()
	var before []journal.Work
	var since time.Time
	for {
		began := time.Now()
		due, next, err := a.upcoming()
		if err == nil && len(due) == 0 {
			return next
		}
		looked := time.Since(began)
		if (err == nil && !slices.Equal(due, before)) || since.IsZero() {
			before, since = due, time.Now()
		}
		isUpkeep := isOnlyUpkeep(due)
		if isUpkeep && a.keepUp(due) {
			continue
		}
		switch waited := time.Since(since); {
		case err == nil && waited > faultTimeout && (isUpkeep || a.c.isDisturbed()):
			for _, w := range due {
				a.left[w] = true
			}
		case waited > workTimeout && err != nil:
			a.c.t.Fatalf("cajuntest: Advance cannot read the stored work: %v", err)
		case waited > workTimeout:
			a.c.t.Fatalf("cajuntest: Advance has waited %v for work of the actor %s/%s that is due: its handler still runs, "+
				"or no node can run it", workTimeout, due[0].Actor.Shard.Kind, due[0].Actor.Key)
		}
		<-time.After(max(firstPause, time.Since(since)/pauseShare, looked)) // the nodes get at least half of the time
	}
}

// isOnlyUpkeep reports whether work is due, and all of it is upkeep. Nodes do that late, unless keepUp asks them.
func isOnlyUpkeep(due []journal.Work) bool {
	return len(due) > 0 && !slices.ContainsFunc(due, func(w journal.Work) bool { return !w.Upkeep })
}

// finishTurns waits until the actors that have replied are idle, so that their idle time begins before the next jump.
func (a *advance) finishTurns() {
	ctx, cancel := context.WithTimeout(context.Background(), faultTimeout)
	defer cancel()
	nodes := a.c.reachable()
	sawLock := false
	isOpen := func(id transaction.ID) bool { // a fault may hold the decision back
		sawLock = true
		return a.c.isDisturbed() || slices.ContainsFunc(nodes, func(n *cajun.Node) bool { return engine.PartsOf(extend.Engine(n)).Actors().Decision(id, false).Open })
	}
	await := func() {
		for _, n := range nodes {
			a.isStuck = a.isStuck || !engine.PartsOf(extend.Engine(n)).Actors().AwaitFinished(ctx, isOpen)
		}
	}
	await()
	if sawLock { // the root of its transaction may have finished after the look at the locked actor
		await()
	}
}

// keepUp lets the nodes delete or remove actors, and waits for that. It returns false if no node serves these actors now.
func (a *advance) keepUp(due []journal.Work) (isServed bool) {
	var running sync.WaitGroup
	nodes := a.c.reachable()
	served := make(map[state.Shard]bool)
	for _, w := range due {
		is, asked := served[w.Actor.Shard]
		if !asked {
			is = slices.ContainsFunc(nodes, func(n *cajun.Node) bool {
				return engine.PartsOf(extend.Engine(n)).Actors().KeepUpShard(w.Actor.Shard, &running)
			})
			served[w.Actor.Shard] = is
		}
		if is {
			a.keptUp[w]++
			a.left[w], isServed = a.keptUp[w] == maxUpkeeps, true
		}
	}
	done := make(chan struct{})
	a.c.ending.Go(func() { // it ends with the nodes at the latest
		running.Wait()
		close(done)
	})
	select {
	case <-done:
	case <-time.After(faultTimeout):
	}
	return isServed
}

// pruneKeys lets the nodes delete the expired idempotency keys that no agenda lists.
func (a *advance) pruneKeys() {
	ctx, cancel := context.WithTimeout(context.Background(), faultTimeout)
	defer cancel()
	for _, n := range a.c.reachable() {
		engine.PartsOf(extend.Engine(n)).Actors().PruneKeys(ctx)
	}
}

// passivate waits until idle actors have left memory.
func (a *advance) passivate() {
	for began := time.Now(); time.Since(began) < faultTimeout; <-time.After(firstPause) {
		leaving := 0
		for _, n := range a.c.reachable() {
			leaving += engine.PartsOf(extend.Engine(n)).Actors().PassivateIdle()
		}
		if leaving == 0 {
			return
		}
	}
}

// upcoming returns the stored work that is due. If there is none, it returns the time of the next jump.
func (a *advance) upcoming() (due []journal.Work, next int64, err error) {
	ctx, cancel := context.WithTimeout(context.Background(), workTimeout)
	defer cancel()
	stores := a.c.stores()
	idle := int64(0)
	if nodes := a.c.reachable(); len(nodes) > 0 {
		clock := engine.PartsOf(extend.Engine(nodes[0])).Actors().Clock
		idle = clock.Now() - clock.Elapsed()
	}
	// Work can pass from a shard that is not read yet to one that was read. So only a look without commits proves that none is due.
	for look := 1; ; look++ {
		if look == maxLooks {
			a.c.agendas.dropCopies()
		}
		if err := a.c.agendas.update(ctx, stores, idle); err != nil {
			a.c.agendas.forget()
			return nil, 0, err
		}
		now := a.c.now()
		due = slices.DeleteFunc(append(a.c.agendas.due(now, stores), a.atWork()...), func(w journal.Work) bool { return a.left[w] })
		if len(due) > 0 {
			return due, 0, nil
		}
		if look == maxLooks || a.c.agendas.isQuiet() {
			return nil, a.c.agendas.next(now, stores), nil
		}
	}
}

// atWork returns the work that runs, although the store may not show it as due.
func (a *advance) atWork() (running []journal.Work) {
	for _, n := range a.c.reachable() {
		for _, actor := range engine.PartsOf(extend.Engine(n)).Actors().QueuesAtWork() {
			running = append(running, journal.Work{Actor: actor})
		}
	}
	slices.SortFunc(running, compareWork)
	return running
}

// stores returns the state store of each kind that a reachable node hosts.
func (c *Cluster) stores() map[string]state.Store {
	c.mu.Lock()
	defer c.mu.Unlock()
	stores := make(map[string]state.Store)
	for _, h := range c.nodes {
		if !c.isReachable(h) || h.gate.state == nil {
			continue
		}
		if h.gate.given.Link.Transport != c.transport {
			c.agendas.forget() // nodes that the test has started itself may commit, too
		}
		for kind := range engine.PartsOf(extend.Engine(h.node)).Actors().Kinds {
			if stores[kind] == nil {
				stores[kind] = h.gate.state
			}
		}
	}
	return stores
}

// isDisturbed reports whether a fault may keep the nodes from doing their work.
func (c *Cluster) isDisturbed() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.network.IsFaulty() || slices.ContainsFunc(c.nodes, func(h *host) bool { return h.alive && !h.gate.isOpen() })
}
