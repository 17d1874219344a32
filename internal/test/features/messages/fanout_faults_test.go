package messages

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/simulation/faults"
	crowdv1 "github.com/cajun-go/cajun/internal/test/support/gen/crowd/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/crowd/v1/crowdv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/pgstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// receiptStore is the store behind the faults.
type receiptStore struct {
	mu sync.Mutex
	// hasReceipts has the actors whose records have receipts. isDropped is true if a later record has had none.
	hasReceipts map[state.Actor]bool
	isDropped   bool
}

func (s *receiptStore) open() state.Store {
	return statetest.Wrap(memstate.New(), statetest.Hooks{Commit: s.commit})
}

// commit stores commits, and looks at their records. A node that searches for the result of a commit writes a record, too.
func (s *receiptStore) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	err := next(ctx, commits)
	for _, c := range commits {
		if record := new(statev1.ActorRecord); err == nil && !c.Check && c.Actor.Shard.Kind == crowdv1cajun.FanKind && proto.Unmarshal(c.Record, record) == nil {
			s.isDropped = s.isDropped || (s.hasReceipts[c.Actor] && len(record.GetCallers()) == 0)
			s.hasReceipts[c.Actor] = len(record.GetCallers()) > 0
		}
	}
	return err
}

// TestSendAllUnderFaults lets stages sing to the same fans while nodes die and join, frames get lost, commits have no result, and handlers fail. Each
// fan must hear each song once, and those of one stage in their order.
func TestSendAllUnderFaults(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	for seed := range seed.Range(t, thorough.Rounds(3, 20)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) { harness.FakeTime(t, func(t *testing.T) { singThroughFaults(t, seed) }) })
	}
}

func singThroughFaults(t *testing.T, number uint64) {
	const singers, fans, songs, perStage = 12, 10, 10, 1000 // some stages share a shard, and not all shards fit into a record
	random := rand.New(rand.NewPCG(number, 1))
	store := &receiptStore{hasReceipts: make(map[state.Actor]bool)}
	stores := faults.NewStores(seed.New(number, 2))
	stores.SetPace(1500*time.Microsecond, 0)
	t.Cleanup(stores.Wait)
	var log harness.Log
	w := startStages(t, 3, cajun.WithState(stores.Connect().State(store.open())), log.Option())
	var failed sync.Map
	w.whenHeard(func(ctx context.Context, f *fan, song int64) error {
		// Only the last fan fails, because an ordinary message passes a failed one.
		if _, again := failed.LoadOrStore(fmt.Sprint(f.self.Key(), song), true); !again && f.self.Key() == fanKey(fans-1) && song%5 == 0 {
			return errors.New("not now")
		}
		if f.self.Key() != fanKey(1) {
			return nil
		}
		return crowdv1cajun.NewFanPid(f.self, "echo").Hear(ctx, &crowdv1.Song{Number: song})
	})
	for i := range singers {
		w.sell(fmt.Sprint(i), fans)
		w.run(fmt.Sprint(i), func(_ context.Context, s *stage) error { s.state.Songs = int64(i * perStage); return nil })
	}
	w.Faults(link.Faults{Seed: number, Loss: 0.02, Duplicate: 0.05, Reorder: 0.05, Delay: 2 * time.Millisecond})
	kills := 0
	for range songs {
		stores.SetTrouble(faults.Trouble{Commits: 0.1})
		for i := range singers {
			w.run(fmt.Sprint(i), func(ctx context.Context, s *stage) error {
				return errors.Join(singToAll(ctx, s), crowdv1cajun.NewFanPid(s.self, fanKey(0)).Hear(ctx, &crowdv1.Song{Number: -s.state.Songs}))
			})
		}
		<-time.After(time.Duration(random.IntN(8000)) * time.Microsecond)
		stores.SetTrouble(faults.Trouble{})
		if node := random.IntN(3); random.IntN(3) == 0 && kills < 3 { // further crashes may make dead letters
			kills++
			w.Crash(node)
		} else if random.IntN(12) == 0 {
			w.Add()
		}
	}
	w.Faults(link.Faults{})
	w.Advance(time.Hour)
	store.mu.Lock()
	if store.isDropped {
		t.Error("a commit has dropped the receipts of a fan")
	}
	store.mu.Unlock()
	for n := range fans + 1 {
		key := fanKey(n)
		if n == fans {
			key = "echo"
		}
		heard := w.heard(key)
		for i := range int64(singers) {
			var want []int64
			for _, song := range span(1, songs) {
				want = append(want, i*perStage+song)
				if n == 0 {
					want = append(want, -i*perStage-song)
				}
			}
			got := slices.DeleteFunc(slices.Clone(heard), func(song int64) bool { return max(song, -song)/perStage != i })
			if log.Has(" crashes=3") { // a message with three crashes counts as failed, so those of SendAll and ordinary ones may pass each other
				slices.SortStableFunc(got, bySign)
				slices.SortStableFunc(want, bySign)
			}
			if !slices.Equal(got, want) {
				t.Fatalf("%s has heard %v from stage %d", key, got, i)
			}
		}
	}
}

func bySign(a, b int64) int { return cmp.Compare(a, 0) - cmp.Compare(b, 0) }

// TestSendAllHandlerThatKills has a fan whose handler takes its node down each time. That must end, as for any other message.
func TestSendAllHandlerThatKills(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startStages(t, 1)
		kills := make(chan struct{})
		w.sell("a", 3)
		w.whenHeard(func(ctx context.Context, f *fan, _ int64) error {
			if f.self.Key() != fanKey(2) {
				return nil
			}
			<-time.After(10 * time.Millisecond)
			kills <- struct{}{}
			<-ctx.Done()
			return ctx.Err()
		})
		w.run("a", singToAll)
		for n := 1; ; n++ {
			select {
			case <-kills:
				w.Kill(0)
				if n > 8 {
					t.Fatalf("the handler has killed %d nodes", n)
				}
				w.Restart(0)
				continue
			case <-time.After(time.Minute):
			}
			break
		}
		w.wantAll(2, 1)
		if letters := w.deadLetters(crowdv1cajun.FanKind); len(letters) != 1 {
			t.Errorf("the fans have the dead letters %v", letters)
		}
	})
}

// TestSendAllOnPostgres kills the sender's node in the second page.
func TestSendAllOnPostgres(t *testing.T) {
	store, err := pgstate.Open(t.Context(), pgtest.Server(t), pgstate.WithSchema(pgtest.Schema(t)))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { store.Close() })
	w := startStages(t, 2, cajun.WithState(store))
	w.sell("a", twoPages)
	g := w.hold(fanKey(twoPages-1), 1)
	w.run("a", singToAll)
	w.run("a", singToAll)
	<-g.reached
	w.Kill(w.Owner(crowdv1cajun.NewStagePid(w.Client(), "a")))
	close(g.opened)
	w.Advance(time.Minute)
	w.wantAll(twoPages, 1, 2)
}
