// Package errand has a kind whose processes report each step to a server.
package errand

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
)

type (
	// Text is the state, and each request and reply. The first word of a request is the plan of the process.
	Text    = wrapperspb.StringValue
	process = cajun.Process[*Text]
)

// Errand describes the kind. Its processes all have the same code. Job has a queue, and Ask a reply.
type Errand struct {
	Kind        *cajun.Kind
	Run, Job    *cajun.OneWay[*Text]
	Ask, Signal *cajun.Method[*Text, *Text]
}

// New returns the kind, with options for all its processes.
func New(options cajun.MethodOptions) Errand {
	job, ask := options, options
	job.Queue = &cajun.QueueOptions{AtOnce: 1}
	ask.Process = true

	kind := &cajun.Kind{Name: "errand.v1.Errand", Shards: 8, Delivery: guarantee.ExactlyOnce}
	return Errand{
		Kind:   kind,
		Run:    cajun.NewOneWay[*Text](kind, "Run", options),
		Job:    cajun.NewOneWay[*Text](kind, "Job", job),
		Ask:    cajun.NewMethod[*Text, *Text](kind, "Ask", ask),
		Signal: cajun.NewMethod[*Text, *Text](kind, "Signal", cajun.MethodOptions{}),
	}
}

// Pid stands for a generated Pid, because Await and Cancel take only its methods.
type Pid struct {
	Actor  cajun.Pid
	Errand Errand
}

// Run starts the process Run.
func (p Pid) Run(ctx context.Context, req *Text) error { return p.Errand.Run.Send(ctx, p.Actor, req) }

// Ask starts the process Ask, and waits for its reply.
func (p Pid) Ask(ctx context.Context, req *Text) (*Text, error) {
	return p.Errand.Ask.Call(ctx, p.Actor, req)
}

// Host hosts the kind. Each attempt of a step makes a request to the URL effects.
func (e Errand) Host(effects string) cajun.Option {
	c := code{e, effects}
	return cajun.HostWithState(e.Kind, func(_ *cajun.Self, state *Text) (*Text, error) { return state, nil },
		cajun.HandleProcess(e.Run, c.run), cajun.HandleProcess(e.Job, c.run),
		cajun.HandleProcessWithReply(e.Ask, func(p *process, req *Text) (*Text, error) { return req, c.run(p, req) }),
		cajun.Handle(e.Signal, func(state *Text, _ context.Context, req *Text) (*Text, error) {
			state.Value = req.GetValue()
			return req, nil
		}))
}

type code struct {
	Errand
	effects string
}

func (c code) run(p *process, req *Text) error {
	plan, _, _ := strings.Cut(req.GetValue(), " ")
	step := func(p *process, name string) error { return c.step(p, req, name) }
	p.Compensate(func(p *process) error {
		if plan == "saga" {
			awaitSignal(p, "refund")
		}
		return step(p, "undo")
	})

	if err := step(p, "first"); err != nil {
		return err
	}
	if err := c.follow(p, req, plan); err != nil {
		return err
	}
	if p.Version() >= 1 {
		if err := step(p, "added"); err != nil {
			return err
		}
	}
	return step(p, "last")
}

func awaitSignal(p *process, name string) {
	cajun.Wait(p, name, cajun.NoLimit, func(state *Text) (bool, bool) { return true, state.GetValue() != "" })
}

// follow runs the steps that differ between plans.
func (c code) follow(p *process, req *Text, plan string) error {
	switch plan {
	case "sleep":
		p.Sleep("hour", time.Hour)
	case "wait", "saga":
		awaitSignal(p, "signal")
	case "retry":
		return c.step(p, req, "flaky")
	case "await":
		child := Pid{cajun.NewPid(p, c.Kind, p.Key()+"-child"), c.Errand}
		_, err := cajun.Await(p, "child", child.Ask, wrapperspb.String("sleep"))
		return err
	case "loop", "loop+":
		p.Sleep("hour", time.Hour)
		return p.Continue(wrapperspb.String(plan + "+"))
	}
	return nil
}

func (c code) step(p *process, req *Text, name string) error {
	plan, padding, _ := strings.Cut(req.GetValue(), " ")
	return p.Step(name, func(ctx context.Context, key string) error {
		query := url.Values{"process": {p.Key() + " " + plan}, "step": {name}, "key": {key}, "version": {fmt.Sprint(p.Version())},
			"padding": {fmt.Sprint(len(padding))}}
		request, err := http.NewRequestWithContext(ctx, http.MethodPost, c.effects+"?"+query.Encode(), nil)
		if err != nil {
			return err
		}
		response, err := http.DefaultClient.Do(request)
		if err != nil {
			return err
		}
		defer response.Body.Close()

		if response.StatusCode != http.StatusOK {
			return errors.New(response.Status)
		}
		return nil
	})
}
