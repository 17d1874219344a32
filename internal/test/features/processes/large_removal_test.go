package processes

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
)

// This file counts the work of the job that removes large values.

// rest lets the background work of the node end.
func (l *library) rest() {
	began := time.Now()
	harness.Until(l.TB, time.Minute, "some time has passed", func() bool { return time.Since(began) > 10*time.Second })
}

// TestRemovalWithArchive has more archived processes with values than one step looks at.
func TestRemovalWithArchive(t *testing.T) {
	thorough.Slow(t, "it takes a second or more")
	harness.FakeTime(t, func(t *testing.T) {
		const n = journal.ResidentDeadProcesses + 150
		l := startLibrary(t, func(p *process, _ *blob) error {
			return errors.Join(fetch(p, "large", content(1, 120_000)), cajun.Final(errors.New("declined")))
		}, cajun.WithProcessReplay(false))
		for range n {
			l.Must(index.Send(t.Context(), l.pid, content(0, 1)))
		}
		l.rest()
		letters := l.letters()
		var lists, lookups atomic.Int64
		l.store.onRows.Store(new(func(q *state.RowQuery) error {
			if q.Collection>>32 == collection.ValuesNumber {
				lists.Add(1)
			} else if q.Actor.Key == "a" {
				lookups.Add(1)
			}
			return nil
		}))
		l.Crash(0)
		l.call(release, true)
		l.rest()
		if lists.Swap(0) != 2 || lookups.Load() > 10 || l.store.memory.CollectionRows() != n {
			t.Errorf("a load has made %d lookups, and left %d values", lookups.Load(), l.store.memory.CollectionRows())
		}
		l.Must(l.Client().Discard(t.Context(), letters[0]))
		l.rest()
		if lists.Swap(0) != 0 || l.store.memory.CollectionRows() != n-1 {
			t.Errorf("Discard has listed the values, or left %d", l.store.memory.CollectionRows())
		}
		l.call(shred, true)
		l.wantEnds(0)
		if lists.Load() > 8 {
			t.Errorf("the removal of all has made %d lists", lists.Load())
		}
	})
}

// TestRemovalWithBacklog has a large request at the end of a backlog whose pages are small and slow, and often fail.
func TestRemovalWithBacklog(t *testing.T) {
	const n, pageOfJob = 90, 500
	for name, pagesBeforeRelease := range map[string]int64{"the walk ends": 1000, "the request moves during the walk": 2} {
		t.Run(name, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				var isOver atomic.Bool
				l := startLibrary(t, func(p *process, r *blob) error {
					awaitRelease(p)
					if len(r.GetValue()) == 1 {
						return nil
					}
					return errors.Join(same(r, content(0, mib)), p.Step("last", func(context.Context, string) error {
						harness.Until(t, time.Minute, "the end of the test", isOver.Load)
						return nil
					}))
				}, cajun.WithProcessReplay(false))
				for i := range n {
					l.Must(translate.Send(t.Context(), l.pid, content(0, max(1, i/(n-1)*mib))))
				}
				var pages atomic.Int64
				l.store.onRows.Store(new(func(q *state.RowQuery) error {
					if q.Collection>>32 <= collection.ValuesNumber || q.Limit != pageOfJob {
						return nil
					}
					time.Sleep(100 * time.Millisecond)
					q.Limit = 2
					if pages.Add(1)%4 == 0 {
						return errors.New("the store is away")
					}
					return nil
				}))
				l.Crash(0)
				// A call that begins earlier, or at the client, would also measure the search for the actor's new owner.
				harness.Until(t, time.Minute, "the walk has begun", func() bool { return pages.Load() > 0 })
				local := cajun.NewPid(l.Node(0), documents, l.pid.Key())
				for began := time.Now(); pages.Load() < pagesBeforeRelease && time.Since(began) < 40*time.Second; {
					asked := time.Now()
					l.Must(note.Send(t.Context(), local, content(0, 1)))
					if time.Since(asked) > 250*time.Millisecond {
						t.Fatalf("a call has waited for %v", time.Since(asked))
					}
					harness.Until(t, time.Minute, "the next call", func() bool { return time.Since(asked) > 100*time.Millisecond })
				}
				before := pages.Load()
				if pagesBeforeRelease > before {
					l.rest()
					if before < 5 || pages.Load() != before {
						t.Errorf("the walk has read %d pages, and then %d", before, pages.Load())
					}
				}
				l.call(release, true)
				l.rest()
				if l.store.memory.CollectionRows() != 9 {
					t.Errorf("the store has %d rows while the request is needed", l.store.memory.CollectionRows())
				}
				isOver.Store(true)
				l.wantEnds(n)
			})
		})
	}
}

// TestRemovalAfterDiscard has a request whose process has never begun, because its pieces were not found. Its dead letter is in the archive.
func TestRemovalAfterDiscard(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		l := startLibrary(t, func(*process, *blob) error { return nil }, cajun.WithProcessReplay(false))
		l.store.onRows.Store(new(func(q *state.RowQuery) error {
			if q.Collection>>32 == collection.ValuesNumber && !q.KeysOnly {
				q.Spans = []state.Span{state.KeySpan("none")}
			}
			return nil
		}))
		l.Must(index.Send(t.Context(), l.pid, content(0, mib)))
		harness.Until(t, time.Minute, "a dead letter", func() bool { l.Advance(day); return len(l.letters()) > 0 })
		l.Advance(30 * day)
		l.call(release, true) // the search after this load ends before Discard
		l.rest()
		l.store.onRows.Store(nil)
		if l.store.memory.CollectionRows() != 9 {
			t.Fatalf("the dead letter has %d pieces", l.store.memory.CollectionRows())
		}
		l.Must(l.Client().Discard(t.Context(), l.letter()))
		l.wantEnds(0)
	})
}
