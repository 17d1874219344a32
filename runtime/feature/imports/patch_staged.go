package imports

import (
	"context"
	"fmt"

	"google.golang.org/protobuf/proto"

	historyv1 "github.com/cajun-go/cajun/gen/cajun/history/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
)

// This file patches more rows than one step has.

// fewRows returns the rows of the collection, or false if one commit cannot copy them beside those of a step. Only an insertion copies any,
// because it leaves them as they are.
func (p *rowPatch) fewRows() (rows []state.Row, areFew bool, _ *rpc.Failure) {
	if _, exists := p.Journal().Headers().Live(p.spec.Number); !exists {
		return nil, true, nil
	}
	turn := p.Rows()
	most := min(p.Limits.CollectionRows/4, state.MaxSpans)
	bytes := 0
	if p.mode != statev1.Patch_MODE_INSERT {
		most = 0
	}
	err := p.Read(func(ctx context.Context) error {
		for c := (&collection.Cursor{Query: collection.Query{Span: state.AllKeys()}, Number: p.spec.Number, Limit: most + 1}); ; {
			row, found, err := turn.Next(ctx, c)
			bytes += len(row.Name) + len(row.Value)
			if !found || err != nil || len(rows) == most || bytes > journal.MaxItem {
				areFew = !found && err == nil
				return err
			}
			rows = append(rows, row)
		}
	})
	return rows, areFew, limitFailure(err)
}

// copyRows adds the few rows of the collection to its staged generation. It refuses those that the import has with other values. more has the rows
// of the present step.
func (p *rowPatch) copyRows(s *collection.Staging, more []*statev1.ImportedRow) (*statev1.ImportResult, *rpc.Failure) {
	live, areFew, fail := p.fewRows()
	if !areFew { // the next attempt packs its rows
		return Result(Unstaged), fail
	}
	imported, err := p.readStaged(s.Generation(p.spec.Number).ID, live)
	if err != nil {
		return nil, limitFailure(err)
	}
	for _, row := range more {
		imported[string(row.GetKey())] = row.GetValue()
	}
	for _, row := range live {
		if value, exists := imported[row.Name]; exists {
			switch _, outcome, err := p.applyOne(row.Value, true, &statev1.ImportedRow{Key: []byte(row.Name), Value: value}); {
			case err != nil:
				return nil, invalid("a row of %s is refused: %v", p.spec.Name, err)
			case outcome != Unchanged:
				return &statev1.ImportResult{Outcome: outcome, Row: []byte(row.Name)}, nil
			}
		}
		s.Put(p.spec.Number, row.Name, row.Value, 0)
	}
	return Result(Done), nil
}

// readStaged returns the stored rows of a generation that have the keys of some others, which ascend.
func (m Import) readStaged(generation uint64, like []state.Row) (found map[string][]byte, _ error) {
	found = make(map[string][]byte)
	spans := make([]state.Span, len(like))
	for i, row := range like {
		spans[i] = state.KeySpan(row.Name)
	}
	return found, m.Read(func(ctx context.Context) error {
		for len(spans) > 0 {
			page, err := m.Journal().ReadRows(ctx, state.RowQuery{Collection: generation, Spans: spans, Limit: len(spans) + 1})
			for _, row := range page.Rows {
				found[row.Name] = row.Value
				for len(spans) > 0 && spans[0].From <= row.Name {
					spans = spans[1:]
				}
			}
			if err != nil || !page.More {
				return err
			}
		}
		return nil
	})
}

// stagePatches stages the rows of a step with a patch. Those for a small collection are its next generation, so that no call waits for them.
func (m Import) stagePatches(s *collection.Staging, step *statev1.ImportStep) *rpc.Failure {
	p, fail := m.newRowPatch(step.GetPatch())
	if fail != nil {
		return fail
	}
	isWhole := m.Journal().Headers().IsStaging(p.spec.Number)
	if step.GetStaged() == 0 {
		_, isWhole, fail = p.fewRows()
		if fail != nil {
			return fail
		}
		isWhole = isWhole && p.mode != statev1.Patch_MODE_UPDATE
		if isWhole {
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
	var result *statev1.ImportResult
	if isWhole {
		result, fail = p.copyRows(s, step.GetRows())
	} else {
		result, fail = p.checkPacked(step.GetRows())
	}
	if result.GetOutcome() != Done {
		return result, fail
	}
	rows, err := s.Show(m.Collections, m.now(), false)
	if rows == nil || err != nil {
		return Result(Unstaged), limitFailure(err)
	}
	w.Cause = journal.ByRestore
	w.Rows = rows
	w.Author = Named(w.Author, fmt.Sprintf("(import of many rows into %s)", p.spec.Name))
	hold := m.Journal().Hold()
	if !isWhole {
		overwrite := proto.CloneOf(step.GetPatch())
		overwrite.Mode = statev1.Patch_MODE_OVERWRITE // no turn changes the checked rows
		encoded, _ := proto.Marshal(overwrite)        // it has no text
		progress := &statev1.Unpacking{Patch: encoded, EndsHold: hold == nil, Principal: w.Author.Entry().GetPrincipal()}
		hold = proto.CloneOf(hold)
		if hold == nil {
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
	changes := false
	gaps := collection.CountGaps(live)
	note := func(key string, _ []byte) error {
		changes = true
		return gaps.Put(key)
	}
	for from, isLast := "", false; !isLast; {
		rows, next, err := p.readPacked(from, state.MaxSpans)
		if err != nil {
			return nil, limitFailure(err)
		}
		from = next
		isLast = next == ""
		if isLast {
			rows = append(rows, more...)
		}
		if result, fail := p.apply(p.Rows(), rows, note); fail != nil || (result.GetOutcome() != Done && result.GetOutcome() != Unchanged) {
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
	progress := hold.GetUnpacking()
	of := new(statev1.Patch)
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
		turn := m.Rows()
		bytes := 0
		_, fail = p.apply(turn, rows, func(key string, value []byte) error {
			bytes += len(value)
			if bytes > collection.MaxRowBytes {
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
