package cajuntest

import (
	"context"
	"slices"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/journal"
)

const (
	// maxSteps is the maximum number of due times in one Advance.
	maxSteps = 100_000
	// workTimeout is how long Advance waits for work that is due. It is shorter than cajun.DefaultCallTimeout, after
	// which a handler that blocks would begin again. The timeout is faultTimeout if a fault may prevent the work, and
	// for the removal of unused actors, which nodes may postpone.
	workTimeout, faultTimeout = 20 * time.Second, 5 * time.Second
	// firstPause is the shortest time between two looks at the stored work. The pauses grow with the time that Advance
	// has waited, to pauseShare of it.
	firstPause, pauseShare = 100 * time.Microsecond, 8
)

// Advance moves the cluster's time forwards by d. It jumps from one due time to the next, so a
// month takes milliseconds. Everything that becomes due in this time has run when Advance returns:
// timers, also those that handlers set meanwhile, and retries. Idempotency keys and dead letters get
// older, actors at the end of their ttl are deleted, and idle actors leave memory. If d is longer
// than the lease of a killed or paused node, this node loses its lease.
//
// Work that cannot run because of a [Cluster.Partition] or another fault waits until the fault ends.
// The test fails if other work takes longer than 20 seconds, and after 100,000 different due times.
//
// Go's time does not change: time.Now, contexts and the timeouts of calls go on as before.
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
	c.sleep(d)
	a := &advance{c: c, left: make(map[journal.Work]bool)}
	now := a.now()
	if now == 0 { // no node runs, so only the clocks of the machines go on
		c.advanced.Add(int64(d))
		return
	}
	for end, step := now+int64(d), 0; ; step++ {
		next := a.finishDue()
		if now = a.now(); now >= end || now == 0 {
			a.passivate()
			return
		}
		if step == maxSteps {
			c.t.Fatalf("cajuntest: Advance(%v) has stopped %v before the end, after %d due times: advance by a shorter time, "+
				"or use timers with a longer period", d, time.Duration(end-now), maxSteps)
		}
		to := end
		if next != 0 && next < end { // paused timers are due at the end of time
			to = min(end, next+int64(journal.DueStep))
		}
		if to > now { // the time also passes by itself
			a.jump(to)
		}
	}
}

// sleep makes the machines of killed and paused nodes sleep for d. Their leases end if they are shorter.
func (c *Cluster) sleep(d time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, h := range c.nodes {
		if h.gate == nil || h.gate.isOpen() {
			continue
		}
		h.gate.mu.Lock()
		lease := h.gate.lease
		h.gate.mu.Unlock()
		h.clock.slept.Add(int64(d))
		if lease.TTL > d {
			continue
		}
		if err := c.metadata.Revoke(context.Background(), lease.ID); err != nil {
			c.t.Errorf("cajuntest: the lease of %s does not end: %v", h.name, err)
		}
	}
}

// reachable returns the nodes that run and reach their stores.
func (c *Cluster) reachable() (nodes []*cajun.Node) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, h := range c.nodes {
		if h.alive && h.gate.isOpen() && h.node.Err() == nil && h.node.Runtime().Actors().Clock != nil {
			nodes = append(nodes, h.node)
		}
	}
	return nodes
}

// advance is one call of Advance.
type advance struct {
	c *Cluster
	// left is the work that does not run now. Advance does not wait for it again.
	left map[journal.Work]bool
}

// now returns the cluster's time in Unix nanoseconds, or 0 if no node runs.
func (a *advance) now() (latest int64) {
	for _, n := range a.c.reachable() {
		latest = max(latest, n.Runtime().Actors().Clock.Now())
	}
	return latest
}

// jump moves the cluster's time to at, and the wall clocks of the machines by the same duration.
func (a *advance) jump(at int64) {
	a.c.t.Helper()
	a.c.advanced.Add(max(0, at-a.now()))
	ctx, cancel := context.WithTimeout(context.Background(), workTimeout)
	defer cancel()
	for _, n := range a.c.reachable() {
		err := n.Runtime().Actors().Clock.AdvanceTo(ctx, at)
		if err != nil && slices.Contains(a.c.reachable(), n) { // the node was not killed meanwhile
			a.c.t.Fatalf("cajuntest: %s: %v", n.Name(), err)
		}
	}
}

// finishDue waits until all work that is due has run. It returns the time at which more work becomes due, or 0.
func (a *advance) finishDue() (next int64) {
	a.c.t.Helper()
	var before []journal.Work
	var since, keptUp time.Time
	for {
		due, next, err := a.upcoming()
		if err == nil && len(due) == 0 {
			return next
		}
		if now := time.Now(); err == nil && !slices.Equal(due, before) || since.IsZero() {
			before, since = due, now
		}
		isUpkeep := err == nil && !slices.ContainsFunc(due, func(w journal.Work) bool { return !w.Upkeep })
		if isUpkeep && time.Since(keptUp) > time.Second {
			keptUp = time.Now()
			for _, n := range a.c.reachable() {
				n.Runtime().Actors().KeepUp()
			}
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
		<-time.After(max(firstPause, time.Since(since)/pauseShare))
	}
}

// passivate waits until idle actors have left memory.
func (a *advance) passivate() {
	for began := time.Now(); time.Since(began) < faultTimeout; <-time.After(firstPause) {
		leaving := 0
		for _, n := range a.c.reachable() {
			leaving += n.Runtime().Actors().PassivateIdle()
		}
		if leaving == 0 {
			return
		}
	}
}

// upcoming returns the stored work that is due, and the time at which more work becomes due, or 0.
func (a *advance) upcoming() (due []journal.Work, next int64, err error) {
	ctx, cancel := context.WithTimeout(context.Background(), workTimeout)
	defer cancel()
	now, read := a.now(), make(map[string]bool)
	for _, n := range a.c.reachable() {
		actors := n.Runtime().Actors()
		for kind := range actors.Kinds {
			if read[kind] || actors.State == nil {
				continue
			}
			read[kind] = true
			err := journal.Upcoming(ctx, actors.State, kind, func(w journal.Work) {
				switch {
				case w.Due <= now && !a.left[w]:
					due = append(due, w)
				case w.Due > now && (next == 0 || w.Due < next):
					next = w.Due
				}
			})
			if err != nil {
				return nil, 0, err
			}
		}
	}
	return due, next, nil
}

// isDisturbed reports whether a fault may keep the nodes from doing their work.
func (c *Cluster) isDisturbed() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.network.IsFaulty() || slices.ContainsFunc(c.nodes, func(h *host) bool { return h.alive && !h.gate.isOpen() })
}
