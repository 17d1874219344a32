package schema

import (
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/known/wrapperspb"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/internal/spec/column"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/index"
	"github.com/cajun-go/cajun/state"
)

// State returns the type of the kind's state. It refuses a kind without one.
func (k *Kind) State() (protoreflect.MessageType, error) {
	name := rpc.OptionsOf(k.service).GetState()
	if name == "" {
		return nil, rpc.FailedPrecondition("the actors of %s have no stored state", k.name).Err()
	}
	t, err := k.types.FindMessageByName(protoreflect.FullName(name))
	if err != nil {
		return nil, rpc.Unavailable("the type of the state of %s is unknown: %v", k.name, err).Err()
	}
	return t, nil
}

// Collections returns the collections that the kind declares.
func (k *Kind) Collections() ([]*rowspec.Spec, error) {
	name := rpc.OptionsOf(k.service).GetRows()
	if name == "" {
		return nil, nil
	}
	t, err := k.types.FindMessageByName(protoreflect.FullName(name))
	if err != nil {
		return nil, rpc.Unavailable("the types of the rows of %s are unknown: %v", k.name, err).Err()
	}
	return rowspec.All(t.Descriptor())
}

// Index returns the index over some fields of the state, such as "phase, ends", and the last element of each field's path. For the
// home, that is a string field. It does not find an index over a field with debug_redact, because a query would reveal its values.
func (k *Kind) Index(m protoreflect.MessageDescriptor, fields string) (x rpc.Index, last []protoreflect.FieldDescriptor, ok bool) {
	options := rpc.OptionsOf(k.service)
	plain := func(fields string) string { return strings.Join(strings.Fields(fields), "") }
	var columns []string
	for name := range strings.SplitSeq(plain(fields), ",") {
		if name == index.HomeField && options.GetHome() != "" && len(last) == 0 {
			columns, last = append(columns, state.HomeColumn), append(last, new(wrapperspb.StringValue).ProtoReflect().Descriptor().Fields().Get(0))
			continue
		}
		path := column.Path(m, name)
		if path == nil || len(last) == index.MaxFields {
			return x, nil, false
		}
		part, _ := index.Column(path)
		columns, last = append(columns, part), append(last, path[len(path)-1])
	}
	x = rpc.Index{Name: strings.Join(columns, ","), Fields: fields}
	has := func(listed []string, option protoreflect.ExtensionType) bool {
		return slices.ContainsFunc(listed, func(s string) bool { return plain(s) == plain(fields) }) ||
			(len(last) == 1 && proto.GetExtension(last[0].Options(), option) == true)
	}
	if has(options.GetIndexes(), cajunv1.E_Index) {
		return x, last, true
	}
	x.Name = index.Unique(x.Name)
	return x, last, has(options.GetUnique(), cajunv1.E_Unique)
}
