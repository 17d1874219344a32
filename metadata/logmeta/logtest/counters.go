package logtest

import (
	"testing"

	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/internal/boundary"
	"github.com/cajun-go/cajun/metadata/logmeta"
	"github.com/cajun-go/cajun/metadata/metatest"
)

// RunCounters tests that positions pass 10^8, 2^31, 2^32 and 2^53, in the Log and in a store on it. Each test first calls begin, which
// makes an empty record at the given position the only record of the test's log. open is as for [Run].
func RunCounters(t *testing.T, open func(testing.TB) logmeta.Log, begin func(t testing.TB, position int64)) {
	t.Run("Log", func(t *testing.T) {
		for _, b := range boundary.All() {
			t.Run(b.Name, func(t *testing.T) {
				start := b.Value - boundary.Lead
				begin(t, start)
				testCounters(&env{TB: t, open: func() logmeta.Log { return open(t) }}, start)
			})
		}
	})
	t.Run("Store", func(t *testing.T) {
		metatest.RunCounters(t, func(t testing.TB, revision int64) metadata.Store {
			begin(t, revision-1)
			store, err := logmeta.Open(t.Context(), keptOpen{open(t)})
			if err != nil {
				t.Fatal(err)
			}
			t.Cleanup(func() { _ = store.Close() }) // only the Log can fail to close
			return store
		})
	})
}

// keptOpen is a Log that its store does not close, because the test does.
type keptOpen struct{ logmeta.Log }

func (keptOpen) Close() error { return nil }

// testCounters appends, reads and trims at each position around a boundary.
func testCounters(e *env, start int64) {
	a := e.open()
	b := e.open()
	slow := e.open()
	e.want(slow, 1, start, nil)

	previous := []byte(nil)
	last := start + 2*boundary.Lead
	for position := start + 1; position <= last; position++ {
		if e.append(a, position+1, text(0)) {
			e.Fatalf("a record was appended at %d, although %d is free", position+1, position)
		}
		e.mustAppend(a, position, text(position))
		if e.append(b, position, text(0)) {
			e.Fatalf("two records were appended at %d", position)
		}
		e.want(b, position, position, text(position))
		e.want(e.open(), 1, position-1, previous, text(position))
		if err := b.Trim(e.Context(), position); err != nil {
			e.Fatalf("Trim below %d: %v", position, err)
		}
		previous = text(position)
		a, b = b, a
	}

	if e.append(slow, start+1, text(0)) {
		e.Errorf("Append has stored a record at %d, which was trimmed", start+1)
	}
	e.want(slow, start+1, last, text(last))
}
