package member

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cajun-go/cajun/internal/protocol"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/memmeta"
)

func newView(t *testing.T, store metadata.Store) *View {
	t.Helper()
	v, err := NewView(t.Context(), store, testSpace(t), nil)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(v.Close)
	return v
}

func sessions(ms []Member) []string {
	ids := make([]string, 0, len(ms))
	for _, m := range ms {
		ids = append(ids, m.Session)
	}
	return ids
}

func TestViewFollowsTheMembers(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		w := newFaultyStore(t)
		a := join(t, w, nil)
		v := newView(t, w)
		if got := sessions(live(v)); !slices.Equal(got, []string{a.ID()}) {
			t.Fatalf("loaded %v", got)
		}
		synctest.Wait() // the watch has started
		before := v.Snapshot()
		changed := v.Changed()
		b := join(t, w, nil)
		<-changed
		if got := sessions(live(v)); !slices.Equal(got, []string{a.ID(), b.ID()}) {
			t.Fatalf("after a join %v", got)
		}
		if _, ok := before.Get(b.ID()); ok || before.Len() != 1 || v.Generation() != before.Generation()+1 {
			t.Errorf("the old snapshot changed, or the generation %d did not", v.Generation())
		}
		if m, ok := v.Get(b.ID()); !ok || m.Created != b.Created() || m.Lease != b.Lease() {
			t.Errorf("Get = %+v, %v", m, ok)
		}
		if err := b.Update(t.Context(), func(m *Member) { m.Draining = true }); err != nil {
			t.Fatal(err)
		}
		synctest.Wait()
		if m, _ := v.Get(b.ID()); !m.Draining {
			t.Error("an update is not seen")
		}
		a.Abandon()
		_, err := v.Wait(t.Context(), func(s *Snapshot) bool { _, ok := s.Get(a.ID()); return !ok })
		if err != nil || !slices.Equal(sessions(live(v)), []string{b.ID()}) {
			t.Fatalf("after a crash %v, %v", sessions(live(v)), err)
		}
	})
}

func TestViewWaitEnds(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		v := newView(t, newFaultyStore(t))
		never := func(*Snapshot) bool { return false }
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		if _, err := v.Wait(ctx, never); !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("Wait: %v", err)
		}
		v.Close()
		if _, err := v.Wait(t.Context(), never); err == nil {
			t.Error("Wait on a closed view")
		}
	})
}

// TestViewSync checks that Sync works if the watch delivers nothing, and that late events do not restore an older
// state.
func TestViewSync(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		w := newFaultyStore(t)
		w.noWatch.Store(true)
		a := join(t, w, nil)
		v := newView(t, w)
		synctest.Wait()
		a.Abandon()
		pass(a.TTL() + time.Second)
		if _, ok := v.Get(a.ID()); !ok {
			t.Fatal("the view is not behind: the test shows nothing")
		}
		res, err := w.Commit(t.Context(), metadata.Txn{Then: []metadata.Op{metadata.Put("elsewhere", nil, 0)}})
		if err != nil {
			t.Fatal(err)
		}
		snap, err := v.Sync(t.Context(), res.Revision)
		if err != nil || snap.Revision() < res.Revision {
			t.Fatalf("Sync: revision %d of %d, %v", snap.Revision(), res.Revision, err)
		}
		if _, ok := snap.Get(a.ID()); ok {
			t.Error("a dead member is still there")
		}
		v.apply(metadata.Batch{
			Revision: a.Created(),
			Events:   []metadata.Event{{Entry: metadata.Entry{Key: a.Key(), Created: a.Created(), Modified: a.Created()}}},
		})
		v.reset(metadata.Snapshot{Revision: a.Created()})
		if _, ok := v.Get(a.ID()); ok || v.Revision() < res.Revision {
			t.Error("the view went back")
		}
		if _, err := v.Sync(t.Context(), res.Revision+100); err == nil {
			t.Error("Sync to a revision that the store does not know")
		}
	})
}

func TestViewKeepsADamagedMember(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		w := newFaultyStore(t)
		v := newView(t, w)
		key := testSpace(t).Member("odd")
		if _, err := w.Commit(t.Context(), metadata.Txn{Then: []metadata.Op{metadata.Put(key, []byte{0xff}, 0)}}); err != nil {
			t.Fatal(err)
		}
		synctest.Wait()
		if m, ok := v.Get("odd"); !ok || !m.ClientOnly || m.Created == 0 {
			t.Errorf("%+v, %v", m, ok)
		}
	})
}

// TestViewOfOtherProtocols checks that nodes host nothing if they cannot work with this one.
func TestViewOfOtherProtocols(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		store := newFaultyStore(t)
		join(t, store, nil)
		other := join(t, store, func(c *Config) { c.Member.Kinds = map[string][]string{"k": nil} })
		v := newView(t, store)
		for _, test := range []struct {
			runs  protocol.Version
			hosts bool
		}{{protocol.Own, true}, {protocol.Own - 1, true}, {protocol.Own + 1, true}, {protocol.Own - 2, false}, {protocol.Own + 2, false}} {
			if err := other.Update(t.Context(), func(m *Member) { m.Protocol = test.runs }); err != nil {
				t.Fatal(err)
			}
			synctest.Wait()
			m, _ := v.Get(other.ID())
			if m.Hosts("k") != test.hosts || m.Protocol != test.runs {
				t.Errorf("with protocol %d: the member is %+v", test.runs, m)
			}
		}
	})
}

func TestViewOfAClosedStore(t *testing.T) {
	w := newFaultyStore(t)
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	if _, err := NewView(t.Context(), w, testSpace(t), nil); !errors.Is(err, metadata.ErrClosed) {
		t.Errorf("NewView: %v", err)
	}
}

// TestViewGathersChanges checks that a large cluster applies changes together that follow soon after another one.
func TestViewGathersChanges(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		w := newFaultyStore(t)
		for range 40 {
			join(t, w, nil)
		}
		v := newView(t, w)
		synctest.Wait() // the watch has started
		first := join(t, w, nil)
		synctest.Wait()
		if _, ok := v.Get(first.ID()); !ok {
			t.Error("the first change had to wait")
		}
		before := v.Generation()
		for range 10 {
			join(t, w, nil)
			synctest.Wait()
		}
		time.Sleep(maxLag)
		synctest.Wait()
		if steps, members := v.Generation()-before, len(live(v)); steps > 2 || members != 51 {
			t.Errorf("%d members in %d steps, want 51 in two at most", members, steps)
		}
	})
}

// TestAllIsInOrder checks that All yields all members ordered by age after random changes.
func TestAllIsInOrder(t *testing.T) {
	store := memmeta.New()
	defer store.Close()
	v := newView(t, store)
	random := rand.New(rand.NewPCG(1, 2))
	for revision := int64(2); revision < 500; revision++ {
		var events []metadata.Event
		for range 1 + random.IntN(3) {
			m := Member{Session: fmt.Sprint("s", random.IntN(30))}
			value, err := m.Encode()
			if err != nil {
				t.Fatal(err)
			}
			e := metadata.Entry{Key: v.space.Member(m.Session), Value: value, Created: revision, Modified: revision}
			if known, ok := v.Get(m.Session); ok {
				e.Created = known.Created
			}
			events = append(events, metadata.Event{Entry: e, Deleted: random.IntN(2) == 0})
		}
		v.apply(metadata.Batch{Revision: revision, Events: events})
		all := live(v)
		if !slices.IsSortedFunc(all, Older) || len(all) != v.Snapshot().Len() {
			t.Fatalf("revision %d: %d members, listed as %v", revision, v.Snapshot().Len(), sessions(all))
		}
		for _, m := range all {
			if current, _ := v.Get(m.Session); current.Modified != m.Modified {
				t.Fatalf("revision %d: the list has an old record of %s", revision, m.Session)
			}
		}
	}
}

// live returns copies of all members, the oldest first.
func live(v *View) (all []Member) {
	for m := range v.Snapshot().All() {
		all = append(all, *m)
	}
	return all
}
