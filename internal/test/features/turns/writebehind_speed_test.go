package turns

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/encoding/protowire"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
)

// This file checks that write-behind turns neither wait for the store nor keep it busy.

const tick = 50 * time.Millisecond

// startTicks lets a room add a point in each tick.
func (w *rooms) startTicks(key string) {
	w.call(w.room(key).Add, w.with(0, func(ctx context.Context, r *room) error {
		return cajun.Schedule(ctx, r.me().Tick, &move{Points: 1}, cajun.Timer{Name: "tick", After: tick, Every: tick})
	}))
}

func TestChangeIsStoredWithinItsTime(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	withRooms(t, 1, func(w *rooms) {
		w.leaveUnstored("a", 1)
		w.call(w.room("a").Input, &move{Points: 2}) // its shorter time counts for both turns
		w.wantScore("a", 3)

		<-time.After(800 * time.Millisecond)
		w.wantStored("a", 0)
		if age := w.metric("cajun_write_behind_oldest_seconds"); age != 0.8 {
			w.Errorf("the gauge shows %v s, want 0.8", age)
		}

		<-time.After(201 * time.Millisecond)
		w.wantStored("a", 3)
		if age := w.metric("cajun_write_behind_oldest_seconds"); age != 0 {
			w.Errorf("the gauge shows %v s after the commit", age)
		}
	})
}

func TestRoomCommitsOncePerSecond(t *testing.T) {
	withRooms(t, 1, func(w *rooms) {
		w.startTicks("a")
		events, err := w.room("a").Events(w.TB.Context(), &move{})
		w.Must(err)
		followScores(w, events)
		followScores(w, cajun.Watch(w.TB.Context(), w.room("a").Get, &move{}))

		before := len(w.store.history("a"))
		for range 5 * 20 {
			for range 8 {
				w.call(w.room("a").Input, &move{Points: 1000})
			}
			<-time.After(tick)
		}
		<-time.After(tick / 2)

		w.wantScore("a", 800*1000+100)
		if commits := len(w.store.history("a")) - before; commits < 4 || commits > 6 {
			w.Errorf("5 s have taken %d commits", commits)
		}
	})
}

func TestActorsShareTransactions(t *testing.T) {
	withRooms(t, 1, func(w *rooms) {
		w.store.set(func(_ context.Context, commit func() error) error {
			<-time.After(time.Millisecond)
			return commit()
		})
		const twins = 200
		for i := range twins {
			w.call(w.room(fmt.Sprint(i)).Input, &move{Points: 1})
			<-time.After(time.Second / twins)
		}
		<-time.After(time.Second + tick)

		for i := range twins {
			w.wantStored(fmt.Sprint(i), 1)
		}
		w.store.mu.Lock()
		defer w.store.mu.Unlock()
		if w.store.transactions > twins/4 {
			w.Errorf("%d actors have taken %d transactions", twins, w.store.transactions)
		}
	})
}

// TestAbsentStoreStallsNothing also lets writes time out, and keeps ordinary commits of other actors waiting.
func TestAbsentStoreStallsNothing(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	withRooms(t, 1, func(w *rooms) {
		a := w.room("a")
		w.startTicks("a")
		watched := followScores(w, cajun.Watch(w.TB.Context(), a.Get, &move{}))
		<-time.After(tick / 2)
		w.store.stall(12 * time.Second)
		for i := range 20 {
			w.Must(w.room(fmt.Sprint(i)).Tick(w.TB.Context(), &move{Points: 1}))
		}

		<-time.After(2 * time.Second)
		began := time.Now()
		events, err := a.Events(w.TB.Context(), &move{})
		w.Must(err)
		streamed := followScores(w, events)
		const rounds = 90
		for range rounds {
			w.call(a.Input, &move{Points: 500})
			<-time.After(tick / 10) // a node measures its waits only while evaluations follow each other closely
			want := w.call(a.Input, &move{Points: 500})
			w.wantScore("a", want)
			<-time.After(2*tick - tick/10)
			if watched.get() < want || streamed.get() < want {
				w.Fatalf("after %v, the watch shows %d and the stream %d, want %d", time.Since(began), watched.get(), streamed.get(), want)
			}
		}
		if took := time.Since(began); took != rounds*2*tick {
			w.Errorf("the calls have waited for %v", took-rounds*2*tick)
		}
		if age := w.metric("cajun_write_behind_oldest_seconds"); age < 10 {
			w.Errorf("the gauge shows %v s", age)
		}

		want := int64(rounds*1000 + 11*20)
		w.wantScore("a", want)
		<-time.After(3 * time.Second)
		if got := w.store.score("a"); got < want {
			w.Errorf("the store has %d after its return, want at least %d", got, want)
		}
	})
}

func TestOrdinaryCallBlocksOnlyUntilItsDeadline(t *testing.T) {
	withRooms(t, 1, func(w *rooms) {
		w.leaveUnstored("a", 1)
		w.store.stall(4 * time.Second)

		began := time.Now()
		ctx, cancel := context.WithTimeout(w.TB.Context(), time.Second)
		defer cancel()
		_, err := w.room("a").Nudge(ctx, &move{Points: 100})
		if connect.CodeOf(err) != connect.CodeDeadlineExceeded || cajun.OutcomeOf(err) == guarantee.Answered {
			w.Errorf("the ordinary call returns %v", err)
		}

		got := w.call(w.room("a").Input, &move{Points: 1})
		if got != 2 || time.Since(began) > 1100*time.Millisecond {
			w.Errorf("the next input returns %d after %v", got, time.Since(began))
		}
	})
}

func TestUnstoredTurnsHaveBound(t *testing.T) {
	withRooms(t, 1, func(w *rooms) {
		setTimer := func(name string) {
			w.call(w.room("a").Report, w.with(1, func(ctx context.Context, r *room) error {
				return cajun.Schedule(ctx, r.me().Tick, &move{}, cajun.Timer{Name: name, After: time.Hour})
			}))
		}
		w.leaveUnstored("a", 1)
		w.store.stall(4 * time.Second)

		began := time.Now()
		const turns = 1000
		for range turns {
			setTimer("offline")
		}
		if time.Since(began) != 0 {
			w.Fatalf("turns that set the same timer have waited for %v", time.Since(began))
		}

		timers := 0
		for time.Since(began) == 0 && timers < turns {
			setTimer(fmt.Sprint(timers))
			timers++
		}
		if time.Since(began) != 4*time.Second {
			w.Errorf("%d different timers have waited for %v, want the end of the stall", timers, time.Since(began))
		}

		w.call(w.room("a").Add, &move{})
		w.wantStored("a", int64(1+turns+timers))
	})
}

func TestReadAtMostOnceNeedsNoCommit(t *testing.T) {
	withRooms(t, 1, func(w *rooms) {
		w.leaveUnstored("a", 1)
		w.call(w.room("a").Input, w.with(1, func(ctx context.Context, r *room) error {
			_, err := r.other("b").Peek(ctx, &move{})
			return err
		}))
		<-time.After(tick)

		w.wantScore("a", 2)
		w.wantStored("a", 0)
	})
}

// TestQueueWithRateRunsBesideTicks has an actor that is never without unstored turns.
func TestQueueWithRateRunsBesideTicks(t *testing.T) {
	withRooms(t, 1, func(w *rooms) {
		w.store.set(func(_ context.Context, commit func() error) error {
			<-time.After(tick + time.Millisecond)
			return commit()
		})
		w.startTicks("a")
		const rounds, points = 5, 1_000_000
		for range rounds {
			w.Must(w.room("a").Round(w.TB.Context(), &move{Points: points}))
		}

		// The rate counts a run until it has left. It commits its begin, its turn and its end, each behind up to three commits of ticks.
		<-time.After(rounds * (time.Second + 3*4*tick))
		if got := w.store.score("a") / points; got != rounds {
			w.Errorf("%d workflows have run, want %d", got, rounds)
		}
	})
}

// TestWorkflowDoesNotWaitForLaterBatch lets a workflow wake up during a flush, and a further turn begin a batch before that flush ends.
func TestWorkflowDoesNotWaitForLaterBatch(t *testing.T) {
	withRooms(t, 1, func(w *rooms) {
		var isPaid atomic.Bool
		began := time.Now()
		w.start("a", func(p *cajun.Process[*room]) error {
			p.Sleep("pause", 120*time.Second)
			return p.Step("pay", func(context.Context, string) error {
				isPaid.Store(true)
				return nil
			})
		})
		<-time.After(time.Until(began.Add(118 * time.Second)))
		w.call(w.room("a").Input, &move{Points: 1})
		w.store.stall(2500 * time.Millisecond)
		<-time.After(2200 * time.Millisecond)
		w.call(w.room("a").Report, &move{Points: 1})

		<-time.After(time.Second)
		if !isPaid.Load() {
			w.Error("the step has not run, although the store has answered")
		}
	})
}

func TestLargeStateCommitsOncePerSecond(t *testing.T) {
	for name, option := range map[string]cajun.Option{
		"without a memory limit": cajun.Options(),
		"with a memory limit":    new(heap).option(),
	} {
		t.Run(name, func(t *testing.T) {
			withRooms(t, 1, func(w *rooms) {
				w.call(w.room("a").Add, w.with(1, func(_ context.Context, r *room) error {
					field := protowire.AppendTag(nil, 15, protowire.BytesType)
					r.state.ProtoReflect().SetUnknown(protowire.AppendBytes(field, make([]byte, 256<<10)))
					return nil
				}))
				for range 5 * 20 {
					w.call(w.room("a").Input, &move{Points: 1})
					<-time.After(tick)
				}

				if commits := len(w.store.history("a")) - 1; commits < 4 || commits > 6 {
					w.Errorf("5 s have taken %d commits", commits)
				}
			}, option)
		})
	}
}
