package engine

import (
	"cmp"
	"os"

	machine "github.com/pbnjay/memory"

	"github.com/cajun-go/cajun/internal/budget"
	"github.com/cajun-go/cajun/runtime/actor/memory"
)

const (
	// inputPart is the part of the memory limit that the clients of a node's servers may hold: a third. Actors with a state have about as
	// much, and the rest is for garbage.
	inputPart = 3
	// minInput is the smallest budget, in bytes. It has room for one request of the largest size.
	minInput = 32 << 20
	// unknownMachine is the memory of a system that does not tell it, in bytes.
	unknownMachine = 4 << 30
)

// newInputBudget returns the budget for a limit from the configuration, or 0. Without any limit, the machine's memory is the limit.
func newInputBudget(option int64) *budget.Budget {
	gauge := memory.ProcessGauge(os.DirFS("/"))
	installed := int64(machine.TotalMemory())
	return budget.New(func() budget.Room {
		reading := gauge.Read()
		limit := cmp.Or(reading.Limit(option), installed, unknownMachine)
		return budget.Room{Bytes: max(limit/inputPart, minInput), IsHeapFull: reading.IsFull(limit)}
	})
}

// InputOf returns the memory for the clients of a node's gateways and its dashboard.
func InputOf(n *Node) *budget.Budget { return PartsOf(n).input }
