package turns

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/sleep"
	livev1 "github.com/cajun-go/cajun/internal/test/support/gen/live/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/live/v1/livev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/dispatch"
)

func numberedKeys(n int) (all []string) {
	for i := range n {
		all = append(all, fmt.Sprint("key", i))
	}
	return all
}

// repeat calls f from several goroutines for some time, and returns the number of calls.
func repeat(goroutines int, d time.Duration, f func(i int)) int {
	var all sync.WaitGroup
	var calls atomic.Int64
	end := time.Now().Add(d)
	for range goroutines {
		all.Go(func() {
			for time.Now().Before(end) {
				f(int(calls.Add(1)))
			}
		})
	}
	all.Wait()
	return int(calls.Load())
}

// counting returns code that takes some time, and counts in the text of its room.
func counting(d time.Duration) liveHandler {
	return func(_ context.Context, r *liveRoom, req *liveText) (*liveText, error) {
		<-time.After(d)
		r.state.Head++
		r.state.Text = fmt.Sprint(r.state.GetHead())
		return req, nil
	}
}

// hasLast compares the last result.
func (r *watchReader) hasLast(want string) {
	r.t.Helper()
	if got := r.take(); len(got) == 0 || got[len(got)-1] != want {
		r.t.Errorf("the reader has got %q, and the last one is not %q", got, want)
	}
}

func TestBusyActorHasFewRuns(t *testing.T) {
	for name, c := range map[string]struct {
		writers int
		runs    int64
	}{"ticks": {1, 200}, "rests behind a long mailbox": {100, 20}} {
		t.Run(name, func(t *testing.T) {
			withLiveRooms(t, func(t *testing.T, w *liveRooms) {
				r := w.watch(t.Context(), w.room("a").Get, new(liveText))
				req := w.with(counting(time.Millisecond))
				writes := repeat(c.writers, 2*time.Second, func(int) { w.run("a", req) })
				harness.Pass(time.Second)
				r.hasLast(fmt.Sprint(writes))
				if writes < 1900 || w.reads.Load() > c.runs+2 {
					t.Errorf("%d writes have had %d runs", writes, w.reads.Load())
				}
			})
		})
	}
}

// TestWatchesLeaveRoomInTheMailbox has many watches whose calls wait for an actor with a slow handler.
func TestWatchesLeaveRoomInTheMailbox(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	withLiveRooms(t, func(t *testing.T, w *liveRooms) {
		var writers sync.WaitGroup
		slow := w.with(counting(1200 * time.Millisecond))
		req := w.with(joining("a"))
		writers.Go(func() { w.run("a", slow) })
		harness.Pass(time.Millisecond)
		var readers []*watchReader
		for _, key := range numberedKeys(250) {
			readers = append(readers, w.watch(t.Context(), w.room(key).Get, req))
		}
		harness.Pass(time.Second)
		w.write("a", "last")
		writers.Wait()
		harness.Pass(10 * time.Second)
		for _, r := range readers {
			r.hasLast("last")
		}
	})
}

// TestLocksAfterSpoiledRuns has a handler during which one of its actors always changes.
func TestLocksAfterSpoiledRuns(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	withLiveRooms(t, func(t *testing.T, w *liveRooms) {
		r := w.watch(t.Context(), w.room("sum").Get, w.with(func(ctx context.Context, r *liveRoom, _ *liveText) (*liveText, error) {
			defer func() { <-time.After(20 * time.Millisecond) }()
			return r.other("a").Get(ctx, new(liveText))
		}))
		req := w.with(counting(time.Millisecond))
		writes := repeat(1, 3*time.Second, func(int) { w.run("a", req) })
		if got := r.take(); len(got) < 5 || writes < 2500 || w.metric("cajun_watch_locks_total") == 0 {
			t.Errorf("%d writes have had the results %q", writes, got)
		}
	})
}

// TestWatchGivesWay has a card that calls its board, while the watch that it has woken waits there for the card.
func TestWatchGivesWay(t *testing.T) {
	withLiveRooms(t, func(t *testing.T, w *liveRooms) {
		r := w.watch(t.Context(), w.room("board").Get, w.with(joining("card")))
		r.gets("")
		began := time.Now()
		w.run("card", w.with(func(ctx context.Context, r *liveRoom, _ *liveText) (*liveText, error) {
			r.state.Text = "moved"
			<-time.After(5 * time.Millisecond)
			return r.other("board").Get(ctx, new(liveText))
		}))
		if took := time.Since(began); took > 10*time.Millisecond {
			t.Errorf("the writer has needed %v", took)
		}
		r.gets("moved")
	})
}

func TestWatchesInADeadlock(t *testing.T) {
	withLiveRooms(t, func(t *testing.T, w *liveRooms) {
		slowly := func(key string) *liveText {
			return w.with(func(ctx context.Context, r *liveRoom, req *liveText) (*liveText, error) {
				<-time.After(5 * time.Millisecond)
				return joining(key)(ctx, r, req)
			})
		}
		w.write("a", "a")
		w.write("b", "b")
		a := w.watch(t.Context(), w.room("a").Get, slowly("b"))
		b := w.watch(t.Context(), w.room("b").Get, slowly("a"))
		harness.Pass(150 * time.Millisecond) // before the search for deadlocks
		a.has("ab")
		b.has("ba")
	})
}

func TestWatchOfCallsFromGoroutines(t *testing.T) {
	withLiveRooms(t, func(t *testing.T, w *liveRooms) {
		nested := w.with(joining("common"))
		r := w.watch(t.Context(), w.room("a").Get, w.with(func(ctx context.Context, r *liveRoom, _ *liveText) (*liveText, error) {
			var calls sync.WaitGroup
			texts := make([]string, 8)
			for i, key := range numberedKeys(len(texts)) {
				calls.Go(func() {
					req := new(liveText)
					if i%4 == 0 {
						req = nested
					}
					reply, _ := r.other(key).Get(ctx, req)
					texts[i] = reply.GetText()
				})
			}
			calls.Wait()
			return &liveText{Text: strings.Join(texts, "")}, nil
		}))
		r.gets("")
		want := ""
		for i, key := range numberedKeys(8) {
			w.write(key, fmt.Sprint(i))
			want += fmt.Sprint(i)
			r.gets(want)
		}
		w.write("common", "-")
		r.gets("0-1234-567")
	})
}

func TestWatchOfManyActors(t *testing.T) {
	withLiveRooms(t, func(t *testing.T, w *liveRooms) {
		r := w.watch(t.Context(), w.room("a").Get, w.with(joining(numberedKeys(500)...)))
		harness.Pass(time.Second)
		w.write("key499", "x")
		r.gets("", "x")
	})
}

// TestNestedRepliesAreReused has 1,000 users who each watch a sum over the same ten actors.
func TestNestedRepliesAreReused(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	thorough.Slow(t, "its simulation is long")
	withLiveRooms(t, func(t *testing.T, w *liveRooms) {
		const users = 1000
		req := w.with(joining(numberedKeys(10)...))
		var readers []*watchReader
		for i := range users {
			user := fmt.Sprint("user", i)
			readers = append(readers, w.watch(cajun.WithPrincipal(t.Context(), user), w.room(user).Get, req))
		}
		harness.Pass(time.Minute)
		w.reads.Store(0)
		w.run("key1", w.with(func(ctx context.Context, r *liveRoom, _ *liveText) (*liveText, error) {
			r.state.Text = "x"
			return r.other("key8").Write(ctx, &liveText{Text: "y"})
		}))
		harness.Pass(2 * time.Second)
		for _, r := range readers {
			r.has("", "xy")
		}
		t.Logf("%d handlers, %v reuses", w.reads.Load(), w.metric("cajun_watch_reuses_total"))
		if reads := w.reads.Load(); reads > 3*users {
			t.Errorf("one change has run %d handlers", reads)
		}
	})
}

func TestLiveQueryThatChangesStateFails(t *testing.T) {
	withLiveRooms(t, func(t *testing.T, w *liveRooms) {
		w.run("large", w.with(func(_ context.Context, r *liveRoom, req *liveText) (*liveText, error) {
			r.state.Ballast = make([]byte, 100<<10)
			return req, nil
		}))
		req := w.with(func(_ context.Context, r *liveRoom, _ *liveText) (*liveText, error) {
			r.state.Text = "\xff"
			return new(liveText), nil
		})
		w.watch(t.Context(), w.room("small").Get, req).gets("failed_precondition")
		w.watch(t.Context(), w.room("large").Get, req).gets("failed_precondition")
	})
}

func TestWatchedHandlerDoesNotPassivate(t *testing.T) {
	withLiveRooms(t, func(t *testing.T, w *liveRooms) {
		w.watch(t.Context(), w.room("a").Get, w.with(func(_ context.Context, r *liveRoom, _ *liveText) (*liveText, error) {
			r.self.Passivate()
			return new(liveText), nil
		})).gets("")
		if n := w.activations.Load(); n != 1 {
			t.Errorf("the watch has activated its actor %d times", n)
		}
	})
}

func TestWatchedActorsLeaveUnderPressure(t *testing.T) {
	h := new(heap)
	withLiveRooms(t, func(t *testing.T, w *liveRooms) {
		const size = 2 << 20
		var hasLeft atomic.Bool
		fill := w.with(func(_ context.Context, r *liveRoom, req *liveText) (*liveText, error) {
			h.live.Add(size)
			r.state.Text = "1"
			instance := r.self.Context()
			context.AfterFunc(instance, func() {
				h.live.Add(-size)
				isEvicted := strings.Contains(context.Cause(instance).Error(), "evicted")
				hasLeft.CompareAndSwap(false, isEvicted && r.self.Key() == "a")
			})
			return req, nil
		})
		w.run("a", fill)
		r := w.watch(t.Context(), w.room("a").Get, new(liveText))
		harness.Pass(32 * time.Second) // the wait has just been renewed
		for _, key := range numberedKeys(100) {
			w.run(key, fill)
			harness.Pass(100 * time.Millisecond)
		}
		if !hasLeft.Load() || w.reads.Load() != 1 {
			t.Errorf("the actor has left memory: %v; the watch has had %d runs", hasLeft.Load(), w.reads.Load())
		}
		w.write("a", "2")
		r.gets("1", "2")
	}, h.option())
}

// TestReadersWithoutGoroutines follows a log without its generated types, with many readers in one goroutine.
func TestReadersWithoutGoroutines(t *testing.T) {
	neutral.Except(t, neutral.Outbound) // a node with outbound interceptors shares no evaluations
	withLiveRooms(t, func(t *testing.T, w *liveRooms) {
		kind := &rpc.Kind{Name: livev1cajun.RoomKind}
		encoded := rpc.TypeOf[*emptypb.Empty]()
		read := dispatch.Read{Pid: dispatch.NewPid(extend.Engine(w.client), kind, "log"), Request: new(emptypb.Empty),
			Method: rpc.NewMethod(kind, "Messages", rpc.MethodOptions{NoSideEffects: true}, encoded, encoded),
			Next:   dispatch.NextField(new(livev1.After).ProtoReflect().Descriptor(), new(livev1.Page).ProtoReflect().Descriptor())}
		bell := sleep.NewBell()
		readers := make([]*dispatch.Reader, 5000)
		for i := range readers {
			r, err := dispatch.Watch(t.Context(), read, bell)
			if err != nil {
				t.Fatal(err)
			}
			defer r.Close()
			readers[i] = r
		}
		takeAll := func() map[*dispatch.Update]int {
			updates := make(map[*dispatch.Update]int)
			for harness.Pass(time.Second); len(bell) > 0; harness.Pass(time.Second) {
				<-bell
				for _, r := range readers {
					if u := r.Take(); u != nil {
						updates[u]++
					}
				}
			}
			return updates
		}
		takeAll()
		for range 2 {
			w.reads.Store(0)
			w.run("log", w.with(postMessage))
			updates := takeAll()
			for u, n := range updates {
				if n != len(readers) || !u.HasNext {
					t.Errorf("%d readers have got %+v", n, u)
				}
			}
			if len(updates) != 1 || w.reads.Load() > 4 {
				t.Errorf("a message has made %d updates with %d handlers", len(updates), w.reads.Load())
			}
		}
	})
}
