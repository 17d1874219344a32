package recipes

import (
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/cajuntest"
	recipesv1 "github.com/cajun-go/cajun/examples/gen/recipes/v1"
	"github.com/cajun-go/cajun/examples/gen/recipes/v1/recipesv1cajun"
)

func available(t *testing.T, s recipesv1cajun.StockPid) int64 {
	t.Helper()
	return must(s.Restock(t.Context(), &recipesv1.RestockRequest{}))(t).GetAvailable()
}

func TestReservation(t *testing.T) {
	inCluster(t, recipesv1cajun.HostStock(newStock), func(t *testing.T, c *cajuntest.Cluster) {
		ctx, s := t.Context(), recipesv1cajun.NewStockPid(c.Client(), "lamp")
		reserve := func(id string, pieces uint32) (*recipesv1.Reservation, error) {
			return s.Reserve(ctx, &recipesv1.ReserveRequest{Id: id, Pieces: pieces})
		}
		sold, cancelled, late := &recipesv1.ReservationID{Id: "sold"}, &recipesv1.ReservationID{Id: "cancelled"}, &recipesv1.ReservationID{Id: "late"}
		must(s.Restock(ctx, &recipesv1.RestockRequest{Pieces: 7}))(t)
		must(reserve("sold", 1))(t)
		must(reserve("cancelled", 2))(t)
		first := must(reserve("late", 4))(t)
		wantCode(t, "more than there is", errorOf(reserve("more", 1)), connect.CodeFailedPrecondition)
		wantCode(t, "other pieces", errorOf(reserve("late", 3)), connect.CodeAlreadyExists)
		wantCode(t, "no ID", errorOf(reserve("", 1)), connect.CodeInvalidArgument)
		wantCode(t, "an unknown ID", errorOf(s.Confirm(ctx, &recipesv1.ReservationID{Id: "more"})), connect.CodeNotFound)

		c.Advance(holdTime - time.Minute)
		wantEqual(t, "a repeat is the first reservation", proto.Equal(must(reserve("late", 4))(t), first), true)
		for range 2 {
			must(s.Confirm(ctx, sold))(t)
			must(s.Cancel(ctx, cancelled))(t)
		}
		check(t, s.Expire(ctx, sold)) // like timers that were under way
		check(t, s.Expire(ctx, cancelled))
		wantCode(t, "cancel after confirm", errorOf(s.Cancel(ctx, sold)), connect.CodeFailedPrecondition)
		wantCode(t, "confirm after cancel", errorOf(s.Confirm(ctx, cancelled)), connect.CodeFailedPrecondition)
		wantEqual(t, "pieces before the expiry", available(t, s), 2)

		crash(c, s)
		c.Advance(2 * time.Minute)
		wantCode(t, "confirm after the expiry", errorOf(s.Confirm(ctx, late)), connect.CodeFailedPrecondition)
		wantEqual(t, "cancel after the expiry", must(s.Cancel(ctx, late))(t).GetStatus(), recipesv1.Reservation_STATUS_EXPIRED)
		wantEqual(t, "repeat after the expiry", must(reserve("late", 4))(t).GetStatus(), recipesv1.Reservation_STATUS_EXPIRED)
		wantEqual(t, "pieces after the expiry", available(t, s), 6)

		c.Advance(35 * 24 * time.Hour)
		wantCode(t, "after the ttl", errorOf(s.Confirm(ctx, sold)), connect.CodeNotFound)
		wantNoDeadLetters(t, c, recipesv1cajun.StockKind)
	})
}

// TestConfirmationRacesWithExpiry confirms each reservation at the moment of its expiry, or a millisecond beside it.
func TestConfirmationRacesWithExpiry(t *testing.T) {
	inCluster(t, recipesv1cajun.HostStock(newStock), func(t *testing.T, c *cajuntest.Cluster) {
		const n = 60
		ctx, s := t.Context(), recipesv1cajun.NewStockPid(c.Client(), "lamp")
		must(s.Restock(ctx, &recipesv1.RestockRequest{Pieces: n}))(t)
		expires := make([]time.Time, n)
		withCrashes(t, c, s, n, func(i int) error {
			r, err := s.Reserve(ctx, &recipesv1.ReserveRequest{Id: fmt.Sprint(i), Pieces: 1})
			expires[i] = r.GetExpires().AsTime()
			return err
		})
		c.Advance(slices.MinFunc(expires, time.Time.Compare).Sub(c.Now()) - time.Second)
		var sold atomic.Int64
		var buyers sync.WaitGroup
		for i := range n {
			due := time.After(expires[i].Sub(c.Now()) + time.Duration(i%3-1)*time.Millisecond)
			buyers.Go(func() {
				<-due
				if _, err := s.Confirm(ctx, &recipesv1.ReservationID{Id: fmt.Sprint(i)}); err == nil {
					sold.Add(1)
				} else {
					wantCode(t, "a late confirmation", err, connect.CodeFailedPrecondition)
				}
			})
		}
		buyers.Wait()
		c.Advance(time.Minute)
		if sold.Load() == 0 || sold.Load() == n {
			t.Errorf("there was no race: %d of %d are sold", sold.Load(), n)
		}
		wantEqual(t, "available and sold pieces", available(t, s)+sold.Load(), n)
	})
}
