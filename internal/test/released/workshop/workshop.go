// Package workshop is an application whose workflows can stop at many points, with and without a version. It writes the stored data of
// releases, and later versions finish its workflows. So do not change the steps of a plan.
package workshop

import (
	"context"
	"strings"
	"time"

	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	workshopv1 "github.com/cajun-go/cajun/internal/test/released/workshop/testdata/gen/workshop/v1"
	"github.com/cajun-go/cajun/internal/test/released/workshop/testdata/gen/workshop/v1/workshopv1cajun"
)

const (
	// Plain and Strict begin the keys of the benches whose workflows have no version, and have one.
	Plain, Strict = "plain/", "strict/"
	// Soon is the length of sleeps and timers. It is also the backoff in the proto file.
	Soon = 4 * time.Minute
)

// Workshop is one version of the application.
type Workshop struct {
	// Name appears in the log of a bench, so a test sees which program has run a turn.
	Name string
	// Ledger gets each attempt of a step.
	Ledger *Ledger
	// IsBroken makes the faults of the plans happen, so that their workflows stop there.
	IsBroken bool
	// IsOld selects the code before the change in the plan "changed".
	IsOld bool
	// IsUnadapted selects the code with steps in goroutines and in a deferred function, with which v0.6.0 has written its data.
	IsUnadapted bool
	// HasUnloggedData is set for the data of v0.6.0, whose workflows without a version have no log.
	HasUnloggedData bool
}

// Host returns the option for a node that hosts benches.
func (w Workshop) Host() cajun.Option {
	newBench := func(self *cajun.Self, state *workshopv1.BenchState) (*bench, error) {
		return &bench{self, state, w}, nil
	}
	host := workshopv1cajun.HostBench(newBench, w)
	if w.IsOld {
		return cajun.Options(host, cajun.WithProcessVersion(workshopv1cajun.BenchPid.RunStrict, 1))
	}
	return host
}

// Workflows starts the workflows of one bench. Ask has a reply, Job has a queue, and Once has one attempt.
type Workflows struct {
	Run, Job, Once func(context.Context, *workshopv1.Order) error
	Ask            func(context.Context, *workshopv1.Order) (*workshopv1.Text, error)
}

// WorkflowsOf returns the methods with a version if the key begins with Strict, and otherwise those without one.
func WorkflowsOf(from cajun.Caller, key string) Workflows {
	pid := workshopv1cajun.NewBenchPid(from, key)
	if strings.HasPrefix(key, Strict) {
		return Workflows{Run: pid.RunStrict, Job: pid.JobStrict, Once: pid.OnceStrict, Ask: pid.AskStrict}
	}
	return Workflows{Run: pid.RunPlain, Job: pid.JobPlain, Once: pid.OncePlain, Ask: pid.AskPlain}
}

type bench struct {
	self    *cajun.Self
	state   *workshopv1.BenchState
	program Workshop
}

func (b *bench) note(line string) { b.state.Log = append(b.state.Log, line+" by "+b.program.Name) }

func (b *bench) Signal(_ context.Context, r *workshopv1.Text) (*workshopv1.BenchState, error) {
	b.state.Signals = append(b.state.Signals, r.GetText())
	return b.state, nil
}

func (b *bench) Get(context.Context, *emptypb.Empty) (*workshopv1.BenchState, error) {
	return b.state, nil
}

func (b *bench) Stop(ctx context.Context, _ *emptypb.Empty) (*workshopv1.BenchState, error) {
	return b.state, cajun.Cancel(ctx, WorkflowsOf(b.self, b.self.Key()).Run)
}

func (b *bench) Jam(context.Context, *emptypb.Empty) error {
	if b.program.IsBroken {
		return errFailing
	}
	b.note("jam")
	return nil
}

func (b *bench) Count(ctx context.Context, r *emptypb.Empty) (*workshopv1.BenchState, error) {
	b.state.Count++
	alarm := workshopv1cajun.NewBenchPid(b.self, b.self.Key()).Alarm
	return b.state, cajun.Schedule(ctx, alarm, r, cajun.Timer{Name: "alarm", After: Soon})
}

func (b *bench) Alarm(context.Context, *emptypb.Empty) error {
	b.note("alarm")
	return nil
}

func (w Workshop) RunPlain(p *process, r *workshopv1.Order) error   { return w.run(p, r) }
func (w Workshop) RunStrict(p *process, r *workshopv1.Order) error  { return w.run(p, r) }
func (w Workshop) JobPlain(p *process, r *workshopv1.Order) error   { return w.run(p, r) }
func (w Workshop) JobStrict(p *process, r *workshopv1.Order) error  { return w.run(p, r) }
func (w Workshop) OncePlain(p *process, r *workshopv1.Order) error  { return w.run(p, r) }
func (w Workshop) OnceStrict(p *process, r *workshopv1.Order) error { return w.run(p, r) }

// AskPlain replies with the name of the program that ends the workflow.
func (w Workshop) AskPlain(p *process, r *workshopv1.Order) (*workshopv1.Text, error) {
	if err := w.run(p, r); err != nil {
		return nil, err
	}
	return &workshopv1.Text{Text: w.Name}, nil
}

func (w Workshop) AskStrict(p *process, r *workshopv1.Order) (*workshopv1.Text, error) {
	return w.AskPlain(p, r)
}
