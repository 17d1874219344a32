package versioned

import (
	"context"
	"errors"
	"time"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/task/process"
	"github.com/cajun-go/cajun/internal/task/script"
)

// This file has what the code of a process calls. It runs in the goroutines of the branches, and touches nothing of the driver.

// branch implements process.Branch. All branches of a pass share one, because the script knows which of them runs.
type branch struct {
	run     *process.Run
	script  *script.Script
	version uint32
}

// work is what the code has given to a step. It has one of the functions, or none for a Sleep.
type work struct {
	options process.StepOptions
	call    func(ctx context.Context, key string) ([]byte, error)
	turn    func(context.Context, process.Actor) ([]byte, error)
	check   process.Check
	start   process.Start
	limit   process.Limit
	result  process.Result
	// value is the result on its way to the code.
	value []byte
}

func (b *branch) Key() string                      { return b.run.Process.Key }
func (b *branch) Started() time.Time               { return b.run.Started() }
func (b *branch) Caller() any                      { return b.run.Process.Caller }
func (b *branch) Version() int                     { return int(b.version) }
func (b *branch) Continue(req proto.Message) error { return b.run.Continue(req) }

// IsNew is always true, because the process has begun on code that asks.
func (b *branch) IsNew(string) bool { return true }

func (b *branch) Step(name string, o process.StepOptions, f func(context.Context, string) ([]byte, error), result process.Result) error {
	_, err := b.do(name, statev1.Step_KIND_STEP, &work{options: o, call: f, result: result})
	return err
}

func (b *branch) Turn(name string, o process.StepOptions, f func(context.Context, any) ([]byte, error), result process.Result) error {
	turn := func(ctx context.Context, a process.Actor) ([]byte, error) { return f(ctx, a.Instance()) }
	_, err := b.do(name, statev1.Step_KIND_TURN, &work{options: o, turn: turn, result: result})
	return err
}

func (b *branch) Wait(name string, limit process.Limit, check process.Check, result process.Result) (bool, error) {
	kind := statev1.Step_KIND_WAIT
	if check == nil {
		kind = statev1.Step_KIND_SLEEP
	}
	row, err := b.do(name, kind, &work{limit: limit, check: check, result: result})
	return err == nil && !row.GetElapsed(), err
}

func (b *branch) Await(name string, start process.Start, result process.Result) error {
	_, err := b.do(name, statev1.Step_KIND_CALL, &work{start: start, result: result})
	return err
}

// deleteActor is the compensation with the process.DeletionStep.
func (b *branch) deleteActor() error {
	turn := func(ctx context.Context, a process.Actor) ([]byte, error) { return nil, a.Delete(ctx) }
	_, err := b.do(process.DeletionStep, statev1.Step_KIND_TURN, &work{turn: turn})
	return err
}

// do is each step. It returns the ended row, and the error for the code.
func (b *branch) do(name string, kind statev1.Step_Kind, w *work) (*statev1.Step, error) {
	if err := process.CheckName(name); err != nil {
		return nil, b.refuse(name, err)
	}
	if err := w.options.Check(name); err != nil {
		return nil, b.refuse(name, err)
	}

	row, err := b.script.Do(name, kind, w)
	if err != nil {
		return nil, process.ErrRunEnded
	}

	// Decoding can run code of the program, which may panic.
	ended := process.Step{Run: b.run, Name: name, Row: row, Read: w.result.Read, ResultType: w.result.Type, Value: w.value}
	if err := ended.Deliver(); err != nil {
		return nil, b.refuse(name, asDifference(err))
	}
	return row, b.run.ErrorOf(name, row)
}

// refuse ends the run in the place of a step. It returns only to a goroutine that is no branch.
func (b *branch) refuse(name string, reason error) error {
	b.script.Refuse(name, reason)
	return process.ErrRunEnded
}

// asDifference returns the difference for an error which says that the code cannot read something stored. It returns other errors as they are.
func asDifference(err error) error {
	if m, ok := errors.AsType[*process.Mismatch](err); ok {
		return &script.Difference{Stored: m.Stored, Code: m.Code}
	}
	return err
}

func (b *branch) First(name string, branches []func(process.Branch) error) (int, error) {
	if len(branches) == 0 {
		return -1, b.refuse(name, process.Mistake("the step %q has no branches: give First at least one", name))
	}
	return b.group(name, statev1.Step_KIND_FIRST, 0, branches)
}

func (b *branch) All(name string, limit int, branches []func(process.Branch) error) error {
	if limit < 0 {
		return b.refuse(name, process.Mistake("the limit of the step %q is %d: give All a positive one, or 0 for none", name, limit))
	}
	_, err := b.group(name, statev1.Step_KIND_ALL, limit, branches)
	return err
}

func (b *branch) group(name string, kind statev1.Step_Kind, limit int, branches []func(process.Branch) error) (int, error) {
	if err := process.CheckName(name); err != nil {
		return -1, b.refuse(name, err)
	}
	all := make([]script.Code, len(branches))
	for i, f := range branches {
		all[i] = func() error { return f(b) }
	}

	index, err := b.script.Group(name, kind, limit, all)
	if err == script.ErrRefused {
		return -1, process.ErrRunEnded
	}
	return index, err
}

func (b *branch) Compensate(f func(process.Branch) error) {
	b.script.Compensate(func() error { return f(b) })
}
