package processes

import (
	"context"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// loadCancelled shows the accepted messages of an actor as starts that were cancelled while their method was a process.
func loadCancelled(ctx context.Context, a state.Actor, fence state.Fence, next statetest.LoadFunc) (state.Snapshot, error) {
	snapshot, err := next(ctx, a, fence)
	for i, row := range snapshot.Rows {
		task := new(statev1.StoredTask)
		if err == nil && strings.HasPrefix(row.Name, string(journal.Received)) && proto.Unmarshal(row.Value, task) == nil {
			task.Message.CancelledNanos = 1
			snapshot.Rows[i].Value, err = proto.Marshal(task)
		}
	}
	return snapshot, err
}

// TestHandlerDoesNotRunCancelledStart deploys a handler in the place of a process. It could not obey the cancellation.
func TestHandlerDoesNotRunCancelledStart(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		store := statetest.Wrap(memstate.New(), statetest.Hooks{Load: loadCancelled})
		c := harness.Start(t, 0, cajun.WithState(store))
		hostWith := func(handle func() error) cajun.Option {
			return cajun.HostWithState(orders, newOrder, cajun.HandleOneWay(fulfil, func(*order, context.Context, *wrappedInt) error { return handle() }))
		}
		first := c.Add(hostWith(func() error { return errBusy }))
		begin(t, cajun.NewPid(c.Client(), orders, "a"), 1)
		c.Advance(time.Second)
		c.Kill(first)

		var runs atomic.Int32
		c.Add(hostWith(func() error {
			runs.Add(1)
			return nil
		}))
		c.Advance(time.Hour)

		var reasons []string
		for letter, err := range c.Client().DeadLetters(t.Context(), orders.Name) {
			if err != nil {
				t.Fatal(err)
			}
			reasons = append(reasons, letter.Reason)
		}
		if runs.Load() > 0 || len(reasons) != 1 || !strings.Contains(reasons[0], "is cancelled") {
			t.Errorf("the handler has run %d times, and the dead letters have the reasons %q", runs.Load(), reasons)
		}
	})
}
