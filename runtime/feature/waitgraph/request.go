package waitgraph

import (
	"slices"

	"google.golang.org/protobuf/proto"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/feature"
	"github.com/cajun-go/cajun/runtime/task/process"
	"github.com/cajun-go/cajun/runtime/task/storedtask"
)

// This file has what an actor does for a search.

// Requests returns the requests of the search.
func Requests() feature.Requests {
	return feature.Requests{
		link.TaskReadWaits:     {Read: readWaits},
		link.TaskBreakDeadlock: {Change: breakDeadlock},
	}
}

// readWaits answers a ProcessWait.
func readWaits(a feature.Actor, c feature.Call) (proto.Message, *rpc.Failure) {
	wait := new(linkv1.ProcessWait)
	if err := proto.Unmarshal(c.Payload, wait); err != nil {
		return nil, rpc.Unreadable(err)
	}

	blocked := describe(a.Tasks(), wait)
	if len(blocked.GetWaits()) == 0 {
		return new(statev1.DeadList), nil
	}

	// A wait that is not stored yet could be undone.
	if fail := a.Settle(); fail != nil {
		return nil, fail
	}
	answer, err := proto.Marshal(blocked)
	if err != nil {
		return nil, rpc.Unreadable(err)
	}
	return &statev1.DeadList{Answer: answer}, nil
}

// breakDeadlock fills the write for a DeadlockVictim. A postponed child exists only in the step of its parent, so that actor gets the request.
func breakDeadlock(a feature.Actor, c feature.Call, w *journal.Write) *rpc.Failure {
	victim := new(linkv1.DeadlockVictim)
	if err := proto.Unmarshal(c.Payload, victim); err != nil {
		return rpc.Unreadable(err)
	}

	w.Cause = journal.ByRequest
	w.UseReserve = true
	r := a.Tasks()
	wait := victim.GetWait()
	failure := process.DeadlockFailure(victim)
	if wait.GetIsPostponed() {
		r.FailPostponed(w, wait.GetAwaiter(), failure)
		return nil
	}

	now := describe(r, wait)
	if mayFail(now) && proto.Equal(now, victim.GetSeen()) {
		r.FailQueued(w, now.GetProcess(), failure)
	}
	return nil
}

// describe returns what the process that a wait names is waiting for, or nil if it may go on.
func describe(r storedtask.Rules, wait *linkv1.ProcessWait) *linkv1.BlockedProcess {
	if r.Journal.Hold() != nil || process.HasCancelNotice(r.Journal, nil) {
		return nil
	}
	if wait.GetIsPostponed() {
		return describePostponed(r, wait.GetMethod())
	}

	number, row := find(r, wait)
	isCancellationOnItsWay := wait.GetIsCancelled() && row.GetMessage().GetCancelledNanos() == 0
	if row == nil || isCancellationOnItsWay {
		return nil
	}

	method := row.GetMessage().GetMethod()
	blocked := &linkv1.BlockedProcess{Process: number, Method: method}
	occupants := occupantsOf(r.Journal, method)
	if slices.Contains(occupants, number) || r.Processes.Runs(r.Key, number) {
		blocked.Waits = r.Processes.WaitsOf(r.Key, number, r.Journal)
		return blocked
	}

	blocked.Waits = waitsFor(r, occupants)
	blocked.IsQueued, blocked.HasBegun = true, r.HasBegun(number, row)
	return blocked
}

// describePostponed is describe for a child that the actor has had no room for. Even with room, it would need one of the places of its method.
func describePostponed(r storedtask.Rules, method string) *linkv1.BlockedProcess {
	var names []string // after a late alias, a method can have processes under each name
	for _, row := range r.Journal.NextProcesses {
		name := row.GetMessage().GetMethod()
		if r.IsSameMethod(name, method) && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	if len(names) != 1 {
		return nil
	}

	occupants := occupantsOf(r.Journal, names[0])
	if len(occupants) < placesOf(r.Journal.Queue(names[0])) {
		return nil
	}
	return &linkv1.BlockedProcess{Method: names[0], Waits: waitsFor(r, occupants), IsQueued: true}
}

// find returns the process that a wait names. The row is nil if it has ended, or if its start is still on its way.
func find(r storedtask.Rules, wait *linkv1.ProcessWait) (uint64, *statev1.StoredTask) {
	want := wait.GetAwaiter()
	if want == nil {
		return wait.GetProcess(), r.Journal.Process(wait.GetProcess())
	}

	for number, row := range r.Journal.Processes {
		have := row.GetAwaiter()
		isCalled := want.GetCallKey() != "" && have.GetCallKey() == want.GetCallKey() && r.IsSameMethod(have.GetMethod(), wait.GetMethod())
		isChild := have.GetStartedNanos() == want.GetStartedNanos() && proto.Equal(have, want)
		if isCalled || isChild {
			return number, row
		}
	}
	return 0, nil
}

// occupantsOf returns the processes of a method whose turn it is.
func occupantsOf(j *journal.Actor, method string) []uint64 {
	startOrder := j.InStartOrder(method)
	return startOrder[:min(len(startOrder), j.Queue(method).AtOnce())]
}

// placesOf returns how many processes of a method with a reply can have their turn at the same time. q may be nil.
func placesOf(q *journal.Queue) int {
	if q == nil || q.GetRules().GetMaxLength() == 0 {
		return q.AtOnce()
	}
	return min(q.AtOnce(), int(q.GetRules().GetMaxLength()))
}

// waitsFor returns the edges to some processes of the actor.
func waitsFor(r storedtask.Rules, numbers []uint64) []*linkv1.ProcessWait {
	waits := make([]*linkv1.ProcessWait, len(numbers))
	for i, number := range numbers {
		waits[i] = &linkv1.ProcessWait{Kind: r.Processes.Kind, Key: r.Key, Process: number}
	}
	return waits
}
