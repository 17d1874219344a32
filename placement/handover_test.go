package placement

import (
	"context"
	"errors"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/state"
)

func TestMove(t *testing.T) {
	run(t, 2, 8, func(t *testing.T, c *cluster) {
		a := c.nodes[0]
		b := c.nodes[1]
		a.mustClaim(shard(1))
		a.took()
		c.move(shard(1), b)
		synctest.Wait()
		c.check(shard(1), b)
		if calls := a.took(); !slices.Equal(calls, []string{"1 drain 1", "1 drop 1"}) {
			t.Errorf("the old host was told %q", calls)
		}
		if calls := b.took(); !slices.Equal(calls, []string{"1 serve 2"}) {
			t.Errorf("the new host was told %q", calls)
		}
		if err := a.load(shard(1), 1); !isFenced(err) {
			t.Errorf("the fence lets the old owner read: %v", err)
		}
	})
}

// TestSlowDrainDelaysNobodyElse checks that a slow drain delays only its own shard, for at most drainTimeout.
func TestSlowDrainDelaysNobodyElse(t *testing.T) {
	run(t, 2, 8, func(t *testing.T, c *cluster) {
		a := c.nodes[0]
		b := c.nodes[1]
		for i := range 8 {
			a.mustClaim(shard(i))
		}
		a.onDrain = func(ctx context.Context, s state.Shard) {
			if s.Number == 1 {
				<-ctx.Done()
			}
		}
		start := time.Now()
		for i := range 8 {
			c.move(shard(i), b)
		}
		synctest.Wait()
		for i := range 8 {
			if i == 1 {
				// During the drain, callers get the record with the target.
				if rec, err := a.claim(shard(1)); err != nil || rec.Phase != Draining || rec.Target != b.session.ID() {
					t.Errorf("Claim while draining = %+v, %v", rec, err)
				}
				continue
			}
			c.check(shard(i), b)
		}
		c.advance(drainTimeout - time.Since(start))
		c.check(shard(1), b)
	})
}

func TestTargetDiesWhileDraining(t *testing.T) {
	run(t, 2, 8, func(t *testing.T, c *cluster) {
		a := c.nodes[0]
		b := c.nodes[1]
		a.mustClaim(shard(1))
		finish := make(chan struct{})
		a.onDrain = func(context.Context, state.Shard) { <-finish }
		c.move(shard(1), b)
		synctest.Wait()
		b.crash()
		removeMember(c, b)
		a.took()
		close(finish)
		synctest.Wait()
		c.check(shard(1), a)
		// The drain may have left a handler that still runs. Its commits must not be valid in the next epoch.
		if calls := a.took(); !slices.Equal(calls, []string{"1 drop 1", "1 serve 2"}) {
			t.Errorf("the host was told %q, want to serve on under the next epoch", calls)
		}
	})
}

// TestReleasedBeforeTheStart moves a shard to a member whose manager has not started yet.
func TestReleasedBeforeTheStart(t *testing.T) {
	run(t, 1, 8, func(t *testing.T, c *cluster) {
		a := c.nodes[0]
		a.mustClaim(shard(1))
		b := &node{c: c, name: "late", store: &faultyMeta{Store: c.meta}, fences: new(faultyState),
			epochs: map[state.Shard]uint64{}, drained: map[state.Shard]bool{}}
		var errs [4]error
		// This is the order in which a node starts.
		b.view, errs[0] = member.NewView(t.Context(), b.store, c.space, nil)
		b.table, errs[1] = NewTable(t.Context(), b.store, c.space, nil)
		b.session, errs[2] = member.Join(t.Context(), member.Config{Store: b.store, Space: c.space, Member: member.Member{
			Name: b.name, Address: b.name, Kinds: map[string][]string{testKind: nil}}})
		synctest.Wait()
		c.move(shard(1), b)
		synctest.Wait() // a has released it
		b.manager, errs[3] = Start(t.Context(), Config{Store: b.store, Space: c.space, State: b.fences.wrap(c.state), Session: b.session,
			View: b.view, Table: b.table, Kinds: []HostedKind{{Identity: testKind, Shards: c.shards}}, Host: b})
		if err := errors.Join(errs[:]...); err != nil {
			t.Fatal(err)
		}
		c.nodes = append(c.nodes, b)
		c.advance(time.Minute)
		c.check(shard(1), b)
	})
}

// removeMember deletes a member key, like the leader does for a dead process.
func removeMember(c *cluster, n *node) {
	c.t.Helper()
	if err := c.meta.Revoke(c.t.Context(), n.session.Lease()); err != nil {
		c.t.Fatal(err)
	}
	synctest.Wait()
}

// TestTargetDiesBeforeItClaims checks that any node can claim a released shard whose target is dead.
func TestTargetDiesBeforeItClaims(t *testing.T) {
	run(t, 3, 8, func(t *testing.T, c *cluster) {
		a := c.nodes[0]
		b := c.nodes[1]
		a.mustClaim(shard(1))
		b.store.hook(func(context.Context, metadata.Txn, commitFunc) (metadata.Result, error) {
			return metadata.Result{}, errNoAnswer
		})
		c.move(shard(1), b)
		synctest.Wait()
		if rec, _ := c.record(shard(1)); rec.Phase != Released || rec.Target != b.session.ID() {
			t.Fatalf("the record is %+v", rec)
		}
		if rec, err := a.claim(shard(1)); err != nil || rec.Phase != Released {
			t.Errorf("Claim of a shard released to another = %+v, %v, want its record", rec, err)
		}
		b.crash()
		removeMember(c, b)
		c.advance(2 * claimDelay)
		rec, _ := c.record(shard(1))
		if rec.Owner == b.session.ID() || rec.Epoch&ownerMask != 2 {
			t.Fatalf("the record is %+v", rec)
		}
		c.check(shard(1), c.bySession(rec.Owner))
	})
}

// TestTargetThatTheOwnerDoesNotKnow checks an owner whose view does not show the target yet. The owner must ask the
// store before it cancels the move.
func TestTargetThatTheOwnerDoesNotKnow(t *testing.T) {
	run(t, 2, 8, func(t *testing.T, c *cluster) {
		a := c.nodes[0]
		b := c.nodes[1]
		a.mustClaim(shard(1))
		a.view.Close() // from now on the view is out of date
		late := c.add()
		c.move(shard(1), late)
		synctest.Wait()
		c.check(shard(1), late)
		_ = b
	})
}

func TestTargetThatDoesNotHost(t *testing.T) {
	run(t, 1, 8, func(t *testing.T, c *cluster) {
		a := c.nodes[0]
		a.mustClaim(shard(1))
		other := c.addWith(func(cfg *member.Config) { cfg.Member.Kinds = nil })
		c.move(shard(1), other)
		synctest.Wait()
		c.check(shard(1), a)
		if rec, _ := c.record(shard(1)); rec.Epoch&ownerMask != 1 {
			t.Errorf("epoch %d: it was handed over to a node that cannot take it", rec.Epoch)
		}
		if rec, err := other.claim(shard(1)); err != nil || rec.Owner != a.session.ID() {
			t.Errorf("Claim by a node that does not host = %+v, %v, want the owner's record", rec, err)
		}
		if _, err := other.claim(shard(2)); !errors.Is(err, ErrNotHosted) {
			t.Errorf("Claim by a node that does not host: %v", err)
		}
	})
}

func TestReleaseThatTimedOut(t *testing.T) {
	for _, applies := range []bool{true, false} {
		run(t, 2, 8, func(t *testing.T, c *cluster) {
			a := c.nodes[0]
			b := c.nodes[1]
			a.mustClaim(shard(1))
			failures := 0
			a.store.hook(func(ctx context.Context, txn metadata.Txn, commit commitFunc) (metadata.Result, error) {
				failures++
				if failures > 1 {
					return commit(ctx, txn)
				}
				if applies {
					commit(ctx, txn)
				}
				return metadata.Result{}, errNoAnswer
			})
			a.took()
			c.move(shard(1), b)
			c.advance(time.Second)
			c.check(shard(1), b)
			if calls := a.took(); !slices.Equal(calls, []string{"1 drain 1", "1 drop 1"}) {
				t.Errorf("the old host was told %q", calls)
			}
		})
	}
}

// TestShardLostWhileDraining checks that a drain ends early when the shard is lost.
func TestShardLostWhileDraining(t *testing.T) {
	run(t, 2, 8, func(t *testing.T, c *cluster) {
		a := c.nodes[0]
		b := c.nodes[1]
		a.mustClaim(shard(1))
		a.onDrain = func(ctx context.Context, _ state.Shard) { <-ctx.Done() }
		c.move(shard(1), b)
		synctest.Wait()
		a.took()
		rec, _ := c.record(shard(1))
		b.table.Close() // or it could serve the shard before a drops it, because this claim has not waited for a
		c.put(shard(1), rec.Claimed(b.session.ID(), 0))
		if calls := a.took(); !slices.Equal(calls, []string{"1 drop 1"}) {
			t.Errorf("the host was told %q, want to drop at once", calls)
		}
	})
}

// TestUnservedShardIsHandedOn checks that a node releases a shard whose record names it, even if it does not serve the
// shard.
func TestUnservedShardIsHandedOn(t *testing.T) {
	run(t, 2, 8, func(t *testing.T, c *cluster) {
		a := c.nodes[0]
		b := c.nodes[1]
		claimed := Record{}.Claimed(a.session.ID(), 0)
		c.put(shard(1), claimed.Moving(b.session.ID()))
		synctest.Wait()
		c.check(shard(1), b)
		if calls := a.took(); len(calls) > 0 {
			t.Errorf("the old host was told %q", calls)
		}
		if err := a.session.Update(t.Context(), func(m *member.Member) { m.Draining = true }); err != nil {
			t.Fatal(err)
		}
		synctest.Wait()
		c.put(shard(2), claimed)
		synctest.Wait()
		if rec, _ := c.record(shard(2)); rec.Owner == a.session.ID() && rec.Phase != Released {
			t.Errorf("a draining node keeps what a late claim gave it: %+v", rec)
		}
	})
}

// TestReleaseWithAnOldTable changes the target of a move while the owner's table is behind. The owner must find the new
// target in the store.
func TestReleaseWithAnOldTable(t *testing.T) {
	run(t, 3, 8, func(t *testing.T, c *cluster) {
		a := c.nodes[0]
		b := c.nodes[1]
		d := c.nodes[2]
		a.mustClaim(shard(1))
		finish := make(chan struct{})
		a.onDrain = func(context.Context, state.Shard) { <-finish }
		c.move(shard(1), b)
		synctest.Wait()
		a.table.Close()
		rec, _ := c.record(shard(1))
		c.put(shard(1), rec.Moving(d.session.ID()))
		close(finish)
		synctest.Wait()
		c.check(shard(1), d)
	})
}

// TestDrainDuringAClaim checks that Drain waits for running claims and then releases their shards.
func TestDrainDuringAClaim(t *testing.T) {
	run(t, 1, 8, func(t *testing.T, c *cluster) {
		a := c.nodes[0]
		a.store.hook(func(ctx context.Context, txn metadata.Txn, commit commitFunc) (metadata.Result, error) {
			<-time.After(time.Second)
			return commit(ctx, txn)
		})
		go func() { _, _ = a.claim(shard(1)) }()
		synctest.Wait()
		if err := a.manager.Drain(t.Context()); err != nil {
			t.Fatal(err)
		}
		if rec, found := c.record(shard(1)); !found || rec.Phase != Released || a.serves(shard(1)) != 0 {
			t.Errorf("the record is %+v, served: %d", rec, a.serves(shard(1)))
		}
	})
}

// TestDrainOfAllNodes drains all nodes at once. Each node must release its own shards.
func TestDrainOfAllNodes(t *testing.T) {
	run(t, 2, 40, func(t *testing.T, c *cluster) {
		c.claimAll()
		var work sync.WaitGroup
		for _, n := range c.nodes {
			work.Go(func() {
				if err := n.session.Update(t.Context(), func(m *member.Member) { m.Draining = true }); err != nil {
					t.Error(err)
				}
				ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
				defer cancel()
				if err := n.manager.Drain(ctx); err != nil {
					t.Errorf("%s: %v", n.name, err)
				}
			})
		}
		work.Wait()
		for i := range c.shards {
			if rec, _ := c.record(shard(i)); rec.Phase != Released {
				t.Fatalf("shard %d: %+v", i, rec)
			}
		}
	})
}

// TestDrainWhenTheOthersDie ends the only node that could take the shards of a draining node.
func TestDrainWhenTheOthersDie(t *testing.T) {
	run(t, 2, 8, func(t *testing.T, c *cluster) {
		a := c.nodes[0]
		b := c.nodes[1]
		a.mustClaim(shard(1))
		time.AfterFunc(time.Second, b.session.Abandon)
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		if err := a.manager.Drain(ctx); err != nil {
			t.Fatal(err)
		}
		if rec, _ := c.record(shard(1)); rec.Phase != Released || rec.Target != "" {
			t.Errorf("the record is %+v", rec)
		}
	})
}

func TestDrainOfTheLastNode(t *testing.T) {
	run(t, 1, 200, func(t *testing.T, c *cluster) {
		a := c.nodes[0]
		c.claimAll()
		a.store.hook(slowly)
		commits := a.store.commits
		if err := a.manager.Drain(t.Context()); err != nil {
			t.Fatal(err)
		}
		if n := len(a.manager.Owned()); n != 0 {
			t.Errorf("%d shards are left", n)
		}
		for i := range c.shards {
			if rec, _ := c.record(shard(i)); rec.Phase != Released || rec.Target != "" || a.load(shard(i), rec.Epoch) != nil {
				t.Fatalf("shard %d: %+v", i, rec)
			}
		}
		if n := a.store.commits - commits; n > 20 {
			t.Errorf("%d transactions to release 200 shards", n)
		}
		if _, err := a.claim(shard(1)); !errors.Is(err, ErrDraining) {
			t.Errorf("Claim while draining: %v", err)
		}
		// The next node claims the released shards.
		b := c.add()
		c.advance(time.Second)
		if n := len(b.manager.Owned()); n != 200 {
			t.Errorf("the next node has %d shards", n)
		}
	})
}

// TestDrainWaitsForTheLeader checks that Drain waits for the leader to move the shards if there are other nodes. If the
// context ends first, the node continues to serve its shards.
func TestDrainWaitsForTheLeader(t *testing.T) {
	run(t, 2, 8, func(t *testing.T, c *cluster) {
		a := c.nodes[0]
		b := c.nodes[1]
		for i := range 4 {
			a.mustClaim(shard(i))
		}
		drain := func(d time.Duration) error {
			if err := a.session.Update(t.Context(), func(m *member.Member) { m.Draining = true }); err != nil {
				t.Fatal(err)
			}
			ctx, cancel := context.WithTimeout(t.Context(), d)
			defer cancel()
			return a.manager.Drain(ctx)
		}
		if err := drain(time.Second); !errors.Is(err, context.DeadlineExceeded) {
			t.Fatalf("Drain without a leader: %v", err)
		}
		if n := len(a.manager.Owned()); n != 4 {
			t.Fatalf("%d shards are left after a Drain that failed", n)
		}
		time.AfterFunc(time.Second, func() {
			for i := range 4 {
				c.move(shard(i), b)
			}
		})
		if err := drain(time.Minute); err != nil {
			t.Fatal(err)
		}
		synctest.Wait()
		for i := range 4 {
			c.check(shard(i), b)
		}
	})
}

// TestDrainingTargetDeclines checks that a draining node does not take a shard that was released to it.
func TestDrainingTargetDeclines(t *testing.T) {
	run(t, 3, 8, func(t *testing.T, c *cluster) {
		a := c.nodes[0]
		b := c.nodes[1]
		a.mustClaim(shard(1))
		if err := b.session.Update(t.Context(), func(m *member.Member) { m.Draining = true }); err != nil {
			t.Fatal(err)
		}
		if err := b.manager.Drain(t.Context()); err != nil {
			t.Fatal(err)
		}
		c.move(shard(1), b)
		c.advance(2 * claimDelay)
		rec, _ := c.record(shard(1))
		if rec.Owner == b.session.ID() || rec.Phase != Open {
			t.Fatalf("the record is %+v", rec)
		}
		c.check(shard(1), c.bySession(rec.Owner))
	})
}

// TestDrainCalledOff checks that a node serves a drained shard again if Drain is cancelled.
func TestDrainCalledOff(t *testing.T) {
	run(t, 1, 8, func(t *testing.T, c *cluster) {
		a := c.nodes[0]
		a.mustClaim(shard(1))
		a.onDrain = func(ctx context.Context, _ state.Shard) { <-ctx.Done() }
		a.took()
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		if err := a.manager.Drain(ctx); !errors.Is(err, context.DeadlineExceeded) {
			t.Fatalf("Drain: %v", err)
		}
		c.advance(drainTimeout)
		if calls := a.took(); !slices.Equal(calls, []string{"1 drain 1", "1 drop 1", "1 serve 2"}) {
			t.Errorf("the host was told %q", calls)
		}
		c.check(shard(1), a)
	})
}
