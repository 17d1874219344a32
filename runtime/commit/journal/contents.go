package journal

import (
	"context"
	"fmt"
	"hash/fnv"
	"iter"
	"slices"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/state"
)

// This file reads what a stored actor has, for readers that do not own it. Each snapshot comes from a read with WithFirstRows.

// Contents describes a stored actor.
type Contents struct {
	// Exists is true from the first change of the actor until its deletion.
	Exists bool
	// State is the encoded state, or nil.
	State   []byte
	Headers collection.Headers
	// Messages counts the accepted ones, and those to other actors. A deletion leaves both.
	Timers, Messages, Processes int
	// Queued is the number of the elements that wait in queues.
	Queued uint64
	// QueueMark is 0 if no element waits. Otherwise it changes when an element enters or leaves a front, or leaves a backlog.
	QueueMark uint64
	// IsUnfinished is true if the actor has a turn that must run again, see format1.go. It counts as a message.
	IsUnfinished bool
	// IsDeletable is true if a deletion of the actor removes anything.
	IsDeletable bool
}

// IsTombstone reports whether the store keeps the actor only to recognize repeated calls.
func (c Contents) IsTombstone() bool { return !c.IsDeletable && c.Messages == 0 }

// ContentsOf describes a stored actor. Its error wraps ErrCorrupt.
func ContentsOf(stored state.Snapshot) (c Contents, err error) {
	c.Headers, err = HeadersIn(stored)
	if err != nil {
		return c, err
	}
	encoded, err := storedStateIn(stored)
	if err != nil {
		return c, err
	}
	c.Exists = len(encoded) > 0
	c.State = bare(encoded)
	count := func(prefix string) int { return len(rowsWith(stored.Rows, prefix)) }
	c.Timers, c.Processes, c.IsUnfinished = count(timerRow), count(processRow)+len(packedRows(stored.Rows, processRow)), count(unfinishedRow) > 0
	c.Messages = count(inboxRow) + count(outboxRow) + count(unfinishedRow)
	var queued items
	for _, row := range slices.Concat(rowsWith(stored.Rows, queueRow), rowsWith(stored.Rows, frontRow)) {
		if _, err := queued.load(row); err != nil {
			return c, fmt.Errorf("%w: the row %q cannot be read: %w", ErrCorrupt, row.Name, err)
		}
	}
	for _, q := range queued.Queues() {
		c.Queued += q.Waiting()
	}
	if c.Queued > 0 {
		c.QueueMark = markOf(queued.Queues())
	}
	isStopped := func(q *Queue) bool { return q.GetPaused() || q.GetHeldNanos() != 0 }
	hasTasks := c.Queued > 0 || slices.ContainsFunc(queued.Queues(), isStopped) ||
		slices.ContainsFunc(clearedRows(), func(prefix string) bool { return count(prefix) > 0 })
	c.IsDeletable = c.Exists || hasTasks || hasUnlistedData(c.Headers, &queued)
	return c, nil
}

func markOf(queues []*Queue) uint64 {
	hash := fnv.New64a()
	for _, q := range queues {
		if q.Waiting() > 0 {
			fmt.Fprintln(hash, q.Method, q.GetTaken(), q.First())
		}
	}
	return hash.Sum64() | 1
}

// Backlogs returns how many elements the queues of a stored actor have behind their fronts, by method. It leaves out damaged rows.
func Backlogs(stored state.Snapshot) map[string]uint64 {
	all := make(map[string]uint64)
	for _, row := range rowsWith(stored.Rows, queueRow) {
		if task, err := decodeTask(row); err == nil && task.GetQueue().GetAdded() > task.GetQueue().GetTaken() {
			all[row.Name[len(queueRow):]] = task.GetQueue().GetAdded() - task.GetQueue().GetTaken()
		}
	}
	return all
}

// KeptReplies counts the replies of a method that the idempotency keys and the result of a stored actor keep, page by page. Errors and empty
// replies do not count, because no declaration changes how they are read.
func KeptReplies(ctx context.Context, store state.Store, a state.Actor, stored state.Snapshot, method string) iter.Seq2[uint64, error] {
	return func(yield func(uint64, error) bool) {
		for _, row := range rowsWith(stored.Rows, numberedName(stepRow, ResultsNumber)+method) {
			result := taskIn(Step, row)
			hasReply := result.Name == method && len(result.GetStep().GetValue()) > 0
			if hasReply && !yield(1, nil) {
				return
			}
		}

		rows := rowsWith(stored.Rows, keyRow)
		span := state.PrefixSpan(keyRow + keyName(method, ""))
		read := source(func(context.Context, state.RowQuery) (state.RowPage, error) { return state.RowPage{Rows: rows}, nil })
		if len(rows) >= FirstRows {
			read = sourceOf(store, a)
		}
		for page, err := range read.pages(ctx, state.RowQuery{Spans: []state.Span{span}, Limit: archivePage}) {
			n := uint64(0)
			key := new(statev1.KeyRow)
			for _, row := range page.Rows {
				if span.Contains(row.Name) && proto.Unmarshal(row.Value, key) == nil && len(key.GetReply().GetPayload()) > 0 {
					n++
				}
			}
			if !yield(n, err) {
				return
			}
		}
	}
}

// CountDeadLetters returns the number of the dead letters of a stored actor.
func CountDeadLetters(ctx context.Context, store state.Store, a state.Actor, stored state.Snapshot) (n int, err error) {
	n = len(rowsWith(stored.Rows, deadRow))
	if n < FirstRows {
		return n, nil
	}
	if record := new(statev1.ActorRecord); proto.Unmarshal(stored.Record, record) == nil && deadSummaryIn(record) != nil {
		return int(deadSummaryIn(record).GetArchived()) + len(deadSummaryIn(record).GetHeld()), nil
	}
	n = 0
	for page, err := range sourceOf(store, a).pages(ctx, state.RowQuery{Spans: []state.Span{state.PrefixSpan(deadRow)}, Limit: archivePage, KeysOnly: true}) {
		if err != nil {
			return 0, err
		}
		n += len(page.Rows)
	}
	return n, nil
}

// TaskSort tells what a Task is. Its value is the prefix of the task's row.
type TaskSort string

// The sorts of tasks.
const (
	DeadLetter   TaskSort = deadRow
	EndedProcess TaskSort = pastRow
	Received     TaskSort = inboxRow
	Sent         TaskSort = outboxRow
	Process      TaskSort = processRow
	Step         TaskSort = stepRow
	Timer        TaskSort = timerRow
	// Queued is an element in the front of a queue. The others are in backlogs, see Contents.Headers.
	Queued TaskSort = frontRow
)

// Task is a stored message, timer, dead letter, process or step.
type Task struct {
	*statev1.StoredTask
	Sort TaskSort
	// Row is the name of its row.
	Row string
	// Number is that of the task, or of the process of a step. Timers have none. Only timers and steps have a Name.
	Number uint64
	Name   string
	// Damage wraps ErrCorrupt if the row cannot be read. Then only Sort and Row are set.
	Damage error
}

// ReadTasks returns the tasks of a stored actor in the order of their rows, from the row with this name on. It reads the archive from
// the store if the snapshot may lack a part of it. An error ends the list.
func ReadTasks(ctx context.Context, store state.Store, a state.Actor, stored state.Snapshot, from string) iter.Seq2[Task, error] {
	return func(yield func(Task, error) bool) {
		for _, sort := range []TaskSort{DeadLetter, EndedProcess, Received, Sent, Process, Step, Timer, Queued} {
			for row, err := range (Unowned{Store: store, ID: a, Stored: stored}).rowsFrom(ctx, string(sort), from) {
				if err != nil {
					yield(Task{}, err)
					return
				}
				if t := taskIn(sort, row); !isDropped(stored, t) && !yield(t, nil) {
					return
				}
			}
		}
	}
}

// isDropped reports whether a task is an element that was deleted from its queue, and is still stored.
func isDropped(stored state.Snapshot, t Task) bool {
	if t.Sort != Queued || t.Damage != nil {
		return false
	}
	for _, row := range rowsWith(stored.Rows, queueRow) {
		if row.Name[len(queueRow):] == t.GetMessage().GetMethod() {
			q, err := decodeTask(row)
			return err == nil && t.Number < q.GetQueue().GetDroppedBelow()
		}
	}
	return false
}

func taskIn(sort TaskSort, row state.Row) Task {
	t := Task{Sort: sort, Row: row.Name, Name: row.Name[len(sort):]}
	var err error
	if sort != Timer {
		err = checkNumbered(row, sort == Step)
		if err == nil {
			t.Number, t.Name = splitStep(t.Name)
		}
	}
	if err == nil {
		t.StoredTask, err = decodeTask(row)
	}
	if err != nil {
		return Task{Sort: sort, Row: row.Name, Damage: fmt.Errorf("%w: the row %q cannot be read: %w", ErrCorrupt, row.Name, err)}
	}
	return t
}
