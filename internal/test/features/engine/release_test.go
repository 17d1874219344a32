package engine_test

import (
	"context"
	"fmt"
	"reflect"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/dynamicpb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/cluster/declared"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/protosource"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/dispatch"
	"github.com/cajun-go/cajun/runtime/engine"
	"github.com/cajun-go/cajun/runtime/task/process"
	"github.com/cajun-go/cajun/state"
)

// release is a program with one kind. It is made of the text of a proto file, without generated code.
type release struct {
	kind        *rpc.Kind
	methods     map[string]*rpc.Method
	state, rows protoreflect.MessageDescriptor
	host        cajun.Option
}

// instance is an actor of a release.
type instance struct {
	self  *actor.Self
	state protoreflect.Message
	rows  actor.Collection
	of    *release
}

// handling is the code of all methods. It fills the reply, if there is one. A process calls it in a turn, after processSleep.
type handling func(ctx context.Context, a *instance, method string, request, reply protoreflect.Message) error

const processSleep = time.Minute

// rowsMessages numbers the messages with the collections, because a node finds them in the global registry.
var rowsMessages atomic.Int64

// withReleases runs a test in fake time. The compiler must start outside of it.
func withReleases(t *testing.T, f func(t *testing.T, v *versions)) {
	protosource.Compile(t, `syntax = "proto3";`)
	bubble.Test(t, func(t *testing.T) { f(t, newVersions(t)) })
}

// newRelease compiles a file with one service. $Rows stands for the name of the message with the collections.
func newRelease(t *testing.T, source string, handle handling) *release {
	t.Helper()
	rowsName := fmt.Sprint("Rows", rowsMessages.Add(1))
	file := protosource.Compile(t, strings.ReplaceAll(source, "$Rows", rowsName))
	service := file.Services().Get(0)
	files := new(protoregistry.Files)
	r := &release{methods: make(map[string]*rpc.Method), rows: file.Messages().ByName(protoreflect.Name(rowsName))}
	err := files.RegisterFile(file)
	if err == nil && r.rows != nil {
		err = protoregistry.GlobalTypes.RegisterMessage(dynamicpb.NewMessageType(r.rows))
	}
	k, failure := declared.Of(service, dynamicpb.NewTypes(files))
	if err != nil || failure != nil {
		t.Fatal(err, failure)
	}
	r.kind, _ = rpc.DescribeKind(service, string(service.FullName()))
	r.kind.Schema = &file
	r.state = k.State
	for name, fields := range k.Indexes {
		r.kind.Indexes = append(r.kind.Indexes, rpc.Index{Name: name, Fields: fields})
	}
	h := engine.Host{Host: actor.Host{Kind: r.kind, Actor: reflect.TypeFor[*instance](), State: rpc.FixedType(dynamicpb.NewMessageType(r.state))}}
	h.Spawn = func(self engine.Self, state proto.Message) (any, error) {
		return &instance{self.Self, state.ProtoReflect(), self.Collection(r.rows, 1), r}, nil
	}
	for i, m := range k.Methods {
		h.Handlers = append(h.Handlers, r.addMethod(service.Methods().Get(i), m.IsProcess, handle))
	}
	r.host = extend.WithConfig(func(c *engine.Config) error {
		c.Hosts = append(c.Hosts, h)
		return nil
	})
	return r
}

func (r *release) addMethod(d protoreflect.MethodDescriptor, isProcess bool, handle handling) actor.Handler {
	m := rpc.DescribeMethod(r.kind, d)
	m.Request, m.Reply = rpc.FixedType(dynamicpb.NewMessageType(d.Input())), rpc.FixedType(dynamicpb.NewMessageType(d.Output()))
	r.methods[m.Name] = &m
	if isProcess {
		return actor.NewProcess(&m, func(b *process.Branch, request proto.Message) (proto.Message, error) {
			_, _ = b.Wait("sleep", process.After(processSleep), nil, process.Result{})
			return nil, b.Turn("work", process.StepOptions{}, func(ctx context.Context, a any) ([]byte, error) {
				return nil, handle(ctx, a.(*instance), m.Name, request.ProtoReflect(), nil)
			}, process.Result{})
		})
	}
	return actor.NewHandler(&m, func(ctx context.Context, a any, request proto.Message) (proto.Message, error) {
		if m.OneWay {
			return nil, handle(ctx, a.(*instance), m.Name, request.ProtoReflect(), nil)
		}
		reply := m.Reply().New()
		return reply.Interface(), handle(ctx, a.(*instance), m.Name, request.ProtoReflect(), reply)
	})
}

// call calls a method. fill sets the fields of the request, unless it is nil.
func (r *release) call(ctx context.Context, from *cajun.Node, key, method string, fill func(protoreflect.Message)) (protoreflect.Message, error) {
	request := r.methods[method].Request().New()
	if fill != nil {
		fill(request)
	}
	reply, err := r.pid(from, key).Invoke(ctx, r.methods[method], request.Interface())
	if reply == nil {
		return nil, err
	}
	return reply.ProtoReflect(), err
}

func (r *release) pid(from *cajun.Node, key string) dispatch.Pid {
	return dispatch.NewPid(extend.Engine(from), r.kind, key)
}

// newRow returns an empty row of the first collection.
func (a *instance) newRow() protoreflect.Message {
	return dynamicpb.NewMessage(a.of.rows.Fields().ByNumber(1).Message())
}

// firstRow reads the first row of the first collection into a message, and reports whether there is one.
func (a *instance) firstRow(ctx context.Context, into protoreflect.Message) (bool, error) {
	row, ok, err := a.rows.Next(ctx, &collection.Cursor{Query: collection.Query{Span: state.AllKeys()}, Limit: 1})
	if !ok {
		return false, err
	}
	return true, a.rows.DecodeRow(row.Value, into.Interface())
}
