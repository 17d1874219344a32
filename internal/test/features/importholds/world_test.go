package importholds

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
	"github.com/cajun-go/cajun/cajuntest"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
	tenantsv1 "github.com/cajun-go/cajun/internal/test/support/gen/tenants/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/tenants/v1/tenantsv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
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

	// lines is the number of a collection, and stepRows the number of the rows in a step.
	lines, stepRows = 1, 100
)

// faults lets a test fail commits.
type faults struct {
	mu    sync.Mutex
	guard func(state.Commit) error
}

func (s *faults) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Commit: s.commit})
}

func (s *faults) setGuard(f func(state.Commit) error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.guard = f
}

func (s *faults) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	for i := 0; i < len(commits) && s.guard != nil; i++ {
		if err := s.guard(commits[i]); err != nil {
			return err
		}
	}
	return next(ctx, commits)
}

type world struct {
	*testing.T
	*cajuntest.Cluster
	program *homeadmin.Program
	store   state.Store
	faults  *faults
	// kind gets the steps, and has so many shards.
	kind   string
	shards int
}

func (w world) Context() context.Context { return neutral.Context(w.T) }

func newWorld(t *testing.T) world { return worldWith(t, new(homeadmin.Program)) }

func worldWith(t *testing.T, p *homeadmin.Program, opts ...cajun.Option) world {
	f := new(faults)
	store := f.wrap(memstate.New())
	return world{t, neutral.Start(t, 2, p.Host(), cajun.WithState(store), cajun.Options(opts...)), p, store, f, tenantsv1cajun.InvoiceKind, 4}
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func (w world) check(err error) {
	w.Helper()
	if err != nil {
		w.Fatal(err)
	}
}

// pass lets fake time pass.
func (w world) pass(d time.Duration) {
	time.Sleep(d)
	synctest.Wait()
}

func (w world) invoice(key string) tenantsv1cajun.InvoicePid {
	return tenantsv1cajun.NewInvoicePid(w.Client(), key)
}

func (w world) run(key string, f homeadmin.Function) *tenantsv1.InvoiceState {
	w.Helper()
	return w.program.Run(w, w.invoice(key), f)
}

func (w world) wantCents(key string, want int64) {
	w.Helper()
	if got := w.run(key, nil).GetCents(); got != want {
		w.Fatalf("%s has %d cents, want %d", key, got, want)
	}
}

// texts returns how many lines of an invoice have each text.
func (w world) texts(key string) string {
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

func (w world) wantTexts(key, want string) {
	w.Helper()
	if got := w.texts(key); got != want {
		w.Fatalf("%s has the lines %s, want %s", key, got, want)
	}
}

func (w world) try(key string, step *statev1.ImportStep) (*statev1.ImportResult, error) {
	step = proto.CloneOf(step)
	step.Run = cmp.Or(step.GetRun(), 1)
	answer, err := dispatch.Ask(cajun.WithPrincipal(w.Context(), "operator:olga"), extend.Engine(w.Client()), w.kind, key, link.TaskImport,
		must(proto.Marshal(step)))
	result := new(statev1.ImportResult)
	return result, cmp.Or(err, proto.Unmarshal(answer, result))
}

// want makes steps. All but the last one must be done.
func (w world) want(outcome statev1.ImportResult_Outcome, key string, steps ...*statev1.ImportStep) (result *statev1.ImportResult) {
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

func only(action statev1.ImportStep_Action) *statev1.ImportStep {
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

// numbered returns lines with the numbers from 1, and one text.
func numbered(n int, text string) (rows []*statev1.ImportedRow) {
	for number := range int64(n) {
		rows = append(rows, &statev1.ImportedRow{Collection: lines, Key: []byte(rowspec.Encode(number + 1)),
			Value: must(proto.Marshal(&tenantsv1.Line{Number: number + 1, Text: text}))})
	}
	return rows
}

func (w world) id(key string) state.Actor {
	return state.Actor{Shard: state.Shard{Kind: w.kind, Number: placement.ShardOf(state.HomeOf(key), w.shards)}, Key: key}
}

func (w world) stored(key string) state.Snapshot {
	return must(state.Peek(w.Context(), w.store, w.id(key), new(state.Fence)))
}

// storedRows returns the rows of a generation, also those that are deleted or staged.
func (w world) storedRows(key string, id uint64) (rows []state.Row) {
	read := collection.Source(func(ctx context.Context, q state.RowQuery) (state.RowPage, error) { return w.store.Rows(ctx, q) })
	w.check(read.Each(w.Context(), state.RowQuery{Actor: w.id(key), Collection: id, Limit: 1000}, state.AllKeys(), func(row state.Row) bool {
		rows = append(rows, row)
		return true
	}))
	return rows
}

// dump returns the steps that store what an actor has now.
func (w world) dump(key string, action statev1.ImportStep_Action) []*statev1.ImportStep {
	synctest.Wait()
	stored := w.stored(key)
	step := &statev1.ImportStep{Action: action, State: must(journal.StateIn(stored))}
	for _, h := range slices.DeleteFunc(must(journal.HeadersIn(stored)), func(h collection.Header) bool { return h.IsDropped }) {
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
func (w world) history(key string) (entries []string) {
	for _, e := range must(extend.Engine(w.Client()).Collections().ReadHistory(w.Context(), &adminv1.ReadHistoryRequest{Kind: tenantsv1cajun.InvoiceKind, Key: key})).GetEntries() {
		entries = append(entries, strings.TrimSpace(e.GetMethod()+" "+e.GetPrincipal()))
	}
	return entries
}

// restartOwner kills the node of an actor, and starts it again.
func (w world) restartOwner(key string) {
	owner := w.Owner(w.invoice(key))
	w.Kill(owner)
	w.pass(10 * time.Second)
	w.Restart(owner)
	w.pass(10 * time.Second)
}

func pay(_ context.Context, i *homeadmin.Invoice) error {
	i.State.IsPaid = true
	return nil
}

// tell returns a function that sends a message to another invoice.
func (w world) tell(to string, f homeadmin.Function) homeadmin.Function {
	r := w.program.Request(f)
	return func(ctx context.Context, i *homeadmin.Invoice) error {
		return tenantsv1cajun.NewInvoicePid(i.Self, to).Tell(ctx, r)
	}
}

// digit returns a function that appends a digit to the cents, so that they show the order of the calls.
func digit(d int64) homeadmin.Function {
	return func(_ context.Context, i *homeadmin.Invoice) error {
		i.State.Cents = 10*i.State.Cents + d
		return nil
	}
}
