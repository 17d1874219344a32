package cajuntest_test

import (
	"testing"
	"time"

	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
)

// TestStartOfManyNodes checks that nodes start together. Each one waits about 30 ms for the others.
func TestStartOfManyNodes(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		const nodes = 60
		began := time.Now()
		c := cajuntest.Start(t, nodes, host())
		if took := time.Since(began); took > 500*time.Millisecond {
			t.Errorf("the start of %d nodes took %v", nodes, took)
		}
		for i := range nodes {
			if members(c, i) != nodes {
				t.Errorf("node %d sees %d members", i, members(c, i))
			}
		}
		if c.Node(1).Cluster().Members[0].Session != c.Node(0).ID() {
			t.Error("node 0 is not the oldest")
		}
	})
}
