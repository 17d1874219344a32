package allfeatures

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/cajunpg"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	promisesv1 "github.com/cajun-go/cajun/internal/test/support/gen/promises/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/promises/v1/promisesv1cajun"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// A store is the state store behind the faults. It notes which runs each commit stores. So the checks know what has happened to
// requests without an answer, and to actors that were deleted afterwards.
//
// A cell has its latest run in its state, and that run knows the one before. A run that leaves no state adds a proof to its commit.
type store struct {
	w *history
	// guards can refuse commits, and observers see those that are stored. Both run with the locked trace.
	guards    []func([]state.Commit) error
	observers []func(state.Commit, moment)
	// states has the stored state of each cell. changes has the stored runs of each actor, in their order.
	states  map[string]*promisesv1.CellState
	changes map[string][]*run
	// emptied has the moment at which the state of a run was replaced by none.
	emptied map[*run]moment
}

func (s *store) open() state.Store {
	var inner state.Store = memstate.New()
	if !s.isLikePostgres() {
		inner = statetest.Wrap(inner, statetest.Hooks{WithoutPruning: true})
	}
	return statetest.Wrap(inner, statetest.Hooks{Commit: s.commit, Limits: s.limits})
}

// isLikePostgres is true in half of the histories. Their store prunes idempotency keys, and takes large commits.
func (s *store) isLikePostgres() bool { return s.w.seed%2 == 1 }

const (
	proofPrefix = "proof of run "
	// notary is the desk that gets the proofs.
	notary = "notary"
)

// prove adds a proof to the commit of a run. That is a message or a statement, so that no history needs both.
func (r *run) prove(ctx context.Context) error {
	text := fmt.Sprint(proofPrefix, r.id, ";")
	if r.w.provesBySQL {
		return cajunpg.ExecNoWait(ctx, "select $1", text)
	}
	return r.w.desk(r, r.caller, notary).Note(ctx, &promisesv1.Proof{Text: text})
}

func (*actor) Note(context.Context, *promisesv1.Proof) error { return nil }

// numberAfter returns the number that follows a prefix in a text, or 0.
func numberAfter(text, prefix string) (number int64) {
	if _, rest, found := strings.Cut(text, prefix); found {
		_, _ = fmt.Sscanf(rest, "%d", &number)
	}
	return number
}

// limits allows statements, as PostgreSQL does.
func (s *store) limits(l state.Limits) state.Limits {
	if s.isLikePostgres() {
		l.Bytes = 4 << 20 // as in PostgreSQL, so the replies to nodes are in the records
	}
	l.Statements = 256
	l.SharesStatements = true
	return l
}

func (s *store) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	s.w.mu.Lock()
	defer s.w.mu.Unlock()
	var plain, checks []state.Commit
	for _, c := range commits {
		c.Statements = nil
		plain, checks = append(plain, c), append(checks, state.Commit{Actor: c.Actor, Fence: c.Fence, Version: c.Version, Check: true})
	}
	for _, guard := range s.guards {
		if err := guard(commits); err != nil {
			err = cmp.Or(next(ctx, checks), err) // a database compares the versions first
			s.w.note("commit refused:", err)
			return err
		}
	}
	if err := next(ctx, plain); err != nil {
		s.w.note("commit refused:", err)
		return err
	}
	var keys []string
	written := slices.DeleteFunc(slices.Clone(commits), func(c state.Commit) bool { return c.Check })
	for _, c := range written {
		keys = append(keys, c.Actor.Key)
	}
	now := s.w.note("commit of", keys)
	for _, c := range written {
		s.read(c, now)
	}

	// The proof of a run can be in the part of another actor, so observers come after all parts.
	for _, c := range written {
		for _, observe := range s.observers {
			observe(c, now)
		}
	}
	return nil
}

// read finds the runs of a commit.
func (s *store) read(c state.Commit, now moment) {
	for _, row := range c.Put {
		s.noteStored(numberAfter(string(row.Value), proofPrefix), now)
	}
	for _, statement := range c.Statements {
		s.noteStored(numberAfter(string(statement.Args[0]), proofPrefix), now)
	}
	if c.Actor.Shard.Kind != promisesv1cajun.CellKind || !isCell(c.Actor.Key) {
		return
	}
	record := new(statev1.ActorRecord)
	cell := new(promisesv1.CellState)
	if proto.Unmarshal(c.Record, record) != nil || record.GetApart() || proto.Unmarshal(record.GetState(), cell) != nil {
		panic("the state of a cell is not in its record: keep it small")
	}
	if before := subject[run](&s.w.trace, s.states[c.Actor.Key].GetLast()); before != nil && cell.GetLast() == 0 {
		s.emptied[before] = now
	}
	s.states[c.Actor.Key] = cell
	s.noteStored(cell.GetLast(), now)
}

func (s *store) noteStored(id int64, now moment) {
	for r := subject[run](&s.w.trace, id); r != nil && r.stored == 0; r = r.saw {
		r.stored = now
		s.changes[r.key] = slices.Insert(s.changes[r.key], len(s.before(r.key, r.id)), r)
	}
}

// before returns the stored runs of an actor that began before a moment.
func (s *store) before(key string, m moment) []*run {
	i, _ := slices.BinarySearchFunc(s.changes[key], m, func(r *run, m moment) int { return cmp.Compare(r.id, m) })
	return s.changes[key][:i]
}

// since returns the other stored runs.
func (s *store) since(key string, m moment) []*run { return s.changes[key][len(s.before(key, m)):] }

// next returns the stored run that follows one, or nil.
func (s *store) next(r *run) *run {
	if later := s.since(r.key, r.id+1); len(later) > 0 {
		return later[0]
	}
	return nil
}

// endsLife reports whether a cell has had no state after a stored run.
func (s *store) endsLife(r *run) bool {
	if next := s.next(r); next != nil {
		return next.saw == nil
	}
	return s.states[r.key].GetLast() == 0
}

// isDeletedAfter reports whether a deletion of an actor was stored after a moment.
func (s *store) isDeletedAfter(key string, m moment) bool {
	return slices.ContainsFunc(s.changes[key], func(r *run) bool { return r.deletes && max(r.stored, s.emptied[r]) > m })
}
