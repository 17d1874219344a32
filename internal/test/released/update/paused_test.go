//go:build unix

package update

import (
	"context"
	"fmt"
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
	record "github.com/cajun-go/cajun/internal/cluster/pause"
	"github.com/cajun-go/cajun/internal/test/thorough"
	"github.com/cajun-go/cajun/metadata/embedetcd"
)

// unchecked is the last release whose nodes do not compare protocols. They would start with the stores of later releases, so
// records in the stores must refuse them.
const unchecked = "v0.2.0"

// TestReleaseWithoutNewData starts a process, or stores the value of a unique field. Then nodes of the release unchecked must not
// host the kind, because they cannot load the actor, or would not free the value. They can still host other kinds.
func TestReleaseWithoutNewData(t *testing.T) {
	t.Parallel()
	thorough.Only(t, "it compiles an earlier release")
	released := compile(t, unchecked)
	t.Run("process", func(t *testing.T) { refusesAfter(t, released, startProcess) })
	t.Run("unique field", func(t *testing.T) { refusesAfter(t, released, takeUniqueValue) })
}

func startProcess(t *testing.T, kind *cajun.Kind, cluster cajun.Option) {
	ran := make(chan bool)
	begin := cajun.NewOneWay[*wrapperspb.BoolValue](kind, "Begin", cajun.MethodOptions{})
	node, err := cajun.Start(t.Context(), cluster, cajun.HostWithState(kind,
		func(*cajun.Self, *bankv1.AccountState) (bool, error) { return true, nil },
		cajun.HandleProcess(begin, func(*cajun.Process[bool], *wrapperspb.BoolValue) error { close(ran); return nil })))
	if err != nil {
		t.Fatal(err)
	}
	defer node.Close()
	if err := begin.Send(t.Context(), cajun.NewPid(node, kind, "a"), wrapperspb.Bool(true)); err != nil {
		t.Fatal(err)
	}
	<-ran
}

func takeUniqueValue(t *testing.T, kind *cajun.Kind, cluster cajun.Option) {
	kind.Indexes = []cajun.Index{{Name: "!2:int", Fields: "cents"}}
	take := cajun.NewMethod[*wrapperspb.BoolValue, *wrapperspb.BoolValue](kind, "Take", cajun.MethodOptions{})
	node, err := cajun.Start(t.Context(), cluster, cajun.HostWithState(kind,
		func(_ *cajun.Self, s *bankv1.AccountState) (*bankv1.AccountState, error) { return s, nil },
		cajun.Handle(take, func(s *bankv1.AccountState, _ context.Context, r *wrapperspb.BoolValue) (*wrapperspb.BoolValue, error) {
			s.Cents = 7
			return r, nil
		})))
	if err != nil {
		t.Fatal(err)
	}
	defer node.Close()
	if _, err := take.Call(t.Context(), cajun.NewPid(node, kind, "a"), wrapperspb.Bool(true)); err != nil {
		t.Fatal(err)
	}
}

// refusesAfter checks that a released node hosts its kinds after another kind was used, and not after one of its own was.
func refusesAfter(t *testing.T, released string, use func(*testing.T, *cajun.Kind, cajun.Option)) {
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
		use(t, kind, cajun.Options(cajunetcd.With(etcd.Config()), cajun.WithLogger(quiet)))
		if name != bankv1cajun.AccountKind {
			launch(t, released, "beside", "-etcd", address, "-name", "beside").terminate()
		}
	}
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	out, err := exec.CommandContext(ctx, released, "-etcd", address, "-name", "late").CombinedOutput()
	if err == nil || !strings.Contains(string(out), "with processes or unique fields (this release of Cajun does not know them") {
		t.Errorf("the released node has ended with %v:\n%s", err, out)
	}
}

// TestPausedCluster pauses a cluster of the release unchecked. Its nodes do not know the pause, so they must not start.
func TestPausedCluster(t *testing.T) {
	t.Parallel()
	thorough.Only(t, "it compiles an earlier release")
	released := compile(t, unchecked)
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

// TestPreviewOnRelease previews a call of an actor on a node of the newest release. That node must report the change, and undo it.
func TestPreviewOnRelease(t *testing.T) {
	t.Parallel()
	thorough.Only(t, "it compiles the newest release")
	released, quiet := compile(t, newest(t)), slog.New(slog.DiscardHandler)
	etcd, err := embedetcd.Start(t.Context(), t.TempDir(), embedetcd.WithLogger(quiet))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { etcd.Close() })
	launch(t, released, "released", "-etcd", etcd.Config().Endpoints[0], "-name", "released")
	node, err := cajun.Start(t.Context(), cajunetcd.With(etcd.Config()), cajun.WithLogger(quiet), cajun.WithClientOnly())
	if err != nil {
		t.Fatal(err)
	}
	defer node.Close()
	account := bankv1cajun.NewAccountPid(node, "previewed")
	effect, err := cajun.Preview(t.Context(), node, "deposit", func(ctx context.Context) error {
		_, err := account.Deposit(ctx, &bankv1.DepositRequest{Order: 1, Cents: 5})
		return err
	})
	got, reading := account.Statement(t.Context(), new(bankv1.StatementRequest))
	if err != nil || !strings.Contains(fmt.Sprint(effect), "cents") || reading != nil || got.GetAccount().GetCents() != 0 {
		t.Errorf("the preview returns %v, %v, and then the account has %v, %v", effect, err, got, reading)
	}
}
