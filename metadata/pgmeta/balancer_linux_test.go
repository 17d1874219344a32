//go:build slow

package pgmeta

import (
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/metadata"
)

// TestStandbyIsNeverCurrent reads through Pgpool-II, whose standby lacks the tables.
func TestStandbyIsNeverCurrent(t *testing.T) {
	t.Parallel()
	servers := pgtest.NewReplicated(t)
	ctx := pgtest.Deadline(t)
	connect := func(conn string) *Store {
		s, err := Open(ctx, conn)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { s.Close() })
		return s
	}
	servers.StopReplay(t)
	direct := connect(servers.Primary.Conn)
	revision := put(t, direct, "key", "value", 0).Revision

	s := connect(servers.NewBalancer(t, ""))
	if _, exists, err := s.Get(ctx, "key"); err != nil || !exists {
		t.Errorf("Get = %t, %v", exists, err)
	}
	if list, err := s.List(ctx, ""); err != nil || len(list.Entries) != 1 {
		t.Errorf("List = %v, %v", list, err)
	}
	if r, err := s.Commit(ctx, metadata.Txn{If: []metadata.Cond{metadata.Present("key")}}); err != nil || !r.Applied {
		t.Errorf("Commit = %v, %v", r, err)
	}
	wantEvent(t, s.Watch(ctx, "", revision-1), revision)
}
