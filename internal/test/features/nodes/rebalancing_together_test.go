package nodes

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	officev1 "github.com/cajun-go/cajun/internal/test/support/gen/office/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/office/v1/officev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/programs/colocation"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/link"
)

func tenant(i int) string { return fmt.Sprint("t", i) }

// shardOwners returns the session of each shard number. It is empty if the shards with this number are not all on one live node.
func shardOwners(n *cajun.Node) map[uint32]string {
	all := make(map[uint32]string)
	for _, s := range n.Cluster().Shards {
		_, isLive := n.Member(s.Owner)
		if first, known := all[s.Number]; !isLive || s.Target != "" || (known && first != s.Owner) {
			s.Owner = ""
		}
		all[s.Number] = s.Owner
	}
	return all
}

// shardLayout returns how many shard numbers are not on one live node, and the sorted counts of the nodes that have any.
func shardLayout(n *cajun.Node) (apart int, counts []int) {
	held := make(map[string]int)
	for _, owner := range shardOwners(n) {
		held[owner]++
	}
	for owner, count := range held {
		if owner != "" {
			counts = append(counts, count)
		}
	}
	slices.Sort(counts)
	return held[""], counts
}

// repeatCalls runs each client in a goroutine again and again, until it fails or stop is called. stop waits for the clients.
func repeatCalls(t *testing.T, clients int, step func(ctx context.Context, client int) error) (stop func()) {
	var isStopped atomic.Bool
	var running sync.WaitGroup
	for client := range clients {
		running.Go(func() {
			for !isStopped.Load() {
				if err := step(context.Background(), client); err != nil {
					t.Error(err)
					return
				}
			}
		})
	}
	stop = func() { isStopped.Store(true); running.Wait() }
	t.Cleanup(stop)
	return stop
}

// TestHomesStayTogether checks that homes are on one node and evenly divided soon after joins, a kill and a drain, while clients make
// transactions in them.
func TestHomesStayTogether(t *testing.T) {
	for _, homes := range []int{8, thorough.Rounds(30, 200)} {
		bubble.Test(t, func(t *testing.T) {
			c := neutral.Start(t, 1, colocation.Host())
			c.Faults(link.Faults{Delay: 500 * time.Microsecond})
			client := c.Client()
			added := make([]int64, homes)
			stop := repeatCalls(t, homes, func(ctx context.Context, home int) error {
				sleep.For(ctx, time.Duration(5*homes+home)*time.Millisecond)
				added[home]++
				_, err := officev1cajun.NewDeskPid(client, tenant(home)+"/desk").Add(ctx, &officev1.AddRequest{N: 1})
				return err
			})
			after := func(what string, nodes int) {
				began := time.Now()
				for sleep.For(neutral.Context(t), 10*time.Millisecond) {
					apart, counts := shardLayout(client)
					if apart == 0 && len(counts) == nodes && counts[nodes-1]-counts[0] <= max(1, homes/nodes/5+1) {
						t.Logf("%d homes, %s: together after %v: %v", homes, what, time.Since(began), counts)
						return
					}
					if time.Since(began) > 10*time.Second {
						t.Fatalf("%d homes, %s: %d are apart, and the nodes have %v", homes, what, apart, counts)
					}
				}
			}
			sleep.For(neutral.Context(t), time.Duration(7*homes)*time.Millisecond)
			c.Add()
			c.Add()
			after("two joins", 3)
			c.Add()
			after("a join", 4)
			c.Kill(0)
			after("a kill of the leader", 3)
			if err := c.Node(1).Drain(neutral.Context(t)); err != nil {
				t.Fatal(err)
			}
			after("a drain", 2)
			stop()
			for home, want := range added {
				if got, err := officev1cajun.NewOfficePid(client, tenant(home)).Get(neutral.Context(t), new(emptypb.Empty)); got.GetN() != want {
					t.Errorf("home %d has %d, %v; want %d", home, got.GetN(), err, want)
				}
			}
		})
	}
}
