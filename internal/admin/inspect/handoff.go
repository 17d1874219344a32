package inspect

import (
	"time"

	"google.golang.org/protobuf/types/known/durationpb"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/runtime/task/process"
	"github.com/cajun-go/cajun/state"
)

// This file tells what a drain or a move of shards waits for.

// ownership names a shard at the node with a session.
type ownership struct {
	kind    string
	number  uint32
	session string
}

// handoffs returns the shards that move away from this node, and the steps that keep shards here. These are nil if there are none.
func (l *Local) handoffs() (moving []*adminv1.Shard, steps *adminv1.AwaitedSteps) {
	own := l.View.Find(l.Session.ID())
	isDraining := own != nil && own.Draining
	isMoving := func(id state.Shard) bool {
		record, _ := l.Table.Lookup(id.Kind, id.Number)
		return record.Target != ""
	}

	var longest process.SlowStep
	var kind string
	count := uint32(0)
	for h := range l.Actors.Handoffs(func(id state.Shard) bool { return isDraining || isMoving(id) }) {
		if isMoving(h.ID) {
			moving = append(moving, &adminv1.Shard{Kind: h.ID.Kind, Number: h.ID.Number, Owner: l.Session.ID(), ServesCalls: new(h.ServesCalls)})
		}
		for _, step := range h.Steps {
			if count == 0 || step.Since < longest.Since {
				longest = step
				kind = h.ID.Kind
			}
			count++
		}
	}
	if count == 0 {
		return moving, nil
	}

	return moving, &adminv1.AwaitedSteps{Count: count, LongestTime: durationpb.New(time.Duration(l.Actors.Time.Now() - longest.Since)),
		Longest: &adminv1.SlowStep{Kind: kind, Key: longest.Key, Method: longest.Method, Step: longest.Name,
			Since: timestampOfNanos(longest.Since), Node: l.Node}}
}
