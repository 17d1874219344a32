//go:build slow

package bulk_test

import (
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/bulk"
	historyv1 "github.com/cajun-go/cajun/gen/cajun/history/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/internal/test/support/gen/audit/v1/auditv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// The actor has entries from the time when its kind had the option history, and rows of a collection that is removed.
func TestRestoreOfWhatEarlierProgramsHaveStored(t *testing.T) {
	onBulkService(t, func(w *bulkService) {
		entry := &historyv1.Entry{Number: 1, Method: "Old", Changes: []*historyv1.Change{{Field: "cents", New: new("4711")}}}
		a := oneStep("7", &statev1.ImportStep{Action: statev1.ImportStep_ACTION_CREATE,
			Rows: []*statev1.ImportedRow{{Collection: rowspec.HistoryNumber, Key: []byte(rowspec.Encode(int64(1))), Value: harness.Must(proto.Marshal(entry))}}})
		a.Kind = auditv1cajun.PlainKind
		w.write(a)
		export := func() string {
			var file strings.Builder
			w.Must(bulk.Export(w.ctx, w.Node(0), bulk.Kind(a.GetKind()), &file, bulk.ExportOptions{Hidden: true}))
			return file.String()
		}
		of := `"kind":"` + a.GetKind() + `","key":"7"`
		removed := `{"type":"collection",` + of + `,"number":"9"}` + "\n" + `{"type":"row",` + of + `,"base64":"CAE="}` + "\n"
		file := strings.NewReplacer(`{"type":"collection"`, removed+`{"type":"collection"`, `"lines":5`, `"lines":7`).Replace(export())
		m := harness.Must(bulk.Check(w.ctx, w.Node(0), strings.NewReader(file), bulk.Options{Replace: true, Hidden: true, Folder: w.TempDir()}))
		defer m.Close()
		notes := strings.Join(m.Preview().Notes, "\n")
		if _, err := m.Apply(w.ctx); err != nil || !strings.Contains(notes, "Left out: rows of a removed collection") {
			w.Errorf("the restore has the error %v, and the notes\n%s", err, notes)
		}
		if after := export(); !strings.Contains(after, `"new":"4711"`) {
			w.Errorf("the history is lost:\n%s", after)
		}
	})
}
