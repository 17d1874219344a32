package engine_test

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/runtime/engine"
)

func nothing() *probev1.GetRequest { return new(probev1.GetRequest) }

// addTo adds 1 to a counter at EXACTLY_ONCE.
func addTo(ctx context.Context, from cajun.Caller, key, script string) error {
	_, err := probev1cajun.NewCounterPid(from, key).AddOnce(ctx, &probev1.AddRequest{Amount: 1, Script: script})
	return err
}

// adding returns a load in which each call changes another counter.
func adding(from cajun.Caller, name string, perSecond int, lasts time.Duration) load {
	return load{perSecond: perSecond, lasts: lasts, timeout: time.Second, call: func(ctx context.Context, i int) error {
		return addTo(ctx, from, fmt.Sprint(name, i), "")
	}}
}

// overloads are the ways to overload a narrow store. actors is the number that one call changes.
var overloads = []struct {
	name          string
	nodes, actors int
	loads         bool
	call          func(ctx context.Context, w *probes, key string) error
}{
	{"commits", 1, 1, false, func(ctx context.Context, w *probes, key string) error { return addTo(ctx, w.Node(0), key, "") }},
	{"loads", 1, 1, true, func(ctx context.Context, w *probes, key string) error { return addTo(ctx, w.Node(0), key, "") }},
	{"commits of two nodes", 2, 1, false, func(ctx context.Context, w *probes, key string) error { return addTo(ctx, w.Node(0), key, "") }},
	{"commits of transactions", 2, 2, false, func(ctx context.Context, w *probes, key string) error { return addTo(ctx, w.Node(0), key, "pair") }},
	{"loads of transactions", 2, 2, true, func(ctx context.Context, w *probes, key string) error { return addTo(ctx, w.Node(0), key, "pair") }},
	{"Atomically", 2, 2, false, func(ctx context.Context, w *probes, key string) error {
		return cajun.Atomically(ctx, w.Node(0), func(ctx context.Context) error {
			if err := addTo(ctx, w.Node(0), key, ""); err != nil {
				return err
			}
			return addTo(ctx, w.Node(0), key+"'", "")
		})
	}},
}

// TestOverload checks that a cluster finishes 90 % of its capacity at 2 and 10 times that, refuses the rest, and recovers.
func TestOverload(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	for i, o := range overloads {
		for _, times := range []int{2, 10} {
			if (!thorough.On() || bubble.RaceDetector) && (times == 10) != (i == 0) {
				continue
			}
			t.Run(fmt.Sprint(o.name, "/", times), func(t *testing.T) {
				withNarrowStore(t, o.nodes, func(t *testing.T, w *probes, s *narrowStore) {
					w.on("pair", func(ctx context.Context, self *cajun.Self) error { return addTo(ctx, w.Node(0), self.Key()+"'", "") })
					if o.loads {
						s.load.Store(int64(perActor))
					} else {
						s.commit.Store(int64(perActor))
					}
					calls := func(name string, perSecond int, lasts time.Duration) *loadResult {
						return load{perSecond, lasts, time.Second, func(ctx context.Context, i int) error { return o.call(ctx, w, fmt.Sprint(name, i)) }}.run(t)
					}
					const seconds = 6
					most := capacity / o.actors
					r := calls("flood", times*most, seconds*time.Second)
					t.Log(r)
					if r.steady < most*(seconds-1)*9/10 || r.failed > r.refused/10 || r.quickly < r.refused/2 {
						t.Errorf("%v, want 90 %% of %d, and quick refusals", r, most*(seconds-1))
					}
					calls("after", most/2, time.Second).wantAllGood(t, "after the load", 10*perActor)
				})
			})
		}
	}
}

// TestCallersWithTimeAreNotRefused checks that many callers who wait for their replies get no error, also beside an overload.
func TestCallersWithTimeAreNotRefused(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	for nodes := 1; nodes <= 2; nodes++ {
		t.Run(fmt.Sprint(nodes, " nodes"), func(t *testing.T) {
			withNarrowStore(t, nodes, func(t *testing.T, w *probes, s *narrowStore) {
				callers := rounds(1000, 10_000)
				// The default timeout is 30 s. Two nodes need more room, because they get only about equal parts of the store.
				s.commit.Store(int64(24 * time.Second / time.Duration(callers*nodes)))
				var all sync.WaitGroup
				r := new(loadResult)
				for i := range callers {
					all.Go(func() {
						for range 2 {
							r.add(addTo(t.Context(), w.Node(0), fmt.Sprint(i), ""), 0, false)
						}
					})
				}
				all.Wait()
				r.wantAllGood(t, "the callers", 0)
			})
		})
	}
	t.Run("beside an overload", func(t *testing.T) {
		withNarrowStore(t, 1, func(t *testing.T, w *probes, s *narrowStore) {
			s.commit.Store(int64(perActor))
			patient := adding(w.Node(0), "patient", capacity/4, 4*time.Second)
			patient.timeout = 30 * time.Second
			r := adding(w.Node(0), "flood", 3*capacity, 4*time.Second).beside(t, func() {
				patient.run(t).wantAllGood(t, "the patient callers", time.Second)
			})
			if r.refused == 0 {
				t.Errorf("the node was not overloaded: %v", r)
			}
		})
	})
}

// TestOutageRefusesNoPatientCallers checks that callers with time wait for the end of an outage, while others are refused.
func TestOutageRefusesNoPatientCallers(t *testing.T) {
	thorough.Slow(t, "it takes a second or more")
	withNarrowStore(t, 1, func(t *testing.T, w *probes, s *narrowStore) {
		const outage = 20 * time.Second
		patient := adding(w.Node(0), "patient", 20, outage)
		patient.timeout = 30 * time.Second
		adding(w.Node(0), "before", 100, time.Second).run(t)
		s.isAway.Store(true)
		time.AfterFunc(outage, func() { s.isAway.Store(false) })
		r := adding(w.Node(0), "hasty", 20, outage).beside(t, func() { patient.run(t).wantAllGood(t, "the patient callers", patient.timeout) })
		if r.refused == 0 {
			t.Errorf("the hasty callers: %v", r)
		}
	})
}

// TestBatchLeavesRoom checks that calls with a short timeout succeed while a batch job with much time fills the store.
func TestBatchLeavesRoom(t *testing.T) {
	withNarrowStore(t, 1, func(t *testing.T, w *probes, s *narrowStore) {
		s.commit.Store(int64(perActor / 2))
		users := adding(w.Node(0), "user", 40, 5*time.Second)
		batch := adding(w.Node(0), "batch", 1500, time.Second)
		users.timeout = 250 * time.Millisecond
		batch.timeout = time.Minute
		users.beside(t, func() { <-time.After(time.Second); batch.run(t).wantAllGood(t, "the batch", time.Minute) }).wantAllGood(t, "users", time.Second)
	})
}

// TestQueriesDuringOverload checks that a flood of queries keeps the capacity of the store for them.
func TestQueriesDuringOverload(t *testing.T) {
	thorough.Slow(t, "it takes a second or more")
	withNarrowStore(t, 1, func(t *testing.T, w *probes, s *narrowStore) {
		s.load.Store(int64(perActor))
		l := load{3 * capacity, 4 * time.Second, time.Second, func(ctx context.Context, _ int) error {
			_, _, err := probev1cajun.CountersByKey(w.Node(0)).Page(ctx, "")
			return err
		}}
		if r := l.run(t); r.steady < 3*capacity*9/10 || r.refused == 0 {
			t.Errorf("%v, want 90 %% of %d, and refusals", r, 3*capacity)
		}
	})
}

// TestRefusalAfterResend checks that a refused call has the outcome NotExecuted, although it was sent again while it waited.
func TestRefusalAfterResend(t *testing.T) {
	withNarrowStore(t, 1, func(t *testing.T, w *probes, s *narrowStore) {
		client := w.Client()
		s.commit.Store(int64(perActor))
		l := adding(client, "", 20*capacity, 250*time.Millisecond)
		l.timeout = 3 * time.Second
		if r := l.run(t); r.refused-r.quickly < capacity || r.failed > 0 {
			t.Errorf("%v, want only successes, and many refusals after a wait", r)
		}
	})
}

// TestRetryOutlivesRefusalOfEarlierCall repeats the key of a call that has timed out, and still waits in a deep mailbox.
func TestRetryOutlivesRefusalOfEarlierCall(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		client := startProbes(t, 1, hostClerk()).Client()
		call := func(ctx context.Context, takes, timeout time.Duration) error {
			ctx, cancel := context.WithTimeout(ctx, timeout)
			defer cancel()
			_, err := clerkServe.Call(ctx, cajun.NewPid(client, clerkKind, "busy"), wrapperspb.Int64(int64(takes)))
			return err
		}
		var others sync.WaitGroup
		defer others.Wait()
		begin := func(calls int, takes time.Duration) {
			for range calls {
				others.Go(func() { _ = call(t.Context(), takes, time.Minute) })
			}
			<-time.After(time.Second)
		}

		begin(200, 4*time.Millisecond) // the node learns the usual time
		begin(1, 6*time.Second)
		keyed := cajun.WithIdempotencyKey(t.Context(), "k")
		wantOutcome(t, call(keyed, 0, time.Second), guarantee.MaybeExecuted)
		begin(20, 25*time.Millisecond)
		if err := call(keyed, 0, time.Minute); err != nil {
			t.Error(err)
		}
	})
}

// TestCallerRefusesForFullNode checks that a node sends an overloaded one hardly more calls than that can finish.
func TestCallerRefusesForFullNode(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	withNarrowStore(t, 1, func(t *testing.T, w *probes, s *narrowStore) {
		client := w.Client()
		node := engine.PartsOf(extend.Engine(w.Node(0))).Actors()
		s.commit.Store(int64(perActor))
		var early, late uint64
		refused := func() uint64 { return node.Lanes()[0].Refused["commits"] }
		r := adding(client, "", 8*capacity, 5*time.Second).beside(t, func() {
			<-time.After(2 * time.Second)
			early = refused()
			<-time.After(2 * time.Second)
			late = refused()
		})
		if r.steady < 4*capacity*9/10 || int(late-early) > 3*capacity {
			t.Errorf("%v, and the node itself has refused %d in two seconds", r, late-early)
		}
		adding(client, "after", capacity/2, time.Second).run(t).wantAllGood(t, "after the load", 10*perActor)
	})
}

// TestBlockedHandlersAreNoOverload checks that any number of handlers can wait for something else at the same time.
func TestBlockedHandlersAreNoOverload(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	withNarrowStore(t, 1, func(t *testing.T, w *probes, _ *narrowStore) {
		w.on("slow", func(context.Context, *cajun.Self) error { <-time.After(900 * time.Millisecond); return nil })
		l := adding(w.Node(0), "", 1000, 2*time.Second)
		l.call = func(ctx context.Context, i int) error { return addTo(ctx, w.Node(0), fmt.Sprint(i), "slow") }
		l.run(t).wantAllGood(t, "slow handlers", 910*time.Millisecond)
	})
}

// TestOthersAreNotRefused checks that the calls of other methods and actors succeed beside a flood.
func TestOthersAreNotRefused(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	floods := map[string]func(ctx context.Context, w *probes, i int) error{
		"another method": func(ctx context.Context, w *probes, i int) error {
			_, err := counterFrom(w.Node(0), fmt.Sprint("flood", i)).Add(ctx, &probev1.AddRequest{Amount: 1})
			return err
		},
		"a slow kind": func(ctx context.Context, w *probes, i int) error {
			return w.callClerk(ctx, fmt.Sprint(i%200), 700*time.Millisecond)
		},
		"a busy actor": func(ctx context.Context, w *probes, _ int) error { return addTo(ctx, w.Node(0), "busy", "slow") },
		"transactions with a busy actor": func(ctx context.Context, w *probes, i int) error {
			return addTo(ctx, w.Node(0), fmt.Sprint("flood", i), "call busy")
		},
	}
	for name, call := range floods {
		t.Run(name, func(t *testing.T) {
			withNarrowStore(t, 1, func(t *testing.T, w *probes, s *narrowStore) {
				s.commit.Store(int64(perActor))
				w.on("slow", func(context.Context, *cajun.Self) error { <-time.After(700 * time.Millisecond); return nil })
				w.on("call busy", func(ctx context.Context, _ *cajun.Self) error { return w.callClerk(ctx, "busy", 50*time.Millisecond) })
				flood := load{3 * capacity, 4 * time.Second, time.Second, func(ctx context.Context, i int) error { return call(ctx, w, i) }}
				r := flood.beside(t, func() {
					adding(w.Node(0), "other", capacity/5, flood.lasts).run(t).wantAllGood(t, "the others", time.Second)
				})
				t.Log(r)
				if r.good == 0 || r.refused+r.failed == 0 {
					t.Errorf("the flood: %v, want successes and errors", r)
				}
			})
		})
	}
}

// TestBusyActorKeepsItsCapacity checks that the calls of a flooded actor do not all begin just before their deadlines.
func TestBusyActorKeepsItsCapacity(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	const turn, seconds = 10 * time.Millisecond, 6
	for _, inTransaction := range []bool{false, true} {
		t.Run(fmt.Sprint("in a transaction: ", inTransaction), func(t *testing.T) {
			withNarrowStore(t, 1, func(t *testing.T, w *probes, _ *narrowStore) {
				callBusy := func(ctx context.Context, _ int) error { return w.callClerk(ctx, "busy", turn) }
				l := load{300, seconds * time.Second, time.Second, callBusy}
				if inTransaction {
					w.on("call busy", func(ctx context.Context, _ *cajun.Self) error { return callBusy(ctx, 0) })
					l.call = func(ctx context.Context, i int) error { return addTo(ctx, w.Node(0), fmt.Sprint(i), "call busy") }
				}
				if r, most := l.run(t), int((l.lasts-time.Second)/turn); r.steady < most*9/10 {
					t.Errorf("%v, want 90 %% of %d", r, most)
				}
			})
		})
	}
}

// TestFloodedActor offers ten times its capacity to one actor.
func TestFloodedActor(t *testing.T) {
	const turn = 25 * time.Millisecond
	for _, level := range []guarantee.Level{guarantee.AtLeastOnce, guarantee.ExactlyOnce} {
		t.Run(level.String(), func(t *testing.T) {
			withNarrowStore(t, 1, func(t *testing.T, w *probes, _ *narrowStore) {
				to := func(key string) func(context.Context, int) error {
					return func(ctx context.Context, _ int) error { return w.callClerk(cajun.WithLevel(ctx, level), key, turn) }
				}
				w.on("call busy", func(ctx context.Context, _ *cajun.Self) error { return w.callClerk(ctx, "busy", 0) })
				nested := func(ctx context.Context, i int) error { return addTo(ctx, w.Node(0), fmt.Sprint(i), "call busy") }
				r := load{400, 5 * time.Second, time.Second, to("busy")}.beside(t, func() {
					<-time.After(2 * time.Second)
					load{10, time.Second / 2, time.Second, nested}.run(t).wantAllGood(t, "transactions", 3*turn)
					load{100, time.Second / 4, time.Second, to("other")}.run(t).wantAllGood(t, "another actor", time.Second)
					load{10, time.Second / 2, time.Minute, to("busy")}.run(t).wantAllGood(t, "callers with time", time.Second)
				})
				if r.steady < int(4*time.Second/turn)*9/10 || r.quickly < r.refused*3/4 {
					t.Errorf("%v, want 90 %% of the capacity, and most refusals at once", r)
				}
				<-time.After(turn)
				load{100, time.Second / 4, time.Second, to("busy")}.run(t).wantAllGood(t, "a burst after the flood", time.Second)
			})
		})
	}
}

// TestDueWorkSharesTheNode checks that timers and messages which are due together neither starve calls nor are starved.
func TestDueWorkSharesTheNode(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	const due = 5 * capacity
	for _, name := range []string{"timers", "timers of cold actors", "messages"} {
		t.Run(name, func(t *testing.T) {
			withNarrowStore(t, 1, func(t *testing.T, w *probes, s *narrowStore) {
				var ran atomic.Int64
				w.on("count", func(context.Context, *cajun.Self) error { ran.Add(1); return nil })
				w.on("due", func(ctx context.Context, self *cajun.Self) error {
					if name != "messages" {
						ran.Add(1)
						return nil
					}
					return counterFrom(w.Node(0), self.Key()+"'").NoteOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "count"})
				})
				midnight := w.now().Add(10 * time.Second)
				for i := range due {
					err := cajun.Schedule(t.Context(), counterFrom(w.Node(0), fmt.Sprint("timer", i)).NoteOnce,
						&probev1.AddRequest{Amount: 1, Script: "due"}, cajun.Timer{Name: "t", At: midnight})
					if err != nil {
						t.Fatal(err)
					}
				}
				<-time.After(midnight.Sub(w.now()) - time.Second)
				narrow := &s.commit
				if name == "timers of cold actors" {
					narrow = &s.load
				}
				narrow.Store(int64(perActor))
				adding(w.Node(0), "before", capacity/4, time.Second).run(t)
				adding(w.Node(0), "calm", capacity/10, 2*time.Second).run(t).wantAllGood(t, "calls beside the due work", time.Second)
				before := ran.Load()
				r := adding(w.Node(0), "flood", 2*capacity, 3*time.Second).run(t)
				t.Log(r, before, ran.Load())
				if n := int(ran.Load() - before); n < 3*capacity/15 || r.good < 3*capacity/8 {
					t.Errorf("%d ran beside these calls: %v", n, r)
				}
				<-time.After(20 * time.Second)
				if int(ran.Load()) != due {
					t.Errorf("%d have run, want %d", ran.Load(), due)
				}
			})
		})
	}
}

// fullLane makes the calls of two methods wait for their admission for several seconds. The result waits for the end of that.
func fullLane(t *testing.T, w *probes, s *narrowStore) (wait func()) {
	s.commit.Store(int64(perActor))
	var all sync.WaitGroup
	for i := range 5 * capacity {
		all.Go(func() {
			if err := addTo(t.Context(), w.Node(0), fmt.Sprint("filler", i), ""); err != nil {
				t.Error(err)
			}
		})
		if err := counterFrom(w.Node(0), fmt.Sprint("noted", i)).Note(t.Context(), &probev1.AddRequest{Amount: 1}); err != nil {
			t.Fatal(err)
		}
	}
	<-time.After(500 * time.Millisecond)
	return all.Wait
}

// TestRunningWorkGoesFirst checks that the call of a handler overtakes calls that wait for their admission, but no message.
func TestRunningWorkGoesFirst(t *testing.T) {
	withNarrowStore(t, 1, func(t *testing.T, w *probes, s *narrowStore) {
		var order []string
		for _, name := range []string{"new call", "message", "nested call"} {
			w.on(name, func(context.Context, *cajun.Self) error { order = append(order, name); return nil })
		}
		w.on("root", func(ctx context.Context, _ *cajun.Self) error { return addTo(ctx, w.Node(0), "a", "nested call") })
		wait := fullLane(t, w, s)
		newCall := async(func() (bool, error) { return true, addTo(t.Context(), w.Node(0), "a", "new call") })
		<-time.After(time.Millisecond)
		if err := counterFrom(w.Node(0), "a").Note(t.Context(), &probev1.AddRequest{Amount: 1, Script: "message"}); err != nil {
			t.Fatal(err)
		}
		ctx, cancel := context.WithTimeout(t.Context(), 2*time.Second)
		defer cancel()
		if _, err := counterFrom(w.Node(0), "root").AddSure(ctx, &probev1.AddRequest{Script: "root"}); err != nil {
			t.Error(err)
		}
		wait()
		if (<-newCall).err != nil || !slices.Equal(order, []string{"message", "nested call", "new call"}) {
			t.Errorf("the order is %q", order)
		}
	})
}

// TestGoneCallersBeginNothing checks that a call whose caller leaves while it waits for its admission costs no load and no turn.
func TestGoneCallersBeginNothing(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	withNarrowStore(t, 1, func(t *testing.T, w *probes, s *narrowStore) {
		loads := s.loads.Load()
		wait := fullLane(t, w, s)
		ctx, cancel := context.WithCancel(t.Context())
		time.AfterFunc(time.Second, cancel)
		err := addTo(ctx, w.Node(0), "a", "")
		wait()
		<-time.After(10 * time.Second)
		if loads = s.loads.Load() - loads; err == nil || w.runsOf("a") != 0 || int(loads) != 10*capacity {
			t.Errorf("got %v after %d runs and %d loads", err, w.runsOf("a"), loads)
		}
	})
}

// TestDrainDuringOverload checks that a node hands over its shards while calls and timers wait for their admission.
func TestDrainDuringOverload(t *testing.T) {
	withNarrowStore(t, 2, func(t *testing.T, w *probes, s *narrowStore) {
		wait := fullLane(t, w, s)
		began := time.Now()
		if err := w.Node(1).Drain(t.Context()); err != nil || time.Since(began) > 3*time.Second {
			t.Errorf("the drain has returned %v after %v", err, time.Since(began))
		}
		wait()
	})
}

// TestFloodEndsBesideSteadyCallers has callers who wait for their replies, and so never leave the actor idle. All of them have time.
func TestFloodEndsBesideSteadyCallers(t *testing.T) {
	const turn = 25 * time.Millisecond
	withNarrowStore(t, 1, func(t *testing.T, w *probes, _ *narrowStore) {
		call := func(ctx context.Context, _ int) error { return w.callClerk(ctx, "busy", turn) }
		var refused atomic.Int64
		var callers sync.WaitGroup
		defer callers.Wait()
		running, stop := context.WithCancel(t.Context())
		defer stop()
		for range 16 {
			callers.Go(func() {
				for running.Err() == nil {
					ctx, cancel := context.WithTimeout(t.Context(), time.Second)
					if call(ctx, 0) != nil {
						refused.Add(1)
						<-time.After(10 * turn)
					}
					cancel()
				}
			})
		}
		<-time.After(2 * time.Second)
		if refused.Load() > 0 {
			t.Fatalf("%d calls were refused before the flood", refused.Load())
		}
		if r := (load{400, time.Second / 4, time.Second, call}).run(t); r.refused == 0 {
			t.Fatalf("the actor was not flooded: %v", r)
		}
		<-time.After(15 * time.Second)
		refused.Store(0)
		<-time.After(5 * time.Second)
		if refused.Load() > 0 {
			t.Errorf("%d calls were refused long after the flood", refused.Load())
		}
		stop()
		if r := (load{400, 25 * time.Second, time.Second, call}).run(t); r.steady < int(24*time.Second/turn)*9/10 || r.quickly < r.refused*3/4 {
			t.Errorf("a long flood: %v, want 90 %% of the capacity, and most refusals at once", r)
		}
	})
}
