package actor

import (
	"iter"

	"github.com/cajun-go/cajun/runtime/task/process"
	"github.com/cajun-go/cajun/state"
)

// Handoff describes a shard that has to leave this node.
type Handoff struct {
	ID state.Shard
	// ServesCalls is false from the moment at which new calls wait for the next owner.
	ServesCalls bool
	// Steps are the running steps of its processes.
	Steps []process.SlowStep
}

// Handoffs describes the shards of this node for which leaves returns true.
func (in Inspector) Handoffs(leaves func(state.Shard) bool) iter.Seq[Handoff] {
	const anyTime = -1 // includes the steps that have begun at this instant
	return func(yield func(Handoff) bool) {
		for s := range in.shards {
			if !leaves(s.id) {
				continue
			}
			if !yield(Handoff{ID: s.id, ServesCalls: s.phase.Load() == shardServing, Steps: s.processes.Slow(anyTime)}) {
				return
			}
		}
	}
}
