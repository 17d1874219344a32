package cajun

import (
	"context"
	"errors"
	"math"
	"strconv"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/internal/base/queuespec"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/dispatch"
	"github.com/cajun-go/cajun/link"
)

// Queue is the queue of one method of one actor. [Queue.SetLimits] is for the handlers of that actor. The other methods are for programs,
// tests and the steps of processes, and a handler cannot call them. To add an element, call the method of the actor.
type Queue struct{ queue dispatch.Queue }

// QueueOf returns the queue of a method with the option queue. Pass the method of a Pid, such as endpoint.Deliver.
// With any other function, also one that calls such a method, all methods of the queue return an error. If it is a method or has type
// parameters, QueueOf runs it once with an empty request. Its calls with the given context are not made.
func QueueOf[Req proto.Message](method func(context.Context, Req) error) Queue {
	return Queue{dispatch.QueueOf(method)}
}

// QueueOfCall is [QueueOf] for a process with a reply.
func QueueOfCall[Req, Res proto.Message](method func(context.Context, Req) (Res, error)) Queue {
	return Queue{dispatch.QueueOfCall(method)}
}

// QueueLimits are the limits of the queue of one actor.
type QueueLimits struct {
	// AtOnce is how many processes the queue has at the same time. A queue of messages does not need it.
	AtOnce int
	// At most Rate attempts begin in each period of the length Per.
	Rate int
	Per  time.Duration
}

// SetLimits gives the queue limits of its own, in place of at_once and rate of the option. It replaces all limits of an earlier call, and
// a zero field stands for the option. Call it in a handler or a [Process.Turn] of the queue's actor. The limits are stored with that turn,
// or undone with it, and last until the actor is deleted. Processes that have started keep their places.
func (q Queue) SetLimits(ctx context.Context, limits QueueLimits) error {
	return q.queue.SetLimits(ctx, queuespec.Limits(limits))
}

// QueueStatus describes a queue at one moment.
type QueueStatus struct {
	// Length is the number of the elements that are neither finished nor dead letters. Started is how many of them are processes now.
	Length, Started int
	// Age is the time since the oldest of them was added.
	Age time.Duration
	// RunsPerSecond is how many attempts have begun per second lately. It is 0 for an empty queue.
	RunsPerSecond float64
	// Paused is true between Pause and Resume.
	Paused bool
	// Blocked is true if the queue goes on only after somebody has acted, usually with Retry or Skip. Reason says why.
	Blocked bool
	// Attempts is the number of the failed attempts of the first element that fails, and Reason is its latest error.
	Attempts int
	Reason   string
	// NextRun is the cluster's time before which no attempt begins, because of the rate or of a failure. Otherwise it is zero.
	NextRun time.Time
}

// Status describes the queue.
func (q Queue) Status(ctx context.Context) (QueueStatus, error) {
	s, err := q.queue.Status(ctx)
	status := QueueStatus{Length: int(min(s.GetLength(), math.MaxInt)), Started: int(s.GetStarted()), RunsPerSecond: s.GetRunsPerSecond(),
		Paused: s.GetPaused(), Blocked: s.GetBlocked(), Attempts: int(s.GetAttempts()), Reason: s.GetReason()}
	if oldest := s.GetOldestNanos(); oldest != 0 {
		status.Age = time.Duration(max(0, s.GetNowNanos()-oldest))
	}
	if next := s.GetNextNanos(); next != 0 {
		status.NextRun = time.Unix(0, next)
	}
	return status, err
}

// Limits returns the limits in force: those of the option, or of SetLimits. AtOnce is 0 for a queue of messages, and Rate is 0 without a rate.
func (q Queue) Limits(ctx context.Context) (QueueLimits, error) {
	s, err := q.queue.Status(ctx)
	rules := s.GetRules()
	limits := QueueLimits{Rate: int(rules.GetRateCount()), Per: time.Duration(rules.GetRatePerNanos())}
	if rules.GetIsProcess() {
		limits.AtOnce = int(rules.GetAtOnce())
	}
	return limits, err
}

// Pause lets no further attempt begin until Resume. Attempts that have begun go on up to their next wait, and the queue still takes
// elements.
func (q Queue) Pause(ctx context.Context) error {
	_, err := q.queue.Change(ctx, link.TaskPauseQueue, 0)
	return err
}

// Resume ends a pause.
func (q Queue) Resume(ctx context.Context) error {
	_, err := q.queue.Change(ctx, link.TaskResumeQueue, 0)
	return err
}

// Retry lets the first failing element run again as soon as the rate allows it, and ends the pause of [RetryAllIn]. It returns false if
// there is neither.
func (q Queue) Retry(ctx context.Context) (found bool, err error) {
	return q.queue.Change(ctx, link.TaskRetryQueue, 0)
}

// Skip makes the first failing element a [DeadLetter] that blocks nothing. It returns false if no element fails.
func (q Queue) Skip(ctx context.Context) (found bool, err error) {
	return q.queue.Change(ctx, link.TaskSkipInQueue, 0)
}

// Clear deletes all elements that wait. Processes that have started and dead letters stay.
func (q Queue) Clear(ctx context.Context) error {
	_, err := q.queue.Change(ctx, link.TaskClearQueue, 0)
	return err
}

// RetryIn returns err with the pause before the next attempt. Return it from a step, or from the handler of a message or a timer. The pause
// replaces that of the option retry, and is at most 24 hours. The attempt still counts as failed. RetryIn returns err itself if that is nil,
// or if the pause is not positive.
func RetryIn(err error, pause time.Duration) error { return rpc.WithPause(err, pause, false) }

// RetryAllIn returns err with a pause of the whole queue, of at least a second. Use it when a service refuses all requests for a while.
// The element is not the reason, so the attempt counts neither for max_attempts nor for the 24 hours of retries. Without a queue, it is the
// same as [RetryIn].
func RetryAllIn(err error, pause time.Duration) error {
	return rpc.WithPause(err, max(pause, time.Second), true)
}

// ParseRetryAfter returns the pause that the value of an HTTP header Retry-After asks for: seconds, or a date. It returns 0 for an
// empty or invalid value, so that [RetryIn] keeps the usual pause.
func ParseRetryAfter(value string) time.Duration {
	value = strings.TrimSpace(value)
	if seconds, err := strconv.ParseFloat(value, 64); (err == nil || errors.Is(err, strconv.ErrRange)) && seconds > 0 {
		return time.Duration(min(seconds, rpc.MaxNamedPause.Seconds()) * float64(time.Second))
	}
	for _, layout := range []string{time.RFC1123, time.RFC850, time.ANSIC} {
		if at, err := time.Parse(layout, value); err == nil {
			return min(max(time.Until(at), 0), rpc.MaxNamedPause)
		}
	}
	return 0
}
