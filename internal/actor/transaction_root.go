package actor

import (
	"errors"
	"fmt"
	"math"

	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/commit/journal"
	"github.com/cajun-go/cajun/internal/commit/transaction"
	"github.com/cajun-go/cajun/state"
)

// This file adds the actors that a handler has called to the commit of its turn.

// joining adds the parts of other nodes to the commit of a turn. It implements group.Joiner.
type joining struct {
	*durable
	scope *Scope
	parts []transaction.Part
	view  transaction.View
}

// isShared reports whether the commit of the turn has parts of other nodes, from this turn or from earlier ones.
func (j *joining) isShared() bool { return len(j.parts) > 0 || j.scope.isShared() }

// Join implements group.Joiner.
func (j *joining) Join() (with []state.Commit, err error) {
	root := j.scope.root
	if !j.isShared() {
		return nil, nil
	}
	if root.isTooOld() {
		return nil, errTooOld
	}
	if root.complete {
		return nil, root.view.Add(j.parts, j.scope.node.transactionLimits())
	}
	if root.ended || j.root != nil && j.root != root {
		return nil, errors.New("the turns before this one were stored")
	}
	if j.view, err = root.with(j.parts, j.scope.node.transactionLimits()); err != nil {
		return nil, fmt.Errorf("it leaves no room for the turns before it: %w", err)
	}
	return j.view.Commits(), nil
}

// Staged implements group.Joiner.
func (j *joining) Staged() {
	root := j.scope.root
	root.running, j.scope.isStaged = nil, true
	if !j.isShared() {
		return
	}
	if !root.complete {
		*root.view = j.view
	}
	if root.complete || j.root == nil {
		j.participant.After(func(err error) { root.end(j.scope.node, err) })
	}
	if !root.complete {
		j.root = root
	}
}

// commitsWith returns the commits of actors on other nodes that are stored together with a turn with these
// parts.
func (d *durable) commitsWith(s *Scope, parts []transaction.Part) []state.Commit {
	remote := remoteParts(parts)
	if len(remote) == 0 && !s.isShared() {
		return nil
	}
	d.participant.Lock()
	defer d.participant.Unlock()
	view, _ := s.root.with(remote, state.Limits{Commits: math.MaxInt, Rows: math.MaxInt, Bytes: math.MaxInt})
	return view.Commits()
}

// isStored reports whether the root has to store the changes of the handler's calls.
func (s *Scope) isStored() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return mustStore(s.view.Parts())
}

// checkReads returns a failure if a turn that has failed must run again, because it may have seen only a part of another
// transaction, or changes that are never stored. It waits for the state store. The handler has returned. Errors that are replies
// need no such check, because they wait for the same commit. Neither do called actors, whose root checks their versions.
func (c *call) checkReads() *rpc.Failure {
	a := c.activation
	if retry := c.turn.retried(); retry != nil || c.transaction != nil {
		return retry
	}
	if s := c.turn.scope(); s != nil {
		if fail := c.handOverReads(s); fail != nil {
			return fail
		}
	}
	if a.durable == nil {
		return nil
	}
	a.shard.node.workers.Yield(a)
	switch err := a.durable.participant.Settle(); {
	case isOutdated(err):
		return earlierTurnConflicted()
	case err != nil:
		return earlierTurnFailed()
	}
	return nil
}

// handOverReads makes the next commit of the root compare the versions that its failed handler has read.
func (c *call) handOverReads(s *Scope) *rpc.Failure {
	if s.hasStorer() {
		return s.retryWithoutStorer("its failure may depend on changes that are not stored")
	}
	a, parts := c.activation, s.close(true)
	if !mustStore(parts) && (len(parts) == 0 || a.durable == nil || !a.durable.hasPending()) {
		return nil
	}
	if a.load() != nil {
		return retryTransaction("%s cannot be loaded", a.self.Kind())
	}
	d := a.durable
	c.turn.effect.durable = d
	fail := d.handOver(journal.Delta{State: d.base, UseReserve: true}, nil, s, parts, nil)
	if fail == nil {
		s.handedOver(parts)
	}
	return fail
}

// handedOver frees the called actors of this node after the hand-over of the root's turn.
func (s *Scope) handedOver(parts []transaction.Part) {
	d := decisionOf(parts)
	remote := s.isShared()
	for _, p := range parts {
		c, ok := p.Local.(*calledActor)
		if remote = remote || !ok; ok && c.lock != nil {
			c.lock.decide(d)
		}
	}
	if !remote {
		s.node.Decide(s.ID, d)
	}
}
