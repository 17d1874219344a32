package engine_test

import (
	"context"
	"math"
	"testing"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	formsv1 "github.com/cajun-go/cajun/internal/test/support/gen/forms/v1"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
)

// This file checks that a message arrives in the same form on the caller's node as on another one.

func TestInvalidRequestIsRefusedEverywhere(t *testing.T) {
	t.Parallel()
	fakeTimeOnce(t, func(t *testing.T, w *probes) {
		ctx := testContext(t)
		for owner := range 2 {
			echo := w.echoOn(0, owner, "e")
			counter := w.counterOn(0, owner, "c")
			_, flat := echo.Echo(ctx, &probev1.EchoRequest{Text: latin1})
			_, immutable := echo.EchoShared(ctx, &probev1.EchoRequest{Text: latin1})
			_, nested := counter.Add(ctx, &probev1.AddRequest{Labels: map[string]int64{latin1: 1}})
			oneWay := counter.Note(ctx, &probev1.AddRequest{Script: latin1})
			for _, err := range []error{flat, immutable, nested, oneWay} {
				wantRefusal(t, err, connect.CodeInvalidArgument, "cannot be encoded", "UTF-8")
			}
		}
	})
}

func TestCopiesKeepNegativeZero(t *testing.T) {
	t.Parallel()
	zero := math.Copysign(0, -1)
	bubble.Test(t, func(t *testing.T) {
		wantSameReply(t, &formsv1.Scalars{Double: zero, Float: float32(zero)})
		wantSameReply(t, &formsv1.Mixed{Nested: &formsv1.Scalars{Double: zero}})
		wantSameReply(t, wrapperspb.Double(zero)) // it has no text that needs a check

		var topic cajun.Topic[*wrapperspb.DoubleValue]
		events := topic.Subscribe(t.Context(), wrapperspb.Double(zero))
		if err := topic.Publish(t.Context(), wrapperspb.Double(zero)); err != nil {
			t.Fatal(err)
		}
		count := 0
		for event, err := range events {
			if !math.Signbit(event.GetValue()) {
				t.Errorf("event %d is %v, %v", count, event, err)
			}
			count++
			if count == 2 {
				break
			}
		}
	})
}

// wantSameReply calls a local actor that returns its request, and compares the encodings.
func wantSameReply[M proto.Message](t *testing.T, request M) {
	t.Helper()
	kind := &cajun.Kind{Name: "probe.v1.Mirror", Delivery: guarantee.AtMostOnce, Shards: 1}
	method := cajun.NewMethod[M, M](kind, "Reflect", cajun.MethodOptions{})
	w := startProbes(t, 1, cajun.Host(kind, func(self *cajun.Self) (*cajun.Self, error) { return self, nil },
		cajun.Handle(method, func(_ *cajun.Self, _ context.Context, m M) (M, error) { return m, nil })))

	reply, err := method.Call(t.Context(), cajun.NewPid(w.Node(0), kind, "a"), request)
	got, _ := proto.Marshal(reply)
	want, _ := proto.Marshal(request)
	if err != nil || string(got) != string(want) {
		t.Errorf("a %T has come back as %x, %v, want %x", request, got, err, want)
	}
}
