package processes

import (
	"context"
	"errors"
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/statetest"
)

// storeWithoutLog stores dead letters with the mark of earlier releases, which says that their steps are no log.
func storeWithoutLog(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) (err error) {
	commits = slices.Clone(commits)
	for i := range commits {
		rows := slices.Clone(commits[i].Put)
		commits[i].Put = rows
		for j := range rows {
			task := new(statev1.StoredTask)
			if proto.Unmarshal(rows[j].Value, task) != nil || task.GetFailedStep() != "charge" {
				continue
			}
			task.Message.Version = 0
			if rows[j].Value, err = proto.Marshal(task); err != nil {
				return err
			}
		}
	}
	return next(ctx, commits)
}

// A dead letter does not run, so nothing converts it.
func TestNoMoveOrRewindWithoutLog(t *testing.T) {
	withAdminHooks(t, statetest.Hooks{Commit: storeWithoutLog}, func(t *testing.T, w *adminOrders) {
		code := func(p *adminProcess) error {
			return p.Step("charge", func(context.Context, string) error { return cajun.Final(errors.New("declined")) })
		}
		w.deploy(hostAdmin(0, code))
		w.start("17")
		w.deploy(hostAdmin(1, code))

		w.wantRefusal("charge", "earlier release")
		if reasons := w.wantMove("", 0, 0, 1); !hasAll(reasons["17"], "earlier release", "resend it") {
			t.Errorf("the reasons are %q", reasons)
		}
		w.wantProcess("17", "v0 DEAD")
	})
}
