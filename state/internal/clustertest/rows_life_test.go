//go:build slow

package clustertest

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	earlierv1 "github.com/cajun-go/cajun/internal/test/support/programs/dryrun/gen/earlier/v1"
	"github.com/cajun-go/cajun/internal/test/support/programs/dryrun/gen/earlier/v1/earlierv1cajun"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// earlierShelf is an actor of the program before that of shelf.
type earlierShelf struct {
	earlierv1cajun.ShelfCollections
}

func (s *earlierShelf) Put(ctx context.Context, r *earlierv1.ShelfRow) (*earlierv1.ShelfRow, error) {
	return r, errors.Join(s.Recent.Put(ctx, r), s.Lines.Put(ctx, r))
}

// afterEarlierProgram returns a cluster whose actor "a" has got one old row in each collection from the earlier program. Its only node
// runs the present program with some options.
func afterEarlierProgram(t *testing.T, opts ...cajun.Option) *shelves {
	w := &shelves{store: &watched{inner: memstate.New(), collections: make(map[state.Actor]map[uint64]bool)}}
	w.Cluster = cajuntest.Start(t, 0, cajun.WithState(w.store.wrapped()), cajun.WithLogger(slog.New(slog.DiscardHandler)))
	earlier := w.Node(w.Add(earlierv1cajun.HostShelf(func(self *cajun.Self, _ *earlierv1.ShelfState) (*earlierShelf, error) {
		return &earlierShelf{earlierv1cajun.NewShelfCollections(self)}, nil
	})))
	old := &earlierv1.ShelfRow{Number: 7, Name: "old", At: timestamppb.New(w.Now().Add(-2 * time.Hour))}
	if _, err := earlierv1cajun.NewShelfPid(earlier, "a").Put(t.Context(), old); err != nil {
		t.Fatal(err)
	}
	w.Kill(0)
	time.Sleep(time.Minute) // its lease ends
	w.Add(w.host(), cajun.Options(opts...))
	return w
}

func TestNewTTLHoldsForStoredRows(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		w := afterEarlierProgram(t)
		time.Sleep(2 * time.Minute)
		if w.store.stored(t, "a") != 1 {
			t.Error("the old row of an actor that nobody calls is still stored")
		}
	})
}

func TestPauseKeepsOldRows(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		w := afterEarlierProgram(t, cajun.WithPause())
		w.expect(t, "a", "old7")
		time.Sleep(10 * time.Minute)
		if w.store.stored(t, "a") != 2 {
			t.Error("the old row was deleted during the pause")
		}
	})
}

// TestWidenedKeyGoesOn makes a log of a collection whose key was an int32. Append must not replace its rows.
func TestWidenedKeyGoesOn(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		w := afterEarlierProgram(t)
		w.do(t, "a", appending("new"))
		w.expect(t, "a", "old7 8new")
	})
}

// damaging stores the second line of each actor with a value that does not fit its field.
type damaging struct{}

func (d damaging) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Commit: d.commit})
}

func (d damaging) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	for _, c := range commits {
		for _, change := range c.Collections {
			if len(change.Put) > 1 {
				change.Put[1].Value = append(slices.Clip(change.Put[1].Value), 3<<3, 1) // a number in the field text
			}
		}
	}
	return next(ctx, commits)
}

func TestUnreadableRowFailsOnlyItsRead(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		w := startShelves(t, damaging{}.wrap(memstate.New()), 1)
		w.do(t, "a", appending("a", "b", "c"))
		w.unload()
		w.do(t, "a", func(ctx context.Context, s *shelf) error {
			_, err := s.Lines.Get(ctx, 2)
			return errors.Join(hasCode("Get", err, connect.CodeDataLoss), equal("1a 3c")(s.Lines.GetAll(ctx, 1, 3)), s.Lines.Delete(ctx, 2))
		})
		w.expect(t, "a", "1a 3c")
	})
}

// TestFormerOwnerReadsNoRows raises the fence between the load of an actor and its read.
func TestFormerOwnerReadsNoRows(t *testing.T) {
	inBubble(t, func(t *testing.T, w *shelves) {
		w.do(t, "a", appending("a"))
		w.unload()
		var errs []error
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		_ = w.write(ctx, w.Client(), "a", func(ctx context.Context, s *shelf) error {
			for actor := range w.store.collections {
				w.store.inner.Seal(ctx, []state.Seal{{Shard: actor.Shard, Fence: state.Fence{Epoch: s.self.Epoch() + 1, Session: "next"}}})
			}
			_, err := s.Lines.First(ctx)
			errs = append(errs, err)
			return nil
		})
		w.Kill(0) // its handlers have ended then
		if len(errs) == 0 || slices.Contains(errs, nil) {
			t.Errorf("the reads have returned %v", errs)
		}
	})
}
