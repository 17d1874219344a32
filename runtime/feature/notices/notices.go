// Package notices sends what processes have to tell each other and their callers: how one has ended, and that one is cancelled.
//
// Any write can end a process, and most of them cannot send messages. So it only adds a row with process.Notices, which the job of this
// package sends, mostly within the same commit. A parent gets a message. Callers get a stored reply under their idempotency key.
package notices

import (
	"context"
	"time"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/feature"
	"github.com/cajun-go/cajun/runtime/task/process"
	"github.com/cajun-go/cajun/runtime/task/storedtask"
)

// maxRows is the number of rows that one step of the job changes at most, and maxMessages that of the messages of one write.
const maxRows, maxMessages = 256, storedtask.MaxSends / 4

// Replied is called when the reply for the callers of a process is stored.
type Replied func(to *statev1.Awaiter, reply *statev1.Reply)

// Send returns the job that sends notices. of returns the function for the callers of an actor.
func Send(of func(feature.Actor) Replied) feature.Job {
	return feature.Job{Name: "notices of processes", Sort: feature.Urgent,
		Due: func(j *journal.Actor) feature.Due {
			return feature.DueIf(len(j.InStartOrder(process.NoticeMethod)) > 0)
		},
		Step: func(a feature.Actor) error {
			for i, blocked := 0, 0; i < maxRows; i++ {
				startOrder := a.Journal().InStartOrder(process.NoticeMethod)
				if blocked >= len(startOrder) && blocked > 0 {
					return feature.Pause(time.Second) // the outbox is full
				} else if blocked >= len(startOrder) {
					break
				}
				number := startOrder[blocked]
				row, hasRead, err := searchArchive(a, a.Journal().Process(number))
				if err != nil {
					return err
				}
				if w := sendSome(a.Tasks(), number, row, of(a)); !w.ChangesItems() {
					blocked++
				} else if a.Submit(w) != nil || hasRead { // calls must not wait for the whole archive
					break
				}
			}
			return nil
		}}
}

// searchArchive cancels the next dead letters in the archive, if the first request of a row asks for that. It returns the row with the progress.
func searchArchive(a feature.Actor, row *statev1.StoredTask) (_ *statev1.StoredTask, hasRead bool, _ error) {
	if all := row.GetChildRequests(); len(all) == 0 || !a.Tasks().SearchesArchive(all[0]) {
		return row, false, nil
	}
	if fail := a.Settle(); fail != nil { // so that the read sees all writes
		return nil, false, fail.Err()
	}
	row = proto.CloneOf(row)
	j := a.Journal()
	q := row.GetChildRequests()[0]
	var found []*statev1.StoredTask
	var last uint64
	if err := a.Read(func(ctx context.Context) (err error) {
		found, last, err = j.ReadArchivedProcesses(ctx, q.GetSearched())
		return err
	}); err != nil {
		return nil, false, err
	}
	w := journal.Write{Cause: journal.ByUpkeep}
	w.Changes, q.Searched = a.Tasks().CancelArchived(q, found, last)
	if !w.ChangesItems() {
		return row, true, nil
	}
	return row, true, a.Submit(w).Err()
}

// sendSome returns the write that sends the first notices of a row. It has no changes if these have to wait.
func sendSome(r storedtask.Rules, number uint64, row *statev1.StoredTask, replied Replied) journal.Write {
	w := journal.Write{Cause: journal.ByUpkeep, Wakes: true}
	answers := row.GetAnswers()
	requests := row.GetChildRequests()
	switch {
	case len(answers) > 0 && answers[0].GetAwaiter().GetCallKey() != "":
		reply(&w, answers[0], replied)
		answers = answers[1:]
	case len(requests) > 0 && journal.CancelsOwn(requests[0]):
		_ = r.Cancel(&w, requests[0], false) // a later program may lack the method
		requests = requests[1:]
	case r.RoomInOutbox(maxMessages) != nil:
		return w
	case len(answers) > 0:
		for n := 0; n < maxMessages && len(answers) > 0 && answers[0].GetAwaiter().GetCallKey() == ""; n, answers = n+1, answers[1:] {
			to := answers[0].GetAwaiter()
			m := message(to.GetKind(), to.GetKey(), link.TaskAnswer, to, answers[0])
			if v, isApart := collection.ValueIn(answers[0].GetPayload()); isApart {
				m.Payload = v.EncodeAsRequest()
			}
			r.Send(&w, m)
		}
	default:
		for n := 0; n < maxMessages && len(requests) > 0 && !journal.CancelsOwn(requests[0]); n, requests = n+1, requests[1:] {
			request(r, &w, proto.CloneOf(requests[0]))
		}
	}
	if len(answers)+len(requests) == 0 {
		w.Change(journal.RemoveProcess(number))
	} else {
		w.Change(journal.PutProcess(number, &statev1.StoredTask{Message: row.GetMessage(), StartedNanos: row.GetStartedNanos(),
			Answers: answers, ChildRequests: requests}))
	}
	return w
}

// reply lets a write store an answer as the reply to a call.
func reply(w *journal.Write, a *statev1.Answer, replied Replied) {
	to := a.GetAwaiter()
	stored := &statev1.Reply{RequestHash: a.GetAwaiter().GetRequestHash(), RequestDigest: a.GetAwaiter().GetRequestDigest(),
		Payload: a.GetPayload(), Failure: proto.CloneOf(a.GetFailure())}
	if f := stored.GetFailure(); f != nil {
		f.Outcome = uint32(rpc.EncodeOutcome(guarantee.Answered))
	}
	w.Call, w.Method, w.Reply = guarantee.CallID{Key: to.GetCallKey()}, to.GetMethod(), stored
	w.OnStored(func() { replied(to, stored) })
}

// request lets a write send a request to a child, and modifies it. A start that has failed and is retried could come after a
// cancellation, so the write drops it.
func request(r storedtask.Rules, w *journal.Write, q *statev1.ChildRequest) {
	dead, isOnItsWay := r.FindMessage(link.TaskDeliver, q.GetAwaiter())
	if dead != 0 && q.GetCancels() {
		if dropped, fail := r.ChangeDeadLetters(link.TaskDiscard, []uint64{dead}, nil); fail == nil {
			w.Change(dropped.Changes...)
			w.Then(dropped.After)
			isOnItsWay = false
		}
	}
	q.IsDelivered = !isOnItsWay
	r.Send(w, message(q.GetKind(), q.GetKey(), link.TaskChildRequest, q.GetAwaiter(), q))
}

// message returns a message between a step and its child.
func message(kind, key string, task link.TaskKind, step *statev1.Awaiter, content proto.Message) *statev1.Message {
	payload, _ := proto.Marshal(process.TaskRequest(content)) // it has only bytes
	return &statev1.Message{Kind: kind, Key: key, Method: rpc.TaskMethodName, Task: uint32(task), Level: uint32(guarantee.ExactlyOnce),
		Payload: payload, Headers: map[string]string{process.AwaiterHeader: process.EncodeAwaiter(step)}}
}

// PutValue submits a large value of a process.
type PutValue func(a feature.Actor, process uint64, data []byte) (collection.Value, *rpc.Failure)

// Requests returns the requests that receive notices. fetch brings a process into memory if it is in the archive.
func Requests(fetch func(a feature.Actor, number uint64) *rpc.Failure, put PutValue) feature.Requests {
	return feature.Requests{
		link.TaskAnswer: {Change: func(a feature.Actor, c feature.Call, w *journal.Write) *rpc.Failure {
			answer := new(statev1.Answer)
			if err := proto.Unmarshal(c.Payload, answer); err != nil {
				return rpc.Unreadable(err)
			}
			if parent := answer.GetAwaiter().GetProcess(); a.Journal().Process(parent) == nil {
				if fail := fetch(a, parent); fail != nil {
					return fail
				}
			}
			if a.Tasks().NeedsApart(answer) {
				v, fail := put(a, answer.GetAwaiter().GetProcess(), answer.GetPayload())
				if fail != nil {
					return fail
				}
				answer.Payload = v.Encode()
			}
			w.Cause = journal.ByRequest
			w.UseReserve = true
			a.Tasks().TakeAnswer(w, answer)
			return nil
		}},
		link.TaskChildRequest: {Change: func(a feature.Actor, c feature.Call, w *journal.Write) *rpc.Failure {
			q := new(statev1.ChildRequest)
			if err := proto.Unmarshal(c.Payload, q); err != nil {
				return rpc.Unreadable(err)
			}
			w.Cause = journal.ByRequest
			w.UseReserve = true
			return a.Tasks().Cancel(w, q, false)
		}},
	}
}
