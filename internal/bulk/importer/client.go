package importer

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"sync/atomic"
	"time"

	"connectrpc.com/connect/v2"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/sleep"
)

// This file makes requests, and repeats them while that can help.

const (
	// requestTimeout limits one request. patience limits the repeats without any progress.
	requestTimeout = time.Minute
	patience       = 2 * time.Minute
	// Both grow by partTime for each part that a step has to check and to unpack, at most by maxPartsTime.
	partTime, maxPartsTime = 10 * time.Second, time.Hour
	// busyTimeout is how long an actor may go on with its earlier work.
	busyTimeout = time.Minute
	// stopTimeout is how long a write may go on after a cancellation, so that its result is known.
	stopTimeout = 3 * time.Second

	// batchActors is the most actors or calls in a request, and inFlight the most requests at once. The owners share commits among them.
	batchActors = 256
	inFlight    = 8
	// batchRows and batchBytes limit a request with several actors. batchOverhead is what each adds. They do not depend on the node, because
	// the log names batches.
	batchRows, batchBytes, batchOverhead = 4096, 512 << 10, 64
)

func backoff() sleep.Backoff {
	return sleep.Backoff{First: 20 * time.Millisecond, Longest: 2 * time.Second, Jitter: sleep.AroundStep}
}

// client calls the service.
type client struct {
	service             Service
	explain             func(error) error
	stepRows, stepBytes int
	// now is the cluster's time at the begin of the check.
	now int64
	// calmUntil is the time in Unix nanoseconds before which no request begins, because the cluster is overloaded.
	calmUntil atomic.Int64
}

// isFull reports whether a step or a request has no room for a further row of a size.
func (c *client) isFull(rows, bytes, further int) bool {
	return bytes > 0 && (rows >= c.stepRows || bytes+further > c.stepBytes)
}

func (c *client) explained(err error) error {
	if c.explain == nil || err == nil {
		return err
	}
	return c.explain(err)
}

func once[Q, R any](ctx context.Context, timeout time.Duration, method func(context.Context, *Q) (*R, error), request *Q) (*R, error) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	return method(ctx, request)
}

// finishing returns a method whose requests go on for stopTimeout after a cancellation. Their context needs a deadline.
func finishing[Q, R any](method func(context.Context, *Q) (*R, error)) func(context.Context, *Q) (*R, error) {
	return func(ctx context.Context, request *Q) (*R, error) {
		deadline, _ := ctx.Deadline()
		longer, cancel := context.WithDeadline(context.WithoutCancel(ctx), deadline)
		defer cancel()
		defer context.AfterFunc(ctx, func() { sleep.For(longer, stopTimeout); cancel() })()
		return method(longer, request)
	}
}

type firstAttempt struct{}

// withFirstAttempt returns a context whose requests are refused when the actors may have forgotten the keys of an attempt. Each request
// checks that by the wall clock, because the command can be suspended at any time.
func withFirstAttempt(ctx context.Context, at time.Time) context.Context {
	return context.WithValue(ctx, firstAttempt{}, at.Round(0))
}

// ask makes a request until it has an answer, or an error that a repeat does not change.
func ask[Q, R any](ctx context.Context, c *client, method func(context.Context, *Q) (*R, error), request *Q) (*R, error) {
	return askLonger(ctx, c, 0, method, request)
}

// askLonger is ask for a request that needs extra time.
func askLonger[Q, R any](ctx context.Context, c *client, extra time.Duration, method func(context.Context, *Q) (*R, error), request *Q) (*R, error) {
	for began, attempt := time.Now(), 1; ; attempt++ {
		if wait := time.Until(time.Unix(0, c.calmUntil.Load())); wait > 0 {
			sleep.For(ctx, wait)
		}
		if ctx.Err() != nil {
			return nil, context.Cause(ctx)
		} else if first, ok := ctx.Value(firstAttempt{}).(time.Time); ok && time.Since(first) > maxRepeat {
			return nil, fmt.Errorf("the first attempt was too long ago for the actors to recognize a repeat: the limit is %.0f hours", maxRepeat.Hours())
		}
		reply, err := once(ctx, requestTimeout+extra, method, request)
		switch {
		case err == nil:
			return reply, nil
		case ctx.Err() != nil:
			return nil, context.Cause(ctx)
		case !isTransient(err) || time.Since(began) > patience+extra:
			return nil, c.explained(err)
		}
		c.pause(ctx, attempt, connect.CodeOf(err) == connect.CodeResourceExhausted)
	}
}

// pause waits before a repeat. If the cluster is overloaded, all other requests wait, too.
func (c *client) pause(ctx context.Context, attempt int, isOverloaded bool) {
	wait := backoff().Pause(attempt)
	if until := time.Now().Add(wait).UnixNano(); isOverloaded && until > c.calmUntil.Load() {
		c.calmUntil.Store(until)
	}
	sleep.For(ctx, wait)
}

func isTransient(err error) bool {
	switch connect.CodeOf(err) {
	case connect.CodeUnavailable, connect.CodeDeadlineExceeded, connect.CodeResourceExhausted, connect.CodeAborted, connect.CodeCanceled:
		return true
	}
	_, isLost := errors.AsType[*net.OpError](err)
	return isLost || errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) || errors.Is(err, context.DeadlineExceeded)
}

var errBadAnswer = errors.New("the answer of the node does not fit the request: use the command in the version of the nodes")

// answer is the result of a step, or a failure that a repeat does not change.
type answer struct {
	*statev1.ImportResult
	failure *adminv1.BulkFailure
	// afterRepeat is what the actor has now if an earlier request has made the step, or else nil.
	afterRepeat *adminv1.StoredActor
	// isResent is true if that request may have been one of this command.
	isResent bool
	// takenBy is the key of the actor that has a unique value of the step, if nameHolders has found it.
	takenBy string
}

// send brings one step to each actor. It repeats those that fail for now, and those that are busy until busyFor is over.
func (c *client) send(ctx context.Context, actors []*adminv1.ActorSteps, busyFor time.Duration) ([]answer, error) {
	answers := make([]answer, len(actors))
	open := make([]int, len(actors))
	var extra time.Duration
	for i, a := range actors {
		open[i] = i
		if a.GetCallKey() != "" { // only last steps have one
			extra = max(extra, min(time.Duration(a.GetSteps()[0].GetStaged())*partTime, maxPartsTime))
		}
	}
	requests := 0
	write := finishing(func(ctx context.Context, r *adminv1.ImportRequest) (*adminv1.ImportResponse, error) {
		requests++
		return c.service.Import(ctx, r)
	})
	for began, progressed, attempt := time.Now(), time.Now(), 1; ; attempt++ {
		request := new(adminv1.ImportRequest)
		for _, i := range open {
			request.Actors = append(request.Actors, actors[i])
		}
		reply, err := askLonger(ctx, c, extra, write, request)
		if err != nil {
			return nil, err
		} else if len(reply.GetActors()) != len(open) {
			return nil, errBadAnswer
		}
		var again []int
		var stuck error
		isOverloaded := false
		for n, got := range reply.GetActors() {
			i := open[n]
			failure := got.GetFailure()
			answers[i] = (answer{got.GetResult(), failure, got.GetAfterRepeat(), requests > 1, ""})
			switch {
			case failure.GetIsTransient() || (failure == nil && got.GetAnswered() == 0):
				again, stuck = append(again, i), notAnswered(actor{actors[i].GetKind(), actors[i].GetKey()}, failure, patience+extra)
				isOverloaded = isOverloaded || connect.Code(failure.GetCode()) == connect.CodeResourceExhausted
			case got.GetResult().GetOutcome() == statev1.ImportResult_OUTCOME_BUSY && time.Since(began) < busyFor:
				again = append(again, i)
			default:
				progressed = time.Now()
			}
		}
		open = again
		if len(open) == 0 {
			return answers, nil
		} else if stuck != nil && time.Since(progressed) > patience+extra {
			return nil, stuck
		}
		c.pause(ctx, attempt, isOverloaded)
	}
}

func notAnswered(a actor, failure *adminv1.BulkFailure, waited time.Duration) error {
	if failure == nil {
		return fmt.Errorf("%s has not answered for %s: look at cajun status", a, waited)
	}
	return fmt.Errorf("%s has failed for %s: %s", a, waited, failure.GetMessage())
}

// listStored calls f for each actor of a selection that has data, work or a hold.
func (c *client) listStored(ctx context.Context, of *adminv1.Selection, f func(*adminv1.StoredActor) error) error {
	return eachPage(f, func(token string) (page, error) {
		return ask(ctx, c, c.service.ListStored, &adminv1.ListStoredRequest{Selection: of, PageToken: token})
	})
}

// listHeld calls f for each held actor of a selection.
func (c *client) listHeld(ctx context.Context, of *adminv1.Selection, f func(*adminv1.StoredActor) error) error {
	return eachPage(f, func(token string) (page, error) {
		return ask(ctx, c, c.service.ListHeld, &adminv1.ListHeldRequest{Selection: of, PageToken: token})
	})
}

type page interface {
	GetActors() []*adminv1.StoredActor
	GetNextPageToken() string
}

func eachPage(f func(*adminv1.StoredActor) error, read func(token string) (page, error)) error {
	for token := ""; ; {
		p, err := read(token)
		if err != nil {
			return err
		}
		for _, a := range p.GetActors() {
			if err := f(a); err != nil {
				return err
			}
		}
		token = p.GetNextPageToken()
		if token == "" {
			return nil
		}
	}
}
