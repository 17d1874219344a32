//go:build slow

package bulk_test

import (
	"fmt"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	historyv1 "github.com/cajun-go/cajun/gen/cajun/history/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/bulk/operator"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// The mark is longer than the erased texts, and the entry is nearly as large as a turn on PostgreSQL makes one.
func TestErasureOfAFullEntryKeepsTheOtherValues(t *testing.T) {
	const rows = 2700
	onBulkService(t, func(w *bulkService) {
		entry := &historyv1.Entry{Number: 1, Method: "Book"}
		for i := range rows {
			entry.Changes = append(entry.Changes, &historyv1.Change{Field: fmt.Sprintf(`by_text["Ann", %d]`, i),
				New: new(fmt.Sprintf(`{"number":"%d","text":"Ann","cents":"47110"}`, i))})
		}
		a := oneStep("7", &statev1.ImportStep{Action: statev1.ImportStep_ACTION_CREATE,
			Rows: []*statev1.ImportedRow{{Collection: rowspec.HistoryNumber, Key: []byte(rowspec.Encode(int64(1))), Value: harness.Must(proto.Marshal(entry))}}})
		a.Kind = accountKind
		w.write(a)
		for _, want := range []uint64{1, 0} {
			reply := harness.Must(operator.EraseHistory(w.ctx, w.api, accountKind, "7", []string{"by_text.text"}))
			line := w.history()[0]
			if got := strings.Count(line, `"47110"`); got != rows || strings.Contains(line, "Ann") || reply.GetErased() != want {
				w.Errorf("the entry has %d of %d amounts after the erasure from %d entries: %.200s", got, rows, reply.GetErased(), line)
			}
		}
	})
}
