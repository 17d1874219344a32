package engine

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// Drain moves all shards to other nodes and then stops the node. Calls wait for the new owners, and
// no call fails because of the drain. If ctx ends first, Drain returns an error, and the node
// continues to run and takes shards again. cajun.Node.Drain describes the drain of the last host.
func (n *Parts) Drain(ctx context.Context) error {
	return rpc.CallerError(ctx, time.Time{}, n.drain(ctx))
}

func (n *Parts) drain(ctx context.Context) error {
	if !n.tryDrainTurn() { // a drain that need not wait also runs with a context that has ended
		select {
		case n.drainTurn <- struct{}{}:
		case <-ctx.Done():
			return fmt.Errorf("cajun: node %s is still handing off its shards for an earlier Drain: %w", n.Name(), ctx.Err())
		}
	}
	defer func() { <-n.drainTurn }()
	if n.closed() {
		n.stop(nil) // waits until the node has stopped
		return n.err
	}
	n.draining.Store(true)
	n.logger.Info("node is draining: it hands off its shards, and then stops", "shards", len(n.manager.Owned()))
	err := n.handOver(ctx)
	if err == nil {
		n.stopDelays.close() // first, because their clients would keep the exchange going
		n.finishExchange(ctx)
		n.stop(nil)
		return n.err
	}
	if n.closed() {
		n.stop(nil) // waits until the node has stopped
		return errors.Join(fmt.Errorf("cajun: node %s was stopped before it had handed over its shards", n.Name()), n.err)
	}
	n.undoDrain()
	return fmt.Errorf("cajun: node %s could not hand off its shards: %w", n.Name(), err)
}

// handOver tells the other nodes that this one drains, and moves its shards to them.
func (n *Parts) handOver(ctx context.Context) error {
	err := n.session.Update(ctx, func(m *member.Member) { m.Draining = true })
	switch {
	case n.config.ClientOnly && errors.Is(err, member.ErrLost):
		return nil // it is no member, and has no shards
	case n.config.ClientOnly, err != nil:
		return err
	}
	return n.manager.Drain(ctx)
}

// tryDrainTurn takes drainTurn if it is free.
func (n *Parts) tryDrainTurn() bool {
	select {
	case n.drainTurn <- struct{}{}:
		return true
	default:
		return false
	}
}

// operatorDrain bounds a drain that an operator has asked for. After that, the node continues to run.
const operatorDrain = 10 * time.Minute

// drainForOperator drains the node because an operator has asked for it.
func (n *Parts) drainForOperator() {
	ctx, cancel := context.WithTimeout(context.Background(), operatorDrain)
	defer cancel()
	if err := n.Drain(ctx); err != nil {
		n.logger.Error("a drain requested by an operator failed", "error", err)
	}
}

// Draining reports whether the node will soon stop because of Drain. Services of the node can then
// send their clients to other nodes.
func (n *Parts) Draining() bool { return n.draining.Load() }

// undoDrain lets the node take shards again. It retries until the metadata store accepts that.
func (n *Parts) undoDrain() {
	n.draining.Store(false)
	n.logger.Info("node stays up: not all of its shards were handed off", "shards", len(n.manager.Owned()))
	undo := func() error {
		ctx, cancel := context.WithTimeout(n.ctx, n.config.LeaseTTL)
		defer cancel()
		return n.session.Update(ctx, func(m *member.Member) { m.Draining = false })
	}
	err := undo()
	if err == nil {
		return
	}
	n.logger.Error("the node cannot take shards, because the metadata store cannot be written; trying again", "error", err)
	n.tasks.Go(func() {
		backoff := sleep.Backoff{First: 100 * time.Millisecond, Longest: 5 * time.Second, Jitter: sleep.BelowStep}
		for attempt := 1; err != nil && backoff.Wait(n.ctx, attempt); attempt++ {
			// If a new Drain is running, it undoes itself after a failure. This goroutine must not wait for
			// it, because after a success Drain waits for this goroutine.
			if n.tryDrainTurn() {
				err = undo()
				<-n.drainTurn
			}
		}
	})
}

// maxExchange bounds finishExchange for a drain without a deadline.
const maxExchange = 30 * time.Second

// finishExchange lets a node without shards deliver what it still has, and get the replies that it still expects.
func (n *Parts) finishExchange(ctx context.Context) {
	end, isBounded := ctx.Deadline()
	if !isBounded {
		end = time.Now().Add(maxExchange)
	}
	ctx, cancel := context.WithDeadline(ctx, end)
	defer cancel()
	defer context.AfterFunc(n.ctx, cancel)()

	handedOver := time.Now()
	n.linger(ctx)

	// Later calls do not count, because a program may go on making them.
	for n.peers.AwaitsReply(handedOver) || n.actors.BuffersOneWayCalls() {
		hasTimeLeft := sleep.For(ctx, lingerStep)
		if !hasTimeLeft {
			return
		}
	}

	n.peers.Flush(ctx)
}

// lingerStep is the time between two looks at the work that a node without shards waits for.
const lingerStep = drainLinger / 10

// drainLinger is how long a node without shards still tells callers with outdated records where
// their actors are. Otherwise their calls would be lost with the connection, and AT_MOST_ONCE calls
// are not retried.
const drainLinger = 250 * time.Millisecond

// maxLinger bounds how long the node also waits for its own calls that are waiting for new owners.
// These calls would fail when the node stops.
const maxLinger = 5 * time.Second

// linger keeps the node running after the drain. See drainLinger and maxLinger.
func (n *Parts) linger(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, maxLinger)
	defer cancel()
	pause := drainLinger
	for sleep.For(ctx, pause) && n.dispatcher.Waiting() > 0 {
		pause = lingerStep
	}
}
