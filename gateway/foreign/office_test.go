//go:build slow

// Package foreign tests the gateway with clients of other projects: curl, grpcurl, buf, and Connect
// for JavaScript in Node and in a browser. It contains only tests. ".ci/run clients" installs
// these clients, and runs the tests.
//
// It is a module of its own, because it needs chromedp. It cannot be in internal/test/browser, because its actors are in gateway/internal.
package foreign

import (
	"context"
	"iter"
	"sync"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/gateway"
	deskv1 "github.com/cajun-go/cajun/gateway/internal/gen/desk/v1"
	"github.com/cajun-go/cajun/gateway/internal/gen/desk/v1/deskv1cajun"
)

// patience is the timeout of one step of a test.
const patience = time.Minute

// office is a cluster with desk actors and gateways.
type office struct {
	*cajuntest.Cluster
	// here is the base URL of a gateway on a node that hosts desks. elsewhere is the base URL of a
	// gateway on another node.
	here, elsewhere string

	mu sync.Mutex
	// readers contains the context of the latest stream for each desk. runs counts the runs of the
	// other handlers.
	readers map[string]context.Context
	runs    map[string]int
}

// open starts a cluster with three nodes. Two nodes host desks. The first node and the third one
// have a gateway.
func open(t *testing.T, opts ...gateway.Option) *office {
	t.Helper()
	o := &office{Cluster: cajuntest.Start(t, 0), readers: map[string]context.Context{}, runs: map[string]int{}}
	here := o.Add(o.host(), gateway.With("127.0.0.1:0", opts...))
	o.Add(o.host())
	elsewhere := o.Add(gateway.With("127.0.0.1:0", opts...))
	o.here, o.elsewhere = o.base(t, here), o.base(t, elsewhere)
	return o
}

// base returns the URL of a node's gateway.
func (o *office) base(t *testing.T, node int) string {
	t.Helper()
	n := o.Node(node)
	// The node may see its own record with a delay.
	for ctx := bounded(t); ctx.Err() == nil; {
		if m, _ := n.Member(n.ID()); m.Gateway != "" {
			return "http://" + m.Gateway
		}
	}
	t.Fatalf("node %d publishes no gateway", node)
	return ""
}

// eachGateway runs a test with both gateways.
func (o *office) eachGateway(t *testing.T, f func(t *testing.T, base string)) {
	t.Run("hosted here", func(t *testing.T) { f(t, o.here) })
	t.Run("hosted elsewhere", func(t *testing.T) { f(t, o.elsewhere) })
}

func (o *office) host() cajun.Option {
	return deskv1cajun.HostDesk(func(self *cajun.Self, s *deskv1.DeskState) (*desk, error) {
		return &desk{office: o, key: self.Key(), state: s}, nil
	})
}

// add calls a desk from within the cluster.
func (o *office) add(t *testing.T, key string, amount int64) {
	t.Helper()
	if _, err := deskv1cajun.NewDeskPid(o.Client(), key).Add(bounded(t), &deskv1.AddRequest{Amount: amount}); err != nil {
		t.Fatal(err)
	}
}

func (o *office) ran(key string) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.runs[key]++
}

func (o *office) runsOf(key string) int {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.runs[key]
}

// reader returns the context of a desk's latest stream, or nil.
func (o *office) reader(key string) context.Context {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.readers[key]
}

// awaitLeft waits until the latest stream of a desk has ended.
func (o *office) awaitLeft(t *testing.T, key string) {
	t.Helper()
	reader := o.reader(key)
	if reader == nil {
		t.Fatalf("%s has had no stream", key)
	}
	select {
	case <-reader.Done():
	case <-bounded(t).Done():
		t.Fatal("the stream goes on without its reader")
	}
}

// desk implements the actor Desk.
type desk struct {
	office *office
	key    string
	state  *deskv1.DeskState
	counts cajun.Topic[*deskv1.AddResponse]
}

func (d *desk) Add(ctx context.Context, r *deskv1.AddRequest) (*deskv1.AddResponse, error) {
	d.office.ran(d.key)
	if r.GetAmount() < 0 {
		return nil, connect.Errorf(connect.CodeOutOfRange, "cannot add %d", r.GetAmount())
	}
	d.state.Sum += r.GetAmount()
	count := &deskv1.AddResponse{Desk: d.key, Sum: d.state.Sum}
	return count, d.counts.Publish(ctx, count)
}

// Try runs a script: "refuse" returns an error, "wait" waits until the caller cancels, and "left"
// waits until the latest stream of the desk has ended. "flood" publishes more events than a
// subscriber can be behind, and "garbage" one that cannot be encoded.
func (d *desk) Try(ctx context.Context, r *deskv1.TryRequest) (*deskv1.TryResponse, error) {
	d.office.ran(d.key)
	switch r.GetScript() {
	case "refuse":
		return nil, connect.NewError(connect.CodeNotFound, "no such thing")
	case "flood":
		for range 5000 {
			if err := d.counts.Publish(ctx, &deskv1.AddResponse{Desk: d.key, Sum: d.state.Sum}); err != nil {
				return nil, err
			}
		}
	case "garbage":
		if err := d.counts.Publish(ctx, &deskv1.AddResponse{Desk: "\xff"}); err != nil {
			return nil, err
		}
	case "wait":
		<-ctx.Done()
		return nil, ctx.Err()
	case "left":
		reader := d.office.reader(d.key)
		if reader == nil {
			return nil, connect.Errorf(connect.CodeFailedPrecondition, "%s has had no stream", d.key)
		}
		select {
		case <-reader.Done():
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
	reply := &deskv1.TryResponse{Desk: d.key, Padding: r.GetPadding(), Headers: map[string]string{}}
	call, _ := cajun.CallFrom(ctx)
	for name, value := range call.Headers {
		reply.Headers[name] = value
	}
	if deadline, ok := ctx.Deadline(); ok {
		reply.Left = time.Until(deadline).Milliseconds()
	}
	return reply, nil
}

func (d *desk) Look(ctx context.Context, r *deskv1.LookRequest) (*deskv1.AddResponse, error) {
	d.office.ran(d.key)
	return &deskv1.AddResponse{Desk: d.key, Sum: d.state.GetSum()}, nil
}

func (d *desk) Watch(ctx context.Context, r *deskv1.LookRequest) (iter.Seq2[*deskv1.AddResponse, error], error) {
	d.office.mu.Lock()
	d.office.readers[d.key] = ctx
	d.office.mu.Unlock()
	return d.counts.Subscribe(ctx, &deskv1.AddResponse{Desk: d.key, Sum: d.state.GetSum()}), nil
}

func (d *desk) Tell(ctx context.Context, r *deskv1.AddRequest) error {
	_, err := d.Add(ctx, r)
	return err
}

func (d *desk) TellOnce(ctx context.Context, r *deskv1.AddRequest) error { return d.Tell(ctx, r) }

// bounded returns a context for one step of a test.
func bounded(t *testing.T) context.Context {
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	t.Cleanup(cancel)
	return ctx
}
