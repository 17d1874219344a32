package queue

import (
	"context"
	"errors"
	"fmt"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/feature"
	"github.com/cajun-go/cajun/runtime/task/storedtask"
)

// This file moves elements from the backlog to the front, and removes those that were deleted.

// maxReadAhead is the number of elements that one read of a backlog returns at most. The first reads of an actor are shorter.
const maxReadAhead = 512

// Refill returns the job that moves elements from backlogs to the fronts. of returns the Queues of an actor. It is a job of its own, so
// that a backlog which cannot be read does not block the upkeep.
func Refill(of func(feature.Actor) *Queues) feature.Job {
	return feature.Job{Name: "reading of backlogs", Sort: feature.Urgent,
		Due:  func(j *journal.Actor) feature.Due { return feature.DueIf(len(j.Queues()) > 0) },
		Step: func(a feature.Actor) error { return of(a).refillAll() }}
}

// Unpack returns the job that gives packed processes rows of their own when one of them is old. See pack.go in package journal.
func Unpack() feature.Job {
	return feature.Job{Name: "unpacking of processes", Sort: feature.Urgent,
		Due: func(j *journal.Actor) feature.Due {
			at := j.UnpackDue()
			return feature.Due{From: at, Latest: at}
		},
		Step: func(a feature.Actor) error {
			a.Submit(journal.Write{Cause: journal.ByUpkeep, Unpacks: true})
			return nil
		}}
}

// Upkeep returns the job for the work on queues that needs no read.
func (k *Kind) Upkeep() feature.Job {
	return feature.Job{Name: "upkeep of queues", Sort: feature.Urgent,
		Due: func(j *journal.Actor) feature.Due {
			return feature.DueIf(len(j.Queues()) > 0 || (k.IsDeclared() && j.Counts().Processes > 0))
		},
		Step: func(a feature.Actor) error {
			k.adoptProcesses(a)
			for i, j := 0, a.Journal(); i < len(j.Queues()); i++ {
				q := j.Queues()[i]
				if rules := k.rulesToStore(j, q); needsUpkeep(q, rules) {
					a.Submit(journal.Write{Cause: journal.ByUpkeep, Changes: tasks{a.Tasks()}.keepUp(q, rules), Wakes: true})
				}
			}
			return nil
		}}
}

// refillAll makes one step for each queue that wants elements, until a read fails.
func (qs *Queues) refillAll() (err error) {
	a := qs.actor
	j := qs.actor.Journal()
	for i := 0; i < len(j.Queues()) && err == nil; i++ {
		q := j.Queues()[i]
		wanted := q.Wants(a.Tasks().Outbox.AfterCrash) // see isStored
		if wanted == 0 || needsUpkeep(q, qs.kind.rulesToStore(j, q)) {
			continue
		}
		if len(q.First()) == 0 && qs.startsMany(q) { // the others need no row in the front
			wanted = 1
		}
		if a.Tasks().IsCrowded {
			wanted = 1
		}

		w := journal.Write{Cause: journal.ByUpkeep, Wakes: true}
		err = qs.take(&w, q, wanted, journal.PutFront)
		if err == nil {
			a.Submit(w)
		}
	}
	return err
}

// adoptProcesses stores the queues of the methods that have got the option after their processes have started. So the rules apply to
// these, too.
func (k *Kind) adoptProcesses(a feature.Actor) {
	j := a.Journal()
	w := journal.Write{Cause: journal.ByUpkeep}
	for _, m := range k.declared {
		for _, name := range m.Names {
			if len(j.InStartOrder(name)) > 0 && j.Queue(name) == nil {
				w.Change(journal.PutQueue(name, &statev1.Queue{Rules: m.Rules}))
			}
		}
	}
	if w.ChangesItems() {
		a.Submit(w)
	}
}

// putElement returns the change that stores an element which has left its backlog.
type putElement func(number uint64, element *statev1.StoredTask) journal.Change

// take fills an empty write, which moves some elements from a backlog to where put says.
func (qs *Queues) take(w *journal.Write, q *journal.Queue, elements int, put putElement) error {
	a := qs.actor
	method := q.Method
	row := q.Edit()
	rows := a.Rows()
	step := collection.Step{Elements: elements, Bytes: journal.FrontStepBytes, Ahead: min(max(qs.taken, journal.FrontStep), maxReadAhead)}
	var values [][]byte
	var last uint64
	if err := a.Read(func(ctx context.Context) (err error) {
		values, last, err = rows.Take(ctx, collection.BacklogOf(method), row.GetTaken(), row.GetAdded(), step)
		return err
	}); err != nil {
		return err
	}

	qs.taken = min(qs.taken+elements, maxReadAhead)
	w.Changes = tasks{a.Tasks()}.taken(method, row, values, last, put)
	w.Rows = rows.Changes()
	return nil
}

// needsUpkeep reports whether keepUp has work. rules are those of Kind.rulesToStore.
func needsUpkeep(q *journal.Queue, rules *statev1.QueueRules) bool {
	return len(q.Dropped()) > 0 || q.HasRemovedTicks() || len(q.GetWoken()) > 0 || q.GetDroppedBelow() != 0 ||
		(rules != nil && q.GetRules() != rules && !proto.Equal(q.GetRules(), rules))
}

// keepUp returns the changes of the next step of the upkeep of a queue.
func (r tasks) keepUp(q *journal.Queue, rules *statev1.QueueRules) (changes []journal.Change) {
	next := q.Edit()
	if rules != nil && !proto.Equal(q.GetRules(), rules) {
		next.Rules = rules
		next.RatedNanos = 0
		if len(q.Dropped()) > 0 || q.HasRemovedTicks() { // the rules come first, because an element may begin after each step
			return []journal.Change{journal.PutQueue(q.Method, next)}
		}
	}
	if dropped := q.Dropped(); len(dropped) > 0 {
		for _, number := range dropped[:min(len(dropped), journal.FrontStep)] {
			changes = append(changes, journal.RemoveFront(number))
		}
		return changes
	}
	if q.HasRemovedTicks() {
		return r.SweepTicks(q)
	}
	woken := q.GetWoken()
	next.DroppedBelow = 0 // in a copy of the store, the actor may have a shard with lower numbers
	next.Woken = next.GetWoken()[min(len(woken), journal.FrontStep):]
	for _, number := range woken[:min(len(woken), journal.FrontStep)] {
		if row := proto.CloneOf(r.Journal.Process(number)); row != nil {
			row.WaitsNanos = 0
			changes = append(changes, journal.PutProcess(number, row))
		}
	}
	return append(changes, journal.PutQueue(q.Method, next))
}

// taken returns the changes that store the first elements of a backlog, which end at the position last. row is a copy of the queue's row.
func (r tasks) taken(method string, row *statev1.Queue, values [][]byte, last uint64, put putElement) []journal.Change {
	changes := make([]journal.Change, 0, len(values)+1)
	if len(values) == 0 {
		last = row.GetAdded()
	}
	if missing := last - row.GetTaken() - uint64(len(values)); missing > 0 {
		changes = append(changes, r.damaged(method, row, fmt.Errorf("the state store lacks %d of them", missing)))
	}
	for i, value := range values {
		element, err := journal.DecodeTask(value)
		if err != nil || element.GetMessage().GetMethod() != method {
			changes = append(changes, r.damaged(method, row, errors.Join(errors.New("one is damaged"), err)))
			continue
		}
		if !storedtask.IsRemovedTick(row, last-uint64(len(values)-1-i), element) {
			changes = append(changes, put(r.NextNumber(), element))
		}
	}
	row.Taken = last
	storedtask.ForgetPastTimers(row)
	return append(changes, journal.PutQueue(method, row))
}

// damaged returns the dead letter that stands for elements which cannot be read.
func (r tasks) damaged(method string, q *statev1.Queue, reason error) journal.Change {
	return r.NewDeadLetter(r.NextNumber(), &statev1.StoredTask{Message: &statev1.Message{Kind: r.Kind, Key: r.Key, Method: method, Payload: []byte{0xff}},
		Retry: &statev1.RetryState{Reason: fmt.Sprintf("elements of the queue are lost, because %v: discard this dead letter", reason),
			Blocks: q.GetRules().GetStrictOrder()}})
}
