package messages

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/state"
)

func TestDamagedBacklog(t *testing.T) {
	isThird := func(row state.Row) bool { return row.Name == collection.BacklogKey(3) }
	for name, c := range map[string]struct {
		damage func([]state.Row) []state.Row
		lost   []int64
	}{
		"one is missing":  {func(rows []state.Row) []state.Row { return slices.DeleteFunc(rows, isThird) }, []int64{68}},
		"all are missing": {func([]state.Row) []state.Row { return nil }, span(66, 80)},
		"a value": {func(rows []state.Row) []state.Row {
			if i := slices.IndexFunc(rows, isThird); i >= 0 {
				rows[i].Value = []byte{0xff}
			}
			return rows
		}, []int64{68}},
		"a key": {func(rows []state.Row) []state.Row {
			if i := slices.IndexFunc(rows, isThird); i >= 0 {
				rows = append(slices.Delete(rows, i, i+1), state.Row{Name: "x", Value: []byte{1}})
			}
			return rows
		}, []int64{68}},
	} {
		t.Run(name, func(t *testing.T) {
			store := newWatchedStore()
			store.damage = c.damage
			withClerks(t, func(w *clerks) {
				w.deploy(queued(cajun.QueueOptions{StrictOrder: true}))
				w.pause(w.method(0))
				w.send(w.method(0), span(1, 80)...)
				w.deploy(queued(cajun.QueueOptions{StrictOrder: true}))
				w.resume(w.method(0))
				w.Advance(time.Hour)
				letters := w.deadLetters()
				status := w.status(w.method(0))
				if len(letters) != 1 || !status.Blocked || !strings.Contains(status.Reason, "elements of the queue are lost") {
					w.Fatalf("the status %+v, and the dead letters %+v", status, letters)
				}
				w.Must(w.client.Discard(w.TB.Context(), letters[0]))
				w.send(w.method(0), 81)
				w.want(time.Hour, slices.DeleteFunc(span(1, 81), func(n int64) bool { return slices.Contains(c.lost, n) })...)
				if got := w.status(w.method(0)); got.Length != 0 || got.Blocked {
					w.Fatalf("the status: %+v", got)
				}
			}, cajun.WithState(store.open()))
		})
	}
}
