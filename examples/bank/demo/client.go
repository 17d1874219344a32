package main

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	bankv1 "github.com/cajun-go/cajun/examples/gen/bank/v1"
	"github.com/cajun-go/cajun/examples/gen/bank/v1/bankv1cajun"
	"github.com/cajun-go/cajun/examples/internal/process"
	"github.com/cajun-go/cajun/examples/internal/wait"
	"github.com/cajun-go/cajun/guarantee"
)

const (
	// attemptTimeout is the timeout of one attempt. A client retries an order with the same key
	// until it has an answer.
	attemptTimeout = 5 * time.Second
	// attemptPause is the pause between two attempts, and thinkTime the pause between two orders.
	// The pauses limit the load on a single machine.
	attemptPause = 50 * time.Millisecond
	thinkTime    = 5 * time.Millisecond
	// answeredLine begins the line that a client process prints for each answer.
	answeredLine = "answered"
)

// client makes one order at a time.
type client struct {
	plan   plan
	index  int
	node   *cajun.Node
	orders *orderLog
	logger *slog.Logger
	// attemptTimeout is the timeout of one attempt.
	attemptTimeout time.Duration
	// tell is called with the number of each answered order.
	tell func(number uint64)
}

// serveClients runs some of the clients until standard input ends and all orders have an answer.
func serveClients(ctx context.Context, s settings) error {
	node, err := s.startNode(ctx, cajun.WithClientOnly())
	if err != nil {
		return err
	}
	defer node.Close()
	ctx, giveUp := context.WithCancelCause(ctx)
	defer giveUp(nil)
	go func() {
		<-node.Done()
		giveUp(errors.Join(errors.New("the node of the clients has ended"), node.Err()))
	}()
	tell := func(number uint64) { fmt.Println(answeredLine, number) }
	all := make([]*client, 0, s.until-s.first)
	for i := s.first; i < s.until; i++ {
		orders, err := openOrderLog(s.dir, i)
		if err != nil {
			return err
		}
		all = append(all, &client{
			plan: s.plan(), index: i, node: node, orders: orders, attemptTimeout: attemptTimeout,
			logger: s.logger().With("client", i), tell: tell,
		})
	}
	fmt.Println(process.ReadyLine, s.name)
	return runClients(ctx, process.UntilStdinEnds(ctx), all)
}

// runClients runs clients concurrently.
func runClients(ctx, enough context.Context, all []*client) error {
	var running sync.WaitGroup
	errs := make([]error, len(all))
	for i, c := range all {
		running.Go(func() { errs[i] = errors.Join(c.run(ctx, enough), c.orders.close()) })
	}
	running.Wait()
	return errors.Join(errs...)
}

// run makes orders until enough ends. It then waits for the answer to the last order, unless ctx
// ends.
func (c *client) run(ctx, enough context.Context) error {
	for {
		number, pending := c.orders.pending()
		if !pending {
			if enough.Err() != nil {
				return nil
			}
			number = c.plan.number(c.index, len(c.orders.entries))
			if err := c.orders.begin(number); err != nil {
				return err
			}
		}
		a, err := c.submit(ctx, c.plan.order(number))
		if err != nil {
			return err
		}
		if err := c.orders.end(a); err != nil {
			return err
		}
		c.tell(number)
		wait.For(enough, thinkTime)
	}
}

// submit retries an order until there is an answer.
func (c *client) submit(ctx context.Context, o order) (answer, error) {
	for {
		err := c.attempt(ctx, o)
		switch {
		case err == nil:
			return answerDone, nil
		case ctx.Err() != nil:
			return "", context.Cause(ctx)
		case connect.CodeOf(err) == connect.CodeFailedPrecondition && cajun.OutcomeOf(err) == guarantee.Answered:
			return answerRefused, nil
		}
		c.logger.Info("an order is repeated", "order", o.number, "outcome", cajun.OutcomeOf(err), "error", err)
		wait.For(ctx, attemptPause)
	}
}

// attempt sends an order once. All attempts have the same key.
func (c *client) attempt(ctx context.Context, o order) error {
	ctx, cancel := context.WithTimeout(ctx, c.attemptTimeout)
	defer cancel()
	if o.atomically {
		return transfer(ctx, c.node, o)
	}
	ctx = cajun.WithIdempotencyKey(ctx, o.key())
	_, err := bankv1cajun.NewAccountPid(c.node, o.from).Transfer(ctx,
		&bankv1.TransferRequest{Order: o.number, To: o.to, Cents: o.cents})
	return err
}
