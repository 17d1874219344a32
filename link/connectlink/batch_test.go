package connectlink

import (
	"context"
	"slices"
	"sync"
	"testing"
	"testing/synctest"

	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/link"
)

// TestRoomGoesByTurns checks that later frames do not overtake a large frame that waits for room, and that a cancelled
// sender does not block the others.
func TestRoomGoesByTurns(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		const limit = 1000
		o := newSendQueue(limit, 0)
		var mu sync.Mutex
		var order []int
		var all sync.WaitGroup
		add := func(ctx context.Context, size int) {
			all.Go(func() {
				err := o.add(ctx, &link.Frame{Request: &link.Request{ID: 1, Payload: make([]byte, size)}})
				mu.Lock()
				defer mu.Unlock()
				if err == nil {
					order = append(order, size)
				}
			})
			synctest.Wait()
		}
		check := func(what string, want ...int) {
			t.Helper()
			synctest.Wait()
			mu.Lock()
			defer mu.Unlock()
			slices.Sort(order) // senders with room may add their frames in any order
			slices.Sort(want)
			if !slices.Equal(order, want) {
				t.Errorf("%s: %v, want %v", what, order, want)
			}
		}
		impatient, giveUp := context.WithCancel(t.Context())
		add(t.Context(), 500)
		add(impatient, 700)
		add(t.Context(), 701)
		add(t.Context(), 10)
		add(t.Context(), 11)
		check("a frame that does not fit waits, and so do those behind it", 500)
		giveUp()
		check("the next one does not fit either", 500)
		if _, ok := o.take(nil); !ok {
			t.Fatal("nothing to take")
		}
		check("the large one and what fits beside it", 500, 701, 10, 11)
		add(t.Context(), 5*limit)
		add(t.Context(), 12)
		o.take(nil)
		check("one above the limit has a batch for itself", 500, 701, 10, 11, 5*limit)
		o.take(nil)
		check("after it", 500, 701, 10, 11, 5*limit, 12)
		add(t.Context(), 5*limit)
		o.close(true)
		all.Wait()
	})
}
