package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
)

// This file adds idempotency keys, dead letters and ended processes to the load.

const (
	// firstKeys is the number of idempotency keys that a clerk has before the update, and maxKeys the highest number.
	firstKeys, maxKeys = 200, 10_000
	// maxTasks is the highest number of dead letters, and of processes, of one clerk. An actor keeps 100 ended processes.
	maxTasks = 95
	// settleTimeout is the time for the last messages and processes. Only a fault uses it up.
	settleTimeout = 2 * time.Minute
)

type number = wrapperspb.Int64Value

// clerks describes a kind whose actors count their calls.
type clerks struct {
	kind        *cajun.Kind
	count       *cajun.Method[*number, *number]
	refuse, run *cajun.OneWay[*number]
}

func newClerks() clerks {
	kind := &cajun.Kind{Name: "update.v1.Clerk", Shards: 16, Delivery: guarantee.ExactlyOnce}
	return clerks{kind: kind, count: cajun.NewMethod[*number, *number](kind, "Count", cajun.MethodOptions{}),
		refuse: cajun.NewOneWay[*number](kind, "Refuse", cajun.MethodOptions{Retry: guarantee.RetryPolicy{MaxAttempts: 1}}),
		run:    cajun.NewOneWay[*number](kind, "Run", cajun.MethodOptions{})}
}

func (c clerks) host() cajun.Option {
	return cajun.HostWithState(c.kind, func(_ *cajun.Self, calls *number) (*number, error) { return calls, nil },
		cajun.Handle(c.count, func(calls *number, _ context.Context, _ *number) (*number, error) {
			calls.Value++
			return wrapperspb.Int64(calls.Value), nil
		}),
		cajun.HandleOneWay(c.refuse, func(*number, context.Context, *number) error { return errors.New("the clerk refuses") }),
		cajun.HandleProcess(c.run, func(p *cajun.Process[*number], _ *number) error {
			return p.Step("work", func(context.Context, string) error { return nil })
		}))
}

// customer is the only caller of a clerk.
type customer struct {
	clerks
	node *cajun.Node
	key  string
	// keys and tasks count what the customer has sent. dead and ended count what the clerk has shown last.
	keys, tasks, dead, ended int
}

// ask makes the call with the n-th idempotency key. Its first run has returned n.
func (c *customer) ask(ctx context.Context, n int) error {
	reply, err := c.count.Call(cajun.WithIdempotencyKey(ctx, fmt.Sprint("key-", n)), cajun.NewPid(c.node, c.kind, c.key), new(number))
	if err == nil && reply.GetValue() != int64(n) {
		err = fmt.Errorf("the call with key %d returns %d", n, reply.GetValue())
	}
	return err
}

// askNew makes a call with a new key.
func (c *customer) askNew(ctx context.Context) error {
	if c.keys == maxKeys {
		return nil
	}
	c.keys++
	return c.ask(ctx, c.keys)
}

// visit makes the calls of the n-th round. It repeats a recent key and any key, which other versions may have stored.
func (c *customer) visit(ctx context.Context, n int) error {
	random := rand.New(rand.NewPCG(uint64(n), uint64(c.keys)))
	err := errors.Join(c.askNew(ctx), c.ask(ctx, c.keys-random.IntN(20)), c.ask(ctx, 1+random.IntN(c.keys)))
	if n%4 != 0 {
		return err
	}
	if pid := cajun.NewPid(c.node, c.kind, c.key); c.tasks < maxTasks {
		c.tasks++
		err = errors.Join(err, c.run.Send(ctx, pid, new(number)), c.refuse.Send(ctx, pid, new(number)))
	}
	return errors.Join(err, c.look(ctx))
}

// look checks that the clerk has not lost a dead letter or an ended process, and has none twice.
func (c *customer) look(ctx context.Context) error {
	shown, err := extend.Engine(c.node).Admin().GetActor(ctx, &adminv1.GetActorRequest{Kind: c.kind.Name, Key: c.key})
	if connect.CodeOf(err) == connect.CodeDeadlineExceeded && ctx.Err() == nil {
		return nil // a node has only two seconds for the question of an operator. The audit asks until it has the answer.
	} else if err != nil {
		return err
	}
	dead := len(shown.GetDeadLetters())
	ended := 0
	for _, p := range shown.GetProcesses() {
		if p.GetStatus() == adminv1.Process_STATUS_ENDED {
			ended++
		}
	}
	if dead < c.dead || ended < c.ended || max(dead, ended) > c.tasks {
		err = fmt.Errorf("%d dead letters and %d ended processes after %d and %d, of %d", dead, ended, c.dead, c.ended, c.tasks)
	}
	c.dead = dead
	c.ended = ended
	return err
}

// audit repeats all keys, and waits for all dead letters and ended processes.
func (c *customer) audit(ctx context.Context) error {
	for n := 1; n <= c.keys; n++ {
		if err := c.ask(ctx, n); err != nil {
			return err
		}
	}
	for deadline := time.Now().Add(settleTimeout); min(c.dead, c.ended) < c.tasks; time.Sleep(thinkTime) {
		if err := c.look(ctx); err != nil || time.Now().After(deadline) {
			return errors.Join(err, fmt.Errorf("%d dead letters and %d ended processes of %d", c.dead, c.ended, c.tasks))
		}
	}
	listed := 0
	for letter, err := range c.node.DeadLetters(ctx, c.kind.Name) {
		if err != nil {
			return err
		} else if letter.Key == c.key {
			listed++
		}
	}
	if listed != c.tasks {
		return fmt.Errorf("the list has %d dead letters, want %d", listed, c.tasks)
	}
	return nil
}
