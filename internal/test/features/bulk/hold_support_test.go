//go:build slow

package bulk_test

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
	tenantsv1 "github.com/cajun-go/cajun/internal/test/support/gen/tenants/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/tenants/v1/tenantsv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/programs/homeadmin"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/dispatch"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

const (
	stage     = statev1.ImportStep_ACTION_STAGE
	create    = statev1.ImportStep_ACTION_CREATE
	replace   = statev1.ImportStep_ACTION_REPLACE
	hold      = statev1.ImportStep_ACTION_HOLD
	closeIt   = statev1.ImportStep_ACTION_CLOSE
	release   = statev1.ImportStep_ACTION_RELEASE
	done      = statev1.ImportResult_OUTCOME_DONE
	unchanged = statev1.ImportResult_OUTCOME_UNCHANGED
	exists    = statev1.ImportResult_OUTCOME_EXISTS
	differs   = statev1.ImportResult_OUTCOME_DIFFERS
	busy      = statev1.ImportResult_OUTCOME_BUSY
	unstaged  = statev1.ImportResult_OUTCOME_UNSTAGED

	// linesCollection is the number of a collection, and stepRows the number of the rows in a step.
	linesCollection, stepRows = 1, 100
)

// guardedStore lets a test fail commits.
type guardedStore struct {
	mu    sync.Mutex
	guard func(state.Commit) error
}

func (s *guardedStore) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Commit: s.commit})
}

func (s *guardedStore) setGuard(f func(state.Commit) error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.guard = f
}

func (s *guardedStore) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	for i := 0; i < len(commits) && s.guard != nil; i++ {
		if err := s.guard(commits[i]); err != nil {
			return err
		}
	}
	return next(ctx, commits)
}

// heldActors is a cluster whose actors get the single steps of imports, from a client.
type heldActors struct {
	*invoices
	store  state.Store
	faults *guardedStore
	// kind gets the steps, and has so many shards.
	kind   string
	shards int
}

// newHeldActors returns the fixture for invoices, before the start of its cluster.
func newHeldActors(t *testing.T) heldActors {
	faults := new(guardedStore)
	return heldActors{invoices: newInvoices(t), store: faults.wrap(memstate.New()), faults: faults, kind: invoiceKind, shards: invoiceShards}
}

// startHeldActors starts two nodes with invoices.
func startHeldActors(t *testing.T, opts ...cajun.Option) heldActors {
	return startHeldActorsOf(t, new(homeadmin.Program), opts...)
}

// startHeldActorsOf is startHeldActors with the program of another cluster.
func startHeldActorsOf(t *testing.T, p *homeadmin.Program, opts ...cajun.Option) heldActors {
	w := newHeldActors(t)
	w.Program = p
	w.startWithClient(2, p.Host(), cajun.WithState(w.store), cajun.Options(opts...))
	return w
}

// lineTexts returns how many lines of an invoice have each text.
func (w heldActors) lineTexts(key string) string {
	w.Helper()
	var counts map[string]int
	w.run(key, func(ctx context.Context, i *homeadmin.Invoice) error {
		counts = map[string]int{}
		for line, err := range i.Lines.All(ctx) {
			if err != nil {
				return err
			}
			counts[line.GetText()]++
		}
		return nil
	})
	return fmt.Sprint(counts)
}

func (w heldActors) wantLines(key, want string) {
	w.Helper()
	if got := w.lineTexts(key); got != want {
		w.Fatalf("%s has the lines %s, want %s", key, got, want)
	}
}

func (w heldActors) try(key string, step *statev1.ImportStep) (*statev1.ImportResult, error) {
	step = proto.CloneOf(step)
	step.Run = cmp.Or(step.GetRun(), 1)
	answer, err := dispatch.Ask(cajun.WithPrincipal(w.Context(), "operator:olga"), extend.Engine(w.Client()), w.kind, key, link.TaskImport,
		harness.Must(proto.Marshal(step)))
	result := new(statev1.ImportResult)
	return result, cmp.Or(err, proto.Unmarshal(answer, result))
}

// want makes steps. All but the last one must be done.
func (w heldActors) want(outcome statev1.ImportResult_Outcome, key string, steps ...*statev1.ImportStep) (result *statev1.ImportResult) {
	w.Helper()
	for i, step := range steps {
		want := done
		err := error(nil)
		if i == len(steps)-1 {
			want = outcome
		}
		if result, err = w.try(key, step); err != nil || result.GetOutcome() != want {
			w.Fatalf("step %d of %s, %v: %v, %v; want %v", i, key, step.GetAction(), result, err, want)
		}
	}
	return result
}

func stepOf(action statev1.ImportStep_Action) *statev1.ImportStep {
	return &statev1.ImportStep{Action: action}
}

// divide returns the steps for one with many rows.
func divide(whole *statev1.ImportStep) (steps []*statev1.ImportStep) {
	last := proto.CloneOf(whole)
	for ; len(last.Rows) > stepRows; last.Rows, last.Staged = last.Rows[stepRows:], last.Staged+1 {
		steps = append(steps, &statev1.ImportStep{Action: stage, Staged: last.GetStaged(), Rows: last.Rows[:stepRows], Patch: whole.GetPatch()})
	}
	return append(steps, last)
}

// numberedRows returns lines with the numbers from 1, and one text.
func numberedRows(n int, text string) (rows []*statev1.ImportedRow) {
	for number := range int64(n) {
		rows = append(rows, &statev1.ImportedRow{Collection: linesCollection, Key: []byte(rowspec.Encode(number + 1)),
			Value: harness.Must(proto.Marshal(&tenantsv1.Line{Number: number + 1, Text: text}))})
	}
	return rows
}

func (w heldActors) id(key string) state.Actor {
	return state.Actor{Shard: state.Shard{Kind: w.kind, Number: placement.ShardOf(state.HomeOf(key), w.shards)}, Key: key}
}

func (w heldActors) stored(key string) state.Snapshot {
	return harness.Must(state.Peek(w.Context(), w.store, w.id(key), new(state.Fence)))
}

// storedRows returns the rows of a generation, also those that are deleted or staged.
func (w heldActors) storedRows(key string, id uint64) (rows []state.Row) {
	read := collection.Source(func(ctx context.Context, q state.RowQuery) (state.RowPage, error) { return w.store.Rows(ctx, q) })
	w.Must(read.Each(w.Context(), state.RowQuery{Actor: w.id(key), Collection: id, Limit: 1000}, state.AllKeys(), func(row state.Row) bool {
		rows = append(rows, row)
		return true
	}))
	return rows
}

// dump returns the steps that store what an actor has now.
func (w heldActors) dump(key string, action statev1.ImportStep_Action) []*statev1.ImportStep {
	synctest.Wait()
	stored := w.stored(key)
	step := &statev1.ImportStep{Action: action, State: harness.Must(journal.StateIn(stored))}
	for _, h := range slices.DeleteFunc(harness.Must(journal.HeadersIn(stored)), func(h collection.Header) bool { return h.IsDropped }) {
		step.Collections = append(step.Collections, &statev1.ImportedCollection{Number: h.Number(), Last: h.Last})
		for _, row := range w.storedRows(key, h.ID) {
			step.Rows = append(step.Rows, &statev1.ImportedRow{Collection: h.Number(), Key: []byte(row.Name), Value: row.Value})
		}
	}
	for _, row := range stored.Rows {
		if !strings.ContainsAny(row.Name[:1], "crvz") { // replies to nodes, headers, the state and the hold
			step.Rows = append(step.Rows, &statev1.ImportedRow{Key: []byte(row.Name), Value: row.Value})
		}
	}
	return divide(step)
}

// history returns the methods and principals of the entries of an actor, the newest first.
func (w heldActors) history(key string) (entries []string) {
	for _, e := range harness.Must(extend.Engine(w.Client()).Collections().ReadHistory(w.Context(), &adminv1.ReadHistoryRequest{Kind: tenantsv1cajun.InvoiceKind, Key: key})).GetEntries() {
		entries = append(entries, strings.TrimSpace(e.GetMethod()+" "+e.GetPrincipal()))
	}
	return entries
}

// restartOwner kills the node of an actor, and starts it again.
func (w heldActors) restartOwner(key string) {
	owner := w.Owner(w.invoice(key))
	w.Kill(owner)
	harness.Pass(10 * time.Second)
	w.Restart(owner)
	harness.Pass(10 * time.Second)
}

func pay(_ context.Context, i *homeadmin.Invoice) error {
	i.State.IsPaid = true
	return nil
}
