package inspect

import (
	"context"
	"slices"

	"google.golang.org/protobuf/proto"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/dispatch"
	"github.com/cajun-go/cajun/runtime/task/process"
)

// This file plans and requests the rewind of a process.

// PlanRewind implements the API.
func (c Processes) PlanRewind(ctx context.Context, r *adminv1.PlanRewindRequest) (*adminv1.PlanRewindResponse, error) {
	reply := new(adminv1.PlanRewindResponse)
	if fail := c.askOwner(ctx, r.GetKind(), r.GetKey(), r, reply); fail != nil {
		return nil, fail.Err()
	}
	return reply, nil
}

// planRewind is PlanRewind for an actor whose shard this node serves.
func (l *Local) planRewind(ctx context.Context, r *adminv1.PlanRewindRequest) (*adminv1.PlanRewindResponse, *rpc.Failure) {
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
		return nil, rpc.FailedPrecondition("the workflow has ended, so it cannot be rewound: start another one")
	}

	steps := a.steps(p, row)
	if row.GetIsArchived() {
		if err := a.readSteps(ctx, p.GetNumber(), steps.byName); err != nil {
			return nil, unreadProcesses(err)
		}
	}
	plan, fail := process.PlanRewind(row, steps.byName, r.GetStep())
	if fail != nil {
		return nil, fail
	}

	repeats := make(map[string]bool, len(plan.Repeated))
	for _, name := range plan.Repeated {
		repeats[name] = true
	}
	shown := slices.DeleteFunc(steps.describe(), func(s *adminv1.ProcessStep) bool { return !repeats[s.GetName()] })
	for _, s := range shown {
		s.Error, s.LatestError = "", "" // the plan has all steps, so each must be small
	}
	return &adminv1.PlanRewindResponse{Steps: shown, Plan: plan.ID}, nil
}

// RewindProcess implements the API.
func (c Processes) RewindProcess(ctx context.Context, r *adminv1.RewindProcessRequest) (*adminv1.RewindProcessResponse, error) {
	payload, err := proto.Marshal(r)
	if err != nil {
		return nil, rpc.Unreadable(err).Err()
	}

	ctx, cancel := context.WithTimeout(ctx, changeTimeout)
	defer cancel()
	found, err := dispatch.ChangeWith(ctx, c, r.GetKind(), r.GetKey(), link.Task{Kind: link.TaskRewindProcess, Sequence: r.GetNumber()}, payload)
	return &adminv1.RewindProcessResponse{Found: found}, err
}
