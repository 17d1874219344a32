package declared

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/descriptorpb"
	"google.golang.org/protobuf/types/known/durationpb"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/internal/spec/actoroption"
	"github.com/cajun-go/cajun/internal/spec/column"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
)

// This file records the options of a kind as text, so that the doctor can compare them with those of a cluster. It reads them by
// reflection, so a new option is recorded without a change here. The texts are stored: keep their format.

// ListSeparator joins the values of a repeated option.
const ListSeparator = "; "

// recordOptions adds the options of the kind, its methods and its collections to its service.
func (k *Kind) recordOptions(s *statev1.ServiceSchema) {
	if k.Source == nil {
		return
	}
	s.HasOptions = true
	s.Options = serviceOptions(k.Source)

	for _, m := range s.Methods {
		source := k.Source.Methods().ByName(protoreflect.Name(m.Name))
		if source == nil {
			continue
		}
		m.Options = methodOptions(source)
		m.HiddenInRequest = hiddenPaths(source.Input())
		m.HiddenInReply = hiddenPaths(source.Output())
	}

	for _, c := range k.Collections {
		if c.Field != nil {
			CollectionIn(s, c.Number).Options = collectionOptions(c)
		}
	}
}

// WithoutOptions returns a copy of a schema without what only the doctor reads.
func WithoutOptions(s *statev1.StateSchema) *statev1.StateSchema {
	s = proto.CloneOf(s)
	if s.Service != nil {
		clearOptions(s.Service)
	}
	for _, m := range s.Messages {
		for _, f := range m.Fields {
			f.Options = nil
		}
	}
	return s
}

// clearOptions is the reverse of recordOptions.
func clearOptions(s *statev1.ServiceSchema) {
	s.HasOptions = false
	s.Options = nil
	for _, m := range s.Methods {
		m.Options = nil
		m.HiddenInRequest = nil
		m.HiddenInReply = nil
	}
	for _, c := range s.Collections {
		c.Options = nil
	}
}

func serviceOptions(service protoreflect.ServiceDescriptor) map[string]string {
	native := optionsOf(service, new(descriptorpb.ServiceOptions))
	all := make(map[string]string)
	flatten(all, "", actoroption.Of(native).ProtoReflect())

	if actoroption.IsDurable(native) {
		all["durable_actor"] = "true"
	}
	if native.GetDeprecated() {
		all["deprecated"] = "true"
	}
	return all
}

func methodOptions(method protoreflect.MethodDescriptor) map[string]string {
	native := optionsOf(method, new(descriptorpb.MethodOptions))
	options := proto.GetExtension(native, cajunv1.E_Method).(*cajunv1.Method)
	all := make(map[string]string)
	flatten(all, "", options.ProtoReflect())

	if options.GetQueue() != nil { // a queue without settings is a queue, too
		all["queue"] = "true"
	}
	if native.GetIdempotencyLevel() != descriptorpb.MethodOptions_IDEMPOTENCY_UNKNOWN {
		all["idempotency_level"] = native.GetIdempotencyLevel().String()
	}
	if native.GetDeprecated() {
		all["deprecated"] = "true"
	}
	for _, f := range column.AllFields(method.Input()) {
		marks := optionsOf(f, new(descriptorpb.FieldOptions))
		if proto.GetExtension(marks, cajunv1.E_Key).(bool) {
			all["key"] = numberOf(f)
		}
	}
	return all
}

func collectionOptions(c *rowspec.Spec) map[string]string {
	all := make(map[string]string)
	flatten(all, "", rowspec.OptionsOf(c.Field).ProtoReflect())
	if c.Time != nil {
		all["time"] = numberOf(c.Time)
	}
	return all
}

// numberOf identifies a field in a way that survives a rename.
func numberOf(f protoreflect.FieldDescriptor) string { return strconv.Itoa(int(f.Number())) }

// flatten adds the fields that are set in a message with options.
func flatten(into map[string]string, prefix string, options protoreflect.Message) {
	for f, v := range options.Range {
		path := prefix + string(f.Name())
		switch {
		case f.IsList():
			var texts []string
			for i := range v.List().Len() {
				texts = append(texts, v.List().Get(i).String())
			}
			into[path] = strings.Join(texts, ListSeparator)
		case f.Enum() != nil && f.Enum().Values().ByNumber(v.Enum()) != nil:
			into[path] = string(f.Enum().Values().ByNumber(v.Enum()).Name())
		case f.Message() == nil:
			into[path] = v.String()
		default:
			flattenMessage(into, path, v.Message())
		}
	}
}

func flattenMessage(into map[string]string, path string, m protoreflect.Message) {
	switch value := m.Interface().(type) {
	case *durationpb.Duration:
		into[path] = value.AsDuration().String()
	case *cajunv1.Rate:
		into[path] = fmt.Sprintf("%d per %v", value.GetCount(), value.GetPer().AsDuration())
	default:
		flatten(into, path+".", m)
	}
}

// hiddenPaths returns a path of field numbers to each field with debug_redact below a message.
func hiddenPaths(root protoreflect.MessageDescriptor) (paths []string) {
	seen := make(map[protoreflect.FullName]bool)
	var visit func(prefix string, m protoreflect.MessageDescriptor)
	visit = func(prefix string, m protoreflect.MessageDescriptor) {
		if m == nil || seen[m.FullName()] {
			return
		}
		seen[m.FullName()] = true

		for _, f := range column.AllFields(m) {
			if column.IsHidden(f) {
				paths = append(paths, prefix+numberOf(f))
			} else {
				visit(prefix+numberOf(f)+".", f.Message())
			}
		}
	}
	visit("", root)
	return paths
}

// FieldAt returns the field at a recorded path of field numbers, or nil. isHidden is true if it or a field above it has debug_redact.
func FieldAt(root protoreflect.MessageDescriptor, path string) (found protoreflect.FieldDescriptor, isHidden bool) {
	in := root
	for number := range strings.SplitSeq(path, ".") {
		if in == nil {
			return nil, false
		}
		fields := column.AllFields(in)
		i := slices.IndexFunc(fields, func(f protoreflect.FieldDescriptor) bool { return numberOf(f) == number })
		if i < 0 {
			return nil, false
		}
		found, in = fields[i], fields[i].Message()
		isHidden = isHidden || column.IsHidden(found)
	}
	return found, isHidden
}
