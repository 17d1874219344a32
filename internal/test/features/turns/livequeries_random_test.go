package turns

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/simulation/faults"
	"github.com/cajun-go/cajun/internal/sleep"
	livev1 "github.com/cajun-go/cajun/internal/test/support/gen/live/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/live/v1/livev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/state/memstate"
)

// liveAccount keeps the IDs of all its changes.
type liveAccount struct {
	self  *cajun.Self
	state *livev1.AccountState
	// ids counts the payments of all accounts.
	ids *atomic.Uint64
}

func (a *liveAccount) Add(_ context.Context, r *livev1.Amount) (*emptypb.Empty, error) {
	a.state.Cents += r.GetCents()
	a.state.Changes++
	a.state.Last, a.state.Log = r.GetId(), append(a.state.Log, r.GetId())
	return new(emptypb.Empty), nil
}

func (a *liveAccount) Pay(ctx context.Context, r *livev1.Amount) (*livev1.Amount, error) {
	r.Id = a.ids.Add(1) // each run has its own, so that one that was undone is found
	_, _ = a.Add(ctx, &livev1.Amount{Cents: -r.GetCents(), Id: r.GetId()})
	if _, err := livev1cajun.NewAccountPid(a.self, r.GetTo()).Add(ctx, r); err != nil {
		return nil, err
	}
	if r.GetFails() {
		return nil, errors.New("refused")
	}
	return r, nil
}

func (a *liveAccount) Read(ctx context.Context, r *livev1.Keys) (*livev1.States, error) {
	own := &livev1.AccountState{Cents: a.state.GetCents(), Changes: a.state.GetChanges(), Last: a.state.GetLast()}
	if r.GetLogs() {
		own.Log = a.state.GetLog()
	}
	all := &livev1.States{States: []*livev1.AccountState{own}}
	for keys := r.GetKeys(); len(keys) > 0; {
		n := min(len(keys), 1+len(keys)%3/2) // some calls nest
		limited, cancel := context.WithTimeout(ctx, time.Second)
		other, _ := livev1cajun.NewAccountPid(a.self, keys[0]).Read(limited, &livev1.Keys{Keys: keys[1:n]}) // a watch has to notice the error
		cancel()
		all.States = append(all.States, other.GetStates()...)
		keys = keys[n:]
	}
	return all, nil
}

// TestWatchesUnderFaults makes transfers under faults. It compares each reply of each watch with the stored histories of the accounts. A reply
// has to be stored, whole, and not older than the one before. The first one has to be fresh, and the last one current.
func TestWatchesUnderFaults(t *testing.T) {
	for number := range seed.Range(t, thorough.Rounds(2, 10)) {
		t.Run(fmt.Sprint(number), func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				stores := faults.NewStores(seed.New(number, 2))
				stores.SetPace(3*time.Millisecond, 0)
				t.Cleanup(stores.Wait)
				w := startLiveRooms(t, cajun.WithState(stores.Connect().State(memstate.New())))
				a := &liveAccounts{liveRooms: w, stores: stores, seed: number, keys: numberedKeys(6),
					random: rand.New(rand.NewPCG(number, 1)), chance: seed.New(number, 3)}
				a.test()
			})
		})
	}
}

// liveAccounts is one run of TestWatchesUnderFaults.
type liveAccounts struct {
	*liveRooms
	stores *faults.Stores
	seed   uint64
	// random chooses the watches and the faults, and chance the calls.
	random *rand.Rand
	chance seed.Random
	keys   []string
	// heads has the positions of the readers of a log.
	heads [3]atomic.Int64

	mu       sync.Mutex
	watchers []*watcher
}

// watcher has all that one watch has got. liveAccounts.mu guards replies.
type watcher struct {
	keys    []string
	node    *cajun.Node
	replies []*livev1.States
	// paid is a change of the first account that was acknowledged before the watch began. The watch then ends with its first reply.
	paid uint64
}

func (a *liveAccounts) test() {
	watching, stopWatching := context.WithCancel(a.TB.Context())
	writing, stopWriting := context.WithCancel(a.TB.Context())
	var writers, readers sync.WaitGroup
	defer readers.Wait()
	defer stopWatching()
	for i := range 14 {
		w := &watcher{keys: a.some(1 + a.random.IntN(len(a.keys))), node: a.client}
		switch {
		case i < len(a.keys):
			w.keys = a.keys[i : i+1]
		case i%3 == 0:
			w.node = a.Node(a.random.IntN(3))
		case i > 10:
			w.keys = a.keys
		}
		readers.Go(func() { a.read(watching, w, time.Duration(i%4)*20*time.Millisecond) })
	}
	for i := range a.heads {
		readers.Go(func() {
			followLog(watching, a.TB, a.room("log").Messages, time.Duration(i)*100*time.Millisecond, &a.heads[i])
		})
	}
	for range 3 {
		writers.Go(func() {
			for sleep.For(writing, a.chance.Below([]time.Duration{20, 200}[a.seed%2]*time.Millisecond)) {
				a.transfer(watching)
			}
		})
	}
	req := a.with(postMessage)
	writers.Go(func() {
		for sleep.For(writing, a.chance.Below(200*time.Millisecond)) {
			_, _ = a.room("log").Write(a.TB.Context(), req)
		}
	})
	a.disturb()
	stopWriting()
	writers.Wait()
	harness.Pass(35 * time.Second) // the renewal of a wait repairs its lost answer
	a.check()
}

// some returns n accounts.
func (a *liveAccounts) some(n int) []string {
	all := slices.Clone(a.keys)
	a.chance.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
	return all[:n]
}

func (a *liveAccounts) transfer(ctx context.Context) {
	pair := a.some(2)
	amount := &livev1.Amount{To: pair[1], Cents: 1 + a.chance.Int64N(99), Fails: a.chance.IntN(5) == 0}
	if paid, err := livev1cajun.NewAccountPid(a.client, pair[0]).Pay(ctx, amount); err == nil && a.chance.IntN(10) == 0 {
		a.read(ctx, &watcher{keys: pair[1:], node: a.client, paid: paid.GetId()}, 0)
	}
}

func (a *liveAccounts) read(ctx context.Context, w *watcher, rest time.Duration) {
	a.mu.Lock()
	a.watchers = append(a.watchers, w)
	a.mu.Unlock()
	for reply, err := range cajun.Watch(ctx, livev1cajun.NewAccountPid(w.node, w.keys[0]).Read, &livev1.Keys{Keys: w.keys[1:]}) {
		if err != nil {
			if ctx.Err() == nil && w.node == a.client {
				a.Errorf("FAILED: no fault lasts as long as the timeout: %v: %v", err, errors.Unwrap(err))
			}
			continue
		}
		a.mu.Lock()
		w.replies = append(w.replies, reply)
		a.mu.Unlock()
		if w.paid != 0 || !sleep.For(ctx, rest) {
			return
		}
	}
}

// disturb causes some faults, one after the other.
func (a *liveAccounts) disturb() {
	in := &faults.Injector{Cluster: a.Cluster, Nodes: 3, Stores: a.stores, Delay: time.Millisecond}
	for range 8 {
		<-time.After(faults.UpTo(a.random, 700*time.Millisecond))
		f := in.Draw(a.random, faults.Kill, faults.Pause, faults.Partition, faults.Link, faults.Drain, faults.Store, faults.Store)
		if f.Kind != faults.Pause { // several faults in a row must be shorter than the timeout of a watch
			f.Lasts = faults.UpTo(a.random, 1500*time.Millisecond)
		}
		f.Link.Loss = 0.03
		f.Link.Delay = 3 * time.Millisecond
		_ = in.Cause(f)
		if f.Kind == faults.Pause { // a drain stops its node in any case
			<-time.After(2 * time.Second) // the node notices a lost lease
			in.Revive()
		}
		a.Faults(link.Faults{Seed: a.seed, Delay: in.Delay})
	}
}

// accountHistory has the IDs of the stored changes of an account, and their positions from 1.
type accountHistory struct {
	ids       []uint64
	positions map[uint64]int64
}

func (a *liveAccounts) check() {
	t := a.TB
	histories := make(map[string]accountHistory)
	for _, key := range a.keys {
		final, err := livev1cajun.NewAccountPid(a.client, key).Read(t.Context(), &livev1.Keys{Logs: true})
		if err != nil {
			t.Fatal(err)
		}
		h := accountHistory{final.GetStates()[0].GetLog(), make(map[uint64]int64)}
		for i, id := range h.ids {
			h.positions[id] = int64(i + 1)
		}
		histories[key] = h
	}
	for i := range a.heads {
		if rest, err := a.room("log").Messages(t.Context(), &livev1.After{After: a.heads[i].Load()}); err != nil || len(rest.GetTexts()) > 0 {
			t.Errorf("LATE: a reader of the log lacks %v, %v", rest, err)
		}
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	replies := 0
	for _, w := range a.watchers {
		replies += len(w.replies)
		if w.check(histories) != nil {
			t.Error(w.check(histories), w.keys)
		}
	}
	t.Logf("%d replies, %d messages", replies, a.heads[0].Load())
	if replies < 100 || a.heads[0].Load() == 0 {
		t.Error("the test has checked too little")
	}
}

func (w *watcher) check(histories map[string]accountHistory) error {
	before := make([]int64, len(w.keys))
	before[0] = histories[w.keys[0]].positions[w.paid]
	for _, reply := range w.replies {
		states := reply.GetStates()
		if len(states) != len(w.keys) {
			return fmt.Errorf("INCOMPLETE: %v", reply)
		}
		for i, s := range states {
			ids := histories[w.keys[i]].ids
			switch n := s.GetChanges(); {
			case n > int64(len(ids)) || (n > 0 && ids[n-1] != s.GetLast()):
				return fmt.Errorf("UNSTORED: %v", s)
			case n < before[i]:
				return fmt.Errorf("BACKWARDS: %v after change %d", s, before[i])
			}
			for _, id := range ids[before[i]:s.GetChanges()] {
				for j, other := range states {
					if histories[w.keys[j]].positions[id] > other.GetChanges() {
						return fmt.Errorf("TORN: %s has a change that %s lacks", w.keys[i], w.keys[j])
					}
				}
			}
			before[i] = s.GetChanges()
		}
	}
	for i, key := range w.keys {
		if w.paid == 0 && w.node.Ready() == nil && before[i] != int64(len(histories[key].ids)) {
			return fmt.Errorf("LATE: %s is at change %d of %d", key, before[i], len(histories[key].ids))
		}
	}
	return nil
}
