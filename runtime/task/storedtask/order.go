package storedtask

import (
	"cmp"
	"iter"
	"slices"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/attempt"
)

// This file applies attempt.Order to the messages that an actor has accepted, and to the elements of its queues.

// Line names the messages that have an order with each other: the elements of one queue, or the messages outside of queues.
type Line struct {
	// Queue is the method of the queue as its rows name it, or empty.
	Queue string
	// Has reports whether the dead letters of a method belong to the line.
	Has func(method string) bool
}

// MostLetters returns an upper bound for the number of the retried dead letters of a line.
func (r Rules) MostLetters(line Line) int {
	return r.Journal.Counts().DeadInInbox + r.Journal.Queue(line.Queue).Passed()
}

// OlderLetter returns the dead letter that gets an extra attempt before a task. The row is nil if the task can run.
func (r Rules) OlderLetter(order *attempt.Order, line Line, task Attempt) (Attempt, *statev1.StoredTask) {
	order.Trim(r.MostLetters(line), func(number uint64) bool {
		return journal.IsRetriedHere(r.Journal.Dead(number)) || r.Journal.Front(number) != nil
	})

	m := r.message(task)
	dead, mustRun := order.Next(m, r.retriedLetters(line), r.now())
	if !mustRun {
		return Attempt{}, nil
	}

	order.Begin(dead, m)
	row, _, _ := r.Row(Attempt{Inbox: dead.Number})
	extra := AttemptOf(dead.Number, row)
	extra.IsExtra = true
	return extra, row
}

// NoteSuccess tells the order that the handler of a task has succeeded. Call it before the row is removed.
func (r Rules) NoteSuccess(order *attempt.Order, line Line, task Attempt) {
	order.Succeeded(r.message(task), r.retriedLetters(line))
}

// NoteFailure tells the order that the handler of a task has failed.
func (r Rules) NoteFailure(order *attempt.Order, task Attempt) {
	if r.Journal.Dead(task.Inbox) != nil || r.Journal.Front(task.Inbox).GetSince() != 0 {
		order.Failed(r.message(task), r.now())
	}
}

// FollowsLetter reports whether a new message of a sender has to enter the inbox, so that a dead letter of that sender can run before it.
func (r Rules) FollowsLetter(sender string) bool {
	for _, row := range r.Journal.RetriedHere {
		if row.GetSender() == sender {
			return r.RoomInInbox(0) == nil
		}
	}
	return false
}

func (r Rules) message(task Attempt) attempt.Message {
	row, number, _ := r.Row(task)
	return r.messageOf(number, row)
}

func (r Rules) messageOf(number uint64, row *statev1.StoredTask) attempt.Message {
	method := row.GetMessage().GetMethod()
	return attempt.Message{Number: number, Sender: row.GetSender(), Method: cmp.Or(r.Identities[method], method), Retry: row.GetRetry()}
}

// retriedLetters returns the dead letters of a line that are retried, oldest first. Some of those of a queue wait in its front.
func (r Rules) retriedLetters(line Line) iter.Seq[attempt.Message] {
	var all []attempt.Message
	for number, row := range r.Journal.RetriedHere {
		if line.Has(row.GetMessage().GetMethod()) {
			all = append(all, r.messageOf(number, row))
		}
	}

	if q := r.Journal.Queue(line.Queue); q != nil {
		for _, number := range q.First() {
			if row := r.Journal.Front(number); row.GetSince() != 0 {
				all = append(all, r.messageOf(number, row))
			}
		}
		slices.SortFunc(all, func(a, b attempt.Message) int { return cmp.Compare(a.Number, b.Number) })
	}
	return slices.Values(all)
}
