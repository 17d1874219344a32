package bulkapi

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"
	"google.golang.org/protobuf/proto"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/bulk/patch"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/index"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
)

// This file tells what steps would do. It follows package imports, which decides at the owner.

const (
	// readAtOnce is the number of actors that a request reads at the same time.
	readAtOnce = 128
	// maxValues bounds the bytes of the present values in a reply. Its first actor can have as many again.
	maxValues = 16 << 20
)

// damageAdvice is for an actor that no node can load. A replacement could not tell what it removes.
const damageAdvice = "so no import can replace it. Restore the database, or import the other actors one by one"

// errFull ends the check of an actor for which the reply has no room.
var errFull = errors.New("the reply is full")

// checker is the work for one CheckImport.
type checker struct {
	*Service
	kinds   kinds
	uniques map[*kind]*uniques
	values  atomic.Int64
}

// CheckImport implements the API.
func (s *Service) CheckImport(ctx context.Context, r *adminv1.CheckImportRequest) (*adminv1.CheckImportResponse, error) {
	actors := r.GetActors()
	c, err := s.newChecker(ctx, actors)
	if err != nil {
		return nil, err
	}
	checked := make([]*adminv1.CheckedActor, len(actors))
	began := time.Now()
	all, ctx := errgroup.WithContext(ctx)
	var next atomic.Int64
	for range min(len(actors), readAtOnce) {
		all.Go(func() error {
			for {
				i := int(next.Add(1) - 1)
				if i >= len(actors) || (i > 0 && (time.Since(began) > workTime || c.values.Load() > maxValues)) {
					return nil
				}
				out, err := c.check(ctx, actors[i], i == 0)
				if errors.Is(err, errFull) {
					return nil
				} else if err != nil {
					return err
				}
				checked[i] = out
			}
		})
	}
	if err := all.Wait(); err != nil {
		return nil, unread(err)
	}
	if end := slices.Index(checked, nil); end >= 0 {
		checked = checked[:end]
	}
	return &adminv1.CheckImportResponse{Actors: checked}, nil
}

func (s *Service) newChecker(ctx context.Context, actors []*adminv1.ActorSteps) (c *checker, err error) {
	if err := s.checkStore(); err != nil {
		return nil, err
	}
	if slices.ContainsFunc(actors, func(a *adminv1.ActorSteps) bool { return len(a.GetSteps()) != 1 }) {
		return nil, invalid("each actor of a check needs one step")
	}
	c = &checker{Service: s, uniques: make(map[*kind]*uniques)}
	c.kinds, err = s.kindsOf(ctx, actors)
	if err != nil {
		return nil, err
	}
	if err := s.checkHidden(ctx, c.kinds, actors); err != nil {
		return nil, err
	}
	for _, k := range c.kinds {
		c.uniques[k], err = s.uniquesOf(ctx, k)
		if err != nil {
			return nil, unread(err)
		}
	}
	return c, nil
}

// actorCheck is the check of one actor.
type actorCheck struct {
	*checker
	*adminv1.CheckedActor
	kind    *kind
	id      state.Actor
	step    *statev1.ImportStep
	has     journal.Contents
	isFirst bool
	// bytes counts the present values of this actor.
	bytes int
}

func (c *checker) check(ctx context.Context, of *adminv1.ActorSteps, isFirst bool) (*adminv1.CheckedActor, error) {
	a := &actorCheck{checker: c, CheckedActor: new(adminv1.CheckedActor), kind: c.kinds[of.GetKind()], step: of.GetSteps()[0], isFirst: isFirst}
	if fail := checkKey(a.kind.KindInfo, of.GetKey()); fail != nil {
		a.refuse("%s", fail.Message)
		return a.CheckedActor, nil
	}
	a.id = idOf(a.kind.KindInfo, of.GetKey())
	stored, err := c.peek(ctx, a.id)
	if err != nil {
		return nil, err
	}
	if stored.Version > 0 {
		a.has, err = journal.ContentsOf(stored)
		if err != nil {
			a.refuse("the stored actor is damaged, "+damageAdvice+": %v", err)
			return a.CheckedActor, nil
		}
	}
	switch p := a.step.GetPatch(); {
	case p == nil:
		err = a.checkWhole(ctx, stored)
	case p.GetCollection() == 0:
		err = a.checkState(ctx)
	default:
		a.IsNew = !a.has.Exists
		err = a.checkRows(ctx)
	}
	return a.CheckedActor, err
}

// refuse refuses the whole step. A patch still has one result for each row.
func (a *actorCheck) refuse(format string, args ...any) {
	a.Refusal = fmt.Sprintf(format, args...)
	for a.step.GetPatch() != nil && len(a.Rows) < len(a.step.GetRows()) {
		a.Rows = append(a.Rows, new(adminv1.CheckedRow))
	}
}

func (a *actorCheck) checkWhole(ctx context.Context, stored state.Snapshot) (err error) {
	a.Stored, err = a.describe(ctx, a.id, stored)
	if err != nil {
		return err
	}
	if !hasData(a.Stored, a.has) {
		a.Stored = nil
	}
	switch encoded := a.step.GetState(); {
	case len(encoded) == 0:
	case a.kind.state == nil:
		a.refuse("the kind has no state")
	default:
		if err := proto.Unmarshal(encoded, patch.TypeOf(a.kind.state).New().Interface()); err != nil {
			a.refuse("the state cannot be read: %v", err)
			return nil
		}
		return a.checkNewState(ctx, encoded)
	}
	return nil
}

func (a *actorCheck) checkState(ctx context.Context) error {
	if a.kind.state == nil || len(a.step.GetRows()) != 1 {
		a.refuse("the kind has no state, or the step has several")
		return nil
	}
	p, err := patch.New(a.step.GetPatch(), a.kind.state)
	if err != nil {
		a.refuse("%v", err)
		return nil
	}
	exists := a.has.Exists && !p.Completes(a.has.State, a.has.Headers.AreLive(), a.step.GetRows()[0])
	row, after := a.apply(p, a.has.State, exists, a.step.GetRows()[0])
	a.Rows = []*adminv1.CheckedRow{row}
	a.values.Add(int64(len(row.GetValues())))
	if row.GetOutcome() != statev1.ImportResult_OUTCOME_DONE {
		return nil
	}
	if size, limit := proto.Size(a.step)+len(row.GetValues()), min(journal.MaxTurn, a.node.Calls.MaxMessage); size > limit &&
		a.step.GetPatch().GetMode() == statev1.Patch_MODE_UPDATE {
		a.refuse("the present and the new values have %d bytes together, and --update can compare at most %d: use --replace", size, limit)
		return nil
	}
	return a.checkNewState(ctx, after)
}

// apply returns what a patch would do to a state or a row, and its value afterwards.
func (a *actorCheck) apply(p *patch.Patch, stored []byte, exists bool, row *statev1.ImportedRow) (out *adminv1.CheckedRow, after []byte) {
	out = &adminv1.CheckedRow{Exists: exists}
	var err error
	if exists {
		out.Values, err = p.Values(stored)
	}
	if err == nil {
		after, out.Outcome, err = p.Apply(stored, exists, &statev1.ImportedRow{Value: row.GetValue(), Expected: out.GetValues()})
	}
	if err != nil {
		out.Outcome, out.Refusal = statev1.ImportResult_OUTCOME_UNSPECIFIED, err.Error()
	}
	out.Size = uint32(len(after))
	return out, after
}

// checkNewState refuses a state that is too large, or has a unique value of another actor.
func (a *actorCheck) checkNewState(ctx context.Context, after []byte) error {
	if limit := min(journal.MaxTurn, a.node.State.Limits().Bytes); len(after) > limit {
		a.refuse("the state would have %d bytes, and at most %d are allowed: keep large data in a collection", len(after), limit)
		return nil
	}
	if size, limit := proto.Size(a.step), a.node.Calls.MaxMessage; size > limit {
		a.refuse("the data has %d bytes, and a message between nodes at most %d: raise that limit of the nodes", size, limit)
		return nil
	}
	u := a.uniques[a.kind]
	if u == nil {
		return nil
	}
	before := u.entries(a.id.Key, a.has.State)
	for _, e := range u.entries(a.id.Key, after) {
		if len(a.has.State) > 0 && slices.Contains(before, e) {
			continue
		}
		found, err := a.node.State.Find(ctx, state.Range{Kind: a.kind.Identity, Index: e.Index, From: state.Position{Value: e.Value},
			To: state.Position{Value: e.Value, Key: state.EndOfKeys}, Limit: 2})
		if err != nil {
			return err
		}
		if i := slices.IndexFunc(found, func(f state.Found) bool { return f.Actor.Key != a.id.Key }); i >= 0 {
			a.refuse("another actor has this value of the unique field %s: change that of %q first, or delete it", u.fields[e.Index], found[i].Actor.Key)
			a.TakenBy = found[i].Actor.Key
			return nil
		}
	}
	return nil
}

// uniques describes the unique indexes of a kind that have entries.
type uniques struct {
	entries func(key string, encoded []byte) []state.IndexEntry
	// fields has the names for people, by those of the indexes.
	fields map[string]string
}

// uniquesOf returns nil if no actor of a kind has a unique value. So the first import needs no search for each actor.
func (s *Service) uniquesOf(ctx context.Context, k *kind) (u *uniques, err error) {
	u = &uniques{fields: s.node.View.Snapshot().Service(k.Identity).GetIndexes()}
	var used []string
	for name := range u.fields {
		if !(state.IndexEntry{Index: name}).IsUnique() {
			continue
		}
		found, err := s.node.State.Find(ctx, state.Range{Kind: k.Identity, Index: name, Limit: 1})
		if err != nil {
			return nil, err
		}
		if len(found) > 0 {
			used = append(used, name)
		}
	}
	slices.Sort(used)
	if len(used) == 0 {
		return nil, nil
	}
	u.entries, err = index.Entries(used...)
	return u, err
}

func (a *actorCheck) checkRows(ctx context.Context) error {
	spec := a.kind.collections[a.step.GetPatch().GetCollection()]
	if spec == nil {
		a.refuse("the kind declares no collection with the number %d", a.step.GetPatch().GetCollection())
		return nil
	}
	p, err := patch.New(a.step.GetPatch(), spec.Row)
	if err != nil {
		a.refuse("%v", err)
		return nil
	}
	rows := a.step.GetRows()
	a.Rows = make([]*adminv1.CheckedRow, len(rows))
	if h, isLive := a.has.Headers.Live(spec.Number); isLive {
		if err := a.checkStoredRows(ctx, p, spec, h); err != nil {
			return err
		}
	}
	for i, row := range rows {
		if a.Rows[i] == nil && a.GetRefusal() == "" {
			a.Rows[i] = a.checkRow(p, spec, nil, false, row)
		} else if a.Rows[i] == nil {
			a.Rows[i] = new(adminv1.CheckedRow)
		}
	}
	return nil
}

// checkStoredRows checks the rows of the step that exist.
func (a *actorCheck) checkStoredRows(ctx context.Context, p *patch.Patch, spec *rowspec.Spec, h collection.Header) error {
	rows := a.step.GetRows()
	places := make(map[string][]int, len(rows))
	for i, row := range rows {
		if key := string(row.GetKey()); len(key) <= state.MaxRowKeyBytes && key != "" && len(h.Visible(state.KeySpan(key))) > 0 {
			places[key] = append(places[key], i)
		}
	}
	var spans []state.Span
	for _, key := range slices.Sorted(maps.Keys(places)) {
		spans = append(spans, state.KeySpan(key))
	}
	for len(spans) > 0 {
		asked := spans[:min(len(spans), state.MaxSpans)]
		page, err := a.node.State.Rows(ctx, state.RowQuery{Actor: a.id, Collection: h.ID, Spans: asked, Limit: len(asked)})
		if err != nil {
			return err
		}
		for _, stored := range page.Rows {
			for _, i := range places[stored.Name] {
				a.Rows[i] = a.checkRow(p, spec, stored.Value, true, rows[i])
				a.bytes += len(a.Rows[i].GetValues())
				if a.values.Add(int64(len(a.Rows[i].GetValues()))) > maxValues && !a.isFirst {
					return errFull
				}
			}
		}
		if a.bytes > maxValues {
			a.refuse("the named fields of these rows have more than %d bytes now: change fewer rows at a time", maxValues)
			return nil
		}
		done := len(asked)
		if page.More {
			done = 1 + slices.IndexFunc(asked, func(s state.Span) bool { return s.From == page.Rows[len(page.Rows)-1].Name })
		}
		spans = spans[max(done, 1):]
	}
	return nil
}

func (a *actorCheck) checkRow(p *patch.Patch, spec *rowspec.Spec, stored []byte, exists bool, row *statev1.ImportedRow) *adminv1.CheckedRow {
	out, after := a.apply(p, stored, exists, row)
	if out.GetOutcome() != statev1.ImportResult_OUTCOME_DONE {
		return out
	}
	decoded := patch.TypeOf(spec.Row).New()
	if len(after) > collection.MaxRowBytes || len(row.GetKey()) > state.MaxRowKeyBytes {
		out.Refusal = fmt.Sprintf("the row would have %d bytes and its key %d: at most %d and %d are allowed", len(after), len(row.GetKey()),
			collection.MaxRowBytes, state.MaxRowKeyBytes)
	} else if err := proto.Unmarshal(after, decoded.Interface()); err != nil {
		out.Refusal = err.Error()
	} else if spec.KeyOf(decoded) != string(row.GetKey()) {
		out.Refusal = "the key of the row is not that of its value"
	}
	if out.GetRefusal() != "" {
		out.Outcome = statev1.ImportResult_OUTCOME_UNSPECIFIED
	}
	return out
}
