package adminfake

import (
	"context"
	"slices"
	"time"

	"google.golang.org/protobuf/types/known/timestamppb"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
)

// ListProcesses implements the API. One actor has processes.
func (s *Service) ListProcesses(_ context.Context, r *adminv1.ListProcessesRequest) (*adminv1.ListProcessesResponse, error) {
	reply := new(adminv1.ListProcessesResponse)
	all := s.processes()
	if r.GetKind() == Auction {
		all = s.versionedProcesses()
	}
	for _, p := range all {
		if (len(r.GetStatuses()) == 0 && p.GetEnded() == nil) || slices.Contains(r.GetStatuses(), p.GetStatus()) {
			p.Kind = r.GetKind()
			p.Key = "acc-001"
			p.Steps = slices.DeleteFunc(p.Steps, func(step *adminv1.ProcessStep) bool { return step.GetEnded() != nil })
			reply.Processes = append(reply.Processes, p)
		}
	}
	return reply, nil
}

// versionedProcesses returns processes of two versions. One of them has stopped.
func (s *Service) versionedProcesses() []*adminv1.Process {
	waiting := func(number uint64, version uint32) *adminv1.Process {
		return &adminv1.Process{Number: number, Method: "Ship", Version: version, Started: s.at(-time.Hour), Status: adminv1.Process_STATUS_WAITING}
	}
	stopped := waiting(4, 2)
	stopped.Status = adminv1.Process_STATUS_STOPPED
	stopped.Error = `the next stored step is "pack", but the code comes to "weigh"`
	return []*adminv1.Process{waiting(1, 2), waiting(2, 3), waiting(3, 3), stopped}
}

// GetProcess implements the API. Each process has the same steps.
func (s *Service) GetProcess(_ context.Context, r *adminv1.GetProcessRequest) (*adminv1.GetProcessResponse, error) {
	at := func(minute int) *timestamppb.Timestamp { return s.at(time.Duration(minute) * time.Minute) }
	value := func(text string) *adminv1.ProcessValue {
		return &adminv1.ProcessValue{Json: text, Size: uint32(len(text))}
	}
	const done, notNeeded = adminv1.ProcessStep_STATUS_DONE, adminv1.ProcessStep_STATUS_NOT_NEEDED
	steps := []*adminv1.ProcessStep{
		{Name: "reserve", Type: adminv1.ProcessStep_TYPE_TURN, Status: done, Began: at(0), Ended: at(0), Result: &adminv1.ProcessValue{Size: 48}},
		{Name: "charge", Type: adminv1.ProcessStep_TYPE_STEP, Status: done, Began: at(0), Ended: at(4), Failures: 2,
			Result: value(`{"cents":4200,"receipt":"<b>r-81</b>"}`)},
		{Name: "decision", Type: adminv1.ProcessStep_TYPE_FIRST, Status: done, Began: at(4), Ended: at(27), DecidingBranch: new(uint32)},
		{Name: "approval", Type: adminv1.ProcessStep_TYPE_WAIT, Status: done, Began: at(4), Ended: at(27), Parent: "decision", Depth: 1,
			Result: value("true")},
		{Name: "deadline", Type: adminv1.ProcessStep_TYPE_SLEEP, Status: notNeeded, Began: at(4), Ended: at(27), Due: at(600), Elapsed: true,
			Parent: "decision", Branch: 1, Depth: 1},
		{Name: "deliver", Type: adminv1.ProcessStep_TYPE_ALL, Status: adminv1.ProcessStep_STATUS_WAITING, Began: at(27)},
		{Name: "pack", Type: adminv1.ProcessStep_TYPE_CALL, Status: done, Began: at(27), Ended: at(41), Parent: "deliver", Depth: 1,
			Child: &adminv1.RelatedProcess{Kind: Auction, Key: "lamp", Method: "Pack"}, Result: value(`{"parcels":2}`)},
		{Name: "ship", Type: adminv1.ProcessStep_TYPE_CALL, Status: adminv1.ProcessStep_STATUS_WAITING, Began: at(41), Parent: "deliver", Depth: 1,
			Child: &adminv1.RelatedProcess{Kind: Auction, Key: "lamp", Method: "Ship"}},
		{Name: "mail", Type: adminv1.ProcessStep_TYPE_STEP, Status: adminv1.ProcessStep_STATUS_FAILING, Began: at(27), Parent: "deliver", Branch: 1,
			Depth: 1, Failures: 7, LatestError: "the server is away", NextAttempt: at(72)},
	}
	return &adminv1.GetProcessResponse{Request: value(`{"item":"lamp","cents":"4200"}`), Process: &adminv1.Process{Kind: r.GetKind(), Key: r.GetKey(),
		Id: r.GetNumber(), Number: r.GetNumber(), Method: "Fulfil", Started: at(0), Status: adminv1.Process_STATUS_FAILING, Attempts: 7,
		Error: "mail: the server is away", NextRun: at(72), Steps: steps,
		Parent: &adminv1.RelatedProcess{Kind: Auction, Key: "lamp", Number: 12, Step: "sell"}}}, nil
}
