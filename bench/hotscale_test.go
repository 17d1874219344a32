package bench

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// delayedStore waits before each commit. Commits do not wait for each other.
type delayedStore struct {
	delay *atomic.Int64
}

func (s delayedStore) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Commit: s.commit})
}

func (s delayedStore) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	time.Sleep(time.Duration(s.delay.Load()))
	return next(ctx, commits)
}

// TestHotAccountsOnManyNodes repeats BenchmarkHotAccounts in fake time, where only the network and the store take time. It prints
// a table, and checks that a home and a one-way credit each multiply the throughput of several nodes.
func TestHotAccountsOnManyNodes(t *testing.T) {
	thorough.Slow(t, "it makes 100,000 transfers")
	sizes := []int{1, 3, 12}
	rows := [][]string{{"workload, transfers/s ↑", "design", "1 node", "3 nodes", "12 nodes"}, {"---", "---", "---:", "---:", "---:"}}

	for _, s := range skews()[1:3] {
		ofTransactions := make(map[int]float64)
		for i, newDesign := range []func() design{inTransaction, inOneHome, withOneWayCredit} {
			row := []string{s.title, newDesign().title}
			for _, nodes := range sizes {
				rate := transfersInFakeTime(t, newDesign(), s, nodes)
				row = append(row, thousands(rate))
				if i == 0 {
					ofTransactions[nodes] = rate
				} else if nodes > 1 && rate < 2*ofTransactions[nodes] {
					t.Errorf("%s, %s on %d nodes: %.0f transfers/s, and %.0f as transactions", row[0], row[1], nodes, rate, ofTransactions[nodes])
				}
			}
			rows = append(rows, row)
		}
	}

	fmt.Print(align(rows))
	if flagValue[bool]("publish") && !t.Failed() {
		err := renew("README.md", "hot accounts in fake time", align(rows))
		if err != nil {
			t.Fatal(err)
		}
	}
}

// transfersInFakeTime returns the transfers per second of a new cluster, in which a frame takes up to 0.2 ms, and a commit 1 ms.
func transfersInFakeTime(t *testing.T, d design, s skew, size int) (rate float64) {
	const warmUp, transfers = 500, 5000
	bubble.Test(t, func(t *testing.T) {
		store := delayedStore{new(atomic.Int64)}
		c := cajuntest.Start(t, size, cajun.WithState(store.wrap(memstate.New())), cajun.WithLogger(quiet()), d.host)
		var nodes []*cajun.Node
		for i := range size {
			nodes = append(nodes, c.Node(i))
		}
		k := bankOf(t, d, nodes)
		store.delay.Store(int64(time.Millisecond))
		c.Faults(link.Faults{Delay: 200 * time.Microsecond})

		measure := func(total int) float64 {
			began := time.Now()
			_, err := drive(hotCallers, total, k.transfer(s.choose))
			if err != nil {
				t.Fatal(err)
			}
			k.awaitCredits(t)
			return float64(total) / time.Since(began).Seconds()
		}
		measure(warmUp)
		rate = measure(transfers)
		k.audit(t)
	})
	return rate
}
