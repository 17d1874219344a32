//go:build slow

package bulk_test

import (
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/bulk/exportfile"
	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/protocol"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
)

// withClientOf returns the option for a metadata store that has the record of a client. The cluster version stays at its protocol.
func withClientOf(t *testing.T, version protocol.Version) cajun.Option {
	store := memmeta.New()
	t.Cleanup(func() { store.Close() })
	key := harness.Must(metadata.NewSpace(cajun.DefaultCluster)).Member("other")
	record := harness.Must(member.Member{Session: "other", Name: "other", ClientOnly: true, Protocol: version}.Encode())
	harness.Must(store.Commit(t.Context(), metadata.Txn{Then: []metadata.Op{metadata.Put(key, record, 0)}}))
	return cajun.WithMetadata(store)
}

// timerForms has the forms of the timer "bill" in an import: as the importer sends it, as the owner stages it, and as its row.
type timerForms struct{ sync.Map }

func (f *timerForms) note(stage, row string, value []byte) {
	timer := new(statev1.StoredTask)
	if row == journal.RowOfTask(journal.Timer, 0, "bill", nil) && proto.Unmarshal(value, timer) == nil {
		f.Store(stage, timer)
	}
}

func (f *timerForms) noteCommit(c state.Commit) {
	for _, row := range c.Put {
		f.note("stored", row.Name, row.Value)
	}
	for _, change := range c.Collections {
		for _, row := range change.Put {
			packed := new(statev1.ImportedRow)
			if proto.Unmarshal(row.Value, packed) == nil {
				f.note("staged", string(packed.GetKey()), packed.GetValue())
			}
		}
	}
}

func (f *timerForms) want(t *testing.T, stage string, version protocol.Version) {
	t.Helper()
	found, _ := f.Load(stage)
	timer, _ := found.(*statev1.StoredTask)
	isOld := version == protocol.V7
	hasOldPause := timer.GetRetry().GetRetryNanos() == journal.UntilResumed
	if hasOldPause != isOld || timer.GetIsPaused() == isOld {
		t.Errorf("the timer is %s as {%v}, want the pause of %v", stage, timer, version)
	}
}

// TestImportedPauseFollowsClusterVersion imports a paused timer. A node of v0.7.0 may take the actor over at each stage.
func TestImportedPauseFollowsClusterVersion(t *testing.T) {
	for _, version := range []protocol.Version{protocol.V7, protocol.V8} {
		t.Run(version.String(), func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				from := startBoxes(t)
				from.Must(cajun.Schedule(from.Context(), from.box("acme/1").Tell, from.order(increase(1)), cajun.Timer{Name: "bill", After: time.Minute}))
				from.Must(cajun.TimerOf(from.box("acme/1"), "bill").Pause(from.Context()))
				file := from.export()

				forms := new(timerForms)
				items, _, err := readExport(file, exportfile.Options{})
				from.Must(err)
				for _, item := range items {
					forms.note("sent", string(item.Row.GetKey()), item.Row.GetValue())
				}
				forms.want(t, "sent", protocol.V7)

				store := &watchedStore{after: forms.noteCommit}
				w := startBoxesOn(t, from.boxProgram, store.wrap(memstate.New()), withClientOf(t, version))
				keys, _ := w.load(file, nil)
				w.release(keys)
				w.Advance(time.Hour)
				forms.want(t, "staged", version)
				forms.want(t, "stored", version)

				timer := cajun.TimerOf(w.box("acme/1"), "bill")
				if status, err := timer.Status(w.Context()); err != nil || !status.Paused {
					t.Fatalf("the imported timer has the status %+v, %v", status, err)
				}
				w.Must(timer.Resume(w.Context()))
				w.Advance(time.Second)
				if count := w.run("acme/1", increase(0)); count != 1 {
					t.Errorf("the resumed timer has fired %d times", count)
				}
			})
		})
	}
}
