package declared

import (
	"fmt"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/descriptorpb"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/internal/spec/actoroption"
	"github.com/cajun-go/cajun/internal/spec/column"
	"github.com/cajun-go/cajun/internal/spec/queuespec"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/runtime/commit/index"
	"github.com/cajun-go/cajun/state"
)

// This file reads a kind from its descriptor, for programs whose generated code is not at hand.

// Types finds the messages that the options of a service name.
type Types interface {
	FindMessageByName(protoreflect.FullName) (protoreflect.MessageType, error)
}

// optionsOf decodes the options of a descriptor into an empty message. A compiler gives dynamic ones, for which GetExtension would panic.
func optionsOf[M proto.Message](d protoreflect.Descriptor, into M) M {
	if encoded, err := proto.Marshal(d.Options()); err != nil || proto.Unmarshal(encoded, into) != nil {
		proto.Reset(into)
	}
	return into
}

// OptionsOf returns the actor option of a service with its defaults, or nil.
func OptionsOf(service protoreflect.ServiceDescriptor) *cajunv1.Actor {
	return actoroption.Of(optionsOf(service, new(descriptorpb.ServiceOptions)))
}

// Of returns what a service declares, or nil if it is no actor.
func Of(service protoreflect.ServiceDescriptor, types Types) (k *Kind, err error) {
	options := OptionsOf(service)
	if options == nil {
		return nil, nil
	}
	k = &Kind{Names: append([]string{string(service.FullName())}, options.GetAliases()...), TTL: options.GetTtl().AsDuration(),
		HasSQLCopy: options.GetSqlCopy(), Source: service}
	for i := range service.Methods().Len() {
		k.Methods = append(k.Methods, methodOf(service.Methods().Get(i)))
	}
	k.State, err = find(types, options.GetState())
	if k.State == nil {
		return k, err
	}
	k.Indexes = indexesOf(k.State, options)
	rows, err := find(types, options.GetRows())
	if rows != nil {
		k.Collections, err = rowspec.All(rows)
	}
	if history := rowspec.History(options); history != nil {
		k.Collections = append(k.Collections, history)
	}
	return k, err
}

func find(types Types, name string) (protoreflect.MessageDescriptor, error) {
	if name == "" {
		return nil, nil
	}
	message, err := types.FindMessageByName(protoreflect.FullName(name))
	if err != nil {
		return nil, fmt.Errorf("the message %s does not exist: %w", name, err)
	}
	return message.Descriptor(), nil
}

func methodOf(d protoreflect.MethodDescriptor) Method {
	native := optionsOf(d, new(descriptorpb.MethodOptions))
	options := proto.GetExtension(native, cajunv1.E_Method).(*cajunv1.Method)
	m := Method{Name: string(d.Name()), Aliases: options.GetAliases(), IsProcess: options.GetProcess(), Queue: queuespec.Of(options.GetQueue()),
		HidesRequest: CanHide(d.Input()), Versions: Versions{options.GetOldestVersion(), options.GetVersion()}}
	isOneWay := queuespec.IsOneWay(d, options)
	if isOneWay || m.IsProcess {
		m.Request = d.Input()
	}
	if !isOneWay && !d.IsStreamingServer() && native.GetIdempotencyLevel() != descriptorpb.MethodOptions_NO_SIDE_EFFECTS {
		m.Reply = d.Output()
	}
	return m
}

// maxIndexPaths bounds the search for indexed fields, because messages that share types have very many paths.
const maxIndexPaths = 100_000

// indexesOf returns Kind.Indexes. It leaves out the indexes that the generator refuses.
func indexesOf(message protoreflect.MessageDescriptor, options *cajunv1.Actor) map[string]string {
	all := make(map[string]string)
	add := func(fields string, isUnique bool) {
		if name := indexName(message, fields, options.GetHome() != ""); name != "" && isUnique {
			all[index.Unique(name)] = fields
		} else if name != "" {
			all[name] = fields
		}
	}
	type place struct {
		path     string
		messages []protoreflect.MessageDescriptor
	}
	places := []place{{"", []protoreflect.MessageDescriptor{message}}}
	for i := 0; i < min(len(places), maxIndexPaths); i++ {
		at := places[i]
		for _, f := range column.AllFields(at.messages[len(at.messages)-1]) {
			marks := optionsOf(f, new(descriptorpb.FieldOptions))
			path := at.path + string(f.Name())
			if proto.GetExtension(marks, cajunv1.E_Index).(bool) {
				add(path, false)
			}
			if proto.GetExtension(marks, cajunv1.E_Unique).(bool) {
				add(path, true)
			}
			if f.Message() != nil && f.Cardinality() != protoreflect.Repeated && !slices.Contains(at.messages, f.Message()) {
				places = append(places, place{path + ".", append(slices.Clip(at.messages), f.Message())})
			}
		}
	}
	for _, fields := range options.GetIndexes() {
		add(fields, false)
	}
	for _, fields := range options.GetUnique() {
		add(fields, true)
	}
	return all
}

// indexName returns the name of the index over fields such as "phase, address.city", or "" if there can be none.
func indexName(message protoreflect.MessageDescriptor, fields string, hasHomes bool) string {
	var columns []string
	for field := range strings.SplitSeq(fields, ",") {
		field = strings.TrimSpace(field)
		if hasHomes && field == index.HomeField {
			columns = append(columns, state.HomeColumn)
			continue
		}
		var path []protoreflect.FieldDescriptor
		in := message
		for name := range strings.SplitSeq(field, ".") {
			if in == nil || in.Fields().ByName(protoreflect.Name(name)) == nil {
				return ""
			}
			path = append(path, in.Fields().ByName(protoreflect.Name(name)))
			in = path[len(path)-1].Message()
		}
		name, ok := index.Column(path)
		if !ok {
			return ""
		}
		columns = append(columns, name)
	}
	return strings.Join(columns, ",")
}
