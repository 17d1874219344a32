package actor

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"time"

	"google.golang.org/protobuf/types/known/timestamppb"

	historyv1 "github.com/cajun-go/cajun/gen/cajun/history/v1"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/commit/collection"
	"github.com/cajun-go/cajun/internal/commit/historyentry"
	"github.com/cajun-go/cajun/internal/commit/journal"
	"github.com/cajun-go/cajun/link"
)

// This file adds the entries of the history to the turns of kinds with that option. An entry is a row in the delta of its turn, so
// it is stored or undone with that turn. The history has reached the state of the latest turn that the journal knows. If durable.base
// differs from that, the activation has changed it, and the next turn that is stored gets an entry for that, too.

// These take the place of a method in entries that no call has caused.
const byActivation, byTTL = "(activation)", "(ttl)"

// record adds the entries that the cause of a write asks for, unless it has them.
func (d *durable) record(w *journal.Write) {
	k := d.activation.shard.kind
	switch recorded := w.Cause.Records(); {
	case w.Rows.HasEntry():
	case w.Deletes() && w.Author == nil:
		d.recordDeletion(w, &historyv1.Entry{Method: byTTL})
	case w.Deletes():
		d.recordDeletion(w, w.Author.Entry())
	case k.history == nil, recorded == journal.Nothing:
	case recorded == journal.ItsRequest:
		if len(w.Changes) > 0 {
			d.appendEntry(w, w.Author.Entry(), collection.WithoutValues)
		}
	default:
		d.participant.Lock()
		after := d.journal.StateAfter(w)
		d.participant.Unlock()
		var changes []*historyv1.Change
		if recorded == journal.ItsChanges {
			changes = historyentry.Changes(k.stateType, d.base, after, k.collections, w.Rows)
		}
		if len(changes) == 0 {
			d.recordActivation(w, after)
			return
		}
		entry := w.Author.Entry()
		entry.Changes = changes
		d.recordActivation(w, d.base)
		d.appendEntry(w, entry, collection.WithValues)
	}
}

// recordDeletion replaces the history by one entry without values. If there is nothing to delete, the entry of an earlier deletion
// stays.
func (d *durable) recordDeletion(turn *journal.Write, entry *historyv1.Entry) {
	d.participant.Lock()
	headers, hasState := d.journal.Headers(), len(d.journal.Latest()) > 0
	d.participant.Unlock()
	switch entry.IsDeletion = true; {
	case d.activation.shard.kind.history == nil: // an earlier program may have kept one
		turn.Rows = turn.Rows.WithoutHistory(headers)
	case hasState || turn.Clears() || headers.AreLive() || headers.KeepValues():
		d.appendEntry(turn, entry, collection.Deletion)
	}
}

// recordActivation adds an entry if the activation has left this state, and the history has not reached it.
func (d *durable) recordActivation(turn *journal.Write, activated []byte) {
	k, latest := d.activation.shard.kind, d.latestState()
	if bytes.Equal(latest, activated) {
		return
	}
	changes := historyentry.Changes(k.stateType, latest, activated, nil, nil)
	if len(changes) == 0 {
		return
	}
	d.appendEntry(turn, &historyv1.Entry{Method: byActivation, Changes: changes}, collection.WithValues)
}

func (d *durable) appendEntry(turn *journal.Write, entry *historyv1.Entry, sort collection.EntrySort) {
	a := d.activation
	now := time.Unix(0, a.shard.node.Clock.Now())
	d.participant.Lock()
	headers, room := d.journal.OpenRows(), historyentry.Room(d.journal.FreeBytes(*turn))
	d.participant.Unlock()
	turn.Rows = turn.Rows.WithEntry(headers, a.shard.kind.history, sort, now, func(number int64) []byte {
		entry.Number, entry.At = number, timestamppb.New(now)
		return historyentry.Encode(entry, room)
	})
}

// entriesOfTurn returns how many entries the present turn adds at most.
func (d *durable) entriesOfTurn() int {
	switch {
	case d.activation.shard.kind.history == nil:
		return 0
	case bytes.Equal(d.latestState(), d.base):
		return 1
	}
	return 2
}

// keepsValues reports whether the history has old values, also if the actor has no state now.
func (d *durable) keepsValues() bool {
	d.participant.Lock()
	defer d.participant.Unlock()
	return d.journal.Headers().KeepValues()
}

// dropBuiltIn deletes the rest of the history and the empty backlogs of an actor that is to be removed. It returns false if there are none.
func (d *durable) dropBuiltIn() bool {
	d.participant.Lock()
	hs := d.journal.Headers()
	changes := (*collection.Changes)(nil).WithoutHistory(hs).Without(hs, collection.Header.IsBacklog)
	d.participant.Unlock()
	if changes != nil {
		d.submit(journal.Write{Cause: journal.ByUpkeep, Rows: changes, Wakes: true})
	}
	return changes != nil
}

// Entry implements journal.Author.
func (c *call) Entry() *historyv1.Entry {
	entry := &historyv1.Entry{Principal: c.Headers[rpc.PrincipalHeader], Approver: c.Headers[rpc.ApproverHeader], Method: c.method.spec.Name,
		CallId: c.idString()}
	if c.skipsHandler {
		entry.Method = requestName(c.task)
	} else if s := c.turn.scope(); s != nil {
		entry.Transaction = s.name()
	}
	return entry
}

// name returns a text that is equal for all handlers below one outermost handler. The ID is not enough, because several turns of a
// root can share it.
func (s *Scope) name() string {
	hash := sha256.Sum256(fmt.Appendf(nil, "%q %d %q", s.ID.Session, s.ID.Number, s.place.Root()))
	return hex.EncodeToString(hash[:12])
}

// requestName returns what an operator has asked for.
func requestName(t link.Task) string {
	what := map[link.TaskKind]string{
		link.TaskDelete: "delete", link.TaskResend: "resend dead letter", link.TaskDiscard: "discard dead letter",
		link.TaskPauseTimer: "pause timer", link.TaskResumeTimer: "resume timer", link.TaskSkipTimer: "skip timer", link.TaskRunTimer: "run timer",
		link.TaskCancelProcess: "cancel process", link.TaskRetryProcess: "retry process", link.TaskSkipWait: "skip wait of process",
		link.TaskAllowSteps: "allow steps of process", link.TaskPauseQueue: "pause queue", link.TaskResumeQueue: "resume queue",
		link.TaskRetryQueue: "retry in queue", link.TaskSkipInQueue: "skip in queue", link.TaskClearQueue: "clear queue",
	}[t.Kind]
	switch {
	case t.Kind == link.TaskDelete:
		return "(" + what + ")"
	case t.Kind.ChangesTimer(), t.Kind.IsAboutQueue():
		return fmt.Sprintf("(%s %q)", what, t.Name)
	}
	return fmt.Sprintf("(%s %d)", what, t.Sequence)
}
