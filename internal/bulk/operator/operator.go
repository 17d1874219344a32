package operator

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"math/rand/v2"
	"time"

	"connectrpc.com/connect/v2"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/sleep"
)

const (
	// releasedAtOnce is the number of actors in one request. With the longest keys, it still fits into a request of the console.
	releasedAtOnce = 500
	// patience is how long a release repeats its steps while none succeeds.
	patience = 30 * time.Second
)

// Client is the part of BulkService that this package calls. Its client and its handler both have it.
type Client interface {
	ListHeld(context.Context, *adminv1.ListHeldRequest) (*adminv1.ListHeldResponse, error)
	Import(context.Context, *adminv1.ImportRequest) (*adminv1.ImportResponse, error)
	EraseHistory(context.Context, *adminv1.EraseHistoryRequest) (*adminv1.EraseHistoryResponse, error)
}

// Held lists the held actors of a selection, or of the whole cluster for nil. An error ends the list.
func Held(ctx context.Context, c Client, of *adminv1.Selection) iter.Seq2[*adminv1.StoredActor, error] {
	return func(yield func(*adminv1.StoredActor, error) bool) {
		for request := (&adminv1.ListHeldRequest{Selection: of}); ; {
			page, err := c.ListHeld(ctx, request)
			if err != nil {
				yield(nil, err)
				return
			}
			for _, a := range page.GetActors() {
				if !yield(a, nil) {
					return
				}
			}
			request.PageToken = page.GetNextPageToken()
			if request.GetPageToken() == "" {
				return
			}
		}
	}
}

// Release ends the holds of the actors in a selection, so their stored work runs. It returns the number of the released actors, also
// after an error. An actor that fails does not stop the others, and a repeat is safe.
func Release(ctx context.Context, c Client, of *adminv1.Selection) (released int, err error) {
	if of == nil {
		return 0, errors.New("nothing was released, because the selection is missing")
	}
	r := &release{client: c, step: &statev1.ImportStep{Action: statev1.ImportStep_ACTION_RELEASE, Run: rand.Uint64() | 1}}
	for a, err := range Held(ctx, c, of) {
		if err == nil {
			r.batch = append(r.batch, &adminv1.ActorSteps{Kind: a.GetKind(), Key: a.GetKey(), Steps: []*statev1.ImportStep{r.step}})
			if len(r.batch) == releasedAtOnce {
				err = r.send(ctx)
			}
		}
		if err != nil {
			return r.released, err
		}
	}
	if err := r.send(ctx); err != nil || r.failed == 0 {
		return r.released, err
	}
	return r.released, fmt.Errorf("%d actors are still held, so release them again afterwards: %w", r.failed, r.failure)
}

// release is the progress of Release.
type release struct {
	client           Client
	step             *statev1.ImportStep
	batch            []*adminv1.ActorSteps
	released, failed int
	// failure is that of the first failed actor.
	failure error
}

// send releases the actors of the batch, and repeats the steps of the busy ones.
func (r *release) send(ctx context.Context) error {
	for attempt, since := 0, time.Now(); len(r.batch) > 0; attempt++ {
		if attempt > 0 && !(sleep.Backoff{First: 20 * time.Millisecond, Longest: time.Second}).Wait(ctx, attempt) {
			return ctx.Err()
		}
		reply, err := r.client.Import(ctx, &adminv1.ImportRequest{Actors: r.batch})
		if err != nil {
			return err
		}
		if len(reply.GetActors()) != len(r.batch) {
			return errors.New("the node has not answered for each actor: release them again")
		}
		var again []*adminv1.ActorSteps
		for i, a := range reply.GetActors() {
			switch outcome, failure := a.GetResult().GetOutcome(), a.GetFailure(); {
			case outcome == statev1.ImportResult_OUTCOME_DONE:
				r.released++
			case outcome == statev1.ImportResult_OUTCOME_UNCHANGED:
			case (failure == nil || failure.GetIsTransient()) && time.Since(since) < patience:
				again = append(again, r.batch[i])
			default:
				r.fail(r.batch[i], failure)
			}
		}
		if len(again) < len(r.batch) {
			attempt, since = 0, time.Now()
		}
		r.batch = again
	}
	return nil
}

func (r *release) fail(a *adminv1.ActorSteps, f *adminv1.BulkFailure) {
	if f == nil {
		f = &adminv1.BulkFailure{Code: uint32(connect.CodeUnavailable), Message: "the actor is busy"}
	}
	r.failed++
	if r.failure == nil {
		r.failure = connect.Errorf(connect.Code(f.GetCode()), "%s/%s: %s", a.GetKind(), a.GetKey(), f.GetMessage())
	}
}

// EraseHistory erases the values of fields from the whole history of an actor. The result counts the changed entries, also after an error,
// and has the fields that are still set. A repeat is safe.
func EraseHistory(ctx context.Context, c Client, kind, key string, fields []string) (*adminv1.EraseHistoryResponse, error) {
	all := new(adminv1.EraseHistoryResponse)
	for request := (&adminv1.EraseHistoryRequest{Kind: kind, Key: key, Fields: fields}); ; {
		page, err := c.EraseHistory(ctx, request)
		if err != nil && request.GetAfter() > 0 {
			return all, fmt.Errorf("only the entries up to #%d are erased, so erase again: %w", request.GetAfter(), err)
		} else if err != nil {
			return all, err
		}
		all.Erased, all.StillSet = all.GetErased()+page.GetErased(), page.GetStillSet()
		request.After = page.GetNext()
		if request.GetAfter() == 0 {
			return all, nil
		}
	}
}
