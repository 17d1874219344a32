package inspect

import (
	"cmp"
	"context"
	"time"

	"google.golang.org/protobuf/types/known/durationpb"
	"google.golang.org/protobuf/types/known/timestamppb"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/outbox"
)

// getActor returns everything about an actor whose shard this node serves.
func (l *Local) getActor(ctx context.Context, r *adminv1.GetActorRequest) (*adminv1.GetActorResponse, *rpc.Failure) {
	id, fail := l.actorID(r.GetKind(), r.GetKey())
	if fail != nil {
		return nil, fail
	}
	found, fail := l.Actors.Inspect(ctx, id)
	if fail != nil {
		return nil, fail
	}
	shown := l.describe(found.Status, l.Actors.Failures())
	reply := &adminv1.GetActorResponse{Actor: shown, StateJson: string(found.State)}
	reply.Actor.InMemory, reply.HasHistory = found.InMemory, l.hasHistory(id)
	if found.Stored != nil {
		addStored(reply, found.Stored)
		reply.Collections = describeCollections(l.Actors.Kinds[id.Shard.Kind].Collections(), found.Stored.Headers())
		lettersFail := l.addDeadLetters(ctx, reply, id, found.Stored)
		processesFail := l.addProcesses(ctx, reply, id, found, r.GetEarlierProcesses())
		if fail := cmp.Or(lettersFail, processesFail); fail != nil {
			return nil, fail
		}
	}
	for _, q := range found.Queues {
		reply.Queues = append(reply.Queues, describeQueue(id.Shard.Kind, id.Key, l.Node, q))
	}
	for _, c := range l.Actors.Calls(id) {
		reply.RecentCalls = append(reply.RecentCalls, l.pastCall(c))
	}
	return reply, nil
}

func (l *Local) pastCall(c actor.PastCall) *adminv1.RecentCall {
	out := &adminv1.RecentCall{Method: c.Method, Began: timestamppb.New(c.Began), Waited: durationpb.New(c.Waited),
		Took: durationpb.New(c.Took), Code: "ok", Error: c.Error}
	if c.Code != 0 {
		out.Code = c.Code.String()
	}
	if !c.CallID.IsZero() {
		out.CallId = c.CallID.String()
	}
	if m := l.View.Find(c.CallID.Session); m != nil {
		out.Caller = m.Name
	}
	return out
}

// addStored adds what the state store has of an actor.
func addStored(reply *adminv1.GetActorResponse, j *journal.Actor) {
	kind := reply.GetActor().GetKind()
	key := reply.GetActor().GetKey()
	reply.Version, reply.RememberedCalls = j.Check().Version, uint32(j.Remembered())
	reply.MayRememberMore = j.HasUnreadKeys()
	for name, row := range j.Timers {
		reply.Timers = append(reply.Timers, describeTimer(kind, key, name, row))
	}
	for _, row := range j.Received {
		reply.Received = append(reply.Received, describeMessage(row))
	}
	for _, out := range j.Outbox() {
		m := describeMessage(out.Row)
		if journal.IsBroadcast(out.Row.GetMessage()) {
			m.Id = out.Sequence
		}
		reply.Sent = append(reply.Sent, m)
	}
}

func describeTimer(kind, key, name string, row *statev1.StoredTask) *adminv1.Timer {
	t := &adminv1.Timer{Kind: kind, Key: key, Name: name, Method: row.GetMessage().GetMethod(), Due: timestampOfNanos(row.GetDueNanos()),
		Calendar: row.GetMessage().GetCalendar(), Paused: row.GetIsPaused()}
	if every := row.GetEveryNanos(); every > 0 {
		t.Interval = durationpb.New(time.Duration(every))
	}
	return t
}

func describeMessage(row *statev1.StoredTask) *adminv1.StoredMessage {
	m := row.GetMessage()
	retry := row.GetRetry()
	return &adminv1.StoredMessage{Kind: m.GetKind(), Key: m.GetKey(), Method: m.GetMethod(), Attempts: retry.GetAttempts(),
		Error: retry.GetReason(), NextAttempt: timestampOfNanos(retry.GetRetryNanos()), Added: timestampOfNanos(row.GetAddedNanos()),
		Receivers: outbox.DescribeAudience(m.GetAudience()), Passed: m.GetAudience().GetPassed()}
}

// timestampOf returns a time, or nil for the zero time.
func timestampOf(t time.Time) *timestamppb.Timestamp {
	if t.IsZero() {
		return nil
	}
	return timestamppb.New(t)
}

// timestampOfNanos returns a stored time, or nil for 0.
func timestampOfNanos(nanos int64) *timestamppb.Timestamp {
	if nanos == 0 {
		return nil
	}
	return timestamppb.New(time.Unix(0, nanos))
}
