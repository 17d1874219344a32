package inspect

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/ctxowner"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/dispatch"
	"github.com/cajun-go/cajun/state"
)

// This file deletes a home. The deletion of an actor leaves its messages, and these can create other actors again. So it searches the
// home in rounds. One empty round proves too little: a message can arrive at an actor that the round has passed, and leave its sender
// before the round is there.
//
// A call that only reads or is refused leaves a blank actor: one that is in memory, and has stored nothing. Such calls may never end, so
// they must not keep a deletion from succeeding. But a message that has only passed through leaves a blank actor, too. So it takes more
// rounds with blank actors than empty ones.

const (
	// deletedAtOnce is the number of deletions at the same time. They share store transactions.
	deletedAtOnce = 64
	// homeDeleteTimeout bounds the deletions of one page, which wait for the handlers that run.
	homeDeleteTimeout = 5 * time.Second
	// failedRounds is the number of rounds after which an actor that cannot be deleted is an error.
	failedRounds = 3
	// emptyRounds and blankRounds are the numbers of rounds in a row that end a deletion: without actors, and with only blank ones.
	emptyRounds = 2
	blankRounds = 6
	// maxRounds is the number of rounds without progress after which a deletion gives up. With their pauses, they take longer than a
	// message fails before it becomes a dead letter.
	maxRounds = 80
)

// DeleteHome implements the API.
func (h Homes) DeleteHome(ctx context.Context, r *adminv1.DeleteHomeRequest) (*adminv1.DeleteHomeResponse, error) {
	if _, isForeign := ctxowner.Foreign(ctx); isForeign || actor.IsInside(ctx) {
		return nil, rpc.FailedPrecondition("nothing was deleted, because the deletion of a home cannot be part of a handler or of " +
			"Atomically: delete it in a step of a process of another home, with its context, or outside of actors").Err()
	}
	w, err := h.walk(ctx, r)
	if err != nil {
		return nil, err
	}
	reply := new(adminv1.DeleteHomeResponse)
	for began := time.Now(); !w.isAtEnd() && time.Since(began) < changePageTime && reply.GetDeleted() < maxReadActors; {
		page, fail := w.read(ctx, adminv1.ReadHome_PURPOSE_DELETE)
		if fail == nil {
			reply.Deleted += w.delete(ctx, page)
			if w.isAtEnd() {
				fail = w.endRound(ctx)
			}
		}
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		if fail != nil {
			return nil, fail.Err()
		}
	}
	reply.Messages = w.token.GetAwaited()
	reply.NextPageToken, err = w.nextToken(ctx)
	return reply, err
}

// delete deletes the actors of a page, and returns how many it has deleted. An actor that fails does not stop the others.
func (w *homeWalk) delete(ctx context.Context, page *adminv1.ReadHomeReply) (deleted uint64) {
	t := w.token
	counts := page.GetCounts()
	t.Actors, t.Messages = t.GetActors()+counts.GetActors(), t.GetMessages()+counts.GetMessages()
	t.HasFoundData = t.GetHasFoundData() || counts.GetActors() > page.GetBlank()
	if counts.GetNode() == "" && counts.GetActors() > 0 {
		t.Failed, t.Failure = t.GetFailed()+counts.GetActors(), "no node hosts "+counts.GetKind()+": start one that does"
		return 0
	}
	if owing := page.GetOwing(); len(owing) > 0 {
		t.Failed += uint64(len(owing))
		t.Failure = fmt.Sprintf("%s/%s has dead letters for actors outside of the home, which would be lost: resend or discard them with "+
			"cajun dead", counts.GetKind(), owing[0])
	}
	ctx, cancel := context.WithTimeout(ctx, homeDeleteTimeout)
	defer cancel()
	var mu sync.Mutex
	var all errgroup.Group
	all.SetLimit(deletedAtOnce)
	for _, key := range page.GetKeys() {
		all.Go(func() error {
			hadData, err := w.deleteActor(ctx, counts.GetKind(), key, page.GetDatabases() > 0)
			mu.Lock()
			defer mu.Unlock()
			t.HasFoundData = t.GetHasFoundData() || hadData || err != nil
			if err == nil {
				if hadData || t.GetRounds() == 0 { // a failing message brings its actor back into memory in each round
					deleted++
				}
				return nil
			}
			t.Failed++
			if t.GetFailure() == "" {
				t.Failure = strings.ToValidUTF8(fmt.Sprintf("%s/%s: %.300s", counts.GetKind(), key, err.Error()), "?")
			}
			return nil
		})
	}
	_ = all.Wait() // no function returns an error
	return deleted
}

// deleteActor deletes an actor, and reports whether it had stored data. Without a state store, it has nothing but its memory.
func (w *homeWalk) deleteActor(ctx context.Context, kind, key string, hasStore bool) (hadData bool, err error) {
	if !hasStore {
		return false, w.askOwner(ctx, kind, key, &adminv1.PassivateActorRequest{Kind: kind, Key: key}, new(adminv1.PassivateActorResponse)).Err()
	}
	return dispatch.Change(ctx, w.Local, kind, key, link.Task{Kind: link.TaskDelete})
}

// listForDeletion adds an actor to a page of a deletion. An actor with a dead letter for another home stays. Its change was stored, such
// as a payment, and the other home would never get its part.
func (p *homePage) listForDeletion(ctx context.Context, a *homeActor) error {
	p.Counts.Actors, p.Counts.Messages = p.Counts.Actors+1, p.Counts.Messages+uint64(a.Messages)
	own, _ := p.Table.Kind(a.id.Shard.Kind)
	for task, err := range journal.ReadTasks(ctx, p.State, a.id, a.stored, "") {
		if err != nil {
			return err
		}
		if task.Sort != journal.DeadLetter { // they are the first tasks
			break
		}
		to, _ := p.Table.Kind(task.GetMessage().GetKind())
		if task.Damage == nil && !task.GetInbox() && (to.Home != own.Home || state.HomeOf(task.GetMessage().GetKey()) != p.request.GetName()) {
			p.Owing = append(p.Owing, a.id.Key)
			return nil
		}
	}
	if a.inMemory || a.isDamaged || a.IsDeletable {
		p.Keys = append(p.Keys, a.id.Key)
	}
	// Without a stored state, the data of an actor is its memory.
	if kind := p.Actors.Kinds[a.id.Shard.Kind]; a.IsTombstone() && !a.isDamaged && p.State != nil && kind != nil && kind.State() != nil {
		p.Blank++
	}
	return nil
}

// endRound begins the next round, unless the home is deleted. It fails if further rounds would not help.
func (w *homeWalk) endRound(ctx context.Context) *rpc.Failure {
	const again = "the home is only partly deleted, so delete it again afterwards"
	t := w.token
	next := &adminv1.HomeToken{Rounds: t.GetRounds() + 1, Awaited: t.GetMessages(), Fewest: t.GetFewest()}
	if t.GetMessages() > 0 && (t.GetFewest() == 0 || t.GetMessages() < t.GetFewest()) {
		next.Rounds, next.Fewest = min(next.GetRounds(), failedRounds), t.GetMessages()
	}
	if !t.GetHasFoundData() {
		next.BlankRounds = t.GetBlankRounds() + 1
	}
	switch {
	case next.GetBlankRounds() == blankRounds:
	case t.GetActors() == 0:
		next.Rounds, next.EmptyRounds = t.GetRounds(), t.GetEmptyRounds()+1
	case t.GetFailed() > 0 && next.GetRounds() >= failedRounds:
		return rpc.FailedPrecondition("%d actors cannot be deleted (%s); %s", t.GetFailed(), t.GetFailure(), again)
	case t.GetMessages() > 0 && w.isPaused():
		return rpc.FailedPrecondition("the home has %d stored messages, and the cluster is paused: end the pause with cajun resume; %s",
			t.GetMessages(), again)
	case t.GetMessages() > 0 && next.GetRounds() >= maxRounds:
		return rpc.FailedPrecondition("the home still has %d stored messages: cajun waiting shows what they wait for; %s", t.GetMessages(), again)
	case next.GetRounds() >= maxRounds:
		return rpc.FailedPrecondition("calls or messages create actors of the home again and again: stop them; %s", again)
	case next.GetRounds() > 1:
		sleep.For(ctx, min(10*time.Millisecond<<min(next.GetRounds(), 7), time.Second))
	}
	w.token = next
	if next.GetEmptyRounds() < emptyRounds && next.GetBlankRounds() < blankRounds {
		w.restart()
	}
	return nil
}
