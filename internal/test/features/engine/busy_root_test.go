package engine_test

import (
	"context"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cajun-go/cajun"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/state/memstate"
)

// TestBusyRootOfRemoteActor checks that transactions which begin at one actor and always call the same actor of another node
// share commits.
func TestBusyRootOfRemoteActor(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		const commit, callers, n = 10 * time.Millisecond, 4, 10
		w := startProbes(t, 2, cajun.WithState(slowStore(memstate.New(), commit)))
		w.Faults(link.Faults{Delay: 100 * time.Microsecond})
		shop := w.counterOn(0, 0, "shop")
		ledger := w.counterOn(0, 1, "ledger")
		w.chain("book", step{ledger, &probev1.AddRequest{Amount: 1}})
		began := time.Now()
		var all sync.WaitGroup
		for range callers {
			all.Go(func() {
				for range n {
					if _, err := shop.AddOnce(testContext(t), &probev1.AddRequest{Amount: 1, Script: "book"}); err != nil {
						t.Error(err)
					}
				}
			})
		}
		all.Wait()
		if took := time.Since(began); took > callers*n/2*commit {
			t.Errorf("%d transactions took %v, want at least two in each commit of %v", callers*n, took, commit)
		}
		w.sumOf(t, ledger, callers*n)
	})
}

// TestBusyRootOfBusyActor checks a busy root whose turns share a transaction, because they call an actor of another node. If
// a later turn calls a busy actor, its node must not store only a part of that transaction.
func TestBusyRootOfBusyActor(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startProbes(t, 2, cajun.WithState(slowStore(memstate.New(), time.Second)))
		ctx := testContext(t)
		root := w.counterOn(0, 0, "root")
		ledger := w.counterOn(0, 1, "ledger")
		shop := w.counterOn(0, 1, "shop")
		w.chain("book", step{ledger, &probev1.AddRequest{Amount: 1}})
		runs := 0
		w.on("pay", func(ctx context.Context, self *cajun.Self) error {
			runs++
			_, err := counterFrom(self, key(shop)).AddOnce(ctx, &probev1.AddRequest{Amount: 1})
			return err
		})
		var all sync.WaitGroup
		add := func(to probev1cajun.CounterPid, script string) {
			all.Go(func() {
				if _, err := to.Add(ctx, &probev1.AddRequest{Amount: 1, Script: script}); err != nil {
					t.Error(err)
				}
			})
			synctest.Wait()
		}
		// The later turns of both wait for these commits. That of the shop ends first, because the end of the root's commit
		// interrupts a turn that still waits for the shop.
		add(shop, "")
		<-time.After(time.Second / 2)
		add(root, "")
		add(root, "book")
		add(root, "pay")
		all.Wait()
		if runs != 1 {
			t.Errorf("the turn has run %d times", runs)
		}
		w.sumOf(t, root, 3)
		w.sumOf(t, ledger, 1)
		w.sumOf(t, shop, 2)
	})
}

// TestTwoRootsInOneCommit lets a turn call an actor of another node, which another root has locked until their common commit
// is stored. That commit must not wait for the turn.
func TestTwoRootsInOneCommit(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startProbes(t, 2, cajun.WithState(slowStore(memstate.New(), time.Second)))
		first := w.counterOn(0, 0, "first")
		second := w.counterOn(0, 0, "second")
		ledger := w.counterOn(0, 1, "ledger")
		locked := w.counterOn(0, 1, "locked")
		one := &probev1.AddRequest{Amount: 1}
		w.chain("lock", step{locked, one})
		w.chain("merge", step{ledger, one}, step{first, one})
		w.on("merge later", func(ctx context.Context, self *cajun.Self) error {
			<-time.After(time.Millisecond) // the next call arrives meanwhile
			return w.play(ctx, self, "merge")
		})
		began := time.Now()
		var all sync.WaitGroup
		for _, c := range []step{{first, one}, {first, &probev1.AddRequest{Script: "lock"}},
			{second, &probev1.AddRequest{Script: "merge later"}}, {second, &probev1.AddRequest{Script: "lock"}}} {
			all.Go(func() {
				if _, err := c.to.Add(testContext(t), c.request); err != nil {
					t.Error(err)
				}
			})
			synctest.Wait()
		}
		all.Wait()
		if time.Since(began) > 3100*time.Millisecond {
			t.Errorf("three commits of a second each took %v", time.Since(began))
		}
		w.sumOf(t, locked, 2)
	})
}
