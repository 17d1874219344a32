package journal_test

import (
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/spread"
	"github.com/cajun-go/cajun/state/statetest"
)

// byName is a unique index over the whole state. An empty one is exempt, like an empty field.
func byName(_ string, encoded []byte) []state.IndexEntry {
	if len(journal.Bare(encoded)) == 0 {
		return nil
	}
	return []state.IndexEntry{{Index: state.UniqueMark + "name", Value: string(encoded)}}
}

func (b *fixture) loadNamed(key string) *journal.Actor {
	b.t.Helper()
	a, err := b.Load(b.t.Context(), state.Actor{Shard: shard, Key: key}, mine, byName)
	if err != nil {
		b.t.Fatal(err)
	}
	return a
}

// TestUniqueWithFaults lets many actors take and release a few values, while the store loses, hides and delays writes. No value
// has two owners at any time, and each one is free after its release.
func TestUniqueWithFaults(t *testing.T) {
	t.Parallel()
	taken := 0
	stored := 0
	for seed := range seed.Range(t, thorough.Rounds(20, 200)) {
		bubble.Test(t, func(t *testing.T) {
			b := newFixture(t)
			fates := rand.New(rand.NewPCG(seed, 0))
			script := make([]statetest.Fate, 400)
			for i := range script {
				if fates.IntN(4) == 0 {
					script[i] = []statetest.Fate{statetest.Lose, statetest.Hide, statetest.Late}[fates.IntN(3)]
				}
			}
			b.store.SetPlan(statetest.CommitScript(script...))
			var mu sync.Mutex
			owner := make(map[string]string)
			var all sync.WaitGroup
			for n := range 10 {
				all.Go(func() {
					key := fmt.Sprint("actor ", n)
					mine := ""
					r := rand.New(rand.NewPCG(seed, uint64(n+1)))
					a := b.loadNamed(key)
					for range 10 {
						next := []string{"", "x", "y", "z"}[r.IntN(4)]
						if next == mine {
							continue
						}
						mu.Lock()
						if mine != "" {
							owner[mine] = "" // another actor may get it as soon as the commit is stored
						}
						mu.Unlock()
						err := a.Commit(t.Context(), journal.Delta{State: []byte(next), Alone: true})
						mu.Lock()
						failed := new(journal.Error)
						switch {
						case err == nil:
							if other := owner[next]; next != "" && other != "" {
								t.Errorf("seed %d: %s and %s have %s", seed, key, other, next)
							}
							stored++
							owner[next], mine = key, next
						case errors.As(err, &failed) && failed.Outcome == guarantee.NotCommitted && !failed.Outdated:
							if errors.As(err, new(*journal.TakenError)) {
								taken++ // otherwise the store has lost too many writes
							}
							owner[mine] = key
							a = nil
						default:
							t.Errorf("seed %d: %v", seed, err)
						}
						mu.Unlock()
						if a == nil {
							a = b.loadNamed(key)
						}
					}
				})
			}
			all.Wait()
			b.store.SetPlan(nil)
			b.store.Flush()
			names := make(map[string]bool)
			for n := range 10 {
				a := b.loadNamed(fmt.Sprint("actor ", n))
				if name := string(a.State()); name != "" && names[name] {
					t.Errorf("seed %d: two actors have %s", seed, name)
				} else if names[name] = true; name != "" {
					if err := a.Commit(t.Context(), journal.Delta{Alone: true}); err != nil {
						t.Error(err)
					}
				}
			}
			for _, name := range []string{"x", "y", "z"} {
				if err := b.loadNamed("new "+name).Commit(t.Context(), journal.Delta{State: []byte(name), Alone: true}); err != nil {
					t.Errorf("seed %d: %s is not free: %v", seed, name, err)
				}
			}
		})
	}
	t.Log(stored, "stored and", taken, "refused")
	if taken < 100 || stored < 100 {
		t.Error("the test has not seen enough of both")
	}
}

// TestClaimAll stores actors before their field is unique. Then all values are claimed, except for values that two actors have.
func TestClaimAll(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.Unique = journal.Unique{Field: func(_, _ string) string { return "name" }}
	commit := func(a *journal.Actor, name string) error {
		return a.Commit(t.Context(), journal.Delta{State: []byte(name), Alone: true})
	}
	for key, name := range map[string]string{"a": "ann", "b": "ann", "c": "bob"} {
		a, err := b.Load(t.Context(), state.Actor{Shard: shard, Key: key}, mine, nil)
		if err == nil {
			err = commit(a, name)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	if shards, err := b.real.Fences(t.Context(), state.Shard{}, 10); err != nil || len(shards) != 1 {
		t.Errorf("the store has the shards %v: %v", shards, err)
	}
	var errs []error
	for _, key := range []string{"a", "b", "c"} {
		a := b.loadNamed(key)
		if err := commit(a, string(a.State())); err != nil {
			t.Errorf("%s cannot keep its name: %v", key, err)
		}
		a.ClaimAll()
		errs = append(errs, commit(a, string(a.State())))
		if a = b.loadNamed(key); a.IsIndexed() != (errs[len(errs)-1] == nil) {
			t.Errorf("%s is indexed: %v", key, a.IsIndexed())
		}
	}
	refused := new(journal.Error)
	if errs[0] != nil || !errors.As(errs[1], &refused) || refused.Outcome != guarantee.NotCommitted || refused.Outdated || errs[2] != nil {
		t.Errorf("the claims returned %v", errs)
	}
	if i := slices.IndexFunc([]string{"ann", "bob"}, func(name string) bool { return commit(b.loadNamed("d"), name) == nil }); i >= 0 {
		t.Errorf("another actor got name %d", i)
	}
	if err := commit(b.loadNamed("b"), "eve"); err != nil {
		t.Error(err)
	}
}

// TestClaimInOtherDatabase changes an actor whose field was unique before the actors were divided among databases.
func TestClaimInOtherDatabase(t *testing.T) {
	t.Parallel()
	first := memstate.New()
	second := memstate.New()
	ctx := t.Context()
	id := state.Actor{Shard: state.Shard{Kind: shard.Kind, Number: 1}, Key: "a"}
	if err := second.Seal(ctx, []state.Seal{{Shard: id.Shard, Fence: mine}})[0]; err != nil {
		t.Fatal(err)
	}
	for i, store := range []state.Store{second, spread.New(first, second)} {
		j := journal.New(store, new(fakeSessions), wallClock{}, slog.New(slog.DiscardHandler))
		defer j.Close()
		a, err := j.Load(ctx, id, mine, []journal.Index{byName, nil}[i])
		if err == nil {
			err = a.Commit(ctx, journal.Delta{State: fmt.Append(nil, "name ", i), Alone: true})
		}
		if err != nil {
			t.Fatal(i, err)
		}
	}
}
