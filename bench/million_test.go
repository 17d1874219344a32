package bench

import (
	"fmt"
	"os"
	"runtime/debug"
	"testing"

	"github.com/cajun-go/cajun/internal/test/features/footprint"
)

// BenchmarkMillionActors reports the memory of an idle actor with a state of 100 bytes, after each of several uses. It includes the
// key, the state and the entries in maps, but not the state store. It needs up to 3 GB of memory.
func BenchmarkMillionActors(b *testing.B) {
	const first, actors = 5000, 1_000_000
	for _, use := range footprint.Uses() {
		b.Run(use.Name, func(b *testing.B) {
			for b.Loop() {
				node := footprint.Start(b, 100)
				use.Load(b, node, 0, first) // claims the shards and starts the workers
				debug.FreeOSMemory()
				heapBefore := footprint.Heap()
				residentBefore := residentBytes(b)
				use.Load(b, node, first, first+actors)
				b.ReportMetric(float64(residentBytes(b)-residentBefore)/actors, "RSS-B/actor") // with garbage, as an operator sees it
				b.ReportMetric(float64(footprint.Heap()-heapBefore)/actors, "heap-B/actor")
				node.Close()
			}
		})
	}
}

// memoryTable returns the table of BenchmarkMillionActors, or nothing if that has not run.
func memoryTable(f figures) string {
	rows := [][]string{{"use of the actor", "heap, bytes ↓", "resident memory, bytes ↓"}, {"---", "---:", "---:"}}
	for _, use := range footprint.Uses() {
		name := "MillionActors/" + use.Name
		heap := median(f[[2]string{name, "heap-B/actor"}])
		if heap > 0 {
			rows = append(rows, []string{use.Name, thousands(heap), thousands(median(f[[2]string{name, "RSS-B/actor"}]))})
		}
	}
	if len(rows) == 2 {
		return ""
	}
	return align(rows)
}

// residentBytes returns the resident memory of the process.
func residentBytes(b *testing.B) int64 {
	statm, err := os.ReadFile("/proc/self/statm")
	if err != nil {
		b.Skip("only Linux tells the resident memory: ", err)
	}
	var size, resident int64
	if _, err := fmt.Sscan(string(statm), &size, &resident); err != nil {
		b.Fatal(err)
	}
	return resident * int64(os.Getpagesize())
}
