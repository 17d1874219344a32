package inspect

import (
	"context"
	"encoding/binary"

	"connectrpc.com/connect/v2"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/admin/processview"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
)

// This file shows one process.

// maxTimelineSteps is the maximum number of steps in a reply of GetProcess.
const maxTimelineSteps = 200

// GetProcess implements the API.
func (c Processes) GetProcess(ctx context.Context, r *adminv1.GetProcessRequest) (*adminv1.GetProcessResponse, error) {
	if r.GetNumber() == 0 {
		return nil, unknownProcess(r.GetNumber()).Err()
	}
	reply := new(adminv1.GetProcessResponse)
	if fail := c.askForProcess(ctx, r, reply); fail != nil {
		return nil, fail.Err()
	}
	reply.Process.Kind, reply.Process.Key = r.GetKind(), r.GetKey()
	return reply, nil
}

// askForProcess asks the owner of the actor for as much as the operator may see.
func (c Processes) askForProcess(ctx context.Context, r *adminv1.GetProcessRequest, reply *adminv1.GetProcessResponse) *rpc.Failure {
	if processview.SeesHidden(ctx) {
		return c.askOwner(ctx, r.GetKind(), r.GetKey(), &adminv1.GetProcessWithResults{Request: r}, reply)
	}
	return c.askOwner(ctx, r.GetKind(), r.GetKey(), r, reply)
}

func unknownProcess(number uint64) *rpc.Failure {
	return rpc.Refuse(connect.CodeNotFound, "the actor has no workflow %d: it may have ended long ago", number)
}

// getProcess returns a process of an actor whose shard this node serves.
func (l *Local) getProcess(ctx context.Context, r *adminv1.GetProcessRequest, seesHidden bool) (*adminv1.GetProcessResponse, *rpc.Failure) {
	a, fail := l.readWork(ctx, r.GetKind(), r.GetKey())
	if fail != nil {
		return nil, fail
	}
	p, row, err := a.find(ctx, r.GetNumber())
	switch {
	case err != nil:
		return nil, unreadProcesses(err)
	case p == nil:
		return nil, unknownProcess(r.GetNumber())
	case p.GetEnded() != nil:
		p.Steps = asTree(p.GetSteps())
		request := (&processValues{Local: l}).ended(ctx, a.id, row, p.GetSteps())
		return &adminv1.GetProcessResponse{Process: p, Request: request}, nil
	}
	steps := a.steps(p, row)
	if row.GetIsArchived() {
		if err := a.readSteps(ctx, p.GetNumber(), steps.byName); err != nil {
			return nil, unreadProcesses(err)
		}
	}
	p.Steps = asTree(steps.describe())
	if before := int64(r.GetStepsBefore()); before > 0 && before < int64(len(p.Steps)) {
		p.Steps = p.Steps[:before]
	}
	if more := len(p.Steps) - maxTimelineSteps; more > 0 {
		p.Steps, p.OmittedSteps = p.Steps[more:], uint32(more)
	}
	values := &processValues{Local: l, seesHidden: seesHidden}
	for _, s := range p.GetSteps() {
		s.Result = values.result(ctx, steps.byName[s.GetName()])
	}
	return &adminv1.GetProcessResponse{Process: p, Request: values.request(ctx, a.id, row.GetMessage())}, nil
}

// find returns the process with a number and its row, or nil. a may be nil.
func (a *actorWork) find(ctx context.Context, number uint64) (*adminv1.Process, *statev1.StoredTask, error) {
	if a == nil {
		return nil, nil, nil
	}
	for part, after := range []uint64{number - 1, number - 1, number + 1} {
		for row, err := range a.rows(ctx, adminv1.ProcessPosition_Part(part), after) {
			if err != nil {
				return nil, nil, err
			}
			if row.number == number {
				return a.describeAny(row), row.StoredTask, nil
			}
			break
		}
	}
	return nil, nil, nil
}

// readSteps adds the steps of a process in the archive.
func (a *actorWork) readSteps(ctx context.Context, number uint64, to map[string]*statev1.Step) error {
	stored, err := state.Peek(journal.WithFirstRows(ctx), a.store, a.id, new(state.Fence))
	if err != nil {
		return err
	}
	for task, err := range journal.ReadTasks(ctx, a.store, a.id, stored, string(binary.BigEndian.AppendUint64([]byte(journal.Step), number))) {
		if err != nil || task.Sort != journal.Step || task.Number != number {
			return err
		}
		to[task.Name] = task.GetStep()
	}
	return nil
}
