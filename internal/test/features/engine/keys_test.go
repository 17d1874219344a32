package engine_test

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/engine"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/pgstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// keyedProbes has the counter a on node 1. Tests call it with idempotency keys.
type keyedProbes struct {
	deletions
	faults *statetest.Unreliable
	a      probev1cajun.CounterPid
	// reads counts the reads of single keys.
	reads atomic.Int64
	// prunes is true if the store deletes old keys. Otherwise their actor sweeps them.
	prunes bool
	// losesPasses makes each step of pruning fail that is not the first one of its pass.
	losesPasses atomic.Bool
}

func (w *keyedProbes) prune(ctx context.Context, p state.Pruning, next statetest.PruneFunc) (state.RowPosition, error) {
	if w.losesPasses.Load() && p.From != (state.RowPosition{}) {
		return state.RowPosition{}, statetest.ErrUnknown
	}
	return next(ctx, p)
}

// withKeyedCounter runs a test in fake time, with a store that prunes and with one that does not. The counter has answered a call with
// the key "first".
func withKeyedCounter(t *testing.T, f func(t *testing.T, w *keyedProbes)) {
	t.Parallel()
	t.Run("pruning", func(t *testing.T) { runKeyed(t, true, f) })
	t.Run("sweeps", func(t *testing.T) { runKeyed(t, false, f) })
}

func runKeyed(t *testing.T, prunes bool, f func(t *testing.T, w *keyedProbes)) {
	bubble.Test(t, func(t *testing.T) {
		store := memstate.New()
		w := &keyedProbes{prunes: prunes}
		w.faults = statetest.NewUnreliable(statetest.Wrap(store, statetest.Hooks{Prune: w.prune, WithoutPruning: !prunes}), nil)
		w.deletions = deletions{startProbes(t, 3, cajun.WithState(w.faults.Store())), store}
		w.a = w.counterOn(0, 1, "a")
		w.faults.SetReadPlan(func(_ context.Context, q state.RowQuery, isAnswer bool) error {
			if isAnswer && q.Spans[0].IsKey() {
				w.reads.Add(1)
			}
			return nil
		})
		w.add("first", 1)
		f(t, w)
	})
}

// add calls the counter with a key, and checks the sum in the reply.
func (w *keyedProbes) add(key string, want int64) {
	w.Helper()
	r, err := w.a.AddOnce(cajun.WithIdempotencyKey(testContext(w.TB), key), &probev1.AddRequest{Amount: 1})
	if err != nil || r.GetSum() != want {
		w.Fatalf("the call with the key %s returns %v, %v, want the sum %d", key, r, err, want)
	}
}

// seed lets the counter leave memory, and gives it n copies of its first key.
func (w *keyedProbes) seed(n int) {
	<-time.After(time.Minute)
	copyKey(w.TB, w.store, probev1cajun.CounterKind, key(w.a), n)
}

// keysLeft returns the number of the counter's keys in the store.
func (w *keyedProbes) keysLeft() (n int) {
	q := state.RowQuery{Actor: findStored(w.TB, w.store, probev1cajun.CounterKind, key(w.a)), Spans: []state.Span{state.PrefixSpan("k/")},
		Limit: 1000, KeysOnly: true}
	for {
		page, err := w.store.Rows(w.TB.Context(), q)
		if err != nil {
			w.Fatal(err)
		}
		n += len(page.Rows)
		if !page.More {
			return n
		}
		q.Spans[0].From = page.Rows[len(page.Rows)-1].Name + "\x00"
	}
}

// findStored returns the name of an actor in the store.
func findStored(t testing.TB, store state.Store, kind, key string) state.Actor {
	t.Helper()
	for n := range uint32(1024) {
		id := state.Shard{Kind: kind, Number: n}
		actors, err := store.Scan(journal.WithFirstRows(t.Context()), id, "", 1000)
		if err != nil {
			t.Fatal(err)
		}
		for _, a := range actors {
			if a.Key == key {
				return state.Actor{Shard: id, Key: key}
			}
		}
	}
	t.Fatalf("the actor %s is not stored", key)
	return state.Actor{}
}

// copyKey stores the reply for an actor's key "first" under the keys old-0 and so on. It writes as v0.3.0 does, which drops the plan
// of the sweep.
func copyKey(t testing.TB, store state.Store, kind, key string, n int) {
	t.Helper()
	c := state.Commit{Actor: findStored(t, store, kind, key)}
	record := new(statev1.ActorRecord)
	stored, err := state.Peek(t.Context(), store, c.Actor, &c.Fence)
	if err == nil {
		err = proto.Unmarshal(stored.Record, record)
	}
	record.KeySweep = nil
	if err == nil {
		c.Record, err = proto.Marshal(record)
	}
	if len(record.GetState()) > 0 {
		c.Agenda = new(state.Agenda)
	}
	for _, row := range stored.Rows {
		prefix, isFirst := strings.CutSuffix(row.Name, "first")
		for i := 0; isFirst && i < n && err == nil; stored.Version++ {
			for c.Version, c.Put = stored.Version, nil; i < n && len(c.Put) < store.Limits().Rows-1; i++ {
				c.Put = append(c.Put, state.Row{Name: fmt.Sprint(prefix, "old-", i), Value: row.Value})
			}
			err = store.Commit(t.Context(), []state.Commit{c})
		}
	}
	if err != nil {
		t.Fatal(err)
	}
}

// TestManyKeys checks that all keys are honoured for a day, and that they leave the store without further calls, although the owner
// is killed meanwhile.
func TestManyKeys(t *testing.T) {
	withKeyedCounter(t, func(t *testing.T, w *keyedProbes) {
		n := rounds(16<<10+1, 1_000_000)
		w.seed(n)
		for i := range int64(50) {
			w.add(fmt.Sprint("old-", i*int64(n)/50), 1)
			w.add(fmt.Sprint("new-", i), 2+i)
		}
		if reads := w.reads.Load(); reads > 100 {
			t.Errorf("100 calls have needed %d reads", reads)
		}
		<-time.After(time.Minute)
		w.skip(23 * time.Hour)
		w.add("new-0", 2)
		if left := w.keysLeft(); left != n+51 {
			t.Fatalf("%d of %d keys are left before their time", left, n+51)
		}
		owner := w.Owner(w.a)
		steps := new(atomic.Int64)
		w.faults.SetReadPlan(func(_ context.Context, _ state.RowQuery, isAnswer bool) error {
			if isAnswer && steps.Add(1) > 20 {
				return statetest.ErrReadLost
			}
			return nil
		})
		w.losesPasses.Store(true)
		w.skip(4 * time.Hour)
		if left := w.keysLeft(); left == 0 || left >= n {
			t.Fatalf("%d keys are left after the first steps", left)
		}
		w.Kill(owner)
		w.faults.SetReadPlan(nil)
		w.losesPasses.Store(false)
		w.Restart(owner)
		<-time.After(time.Minute)
		w.skip(time.Hour)
		if found := w.traces(t, key(w.a)); count(found, "row") > 0 || count(found, "agenda") > 0 {
			t.Errorf("%d things are left, for example %q", len(found), found[len(found)-1])
		}
	})
}

func TestKeysOfMailboxShareARead(t *testing.T) {
	withKeyedCounter(t, func(t *testing.T, w *keyedProbes) {
		w.seed(1000)
		gate := w.hold("wait")
		async(func() (any, error) { return w.a.Add(t.Context(), &probev1.AddRequest{Script: "wait"}) })
		receive(t, "the handler", gate.entered)
		var calls []<-chan answer[*probev1.AddReply]
		for _, key := range []string{"new", "old-999", "new", "other"} {
			calls = append(calls, async(func() (*probev1.AddReply, error) {
				return w.a.AddOnce(cajun.WithIdempotencyKey(t.Context(), key), &probev1.AddRequest{Amount: 1})
			}))
			<-time.After(10 * time.Millisecond)
		}
		gate.release()
		for i, want := range []int64{2, 1, 2, 3} {
			if got := receive(t, "a reply", calls[i]); got.err != nil || got.value.GetSum() != want {
				t.Errorf("call %d returns %v, %v", i, got.value, got.err)
			}
		}
		if reads := w.reads.Load(); reads != 1 {
			t.Errorf("%d reads", reads)
		}
	})
}

// TestKeysWithFaults repeats keyed calls from clients, handlers and Atomically, while reads and commits are lost and nodes are killed.
func TestKeysWithFaults(t *testing.T) {
	withKeyedCounter(t, func(t *testing.T, w *keyedProbes) {
		w.seed(1000)
		random := statetest.Random(1+seed.First(t), 0.05)
		chance := seed.For(t)
		w.faults.SetPlan(func(write statetest.Write) statetest.Fate {
			if len(write.Commits) == 0 || write.Commits[0].Actor.Shard.Kind != probev1cajun.CounterKind {
				return statetest.Deliver // a node must be able to start
			}
			return random(write)
		})
		w.faults.SetReadPlan(func(context.Context, state.RowQuery, bool) error {
			time.Sleep(chance.Below(3 * time.Millisecond))
			if chance.IntN(8) == 0 {
				return statetest.ErrReadLost
			}
			return nil
		})
		n := rounds(60, 1500)
		add := func(ctx context.Context, from cajun.Caller, name string) error {
			_, err := counterFrom(from, key(w.a)).AddOnce(cajun.WithIdempotencyKey(ctx, name), &probev1.AddRequest{Amount: 1})
			return err
		}
		ways := []func(ctx context.Context, name string) error{
			func(ctx context.Context, name string) error { return add(ctx, w.Node(0), name) },
			func(ctx context.Context, name string) error {
				return cajun.Atomically(ctx, w.Node(0), func(ctx context.Context) error { return add(ctx, w.Node(0), name) })
			},
			func(ctx context.Context, name string) error {
				w.on(name, func(ctx context.Context, self *cajun.Self) error { return add(ctx, self, name) })
				_, err := counterFrom(w.Node(0), "root-"+name).AddOnce(ctx, &probev1.AddRequest{Script: name})
				return err
			},
		}
		var clients sync.WaitGroup
		for c, way := range ways {
			clients.Go(func() {
				for i := range 2 * n {
					name := fmt.Sprint("old-", chance.IntN(1000))
					if i%2 == 0 {
						name = fmt.Sprint("new-", (i/2+c)%n)
					}
					for attempt := 1; ; attempt++ {
						if err := way(testContext(t), name); err == nil {
							break
						} else if attempt == 20 {
							t.Errorf("the call with the key %s fails: %v", name, err)
							return
						}
						time.Sleep(time.Second)
					}
				}
			})
		}
		for node := range 4 {
			time.Sleep(chance.Below(time.Second))
			w.Crash(1 + node%2)
		}
		clients.Wait()
		w.faults.SetPlan(nil)
		w.faults.Flush()
		if r, err := w.a.Get(testContext(t), &probev1.GetRequest{}); err != nil || r.GetSum() != int64(1+n) {
			t.Errorf("the counter has %v, %v, want the sum %d", r, err, 1+n)
		}
	})
}

// TestLostReadIsNoReply loses the reads for a keyed call of a handler. Its error must not become the stored reply of that handler.
func TestLostReadIsNoReply(t *testing.T) {
	withKeyedCounter(t, func(t *testing.T, w *keyedProbes) {
		w.seed(1000)
		w.faults.SetReadPlan(func(context.Context, state.RowQuery, bool) error { return statetest.ErrReadLost })
		w.on("call", func(ctx context.Context, self *cajun.Self) error {
			_, err := counterFrom(self, key(w.a)).AddOnce(cajun.WithIdempotencyKey(ctx, "old-999"), &probev1.AddRequest{Amount: 1})
			return err
		})
		call := func() error {
			ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
			defer cancel()
			_, err := counterFrom(w.Node(0), "root").AddOnce(cajun.WithIdempotencyKey(ctx, "outer"), &probev1.AddRequest{Script: "call"})
			return err
		}
		if call() == nil {
			t.Error("the call has succeeded without a read")
		}
		w.faults.SetReadPlan(nil)
		if err := call(); err != nil || w.runsOf(key(w.a)) != 1 {
			t.Errorf("the repeat returns %v, and the counter has run %d times", err, w.runsOf(key(w.a)))
		}
	})
}

func TestFewKeysLeaveWithoutCalls(t *testing.T) {
	withKeyedCounter(t, func(t *testing.T, w *keyedProbes) {
		w.Advance(27 * time.Hour)
		if w.keysLeft() != 0 {
			t.Error("the key of an actor without other work stays")
		}
		w.on("set", func(ctx context.Context, self *cajun.Self) error {
			return cajun.Schedule(ctx, counterFrom(self, self.Key()).Note, &probev1.AddRequest{Amount: 10}, cajun.Timer{Name: "t", After: 100 * time.Hour})
		})
		if _, err := w.a.Add(testContext(t), &probev1.AddRequest{Script: "set"}); err != nil {
			t.Fatal(err)
		}
		synctest.Wait()
		for sum := range int64(2) {
			w.add("first", 2+sum)
			if sum == 1 {
				w.Kill(w.Owner(w.a))
				if w.prunes { // only the owner of a shard prunes it, and Advance waits for owners only where work is due
					<-time.After(time.Minute)
				}
			}
			w.Advance(27 * time.Hour)
			if w.keysLeft() != 0 {
				t.Error("the key of an actor with a timer stays")
			}
		}
		w.Advance(50 * time.Hour)
		if w.reads.Load() != 0 || w.runsOf(key(w.a)) != 5 {
			t.Errorf("%d reads and %d runs", w.reads.Load(), w.runsOf(key(w.a)))
		}
	})
}

// TestDeletedActorWithManyKeys checks the time of the tombstone in docs/data.md.
func TestDeletedActorWithManyKeys(t *testing.T) {
	withKeyedCounter(t, func(t *testing.T, w *keyedProbes) {
		w.seed(1000)
		w.skip(10 * time.Hour)
		w.on("delete", func(ctx context.Context, self *cajun.Self) error { return self.Delete(ctx) })
		if _, err := w.a.AddOnce(cajun.WithIdempotencyKey(testContext(t), "last"), &probev1.AddRequest{Script: "delete"}); err != nil {
			t.Fatal(err)
		}
		for hour := 1; hour <= 27; hour++ {
			w.skip(time.Hour - time.Minute)
			if hour == 23 && w.keysLeft() != 1 {
				t.Errorf("%d keys are left, want the last one", w.keysLeft())
			}
		}
		if found := w.traces(t, key(w.a)); len(found) > 0 {
			t.Errorf("the store still has %q", found)
		}
	})
}

// BenchmarkKeys measures an actor that has stored idempotency keys in PostgreSQL: its load, and calls with new keys. The last line has
// the rate at which the keys leave the store a day later.
func BenchmarkKeys(b *testing.B) {
	for _, n := range []int{0, 16_000, 1_000_000} {
		b.Run(fmt.Sprint("keys=", n), func(b *testing.B) {
			store, err := pgstate.Open(b.Context(), pgtest.New(b, "").Conn)
			if err != nil {
				b.Fatal(err)
			}
			b.Cleanup(func() { store.Close() })
			benchmarkKeys(b, store, n)
		})
	}
}

type keyedNote struct {
	probev1cajun.UnimplementedNote
	state *probev1.NoteState
}

func (n keyedNote) EditOnce(context.Context, *probev1.NoteRequest) (*probev1.NoteReply, error) {
	n.state.Edits++
	return &probev1.NoteReply{Edits: n.state.GetEdits()}, nil
}

func benchmarkKeys(b *testing.B, store state.Store, n int) {
	host := probev1cajun.HostNote(func(_ *cajun.Self, s *probev1.NoteState) (keyedNote, error) { return keyedNote{state: s}, nil })
	node := cajuntest.Start(b, 1, host, cajun.WithState(store)).Node(0)
	pid := probev1cajun.NewNotePid(node, "bench")
	next := new(atomic.Int64)
	call := func(key string) {
		if _, err := pid.EditOnce(cajun.WithIdempotencyKey(b.Context(), key), new(probev1.NoteRequest)); err != nil {
			b.Error(err)
		}
	}
	call("first")
	copyKey(b, store, probev1cajun.NoteKind, "bench", n)
	call("second")
	id := findStored(b, store, probev1cajun.NoteKind, "bench")
	actors := engine.PartsOf(extend.Engine(node)).Actors()
	b.Run("load", func(b *testing.B) {
		b.ReportAllocs()
		for b.Loop() {
			if _, fail := (actor.Inspector{System: actors}).Inspect(b.Context(), id); fail != nil {
				b.Fatal(fail)
			}
		}
	})
	for _, callers := range []int{1, 64} {
		b.Run(fmt.Sprint("callers=", callers), func(b *testing.B) {
			b.ReportAllocs()
			end := next.Load() + int64(b.N)
			var all sync.WaitGroup
			for range callers {
				all.Go(func() {
					for i := next.Add(1); i <= end; i = next.Add(1) {
						call(fmt.Sprint("new-", i))
					}
				})
			}
			all.Wait()
		})
	}
	began := time.Now()
	if err := actors.Clock.AdvanceTo(b.Context(), actors.Clock.Now()+int64(27*time.Hour)); err != nil {
		b.Fatal(err)
	}
	actors.PruneKeys(b.Context())
	b.Logf("%.0f expired keys per second", float64(int64(n)+next.Load())/time.Since(began).Seconds())
}
