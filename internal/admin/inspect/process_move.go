package inspect

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"connectrpc.com/connect/v2"
	"golang.org/x/sync/errgroup"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/cluster/declared"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/dispatch"
)

// This file moves processes to the versions of their owners. The list of the processes names them, and each owner decides.

const (
	// movedPerPage is the number of the processes that one request looks at.
	movedPerPage = 100
	// movesAtOnce bounds the moves that wait for their actors.
	movesAtOnce = 16
	// movePageTime bounds all moves of a page. Clients wait longer for a reply.
	movePageTime = 4 * time.Second
	// maxReasonText is the maximum length of the reason why a process has not moved, in bytes.
	maxReasonText = 1500
)

// MoveProcesses implements the API.
func (c Processes) MoveProcesses(ctx context.Context, r *adminv1.MoveProcessesRequest) (*adminv1.MoveProcessesResponse, error) {
	if _, fail := c.kind(r.GetKind()); fail != nil {
		return nil, fail.Err()
	}
	if !declared.MethodIn(c.serviceOf(r.GetKind()), r.GetMethod()).GetProcess() {
		return nil, rpc.Refuse(connect.CodeNotFound, "nothing was moved, because the youngest node that hosts %s has no workflow %q",
			r.GetKind(), r.GetMethod()).Err()
	}
	page, err := c.ListProcesses(ctx, &adminv1.ListProcessesRequest{Kind: r.GetKind(), Key: r.GetKey(), PageSize: movedPerPage,
		PageToken: r.GetPageToken()})
	if err != nil {
		return nil, err
	}
	wanted := slices.DeleteFunc(page.GetProcesses(), func(p *adminv1.Process) bool { return !c.isMethod(r.GetKind(), p.GetMethod(), r.GetMethod()) })

	ctx, cancel := context.WithTimeout(ctx, movePageTime)
	defer cancel()
	reply := &adminv1.MoveProcessesResponse{Skipped: page.GetSkipped(), NextPageToken: page.GetNextPageToken()}
	reasons := make([]string, len(wanted))
	var counting sync.Mutex
	var moves errgroup.Group
	moves.SetLimit(movesAtOnce)
	for i, p := range wanted {
		if p.HostVersion != nil && p.GetVersion() == p.GetHostVersion() {
			reply.Unchanged++
			continue
		}
		moves.Go(func() error {
			isMoved, reason := c.move(ctx, p)
			reasons[i] = reason
			if isMoved {
				counting.Lock()
				defer counting.Unlock()
				reply.Moved++
			}
			return nil
		})
	}
	_ = moves.Wait() // they return no errors

	for i, p := range wanted {
		if reasons[i] != "" {
			reply.Unmoved = append(reply.Unmoved, &adminv1.UnmovedProcess{Key: p.GetKey(), Number: p.GetNumber(), Version: p.GetVersion(),
				Reason: rpc.CutText(reasons[i], maxReasonText)})
		}
	}
	return reply, nil
}

// move asks the owner of a process to move it. The reason is empty if the process has moved, or has ended meanwhile.
func (c Processes) move(ctx context.Context, p *adminv1.Process) (isMoved bool, reason string) {
	isMoved, err := dispatch.Change(ctx, c, p.GetKind(), p.GetKey(), link.Task{Kind: link.TaskMoveProcess, Sequence: p.GetNumber()})
	refusal, _ := errors.AsType[*connect.Error](err)
	switch code := connect.CodeOf(err); {
	case err == nil:
		return isMoved, ""
	case refusal != nil && (code == connect.CodeFailedPrecondition || code == connect.CodeUnimplemented):
		return false, refusal.Message()
	}
	return false, fmt.Sprintf("it may have moved; repeat the command: %v", err)
}
