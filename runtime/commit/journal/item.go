package journal

import (
	"cmp"
	"container/heap"
	"encoding/binary"
	"maps"
	"math"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/state"
)

// items has an actor's messages, dead letters, timers, processes and queues, including the changes of the last added turn.
type items struct {
	outbox map[uint64]*statev1.StoredTask
	inbox  map[uint64]*statev1.StoredTask
	dead   map[uint64]*statev1.StoredTask
	timers
	processes
	queues
	deadLetters
	archive
	// received has the sequences of inbox. failing has the items of Failing, by the names of their rows.
	received sequences
	failing  map[string]*statev1.StoredTask
	// unfinished is a turn that must run again, or nil. See format1.go.
	unfinished *statev1.IntentRow
	// hold is nil unless the actor is held. heldSent counts the held messages in outbox.
	hold     *statev1.Hold
	heldSent int
	// values is nil until the actor has a large value.
	values *values
	// bytes is the total size of the items.
	bytes        int
	messageBytes MessageBytes
	// sending and handling order the dead letters by the time of their next retry: sending those to other actors, and handling those
	// that the actor handles itself.
	sending, handling schedule
}

// Change puts or removes the row of one item.
type Change struct {
	name string
	row  *statev1.StoredTask
	// size is 0 unless the change comes from Measured.
	size int32
	// startsJob is true for the result of StartJob.
	startsJob bool
	// wasArchived is true if the change removes or replaces a dead letter of the archive.
	wasArchived bool
	// removed is that dead letter, unless it comes back into memory.
	removed *statev1.StoredTask
	// steps has the stored steps of a process that comes back from the archive.
	steps map[string]*statev1.StoredTask
}

// IsAboutSame reports whether both changes concern the same row. The other one can be the removal of all steps of a process,
// which concerns each of them.
func (c Change) IsAboutSame(other Change) bool {
	return c.name == other.name || (removesSteps(other.name) && strings.HasPrefix(c.name, other.name))
}

// PutOutbox stores a message to another actor. The receiver identifies the message by its sequence.
func PutOutbox(sequence uint64, row *statev1.StoredTask) Change {
	if IsBroadcast(row.GetMessage()) {
		return Change{name: RemoveBroadcast(sequence).name, row: row}
	}
	return Change{name: numberedName(outboxRow, sequence), row: row}
}

// RemoveOutbox removes a message that was delivered or has become a dead letter.
func RemoveOutbox(sequence uint64) Change { return Change{name: numberedName(outboxRow, sequence)} }

// PutInbox stores a message that the actor must handle.
func PutInbox(sequence uint64, row *statev1.StoredTask) Change {
	return Change{name: numberedName(inboxRow, sequence), row: row}
}

// RemoveInbox removes a message that was handled or has become a dead letter.
func RemoveInbox(sequence uint64) Change { return Change{name: numberedName(inboxRow, sequence)} }

// PutDead stores a dead letter that is new, or that the actor keeps in memory.
func PutDead(sequence uint64, row *statev1.StoredTask) Change {
	return Change{name: numberedName(deadRow, sequence), row: row}
}

// RemoveDead removes a dead letter that the actor keeps in memory.
func RemoveDead(sequence uint64) Change { return Change{name: numberedName(deadRow, sequence)} }

// PutTimer sets a timer, and replaces a timer with the same name. It removes the timer if row is nil.
func PutTimer(name string, row *statev1.StoredTask) Change {
	return Change{name: timerRow + name, row: row}
}

// RemoveTimer removes a timer.
func RemoveTimer(name string) Change { return Change{name: timerRow + name} }

// Timer returns the row that the changes leave of a timer, which is nil if they remove it. It reports whether they change the timer.
func (p Pending) Timer(name string) (row *statev1.StoredTask, isChanged bool) {
	for _, c := range slices.Backward(p) {
		if c.name[:2] == timerRow && c.name[2:] == name {
			return c.row, true
		}
	}
	return nil, false
}

// Size returns the bytes that the change adds to a commit.
func (c Change) Size() int {
	if c.size != 0 {
		return int(c.size)
	}

	size := len(c.name)
	if c.row != nil {
		size += proto.Size(c.row)
	}
	return size
}

// Measured returns the change with a Size that is known. Nobody may modify its row afterwards.
func (c Change) Measured() Change {
	c.size = int32(c.Size())
	return c
}

// asStaged returns the options for a row that was staged or loaded. Staging measures it, and nobody modifies it afterwards.
func asStaged() proto.MarshalOptions { return proto.MarshalOptions{UseCachedSize: true} }

// Accepts reports whether the change stores an accepted message.
func (c Change) Accepts() bool { return c.row != nil && c.name[:2] == inboxRow }

// SetsTimer reports whether the change sets a timer.
func (c Change) SetsTimer() bool { return c.row != nil && c.name[:2] == timerRow }

func numberedName(prefix string, sequence uint64) string {
	name := append(make([]byte, 0, 16), prefix...)
	return string(binary.BigEndian.AppendUint64(name, sequence))
}

// apply applies a change to the items.
func (it *items) apply(c Change) {
	prefix := c.name[:2]
	rest := c.name[2:]
	if c.removed != nil {
		it.doubtRemoved(c)
	}
	it.moveSteps(c)
	c = it.file(c)
	if prefix == pastRow {
		return
	}
	it.reorder(c)
	var old *statev1.StoredTask
	if table := it.table(prefix); table != nil {
		old = (*table)[numberInName(rest)]
		before := it.bytes
		*table = assignRow(it, *table, numberInName(rest), c.row)
		it.messageBytes.add(prefix, it.bytes-before)
	}
	switch prefix {
	case deadRow:
		it.planRetries(numberInName(rest), old)
	case timerRow:
		it.setTimer(rest, c.row)
	case stepRow:
		it.setStep(rest, c.row)
	case queueRow:
		it.update(rest, func(q *Queue) { q.Queue = c.row.GetQueue() })
	case unfinishedRow:
		it.unfinished = nil
	case holdRow:
		it.hold = c.row.GetHold()
	}
}

// isNew reports whether a change puts an accepted message, an element of a front or notices that the actor does not have.
func (it *items) isNew(c Change) bool {
	prefix := c.name[:2]
	return c.row != nil && (prefix == frontRow || prefix == inboxRow || c.PostsNotices()) && it.row(c.name) == nil
}

// table returns the items whose rows have this prefix and a number. It returns nil for other prefixes.
func (it *items) table(prefix string) *map[uint64]*statev1.StoredTask {
	switch prefix {
	case outboxRow:
		return &it.outbox
	case inboxRow:
		return &it.inbox
	case deadRow:
		return &it.dead
	case processRow:
		return &it.bySequence
	case frontRow:
		return &it.front
	}
	return nil
}

// row returns the row of an item, or nil if there is none.
func (it *items) row(name string) *statev1.StoredTask {
	switch prefix, rest := name[:2], name[2:]; {
	case it.table(prefix) != nil:
		return (*it.table(prefix))[numberInName(rest)]
	case prefix == pastRow: // it is in the archive
		return nil
	case prefix == stepRow:
		return it.step(rest)
	case prefix == holdRow:
		return PutHold(it.hold).row
	case prefix == queueRow:
		if q := it.Queue(rest); q != nil && q.Queue != nil {
			return &statev1.StoredTask{Queue: q.Queue}
		}
		return nil
	default:
		return it.byName[rest]
	}
}

// assignRow puts a row into a table, or removes the row if row is nil.
func assignRow[K comparable](it *items, table map[K]*statev1.StoredTask, key K,
	row *statev1.StoredTask) map[K]*statev1.StoredTask {
	old, ok := table[key]
	countValues(it, key, old, row)
	if ok {
		it.bytes -= asStaged().Size(old)
	}
	if row == nil {
		delete(table, key)
		return table
	}
	it.bytes += asStaged().Size(row)
	if table == nil {
		table = make(map[K]*statev1.StoredTask)
	}
	table[key] = row
	return table
}

func numberInName(name string) uint64 { return binary.BigEndian.Uint64([]byte(name)) }

// clearedRows returns the prefixes of the rows that Write.DeleteActor removes.
func clearedRows() []string {
	return []string{timerRow, deadRow, processRow, stepRow, pastRow, packRow}
}

// IsCleared reports whether the change puts or removes something that Write.DeleteActor removes: a timer, a dead letter or a
// process.
func (c Change) IsCleared() bool {
	return slices.ContainsFunc(clearedRows(), func(prefix string) bool { return strings.HasPrefix(c.name, prefix) })
}

// clear removes the timers, dead letters and processes.
func (it *items) clear() {
	for _, name := range it.clearable() {
		it.apply(Change{name: name})
	}
	it.unread = nil
	it.doubtAllValues()
	it.archive = archive{mayHaveProcesses: it.mayHaveProcesses, pastSeen: it.pastSeen}
}

// clearable returns the names of the rows in memory that clear removes.
func (it *items) clearable() []string {
	names := make([]string, 0, len(it.byName)+len(it.dead))
	for name := range it.byName {
		names = append(names, timerRow+name)
	}
	for _, prefix := range []string{deadRow, processRow} {
		for sequence := range *it.table(prefix) {
			names = append(names, numberedName(prefix, sequence))
		}
	}
	for process := range it.steps {
		names = append(names, it.stepRows(process)...)
	}
	return names
}

// load reads a stored row. It returns known as false if the row does not belong to an item.
func (it *items) load(row state.Row) (known bool, err error) {
	switch prefix := row.Name[:min(2, len(row.Name))]; prefix {
	case outboxRow, inboxRow, deadRow, processRow, stepRow, pastRow, frontRow:
		if err := checkNumbered(row, prefix == stepRow); err != nil {
			return true, err
		}
	case timerRow, queueRow, holdRow:
	default:
		return it.loadFormat1(row)
	}
	task, err := decodeTask(row)
	if err != nil {
		return true, err
	}
	it.apply(Change{name: row.Name, row: task})
	return true, nil
}

// UntilResumed is the time at which a paused timer or queue is due.
const UntilResumed = math.MaxInt64

// retries returns the schedule of the dead letters that the actor handles itself, or of those to other actors.
func (it *items) retries(inbox bool) *schedule {
	if inbox {
		return &it.handling
	}
	return &it.sending
}

// retryOf returns a function that returns the retry time of a dead letter, or 0 for never. The flag inbox has the same
// meaning as for retries.
func (it *items) retryOf(inbox bool) func(name string) int64 {
	return func(name string) int64 {
		if sequence := numberInName(name); it.dead[sequence].GetInbox() == inbox {
			return it.RetryTime(sequence)
		}
		return 0
	}
}

// WakeTime returns the time at which a timer is due or retried.
func WakeTime(row *statev1.StoredTask) int64 {
	if row.GetIsPaused() {
		return UntilResumed
	}
	return max(row.GetDueNanos(), row.GetRetry().GetRetryNanos())
}

// Outgoing is a message to another actor.
type Outgoing struct {
	Sequence uint64
	Row      *statev1.StoredTask
}

// Outbox returns the messages to other actors, ordered by sequence.
func (it *items) Outbox() []Outgoing {
	list := make([]Outgoing, 0, len(it.outbox))
	for sequence, row := range it.outbox {
		list = append(list, Outgoing{sequence, row})
	}
	slices.SortFunc(list, func(x, y Outgoing) int { return cmp.Compare(x.Sequence, y.Sequence) })
	return list
}

// Sent calls yield for each message to another actor, in no particular order.
func (it *items) Sent(yield func(sequence uint64, row *statev1.StoredTask) bool) {
	maps.All(it.outbox)(yield)
}

// inOrder calls yield for each row of a table, ordered by key.
func inOrder[K cmp.Ordered](table map[K]*statev1.StoredTask, yield func(K, *statev1.StoredTask) bool) {
	for _, key := range slices.Sorted(maps.Keys(table)) {
		if !yield(key, table[key]) {
			return
		}
	}
}

// Received calls yield for each accepted message, ordered by sequence. yield must not change the actor.
func (it *items) Received(yield func(sequence uint64, row *statev1.StoredTask) bool) {
	for _, sequence := range it.received {
		if !yield(sequence, it.inbox[sequence]) {
			return
		}
	}
}

// Sending returns the message to another actor with this sequence, or nil.
func (it *items) Sending(sequence uint64) *statev1.StoredTask { return it.outbox[sequence] }

// Dead returns the dead letter with this sequence, or nil. It does not look into the archive.
func (it *items) Dead(sequence uint64) *statev1.StoredTask { return it.dead[sequence] }

// Retry returns the next dead letter whose retry is due at now. If inbox is true, it returns a dead letter that the
// actor handles itself, and otherwise one to another actor. If none is due, wait is the time of the next retry in Unix
// nanoseconds, or 0 for never. Retry returns a dead letter to another actor only once, until PutDead stores its next
// retry time.
func (it *items) Retry(now int64, inbox bool) (sequence uint64, row *statev1.StoredTask, wait int64) {
	c := it.retries(inbox)
	at := c.next(it.retryOf(inbox))
	if at == 0 || at > now {
		return 0, nil, at
	}
	sequence = numberInName((*c)[0].name)
	if !inbox {
		heap.Pop(c)
	}
	return sequence, it.dead[sequence], 0
}

// DeadLetters calls yield for each dead letter that is not in the archive, ordered by sequence.
func (it *items) DeadLetters(yield func(sequence uint64, row *statev1.StoredTask) bool) {
	inOrder(it.dead, yield)
}

// Counts has the number of an actor's items by type.
type Counts struct {
	Outbox, Inbox, Timers, Dead, Processes int
	// Archived is the part of Dead that is in the archive. DeadInInbox and DeadInOutbox are the parts that count against the limits of
	// these two, so that the dead letters in memory have a limit.
	Archived, DeadInInbox, DeadInOutbox int
	// Bytes is the size of the items in memory, and of the unread timers.
	Bytes int
}

// Counts returns the numbers and the size of the actor's items.
func (it *items) Counts() Counts {
	return Counts{Outbox: len(it.outbox), Inbox: len(it.inbox), Timers: it.timerCount(), Dead: len(it.dead) + it.archived,
		Processes: len(it.bySequence), Archived: it.archived, DeadInInbox: it.retried, DeadInOutbox: len(it.dead) - it.stopped,
		Bytes: it.bytes + it.unreadOrNone().bytes}
}

// IsClear reports whether the actor has nothing that Write.DeleteActor removes.
func (it *items) IsClear() bool { return it.hasOnlyResults() && len(it.steps[ResultsNumber]) == 0 }

// hasOnlyResults is IsClear without regard to the results of processes, which need no work.
func (it *items) hasOnlyResults() bool {
	return it.timerCount()+len(it.dead)+it.archived+len(it.bySequence) == 0 && !it.HasPast()
}

// isEmpty reports whether the actor has no items, apart from results.
func (it *items) isEmpty() bool {
	return len(it.outbox)+len(it.inbox)+len(it.byMethod) == 0 && it.hasOnlyResults() && it.unfinished == nil && it.hold == nil
}

// tick is the time at which an item is due.
type tick struct {
	at   int64
	name string
}

// schedule is a heap of ticks, ordered by time. Ticks of items that were changed or removed stay in it until they reach
// the top, or until there are too many of them.
type schedule []tick

// set adds the due time of an item. current returns the current due time of an item, and live is the number of items.
func (c *schedule) set(t tick, current func(name string) int64, live int) {
	heap.Push(c, t)
	if len(*c) <= 2*live+16 {
		return
	}
	seen := make(map[string]bool, live)
	*c = slices.DeleteFunc(*c, func(t tick) bool {
		former := seen[t.name] || current(t.name) != t.at
		seen[t.name] = seen[t.name] || !former
		return former
	})
	heap.Init(c)
}

// next returns the time of the next item in Unix nanoseconds, or 0 for never. This item is then the first in the heap.
func (c *schedule) next(current func(name string) int64) int64 {
	for len(*c) > 0 {
		if t := (*c)[0]; current(t.name) == t.at {
			return t.at
		}
		heap.Pop(c)
	}
	return 0
}

// Len, Less, Swap, Push and Pop implement heap.Interface.
func (c schedule) Len() int           { return len(c) }
func (c schedule) Less(i, j int) bool { return c[i].at < c[j].at }
func (c schedule) Swap(i, j int)      { c[i], c[j] = c[j], c[i] }
func (c *schedule) Push(x any)        { *c = append(*c, x.(tick)) }
func (c *schedule) Pop() any {
	last := len(*c) - 1
	t := (*c)[last]
	(*c)[last] = tick{}
	*c = (*c)[:last]
	return t
}
