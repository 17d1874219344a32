package transactions

import (
	"math/rand/v2"
	"time"

	"github.com/cajun-go/cajun/internal/simulation/faults"
)

const (
	// longDeadline is the deadline of the calls that are not meant to time out.
	longDeadline = 30 * time.Second
	// hangBound is how long a call may be open while there is no fault. A node that is gone keeps its actors for the 5 s of its
	// lease. After that, the longest pause before another attempt to recover them is 5 s.
	hangBound = 10 * time.Second
	// lostAfter is how long a call at AT_MOST_ONCE waits after a fault that may have lost its messages without notice.
	lostAfter = 2 * time.Second
)

// settings describe the cluster, the load and the faults of a history.
type settings struct {
	Seed                       uint64
	Nodes, Clients, Operations int
	// Hot lists get most of the load, and Cold lists get the rest.
	Hot, Cold int
	Ways      []way
	// Commit is the usual time of a commit. The sleeps and timeouts of handlers are multiples of it.
	Commit time.Duration
	// Load is the time of a load from the store, and Delay is the longest delay of a message.
	Load, Delay time.Duration
	// GiveUp is the percentage of the handlers that make a call which they will probably give up.
	GiveUp int
	// Errors turns on handlers that fail or abandon a call, short deadlines of clients, and idempotency keys.
	Errors, Panics bool
	Faults         []faults.Kind
	// Rows is nil if the handlers use no collections.
	Rows *rowSettings `json:",omitempty"`
	// Homes is the number of homes, or 0 if the kinds have none.
	Homes int `json:",omitempty"`
	// Sabotage makes reads leave their transaction.
	Sabotage bool `json:",omitempty"`
}

func pick[T any](r *rand.Rand, from ...T) T { return from[r.IntN(len(from))] }

func networkFaults() []faults.Kind {
	return []faults.Kind{faults.Partition, faults.Lose, faults.Pause, faultCutAtReturn}
}

func nodeFaults() []faults.Kind {
	return []faults.Kind{faults.Kill, faults.Drain, faults.Clock, faultKillAtReturn}
}

func allFaults() []faults.Kind {
	return append(append(networkFaults(), nodeFaults()...), faults.Link, faults.Store)
}

// drawSettings returns the settings of a seed. Consecutive seeds have different sorts of faults.
func drawSettings(seed uint64) settings {
	r := rand.New(rand.NewPCG(seed, 0))
	s := settings{
		Seed: seed, Nodes: 3, Clients: 4 + r.IntN(7), Operations: 300, Hot: 2 + r.IntN(3), Cold: 3 + r.IntN(10), Ways: allWays(),
		Commit: pick(r, 400*time.Microsecond, 2*time.Millisecond, 8*time.Millisecond),
		Load:   pick(r, 0, 100*time.Microsecond, 100*time.Microsecond, time.Millisecond),
		Delay:  pick(r, 0, 100*time.Microsecond, time.Millisecond),
		GiveUp: pick(r, 0, 15, 30, 30, 60, 60), Errors: r.IntN(4) > 0, Panics: r.IntN(3) == 0,
	}
	switch r.IntN(3) {
	case 0: // Single calls keep the actors busy with changes that are not stored yet.
		s.Ways = []way{wayAgain, waySingle, waySingle, waySingle, waySingle, waySingle}
		s.Clients, s.Operations, s.Hot, s.Panics = 8+r.IntN(9), 600, 3+r.IntN(3), false
	case 1: // Few ways meet each other more often.
		s.Ways = []way{pick(r, wayAtomically, wayRoot), pick(r, waySingle, wayLoose)}
		for range 3 {
			s.Ways = append(s.Ways, pick(r, allWays()...))
		}
	}
	switch seed % 8 {
	case 0, 4:
		s.Nodes = pick(r, 1, 2, 2, 3, 3)
	case 1:
		s.Faults = []faults.Kind{faultCutAtReturn}
		if r.IntN(3) > 0 { // An older transaction gets an actor that a cut has freed, and needs one that is still locked.
			s.Ways, s.Operations, s.Hot = []way{wayAtomically, wayAtomically, wayOld}, 300, 2+r.IntN(2)
		}
	case 2:
		s.Faults = []faults.Kind{faults.Link}
	case 3:
		s.Nodes = pick(r, 1, 2, 3, 3)
		s.Faults = []faults.Kind{faults.Store}
	case 5:
		s.Faults = networkFaults()
	case 6:
		s.Faults = nodeFaults()
	case 7:
		s.Faults = allFaults()
	}
	s.Homes = pick(r, 0, 0, 0, 2, 3, 6)
	return s
}
