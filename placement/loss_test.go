package placement

import (
	"context"
	"errors"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/state"
)

// TestOrphansWaitForAJoiningNode: when a node starts, the only owner is dead, and the node itself is still joining. It
// claims the orphans as soon as it has joined.
func TestOrphansWaitForAJoiningNode(t *testing.T) {
	run(t, 1, 20, func(t *testing.T, c *cluster) {
		c.claimAll()
		old := c.nodes[0]
		old.crash()
		c.advance(old.session.TTL() + time.Second)
		joining := c.addWith(func(cfg *member.Config) { cfg.Member.Joining = true })
		c.advance(time.Minute)
		if n := len(joining.manager.Owned()); n != 0 {
			t.Fatalf("a joining node has claimed %d shards", n)
		}
		if err := joining.session.Update(t.Context(), func(m *member.Member) { m.Joining = false }); err != nil {
			t.Fatal(err)
		}
		c.advance(time.Second)
		if n := len(joining.manager.Owned()); n != 20 {
			t.Errorf("the node has claimed %d of 20 orphans after it has joined", n)
		}
	})
}

func TestCrashOrphansAreTakenOver(t *testing.T) {
	run(t, 3, 300, func(t *testing.T, c *cluster) {
		for _, n := range c.nodes {
			n.store.hook(func(ctx context.Context, txn metadata.Txn, commit commitFunc) (metadata.Result, error) {
				res, err := slowly(ctx, txn, commit)
				if err != nil && !n.dead() {
					t.Errorf("a transaction of %d conditions: %v", len(txn.If), err)
				}
				return res, err
			})
		}
		c.claimAll()
		before := c.loads()
		crashed := c.nodes[1]
		var lost []state.Shard
		epochs := make(map[state.Shard]uint64)
		for s, e := range crashed.manager.Owned() {
			lost = append(lost, s)
			epochs[s] = e
		}
		if len(lost) == 0 {
			t.Fatal("the node had nothing")
		}
		crashed.crash()
		c.advance(crashed.session.TTL() + 50*time.Millisecond) // the first node in the claim order does not wait
		loads := c.loads()
		if sum(loads) != 300 {
			t.Errorf("loads after the crash: %v, before: %v", loads, before)
		}
		for _, l := range loads {
			if l < 135 || l > 165 {
				t.Errorf("loads are out of bounds: %v", loads)
			}
		}
		for _, s := range lost {
			rec, _ := c.record(s)
			if rec.Epoch&ownerMask != epochs[s]&ownerMask+1 {
				t.Errorf("%s: epoch %d after %d", s, rec.Epoch, epochs[s])
			}
			c.check(s, c.bySession(rec.Owner))
			if err := crashed.load(s, epochs[s]); !isFenced(err) {
				t.Errorf("%s: the fence lets the dead owner read: %v", s, err)
			}
		}
	})
}

func isFenced(err error) bool {
	var fenced *state.FencedError
	return errors.As(err, &fenced)
}

// TestFullRestart checks that orphans are claimed after a full restart without a call. Shards that were never used must
// stay unclaimed.
func TestFullRestart(t *testing.T) {
	run(t, 2, 64, func(t *testing.T, c *cluster) {
		for i := range 40 {
			if _, err := c.nodes[i%2].claim(shard(i)); err != nil {
				t.Fatal(err)
			}
		}
		for _, n := range c.nodes {
			n.crash()
		}
		c.advance(time.Minute)
		c.add()
		c.add()
		c.advance(5 * time.Second)
		if loads := c.loads(); sum(loads) != 40 {
			t.Errorf("loads after the restart: %v, want 40 in all", loads)
		}
		for i := range 40 {
			rec, _ := c.record(shard(i))
			c.check(shard(i), c.bySession(rec.Owner))
		}
	})
}

// TestClaimOrder checks that the next node in the claim order claims a shard if the first one cannot reach the stores.
func TestClaimOrder(t *testing.T) {
	run(t, 4, 60, func(t *testing.T, c *cluster) {
		c.claimAll()
		crashed := c.nodes[0]
		blocked := c.nodes[1]
		blocked.store.hook(func(context.Context, metadata.Txn, commitFunc) (metadata.Result, error) {
			return metadata.Result{}, errNoAnswer
		})
		lost := crashed.manager.Owned()
		crashed.crash()
		c.advance(crashed.session.TTL() + 50*time.Millisecond)
		waiting := 0
		for s := range lost {
			if rec, _ := c.record(s); rec.Owner == crashed.session.ID() {
				waiting++
			}
		}
		if waiting == 0 || waiting == len(lost) {
			t.Fatalf("%d of %d orphans wait for the blocked node", waiting, len(lost))
		}
		c.advance(claimDelay)
		for s := range lost {
			rec, _ := c.record(s)
			if n := c.bySession(rec.Owner); n == crashed || n == blocked {
				t.Errorf("%s is still %s's", s, n.name)
			} else {
				c.check(s, n)
			}
		}
		blocked.store.hook(nil)
	})
}

// TestOwnerThatTheViewDoesNotShow checks that a missing owner in the view does not count as dead, because the store
// knows better.
func TestOwnerThatTheViewDoesNotShow(t *testing.T) {
	run(t, 1, 8, func(t *testing.T, c *cluster) {
		a := c.nodes[0]
		a.view.Close()
		late := c.add()
		want := late.mustClaim(shard(1))
		synctest.Wait()
		for range 3 {
			if rec, err := a.claim(shard(1)); err != nil || rec != want {
				t.Errorf("Claim = %+v, %v, want the owner's record", rec, err)
			}
		}
		c.advance(10 * time.Second)
		c.check(shard(1), late)
		if n := a.store.commits; n > 20 {
			t.Errorf("%d attempts to claim what has an owner", n)
		}
	})
}

// TestLostRecordDropsTheShard checks that a node drops a shard whose record was deleted.
func TestLostRecordDropsTheShard(t *testing.T) {
	run(t, 2, 8, func(t *testing.T, c *cluster) {
		a := c.nodes[0]
		b := c.nodes[1]
		a.mustClaim(shard(1))
		if _, err := c.meta.Commit(t.Context(), metadata.Txn{Then: []metadata.Op{metadata.Delete(c.space.Shard(testKind, 1))}}); err != nil {
			t.Fatal(err)
		}
		synctest.Wait()
		if a.serves(shard(1)) != 0 {
			t.Error("a shard without a record is served")
		}
		if rec := b.mustClaim(shard(1)); rec.Epoch&ownerMask != 2 {
			t.Errorf("the new epoch is %d, want the second owner", rec.Epoch)
		}
	})
}

func TestFencedShardIsDroppedAndClaimedAgain(t *testing.T) {
	run(t, 1, 8, func(t *testing.T, c *cluster) {
		a := c.nodes[0]
		mine := a.mustClaim(shard(1)).Epoch
		stranger := state.Seal{Shard: shard(1), Fence: state.Fence{Epoch: mine + 4, Session: "a stranger"}}
		if err := c.state.Seal(t.Context(), []state.Seal{stranger})[0]; err != nil {
			t.Fatal(err)
		}
		a.took()
		a.manager.Fenced(shard(1), 7) // another epoch, so it is ignored
		if calls := a.took(); len(calls) > 0 {
			t.Errorf("the host was told %q", calls)
		}
		a.manager.Fenced(shard(1), mine)
		if calls := a.took(); !slices.Equal(calls, []string{"1 drop 1", "1 serve 6"}) {
			t.Errorf("the host was told %q", calls)
		}
		c.check(shard(1), a)
	})
}

func TestLostSessionDropsEverything(t *testing.T) {
	run(t, 2, 40, func(t *testing.T, c *cluster) {
		c.claimAll()
		a := c.nodes[0]
		b := c.nodes[1]
		if len(a.manager.Owned()) == 0 {
			t.Fatal("nothing to drop")
		}
		slow := shard(-1)
		for s := range a.manager.Owned() {
			slow = s
			break
		}
		a.onDrain = func(ctx context.Context, _ state.Shard) { <-ctx.Done() }
		c.move(slow, b)
		synctest.Wait()

		// A live node that is removed serves until it notices that. So the claims of the other node wait until then.
		noticed := make(chan struct{})
		b.store.hook(func(ctx context.Context, txn metadata.Txn, commit commitFunc) (metadata.Result, error) {
			<-noticed
			return commit(ctx, txn)
		})
		removeMember(c, a)
		close(noticed)
		synctest.Wait()
		if n := len(a.manager.Owned()); n > 0 {
			t.Errorf("%d shards are served after the session was lost", n)
		}
		if _, err := a.claim(shard(1)); !errors.Is(err, member.ErrLost) {
			t.Errorf("Claim without a session: %v", err)
		}
		c.advance(2 * claimDelay)
		if n := len(b.manager.Owned()); n != 40 {
			t.Errorf("the other node has %d shards", n)
		}
	})
}

// TestSuspendedNodeClaimsNothing checks that a node claims no shard until its lease is confirmed, not even a shard
// whose record names it.
func TestSuspendedNodeClaimsNothing(t *testing.T) {
	run(t, 1, 8, func(t *testing.T, c *cluster) {
		a := c.nodes[0]
		a.mustClaim(shard(1))
		a.store.setFailRenewals(true)
		c.advance(a.session.TTL() * 9 / 10)
		if _, err := a.claim(shard(2)); !errors.Is(err, member.ErrSuspended) {
			t.Errorf("Claim while suspended: %v", err)
		}
		c.put(shard(3), Record{}.Claimed(a.session.ID(), 0))
		synctest.Wait()
		if rec, _ := c.record(shard(3)); rec.Epoch != 1 {
			t.Errorf("a suspended node has claimed: %+v", rec)
		}
		if _, err := a.claim(shard(3)); !errors.Is(err, member.ErrSuspended) {
			t.Errorf("Claim of a shard that names a suspended node: %v", err)
		}
		if a.serves(shard(1)) == 0 {
			t.Error("a suspended node dropped what it has")
		}
		a.store.setFailRenewals(false)
		c.advance(a.session.TTL() / 4)
		c.check(shard(3), a)
		c.check(shard(1), a)
	})
}

// TestRecordWithAnotherEpochDropsTheShard checks that a node drops a shard whose record names its session with another
// epoch.
func TestRecordWithAnotherEpochDropsTheShard(t *testing.T) {
	run(t, 1, 8, func(t *testing.T, c *cluster) {
		a := c.nodes[0]
		a.mustClaim(shard(1))
		a.took()
		c.put(shard(1), Record{Owner: a.session.ID(), Epoch: 5, Phase: Open})
		if calls := a.took(); !slices.Equal(calls, []string{"1 drop 1", "1 serve 6"}) {
			t.Errorf("the host was told %q", calls)
		}
		c.check(shard(1), a)
	})
}

// TestRecordWithAnotherOwnerDropsTheShard checks a record that names another session with the same epoch, which can
// happen after a restore.
func TestRecordWithAnotherOwnerDropsTheShard(t *testing.T) {
	run(t, 2, 8, func(t *testing.T, c *cluster) {
		a := c.nodes[0]
		b := c.nodes[1]
		a.mustClaim(shard(1))
		c.restored = true // two nodes may now serve the shard for a moment, because the old owner does not know yet
		b.store.hook(func(context.Context, metadata.Txn, commitFunc) (metadata.Result, error) {
			return metadata.Result{}, errNoAnswer
		})
		c.put(shard(1), Record{Owner: b.session.ID(), Epoch: 1, Phase: Open})
		synctest.Wait()
		if a.serves(shard(1)) != 0 {
			t.Error("a shard of another node is still served")
		}
		b.store.hook(nil)
		c.advance(10 * time.Second)
		c.check(shard(1), b)
	})
}

// TestCloseIsPrompt checks that Close does not wait for a failing store.
func TestCloseIsPrompt(t *testing.T) {
	run(t, 1, 8, func(t *testing.T, c *cluster) {
		a := c.nodes[0]
		a.store.hook(func(context.Context, metadata.Txn, commitFunc) (metadata.Result, error) {
			return metadata.Result{}, errNoAnswer
		})
		answer := make(chan error, 1)
		go func() {
			_, err := a.claim(shard(1))
			answer <- err
		}()
		c.advance(20 * time.Second) // the pauses between retries are long now
		start := time.Now()
		a.manager.Close()
		if took := time.Since(start); took > 0 {
			t.Errorf("Close took %v", took)
		}
		if err := <-answer; !errors.Is(err, ErrClosed) {
			t.Errorf("Claim: %v", err)
		}
		if _, err := a.claim(shard(1)); !errors.Is(err, ErrClosed) {
			t.Errorf("Claim after Close: %v", err)
		}
	})
}

func TestPreferred(t *testing.T) {
	run(t, 3, 64, func(t *testing.T, c *cluster) {
		for i := range c.shards {
			first, ok := c.nodes[0].manager.Preferred(testKind, uint32(i))
			order := c.nodes[0].manager.ClaimOrder(testKind, uint32(i))
			if !ok || len(order) != 3 || order[0] != first {
				t.Errorf("shard %d: preferred %s, claim order %v", i, first, order)
			}
			for _, n := range c.nodes {
				if other, _ := n.manager.Preferred(testKind, uint32(i)); other != first {
					t.Errorf("shard %d: nodes disagree: %s, %s", i, first, other)
				}
			}
		}
		if _, ok := c.nodes[0].manager.Preferred("no.such.Kind", 0); ok {
			t.Error("a node is preferred for a kind that no node hosts")
		}
		c.claimAll()
		for name, n := range c.loads() {
			if n < 17 || n > 26 {
				t.Errorf("%s got %d of 64 shards", name, n)
			}
		}
	})
}
