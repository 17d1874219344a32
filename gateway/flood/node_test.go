//go:build slow && linux

// Package flood_test floods the gateway and the dashboard of a real node with a memory limit. All traffic stays on the loopback.
package flood_test

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"iter"
	"log"
	"log/slog"
	"net"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/console"
	"github.com/cajun-go/cajun/gateway"
	deskv1 "github.com/cajun-go/cajun/gateway/internal/gen/desk/v1"
	"github.com/cajun-go/cajun/gateway/internal/gen/desk/v1/deskv1cajun"
	"github.com/cajun-go/cajun/mcp"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state/memstate"
)

const (
	// nodeVariable has the addresses of a gateway and a dashboard. Alone, it makes the test program their node.
	nodeVariable = "CAJUN_FLOODED_NODE"
	// floodVariable makes it the clients of the flood with this name. They run apart, so that they do not delay the ordinary ones.
	floodVariable = "CAJUN_FLOOD"
	// hardCap ends a node that maps more memory, in bytes.
	hardCap = 1 << 30
	token   = "Bearer member"
)

func TestMain(m *testing.M) {
	gatewayAddress, consoleAddress, isChild := strings.Cut(os.Getenv(nodeVariable), " ")
	switch name := os.Getenv(floodVariable); {
	case !isChild:
		m.Run()
	case name == "":
		runNode(gatewayAddress, consoleAddress)
	default:
		runFlood(name, node{gateway: gatewayAddress, console: consoleAddress})
	}
}

// desk stores only a sum, so all that fills its node is input.
type desk struct{ state *deskv1.DeskState }

func (d desk) Add(_ context.Context, r *deskv1.AddRequest) (*deskv1.AddResponse, error) {
	d.state.Sum += r.GetAmount()
	return &deskv1.AddResponse{Sum: d.state.GetSum()}, nil
}

func (desk) Try(context.Context, *deskv1.TryRequest) (*deskv1.TryResponse, error) {
	time.Sleep(100 * time.Millisecond) // such as a call of another service
	return new(deskv1.TryResponse), nil
}

func (d desk) Look(context.Context, *deskv1.LookRequest) (*deskv1.AddResponse, error) {
	return &deskv1.AddResponse{Sum: d.state.GetSum()}, nil
}

func (desk) Watch(context.Context, *deskv1.LookRequest) (iter.Seq2[*deskv1.AddResponse, error], error) {
	return func(func(*deskv1.AddResponse, error) bool) {}, nil
}

func (desk) Tell(context.Context, *deskv1.AddRequest) error {
	time.Sleep(100 * time.Millisecond)
	return nil
}

func (d desk) TellOnce(ctx context.Context, r *deskv1.AddRequest) error { return d.Tell(ctx, r) }

// runNode runs a node with default limits until its standard input ends.
func runNode(gatewayAddress, consoleAddress string) {
	if err := syscall.Setrlimit(syscall.RLIMIT_DATA, &syscall.Rlimit{Cur: hardCap, Max: hardCap}); err != nil {
		log.Fatal(err)
	}
	authorize := func(_ context.Context, r gateway.Request) (string, error) {
		if r.Header.Get("Authorization") != token {
			return "", connect.NewError(connect.CodeUnauthenticated, "log in first")
		}
		return "member", nil
	}
	_, err := cajun.Start(context.Background(), cajun.WithMetadata(memmeta.New()), cajun.WithState(memstate.New()),
		cajun.WithLogger(slog.New(slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: slog.LevelWarn}))),
		deskv1cajun.HostDesk(func(_ *cajun.Self, s *deskv1.DeskState) (desk, error) { return desk{s}, nil }),
		gateway.With(gatewayAddress, gateway.WithSocket(), gateway.WithAuthorize(authorize), mcp.Serve()),
		console.With(consoleAddress, console.WithAuthorize(console.Password("secret"))))
	if err != nil {
		log.Fatal(err)
	}
	awaitEnd()
}

// node is a child process.
type node struct {
	gateway, console string
	child
}

// child is a process of the test program that runs until its standard input ends.
type child struct {
	cmd    *exec.Cmd
	in     io.Closer
	logged *strings.Builder
}

func startChild(t *testing.T, environment ...string) child {
	t.Helper()
	c := child{cmd: exec.CommandContext(t.Context(), os.Args[0]), logged: new(strings.Builder)}
	c.cmd.Env = append(os.Environ(), environment...)
	c.cmd.Stderr = c.logged
	c.in, _ = c.cmd.StdinPipe() // these fail only after Start
	out, _ := c.cmd.StdoutPipe()
	if err := c.cmd.Start(); err != nil {
		t.Fatal(err)
	}
	if _, err := bufio.NewReader(out).ReadString('\n'); err != nil {
		c.stop(t)
		t.FailNow()
	}
	return c
}

// awaitEnd is the last step of a child that has started.
func awaitEnd() {
	fmt.Println("started")
	_, _ = io.Copy(io.Discard, os.Stdin)
}

// stop fails the test if the child has ended by itself.
func (c child) stop(t *testing.T) {
	t.Helper()
	_ = c.in.Close()
	if err := c.cmd.Wait(); err != nil {
		t.Errorf("a child has ended with %v: %.2000s", err, c.logged)
	}
}

// peak returns the most resident memory so far, as a text.
func (c child) peak() string {
	status, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", c.cmd.Process.Pid)) // stop reports a child that has ended
	return string(regexp.MustCompile(`VmHWM:.*`).Find(status))
}

func startNode(t *testing.T) node {
	t.Helper()
	n := node{gateway: freeAddress(t), console: freeAddress(t)}
	n.child = startChild(t, n.variable(), "GOMEMLIMIT=512MiB")
	return n
}

func (n node) variable() string { return nodeVariable + "=" + n.gateway + " " + n.console }

func freeAddress(t *testing.T) string {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	return l.Addr().String()
}
