package cajun_test

import (
	"context"
	"fmt"
	"testing"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	runtime "github.com/cajun-go/cajun/runtime"
)

// TestOptionsOfCalls checks the old names of the options that travel in a context. They call the old names in package cajun.
func TestOptionsOfCalls(t *testing.T) {
	type text = wrapperspb.StringValue
	kind := &cajun.Kind{Name: "test.v1.Mirror"}
	look := cajun.NewMethod[*text, *text](kind, "Look", cajun.MethodOptions{})
	c := cajuntest.Start(t, 1, cajun.HostWithState(kind, func(_ *cajun.Self, s *text) (*text, error) { return s, nil },
		cajun.Handle(look, func(_ *text, ctx context.Context, _ *text) (*text, error) {
			call, _ := cajun.CallFrom(ctx)
			return wrapperspb.String(fmt.Sprint(call.Level, call.Header("color"))), nil
		})))
	for want, ctx := range map[string]context.Context{
		fmt.Sprint(cajun.AtLeastOnce):       runtime.Deliver(t.Context(), cajun.AtLeastOnce),
		fmt.Sprint(cajun.ExactlyOnce):       runtime.Idempotent(t.Context(), "order-1"),
		fmt.Sprint(cajun.AtMostOnce, "red"): runtime.SetHeader(t.Context(), "color", "red"),
	} {
		if got, err := look.Call(ctx, cajun.NewPid(c.Node(0), kind, "a"), new(text)); err != nil || got.GetValue() != want {
			t.Errorf("the handler gets %q, want %q: %v", got.GetValue(), want, err)
		}
	}
}
