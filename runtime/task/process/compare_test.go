package process

import (
	"context"
	"errors"
	"reflect"
	"testing"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/wrapperspb"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/task/script"
)

// method has a step "fee" from version 2 on, and another one before all others in version 3. Version 4 cannot read the first result.
func method(t *testing.T, got *string) *Method {
	step := func(b *Branch, name string, read Read) error {
		return b.Step(name, StepOptions{}, func(context.Context, string) ([]byte, error) {
			t.Errorf("the step %q has run", name)
			return nil, nil
		}, Result{Read: read})
	}
	spec := rpc.NewOneWay(&rpc.Kind{Name: "shop.v1.Order"}, "Fulfil", rpc.MethodOptions{}, rpc.TypeOf[*wrapperspb.StringValue]())
	return &Method{Spec: spec, Code: func(b *Branch, _ proto.Message) (proto.Message, error) {
		if b.Version() == 3 {
			_ = step(b, "check", nil)
		}
		_ = step(b, "charge", func(result []byte) error {
			if b.Version() == 4 {
				return UnreadableResult("charge", reflect.TypeFor[int](), errors.New("it is a text"))
			}
			*got = string(result)
			return nil
		})
		if b.Version() == 2 {
			return nil, step(b, "fee", nil)
		}
		panic("behind the end of the log")
	}}
}

func charged(result []byte) Log {
	return Log{Key: "a", Row: &statev1.StoredTask{Message: &statev1.Message{Version: 1}},
		Steps: map[string]*statev1.Step{"charge": {Kind: statev1.Step_KIND_STEP, Begins: 1, EndedNanos: 1, Value: result}}}
}

func TestCompare(t *testing.T) {
	for version, differs := range map[uint32]bool{1: false, 2: false, 3: true, 4: true} {
		var got string
		stored := charged([]byte("paid"))
		err := Compare(t.Context(), version, stored.of(method(t, &got)))
		if _, isDifference := errors.AsType[*script.Difference](err); isDifference != differs || (!differs && (err != nil || got != "paid")) {
			t.Errorf("version %d has got %q, with the error %v", version, got, err)
		}
		if len(stored.Steps) != 1 {
			t.Errorf("version %d has changed the steps to %v", version, stored.Steps)
		}
	}
}

func TestCompareReadsLargeValues(t *testing.T) {
	var got string
	var readErr error
	stored := charged(collection.Value{Collection: 1}.Encode())
	stored.ReadValue = func(context.Context, collection.Value) ([]byte, error) { return []byte("large"), readErr }
	if err := Compare(t.Context(), 2, stored.of(method(t, &got))); err != nil || got != "large" {
		t.Errorf("the code has got %q, with the error %v", got, err)
	}

	readErr = errors.New("the store is down")
	if err := Compare(t.Context(), 2, stored.of(method(t, &got))); err != readErr {
		t.Errorf("the error is %v, want that of the read", err)
	}
}

func (l Log) of(m *Method) Log {
	l.Method = m
	return l
}
