package history

import (
	"bytes"
	"cmp"
	"context"
	"math"
	"strings"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	historyv1 "github.com/cajun-go/cajun/gen/cajun/history/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/feature"
	"github.com/cajun-go/cajun/runtime/task/storedtask"
	"github.com/cajun-go/cajun/state"
)

// This file erases values from the history for an operator, one page in each turn.

const (
	// A page ends when it has read so many entries or bytes, or has changed so many.
	readEntries, readBytes     = 1000, 4 << 20
	erasedEntries, erasedBytes = 100, 128 << 10
)

// Requests returns the requests of operators about the history. They also work if the option history was turned off.
func (r *Recorder) Requests() feature.Requests {
	always := Recorder{spec: cmp.Or(r.spec, rowspec.HistoryWith(0))}
	return feature.Requests{link.TaskEraseHistory: {Name: "erase", Change: always.erase}}
}

// erase fills the write for one page. The first one also appends the entry of the erasure, so an interrupted one has it, too.
func (r *Recorder) erase(a feature.Actor, c feature.Call, w *journal.Write) *rpc.Failure {
	request := new(adminv1.HistoryErasure)
	reply := new(adminv1.EraseHistoryResponse)
	if err := proto.Unmarshal(c.Payload, request); err != nil {
		return rpc.Unreadable(err)
	}
	if h := a.Journal().Headers().History(); h.Last > request.GetAfter() {
		entry := w.Author.Entry()
		entry.Method = "(erase " + strings.Join(request.GetFields(), ", ") + ")"
		p := &erasedPage{eraser: newEraser(request.GetPaths(), entry.GetPrincipal())}
		turn := a.Rows()
		if err := a.Read(func(ctx context.Context) error { return p.read(ctx, turn, request.GetAfter()) }); err != nil {
			return rpc.Unavailable("the history cannot be read now, so the erasure is not complete: %v", err).WithCause(err)
		}
		if p.damage != nil {
			return rpc.Refuse(connect.CodeDataLoss, "an entry of the history cannot be read, so the erasure is not complete: delete the actor "+
				"to delete its history: %v", p.damage)
		}
		for _, row := range p.rows {
			if err := turn.Put(r.spec, row.Name, row.Value, time.Unix(0, a.Now())); err != nil {
				return rpc.FailedPrecondition("the erasure is not complete: %v", err)
			}
		}
		w.Rows = turn.Changes()
		w.IsRecorded = true
		if request.GetAfter() == 0 {
			r.add(a, w, entry, collection.WithoutValues)
		}
		reply.Erased = uint64(len(p.rows))
		reply.Next = p.next
	}
	answer, _ := proto.Marshal(reply) // it has no text
	w.Reply.Payload = storedtask.Reply(&statev1.DeadList{Answer: answer})
	return nil
}

// erasedPage has the entries that one turn changes.
type erasedPage struct {
	*eraser
	rows []state.Row
	// next is the number of the last entry of the page, or 0 if none follows.
	next   int64
	damage error
}

func (p *erasedPage) read(ctx context.Context, turn *collection.Turn, after int64) error {
	span := state.Span{From: state.KeySpan(rowspec.Encode(after)).To, To: state.EndOfKeys}
	cursor := &collection.Cursor{Query: collection.Query{Span: span}, Number: rowspec.HistoryNumber, Limit: math.MaxInt}
	for entries, read, written := 0, 0, 0; entries < readEntries && read < readBytes && len(p.rows) < erasedEntries && written < erasedBytes; entries++ {
		row, exists, err := turn.Next(ctx, cursor)
		if !exists {
			p.next = 0
			return err
		}
		e := new(historyv1.Entry)
		p.damage = proto.Unmarshal(row.Value, e)
		if p.damage != nil {
			return nil
		}
		p.next, read = e.GetNumber(), read+len(row.Value)
		if !p.erase(e) {
			continue
		}
		if value := p.encodeErased(e, row.Value); !bytes.Equal(value, row.Value) {
			p.rows, written = append(p.rows, state.Row{Name: row.Name, Value: value}), written+len(value)
		}
	}
	return nil
}

// encodeErased returns the row of an erased entry. If its marks do not fit, they lose the name of the operator before the entry loses other
// values. The entry of the erasure still has that name.
func (p *erasedPage) encodeErased(e *historyv1.Entry, stored []byte) []byte {
	if value := encode(e, math.MaxInt); len(value) <= collection.MaxRowBytes {
		return value
	}
	_ = proto.Unmarshal(stored, e) // the caller has read it
	(&eraser{paths: p.paths, mark: erasedKey}).erase(e)
	if value := encode(e, math.MaxInt); len(value) <= collection.MaxRowBytes {
		return value
	}
	return encode(e, maxRoom)
}
