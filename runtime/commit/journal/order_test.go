package journal

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// TestOrder compares the lists of order.go with searches of all items, after random changes.
func TestOrder(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	it := new(items)
	for step := range 3000 {
		var row *statev1.StoredTask
		if random.IntN(2) == 0 {
			row = &statev1.StoredTask{Message: &statev1.Message{Method: fmt.Sprint(random.IntN(3)), Timer: fmt.Sprint(random.IntN(2))},
				Retry: &statev1.RetryState{Attempts: random.Uint32N(2)}, StartedNanos: random.Int64N(2)}
		}
		it.apply(Change{name: numberedName([]string{inboxRow, processRow, timerRow, deadRow}[random.IntN(4)], random.Uint64N(10)), row: row})

		var received, firsts []uint64
		var failing []*statev1.StoredTask
		stopped := 0
		started := make(map[string]bool)
		waiting := make(map[[2]string]bool)
		note := func(row *statev1.StoredTask) bool {
			if row.GetRetry().GetAttempts() > 0 {
				failing = append(failing, row)
			}
			return true
		}
		inOrder(it.inbox, func(n uint64, row *statev1.StoredTask) bool { received = append(received, n); return note(row) })
		for n, row := range it.Processes {
			if m := row.GetMessage(); note(row) && started[m.GetMethod()] {
				waiting[[2]string{m.GetMethod(), m.GetTimer()}] = true
			} else {
				started[m.GetMethod()], firsts = true, append(firsts, n)
			}
		}
		it.Timers(func(_ string, row *statev1.StoredTask) bool { return note(row) })
		for _, row := range it.dead {
			stopped += int(row.GetStartedNanos())
		}
		var next []uint64
		for n := range it.NextProcesses {
			next = append(next, n)
		}
		if !slices.Equal(it.received, received) || !slices.Equal(next, firsts) || !slices.Equal(slices.Collect(it.Failing), failing) ||
			it.StoppedProcesses() != stopped || it.WaitsForTurn("0", "1") != waiting[[2]string{"0", "1"}] {
			t.Fatalf("step %d: the lists differ from the items: messages %v and %v, processes %v and %v", step, it.received, received, next, firsts)
		}
	}
}

// crowded returns n processes, messages and timers.
func crowded(n uint64) *items {
	it := new(items)
	row := &statev1.StoredTask{Message: &statev1.Message{Method: "Run"}, DueNanos: 1}
	for i := range n {
		it.apply(PutProcess(i+1, row))
		it.apply(PutInbox(i+1, row))
		it.apply(PutTimer(fmt.Sprint(i), row))
	}
	return it
}

// lookAround asks what each turn asks.
func lookAround(it *items) {
	it.planned()
	it.Accepted(0)
	it.Unhandled()
	it.WaitsForTurn("Run", "timer")
	for range it.Failing {
	}
}

// TestTurnsDoNotSort checks that a turn makes no list of all items.
func TestTurnsDoNotSort(t *testing.T) {
	few := crowded(1)
	many := crowded(1000)
	if a, b := testing.AllocsPerRun(10, func() { lookAround(few) }), testing.AllocsPerRun(10, func() { lookAround(many) }); b > a {
		t.Errorf("a turn allocates %v times with 3 items, and %v times with 3,000", a, b)
	}
}

func BenchmarkCrowdedTurn(b *testing.B) {
	it := crowded(1000)
	for b.Loop() {
		lookAround(it)
	}
}
