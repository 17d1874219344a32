package schema

import (
	"errors"

	"google.golang.org/protobuf/compiler/protogen"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/descriptorpb"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
)

// history is the name of the collection that the option history adds.
const history = "history"

// collections returns the message with the collections of an actor, or nil, and its fields.
func (p *protoFiles) collections(in where, options *cajunv1.Actor) (*Message, []Collection) {
	at := in.at("rows")
	name := options.GetRows()
	m := p.named(at, name, "Rows")
	switch {
	case m == nil:
		return nil, nil
	case options.GetState() == "":
		at.refuse("rows are stored with the state, but the actor has none: set state, which may be an empty message")
	case options.GetState() == name:
		at.refuse("rows and state name the same message: declare the collections in a message of their own, such as %sRows", in.subject)
		return nil, nil
	case len(m.Fields) == 0 && m.Desc.ReservedRanges().Len() == 0:
		at.refuse("rows %q has no collections: add a repeated field with the option (cajun.v1.rows), or remove rows", name)
	case len(m.Fields) > rowspec.MaxCollections:
		at.refuse("rows %q has %d collections: keep at most %d, or divide them among several actor types", name, len(m.Fields),
			rowspec.MaxCollections)
	}
	var all []Collection
	for _, field := range m.Fields {
		if options.GetHistory() && field.Desc.Name() == history {
			in.at("history").refuse("history adds a collection with this name, and %s has one, too: rename its field", m.Desc.Name())
		}
		if c, ok := p.collection(field, in.found); ok {
			all = append(all, c)
		}
	}
	return new(p.message(m)), all
}

// collection reads one collection. It reports false after a problem.
func (p *protoFiles) collection(field *protogen.Field, found *Problems) (Collection, bool) {
	in := atField(field, cajunv1.E_Rows, found)
	in.refuseUnknown(rowspec.OptionsOf(field.Desc))
	spec, err := rowspec.Of(field.Desc)
	if err != nil {
		if mistake, ok := errors.AsType[*rowspec.Error](err); ok && mistake.Option != "" {
			in = in.at(mistake.Option)
		}
		in.refuse("%v", err)
		return Collection{}, false
	}
	c := Collection{GoName: field.GoName, Number: int(spec.Number), Comment: remark(field.Comments), Row: p.message(field.Message),
		Deprecated: field.Desc.Options().(*descriptorpb.FieldOptions).GetDeprecated(), IsLog: spec.IsLog()}
	for _, k := range spec.Key {
		c.Key, c.KeyNames = append(c.Key, p.valueType(field.Message.Fields[k.Index()])), append(c.KeyNames, string(k.Name()))
	}
	return c, true
}

// refuseHistory refuses options of the history that would have no effect.
func refuseHistory(in where, options *cajunv1.Actor) {
	if options.GetHistory() && options.GetState() == "" {
		in.at("history").refuse("history lists the changes of the state, but the actor has none: set state, or remove history")
	}
	if at := in.at("history_ttl"); at.lifetime(options.GetHistoryTtl()) > 0 && !options.GetHistory() {
		at.refuse("history_ttl has no effect without a history: write history: true, or remove history_ttl")
	}
}

// rowsOf returns the message with the collections of an actor, or nil.
func (p *protoFiles) rowsOf(service *protogen.Service) *protogen.Message {
	return p.messages[protoreflect.FullName(actorOptions(service).GetRows())]
}

// filesOfRows lists the files whose types the code for the collections in a message names. The message may be nil.
func (p *protoFiles) filesOfRows(rows *protogen.Message) (used []*protogen.File) {
	if rows == nil {
		return nil
	}
	for _, field := range rows.Fields {
		if spec, err := rowspec.Of(field.Desc); err == nil {
			used = append(used, p.declaring(field.Message))
			for _, k := range spec.Key {
				if k.Enum() != nil {
					used = append(used, p.gen.FilesByPath[k.Enum().ParentFile().Path()])
				}
			}
		}
	}
	return append(used, p.declaring(rows))
}

// refuseUnusedCollections refuses the option (cajun.v1.rows) in states and rows, and on other fields that belong to an actor and are
// no collections. A message in a file without actors can have the collections of an actor in another directory.
func refuseUnusedCollections(protos *protoFiles, found *Problems) {
	used := make(messageSet)
	stored := make(messageSet)
	suspects := make(messageSet)
	protos.eachActor(func(file *protogen.File, service *protogen.Service) {
		state := protos.messages[protoreflect.FullName(actorOptions(service).GetState())]
		rows := protos.rowsOf(service)
		used[rows] = true
		if state != rows { // otherwise the actor's option is already reported
			stored.add(state)
		}
		if rows != nil {
			for _, field := range rows.Fields {
				stored.add(field.Message)
			}
		}
		for _, method := range service.Methods {
			suspects.add(method.Input, method.Output)
		}
		if file.Generate && (rows != nil || actorOptions(service).GetRows() == "") { // a wrong name is already reported
			suspects.add(allMessages(file.Messages)...)
		}
	})
	for _, m := range protos.messages {
		for _, field := range m.Fields {
			switch in := atField(field, cajunv1.E_Rows, found); {
			case rowspec.OptionsOf(field.Desc) == nil:
			case stored[m]:
				in.refuse("a state or a row cannot contain a collection: move the field into the message that the actor's option rows " +
					"names, or remove (cajun.v1.rows)")
			case suspects[m] && !used[m] && protos.declaring(m).Generate:
				in.refuse("no actor has this collection: write rows: %q in its actor option, or remove (cajun.v1.rows). "+
					"If that actor is in another directory, move %s into a file without actors", m.Desc.FullName(), m.Desc.Name())
			}
		}
	}
}

type messageSet map[*protogen.Message]bool

// add adds messages, and those that they contain. It skips nil.
func (s messageSet) add(messages ...*protogen.Message) {
	for _, m := range messages {
		if m != nil && !s[m] {
			s[m] = true
			for _, field := range m.Fields {
				s.add(field.Message)
			}
		}
	}
}
