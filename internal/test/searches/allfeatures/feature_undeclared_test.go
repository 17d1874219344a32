package allfeatures

import (
	"context"
	"math/rand/v2"

	"github.com/cajun-go/cajun"
	promisesv1 "github.com/cajun-go/cajun/internal/test/support/gen/promises/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/promises/v1/promisesv1cajun"
)

// Undeclared lets handlers and functions of Atomically call the desks as if their proto file declared no delivery. It has no checks of its
// own, because these calls and messages must keep the promises of all others.
func (catalog) Undeclared() feature {
	return feature{50, nil, func(w *history, _ *rand.Rand) {
		kind := &cajun.Kind{Name: promisesv1cajun.DeskKind}
		w.undeclared = &undeclaredDesk{
			kind: kind,
			do:   cajun.NewMethod[*promisesv1.Request, *promisesv1.Reply](kind, "Do", cajun.MethodOptions{}),
			tell: cajun.NewOneWay[*promisesv1.Request](kind, "Tell", cajun.MethodOptions{}),
			note: cajun.NewOneWay[*promisesv1.Proof](kind, "Note", cajun.MethodOptions{}),
		}
	}}
}

// undeclaredDesk is what the generator would make of the desks without a level. pid is set in the copy for one desk.
type undeclaredDesk struct {
	kind *cajun.Kind
	do   *cajun.Method[*promisesv1.Request, *promisesv1.Reply]
	tell *cajun.OneWay[*promisesv1.Request]
	note *cajun.OneWay[*promisesv1.Proof]
	pid  cajun.Pid
}

func (d undeclaredDesk) Do(ctx context.Context, m *promisesv1.Request) (*promisesv1.Reply, error) {
	return d.do.Call(ctx, d.pid, m)
}

func (d undeclaredDesk) Tell(ctx context.Context, m *promisesv1.Request) error {
	return d.tell.Send(ctx, d.pid, m)
}

func (d undeclaredDesk) Note(ctx context.Context, m *promisesv1.Proof) error {
	return d.note.Send(ctx, d.pid, m)
}

// desk returns the Pid with which a run calls a desk. from is nil for a client. Clients have no transaction, so their calls
// need the declared level.
func (w *history) desk(from *run, caller cajun.Caller, key string) promisesv1cajun.Desk {
	if w.undeclared == nil || from == nil {
		return promisesv1cajun.NewDeskPid(caller, key)
	}
	d := *w.undeclared
	d.pid = cajun.NewPid(caller, d.kind, key)
	return d
}

// tellDesk sends the message of a request to a desk.
func tellDesk(ctx context.Context, q *request, caller cajun.Caller, m *promisesv1.Request) error {
	if q.from == nil {
		return promisesv1cajun.NewDeskPid(caller, q.to).Tell(ctx, m)
	}
	return q.from.w.desk(q.from, caller, q.to).Tell(ctx, m)
}
