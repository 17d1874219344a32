package importer

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/descriptorpb"
	"google.golang.org/protobuf/types/dynamicpb"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/bulk/exportfile"
	"github.com/cajun-go/cajun/internal/cluster/declared"
	"github.com/cajun-go/cajun/internal/spec/column"
	"github.com/cajun-go/cajun/internal/store/stateschema"
	"github.com/cajun-go/cajun/runtime/commit/index"
	"github.com/cajun-go/cajun/state"
)

// kind is a kind as its hosts declare it.
type kind struct {
	exportfile.Target
	declared *declared.Kind
	// uniques returns the unique values of a state. It is nil if the kind has none.
	uniques func(key string, encoded []byte) []state.IndexEntry
}

func (c *client) kind(ctx context.Context, name string) (*kind, error) {
	reply, err := ask(ctx, c, c.service.PrepareImport, &adminv1.PrepareImportRequest{Kinds: []string{name}})
	if err != nil {
		return nil, err
	} else if len(reply.GetKinds()) != 1 {
		return nil, errBadAnswer
	}
	k, err := readKind(reply.GetKinds()[0])
	if err != nil {
		return nil, fmt.Errorf("the schema of %s cannot be read: %w", name, err)
	}
	return k, nil
}

func readKind(described *adminv1.ImportKind) (*kind, error) {
	set := new(descriptorpb.FileDescriptorSet)
	if err := proto.Unmarshal(described.GetFiles(), set); err != nil {
		return nil, err
	}
	files, err := protodesc.NewFiles(set)
	if err != nil {
		return nil, err
	}
	found, _ := files.FindDescriptorByName(protoreflect.FullName(described.GetService()))
	service, ok := found.(protoreflect.ServiceDescriptor)
	if !ok {
		return nil, errBadAnswer
	}
	k := &kind{Target: exportfile.Target{Identity: described.GetIdentity(), Home: described.GetHome(), Service: service, Types: dynamicpb.NewTypes(files)}}
	k.MethodIdentities, k.Schemas = described.GetMethodIdentities(), make(declared.Lineage)
	for _, stored := range described.GetSchemas() {
		schema, err := stateschema.Decode(stored.GetSchema())
		if err != nil || schema.GetService() != nil {
			return nil, errBadAnswer
		}
		part := declared.Part(stored.GetPart())
		k.Schemas[part] = append(k.Schemas[part], schema)
	}

	k.declared, err = declared.Of(service, k.Types)
	if err != nil {
		return nil, err
	} else if k.declared == nil {
		return nil, errBadAnswer
	}
	var names []string
	for name := range k.declared.Indexes {
		if strings.HasPrefix(name, state.UniqueMark) {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	if names != nil {
		k.uniques, err = index.Entries(names...)
	}
	return k, err
}

// namesAll reports whether a patch with these names of fields sets all fields of an index, such as "home, address.city".
func (k *kind) namesAll(names []string, fields string) bool {
	for field := range strings.SplitSeq(fields, ",") {
		field = strings.TrimSpace(field)
		isNamed := slices.ContainsFunc(names, func(name string) bool { return strings.HasPrefix(field+".", name+".") })
		if !isNamed && (k.Home == "" || field != index.HomeField) {
			return false
		}
	}
	return true
}

// maxShown is the most characters of a value in an example or a problem.
const maxShown = 60

// describe returns the named fields whose values differ between two encoded messages.
func (k *kind) describe(of protoreflect.MessageDescriptor, paths []*statev1.FieldPath, before, after []byte, isHidden bool) (all []FieldChange, _ error) {
	from := dynamicpb.NewMessage(of)
	to := dynamicpb.NewMessage(of)
	options := proto.UnmarshalOptions{AllowPartial: true}
	err := errors.Join(options.Unmarshal(before, from), options.Unmarshal(after, to))
	if err != nil {
		return nil, fmt.Errorf("a value is no %s: %w", of.FullName(), err)
	}

	for _, path := range paths {
		var a, b protoreflect.Message = from, to
		var names []string
		var f protoreflect.FieldDescriptor
		hides := isHidden
		for _, number := range path.GetNumbers() {
			if f != nil {
				a, b = a.Get(f).Message(), b.Get(f).Message()
			}
			f = a.Descriptor().Fields().ByNumber(protoreflect.FieldNumber(number))
			names, hides = append(names, string(f.Name())), hides || !column.IsShown(f)
			if switchesMember(a, b, f) {
				break
			}
		}
		switch name := strings.Join(names, "."); {
		case a.Has(f) == b.Has(f) && a.Get(f).Equal(b.Get(f)):
		case hides:
			all = append(all, FieldChange{name, "(hidden)", "(hidden)"})
		default:
			all = append(all, FieldChange{name, column.JSON(a, f, k.Types), column.JSON(b, f, k.Types)})
		}
	}
	return all, nil
}

// switchesMember reports whether two messages have different members of a oneof, one of which is f. Then they differ, whatever is in f.
func switchesMember(a, b protoreflect.Message, f protoreflect.FieldDescriptor) bool {
	o := f.ContainingOneof()
	return o != nil && a.WhichOneof(o) != nil && b.WhichOneof(o) != nil && a.Has(f) != b.Has(f)
}

// shortened returns a copy of changes with short values.
func shortened(changes []FieldChange) (all []FieldChange) {
	for _, c := range changes {
		all = append(all, FieldChange{c.Name, shorten(c.Old), shorten(c.New)})
	}
	return all
}

func shorten(text string) string {
	if cut := fmt.Sprintf("%.*s", maxShown, text); len(cut) < len(text) {
		return cut + "..."
	}
	return text
}
