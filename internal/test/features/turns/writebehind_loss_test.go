package turns

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/state"
)

// This file checks what can lose a write-behind turn, and what cannot.

func TestCrashTakesBackStateAndTimersTogether(t *testing.T) {
	withRooms(t, 2, func(w *rooms) {
		arm := func(points int64, after time.Duration) *move {
			return w.with(1, func(ctx context.Context, r *room) error {
				return cajun.Schedule(ctx, r.me().Tick, &move{Points: points}, cajun.Timer{Name: "offline", After: after})
			})
		}
		w.call(w.room("a").Input, arm(100, 30*time.Second))
		<-time.After(1001 * time.Millisecond)
		w.call(w.room("a").Input, arm(5000, 40*time.Second))

		w.killOwner("a")
		w.wantScore("a", 1)
		<-time.After(time.Minute)
		w.wantScore("a", 101)
	})
}

func TestLostTickRunsAgain(t *testing.T) {
	withRooms(t, 2, func(w *rooms) {
		w.call(w.room("a").Add, w.with(1, func(ctx context.Context, r *room) error {
			return cajun.Schedule(ctx, r.me().Tick, &move{Points: 10}, cajun.Timer{Name: "once", After: time.Second})
		}))
		<-time.After(1100 * time.Millisecond)
		w.wantScore("a", 11)
		w.wantStored("a", 1)

		w.killOwner("a")
		<-time.After(10 * time.Second)
		w.wantStored("a", 11)
	})
}

func TestDrainLosesNothing(t *testing.T) {
	for _, stall := range []time.Duration{0, 12 * time.Second} {
		t.Run(fmt.Sprint("the store stalls for ", stall), func(t *testing.T) {
			withRooms(t, 2, func(w *rooms) {
				w.leaveUnstored("a", 1)
				w.store.stall(stall)
				w.Must(w.Node(w.Owner(w.room("a"))).Drain(w.TB.Context()))
				w.wantScore("a", 1)
			})
		})
	}
}

func TestCloseStoresWhatItCan(t *testing.T) {
	for stall, want := range map[time.Duration]int64{500 * time.Millisecond: 1, time.Hour: 0} {
		t.Run(fmt.Sprint("the store stalls for ", stall), func(t *testing.T) {
			withRooms(t, 1, func(w *rooms) {
				w.leaveUnstored("a", 1)
				w.store.stall(stall)
				began := time.Now()
				w.Must(w.Node(0).Close())

				w.wantStored("a", want)
				if took := time.Since(began); took > 2*time.Second {
					w.Errorf("Close has taken %v", took)
				}
				if warns := w.log.Has("write-behind turns cannot be stored"); warns != (want == 0) {
					w.Errorf("the node has warned of a loss: %v", warns)
				}
			})
		})
	}
}

func TestMovesUnderLoadLoseNothing(t *testing.T) {
	withRooms(t, 1, func(w *rooms) {
		w.store.set(func(_ context.Context, commit func() error) error {
			<-time.After(30 * time.Millisecond)
			return commit()
		})
		moved := make(chan error)
		go func() {
			var err error
			for i := range 3 {
				w.Add()
				<-time.After(time.Second)
				err = errors.Join(err, w.Node(i).Drain(w.TB.Context()))
			}
			moved <- err
		}()

		for want := int64(1); ; want++ {
			if got := w.call(w.room("a").Input, &move{Points: 1}); got != want {
				w.Errorf("input %d returns %d", want, got)
				want = got
			}
			select {
			case err := <-moved:
				w.Must(err)
				return
			case <-time.After(7 * time.Millisecond):
			}
		}
	})
}

// TestStuckNeighbourLosesNothing lets a handler of the same shard use up the time of a drain.
func TestStuckNeighbourLosesNothing(t *testing.T) {
	withRooms(t, 2, func(w *rooms) {
		owner := w.Owner
		w.leaveUnstored("a", 1)
		shard, _ := w.Node(0).Cluster().Owner(w.room("a"))
		neighbour := ""
		for i := 0; neighbour == ""; i++ {
			if other, _ := w.Node(0).Cluster().Owner(w.room(fmt.Sprint(i))); other.Number == shard.Number {
				neighbour = fmt.Sprint(i)
			}
		}
		w.Must(w.room(neighbour).Tick(w.TB.Context(), w.with(0, func(context.Context, *room) error {
			<-w.TB.Context().Done()
			return nil
		})))
		<-time.After(tick)

		ctx, cancel := context.WithTimeout(w.TB.Context(), time.Second)
		defer cancel()
		_ = w.Node(owner(w.room("a"))).Drain(ctx) // its time is over
		w.wantStored("a", 1)
	})
}

func TestEndOfInstanceLosesNothing(t *testing.T) {
	fails := func(s roomScript) func(*rooms) {
		return func(w *rooms) {
			if _, err := w.room("a").Report(w.TB.Context(), w.with(100, s)); err == nil {
				w.Error("the call has succeeded")
			}
		}
	}
	for name, end := range map[string]func(*rooms){
		"an error": fails(func(context.Context, *room) error { return errors.New("refused") }),
		"a panic":  fails(func(context.Context, *room) error { panic("ouch") }),
		"an abandoned handler": func(w *rooms) {
			w.store.stall(5*time.Minute + 50*time.Second) // so that the turn is still unstored
			fails(func(context.Context, *room) error {
				<-w.TB.Context().Done()
				return nil
			})(w)
			<-time.After(6 * time.Minute)
			if !w.log.Has("abandon") {
				w.Error("the handler was not abandoned")
			}
		},
		"a refused unique value": func(w *rooms) {
			takeName := func(_ context.Context, r *room) error {
				r.state.Name = new("taken")
				return nil
			}
			w.call(w.room("b").Add, w.with(0, takeName))
			fails(takeName)(w)
		},
		"Passivate": func(w *rooms) {
			w.call(w.room("a").Report, w.with(0, func(_ context.Context, r *room) error {
				r.self.Passivate()
				return nil
			}))
			<-time.After(tick)
			w.wantStored("a", 1)
		},
		"the idle timeout": func(w *rooms) {
			<-time.After(15 * time.Second)
			w.wantStored("a", 1)
		},
		"a jump of the test's clock": func(w *rooms) {
			w.Advance(2 * time.Second)
			w.wantStored("a", 1)
		},
	} {
		t.Run(name, func(t *testing.T) {
			withRooms(t, 1, func(w *rooms) {
				w.leaveUnstored("a", 1)
				end(w)
				w.wantScore("a", 1)
				<-time.After(time.Minute)
				w.wantStored("a", 1)
			}, cajun.WithLeaseTTL(time.Hour))
		})
	}
}

func TestEvictionLosesNothing(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	h := new(heap)
	withRooms(t, 1, func(w *rooms) {
		w.leaveUnstored("a", 1)
		h.live.Store(memoryLimit)
		<-time.After(3 * time.Second)
		if w.metric("cajun_actors") != 0 {
			w.Fatal("the actor was not evicted")
		}
		w.wantStored("a", 1)
	}, h.option())
}

func TestFailedCommitIsRetried(t *testing.T) {
	lost := errors.New("the connection is lost")
	var writes atomic.Int64
	for name, f := range map[string]commitFault{
		"the store is full":        func(context.Context, func() error) error { return state.ErrFull },
		"the store is unreachable": func(context.Context, func() error) error { return lost },
		"the answers are lost": func(_ context.Context, commit func() error) error {
			_ = commit()
			return lost
		},
		"each write is lost, and no probe": func(_ context.Context, commit func() error) error {
			if writes.Add(1)%2 == 1 {
				return lost
			}
			return commit()
		},
	} {
		t.Run(name, func(t *testing.T) {
			withRooms(t, 1, func(w *rooms) {
				w.store.set(f)
				for want := int64(1); want <= 10; want++ {
					if got := w.call(w.room("a").Input, &move{Points: 1}); got != want {
						w.Fatalf("input %d returns %d", want, got)
					}
					<-time.After(time.Second)
				}

				w.store.set(nil)
				<-time.After(3 * time.Second)
				w.wantStored("a", 10)
			})
		})
	}
}

func TestCommitThatCanNeverSucceedIsReported(t *testing.T) {
	withRooms(t, 1, func(w *rooms) {
		w.call(w.room("a").Add, w.with(1, func(ctx context.Context, r *room) error {
			return cajun.Schedule(ctx, r.me().Note, &move{Points: 100}, cajun.Timer{Name: "end", After: 10 * time.Second})
		}))
		w.store.set(func(context.Context, func() error) error { return state.ErrInvalid })
		w.call(w.room("a").Input, w.with(1, func(ctx context.Context, r *room) error { return cajun.Unschedule(ctx, r.me(), "end") }))
		<-time.After(2 * time.Second)
		w.store.set(nil)

		if !w.log.Has("write-behind turns cannot be stored") {
			w.Error("no warning tells of the loss")
		}
		<-time.After(10 * time.Second)
		w.wantStored("a", 101)
	})
}

// TestTurnWaitsForOrdinaryTurn checks that no reply shows a turn that the store then refuses, and that none is lost with it.
func TestTurnWaitsForOrdinaryTurn(t *testing.T) {
	withRooms(t, 1, func(w *rooms) {
		w.call(w.room("a").Add, &move{Points: 1})
		w.store.set(func(context.Context, func() error) error {
			w.store.set(nil)
			<-time.After(time.Second)
			return state.ErrFull
		})
		refused := make(chan error)
		go func() {
			_, err := w.room("a").Nudge(w.TB.Context(), &move{Points: 100})
			refused <- err
		}()
		<-time.After(tick)

		want := int64(1)
		reply, err := w.room("a").Input(w.TB.Context(), &move{Points: 10})
		if err == nil {
			want = reply.GetScore()
		}
		if <-refused == nil {
			w.Error("the ordinary turn was not refused")
		}
		w.wantScore("a", want)
	})
}

// TestUniqueValueIsTakenAgainAfterStagedRelease lets the turn that takes the value follow the release before that is flushed.
func TestUniqueValueIsTakenAgainAfterStagedRelease(t *testing.T) {
	withRooms(t, 1, func(w *rooms) {
		take := func(_ context.Context, r *room) error {
			r.state.Name = new("mine")
			return nil
		}
		release := w.with(1, func(_ context.Context, r *room) error {
			<-time.After(2 * tick)
			r.state.Name = nil
			return nil
		})
		w.call(w.room("a").Add, w.with(1, take))
		released := make(chan error)
		go func() {
			_, err := w.room("a").Nudge(w.TB.Context(), release)
			released <- err
		}()
		<-time.After(tick)

		w.call(w.room("a").Report, w.with(10, take))
		w.Must(<-released)
		w.wantStored("a", 12)

		_, err := w.room("b").Add(w.TB.Context(), w.with(1, take))
		if connect.CodeOf(err) != connect.CodeAlreadyExists {
			w.Errorf("another room takes the same value, and gets %v", err)
		}
		<-time.After(2 * time.Minute)
		w.wantScore("a", 12)
	})
}

// TestMoveWaitsForAbsentStore adds a node, so that one of the two shards has to move.
func TestMoveWaitsForAbsentStore(t *testing.T) {
	withRooms(t, 1, func(w *rooms) {
		keys := []string{"a", "b", "c", "d", "e", "f"}
		hasMoved := func(key string) bool { return w.Owner(w.room(key)) != 0 }
		for _, key := range keys {
			w.leaveUnstored(key, 1)
		}
		w.Add()
		w.store.set(func(context.Context, func() error) error { return context.DeadlineExceeded })

		const rounds = 200
		for range rounds {
			<-time.After(3 * time.Second) // less than the idle timeout
			for _, key := range keys {
				w.call(w.room(key).Input, &move{Points: 1})
			}
		}
		if slices.ContainsFunc(keys, hasMoved) {
			w.Error("a room has moved without the store")
		}

		w.store.set(nil)
		<-time.After(2 * time.Minute)
		for _, key := range keys {
			w.wantScore(key, 1+rounds)
		}
		if !slices.ContainsFunc(keys, hasMoved) {
			w.Error("no room has moved after the return of the store")
		}
	})
}

func TestStoppingNodeDoesNotWaitForPostponedMove(t *testing.T) {
	withRooms(t, 1, func(w *rooms) {
		for _, key := range []string{"a", "b", "c", "d", "e", "f"} {
			w.leaveUnstored(key, 1)
		}
		w.Add()
		w.store.stall(time.Hour)
		<-time.After(time.Minute)

		began := time.Now()
		_ = w.Node(0).Drain(w.TB.Context()) // it may report the store
		if took := time.Since(began); took > time.Minute {
			w.Errorf("the drain has taken %v", took)
		}
		if !w.log.Has("a shard moves before its write-behind turns are stored") {
			w.Error("no warning tells of the loss")
		}
	})
}
