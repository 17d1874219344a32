package clustertime

import (
	"time"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/invariant"
)

// maxRank limits the rank of a keeper. A keeper with a higher rank waits longer for others to write the record.
const maxRank = 9

// next returns the record that this node must write now, or nil. The caller holds c.mu.
func (c *Clock) next() *statev1.ClusterTime {
	invariant.Held(&c.mu)

	now := c.now()
	wall := int64(c.machine.clock.At(time.Now()).Wall)
	members := c.cfg.View.Snapshot()
	rank, oldest := c.rank(members)
	c.isOldest.Store(rank == 0)
	switch {
	case c.record == nil:
		return &statev1.ClusterTime{NowNanos: wall, WallNanos: wall, BeganNanos: wall}
	case c.confirmed:
		return c.renewed(members, rank, now, wall)
	case oldest != nil && rank != 0 && oldest.Created < c.revision:
		// The oldest keeper joined before the record was written. So it either knows the time already, or it will be
		// the first to write the record. If it is dead, this node continues after its lease has expired.
		return nil
	}
	return c.afterOutage(rank != 0 || youngestKeeper(members).Session != c.cfg.Session.ID(), now, wall)
}

// rank returns the number of keepers that are older than this node, up to maxRank, and the oldest keeper. All members
// except clients are keepers. The rank is -1 if this node is not a member.
func (c *Clock) rank(members *member.Snapshot) (rank int, oldest *member.Member) {
	me := c.cfg.Session.ID()
	for m := range members.All() {
		if m.ClientOnly {
			continue
		}
		if oldest == nil {
			oldest = m
		}
		if m.Session == me || rank == maxRank {
			break
		}
		rank++
	}
	if !members.Has(me) {
		rank = -1
	}
	return rank, oldest
}

// youngestKeeper returns the youngest keeper, or nil.
func youngestKeeper(members *member.Snapshot) *member.Member {
	for m := range members.Youngest() {
		if !m.ClientOnly {
			return m
		}
	}
	return nil
}

// afterOutage returns the record to write after the whole cluster was off. If this machine wrote the old record and was
// not restarted, it knows the duration. Otherwise only a wall clock can tell. If that clock is wrong, timers are early
// or late, but no data is deleted too early: see Elapsed.
func (c *Clock) afterOutage(others bool, now, wall int64) *statev1.ClusterTime {
	next := proto.CloneOf(c.record)
	next.NowNanos = now
	next.WallNanos = wall
	if _, known := c.age(c.record); !known {
		idle := max(0, c.record.GetNowNanos()+wall-c.record.GetWallNanos()-now)
		next.NowNanos += idle
		next.IdleNanos += idle
	} else if others {
		// The other keepers may have stored values of Elapsed already. These do not include the duration of the outage.
		next.IdleNanos += int64(c.missed)
	}
	return next
}

// renewed returns a record with the current time, if this node must write it now. That is the case if the record is
// old, or if a new member needs the time.
//
// After an outage of the whole cluster, the wall clock in the record is compared with the one of a node. So it should
// be correct. A node whose own wall clock disagrees with the record waits longer, so that another node can write the
// record first.
func (c *Clock) renewed(members *member.Snapshot, rank int, now, wall int64) *statev1.ClusterTime {
	if rank < 0 {
		return nil
	}
	recorded := now + c.record.GetWallNanos() - c.record.GetNowNanos()
	agrees := time.Duration(wall-recorded).Abs() < maxClockError
	maxAge := Interval + time.Duration(rank)*Interval/10
	if !agrees {
		maxAge += Interval
	}
	age := c.machine.read() - c.seen
	old := c.revision == 0 || age >= maxAge
	joined := rank == 0 && age >= gatherJoins && youngestKeeper(members).Created > c.revision
	if !old && !joined {
		return nil
	}
	next := proto.CloneOf(c.record)
	next.NowNanos = now
	next.WallNanos = recorded
	if agrees || old {
		next.WallNanos = wall
	}
	return next
}
