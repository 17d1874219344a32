package collection

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"google.golang.org/protobuf/reflect/protoreflect"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
)

// owner is an actor with one collection, whose commits the test sends and ends by hand.
type owner struct {
	t     testing.TB
	store *memstate.Store
	cache *Cache
	rows  *Rows
	// staged has the turns of the next commit. sent is the number of turns in the commit on its way, which the store has applied.
	staged  []*Changes
	sent    uint64
	headers Headers
	version uint64
	// reads and read count the requests to the store, and their rows.
	reads, read int
	limits      state.Limits
}

var (
	testActor = state.Actor{Shard: state.Shard{Kind: "test"}, Key: "a"}
	testFence = state.Fence{Epoch: 1, Session: "s"}
)

func testSpec() *rowspec.Spec {
	m := new(statev1.LastNumber).ProtoReflect().Descriptor()
	return &rowspec.Spec{Number: 1, Row: m, Key: []protoreflect.FieldDescriptor{m.Fields().ByName("last")}}
}

func keyOf(n int) string { return rowspec.Encode(int64(n)) }

func newOwner(t testing.TB, cacheBytes int64, collectionRows int) *owner {
	o := &owner{t: t, store: memstate.New(), cache: NewCache(cacheBytes), limits: state.Limits{Bytes: 4 << 20, CollectionRows: collectionRows}}
	o.store.Seal(t.Context(), []state.Seal{{Shard: testActor.Shard, Fence: testFence}})
	o.load()
	return o
}

// load drops the staged turns, as after a refused commit.
func (o *owner) load() {
	snapshot, err := o.store.Load(o.t.Context(), testActor, testFence)
	if err == nil {
		o.headers, err = HeadersIn(snapshot.Rows, nil)
	}
	if err != nil {
		o.t.Fatal(err)
	}
	old := o.rows
	o.rows = New(o.source, o.limits, o.cache, o.headers, o.commitID())
	o.staged = nil
	o.sent = 0
	if old != nil {
		o.rows.Inherit(old)
	}
}

func (o *owner) commitID() []byte { return fmt.Append(nil, o.version) }

func (o *owner) source(ctx context.Context, q state.RowQuery) (state.RowPage, error) {
	q.Actor = testActor
	q.Fence = testFence
	p, err := o.store.Rows(ctx, q)
	o.reads, o.read = o.reads+1, o.read+len(p.Rows)
	return p, err
}

func (o *owner) begin(prepared ...*Changes) *Turn {
	hs := o.headers
	if len(prepared) > 0 {
		hs = prepared[len(prepared)-1].Headers()
	}
	return o.rows.Begin(hs, prepared, func() {})
}

func (o *owner) stage(turns ...*Changes) {
	for _, c := range turns {
		o.rows.Add(c)
		o.staged, o.headers = append(o.staged, c), c.Headers()
	}
}

// send confirms the previous commit, checks the size of the next one, and stores it. It has the staged turns.
func (o *owner) send() {
	o.complete()
	if len(o.staged) == 0 {
		return
	}
	c := state.Commit{Actor: testActor, Fence: testFence, Version: o.version}
	Encode(o.staged, &c)
	most := Size{Bytes: len(testActor.Key)}
	for _, turn := range o.staged {
		s := turn.Size()
		most = Size{Rows: most.Rows + s.Rows, Headers: most.Headers + s.Headers, Bytes: most.Bytes + s.Bytes}
	}
	if got := (Size{Rows: c.CollectionRowCount(), Headers: c.RowCount(), Bytes: c.Size()}); got.Rows > most.Rows ||
		got.Headers > most.Headers || got.Bytes > most.Bytes {
		o.t.Fatalf("the commit has the size %+v, and its estimate is %+v", got, most)
	}
	if err := o.store.Commit(o.t.Context(), []state.Commit{c}); err != nil {
		o.t.Fatal(err)
	}
	o.version, o.staged, o.sent = o.version+1, nil, o.rows.Added()
}

func (o *owner) complete() {
	if o.sent > 0 {
		o.rows.Stored(o.sent, o.commitID())
	}
}

// keepUp stages one step of the background, and reports whether there was work.
func (o *owner) keepUp(specs Specs, now time.Time) bool {
	c, err := o.begin().KeepUp(o.t.Context(), specs, now)
	if err != nil {
		o.t.Fatal(err)
	}
	if c != nil {
		o.stage(c)
	}
	return c != nil
}

// fill stores the rows from 0 to n-1.
func (o *owner) fill(n int) {
	for from := 0; from < n; from += 100 {
		turn := o.begin()
		for i := from; i < min(n, from+100); i++ {
			if err := turn.Put(testSpec(), keyOf(i), []byte("v"), time.Time{}); err != nil {
				o.t.Fatal(err)
			}
		}
		o.stage(turn.Changes())
		o.send()
	}
	o.complete()
}

// TestEqualsMap does random steps to a collection and to a map, while commits are on their way or are refused.
func TestEqualsMap(t *testing.T) {
	for seed := range seed.Range(t, thorough.Rounds(60, 120)) {
		rnd := rand.New(rand.NewPCG(seed, 1))
		m := &model{owner: newOwner(t, []int64{1, 2 << 10, 8 << 10, 1 << 20}[seed%4], 12), rnd: rnd, seed: seed, keys: 10 + rnd.IntN(150)}
		m.run()
	}
}

type model struct {
	*owner
	rnd  *rand.Rand
	seed uint64
	keys int
}

func (m *model) run() {
	visible := map[string]string{}
	stored := map[string]string{}
	for range 150 {
		switch n := m.rnd.IntN(20); {
		case n < 4 || len(m.staged) > 8:
			m.send()
			stored = maps.Clone(visible)
		case n < 5:
			if m.rnd.IntN(2) == 0 { // otherwise the cache is older than the store
				m.complete()
			}
			m.load()
			visible = maps.Clone(stored)
		case n < 7:
			m.keepUp(nil, time.Time{})
		default:
			visible = m.transaction(visible)
		}
	}
	for m.send(); m.keepUp(nil, time.Time{}); m.send() {
	}
	if got := m.store.CollectionRows(); got != len(visible) {
		m.t.Fatalf("seed %d: the store has %d rows, want %d", m.seed, got, len(visible))
	}
	m.rows.Release()
	if m.cache.Bytes() != 0 || len(m.cache.shares) != 0 {
		m.t.Fatalf("seed %d: the cache keeps %d bytes", m.seed, m.cache.Bytes())
	}
}

// transaction runs some turns, of which some fail, and returns the rows after them.
func (m *model) transaction(rows map[string]string) map[string]string {
	var prepared []*Changes
	for range 1 + m.rnd.IntN(3) {
		turn := m.begin(prepared...)
		want := maps.Clone(rows)
		for range m.rnd.IntN(10) {
			m.step(turn, want)
		}
		if c := turn.Changes(); c != nil && m.rnd.IntN(5) > 0 {
			prepared = append(prepared, c)
			rows = want
		}
	}
	m.stage(prepared...)
	return rows
}

func (m *model) key() string { return keyOf(m.rnd.IntN(m.keys)) }

func (m *model) span() state.Span {
	s := state.AllKeys()
	if m.rnd.IntN(4) > 0 {
		s.From = m.key()
	}
	if m.rnd.IntN(4) > 0 {
		s.To = m.key()
	}
	return s
}

func (m *model) succeeds(err error) bool {
	if err != nil && !errors.Is(err, ErrLimit) {
		m.t.Fatalf("seed %d: %v", m.seed, err)
	}
	return err == nil
}

func (m *model) step(turn *Turn, want map[string]string) {
	switch n := m.rnd.IntN(11); {
	case n == 10:
		m.succeeds(turn.Sweep(m.t.Context(), 1))
	case n < 6:
		m.change(turn, want)
	case n < 8:
		keys := []string{m.key(), m.key(), m.key()}
		found, err := turn.Get(m.t.Context(), 1, keys, func() []string { return []string{m.key(), m.key()} })
		for _, key := range keys {
			m.succeeds(err)
			if string(found[key]) != want[key] {
				m.t.Fatalf("seed %d: the row %x is %q, want %q", m.seed, key, found[key], want[key])
			}
		}
	default:
		m.loop(turn, want)
	}
}

func (m *model) change(turn *Turn, want map[string]string) {
	switch key, n := m.key(), m.rnd.IntN(40); {
	case n < 34:
		if value := fmt.Sprint(m.rnd.Uint32()); m.succeeds(turn.Put(testSpec(), key, []byte(value), time.Time{})) {
			want[key] = value
		}
	case n < 39:
		if m.succeeds(turn.Delete(1, key)) {
			delete(want, key)
		}
	default:
		span := m.span()
		if _, err := turn.DeleteAll(m.t.Context(), 1, span); m.succeeds(err) {
			maps.DeleteFunc(want, func(key, _ string) bool { return span.Contains(key) })
		}
	}
}

// loop compares the rows of a range, and sometimes changes the collection meanwhile.
func (m *model) loop(turn *Turn, want map[string]string) {
	q := Query{Span: m.span(), Descending: m.rnd.IntN(2) == 0}
	c := &Cursor{Query: q, Number: 1, Limit: []int{1, 3, 40, math.MaxInt}[m.rnd.IntN(4)]}
	changes := m.rnd.IntN(4) == 0
	for n := 0; ; n++ {
		left := slices.DeleteFunc(slices.Sorted(maps.Keys(want)), func(key string) bool { return !q.Contains(key) })
		if q.Descending {
			slices.Reverse(left)
		}
		row, ok, err := turn.Next(m.t.Context(), c)
		m.succeeds(err)
		if ok != (len(left) > 0 && n < c.Limit) || (ok && (row.Name != left[0] || string(row.Value) != want[left[0]])) {
			m.t.Fatalf("seed %d: row %d of a loop is %x (%v), and left are %x", m.seed, n, row.Name, ok, left)
		}
		if !ok {
			return
		}
		q = q.After(row.Name)
		if changes && m.rnd.IntN(3) == 0 {
			m.change(turn, want)
		}
	}
}
