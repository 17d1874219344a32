package actor

import (
	"slices"
	"testing"
	"testing/synctest"

	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/transaction"
)

// testLine is the scope of a function whose calls go nowhere.
type testLine struct {
	*Scope
	t *testing.T
}

func inLine(t *testing.T, test func(l testLine, leaf *Habit)) {
	bubble.Test(t, func(t *testing.T) {
		f := new(function)
		leaf := new(Habit)
		f.scope = newScope(transaction.Info{}, nil, f, nil)
		leaf.learn(false, false)
		test(testLine{f.scope, t}, leaf)
	})
}

// call begins a call in a goroutine, which ends with the test at the latest.
func (l testLine) call(key string, habit *Habit) {
	go l.Begin(l.t.Context(), rpc.ActorID{Key: key}, habit)
	synctest.Wait()
}

func (l testLine) wantRunning(want ...string) {
	l.t.Helper()
	l.mu.Lock()
	defer l.mu.Unlock()
	if !slices.EqualFunc(l.schedule.running, want, func(a rpc.ActorID, key string) bool { return a.Key == key }) {
		l.t.Errorf("the calls of %v run, want those of %v", l.schedule.running, want)
	}
}

// TestNoCallBeginsBeforeChangesAreAdded begins a call between the result of another one and Scope.Returned. It would not know the
// changes of the other one's calls, and would undo them.
func TestNoCallBeginsBeforeChangesAreAdded(t *testing.T) {
	inLine(t, func(l testLine, leaf *Habit) {
		l.call("a", leaf)
		if l.MustRunAlone(rpc.ActorID{Key: "a"}, nil, rpc.Result{Changes: &transaction.Changes{MustRunAlone: true}}) {
			l.t.Error("a call that has run alone is made again")
		}
		l.call("b", leaf)
		l.wantRunning("a")
		l.end(rpc.ActorID{Key: "a"})
		l.wantRunning("b")
	})
}

// TestCallThatRunsAloneGetsItsTurn checks that later calls do not keep passing it.
func TestCallThatRunsAloneGetsItsTurn(t *testing.T) {
	inLine(t, func(l testLine, leaf *Habit) {
		l.call("a", leaf)
		l.call("alone", nil)
		l.call("b", leaf)
		l.call("also alone", nil)
		l.call("c", leaf)
		l.wantRunning("a")
		l.end(rpc.ActorID{Key: "a"})
		l.wantRunning("alone")
		l.end(rpc.ActorID{Key: "alone"})
		l.call("d", leaf)
		l.wantRunning("b", "c")
	})
}

// TestRareCallsOfActors counts the calls that run alone after one handler has called an actor, and after many have.
func TestRareCallsOfActors(t *testing.T) {
	for nested, want := range map[int]int{1: 4, 1000: 100} {
		h := new(Habit)
		alone := 0
		h.learn(false, false)
		for range nested {
			h.learn(true, true)
		}
		for ; h.mustRunAlone(); alone++ {
			h.learn(false, true)
		}
		if alone != want {
			t.Errorf("after %d nested calls, %d others run alone, want %d", nested, alone, want)
		}
	}
}
