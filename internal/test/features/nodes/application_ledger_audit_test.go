package nodes

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/types/known/timestamppb"

	ledgerv1 "github.com/cajun-go/cajun/internal/test/support/gen/ledger/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/ledger/v1/ledgerv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/state/memstate"
)

func atSecond(n int) *timestamppb.Timestamp { return &timestamppb.Timestamp{Seconds: int64(n)} }

// TestLedger sends each event from two clients. Both accounts must book it once, and forget its ID after 90 days.
func TestLedger(t *testing.T) {
	const pairs, rounds = 3, 50
	harness.FakeTime(t, func(t *testing.T) {
		ctx := neutral.Context(t)
		store := memstate.New()
		c := startApplication(t, slowed(t, store), hostLedger())
		alice := ledgerv1cajun.NewAccountPid(c.Client(), "alice")
		bob := ledgerv1cajun.NewAccountPid(c.Client(), "bob")
		whileNodesDie(t, c, func() int { return c.Owner(alice) }, 2*pairs, rounds, func(client, i int) {
			id := fmt.Sprint(client/2, "-", i)
			at := atSecond(rounds - i) // Later events have earlier times.
			harness.Must(alice.Book(ctx, &ledgerv1.BookRequest{Event: "in " + id, Cents: 5, At: at}))
			harness.Must(alice.Transfer(ctx, &ledgerv1.TransferRequest{Event: "out " + id, To: "bob", Cents: 2, At: at}))
			_, err := alice.Transfer(ctx, &ledgerv1.TransferRequest{Event: "much " + id, To: "bob", Cents: 1e6, At: at})
			if connect.CodeOf(err) != connect.CodeFailedPrecondition { // Bob's entry is undone.
				t.Errorf("a transfer of too much money returns %v", err)
			}
		})
		ofAlice := map[string]int64{}
		ofBob := map[string]int64{}
		for i := range pairs * rounds {
			id := fmt.Sprint(i/rounds, "-", i%rounds)
			ofAlice["in "+id], ofAlice["out "+id], ofBob["out "+id] = 5, -2, 2
		}
		auditAccount(t, alice, ofAlice)
		auditAccount(t, bob, ofBob)

		entries := len(ofAlice) + len(ofBob)
		c.Kill(c.Owner(alice))
		for day := 1; day <= 104; day++ {
			c.Advance(24 * time.Hour)
			time.Sleep(time.Second)
			if day < 90 && store.CollectionRows() != 3*entries {
				t.Fatalf("the store has %d rows after %d days, want %d", store.CollectionRows(), day, 3*entries)
			}
		}
		if store.CollectionRows() != 2*entries {
			t.Errorf("the store has %d rows after the ttl of the events, want %d", store.CollectionRows(), 2*entries)
		}
		auditAccount(t, alice, ofAlice)
	})
}

// auditAccount checks that the statement has these events in the order of their times, and that each balance follows from the one before.
func auditAccount(t *testing.T, account ledgerv1cajun.AccountPid, want map[string]int64) {
	t.Helper()
	var entries []*ledgerv1.Entry
	for page, more := "", true; more; more = page != "" {
		s := harness.Must(account.Statement(neutral.Context(t), &ledgerv1.StatementRequest{From: atSecond(0), Before: atSecond(1000), Page: page}))
		entries = append(entries, s.Entries...)
		page = s.NextPage
	}
	if !slices.IsSortedFunc(entries, func(a, b *ledgerv1.Entry) int { return cmp.Compare(a.At.Seconds, b.At.Seconds) }) {
		t.Errorf("the statement of %s is not in the order of the times: %v", account.Key(), entries)
	}
	slices.SortFunc(entries, func(a, b *ledgerv1.Entry) int { return cmp.Compare(a.Number, b.Number) })
	got := map[string]int64{}
	balance := int64(0)
	for i, e := range entries {
		got[e.Event] += e.Cents
		balance += e.Cents
		if e.Number != int64(i+1) || e.Balance != balance {
			t.Fatalf("entry %d of %s is %v, want the balance %d", i+1, account.Key(), e, balance)
		}
	}
	if !maps.Equal(got, want) {
		t.Errorf("%s has booked %v, want %v", account.Key(), got, want)
	}
}
