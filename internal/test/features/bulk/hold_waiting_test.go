//go:build slow

package bulk_test

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/programs/homeadmin"
)

// This file has calls from the same node as the steps of an import. They share the numbers by which an actor recognizes repeats.

func TestRestorePassesWaitingCalls(t *testing.T) {
	for _, calls := range []int{1, 2 * guarantee.MaxOutstanding} {
		t.Run(fmt.Sprint(calls), func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				w := startHeldActors(t)
				w.run("acme/1", homeadmin.Add(1000))
				whole := w.dump("acme/1", replace)[0]
				w.want(done, "acme/1", stepOf(closeIt))
				var callers sync.WaitGroup
				defer callers.Wait()
				for range calls {
					callers.Go(func() { w.run("acme/1", homeadmin.Add(1)) })
				}
				harness.Pass(time.Second)
				began := time.Now()
				for range 3 * guarantee.MaxOutstanding {
					step := stepOf(stage)
					step.Rows = numberedRows(int(whole.Staged)+1, "line")[whole.Staged:]
					step.Staged = whole.Staged
					w.want(done, "acme/1", step)
					whole.Staged++
				}
				for _, row := range w.stored("acme/1").Rows {
					if row.Name[0] == 'c' && len(row.Value) > 500 {
						t.Errorf("the actor keeps %d bytes of replies to finished steps", len(row.Value))
					}
				}
				w.want(done, "acme/1", whole)
				if time.Since(began) > time.Second {
					t.Errorf("the restore has taken %v", time.Since(began))
				}
				w.restartOwner("acme/1")
				callers.Wait()
				w.wantCents("acme/1", int64(1000+calls))
			})
		})
	}
}

// TestImportBehindManyCalls has a step that arrives while the actor has to keep the replies to all earlier calls.
func TestImportBehindManyCalls(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startHeldActors(t, cajun.WithMaxRunning(2*guarantee.MaxOutstanding))
		w.run("acme/1", nil) // so its shard has an owner
		var callers sync.WaitGroup
		defer callers.Wait()
		callers.Go(func() {
			w.run("acme/1", func(ctx context.Context, i *homeadmin.Invoice) error {
				time.Sleep(100 * time.Millisecond)
				return homeadmin.Add(1)(ctx, i)
			})
		})
		harness.Pass(50 * time.Millisecond)
		for range guarantee.MaxOutstanding - 1 {
			callers.Go(func() { w.run("acme/1", homeadmin.Add(1)) })
		}
		harness.Pass(time.Millisecond)
		w.want(done, "acme/1", stepOf(closeIt), stepOf(release))
		callers.Wait()
		w.wantCents("acme/1", guarantee.MaxOutstanding)
	})
}
