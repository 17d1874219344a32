package actor

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/runtime/actor/slots"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/coverage"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
)

const (
	// refreshPage is the maximum number of actors that a pass over a shard reads at once.
	refreshPage = 100
	// maxRefreshes is how many actors of a shard are refreshed at the same time.
	maxRefreshes = 32
	// refreshTimeout bounds the time for one actor. An actor can be busy for longer, and is then tried again later.
	refreshTimeout = time.Minute
)

// Refreshed is the result of a pass over the stored actors of a shard.
type Refreshed struct {
	// Checked and Stored are the numbers of actors that were checked, and of those that were stored again.
	Checked, Stored int
	// Failed is the number of actors that could not be refreshed. Key is one of them, and Err is the reason.
	Failed int
	Key    string
	Err    error
}

// Refresh makes sure that all actors of the shard have the features of the record's pass, and are stored as this program would store them.
// Actors with nothing to change are not written. If the pass says so, it also activates every actor with a state. It returns
// an error if it has not reached the last actor, for example because the shard has moved to another node. Failures of
// single actors do not stop it.
func (s *Shard) Refresh(record coverage.Record) (Refreshed, error) {
	p := &shardPass{shard: s, slots: make(slots.Slots, maxRefreshes), drops: record.GetDrops(),
		activates: record.GetPass().GetActivates(), renews: slices.Contains(record.GetPass().GetFeatures(), coverage.IndexFeature(expiry))}
	for after := ""; ; {
		began := time.Now()
		page, err := p.read(after)
		if err != nil {
			return Refreshed{}, err
		}
		if len(page) == 0 {
			return p.result, nil
		}
		for _, stored := range page {
			if !p.check(stored) {
				return Refreshed{}, rpc.ErrMoved
			}
		}
		after = page[len(page)-1].Key
		// The pass rests as long as it works, because the calls of clients come first.
		if !p.wait() {
			return Refreshed{}, rpc.ErrMoved
		}
		if !sleep.For(s.ctx, time.Since(began)) {
			return Refreshed{}, rpc.ErrMoved
		}
	}
}

// shardPass is a pass over the actors of a shard.
type shardPass struct {
	shard *Shard
	// activates is true if the actors must be activated, because that may change their states.
	activates bool
	// renews is true if the ttl of the actors begins with the pass.
	renews bool
	// drops has the numbers of the collections that an operator has dropped.
	drops []uint32
	// slots has a token for each actor that is being refreshed.
	slots  slots.Slots
	mu     sync.Mutex
	result Refreshed
}

// read reads a page of the stored actors.
func (p *shardPass) read(after string) ([]state.Stored, error) {
	ctx, cancel := context.WithTimeout(p.shard.ctx, loadTimeout)
	defer cancel()
	return p.shard.node.State.Scan(journal.WithFirstRows(ctx), p.shard.id, after, refreshPage)
}

// check checks a stored actor, and starts to refresh it if necessary. It returns false if the shard is gone.
func (p *shardPass) check(stored state.Stored) bool {
	current, exists, err := p.shard.node.journal.IsCurrent(stored, p.shard.kind.index)
	if err == nil && current {
		current, err = p.isPlanned(stored)
	}
	needsVisit := !current || (exists && (p.activates || p.renews))
	if err != nil || !needsVisit {
		p.ended(stored.Key, false, err)
		return true
	}

	if !p.slots.Take(p.shard.ctx) {
		return false
	}
	var once sync.Once
	end := func(isStored bool, err error) {
		once.Do(func() {
			p.ended(stored.Key, isStored, err)
			p.slots.Release()
		})
	}

	timer := time.AfterFunc(refreshTimeout, func() { end(false, fmt.Errorf("the actor was busy for %v", refreshTimeout)) })
	run := func(a *activation, fail *rpc.Failure) {
		p.refresh(a, fail, func(isStored bool, err error) {
			timer.Stop()
			end(isStored, err)
		})
	}
	p.shard.addWork(stored.Key, func(a *activation) {
		w := a.background.work()
		w.chores = append(w.chores, run)
	})
	return true
}

// isPlanned reports whether the searches for old rows of a stored actor follow the declared ttls, and it has nothing to drop.
func (p *shardPass) isPlanned(stored state.Stored) (bool, error) {
	specs := p.shard.kind.collections
	if len(specs)+len(p.drops) == 0 {
		return true, nil
	}
	headers, err := journal.HeadersIn(stored.Snapshot)
	return specs.PlanWithout(p.drops, headers, time.Time{}) == nil, err
}

// wait waits until no actor is being refreshed. It returns false if the shard is gone.
func (p *shardPass) wait() bool {
	for range cap(p.slots) {
		if !p.slots.Take(p.shard.ctx) {
			return false
		}
	}
	for range cap(p.slots) {
		p.slots.Release()
	}
	return true
}

// ended counts the result of one actor.
func (p *shardPass) ended(key string, stored bool, err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.result.Checked++
	if stored {
		p.result.Stored++
	}
	if err != nil {
		p.result.Failed++
		p.result.Key = key
		p.result.Err = err
	}
}

// refresh stores the actor again if the present program would store it in another way. It is a chore. end gets the result.
func (p *shardPass) refresh(a *activation, fail *rpc.Failure, end func(stored bool, err error)) {
	if fail != nil {
		end(false, fail.Err())
		return
	}
	if a.durable.isClosed() {
		end(false, errors.New("an import restores the actor now"))
		return
	}

	returned := false
	defer func() {
		if !returned {
			end(false, errors.New("a function that activates the actor has called runtime.Goexit"))
		}
	}()
	if a.actor == nil {
		defer a.leaveUnlessUsed()
	}
	found := a.durable.latestState()
	// The activation of an actor that does not exist could create it.
	if p.activates && a.actor == nil && a.durable.exists() {
		fail = a.activate(nil)
	} else if d := a.durable; a.actor != nil && d.fit != fits && d.hasProcesses() { // their conditions read the instance
		fail = a.renew(nil)
	}
	returned = true
	if fail != nil {
		end(false, fail.Err())
		return
	}

	d := a.durable
	w := journal.Write{Cause: journal.ByRefresh}
	w.SetState(d.base)
	if p.renews {
		w.Cause = journal.ByNewTTL
	}
	d.participant.Lock()
	current := bytes.Equal(d.journal.StateAfter(&w), d.journal.State()) && d.journal.IsIndexed()
	hasHookStored := !bytes.Equal(found, d.journal.Latest())
	w.Rows = a.shard.kind.collections.PlanWithout(p.drops, d.journal.Headers(), time.Unix(0, a.shard.node.Clock.Now()))
	d.participant.Unlock()
	if current && w.Rows == nil && !(p.renews && d.exists()) {
		end(hasHookStored, nil)
		return
	}

	w.Wakes = w.Rows != nil
	d.setActivatedState(&w, d.base)
	ended := func(err error) { end(err == nil, err) }
	if a.shard.kind.unique > 0 {
		ended(d.claimAll(w))
		return
	}
	w.Then(ended)
	d.submit(w)
}

// claimAll stores a write that also claims the values of all unique fields. The earlier ones are stored first. The error names the
// other actor if two have the same value.
func (d *durable) claimAll(w journal.Write) (err error) {
	n := d.activation.shard.node
	_ = d.settle() // the write gets the error
	d.participant.Lock()
	d.journal.ClaimAll()
	d.participant.Unlock()
	w.Alone = true
	w.Then(func(result error) { err = result })
	d.submit(w)
	_ = d.participant.Settle()

	taken := new(journal.TakenError)
	if !errors.As(err, &taken) {
		return err
	}
	ctx, cancel := context.WithTimeout(d.activation.shard.ctx, loadTimeout)
	defer cancel()
	found, failure := n.State.Find(ctx, state.Range{Kind: taken.Kind, Index: taken.Entry.Index, From: state.Position{Value: taken.Entry.Value}, Limit: 1})
	if failure != nil || len(found) == 0 || found[0].Value != taken.Entry.Value {
		return taken
	}
	return fmt.Errorf("the actor %q has the same %s: change one of the two", found[0].Actor.Key, taken.Field)
}
