package clustertime

import (
	"context"
	"sync"
	"time"

	"github.com/cajun-go/cajun/internal/nanos"
)

// This file bounds how far other nodes are ahead of this one. The record cannot tell, because nobody knows how long it was on its way.
//
// An answer is given after its question was sent. So the time in it was not yet reached then, and that bounds the offset of the answering
// node. The oldest keeper asks all others for their time, and they ask it for its bound. Each round replaces the bound, so errors do not add up.

// askTimeout limits the wait for an answer, and so what a slow one adds to a bound.
const askTimeout = time.Second

// Answer has the results of Now and Latest on another node.
type Answer struct{ Now, Latest int64 }

// Ask returns the answer of the member with a session.
type Ask func(ctx context.Context, session string) (Answer, error)

// Latest returns a time that no other node has passed, as far as BoundLag has found out. It is at least Now, and never goes back.
func (c *Clock) Latest() int64 {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.latest = max(c.latest, int64(max(c.offset, c.maxOffset)+c.machine.read()))
	return c.latest
}

// In returns the due time of work that must wait for at least d, whichever node runs it. Without a positive d, that is Now.
func (c *Clock) In(d time.Duration) int64 {
	if d <= 0 {
		return c.Now()
	}
	return nanos.Add(c.Latest(), d)
}

// BoundLag asks other nodes for their time, and renews the bound for Latest. Call it before the node sets due times, and then once
// per Interval. If a node does not answer, the bound can only rise.
func (c *Clock) BoundLag(ctx context.Context, ask Ask) {
	others, isOldest := c.otherKeepers()
	if len(others) > 0 && !isOldest {
		if a, sent, err := c.askOne(ctx, ask, others[0]); err == nil {
			c.setMaxOffset(time.Duration(a.Latest)-sent, true)
			return
		}
	}

	var asking sync.WaitGroup
	var mu sync.Mutex
	var maxOffset time.Duration
	isComplete := true
	for _, session := range others {
		asking.Go(func() {
			a, sent, err := c.askOne(ctx, ask, session)
			mu.Lock()
			defer mu.Unlock()
			if err != nil {
				isComplete = false
				return
			}
			maxOffset = max(maxOffset, time.Duration(a.Now)-sent)
		})
	}
	asking.Wait()
	c.setMaxOffset(maxOffset, isComplete)
}

// otherKeepers returns the sessions of the other keepers, the oldest one first. isOldest is true if this node is
// older than all of them.
func (c *Clock) otherKeepers() (sessions []string, isOldest bool) {
	for m := range c.cfg.View.Snapshot().All() {
		switch {
		case m.Session == c.cfg.Session.ID():
			isOldest = len(sessions) == 0
		case !m.ClientOnly:
			sessions = append(sessions, m.Session)
		}
	}
	return sessions, isOldest
}

// askOne returns the answer of a node, and the reading of the stopwatch before the question.
func (c *Clock) askOne(ctx context.Context, ask Ask, session string) (_ Answer, sent time.Duration, _ error) {
	ctx, cancel := context.WithTimeout(ctx, askTimeout)
	defer cancel()

	sent = c.readStopwatch()
	a, err := ask(ctx, session)
	if err == nil && c.readStopwatch()-sent > askTimeout { // the context does not count the time in which the machine is suspended
		err = context.DeadlineExceeded
	}
	return a, sent, err
}

func (c *Clock) readStopwatch() time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.machine.read()
}

// setMaxOffset stores the result of a round. isComplete is true if it covers all nodes.
func (c *Clock) setMaxOffset(offset time.Duration, isComplete bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if isComplete || offset > c.maxOffset {
		c.maxOffset = offset
	}
}
