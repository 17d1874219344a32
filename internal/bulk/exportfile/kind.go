package exportfile

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"

	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/reflect/protoreflect"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/cluster/declared"
	"github.com/cajun-go/cajun/internal/spec/column"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/placement"
)

// Kind is a kind as the state store of an export describes it.
type Kind struct {
	placement.KindInfo
	Schemas declared.Lineage
}

// source is a Kind with the descriptors of its latest schemas.
type source struct {
	Kind
	messages map[declared.Part]protoreflect.MessageDescriptor
	specs    []*rowspec.Spec
}

func newSource(k Kind) (*source, error) {
	s := &source{Kind: k, messages: make(map[declared.Part]protoreflect.MessageDescriptor)}
	if k.Identity == "" || k.Shards < 1 || k.Shards > placement.MaxShards {
		return nil, fmt.Errorf("the kind %q has no name, or a wrong number of shards", k.Identity)
	}
	for part, schemas := range k.Schemas {
		for i, schema := range schemas {
			k.markHidden(schema)
			err := checkSchema(schema)
			if err == nil && (schema.GetService() != nil) != (part == declared.Service) {
				err = errSchema
			}
			if err == nil && i == len(schemas)-1 && part != declared.Service {
				s.messages[part], err = describe(schema)
			}
			if err != nil {
				return nil, fmt.Errorf("%s: %w", part.Name(k.Identity), err)
			}
		}
	}
	return s, s.findCollections()
}

func (s *source) findCollections() error {
	rows := s.messages[declared.Rows]
	if rows == nil {
		return nil
	}
	schemas := s.Schemas[declared.Rows]
	for _, f := range schemas[len(schemas)-1].Messages[0].GetFields() {
		field := rows.Fields().ByNumber(protoreflect.FieldNumber(f.GetNumber()))
		if field == nil || field.Message() == nil {
			return fmt.Errorf("%s: %w", declared.Rows.Name(s.Identity), errSchema)
		}
		spec := &rowspec.Spec{Number: f.GetNumber(), Name: f.GetName(), Field: field, Row: field.Message()}
		for _, number := range f.GetKey() {
			if key := spec.Row.Fields().ByNumber(protoreflect.FieldNumber(number)); key != nil {
				spec.Key = append(spec.Key, key)
			}
		}
		s.specs = append(s.specs, spec)
	}
	return nil
}

// specIn returns the collection with a number, or nil.
func specIn(specs []*rowspec.Spec, number uint32) *rowspec.Spec {
	if i := slices.IndexFunc(specs, func(s *rowspec.Spec) bool { return s.Number == number }); i >= 0 {
		return specs[i]
	}
	return nil
}

// hidesKeys reports whether the keys of a collection may have hidden values. spec may be nil.
func hidesKeys(spec *rowspec.Spec) bool {
	return spec == nil || (spec.Field != nil && column.IsHidden(spec.Field)) || slices.ContainsFunc(spec.Key, column.IsHidden)
}

// service returns the service of the latest program that has stored one, or nil.
func (k Kind) service() *statev1.ServiceSchema {
	if all := k.Schemas[declared.Service]; len(all) > 0 {
		return all[len(all)-1].GetService()
	}
	return nil
}

// Name returns the full name of the kind in the latest program.
func (k Kind) Name() string { return cmp.Or(k.service().GetName(), k.Identity) }

// markHidden gives a schema the marks that it may lack, because they are recorded for the whole kind.
func (k Kind) markHidden(schema *statev1.StateSchema) {
	for _, m := range schema.GetMessages() {
		for _, f := range m.GetFields() {
			f.IsHidden = f.GetIsHidden() || slices.Contains(k.service().GetHiddenFields(), m.GetName()+"."+f.GetName())
		}
	}
}

// hidesRequest reports whether the requests of a method may have hidden values. Whoever has the hash of one can guess a short value.
func (k Kind) hidesRequest(method string) bool {
	m := declared.MethodIn(k.service(), method)
	return m == nil || slices.Contains(k.service().GetHiddenRequests(), m.GetName())
}

func (k Kind) line() (*line, error) {
	l := &line{Type: kindLine, Kind: k.Identity, Names: k.Names, Home: k.Home, Shards: k.Shards, Schemas: make(map[string][]json.RawMessage)}
	for part, schemas := range k.Schemas {
		for _, schema := range schemas {
			// An import needs no options.
			text, err := protojson.MarshalOptions{UseProtoNames: true}.Marshal(declared.WithoutOptions(schema))
			if err != nil {
				return nil, err
			}
			l.Schemas[string(part)] = append(l.Schemas[string(part)], text)
		}
	}
	return l, nil
}

// sourceIn is the reverse of Kind.line.
func sourceIn(l *line) (*source, error) {
	k := Kind{placement.KindInfo{Identity: l.Kind, Names: l.Names, Home: l.Home, Shards: l.Shards}, make(declared.Lineage)}
	for part, texts := range l.Schemas {
		for _, text := range texts {
			schema := new(statev1.StateSchema)
			if err := fromJSON(text, schema); err != nil {
				return nil, fmt.Errorf("%w: %w", errSchema, err)
			}
			k.Schemas[declared.Part(part)] = append(k.Schemas[declared.Part(part)], schema)
		}
	}
	return newSource(k)
}
