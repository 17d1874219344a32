//go:build slow

package main

import (
	"context"
	"slices"
	"testing"
	"time"

	"github.com/cajun-go/cajun/cajuntest"
	bankv1 "github.com/cajun-go/cajun/examples/gen/bank/v1"
	"github.com/cajun-go/cajun/examples/gen/bank/v1/bankv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// TestSimulation lets a handler and a client that crashes move money in opposite directions.
func TestSimulation(t *testing.T) {
	thorough.Only(t, "a search takes seconds")
	cajuntest.Simulate(t, func(s *cajuntest.Sim) {
		client := s.Start(3, hostBank())
		for _, name := range []string{"alice", "bob"} {
			if _, err := bankv1cajun.NewAccountPid(client, name).Open(s.Context(), &bankv1.OpenRequest{Cents: 100}); err != nil {
				s.Fatal(err)
			}
		}
		s.Go("alice", func(ctx context.Context) {
			if _, err := bankv1cajun.NewAccountPid(client, "alice").Transfer(ctx, &bankv1.TransferRequest{Order: 1, To: "bob", Cents: 30}); err != nil {
				s.Error(err)
			}
		})
		s.Worker("bob", func(ctx context.Context) {
			if err := transfer(ctx, client, "bob", &bankv1.TransferRequest{Order: 2, To: "alice", Cents: 5}); err != nil {
				s.Error(err)
			}
		})
		s.Settle(time.Minute)
		for name, want := range map[string]int64{"alice": 75, "bob": 125} {
			statement, err := bankv1cajun.NewAccountPid(client, name).Statement(s.Context(), &bankv1.StatementRequest{})
			if statement.GetAccount().GetCents() != want || len(statement.GetEntries()) != 3 {
				s.Errorf("%s has %v, want %d cents in 3 entries (error: %v)", name, statement, want, err)
			}
			inbox, err := bankv1cajun.NewMailboxPid(client, name).Inbox(s.Context(), &bankv1.InboxRequest{})
			if orders := slices.Sorted(slices.Values(inbox.GetOrders())); !slices.Equal(orders, []uint64{1, 2}) {
				s.Errorf("%s is notified of the orders %v, want 1 and 2 (error: %v)", name, orders, err)
			}
		}
	})
}
