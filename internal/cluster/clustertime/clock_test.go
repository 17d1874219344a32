package clustertime_test

import (
	"log/slog"
	"math"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/cluster/clustertime"
	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/memmeta"
)

// machine is a clock whose wall clock can be changed, of a machine that can be suspended.
type machine struct {
	id          string
	start       time.Time
	step, slept atomic.Int64
}

func (m *machine) At(now time.Time) member.Reading {
	return member.Reading{Mono: now.Sub(m.start) - time.Duration(m.slept.Load()), Wall: time.Duration(now.UnixNano() + m.step.Load())}
}

func (m *machine) Boot() time.Duration { return time.Since(m.start) }
func (m *machine) BootID() string      { return m.id }

// node is a member with a clock.
type node struct {
	*clustertime.Clock
	*machine
	session *member.Session
	view    *member.View
	jumps   atomic.Int64
}

// cluster is a metadata store for the members of a test.
type cluster struct {
	t     *testing.T
	store metadata.Store
	space metadata.Space
}

func inBubble(t *testing.T, f func(t *testing.T, c *cluster)) {
	t.Helper()
	t.Parallel()
	bubble.Test(t, func(t *testing.T) {
		space, err := metadata.NewSpace("test")
		if err != nil {
			t.Fatal(err)
		}
		store := memmeta.New()
		defer store.Close()
		f(t, &cluster{t, store, space})
	})
}

// join starts a node on a new machine. The wall clock of the machine is wrong by step.
func (c *cluster) join(step time.Duration) *node {
	c.t.Helper()
	m := &machine{start: time.Now()}
	m.step.Store(int64(step))
	return c.joinOn(m)
}

// joinOn starts a node on the given machine.
func (c *cluster) joinOn(m *machine) *node {
	c.t.Helper()
	n := &node{machine: m}
	log := slog.New(slog.DiscardHandler)
	var err error
	if n.view, err = member.NewView(c.t.Context(), c.store, c.space, log); err != nil {
		c.t.Fatal(err)
	}
	if n.session, err = member.Join(c.t.Context(), member.Config{Store: c.store, Space: c.space, Clock: n.machine}); err != nil {
		c.t.Fatal(err)
	}
	if _, err := n.view.Sync(c.t.Context(), n.session.Created()); err != nil {
		c.t.Fatal(err)
	}
	n.Clock, err = clustertime.Start(c.t.Context(), clustertime.Config{
		Store: c.store, Space: c.space, View: n.view, Session: n.session, Machine: n.machine, Jumped: func() { n.jumps.Add(1) }, Logger: log,
	})
	if err != nil {
		c.t.Fatal(err)
	}
	c.t.Cleanup(n.crash)
	return n
}

// crash stops a node without ending its lease.
func (n *node) crash() {
	n.Close()
	n.session.Abandon()
	n.view.Close()
}

// expect checks that the time of the nodes is correct to within 100 ms.
func expect(t *testing.T, when string, right time.Time, nodes ...*node) {
	t.Helper()
	for i, n := range nodes {
		if wrong := time.Unix(0, n.Now()).Sub(right); wrong.Abs() > 100*time.Millisecond {
			t.Errorf("%s: the time of node %d is wrong by %v", when, i, wrong)
		}
	}
}

func wait(d time.Duration) { <-time.After(d) }

const day = 24 * time.Hour

func TestStepsDoNotCount(t *testing.T) {
	inBubble(t, func(t *testing.T, c *cluster) {
		nodes := []*node{c.join(0), c.join(0), c.join(0)}
		wait(time.Second)
		for _, step := range []time.Duration{2 * day, -5 * day, time.Hour} {
			for _, n := range nodes {
				n.step.Add(int64(step))
				expect(t, "after a step", time.Now(), nodes...)
				wait(time.Minute)
				expect(t, "a minute later", time.Now(), nodes...)
			}
		}
		for i, n := range nodes {
			if jumps := n.jumps.Load(); jumps > 1 {
				t.Errorf("Jumped was called at node %d %d times", i, jumps)
			}
		}
	})
}

// TestMembersWithWrongClocks checks that a node that joins uses the time of the others. After an outage, a node must
// not use the wall clock of a single node that was wrong.
func TestMembersWithWrongClocks(t *testing.T) {
	for _, wrong := range []time.Duration{2 * day, -2 * day} {
		for first := range 3 {
			t.Run("", func(t *testing.T) {
				inBubble(t, func(t *testing.T, c *cluster) {
					nodes := []*node{c.join(0)}
					for i := range 3 {
						step := time.Duration(0)
						if i == first {
							step = wrong
						}
						nodes = append(nodes, c.join(step))
						wait(time.Second)
						expect(t, "after a join", time.Now(), nodes...)
					}
					nodes[0].crash() // now another node writes the record
					wait(time.Minute)
					expect(t, "a minute later", time.Now(), nodes[1:]...)
					for _, n := range nodes[1:] {
						n.crash()
					}
					wait(day)
					expect(t, "after a day without a node", time.Now(), c.join(0))
				})
			})
		}
	}
}

// TestOutage checks that Now includes the time while the cluster and its machines were off. Since must not include it.
func TestOutage(t *testing.T) {
	inBubble(t, func(t *testing.T, c *cluster) {
		n := c.join(0)
		stored := n.Elapsed()
		wait(time.Hour)
		n.crash()
		wait(2 * day)
		n = c.join(0)
		other := c.join(0)
		wait(time.Hour)
		expect(t, "after an outage", time.Now(), n, other)
		for _, n := range []*node{n, other} {
			if ran := n.Since(stored); ran > 2*time.Hour || ran < 2*time.Hour-2*clustertime.Interval {
				t.Errorf("the cluster ran for %v, want two hours", ran)
			}
		}
	})
}

// TestOutageOfProcesses checks that a machine that stays on knows how long no node was running, even if its wall clock
// is wrong.
func TestOutageOfProcesses(t *testing.T) {
	for _, step := range []time.Duration{0, 2 * day, -2 * day} {
		t.Run(step.String(), func(t *testing.T) {
			inBubble(t, func(t *testing.T, c *cluster) {
				m := &machine{id: "m", start: time.Now()}
				n := c.joinOn(m)
				stored := n.Elapsed()
				wait(time.Hour)
				n.crash()
				m.step.Add(int64(step))
				wait(day)
				n = c.joinOn(m)
				expect(t, "after an outage", time.Now(), n)
				if ran := n.Since(stored); ran != day+time.Hour {
					t.Errorf("%v have passed according to the node", ran)
				}
			})
		})
	}
}

// TestOutageWithOthers checks the case in which a node that does not know the duration of an outage has already stored
// a value of Elapsed. When another node adds that duration, the stored value must not become old at once.
func TestOutageWithOthers(t *testing.T) {
	inBubble(t, func(t *testing.T, c *cluster) {
		m := &machine{id: "m", start: time.Now()}
		c.joinOn(m).crash()
		wait(member.DefaultTTL - time.Second) // the lease still exists, as if etcd had been off
		other := c.join(0)
		stored := other.Elapsed()
		m.start = m.start.Add(-2 * day)
		n := c.joinOn(m)
		other.view.Close() // so that n decides
		wait(time.Minute)
		for _, n := range []*node{n, other} {
			if ran := n.Since(stored); ran > 2*time.Minute {
				t.Errorf("%v have passed according to the node", ran)
			}
		}
	})
}

// TestQuickRestart starts a node while the lease of its predecessor still exists. So the predecessor may still be
// alive.
func TestQuickRestart(t *testing.T) {
	inBubble(t, func(t *testing.T, c *cluster) {
		c.join(0).crash()
		wait(time.Second)
		n := c.join(0)
		stored := n.Elapsed()
		wait(member.DefaultTTL + time.Second)
		expect(t, "once the lease has ended", time.Now(), n)
		if ran := n.Since(stored); ran > member.DefaultTTL+time.Second {
			t.Errorf("it ran for %v", ran)
		}
	})
}

// TestSleep checks that a node corrects its time after its machine was suspended, and calls Jumped.
func TestSleep(t *testing.T) {
	inBubble(t, func(t *testing.T, c *cluster) {
		n := c.join(0)
		wait(time.Second)
		n.slept.Add(int64(time.Hour))
		wait(2 * time.Second)
		expect(t, "after a suspension", time.Now(), n)
		if n.jumps.Load() != 1 {
			t.Errorf("Jumped was called %d times", n.jumps.Load())
		}
	})
}

// TestLostRecord checks that running nodes write the record again after the metadata store has lost it. After a start
// without the record, no data may be deleted too early.
func TestLostRecord(t *testing.T) {
	inBubble(t, func(t *testing.T, c *cluster) {
		lose := func() {
			t.Helper()
			if _, err := c.store.Commit(t.Context(), metadata.Txn{Then: []metadata.Op{metadata.Delete(c.space.Time())}}); err != nil {
				t.Fatal(err)
			}
		}
		n := c.join(0)
		stored := n.Elapsed()
		n.step.Add(int64(2 * day))
		lose()
		wait(time.Minute)
		other := c.join(0)
		wait(time.Second)
		expect(t, "with a lost record", time.Now(), n, other)
		other.crash()
		n.crash()
		wait(time.Minute)
		lose()
		n = c.join(2 * day)
		wait(time.Minute)
		if ran := n.Since(stored); ran > 2*time.Minute {
			t.Errorf("the cluster ran for %v according to the node", ran)
		}
	})
}

func TestUntilFirstAndLastTime(t *testing.T) {
	inBubble(t, func(t *testing.T, c *cluster) {
		n := c.join(0)
		if first, last := n.Until(math.MinInt64), n.Until(math.MaxInt64); first >= 0 || last <= 0 {
			t.Errorf("the first time is in %v, and the last one in %v", first, last)
		}
	})
}

// TestANewRevisionConfirmsNothing writes the record of a crashed node again, as a store does after a loss.
func TestANewRevisionConfirmsNothing(t *testing.T) {
	inBubble(t, func(t *testing.T, c *cluster) {
		c.join(0).crash()
		wait(time.Second)
		n := c.join(0)
		e, _, err := c.store.Get(t.Context(), c.space.Time())
		if err == nil {
			_, err = c.store.Commit(t.Context(), metadata.Txn{Then: []metadata.Op{metadata.Put(e.Key, e.Value, 0)}})
		}
		if err != nil {
			t.Fatal(err)
		}
		wait(time.Second)
		if n.IsConfirmed() {
			t.Error("the time counts as confirmed")
		}
	})
}

// A node that joins is behind until the next record. That step is a correction, and the time that a test skips is none.
func TestCorrections(t *testing.T) {
	inBubble(t, func(t *testing.T, c *cluster) {
		const lag = 200 * time.Millisecond
		first := c.join(0)
		wait(lag)
		second := c.join(0)
		expectCorrected := func(when string, ofSecond time.Duration) {
			t.Helper()
			for n, want := range map[*node]time.Duration{first: 0, second: ofSecond} {
				if _, got := n.NowAndCorrected(); got != want {
					t.Errorf("%s: the corrections are %v, want %v", when, got, want)
				}
			}
		}
		expectCorrected("after the join", 0)

		wait(2 * time.Second)
		expectCorrected("after the next record", lag)

		if err := first.AdvanceTo(t.Context(), first.Now()+int64(day)); err != nil {
			t.Fatal(err)
		}
		wait(time.Second)
		expect(t, "after a skipped day", time.Now().Add(day), first, second)
		expectCorrected("after a skipped day", lag)
	})
}
