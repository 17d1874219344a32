package statetest

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"sync"

	"github.com/cajun-go/cajun/state"
)

// The collections of the suite. The first two differ only in their generation, and the last has the highest bit.
const (
	firstCollection  = 1 << 32
	secondCollection = 1<<32 + 1
	lastCollection   = math.MaxUint64
)

// owner commits the versions of one actor.
type owner struct {
	*env
	actor   state.Actor
	fence   state.Fence
	version uint64
}

func (e *env) owner(a state.Actor) *owner {
	e.Helper()
	return &owner{env: e, actor: a, fence: e.mustSeal(a.Shard, fence(1, "writer"))}
}

// next returns the next commit, with changes of collections.
func (w *owner) next(changes ...state.CollectionChange) state.Commit {
	return state.Commit{Actor: w.actor, Fence: w.fence, Version: w.version, Record: []byte("record"), Collections: changes}
}

func (w *owner) write(c state.Commit) {
	w.Helper()
	w.mustCommit(c)
	w.version++
}

// put stores rows that are in order, in a collection or beside the record, with as many commits as that takes.
func (w *owner) put(collection uint64, all []state.Row) {
	w.Helper()
	limits := w.store.Limits()
	most := limits.CollectionRows
	if collection == state.RecordRows {
		most = limits.Rows
	}
	for part := range slices.Chunk(all, max(1, min(most, limits.Bytes/(len(all[0].Value)+2*state.MaxNameBytes)))) {
		c := w.next(state.CollectionChange{Collection: collection, Put: part})
		if collection == state.RecordRows {
			c.Collections = nil
			c.Put = part
		}
		w.write(c)
	}
}

// query returns a query for all rows.
func (w *owner) query(collection uint64) state.RowQuery {
	return state.RowQuery{Actor: w.actor, Fence: w.fence, Collection: collection, Spans: []state.Span{state.AllKeys()}, Limit: math.MaxInt}
}

func (e *env) rows(q state.RowQuery) (state.RowPage, error) { return e.store.Rows(e.ctx, q) }

// wantRows reads all pages of a query. stored has all rows of the collection in order.
func (e *env) wantRows(q state.RowQuery, stored []state.Row) {
	e.Helper()
	var want []state.Row
	for _, r := range stored {
		if q.KeysOnly {
			r.Value = nil
		}
		if slices.ContainsFunc(q.Spans, func(s state.Span) bool { return s.Contains(r.Name) }) {
			want = append(want, r)
		}
	}
	if q.Descending {
		slices.Reverse(want)
	}
	for len(q.Spans) > 0 {
		page, err := e.rows(q)
		n := len(page.Rows)
		diff := diffSnapshots(state.Snapshot{Rows: page.Rows}, state.Snapshot{Rows: want[:min(n, len(want))]})
		if err != nil || diff != "" || n > q.Limit || (page.More && n == 0) || (!page.More && n < len(want)) {
			e.Fatalf("Rows(%.40q, collection %x, spans %.40q, limit %d, descending %t) has %d of %d rows, More = %t: %v %s",
				q.Actor.Key, q.Collection, q.Spans[:min(len(q.Spans), 8)], q.Limit, q.Descending, n, len(want), page.More, err, diff)
		}
		if !page.More {
			return
		}
		q.Spans = spansBehind(q, page.Rows[n-1].Name)
		want = want[n:]
	}
}

// spansBehind returns the spans of a query's next page.
func spansBehind(q state.RowQuery, last string) (rest []state.Span) {
	for _, s := range q.Spans {
		if q.Descending {
			s.To = min(s.To, last)
		} else {
			s.From = max(s.From, last+"\x00")
		}
		if !s.IsEmpty() {
			rest = append(rest, s)
		}
	}
	return rest
}

// numbered returns n rows in order, whose values have size bytes.
func numbered(prefix string, n, size int) []state.Row {
	all := make([]state.Row, n)
	for i := range all {
		all[i] = state.Row{Name: fmt.Sprintf("%s%06d", prefix, i), Value: bytes.Repeat([]byte{byte(i)}, size)}
	}
	return all
}

func testRowsFence(e *env) {
	for n, collection := range []uint64{firstCollection, state.RecordRows} {
		q := state.RowQuery{Actor: actor(uint32(n), "a"), Collection: collection, Spans: []state.Span{state.AllKeys()}, Limit: 9}
		e.wantRows(q, nil)
		q.Fence = fence(1, "writer")
		_, err := e.rows(q)
		e.wantFenced(err, q.Actor.Shard, state.Fence{})
		w := e.owner(q.Actor)
		e.wantRows(q, nil)
		w.put(collection, rows("k", "v"))
		current := e.mustSeal(q.Actor.Shard, fence(math.MaxUint64, "new\x00\xff"))
		for _, q.Fence = range []state.Fence{w.fence, fence(current.Epoch, "other"), fence(2, current.Session)} {
			_, err := e.rows(q)
			e.wantFenced(err, q.Actor.Shard, current)
		}
		for _, q.Fence = range []state.Fence{current, {}} {
			e.wantRows(q, rows("k", "v"))
		}
	}
}

func testRowsInvalid(e *env) {
	w := e.owner(actor(1, "a"))
	for name, spoil := range map[string]func(*state.RowQuery){
		"no key":     func(q *state.RowQuery) { q.Actor.Key = "" },
		"no limit":   func(q *state.RowQuery) { q.Limit = 0 },
		"no span":    func(q *state.RowQuery) { q.Spans = nil },
		"empty span": func(q *state.RowQuery) { q.Spans = []state.Span{{From: "a", To: "a"}} },
		"overlap":    func(q *state.RowQuery) { q.Spans = []state.Span{{From: "a", To: "c"}, {From: "b", To: "d"}} },
		"many spans": func(q *state.RowQuery) { q.Spans = keySpans(numbered("", state.MaxSpans+1, 0)) },
	} {
		q := w.query(firstCollection)
		spoil(&q)
		if _, err := e.rows(q); !errors.Is(err, state.ErrInvalid) {
			e.Errorf("%s: got %v, want ErrInvalid", name, err)
		}
	}
}

func keySpans(of []state.Row) (spans []state.Span) {
	for _, r := range of {
		spans = append(spans, state.KeySpan(r.Name))
	}
	return spans
}

// testRowsCopy modifies what it has written and read.
func testRowsCopy(e *env) {
	w := e.owner(actor(1, "a"))
	put := rows("a", "one", "b", "two")
	w.put(firstCollection, put)
	clear(put[0].Value)
	page, err := e.rows(w.query(firstCollection))
	if err != nil || len(page.Rows) == 0 {
		e.Fatal(page, err)
	}
	clear(page.Rows[0].Value[:cap(page.Rows[0].Value)])
	if len(page.Rows) > 1 && string(page.Rows[1].Value) != "two" {
		e.Fatal("the values of two rows share their memory")
	}
	e.wantRows(w.query(firstCollection), rows("a", "one", "b", "two"))
}

func testRowsManySpans(e *env) {
	w := e.owner(actor(1, "a"))
	keys := numbered("a long common prefix ", state.MaxSpans, 1)
	stored := slices.DeleteFunc(slices.Clone(keys), func(r state.Row) bool { return r.Value[0]%3 != 0 })
	for _, collection := range []uint64{firstCollection, state.RecordRows} {
		w.put(collection, stored)
		q := w.query(collection)
		q.Spans = keySpans(keys)
		for _, q.Descending = range []bool{false, true} {
			for _, q.Limit = range []int{150, state.MaxSpans} {
				e.wantRows(q, stored)
			}
		}
	}
}

// testRowsBytes accepts pages that are a few times too large, because a database may be unable to count bytes.
func testRowsBytes(e *env) {
	w := e.owner(actor(1, "a"))
	stored := numbered("", 20, min(256<<10, e.store.Limits().Bytes/2))
	for _, collection := range []uint64{firstCollection, state.RecordRows} {
		w.put(collection, stored)
		q := w.query(collection)
		for _, q.Spans = range [][]state.Span{q.Spans, keySpans(stored)} {
			for _, q.Descending = range []bool{false, true} {
				if page, err := e.rows(q); err != nil || len(page.Rows)*len(stored[0].Value) > 4*state.PageBytes {
					e.Fatalf("a page has %d rows of %d bytes: %v", len(page.Rows), len(stored[0].Value), err)
				}
				e.wantRows(q, stored)
			}
		}
	}
}

// testRowsFresh lets each actor read its row after each commit, while the others write.
func testRowsFresh(e *env) {
	var all sync.WaitGroup
	for n := range 4 {
		w := e.owner(actor(1, fmt.Sprint(n)))
		all.Go(func() {
			for ; w.version < 10; w.version++ {
				value := fmt.Sprint(w.version)
				err := e.store.Commit(e.ctx, []state.Commit{w.next(state.CollectionChange{Collection: firstCollection, Put: rows("k", value)})})
				page, readErr := e.rows(w.query(firstCollection))
				if err != nil || readErr != nil || len(page.Rows) != 1 || string(page.Rows[0].Value) != value {
					e.Errorf("after commit %s: %q, %v, %v", value, page.Rows, err, readErr)
					return
				}
			}
		})
	}
	all.Wait()
}

func testRowsClose(e *env) {
	q := e.owner(actor(1, "a")).query(firstCollection)
	ended, cancel := context.WithCancel(e.ctx)
	cancel()
	if _, err := e.store.Rows(ended, q); !errors.Is(err, context.Canceled) {
		e.Errorf("got %v, want context.Canceled", err)
	}
	if err := e.store.Close(); err != nil {
		e.Fatal(err)
	}
	if _, err := e.rows(q); !errors.Is(err, state.ErrClosed) {
		e.Errorf("got %v, want ErrClosed", err)
	}
}

// testCollectionsApart gives all collections the same key, and purges one after the other. Load and Scan return none of the rows.
func testCollectionsApart(e *env) {
	type place struct {
		*owner
		collection uint64
		rows       []state.Row
	}
	var places []place
	other := state.Actor{Shard: state.Shard{Kind: kind + "2", Number: 1}, Key: "a"}
	for i, a := range []state.Actor{actor(1, "a"), actor(1, "a\x00"), actor(1, "a/"), actor(11, "a"), other} {
		w := e.owner(a)
		for _, collection := range []uint64{firstCollection, secondCollection, lastCollection} {
			p := place{w, collection, rows("k", fmt.Sprint(i, collection))}
			w.put(collection, p.rows)
			places = append(places, p)
		}
		e.wantStored(a, w.fence, state.Snapshot{Version: 3, Record: []byte("record")})
		e.wantRows(w.query(state.RecordRows), nil)
	}
	e.wantScan(other.Shard, "", state.Stored{Key: "a", Snapshot: state.Snapshot{Version: 3, Record: []byte("record")}})
	for _, p := range places {
		e.wantRows(p.query(p.collection), p.rows)
		p.write(p.next(state.CollectionChange{Collection: p.collection, Purge: []state.Span{state.AllKeys()}, Remove: true}))
		e.wantRows(p.query(p.collection), nil)
	}
}

func testCollectionsAtomic(e *env) {
	a := e.owner(actor(1, "a"))
	b := e.owner(actor(1, "b"))
	a.put(firstCollection, rows("1", "old", "2", "old", "3", "old"))
	b.put(firstCollection, rows("1", "old"))
	change := state.CollectionChange{Collection: firstCollection, Put: rows("1", "new"), Delete: []string{"2"}, Purge: []state.Span{{From: "3", To: "4"}}}
	for _, refused := range []state.CollectionChange{change, {Collection: firstCollection, Put: change.Put}} {
		stale := b.next(refused)
		fenced := b.next(refused)
		stale.Version, fenced.Fence = 7, fence(2, "other")
		e.wantConflict(e.commit(stale), b.actor, 7)
		e.wantConflict(e.commit(a.next(refused), stale), b.actor, 7)
		e.wantFenced(e.commit(fenced), b.actor.Shard, b.fence)
		e.wantFenced(e.commit(a.next(refused), fenced), b.actor.Shard, b.fence)
	}
	e.wantRows(a.query(firstCollection), rows("1", "old", "2", "old", "3", "old"))
	e.wantRows(b.query(firstCollection), rows("1", "old"))
	e.mustCommit(a.next(change), b.next(change))
	for _, w := range []*owner{a, b} {
		e.wantRows(w.query(firstCollection), rows("1", "new"))
		e.wantStored(w.actor, w.fence, state.Snapshot{Version: 2, Record: []byte("record")})
	}
}

func testCollectionsInvalid(e *env) {
	w := e.owner(actor(1, "a"))
	w.write(w.next())
	good := state.CollectionChange{Collection: firstCollection, Put: rows("a", "")}
	for name, c := range map[string]state.Commit{
		"number 0":         w.next(state.CollectionChange{Collection: 1}),
		"collection twice": w.next(good, good),
		"empty key":        w.next(state.CollectionChange{Collection: firstCollection, Put: rows("", "")}),
		"long key":         w.next(state.CollectionChange{Collection: firstCollection, Put: rows(state.EndOfKeys, "")}),
		"wrong order":      w.next(state.CollectionChange{Collection: firstCollection, Put: rows("b", "", "a", "")}),
		"put and deleted":  w.next(state.CollectionChange{Collection: firstCollection, Put: good.Put, Delete: []string{"a"}}),
		"empty span":       w.next(state.CollectionChange{Collection: firstCollection, Purge: []state.Span{{}}}),
		"check":            {Actor: w.actor, Fence: w.fence, Version: 1, Check: true, Collections: []state.CollectionChange{good}},
		"removal":          {Actor: w.actor, Fence: w.fence, Version: 1, Remove: true, Collections: []state.CollectionChange{good}},
	} {
		if err := e.commit(c); !errors.Is(err, state.ErrInvalid) {
			e.Errorf("%s: got %v, want ErrInvalid", name, err)
		}
	}
	e.wantRows(w.query(firstCollection), nil)
}

// testCollectionLimits reaches all limits in one call, with the longest keys of actors. The puts divide each purge.
func testCollectionLimits(e *env) {
	limits := e.store.Limits()
	longest := state.Shard{Kind: strings.Repeat("k", state.MaxKindBytes), Number: math.MaxUint32}
	var commits []state.Commit
	var w *owner
	for n := range min(limits.Commits, 64) {
		w = e.owner(state.Actor{Shard: longest, Key: fmt.Sprintf("%03d", n) + strings.Repeat("\x00", state.MaxKeyBytes-3)})
		commits = append(commits, w.next())
	}
	most := min(limits.CollectionRows, 50_000)
	put := numbered(strings.Repeat("\xff", min(64, limits.Bytes/2/most)-6), most-1, 0)
	last := &commits[len(commits)-1]
	last.Put = numbered("", min(limits.Rows, 1024), 0)
	last.Collections = []state.CollectionChange{{Collection: firstCollection, Purge: []state.Span{state.AllKeys()}, Put: put}}
	if most == limits.CollectionRows {
		over := w.next(last.Collections[0], state.CollectionChange{Collection: secondCollection, Delete: []string{"a"}})
		if err := e.commit(over); !errors.Is(err, state.ErrTooLarge) {
			e.Fatalf("one row above the limit: got %v, want ErrTooLarge", err)
		}
	}
	free := min(limits.Bytes, 8<<20)
	for _, c := range commits {
		free -= c.Size()
	}
	last.Record = append(last.Record, make([]byte, free)...)
	e.mustCommit(commits...)
	e.wantRows(w.query(firstCollection), put)
}
