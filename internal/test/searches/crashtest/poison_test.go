//go:build slow && unix

package crashtest

import (
	"context"
	"os"
	"strings"
	"syscall"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/searches/crashtest/internal/process"
)

// The work of poisoners is poison messages: it ends their node.
var (
	poisoners = &cajun.Kind{Name: "crash.v1.Poisoner", Delivery: guarantee.ExactlyOnce, Shards: 4}
	once      = cajun.MethodOptions{Retry: guarantee.RetryPolicy{MaxAttempts: 1}}
	exit      = cajun.NewOneWay[*wrapperspb.BoolValue](poisoners, "Exit", once)
	render    = cajun.NewOneWay[*wrapperspb.BoolValue](poisoners, "Render", once)
	pass      = cajun.NewOneWay[*wrapperspb.BoolValue](poisoners, "Pass", once)
)

func hostPoisoners() cajun.Option {
	return cajun.Host(poisoners, func(self *cajun.Self) (*cajun.Self, error) { return self, nil },
		cajun.HandleOneWay(exit, func(*cajun.Self, context.Context, *wrapperspb.BoolValue) error {
			os.Exit(3)
			return nil
		}),
		cajun.HandleOneWay(pass, func(self *cajun.Self, ctx context.Context, r *wrapperspb.BoolValue) error {
			return exit.Send(ctx, cajun.NewPid(self, poisoners, "receiver"), r)
		}),
		cajun.HandleProcess(render, func(p *cajun.Process[*cajun.Self], _ *wrapperspb.BoolValue) error {
			return p.Step("render", func(ctx context.Context, _ string) error {
				if err := syscall.Kill(os.Getpid(), syscall.SIGKILL); err != nil {
					return err
				}
				<-ctx.Done()
				return ctx.Err()
			})
		}))
}

// TestPoison stores work that ends each process that runs it, and starts these again as a supervisor does.
func TestPoison(t *testing.T) {
	t.Parallel()
	sorts := map[string]func(context.Context, cajun.Pid) error{
		"message": func(ctx context.Context, pid cajun.Pid) error { return pass.Send(ctx, pid, wrapperspb.Bool(true)) },
		"step":    func(ctx context.Context, pid cajun.Pid) error { return render.Send(ctx, pid, wrapperspb.Bool(true)) },
		"timer": func(ctx context.Context, pid cajun.Pid) error {
			return cajun.Schedule(ctx, func(ctx context.Context, r *wrapperspb.BoolValue) error { return exit.Send(ctx, pid, r) },
				wrapperspb.Bool(true), cajun.Timer{Name: "exit", After: time.Millisecond})
		},
	}
	for sort, begin := range sorts {
		t.Run(sort, func(t *testing.T) {
			t.Parallel()
			c := start(t, 2, usualTTL)
			begun := make(chan error, 1) // the node may end before it answers
			go func() { begun <- begin(t.Context(), cajun.NewPid(c.caller, poisoners, sort)) }()
			crashes, letter := c.superviseUntilDeadLetter()
			if err := <-begun; err != nil {
				t.Error(err)
			}
			// A crash is not counted if the work has moved to another node in the very moment after the crash before.
			if letter.Attempts != 3 || crashes < 4 || crashes > 8 || !strings.Contains(letter.Reason, "its node crashed") {
				t.Errorf("after %d crashes: %+v", crashes, letter)
			}
		})
	}
}

// glance returns the timeout of a request between two looks of a supervisor at its nodes. It grows, so that it is long enough on a slow
// machine, too.
func glance(began time.Time) time.Duration { return 200*time.Millisecond + time.Since(began)/10 }

// superviseUntilDeadLetter starts the nodes again that end, until a poisoner has a dead letter.
func (c *cluster) superviseUntilDeadLetter() (crashes int, letter cajun.DeadLetter) {
	c.t.Helper()
	began := time.Now()
	c.eventually("a dead letter", func() bool {
		for i, node := range c.nodes {
			select {
			case <-node.Ended():
				crashes++
				c.nodes[i] = process.Launch(c.t, roleNode, nodeName(i), c.settings(i)) // it may end before it is ready
			default:
			}
		}
		ctx, cancel := context.WithTimeout(c.t.Context(), glance(began))
		defer cancel()
		for l, err := range c.caller.DeadLetters(ctx, poisoners.Name) {
			if err == nil {
				letter = l
			}
		}
		return letter.Reason != ""
	})
	return crashes, letter
}
