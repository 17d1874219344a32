package recipes

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	recipesv1 "github.com/cajun-go/cajun/examples/gen/recipes/v1"
	"github.com/cajun-go/cajun/examples/gen/recipes/v1/recipesv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

func succeed(s *cajuntest.Sim, err error) {
	s.Helper()
	if err != nil {
		s.Fatal(err)
	}
}

// TestSimulationOfReservation confirms a reservation a second before it expires, so a fault can make that too late.
func TestSimulationOfReservation(t *testing.T) {
	thorough.Only(t, "a search takes seconds")
	cajuntest.Simulate(t, func(s *cajuntest.Sim) {
		lamps := recipesv1cajun.NewStockPid(s.Start(3, recipesv1cajun.HostStock(newStock)), "lamp")
		succeed(s, errorOf(lamps.Restock(s.Context(), &recipesv1.RestockRequest{Pieces: 3})))
		left := int64(3)
		s.Go("ann", func(ctx context.Context) {
			held, err := lamps.Reserve(ctx, &recipesv1.ReserveRequest{Id: "ann", Pieces: 1})
			succeed(s, err)
			s.Sleep(ctx, held.GetExpires().AsTime().Sub(s.Now())-time.Second)
			if _, err := lamps.Confirm(ctx, &recipesv1.ReservationID{Id: "ann"}); err == nil {
				left--
			} else if connect.CodeOf(err) != connect.CodeFailedPrecondition {
				s.Error(err)
			}
		})
		s.Go("bob", func(ctx context.Context) { // he never pays
			succeed(s, errorOf(lamps.Reserve(ctx, &recipesv1.ReserveRequest{Id: "bob", Pieces: 2})))
		})
		s.Settle(holdTime)
		if stock, err := lamps.Restock(s.Context(), &recipesv1.RestockRequest{}); stock.GetAvailable() != left {
			s.Errorf("the stock is %v, want %d pieces (error: %v)", stock, left, err)
		}
	})
}

// TestSimulationOfLedger lets a job that crashes make payments, while the payee watches its statement.
func TestSimulationOfLedger(t *testing.T) {
	thorough.Only(t, "a search takes seconds")
	cajuntest.Simulate(t, func(s *cajuntest.Sim) {
		client := s.Start(3, recipesv1cajun.HostLedger(newLedger))
		bank, ann := recipesv1cajun.NewLedgerPid(client, "bank"), recipesv1cajun.NewLedgerPid(client, "ann")
		succeed(s, errorOf(bank.Open(s.Context(), &recipesv1.OpenRequest{MayBeNegative: true})))
		succeed(s, errorOf(ann.Open(s.Context(), &recipesv1.OpenRequest{})))
		s.Worker("payroll", func(ctx context.Context) {
			for month := range 2 {
				succeed(s, errorOf(bank.Pay(ctx, &recipesv1.Payment{Id: fmt.Sprint("month ", month), To: "ann", Cents: 100})))
			}
		})
		var seen []int64
		s.Go("ann", func(ctx context.Context) {
			for page := range cajun.Watch(ctx, ann.Statement, &recipesv1.StatementRequest{}) {
				for _, e := range page.GetEntries() {
					seen = append(seen, e.GetBalance().GetCents())
				}
				if len(seen) >= 2 {
					return
				}
			}
		})
		s.Settle(0)
		if all, err := ann.Statement(s.Context(), &recipesv1.StatementRequest{}); len(all.GetEntries()) != 2 || !slices.Equal(seen, []int64{100, 200}) {
			s.Errorf("Ann has seen the balances %v, and has the entries %v (error: %v)", seen, all, err)
		}
	})
}

// TestSimulationOfCounter adds to random parts of a counter.
func TestSimulationOfCounter(t *testing.T) {
	thorough.Only(t, "a search takes seconds")
	cajuntest.Simulate(t, func(s *cajuntest.Sim) {
		client := s.Start(3, recipesv1cajun.HostCounterPart(newCounterPart))
		s.Go("ann", func(ctx context.Context) { succeed(s, add(ctx, client, "likes", 1)) })
		s.Worker("consumer", func(ctx context.Context) { succeed(s, addOnce(ctx, client, "likes", "event 1", 10)) })
		s.Settle(0)
		if sum, err := total(s.Context(), client, "likes"); sum != 11 {
			s.Errorf("the counter has %d, want 11 (error: %v)", sum, err)
		}
	})
}
