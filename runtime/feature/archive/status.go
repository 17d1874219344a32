package archive

import (
	"context"
	"errors"
	"math"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/feature"
	"github.com/cajun-go/cajun/runtime/task/process"
)

// This file tells programs the status of a process. With the option once, only a dead start may be in the archive. Without it, so may
// the process.

// maxSearchedPast and maxSearchedPages bound the ended processes and the pages of dead letters that one request reads, because no turn runs meanwhile.
const maxSearchedPast, maxSearchedPages = 1000, 4

var errSearchTooLong = errors.New("the search is too long")

// readProcess answers a link.TaskReadProcess.
func readProcess(a feature.Actor, c feature.Call) (proto.Message, *rpc.Failure) {
	r := a.Tasks()
	method := r.Processes.Method(c.Name)
	if method == nil {
		return nil, rpc.FailedPrecondition("the method %.100q of %s is no workflow on the actor's node: pass a method with the option process",
			c.Name, r.Kind)
	}
	if waits := c.After != 0; waits && !method.IsOnce() && r.Processes.KeepsPast == 0 {
		return nil, rpc.FailedPrecondition("nobody can wait for %s, because its end leaves no record: give the method the option once, "+
			"or the nodes a time above 0 in cajun.WithProcessHistory", method.Spec.Path())
	}
	if !a.IsStored() { // a crash must not take back the answer
		if fail := a.Settle(); fail != nil {
			return nil, fail
		}
	}

	var status *statev1.ProcessStatus
	var fail *rpc.Failure
	switch {
	case c.Sequence == 0 && method.IsOnce():
		status, fail = LatestOnce(a, c.Name, nil)
	case c.Sequence == 0:
		status, fail = searchLatest(a, c.Name)
	default:
		status, fail = describeNumbered(a, c.Name, c.Sequence)
	}
	if fail != nil {
		return nil, fail
	}

	if c.After == 0 {
		status.Reply = nil
	} else if fail := loadReply(a, status); fail != nil {
		return nil, fail
	}
	return &statev1.DeadList{Process: status}, nil
}

// describeNumbered describes the process with a number. With the option once, a later result may have replaced its own.
func describeNumbered(a feature.Actor, method string, number uint64) (*statev1.ProcessStatus, *rpc.Failure) {
	r := a.Tasks()
	j := a.Journal()
	if status := r.OpenProcess(number); status != nil {
		return status, nil
	}
	archived, fail := read(a, []uint64{number})
	switch {
	case fail != nil:
		return nil, fail
	case archived[number] != nil:
		return r.Processes.DescribeOpen(r.Key, number, archived[number], j, true), nil
	case r.Processes.Method(method).IsOnce():
		return r.LatestResult(method), nil
	}

	past, err := searchPast(a, method, number-1, number+1)
	if past == nil {
		return new(statev1.ProcessStatus), unsearched(err)
	}
	return process.DescribePast(past), nil
}

// LatestOnce describes the process that has started last, of a method with the option once. A later start that is a dead letter takes its
// place, unless that would be dropped. pending has the changes of the present turn.
func LatestOnce(a feature.Actor, method string, pending []journal.Change) (*statev1.ProcessStatus, *rpc.Failure) {
	r := a.Tasks()
	status := r.LatestProcess(method, pending)
	if isAccepted(status) || r.Earlier(method, false) != 0 {
		return status, nil
	}
	return orLaterDead(a, method, status)
}

// isAccepted reports whether a status is that of a start that has yet to become a process.
func isAccepted(status *statev1.ProcessStatus) bool {
	return status.GetState() == statev1.ProcessStatus_STATE_QUEUED && status.GetNumber() == 0
}

// searchLatest describes the process that has started last, of a method without the option once.
func searchLatest(a feature.Actor, method string) (*statev1.ProcessStatus, *rpc.Failure) {
	r := a.Tasks()
	status := r.LatestProcess(method, nil)
	if isAccepted(status) {
		return status, nil
	}

	past, err := searchPast(a, method, status.GetNumber(), math.MaxUint64)
	if err != nil {
		return nil, unsearched(err)
	}
	if past != nil {
		status = process.DescribePast(past)
	}
	return orLaterDead(a, method, status)
}

// orLaterDead returns a status, or that of a later dead letter of its method, which is a process or a start.
func orLaterDead(a feature.Actor, method string, status *statev1.ProcessStatus) (*statev1.ProcessStatus, *rpc.Failure) {
	r := a.Tasks()
	number, dead, fail := searchDead(a, method, status.GetNumber())
	switch {
	case fail != nil:
		return nil, fail
	case dead == nil:
		return status, nil
	case dead.GetStartedNanos() == 0:
		return process.DescribeDeadStart(dead), nil
	}
	return r.Processes.DescribeOpen(r.Key, number, dead, a.Journal(), true), nil
}

// searchPast returns the record of the latest ended process of a method between two numbers, or nil.
func searchPast(a feature.Actor, method string, after, before uint64) (found *statev1.StoredTask, err error) {
	r := a.Tasks()
	j := a.Journal()
	now := a.Now()
	if !j.HasPast() {
		return nil, nil
	}

	err = a.Read(func(ctx context.Context) error {
		count := 0
		for row, err := range j.ReadPast(ctx, before) {
			count++
			switch {
			case err != nil, row.GetSequence() <= after:
				return err
			case count > maxSearchedPast:
				return errSearchTooLong
			case r.IsSameMethod(row.GetMessage().GetMethod(), method) && !j.IsForgotten(row, now):
				found = row
				return nil
			}
		}
		return nil
	})
	return found, err
}

// searchDead returns the latest dead letter of a method of the actor itself behind a number, or nil.
func searchDead(a feature.Actor, method string, after uint64) (latest uint64, found *statev1.StoredTask, _ *rpc.Failure) {
	r := a.Tasks()
	j := a.Journal()
	latest = after
	consider := func(number uint64, row *statev1.StoredTask) {
		isOwn := row.GetInbox() || row.GetStartedNanos() != 0
		if number > latest && isOwn && r.IsSameMethod(row.GetMessage().GetMethod(), method) {
			latest, found = number, row
		}
	}
	for number, row := range j.DeadLetters {
		consider(number, row)
	}
	if j.Counts().Archived == 0 {
		return latest, found, nil
	}

	if !a.IsStored() { // the read has to see all writes
		if fail := a.Settle(); fail != nil {
			return 0, nil, fail
		}
	}
	err := a.Read(func(ctx context.Context) error {
		for range maxSearchedPages {
			rows, last, err := j.ReadArchivePage(ctx, after)
			for _, row := range rows {
				consider(row.GetSequence(), row)
			}
			if err != nil || last == math.MaxUint64 {
				return err
			}
			after = last
		}
		return errSearchTooLong
	})
	return latest, found, unsearched(err)
}

// unsearched returns the failure of a request after a search, or nil.
func unsearched(err error) *rpc.Failure {
	switch {
	case err == nil:
		return nil
	case errors.Is(err, errSearchTooLong):
		return rpc.Refuse(connect.CodeResourceExhausted, "the status is unknown, because the actor has too many other ended workflows "+
			"and dead letters to search: resend or discard the dead letters, and give the method the option once")
	}
	return rpc.Unavailable("the ended workflows cannot be read now: %v", err).WithCause(err)
}

// loadReply replaces the reference to a large reply by that reply.
func loadReply(a feature.Actor, status *statev1.ProcessStatus) *rpc.Failure {
	v, isApart := collection.ValueIn(status.GetReply())
	if !isApart {
		return nil
	}

	r := a.Tasks()
	err := a.Read(func(ctx context.Context) (err error) {
		status.Reply, err = r.Processes.ReadValue(ctx, r.Key, v)
		return err
	})
	if errors.Is(err, collection.ErrNoValue) {
		return rpc.Refuse(connect.CodeDataLoss, "the stored reply cannot be read: %v", err)
	}
	return unsearched(err)
}
