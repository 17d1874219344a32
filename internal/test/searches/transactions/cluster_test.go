package transactions

import (
	"context"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/internal/simulation/faults"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/test/searches/transactions/gen/v1/historiesv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
)

// settleTime is how long messages and timers may take after the load. It is above the longest pause between two runs of a message.
const settleTime = 3 * time.Minute

// A historyCluster is the cluster that records one history, with its clients and faults.
type historyCluster struct {
	settings
	cluster  *cajuntest.Cluster
	database *database
	stores   *faults.Stores
	injector *faults.Injector
	workload *workload
	recorder *recorder
	// killed is the latest node that was killed.
	killed atomic.Pointer[cajun.Node]
}

// record runs the load and then the probes in fake time, on a server or in memory if that is nil. It returns the history. If a call
// hangs, it also returns the open operations and the stacks of that moment.
func record(t *testing.T, s settings, on state.Store, load, probes []operation, dog *faults.Watchdog) (h *history, hang string) {
	h = &history{Settings: s}
	bubble.Test(t, func(t *testing.T) {
		w := startCluster(t, h, on, newWorkload(slices.Concat(load, probes), s), &dog.Stalled)
		ctx, stop := context.WithCancel(t.Context())
		var observer sync.WaitGroup
		defer observer.Wait()
		defer stop()
		observer.Go(func() { hang = w.observe(ctx, dog) })

		w.runLoad(ctx, load)
		w.settle(t, h)
		unswept := h.WronglyStored // The probes would wake the actors that have forgotten their deleted rows.
		var probing sync.WaitGroup
		for i, op := range probes {
			probing.Go(func() { w.perform(op, rand.New(rand.NewPCG(s.Seed, uint64(i)))) })
		}
		probing.Wait()
		w.settle(t, h)
		h.GivenUp, h.FailedCommits = int(w.workload.givenUp.Load()), w.stores.Failed()
		h.Compared, h.RowReads, h.Gaps = int(w.workload.compared.Load()), int(w.database.rowReads.Load()), int(w.database.gaps.Load())
		h.Stopped = int(w.workload.stopped.Load())
		h.Mismatches, h.WronglyStored = w.workload.mismatches, append(unswept, h.WronglyStored...)
	})
	return h, hang
}

func startCluster(t *testing.T, h *history, on state.Store, load *workload, stalled *atomic.Bool) *historyCluster {
	s := h.Settings
	w := &historyCluster{settings: s, workload: load, stores: faults.NewStores(seed.New(s.Seed, 300)),
		database: &database{inner: on, rows: s.Rows, stalled: stalled, written: map[collection]bool{}}}
	w.stores.SetPace(s.Commit, s.Load)
	if on == nil {
		w.database.inner = memstate.New()
	}
	t.Cleanup(func() { // This runs after the nodes have stopped.
		time.Sleep(time.Second) // A closed node does not wait for handlers that ignore their context.
		load.abandoned.Wait()
		w.stores.Wait()
		w.database.inner.Close()
	})
	w.cluster = cajuntest.Start(t, 0, cajun.WithLogger(slog.New(slog.DiscardHandler)))
	for i := range s.Nodes {
		options := append(load.hosts(i), cajun.WithState(w.stores.Connect().State(w.database.store())))
		if s.Rows != nil {
			options = append(options, cajun.WithRowCache(s.Rows.Cache))
		}
		w.cluster.Add(options...)
	}
	w.cluster.Faults(link.Faults{Seed: s.Seed, Delay: s.Delay})
	w.injector = &faults.Injector{Cluster: w.cluster, Nodes: s.Nodes, Stores: w.stores, Delay: s.Delay}
	w.recorder = &recorder{start: time.Now(), history: h, open: map[*attempt]*entry{}}
	return w
}

// runLoad runs the operations with faults. It returns when all operations and all faults have ended.
func (w *historyCluster) runLoad(ctx context.Context, load []operation) {
	ctx, stop := context.WithCancel(ctx)
	var clients sync.WaitGroup
	defer clients.Wait()
	defer stop()
	var next, running atomic.Int64
	running.Store(int64(w.Clients))
	for client := range w.Clients {
		clients.Go(func() {
			r := rand.New(rand.NewPCG(w.Seed, uint64(3+client)))
			for i := next.Add(1); i <= int64(len(load)) && ctx.Err() == nil; i = next.Add(1) {
				e := w.perform(load[i-1], r)
				if e.then != nil {
					w.perform(*e.then, r)
				}
				// The pause keeps calls that end at once from using up the load.
				if e.Way.isOneWay() || !e.decisive().isFinal() {
					time.Sleep(5 * w.Commit)
				}
			}
			if running.Add(-1) == 0 {
				stop()
			}
		})
	}
	w.disturb(ctx)
	<-ctx.Done()
}

// observe tells the watchdog that the fake time passes, until ctx ends. It returns a description of the first hang.
func (w *historyCluster) observe(ctx context.Context, dog *faults.Watchdog) (hang string) {
	for sleep.For(ctx, 20*time.Millisecond) {
		w.recorder.giveUpLost()
		dog.Beats.Add(1)
		if hang != "" {
			continue
		}
		if open := w.recorder.hanging(); open != nil {
			hang = fmt.Sprintf("A call hung at %v. These operations were open:\n%s\n\n%s", time.Since(w.recorder.start),
				strings.Join(open, "\n"), faults.Stacks())
		}
	}
	return hang
}

// settle waits until all messages and timers are handled, at most for settleTime. It puts the stored states into the history.
func (w *historyCluster) settle(t *testing.T, h *history) {
	for began := time.Now(); ; {
		time.Sleep(100*time.Millisecond + time.Since(began)/2)
		w.injector.Revive()
		mirrors, mirrorsErr := collect(historiesv1cajun.MirrorsByKey(w.cluster.Node(0)).States(t.Context()))
		chains, listsErr := collect(historiesv1cajun.ChainsByKey(w.cluster.Node(0)).States(t.Context()))
		h.Mirrors, h.Lists = mirrors.lists(), chains.lists()
		if listsErr == nil && w.Rows != nil {
			listsErr = w.compareStored(t.Context(), h, chains)
		}
		isRead := mirrorsErr == nil && listsErr == nil
		isLate := time.Since(began) > settleTime
		if isRead && (isLate || isSettled(h)) {
			return
		}
		if isLate {
			t.Fatalf("the states cannot be read: %v, %v", mirrorsErr, listsErr)
		}
	}
}

// isSettled reports whether the mirrors have caught up, all messages and timers of clients are handled, and deleted rows are gone.
func isSettled(h *history) bool {
	for key, list := range h.Lists {
		if isMirrored(key) && len(h.Mirrors[key]) < len(list) {
			return false
		}
	}
	return len(h.WronglyStored) == 0 && !slices.ContainsFunc(h.Entries, func(e *entry) bool {
		return e.Way.isOneWay() && e.decisive().Status == statusOK && !slices.Contains(h.Lists[e.Root.Key], e.Root.Steps[0].ID)
	})
}
