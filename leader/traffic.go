package leader

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"golang.org/x/sync/errgroup"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/placement"
)

// This file balances the calls of homes. Kinds without homes take no part: the hash spreads their actors over all shards, so equal
// numbers of shards have about equal calls.

const (
	// maxQuestions bounds how many members are asked at the same time.
	maxQuestions = 64
	// answerTime bounds the time in which all members must answer.
	answerTime = placement.TrafficInterval / 3
)

// reports contains the calls of one interval, by session.
type reports map[string]*adminv1.TakeTrafficReply

// collectTraffic sends the reports of each interval, until ctx ends.
func (l *Leader) collectTraffic(ctx context.Context, to chan<- reports) {
	var before reports
	for sleep.For(ctx, placement.TrafficInterval) {
		answers := l.askHosts(ctx)
		// If a member has not answered the question before, it is unknown since when it has counted.
		all := maps.Clone(answers)
		maps.DeleteFunc(all, func(session string, _ *adminv1.TakeTrafficReply) bool { return before[session] == nil })
		before = answers
		if len(all) == 0 {
			continue
		}
		select {
		case to <- all:
		case <-ctx.Done():
		}
	}
}

// askHosts returns the answers of the members that host a kind with homes.
func (l *Leader) askHosts(ctx context.Context) reports {
	kinds := slices.DeleteFunc(l.cfg.Table.Kinds(), func(k placement.KindInfo) bool { return k.Home == "" })
	ctx, cancel := context.WithTimeout(ctx, answerTime)
	defer cancel()
	var mu sync.Mutex
	var questions errgroup.Group
	questions.SetLimit(maxQuestions)
	answers := make(reports)
	for m := range l.cfg.View.Snapshot().All() {
		if !slices.ContainsFunc(kinds, func(k placement.KindInfo) bool { return m.Hosts(k.Identity) }) {
			continue
		}
		questions.Go(func() error {
			if answer := l.cfg.Traffic(ctx, m); answer != nil {
				mu.Lock()
				defer mu.Unlock()
				answers[m.Session] = answer
			}
			return nil
		})
	}
	_ = questions.Wait() // there are no errors
	return answers
}

// weigh adds the reports of an interval to the traffic of each convoy, and notes the moves that follow for the next round.
func (b *balancer) weigh(ctx context.Context, all reports) {
	members := b.l.cfg.View.Snapshot()
	for _, c := range b.updateConvoys(members) {
		if c.Home == "" || len(c.Candidates) < 2 || len(c.targets) > 0 {
			continue
		}
		owners := c.Holders(b.l.cfg.Table, members.Has)
		sample, isComplete := all.sample(&c.Convoy, len(owners))
		if !isComplete {
			continue
		}
		targets := c.traffic.Plan(c.Candidates, owners, sample)
		if len(targets) == 0 {
			continue
		}
		if err := b.markSettled(ctx, &c.Convoy); err != nil {
			b.l.cfg.Logger.Warn("could not balance the calls of homes; retrying in some minutes", "error", err)
			continue
		}
		c.targets = targets
		for _, other := range b.convoys { // they may have the same option, and so the same settled members
			other.work = nil
		}
		b.l.cfg.Logger.Info("the calls of homes were uneven for minutes: some homes move to other nodes", "option", c.Home,
			"shards", len(targets))
	}
}

// sample returns the calls of a convoy. isComplete is false if a candidate has not reported, because that one would look idle.
func (all reports) sample(c *placement.Convoy, shards int) (s placement.Sample, isComplete bool) {
	s.Calls = make([]float32, shards)
	for _, candidate := range c.Candidates {
		report := all[candidate.Session]
		if report == nil {
			return s, false
		}
		if report.GetIsFull() {
			s.Full = append(s.Full, candidate.Session)
		}
		for _, kind := range report.GetKinds() {
			if !slices.Contains(c.Kinds, kind.GetKind()) {
				continue
			}
			for i, number := range kind.GetShards() {
				if int64(number) < int64(shards) && i < len(kind.GetCalls()) {
					s.Calls[number] += float32(kind.GetCalls()[i])
				}
			}
		}
	}
	return s, true
}

// sessionSeparator is between the sessions in the value of Space.Settled. No session contains it.
const sessionSeparator = "/"

// markSettled stores that the candidates of a convoy are settled. It must precede the moves by traffic, because the plan by counts would
// undo them otherwise. The mark is in the metadata store, so that it also holds for the next leader.
func (b *balancer) markSettled(ctx context.Context, c *placement.Convoy) error {
	settled := make(map[string]bool)
	maps.Copy(settled, b.settled[c.Home]) // another convoy may have the same option
	for _, candidate := range c.Candidates {
		settled[candidate.Session] = true
	}
	value := strings.Join(slices.Sorted(maps.Keys(settled)), sessionSeparator)
	ctx, cancel := context.WithTimeout(ctx, storeTimeout)
	defer cancel()
	res, err := b.l.cfg.Store.Commit(ctx, metadata.Txn{
		If:   []metadata.Cond{b.l.guard(b.term)},
		Then: []metadata.Op{metadata.Put(b.l.cfg.Space.Settled(c.Home), []byte(value), 0)},
	})
	if err != nil {
		return fmt.Errorf("leader: cannot store which nodes are balanced by their calls: %w", err)
	}
	if !res.Applied {
		return errors.New("leader: another node is the leader now")
	}
	b.settled[c.Home] = settled
	return nil
}

// withSettled returns a copy of a convoy in which the settled candidates are marked. It reads the store once per term and option.
func (b *balancer) withSettled(ctx context.Context, c placement.Convoy, members *member.Snapshot) (placement.Convoy, error) {
	if c.Home == "" {
		return c, nil
	}
	settled, known := b.settled[c.Home]
	if !known {
		ctx, cancel := context.WithTimeout(ctx, storeTimeout)
		defer cancel()
		e, _, err := b.l.cfg.Store.Get(ctx, b.l.cfg.Space.Settled(c.Home))
		if err != nil {
			return c, fmt.Errorf("leader: cannot read which nodes are balanced by their calls: %w", err)
		}
		settled = make(map[string]bool)
		for session := range strings.SplitSeq(string(e.Value), sessionSeparator) {
			settled[session] = true
		}
		b.settled[c.Home] = settled
	}
	// A member that has given up its shards needs a new share if it comes back.
	maps.DeleteFunc(settled, func(session string, _ bool) bool {
		m := members.Find(session)
		return m == nil || m.Draining || m.Unreachable != ""
	})
	c.Candidates = slices.Clone(c.Candidates)
	for i := range c.Candidates {
		c.Candidates[i].Settled = settled[c.Candidates[i].Session]
	}
	return c, nil
}
