//go:build slow

package bulk_test

import (
	"context"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/bulk/operator"
	auditv1 "github.com/cajun-go/cajun/internal/test/support/gen/audit/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/audit/v1/auditv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/programs/auditlog"
)

func TestWatchesFollowImports(t *testing.T) {
	onBulkService(t, func(w *bulkService) {
		ctx, cancel := context.WithCancel(w.Context())
		var watcher sync.WaitGroup
		defer watcher.Wait()
		defer cancel()
		var seen atomic.Int64
		watcher.Go(func() {
			for s, err := range cajun.Watch(ctx, auditv1cajun.NewAccountPid(w.Node(1), "7").Get, new(emptypb.Empty)) {
				seen.Store(s.GetCents())
				if err != nil && ctx.Err() == nil {
					w.Errorf("the watch has ended: %v", err)
				}
			}
		})
		want := func(after string, cents int64) {
			time.Sleep(time.Second)
			if seen.Load() != cents {
				w.Errorf("after %s, the watch has %d cents, want %d", after, seen.Load(), cents)
			}
		}
		write := func(step *statev1.ImportStep) {
			a := oneStep("7", step)
			a.Kind = accountKind
			if w.write(a)[0].GetResult().GetOutcome() != statev1.ImportResult_OUTCOME_DONE {
				w.Errorf("%v has failed", step.GetAction())
			}
		}
		encoded := func(cents int64) []byte {
			return harness.Must(proto.Marshal(&auditv1.AccountState{Cents: cents, Owner: "Ann"}))
		}
		want("its begin", 0)
		write(&statev1.ImportStep{Action: statev1.ImportStep_ACTION_CREATE, State: encoded(1)})
		want("a creation", 1)
		write(&statev1.ImportStep{Action: statev1.ImportStep_ACTION_REPLACE, State: encoded(2)})
		want("a replacement", 2)
		repair := emptyPatch(overwrite, 0, 1)
		repair.Rows = []*statev1.ImportedRow{{Value: encoded(3)}}
		write(repair)
		want("a repair", 3)
		harness.Must(operator.EraseHistory(w.ctx, w.api, accountKind, "7", []string{"cents"}))
		want("an erasure", 3)
		w.changeAccount(func(_ context.Context, a *auditlog.Actor) error { a.Cents = 4; return nil })
		want("a call", 4)
	})
}
