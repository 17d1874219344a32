package journal

import (
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
)

// TestTasksOfClearedQueue reads an actor between the clearing of a queue and the removal of its front.
func TestTasksOfClearedQueue(t *testing.T) {
	element := func(method string) *statev1.StoredTask {
		return &statev1.StoredTask{Message: &statev1.Message{Method: method}}
	}
	var stored state.Snapshot
	for _, c := range []Change{PutQueue("Cleared", &statev1.Queue{DroppedBelow: 3}), PutQueue("Other", &statev1.Queue{Paused: true}),
		PutFront(1, element("Other")), PutFront(2, element("Cleared")), PutFront(3, element("Cleared"))} {
		value, err := proto.Marshal(c.row)
		if err != nil {
			t.Fatal(err)
		}
		stored.Rows = append(stored.Rows, state.Row{Name: c.name, Value: value})
	}
	var numbers []uint64
	for task, err := range ReadTasks(t.Context(), memstate.New(), state.Actor{}, stored, "") {
		if err != nil || task.Damage != nil {
			t.Fatal(err, task.Damage)
		}
		numbers = append(numbers, task.Number)
	}
	if !slices.Equal(numbers, []uint64{1, 3}) {
		t.Errorf("the elements are %v", numbers)
	}
}
