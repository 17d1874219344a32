// Package mail has a queue of jobs with one step, for the program in the parent folder and its test.
package mail

import (
	"context"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
)

// Number identifies a job.
type Number = *wrapperspb.Int64Value

// Kind has one actor with the key Key.
var Kind = &cajun.Kind{Name: "mail.v1.Mailer", Shards: 1, Delivery: guarantee.ExactlyOnce}

// Key is that of the actor.
const Key = "m"

var (
	send = cajun.NewOneWay[Number](Kind, "Send", cajun.MethodOptions{Version: 1, OldestVersion: 1, Queue: &cajun.QueueOptions{AtOnce: 64}})
	fill = cajun.NewMethod[Number, Number](Kind, "Fill", cajun.MethodOptions{})
)

// Pid calls the actor.
type Pid struct{ pid cajun.Pid }

// NewPid returns the Pid for a caller.
func NewPid(from cajun.Caller) Pid { return Pid{cajun.NewPid(from, Kind, Key)} }

// Send adds a job.
func (p Pid) Send(ctx context.Context, n Number) error { return send.Send(ctx, p.pid, n) }

// Fill adds the jobs from 1 to last.
func (p Pid) Fill(ctx context.Context, last int64) error {
	_, err := fill.Call(ctx, p.pid, wrapperspb.Int64(last))
	return err
}

type mailer struct{ *cajun.Self }

func (m mailer) fill(ctx context.Context, last Number) (Number, error) {
	for n := range last.GetValue() {
		if err := NewPid(m.Self).Send(ctx, wrapperspb.Int64(n+1)); err != nil {
			return nil, err
		}
	}
	return last, nil
}

// Host hosts the actor. step is the function of each job.
func Host(step func(job int64, key string) error) cajun.Option {
	work := func(p *cajun.Process[mailer], n Number) error {
		return p.Step("send", func(_ context.Context, key string) error { return step(n.GetValue(), key) })
	}
	newMailer := func(self *cajun.Self) (mailer, error) { return mailer{self}, nil }
	return cajun.Host(Kind, newMailer, cajun.Handle(fill, mailer.fill), cajun.HandleProcess(send, work))
}
