package actor

import (
	"fmt"
	"slices"
	"testing"
)

// TestBusyHomeAmongMany checks that a shard finds a busy home that arrives after many others, and never counts too much for it.
func TestBusyHomeAmongMany(t *testing.T) {
	var counted traffic
	for i := range 1000 {
		counted.count(fmt.Sprint("other", i, "/1"))
		if i >= 100 {
			counted.count(fmt.Sprint("busy/", i))
		}
	}
	i := slices.IndexFunc(counted.present[:], func(c homeCount) bool { return c.home == "busy" })
	if counted.calls != 1900 || i < 0 || counted.present[i].calls > 900 || counted.present[i].calls < 900-1900/5 {
		t.Errorf("the counts are %+v", counted)
	}
}

func BenchmarkCountTraffic(b *testing.B) {
	var counted traffic
	for b.Loop() {
		counted.count("acme/2027-17")
	}
}
