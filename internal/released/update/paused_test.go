//go:build unix

package update

import (
	"context"
	"log/slog"
	"os/exec"
	"strings"
	"testing"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunetcd"
	bankv1 "github.com/cajun-go/cajun/examples/gen/bank/v1"
	"github.com/cajun-go/cajun/examples/gen/bank/v1/bankv1cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/thorough"
	"github.com/cajun-go/cajun/metadata/embedetcd"
	record "github.com/cajun-go/cajun/pause"
)

// TestReleaseWithoutProcesses starts a process. Then nodes of the newest release must not host its kind, because they cannot load
// the actor. They can still host other kinds.
func TestReleaseWithoutProcesses(t *testing.T) {
	t.Parallel()
	thorough.Only(t, "it compiles the newest release")
	released := compile(t, newest(t))
	quiet := slog.New(slog.DiscardHandler)
	etcd, err := embedetcd.Start(t.Context(), t.TempDir(), embedetcd.WithLogger(quiet))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { etcd.Close() })
	address := etcd.Config().Endpoints[0]
	launch(t, released, "released", "-etcd", address, "-name", "released").terminate()
	for _, name := range []string{"shop.v1.Other", bankv1cajun.AccountKind} {
		kind := &cajun.Kind{Name: name, Delivery: guarantee.ExactlyOnce, Shards: 64}
		ran := make(chan bool)
		begin := cajun.NewOneWay[*wrapperspb.BoolValue](kind, "Begin", cajun.MethodOptions{})
		node, err := cajun.Start(t.Context(), cajunetcd.With(etcd.Config()), cajun.WithLogger(quiet), cajun.HostWithState(kind,
			func(*cajun.Self, *bankv1.AccountState) (bool, error) { return true, nil },
			cajun.HandleProcess(begin, func(*cajun.Process[bool], *wrapperspb.BoolValue) error { close(ran); return nil })))
		if err != nil {
			t.Fatal(err)
		}
		if err := begin.Send(t.Context(), cajun.NewPid(node, kind, "a"), wrapperspb.Bool(true)); err != nil {
			t.Fatal(err)
		}
		<-ran
		node.Close()
		if name != bankv1cajun.AccountKind {
			launch(t, released, "beside", "-etcd", address, "-name", "beside").terminate()
		}
	}
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	out, err := exec.CommandContext(ctx, released, "-etcd", address, "-name", "late").CombinedOutput()
	if err == nil || !strings.Contains(string(out), "with processes (this release of Cajun cannot load them: use a newer one)") {
		t.Errorf("the released node has ended with %v:\n%s", err, out)
	}
}

// TestPausedCluster pauses a cluster of the newest release. Its nodes do not know the pause, so they must not start.
func TestPausedCluster(t *testing.T) {
	t.Parallel()
	thorough.Only(t, "it compiles the newest release")
	released := compile(t, newest(t))
	quiet := slog.New(slog.DiscardHandler)
	etcd, err := embedetcd.Start(t.Context(), t.TempDir(), embedetcd.WithLogger(quiet))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { etcd.Close() })
	address := etcd.Config().Endpoints[0]
	launch(t, released, "released", "-etcd", address, "-name", "released").terminate()
	node, err := cajun.Start(t.Context(), cajunetcd.With(etcd.Config()), cajun.WithPause(), cajun.WithLogger(quiet))
	if err != nil {
		t.Fatal(err)
	}
	defer node.Close()
	out, err := exec.CommandContext(t.Context(), released, "-etcd", address, "-name", "late").CombinedOutput()
	if err == nil || !strings.Contains(string(out), record.Guard) {
		t.Errorf("the released node has ended with %v:\n%s", err, out)
	}
}
