package recipes

import (
	"fmt"
	"math"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	recipesv1 "github.com/cajun-go/cajun/examples/gen/recipes/v1"
	"github.com/cajun-go/cajun/examples/gen/recipes/v1/recipesv1cajun"
)

// openLedgers opens the accounts "0" to "2" with 100 cents each, which come from "bank".
func openLedgers(t *testing.T, c *cajuntest.Cluster) (bank recipesv1cajun.LedgerPid, accounts []recipesv1cajun.LedgerPid) {
	bank = recipesv1cajun.NewLedgerPid(c.Client(), "bank")
	must(bank.Open(t.Context(), &recipesv1.OpenRequest{MayBeNegative: true}))(t)
	for i := range 3 {
		account := recipesv1cajun.NewLedgerPid(c.Client(), fmt.Sprint(i))
		must(account.Open(t.Context(), &recipesv1.OpenRequest{}))(t)
		must(bank.Pay(t.Context(), &recipesv1.Payment{Id: "first " + account.Key(), To: account.Key(), Cents: 100}))(t)
		accounts = append(accounts, account)
	}
	return bank, accounts
}

// audit returns all entries of an account. It checks their numbers, their balances, and the balance at their times.
func audit(t *testing.T, account recipesv1cajun.LedgerPid) (entries []*recipesv1.Entry) {
	t.Helper()
	for next := new(recipesv1.StatementRequest); next != nil; {
		page := must(account.Statement(t.Context(), next))(t)
		entries, next = append(entries, page.GetEntries()...), page.GetNext()
	}
	var cents int64
	for i, e := range entries {
		before := timestamppb.New(e.GetBalance().GetSince().AsTime().Add(-time.Nanosecond))
		wantEqual(t, "balance before an entry", must(account.BalanceAt(t.Context(), before))(t).GetCents(), cents)
		cents += e.GetCents()
		wantEqual(t, "number", e.GetNumber(), int64(i+1))
		wantEqual(t, "balance of an entry", e.GetBalance().GetCents(), cents)
		wantEqual(t, "balance at an entry", must(account.BalanceAt(t.Context(), e.GetBalance().GetSince()))(t).GetCents(), cents)
	}
	return entries
}

func TestLedgerRefuses(t *testing.T) {
	inCluster(t, recipesv1cajun.HostLedger(newLedger), func(t *testing.T, c *cajuntest.Cluster) {
		bank, accounts := openLedgers(t, c)
		ctx, payer := cajun.WithPrincipal(t.Context(), "ann"), accounts[0]
		payment := &recipesv1.Payment{Id: "rent", To: "1", Cents: 30}
		first := must(payer.Pay(ctx, payment))(t)
		c.Advance(400 * 24 * time.Hour)
		wantEqual(t, "a repeat after a year is the first entry", proto.Equal(must(payer.Pay(ctx, payment))(t), first), true)
		for _, bad := range []struct {
			id, to string
			cents  int64
			code   connect.Code
		}{
			{"rent", "1", 31, connect.CodeAlreadyExists}, {"rent", "2", 30, connect.CodeAlreadyExists},
			{"a", "typo", 1, connect.CodeNotFound}, {"a", "1", 71, connect.CodeFailedPrecondition},
			{"a", "0", 1, connect.CodeInvalidArgument}, {"a", "1", -1, connect.CodeInvalidArgument}, {"", "1", 1, connect.CodeInvalidArgument},
		} {
			wantCode(t, fmt.Sprint(bad), errorOf(payer.Pay(ctx, &recipesv1.Payment{Id: bad.id, To: bad.to, Cents: bad.cents})), bad.code)
		}
		wantCode(t, "overflow", errorOf(bank.Pay(ctx, &recipesv1.Payment{Id: "all", To: "1", Cents: math.MaxInt64})), connect.CodeOutOfRange)
		must(payer.Pay(ctx, &recipesv1.Payment{Id: "a", To: "1", Cents: 70}))(t)
		wantEqual(t, "entries of the payer", len(audit(t, payer)), 3)
		wantEqual(t, "principal of the credit", audit(t, accounts[1])[1].GetPrincipal(), "ann")
	})
}

// TestLedgerWithCrashes makes each payment twice, between accounts that pay each other.
func TestLedgerWithCrashes(t *testing.T) {
	inCluster(t, recipesv1cajun.HostLedger(newLedger), func(t *testing.T, c *cajuntest.Cluster) {
		const payments = 160 // each account gets more than one page
		bank, accounts := openLedgers(t, c)
		withCrashes(t, c, accounts[0], 2*payments, func(call int) error {
			i := call / 2
			return errorOf(accounts[i%3].Pay(t.Context(), &recipesv1.Payment{Id: fmt.Sprint(i), To: accounts[(i+1+i/3%2)%3].Key(), Cents: 1}))
		})
		sums, entries := map[string]int64{}, 0
		for _, account := range append(accounts, bank) {
			for _, e := range audit(t, account) {
				sums[e.GetPaymentId()] += e.GetCents()
				entries++
			}
		}
		wantEqual(t, "entries", entries, 2*(payments+3))
		for id, sum := range sums {
			wantEqual(t, "sum of the payment "+id, sum, 0)
		}
	})
}
