//go:build slow

package pgmeta

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/store/pgclient"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/metadata"
)

// TestWritesAwaitStandby checks that no write gets a result without the standby, even if it has nothing to write.
func TestWritesAwaitStandby(t *testing.T) {
	t.Parallel()
	server := pgtest.NewAlone(t)
	s, err := Open(pgtest.Deadline(t), server.Conn)
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	lease := grant(t, s, time.Hour).ID

	committing := func(condition metadata.Cond, ops ...metadata.Op) func(context.Context) error {
		return func(ctx context.Context) error {
			_, err := s.Commit(ctx, metadata.Txn{If: []metadata.Cond{condition}, Then: ops})
			return err
		}
	}
	granting := func(ctx context.Context) error {
		_, err := s.Grant(ctx, time.Hour)
		return err
	}
	renewing := func(ctx context.Context) error { return s.KeepAlive(ctx, lease) }
	revoking := func(ctx context.Context) error { return s.Revoke(ctx, lease) }
	server.WithoutStandby(t, func() {
		for _, c := range []struct {
			name  string
			write func(context.Context) error
		}{
			{"a commit", committing(metadata.Absent("key"), metadata.Put("key", nil, 0))},
			{"a refused commit", committing(metadata.Absent("key"), metadata.Put("key", nil, 0))},
			{"a commit that only checks", committing(metadata.Present("key"))},
			{"a commit that changes nothing", committing(metadata.Present("key"), metadata.Delete("missing"))},
			{"a new lease", granting},
			{"a renewal", renewing},
			{"the end of a lease", revoking},
			{"its repeated end", revoking},
			{"a renewal after its end", renewing},
			{"a commit after its end", committing(metadata.Present("key"), metadata.Put("key", nil, lease))},
		} {
			if err := server.CancellingWaits(t, c.write); !errors.Is(err, pgclient.ErrUnreplicated) {
				t.Errorf("%s: got %v, want no result without the standby", c.name, err)
			}
		}
	})
}
