package engine_test

import (
	"context"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// slowReads counts the loads of counters and the reads of agendas. Each takes a second while isSlow is set.
type slowReads struct {
	isSlow                    atomic.Bool
	loads, cancelled, agendas atomic.Int64
}

func (s *slowReads) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Load: s.load, Agenda: s.agenda, AgendaShards: s.agendaShards})
}

func (s *slowReads) wait(ctx context.Context, count *atomic.Int64) {
	if !s.isSlow.Load() {
		return
	}
	count.Add(1)
	if !sleep.For(ctx, time.Second) {
		s.cancelled.Add(1)
	}
}

func (s *slowReads) load(ctx context.Context, a state.Actor, f state.Fence, next statetest.LoadFunc) (state.Snapshot, error) {
	if a.Shard.Kind == probev1cajun.CounterKind {
		s.wait(ctx, &s.loads)
	}
	return next(ctx, a, f)
}

func (s *slowReads) agenda(ctx context.Context, shard state.Shard, after string, limit int, next statetest.AgendaFunc) ([]state.Entry, error) {
	s.wait(ctx, &s.agendas)
	return next(ctx, shard, after, limit)
}

func (s *slowReads) agendaShards(ctx context.Context, kind string, from uint32, limit int, next statetest.AgendaShardsFunc) ([]uint32, error) {
	s.wait(ctx, &s.agendas)
	return next(ctx, kind, from, limit)
}

// TestLoadsEndWithCallers calls an actor that is not in memory. Its load takes a second.
func TestLoadsEndWithCallers(t *testing.T) {
	const short, long = 300 * time.Millisecond, time.Minute
	for owner, name := range []string{"local", "remote"} {
		t.Run(name, func(t *testing.T) {
			store := new(slowReads)
			log := new(harness.Log)
			fakeTimeOnce(t, func(t *testing.T, w *probes) {
				a := w.counterOn(0, owner, "a")
				call := func(patience time.Duration, cancels bool) {
					ctx, cancel := context.WithTimeout(t.Context(), patience)
					if cancels {
						cancel()
						ctx, cancel = context.WithCancel(t.Context())
						time.AfterFunc(patience, cancel)
					}
					defer cancel()
					_, err := a.Add(ctx, &probev1.AddRequest{Amount: 1})
					// The node of a remote caller cannot know the outcome.
					if (err == nil) != (patience == long) || (err != nil && owner == 0 && cajun.OutcomeOf(err) != guarantee.NotExecuted) {
						t.Errorf("a caller with %v got %v", patience, err)
					}
				}
				for _, test := range []struct {
					callers   []time.Duration
					cancels   bool
					cancelled int64
				}{
					{callers: []time.Duration{short}, cancelled: 1},
					{callers: []time.Duration{short}, cancels: true, cancelled: 1},
					{callers: []time.Duration{2 * short, short, short}, cancelled: 1},
					{callers: []time.Duration{short, long, short}},
					{callers: []time.Duration{long, short}, cancels: true},
				} {
					<-time.After(10 * time.Second) // the actor leaves memory
					store.isSlow.Store(true)
					var callers sync.WaitGroup
					for _, patience := range test.callers {
						callers.Go(func() { call(patience, test.cancels) })
						<-time.After(time.Millisecond)
					}
					callers.Wait()
					<-time.After(time.Second)
					store.isSlow.Store(false)
					if loads, cancelled := store.loads.Swap(0), store.cancelled.Swap(0); loads != 1 || cancelled != test.cancelled {
						t.Errorf("%+v: %d of %d loads were cancelled", test, cancelled, loads)
					}
				}
				w.sumOf(t, a, 2)
				if lines := linesWith(log, "cannot be read"); len(lines) > 0 {
					t.Errorf("the log has %q", lines)
				}
			}, cajun.WithState(store.wrap(memstate.New())), cajun.WithLogger(slog.New(slog.NewTextHandler(log, nil))))
		})
	}
}

// TestTakeOverReadsFewAgendas lets a node with a slow store take over many shards, of which three have a timer.
func TestTakeOverReadsFewAgendas(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		store := new(slowReads)
		log := new(harness.Log)
		w := startProbes(t, 1, cajun.WithState(store.wrap(memstate.New())), cajun.WithLogger(slog.New(slog.NewTextHandler(log, nil))))
		for i := range 300 {
			if _, err := counterFrom(w.Node(0), fmt.Sprint(i)).Get(testContext(t), &probev1.GetRequest{}); err != nil {
				t.Fatal(err)
			}
		}
		for key := range strings.SplitSeq("abc", "") {
			err := cajun.Schedule(testContext(t), counterFrom(w.Node(0), key).NoteOnce, &probev1.AddRequest{Amount: 1},
				cajun.Timer{Name: "t", At: time.Now().Add(20 * time.Second)})
			if err != nil {
				t.Fatal(err)
			}
		}
		<-time.After(time.Second) // the node would warn about the agendas that it still reads when it is killed
		w.Kill(0)
		store.isSlow.Store(true)
		w.Restart(0)
		<-time.After(30 * time.Second)
		if _, ticks := w.ticks(); ticks != 3 || store.agendas.Load() > 20 || len(linesWith(log, "cannot be read")) > 0 {
			t.Errorf("%d of 3 timers have fired after %d reads of agendas: %q", ticks, store.agendas.Load(), linesWith(log, "cannot be read"))
		}
	})
}
