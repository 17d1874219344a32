package gateway_test

import (
	"testing"

	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/runtime/dispatch"
)

// TestNodeHasTooManyWatches fills the node of each gateway with live queries. Only one of these nodes hosts the actor.
func TestNodeHasTooManyWatches(t *testing.T) {
	t.Parallel()
	const (
		many = 1 << 20
		want = "the node already serves the maximum number of live queries"
	)
	o := openBoards(t)
	for node, base := range []string{o.here, o.elsewhere} {
		readers, _ := dispatch.WatchCounts(dispatch.Of(extend.Engine(o.Node(node))))
		readers.Add(many)
		w := watchAt(t, base, watchOf("Count", "a", ""))
		if got := w.want(0, "resource_exhausted").GetError().GetMessage(); got != want {
			t.Errorf("node %d: got %q, want %q", node, got, want)
		}

		readers.Add(-many)
		w.want(0, `{}`)
	}
}
