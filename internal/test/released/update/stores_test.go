//go:build slow && unix

package update

import (
	"context"
	"log/slog"
	"os/exec"
	"slices"
	"strings"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunetcd"
	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/internal/test/released"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/metadata/embedetcd"
)

// stores are the stores of one cluster. They end with the test.
type stores struct {
	t *testing.T
	// address is the URL of etcd, or the connection string of PostgreSQL.
	address string
	// args are the flags of the programs for these stores, and option is the same for nodes of the test.
	args   []string
	option cajun.Option
}

func newEtcd(t *testing.T) stores {
	t.Helper()
	etcd, err := embedetcd.Start(t.Context(), "", embedetcd.WithLogger(slog.New(slog.DiscardHandler)))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { etcd.Close() })
	address := etcd.Config().Endpoints[0]
	return stores{t, address, []string{"-etcd", address}, cajunetcd.With(clientv3.Config{Endpoints: []string{address}})}
}

func newPostgres(t *testing.T) stores {
	t.Helper()
	conn := pgtest.New(t, "fsync = off\n").Conn
	return stores{t, conn, []string{"-postgres", conn}, cajunpg.With(conn)}
}

// node starts a node of this version in the process of the test. It logs nothing, unless an option sets a logger.
func (s stores) node(options ...cajun.Option) *cajun.Node {
	s.t.Helper()
	node, err := cajun.Start(s.t.Context(), cajun.WithLogger(slog.New(slog.DiscardHandler)), cajun.Options(options...), s.option)
	if err != nil {
		s.t.Fatal(err)
	}
	s.t.Cleanup(func() { node.Close() })
	return node
}

// launch starts a program, and waits until it is ready.
func (s stores) launch(binary, name string, args ...string) *process {
	s.t.Helper()
	return launch(s.t, binary, name, slices.Concat(args, s.args, []string{"-name", name})...)
}

// keepVersion starts a client of the newest release. While that runs, the cluster version stays, so that nodes of the release can join.
func (s stores) keepVersion() stores {
	s.t.Helper()
	s.launch(compile(s.t, released.Newest(s.t).Version, starter), "old bystander", "-client")
	return s
}

// refuse starts a program that must fail with a text.
func (s stores) refuse(want, binary string, args ...string) {
	s.t.Helper()
	ctx, cancel := context.WithTimeout(s.t.Context(), patience)
	defer cancel()
	out, err := exec.CommandContext(ctx, binary, slices.Concat(args, s.args, []string{"-name", "refused"})...).CombinedOutput()
	if err == nil || ctx.Err() != nil || !strings.Contains(string(out), want) {
		s.t.Errorf("the program has ended with %v, and should have failed with %q:\n%s", err, want, out)
	}
}
