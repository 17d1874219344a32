package placement

import (
	"context"
	"fmt"
	"math/rand/v2"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/metadata"
)

// balance moves shards according to a plan, like the leader.
func (c *cluster) balance() {
	c.t.Helper()
	var observer *node
	live := make(map[string]bool)
	for _, n := range c.nodes {
		if !n.dead() {
			observer = n
			live[n.session.ID()] = true
		}
	}
	records := observer.table.Records(testKind)
	owners := make([]string, len(records))
	for i, rec := range records {
		if rec.Epoch == 0 {
			continue
		}
		if owners[i] = rec.Holder(func(s string) bool { return live[s] }); owners[i] == "" {
			owners[i] = Orphan
		}
	}
	for i, wanted := range Plan(testKind, owners, Candidates(testKind, observer.view.Snapshot().All())) {
		rec := records[i]
		if rec.Phase == Open && wanted != "" && live[rec.Owner] && wanted != rec.Owner {
			value, err := rec.Moving(wanted).Encode()
			if err != nil {
				c.t.Fatal(err)
			}
			key := c.space.Shard(testKind, uint32(i))
			if _, err := c.meta.Commit(c.t.Context(), metadata.Txn{
				If:   []metadata.Cond{metadata.ModifiedAt(key, rec.Modified)},
				Then: []metadata.Op{metadata.Put(key, value, 0)},
			}); err != nil {
				c.t.Fatal(err)
			}
		}
	}
}

// unreliable returns a hook that answers some commits with an error. Such a commit was applied before, is applied
// later, or is never applied.
func unreliable(rng *rand.Rand) func(context.Context, metadata.Txn, commitFunc) (metadata.Result, error) {
	var mu sync.Mutex
	return func(ctx context.Context, txn metadata.Txn, commit commitFunc) (metadata.Result, error) {
		mu.Lock()
		dice := rng.IntN(10)
		delay := time.Duration(rng.IntN(1500)) * time.Millisecond
		mu.Unlock()
		switch dice {
		case 0:
			commit(ctx, txn)
			return metadata.Result{}, errNoAnswer
		case 1:
			return metadata.Result{}, errNoAnswer
		case 2:
			time.AfterFunc(delay, func() { commit(context.WithoutCancel(ctx), txn) })
			return metadata.Result{}, errNoAnswer
		}
		<-time.After(delay / 100)
		return commit(ctx, txn)
	}
}

// TestChaos injects random faults. No shard may ever be served by two nodes, which the host checks all the time. In the
// end, every shard that was ever used must have one owner, and the loads must be balanced.
func TestChaos(t *testing.T) {
	const shards = 60
	for seed := range seed.Range(t, 8) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			run(t, 3, shards, func(t *testing.T, c *cluster) {
				rng := rand.New(rand.NewPCG(seed, 1))
				add := func() {
					n := c.add()
					n.store.hook(unreliable(rand.New(rand.NewPCG(seed, uint64(len(c.nodes))))))
				}
				alive := func() (nodes []*node) {
					for _, n := range c.nodes {
						if !n.dead() {
							nodes = append(nodes, n)
						}
					}
					return nodes
				}
				for range 60 {
					nodes := alive()
					n := nodes[rng.IntN(len(nodes))]
					switch rng.IntN(8) {
					case 0:
						if len(nodes) > 1 {
							n.crash()
							if rng.IntN(2) == 0 {
								removeMember(c, n)
							}
						}
					case 1:
						if len(nodes) < 5 {
							add()
						}
					case 2:
						n.fences.setDown(rng.IntN(2) == 0)
					case 3, 4:
						c.balance()
					default:
						for range 8 {
							ctx, cancel := context.WithTimeout(t.Context(), time.Second)
							defer cancel()
							// Claim may fail. The checks below show that a failure does no harm.
							_, _ = n.manager.Claim(ctx, shard(rng.IntN(shards)))
						}
					}
					c.advance(time.Duration(rng.IntN(1000)) * time.Millisecond)
				}
				for _, n := range alive() {
					n.store.hook(nil)
					n.fences.setDown(false)
				}
				c.advance(30 * time.Second) // time for late commits, expired leases and claims of orphans
				for range 10 {
					c.balance()
					c.advance(15 * time.Second)
				}
				claimed := 0
				owners := make([]string, shards)
				for i := range shards {
					if rec, found := c.record(shard(i)); found {
						claimed++
						owners[i] = rec.Owner
						if n := c.bySession(rec.Owner); n == nil || n.dead() {
							t.Errorf("shard %d has a dead owner: %+v", i, rec)
						} else {
							c.check(shard(i), n)
						}
					}
				}
				if loads := c.loads(); sum(loads) != claimed || claimed < shards/3 {
					t.Errorf("loads %v of %d claimed shards", loads, claimed)
				}
				moved := moves(owners, Plan(testKind, owners, Candidates(testKind, alive()[0].view.Snapshot().All())))
				if total(moved) != moved[""] {
					t.Errorf("after all moves there are more: %v", moved)
				}
			})
		})
	}
}
