package bench

import (
	"context"
	"testing"

	"github.com/cajun-go/cajun"
	benchv1 "github.com/cajun-go/cajun/bench/gen/bench/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state/memstate"
)

// BenchmarkNested calls an actor without a state, whose handler calls another one: on the same node, or over TCP on another node of this
// process. Without a declared delivery, the inner call joins a transaction if the node has a state store.
func BenchmarkNested(b *testing.B) {
	for _, where := range []string{"local", "remote"} {
		for _, c := range []struct {
			name     string
			declared guarantee.Level
			hasStore bool
		}{
			{"joined", guarantee.Unspecified, true},
			{"at-most-once", guarantee.AtMostOnce, true},
			{"no-store", guarantee.Unspecified, false},
		} {
			b.Run(where+"/"+c.name, func(b *testing.B) { run(b, 1, startNested(b, c.declared, c.hasStore, where == "remote")) })
		}
	}
}

// startNested starts the nodes of BenchmarkNested, and returns the outer call.
func startNested(b *testing.B, declared guarantee.Level, hasStore, isRemote bool) func(int) error {
	type message = *benchv1.EchoRequest
	outerKind := &cajun.Kind{Name: "bench.v1.Outer", Shards: 1}
	innerKind := &cajun.Kind{Name: "bench.v1.Inner", Shards: 1, Delivery: declared}
	outer := cajun.NewMethod[message, message](outerKind, "Echo", cajun.MethodOptions{})
	inner := cajun.NewMethod[message, message](innerKind, "Echo", cajun.MethodOptions{})
	spawn := func(self *cajun.Self) (*cajun.Self, error) { return self, nil }
	hostOuter := cajun.Host(outerKind, spawn, cajun.Handle(outer, func(self *cajun.Self, ctx context.Context, m message) (message, error) {
		return inner.Call(ctx, cajun.NewPid(self, innerKind, "inner"), m)
	}))
	hostInner := cajun.Host(innerKind, spawn, cajun.Handle(inner, func(_ *cajun.Self, _ context.Context, m message) (message, error) {
		return m, nil
	}))

	meta := memmeta.New()
	records := memstate.New()
	b.Cleanup(func() {
		meta.Close()
		records.Close()
	})
	stores := cajun.WithMetadata(meta)
	if hasStore {
		stores = cajun.Options(stores, cajun.WithState(records))
	}
	start := func(hosts ...cajun.Option) *cajun.Node {
		node, err := cajun.Start(b.Context(), stores, cajun.WithLogger(quiet()), cajun.Options(hosts...))
		if err != nil {
			b.Fatal(err)
		}
		b.Cleanup(func() { node.Close() })
		return node
	}

	hosts := []cajun.Option{hostOuter, hostInner}
	if isRemote {
		start(hostInner)
		hosts = hosts[:1]
	}
	pid := cajun.NewPid(start(hosts...), outerKind, "outer")
	req := &benchv1.EchoRequest{Payload: make([]byte, 32)}
	return func(int) error {
		_, err := outer.Call(context.Background(), pid, req)
		return err
	}
}
