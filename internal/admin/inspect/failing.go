package inspect

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"google.golang.org/protobuf/types/known/timestamppb"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/admin/errorsort"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// slowStep is how long a step of a process runs before operators see it as slow.
const slowStep = time.Minute

// failing returns the messages that this node tries again.
func (l *Local) failing(ctx context.Context) *adminv1.ListFailingMessagesResponse {
	reply := &adminv1.ListFailingMessagesResponse{More: !l.recallFailing(ctx), Unserved: l.Unserved()}
	for f := range l.Actors.Failing {
		reply.Messages = append(reply.Messages, &adminv1.FailingMessages{Kind: f.Kind, Key: f.Key, Method: f.Method,
			Count: uint32(f.Count), Attempts: uint32(f.Attempts), Error: f.Reason, Since: timestampOf(f.Since),
			NextAttempt: timestampOf(f.Next), Node: l.Node, IsStopped: f.IsStopped})
		if len(reply.Messages) >= 4*maxPage { // bounds the memory of a long list
			shortenFailing(reply)
		}
	}
	for kind, step := range l.Actors.SlowSteps(slowStep) {
		reply.SlowSteps = append(reply.SlowSteps, &adminv1.SlowStep{Kind: kind, Key: step.Key, Method: step.Method,
			Step: step.Name, Since: timestampOfNanos(step.Since), Node: l.Node})
	}
	for _, s := range l.Stalled.List() {
		reply.Stalled = append(reply.Stalled, &adminv1.StalledWork{Work: string(s.Work), Subject: s.Subject, Since: timestampOf(s.Since),
			Error: rpc.CleanText(s.Err.Error()), Node: l.Node})
	}
	shortenFailing(reply)
	return reply
}

// longestStalled keeps one element for each work and subject: that of the node on which it has failed for the longest time.
func longestStalled(all []*adminv1.StalledWork) []*adminv1.StalledWork {
	compare := func(x, y *adminv1.StalledWork) int {
		return cmp.Or(cmp.Compare(x.GetWork(), y.GetWork()), cmp.Compare(x.GetSubject(), y.GetSubject()))
	}
	sortByTime(all)
	slices.SortStableFunc(all, compare)
	return slices.CompactFunc(all, func(x, y *adminv1.StalledWork) bool { return compare(x, y) == 0 })
}

// recallTime is how long a request waits for the search of recallFailing. It is shorter than nodeTimeout.
const recallTime = time.Second

// recall is the search for failing processes that earlier owners have left.
type recall struct {
	mu sync.Mutex
	// search is nil unless one runs. Only that one uses shards.
	search *search
	shards actor.Recalled
}

// search is one call of Inspector.RecallFailing. isComplete is valid after done is closed.
type search struct {
	done       chan struct{}
	isComplete bool
}

// recallFailing reports whether the node knows the failing processes of all its shards. The search goes on after the request.
func (l *Local) recallFailing(ctx context.Context) bool {
	r := &l.recall
	r.mu.Lock()
	s := r.search
	if s == nil {
		s = &search{done: make(chan struct{})}
		r.search = s
		l.Tasks.Go(func() {
			defer close(s.done)
			s.isComplete = l.Actors.RecallFailing(l.Context, &r.shards)
			r.mu.Lock()
			defer r.mu.Unlock()
			r.search = nil
		})
	}
	r.mu.Unlock()
	ctx, cancel := context.WithTimeout(ctx, recallTime)
	defer cancel()
	select {
	case <-s.done:
		return s.isComplete
	case <-ctx.Done():
		return false
	}
}

// maxSorts is how many sorts of errors of one method are sure to be in a reply.
const maxSorts = 20

// shortenFailing sorts the lists of a reply by time, and keeps as many elements as it may have. It takes the oldest ones of each method
// and sort of errors in turn, so that one frequent error does not push out all others.
func shortenFailing(r *adminv1.ListFailingMessagesResponse) {
	sortByTime(r.Messages)
	sortByTime(r.SlowSteps)
	if len(r.Messages) > maxPage {
		var groups [][]*adminv1.FailingMessages
		for _, method := range errorsort.By(r.Messages, func(m *adminv1.FailingMessages) string { return m.GetKind() + " " + m.GetMethod() }) {
			groups = append(groups, errorsort.Group(method, maxSorts, func(m *adminv1.FailingMessages) string {
				return errorsort.Of(m.GetError(), m.GetKey())
			})...)
		}
		r.More, r.Messages = true, pageInTurns(groups, func(kept, omitted *adminv1.FailingMessages) {
			kept.LeftOut += omitted.GetCount() + omitted.GetLeftOut()
		})
	}
	if len(r.SlowSteps) > maxPage {
		groups := errorsort.By(r.SlowSteps, func(s *adminv1.SlowStep) string {
			return s.GetKind() + " " + s.GetMethod() + " " + errorsort.Of(s.GetStep(), s.GetKey())
		})
		r.More, r.SlowSteps = true, pageInTurns(groups, func(_, _ *adminv1.SlowStep) {})
	}
}

type timed interface{ GetSince() *timestamppb.Timestamp }

func sortByTime[T timed](list []T) {
	slices.SortStableFunc(list, func(x, y T) int { return x.GetSince().AsTime().Compare(y.GetSince().AsTime()) })
}

// pageInTurns returns a page with the first elements of all groups, then the second ones, and so on, sorted by time. It calls omit for
// each other element, with the first one of its group.
func pageInTurns[T timed](groups [][]T, omit func(kept, omitted T)) (page []T) {
	for i := 0; len(groups) > 0; i++ {
		for _, g := range groups {
			if len(page) < maxPage {
				page = append(page, g[i])
			} else if i > 0 {
				omit(g[0], g[i])
			}
		}
		groups = slices.DeleteFunc(groups, func(g []T) bool { return len(g) == i+1 })
	}
	sortByTime(page)
	return page
}
