package logmeta_test

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/logmeta"
	"github.com/cajun-go/cajun/metadata/metatest"
)

func open(t testing.TB, m *memory) *logmeta.Store {
	t.Helper()
	s, err := logmeta.Open(t.Context(), &log{memory: m})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	})
	return s
}

// TestConformance runs the suite with a database whose client sometimes repeats requests. A second node uses it, too.
func TestConformance(t *testing.T) {
	thorough.Only(t, "the same suite runs in fake time")
	metatest.Run(t, func(t testing.TB) metadata.Store {
		m := newMemory(t)
		m.repeatRate = 0.2
		open(t, m)
		return open(t, m)
	})
}

func TestConformanceInFakeTime(t *testing.T) {
	metatest.Run(t, func(t testing.TB) metadata.Store { return open(t, newMemory(t)) }, metatest.WithFakeTime())
}

func put(t testing.TB, s metadata.Store, key string, value []byte, lease metadata.LeaseID) metadata.Result {
	t.Helper()
	r, err := s.Commit(t.Context(), metadata.Txn{Then: []metadata.Op{metadata.Put(key, value, lease)}})
	if err != nil || !r.Applied {
		t.Fatalf("Commit: %+v, %v", r, err)
	}
	return r
}

// TestOutageEndsNoLease checks that a lease does not end while no node can renew it, and that it ends after that.
func TestOutageEndsNoLease(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		m := newMemory(t)
		a := open(t, m)
		b := open(t, m)
		lease, err := a.Grant(t.Context(), 2*time.Second)
		if err != nil {
			t.Fatal(err)
		}
		put(t, a, "k", nil, lease.ID)
		m.setDown(true)
		time.Sleep(time.Minute)
		m.setDown(false)
		time.Sleep(time.Second)
		for _, s := range []*logmeta.Store{a, b} {
			if _, found, err := s.Get(t.Context(), "k"); !found || err != nil {
				t.Errorf("after the outage: found %v, %v", found, err)
			}
		}
		time.Sleep(3 * time.Second)
		if _, found, err := b.Get(t.Context(), "k"); found || err != nil {
			t.Errorf("after the TTL: found %v, %v", found, err)
		}
	})
}

// TestFullLogEndsNoLease checks that a lease does not end before its holder could renew it again.
func TestFullLogEndsNoLease(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		m := newMemory(t)
		holder := open(t, m)
		open(t, m)
		lease, err := holder.Grant(t.Context(), 3*time.Second)
		if err != nil {
			t.Fatal(err)
		}
		for i := range 100 {
			if err := holder.KeepAlive(t.Context(), lease.ID); errors.Is(err, metadata.ErrLeaseGone) {
				t.Fatalf("after %d seconds: %v", i, err)
			}
			time.Sleep(time.Second / 2)
			m.setFull(i < 50)
			time.Sleep(time.Second / 2)
		}
		time.Sleep(3 * time.Second)
		if err := holder.KeepAlive(t.Context(), lease.ID); !errors.Is(err, metadata.ErrLeaseGone) {
			t.Errorf("KeepAlive after the TTL returns %v", err)
		}
	})
}

// TestCleaning checks that the log stays small, and that a new store finds everything in it.
func TestCleaning(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		m := newMemory(t)
		a := open(t, m)
		b := open(t, m)
		lease, err := a.Grant(t.Context(), time.Hour)
		if err != nil {
			t.Fatal(err)
		}
		want := make(map[string]metadata.Entry)
		for i := range 50 {
			key := fmt.Sprint("old", i)
			put(t, a, key, make([]byte, 20_000), lease.ID)
			want[key], _, _ = a.Get(t.Context(), key)
		}
		for i := range 30_000 {
			put(t, []*logmeta.Store{a, b}[i%2], fmt.Sprint("new", i%10), nil, 0)
		}
		time.Sleep(time.Minute)
		if first, end := m.bounds(); end < 30_000 || end-first > 10_000 {
			t.Errorf("the log has the positions from %d to %d", first, end)
		}
		c := open(t, m)
		for key, entry := range want {
			got, _, err := c.Get(t.Context(), key)
			if err != nil || len(got.Value) != 20_000 || got.Created != entry.Created || got.Modified != entry.Modified ||
				got.Lease != lease.ID {
				t.Errorf("%s was copied wrongly: %d, %d, %d, %v", key, got.Created, got.Modified, got.Lease, err)
			}
		}
		if err := c.KeepAlive(t.Context(), lease.ID); err != nil {
			t.Errorf("the lease is lost: %v", err)
		}
		if list, err := c.List(t.Context(), ""); err != nil || len(list.Entries) != 60 {
			t.Errorf("%d entries, %v", len(list.Entries), err)
		}
	})
}

// TestCleaningLargestEntry checks that the cleaner can copy every entry that Commit accepts.
func TestCleaningLargestEntry(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		m := newMemory(t)
		s := open(t, m)
		for size := logmeta.MaxRecord; ; size-- {
			largest := metadata.Put("largest", make([]byte, size), 0)
			if _, err := s.Commit(t.Context(), metadata.Txn{Then: []metadata.Op{largest}}); err == nil {
				break
			}
		}
		for range 20 {
			put(t, s, "other", make([]byte, 500_000), 0)
		}
		time.Sleep(time.Minute)
		if first, _ := m.bounds(); first == 1 {
			t.Error("the log was not cleaned")
		}
	})
}

// TestLostAnswers lets several nodes increment a number, while the answers of some requests are lost. All nodes must
// agree on the number, which counts each confirmed increment.
func TestLostAnswers(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		m := newMemory(t)
		var stores []*logmeta.Store
		for range 4 {
			stores = append(stores, open(t, m))
		}
		m.lossRate = 0.1
		m.repeatRate = 0.1
		var confirmed, unknown atomic.Int64
		var callers sync.WaitGroup
		for i := range 40 {
			callers.Go(func() {
				for range 50 {
					before, found, err := stores[i%4].Get(t.Context(), "n")
					if err != nil {
						t.Error(err)
						return
					}
					n, _ := strconv.Atoi(string(before.Value))
					r, err := stores[i%4].Commit(t.Context(), metadata.Txn{
						If:   []metadata.Cond{metadata.Unchanged("n", before, found)},
						Then: []metadata.Op{metadata.Put("n", []byte(strconv.Itoa(n+1)), 0)},
					})
					if err != nil {
						unknown.Add(1)
					} else if r.Applied {
						confirmed.Add(1)
					}
				}
			})
		}
		callers.Wait()
		for _, s := range stores {
			entry, _, err := s.Get(t.Context(), "n")
			n, _ := strconv.ParseInt(string(entry.Value), 10, 64)
			if err != nil || n < confirmed.Load() || n > confirmed.Load()+unknown.Load() || confirmed.Load() == 0 {
				t.Errorf("the number is %d after %d increments and %d unknown ones: %v", n, confirmed.Load(), unknown.Load(), err)
			}
		}
	})
}

// TestLostRecords checks that nodes find out that a failover has lost records. They must agree on the rest.
func TestLostRecords(t *testing.T) {
	for _, refilled := range []bool{false, true} {
		bubble.Test(t, func(t *testing.T) {
			m := newMemory(t)
			a := open(t, m)
			b := open(t, m)
			kept := put(t, a, "kept", nil, 0)
			changes := a.Watch(t.Context(), "", kept.Revision)
			put(t, a, "lost", nil, 0)
			put(t, a, "lost too", nil, 0)
			<-changes
			m.cut(kept.Revision) // the position after the record
			if refilled {
				c := open(t, m)
				put(t, c, "other", nil, 0)
				put(t, c, "other", nil, 0)
			}
			put(t, a, "new", nil, 0)
			want := 2
			if refilled {
				want = 3
			}
			for _, s := range []*logmeta.Store{a, b} {
				if list, err := s.List(t.Context(), ""); err != nil || len(list.Entries) != want {
					t.Errorf("%+v, %v; want %d entries", list.Entries, err, want)
				}
			}
			for batch := range changes {
				if batch.Err == nil {
					continue
				}
				if errors.Is(batch.Err, metadata.ErrClosed) {
					t.Error("the watch did not notice the loss")
				}
				return
			}
			t.Error("the watch ended without an error")
		})
	}
}

// TestLossBeforeWatch lists entries that are lost before the watch begins. The reader must list again. After some time,
// it can watch again, although the revisions have not reached the old ones.
func TestLossBeforeWatch(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		m := newMemory(t)
		a := open(t, m)
		kept := put(t, a, "kept", nil, 0)
		for range 50 {
			put(t, a, "lost", nil, 0)
		}
		list, err := a.List(t.Context(), "")
		if err != nil {
			t.Fatal(err)
		}
		m.cut(kept.Revision)
		if _, found, err := a.Get(t.Context(), "lost"); found || err != nil {
			t.Fatalf("the record is not lost: %v", err)
		}
		select {
		case batch := <-a.Watch(t.Context(), "", list.Revision):
			if !errors.Is(batch.Err, metadata.ErrCompacted) {
				t.Errorf("the watch after a loss: %+v, want ErrCompacted", batch)
			}
		case <-time.After(time.Second):
			t.Error("the watch goes on after a loss")
		}
		time.Sleep(time.Minute)
		if list, err = a.List(t.Context(), ""); err != nil {
			t.Fatal(err)
		}
		changes := a.Watch(t.Context(), "", list.Revision)
		put(t, a, "new", nil, 0)
		if batch := <-changes; batch.Err != nil || len(batch.Events) != 1 {
			t.Errorf("the watch after a minute: %+v, want the new entry", batch)
		}
	})
}

// TestLostLease checks that a lease which a failover has lost does not become the next lease that another node gets.
func TestLostLease(t *testing.T) {
	m := newMemory(t)
	a := open(t, m)
	b := open(t, m)
	_, before := m.bounds()
	lost, err := a.Grant(t.Context(), time.Minute)
	if err != nil {
		t.Fatal(err)
	}
	m.cut(before)
	if _, err := b.Grant(t.Context(), time.Minute); err != nil {
		t.Fatal(err)
	}
	if err := a.KeepAlive(t.Context(), lost.ID); !errors.Is(err, metadata.ErrLeaseGone) {
		t.Errorf("KeepAlive of the lost lease returns %v", err)
	}
}

// unanswered is a log whose Append stores the record, and then waits for the end of its context.
type unanswered struct{ logmeta.Log }

func (h unanswered) Append(ctx context.Context, position int64, record []byte) (bool, error) {
	if _, err := h.Log.Append(ctx, position, record); err != nil {
		return false, err
	}
	<-ctx.Done()
	return false, ctx.Err()
}

// TestCloseDuringACommit checks that the error is not ErrClosed, because that promises that nothing was written.
func TestCloseDuringACommit(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		s, err := logmeta.Open(t.Context(), unanswered{&log{memory: newMemory(t)}})
		if err != nil {
			t.Fatal(err)
		}
		closed := make(chan error)
		time.AfterFunc(time.Second, func() { closed <- s.Close() })
		_, err = s.Commit(t.Context(), metadata.Txn{Then: []metadata.Op{metadata.Put("k", nil, 0)}})
		if err == nil || errors.Is(err, metadata.ErrClosed) {
			t.Errorf("Commit: %v", err)
		}
		if err := <-closed; err != nil {
			t.Error(err)
		}
	})
}
