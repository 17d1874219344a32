package query_test

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"iter"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
)

// keys returns the keys of a result.
func keys(t testing.TB, result iter.Seq2[probev1cajun.AuctionPid, error]) (all []string) {
	t.Helper()
	for pid, err := range result {
		if err != nil {
			t.Fatal(err)
		}
		all = append(all, pid.Key())
	}
	return all
}

// TestByKey checks the order and the selection of a query by keys, on all sorts of nodes.
func TestByKey(t *testing.T) {
	c := cajuntest.Start(t, 1)
	c.Add(host())
	var want []string
	for i := range 300 { // more than one page
		want = append(want, fmt.Sprintf("a-%03d", i))
		put(t, c.Node(0), want[i], &probev1.AuctionState{Price: 1})
	}
	put(t, c.Node(0), "b", &probev1.AuctionState{Price: 1})
	put(t, c.Node(0), "é", &probev1.AuctionState{Price: 1})
	put(t, c.Node(0), "no state", new(probev1.AuctionState))
	want = append(want, "b", "é")
	for name, node := range map[string]*cajun.Node{
		"host": c.Node(1), "node without the kind": c.Node(0), "client": c.Client(),
		"client without a store":    c.Node(c.Add(cajun.WithState(nil), cajun.WithClientOnly())),
		"node without a store":      c.Node(c.Add(cajun.WithState(nil))),
		"later node without a kind": c.Node(c.Add()),
	} {
		byKey := probev1cajun.AuctionsByKey(node).Query
		if got := keys(t, byKey.All(t.Context())); !slices.Equal(got, want) {
			t.Errorf("%s: got %q, want %q", name, got, want)
		}
		for _, test := range []struct {
			query cajun.Query[probev1cajun.AuctionPid, string]
			want  []string
		}{
			{byKey.Prefix("a-29"), want[290:300]},
			{byKey.Prefix("a-29").After("a-297"), want[298:300]},
			{byKey.Prefix("a-29").After("a-1"), want[290:300]}, // no bound leaves the prefix
			{byKey.Prefix("a-29").After(""), want[290:300]},
			{byKey.Prefix("a-28").UpTo("b"), want[280:290]},
			{byKey.Prefix("a-28").After("b"), nil},
			{byKey.Prefix("a-28").Before("a"), nil},
			{byKey.Prefix("é"), want[301:]},
			{byKey.Prefix("\U0010ffff"), nil},
			{byKey.After("a-299"), want[300:]},
			{byKey.After("é"), nil},
		} {
			if got := keys(t, test.query.All(t.Context())); !slices.Equal(got, test.want) {
				t.Errorf("%s: got %q, want %q", name, got, test.want)
			}
		}
	}
}

// TestByKeyErrors checks the errors of a cluster that cannot list actors.
func TestByKeyErrors(t *testing.T) {
	c := cajuntest.Start(t, 1)
	list := func(from cajun.Caller, prefix string) error {
		for _, err := range probev1cajun.AuctionsByKey(from).Prefix(prefix).All(t.Context()) {
			return err
		}
		return nil
	}
	for _, test := range []struct {
		err  error
		code connect.Code
		text string
	}{
		{list(c.Node(0), ""), connect.CodeNotFound, "ever hosted"},
		{list(nil, ""), connect.CodeInvalidArgument, "no node"},
		{list(c.Node(0), "\xff"), connect.CodeInvalidArgument, "UTF-8"},
	} {
		if connect.CodeOf(test.err) != test.code || !strings.Contains(fmt.Sprint(test.err), test.text) {
			t.Errorf("got %v, want %v with %q", test.err, test.code, test.text)
		}
	}
	i := c.Add(host())
	client := c.Node(c.Add(cajun.WithState(nil), cajun.WithClientOnly()))
	if err := list(client, ""); err != nil {
		t.Error(err)
	}
	c.Kill(i)
	c.Kill(0)
	if err := list(client, ""); connect.CodeOf(err) == 0 || err == nil {
		t.Errorf("without any other node, the error is %v", err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	var errs []error
	for _, err := range probev1cajun.AuctionsByKey(client).All(ctx) {
		errs = append(errs, err)
	}
	if len(errs) != 1 || !errors.Is(errs[0], context.Canceled) {
		t.Errorf("after a cancellation, the errors are %v", errs)
	}
}

// TestQueries compares queries with a filter over all states, for random states.
func TestQueries(t *testing.T) {
	c := cajuntest.Start(t, 2, host())
	rnd := rand.New(rand.NewPCG(1, 2))
	at := func(n int64) time.Time { return time.Unix(n, 0) }
	states := make(map[string]*probev1.AuctionState)
	for i := range 150 {
		s := &probev1.AuctionState{Seller: []string{"", "ann", "bob"}[rnd.IntN(3)], Phase: probev1.Phase(rnd.IntN(3)),
			Price: rnd.Int64N(8) - 4}
		if rnd.IntN(3) > 0 {
			s.Ends = timestamppb.New(at(rnd.Int64N(8)))
		}
		if rnd.IntN(3) > 0 {
			s.Item = &probev1.Item{Color: probev1.Color(rnd.IntN(2)), Code: []byte{byte(rnd.IntN(3))}}
		}
		if rnd.IntN(3) > 0 {
			s.Rating = proto.Float64(float64(rnd.IntN(5)) - 2.5)
		}
		if proto.Size(s) > 0 {
			states[fmt.Sprint(i)] = s
			put(t, c.Node(0), fmt.Sprint(i), s)
		}
	}
	// want returns the keys of the states that match, in the order of compare and then of the keys.
	want := func(matches func(*probev1.AuctionState) bool, compare func(a, b *probev1.AuctionState) int) (all []string) {
		for key, s := range states {
			if matches(s) {
				all = append(all, key)
			}
		}
		slices.SortFunc(all, func(a, b string) int {
			return cmp.Or(compare(states[a], states[b]), strings.Compare(a, b))
		})
		return all
	}
	check := func(what string, q interface {
		All(context.Context) iter.Seq2[probev1cajun.AuctionPid, error]
	}, matches func(*probev1.AuctionState) bool, compare func(a, b *probev1.AuctionState) int) {
		t.Helper()
		got := keys(t, q.All(t.Context()))
		if want := want(matches, compare); !slices.Equal(got, want) || len(want) == 0 {
			t.Errorf("%s: got %v, want %v", what, got, want)
		}
	}
	byPrice := func(a, b *probev1.AuctionState) int { return cmp.Compare(a.GetPrice(), b.GetPrice()) }
	byRating := func(a, b *probev1.AuctionState) int {
		if (a.Rating == nil) != (b.Rating == nil) {
			return map[bool]int{true: -1, false: 1}[a.Rating == nil]
		}
		return cmp.Compare(a.GetRating(), b.GetRating())
	}
	unordered := func(a, b *probev1.AuctionState) int { return 0 }
	node := c.Node(1)
	prices, ratings := probev1cajun.AuctionsByPrice(node), probev1cajun.AuctionsByRating(node)
	check("seller", probev1cajun.AuctionsBySeller(node).Is("ann"), func(s *probev1.AuctionState) bool { return s.GetSeller() == "ann" }, unordered)
	check("no seller", probev1cajun.AuctionsBySeller(node).Is(""), func(s *probev1.AuctionState) bool { return s.GetSeller() == "" }, unordered)
	check("code", probev1cajun.AuctionsByItemCode(node).Is([]byte{1}), func(s *probev1.AuctionState) bool { return string(s.GetItem().GetCode()) == "\x01" }, unordered)
	check("all prices", prices, func(*probev1.AuctionState) bool { return true }, byPrice)
	for v := range int64(6) {
		v -= 3
		check("from", prices.From(v), func(s *probev1.AuctionState) bool { return s.GetPrice() >= v }, byPrice)
		check("after", prices.After(v), func(s *probev1.AuctionState) bool { return s.GetPrice() > v }, byPrice)
		check("up to", prices.UpTo(v), func(s *probev1.AuctionState) bool { return s.GetPrice() <= v }, byPrice)
		check("before", prices.Before(v), func(s *probev1.AuctionState) bool { return s.GetPrice() < v }, byPrice)
		check("between", prices.From(v).Before(v+2), func(s *probev1.AuctionState) bool { return s.GetPrice() >= v && s.GetPrice() < v+2 }, byPrice)
	}
	check("absent ratings", ratings, func(*probev1.AuctionState) bool { return true }, byRating)
	check("only present ratings", ratings.Before(0), func(s *probev1.AuctionState) bool { return s.Rating != nil && s.GetRating() < 0 }, byRating)
	open := func(s *probev1.AuctionState) bool {
		return s.GetPhase() == probev1.Phase_PHASE_OPEN && s.GetEnds() != nil
	}
	byEnds := func(a, b *probev1.AuctionState) int { return a.GetEnds().AsTime().Compare(b.GetEnds().AsTime()) }
	ends := probev1cajun.AuctionsByPhaseAndEnds(node, probev1.Phase_PHASE_OPEN)
	check("ends", ends.After(at(1)).UpTo(at(6)), func(s *probev1.AuctionState) bool {
		return open(s) && s.GetEnds().GetSeconds() > 1 && s.GetEnds().GetSeconds() <= 6
	}, byEnds)
	check("three fields", probev1cajun.AuctionsBySellerAndItemColorAndPrice(node, "bob", probev1.Color_COLOR_RED).After(-3),
		func(s *probev1.AuctionState) bool {
			return s.GetSeller() == "bob" && s.GetItem().GetColor() == probev1.Color_COLOR_RED && s.GetPrice() > -3
		}, byPrice)

	backwards := want(func(s *probev1.AuctionState) bool { return s.GetPrice() < 2 }, byPrice)
	slices.Reverse(backwards)
	q := prices.Before(2).Descending()
	if got := keys(t, q.All(t.Context())); !slices.Equal(got, backwards) {
		t.Errorf("descending: got %v, want %v", got, backwards)
	}
	if got := keys(t, q.Limit(70).All(t.Context())); !slices.Equal(got, backwards[:70]) {
		t.Errorf("with a limit: got %v, want %v", got, backwards[:70])
	}
	for size := 1; size < 120; size += 17 {
		checkPages(t, q.Limit(size).Query, backwards)
		checkPages(t, prices.Limit(size).Query, want(func(*probev1.AuctionState) bool { return true }, byPrice))
	}
}

// checkPages checks the pages of a query.
func checkPages(t *testing.T, q cajun.Query[probev1cajun.AuctionPid, int64], want []string) {
	t.Helper()
	var got []string
	for token := ""; ; {
		page, next, err := q.Page(t.Context(), token)
		if err != nil {
			t.Fatal(err)
		}
		for _, pid := range page {
			got = append(got, pid.Key())
		}
		if token = next; next == "" {
			break
		}
	}
	if !slices.Equal(got, want) {
		t.Errorf("pages: got %v, want %v", got, want)
	}
}

// TestTokens checks that a query takes only its own page tokens, and that no token leads out of its range.
func TestTokens(t *testing.T) {
	c := cajuntest.Start(t, 1, host())
	for i := range 9 {
		put(t, c.Node(0), fmt.Sprint(i), &probev1.AuctionState{Price: int64(i), Seller: []string{"ann", "bob"}[i%2]})
	}
	prices, sellers := probev1cajun.AuctionsByPrice(c.Node(0)).Limit(2), probev1cajun.AuctionsBySeller(c.Node(0)).Limit(1)
	_, token, err := prices.Page(t.Context(), "")
	if err != nil || token == "" {
		t.Fatal(token, err)
	}
	_, ann, err := sellers.Is("ann").Page(t.Context(), "")
	if err != nil || ann == "" {
		t.Fatal(ann, err)
	}
	for what, page := range map[string]func() error{
		"text":             func() error { _, _, err := prices.Page(t.Context(), "x"); return err },
		"part":             func() error { _, _, err := prices.Page(t.Context(), token[:len(token)-2]); return err },
		"long":             func() error { _, _, err := prices.Page(t.Context(), token+strings.Repeat("A", 4000)); return err },
		"other direction":  func() error { _, _, err := prices.Descending().Page(t.Context(), token); return err },
		"other index":      func() error { _, _, err := sellers.Page(t.Context(), token); return err },
		"other value":      func() error { _, _, err := sellers.Is("bob").Page(t.Context(), ann); return err },
		"without a value":  func() error { _, _, err := sellers.Page(t.Context(), ann); return err },
		"of another index": func() error { _, _, err := prices.Page(t.Context(), ann); return err },
	} {
		if err := page(); connect.CodeOf(err) != connect.CodeInvalidArgument {
			t.Errorf("%s: got %v", what, err)
		}
	}
	page, _, err := prices.From(5).Page(t.Context(), token) // the present time may be such a limit
	if err != nil || len(page) != 2 || page[0].Key() != "5" {
		t.Errorf("with another limit: got %v, %v", page, err)
	}
}

// TestAcknowledgedChangesAreFound checks that a query finds each change that was acknowledged before, while other
// actors change and a node fails. Queries of several pages find each actor once that matches all the time.
func TestAcknowledgedChangesAreFound(t *testing.T) {
	c := cajuntest.Start(t, 3, host())
	client := c.Client()
	const writers, actors, rounds = 6, 30, 25
	for w := range writers {
		for i := range actors {
			put(t, client, fmt.Sprintf("%d-%d", w, i), &probev1.AuctionState{Seller: "same", Price: 0})
		}
	}
	var all sync.WaitGroup
	for w := range writers {
		all.Go(func() {
			rnd, before := rand.New(rand.NewPCG(3, uint64(w))), make(map[string]int64)
			for n := range int64(rounds) {
				key, price := fmt.Sprintf("%d-%d", w, rnd.IntN(actors)), int64(w)*1000+n+1
				put(t, client, key, &probev1.AuctionState{Seller: "same", Price: price})
				from := c.Client()
				if got := keys(t, probev1cajun.AuctionsByPrice(from).Is(price).All(t.Context())); !slices.Equal(got, []string{key}) {
					t.Errorf("after the change of %s to %d, the query finds %v", key, price, got)
				}
				if old, ok := before[key]; ok && len(keys(t, probev1cajun.AuctionsByPrice(from).Is(old).All(t.Context()))) > 0 {
					t.Errorf("after the change of %s from %d to %d, a query finds the old value", key, old, price)
				}
				before[key] = price
				if n%5 == 0 {
					if got := keys(t, probev1cajun.AuctionsBySeller(from).Is("same").All(t.Context())); len(got) != writers*actors || !slices.IsSorted(got) {
						t.Errorf("a query of several pages finds %d actors, want %d", len(got), writers*actors)
					}
				}
				if w == 0 && n == rounds/2 {
					c.Kill(0)
				}
			}
		})
	}
	all.Wait()
}
