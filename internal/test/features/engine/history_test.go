package engine_test

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
)

// historyActors is the number of actors with state in a history.
const historyActors = 4

// atomically is the actor number of a function that Atomically runs.
const atomically = historyActors + 2

// values holds the states of all actors. Each state is the number of the handler run that wrote it, so no value
// appears twice.
type values [historyActors]int64

// program describes one run of a handler. The request carries it as its script.
type program struct {
	// Outer is the number of the outer call, starting at 1. It is 0 for calls of handlers.
	Outer int `json:",omitempty"`
	// Actor is the number of the actor. Actors from historyActors on have no state. The number atomically stands for
	// a function that Atomically runs.
	Actor int
	Level guarantee.Level
	// Writes changes the state of the actor. Fails returns an error at the end. Strict makes the caller fail, too, if
	// this call fails.
	Writes, Fails, Strict bool          `json:",omitempty"`
	Pause                 time.Duration `json:",omitempty"`
	Calls                 []program     `json:",omitempty"`
}

// readOnly reports whether read-only methods can run the program.
func (p *program) readOnly() bool {
	for i := range p.Calls {
		if !p.Calls[i].readOnly() {
			return false
		}
	}
	return !p.Writes && p.Actor < historyActors
}

// handlerRun records what a run of a handler has read and written.
type handlerRun struct {
	number int64
	actor  int
	// read is the state of the actor before the run.
	read           int64
	writes, failed bool
	// calls holds the runs whose replies the handler got.
	calls []*handlerRun
}

// apply returns the values after the run. It returns false if the run cannot have read these values.
func (r *handlerRun) apply(v values) (values, bool) {
	before := v
	if r.actor < historyActors {
		if v[r.actor] != r.read {
			return v, false
		}
		if r.writes {
			v[r.actor] = r.number
		}
	}
	for _, c := range r.calls {
		var ok bool
		if v, ok = c.apply(v); !ok {
			return v, false
		}
	}
	if r.failed {
		return before, true
	}
	return v, true
}

// hasWritten reports whether one of the stored writes comes from the run or from its calls.
func (r *handlerRun) hasWritten(stored map[int64]bool) bool {
	if r.failed {
		return false
	}
	for _, c := range r.calls {
		if c.hasWritten(stored) {
			return true
		}
	}
	return stored[r.number]
}

func (r *handlerRun) String() string {
	var b strings.Builder
	fmt.Fprintf(&b, "#%d %c", r.number, 'a'+r.actor)
	if r.actor < historyActors {
		fmt.Fprintf(&b, "=%d", r.read)
	}
	if r.writes {
		b.WriteString(" writes")
	}
	for _, c := range r.calls {
		fmt.Fprintf(&b, " (%v)", c)
	}
	if r.failed {
		b.WriteString(" fails")
	}
	return b.String()
}

// outerCall is a transaction as its client sees it.
type outerCall struct {
	program
	called, returned int64
	runs             []*handlerRun
	// answer is the run whose reply or error the client got. It is nil if the error did not come from a handler.
	answer *handlerRun
	err    error
}

func (c *outerCall) String() string {
	s := fmt.Sprintf("%d: %d to %d, %v", c.Outer, c.called, c.returned, c.Level)
	if c.err != nil && c.answer == nil {
		s += fmt.Sprintf(", %v: %v", cajun.OutcomeOf(c.err), c.err)
	}
	for _, r := range c.runs {
		s += fmt.Sprintf("\n    %v", r)
		if r == c.answer {
			s += ", this run replied"
		}
	}
	return s
}

// history records transactions.
type history struct {
	mu    sync.Mutex
	time  int64 // number of calls and returns so far, which orders them
	runs  []*handlerRun
	outer []*outerCall
}

// options returns an option that hosts actors that run programs.
func (h *history) options() cajun.Option {
	s := newStage()
	return cajun.Options(
		probev1cajun.HostCounter(func(self *cajun.Self, st *probev1.CounterState) (*historyCounter, error) {
			return &historyCounter{&counter{stage: s, self: self, state: st}, h}, nil
		}),
		probev1cajun.HostEcho(func(self *cajun.Self) (*historyEcho, error) {
			return &historyEcho{&echo{stage: s, self: self}, h}, nil
		}))
}

type historyCounter struct {
	*counter
	h *history
}

func (a *historyCounter) Add(ctx context.Context, r *probev1.AddRequest) (*probev1.AddReply, error) {
	run, err := a.h.run(ctx, a.self, &a.state.Sum, r.GetScript())
	return &probev1.AddReply{Sum: run}, err
}

func (a *historyCounter) AddSure(ctx context.Context, r *probev1.AddRequest) (*probev1.AddReply, error) {
	return a.Add(ctx, r)
}

func (a *historyCounter) AddOnce(ctx context.Context, r *probev1.AddRequest) (*probev1.AddReply, error) {
	return a.Add(ctx, r)
}

func (a *historyCounter) Get(ctx context.Context, r *probev1.GetRequest) (*probev1.AddReply, error) {
	return a.Add(ctx, &probev1.AddRequest{Script: r.GetScript()})
}

type historyEcho struct {
	*echo
	h *history
}

func (a *historyEcho) Echo(ctx context.Context, r *probev1.EchoRequest) (*probev1.EchoReply, error) {
	run, err := a.h.run(ctx, a.self, nil, r.GetText())
	return &probev1.EchoReply{Text: fmt.Sprint(run)}, err
}

func (a *historyEcho) EchoOnce(ctx context.Context, r *probev1.EchoRequest) (*probev1.EchoReply, error) {
	return a.Echo(ctx, r)
}

// run runs the program of a handler, and returns the number of the run.
func (h *history) run(ctx context.Context, self *cajun.Self, value *int64, script string) (int64, error) {
	var p program
	if err := json.Unmarshal([]byte(script), &p); err != nil {
		return 0, err
	}
	r := h.begin(&p, value)
	if p.Writes {
		*value = r.number
	}
	return r.number, h.perform(ctx, self, &p, r)
}

// perform makes the calls of a program. Its error contains the number of the run.
func (h *history) perform(ctx context.Context, from cajun.Caller, p *program, r *handlerRun) error {
	fail := func(err error) error {
		r.failed = true
		return fmt.Errorf("run=%d: %v", r.number, err) // does not wrap err, because err may contain the number of another run
	}
	for i := range p.Calls {
		c := &p.Calls[i]
		<-time.After(c.Pause)
		child, err := h.call(ctx, from, c)
		if child != nil {
			r.calls = append(r.calls, child)
		}
		if err != nil && c.Strict {
			return fail(err)
		}
	}
	<-time.After(p.Pause)
	if p.Fails {
		return fail(errRehearsed)
	}
	return nil
}

func (h *history) begin(p *program, value *int64) *handlerRun {
	h.mu.Lock()
	defer h.mu.Unlock()
	r := &handlerRun{number: int64(len(h.runs) + 1), actor: p.Actor, writes: p.Writes}
	if value != nil {
		r.read = *value
	}
	h.runs = append(h.runs, r)
	if p.Outer > 0 {
		c := h.outer[p.Outer-1]
		c.runs = append(c.runs, r)
	}
	return r
}

// call calls the actor of a program, and returns the run that has replied.
func (h *history) call(ctx context.Context, from cajun.Caller, p *program) (*handlerRun, error) {
	script, _ := json.Marshal(p) // a program has only strings and numbers, so this cannot fail
	ctx = cajun.WithLevel(ctx, p.Level)
	key := fmt.Sprintf("%c", 'a'+p.Actor)
	var number int64
	var err error
	switch {
	case p.Actor == atomically:
		err = cajun.Atomically(ctx, from, func(ctx context.Context) error {
			r := h.begin(p, nil)
			number = r.number
			return h.perform(ctx, from, p, r)
		})
		if err != nil && !strings.HasPrefix(err.Error(), "run=") {
			number = 0 // the error does not come from the function
		}
	case p.Actor >= historyActors:
		var r *probev1.EchoReply
		r, err = probev1cajun.NewEchoPid(from, key).Echo(ctx, &probev1.EchoRequest{Text: string(script)})
		_, _ = fmt.Sscan(r.GetText(), &number)
	case p.readOnly():
		var r *probev1.AddReply
		r, err = counterFrom(from, key).Get(ctx, &probev1.GetRequest{Script: string(script)})
		number = r.GetSum()
	default:
		var r *probev1.AddReply
		r, err = counterFrom(from, key).Add(ctx, &probev1.AddRequest{Script: string(script)})
		number = r.GetSum()
	}
	if err != nil && cajun.OutcomeOf(err) == guarantee.Answered {
		_, text, _ := strings.Cut(err.Error(), "run=")
		_, _ = fmt.Sscan(strings.TrimSuffix(strings.Fields(text + " ")[0], ":"), &number)
	}
	if number == 0 {
		return nil, err
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.runs[number-1], err
}

// transact makes an outer call.
func (h *history) transact(ctx context.Context, from *cajun.Node, p program) error {
	h.mu.Lock()
	h.time++
	c := &outerCall{program: p, called: h.time}
	h.outer = append(h.outer, c)
	c.Outer = len(h.outer)
	h.mu.Unlock()
	answer, err := h.call(ctx, from, &c.program)
	h.mu.Lock()
	defer h.mu.Unlock()
	h.time++
	c.answer = answer
	c.err = err
	c.returned = h.time
	if answer != nil {
		return nil
	}
	return err
}

// stored returns the writes that the state store has accepted. It follows the values from the last one back to the
// first, because each run has read the value that it replaced.
func (h *history) stored(last values) map[int64]bool {
	all := make(map[int64]bool)
	for _, n := range last {
		for ; n != 0 && !all[n]; n = h.runs[n-1].read {
			all[n] = true
		}
	}
	return all
}

// operations returns the history for the checker. last holds the values after the history.
func (h *history) operations(t *testing.T, last values) (all []porcupine.Operation) {
	stored := h.stored(last)
	for _, c := range h.outer {
		took := 0
		if c.answer != nil {
			all = append(all, porcupine.Operation{Input: c.answer, Call: c.called, Return: c.returned})
			if !c.answer.failed {
				took++
			}
		}
		for _, r := range c.runs {
			if r == c.answer || !r.hasWritten(stored) {
				continue
			}
			// The commit of this run may have been applied at any later time.
			all = append(all, porcupine.Operation{Input: r, Call: c.called, Return: h.time + 1})
			took++
			if o := cajun.OutcomeOf(c.err); c.answer == nil && o != guarantee.MaybeExecuted {
				t.Errorf("the call took effect although its outcome is %v: %v", o, c)
			}
		}
		if took > 1 && c.Level != guarantee.AtLeastOnce {
			t.Errorf("the call took effect %d times, want at most 1: %v", took, c)
		}
	}
	return all
}

// serial is the model for the checker: transactions run one after the other.
var serial = porcupine.Model{
	Init: func() any { return values{} },
	Step: func(state, input, _ any) (bool, any) {
		next, ok := input.(*handlerRun).apply(state.(values))
		return ok, next
	},
}

// check fails the test unless the history is strictly serializable. It must run outside of a
// bubble, because the checker has a time limit.
func (h *history) check(t *testing.T, last values) {
	t.Helper()
	h.mu.Lock()
	defer h.mu.Unlock()
	result := porcupine.CheckOperationsTimeout(serial, h.operations(t, last), 20*time.Second)
	if result != porcupine.Ok {
		t.Errorf("the history is not strictly serializable (result of the checker: %v)", result)
	}
	if t.Failed() {
		for _, c := range h.outer {
			t.Log(c)
		}
		t.Logf("last values: %v", last)
	}
}
