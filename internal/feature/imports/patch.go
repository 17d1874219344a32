package imports

import (
	"context"
	"fmt"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	historyv1 "github.com/cajun-go/cajun/gen/cajun/history/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/base/patch"
	"github.com/cajun-go/cajun/internal/base/rowspec"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/commit/collection"
	"github.com/cajun-go/cajun/internal/commit/journal"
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
	stored := m.Journal().Latest()
	exists := len(stored) > 0 || step.GetPatch().GetMode() == statev1.Patch_MODE_UPDATE && m.Journal().Headers().AreLive()
	after, outcome, err := p.Apply(stored, exists, step.GetRows()[0])
	if err == nil {
		after, err = m.canonicalState(after)
	}
	switch {
	case err != nil:
		return nil, invalid("%v", err)
	case outcome == Done && len(after)+len(stored) == 0:
		return Result(Unchanged), nil
	case outcome == Done:
		w.Cause = journal.ByPatch
		w.SetState(after)
	}
	return Result(outcome), nil
}

// rowPatch is the patch of a collection.
type rowPatch struct {
	Import
	patch *patch.Patch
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
	return &rowPatch{m, p, spec, patch.TypeOf(spec.Row)}, nil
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
	if after, outcome, err = p.patch.Apply(before, exists, row); err != nil || outcome != Done {
		return nil, outcome, err
	}
	if len(after) > collection.MaxRowBytes || len(row.GetKey()) > state.MaxRowKeyBytes {
		return nil, 0, fmt.Errorf("it has %d bytes, and its key %d", len(after), len(row.GetKey()))
	}
	return after, Done, checkKey(p.spec, p.row, string(row.GetKey()), after)
}

// isEmpty reports whether the collection has no rows.
func (p *rowPatch) isEmpty() (is bool, fail *rpc.Failure) {
	if _, exists := p.Journal().Headers().Live(p.spec.Number); !exists {
		return true, nil
	}
	turn := p.Rows()
	err := p.Read(func(ctx context.Context) error {
		_, found, err := turn.Next(ctx, &collection.Cursor{Query: collection.Query{Span: state.AllKeys()}, Number: p.spec.Number, Limit: 1})
		is = !found
		return err
	})
	return is, limitFailure(err)
}

// stagePatches stages the rows of a step with a patch. Those for an empty collection are its next generation, so that no call waits for them.
func (m Import) stagePatches(s *collection.Staging, step *statev1.ImportStep) *rpc.Failure {
	p, fail := m.newRowPatch(step.GetPatch())
	if fail != nil {
		return fail
	}
	isWhole := m.Journal().Headers().IsStaging(p.spec.Number)
	if step.GetStaged() == 0 {
		if isWhole, fail = p.isEmpty(); fail != nil {
			return fail
		}
		if isWhole = isWhole && step.GetPatch().GetMode() != statev1.Patch_MODE_UPDATE; isWhole {
			s.Generation(p.spec.Number)
		}
	}
	for _, row := range step.GetRows() {
		if !isWhole {
			pack(s, row, false)
			continue
		}
		value, _, err := p.applyOne(nil, false, row)
		if err != nil {
			return invalid("a row of %s is refused: %v", p.spec.Name, err)
		}
		s.Put(p.spec.Number, string(row.GetKey()), value, p.spec.NumberIn(string(row.GetKey())))
	}
	return nil
}

// endStagedPatch is Patch for a step that follows staged ones.
func (m Import) endStagedPatch(p *rowPatch, step *statev1.ImportStep, w *journal.Write) (*statev1.ImportResult, *rpc.Failure) {
	hs := m.Journal().Headers()
	s, fail := m.stage(step)
	if s == nil {
		return Result(Unstaged), fail
	}
	isWhole := hs.IsStaging(p.spec.Number)
	if isWhole {
		if isEmpty, fail := p.isEmpty(); !isEmpty { // the next attempt merges the rows
			return Result(Unstaged), fail
		}
	} else if result, fail := p.checkPacked(step.GetRows()); result.GetOutcome() != Done {
		return result, fail
	}
	rows, err := s.Show(m.Collections, m.now(), false)
	if rows == nil || err != nil {
		return Result(Unstaged), limitFailure(err)
	}
	w.Cause, w.Rows = journal.ByRestore, rows
	w.Author = Named(w.Author, fmt.Sprintf("(import of many rows into %s)", p.spec.Name))
	hold := m.Journal().Hold()
	if !isWhole {
		overwrite := proto.CloneOf(step.GetPatch())
		overwrite.Mode = statev1.Patch_MODE_OVERWRITE // no turn changes the checked rows
		encoded, _ := proto.Marshal(overwrite)        // it has no text
		progress := &statev1.Unpacking{Patch: encoded, EndsHold: hold == nil, Principal: w.Author.Entry().GetPrincipal()}
		if hold = proto.CloneOf(hold); hold == nil {
			hold = NewHold(w, m.Now())
		}
		hold.Unpacking = progress
	}
	w.Change(journal.PutHold(hold))
	return Result(Done), nil
}

// checkPacked returns what the patch would do to the packed rows and to some more.
func (p *rowPatch) checkPacked(more []*statev1.ImportedRow) (*statev1.ImportResult, *rpc.Failure) {
	live, _ := p.Journal().Headers().Live(p.spec.Number)
	changes, gaps := false, collection.CountGaps(live)
	note := func(key string, _ []byte) error {
		changes = true
		return gaps.Put(key)
	}
	for from, isLast := "", false; !isLast; {
		rows, next, err := p.readPacked(from, state.MaxSpans)
		if err != nil {
			return nil, limitFailure(err)
		}
		if from, isLast = next, next == ""; isLast {
			rows = append(rows, more...)
		}
		if result, fail := p.apply(p.Rows(), rows, note); fail != nil || result.GetOutcome() != Done && result.GetOutcome() != Unchanged {
			return result, fail
		}
	}
	if !changes {
		return Result(Unchanged), nil
	}
	return Result(Done), nil
}

// unpackPatches adds the next packed rows to a write, and returns the key of the packed row behind them.
func (m Import) unpackPatches(w *journal.Write, hold *statev1.Hold) (next string, _ error) {
	progress, of := hold.GetUnpacking(), new(statev1.Patch)
	if err := proto.Unmarshal(progress.GetPatch(), of); err != nil {
		return "", err
	}
	p, fail := m.newRowPatch(of)
	if fail != nil {
		return "", fail.Err()
	}
	w.Cause, w.Author = journal.ByPatch, principal(progress.GetPrincipal())
	for most := max(min(m.Limits.CollectionRows/2, state.MaxSpans), 1); ; most /= 2 {
		rows, next, err := m.readPacked(string(progress.GetFrom()), most)
		if err != nil {
			return "", err
		}
		turn, bytes := m.Rows(), 0
		_, fail = p.apply(turn, rows, func(key string, value []byte) error {
			if bytes += len(value); bytes > collection.MaxRowBytes {
				return collection.ErrLimit
			}
			return turn.Put(p.spec, key, value, m.now())
		})
		if bytes <= collection.MaxRowBytes { // otherwise the other fields of the rows are large
			w.Rows = turn.Changes()
			return next, fail.Err()
		}
	}
}

// principal is the author of unpacked rows.
type principal string

func (p principal) Entry() *historyv1.Entry {
	return &historyv1.Entry{Principal: string(p), Method: Method}
}

// Method stands for a method in the entries of an import.
const Method = "(import)"
