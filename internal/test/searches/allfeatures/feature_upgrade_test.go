package allfeatures

import (
	"context"
	"math/rand/v2"
	"strings"
	"sync"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/protocol"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/engine"
	"github.com/cajun-go/cajun/state"
)

const (
	oldFormatsStay promise = "upgrading: nodes write the old formats while an older node is a member"
	versionRises   promise = "upgrading: the cluster version rises when all nodes run the new release"
)

// Upgrade begins with the cluster version of the release before. The member record of an older client keeps it there, until the first
// client has made half of its operations. So all other promises must hold in the old formats, and across the rise.
func (catalog) Upgrade() feature {
	return feature{50, []promise{oldFormatsStay, versionRises}, func(w *history, _ *rand.Rand) {
		older := member.Member{Session: "older", Name: "older", ClientOnly: true, Protocol: protocol.Own - 1}
		key := harness.Must(metadata.NewSpace(cajun.DefaultCluster)).Member(older.Session)
		write := func(ctx context.Context, op metadata.Op) error {
			_, err := w.metadata.Commit(ctx, metadata.Txn{Then: []metadata.Op{op}})
			return err
		}
		w.setups = append(w.setups, func(ctx context.Context) error { return write(ctx, metadata.Put(key, harness.Must(older.Encode()), 0)) })

		var left moment
		leave := sync.OnceFunc(func() {
			w.locked(func() { left = w.note("the older client leaves", older.Name) })
			_ = write(context.Background(), metadata.Delete(key)) // versionRises reports a failure
		})
		w.breaks = append(w.breaks, func(*client) { leave() })

		w.store.observers = append(w.store.observers, func(c state.Commit, now moment) {
			if left == 0 {
				w.expectOldFormats(c, now)
			}
		})
		w.inspections = append(w.inspections, func(context.Context) {
			version := engine.PartsOf(extend.Engine(w.cluster.Client())).Members().ClusterVersion()
			w.locked(func() {
				w.expect(versionRises, version == protocol.Own, "it is %v, and the older client has left at %v", version, left)
			})
		})
	}}
}

// expectOldFormats checks that the release before can read a commit. It does not know the field for a timer's pause.
func (w *history) expectOldFormats(c state.Commit, now moment) {
	for _, row := range c.Put {
		if strings.HasPrefix(row.Name, string(journal.Timer)) {
			timer := new(statev1.StoredTask)
			err := proto.Unmarshal(row.Value, timer)
			w.expect(oldFormatsStay, err == nil && !timer.GetIsPaused(), "commit %v stores the timer {%v}: %v", now, timer, err)
		}
	}
}
