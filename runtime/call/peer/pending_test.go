package peer

import (
	"context"
	"log/slog"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/mono"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// TestWaitsEndAtDeadline checks the timer that ends all waiting calls to a peer at their deadlines. The calls start
// at different times with different deadlines.
func TestWaitsEndAtDeadline(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		view, err := member.NewView(t.Context(), memmeta.New(), metadata.Space{}, slog.Default())
		if err != nil {
			t.Fatal(err)
		}
		defer view.Close()
		there := newPeer(&shared{Config: Config{View: view}}, nil, "there")
		p := &there.pending
		type end struct{ want, got time.Duration }
		ends := make(chan end, 100)
		for i := range cap(ends) {
			want := minSharedTimer + time.Duration(i*i)*7*time.Millisecond
			began := time.Now()
			w := &request{Waiter: rpc.NewWaiter(), peer: there, frame: link.Request{Timeout: want}}
			if w.setDeadline(&rpc.Call{Timing: rpc.Timing{OwnDeadline: true}}, mono.Of(began)) != rpc.NoTimeout {
				t.Fatalf("a wait of %v does not use the shared timer", want)
			}
			w.Number()
			go func() {
				err := w.Wait(context.Background(), rpc.NoTimeout)
				if err != nil || w.Result.Fail == nil || w.Result.Fail.Reason != rpc.CallerLeft {
					t.Errorf("the wait ended with %v, %+v", err, w.Result)
				}
				ends <- end{want, time.Since(began)}
			}()
			time.Sleep(13 * time.Millisecond)
		}
		for range cap(ends) {
			if e := <-ends; e.got < e.want || e.got > e.want+2*minScanPause {
				t.Errorf("a wait with the timeout %v ended after %v", e.want, e.got)
			}
		}
		synctest.Wait()
		if p.timerSet || len(p.requests) > 0 {
			t.Errorf("the timer is still set: %v; %d requests are left, want none", p.timerSet, len(p.requests))
		}
	})
}
