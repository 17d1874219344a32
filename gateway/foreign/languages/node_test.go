//go:build slow

package languages

import (
	"context"
	"flag"
	"fmt"
	"io"
	"iter"
	"os"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunlocal"
	"github.com/cajun-go/cajun/gateway"
	deskv1 "github.com/cajun-go/cajun/gateway/internal/gen/desk/v1"
	"github.com/cajun-go/cajun/gateway/internal/gen/desk/v1/deskv1cajun"
)

// A fault is what a node does wrong. The node prints it when it happens.
type fault string

const (
	noFault fault = "none"
	// beforeCommit stops Add after it has changed the state.
	beforeCommit fault = "stopped before the commit"
	// beforeReply stops the gateway when it has the reply of the actor.
	beforeReply fault = "stopped before the reply"
)

// TestMain runs a node instead of the tests if startNode has started the program.
func TestMain(m *testing.M) {
	flag.Parse()
	if flag.Arg(0) != "node" {
		os.Exit(m.Run())
	}
	if err := serve(flag.Arg(1), fault(flag.Arg(2))); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// node is a child process with desks, a gateway, and a folder for its data.
type node struct {
	*process
	address string
}

// startNode starts a node with an empty folder.
func startNode(t *testing.T, f fault) *node {
	t.Helper()
	return startIn(t, t.TempDir(), "127.0.0.1:0", f)
}

// restart kills the node, and starts one without a fault that has the same folder and address.
func (n *node) restart() *node {
	n.t.Helper()
	n.kill()
	return startIn(n.t, n.cmd.Dir, n.address, noFault)
}

func startIn(t *testing.T, dir, address string, f fault) *node {
	t.Helper()
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	p := launch(t, dir, self, "node", address, string(f))
	return &node{p, p.next("gateway ")}
}

// serve runs a node until the standard input ends, so that no node outlives the tests.
func serve(address string, f fault) error {
	var opts []gateway.Option
	if f == beforeReply {
		opts = append(opts, gateway.WithInterceptors(withholdReplies))
	}
	refusals := new(atomic.Int32)
	n, err := cajun.Start(context.Background(), cajunlocal.With("data"), gateway.With(address, opts...),
		deskv1cajun.HostDesk(func(self *cajun.Self, state *deskv1.DeskState) (*desk, error) {
			return &desk{key: self.Key(), state: state, fault: f, refusals: refusals}, nil
		}))
	if err != nil {
		return err
	}
	fmt.Println("gateway", gatewayOf(n))
	_, err = io.Copy(io.Discard, os.Stdin)
	return err
}

// gatewayOf waits until a node sees the address of its gateway, and returns it.
func gatewayOf(n *cajun.Node) string {
	poll := time.Tick(time.Millisecond)
	for end := time.Now().Add(patience); time.Now().Before(end); <-poll {
		if m, _ := n.Member(n.ID()); m.Gateway != "" {
			return m.Gateway
		}
	}
	return "without-an-address"
}

// awaitKill prints the fault, and never returns.
func awaitKill(f fault) error {
	fmt.Println(f)
	select {}
}

func withholdReplies(next connect.ServerFunc) connect.ServerFunc {
	return func(ctx context.Context, spec connect.Spec, stream connect.ServerStream) error {
		return next(ctx, spec, mute{stream})
	}
}

// mute is a stream that sends nothing.
type mute struct{ connect.ServerStream }

func (mute) Send(any) error { return awaitKill(beforeReply) }

// desk implements the actor Desk.
type desk struct {
	deskv1cajun.UnimplementedDesk
	key   string
	state *deskv1.DeskState
	fault fault
	sums  cajun.Topic[*deskv1.AddResponse]
	// reader is closed at the end of the latest stream.
	reader <-chan struct{}
	// refusals belongs to the node, so that an undo does not reset it.
	refusals *atomic.Int32
}

func (d *desk) sum() *deskv1.AddResponse {
	return &deskv1.AddResponse{Desk: d.key, Sum: d.state.GetSum()}
}

func (d *desk) Add(ctx context.Context, r *deskv1.AddRequest) (*deskv1.AddResponse, error) {
	if r.GetAmount() < 0 {
		return nil, connect.Errorf(connect.CodeOutOfRange, "cannot add %d: 100 %% too small", r.GetAmount())
	}
	d.state.Sum += r.GetAmount()
	if d.fault == beforeCommit {
		return nil, awaitKill(beforeCommit)
	}
	return d.sum(), d.sums.Publish(ctx, d.sum())
}

func (d *desk) Look(context.Context, *deskv1.LookRequest) (*deskv1.AddResponse, error) {
	return d.sum(), nil
}

func (d *desk) Watch(ctx context.Context, _ *deskv1.LookRequest) (iter.Seq2[*deskv1.AddResponse, error], error) {
	d.reader = ctx.Done()
	return d.sums.Subscribe(ctx, d.sum()), nil
}

// Try returns the time until its deadline. The script "wait" waits for the deadline, and "left" for the end of the latest stream.
// The script "refuse" fails.
func (d *desk) Try(ctx context.Context, r *deskv1.TryRequest) (*deskv1.TryResponse, error) {
	switch r.GetScript() {
	case "refuse":
		return nil, connect.Errorf(connect.CodeOutOfRange, "refusal %d", d.refusals.Add(1))
	case "wait":
		<-ctx.Done()
	case "left":
		select {
		case <-d.reader:
		case <-ctx.Done():
		}
	}
	deadline, _ := ctx.Deadline()
	return &deskv1.TryResponse{Left: time.Until(deadline).Milliseconds()}, ctx.Err()
}
