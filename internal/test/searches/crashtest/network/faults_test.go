//go:build slow && linux

package network

import (
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/test/searches/crashtest/internal/process"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// defaultLength is the default duration of a fault.
const defaultLength = 10 * time.Second

// fault disturbs a cluster until heal is called. The actors of the affected node may be unavailable
// for longer than others.
type fault struct {
	name      string
	byDefault bool
	begin     func(c *cluster) (affected string, heal func())
	// These are the maximum times without a successful call on an idle machine: gap for the actors
	// of the affected node, and gapElsewhere for all others.
	gap, gapElsewhere time.Duration
	// endsSession is true if a node may lose its session because of the fault.
	endsSession bool
}

// These are the limits for gaps. A lease expires after five seconds, and other nodes report an
// unreachable member after some seconds.
const (
	storeGap  = 3 * time.Second
	leaseGap  = 9 * time.Second
	slightGap = 3 * time.Second
)

var faults = []fault{
	{name: "etcd follower is cut off from its peers", byDefault: true, gap: storeGap, gapElsewhere: storeGap,
		begin: func(c *cluster) (string, func()) {
			_, followers := c.etcdLeader()
			return c.cutEtcd(followers[0])
		}},
	{name: "etcd leader is cut off from its peers", gap: storeGap, gapElsewhere: storeGap,
		begin: func(c *cluster) (string, func()) {
			leader, _ := c.etcdLeader()
			return c.cutEtcd(leader)
		}},
	{name: "etcd leader is killed", gap: storeGap, gapElsewhere: storeGap,
		begin: func(c *cluster) (string, func()) {
			leader, _ := c.etcdLeader()
			leader.Kill()
			return "", leader.restart
		}},
	{name: "etcd leader is stopped", gap: storeGap, gapElsewhere: storeGap,
		begin: func(c *cluster) (string, func()) {
			leader, _ := c.etcdLeader()
			leader.Stop()
			return "", leader.Resume
		}},
	{name: "node reaches etcd but no other node", byDefault: true, gap: leaseGap, gapElsewhere: slightGap,
		begin: func(c *cluster) (string, func()) {
			_, others := c.leader()
			return c.isolate(others[0], dropIncoming, dropOutgoing)
		}},
	{name: "leader reaches etcd but no other node", gap: leaseGap, gapElsewhere: slightGap,
		begin: func(c *cluster) (string, func()) {
			leader, _ := c.leader()
			return c.isolate(leader, dropIncoming, dropOutgoing)
		}},
	{name: "packets from other nodes to a node are lost", gap: leaseGap, gapElsewhere: slightGap,
		begin: func(c *cluster) (string, func()) {
			_, others := c.leader()
			return c.isolate(others[0], dropIncoming)
		}},
	{name: "other nodes refuse the leader's connections", byDefault: true, gap: slightGap, gapElsewhere: slightGap,
		begin: func(c *cluster) (string, func()) {
			leader, others := c.leader()
			for _, m := range others {
				m.cut(hostsOf([]*machine{leader}), refuse)
			}
			return leader.name, func() {
				for _, m := range others {
					m.heal()
				}
			}
		}},
	{name: "node refuses the connections of one other node", gap: slightGap, gapElsewhere: slightGap,
		begin: func(c *cluster) (string, func()) {
			leader, others := c.leader()
			others[0].cut(hostsOf([]*machine{leader}), refuse)
			return "", others[0].heal
		}},
	{name: "node is cut off from everything", gap: leaseGap, gapElsewhere: slightGap, endsSession: true,
		begin: func(c *cluster) (string, func()) {
			_, others := c.leader()
			m := others[0]
			m.cut(hostsOf(c.nodes, c.etcd, []*machine{c.client}), dropIncoming, dropOutgoing)
			return m.name, m.heal
		}},
	{name: "node is killed", gap: slightGap, gapElsewhere: slightGap,
		begin: func(c *cluster) (string, func()) {
			_, others := c.leader()
			others[0].Kill()
			return others[0].name, others[0].restart
		}},
	{name: "node is stopped", gap: leaseGap, gapElsewhere: slightGap, endsSession: true,
		begin: func(c *cluster) (string, func()) {
			_, others := c.leader()
			others[0].Stop()
			return others[0].name, others[0].Resume
		}},
}

// cutEtcd disconnects an etcd member from the other members. Nodes can still reach it.
func (c *cluster) cutEtcd(m *machine) (string, func()) {
	m.cut(hostsOf(c.etcd), dropIncoming, dropOutgoing)
	return "", m.heal
}

// isolate applies rules to all packets between a node and its callers.
func (c *cluster) isolate(m *machine, rules ...rule) (string, func()) {
	m.cut(hostsOf(c.nodes, []*machine{c.client}), rules...)
	return m.name, m.heal
}

// TestFaults runs each fault on a new cluster. Each acknowledged call must have taken effect once,
// and no actor may be unavailable for too long.
func TestFaults(t *testing.T) {
	if !*all {
		thorough.Only(t, "each fault takes half a minute")
	}
	for _, f := range faults {
		if f.byDefault || *all || thorough.Rounds(1, 1) > 1 {
			t.Run(f.name, func(t *testing.T) { f.run(t) })
		}
	}
}

func (f fault) run(t *testing.T) {
	c := newCluster(t)
	affected, heal := f.begin(c)
	c.view("measure")
	<-time.After(*length)
	during := c.view("view")
	heal()
	c.eventually("all nodes are members again", func() bool { return len(c.view("view").Members) == members+1 })
	after := c.view("view")

	gap, elsewhere := longestGaps(during, affected)
	gapAfter, elsewhereAfter := longestGaps(after, affected)
	t.Logf("%s: longest gap in %v: %v for affected actors, %v for others; until healed: %v, %v",
		f.name, *length, gap, elsewhere, gapAfter, elsewhereAfter)
	for _, g := range []struct {
		of        string
		got, want time.Duration
	}{{"affected", gap, f.gap}, {"other", elsewhere, f.gapElsewhere}} {
		if limit := process.Limit(g.want); g.got > limit {
			t.Errorf("%s actors had no successful call for %v, want at most %v, or %v on a busy machine", g.of, g.got, g.want, limit)
		}
	}
	if lost := c.lostSessions(); len(lost) > 0 && !f.endsSession {
		t.Errorf("healthy nodes lost their sessions %d times: %.300q", len(lost), lost)
	}
	if violations := c.client.ask("audit"); violations != "" {
		t.Error(violations)
	}
}

// longestGaps returns the longest gap of the affected node's actors, and of all others. If no node
// is affected, the first result is 0.
func longestGaps(v view, affected string) (of, others time.Duration) {
	for _, r := range v.Actors {
		if r.Owner != "" && r.Owner == affected {
			of = max(of, r.Gap)
		} else {
			others = max(others, r.Gap)
		}
	}
	return of.Round(time.Millisecond), others.Round(time.Millisecond)
}
