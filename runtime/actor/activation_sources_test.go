package actor

import (
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/link"
)

// TestFloodOfStoringStarvesNoHandler never lets the mailbox run out of calls of either sort.
func TestFloodOfStoringStarvesNoHandler(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		a := &activation{shard: new(Shard), actor: true}
		a.mu.Lock()
		defer a.mu.Unlock()
		add := func(kind link.TaskKind) {
			c := newCall(new(hostedMethod), false)
			c.activation = a
			c.attributes = new(attributes)
			c.peer = struct{ Peer }{}
			c.setTask(link.Task{Kind: kind})

			var all []*call
			for q := a.head; q != nil; q = q.next {
				all = append(all, q)
			}
			a.relink(append(all, c))
			a.background.arrived.add(c.source())
		}
		for range 50 {
			add(link.TaskAccept)
		}
		add(link.TaskCall)

		turns := make(map[link.TaskKind]int)
		for range 1000 {
			c, _ := a.takeTurn()
			turns[c.task.Kind]++
			add(c.task.Kind)
		}
		if turns[link.TaskCall] < 300 || turns[link.TaskAccept] < 300 {
			t.Errorf("%d calls have run, and %d messages were stored, want about a third of the turns for each at least", turns[link.TaskCall], turns[link.TaskAccept])
		}
	})
}
