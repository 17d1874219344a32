package inspect

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/timestamppb"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/gen/cajun/admin/v1/adminv1connect"
	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/state"
)

// WatchEvents implements the API. It asks all nodes for new events every second.
func (c *Cluster) WatchEvents(
	ctx context.Context, r *adminv1.WatchEventsRequest, stream adminv1connect.AdminServiceWatchEventsServerStream,
) error {
	seen := make(map[string]uint64) // the number of the latest event by session
	limit := min(int(r.GetHistory()), maxEvents)
	sent := make(announced)
	tick := time.NewTicker(pollPause)
	defer tick.Stop()
	for {
		events := c.newEvents(ctx, seen, sent, limit)
		limit = maxEvents
		for _, e := range events {
			if err := stream.Send(&adminv1.WatchEventsResponse{Event: e}); err != nil {
				return err
			}
		}
		if r.GetHistoryOnly() {
			return nil
		}
		select {
		case <-tick.C:
		case <-ctx.Done():
			return ctx.Err()
		case <-c.Context.Done():
			return nil
		}
	}
}

// announceTimeout bounds how long a node that does not answer delays the change of an operator.
const announceTimeout = 500 * time.Millisecond

// Announce adds an event about an operator to the events of all nodes, so that it outlasts this node.
func (l *Local) Announce(e *adminv1.Event) {
	e = proto.CloneOf(e)
	e.Node, e.Time = l.Node, timestamppb.Now()
	l.Events.add(e)
	ctx, cancel := context.WithTimeout(l.Context, announceTimeout)
	defer cancel()
	askAll[adminv1.NodeEventsReply](ctx, l, func(m *member.Member) proto.Message {
		if m.Session == l.Session.ID() {
			return nil
		}
		return e
	})
}

// announced has the events of Announce that a stream has seen, because each node has a copy of them.
type announced map[string]bool

// repeats reports whether the stream has seen an event, and remembers it.
func (a announced) repeats(e *adminv1.Event) bool {
	if e.GetType() != adminv1.EventType_EVENT_TYPE_OPERATOR {
		return false
	}
	id := fmt.Sprintln(e.GetNode(), e.GetTime().AsTime(), e.GetText(), e.GetKind(), e.GetKey(), e.GetDetail())
	if a[id] {
		return true
	}
	if len(a) >= 10*maxEvents { // then an event may appear twice
		clear(a)
	}
	a[id] = true
	return false
}

// newEvents returns the events of all nodes that are not in seen, ordered by time.
func (c *Cluster) newEvents(ctx context.Context, seen map[string]uint64, sent announced, limit int) (events []*adminv1.Event) {
	var before int64
	if len(seen) == 0 {
		before = c.begun.Add(noticeDelay).UnixNano()
	}
	answers, _ := askAll[adminv1.NodeEventsReply](ctx, c.Local, func(m *member.Member) proto.Message {
		return &adminv1.NodeEvents{After: seen[m.Session], Limit: uint32(limit), ChangesBeforeNanos: before}
	})
	events = c.earlierChanges(answers)
	for _, a := range answers {
		seen[a.GetSession()] = a.GetLast()
		events = append(events, slices.DeleteFunc(a.GetEvents(), sent.repeats)...)
	}
	changes := c.changes.since(seen[""], limit)
	seen[""] = changes.GetLast()
	events = append(events, changes.GetEvents()...)
	slices.SortStableFunc(events, func(x, y *adminv1.Event) int {
		return x.GetTime().AsTime().Compare(y.GetTime().AsTime())
	})
	return events[max(0, len(events)-limit):]
}

// noticeDelay is how much later than another one a node may record the same change.
const noticeDelay = time.Second

// earlierChanges returns the changes from before this node has begun to record them, such as the end of its previous process. All
// nodes notice the same changes, so it takes them from the node that has the most.
func (c *Cluster) earlierChanges(answers []*adminv1.NodeEventsReply) (most []*adminv1.Event) {
	for _, a := range answers {
		if len(a.GetChanges()) == 0 {
			continue
		}
		own := c.changes.before(c.begun.Add(2*noticeDelay), maxEvents)
		earlier := slices.DeleteFunc(a.GetChanges(), func(e *adminv1.Event) bool {
			return e.GetTime().AsTime().After(c.begun.Add(-noticeDelay)) && slices.ContainsFunc(own, func(o *adminv1.Event) bool {
				return o.GetType() == e.GetType() && o.GetKind() == e.GetKind() && o.GetText() == e.GetText()
			})
		})
		if len(earlier) > len(most) {
			most = earlier
		}
	}
	return most
}

// Follow records the changes of the members, the leader and the owners of shards until the node stops. Only nodes that
// serve the API need it.
func (c *Cluster) Follow() {
	names := make(map[string]string)
	owners := make(map[state.Shard]ownerName)
	leader := ""
	begun := false
	for {
		members := c.View.Changed()
		table := c.Table.Changed()
		election := c.Leader.Changed()
		snapshot := c.View.Snapshot()
		c.noteMembers(snapshot, names, begun)
		if now, _ := c.Leader.Leader(); now != leader {
			leader = now
			if begun && now != "" {
				c.changes.Add(adminv1.EventType_EVENT_TYPE_LEADER_CHANGED, names[now]+" is the leader")
			}
		}
		c.noteOwners(owners, names, begun)
		begun = true
		select {
		case <-members:
		case <-table:
		case <-election:
		case <-c.Context.Done():
			return
		}
		if !sleep.For(c.Context, pollPause/4) { // many changes often follow each other
			return
		}
	}
}

// noteMembers records the members that have joined or left, and updates their names.
func (c *Cluster) noteMembers(now *member.Snapshot, names map[string]string, record bool) {
	for m := range now.All() {
		if _, known := names[m.Session]; !known {
			names[m.Session] = m.Name
			if record {
				c.changes.Add(adminv1.EventType_EVENT_TYPE_MEMBER_JOINED, m.Name+" has joined the cluster")
			}
		}
	}
	for session, name := range names {
		if !now.Has(session) {
			delete(names, session)
			c.changes.Add(adminv1.EventType_EVENT_TYPE_MEMBER_LEFT, name+" has left the cluster")
		}
	}
}

// ownerName is the owner of a shard. Its name is still needed after it has left.
type ownerName struct{ session, name string }

// noteOwners records the shards that have another owner, and updates the owners. All shards of a kind that move between
// the same nodes are one event.
func (c *Cluster) noteOwners(owners map[state.Shard]ownerName, names map[string]string, record bool) {
	type move struct{ kind, from, to string }
	moved := make(map[move][]uint32)
	for _, info := range c.Table.Kinds() {
		for number, rec := range c.Table.Claimed(info.Identity) {
			id := state.Shard{Kind: info.Identity, Number: number}
			before := owners[id]
			if rec.Owner == before.session || rec.Owner == "" {
				continue
			}
			owners[id] = ownerName{rec.Owner, names[rec.Owner]}
			if record && before.session != "" {
				m := move{info.Identity, cmp.Or(before.name, "a node that has left"), names[rec.Owner]}
				moved[m] = append(moved[m], number)
			}
		}
	}
	for m, shards := range moved {
		what := fmt.Sprintf("%d shards", len(shards))
		if len(shards) == 1 {
			what = fmt.Sprintf("shard %d", shards[0])
		}
		c.changes.add(&adminv1.Event{Time: timestamppb.Now(), Type: adminv1.EventType_EVENT_TYPE_SHARD_MOVED, Kind: m.kind,
			Shard: shards[0], Text: fmt.Sprintf("%s moved from %s to %s", what, m.from, m.to)})
	}
}
