package demo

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
	"github.com/cajun-go/cajun/examples/internal/harness"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/sleep"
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

// Client makes one order at a time.
type Client struct {
	Bank   Bank
	Plan   Plan
	Node   *cajun.Node
	Logger *slog.Logger
	// AttemptTimeout is the timeout of one attempt.
	AttemptTimeout time.Duration
	// Tell is called with the number of each answered order.
	Tell func(number uint64)

	index  int
	orders *orderLog
}

// serveClients runs some of the clients until standard input ends and all orders have an answer.
func serveClients(ctx context.Context, s settings, bank Bank) error {
	node, err := s.StartClient(ctx, s.Name)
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
	all, err := Client{
		Bank: bank, Plan: s.plan(), Node: node, Logger: s.Logger(), AttemptTimeout: attemptTimeout,
		Tell: func(number uint64) { fmt.Println(answeredLine, number) },
	}.Copies(s.dir, s.first, s.until)
	if err != nil {
		return err
	}
	fmt.Println(harness.ReadyLine, s.Name)
	return RunClients(ctx, harness.UntilStdinEnds(ctx), all)
}

// Copies returns the clients with the indexes from first to before until. Their order logs are in dir.
func (c Client) Copies(dir string, first, until int) (all []*Client, err error) {
	for i := first; i < until; i++ {
		next := c
		next.index, next.Logger = i, c.Logger.With("client", i)
		next.orders, err = openOrderLog(dir, i)
		if err != nil {
			return nil, err
		}
		all = append(all, &next)
	}
	return all, nil
}

// RunClients runs clients concurrently.
func RunClients(ctx, enough context.Context, all []*Client) error {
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
func (c *Client) run(ctx, enough context.Context) error {
	for {
		number, pending := c.orders.pending()
		if !pending {
			if enough.Err() != nil {
				return nil
			}
			number = c.Plan.number(c.index, len(c.orders.entries))
			if err := c.orders.begin(number); err != nil {
				return err
			}
		}
		a, err := c.Submit(ctx, c.Plan.order(number))
		if err != nil {
			return err
		}
		if err := c.orders.end(a); err != nil {
			return err
		}
		c.Tell(number)
		sleep.For(enough, thinkTime)
	}
}

// Submit retries an order until there is an answer.
func (c *Client) Submit(ctx context.Context, o Order) (Answer, error) {
	for {
		err := c.attempt(ctx, o)
		switch {
		case err == nil:
			return AnswerDone, nil
		case ctx.Err() != nil:
			return "", context.Cause(ctx)
		case connect.CodeOf(err) == connect.CodeFailedPrecondition && cajun.OutcomeOf(err) == guarantee.Answered:
			return AnswerRefused, nil
		}
		c.Logger.Info("an order is repeated", "order", o.Number, "outcome", cajun.OutcomeOf(err), "error", err)
		sleep.For(ctx, attemptPause)
	}
}

// attempt sends an order once. All attempts have the same key.
func (c *Client) attempt(ctx context.Context, o Order) error {
	ctx, cancel := context.WithTimeout(ctx, c.AttemptTimeout)
	defer cancel()
	req := &bankv1.TransferRequest{Order: o.Number, To: o.To, Cents: o.Cents}
	if o.Atomically {
		return c.Bank.Transfer(ctx, c.Node, o.From, req)
	}
	ctx = cajun.WithIdempotencyKey(ctx, o.key())
	_, err := bankv1cajun.NewAccountPid(c.Node, o.From).Transfer(ctx, req)
	return err
}
