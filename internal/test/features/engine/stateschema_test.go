package engine_test

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/store/stateschema"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/link/memlink"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state/memstate"
)

// versions starts nodes of several versions of one program. Their actors have a state with one field, whose type
// differs.
type versions struct {
	t        *testing.T
	metadata *memmeta.Store
	state    *memstate.Store
	network  *memlink.Network
}

func newVersions(t *testing.T) *versions {
	v := &versions{t, memmeta.New(), memstate.New(), memlink.NewNetwork()}
	t.Cleanup(func() {
		v.metadata.Close()
		v.state.Close()
	})
	return v
}

var (
	cellKind = &cajun.Kind{Name: "test.Cell"}
	cellSwap = cajun.NewMethod[*wrapperspb.BytesValue, *wrapperspb.BytesValue](cellKind, "Swap", cajun.MethodOptions{})
)

type cell struct{ state proto.Message }

// Swap returns the state as text. A request that is not empty replaces the state.
func (c *cell) Swap(_ context.Context, r *wrapperspb.BytesValue) (*wrapperspb.BytesValue, error) {
	field := c.state.ProtoReflect().Descriptor().Fields().ByNumber(1)
	old := c.state.ProtoReflect().Get(field).String()
	if len(r.GetValue()) > 0 {
		if err := proto.Unmarshal(r.GetValue(), c.state); err != nil {
			return nil, err
		}
	}
	return wrapperspb.Bytes([]byte(old)), nil
}

// cells is a program whose cells have a state of type S.
func cells[S proto.Message]() cajun.Option {
	return cajun.HostWithState(cellKind, func(_ *cajun.Self, state S) (*cell, error) { return &cell{state}, nil },
		cajun.Handle(cellSwap, (*cell).Swap))
}

func (v *versions) start(opts ...cajun.Option) (*cajun.Node, error) {
	return cajun.Start(v.t.Context(), cajun.WithMetadata(v.metadata), cajun.WithState(v.state), cajun.WithTransport(v.network.Transport()),
		harness.Quiet(), cajun.Options(opts...), neutral.Options(v.t))
}

// run starts a node, calls f and stops the node.
func (v *versions) run(program cajun.Option, f func(swap func(key string, state proto.Message) (string, error))) {
	v.t.Helper()
	node, err := v.start(program)
	if err != nil {
		v.t.Fatal(err)
	}
	defer node.Close()
	f(func(key string, state proto.Message) (string, error) {
		request := new(wrapperspb.BytesValue)
		if state != nil {
			request.Value, _ = proto.Marshal(state)
		}
		reply, err := cellSwap.Call(testContext(v.t), cajun.NewPid(node, cellKind, key), request)
		return string(reply.GetValue()), err
	})
}

// holds checks the state of an actor, and then replaces it.
func (v *versions) holds(program cajun.Option, key, want string, next proto.Message) {
	v.t.Helper()
	v.run(program, func(swap func(string, proto.Message) (string, error)) {
		v.t.Helper()
		if got, err := swap(key, next); got != want || err != nil {
			v.t.Errorf("the state of %s is %q (%v), want %q", key, got, err, want)
		}
	})
}

// TestProgramWithChangedStateIsRefused checks that a program whose state message cannot read the stored states does not
// start, and that the earlier program still finds them. It also holds after the loss of the metadata store.
func TestProgramWithChangedStateIsRefused(t *testing.T) {
	v := newVersions(t)
	v.holds(cells[*wrapperspb.Int64Value](), "a", "0", wrapperspb.Int64(7))
	refused := func(opts ...cajun.Option) {
		t.Helper()
		node, err := v.start(append(opts, cells[*wrapperspb.StringValue]())...)
		if err == nil {
			node.Close()
			t.Fatal("the program has started")
		}
		want := `test.Cell: google.protobuf.StringValue: "string value = 1" was "int64 value = 1" before: stored values would ` +
			`be read as unset`
		if !errors.Is(err, cajun.ErrSchemaRefused) || !strings.Contains(err.Error(), want) {
			t.Errorf("got the error %v, want %q", err, want)
		}
	}
	refused()
	refused(cajun.WithSchemaReset("123"))
	v.metadata.Close()
	v.metadata = memmeta.New()
	id, err := v.state.Cluster(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	refused(cajun.WithRecovery(id))
	v.holds(cells[*wrapperspb.Int64Value](), "a", "7", nil)
}

// TestRollbackReadsOnlyValuesThatFit checks that a program can be rolled back after a field got a wider type. Values
// that fit are read, and an actor with another value refuses calls without changing the value.
func TestRollbackReadsOnlyValuesThatFit(t *testing.T) {
	v := newVersions(t)
	before := cells[*wrapperspb.Int32Value]()
	after := cells[*wrapperspb.Int64Value]()
	v.holds(before, "small", "0", wrapperspb.Int32(-5))
	v.holds(after, "small", "-5", wrapperspb.Int64(-6))
	v.holds(after, "large", "0", wrapperspb.Int64(1<<40+1))
	v.holds(before, "small", "-6", wrapperspb.Int32(6))
	v.run(before, func(swap func(string, proto.Message) (string, error)) {
		got, err := swap("large", wrapperspb.Int32(1))
		if connect.CodeOf(err) != connect.CodeDataLoss || !strings.Contains(err.Error(), "does not fit") {
			t.Errorf("a value that does not fit was read as %q: %v", got, err)
		}
	})
	v.holds(after, "large", "1099511627777", nil)
	v.holds(after, "small", "6", nil)
}

// TestOnlyOneOfTwoSchemasStarts starts two programs at once that cannot read each other's states.
func TestOnlyOneOfTwoSchemasStarts(t *testing.T) {
	thorough.Slow(t, "it takes a second or more")
	for range 20 {
		v := newVersions(t)
		var all sync.WaitGroup
		nodes := make([]*cajun.Node, 4)
		errs := make([]error, 4)
		for i := range nodes {
			program := cells[*wrapperspb.Int64Value]()
			if i%2 == 1 {
				program = cells[*wrapperspb.StringValue]()
			}
			all.Go(func() { nodes[i], errs[i] = v.start(program) })
		}
		all.Wait()
		for i, node := range nodes {
			if node != nil {
				defer node.Close()
			} else if !errors.Is(errs[i], cajun.ErrSchemaRefused) {
				t.Fatal(errs[i])
			}
			if (node == nil) == (nodes[1-i%2] == nil) {
				t.Fatalf("of two programs, both or none started: %v", errs)
			}
		}
	}
}

// TestSchemaReset checks that the code in the error lets the changed program start, and has no effect for other
// changes. An actor with an old state still does not read it wrongly.
func TestSchemaReset(t *testing.T) {
	v := newVersions(t)
	v.holds(cells[*wrapperspb.Int64Value](), "a", "0", wrapperspb.Int64(7))
	_, err := v.start(cells[*wrapperspb.StringValue]())
	code := regexp.MustCompile(`WithSchemaReset\("(\w+)"\)`).FindStringSubmatch(fmt.Sprint(err))
	if code == nil {
		t.Fatalf("the error contains no code: %v", err)
	}
	reset := cajun.WithSchemaReset(code[1])
	if node, err := v.start(cells[*wrapperspb.DoubleValue](), reset); err == nil {
		node.Close()
		t.Error("the code has an effect for another change")
	}
	v.run(cajun.Options(cells[*wrapperspb.StringValue](), reset), func(swap func(string, proto.Message) (string, error)) {
		if _, err := swap("b", wrapperspb.String("new")); err != nil {
			t.Error(err)
		}
		if got, err := swap("a", nil); connect.CodeOf(err) != connect.CodeDataLoss {
			t.Errorf("the old state was read as %q (%v)", got, err)
		}
	})
	if node, err := v.start(cells[*wrapperspb.Int64Value](), reset); err == nil {
		node.Close()
		t.Error("the code has an effect a second time")
	}
	v.holds(cells[*wrapperspb.StringValue](), "b", "new", nil)
}

// TestOperatorsResetSchemas checks that operators see the schemas of a kind, and can reset them while a node runs.
func TestOperatorsResetSchemas(t *testing.T) {
	v := newVersions(t)
	old, err := v.start(cells[*wrapperspb.Int64Value]())
	if err != nil {
		t.Fatal(err)
	}
	defer old.Close()
	admin := extend.Engine(old).Admin()
	schemas := func() int {
		t.Helper()
		reply, err := admin.GetStateSchemas(t.Context(), &adminv1.GetStateSchemasRequest{Kind: "test.Cell"})
		if err != nil {
			t.Fatal(err)
		}
		return len(reply.GetSchemas())
	}
	if n := schemas(); n != 1 {
		t.Errorf("the kind has %d schemas, want 1", n)
	}
	reply, err := admin.ResetStateSchemas(t.Context(), &adminv1.ResetStateSchemasRequest{Kind: "test.Cell"})
	if err != nil || !reply.GetWasKnown() || schemas() != 0 {
		t.Errorf("the reset returned %v, %v", reply, err)
	}
	if _, err := admin.GetStateSchemas(t.Context(), &adminv1.GetStateSchemasRequest{Kind: "test.Other"}); connect.CodeOf(err) != connect.CodeNotFound {
		t.Errorf("the error for an unknown kind is %v", err)
	}
	node, err := v.start(cells[*wrapperspb.StringValue]())
	if err != nil {
		t.Fatal(err)
	}
	node.Close()
}

// TestChangedRequestIsNotReadWrongly stores a message whose handler fails. The next program has declared the request
// differently, and starts with a reset. Its handler must not run with an empty request.
func TestChangedRequestIsNotReadWrongly(t *testing.T) {
	v := newVersions(t)
	options := cajun.MethodOptions{Delivery: guarantee.AtLeastOnce}
	before := cajun.NewOneWay[*wrapperspb.Int64Value](cellKind, "Note", options)
	after := cajun.NewOneWay[*wrapperspb.StringValue](cellKind, "Note", options)
	spawn := func(_ *cajun.Self, state *wrapperspb.Int64Value) (*cell, error) { return &cell{state}, nil }
	failed := make(chan struct{}, 100)
	old, err := v.start(cajun.HostWithState(cellKind, spawn, cajun.HandleOneWay(before,
		func(*cell, context.Context, *wrapperspb.Int64Value) error {
			failed <- struct{}{}
			return errors.New("not now")
		})))
	if err != nil {
		t.Fatal(err)
	}
	defer old.Close()
	if err := before.Send(testContext(t), cajun.NewPid(old, cellKind, "a"), wrapperspb.Int64(7)); err != nil {
		t.Fatal(err)
	}
	receive(t, "the first run of the handler", failed)
	old.Close()

	program := cajun.HostWithState(cellKind, spawn, cajun.HandleOneWay(after,
		func(_ *cell, _ context.Context, r *wrapperspb.StringValue) error {
			t.Errorf("the handler has run with the request %q", r.GetValue())
			return nil
		}))
	_, err = v.start(program)
	refused := new(stateschema.RefusedError)
	if !errors.As(err, &refused) {
		t.Fatalf("without a reset, the error is %v", err)
	}
	node, err := v.start(program, cajun.WithSchemaReset(refused.Code))
	if err != nil {
		t.Fatal(err)
	}
	defer node.Close()
	ctx := testContext(t)
	for {
		reply, err := extend.Engine(node).Admin().GetActor(ctx, &adminv1.GetActorRequest{Kind: "test.Cell", Key: "a"})
		if err == nil && len(reply.GetReceived()) == 0 && len(reply.GetDeadLetters()) == 0 {
			t.Fatal("the message is lost")
		}
		if strings.Contains(fmt.Sprint(reply.GetReceived(), reply.GetDeadLetters()), "has another type") {
			return
		}
		select {
		case <-ctx.Done():
			t.Fatalf("the message has no error: %v, %v", reply, err)
		case <-time.After(5 * time.Millisecond):
		}
	}
}
