// Package program calls much of the API, so that the compiler reads the generic and the inlined functions. It is never run.
package program

import (
	"context"
	"io"
	"iter"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunlocal"
	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/console"
	"github.com/cajun-go/cajun/gateway"
)

type (
	message = *emptypb.Empty
	pid     struct{ cajun.Pid }
	actor   struct{ topic cajun.Topic[message] }
)

var (
	kind   = &cajun.Kind{Name: "a"}
	get    = cajun.NewMethod[message, message](kind, "Get", cajun.MethodOptions{})
	note   = cajun.NewOneWay[message](kind, "Note", cajun.MethodOptions{})
	follow = cajun.NewStream[message, message](kind, "Follow", cajun.MethodOptions{})
)

func newPid(from cajun.Caller, key string) pid { return pid{cajun.NewPid(from, kind, key)} }

func (p pid) Get(ctx context.Context, m message) (message, error) { return get.Call(ctx, p.Pid, m) }
func (p pid) Note(ctx context.Context, m message) error           { return note.Send(ctx, p.Pid, m) }

func (a *actor) Get(ctx context.Context, m message) (message, error) {
	return m, a.topic.Publish(ctx, m)
}

func (a *actor) Follow(ctx context.Context, _ message) (iter.Seq2[message, error], error) {
	return a.topic.Subscribe(ctx), nil
}

func run(p *cajun.Process[*actor], _ message) error {
	p.Sleep("a", time.Second)
	p.Home("tenant", "a")
	cajun.Step(p, "b", func(context.Context, string) (int, error) { return 0, nil })
	cajun.Turn(p, "c", func(context.Context, *actor) (int, error) { return 0, nil })
	cajun.Wait(p, "d", cajun.NoLimit, func(*actor) (int, bool) { return 0, true })
	_, err := cajun.First(p, "e")
	return cajun.Final(err)
}

func Options() []cajun.Option {
	return []cajun.Option{
		cajun.HostWithState(kind, func(*cajun.Self, message) (*actor, error) { return nil, nil },
			cajun.Handle(get, (*actor).Get), cajun.HandleStream(follow, (*actor).Follow), cajun.HandleProcess(note, run)),
		cajun.WithName("a"), cajun.WithService(nil), cajun.WithInbound(),
		cajunlocal.With("data"), cajunlocal.RequireCopied("data"), cajunpg.With("url"), console.With(":1"), gateway.With(":2"),
	}
}

func Handler(ctx context.Context, self *cajun.Self) []any {
	p, rows := newPid(self, self.Key()), cajun.NewCollection[cajun.Log[message], message](self, 1)
	call, _ := cajun.CallFrom(ctx)
	return []any{
		call, cajun.Now(ctx), self.Logger(), self.Delete(ctx), rows.Append(ctx, nil), rows.From(1).All(ctx),
		cajun.SendAll(ctx, pid.Note, nil, rows), cajun.Schedule(ctx, p.Note, nil, cajun.Timer{}), cajun.Unschedule(ctx, p, "a"),
	}
}

func Client(ctx context.Context, t testing.TB) []any {
	c := cajuntest.Start(t, 1)
	n := c.Client()
	p := newPid(n, "a")
	c.Kill(c.Owner(p))
	c.Heal()
	c.Advance(time.Hour)
	follow.Open(ctx, p.Pid, nil)
	n.Kind(ctx, "a")
	n.Member("a")
	n.CountDeadLetters(ctx, "a")
	cajun.Preview(ctx, n, "a", nil)
	return []any{
		n.Ready(), n.Cluster(), n.WriteMetrics(io.Discard), n.DeadLetters(ctx, "a"), n.Resend(ctx, cajun.DeadLetter{}),
		n.Home("tenant", "a").Delete(ctx), cajun.NewSelf(n, "a", "b"), cajun.NewTransport(n, "a"), cajun.Atomically(ctx, n, nil),
		cajun.AtomicallyIf(ctx, n, "a", nil, nil), cajun.Watch(ctx, p.Get, nil), cajun.QueueOf(p.Note).Pause(ctx),
		cajun.NewKeyQuery[message](n, kind, newPid).Prefix("a").States(ctx),
	}
}
