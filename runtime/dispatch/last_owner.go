package dispatch

import (
	"context"
	"maps"
	"sync"
	"sync/atomic"
	"time"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/call/peer"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/state"
)

// This file keeps calls from passing the one-way calls that an earlier owner forwards. The node remembers for each shard where its latest
// one-way call at AT_MOST_ONCE went. Before a call goes to a later owner, it waits until that one has forwarded the calls that it has buffered.

const (
	// handoverSilence is how long calls wait for an earlier owner that does not answer.
	handoverSilence = 3 * handoverAnswerTime
	// maxHandoverWait bounds the wait for one that does.
	maxHandoverWait = 30 * time.Second
)

// lastOwner is an owner that may have one-way calls of this node which have not run.
type lastOwner struct {
	actor.Owner
	// isAsked is set before the owner is asked about its handover. done is closed when the shard has another last owner after that, or none.
	isAsked atomic.Bool
	done    chan struct{}
}

func newLastOwner(o actor.Owner) *lastOwner { return &lastOwner{Owner: o, done: make(chan struct{})} }

// lastOwners has the last owner of each shard, by the identity of the kind.
type lastOwners struct {
	mu sync.Mutex
	// byKind is replaced by a changed copy, so that calls read it without a lock.
	byKind atomic.Pointer[map[string][]atomic.Pointer[lastOwner]]
}

// of returns the last owners of a kind, which it creates if necessary.
func (all *lastOwners) of(kind *placement.KindInfo) []atomic.Pointer[lastOwner] {
	all.mu.Lock()
	defer all.mu.Unlock()

	known := all.find(kind.Identity)
	if len(known) == kind.Shards {
		return known
	}

	changed := make(map[string][]atomic.Pointer[lastOwner])
	if old := all.byKind.Load(); old != nil {
		maps.Copy(changed, *old)
	}
	changed[kind.Identity] = make([]atomic.Pointer[lastOwner], kind.Shards)
	all.byKind.Store(&changed)
	return changed[kind.Identity]
}

// find returns the last owners of a kind, or nil.
func (all *lastOwners) find(identity string) []atomic.Pointer[lastOwner] {
	byKind := all.byKind.Load()
	if byKind == nil {
		return nil
	}
	return (*byKind)[identity]
}

// noteOneWayCall remembers where a one-way call has gone. It must follow the sending, because a question that was asked before does not
// cover the call.
func (o *outgoing) noteOneWayCall(to actor.Owner) {
	slot := &o.target.lastOwners[o.Shard]
	last := slot.Load()
	if last == nil || last.Owner != to || last.isAsked.Load() {
		slot.Store(newLastOwner(to))
	}
}

// followOneWayCalls waits until the earlier one-way calls of this node to the shard have reached the owner with this epoch.
func (s *sender) followOneWayCalls(ctx context.Context, o *outgoing, epoch uint64) *rpc.Failure {
	var ofKind []atomic.Pointer[lastOwner]
	if o.target != nil {
		ofKind = o.target.lastOwners
	} else if o.visit == nil {
		ofKind = s.lastOwners.find(o.Kind)
	}
	if int(o.Shard) >= len(ofKind) {
		return nil
	}

	slot := &ofKind[o.Shard]
	for last := slot.Load(); last != nil && last.Epoch < epoch; last = slot.Load() {
		cause := s.awaitLastOwner(o.withDeadline(ctx), o.StateActor().Shard, slot, last)
		o.HasWaited = true
		if cause != nil {
			return rpc.Interrupted(cause, guarantee.NotExecuted, "while earlier one-way calls were forwarded to the actor's next node")
		}
	}
	return nil
}

// awaitLastOwner waits until last has left the slot. All calls share one question. It returns the reason if the caller stops waiting.
func (s *sender) awaitLastOwner(ctx context.Context, shard state.Shard, slot *atomic.Pointer[lastOwner], last *lastOwner) error {
	wasAsked := last.isAsked.Swap(true)
	if !wasAsked {
		s.Tasks.Go(func() {
			defer close(last.done)

			var next *lastOwner
			if to := s.awaitHandover(shard, last.Owner); to.Epoch > last.Epoch {
				next = newLastOwner(to)
			}
			slot.CompareAndSwap(last, next)
		})
	}

	select {
	case <-last.done:
		return nil
	case <-ctx.Done():
		return rpc.CauseOf(ctx)
	case <-s.Context.Done():
		return rpc.CauseOf(s.Context)
	}
}

// awaitHandover waits until an earlier owner has forwarded its calls, or does not answer. It returns where they went, or zero.
func (s *sender) awaitHandover(shard state.Shard, earlier actor.Owner) actor.Owner {
	ctx, cancel := context.WithTimeout(s.Context, maxHandoverWait)
	defer cancel()

	if earlier.Session == s.Session.ID() {
		next, _ := s.Actors.AwaitHandover(ctx, shard, earlier.Epoch)
		return next
	}

	for {
		answer := s.askAboutHandover(ctx, shard, earlier)
		if answer == nil || answer.GetIsDone() {
			return actor.Owner{Session: answer.GetSession(), Epoch: answer.GetEpoch()}
		}
	}
}

// askAboutHandover returns the answer of an earlier owner. It returns nil without one.
func (s *sender) askAboutHandover(ctx context.Context, shard state.Shard, earlier actor.Owner) *linkv1.HandoverAnswer {
	if s.View.Find(earlier.Session) == nil {
		return nil
	}

	ctx, cancel := context.WithTimeout(ctx, handoverSilence)
	defer cancel()

	question := rpc.NodeCall(ctx, link.TaskAwaitHandover, nil, rpc.TypeOf[*linkv1.HandoverAnswer]())
	question.Kind = shard.Kind
	question.Shard = shard.Number
	question.Epoch = earlier.Epoch
	answer, _ := peer.Call(ctx, s.Peers.Peer(earlier.Session), question, nil).Message.(*linkv1.HandoverAnswer)
	return answer
}
