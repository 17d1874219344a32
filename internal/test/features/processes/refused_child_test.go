package processes

import (
	"context"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/structpb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// An inbound interceptor refuses the start of a child. The parent gets that error as soon as no attempt follows.
func TestRefusedChildFailsParent(t *testing.T) {
	const outage = 5 * time.Minute // makes the start a dead letter that is retried
	for name, tt := range map[string]struct {
		// The starts get unavailable during away, and then code.
		away time.Duration
		code connect.Code
		// The parent has no error at the time at, and has it after a further slack.
		at, slack time.Duration
	}{
		"invalid":         {code: connect.CodeInvalidArgument},
		"denied":          {code: connect.CodePermissionDenied},
		"after an outage": {away: outage, code: connect.CodeInvalidArgument, at: outage - time.Second, slack: 10 * time.Minute},
		"given up":        {code: connect.CodeFailedPrecondition, at: day - time.Minute, slack: 10 * time.Minute},
	} {
		for _, key := range []string{"child", "parent"} {
			t.Run(name+" at "+key, func(t *testing.T) {
				harness.FakeTime(t, func(t *testing.T) {
					var isAway atomic.Bool
					refuse := around(func(ctx context.Context, call cajun.Call, req proto.Message, next cajun.Invoker) (proto.Message, error) {
						switch {
						case call.Method != "Shared":
							return next(ctx, call, req)
						case isAway.Load():
							return nil, connect.NewError(connect.CodeUnavailable, "the policy server is away")
						}
						return nil, connect.NewError(tt.code, "no research today")
					})
					var got atomic.Pointer[error]
					c := startAgents(t, func(p *process, n int64) (int64, error) {
						_, err := cajun.Await(p, "child", agent(p, key).Shared, number(n))
						return 0, p.Step("note", func(context.Context, string) error { got.Store(&err); return nil })
					}, nil, cajun.WithInbound(refuse.interceptor))

					isAway.Store(tt.away > 0)
					ctx, cancel := context.WithTimeout(t.Context(), time.Second)
					defer cancel()
					_, _ = agent(c.Client(), "parent").Plan(ctx, number(1)) // the process goes on
					if tt.at > 0 {
						c.Advance(tt.at)
						if err := got.Load(); err != nil {
							t.Fatalf("the parent has %v while the start is retried", *err)
						}
					}
					isAway.Store(false)
					c.Advance(tt.slack)
					time.Sleep(time.Second)

					if got.Load() == nil {
						t.Fatal("the parent still waits")
					}
					if err := *got.Load(); connect.CodeOf(err) != tt.code || !strings.Contains(err.Error(), "no research today") {
						t.Errorf("the parent has %v", err)
					}
					for l, err := range c.Client().DeadLetters(t.Context(), agents.Name) {
						t.Errorf("a Resend could start a child without a parent: %+v, %v", l, err)
					}
				})
			})
		}
	}
}

// TestFailedActivationDoesNotRefuseChild has a constructor whose own token has expired for a while. That says nothing about the start.
func TestFailedActivationDoesNotRefuseChild(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		renewed := time.Now().Add(3 * time.Second)
		construct := func(self *cajun.Self, state *structpb.Struct) (*order, error) {
			if self.Key() == "child" && time.Now().Before(renewed) {
				return nil, connect.NewError(connect.CodeUnauthenticated, "the token has expired")
			}
			return newOrder(self, state)
		}
		parent := replying(func(p *process, n int64) (int64, error) {
			reply, err := cajun.Await(p, "child", agent(p, "child").Shared, number(n))
			return reply.GetValue(), err
		})
		child := replying(func(_ *process, n int64) (int64, error) { return n + 1, nil })
		c := harness.Start(t, 3, cajun.HostWithState(agents, construct, cajun.HandleProcessWithReply(plan, parent.run),
			cajun.HandleProcessWithReply(shared, child.run)))

		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		if reply, err := agent(c.Client(), "parent").Plan(ctx, number(1)); reply.GetValue() != 2 {
			t.Errorf("the parent returns %v and %v", reply, err)
		}
	})
}
