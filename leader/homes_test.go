package leader

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/state"
)

// homeShards is the number of shards of the kinds with homes.
const homeShards = 128

// runHomes is like run, with nodes that also host this number of kinds with homes.
func runHomes(t *testing.T, nodes, kinds int, test func(t *testing.T, c *cluster)) {
	t.Helper()
	run(t, 0, 1, func(t *testing.T, c *cluster) {
		var specs []placement.KindSpec
		for i := range kinds {
			c.homeKinds = append(c.homeKinds, fmt.Sprintf("shop.v1.Kind%03d", i))
			specs = append(specs, placement.KindSpec{Names: c.homeKinds[i : i+1], Shards: homeShards, Home: "tenant"})
		}
		if _, err := placement.Register(t.Context(), c.meta, c.space, nil, specs); err != nil {
			t.Fatal(err)
		}
		for range nodes {
			c.add(nil)
		}
		pass(time.Second)
		test(t, c)
	})
}

// claim lets a node claim a shard.
func (c *cluster) claim(n *node, kind string, number int) {
	c.t.Helper()
	if _, err := n.manager.Claim(c.t.Context(), state.Shard{Kind: kind, Number: uint32(number)}); err != nil {
		c.t.Fatal(err)
	}
}

// claimHomes lets a node claim the first shards of these kinds.
func (c *cluster) claimHomes(n *node, homes int, kinds ...string) {
	c.t.Helper()
	for number := range homes {
		for _, kind := range kinds {
			c.claim(n, kind, number)
		}
	}
	synctest.Wait()
}

// homes returns the node that holds all claimed shards of these kinds with a number, or -1, by that number.
func (c *cluster) homes(kinds ...string) map[uint32]int {
	seen := c.nodes[len(c.nodes)-1]
	homes := make(map[uint32]int)
	for _, kind := range kinds {
		for number, rec := range seen.table.Claimed(kind) {
			holder := slices.IndexFunc(c.nodes, func(n *node) bool { return n.session.ID() == rec.Holder(seen.view.Snapshot().Has) })
			if other, known := homes[number]; known && other != holder {
				holder = -1
			}
			homes[number] = holder
		}
	}
	return homes
}

// wantHomes checks that no home is divided, and that the nodes have these numbers of homes.
func (c *cluster) wantHomes(kinds []string, want ...int) {
	c.t.Helper()
	got := make([]int, len(c.nodes))
	for number, node := range c.homes(kinds...) {
		if node < 0 {
			c.t.Fatalf("the shards with the number %d are on several nodes", number)
		}
		got[node]++
	}
	if !slices.Equal(got, want) {
		c.t.Fatalf("the nodes have %v homes, want %v", got, want)
	}
}

// revision returns a number that changes with each move.
func (c *cluster) revision() (sum int64) {
	for _, kind := range c.homeKinds {
		for _, rec := range c.nodes[len(c.nodes)-1].table.Claimed(kind) {
			sum += rec.Modified
		}
	}
	return sum
}

// TestHomesMoveAtOnce checks that neither a transaction nor the limit of moving shards divides a home. Neither is a multiple of 7.
func TestHomesMoveAtOnce(t *testing.T) {
	runHomes(t, 1, 7, func(t *testing.T, c *cluster) {
		c.claimHomes(c.nodes[0], 100, c.homeKinds...)
		stall := make(chan struct{})
		c.nodes[0].host.stall = stall
		c.add(nil)
		pass(time.Second)
		c.wantHomes(c.homeKinds, 65, 35)
		for number := range uint32(100) {
			revisions := make(map[int64]bool)
			for _, kind := range c.homeKinds {
				if rec, _ := c.nodes[0].table.Lookup(kind, number); rec.Phase == placement.Draining {
					revisions[rec.Modified] = true
				}
			}
			if len(revisions) > 1 {
				t.Errorf("the moves of number %d began in %d transactions", number, len(revisions))
			}
		}
		close(stall)
		pass(time.Second)
		c.wantHomes(c.homeKinds, 50, 50)
	})
}

// TestHomeWithVeryManyKinds checks that a home moves whose shards do not fit into one transaction.
func TestHomeWithVeryManyKinds(t *testing.T) {
	runHomes(t, 1, metadata.MaxTxn+5, func(t *testing.T, c *cluster) {
		c.claimHomes(c.nodes[0], 2, c.homeKinds...)
		c.add(nil)
		pass(time.Second)
		c.wantHomes(c.homeKinds, 1, 1)
	})
}

// TestDividedHomeIsRepaired checks that the shard that a race has put on another node follows the others.
func TestDividedHomeIsRepaired(t *testing.T) {
	runHomes(t, 2, 3, func(t *testing.T, c *cluster) {
		c.claim(c.nodes[0], c.homeKinds[0], 0)
		c.claimHomes(c.nodes[1], 1, c.homeKinds[1:]...)
		pass(time.Second)
		c.wantHomes(c.homeKinds, 0, 1)
	})
}

// TestClaimsFollowTheHome checks that all nodes propose the holder of a home's other shards, and otherwise the same order for all kinds.
// Only the hosts know the number of databases.
func TestClaimsFollowTheHome(t *testing.T) {
	runHomes(t, 0, 2, func(t *testing.T, c *cluster) {
		const databases = 4
		for range 4 {
			c.add(func(m *member.Member) { m.Databases = databases })
		}
		client := c.add(func(m *member.Member) { m.ClientOnly = true })
		for number := range uint32(homeShards) {
			order := client.manager.ClaimOrder(c.homeKinds[0], number)
			if other := c.nodes[number%4].manager.ClaimOrder(c.homeKinds[1], number); !slices.Equal(order, other) {
				t.Fatalf("number %d: the client has the order %v, and a host has %v for another kind", number, order, other)
			}
			if first := client.manager.ClaimOrder(c.homeKinds[0], number%databases); order[0] == first[0] && !slices.Equal(order, first) {
				t.Fatalf("number %d has the order %v, and its database has %v", number, order, first)
			}
		}
		for number, n := range c.nodes[:4] {
			c.claim(n, c.homeKinds[0], number*databases)
			synctest.Wait()
			if first, _ := client.manager.Preferred(c.homeKinds[1], uint32(number*databases)); first != n.session.ID() {
				t.Errorf("number %d: the first claimant does not hold the other shard", number*databases)
			}
		}
	})
}

// TestOtherHosts checks that a kind that only a new node hosts does not pull the homes there, and joins them after a rolling update.
func TestOtherHosts(t *testing.T) {
	runHomes(t, 0, 3, func(t *testing.T, c *cluster) {
		added := c.homeKinds[0]
		old := c.homeKinds[1:]
		for range 2 {
			c.add(func(m *member.Member) { delete(m.Kinds, added) })
		}
		c.claimHomes(c.nodes[0], 12, old...)
		c.claimHomes(c.add(nil), 12, added)
		pass(time.Second)
		c.wantHomes(old, 4, 4, 4)
		before := c.revision()
		pass(10 * time.Second)
		if c.revision() != before {
			t.Error("shards move without end")
		}
		c.add(nil)
		c.drain(c.nodes[0])
		c.drain(c.nodes[1])
		pass(time.Second)
		c.wantHomes(c.homeKinds, 0, 0, 6, 6)
	})
}

// calls contains the calls that the nodes report for the first kind with homes.
type calls struct {
	mu sync.Mutex
	// perNumber contains the calls in each interval.
	perNumber map[uint32]uint64
	// answer changes the answer of a session, unless it is nil.
	answer func(session string, r *adminv1.TakeTrafficReply) *adminv1.TakeTrafficReply
}

func (c *calls) change(f func()) {
	c.mu.Lock()
	defer c.mu.Unlock()
	f()
}

// reporter returns a Config.Traffic. Each member reports the shards that it owns in the table.
func (c *calls) reporter(table *placement.Table) func(context.Context, *member.Member) *adminv1.TakeTrafficReply {
	return func(_ context.Context, m *member.Member) *adminv1.TakeTrafficReply {
		c.mu.Lock()
		defer c.mu.Unlock()
		kind := &adminv1.KindTraffic{Kind: "shop.v1.Kind000"}
		for number, rec := range table.Claimed(kind.GetKind()) {
			if rec.Owner == m.Session {
				kind.Shards, kind.Calls = append(kind.Shards, number), append(kind.Calls, c.perNumber[number])
			}
		}
		reply := &adminv1.TakeTrafficReply{Kinds: []*adminv1.KindTraffic{kind}}
		if c.answer != nil {
			return c.answer(m.Session, reply)
		}
		return reply
	}
}

// withLargeHome claims 12 homes. One of the last node has as many calls as all others.
func (c *cluster) withLargeHome() {
	c.claimHomes(c.nodes[0], 12, c.homeKinds...)
	pass(time.Second)
	perNumber := make(map[uint32]uint64)
	large := uint32(0)
	for number, node := range c.homes(c.homeKinds...) {
		perNumber[number] = 100
		if node == len(c.nodes)-1 {
			large = number
		}
	}
	perNumber[large] = 1100
	c.calls.change(func() { c.calls.perNumber = perNumber })
}

// TestMovesByTrafficStay checks that neither the plan by counts nor the next leader undoes moves by traffic, also when the calls end.
func TestMovesByTrafficStay(t *testing.T) {
	runHomes(t, 2, 2, func(t *testing.T, c *cluster) {
		c.withLargeHome()
		pass(2 * time.Minute)
		c.wantHomes(c.homeKinds, 6, 6)
		pass(2 * time.Minute)
		c.wantHomes(c.homeKinds, 11, 1)
		before := c.revision()
		if err := c.leader().leader.Close(t.Context()); err != nil {
			t.Fatal(err)
		}
		pass(5 * time.Minute)
		c.calls.change(func() { c.calls.perNumber = nil })
		pass(5 * time.Minute)
		if c.revision() != before || c.leader() != c.nodes[1] {
			t.Fatal("the homes have moved again, or there is no new leader")
		}
		c.drain(c.nodes[0])
		pass(time.Second)
		if err := c.nodes[0].session.Update(t.Context(), func(m *member.Member) { m.Draining = false }); err != nil {
			t.Fatal(err)
		}
		pass(time.Second)
		c.wantHomes(c.homeKinds, 6, 6) // a node that comes back gets its share
	})
}

// TestNodesThatOnlyLookIdle checks that a node with few calls gets no homes if it is full, or if its reports are missing or cover an
// unknown time.
func TestNodesThatOnlyLookIdle(t *testing.T) {
	type reply = adminv1.TakeTrafficReply
	questions := 0
	for name, change := range map[string]func(*reply) *reply{
		"full":   func(r *reply) *reply { r.IsFull = true; return r },
		"silent": func(*reply) *reply { return nil },
		"each second answer is lost": func(r *reply) *reply {
			questions++
			if questions%2 == 0 {
				return nil
			}
			return r
		},
	} {
		runHomes(t, 2, 1, func(t *testing.T, c *cluster) {
			c.withLargeHome()
			c.calls.change(func() {
				c.calls.answer = func(session string, r *reply) *reply {
					if session == c.nodes[0].session.ID() {
						return change(r)
					}
					return r
				}
			})
			before := c.homes(c.homeKinds...)
			pass(7 * time.Minute)
			if !maps.Equal(before, c.homes(c.homeKinds...)) {
				t.Errorf("%s: homes have moved", name)
			}
		})
	}
}
