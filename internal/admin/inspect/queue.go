package inspect

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/durationpb"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/dispatch"
	"github.com/cajun-go/cajun/runtime/feature/queue"
)

// This file lists and changes the queues of methods. The owners know all queues that are not at rest, so a list reads no store.

// Queues implements cajun.admin.v1.QueueService.
type Queues struct{ *Local }

// ListQueues implements the API.
func (c Queues) ListQueues(ctx context.Context, r *adminv1.ListQueuesRequest) (*adminv1.ListQueuesResponse, error) {
	r = proto.CloneOf(r)
	if r.GetKind() != "" {
		info, fail := c.kind(r.GetKind())
		if fail != nil {
			return nil, fail.Err()
		}
		r.Kind, r.Method = info.Identity, c.identityOf(info.Identity, r.GetMethod())
	}
	answers, missing := askAll[adminv1.ListQueuesResponse](ctx, c.Local, func(m *member.Member) proto.Message {
		if m.ClientOnly { // these have no queues
			return nil
		}
		return r
	})
	list := newQueueList(r.GetLimit())
	for _, a := range answers {
		for _, q := range a.GetQueues() {
			list.add(q)
		}
		for _, t := range a.GetTotals() {
			list.count(queueGroup{t.GetStatus(), t.GetKind(), t.GetMethod()},
				queueSum{t.GetQueues(), t.GetLength(), t.GetStarted(), t.GetRunsPerSecond(), t.GetAge().AsDuration()})
		}
	}
	reply := list.reply()
	reply.Missing = missing
	return reply, nil
}

// listQueues returns the most urgent queues of this node, and counts all.
func (l *Local) listQueues(r *adminv1.ListQueuesRequest) *adminv1.ListQueuesResponse {
	list := newQueueList(r.GetLimit())
	for kind, q := range l.Actors.Queues {
		s := q.Latest
		if cmp.Or(r.GetKind(), kind) != kind || !l.isMethod(kind, s.GetMethod(), r.GetMethod()) {
			continue
		}
		status := urgency(queueStatus(q))
		list.count(queueGroup{status, kind, s.GetMethod()}, queueSum{1, s.GetLength(), uint64(s.GetStarted()), q.RunsPerSecond, q.Age()})
		if list.mayTake(status, q.Age()) {
			list.add(describePosted(kind, l.Node, q))
		}
	}
	return list.reply()
}

// queueList keeps the most urgent ones of any number of queues.
type queueList struct {
	size   int
	queues []*adminv1.Queue
	// last is the least urgent queue that was kept when others were left out, or nil.
	last   *adminv1.Queue
	totals map[queueGroup]queueSum
}

type queueGroup struct {
	status       adminv1.QueueStatus
	kind, method string
}

type queueSum struct {
	queues, length, started uint64
	runsPerSecond           float64
	age                     time.Duration
}

func newQueueList(limit uint32) *queueList {
	return &queueList{size: int(pageSize(limit)), totals: make(map[queueGroup]queueSum)}
}

func (l *queueList) count(g queueGroup, more queueSum) {
	s := l.totals[g]
	l.totals[g] = queueSum{s.queues + more.queues, s.length + more.length, s.started + more.started, s.runsPerSecond + more.runsPerSecond,
		max(s.age, more.age)}
}

// mayTake returns false if the list has enough queues that are more urgent.
func (l *queueList) mayTake(status adminv1.QueueStatus, age time.Duration) bool {
	return l.last == nil || cmp.Or(cmp.Compare(status, urgency(l.last.GetStatus())), cmp.Compare(l.last.GetAge().AsDuration(), age)) <= 0
}

func (l *queueList) add(q *adminv1.Queue) {
	l.queues = append(l.queues, q)
	if len(l.queues) >= 2*l.size {
		l.shorten()
	}
}

func (l *queueList) shorten() {
	slices.SortFunc(l.queues, func(a, b *adminv1.Queue) int {
		return cmp.Or(cmp.Compare(urgency(a.GetStatus()), urgency(b.GetStatus())), cmp.Compare(b.GetAge().AsDuration(), a.GetAge().AsDuration()),
			cmp.Compare(a.GetKind(), b.GetKind()), cmp.Compare(a.GetKey(), b.GetKey()), cmp.Compare(a.GetMethod(), b.GetMethod()))
	})
	if len(l.queues) > l.size {
		l.queues, l.last = l.queues[:l.size], l.queues[l.size-1]
	}
}

func (l *queueList) reply() *adminv1.ListQueuesResponse {
	l.shorten()
	reply := &adminv1.ListQueuesResponse{Queues: l.queues}
	for _, g := range slices.SortedFunc(maps.Keys(l.totals), func(a, b queueGroup) int {
		return cmp.Or(cmp.Compare(a.status, b.status), cmp.Compare(a.kind, b.kind), cmp.Compare(a.method, b.method))
	}) {
		s := l.totals[g]
		reply.Totals = append(reply.Totals, &adminv1.QueueTotal{Kind: g.kind, Method: g.method, Status: g.status, Queues: s.queues,
			Length: s.length, Started: s.started, RunsPerSecond: s.runsPerSecond, Age: durationOf(s.age)})
	}
	return reply
}

// urgency returns the status by which a queue is sorted and counted. A queue with a rate changes between throttled and running all the time.
func urgency(s adminv1.QueueStatus) adminv1.QueueStatus {
	if s == adminv1.QueueStatus_QUEUE_STATUS_THROTTLED {
		return adminv1.QueueStatus_QUEUE_STATUS_RUNNING
	}
	return s
}

func queueStatus(q queue.Posted) adminv1.QueueStatus {
	switch s := q.Latest; {
	case s.GetBlocked():
		return adminv1.QueueStatus_QUEUE_STATUS_BLOCKED
	case s.GetPaused():
		return adminv1.QueueStatus_QUEUE_STATUS_PAUSED
	case s.GetFailing() != 0:
		return adminv1.QueueStatus_QUEUE_STATUS_FAILING
	case s.GetLength() == 0:
		return adminv1.QueueStatus_QUEUE_STATUS_EMPTY
	case s.GetNextNanos() > q.Now:
		return adminv1.QueueStatus_QUEUE_STATUS_THROTTLED
	}
	return adminv1.QueueStatus_QUEUE_STATUS_RUNNING
}

// durationOf returns a duration, or nil unless it is positive.
func durationOf(d time.Duration) *durationpb.Duration {
	if d <= 0 {
		return nil
	}
	return durationpb.New(d)
}

func describeQueue(kind, key, node string, s *statev1.QueueStatus) *adminv1.Queue {
	return describePosted(kind, node, queue.Posted{Key: key, Latest: s, Now: s.GetNowNanos(), RunsPerSecond: s.GetRunsPerSecond()})
}

func describePosted(kind, node string, q queue.Posted) *adminv1.Queue {
	s := q.Latest
	r := q.Latest.GetRules()
	return &adminv1.Queue{Kind: kind, Key: q.Key, Method: s.GetMethod(), Node: node, Status: queueStatus(q), Paused: s.GetPaused(),
		Length: s.GetLength(), Started: s.GetStarted(), Age: durationOf(q.Age()), RunsPerSecond: q.RunsPerSecond,
		FailingElement: s.GetFailing(), Attempts: s.GetAttempts(), Error: s.GetReason(),
		NextRunIn: durationOf(time.Duration(s.GetNextNanos() - q.Now)),
		Waiting: &adminv1.WaitingElements{Count: s.GetWaiting(), StoredName: s.GetMethod(), AtNanos: s.GetNowNanos(),
			LastNumber: s.GetLastNumber(), LastPosition: s.GetLastPosition()},
		Rules: &adminv1.QueueRules{IsProcess: r.GetIsProcess(), StrictOrder: r.GetStrictOrder(), AtOnce: r.GetAtOnce(), RateCount: r.GetRateCount(),
			RatePer: durationOf(time.Duration(r.GetRatePerNanos())), MaxLength: r.GetMaxLength()}}
}

// ChangeQueue implements the API.
func (c Queues) ChangeQueue(ctx context.Context, r *adminv1.ChangeQueueRequest) (*adminv1.ChangeQueueResponse, error) {
	task, known := map[adminv1.QueueChange]link.TaskKind{
		adminv1.QueueChange_QUEUE_CHANGE_PAUSE:  link.TaskPauseQueue,
		adminv1.QueueChange_QUEUE_CHANGE_RESUME: link.TaskResumeQueue,
		adminv1.QueueChange_QUEUE_CHANGE_RETRY:  link.TaskRetryQueue,
		adminv1.QueueChange_QUEUE_CHANGE_SKIP:   link.TaskSkipInQueue,
		adminv1.QueueChange_QUEUE_CHANGE_CLEAR:  link.TaskClearQueue,
	}[r.GetChange()]
	switch {
	case !known:
		return nil, rpc.Refuse(connect.CodeInvalidArgument, "the node does not know the change %v of a queue", r.GetChange()).Err()
	case r.GetElement() != 0 && task != link.TaskRetryQueue && task != link.TaskSkipInQueue:
		return nil, rpc.Refuse(connect.CodeInvalidArgument, "nothing was changed, because only a retry and a skip are for one element").Err()
	case r.GetShown() != nil && task != link.TaskClearQueue:
		return nil, rpc.Refuse(connect.CodeInvalidArgument, "nothing was changed, because only a clear is for the shown elements").Err()
	case r.GetShown() != nil:
		task = link.TaskClearShownElements
	}
	shown, err := proto.Marshal(r.GetShown())
	if err != nil {
		return nil, rpc.Unreadable(err).Err()
	}

	ctx, cancel := context.WithTimeout(ctx, changeTimeout)
	defer cancel()
	actor := new(adminv1.GetActorResponse)
	if fail := c.askOwner(ctx, r.GetKind(), r.GetKey(), &adminv1.GetActorRequest{Kind: r.GetKind(), Key: r.GetKey()}, actor); fail != nil {
		return nil, fail.Err()
	}
	if actor.GetVersion() == 0 && !r.GetAllowNew() {
		return nil, rpc.Refuse(connect.CodeNotFound, "nothing was changed, because the actor has never stored anything: check its key").Err()
	}
	queue := dispatch.QueueNamed(c.Local, r.GetKind(), r.GetKey(), c.identityOf(r.GetKind(), r.GetMethod()))
	result, err := queue.Request(once(ctx, r.GetIdempotencyKey()), link.Task{Kind: task, Sequence: r.GetElement()}, shown)
	if err != nil {
		return nil, err
	}
	reply := &adminv1.ChangeQueueResponse{Changed: result.GetFound(), Deleted: result.GetDeleted()}
	ctx, cancel = context.WithTimeout(ctx, nodeTimeout) // the change is made, so a slow handler must not delay the reply for long
	defer cancel()
	if status, err := queue.Status(ctx); err == nil {
		reply.Queue = describeQueue(actor.GetActor().GetKind(), r.GetKey(), actor.GetActor().GetNode(), status)
		reply.Queue.Waiting = nil // only a list of the queues limits a clear
	}
	return reply, nil
}
