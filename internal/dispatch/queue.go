package dispatch

import (
	"context"

	"connectrpc.com/connect/v2"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/link"
)

// Queue names the queue of one method of an actor.
type Queue struct {
	pid    Pid
	method string
}

// QueueNamed returns the queue of a method by names.
func QueueNamed(from Caller, kind, key, method string) Queue {
	return Queue{NewPid(from, &rpc.Kind{Name: kind}, key), method}
}

// QueueOf returns the queue of the method that f calls with the context that it gets. The call is not made.
func QueueOf(f func(context.Context) error) Queue {
	c, options := new(capture), callOptionsFrom(context.Background())
	options.isCaptured = true
	if _ = f(context.WithValue(options.in(context.Background()), captureKey{}, c)); c.spec == nil { // the error is that of the capture
		return Queue{}
	}
	return Queue{c.pid, c.spec.Name}
}

// Status describes the queue.
func (q Queue) Status(ctx context.Context) (*statev1.QueueStatus, error) {
	reply, err := q.request(ctx, link.Task{Kind: link.TaskReadQueue})
	return reply.GetQueue(), err
}

// Change makes a change for an operator, and reports whether there was anything to change. element is the number of the failing element
// that a retry or a skip is meant for, or 0 for whichever fails first.
func (q Queue) Change(ctx context.Context, change link.TaskKind, element uint64) (changed bool, err error) {
	reply, err := q.request(ctx, link.Task{Kind: change, Sequence: element})
	return reply.GetFound(), err
}

func (q Queue) request(ctx context.Context, task link.Task) (*statev1.DeadList, error) {
	if q.pid.kind == nil {
		return nil, rpc.Refuse(connect.CodeInvalidArgument, "QueueOf got no method of a Pid: pass one such as pid.Deliver").Err()
	}
	task.Name = q.method
	reply, err := q.pid.invokeTask(ctx, rpc.TaskMethod(q.pid.kind), new(statev1.Message), task)
	list, _ := reply.(*statev1.DeadList)
	return list, err
}
