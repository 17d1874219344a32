package process

import (
	"context"
	"sync/atomic"
	"time"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/task/script"
)

// This file has what the code of a process calls. It runs in the goroutines of the branches, and touches nothing of the driver.

// Branch is where the code of a process begins steps. cajun.Process describes the methods. All branches of a pass share one, because the
// script knows which of them runs.
type Branch struct {
	// current is the run that leads the code. The next one may go on with it, see resume.go.
	current atomic.Pointer[Run]
	script  *script.Script
	version uint32
}

// work is what the code has given to a step. It has one of the functions, or none for a Sleep.
type work struct {
	options StepOptions
	call    func(ctx context.Context, key string) ([]byte, error)
	turn    func(context.Context, Actor) ([]byte, error)
	check   Check
	start   Start
	limit   Limit
	result  Result
	// code is the script that has the condition of a Wait.
	code *script.Script
	// value is the result on its way to the code.
	value []byte
}

func (b *Branch) run() *Run { return b.current.Load() }

func (b *Branch) Key() string                      { return b.run().Process.Key }
func (b *Branch) Started() time.Time               { return b.run().Started() }
func (b *Branch) Caller() any                      { return b.run().Process.Caller }
func (b *Branch) Version() int                     { return int(b.version) }
func (b *Branch) Continue(req proto.Message) error { return b.run().Continue(req) }

func (b *Branch) IsNew(name string) bool { return b.script.IsNew(name) }

func (b *Branch) Step(name string, o StepOptions, f func(context.Context, string) ([]byte, error), result Result) error {
	_, err := b.do(name, statev1.Step_KIND_STEP, &work{options: o, call: f, result: result})
	return err
}

func (b *Branch) Turn(name string, o StepOptions, f func(context.Context, any) ([]byte, error), result Result) error {
	turn := func(ctx context.Context, a Actor) ([]byte, error) { return f(ctx, a.Instance()) }
	_, err := b.do(name, statev1.Step_KIND_TURN, &work{options: o, turn: turn, result: result})
	return err
}

func (b *Branch) Wait(name string, limit Limit, check Check, result Result) (bool, error) {
	kind := statev1.Step_KIND_WAIT
	if check == nil {
		kind = statev1.Step_KIND_SLEEP
	}
	row, err := b.do(name, kind, &work{limit: limit, check: check, result: result, code: b.script})
	return err == nil && !row.GetElapsed(), err
}

func (b *Branch) Await(name string, start Start, result Result) error {
	_, err := b.do(name, statev1.Step_KIND_CALL, &work{start: start, result: result})
	return err
}

// deleteActor is the compensation with the DeletionStep.
func (b *Branch) deleteActor() error {
	turn := func(ctx context.Context, a Actor) ([]byte, error) { return nil, a.Delete(ctx) }
	_, err := b.do(DeletionStep, statev1.Step_KIND_TURN, &work{turn: turn})
	return err
}

// do is each step. It returns the ended row, and the error for the code. A step that is refused does not return.
func (b *Branch) do(name string, kind statev1.Step_Kind, w *work) (*statev1.Step, error) {
	if err := CheckName(name); err != nil {
		b.script.Refuse(name, err)
	}
	if err := w.options.Check(name); err != nil {
		b.script.Refuse(name, err)
	}
	row := b.script.Do(name, kind, w)

	// Decoding can run code of the program, which may panic.
	ended := Step{Run: b.run(), Name: name, Row: row, Read: w.result.Read, ResultType: w.result.Type, Value: w.value}
	if err := ended.Deliver(); err != nil {
		b.script.Refuse(name, err)
	}
	return row, b.run().ErrorOf(b, name, row)
}

func (b *Branch) First(name string, branches []func(*Branch) error) (int, error) {
	if len(branches) == 0 {
		b.script.Refuse(name, Mistake("the step %q has no branches: give First at least one", name))
	}
	return b.group(name, statev1.Step_KIND_FIRST, 0, branches)
}

func (b *Branch) All(name string, limit int, branches []func(*Branch) error) error {
	if limit < 0 {
		b.script.Refuse(name, Mistake("the limit of the step %q is %d: give All a positive one, or 0 for none", name, limit))
	}
	_, err := b.group(name, statev1.Step_KIND_ALL, limit, branches)
	return err
}

func (b *Branch) group(name string, kind statev1.Step_Kind, limit int, branches []func(*Branch) error) (int, error) {
	if err := CheckName(name); err != nil {
		b.script.Refuse(name, err)
	}
	all := make([]script.Code, len(branches))
	for i, f := range branches {
		all[i] = func() error { return f(b) }
	}
	return b.script.Group(name, kind, limit, all)
}

func (b *Branch) Compensate(f func(*Branch) error) {
	b.script.Compensate(func() error { return f(b) })
}
