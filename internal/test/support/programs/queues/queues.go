// Package queues has a program with queues, whose code the tests choose.
package queues

import (
	"context"
	"slices"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	queuesv1 "github.com/cajun-go/cajun/internal/test/support/gen/queues/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/queues/v1/queuesv1cajun"
)

// Run is one attempt of a handler of a message, or of the step of a process.
type Run struct {
	Key, Method string
	Number      int64
	At          time.Time
	// StepKey is the key of the step of a process.
	StepKey string
}

// Code is what a test lets the program do. Each function may be nil.
type Code struct {
	// Job is called in each run, and returns its error.
	Job func(ctx context.Context, r Run) error
	// Process runs before the step of a process.
	Process func(p *cajun.Process[*Worker], job *queuesv1.Job) error
	// Handler is the method Run, and Activate the hook OnActivate.
	Handler, Activate func(ctx context.Context, w *Worker) error
}

// Program is the program of all nodes of a test. It notes each run.
type Program struct {
	mu   sync.Mutex
	code Code
	runs []Run
}

// Change changes the code.
func (p *Program) Change(change func(*Code)) {
	p.mu.Lock()
	defer p.mu.Unlock()
	change(&p.code)
}

func (p *Program) present() Code {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.code
}

// Runs returns the runs of a method in the order of their begins.
func (p *Program) Runs(method string) []Run {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(p.runs), func(r Run) bool { return r.Method != method })
}

// Host returns the option that hosts both kinds.
func (p *Program) Host() cajun.Option {
	return cajun.Options(
		queuesv1cajun.HostWorker(p.NewWorker, p),
		queuesv1cajun.HostRelay(func(self *cajun.Self) (relay, error) { return relay{p, self.Key()}, nil }))
}

func (p *Program) run(ctx context.Context, key, method, stepKey string, job *queuesv1.Job) error {
	p.mu.Lock()
	r := Run{key, method, job.GetNumber(), cajun.Now(ctx), stepKey}
	p.runs = append(p.runs, r)
	code := p.code.Job
	p.mu.Unlock()
	if code == nil {
		return nil
	}
	return code(ctx, r)
}

// Worker is an actor that lists the jobs that are done.
type Worker struct {
	*cajun.Self
	State   *queuesv1.Done
	Pid     queuesv1cajun.WorkerPid
	program *Program
}

// NewWorker is the constructor of workers.
func (p *Program) NewWorker(self *cajun.Self, state *queuesv1.Done) (*Worker, error) {
	return &Worker{self, state, queuesv1cajun.NewWorkerPid(self, self.Key()), p}, nil
}

// OnActivate runs Code.Activate.
func (w *Worker) OnActivate(ctx context.Context) error {
	if code := w.program.present().Activate; code != nil {
		return code(ctx, w)
	}
	return nil
}

func (w *Worker) handle(ctx context.Context, method string, job *queuesv1.Job) error {
	w.State.Numbers = append(w.State.Numbers, job.GetNumber())
	return w.program.run(ctx, w.Key(), method, "", job)
}

// Loose handles a job.
func (w *Worker) Loose(ctx context.Context, job *queuesv1.Job) error {
	return w.handle(ctx, "Loose", job)
}

// Strict handles a job.
func (w *Worker) Strict(ctx context.Context, job *queuesv1.Job) error {
	return w.handle(ctx, "Strict", job)
}

// Limited handles a job.
func (w *Worker) Limited(ctx context.Context, job *queuesv1.Job) error {
	return w.handle(ctx, "Limited", job)
}

// Rated handles a job.
func (w *Worker) Rated(ctx context.Context, job *queuesv1.Job) error {
	return w.handle(ctx, "Rated", job)
}

// Plain handles a job.
func (w *Worker) Plain(ctx context.Context, job *queuesv1.Job) error {
	return w.handle(ctx, "Plain", job)
}

// Run runs Code.Handler.
func (w *Worker) Run(ctx context.Context, _ *queuesv1.Job) (*queuesv1.Done, error) {
	return new(queuesv1.Done), w.program.present().Handler(ctx, w)
}

// Get returns the state.
func (w *Worker) Get(context.Context, *emptypb.Empty) (*queuesv1.Done, error) {
	return proto.CloneOf(w.State), nil
}

func (p *Program) process(process *cajun.Process[*Worker], method string, job *queuesv1.Job) error {
	if code := p.present().Process; code != nil {
		if err := code(process, job); err != nil {
			return err
		}
	}
	if err := process.Step("job", func(ctx context.Context, key string) error { return p.run(ctx, process.Key(), method, key, job) }); err != nil {
		return err
	}
	return process.Turn("done", func(_ context.Context, w *Worker) error {
		w.State.Numbers = append(w.State.Numbers, job.GetNumber())
		return nil
	})
}

// StrictProcess is the process of a job.
func (p *Program) StrictProcess(process *cajun.Process[*Worker], job *queuesv1.Job) error {
	return p.process(process, "StrictProcess", job)
}

// Parallel is the process of a job.
func (p *Program) Parallel(process *cajun.Process[*Worker], job *queuesv1.Job) error {
	return p.process(process, "Parallel", job)
}

// Wide is the process of a job.
func (p *Program) Wide(process *cajun.Process[*Worker], job *queuesv1.Job) error {
	return p.process(process, "Wide", job)
}

// RatedProcess is the process of a job.
func (p *Program) RatedProcess(process *cajun.Process[*Worker], job *queuesv1.Job) error {
	return p.process(process, "RatedProcess", job)
}

type relay struct {
	program *Program
	key     string
}

func (r relay) Pass(ctx context.Context, job *queuesv1.Job) error {
	return r.program.run(ctx, r.key, "Pass", "", job)
}

// Sender stands for a generated Pid, for a method that a test declares by hand. QueueOf accepts its method Send.
type Sender struct {
	Method *cajun.OneWay[*queuesv1.Job]
	Pid    cajun.Pid
}

// Send calls the method.
func (s Sender) Send(ctx context.Context, job *queuesv1.Job) error {
	return s.Method.Send(ctx, s.Pid, job)
}
