//go:build slow

package footprint_test

import (
	"testing"

	"github.com/cajun-go/cajun/internal/test/features/footprint"
)

// perActor returns how much the heap grows with each idle actor. The first actors do not count, because they claim the shards and
// start the workers.
func perActor(t *testing.T, use footprint.Use, stateBytes, first, actors int) int64 {
	node := footprint.Start(t, stateBytes)
	use.Load(t, node, 0, first)
	before := footprint.Heap()
	use.Load(t, node, first, first+actors)
	size := (footprint.Heap() - before) / int64(actors)
	t.Log(size, "bytes")
	return size
}

// TestSmallState checks the memory of an idle actor with a state of 100 bytes, which bench/README.md names.
func TestSmallState(t *testing.T) {
	for _, use := range footprint.Uses() {
		t.Run(use.Name, func(t *testing.T) {
			first := 1000
			most := int64(1024)
			switch use.Name {
			case "exactly-once":
				most += 160 // the stored reply
			case "transaction": // also stores a reply, and the node remembers its latest 4,096 transactions
				first = 4200
				most = most + 256
			}
			if size := perActor(t, use, 100, first, 4000); size > most {
				t.Errorf("an actor takes %d bytes, more than %d: drop what an idle actor does not need, or move it behind a pointer", size, most)
			}
		})
	}
}

// TestLargeState checks that an idle actor has its state only twice: as a message, and encoded for an undo.
func TestLargeState(t *testing.T) {
	const stateBytes = 100 << 10
	for _, use := range footprint.Uses() {
		t.Run(use.Name, func(t *testing.T) {
			if size := perActor(t, use, stateBytes, 40, 100); size > stateBytes*5/2 {
				t.Errorf("an actor with a state of %d bytes takes %d bytes", stateBytes, size)
			}
		})
	}
}

// BenchmarkWarm repeats each use with one actor.
func BenchmarkWarm(b *testing.B) {
	for _, use := range footprint.Uses() {
		b.Run(use.Name, func(b *testing.B) {
			node := footprint.Start(b, 100)
			b.ReportAllocs()
			for b.Loop() {
				if err := use.Call(b.Context(), node, "a"); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
