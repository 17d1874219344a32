package member

import (
	"context"
	"strings"
	"sync"
	"testing"
	"testing/synctest"

	"github.com/cajun-go/cajun/internal/protocol"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/metadata"
)

// writeOlder writes the record of a node of the release before.
func writeOlder(t *testing.T, store metadata.Store) (key string) {
	value, err := Member{Session: "old", ClientOnly: true, Protocol: protocol.Own - 1}.Encode()
	if err != nil {
		t.Fatal(err)
	}
	key = testSpace(t).Member("old")
	write(t, store, metadata.Put(key, value, 0))
	return key
}

func write(t *testing.T, store metadata.Store, op metadata.Op) {
	if _, err := store.Commit(t.Context(), metadata.Txn{Then: []metadata.Op{op}}); err != nil {
		t.Fatal(err)
	}
}

func wantRaise(t *testing.T, v *View, want protocol.Version) {
	t.Helper()
	err := v.RaiseVersion(t.Context())
	if got := v.Snapshot().ClusterVersion(); err != nil || got != want {
		t.Fatalf("the cluster version is %v, want %v: %v", got, want, err)
	}
}

// beforeFirstCommit runs a function before the first commit.
type beforeFirstCommit struct {
	metadata.Store
	run func()
}

func (s beforeFirstCommit) Commit(ctx context.Context, txn metadata.Txn) (metadata.Result, error) {
	s.run()
	return s.Store.Commit(ctx, txn)
}

// TestOlderNodeJoinsDuringRaise lets an older node join after the raising one has looked at the members. It has seen no reason to stop.
func TestOlderNodeJoinsDuringRaise(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		store := newFaultyStore(t)
		var older string
		v := newView(t, beforeFirstCommit{store, sync.OnceFunc(func() { older = writeOlder(t, store) })})
		wantRaise(t, v, protocol.Own-1)

		write(t, store, metadata.Delete(older))
		synctest.Wait()
		wantRaise(t, v, protocol.Own)
		if n := v.Snapshot().Len(); n != 0 {
			t.Errorf("the view has %d members", n)
		}
	})
}

// TestInterruptedRaise loses the answer to the first write. Another node continues.
func TestInterruptedRaise(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		store := newFaultyStore(t)
		store.onCommit = func(metadata.Txn, metadata.Result, error) error { return errCut }
		if err := newView(t, store).RaiseVersion(t.Context()); err == nil {
			t.Fatal("the raise has succeeded")
		}

		store.onCommit = nil
		next := newView(t, store)
		if got := next.Snapshot().version; got.current != protocol.Own-1 || got.minimum != protocol.Own {
			t.Errorf("after the first write, the record is %+v", got)
		}
		wantRaise(t, next, protocol.Own)
	})
}

func TestConcurrentRaises(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		store := newFaultyStore(t)
		first := newView(t, store)
		second := newView(t, beforeFirstCommit{store, sync.OnceFunc(func() { wantRaise(t, first, protocol.Own) })})
		wantRaise(t, second, protocol.Own)
		if a, b := first.Snapshot().version, second.Snapshot().version; a != b {
			t.Errorf("the slower node has replaced the record %+v by %+v", a, b)
		}
	})
}

// TestDamagedVersionStays damages the record under a running node. A raise could lower the minimum of a later release.
func TestDamagedVersionStays(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		const damaged = "\xff"
		store := newFaultyStore(t)
		v := newView(t, store)
		key := testSpace(t).ClusterVersion()
		write(t, store, metadata.Put(key, []byte(damaged), 0))
		synctest.Wait()

		if err := v.Snapshot().CheckClusterVersion(); err == nil || !strings.Contains(err.Error(), key) {
			t.Errorf("the check returns %v, want an error with the key", err)
		}
		wantRaise(t, v, protocol.V7)
		if e, _, err := store.Get(t.Context(), key); err != nil || string(e.Value) != damaged {
			t.Errorf("the record is now %q: %v", e.Value, err)
		}
	})
}
