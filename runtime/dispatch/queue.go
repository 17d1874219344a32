package dispatch

import (
	"context"
	"reflect"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/spec/queuespec"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// Queue names the queue of one method of an actor.
type Queue struct {
	pid    Pid
	method *rpc.Method
}

// QueueNamed returns the queue of a method by names.
func QueueNamed(from Caller, kind, key, method string) Queue {
	return Queue{NewPid(from, &rpc.Kind{Name: kind}, key), &rpc.Method{Name: method}}
}

// QueueOf returns the queue of a method of a generated Pid. For other functions, it returns a queue that refuses all requests.
func QueueOf[Req proto.Message](method func(context.Context, Req) error) Queue {
	return queueOf(method, func(ctx context.Context) error { return method(ctx, emptyRequest[Req]()) })
}

// QueueOfCall is QueueOf for a method with a reply.
func QueueOfCall[Req, Res proto.Message](method func(context.Context, Req) (Res, error)) Queue {
	return queueOf(method, func(ctx context.Context) error {
		_, err := method(ctx, emptyRequest[Req]())
		return err
	})
}

// emptyRequest returns a request that is not nil, because a method of the program may read its fields.
func emptyRequest[Req proto.Message]() (empty Req) {
	if reflect.TypeFor[Req]().Kind() == reflect.Pointer {
		empty = reflect.New(reflect.TypeFor[Req]().Elem()).Interface().(Req)
	}
	return empty
}

func queueOf(method any, f func(context.Context) error) Queue {
	c, err := captureValue(context.Background(), method, f)
	if err != nil {
		return Queue{}
	}
	return Queue{c.pid, c.spec}
}

// Operate reads or changes the queue for the program.
func (q Queue) Operate(ctx context.Context, op rpc.Operation) (*statev1.DeadList, error) {
	return q.Request(ctx, op.Task(""), nil)
}

// Status describes the queue for an operator.
func (q Queue) Status(ctx context.Context) (*statev1.QueueStatus, error) {
	reply, err := q.Request(ctx, link.Task{Kind: link.TaskReadQueue}, nil)
	return reply.GetQueue(), err
}

// Change makes a change for an operator, and reports whether there was anything to change. element is the number of the failing element
// that a retry or a skip is meant for, or 0 for whichever fails first.
func (q Queue) Change(ctx context.Context, change link.TaskKind, element uint64) (changed bool, err error) {
	reply, err := q.Request(ctx, link.Task{Kind: change, Sequence: element}, nil)
	return reply.GetFound(), err
}

// Request is Change for a task with a payload. It returns the whole reply.
func (q Queue) Request(ctx context.Context, task link.Task, payload []byte) (*statev1.DeadList, error) {
	if q.pid.kind == nil {
		return nil, noQueue()
	}
	task.Name = queueName(q)
	return q.pid.operate(ctx, task, q.method.Name, &statev1.Message{Payload: payload})
}

// SetLimits adds the limits of the queue to the turn of its actor that ctx belongs to.
func (q Queue) SetLimits(ctx context.Context, limits queuespec.Limits) error {
	if q.pid.kind == nil {
		return noQueue()
	}
	d, err := dispatcherOf(ctx, q.pid)
	if err != nil {
		return err
	}
	kind, _ := d.kindInfo(q.pid.kind)
	set := func() *rpc.Failure {
		return actor.SetQueueLimits(ctx, rpc.ActorID{Kind: kind.Identity, Key: q.pid.key}, q.method, limits)
	}
	if actor.TurnFrom(ctx) == nil {
		return set().Err() // a refusal
	}
	return d.performInTurn(ctx, q.pid, rpc.QueueSetLimits, q.method.Name, set)
}

// noQueue returns the error of a queue for which QueueOf got another function.
func noQueue() error {
	return rpc.Refuse(connect.CodeInvalidArgument, "QueueOf got no method of a Pid, and would leave out the code of another "+
		"function: pass the method itself, such as pid.Deliver").Err()
}

// queueName returns the name by which the hosts know the method of a queue.
func queueName(q Queue) string {
	d := deref(q.pid.from)
	if d == nil || len(q.method.Aliases) == 0 {
		return q.method.Name
	}
	kind, _ := d.kindInfo(q.pid.kind)
	return nameOnHosts(d.View.Snapshot(), kind.Identity, q.method)
}
