package actor

import (
	"time"

	"github.com/cajun-go/cajun/internal/call/rpc"
)

// This file lets one-way calls that follow each other share readings of the clock, which are the largest single cost of such a call.

// turnClock passes the end of a turn on as the start of the next one. The lease and the watchdog rely on that start, so nothing may wait
// between the two turns: see beginsAtOnce and endsAtOnce. A nil turnClock always reads the clock.
type turnClock struct{ ended time.Time }

// begin returns the start of the turn of a call that has arrived at this time. It uses each end once.
func (k *turnClock) begin(arrived time.Time) time.Time {
	if k == nil {
		return time.Now()
	}

	ended := k.ended
	k.forget()
	if ended.IsZero() || ended.Before(arrived) {
		return time.Now()
	}
	return ended
}

func (k *turnClock) forget() { k.ended = time.Time{} }

// beginsAtOnce reports whether c is a one-way call whose turn needs no admission, no room and no stored data. Only the activation's own
// goroutine calls it.
func (a *activation) beginsAtOnce(c *call) bool {
	isReady := a.actor != nil && a.durable == nil && a.lock == nil
	return isReady && c.isOneWay() && c.storesNothing && c.entry == nil && !c.needsStore()
}

// endsAtOnce reports whether the turn of such a call has nothing to store, to retry or to export.
func (c *call) endsAtOnce(r rpc.Result) bool {
	return r.Fail == nil && c.activation.durable == nil && c.turn.span == nil
}
