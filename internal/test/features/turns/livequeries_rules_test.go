package turns

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/cajun-go/cajun"
	livev1 "github.com/cajun-go/cajun/internal/test/support/gen/live/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/live/v1/livev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// TestResultsFollowChanges watches from the owner, from another node and from a client.
func TestResultsFollowChanges(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	withLiveRooms(t, func(t *testing.T, w *liveRooms) {
		w.write("a", "1")
		owner := w.Owner(w.room("a"))
		var readers []*watchReader
		for _, n := range []*cajun.Node{w.Node(owner), w.Node((owner + 1) % 3), w.client, w.client} {
			readers = append(readers, w.watch(t.Context(), livev1cajun.NewRoomPid(n, "a").Get, new(liveText)))
		}
		all := func(want ...string) {
			t.Helper()
			for _, r := range readers {
				r.gets(want...)
			}
		}
		all("1")
		w.write("a", "2")
		all("2")
		w.write("a", "2")
		all()
		before := w.reads.Load()
		harness.Pass(4 * time.Minute)
		if w.reads.Load() != before || w.activations.Load() != 1 {
			t.Errorf("a quiet time has cost %d handlers, and %d activations", w.reads.Load()-before, w.activations.Load()-1)
		}
		for _, r := range readers {
			r.stop()
			r.has("canceled")
		}
		harness.Pass(4 * time.Minute)
		if w.metric("cajun_watch_feeds")+w.metric("cajun_watch_readers") != 0 {
			t.Error("the metrics still count feeds or readers")
		}
		w.write("a", "3")
		if w.activations.Load() != 2 {
			t.Error("the actor has stayed in memory without a reader")
		}
	})
}

// TestFirstResultIsFresh reads a value of which no actor knows, in a nested call.
func TestFirstResultIsFresh(t *testing.T) {
	withLiveRooms(t, func(t *testing.T, w *liveRooms) {
		var outside atomic.Int64
		inner := w.with(func(context.Context, *liveRoom, *liveText) (*liveText, error) {
			return &liveText{Text: fmt.Sprint(outside.Load())}, nil
		})
		req := w.with(func(ctx context.Context, r *liveRoom, _ *liveText) (*liveText, error) {
			return r.other("b").Get(ctx, inner)
		})
		first := w.watch(t.Context(), w.room("a").Get, req)
		first.gets("0")
		outside.Add(1)
		first.gets()
		w.write("a", "1")
		harness.Pass(time.Millisecond)
		w.write("a", "2") // the run for this change waits for its tick, so it also serves the new reader
		harness.Pass(time.Millisecond)
		w.watch(t.Context(), w.room("a").Get, req).gets("1")
	})
}

func TestSlowReaderGetsTheLastResult(t *testing.T) {
	withLiveRooms(t, func(t *testing.T, w *liveRooms) {
		var got []string
		for reply, err := range cajun.Watch(t.Context(), w.room("a").Get, new(liveText)) {
			if got = append(got, reply.GetText()); err != nil || len(got) == 2 {
				break
			}
			for i := range 10 {
				w.write("a", fmt.Sprint(i))
				harness.Pass(moment)
			}
		}
		if !slices.Equal(got, []string{"", "9"}) {
			t.Errorf("the reader has got %q", got)
		}
	})
}

// TestWatchShowsOneMoment changes two actors while the handler is between its calls of them, with both sorts of calls.
func TestWatchShowsOneMoment(t *testing.T) {
	withLiveRooms(t, func(t *testing.T, w *liveRooms) {
		r := w.watch(t.Context(), w.room("sum").Get, w.with(func(ctx context.Context, r *liveRoom, _ *liveText) (*liveText, error) {
			a, _ := r.other("a").Get(ctx, new(liveText))
			<-time.After(20 * time.Millisecond)
			b, _ := r.other("b").Get(ctx, new(liveText))
			return &liveText{Text: a.GetText() + b.GetText()}, nil
		}))
		<-time.After(10 * time.Millisecond)
		w.run("a", w.with(func(ctx context.Context, r *liveRoom, _ *liveText) (*liveText, error) {
			r.state.Text = "x"
			return r.other("b").Write(ctx, &liveText{Text: "y"})
		}))
		r.gets("xy")
	})
}

// fullStore refuses its commits after some time, while it is full.
type fullStore struct {
	isFull atomic.Bool
}

func (s *fullStore) open() state.Store {
	return statetest.Wrap(memstate.New(), statetest.Hooks{Commit: s.commit})
}

func (s *fullStore) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	if s.isFull.Load() {
		<-time.After(100 * time.Millisecond)
		return state.ErrFull
	}
	return next(ctx, commits)
}

func TestWatchShowsOnlyStoredState(t *testing.T) {
	store := new(fullStore)
	withLiveRooms(t, func(t *testing.T, w *liveRooms) {
		direct := w.watch(t.Context(), w.room("b").Get, new(liveText))
		nested := w.watch(t.Context(), w.room("a").Get, w.with(joining("b")))
		harness.Pass(moment)
		store.isFull.Store(true)
		if _, err := w.room("b").Write(t.Context(), &liveText{Text: "refused"}); err == nil {
			t.Error("the store has taken the change")
		}
		harness.Pass(time.Second)
		store.isFull.Store(false)
		w.write("b", "stored")
		direct.gets("", "stored")
		nested.gets("", "stored")
	}, cajun.WithState(store.open()))
}

// TestWatchSeesEachWriter changes an actor in each possible way.
func TestWatchSeesEachWriter(t *testing.T) {
	type test func(*testing.T, *liveRooms, *watchReader) error
	for name, change := range map[string]test{
		"message": func(t *testing.T, w *liveRooms, r *watchReader) error {
			defer r.gets("new")
			return w.room("a").Tell(t.Context(), &liveText{Text: "new"})
		},
		"timer": func(t *testing.T, w *liveRooms, r *watchReader) error {
			defer r.gets("new")
			defer harness.Pass(40 * time.Second)
			return cajun.Schedule(t.Context(), w.room("a").Tell, &liveText{Text: "new"}, cajun.Timer{Name: "t", After: 40 * time.Second})
		},
		"process": func(t *testing.T, w *liveRooms, r *watchReader) error {
			defer r.gets("new")
			defer harness.Pass(time.Minute)
			return w.room("a").Work(t.Context(), &liveText{Text: "new"})
		},
		"queue": func(t *testing.T, w *liveRooms, r *watchReader) error {
			defer r.gets("1", "2")
			defer harness.Pass(12 * time.Second)
			return errors.Join(w.room("a").Enqueue(t.Context(), &liveText{Text: "1"}), w.room("a").Enqueue(t.Context(), &liveText{Text: "2"}))
		},
		"Atomically": func(t *testing.T, w *liveRooms, r *watchReader) error {
			defer r.gets("new")
			return cajun.Atomically(t.Context(), w.client, func(ctx context.Context) error {
				_, err := w.room("a").Write(ctx, &liveText{Text: "new"})
				return err
			})
		},
		"deletion": func(t *testing.T, w *liveRooms, r *watchReader) error {
			w.run("a", w.with(func(ctx context.Context, r *liveRoom, req *liveText) (*liveText, error) {
				return req, r.self.Delete(ctx)
			}))
			r.gets("")
			return nil
		},
		"ttl": func(t *testing.T, w *liveRooms, r *watchReader) error {
			w.Advance(50 * time.Hour)
			r.gets("")
			return nil
		},
	} {
		t.Run(name, func(t *testing.T) {
			withLiveRooms(t, func(t *testing.T, w *liveRooms) {
				w.write("a", "old")
				r := w.watch(t.Context(), w.room("a").Get, new(liveText))
				r.gets("old")
				if err := change(t, w, r); err != nil {
					t.Error(err)
				}
			})
		})
	}
}

func TestWatchOfExpiredRows(t *testing.T) {
	withLiveRooms(t, func(t *testing.T, w *liveRooms) {
		w.run("a", w.with(func(ctx context.Context, r *liveRoom, req *liveText) (*liveText, error) {
			return req, r.rows.Visits.Put(ctx, &livev1.Visit{Name: "ann", At: timestamppb.New(cajun.Now(ctx))})
		}))
		r := w.watch(t.Context(), w.room("a").Get, w.with(func(ctx context.Context, r *liveRoom, _ *liveText) (*liveText, error) {
			n, err := r.rows.Visits.Count(ctx)
			return &liveText{Text: fmt.Sprint(n)}, err
		}))
		r.gets("1")
		w.Advance(3 * time.Hour)
		r.gets("0")
	})
}

func TestFieldsAndActorsWithoutState(t *testing.T) {
	withLiveRooms(t, func(t *testing.T, w *liveRooms) {
		d := livev1cajun.NewDraftPid(w.client, "d")
		typing := w.watch(t.Context(), d.Get, new(liveText))
		field := w.watch(t.Context(), w.room("a").Get, w.with(func(_ context.Context, r *liveRoom, _ *liveText) (*liveText, error) {
			return &liveText{Text: r.field}, nil
		}))
		harness.Pass(moment)
		if _, err := d.Append(t.Context(), &liveText{Text: "x"}); err != nil {
			t.Fatal(err)
		}
		w.run("a", w.with(func(_ context.Context, r *liveRoom, req *liveText) (*liveText, error) { r.field = "y"; return req, nil }))
		typing.gets("", "x")
		field.gets("", "y")
		w.Kill(w.Owner(d))
		harness.Pass(10 * time.Second)
		typing.has("")
	})
}

func TestQueriesArePolled(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	withLiveRooms(t, func(t *testing.T, w *liveRooms) {
		count := w.with(func(ctx context.Context, r *liveRoom, _ *liveText) (*liveText, error) {
			n, err := livev1cajun.RoomsByNumber(r.self).From(1).Count(ctx)
			return &liveText{Text: fmt.Sprint(n)}, err
		})
		r := w.watch(t.Context(), w.room("a").Get, w.with(func(ctx context.Context, r *liveRoom, _ *liveText) (*liveText, error) {
			return r.other("counter").Get(ctx, count)
		}))
		r.gets("0")
		w.run("counter", &liveText{Number: 1})
		r.gets("1") // the query is not behind its own actor
		w.run("b", &liveText{Number: 1})
		harness.Pass(2 * time.Second)
		r.has("2")
		before := w.metric("cajun_watch_polls_total")
		harness.Pass(time.Minute)
		if polls := w.metric("cajun_watch_polls_total") - before; polls < 30 || polls > 60 {
			t.Errorf("a minute has had %v polls", polls)
		}
	})
}

func TestErrorsAreResultsOfWatch(t *testing.T) {
	withLiveRooms(t, func(t *testing.T, w *liveRooms) {
		r := w.watch(t.Context(), w.room("a").Get, w.with(func(_ context.Context, r *liveRoom, _ *liveText) (*liveText, error) {
			switch r.state.GetText() {
			case "":
				return nil, connect.NewError(connect.CodeNotFound, "no text")
			case "panic":
				panic("a fault")
			}
			return &liveText{Text: r.state.GetText()}, nil
		}))
		r.gets("not_found")
		w.write("a", "1")
		r.gets("1")
		w.write("a", "panic")
		r.gets("internal")
		w.write("a", "2")
		harness.Pass(2 * time.Second)
		r.has("2")
	})
}

func TestFailuresAreHiddenUntilTheTimeout(t *testing.T) {
	withLiveRooms(t, func(t *testing.T, w *liveRooms) {
		w.write("b", "1")
		r := w.watch(t.Context(), w.room("a").Get, w.with(joining("b")))
		r.gets("1")
		killed := w.Owner(w.room("b"))
		w.Kill(killed)
		w.write("b", "2")
		harness.Pass(2 * time.Second)
		r.has("2")
		w.Kill((killed + 1) % 3)
		w.Kill((killed + 2) % 3)
		harness.Pass(cajun.DefaultCallTimeout - time.Second)
		r.has()
		harness.Pass(3 * cajun.DefaultCallTimeout)
		r.has("unavailable")
		w.Restart(0)
		harness.Pass(10 * time.Second)
		r.has("2")
		w.client.Close()
		r.gets("unavailable")
	})
}

func TestWatchedHandlersOnlyRead(t *testing.T) {
	withLiveRooms(t, func(t *testing.T, w *liveRooms) {
		for name, call := range map[string]func(context.Context, *liveRoom) error{
			"call": func(ctx context.Context, r *liveRoom) error {
				_, err := livev1cajun.NewDraftPid(r.self, "d").Append(ctx, &liveText{Text: "x"})
				return err
			},
			"message": func(ctx context.Context, r *liveRoom) error { return r.other("b").Tell(ctx, &liveText{Text: "x"}) },
			"row":     func(ctx context.Context, r *liveRoom) error { return r.rows.Messages.Append(ctx, new(liveText)) },
			"watch": func(ctx context.Context, r *liveRoom) error {
				for _, err := range cajun.Watch(ctx, r.other("b").Get, new(liveText)) {
					return err
				}
				return nil
			},
		} {
			w.watch(t.Context(), w.room(name).Get, w.with(func(ctx context.Context, r *liveRoom, req *liveText) (*liveText, error) {
				return req, call(ctx, r)
			})).gets("failed_precondition")
		}
		w.watch(t.Context(), livev1cajun.NewDraftPid(w.client, "d").Get, new(liveText)).gets("")
		w.watch(t.Context(), w.room("b").Get, w.with(func(_ context.Context, r *liveRoom, _ *liveText) (*liveText, error) {
			r.state.Text = "forbidden"
			return new(liveText), nil
		})).gets("failed_precondition")
		w.watch(t.Context(), w.room("b").Get, new(liveText)).gets("")
	})
}

// roomWrapper has a method with the name and the type of a Pid's.
type roomWrapper struct{ pid livev1cajun.RoomPid }

func (w roomWrapper) Get(ctx context.Context, req *liveText) (*liveText, error) {
	reply, err := w.pid.Get(ctx, req)
	return &liveText{Text: strings.ToUpper(reply.GetText())}, err
}

func TestWatchRefusals(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	withLiveRooms(t, func(t *testing.T, w *liveRooms) {
		a := w.room("a")
		closure := func(ctx context.Context, req *liveText) (*liveText, error) {
			t.Error("the closure has run")
			return a.Get(ctx, req)
		}
		for _, method := range []func(context.Context, *liveText) (*liveText, error){nil, closure, roomWrapper{a}.Get, a.Write,
			w.room("").Get, livev1cajun.RoomPid{}.Get} {
			w.watch(t.Context(), method, new(liveText)).gets("invalid_argument")
		}
		w.watch(t.Context(), a.Get, nil).gets("invalid_argument")
		w.watch(cajun.WithIdempotencyKey(t.Context(), "k"), a.Get, new(liveText)).gets("invalid_argument")
		if n := w.metric("cajun_watch_readers"); n != 0 {
			t.Errorf("%v watches have begun", n)
		}
		var embedded struct{ livev1cajun.RoomPid }
		embedded.RoomPid = a
		w.watch(t.Context(), embedded.Get, new(liveText)).gets("")
		w.watch(t.Context(), interface {
			Get(context.Context, *liveText) (*liveText, error)
		}(&a).Get, new(liveText)).gets("")
	})
}

// followLog reads a log until ctx ends, and stores its latest number in head. It rests after each page.
func followLog(ctx context.Context, t testing.TB, log func(context.Context, *livev1.After) (*livev1.Page, error), rest time.Duration,
	head *atomic.Int64,
) {
	hasFailed := false
	for page, err := range cajun.Watch(ctx, log, new(livev1.After)) {
		if err == nil && !hasFailed && len(page.GetTexts()) == 0 && head.Load() > 0 {
			t.Error("an empty page has followed a full one")
		}
		hasFailed = err != nil
		for _, m := range page.GetTexts() {
			if want := head.Add(1); m.GetNumber() != want {
				t.Errorf("message %d has come in place of %d", m.GetNumber(), want)
				return
			}
		}
		select {
		case <-time.After(rest):
		case <-ctx.Done():
		}
	}
}

func TestWatchedLogs(t *testing.T) {
	withLiveRooms(t, func(t *testing.T, w *liveRooms) {
		ctx, cancel := context.WithCancel(t.Context())
		var readers sync.WaitGroup
		defer readers.Wait()
		defer cancel()
		var heads [6]atomic.Int64
		const posts = 60
		req := w.with(postMessage)
		for i := range posts {
			if n := i / 8; i%8 == 0 && n < len(heads) {
				log := w.room("log").Messages
				if n%2 == 1 {
					log = w.room("log").Indexed
				}
				readers.Go(func() { followLog(ctx, t, log, time.Duration(n/2)*100*time.Millisecond, &heads[n]) })
			}
			w.run("log", req)
			if i == 30 {
				w.Kill(w.Owner(w.room("log")))
			}
			<-time.After(time.Duration(i%7) * 3 * time.Millisecond)
		}
		harness.Pass(5 * time.Second)
		for i := range heads {
			if got := heads[i].Load(); got != posts {
				t.Errorf("reader %d is at message %d", i, got)
			}
		}
	})
}

func TestEqualWatchesShareRuns(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics|neutral.Outbound) // a node with outbound interceptors shares no evaluations
	withLiveRooms(t, func(t *testing.T, w *liveRooms) {
		req := w.with(joining("b")) // the principal would pass on, and nobody asks for it
		var readers []*watchReader
		for i := range 200 {
			readers = append(readers, w.watch(cajun.WithPrincipal(t.Context(), fmt.Sprint(i)), w.room("a").Get, req))
		}
		harness.Pass(moment)
		w.reads.Store(0)
		w.write("b", "1")
		harness.Pass(moment)
		for _, r := range readers {
			r.has("", "1")
		}
		if reads, feeds := w.reads.Load(), w.metric("cajun_watch_feeds"); reads != 2 || feeds != 1 {
			t.Errorf("a change has run %d handlers for %v feeds", reads, feeds)
		}
	})
}

// TestWatchHeaders asks for the principal in each possible place.
func TestWatchHeaders(t *testing.T) {
	principal := func(ctx context.Context, r *liveRoom, _ *liveText) (*liveText, error) {
		return &liveText{Text: cajun.Principal(ctx) + r.state.GetText()}, nil
	}
	header := func(ctx context.Context, r *liveRoom, _ *liveText) (*liveText, error) {
		call, _ := cajun.CallFrom(ctx)
		return &liveText{Text: call.Header("cajun-principal") + r.state.GetText()}, nil
	}
	for name, ask := range map[string]liveHandler{"Principal": principal, "Header": header} {
		for _, first := range []string{"a", "outer"} {
			t.Run(name+" "+first, func(t *testing.T) {
				withLiveRooms(t, func(t *testing.T, w *liveRooms) {
					req := w.with(ask)
					if inner := req; first != "a" {
						req = w.with(func(ctx context.Context, r *liveRoom, _ *liveText) (*liveText, error) {
							return r.other("a").Get(ctx, inner)
						})
					}
					readers := make(map[string]*watchReader)
					for _, who := range []string{"", "ann", "bob"} {
						readers[who] = w.watch(cajun.WithPrincipal(t.Context(), who), w.room(first).Get, req)
					}
					nobody := w.watch(t.Context(), w.room(first).Get, req)
					harness.Pass(moment)
					w.write("a", "1")
					harness.Pass(moment)
					w.write("outer", "changed") // the runs reuse the replies of the other room
					nobody.gets("", "1")
					for who, r := range readers {
						r.has(who, who+"1")
					}
				})
			})
		}
	}
}

func TestInboundInterceptorSeesHeaders(t *testing.T) {
	withLiveRooms(t, func(t *testing.T, w *liveRooms) {
		w.watch(cajun.WithHeader(t.Context(), "token", "good"), w.room("a").Get, new(liveText)).gets("")
		w.watch(cajun.WithHeader(t.Context(), "token", "bad"), w.room("a").Get, new(liveText)).gets("unauthenticated")
		w.watch(t.Context(), w.room("a").Get, new(liveText)).gets("unauthenticated")
	}, cajun.WithInbound(func(next cajun.Invoker) cajun.Invoker {
		return func(ctx context.Context, call cajun.Call, req proto.Message) (proto.Message, error) {
			if call.Header("token") != "good" {
				return nil, connect.NewError(connect.CodeUnauthenticated, "no token")
			}
			return next(ctx, call, req)
		}
	}))
}

func TestOutboundInterceptorsShareNothing(t *testing.T) {
	type user struct{}
	withLiveRooms(t, func(t *testing.T, w *liveRooms) {
		req := w.with(func(ctx context.Context, _ *liveRoom, _ *liveText) (*liveText, error) {
			return &liveText{Text: cajun.Principal(ctx)}, nil
		})
		for _, who := range []string{"ann", "bob"} {
			w.watch(context.WithValue(t.Context(), user{}, who), livev1cajun.NewRoomPid(w.Node(0), "a").Get, req).gets(who)
		}
	}, cajun.WithOutbound(func(next cajun.Invoker) cajun.Invoker {
		return func(ctx context.Context, call cajun.Call, req proto.Message) (proto.Message, error) {
			who, _ := ctx.Value(user{}).(string)
			return next(cajun.WithPrincipal(ctx, who), call, req)
		}
	}))
}

// TestHandlerRevokesWatch also checks that the readers share again when the handler does not ask any more.
func TestHandlerRevokesWatch(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics|neutral.Outbound) // a node with outbound interceptors shares no evaluations
	withLiveRooms(t, func(t *testing.T, w *liveRooms) {
		req := w.with(func(ctx context.Context, r *liveRoom, _ *liveText) (*liveText, error) {
			if banned, _ := r.other("banned").Get(ctx, new(liveText)); banned.GetText() != "" && banned.GetText() == cajun.Principal(ctx) {
				return nil, connect.NewError(connect.CodePermissionDenied, "banned")
			}
			return &liveText{Text: r.state.GetText()}, nil
		})
		ann := w.watch(cajun.WithPrincipal(t.Context(), "ann"), w.room("a").Get, req)
		bob := w.watch(cajun.WithPrincipal(t.Context(), "bob"), w.room("a").Get, req)
		harness.Pass(moment)
		w.write("banned", "bob")
		w.write("a", "secret")
		ann.gets("", "secret")
		bob.has("", "permission_denied")
		w.write("banned", "")
		bob.gets("secret")
		if w.metric("cajun_watch_feeds") != 1 {
			t.Error("the watches do not share their runs again")
		}
	})
}
