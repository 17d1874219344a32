package actor

import (
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun/internal/mono"
	"github.com/cajun-go/cajun/runtime/actor/admission"
)

// This file keeps the mailbox of a flooded actor short. Otherwise each call that is refused in the end would first be copied, and would keep
// its goroutine for most of its time. And transactions would wait behind all these calls while they lock other actors.

// flood has the end of the time in which an actor, or any actor of a kind, counts as flooded. That time begins when a call has waited in the
// mailbox for too long, and each refusal extends it.
type flood struct{ until atomic.Pointer[time.Time] }

func (f *flood) lasts() bool {
	until := f.until.Load()
	if until == nil {
		return false
	}
	if time.Until(*until) > 0 {
		return true
	}

	f.until.CompareAndSwap(until, nil) // so that later calls need not read the clock
	return false
}

// floodProof is how long one call that has waited for too long justifies refusals on arrival. These refusals prove nothing, because they also hit
// calls that would end in time. Without this bound, they would never end for callers who keep an actor busy.
const floodProof = 10 * time.Second

// markFlooded notes that a call has waited in the mailbox for too long.
func (a *activation) markFlooded() {
	a.rareFields().provenFlood.until.Store(new(time.Now().Add(floodProof)))
	a.extendFlood()
}

// extendFlood notes that a call was refused because of the mailbox.
func (a *activation) extendFlood() {
	until := new(time.Now().Add(admission.OverloadPeriod))
	a.rareFields().flood.until.Store(until)
	a.shard.kind.flood.until.Store(until)
}

func (a *activation) isFlooded() bool {
	rare := a.rare.Load()
	return rare != nil && rare.flood.lasts()
}

// floodRefusal returns the refusal of new work for a flooded actor, or nil. The flood is over when the actor has nothing to do.
func (s *Shard) floodRefusal(key string, lane *admission.Lane, w admission.Work) *admission.Refusal {
	if !s.kind.flood.lasts() {
		return nil
	}
	a := s.find(key)
	if a == nil || !a.isFlooded() || !a.rareFields().provenFlood.lasts() {
		return nil
	}

	a.mu.Lock()
	defer a.mu.Unlock()
	if a.head == nil {
		if a.phase == phaseIdle && a.lock == nil {
			a.rareFields().flood.until.Store(nil)
		}
		return nil
	}

	refusal := lane.CheckMailbox(w, int(a.queued), a.head.began.Std())
	if refusal != nil {
		a.extendFlood()
	}
	return refusal
}

// givesWay reports whether running work may overtake the first call in the mailbox, which has not entered its lane. That ends after half
// of the call's time, so that transactions cannot keep it waiting for ever.
func (a *activation) givesWay(first *call) bool {
	return a.isFlooded() && !first.isSent() && mono.Since(first.began) < mono.Until(first.deadline)
}
