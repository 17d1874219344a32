package spread_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/spread"
	"github.com/cajun-go/cajun/state/statetest"
)

func stores(n int) []state.Store {
	list := make([]state.Store, n)
	for i := range list {
		list[i] = memstate.New()
	}
	return list
}

func TestConformance(t *testing.T) {
	for n := 1; n <= 3; n++ {
		t.Run(fmt.Sprint(n), func(t *testing.T) {
			statetest.Run(t, func(testing.TB) state.Store { return spread.New(stores(n)...) })
		})
	}
}

var fence = state.Fence{Epoch: 1, Session: "s"}

func actor(number uint32, key string) state.Actor {
	return state.Actor{Shard: state.Shard{Kind: "k", Number: number}, Key: key}
}

// seal raises the fences of the first shards.
func seal(t *testing.T, s state.Store, shards uint32) {
	t.Helper()
	var seals []state.Seal
	for n := range shards {
		seals = append(seals, state.Seal{Shard: state.Shard{Kind: "k", Number: n}, Fence: fence})
	}
	if err := errors.Join(s.Seal(t.Context(), seals)...); err != nil {
		t.Fatal(err)
	}
}

// TestCommitOverTwoStores checks that nothing is written, and that the error names the two actors.
func TestCommitOverTwoStores(t *testing.T) {
	s := spread.New(stores(2)...)
	seal(t, s, 4)
	one := actor(0, "one")
	two := actor(2, "two")
	three := actor(3, "three")
	var commits []state.Commit
	for _, a := range []state.Actor{one, two, three} {
		commits = append(commits, state.Commit{Actor: a, Fence: fence})
	}
	err := s.Commit(t.Context(), commits)
	var apart *state.PartitionError
	if !errors.As(err, &apart) || apart.Actors != [2]state.Actor{one, three} || !errors.Is(err, state.ErrInvalid) {
		t.Errorf("got %v, want a *PartitionError", err)
	}
	for _, c := range commits {
		if snap, err := s.Load(t.Context(), c.Actor, fence); err != nil || snap.Version != 0 {
			t.Errorf("actor %s has version %d, %v", c.Actor.Key, snap.Version, err)
		}
	}
	if err := s.Commit(t.Context(), commits[:2]); err != nil {
		t.Errorf("a commit of two shards of one store: %v", err)
	}
}

// TestEvenSplit checks that each store gets the same number of a kind's shards.
func TestEvenSplit(t *testing.T) {
	for n := 1; n <= 8; n++ {
		limits := spread.New(stores(n)...).Limits()
		counts := make([]int, n)
		for i := range uint32(1024) {
			counts[limits.Partition(state.Shard{Kind: "k", Number: i})]++
		}
		if slices.Max(counts)-slices.Min(counts) > 1 {
			t.Errorf("%d stores have %v shards", n, counts)
		}
	}
}

// TestBind checks which lists of databases a cluster accepts after its first start.
func TestBind(t *testing.T) {
	list := stores(3)
	bind := func(t *testing.T, id string, stores ...state.Store) error {
		return spread.New(stores...).Bind(t.Context(), id)
	}
	if err := bind(t, "id", list[0], list[1]); err != nil {
		t.Fatal(err)
	}
	for name, test := range map[string]struct {
		stores []state.Store
		want   string
	}{
		"same":              {list[:2], ""},
		"swapped":           {[]state.Store{list[1], list[0]}, "same order"},
		"one more":          {list, "database 1 of 3 in the list is database 1 of 2"},
		"one less":          {list[:1], "database 1 of 1 in the list is database 1 of 2"},
		"twice":             {[]state.Store{list[0], list[0]}, "same order"},
		"an empty database": {[]state.Store{list[0], memstate.New()}, "database 2 of 2 in the list is empty"},
		"the first empty":   {[]state.Store{memstate.New(), list[1]}, "database 1 of 2 in the list is empty"},
	} {
		t.Run(name, func(t *testing.T) {
			bubble.Test(t, func(t *testing.T) {
				err := bind(t, "id", test.stores...)
				if (test.want == "" && err != nil) || (test.want != "" && (err == nil || !strings.Contains(err.Error(), test.want))) {
					t.Errorf("got %v, want %q", err, test.want)
				}
			})
		})
	}
	if id, err := list[2].Cluster(t.Context()); id != "" || err != nil {
		t.Errorf("a refused list has bound a database to %q, %v", id, err)
	}
	var wrong *state.ClusterError
	if err := bind(t, "other", list[0], list[1]); !errors.As(err, &wrong) || *wrong != (state.ClusterError{Bound: "id", Asked: "other"}) {
		t.Errorf("another cluster: %v", err)
	}
}

// TestBindTogether binds new databases from several nodes at the same time.
func TestBindTogether(t *testing.T) {
	for range 20 {
		list := stores(4)
		var nodes sync.WaitGroup
		for range 4 {
			nodes.Go(func() {
				if err := spread.New(list...).Bind(t.Context(), "id"); err != nil {
					t.Error(err)
				}
			})
		}
		nodes.Wait()
	}
}

// down returns a store whose server does not answer.
func down() state.Store {
	return statetest.Wrap(memstate.New(), statetest.Hooks{Before: func(ctx context.Context, _ statetest.Call) error {
		<-ctx.Done()
		return ctx.Err()
	}})
}

// TestOneStoreDown checks that a store without an answer affects only its own shards.
func TestOneStoreDown(t *testing.T) {
	bubble.Test(t, testOneStoreDown)
}

func testOneStoreDown(t *testing.T) {
	s := spread.New(memstate.New(), down())
	ctx, cancel := context.WithTimeout(t.Context(), 50*time.Millisecond)
	defer cancel()
	up := actor(0, "up")
	lost := actor(1, "lost")
	errs := s.Seal(ctx, []state.Seal{{Shard: lost.Shard, Fence: fence}, {Shard: up.Shard, Fence: fence}})
	if !errors.Is(errs[0], context.DeadlineExceeded) || errs[1] != nil {
		t.Errorf("Seal = %v, want an error for the first shard", errs)
	}
	if err := s.Commit(t.Context(), []state.Commit{{Actor: up, Fence: fence}}); err != nil {
		t.Errorf("a commit to the other store: %v", err)
	}
}

func TestOneStoreWithoutRows(t *testing.T) {
	noGrant := errors.New("the role lacks a grant")
	without := statetest.Wrap(memstate.New(), statetest.Hooks{
		Limits: func(l state.Limits) state.Limits {
			l.CollectionRows = 0
			return l
		},
		Rows: func(context.Context, state.RowQuery, statetest.RowsFunc) (state.RowPage, error) {
			return state.RowPage{}, noGrant
		},
	})
	if err := state.Check(t.Context(), spread.New(memstate.New(), without, memstate.New())); !errors.Is(err, noGrant) {
		t.Errorf("got %v, want the reason of the second store", err)
	}
}

func TestOldestTransactionOfAllStores(t *testing.T) {
	openFor := func(n int64) state.Store {
		return statetest.Wrap(spread.New(memstate.New()), statetest.Hooks{OpenFor: func(int64) int64 { return n }})
	}
	if got := spread.New(openFor(3), memstate.New(), openFor(7), openFor(5)).OpenFor(); got != 7 {
		t.Errorf("got %d, want 7", got)
	}
}
