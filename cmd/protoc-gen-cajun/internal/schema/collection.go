package schema

import (
	"slices"

	"google.golang.org/protobuf/compiler/protogen"
	"google.golang.org/protobuf/reflect/protoreflect"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/internal/rowspec"
)

// Collection is a field of the message with an actor's collections.
type Collection struct {
	GoName string
	Number int
	Row    Message
	// Key has the Go types of the key's fields.
	Key   []Message
	IsLog bool
}

// collections returns the message with the collections of an actor, or nil, and its fields.
func (p *protoFiles) collections(in where, options *cajunv1.Actor) (*Message, []Collection) {
	if options.GetRows() == "" {
		return nil, nil
	}
	m := p.messages[protoreflect.FullName(options.GetRows())]
	if m == nil || options.GetState() == "" {
		in.at("rows").refuse("rows needs the full name of a message, and the option state")
		return nil, nil
	}
	var all []Collection
	for _, field := range m.Fields {
		spec, err := rowspec.Of(field.Desc)
		if err != nil {
			atField(field, cajunv1.E_Rows, in.found).refuse("%v", err)
			continue
		}
		c := Collection{GoName: field.GoName, Number: int(field.Desc.Number()), Row: p.message(field.Message), IsLog: spec.IsLog()}
		for _, k := range spec.Key {
			i := slices.IndexFunc(field.Message.Fields, func(f *protogen.Field) bool { return f.Desc == k })
			c.Key = append(c.Key, p.valueType(field.Message.Fields[i]))
		}
		all = append(all, c)
	}
	return new(p.message(m)), all
}
