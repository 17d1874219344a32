package inspect

import (
	"cmp"
	"slices"
	"time"

	"google.golang.org/protobuf/types/known/durationpb"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/actor/admission"
	"github.com/cajun-go/cajun/runtime/actor/memory"
)

// This file tells operators whether a node is overloaded, and what they can do.

// lanes returns the lanes of this node whose work waits or is refused. The worst one is the first.
func (l *Local) lanes(loads map[string]actor.Load) (all []*adminv1.Lane) {
	if lane := l.memoryLane(loads); lane.GetRefuses() || lane.GetWaiting() > 0 {
		all = append(all, lane)
	}
	for _, s := range l.Actors.Lanes() {
		all = append(all, &adminv1.Lane{Kind: s.Kind, Method: s.Method, Running: uint32(s.Running), Limit: uint32(s.Limit),
			Waiting: uint32(s.Waiting), LongestWait: durationpb.New(s.LongestWait), Refuses: s.Overloaded,
			Bottleneck: string(s.Bottleneck), Reason: s.Bottleneck.Explain(), Advice: advice(s.Bottleneck)})
	}
	rank := func(lane *adminv1.Lane) int {
		switch {
		case !lane.GetRefuses():
			return 2
		case lane.GetBottleneck() == string(admission.Mailbox): // it concerns only one actor
			return 1
		}
		return 0
	}
	slices.SortStableFunc(all, func(a, b *adminv1.Lane) int {
		return cmp.Or(cmp.Compare(rank(a), rank(b)), cmp.Compare(b.GetLongestWait().AsDuration(), a.GetLongestWait().AsDuration()))
	})
	return all
}

// memoryLane returns the lane that stands for all actors that are not in memory.
func (l *Local) memoryLane(loads map[string]actor.Load) *adminv1.Lane {
	waiting := 0
	longest := time.Duration(0)
	for _, load := range loads {
		waiting, longest = waiting+load.AwaitingMemory, max(longest, load.MemoryWait)
	}
	return &adminv1.Lane{Waiting: uint32(waiting), LongestWait: durationpb.New(longest), Refuses: l.Actors.MemoryPressure() == memory.Refusing,
		Bottleneck: "memory", Reason: "its memory is full", Advice: "raise its memory limit, or add nodes"}
}

// advice returns what an operator can do about a bottleneck. docs/operations.md has more.
func advice(b admission.Bottleneck) string {
	switch b {
	case admission.Processor:
		return "add nodes or processors"
	case admission.Commits:
		return "give the store faster disks or more connections, or use several databases"
	case admission.Loads:
		return "give the store more connections, or keep actors in memory for longer"
	case admission.Queries:
		return "give the store more connections, or ask for fewer actors at a time"
	case admission.Actors, admission.Mailbox:
		return "divide the work of the busiest actors over more actors"
	case admission.Fixed:
		return "raise that limit if the node and its store have room, or add nodes"
	case admission.Nodes:
		return "look at the bottleneck of those nodes"
	}
	return "look again in a few seconds"
}
