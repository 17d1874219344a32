package query_test

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
)

type states = cajun.StateQuery[probev1cajun.AuctionPid, string, *probev1.AuctionState]

// prices returns the keys and prices of a query, or its error.
func prices(ctx context.Context, q states) (all []string) {
	for a, err := range q.States(ctx) {
		if err != nil {
			return append(all, connect.CodeOf(err).String())
		}
		all = append(all, fmt.Sprint(a.Pid.Key(), "=", a.State.GetPrice()))
	}
	return all
}

// readers returns nodes that read states in different ways.
func readers(c *cajuntest.Cluster) map[string]*cajun.Node {
	return map[string]*cajun.Node{"host": c.Node(0), "without a store": c.Node(c.Add(cajun.WithState(nil), cajun.WithClientOnly()))}
}

func TestStates(t *testing.T) {
	c := cajuntest.Start(t, 0)
	c.Add(host())
	for i, seller := range []string{"Mei", "Meier", "Mei\x00", "Mej", "Me", "mei"} {
		put(t, c.Node(0), string(rune('a'+i)), &probev1.AuctionState{Seller: seller, Price: int64(i)})
	}
	put(t, c.Node(0), "no state", new(probev1.AuctionState))
	for name, node := range readers(c) {
		sellers := probev1cajun.AuctionsBySeller(node)
		keys := probev1cajun.AuctionsByKey(node)
		for want, q := range map[string]states{
			"[a=0 c=2 b=1]": sellers.Prefix("Mei"), "[b=1 c=2]": sellers.Prefix("Mei").Descending().Limit(2), "[c=2]": sellers.Prefix("Mei\x00"),
			"[e=4 a=0 c=2 b=1 d=3 f=5]": sellers.Prefix(""), "[a=0 b=1 c=2 d=3 e=4 f=5]": keys, "[c=2 d=3]": keys.After("b").UpTo("d"),
			"[b=1]": keys.Is("b"), "[f=5 e=4]": keys.From("e").Descending(), "[]": keys.Before(""),
		} {
			got := prices(t.Context(), q)
			n, err := q.Count(t.Context())
			if fmt.Sprint(got) != want || n != len(got) || err != nil {
				t.Errorf("%s: got %v, and the count %d, %v; want %s", name, got, n, err, want)
			}
		}
		var paged []int64
		for token, more := "", true; more; more = token != "" {
			page, next, err := sellers.Limit(4).StatesPage(t.Context(), token)
			for _, a := range page {
				paged = append(paged, a.State.GetPrice())
			}
			token = next
			if err != nil || len(page) > 4 {
				t.Fatal(len(page), err)
			}
		}
		if fmt.Sprint(paged) != "[4 0 2 1 3 5]" {
			t.Errorf("%s: the pages have %v", name, paged)
		}
		_, number := probev1cajun.AuctionsByPrice(node).Prefix(1).Count(t.Context())
		_, long := sellers.Prefix(strings.Repeat("m", 5000)).Count(t.Context())
		if connect.CodeOf(number) != connect.CodeInvalidArgument || connect.CodeOf(long) != connect.CodeInvalidArgument {
			t.Errorf("%s: prefixes that the index cannot find: %v; %v", name, number, long)
		}
	}
}

// putLarge stores more than a reply to another node and a page can contain.
func putLarge(t *testing.T, node *cajun.Node) {
	for i := range 40 {
		put(t, node, fmt.Sprint(10+i), &probev1.AuctionState{Price: 1, Item: &probev1.Item{Code: make([]byte, 100_000)}})
	}
}

func TestStatesSeeOneMoment(t *testing.T) {
	c := cajuntest.Start(t, 0)
	c.Add(host())
	for name, node := range readers(c) {
		putLarge(t, node)
		if page, next, err := probev1cajun.AuctionsByKey(node).StatesPage(t.Context(), ""); len(page) != 31 || next == "" {
			t.Errorf("%s: a page has %d large states, %v", name, len(page), err)
		}
		for range 70 { // more loops than a node serves at once
			for _, err := range probev1cajun.AuctionsByKey(node).States(t.Context()) {
				if err != nil {
					t.Fatal(name, err)
				}
				break
			}
		}
		sum := int64(0)
		for a, err := range probev1cajun.AuctionsByKey(node).States(t.Context()) {
			sum += a.State.GetPrice()
			if err != nil {
				t.Fatal(name, err)
			}
			put(t, node, "49", &probev1.AuctionState{Price: 1000})
		}
		if sum != 40 {
			t.Errorf("%s: the sum is %d, want 40", name, sum)
		}
	}
}

func TestStatesEnd(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		c := cajuntest.Start(t, 0)
		c.Add(host())
		putLarge(t, c.Node(0))
		last := func(node *cajun.Node, during func()) (err error) {
			during = sync.OnceFunc(during)
			for _, err = range probev1cajun.AuctionsByKey(node).States(t.Context()) {
				during()
			}
			return err
		}
		nodes := readers(c)
		for name, node := range nodes {
			if err := last(node, func() { time.Sleep(61 * time.Second) }); connect.CodeOf(err) != connect.CodeDeadlineExceeded {
				t.Errorf("%s: a slow loop ends with %v", name, err)
			}
		}
		if last(nodes["without a store"], func() { c.Kill(0) }) == nil {
			t.Error("the loop ends without an error, although its node was killed")
		}
	})
}

// TestStatesInTransaction reads more actors than a transaction may call.
func TestStatesInTransaction(t *testing.T) {
	c := cajuntest.Start(t, 1, host())
	for i := range 300 {
		put(t, c.Node(0), fmt.Sprint(i), &probev1.AuctionState{Price: 1})
	}
	err := cajun.Atomically(t.Context(), c.Node(0), func(ctx context.Context) error {
		if got := prices(ctx, probev1cajun.AuctionsByKey(c.Node(0))); len(got) != 300 || got[0] != "0=1" {
			t.Errorf("got %d states, the first one %s", len(got), got[0])
		}
		_, err := probev1cajun.NewAuctionPid(c.Node(0), "0").Put(ctx, &probev1.PutRequest{State: &probev1.AuctionState{Price: 2}})
		return err
	})
	if err != nil {
		t.Error(err)
	}
}
