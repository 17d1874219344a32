package messages

import (
	"cmp"
	"context"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	queuesv1 "github.com/cajun-go/cajun/internal/test/support/gen/queues/v1"
	"github.com/cajun-go/cajun/internal/test/support/programs/queues"
)

// This file has a program without generated code, so that a test can choose its rules, and deploy several versions of it.

// rules declare the method Work of a program.
type rules struct {
	queue       *cajun.QueueOptions
	isProcess   bool
	version     uint32
	maxAttempts int
	// prepares is the time that the code of a process takes before its step.
	prepares time.Duration
	// name replaces the letter of the method.
	name    string
	aliases []string
}

// clerkProgram has one kind, whose state lists the jobs that are done.
type clerkProgram struct {
	kind *cajun.Kind
	// work has a one-way method for each of the rules.
	work  []func(cajun.Pid) jobMethod
	call  func(context.Context, cajun.Pid, *queuesv1.Job) (*queuesv1.Done, error)
	host  cajun.Option
	rules []rules
}

// clerk is an actor of a program.
type clerk struct {
	*cajun.Self
	state *queuesv1.Done
}

// newClerkProgram returns a program with the methods A, B and so on. run is the handler of their messages, and the step of their processes.
// handle is the handler of the method Call, which returns the state.
func newClerkProgram(run func(context.Context, *queuesv1.Job) error, handle func(context.Context, *clerk, *queuesv1.Job) error,
	all ...rules,
) *clerkProgram {
	p := &clerkProgram{kind: &cajun.Kind{Name: "queues.v1.Clerk", Delivery: guarantee.ExactlyOnce, Shards: 8}, rules: all}
	call := cajun.NewMethod[*queuesv1.Job, *queuesv1.Done](p.kind, "Call", cajun.MethodOptions{})
	p.call = call.Call
	handlers := []cajun.Handler[*clerk]{cajun.Handle(call, func(c *clerk, ctx context.Context, job *queuesv1.Job) (*queuesv1.Done, error) {
		if job.GetNumber() == 0 {
			return proto.CloneOf(c.state), nil
		}
		return new(queuesv1.Done), handle(ctx, c, job)
	})}
	for i, r := range all {
		if r.aliases != nil {
			p.kind.MethodAliases = map[string][]string{r.name: r.aliases}
		}
		m := cajun.NewOneWay[*queuesv1.Job](p.kind, cmp.Or(r.name, string(rune('A'+i))), cajun.MethodOptions{Queue: r.queue,
			Retry: guarantee.RetryPolicy{MaxAttempts: r.maxAttempts}, Version: r.version, OldestVersion: r.version})
		p.work = append(p.work, func(pid cajun.Pid) jobMethod { return queues.Sender{Method: m, Pid: pid}.Send })
		if !r.isProcess {
			handlers = append(handlers, cajun.HandleOneWay(m, func(c *clerk, ctx context.Context, job *queuesv1.Job) error {
				c.state.Numbers = append(c.state.Numbers, job.GetNumber())
				return run(ctx, job)
			}))
			continue
		}
		handlers = append(handlers, cajun.HandleProcess(m, func(process *cajun.Process[*clerk], job *queuesv1.Job) error {
			time.Sleep(r.prepares)
			if err := process.Step("job", func(ctx context.Context, _ string) error { return run(ctx, job) }); err != nil {
				return err
			}
			return process.Turn("done", func(_ context.Context, c *clerk) error {
				c.state.Numbers = append(c.state.Numbers, job.GetNumber())
				return nil
			})
		}))
	}
	p.host = cajun.HostWithState(p.kind, func(self *cajun.Self, state *queuesv1.Done) (*clerk, error) { return &clerk{self, state}, nil }, handlers...)
	return p
}

// to returns a method of the actor "w".
func (p *clerkProgram) to(from cajun.Caller, method int) jobMethod {
	return p.work[method](cajun.NewPid(from, p.kind, "w"))
}

// done returns the jobs that the actor "w" has done.
func (p *clerkProgram) done(ctx context.Context, from cajun.Caller) ([]int64, error) {
	done, err := p.call(ctx, cajun.NewPid(from, p.kind, "w"), job(0))
	return done.GetNumbers(), err
}

// numberOf returns the number of the job in a dead letter.
func numberOf(letter cajun.DeadLetter) int64 {
	j := new(queuesv1.Job)
	if proto.Unmarshal(letter.Request, j) != nil {
		return 0
	}
	return j.GetNumber()
}
