package actor

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/cajun-go/cajun/internal/sleep"
)

// This file decides when a node does the periodic upkeep of its shards, and in which order. Neither may depend on the age of the node,
// because some nodes live only for minutes, and nothing stores how far the previous owner of a shard has come. So there are two rules:
//
//  1. Besides the regular rounds, a shard that may have overdue upkeep gets a round soon after its takeover.
//  2. A round begins at a shard that follows from the cluster's time. So nodes that are too short-lived for a whole round continue each other.

const (
	// roundPause is the shortest time before a round. It lets a node finish its takeovers first, and makes one round of many arrivals.
	roundPause = 10 * time.Second
	// roundRetry is the longest pause after a failed round, so that a short outage does not count as a long one.
	roundRetry = time.Minute
	// startCycle is the time in which the start of the rounds passes all shards. No shard is skipped if a round takes less. If it takes more,
	// the prime number keeps a schedule of deployments from always skipping the same shards.
	startCycle = 97 * time.Minute
)

// keepRounds calls round once per interval until ctx ends. In between, it calls round after arrived has rung. isRegular is then false, and
// only the shards that have arrived need a visit.
func keepRounds(ctx context.Context, interval time.Duration, arrived sleep.Bell, round func(isRegular bool) error) {
	due := time.Now().Add(interval)
	hasFailed := false
	for arrived.Sleep(ctx, time.Until(due)-roundPause) && sleep.For(ctx, roundPause) {
		isRegular := hasFailed || time.Until(due) < roundPause
		if isRegular {
			due = time.Now().Add(interval)
		}

		hasFailed = round(isRegular) != nil
		if hasFailed {
			due = time.Now().Add(min(interval, roundRetry))
		}
	}
}

// sortForRound puts shards into the order of a round that begins now.
func (n *node) sortForRound(shards []*Shard) {
	start := time.Duration(n.Clock.Elapsed()) % startCycle
	distance := func(s *Shard) time.Duration {
		place := startCycle / time.Duration(len(s.kind.shards)) * time.Duration(s.id.Number)
		return (place - start + startCycle) % startCycle
	}
	slices.SortFunc(shards, func(a, b *Shard) int { return cmp.Compare(distance(a), distance(b)) })
}

// requestRounds is called at the end of the takeover. The agenda has shown whether actors are overdue, but only a pass shows that for keys.
func (s *Shard) requestRounds() {
	s.node.keysArrived.Ring()
	if s.hasOverdue.Load() {
		s.kind.overdueArrived.Ring()
	}
}
