package engine_test

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// refusingStore shares statements, and refuses those that begin with "bad". Now and then, it also refuses a later one because of the
// others. With faults, it loses writes and answers.
type refusingStore struct {
	store     state.Store
	hasFaults bool

	mu     sync.Mutex
	random *rand.Rand
	// stored counts the statements by their text.
	stored map[string]int
}

func (s *refusingStore) wrap(inner state.Store) state.Store {
	s.store = statetest.Wrap(inner, statetest.Hooks{Limits: s.limits, Commit: s.commit})
	return s.store
}

func (s *refusingStore) limits(limits state.Limits) state.Limits {
	limits.Statements = 12
	limits.SharesStatements = true
	return limits
}

func (s *refusingStore) chance(n int) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.random.IntN(n) == 0
}

func (s *refusingStore) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	<-time.After(3 * time.Millisecond)
	if err := s.store.Limits().Check(commits); err != nil {
		panic(err)
	}
	var all []state.Statement
	plain := slices.Clone(commits)
	checks := make([]state.Commit, len(commits))
	for i, c := range commits {
		all, plain[i].Statements = append(all, c.Statements...), nil
		checks[i] = state.Commit{Actor: c.Actor, Fence: c.Fence, Version: c.Version, Check: true}
	}
	slices.SortStableFunc(all, func(a, b state.Statement) int { return cmp.Compare(a.Transaction, b.Transaction) })
	for _, st := range all {
		isShared := st.Transaction != all[0].Transaction && s.chance(30)
		if isShared || strings.HasPrefix(st.SQL, "bad") {
			return cmp.Or(next(ctx, checks),
				error(&state.StatementError{Transaction: st.Transaction, Shared: isShared, Code: "23514", Constraint: st.SQL, Err: errors.New("refused")}))
		}
	}
	hasFaults := s.hasFaults && commits[0].Actor.Shard.Kind == probev1cajun.ShelfKind
	if hasFaults && s.chance(15) {
		return errors.New("the write is lost")
	}
	if err := next(ctx, plain); err != nil {
		return err
	}
	s.mu.Lock()
	for _, st := range all {
		s.stored[st.SQL]++
	}
	s.mu.Unlock()
	if hasFaults && s.chance(15) {
		return errors.New("the answer is lost")
	}
	return nil
}

// booking is a Shelf that changes its state, appends a row, and sends a message. Its request has the statement, and the keys of the actors
// that it calls. The last actor adds the statement. Function says whether it waits for the commit.
type booking struct{ *archive }

func (b booking) Write(ctx context.Context, r *probev1.ShelfRequest) (*probev1.ShelfReply, error) {
	b.state.Note += "n"
	err := errors.Join(b.rows.Lines.Append(ctx, new(probev1.ShelfRow)),
		probev1cajun.NewShelfPid(b.self, "inbox").Tell(ctx, &probev1.ShelfRequest{Name: "append"}))
	switch sql, path, _ := strings.Cut(r.GetName(), " "); {
	case err != nil:
	case path != "":
		next, rest, _ := strings.Cut(path, " ")
		_, err = probev1cajun.NewShelfPid(b.self, next).Write(ctx, &probev1.ShelfRequest{Name: sql + " " + rest, Function: r.GetFunction()})
	case sql != "none":
		err = actor.Execute(ctx, state.Statement{SQL: sql, NoWait: r.GetFunction() > 0})
	}
	return new(probev1.ShelfReply), err
}

func (b booking) Tell(ctx context.Context, _ *probev1.ShelfRequest) error {
	b.state.Note += "n"
	return b.rows.Lines.Append(ctx, new(probev1.ShelfRow))
}

// TestRefusalsAtRandom runs random transactions over a few actors, of which the store refuses some. Each caller gets its own result,
// and states, rows, messages and statements agree with these results.
func TestRefusalsAtRandom(t *testing.T) {
	t.Parallel()
	for seed := range seed.Range(t, thorough.Rounds(4, 24)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				store := &refusingStore{hasFaults: seed%2 == 1, random: rand.New(rand.NewPCG(seed, 99)), stored: map[string]int{}}
				c := harness.Start(t, 1+int(seed/2%2)*2, cajun.WithState(store.wrap(memstate.New())), harness.Quiet(),
					probev1cajun.HostShelf(func(self *cajun.Self, s *probev1.ShelfState) (booking, error) {
						return booking{&archive{self, s, probev1cajun.NewShelfCollections(self)}}, nil
					}, noBookingWork{}))
				turns, statements := bookAtRandom(t, c, seed, store.hasFaults)
				<-time.After(time.Minute) // for the messages
				for key, n := range turns {
					got, err := probev1cajun.NewShelfPid(c.Client(), key).Read(t.Context(), new(probev1.ShelfRequest))
					if want := fmt.Sprintf("note=%s lines=%d last=%d recent=0", strings.Repeat("n", n), n, n); err != nil || got.GetText() != want {
						t.Errorf("%s has %q, want %d of each: %v", key, got.GetText(), n, err)
					}
				}
				store.mu.Lock()
				defer store.mu.Unlock()
				if fmt.Sprint(store.stored) != fmt.Sprint(statements) {
					t.Errorf("the store has the statements\n%v, want\n%v", store.stored, statements)
				}
			})
		})
	}
}

type noBookingWork struct{}

func (noBookingWork) Work(*cajun.Process[booking], *probev1.ShelfRequest) error { return nil }

// bookAtRandom returns how many turns each actor has stored, and the statements, if the answers are true.
func bookAtRandom(t *testing.T, c *harness.World, seed uint64, hasFaults bool) (turns, statements map[string]int) {
	turns = map[string]int{}
	statements = map[string]int{}
	var mu sync.Mutex
	var all sync.WaitGroup
	for caller := range 10 {
		all.Go(func() {
			random := rand.New(rand.NewPCG(seed, uint64(caller)))
			for i := range 12 {
				var keys []string
				for _, k := range random.Perm(7)[:1+random.IntN(3)] {
					keys = append(keys, fmt.Sprint("shelf", k))
				}
				slices.Sort(keys) // so that the actors have no cycle of calls
				sql := []string{"none", fmt.Sprint("bad", caller, "/", i), fmt.Sprint("good", caller, "/", i)}[min(2, random.IntN(6))]
				ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
				if random.IntN(3) == 0 {
					ctx = cajun.WithIdempotencyKey(ctx, fmt.Sprint(caller, "/", i))
				} else if !hasFaults && random.IntN(2) == 0 {
					ctx = cajun.WithLevel(ctx, guarantee.AtMostOnce)
				}
				_, err := probev1cajun.NewShelfPid(c.Node(caller%c.Size()), keys[0]).Write(ctx,
					&probev1.ShelfRequest{Name: sql + " " + strings.Join(keys[1:], " "), Function: random.Int64N(4)})
				cancel()
				if isBad := strings.HasPrefix(sql, "bad"); isBad || err != nil {
					if !isBad || connect.CodeOf(err) != connect.CodeFailedPrecondition || !strings.Contains(err.Error(), sql+" ") {
						t.Errorf("%s at %v: %v", sql, keys, err)
					}
					continue
				}
				mu.Lock()
				for _, key := range keys {
					turns[key]++
					turns["inbox"]++
				}
				if sql != "none" {
					statements[sql]++
				}
				mu.Unlock()
			}
		})
	}
	all.Wait()
	return turns, statements
}

// TestRefusalOfTurnThatFollows lets two turns of a root change one actor of another node, while an earlier commit is on its way. They
// would share one transaction, but the store refuses the statement of the second one.
func TestRefusalOfTurnThatFollows(t *testing.T) {
	store := &refusingStore{random: rand.New(rand.NewPCG(1, 2)), stored: map[string]int{}}
	inScene(t, 2, func(t *testing.T, s *scene) {
		root := s.at(0, "root")
		far := s.at(1, "far")
		turn := func(b body) func() error {
			return func() error { return s.add(testContext(t), s.Node(0), root, 1, b) }
		}
		s.allSucceed(time.Second, turn(s.adding(far, 1)))
		<-time.After(time.Second)
		errs, _ := together(turn(nil), turn(s.adding(far, 10)), turn(func(ctx context.Context, from cajun.Caller) error {
			return errors.Join(s.add(ctx, from, far, 100, nil), actor.Execute(ctx, state.Statement{SQL: "bad"}))
		}))
		if errs[0] != nil || errs[1] != nil || connect.CodeOf(errs[2]) != connect.CodeFailedPrecondition {
			t.Errorf("the turns returned %v", errs)
		}
		s.wantSum(root, 3)
		s.wantSum(far, 11)
	}, cajun.WithState(store.wrap(memstate.New())))
}
