package memory

import (
	"sync"
	"testing"
	"time"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
)

// firstLane returns the worst lane that operators see, or nil.
func firstLane(t *testing.T, w *cells) *adminv1.Lane {
	t.Helper()
	c, err := extend.Engine(w.node).Admin().GetCluster(t.Context(), new(adminv1.GetClusterRequest))
	if err != nil {
		t.Fatal(err)
	}
	for _, m := range c.GetMembers() {
		if lanes := m.GetLoad().GetLanes(); len(lanes) > 0 {
			return lanes[0]
		}
	}
	return nil
}

func TestOperatorsSeeFullMemory(t *testing.T) {
	withCells(t, func(t *testing.T, w *cells) {
		var callers sync.WaitGroup
		for i := range 150 {
			callers.Go(func() { w.add(w.stored, i, "wait 4s", 1) })
		}
		<-time.After(2 * time.Second)
		if l := firstLane(t, w); l.GetBottleneck() != "memory" || l.GetWaiting() == 0 || l.GetLongestWait().AsDuration() < time.Second {
			t.Errorf("while new actors wait: %v", l)
		}
		callers.Wait()
		if l := firstLane(t, w); l != nil {
			t.Errorf("after the calls: %v", l)
		}
		leave, _ := w.fill()
		defer leave()
		if l := firstLane(t, w); l.GetBottleneck() != "memory" || !l.GetRefuses() {
			t.Errorf("while new actors are refused: %v", l)
		}
	})
}
