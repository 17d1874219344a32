package journal

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/nanos"
)

// This file has the queues of an actor, and tells which of their elements is next. A queue has three parts:
//
//   - Its row has its rules and positions. It stays as long as the actor is stored.
//   - Its front has the first elements, as rows that are loaded with the actor. Only these run.
//   - Its backlog has the others, in a collection.
//
// Package storedtask moves elements between them.

// MaxQueuedProcesses is the number of an actor's processes, with the dead letters in memory, at which its queues start no further
// ones. The rest of the actor's room is for its other methods.
const MaxQueuedProcesses = 768

// queues has the queues of an actor.
type queues struct {
	// byMethod is ordered by method. front has the elements of all fronts.
	byMethod []*Queue
	front    map[uint64]*statev1.StoredTask
}

// Queue is the queue of one method. It changes with the actor.
type Queue struct {
	// Queue is nil while a load has not reached the row. Nobody modifies it.
	*statev1.Queue
	Method string
	// front has the numbers of the first elements, and bytes is their size. failed counts those that have failed, and passed
	// those of them that block no others any more.
	front                 sequences
	bytes, failed, passed int
	// blocking has the numbers of the dead letters that nothing may pass.
	blocking sequences
}

// PutQueue stores the row of a queue.
func PutQueue(method string, q *statev1.Queue) Change {
	return Change{name: queueRow + method, row: &statev1.StoredTask{Queue: q}}
}

// PutFront stores an element in the front of the queue that its message names.
func PutFront(sequence uint64, row *statev1.StoredTask) Change {
	return Change{name: numberedName(frontRow, sequence), row: row}
}

// RemoveFront removes an element that was handled or has become a dead letter.
func RemoveFront(sequence uint64) Change { return Change{name: numberedName(frontRow, sequence)} }

// Pending is the changes of a turn that the journal does not know yet.
type Pending []Change

// Queue returns the row of a queue in the changes, or nil.
func (p Pending) Queue(method string) *statev1.Queue {
	if i := p.indexOfQueue(method); i >= 0 {
		return p[i].row.GetQueue()
	}
	return nil
}

// Queues returns the methods whose queues have a row in the changes.
func (p Pending) Queues() (methods []string) {
	for _, c := range p {
		if method, ok := strings.CutPrefix(c.name, queueRow); ok {
			methods = append(methods, method)
		}
	}
	return methods
}

func (p Pending) indexOfQueue(method string) int {
	for i, c := range slices.Backward(p) {
		if c.name[:2] == queueRow && c.name[2:] == method {
			return i
		}
	}
	return -1
}

// WithQueue returns the changes with this row of a queue. It may modify p.
func (p Pending) WithQueue(method string, q *statev1.Queue) Pending {
	if i := p.indexOfQueue(method); i >= 0 {
		p[i] = PutQueue(method, q)
		return p
	}
	return append(p, PutQueue(method, q))
}

// Count returns how many messages of a method the changes put into the front of its queue, and into the inbox.
func (p Pending) Count(method string) (front, inbox int) {
	for _, c := range p {
		switch {
		case c.row.GetMessage().GetMethod() != method:
		case c.name[:2] == frontRow:
			front++
		case c.name[:2] == inboxRow:
			inbox++
		}
	}
	return front, inbox
}

// Queues returns the queues of the actor, ordered by method. The caller must not modify the list.
func (qs *queues) Queues() []*Queue { return qs.byMethod }

func (qs *queues) find(method string) (i int, exists bool) {
	return slices.BinarySearchFunc(qs.byMethod, method, func(q *Queue, method string) int { return strings.Compare(q.Method, method) })
}

// Queue returns the queue of a method, or nil.
func (qs *queues) Queue(method string) *Queue {
	if i, exists := qs.find(method); exists {
		return qs.byMethod[i]
	}
	return nil
}

// Front returns the element of a front with this sequence, or nil.
func (qs *queues) Front(sequence uint64) *statev1.StoredTask { return qs.front[sequence] }

// update calls change with the queue of a method, which exists as long as it has any row.
func (qs *queues) update(method string, change func(*Queue)) {
	i, exists := qs.find(method)
	if !exists {
		qs.byMethod = slices.Insert(qs.byMethod, i, &Queue{Method: method})
	}
	q := qs.byMethod[i]
	change(q)
	if q.Queue == nil && len(q.front)+len(q.blocking) == 0 {
		qs.byMethod = slices.Delete(qs.byMethod, i, i+1)
	}
}

// replaceFront notes that an element of a front changes. Both rows can be nil.
func (qs *queues) replaceFront(sequence uint64, old, row *statev1.StoredTask) {
	if old == nil && row == nil {
		return
	}
	qs.update(cmp.Or(old, row).GetMessage().GetMethod(), func(q *Queue) {
		q.front.set(sequence, row != nil)
		q.bytes += len(row.GetMessage().GetPayload()) - len(old.GetMessage().GetPayload())
		q.count(old, -1)
		q.count(row, 1)
	})
}

func (q *Queue) count(row *statev1.StoredTask, n int) {
	if row.GetRetry() != nil {
		q.failed += n
	}
	if isPassed(row) {
		q.passed += n
	}
}

// replaceBlocking notes that a dead letter in memory changes. Both rows can be nil.
func (qs *queues) replaceBlocking(sequence uint64, old, row *statev1.StoredTask) {
	if blocks := row.GetRetry().GetBlocks(); blocks || old.GetRetry().GetBlocks() {
		qs.update(cmp.Or(old, row).GetMessage().GetMethod(), func(q *Queue) { q.blocking.set(sequence, blocks) })
	}
}

// isPassed reports whether an element has failed for so long that the later ones of its sender do not wait for it.
func isPassed(row *statev1.StoredTask) bool { return row.GetSince() != 0 }

// Edit returns a copy of the queue's row for a change. q may be nil.
func (q *Queue) Edit() *statev1.Queue {
	if q == nil || q.Queue == nil {
		return new(statev1.Queue)
	}
	return proto.CloneOf(q.Queue)
}

// Dropped returns the numbers in the front whose elements are deleted.
func (q *Queue) Dropped() []uint64 {
	n, _ := slices.BinarySearch(q.front, q.GetDroppedBelow())
	return q.front[:n]
}

// First returns the other numbers in the front.
func (q *Queue) First() []uint64 { return q.front[len(q.Dropped()):] }

// Backlog returns the number of the elements behind the front.
func (q *Queue) Backlog() uint64 { return q.GetAdded() - q.GetTaken() }

// Waiting returns the number of the elements in the front and in the backlog. q may be nil.
func (q *Queue) Waiting() uint64 {
	if q == nil {
		return 0
	}
	return uint64(len(q.First())) + q.Backlog()
}

const (
	// FrontStep and FrontStepBytes limit what one turn moves from a backlog to the front. A front with more than this takes no elements.
	FrontStep, FrontStepBytes = 64, 256 << 10
	// smallStep is the number of elements that an empty front takes. Most of them are handled before the commit, and never written.
	smallStep = 8
	// maxFront and maxFrontBytes bound a front with many elements that fail.
	maxFront, maxFrontBytes = 1024, 4 << 20
)

// HasRoom reports whether the front takes further elements. q may be nil.
func (q *Queue) HasRoom() bool {
	return q == nil || (len(q.front)-q.passed <= FrontStep && q.bytes <= FrontStepBytes+min(q.passed*MaxItem, maxFrontBytes) && len(q.front) < maxFront)
}

// Wants returns how many elements the front takes from the backlog now. It reaches ahead if it is asked to, and behind elements that have
// failed, because those of other senders may pass them.
func (q *Queue) Wants(ahead bool) int {
	switch {
	case q.Backlog() == 0 || !q.HasRoom():
		return 0
	case ahead || q.failed > 0:
		return FrontStep
	case len(q.front) == 0:
		return smallStep
	}
	return 0
}

// NeedsUpkeep reports whether rows of the queue have to change, also if no element may run.
func (q *Queue) NeedsUpkeep() bool {
	return len(q.Dropped())+len(q.GetWoken())+q.Wants(false) > 0 || q.HasRemovedTicks()
}

// HasRemovedTicks reports whether calls of a removed timer may be in memory. No element runs until they are dropped.
func (q *Queue) HasRemovedTicks() bool {
	return slices.ContainsFunc(q.GetRemovedTimers(), func(t *statev1.RemovedTimer) bool { return t.GetBelow() != 0 })
}

// Blocker returns the number of the dead letter that blocks the queue, or 0.
func (q *Queue) Blocker() uint64 {
	if len(q.blocking) == 0 || !q.GetRules().GetStrictOrder() {
		return 0
	}
	return q.blocking[0]
}

// Opens returns the time before which no attempt of the queue begins, or UntilResumed. q may be nil.
func (q *Queue) Opens() int64 {
	switch {
	case q == nil:
		return 0
	case q.GetPaused() || q.Blocker() != 0:
		return UntilResumed
	}
	return max(q.GetRatedNanos(), q.GetHeldNanos())
}

// AtOnce returns how many processes of the method take their turns at the same time. q may be nil.
func (q *Queue) AtOnce() int {
	if q == nil {
		return 1
	}
	return max(int(q.GetRules().GetAtOnce()), 1)
}

// HasOwnLimits reports whether a handler has set a limit in the row of a queue.
func HasOwnLimits(row *statev1.Queue) bool {
	return row.GetOwnLimits().GetAtOnce() > 0 || row.GetOwnLimits().GetRateCount() > 0
}

// keepsLimits reports whether a queue of the actor has limits that a handler has set.
func (qs *queues) keepsLimits() bool {
	return slices.ContainsFunc(qs.byMethod, func(q *Queue) bool { return HasOwnLimits(q.Queue) })
}

// IsAtRest reports whether the queue has nothing to do, and nothing that an operator has to know of.
func (q *Queue) IsAtRest() bool {
	return len(q.front)+len(q.GetWoken()) == 0 && q.Backlog() == 0 && q.Opens() != UntilResumed
}

// areAtRest reports whether all queues are.
func (qs *queues) areAtRest() bool {
	return !slices.ContainsFunc(qs.byMethod, func(q *Queue) bool { return !q.IsAtRest() })
}

// remembersUntil returns the time up to which a queue has to remember earlier attempts, or 0.
func (qs *queues) remembersUntil() (until int64) {
	for _, q := range qs.byMethod {
		if runs := q.GetRuns(); len(runs) > 0 {
			until = max(until, nanos.Add(runs[len(runs)-1].GetAtNanos(), time.Duration(q.GetRules().GetRatePerNanos())))
		}
		until = max(until, q.GetHeldNanos())
	}
	return until
}

// LacksRoomForProcess reports whether queues wait, because the actor has too many processes.
func (it *items) LacksRoomForProcess() bool {
	return len(it.bySequence)+it.stopped >= MaxQueuedProcesses
}

// RoomToStart returns how many of the first elements of a queue may become processes now, all in one write. It is 0 where NextInQueue has to
// choose, because an element has failed, and where several queues have to take turns for the last places of the actor.
func (it *items) RoomToStart(q *Queue, now int64) int {
	isOpen := q.GetRules().GetIsProcess() && q.Opens() <= now && !q.HasRemovedTicks()
	if !isOpen || q.failed > 0 {
		return 0
	}
	inQueue := q.AtOnce() - len(it.InStartOrder(q.Method))
	inActor := MaxQueuedProcesses - len(it.bySequence) - it.stopped
	competes := func(other *Queue) bool { return other != q && other.GetRules().GetIsProcess() && other.Waiting() > 0 }
	if inActor <= inQueue && slices.ContainsFunc(it.Queues(), competes) {
		return 0
	}
	return max(min(inQueue, inActor), 0)
}

// LeftoverProcess returns the number of the first process in a strict queue of messages, or 0. A program in which the method was a process
// has started it. This program cannot run it, and no element may pass it.
func (it *items) LeftoverProcess(q *Queue) uint64 {
	if q.GetRules().GetIsProcess() || !q.GetRules().GetStrictOrder() {
		return 0
	}

	line := it.InStartOrder(q.Method)
	if len(line) == 0 {
		return 0
	}
	return line[0]
}

// NextInQueue returns the element of a queue that is handled next: the first one that is due, and has no failing one of the same
// sender before it. With strict order, all elements have the same sender in this sense. So have the starts of processes, because a
// crash can delay one that has not failed. If there is none, wait is the time at which that changes in Unix nanoseconds, or 0 for never.
func (it *items) NextInQueue(q *Queue, now int64) (sequence uint64, row *statev1.StoredTask, wait int64) {
	if q.HasRemovedTicks() || it.LeftoverProcess(q) != 0 {
		return 0, nil, 0
	}
	opens := q.Opens()
	if opens == UntilResumed || (q.GetRules().GetIsProcess() && (len(it.InStartOrder(q.Method)) >= q.AtOnce() || it.LacksRoomForProcess())) {
		return 0, nil, 0
	}
	var blocked map[string]bool // senders
	wait = math.MaxInt64
	for _, sequence := range q.First() {
		row := it.front[sequence]
		if blocked[row.GetSender()] {
			continue
		}
		retry := row.GetRetry().GetRetryNanos()
		if max(retry, opens) <= now {
			return sequence, row, 0
		}
		wait = min(wait, max(retry, opens))
		if retry <= opens || q.GetRules().GetStrictOrder() {
			break
		}
		if !isPassed(row) {
			if q.GetRules().GetIsProcess() {
				break
			}
			if blocked == nil {
				blocked = make(map[string]bool)
			}
			blocked[row.GetSender()] = true
		}
	}
	if wait == math.MaxInt64 {
		wait = 0
	}
	return 0, nil, wait
}

// eachQueued is eachPlanned for the elements of queues.
func (it *items) eachQueued(f func(at int64, row *statev1.StoredTask)) {
	for _, q := range it.byMethod {
		if _, row, wait := it.NextInQueue(q, 0); row != nil || q.NeedsUpkeep() {
			f(0, nil)
		} else if wait != 0 {
			_, row, _ = it.NextInQueue(q, wait)
			f(wait, row)
		}
	}
}
