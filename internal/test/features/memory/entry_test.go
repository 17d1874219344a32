package memory

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// schedule sets a timer of a cell. That loads the cell, but creates no instance.
func (w *cells) schedule(k *kind, key any, script string, after time.Duration) {
	w.Helper()
	send := func(ctx context.Context, r *text) error { return k.note.Send(ctx, w.pid(k, key), r) }
	if err := cajun.Schedule(w.TB.Context(), send, wrapperspb.String(script), cajun.Timer{Name: "timer", After: after}); err != nil {
		w.Error(err)
	}
}

// TestLoadedActorsWaitForRoom gives slow work to three times the limit in actors that are loaded, but have no instance.
func TestLoadedActorsWaitForRoom(t *testing.T) {
	thorough.Slow(t, "it takes a second or more")
	const count, slow = 300, "wait 1s"
	for name, work := range map[string]func(w *cells, key int) error{
		"timers": nil,
		"calls": func(w *cells, key int) error {
			_, err := w.try(w.TB.Context(), w.stored, key, slow)
			return err
		},
		"messages": func(w *cells, key int) error {
			return w.stored.note.Send(w.TB.Context(), w.pid(w.stored, key), wrapperspb.String(slow))
		},
		"processes": func(w *cells, key int) error {
			return w.stored.process.Send(w.TB.Context(), w.pid(w.stored, key), wrapperspb.String(slow))
		},
		"transactions": func(w *cells, key int) error {
			return cajun.Atomically(w.TB.Context(), w.node, func(ctx context.Context) error {
				_, err := w.stored.join.Call(ctx, w.pid(w.stored, key), wrapperspb.String(slow))
				return err
			})
		},
	} {
		t.Run(name, func(t *testing.T) {
			withCells(t, func(t *testing.T, w *cells) {
				after := time.Hour
				if work == nil {
					after = time.Second
				}
				for i := range count {
					w.schedule(w.stored, i, slow+strings.Repeat(" ", i%2*10_000), after) // a large actor is unloaded while it waits
				}
				var callers sync.WaitGroup
				for i := 0; work != nil && i < count; i++ {
					callers.Go(func() {
						if err := work(w, i); err != nil {
							t.Error(err)
						}
					})
				}
				callers.Wait()
				<-time.After(30 * time.Second)
				w.wantPeak(100 * mib)
				for i := range count {
					w.add(w.stored, i, "", 2)
				}
			})
		})
	}
}

// TestCallsThatWaitStopNoOthers checks that calls which wait for room do not keep their method from the actors in memory.
func TestCallsThatWaitStopNoOthers(t *testing.T) {
	withCells(t, func(t *testing.T, w *cells) {
		for i := range 70 {
			if _, err := w.other.watch.Open(t.Context(), w.pid(w.other, fmt.Sprint("held", i)), new(text)); err != nil {
				t.Fatal(err)
			}
		}
		for i := range 10 {
			w.add(w.other, "held0", "grow", int64(i+1))
		}
		w.Collect(false)
		<-time.After(time.Second)
		var callers sync.WaitGroup
		for i := range 1000 {
			callers.Go(func() {
				if _, err := w.try(t.Context(), w.other, i, ""); !errors.Is(err, cajun.ErrMemoryFull) {
					t.Errorf("got %v, want ErrMemoryFull", err)
				}
			})
		}
		<-time.After(time.Millisecond)
		began := time.Now()
		w.add(w.other, "held1", "", 1)
		if time.Since(began) > 200*time.Millisecond {
			t.Errorf("the call of an actor in memory took %v", time.Since(began))
		}
		callers.Wait()
	})
}

// TestTransactionsGiveWay runs transactions that each fit into the memory, but together need ten times the limit.
func TestTransactionsGiveWay(t *testing.T) {
	const transactions, cellsEach = 50, 10
	for _, hasTimers := range []bool{false, true} {
		t.Run(fmt.Sprint("behind timers ", hasTimers), func(t *testing.T) {
			withCells(t, func(t *testing.T, w *cells) {
				for i := 0; hasTimers && i < transactions; i++ {
					w.schedule(w.stored, i*cellsEach+1, "", 20*time.Millisecond)
				}
				w.size = 2 * mib
				var callers sync.WaitGroup
				for i := range transactions {
					callers.Go(func() {
						err := cajun.Atomically(t.Context(), w.node, func(ctx context.Context) (err error) {
							for j := 0; j < cellsEach && err == nil; j++ {
								_, err = w.stored.join.Call(ctx, w.pid(w.stored, i*cellsEach+j), wrapperspb.String("wait 30ms"))
							}
							return err
						})
						if err != nil {
							t.Error(err)
						}
					})
				}
				callers.Wait()
				w.wantPeak(100 * mib)
				for i := range transactions {
					w.add(w.stored, i*cellsEach, "", 2)
				}
			})
		})
	}
}

// slowStore counts the commits that are on their way.
type slowStore struct {
	running, most atomic.Int64
}

func (s *slowStore) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Commit: s.commit})
}

func (s *slowStore) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	n := s.running.Add(int64(len(commits)))
	defer s.running.Add(-int64(len(commits)))
	for most := s.most.Load(); n > most && !s.most.CompareAndSwap(most, n); most = s.most.Load() {
	}
	<-time.After(200 * time.Millisecond)
	return next(ctx, commits)
}

// TestLargeCommitsKeepTheirRoom checks that only as many large actors enter as the memory has room for copies of their commits.
func TestLargeCommitsKeepTheirRoom(t *testing.T) {
	store := new(slowStore)
	withCells(t, func(t *testing.T, w *cells) {
		store.most.Store(0) // the start has stored the declarations of all methods together
		var callers sync.WaitGroup
		for i := range 200 {
			callers.Go(func() {
				<-time.After(time.Duration(i) * time.Millisecond)
				w.schedule(w.stored, i, strings.Repeat(" ", 70_000), time.Hour)
			})
		}
		callers.Wait()
		if most := store.most.Load(); most == 0 || most > 25 {
			t.Errorf("%d commits were on their way, want at most 25", most)
		}
	}, cajun.WithState(store.wrap(memstate.New())))
}
