package member

import (
	"errors"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/metadata"
)

// reportRefused stores reports that watchers were refused by a member with its current record. It returns the member
// and the refusals.
func reportRefused(t *testing.T, w *faultyStore, dead *Session, watchers ...*Session) (Member, []Refusal) {
	t.Helper()
	entry, _, err := w.Store.Get(t.Context(), dead.Key())
	if err != nil {
		t.Fatal(err)
	}
	m, err := Decode(dead.ID(), entry)
	if err != nil {
		t.Fatal(err)
	}
	var found []Refusal
	for _, watcher := range watchers {
		revision := report(t, w, watcher, Report{dead.ID(): {Refused: true, Record: m.Modified, Reason: "refused"}})
		found = append(found, Refusal{Watcher: watcher.Member(), Reported: revision})
	}
	return m, found
}

// report stores a report and returns its revision.
func report(t *testing.T, w *faultyStore, watcher *Session, r Report) int64 {
	t.Helper()
	value, err := r.Encode()
	if err != nil {
		t.Fatal(err)
	}
	put := metadata.Put(testSpace(t).Report(watcher.ID()), value, watcher.Lease())
	res, err := w.Store.Commit(t.Context(), metadata.Txn{Then: []metadata.Op{put}})
	if err != nil {
		t.Fatal(err)
	}
	return res.Revision
}

func TestRemoveDead(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		w := newFaultyStore(t)
		a := join(t, w, nil)
		b := join(t, w, nil)
		dead := join(t, w, nil)
		m, found := reportRefused(t, w, dead, a, b)
		dead.Abandon()
		begin := time.Now()
		for range 2 { // the second call has nothing to do
			if err := RemoveDead(t.Context(), w, testSpace(t), m, found); err != nil {
				t.Fatal(err)
			}
		}
		if time.Since(begin) != 0 {
			t.Error("it waited for something")
		}
		if _, found, _ := w.Get(t.Context(), dead.Key()); found {
			t.Error("the member key is still there")
		}
		if err := w.KeepAlive(t.Context(), dead.Lease()); !errors.Is(err, metadata.ErrLeaseGone) {
			t.Errorf("the lease: %v", err)
		}
	})
}

// TestRemovalIsRefused checks each condition of the removal, which protects a live session. A refused removal must not
// revoke the lease.
func TestRemovalIsRefused(t *testing.T) {
	unclear := func(metadata.Txn, metadata.Result, error) error { return errCut }
	for name, c := range map[string]struct {
		change func(t *testing.T, w *faultyStore, a, b, suspect *Session)
		want   error
	}{
		"a reporter is no member any more": {func(t *testing.T, w *faultyStore, a, _, _ *Session) {
			if _, err := w.Commit(t.Context(), metadata.Txn{Then: []metadata.Op{metadata.Delete(a.Key())}}); err != nil {
				t.Fatal(err)
			}
		}, ErrNotRemoved},
		"a reporter withdrew its report": {func(t *testing.T, w *faultyStore, _, b, _ *Session) {
			gone := metadata.Delete(testSpace(t).Report(b.ID()))
			if _, err := w.Commit(t.Context(), metadata.Txn{Then: []metadata.Op{gone}}); err != nil {
				t.Fatal(err)
			}
		}, ErrNotRemoved},
		"a reporter changed its report": {func(t *testing.T, w *faultyStore, _, b, _ *Session) {
			report(t, w, b, Report{})
		}, ErrNotRemoved},
		"the suspect wrote its record again": {func(t *testing.T, _ *faultyStore, _, _, suspect *Session) {
			if err := suspect.Update(t.Context(), func(*Member) {}); err != nil {
				t.Fatal(err)
			}
		}, ErrNotRemoved},
		"unclear and not applied": {func(t *testing.T, w *faultyStore, a, _, _ *Session) {
			if err := a.Close(t.Context()); err != nil {
				t.Fatal(err)
			}
			w.set(func() { w.onCommit = unclear })
		}, errCut},
	} {
		t.Run(name, func(t *testing.T) {
			bubble.Test(t, func(t *testing.T) {
				w := newFaultyStore(t)
				a := join(t, w, nil)
				b := join(t, w, nil)
				suspect := join(t, w, nil)
				m, found := reportRefused(t, w, suspect, a, b)
				c.change(t, w, a, b, suspect)
				if err := RemoveDead(t.Context(), w, testSpace(t), m, found); !errors.Is(err, c.want) {
					t.Fatalf("RemoveDead: %v, want %v", err, c.want)
				}
				pass(3 * suspect.TTL())
				wantCheck(t, suspect, nil)
			})
		})
	}
}

func TestOneReporterRemovesNobody(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		w := newFaultyStore(t)
		a := join(t, w, nil)
		suspect := join(t, w, nil)
		m, found := reportRefused(t, w, suspect, a)
		if err := RemoveDead(t.Context(), w, testSpace(t), m, found); err == nil || IsDead(found) {
			t.Errorf("RemoveDead: %v", err)
		}
		pass(3 * suspect.TTL())
		wantCheck(t, suspect, nil)
	})
}

// TestRemovalAfterAnUnclearCommit checks that a removal is completed although the answer to its commit was lost.
func TestRemovalAfterAnUnclearCommit(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		w := newFaultyStore(t)
		a := join(t, w, nil)
		b := join(t, w, nil)
		dead := join(t, w, nil)
		m, found := reportRefused(t, w, dead, a, b)
		dead.Abandon()
		w.set(func() { w.onCommit = func(metadata.Txn, metadata.Result, error) error { return errCut } })
		if err := RemoveDead(t.Context(), w, testSpace(t), m, found); err != nil {
			t.Fatal(err)
		}
		if err := w.KeepAlive(t.Context(), dead.Lease()); !errors.Is(err, metadata.ErrLeaseGone) {
			t.Errorf("the lease: %v", err)
		}
	})
}

// TestTheRemovedLearnOfIt checks that the session of a live process ends if it was removed by mistake.
func TestTheRemovedLearnOfIt(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		w := newFaultyStore(t)
		a := join(t, w, nil)
		b := join(t, w, nil)
		suspect := join(t, w, nil)
		m, found := reportRefused(t, w, suspect, a, b)
		if err := RemoveDead(t.Context(), w, testSpace(t), m, found); err != nil {
			t.Fatal(err)
		}
		<-suspect.Done()
		wantCheck(t, suspect, ErrLost)
		wantCheck(t, a, nil)
	})
}
