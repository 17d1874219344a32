package query_test

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/emptypb"
	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	staffv1 "github.com/cajun-go/cajun/internal/test/support/gen/staff/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/staff/v1/staffv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/runtime/commit/coverage"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// tableWorld is a node whose store counts the states that it reads.
type tableWorld struct {
	t     *testing.T
	node  *cajun.Node
	store state.Store
	// states counts the states of all reads, and indexed the reads of an index over fields.
	states, indexed atomic.Int64
	// isEmptied hides the entries of these indexes, and keeps the node from building them again.
	isEmptied atomic.Bool
}

func newTableWorld(t *testing.T) *tableWorld {
	w := &tableWorld{t: t}
	w.store = statetest.Wrap(memstate.New(), statetest.Hooks{
		Read: func(ctx context.Context, r state.Range, row string, yield func(state.FoundActor) bool, next statetest.ReadFunc) error {
			if r.Index != journal.Directory {
				w.indexed.Add(1)
			}
			r = w.visible(r)
			isWanted := true
			return next(ctx, r, row, func(a state.FoundActor) bool { // up to the limit, like a database that reads ahead
				w.states.Add(1)
				isWanted = isWanted && yield(a)
				return true
			})
		},
		Count: func(ctx context.Context, r state.Range, next statetest.CountFunc) (int, error) {
			return next(ctx, w.visible(r))
		},
		Before: func(_ context.Context, call statetest.Call) error {
			if call.Method == statetest.Scan && w.isEmptied.Load() {
				return errors.New("no pass runs")
			}
			return nil
		},
	})
	c := cajuntest.Start(t, 0)
	w.node = c.Node(c.Add(host(), staffv1cajun.HostEmployee(newPerson), staffv1cajun.HostGuest(newPerson), cajun.WithState(w.store)))
	return w
}

func (w *tableWorld) visible(r state.Range) state.Range {
	if r.Index != journal.Directory && w.isEmptied.Load() {
		r.Index = "empty"
	}
	return r
}

func (w *tableWorld) read(r *adminv1.ReadTableRequest) *adminv1.ReadTableResponse {
	w.t.Helper()
	r.Kind = cmp.Or(r.GetKind(), probev1cajun.AuctionKind)
	reply, err := extend.Engine(w.node).Admin().ReadTable(w.t.Context(), r)
	if err != nil {
		w.t.Fatalf("%v: %v", r, err)
	}
	return reply
}

// scan is read with a condition that no index serves, so that it tests and sorts all states.
func (w *tableWorld) scan(r *adminv1.ReadTableRequest) *adminv1.ReadTableResponse {
	w.t.Helper()
	r = proto.CloneOf(r)
	r.Where = "not not (" + cmp.Or(r.GetWhere(), "key is not null") + ")"
	before := w.indexed.Load()
	reply := w.read(r)
	if w.indexed.Load() != before {
		w.t.Fatalf("%v has used an index", r)
	}
	return reply
}

func TestTableReadsWhatItReturns(t *testing.T) {
	w := newTableWorld(t)
	for i := range 300 {
		put(t, w.node, fmt.Sprintf("k%03d", i), &probev1.AuctionState{Price: int64(i * 7 % 300), Seller: fmt.Sprint("s", i%2),
			Phase: probev1.Phase(i % 3), Ends: timestamppb.New(time.Unix(int64(i), 0)), Item: &probev1.Item{Code: []byte{byte(i)}}})
	}
	for _, test := range []struct {
		request     *adminv1.ReadTableRequest
		total, most int
	}{
		{&adminv1.ReadTableRequest{Where: "price = 77"}, 1, 1},
		{&adminv1.ReadTableRequest{Where: "seller = s1", Descending: true}, 150, 5},
		{&adminv1.ReadTableRequest{Where: "price >= 10 and price < 13"}, 3, 3},
		{&adminv1.ReadTableRequest{Where: "price >= 100"}, 200, 25},
		{&adminv1.ReadTableRequest{Where: "price < 10 and seller = s1"}, 5, 10},
		{&adminv1.ReadTableRequest{Where: "price < 10 and seller like 's%'", KeyPrefix: "k"}, 10, 10},
		{&adminv1.ReadTableRequest{Where: "price in (7, 9, 5)"}, 3, 5},
		{&adminv1.ReadTableRequest{Where: "key = k007"}, 1, 1},
		{&adminv1.ReadTableRequest{Where: "item.code = 'ZA=='"}, 1, 1},
		{&adminv1.ReadTableRequest{OrderBy: "price"}, 300, 5},
		{&adminv1.ReadTableRequest{OrderBy: "item.code", Descending: true}, 300, 5},
		{&adminv1.ReadTableRequest{OrderBy: "rating"}, 300, 5},
		{&adminv1.ReadTableRequest{OrderBy: "price", Descending: true, Offset: 10, Where: "price <= 200"}, 201, 15},
		{&adminv1.ReadTableRequest{OrderBy: "ends", Where: "phase = PHASE_OPEN"}, 100, 5},
		{&adminv1.ReadTableRequest{OrderBy: "price", Where: "seller = s0"}, 150, 25},
	} {
		test.request.Limit = 5
		w.states.Store(0)
		reply := w.read(test.request)
		if read := int(w.states.Load()); read > test.most || int(reply.GetTotal()) != test.total {
			t.Errorf("%v has read %d states and found %d, want at most %d and %d", test.request, read, reply.GetTotal(), test.most, test.total)
		}
	}
}

// randomTables draws states and requests from few values, so that many are equal.
type randomTables struct{ *rand.Rand }

func pick[T any](r randomTables, values ...T) T { return values[r.IntN(len(values))] }

func (r randomTables) key() string {
	return pick(r, "a", "a/", "b/", "é") + pick(r, "", fmt.Sprint(r.IntN(100)), fmt.Sprint(r.IntN(100)))
}

// text is short, or has about the length at which an index over three fields or over one field cuts it.
func (r randomTables) text() string {
	return strings.Repeat("x", pick(r, 0, 0, 0, 133, 475, 600)) + pick(r, "", "a", "ab", "ac", "b", "\x00", "\x01a")
}

func (r randomTables) price() int64 {
	return pick[int64](r, math.MinInt64, -1, 0, 0, 1, 255, 256, math.MaxInt64)
}

func (r randomTables) rating() float64 {
	return pick(r, math.NaN(), math.Inf(-1), -1.5, math.Copysign(0, -1), 0, 2.5, math.Inf(1))
}

func (r randomTables) time() time.Time {
	return time.Unix(pick[int64](r, -1, 0, 1), pick[int64](r, 0, 1)).UTC()
}

func (r randomTables) state() *probev1.AuctionState {
	if r.IntN(20) == 0 {
		return new(probev1.AuctionState)
	}
	return &probev1.AuctionState{Seller: r.text(), Phase: probev1.Phase(r.IntN(4) - 1), Price: r.price(),
		Ends: pick(r, nil, timestamppb.New(r.time()), timestamppb.New(r.time())), Rating: pick(r, nil, new(r.rating()), new(r.rating())),
		Item: pick(r, nil, new(probev1.Item), &probev1.Item{Code: []byte{pick[byte](r, 0, 1, 255)}, Color: probev1.Color(r.IntN(3) - 1)})}
}

// operand is a column with a function that draws a value for it.
type operand struct {
	name  string
	value func() any
}

func (r randomTables) ofAuctions() []operand {
	seller := operand{"seller", func() any { return r.text() }}
	return []operand{seller, seller,
		{"key", func() any { return r.key() }},
		{"phase", func() any { return r.IntN(4) - 1 }},
		{"price", func() any { return r.price() }},
		{"rating", func() any { return r.rating() }},
		{"ends", func() any { return r.time().Format(time.RFC3339Nano) }},
		{"item.code", func() any { return pick(r, "", "AA==", "AQ==", "/w==") }},
		{"item.color", func() any { return r.IntN(3) - 1 }},
	}
}

func (r randomTables) request(kind string, operands []operand) *adminv1.ReadTableRequest {
	var parts []string
	for range pick(r, 0, 1, 1, 2, 2, 3) {
		o := pick(r, operands...)
		part := fmt.Sprintf("%s %s '%v'", o.name, pick(r, "=", "=", "=", "<", "<=", ">", ">=", "!="), o.value())
		if r.IntN(10) == 0 {
			part = fmt.Sprintf("%s in ('%v', '%v')", o.name, o.value(), o.value())
		}
		const mostBytes = 1900 // a condition with more than 2,000 is refused
		if len(strings.Join(parts, ""))+len(part) <= mostBytes {
			parts = append(parts, part)
		}
	}
	return &adminv1.ReadTableRequest{Kind: kind, Where: strings.Join(parts, pick(r, " and ", " and ", " and ", " or ")),
		OrderBy: pick(r, operands...).name, Descending: r.IntN(2) == 0, KeyPrefix: pick(r, "", "", "", "a/", "a/1", "é"),
		Offset: pick[uint32](r, 0, 0, 3, 20), Limit: pick[uint32](r, 1, 2, 7), Columns: []string{"key"}}
}

// compare checks that random requests have the results of a scan. It returns the number of the reads of indexes.
func (w *tableWorld) compare(r randomTables, kind string, operands []operand, requests int) int {
	w.t.Helper()
	w.indexed.Store(0)
	for range requests {
		request := r.request(kind, operands)
		if got, want := w.read(request), w.scan(request); !proto.Equal(got, want) {
			w.t.Fatalf("%v:\n got %v\nwant %v", request, got, want)
		}
	}
	return int(w.indexed.Load())
}

func TestTableEqualsScan(t *testing.T) {
	r := randomTables{seed.For(t).Rand}
	w := newTableWorld(t)
	for range 80 {
		put(t, w.node, r.key(), r.state())
	}
	requests := thorough.Rounds(400, 20_000)
	if n := w.compare(r, probev1cajun.AuctionKind, r.ofAuctions(), requests); n < requests/3 {
		t.Errorf("only %d of %d requests have used an index", n, requests)
	}

	// A node without the indexes has joined, and has removed the entries of the actors that it has stored.
	w.removeEntries()
	w.compare(r, probev1cajun.AuctionKind, r.ofAuctions(), requests/10)
}

// removeEntries makes all indexes over fields incomplete and empty.
func (w *tableWorld) removeEntries() {
	w.t.Helper()
	w.isEmptied.Store(true)
	err := coverage.Join(w.t.Context(), w.store, probev1cajun.AuctionKind, []string{coverage.IndexFeature(journal.Directory)})
	if err != nil {
		w.t.Fatal(err)
	}
}

type person struct{ state *staffv1.Person }

func newPerson(_ *cajun.Self, s *staffv1.Person) (*person, error) { return &person{s}, nil }

func (p *person) Set(_ context.Context, r *staffv1.Person) (*emptypb.Empty, error) {
	proto.Reset(p.state)
	proto.Merge(p.state, r)
	return new(emptypb.Empty), nil
}

// TestTableWithHomesAndUniqueEqualsScan has indexes that lack the actors with empty values, and indexes within homes.
func TestTableWithHomesAndUniqueEqualsScan(t *testing.T) {
	r := randomTables{seed.For(t).Rand}
	w := newTableWorld(t)
	email := func() string { return pick(r, "", "a", "b", "c", "d") }
	number := func() int32 { return r.Int32N(5) - 1 }
	for range 80 {
		p := &staffv1.Person{Email: email(), Floor: number(), Desk: number(), City: "Bonn"}
		_, _ = staffv1cajun.NewEmployeePid(w.node, r.key()).Set(t.Context(), p) // it fails if the values are taken
		_, _ = staffv1cajun.NewGuestPid(w.node, r.key()).Set(t.Context(), p)
	}

	operands := []operand{{"email", func() any { return email() }}, {"floor", func() any { return number() }}, {"desk", func() any { return number() }}}
	for _, kind := range []string{staffv1cajun.EmployeeKind, staffv1cajun.GuestKind} {
		if w.compare(r, kind, operands, thorough.Rounds(250, 10_000)) == 0 {
			t.Errorf("no request for %s has used an index", kind)
		}
	}
}
