package actor

import (
	"time"

	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/mono"
)

// This file lets one-way calls that follow each other share readings of the clock, which are the largest single cost of such a call.

// readLease returns the present time, and an error if the node may not act at that time.
func readLease(s *member.Current) (now mono.Time, inactive error) {
	reading := time.Now()
	return mono.OfReading(reading), s.CheckAt(reading)
}

// turnClock passes the end of a turn on as the start of the next one, together with the check of the lease at that time. The watchdog
// relies on that start, too, so nothing may wait between the two turns: see beginsAtOnce and endsAtOnce. A nil turnClock always reads the clock.
type turnClock struct{ ended mono.Time }

// take returns the start of the turn of a call that has arrived at this time, or zero if the turn needs readLease. It uses each end once.
func (k *turnClock) take(arrived mono.Time) mono.Time {
	if k == nil {
		return 0
	}

	ended := k.ended
	k.forget()
	if ended.Before(arrived) {
		return 0
	}
	return ended
}

func (k *turnClock) forget() { k.ended = 0 }

// beginsAtOnce reports whether the turn of c needs no admission, no room and no stored data. Only the activation's own goroutine calls it.
func (a *activation) beginsAtOnce(c *call) bool {
	isReady := a.actor != nil && a.durable == nil && a.lock == nil
	return isReady && c.storesNothing && c.entry == nil && !c.needsStore()
}

// endsAtOnce reports whether c is a one-way call whose successful turn has nothing to store or to export.
func (c *call) endsAtOnce() bool {
	return c.isOneWay() && c.activation.durable == nil && c.span() == nil
}
