package engine_test

import (
	"context"
	"errors"
	"testing"

	"github.com/cajun-go/cajun"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// echoOutside calls Echo as if its proto file declared AT_MOST_ONCE, so the call is outside of its caller's transaction.
func echoOutside(ctx context.Context, from cajun.Caller, key, text string) (*probev1.EchoReply, error) {
	kind := &cajun.Kind{Name: probev1cajun.EchoKind, Delivery: cajun.AtMostOnce}
	echo := cajun.NewMethod[*probev1.EchoRequest, *probev1.EchoReply](kind, "Echo", cajun.MethodOptions{})
	return echo.Call(ctx, cajun.NewPid(from, kind, key), &probev1.EchoRequest{Text: text})
}

// TestUndeclaredDynamicCallJoins calls a stateless actor through its descriptor, from a host and from a node that has only its schema.
func TestUndeclaredDynamicCallJoins(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startProbes(t, 1)
		ctx := testContext(t)
		payee := w.counterOn(0, 0, "payee")
		w.on("pay", func(ctx context.Context, self *cajun.Self) error {
			_, err := counterFrom(self, key(payee)).AddOnce(ctx, &probev1.AddRequest{Amount: 1})
			return err
		})

		rejected := errors.New("rejected")
		for _, node := range []*cajun.Node{w.Node(0), w.Client()} {
			kind, err := node.Kind(ctx, probev1cajun.EchoKind)
			if err != nil {
				t.Fatal(err)
			}
			echo, _ := kind.Method("Echo")
			for _, result := range []error{rejected, nil} {
				err := cajun.Atomically(ctx, node, func(ctx context.Context) error {
					if _, err := echo.Call(ctx, node, "teller", &probev1.EchoRequest{Text: "pay"}); err != nil {
						return err
					}
					return result
				})
				if !errors.Is(err, result) {
					t.Errorf("the error is %v, want %v", err, result)
				}
			}
		}
		wantSum(t, payee, 2, 2)
	})
}
