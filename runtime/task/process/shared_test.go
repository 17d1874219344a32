package process

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
)

// busyActor is a shard with one actor, which begins no turn until it is free.
type busyActor struct {
	Shard
	t    *testing.T
	free chan struct{}

	mu sync.Mutex
	// turns counts those that have begun. The commit of the one with the number failing fails.
	turns, failing int
	// gone is the number of a process without a row. stored counts the changes in all commits.
	gone   uint64
	stored int
}

// busyTurn is a turn of a busyActor.
type busyTurn struct {
	Actor
	gone    uint64
	changes []journal.Change
}

func (a *busyTurn) Process(number uint64) *statev1.StoredTask {
	if number == a.gone {
		return nil
	}
	return new(statev1.StoredTask)
}

func (a *busyTurn) Store(changes ...journal.Change) error {
	a.changes = append(a.changes, changes...)
	return nil
}

func (s *busyActor) Turn(ctx context.Context, _ string, _ *statev1.Message, t TurnWork) *rpc.Failure {
	select {
	case <-s.free:
	case <-ctx.Done():
		return rpc.Unavailable("the turn is withdrawn")
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.turns++
	a := &busyTurn{gone: s.gone}
	if err := t.Run(ctx, a); err != nil {
		return rpc.HandlerError(err)
	}

	bytes := 0
	for _, c := range a.changes {
		bytes += c.Size()
	}
	if len(a.changes) > journal.MaxChanges || (len(a.changes) > 1 && bytes > maxSharedBytes) {
		s.t.Errorf("a turn has %d changes with %d bytes", len(a.changes), bytes)
	}
	if s.turns == s.failing {
		return rpc.Unavailable("the commit has failed")
	}
	s.stored += len(a.changes)
	return nil
}

func TestRunsShareTurns(t *testing.T) {
	errOwn := NewFinal(errors.New("the write of one run has failed"))
	for name, c := range map[string]struct {
		// Each of the runs, which have the numbers from 1, expects one change. It makes rows of them, with bytes in each.
		runs, rows, bytes int
		// These runs have no row, get errOwn, and end while they wait.
		gone, fails, ends uint64
		failingTurn       int
		wantTurns         int
	}{
		"all in one turn":     {runs: 60, rows: 1, wantTurns: 1},
		"more than one turn":  {runs: 200, rows: 1, wantTurns: 3},
		"more rows than said": {runs: 10, rows: 8, wantTurns: 1 + 2},
		"large rows":          {runs: 10, rows: 1, bytes: 20 << 10, wantTurns: 1 + 5},
		"a process is gone":   {runs: 10, rows: 1, gone: 3, wantTurns: 1 + 1},
		"a write fails":       {runs: 10, rows: 1, fails: 3, wantTurns: 1 + 1},
		"a run ends":          {runs: 10, rows: 1, ends: 3, wantTurns: 1},
		"the first run ends":  {runs: 10, rows: 1, ends: 1, wantTurns: 9},
		"the commit fails":    {runs: 10, rows: 1, failingTurn: 1, wantTurns: 1 + 10},
	} {
		t.Run(name, func(t *testing.T) {
			bubble.Test(t, func(t *testing.T) {
				actor := &busyActor{t: t, free: make(chan struct{}), gone: c.gone, failing: c.failingTurn}
				shard := New(Config{Shard: actor, Context: t.Context(), MaxSharedChanges: journal.MaxChanges,
					Places: NewPlaces(), Logger: slog.New(slog.DiscardHandler)})
				row := &statev1.StoredTask{Message: &statev1.Message{Method: "Work", Version: 1}}
				step := &statev1.StoredTask{Step: &statev1.Step{Value: make([]byte, c.bytes)}}

				var all sync.WaitGroup
				wantStored := 0
				for number := uint64(1); number <= uint64(c.runs); number++ {
					r := (&Process{Processes: shard, Key: "a", Number: number}).newRunOf(nil, row, nil)
					r.driver = new(driver)
					r.sharesTurns = true
					var want error
					switch number {
					case c.gone:
						want = ErrStopped
					case c.ends:
						want = ErrStopped
						time.AfterFunc(time.Second, func() { r.cancel(nil) })
					case c.fails:
						want = errOwn
					default:
						wantStored += c.rows
					}

					all.Go(func() {
						got := r.InsistShared("a step", 1, func(context.Context, Actor, *statev1.StoredTask) (changes []journal.Change, _ error) {
							if number == c.fails {
								return nil, errOwn
							}
							for i := range c.rows {
								changes = append(changes, journal.PutStep(number, string(rune('a'+i)), step))
							}
							return changes, nil
						})
						if !errors.Is(got, want) {
							t.Errorf("run %d has got %v, want %v", number, got, want)
						}
					})
					synctest.Wait()
				}

				time.Sleep(time.Minute)
				close(actor.free)
				all.Wait()
				if actor.turns != c.wantTurns || actor.stored != wantStored {
					t.Errorf("%d turns have stored %d changes, want %d and %d", actor.turns, actor.stored, c.wantTurns, wantStored)
				}
				if len(shard.shared.open) > 0 {
					t.Error("a turn is still open")
				}
			})
		})
	}
}
