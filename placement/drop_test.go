package placement

import (
	"context"
	"slices"
	"sync"
	"testing"

	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// heldRecords calls hold before one sort of access to the copy of the kinds.
type heldRecords struct {
	atCommit bool
	hold     func()
}

func (s heldRecords) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Load: s.load, Commit: s.commit})
}

func (s heldRecords) load(ctx context.Context, a state.Actor, f state.Fence, next statetest.LoadFunc) (state.Snapshot, error) {
	if a == kindsActor && !s.atCommit {
		s.hold()
	}
	return next(ctx, a, f)
}

func (s heldRecords) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	if commits[0].Actor == kindsActor && s.atCommit {
		s.hold()
	}
	return next(ctx, commits)
}

// TestDropDuringRegister drops the kind b after a starting node has listed it.
func TestDropDuringRegister(t *testing.T) {
	for name, c := range map[string]struct {
		isCopied bool
		names    []string
	}{
		"its name becomes an alias": {true, []string{"b", "a"}},
		"its name stays free":       {true, []string{"a"}},
		"the node is copying it":    {false, []string{"a"}},
	} {
		t.Run(name, func(t *testing.T) {
			records := memstate.New()
			own := KindSpec{Names: c.names, Shards: 1}
			store, space := newStore(t)
			registerAs(t, store, space, records, KindSpec{Names: []string{"a"}, Shards: 1})
			register(t, store, space, KindSpec{Names: []string{"b"}, Shards: 1})
			if c.isCopied {
				registerAs(t, store, space, records)
			}
			held := heldRecords{!c.isCopied, sync.OnceFunc(func() {
				mark, err := MarkKind(t.Context(), store, space, "b")
				if err == nil {
					err = mark.Finish(t.Context(), records)
				}
				if err != nil {
					t.Error(err)
				}
				registerAs(t, store, space, records, own)
			})}
			if got, err := Register(t.Context(), store, space, held.wrap(records), []KindSpec{own}); err != nil || !slices.Equal(got, []string{"a"}) {
				t.Errorf("Register = %q, %v", got, err)
			}
			if known, _, _, err := listKinds(t.Context(), store, space); len(known) != 1 {
				t.Errorf("the cluster has the kinds %v: %v", known, err)
			}
		})
	}
}
