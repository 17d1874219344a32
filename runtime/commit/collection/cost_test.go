package collection

import (
	"errors"
	"fmt"
	"math"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun/state"
)

func all(t testing.TB, turn *Turn, c *Cursor, each func(state.Row)) (n int) {
	for c.Number = 1; ; n++ {
		row, ok, err := turn.Next(t.Context(), c)
		if err != nil {
			t.Fatal(err)
		}
		if !ok {
			return n
		}
		each(row)
	}
}

func everything() *Cursor { return &Cursor{Query: Query{Span: state.AllKeys()}, Limit: math.MaxInt} }

// cold returns an owner with n stored rows and an empty cache.
func cold(t testing.TB, n int, cacheBytes int64) *owner {
	o := newOwner(t, cacheBytes, 20_000)
	o.fill(n)
	o.rows.Release()
	return o
}

func TestLoopThatChangesEachRowReadsItOnce(t *testing.T) {
	const n = 6000
	for _, ahead := range []int{0, 1} {
		o := cold(t, n, 1)
		turn := o.begin()
		spec := testSpec()
		all(t, turn, everything(), func(r state.Row) {
			if err := turn.Put(spec, keyOf(min(n-1, int(spec.NumberIn(r.Name))+ahead)), []byte("new"), time.Time{}); err != nil {
				t.Fatal(err)
			}
		})
		if o.read > n || o.reads > 12 {
			t.Errorf("a loop that changes the row %d ahead has read %d of %d rows in %d requests", ahead, o.read, n, o.reads)
		}
	}
}

func TestTakingTheFirstRowDoesNotPassDeletedOnes(t *testing.T) {
	const n = 500
	o := cold(t, n, 1)
	turn := o.begin()
	for range n {
		c := everything()
		c.Limit = 1
		all(t, turn, c, func(r state.Row) { _ = turn.Delete(1, r.Name) })
	}
	if left := all(t, turn, everything(), func(state.Row) {}); left != 0 || o.reads > 3*n {
		t.Errorf("%d rows are left after %d requests", left, o.reads)
	}
}

func TestLongLoopStaysOutOfTheCache(t *testing.T) {
	o := cold(t, 10*longPage, 64<<20)
	if n := all(t, o.begin(), everything(), func(state.Row) {}); n != 10*longPage || o.cache.Bytes() > 2*longPage*factOverhead {
		t.Errorf("the cache has %d bytes after a loop over %d rows", o.cache.Bytes(), n)
	}
}

func TestPagesAreBoundedByBytes(t *testing.T) {
	o := newOwner(t, 1, 240)
	var keys []string
	for i := range 20 {
		turn := o.begin()
		if err := turn.Put(testSpec(), keyOf(i), make([]byte, MaxRowBytes), time.Time{}); err != nil {
			t.Fatal(err)
		}
		o.stage(turn.Changes())
		o.send()
		keys = append(keys, keyOf(i))
	}
	o.complete()
	c := everything()
	c.Limit = 1
	all(t, o.begin(), c, func(state.Row) {})
	if o.read*MaxRowBytes > state.PageBytes {
		t.Errorf("the first row has cost %d rows", o.read)
	}
	found, err := o.begin().Get(t.Context(), 1, keys[10:], func() []string { return keys[:10] })
	if err != nil || len(found) != 10 || o.read > 4+4+10 {
		t.Errorf("got %d of 10 rows, and read %d: %v", len(found), o.read, err)
	}
}

func TestCacheOutlivesARefusedCommit(t *testing.T) {
	o := cold(t, 100, 1<<20)
	all(t, o.begin(), everything(), func(state.Row) {})
	turn := o.begin()
	_ = turn.Delete(1, keyOf(50))
	o.stage(turn.Changes())
	o.load()
	o.read = 0
	found, err := o.begin().Get(t.Context(), 1, []string{keyOf(10), keyOf(50), keyOf(90)}, func() []string { return nil })
	if err != nil || len(found) != 3 || o.read != 1 {
		t.Errorf("got %d of 3 rows, and read %d instead of the changed one: %v", len(found), o.read, err)
	}
}

// TestCacheEndsWithAnUnknownCommit loads an actor that another owner has changed since the cache was filled.
func TestCacheEndsWithAnUnknownCommit(t *testing.T) {
	o := cold(t, 10, 1<<20)
	all(t, o.begin(), everything(), func(state.Row) {})
	cached := o.rows
	o.rows = nil
	o.load()
	turn := o.begin()
	_ = turn.Delete(1, keyOf(5))
	o.stage(turn.Changes())
	o.send()
	o.rows = cached
	o.load()
	if all(t, o.begin(), everything(), func(state.Row) {}) != 9 {
		t.Error("the cache still has the deleted row")
	}
}

func TestSweepIsBounded(t *testing.T) {
	o := cold(t, 3*sweptRows, 1)
	turn := o.begin()
	if _, err := turn.DeleteAll(t.Context(), 1, state.Span{From: keyOf(1), To: state.EndOfKeys}); err != nil {
		t.Fatal(err)
	}
	o.stage(turn.Changes())
	steps := 0
	for o.send(); steps < 10 && o.keepUp(Specs{1: testSpec()}, time.Time{}); o.send() {
		steps++
	}
	if steps != 3 {
		t.Errorf("the sweep has taken %d steps", steps)
	}
}

func TestGapsAreLimited(t *testing.T) {
	o := cold(t, 1000, 1)
	turn := o.begin()
	if _, err := turn.DeleteAll(t.Context(), 1, state.Span{From: keyOf(1), To: state.EndOfKeys}); err != nil {
		t.Fatal(err)
	}
	n := 0
	var err error
	for ; err == nil && n < 2*MaxGaps; n++ {
		err = turn.Put(testSpec(), keyOf(2+n), nil, time.Time{})
	}
	if !errors.Is(err, ErrLimit) || n != MaxGaps || len(turn.Header(1).Gaps) != MaxGaps {
		t.Errorf("put %d ends with %v, and leaves %d gaps", n, err, len(turn.Header(1).Gaps))
	}
	if err := turn.Sweep(t.Context(), 1); err != nil || len(turn.Header(1).Gaps) != MaxGaps-state.MaxSpans {
		t.Errorf("a sweep leaves %d gaps: %v", len(turn.Header(1).Gaps), err)
	}
	edits := 0
	for range turn.Changes().Edits {
		edits++
	}
	if edits != n { // the deletion, and all puts but the last
		t.Errorf("the history would have %d changes for %d", edits, n)
	}
}

// TestCacheKeepsWhatIsUsed lets many actors fill one cache at the same time, and then one of them read a row again and again.
func TestCacheKeepsWhatIsUsed(t *testing.T) {
	const limit = 256 << 10
	cache := NewCache(limit)
	owners := make([]*owner, 20)
	var wg sync.WaitGroup
	for i := range owners {
		owners[i] = newOwner(t, 1, 240)
		owners[i].cache, owners[i].rows = cache, nil
		owners[i].load()
		wg.Go(func() { owners[i].fill(500) })
	}
	wg.Wait()
	hot := owners[0]
	for i := range 4000 {
		for o, key := range map[*owner]int{hot: 7, owners[1+i%19]: i % 500} {
			if found, err := o.begin().Get(t.Context(), 1, []string{keyOf(key)}, func() []string { return nil }); len(found) != 1 {
				t.Fatal(found, err)
			}
		}
	}
	if bytes := cache.Bytes(); bytes > limit || bytes < limit/2 || hot.reads > 1 {
		t.Errorf("the cache has %d of %d bytes, and the used row was read %d times", bytes, limit, hot.reads)
	}
}

// BenchmarkTurn measures turns that change many rows, in orders that must not cost more than others.
func BenchmarkTurn(b *testing.B) {
	for _, n := range []int{2000, 20_000} {
		for name, key := range map[string]func(i int) int{"ascending": func(i int) int { return i }, "descending": func(i int) int { return -i }} {
			b.Run(fmt.Sprint(name, "/", n), func(b *testing.B) {
				o := newOwner(b, 1, 20_000)
				spec := testSpec()
				for b.Loop() {
					turn := o.begin()
					for i := range n {
						_ = turn.Put(spec, keyOf(key(i)), nil, time.Time{})
						all(b, turn, &Cursor{Query: Query{Span: state.AllKeys()}, Limit: 1}, func(state.Row) {})
					}
					Encode([]*Changes{turn.Changes()}, new(state.Commit))
				}
				b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N*n), "ns/row")
			})
		}
	}
}
