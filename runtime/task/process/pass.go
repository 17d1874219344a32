package process

import (
	"errors"
	"fmt"
	"maps"
	"time"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/script"
)

// This file connects a script to a run.

const (
	// stuckTime bounds the code between two steps. It decides no result: the run fails, and is retried.
	stuckTime = time.Minute
	// closeTime is how long a run that has lost its actor waits for its code.
	closeTime = time.Second
)

// pass is one script of a run. It implements script.Host.
type pass struct {
	*script.Script
	branch Branch
	log    *log
	hasLog bool
	// reply is that of the method.
	reply proto.Message
	// watchdog abandons code that does not come to a step.
	watchdog *time.Timer
	// size estimates the bytes that the code keeps of its finished steps, and with that the cost of a replay.
	size int64
}

// newPass returns a pass that has not begun. The caller must close it.
func newPass(r *Run, version uint32, l *log) *pass {
	p := &pass{log: l, hasLog: journal.HasLog(r.Row)}
	p.Script = script.New(p)
	p.branch = Branch{script: p.Script, version: version}
	p.branch.current.Store(r)
	p.StopWith(r.Context.Done())
	return p
}

func (p *pass) run() *Run { return p.branch.run() }

// replay runs the code through the log, and on until each branch waits.
func (p *pass) replay() error {
	r := p.run()
	req, err := r.DecodeRequest()
	if err != nil {
		return err
	}
	code := func() (err error) {
		p.reply, err = r.Method.Code(&p.branch, req)
		return err
	}
	if !p.hasLog {
		return p.convert(code)
	}
	return p.Replay(p.log.rows, code)
}

// close ends the goroutines of the code. It returns the misuse of a deferred function that has begun a step meanwhile, or nil.
func (p *pass) close() error {
	if name := p.Close(); name != "" {
		return script.DeferredStep(name)
	}
	return nil
}

// NewRow implements script.Host.
func (p *pass) NewRow(w any) (*statev1.Step, error) {
	if len(p.log.rows) >= MaxStored {
		return nil, TooManySteps()
	}
	r := p.run()
	row := &statev1.Step{BeganNanos: p.Now(), KnowsCauses: true}
	if w, ok := w.(*work); ok && w.limit != nil {
		row.DueNanos = w.limit(r.Process.Clock.Latest())
	}
	return row, nil
}

// Now implements script.Host.
func (p *pass) Now() int64 {
	r := p.run()
	r.Mu.Lock()
	defer r.Mu.Unlock()
	return r.NextTime()
}

// Write implements script.Host.
func (p *pass) Write(e script.Entry) {
	if p.run().Refusal() == nil { // or else the code has gone on with a wrong answer
		p.log.add(e)
	}
}

// Deliver implements script.Host. It reads a large result.
func (p *pass) Deliver(s *script.Step) error {
	w := s.Work.(*work)
	ended := Step{Run: p.run(), Name: s.Name, Row: s.Row, Read: w.result.Read, Value: w.value}
	err := ended.LoadValue()
	w.value = ended.Value
	p.size += stepBytes + int64(len(w.value))
	return err
}

// NeedsUndo implements script.Host.
func (p *pass) NeedsUndo(err error) bool {
	return !IsMistake(err) && !IsContinuation(err)
}

// LastCompensation implements script.Host.
func (p *pass) LastCompensation() script.Code {
	rows := p.log.rows
	if rows[DeletionStep] != nil || OwesDeletion(p.run().Row, maps.All(rows)) {
		return p.branch.deleteActor
	}
	return nil
}

// Watch implements script.Host.
func (p *pass) Watch(codeRuns bool) {
	switch {
	case !codeRuns:
		p.watchdog.Stop()
	case p.watchdog != nil:
		p.watchdog.Reset(stuckTime)
	default:
		p.watchdog = time.AfterFunc(stuckTime, func() {
			p.Abandon(fmt.Errorf("the code of the process has been outside of steps for %v: put slow work into a step. Branches take "+
				"turns, so they must not wait for each other at a channel or a lock. A replay can run beside an earlier run, so hold no "+
				"lock across a step", stuckTime))
		})
	}
}

// Stopped implements script.Host.
func (p *pass) Stopped() { time.AfterFunc(closeTime, func() { p.Abandon(ErrStopped) }) }

// Panicked implements script.Host.
func (p *pass) Panicked(cause any) error { return p.run().Panicked(cause) }

// Refused implements script.Host.
func (p *pass) Refused(err error) {
	p.run().Refuse(endOf(err))
	p.run().EndCode()
}

// endOf returns the end of a run whose script has failed.
func endOf(err error) error {
	switch err := err.(type) {
	case *script.Difference:
		return StopAt(err)
	case *script.Misuse:
		return Mistake("%w", err)
	case *script.CompensationError:
		return CompensationFailed(err.Err)
	}
	return err
}

func isDifference(err error) bool {
	_, ok := errors.AsType[*script.Difference](err)
	return ok
}
