package turns

import (
	"context"
	"reflect"
	"testing"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	queuesv1 "github.com/cajun-go/cajun/internal/test/support/gen/queues/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/queues/v1/queuesv1cajun"
	"github.com/cajun-go/cajun/runtime/dispatch"
)

// A capture makes no call, so these tests need no node.
type (
	workerPid = queuesv1cajun.WorkerPid
	empty     = emptypb.Empty

	getter[Res any] interface {
		Get(context.Context, *empty) (Res, error)
	}
	get[Res any] = func(context.Context, *empty) (Res, error)

	embedsPid               struct{ workerPid }
	embedsGetter[Res any]   struct{ getter[Res] }
	aroundGetter[Res any]   struct{ getter[Res] }
	parallelGetter[Res any] struct{ getter[Res] }
	aroundPid               struct{ workerPid }
)

func (a aroundGetter[Res]) Get(ctx context.Context, r *empty) (Res, error) {
	return a.getter.Get(ctx, r)
}

func (a aroundPid) Get(ctx context.Context, r *empty) (*queuesv1.Done, error) {
	return a.workerPid.Get(ctx, r)
}

func (a aroundPid) Loose(ctx context.Context, r *queuesv1.Job) error {
	return a.workerPid.Loose(ctx, r)
}

func (p parallelGetter[Res]) Get(ctx context.Context, r *empty) (res Res, err error) {
	done := make(chan struct{})
	go func() {
		defer close(done)
		res, err = p.getter.Get(ctx, r)
	}()
	<-done
	return res, err
}

func getOf[Res any, P getter[Res]](pid P) get[Res] { return pid.Get }

// closureOf returns a closure of a generic function.
func closureOf[Req, Res any](t *testing.T) (func(context.Context, Req) (Res, error), func(context.Context, Req) error) {
	return func(context.Context, Req) (none Res, _ error) { t.Error("Watch has run a closure"); return none, nil },
		func(context.Context, Req) error { t.Error("QueueOf has run a closure"); return nil }
}

// checkReads passes the method Get of one actor to Watch in all forms. embedded is a struct that embeds pid.
func checkReads[Res proto.Message, P getter[Res]](t *testing.T, pid P, embedded getter[Res], itself, promoted get[Res]) {
	t.Helper()
	for name, method := range map[string]get[Res]{
		"itself": itself, "embedded": promoted, "interface": getter[Res](pid).Get, "pointer in an interface": any(&pid).(getter[Res]).Get,
		"embedded in an interface": embedded.Get, "embedded interface": getter[Res](embedsGetter[Res]{pid}).Get,
		"type parameter": getOf[Res](pid), "interface as type parameter": getOf[Res](embedded),
	} {
		req := new(empty)
		read, err := dispatch.CaptureRead(t.Context(), method, req)
		if err != nil || read.Pid.Key() != "a" || read.Method.Name != "Get" || read.Request != proto.Message(req) {
			t.Errorf("%T, %s: got %v, %v", pid, name, read, err)
		}
	}
	around := aroundGetter[Res]{pid}
	for name, method := range map[string]get[Res]{
		"nil": nil, "method around it": around.Get, "that in an interface": getter[Res](around).Get,
		"that as type parameter": getOf[Res](around), "goroutine": parallelGetter[Res]{pid}.Get,
	} {
		if _, err := dispatch.CaptureRead(t.Context(), method, new(empty)); connect.CodeOf(err) != connect.CodeInvalidArgument {
			t.Errorf("%T, %s: got %v, want a refusal", pid, name, err)
		}
	}
}

func TestCaptureRead(t *testing.T) {
	n := queuesv1cajun.NewWorkerPid(nil, "a")
	checkReads(t, n, embedsPid{n}, n.Get, embedsPid{n}.Get)
	if _, err := dispatch.CaptureRead(t.Context(), aroundPid{n}.Get, new(empty)); err == nil {
		t.Error("a method that hides the one of an embedded Pid is accepted")
	}
}

func TestCaptureQueue(t *testing.T) {
	n := queuesv1cajun.NewWorkerPid(nil, "a")
	for i, c := range []struct {
		got  dispatch.Queue
		want string
	}{
		{dispatch.QueueOf(n.Strict), n.String() + " Strict"},
		{dispatch.QueueOf(n.Plain), n.String() + " Plain"}, // it has no queue, so it is not listed
		{dispatch.QueueOf(queuesv1cajun.Worker(n).Loose), n.String() + " Loose"},
		{dispatch.QueueOf(aroundPid{n}.Loose), ""},
		{dispatch.QueueOf(queuesv1cajun.Worker(aroundPid{n}).Loose), ""},
	} {
		if got := dispatch.CapturedBy(c.got); got != c.want {
			t.Errorf("%d: got %q, want %q", i, got, c.want)
		}
	}
}

func TestCaptureRunsNoClosure(t *testing.T) {
	read, send := closureOf[*empty, *empty](t)
	if _, err := dispatch.CaptureRead(t.Context(), read, new(empty)); err == nil {
		t.Error("Watch accepts a closure")
	}
	dispatch.QueueOf(send)
	dispatch.QueueOf(func(context.Context, *empty) error { t.Error("QueueOf has run a plain closure"); return nil })
}

// ownWorkerPid is a Pid type that a program has written.
type ownWorkerPid workerPid

func (p ownWorkerPid) plain(ctx context.Context, r *queuesv1.Job) error {
	return workerPid(p).Plain(ctx, r)
}

func TestCaptureExpression(t *testing.T) {
	if !dispatch.IsCapturedWithoutName(reflect.TypeFor[workerPid](), workerPid.Plain) {
		t.Error("only its name tells the method of a generated Pid")
	}
	// Outside of a handler, SendAll fails after the capture.
	err := cajun.SendAll(t.Context(), ownWorkerPid.plain, new(queuesv1.Job), cajun.Keys{"a"})
	if connect.CodeOf(err) != connect.CodeFailedPrecondition {
		t.Errorf("an unexported method: %v", err)
	}
}

func TestCaptureNeedsNoStack(t *testing.T) {
	read := func(method get[*queuesv1.Done]) bool {
		return dispatch.IsCapturedWithoutStack(method, func(ctx context.Context) error { _, err := method(ctx, new(empty)); return err })
	}
	send := func(method func(context.Context, *queuesv1.Job) error) bool {
		return dispatch.IsCapturedWithoutStack(method, func(ctx context.Context) error { return method(ctx, new(queuesv1.Job)) })
	}
	n := queuesv1cajun.NewWorkerPid(nil, "a")
	for name, isCaptured := range map[string]bool{
		"itself": read(n.Get), "pointer": read((&n).Get), "embedded": read(embedsPid{n}.Get), "queue": send(n.Loose), "process": send(n.Wide),
	} {
		if !isCaptured {
			t.Errorf("%s: the capture needs the stack", name)
		}
	}
	if read(queuesv1cajun.Worker(n).Get) {
		t.Error("the test does not hide the stack from the fallback")
	}
}
