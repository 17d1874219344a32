package bench

import (
	"context"
	"errors"
	"testing"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state/memstate"
)

// BenchmarkKeep calls a local counter at EXACTLY_ONCE, whose handler counts and then returns a reply, an error, or an error with
// cajun.Keep. The store is in memory, so the differences are those of the engine.
func BenchmarkKeep(b *testing.B) {
	refusal := connect.NewError(connect.CodeResourceExhausted, "too many attempts")
	b.Run("reply", func(b *testing.B) { run(b, 1, startThrottle(b, nil)) })
	b.Run("rolled-back", func(b *testing.B) { run(b, 1, startThrottle(b, refusal)) })
	b.Run("kept", func(b *testing.B) { run(b, 1, startThrottle(b, cajun.Keep(refusal))) })
}

// startThrottle starts the node of BenchmarkKeep with a handler that returns result, and returns the call.
func startThrottle(b *testing.B, result error) func(int) error {
	type number = *wrapperspb.Int64Value
	kind := &cajun.Kind{Name: "bench.v1.Throttle", Shards: 1, Delivery: guarantee.ExactlyOnce}
	try := cajun.NewMethod[number, number](kind, "Try", cajun.MethodOptions{})
	host := cajun.HostWithState(kind, func(_ *cajun.Self, attempts number) (*throttle, error) { return &throttle{attempts}, nil },
		cajun.Handle(try, func(t *throttle, _ context.Context, n number) (number, error) {
			t.attempts.Value++
			return n, result
		}))

	meta := memmeta.New()
	records := memstate.New()
	b.Cleanup(func() {
		meta.Close()
		records.Close()
	})
	node, err := cajun.Start(b.Context(), cajun.WithMetadata(meta), cajun.WithState(records), cajun.WithLogger(quiet()), host)
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { node.Close() })

	pid := cajun.NewPid(node, kind, "a")
	req := wrapperspb.Int64(1)
	return func(int) error {
		_, err := try.Call(context.Background(), pid, req)
		switch {
		case result == nil:
			return err
		case connect.CodeOf(err) != connect.CodeOf(result):
			return errors.Join(errors.New("the call lacks the error of its handler"), err)
		}
		return nil
	}
}

// throttle is the actor of BenchmarkKeep.
type throttle struct{ attempts *wrapperspb.Int64Value }
