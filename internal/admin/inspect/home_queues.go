package inspect

import (
	"context"
	"errors"
	"fmt"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
)

// This file keeps an export from missing the elements of queues. These move from the backlog to the front, and then into the state, a
// process or a dead letter. The lines have the opposite order. So the lines of an actor count only if its queues have stood still from its
// first read to its last one.

var (
	// errMoving ends a page that has all lines of the actor, so another attempt can succeed.
	errMoving = errors.New("the export has stopped, because it would miss elements of a queue that runs")
	// errMoved ends the export, because the client has lines of the actor already.
	errMoved = errors.New("the export is incomplete, because it would miss elements of a queue that runs")
)

// export adds the lines of an actor, or those behind the position of the request.
func (p *homePage) export(ctx context.Context, a *homeActor) error {
	bytes := len(p.lines)
	actors := p.Counts.GetActors()
	unreadable := p.Unreadable
	err := p.addLines(ctx, a)
	if from := p.request.GetPosition(); from.GetKey() == a.id.Key && from.GetPart() > statePart {
		if p.Next != nil {
			p.Next.QueueMark = from.GetQueueMark() // readHome checks it
		}
		return err
	}
	if err != nil || a.QueueMark == 0 {
		return err
	}
	if p.Next == nil && len(journal.Backlogs(a.stored)) > 0 {
		err = p.checkQueues(ctx, a.id, a.QueueMark, errMoving)
	}
	switch {
	case bytes > 0 && (p.Next != nil || errors.Is(err, errMoving)): // the actor begins the next page, where it has the best chance
		p.lines = p.lines[:bytes]
		p.Counts.Actors = actors
		p.Unreadable = unreadable
		p.Next = &adminv1.HomePosition{Kind: a.id.Shard.Kind, Key: a.id.Key, Part: statePart}
		return nil
	case p.Next != nil:
		p.Next.QueueMark = a.QueueMark
	}
	return err
}

// checkQueues returns an error that wraps ifMoved, unless the queues of an actor still have this mark.
func (p *homePage) checkQueues(ctx context.Context, id state.Actor, mark uint64, ifMoved error) error {
	stored, err := state.Peek(journal.WithFirstRows(ctx), p.State, id, new(state.Fence))
	if err != nil {
		return err
	}
	if now, err := journal.ContentsOf(stored); err == nil && now.QueueMark == mark {
		return nil
	}
	return fmt.Errorf(`%w: stop the calls of %s/%s, pause its queues with "cajun queues pause", and export again; or use "cajun export", `+
		"which needs no pause", ifMoved, id.Shard.Kind, id.Key)
}
