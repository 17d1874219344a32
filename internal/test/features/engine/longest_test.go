package engine_test

import (
	"context"
	"errors"
	"math"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
)

// This file has the longest durations, and the first and last dates.

var year9999 = time.Date(9999, 12, 31, 23, 59, 59, 0, time.UTC)

// TestLongestTimeouts makes slow calls of each sort, with the longest timeout and with a deadline in the last year.
func TestLongestTimeouts(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		a := w.counterOn(0, owner, "a")
		slow := &probev1.AddRequest{Amount: 1, Script: "slow"}
		w.on("slow", func(ctx context.Context, self *cajun.Self) error {
			<-time.After(2 * time.Second)
			if _, err := counterFrom(self, "b").AddOnce(ctx, &probev1.AddRequest{Amount: 1}); err != nil {
				return err
			}
			return ctx.Err()
		})
		far, cancel := context.WithDeadline(t.Context(), year9999)
		defer cancel()
		for _, ctx := range []context.Context{t.Context(), far} {
			for _, call := range []func(context.Context, *probev1.AddRequest) (*probev1.AddReply, error){a.Add, a.AddSure, a.AddOnce} {
				if _, err := call(ctx, slow); err != nil {
					t.Fatal(err)
				}
			}
			if err := a.NoteOnce(ctx, slow); err != nil {
				t.Fatal(err)
			}
		}
		<-time.After(10 * time.Second)
		w.sumOf(t, a, 8)
	}, cajun.WithCallTimeout(math.MaxInt64), cajun.WithLeaseTTL(cajun.MaxDelay))
}

func TestLongestLease(t *testing.T) {
	if _, err := cajun.Start(t.Context(), cajun.WithLeaseTTL(math.MaxInt64)); err == nil || !strings.Contains(err.Error(), "at most 100 years") {
		t.Errorf("got %v", err)
	}
}

// TestTimersFromEarlyDates checks that a timer calls at once, and then keeps the time of the day of At.
func TestTimersFromEarlyDates(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		a := w.counterOn(0, owner, "a")
		set := func(year int, every time.Duration) error {
			return cajun.Schedule(testContext(t), a.NoteOnce, &probev1.AddRequest{},
				cajun.Timer{Name: strconv.Itoa(year), At: time.Date(year, 7, 20, 9, 30, 0, 0, time.UTC), Every: every})
		}
		if err := errors.Join(set(1, 24*time.Hour), set(1600, 24*time.Hour), set(1969, 24*time.Hour), set(1500, 0)); err != nil {
			t.Fatal(err)
		}
		w.Advance(24 * time.Hour)
		if due, _ := w.ticks(); len(due) != 7 || !slices.Equal(due[4:], slices.Repeat([]string{"01-01 09:30"}, 3)) {
			t.Errorf("the calls are due at %q", due)
		}
		wantRefusal(t, set(1969, cajun.MaxDelay), connect.CodeInvalidArgument, "before 1970")
	})
}
