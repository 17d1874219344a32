//go:build unix

package update

import (
	"context"
	"fmt"
	"log/slog"
	"os/exec"
	"strings"
	"testing"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunetcd"
	bankv1 "github.com/cajun-go/cajun/internal/test/released/update/testdata/gen/bank/v1"
	"github.com/cajun-go/cajun/internal/test/released/update/testdata/gen/bank/v1/bankv1cajun"
	"github.com/cajun-go/cajun/internal/test/thorough"
	"github.com/cajun-go/cajun/metadata/embedetcd"
)

// unchecked is the last release whose nodes do not compare protocols. They would start with the stores of later releases, so
// records in the stores must refuse them.
const unchecked = "v0.2.0"

// TestUncheckedRelease checks that nodes of the release unchecked cannot host a kind after this version has hosted it. That is also
// true if a node of the newest release runs, which works with both.
func TestUncheckedRelease(t *testing.T) {
	t.Parallel()
	thorough.Only(t, "it compiles two earlier releases")
	oldest, bridge, current := compile(t, unchecked), compile(t, newest(t)), compile(t, "")
	etcd, err := embedetcd.Start(t.Context(), t.TempDir(), embedetcd.WithLogger(slog.New(slog.DiscardHandler)))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { etcd.Close() })
	address := etcd.Config().Endpoints[0]
	first := launch(t, oldest, "first", "-etcd", address, "-name", "first")
	launch(t, bridge, "bridge", "-etcd", address, "-name", "bridge")
	wantRefusal(t, "node first runs v0.2.0", current, "-etcd", address, "-name", "early")
	first.terminate()
	launch(t, oldest, "again", "-etcd", address, "-name", "again").terminate() // the refused node has changed nothing
	launch(t, current, "current", "-etcd", address, "-name", "current")
	wantRefusal(t, "this release of Cajun does not know them: use a newer one", oldest, "-etcd", address, "-name", "late")
	launch(t, bridge, "back", "-etcd", address, "-name", "back").terminate()
}

// wantRefusal runs a program that must fail with a text.
func wantRefusal(t *testing.T, want, binary string, args ...string) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	if out, err := exec.CommandContext(ctx, binary, args...).CombinedOutput(); err == nil || !strings.Contains(string(out), want) {
		t.Errorf("the node has ended with %v, and does not say %q:\n%s", err, want, out)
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
