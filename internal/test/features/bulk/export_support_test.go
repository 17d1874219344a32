//go:build slow

package bulk_test

import (
	"context"
	"errors"
	"io"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoregistry"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/bulk/export"
	"github.com/cajun-go/cajun/internal/bulk/exportfile"
	"github.com/cajun-go/cajun/internal/extend"
	boxesv1 "github.com/cajun-go/cajun/internal/test/support/gen/boxes/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/boxes/v1/boxesv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/runtime/dispatch"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// secret is in all values that an export without hidden fields must not have.
const secret = "s3cret"

// boxScript is a handler.
type boxScript func(ctx context.Context, b *box) error

// boxProgram is what the clusters of one test share.
type boxProgram struct {
	scripts harness.Scripts[boxScript]
}

type box struct {
	boxesv1cajun.BoxCollections
	self    *cajun.Self
	state   *boxesv1.BoxState
	program *boxProgram
}

// order returns the request that calls f.
func (p *boxProgram) order(f boxScript) *boxesv1.Order {
	return &boxesv1.Order{Function: p.scripts.Add(f)}
}

func (b *box) Run(ctx context.Context, o *boxesv1.Order) (*boxesv1.BoxState, error) {
	f := b.program.scripts.Get(o.GetFunction())
	err := f(ctx, b)
	return &boxesv1.BoxState{Count: b.state.GetCount(), Secret: proto.CloneOf(b.state.GetSecret())}, err
}

func (b *box) Tell(ctx context.Context, o *boxesv1.Order) error {
	_, err := b.Run(ctx, o)
	return err
}

func (b *box) Work(ctx context.Context, o *boxesv1.Order) error { return b.Tell(ctx, o) }

func (b *box) pid(key string) boxesv1cajun.BoxPid { return boxesv1cajun.NewBoxPid(b.self, key) }

func (p *boxProgram) Flow(process *cajun.Process[*box], o *boxesv1.Order) error {
	_, err := cajun.Step(process, "ask", func(context.Context, string) (string, error) {
		return secret + process.Key() + strings.Repeat("x", int(o.GetResultBytes())), nil
	})
	if err == nil && o.GetChild() != "" {
		child := boxesv1cajun.NewBoxPid(process, state.HomeOf(process.Key())+o.GetChild())
		_, err = cajun.Await(process, "child", child.Child, &boxesv1.Order{Function: o.GetFunction()})
	}
	if err != nil {
		return err
	}
	cajun.Wait(process, "open", 1000*time.Hour, func(b *box) (bool, bool) { return true, b.state.GetIsOpen() })
	return process.Turn("run", func(ctx context.Context, b *box) error { return b.Tell(ctx, o) })
}

func (p *boxProgram) Child(process *cajun.Process[*box], o *boxesv1.Order) (*boxesv1.Item, error) {
	return &boxesv1.Item{Secret: &boxesv1.Secret{Pin: secret}}, p.Flow(process, o)
}

func increase(n int64) boxScript {
	return func(_ context.Context, b *box) error { b.state.Count += n; return nil }
}

func openBox(_ context.Context, b *box) error { b.state.IsOpen = true; return nil }

func failForGood(context.Context, *box) error { return cajun.Final(errors.New("the test wants this")) }

// boxes is a cluster whose actors have each feature that an export contains.
type boxes struct {
	*harness.World
	*boxProgram
	store state.Store
}

func startBoxesOn(t *testing.T, p *boxProgram, store state.Store, opts ...cajun.Option) boxes {
	spawn := func(self *cajun.Self, s *boxesv1.BoxState) (*box, error) {
		return &box{boxesv1cajun.NewBoxCollections(self), self, s, p}, nil
	}
	t.Cleanup(func() { store.Close() })
	return boxes{harness.Start(t, 1, boxesv1cajun.HostBox(spawn, p), cajun.WithState(store), harness.Quiet(), cajun.Options(opts...)), p, store}
}

func startBoxes(t *testing.T) boxes { return startBoxesOn(t, new(boxProgram), memstate.New()) }

func (w boxes) box(key string) boxesv1cajun.BoxPid { return boxesv1cajun.NewBoxPid(w.Client(), key) }

// run calls f in a turn, and returns the count after it.
func (w boxes) run(key string, f boxScript) int64 {
	w.Helper()
	reply, err := w.box(key).Run(w.Context(), w.order(f))
	w.Must(err)
	return reply.GetCount()
}

func tenantHome(name string) *adminv1.Selection {
	return &adminv1.Selection{Option: "tenant", Name: name}
}

func tryExport(ctx context.Context, s state.Store, of *adminv1.Selection, o export.Options) (string, error) {
	var text strings.Builder
	err := export.Write(ctx, s, of, o, &text)
	return text.String(), err
}

// export returns the home acme with its hidden fields.
func (w boxes) export() string {
	w.Helper()
	text, err := tryExport(w.Context(), w.store, tenantHome("acme"), export.Options{WithHidden: true})
	w.Must(err)
	return text
}

// await waits until an export has a text at least so often.
func (w boxes) await(text string, n int) {
	w.Helper()
	for pause := 100 * time.Millisecond; ; pause *= 2 {
		got := strings.Count(w.export(), text)
		if got >= n {
			return
		}
		if pause > time.Minute {
			w.Fatalf("the export has %s %d times, want %d", text, got, n)
		}
		time.Sleep(pause)
	}
}

func boxTarget(string) (exportfile.Target, error) {
	return exportfile.Target{Identity: boxesv1cajun.BoxKind, Home: "tenant", Service: boxesv1.File_boxes_v1_boxes_proto.Services().Get(0),
		Types: protoregistry.GlobalTypes}, nil
}

// readExport returns the items of a file. Without a target, it is for boxes.
func readExport(file string, o exportfile.Options) (items []exportfile.Item, _ exportfile.Summary, _ error) {
	if o.Target == nil {
		o.Target = boxTarget
	}
	r, err := exportfile.NewReader(strings.NewReader(file), o)
	if err != nil {
		return nil, exportfile.Summary{}, err
	}
	for {
		item, err := r.Next()
		if err == io.EOF {
			return items, r.Summary(), nil
		} else if err != nil {
			return items, r.Summary(), err
		}
		items = append(items, item)
	}
}

// step makes a step of an import. It waits while the actor is busy.
func (w boxes) step(key string, step *statev1.ImportStep) {
	w.Helper()
	step.Run = 1
	result := new(statev1.ImportResult)
	pgtest.Until(w, "the actor is not busy", func() bool {
		answer, err := dispatch.Ask(w.Context(), extend.Engine(w.Client()), boxesv1cajun.BoxKind, key, link.TaskImport, harness.Must(proto.Marshal(step)))
		w.Must(errors.Join(err, proto.Unmarshal(answer, result)))
		return result.GetOutcome() != statev1.ImportResult_OUTCOME_BUSY
	})
	if result.GetOutcome() > statev1.ImportResult_OUTCOME_UNCHANGED {
		w.Fatalf("%v of %s: %v", step.GetAction(), key, result)
	}
}

// load gives the actors of a file to their owners, and returns their keys.
func (w boxes) load(file string, as *adminv1.Selection) (keys []string, _ exportfile.Summary) {
	w.Helper()
	items, summary, err := readExport(file, exportfile.Options{As: as})
	w.Must(err)
	for len(items) > 0 {
		key := items[0].Key
		last := &statev1.ImportStep{Action: statev1.ImportStep_ACTION_CREATE, State: items[0].State}
		size := 0
		for items = items[1:]; len(items) > 0 && items[0].Sort != exportfile.Actor; items = items[1:] {
			if items[0].Collection != nil {
				last.Collections = append(last.Collections, items[0].Collection)
				continue
			}
			size += len(items[0].Row.GetValue())
			if len(last.Rows) == 100 || size > 300<<10 {
				w.step(key, &statev1.ImportStep{Action: statev1.ImportStep_ACTION_STAGE, Staged: last.GetStaged(), Rows: last.GetRows()})
				last.Rows, last.Staged, size = nil, last.GetStaged()+1, len(items[0].Row.GetValue())
			}
			last.Rows = append(last.Rows, items[0].Row)
		}
		w.step(key, last)
		keys = append(keys, key)
	}
	return keys, summary
}

func (w boxes) release(keys []string) {
	w.Helper()
	for _, key := range keys {
		w.step(key, &statev1.ImportStep{Action: statev1.ImportStep_ACTION_RELEASE})
	}
}

func (w boxes) hold(key string) {
	w.Helper()
	w.step(key, &statev1.ImportStep{Action: statev1.ImportStep_ACTION_HOLD})
}

func boxID(key string) state.Actor {
	return state.Actor{Shard: state.Shard{Kind: boxesv1cajun.BoxKind, Number: placement.ShardOf(state.HomeOf(key), 4)}, Key: key}
}

// editStored changes a stored actor behind the back of its owner.
func editStored(t *testing.T, s state.Store, a state.Actor, change func(*state.Commit)) {
	t.Helper()
	c := state.Commit{Actor: a}
	stored := harness.Must(state.Peek(neutral.Context(t), s, a, &c.Fence))
	c.Version = stored.Version
	c.Record = stored.Record
	change(&c)
	if err := s.Commit(neutral.Context(t), []state.Commit{c}); err != nil {
		t.Fatal(err)
	}
}

// watchedStore has functions that run around the commits of a store, and before its reads of rows.
type watchedStore struct {
	before, after func(state.Commit)
	reads         func()
	hasMoments    bool
}

func (s *watchedStore) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Commit: s.commit, Rows: s.rows, OpenMoment: s.openMoment})
}

func (s *watchedStore) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	for i := 0; i < len(commits) && s.before != nil; i++ {
		s.before(commits[i])
	}
	err := next(ctx, commits)
	for i := 0; i < len(commits) && s.after != nil && err == nil; i++ {
		s.after(commits[i])
	}
	return err
}

func (s *watchedStore) rows(ctx context.Context, q state.RowQuery, next statetest.RowsFunc) (state.RowPage, error) {
	if s.reads != nil {
		s.reads()
	}
	return next(ctx, q)
}

func (s *watchedStore) openMoment(ctx context.Context, next statetest.OpenMomentFunc) (state.Moment, error) {
	if !s.hasMoments {
		return nil, state.ErrNoMoments
	}
	return next(ctx)
}

func wantNotes(t *testing.T, notes []exportfile.Note, texts ...string) {
	t.Helper()
	for _, text := range texts {
		if !slices.ContainsFunc(notes, func(n exportfile.Note) bool { return strings.Contains(n.Text, text) && n.Count > 0 && n.Line > 0 }) {
			t.Errorf("no note has %q: %v", text, notes)
		}
	}
}
