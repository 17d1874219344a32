package archive

import (
	"context"
	"errors"
	"math"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/commit/collection"
	"github.com/cajun-go/cajun/internal/feature"
	"github.com/cajun-go/cajun/internal/task/process"
)

// This file tells programs the status of a process. With the option once, all of it is in memory. Other processes may be in the archive.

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
	if !a.IsStored() { // a crash must not take back the answer
		if fail := a.Settle(); fail != nil {
			return nil, fail
		}
	}

	var status *statev1.ProcessStatus
	var fail *rpc.Failure
	switch {
	case c.Sequence == 0 && method.IsOnce():
		status = r.LatestProcess(c.Name, nil)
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

// searchLatest describes the process that has started last, of a method without the option once.
func searchLatest(a feature.Actor, method string) (*statev1.ProcessStatus, *rpc.Failure) {
	r := a.Tasks()
	status := r.LatestProcess(method, nil)
	if status.GetState() == statev1.ProcessStatus_STATE_QUEUED && status.GetNumber() == 0 {
		return status, nil
	}

	past, err := searchPast(a, method, status.GetNumber(), math.MaxUint64)
	if err != nil {
		return nil, unsearched(err)
	}
	if past != nil {
		status = process.DescribePast(past)
	}

	dead, err := searchDead(a, method, status.GetNumber())
	if dead != nil {
		status = r.Processes.DescribeOpen(r.Key, dead.GetSequence(), dead, a.Journal(), true)
	}
	return status, unsearched(err)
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

// searchDead returns the latest dead process of a method in the archive behind a number, or nil.
func searchDead(a feature.Actor, method string, after uint64) (found *statev1.StoredTask, err error) {
	r := a.Tasks()
	j := a.Journal()
	if !j.MayHaveArchivedProcesses() {
		return nil, nil
	}

	err = a.Read(func(ctx context.Context) error {
		for range maxSearchedPages {
			rows, last, err := j.ReadArchivedProcesses(ctx, after)
			for _, row := range rows {
				if r.IsSameMethod(row.GetMessage().GetMethod(), method) {
					found = row
				}
			}
			if err != nil || last == math.MaxUint64 {
				return err
			}
			after = last
		}
		return errSearchTooLong
	})
	return found, err
}

// unsearched returns the failure of a request after a search, or nil.
func unsearched(err error) *rpc.Failure {
	switch {
	case err == nil:
		return nil
	case errors.Is(err, errSearchTooLong):
		return rpc.Refuse(connect.CodeResourceExhausted, "the status is unknown, because the actor has too many other ended workflows "+
			"and dead letters to search: give the method the option once")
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
