package livequeries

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
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	livev1 "github.com/cajun-go/cajun/internal/test/support/gen/live/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/live/v1/livev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/state/memstate"
)

// account keeps the IDs of all its changes.
type account struct {
	self  *cajun.Self
	state *livev1.AccountState
	// ids counts the payments of all accounts.
	ids *atomic.Uint64
}

func (a *account) Add(_ context.Context, r *livev1.Amount) (*emptypb.Empty, error) {
	a.state.Cents += r.GetCents()
	a.state.Changes++
	a.state.Last, a.state.Log = r.GetId(), append(a.state.Log, r.GetId())
	return new(emptypb.Empty), nil
}

func (a *account) Pay(ctx context.Context, r *livev1.Amount) (*livev1.Amount, error) {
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

func (a *account) Read(ctx context.Context, r *livev1.Keys) (*livev1.States, error) {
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

// TestRandom makes transfers under faults. It compares each reply of each watch with the stored histories of the accounts. A reply
// has to be stored, whole, and not older than the one before. The first one has to be fresh, and the last one current.
func TestRandom(t *testing.T) {
	for number := range seed.Range(t, thorough.Rounds(2, 10)) {
		t.Run(fmt.Sprint(number), func(t *testing.T) {
			t.Parallel()
			bubble.Test(t, func(t *testing.T) {
				stores := faults.NewStores(seed.New(number, 2))
				stores.SetPace(3*time.Millisecond, 0)
				t.Cleanup(stores.Wait)
				b := &bank{world: newWorld(t, cajun.WithState(stores.Connect().State(memstate.New()))), stores: stores, seed: number, keys: keys(6),
					random: rand.New(rand.NewPCG(number, 1)), chance: seed.New(number, 3)}
				b.test()
			})
		})
	}
}

// bank is one run of TestRandom.
type bank struct {
	*world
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

// watcher has all that one watch has got. bank.mu guards replies.
type watcher struct {
	keys    []string
	node    *cajun.Node
	replies []*livev1.States
	// paid is a change of the first account that was acknowledged before the watch began. The watch then ends with its first reply.
	paid uint64
}

func (b *bank) test() {
	watching, stopWatching := context.WithCancel(b.t.Context())
	writing, stopWriting := context.WithCancel(b.t.Context())
	var writers, readers sync.WaitGroup
	defer readers.Wait()
	defer stopWatching()
	for i := range 14 {
		w := &watcher{keys: b.some(1 + b.random.IntN(len(b.keys))), node: b.client}
		switch {
		case i < len(b.keys):
			w.keys = b.keys[i : i+1]
		case i%3 == 0:
			w.node = b.Node(b.random.IntN(3))
		case i > 10:
			w.keys = b.keys
		}
		readers.Go(func() { b.read(watching, w, time.Duration(i%4)*20*time.Millisecond) })
	}
	for i := range b.heads {
		readers.Go(func() {
			follow(watching, b.t, b.room("log").Messages, time.Duration(i)*100*time.Millisecond, &b.heads[i])
		})
	}
	for range 3 {
		writers.Go(func() {
			for sleep.For(writing, b.chance.Below([]time.Duration{20, 200}[b.seed%2]*time.Millisecond)) {
				b.transfer(watching)
			}
		})
	}
	req := b.with(post)
	writers.Go(func() {
		for sleep.For(writing, b.chance.Below(200*time.Millisecond)) {
			_, _ = b.room("log").Write(b.t.Context(), req)
		}
	})
	b.disturb()
	stopWriting()
	writers.Wait()
	during(35 * time.Second) // the renewal of a wait repairs its lost answer
	b.check()
}

// some returns n accounts.
func (b *bank) some(n int) []string {
	all := slices.Clone(b.keys)
	b.chance.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
	return all[:n]
}

func (b *bank) transfer(ctx context.Context) {
	pair := b.some(2)
	amount := &livev1.Amount{To: pair[1], Cents: 1 + b.chance.Int64N(99), Fails: b.chance.IntN(5) == 0}
	if paid, err := livev1cajun.NewAccountPid(b.client, pair[0]).Pay(ctx, amount); err == nil && b.chance.IntN(10) == 0 {
		b.read(ctx, &watcher{keys: pair[1:], node: b.client, paid: paid.GetId()}, 0)
	}
}

func (b *bank) read(ctx context.Context, w *watcher, rest time.Duration) {
	b.mu.Lock()
	b.watchers = append(b.watchers, w)
	b.mu.Unlock()
	for reply, err := range cajun.Watch(ctx, livev1cajun.NewAccountPid(w.node, w.keys[0]).Read, &livev1.Keys{Keys: w.keys[1:]}) {
		if err != nil {
			if ctx.Err() == nil && w.node == b.client {
				b.t.Errorf("FAILED: no fault lasts as long as the timeout: %v: %v", err, errors.Unwrap(err))
			}
			continue
		}
		b.mu.Lock()
		w.replies = append(w.replies, reply)
		b.mu.Unlock()
		if w.paid != 0 || !sleep.For(ctx, rest) {
			return
		}
	}
}

// disturb causes some faults, one after the other.
func (b *bank) disturb() {
	in := &faults.Injector{Cluster: b.Cluster, Nodes: 3, Stores: b.stores, Delay: time.Millisecond}
	for range 8 {
		<-time.After(faults.UpTo(b.random, 700*time.Millisecond))
		f := in.Draw(b.random, faults.Kill, faults.Pause, faults.Partition, faults.Link, faults.Drain, faults.Store, faults.Store)
		if f.Kind != faults.Pause { // several faults in a row must be shorter than the timeout of a watch
			f.Lasts = faults.UpTo(b.random, 1500*time.Millisecond)
		}
		f.Link.Loss = 0.03
		f.Link.Delay = 3 * time.Millisecond
		_ = in.Cause(f)
		if f.Kind == faults.Pause { // a drain stops its node in any case
			<-time.After(2 * time.Second) // the node notices a lost lease
			in.Revive()
		}
		b.Faults(link.Faults{Seed: b.seed, Delay: in.Delay})
	}
}

// history has the IDs of the stored changes of an account, and their positions from 1.
type history struct {
	ids       []uint64
	positions map[uint64]int64
}

func (b *bank) check() {
	t := b.t
	histories := make(map[string]history)
	for _, key := range b.keys {
		final, err := livev1cajun.NewAccountPid(b.client, key).Read(t.Context(), &livev1.Keys{Logs: true})
		if err != nil {
			t.Fatal(err)
		}
		h := history{final.GetStates()[0].GetLog(), make(map[uint64]int64)}
		for i, id := range h.ids {
			h.positions[id] = int64(i + 1)
		}
		histories[key] = h
	}
	for i := range b.heads {
		if rest, err := b.room("log").Messages(t.Context(), &livev1.After{After: b.heads[i].Load()}); err != nil || len(rest.GetTexts()) > 0 {
			t.Errorf("LATE: a reader of the log lacks %v, %v", rest, err)
		}
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	replies := 0
	for _, w := range b.watchers {
		replies += len(w.replies)
		if w.check(histories) != nil {
			t.Error(w.check(histories), w.keys)
		}
	}
	t.Logf("%d replies, %d messages", replies, b.heads[0].Load())
	if replies < 100 || b.heads[0].Load() == 0 {
		t.Error("the test has checked too little")
	}
}

func (w *watcher) check(histories map[string]history) error {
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
