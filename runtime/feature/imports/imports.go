// Package imports describes the writes of an import at the owner of an actor. See statev1.ImportStep.
//
// No caller sees half an actor. What does not fit into one commit is staged first, and one commit then shows it:
//
//   - Whole collections are new generations, which that commit swaps with the live ones. Calls go on until then.
//   - Tasks, idempotency keys and changes of existing rows are packed. That commit gives the actor a hold with an Unpacking, and the actor
//     runs no turn until further commits have unpacked all. A new owner goes on with that.
package imports

import (
	"context"
	"errors"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	historyv1 "github.com/cajun-go/cajun/gen/cajun/history/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/feature"
	"github.com/cajun-go/cajun/state"
)

// Import is an import into one actor, whose journal is locked.
type Import struct {
	feature.Actor
	// State is nil if the kind has none.
	State       protoreflect.MessageType
	Collections collection.Specs
	Limits      state.Limits
	// CheckNumber refuses a task whose number is not below those that this owner gives.
	CheckNumber func(uint64) *rpc.Failure
}

// Outcome is that of a step.
type Outcome = statev1.ImportResult_Outcome

// The outcomes.
const (
	Done      = statev1.ImportResult_OUTCOME_DONE
	Unchanged = statev1.ImportResult_OUTCOME_UNCHANGED
	Exists    = statev1.ImportResult_OUTCOME_EXISTS
	Busy      = statev1.ImportResult_OUTCOME_BUSY
	Unstaged  = statev1.ImportResult_OUTCOME_UNSTAGED
)

// Result returns a result that has only an outcome.
func Result(outcome Outcome) *statev1.ImportResult { return &statev1.ImportResult{Outcome: outcome} }

// Named returns an author whose entry of the history has this text in the place of a method.
func Named(author journal.Author, method string) journal.Author { return named{author, method} }

type named struct {
	journal.Author
	method string
}

func (n named) Entry() *historyv1.Entry {
	e := n.Author.Entry()
	e.Method = n.method
	return e
}

// NewHold returns the hold that the author of a write begins.
func NewHold(w *journal.Write, now int64) *statev1.Hold {
	return &statev1.Hold{SinceNanos: now, Principal: w.Author.Entry().GetPrincipal()}
}

func (m Import) now() time.Time { return time.Unix(0, m.Now()) }

// Stage fills the write of a step that others follow. It leaves the write empty unless the outcome is Done.
func (m Import) Stage(step *statev1.ImportStep, w *journal.Write) (Outcome, *rpc.Failure) {
	if hs := m.Journal().OpenRows(); step.GetStaged() > 0 && step.GetStaged() < hs.StagedSteps(step.GetRun()) {
		return Done, nil // a repeat through another node
	}
	s, fail := m.stage(step)
	if s == nil {
		return Unstaged, fail
	}
	rows, err := s.Keep(m.now())
	w.Rows = rows
	return Done, limitFailure(err)
}

// stage returns the staging with the rows of a step. It returns nil after a failure, and if the actor lacks the earlier steps.
func (m Import) stage(step *statev1.ImportStep) (*collection.Staging, *rpc.Failure) {
	hs := m.Journal().Headers()
	if len(hs)+len(step.GetRows())+len(step.GetCollections()) > 0 {
		hs = m.Journal().OpenRows()
	}
	s := collection.BeginStaging(hs, step.GetRun(), step.GetStaged())
	if s == nil {
		return nil, nil
	}
	add := m.stageWhole
	if step.GetPatch() != nil {
		add = m.stagePatches
	}
	if fail := add(s, step); fail != nil {
		return nil, fail
	}
	return s, nil
}

// pack stages a row for Unpack.
func pack(s *collection.Staging, row *statev1.ImportedRow, isWork bool) {
	encoded, _ := proto.Marshal(row) // it has no text
	s.Pack(encoded, isWork)
}

// readPacked returns the next packed rows from a key on, as many as one write can unpack. next is empty behind the last one.
func (m Import) readPacked(from string, most int) (rows []*statev1.ImportedRow, next string, err error) {
	h, exists := m.Journal().Headers().Packed()
	if !exists {
		return nil, "", errors.New("the staged rows are missing")
	}
	var page state.RowPage
	err = m.Read(func(ctx context.Context) (err error) {
		page, err = m.Journal().ReadRows(ctx, state.RowQuery{Collection: h.ID, Spans: []state.Span{{From: from, To: state.EndOfKeys}}, Limit: most})
		return err
	})
	if err != nil {
		return nil, "", err
	}
	bytes := 0
	for _, stored := range page.Rows {
		bytes += len(stored.Value)
		if len(rows) > 0 && bytes > journal.MaxItem {
			return rows, stored.Name, nil
		}
		row := new(statev1.ImportedRow)
		if err := proto.Unmarshal(stored.Value, row); err != nil {
			return nil, "", err
		}
		rows = append(rows, row)
		if page.More {
			next = state.KeySpan(stored.Name).To
		}
	}
	return rows, next, nil
}

// Unpack returns the next write of an actor whose hold has an Unpacking. All earlier writes must be stored.
func (m Import) Unpack() (w journal.Write, err error) {
	hold := proto.CloneOf(m.Journal().Hold())
	progress := hold.GetUnpacking()
	var next string
	if progress.GetPatch() == nil {
		next, err = m.unpackTasks(&w, string(progress.GetFrom()))
	} else {
		next, err = m.unpackPatches(&w, hold)
	}
	if err != nil {
		return w, err
	}
	progress.From = []byte(next)
	if next == "" {
		w.Rows = w.Rows.WithoutStaged(m.Journal().Headers())
		hold.Unpacking = nil
		if progress.GetEndsHold() {
			hold = nil
		}
	}
	w.Change(journal.PutHold(hold))
	w.UseReserve = true
	return w, nil
}

// invalid refuses a step whose data the actor cannot have.
func invalid(format string, args ...any) *rpc.Failure {
	return rpc.Refuse(connect.CodeInvalidArgument, "nothing was written, because "+format, args...)
}

// limitFailure returns the failure for an error of a collection, which may be nil.
func limitFailure(err error) *rpc.Failure {
	switch {
	case err == nil:
		return nil
	case errors.Is(err, collection.ErrLimit) && !errors.Is(err, collection.ErrGaps):
		return rpc.Refuse(connect.CodeInvalidArgument, "%v", err)
	}
	return rpc.Unavailable("nothing was written: %v", err).WithCause(err)
}
