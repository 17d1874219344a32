package metatest

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/internal/boundary"
)

// RunCounters tests that revisions and lease IDs pass 10^8, 2^31, 2^32 and 2^53. open returns a store that has exactly the given
// revision, and that no other test uses. If the store counts its leases, open should set that counter to the same number. open must
// register Close with t.Cleanup.
func RunCounters(t *testing.T, open func(t testing.TB, revision int64) metadata.Store) {
	for _, b := range boundary.All() {
		t.Run(b.Name, func(t *testing.T) {
			start := b.Value - boundary.Lead
			store := open(t, start)
			ctx, cancel := context.WithTimeout(t.Context(), 2*patience)
			defer cancel()
			testCounters(&env{TB: limited{t, ctx}, store: store, prefix: "/metatest/"}, start)
		})
	}
}

// limited is a test with a deadline, because a store whose counter is stuck may retry for ever.
type limited struct {
	testing.TB
	ctx context.Context
}

func (l limited) Context() context.Context { return l.ctx }

// testCounters uses conditions, leases and watches at each revision around a boundary.
func testCounters(e *env, start int64) {
	if revision := e.list("").Revision; revision != start {
		e.Fatalf("the store begins at revision %d, want %d", revision, start)
	}
	live := e.watch("", start)

	var events []metadata.Event
	last := start
	for round := range 2 * boundary.Lead {
		name := fmt.Sprint("key-", round)
		lease := e.grant(time.Minute)
		created := e.bind(name, lease.ID).Revision
		want := metadata.Entry{Key: e.key(name), Value: []byte("v"), Created: created, Modified: created, Lease: lease.ID}
		got, _ := e.get(name)
		e.wantEntry(got, want)
		e.wantWholeRevisions(want)
		if err := e.store.KeepAlive(e.Context(), lease.ID); err != nil {
			e.Fatalf("KeepAlive of lease %d: %v", lease.ID, err)
		}

		e.revoke(lease.ID)
		deleted := e.list("").Revision
		if created <= last || deleted <= created {
			e.Fatalf("revision %d is followed by %d and %d", last, created, deleted)
		}
		last = deleted
		change := []metadata.Event{{Entry: want}, e.deleteEvent(name, deleted)}
		live.wantEvents(change...)
		events = append(events, change...)
	}

	for i, seen := range events {
		e.watch("", seen.Entry.Modified-1).wantEvents(events[i:]...)
	}
}

// wantWholeRevisions checks that conditions hold for the revisions of an entry, but not for those that a narrow type confuses with them.
func (e *env) wantWholeRevisions(entry metadata.Entry) {
	e.Helper()
	for _, offset := range []int64{0, -1, 1, 1 << 32} {
		for _, cond := range []metadata.Cond{
			metadata.CreatedAt(entry.Key, entry.Created+offset), metadata.ModifiedAt(entry.Key, entry.Modified+offset),
		} {
			holds := e.commit(metadata.Txn{If: []metadata.Cond{cond}}).Applied
			if holds != (offset == 0) {
				e.Errorf("for the entry %+v, the condition %+v is %v", entry, cond, holds)
			}
		}
	}
}
