package cajunlocal_test

import (
	"context"
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"testing"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunlocal"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/state"
)

// TestNoTimeLimits checks the start and the lease. TestPause has a real pause.
func TestNoTimeLimits(t *testing.T) {
	t.Parallel()
	observer := cajun.WithStores(func(ctx context.Context, _ string, _ *slog.Logger) (metadata.Store, state.Store, func() error, error) {
		if _, isLimited := ctx.Deadline(); isLimited {
			t.Error("the opening of the stores has a time limit")
		}
		return nil, nil, nil, nil
	})
	node, err := start(t.Context(), cajunlocal.With(t.TempDir()), observer)
	if err != nil {
		t.Fatal(err)
	}
	defer node.Close()
	cluster, err := extend.Engine(node).Admin().GetCluster(t.Context(), new(adminv1.GetClusterRequest))
	if err != nil || cluster.GetMembers()[0].GetLoad().GetLeaseLeft().AsDuration().Hours() < 24*365 {
		t.Errorf("the lease can end in a pause: %v, %v", cluster.GetMembers(), err)
	}
}

// TestMissingParts damages copies of a folder. old is the copy of an earlier run.
func TestMissingParts(t *testing.T) {
	t.Parallel()
	thorough.Slow(t, "it copies folders")
	old := t.TempDir()
	whole := t.TempDir()
	run(t, old, "1")
	if err := os.CopyFS(whole, os.DirFS(old)); err != nil {
		t.Fatal(err)
	}
	node, err := start(t.Context(), cajunlocal.With(whole))
	for i := 0; i < 50 && err == nil; i++ {
		_, err = visit(t.Context(), node)
	}
	if err != nil || node.Close() != nil {
		t.Fatal(err)
	}
	const log, database = "etcd/member/wal", "etcd/member/snap/db"
	replace := func(part string) func(string) error {
		return func(path string) error {
			return errors.Join(os.RemoveAll(path), os.CopyFS(path, os.DirFS(filepath.Join(old, part))))
		}
	}
	for _, c := range []struct {
		part   string
		damage func(path string) error
		want   string
	}{
		{log, os.RemoveAll, "has no file *.wal"},
		{log, replace(log), "lacks its end"},
		{database, os.Remove, "is missing"},
		{database, func(path string) error { return os.Truncate(path, 1<<15) }, "its database"},
		{filepath.Dir(database), replace(filepath.Dir(database)), "is older than its log"},
		{"etcd", os.RemoveAll, "are missing"},
		{"etcd/member", os.RemoveAll, "are missing"},
	} {
		dir := t.TempDir()
		if err := errors.Join(os.CopyFS(dir, os.DirFS(whole)), c.damage(filepath.Join(dir, c.part))); err != nil {
			t.Fatal(err)
		}
		refused(t, c.want, cajunlocal.With(dir))
	}
	run(t, whole, "52")
}
