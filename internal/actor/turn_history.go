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

// recordTurn adds the entry of a handler that has changed something. e may be nil.
func (d *durable) recordTurn(turn *journal.Delta, c *call, e *effects, deletes bool) {
	k := d.activation.shard.kind
	if k.history == nil && !deletes {
		return
	}
	entry := c.entryBy(c.method.spec.Name)
	if e != nil && e.scope.Load() != nil {
		entry.Transaction = e.scope.Load().name()
	}
	if deletes {
		d.recordDeletion(turn, entry)
		return
	}
	if entry.Changes = historyentry.Changes(k.stateType, d.base, turn.State, k.collections, turn.Rows); len(entry.Changes) == 0 {
		return
	}
	d.recordActivation(turn, d.base)
	d.appendEntry(turn, entry, collection.WithValues)
}

// recordRequest adds the entry of an operator who has changed a timer, a process or a dead letter.
func (d *durable) recordRequest(turn *journal.Delta, c *call) {
	if d.activation.shard.kind.history == nil {
		return
	}
	d.appendEntry(turn, c.entryBy(requestName(c.task)), collection.WithoutValues)
}

// recordExpiry is recordDeletion for the ttl of the kind.
func (d *durable) recordExpiry(turn *journal.Delta) {
	d.recordDeletion(turn, &historyv1.Entry{Method: byTTL})
}

// recordDeletion replaces the history by one entry without values. If there is nothing to delete, the entry of an earlier deletion
// stays.
func (d *durable) recordDeletion(turn *journal.Delta, entry *historyv1.Entry) {
	d.participant.Lock()
	headers, hasState := d.journal.Headers(), len(d.journal.Latest()) > 0
	d.participant.Unlock()
	switch entry.IsDeletion = true; {
	case d.activation.shard.kind.history == nil: // an earlier program may have kept one
		turn.Rows = turn.Rows.WithoutHistory(headers)
	case hasState || turn.Clear || headers.AreLive() || headers.KeepValues():
		d.appendEntry(turn, entry, collection.Deletion)
	}
}

// recordOther completes each turn on its way to the journal. It returns the function for the result of the commit.
func (d *durable) recordOther(turn *journal.Delta, after func(error)) func(error) {
	a := d.activation
	if a.shard.kind.history == nil {
		return after
	}
	if !turn.Rows.HasEntry() {
		d.recordActivation(turn, turn.State)
	}
	if !turn.Rows.HasEntry() || !turn.Rows.NeedsUpkeep() {
		return after
	}
	return func(err error) {
		if after != nil {
			after(err)
		}
		if err == nil {
			a.wakeBackground()
		}
	}
}

// recordActivation adds an entry if the activation has left this state, and the history has not reached it.
func (d *durable) recordActivation(turn *journal.Delta, activated []byte) {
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

func (d *durable) appendEntry(turn *journal.Delta, entry *historyv1.Entry, sort collection.EntrySort) {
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
		d.stageDelta(journal.Delta{Rows: changes, Unused: true}, d.activation.whenStored(d.activation.wakeBackground))
	}
	return changes != nil
}

// entryBy returns an entry that names the call.
func (c *call) entryBy(method string) *historyv1.Entry {
	return &historyv1.Entry{Principal: c.Headers[rpc.PrincipalHeader], Approver: c.Headers[rpc.ApproverHeader], Method: method, CallId: c.idString()}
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
