package imports

import (
	"context"
	"fmt"

	"google.golang.org/protobuf/reflect/protoreflect"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/bulk/patch"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
)

// This file writes named fields of a state or of rows.

// Patch fills the write of a patch. It leaves the write empty unless the outcome is Done. If the step follows staged ones, all writes must be
// stored.
func (m Import) Patch(step *statev1.ImportStep, w *journal.Write) (*statev1.ImportResult, *rpc.Failure) {
	if step.GetPatch().GetCollection() == 0 {
		return m.patchState(step, w)
	}
	p, fail := m.newRowPatch(step.GetPatch())
	if fail != nil {
		return nil, fail
	}
	if step.GetStaged() > 0 {
		return m.endStagedPatch(p, step, w)
	}
	turn := m.Rows()
	result, fail := p.apply(turn, step.GetRows(), func(key string, value []byte) error { return turn.Put(p.spec, key, value, m.now()) })
	if result.GetOutcome() == Done {
		w.Cause, w.Rows = journal.ByPatch, turn.Changes()
	}
	return result, fail
}

func (m Import) patchState(step *statev1.ImportStep, w *journal.Write) (*statev1.ImportResult, *rpc.Failure) {
	if m.State == nil || len(step.GetRows()) != 1 || step.GetStaged() > 0 {
		return nil, invalid("the kind has no state, or the step has several")
	}
	p, err := patch.New(step.GetPatch(), m.State.Descriptor())
	if err != nil {
		return nil, invalid("%v", err)
	}
	j := m.Journal()
	stored := j.Latest()
	exists := j.Exists() && !p.Completes(stored, j.Headers().AreLive(), step.GetRows()[0])
	after, outcome, err := p.Apply(stored, exists, step.GetRows()[0])
	if err == nil {
		after, err = m.canonicalState(after)
	}
	switch {
	case err != nil:
		return nil, invalid("%v", err)
	case outcome == Done:
		w.Cause = journal.ByPatch
		w.SetState(after)
		w.CreateActor()
	}
	return Result(outcome), nil
}

// rowPatch is the patch of a collection.
type rowPatch struct {
	Import
	patch *patch.Patch
	mode  statev1.Patch_Mode
	spec  *rowspec.Spec
	row   protoreflect.MessageType
}

func (m Import) newRowPatch(of *statev1.Patch) (*rowPatch, *rpc.Failure) {
	spec := m.Collections[of.GetCollection()]
	if spec == nil || spec.Field == nil {
		return nil, invalid("the program of the actor's node declares no collection with the number %d", of.GetCollection())
	}
	p, err := patch.New(of, spec.Row)
	if err != nil {
		return nil, invalid("%v", err)
	}
	return &rowPatch{m, p, of.GetMode(), spec, patch.TypeOf(spec.Row)}, nil
}

// apply passes the changed rows to put, until one is refused.
func (p *rowPatch) apply(turn *collection.Turn, rows []*statev1.ImportedRow, put func(key string, value []byte) error) (*statev1.ImportResult, *rpc.Failure) {
	keys := make([]string, len(rows))
	for i, row := range rows {
		keys[i] = string(row.GetKey())
	}
	var stored map[string][]byte
	if _, exists := p.Journal().Headers().Live(p.spec.Number); exists {
		err := p.Read(func(ctx context.Context) (err error) {
			stored, err = turn.Get(ctx, p.spec.Number, keys, func() []string { return nil })
			return err
		})
		if err != nil {
			return nil, limitFailure(err)
		}
	}
	result := Result(Unchanged)
	for i, row := range rows {
		before, exists := stored[keys[i]]
		after, outcome, err := p.applyOne(before, exists, row)
		switch {
		case err != nil:
			return nil, invalid("a row of %s is refused: %v", p.spec.Name, err)
		case outcome == Unchanged:
			continue
		case outcome != Done:
			return &statev1.ImportResult{Outcome: outcome, Row: row.GetKey()}, nil
		}
		if err := put(keys[i], after); err != nil {
			return nil, limitFailure(err)
		}
		result.Outcome = Done
	}
	return result, nil
}

func (p *rowPatch) applyOne(before []byte, exists bool, row *statev1.ImportedRow) (after []byte, outcome Outcome, err error) {
	after, outcome, err = p.patch.Apply(before, exists, row)
	if err != nil || outcome != Done {
		return nil, outcome, err
	}
	if len(after) > collection.MaxRowBytes || len(row.GetKey()) > state.MaxRowKeyBytes {
		return nil, 0, fmt.Errorf("it has %d bytes, and its key %d", len(after), len(row.GetKey()))
	}
	return after, Done, checkKey(p.spec, p.row, string(row.GetKey()), after)
}
