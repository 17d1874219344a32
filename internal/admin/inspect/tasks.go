package inspect

import (
	"context"
	"slices"
	"strconv"
	"strings"
	"time"

	"connectrpc.com/connect/v2"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/admin/processview"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/dispatch"
	"github.com/cajun-go/cajun/state"
)

// This file lists what the actors have stored for later, and changes their timers and processes. The agendas in the state store name
// these actors. Their owners have the details.

// changeTimeout bounds one change of an actor, which waits for the handler that runs.
const changeTimeout = 10 * time.Second

// actorsAtOnce is how many actors a list asks their owners for at the same time. It is below maxRequests, also for a few lists.
const actorsAtOnce = 16

// pageToken returns the position of an actor in the list of all agendas, which is ordered by kind, shard and key.
func pageToken(a state.Actor) string {
	return a.Shard.Kind + "/" + strconv.Itoa(int(a.Shard.Number)) + "/" + a.Key
}

// parsePageToken is the reverse of pageToken. An empty token is the beginning.
func parsePageToken(token string) (state.Actor, *rpc.Failure) {
	if token == "" {
		return state.Actor{}, nil
	}
	part := strings.SplitN(token, "/", 3)
	if len(part) == 3 {
		if n, err := strconv.ParseUint(part[1], 10, 32); err == nil {
			return state.Actor{Shard: state.Shard{Kind: part[0], Number: uint32(n)}, Key: part[2]}, nil
		}
	}
	return state.Actor{}, foreignToken(token)
}

func foreignToken(token string) *rpc.Failure {
	return rpc.Refuse(connect.CodeInvalidArgument, "the page token %q does not come from this API", token)
}

// kinds returns the kind with a name, or all kinds if the name is empty, in the order of their identities.
func (l *Local) kinds(name string) ([]placement.KindInfo, *rpc.Failure) {
	if name != "" {
		info, fail := l.kind(name)
		return []placement.KindInfo{info}, fail
	}
	return l.Table.Kinds(), nil
}

// kindsWithAgendas is kinds for a search of the state store.
func (l *Local) kindsWithAgendas(name string) ([]placement.KindInfo, *rpc.Failure) {
	if own := l.View.Find(l.Session.ID()); l.State == nil && own != nil && !own.ClientOnly {
		return nil, nil // a node without a state store has no actors that store messages, and neither have the others
	}
	if l.State == nil {
		return nil, rpc.FailedPrecondition("node %s has no state store to look for stored messages in: ask a node that has one",
			l.Node)
	}
	return l.kinds(name)
}

func unreadAgendas(kind string, err error) *rpc.Failure {
	return rpc.Unavailable("the agendas of %s cannot be read: %v", kind, err).WithCause(err)
}

// agendas calls yield for the actors after one whose agendas a filter selects, until yield returns false.
func (l *Local) agendas(ctx context.Context, kind string, after state.Actor, filter state.AgendaFilter, yield func(state.Actor) bool) *rpc.Failure {
	kinds, fail := l.kindsWithAgendas(kind)
	if fail != nil {
		return fail
	}
	more := true
	for _, info := range kinds {
		if info.Identity < after.Shard.Kind {
			continue
		}
		if info.Identity != after.Shard.Kind {
			after = state.Actor{}
		}
		err := filter.Each(ctx, l.State, info.Identity, after, func(a state.Actor, _ state.Agenda) bool {
			more = yield(a)
			return more
		})
		if err != nil {
			return unreadAgendas(info.Identity, err)
		}
		if !more {
			return nil
		}
	}
	return nil
}

// nextActors returns the first actors of agendas, at most maxPage. hasMore is true if others follow.
func (l *Local) nextActors(ctx context.Context, kind string, after state.Actor, filter state.AgendaFilter) (
	actors []state.Actor, hasMore bool, fail *rpc.Failure,
) {
	fail = l.agendas(ctx, kind, after, filter, func(a state.Actor) bool {
		hasMore = len(actors) == maxPage
		if !hasMore {
			actors = append(actors, a)
		}
		return !hasMore
	})
	return actors, hasMore, fail
}

// ListTimers implements the API.
func (c *Cluster) ListTimers(ctx context.Context, r *adminv1.ListTimersRequest) (*adminv1.ListTimersResponse, error) {
	after, fail := parsePageToken(r.GetPageToken())
	if fail != nil {
		return nil, fail.Err()
	}
	filter := journal.AgendasWithTasks()
	if r.GetPaused() {
		filter = journal.AgendasWithTrouble()
	}
	actors, hasMore, fail := c.nextActors(ctx, r.GetKind(), after, filter)
	if fail != nil {
		return nil, fail.Err()
	}

	type result struct {
		timers []*adminv1.Timer
		fail   *rpc.Failure
	}
	read := func(a state.Actor) result {
		shown, fail := c.actor(ctx, a.Shard.Kind, a.Key)
		return result{slices.DeleteFunc(shown.GetTimers(), func(t *adminv1.Timer) bool { return r.GetPaused() && !t.GetPaused() }), fail}
	}
	reply := new(adminv1.ListTimersResponse)
	for i, found := range readAhead(actors, actorsAtOnce, read) {
		if found.fail != nil {
			return nil, found.fail.Err()
		}
		reply.Timers = append(reply.Timers, found.timers...)

		isLast := i == len(actors)-1
		isFull := len(reply.Timers) >= int(pageSize(r.GetPageSize()))
		if (isLast && hasMore) || (!isLast && isFull) {
			reply.NextPageToken = pageToken(actors[i])
			break
		}
	}
	return reply, nil
}

// ChangeTimer implements the API.
func (c *Cluster) ChangeTimer(ctx context.Context, r *adminv1.ChangeTimerRequest) (*adminv1.ChangeTimerResponse, error) {
	kind, known := map[adminv1.TimerChange]link.TaskKind{
		adminv1.TimerChange_TIMER_CHANGE_PAUSE:  link.TaskPauseTimer,
		adminv1.TimerChange_TIMER_CHANGE_RESUME: link.TaskResumeTimer,
		adminv1.TimerChange_TIMER_CHANGE_SKIP:   link.TaskSkipTimer,
		adminv1.TimerChange_TIMER_CHANGE_RUN:    link.TaskRunTimer,
		adminv1.TimerChange_TIMER_CHANGE_REMOVE: link.TaskRemoveTimer,
	}[r.GetChange()]
	if !known {
		return nil, rpc.Refuse(connect.CodeInvalidArgument, "the node does not know the change %v of a timer", r.GetChange()).Err()
	}
	task := link.Task{Kind: kind, Name: r.GetName()}
	if r.GetDue() != nil {
		task.Sequence = uint64(r.GetDue().AsTime().UnixNano())
		task.Kind, known = map[link.TaskKind]link.TaskKind{
			link.TaskSkipTimer:   link.TaskSkipShownTimer,
			link.TaskRunTimer:    link.TaskRunShownTimer,
			link.TaskRemoveTimer: link.TaskRemoveShownTimer,
		}[kind]
		if !known {
			return nil, rpc.Refuse(connect.CodeInvalidArgument, "nothing was changed, because a pause and its end are not for one due time").Err()
		}
	}
	found, err := c.changeActor(once(ctx, r.GetIdempotencyKey()), r.GetKind(), r.GetKey(), task)
	return &adminv1.ChangeTimerResponse{Found: found}, err
}

// ChangeProcess implements the API.
func (c *Cluster) ChangeProcess(ctx context.Context, r *adminv1.ChangeProcessRequest) (*adminv1.ChangeProcessResponse, error) {
	task, known := map[adminv1.ProcessChange]link.TaskKind{
		adminv1.ProcessChange_PROCESS_CHANGE_CANCEL:      link.TaskCancelProcess,
		adminv1.ProcessChange_PROCESS_CHANGE_RETRY:       link.TaskRetryProcess,
		adminv1.ProcessChange_PROCESS_CHANGE_SKIP_WAIT:   link.TaskSkipWait,
		adminv1.ProcessChange_PROCESS_CHANGE_ALLOW_STEPS: link.TaskAllowSteps,
		adminv1.ProcessChange_PROCESS_CHANGE_COMPENSATE:  link.TaskCompensateProcess,
	}[r.GetChange()]
	if !known {
		return nil, rpc.Refuse(connect.CodeInvalidArgument, "the node does not know the change %v of a process", r.GetChange()).Err()
	}
	found, err := c.changeActor(once(ctx, r.GetIdempotencyKey()), r.GetKind(), r.GetKey(), link.Task{Kind: task, Sequence: r.GetId()})
	return &adminv1.ChangeProcessResponse{Found: found}, err
}

// once returns the context for a change with an idempotency key, which may be empty.
func once(ctx context.Context, key string) context.Context {
	if key == "" {
		return ctx
	}
	return dispatch.WithIdempotencyKey(ctx, key)
}

// changeActor changes an actor, or one of its timers, processes or dead letters. It reports whether that exists.
func (c *Cluster) changeActor(ctx context.Context, kind, key string, task link.Task) (found bool, err error) {
	ctx, cancel := context.WithTimeout(ctx, changeTimeout)
	defer cancel()
	return dispatch.Change(ctx, c, kind, key, task)
}

// ListFailingMessages implements the API.
func (c *Cluster) ListFailingMessages(ctx context.Context, r *adminv1.ListFailingMessagesRequest) (
	*adminv1.ListFailingMessagesResponse, error,
) {
	answers, missing := askAll[adminv1.ListFailingMessagesResponse](ctx, c.Local, toHosts(r))
	reply := &adminv1.ListFailingMessagesResponse{Missing: missing}
	for _, a := range answers {
		reply.Messages, reply.More = append(reply.Messages, a.GetMessages()...), reply.More || a.GetMore()
		reply.SlowSteps = append(reply.SlowSteps, a.GetSlowSteps()...)
		reply.Stalled = append(reply.Stalled, a.GetStalled()...)
		if len(a.GetUnserved()) > len(reply.Unserved) { // a former leader may still have its result
			reply.Unserved = a.GetUnserved()
		}
	}
	reply.Messages = slices.DeleteFunc(reply.Messages, func(m *adminv1.FailingMessages) bool { return m.GetMethod() == processview.NoticeMethod })
	reply.Unserved = slices.DeleteFunc(slices.Clone(reply.Unserved), func(w *adminv1.StoredWork) bool { return w.GetMethod() == processview.NoticeMethod })
	reply.Stalled = longestStalled(reply.Stalled)
	shortenFailing(reply)
	return reply, nil
}
