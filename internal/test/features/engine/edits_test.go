package engine_test

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"
)

// This file has a model of a proto file and its edits, for TestEditsAreRefusedOrHarmless. Each field, enum value and method has a meaning,
// which no edit changes.

// draft is a proto file. messages has a message for each sort of stored data, and Inner, which the others contain.
type draft struct {
	pkg, service string
	aliases      []string
	isProto2     bool
	messages     map[string]*draftMessage
	colors       []draftField
	methods      []draftMethod
	// names has all names that the kind has had. meanings counts those that were given out.
	names    []string
	meanings int
}

type draftMessage struct {
	name   string
	fields []draftField
	// removed has the numbers of removed fields.
	removed []int
}

// draftField is a field, or a value of an enum.
type draftField struct {
	meaning, number            int
	name, kind, label, options string
	isInOneof                  bool
}

// draftMethod has the message of its sort as its request, or as its reply.
type draftMethod struct {
	sort, name, options string
	aliases, names      []string
	isRemoved           bool
}

var (
	workSorts    = []string{"Message", "Timer", "Queue", "Process", "DeadLetter"}
	messageSorts = slices.Concat([]string{"State", "Row", "Reply", "Inner"}, workSorts)
	scalars      = strings.Fields("int32 int64 uint32 uint64 sint32 sint64 fixed32 sfixed32 fixed64 sfixed64 float double bool string bytes Color")
)

func pick[T any](r *rand.Rand, all []T) T { return all[r.IntN(len(all))] }

func newDraft(r *rand.Rand) *draft {
	d := &draft{pkg: "p0", service: "Bill", isProto2: r.IntN(3) == 0, messages: make(map[string]*draftMessage), names: []string{"p0.Bill"}}
	for _, sort := range messageSorts {
		m := &draftMessage{name: sort}
		for i, kind := range []string{pick(r, scalars), pick(r, scalars), "Color", "Inner"} {
			if f := d.newField(i+1, kind); sort != "Inner" || kind != "Inner" {
				f.label = pick(r, []string{"", "", "", "repeated"})
				m.fields = append(m.fields, f)
			}
		}
		d.messages[sort] = m
	}
	for i := range 3 {
		d.colors = append(d.colors, d.newField(i+1, ""))
	}
	options := map[string]string{"Message": "one_way: true", "Timer": "one_way: true", "Queue": "queue: {strict_order: true}",
		"Process": "process: true", "DeadLetter": "one_way: true retry: {max_attempts: 1}"}
	for _, sort := range append([]string{"Reply"}, workSorts...) {
		d.methods = append(d.methods, draftMethod{sort: sort, name: "Do" + sort, options: options[sort], names: []string{"Do" + sort}})
	}
	return d
}

func (d *draft) newField(number int, kind string) draftField {
	return draftField{name: d.newName("f"), meaning: d.meanings, number: number, kind: kind}
}

func (d *draft) newName(prefix string) string {
	d.meanings++
	return fmt.Sprint(prefix, d.meanings)
}

func (d *draft) clone() *draft {
	c := *d
	c.aliases, c.names, c.colors, c.methods = slices.Clone(d.aliases), slices.Clip(d.names), slices.Clone(d.colors), slices.Clone(d.methods)
	c.messages = make(map[string]*draftMessage)
	for sort, m := range d.messages {
		c.messages[sort] = &draftMessage{m.name, slices.Clone(m.fields), slices.Clip(m.removed)}
	}
	return &c
}

func (d *draft) method(sort string) *draftMethod {
	return &d.methods[slices.IndexFunc(d.methods, func(m draftMethod) bool { return m.sort == sort })]
}

func aliasesText(all []string) (text string) {
	for _, alias := range all {
		text += fmt.Sprintf(" aliases: %q", alias)
	}
	return text
}

// String returns the file. Its method Data writes and reads the state and the row.
func (d *draft) String() string {
	var b strings.Builder
	syntax := "proto3"
	label := ""
	if d.isProto2 {
		syntax = "proto2"
		label = "optional"
	}
	fmt.Fprintf(&b, `syntax = %q; package %s; import "cajun/v1/options.proto"; import "google/protobuf/empty.proto";
service %s {
option (cajun.v1.actor) = {state: "%[2]s.%[4]s" rows: "%[2]s.$Rows" undo: UNDO_RENEW delivery: DELIVERY_EXACTLY_ONCE shards: 1%[5]s};
rpc Data(None) returns (None);
`, syntax, d.pkg, d.service, d.messages["State"].name, aliasesText(d.aliases))
	for _, m := range d.methods {
		request := d.messages[m.sort].name
		reply := "google.protobuf.Empty"
		if m.sort == "Reply" {
			request, reply = reply, request
		}
		if !m.isRemoved {
			fmt.Fprintf(&b, "rpc %s(%s) returns (%s) { option (cajun.v1.method) = {%s%s}; }\n", m.name, request, reply, m.options, aliasesText(m.aliases))
		}
	}
	fmt.Fprintf(&b, "}\nmessage None {}\nmessage $Rows { repeated %s rows = 1 [(cajun.v1.rows).key = \"id\"]; }\nenum Color { NONE = 0;", d.messages["Row"].name)
	for _, c := range d.colors {
		fmt.Fprintf(&b, " %s = %d;", c.name, c.number)
	}
	b.WriteString(" }\n")
	for _, sort := range messageSorts {
		fmt.Fprintf(&b, "message %s { %s int64 id = 1000;", d.messages[sort].name, label)
		oneof := ""
		for _, f := range d.messages[sort].fields {
			text := fmt.Sprintf(" %s %s = %d %s;", strings.Replace(f.kind, "Inner", d.messages["Inner"].name, 1), f.name, f.number, f.options)
			if f.isInOneof {
				oneof += text
			} else if f.label != "" || strings.HasPrefix(f.kind, "map") {
				b.WriteString(" " + f.label + text)
			} else {
				b.WriteString(" " + label + text)
			}
		}
		if oneof != "" {
			b.WriteString(" oneof choice {" + oneof + " }")
		}
		b.WriteString(" }\n")
	}
	return b.String()
}

// An edit changes a draft, in the message m and its field f if it needs some. It returns false if it does not fit.
type edit func(r *rand.Rand, d *draft, m *draftMessage, f *draftField) bool

// edits has the edits by the rules of "buf breaking" that report them, and those of Cajun's options. It lacks the rules about the options of
// other languages, about extensions and required fields, which Cajun's generator refuses or ignores, and about streams, which store nothing.
func edits() map[string]edit {
	all := fieldEdits()
	for _, more := range []map[string]edit{typeEdits(), serviceEdits()} {
		for name, e := range more {
			all[name] = e
		}
	}
	return all
}

func fieldEdits() map[string]edit {
	isPlain := func(f *draftField) bool { return f.options == "" && !f.isInOneof && !strings.HasPrefix(f.kind, "map") }
	return map[string]edit{
		"FIELD_NO_DELETE": func(_ *rand.Rand, _ *draft, m *draftMessage, f *draftField) bool {
			number := f.number
			m.removed, m.fields = append(m.removed, number), slices.DeleteFunc(m.fields, func(f draftField) bool { return f.number == number })
			return true
		},
		"FIELD_NO_DELETE_UNLESS_NUMBER_RESERVED": func(r *rand.Rand, d *draft, _ *draftMessage, _ *draftField) bool {
			for _, sort := range messageSorts {
				if m := d.messages[sort]; len(m.removed) > 0 {
					m.fields = append(m.fields, d.newField(m.removed[0], pick(r, scalars)))
					m.removed = m.removed[1:]
					return true
				}
			}
			return false
		},
		"FIELD_NO_DELETE_UNLESS_NAME_RESERVED": func(r *rand.Rand, d *draft, m *draftMessage, f *draftField) bool {
			added := d.newField(f.number, f.kind)
			f.number = d.meanings
			if r.IntN(2) == 0 {
				m.fields = append(m.fields, added)
			}
			return true
		},
		"FIELD_SAME_NAME": func(r *rand.Rand, d *draft, m *draftMessage, f *draftField) bool {
			if other := &m.fields[r.IntN(len(m.fields))]; other != f {
				f.number, other.number = other.number, f.number
			} else {
				f.name = d.newName("f")
			}
			return true
		},
		"FIELD_SAME_TYPE, FIELD_WIRE_COMPATIBLE_TYPE": func(r *rand.Rand, _ *draft, _ *draftMessage, f *draftField) bool {
			f.kind = pick(r, scalars)
			return isPlain(f)
		},
		"FIELD_SAME_CARDINALITY": func(r *rand.Rand, _ *draft, _ *draftMessage, f *draftField) bool {
			fits := isPlain(f)
			before := f.label
			if f.label = pick(r, []string{"", "optional", "repeated", "map"}); f.label == "map" {
				f.label = ""
				f.kind = "map<int32, " + f.kind + ">"
			}
			return fits && (f.label != before || !isPlain(f))
		},
		"FIELD_SAME_ONEOF, ONEOF_NO_DELETE": func(_ *rand.Rand, _ *draft, m *draftMessage, f *draftField) bool {
			for i := range m.fields {
				if other := &m.fields[i]; other.label == "" && !strings.HasPrefix(other.kind, "map") && other.number >= f.number {
					other.isInOneof = !other.isInOneof
				}
			}
			return true
		},
		"FIELD_SAME_DEFAULT": func(_ *rand.Rand, d *draft, _ *draftMessage, f *draftField) bool {
			fits := d.isProto2 && isPlain(f) && f.label != "repeated" && strings.ContainsAny(f.kind, "36")
			f.options = "[default = 5]"
			return fits
		},
		"FIELD_SAME_JSON_NAME": func(_ *rand.Rand, d *draft, _ *draftMessage, f *draftField) bool {
			fits := f.options == ""
			f.options = fmt.Sprintf("[json_name = %q]", d.newName("j"))
			return fits
		},
		"a new field": func(r *rand.Rand, d *draft, m *draftMessage, _ *draftField) bool {
			m.fields = append(m.fields, d.newField(d.meanings+1, pick(r, scalars)))
			return true
		},
	}
}

func typeEdits() map[string]edit {
	return map[string]edit{
		"ENUM_VALUE_NO_DELETE": func(r *rand.Rand, d *draft, _ *draftMessage, _ *draftField) bool {
			i := r.IntN(len(d.colors))
			d.colors = slices.Delete(d.colors, i, i+1)
			return len(d.colors) > 0
		},
		"ENUM_VALUE_NO_DELETE_UNLESS_NUMBER_RESERVED": func(_ *rand.Rand, d *draft, _ *draftMessage, _ *draftField) bool {
			for number := 1; number <= 3; number++ {
				if !slices.ContainsFunc(d.colors, func(c draftField) bool { return c.number == number }) {
					d.colors = append(d.colors, d.newField(number, ""))
					return true
				}
			}
			return false
		},
		"ENUM_VALUE_SAME_NAME": func(r *rand.Rand, d *draft, _ *draftMessage, _ *draftField) bool {
			if a, b := &d.colors[0], &d.colors[r.IntN(len(d.colors))]; a != b {
				a.number, b.number = b.number, a.number
			} else {
				a.name = d.newName("f")
			}
			return true
		},
		"MESSAGE_NO_DELETE": func(_ *rand.Rand, d *draft, m *draftMessage, _ *draftField) bool {
			m.name = d.newName("M")
			return true
		},
		"RPC_SAME_REQUEST_TYPE, RPC_SAME_RESPONSE_TYPE": func(r *rand.Rand, d *draft, m *draftMessage, _ *draftField) bool {
			m.name = d.newName("M")
			for i := range m.fields {
				m.fields[i].number = 1 + (i+1)%len(m.fields)
			}
			m.removed = nil
			return len(m.fields) > 1
		},
		"FILE_SAME_SYNTAX, ENUM_SAME_TYPE": func(_ *rand.Rand, d *draft, _ *draftMessage, _ *draftField) bool {
			d.isProto2 = !d.isProto2
			return !strings.Contains(d.String(), "default =")
		},
	}
}

func serviceEdits() map[string]edit {
	renameKind := func(rename func(d *draft)) edit {
		return func(r *rand.Rand, d *draft, _ *draftMessage, _ *draftField) bool {
			if r.IntN(3) > 0 {
				d.aliases = append(d.aliases, d.pkg+"."+d.service)
			} else {
				d.aliases = nil
			}
			rename(d)
			d.names = append(d.names, d.pkg+"."+d.service)
			return true
		}
	}
	return map[string]edit{
		"FILE_SAME_PACKAGE, PACKAGE_NO_DELETE": renameKind(func(d *draft) { d.pkg = d.newName("p") }),
		"SERVICE_NO_DELETE":                    renameKind(func(d *draft) { d.service = d.newName("S") }),
		"RPC_NO_DELETE": func(r *rand.Rand, d *draft, _ *draftMessage, _ *draftField) bool {
			m := &d.methods[r.IntN(len(d.methods))]
			switch choice := r.IntN(4); {
			case choice < 2 || m.sort == "Reply": // without an alias, that would be another method with other idempotency keys
				m.aliases = append(slices.Clip(m.aliases), m.name)
			case choice == 2:
				m.aliases = nil
			default:
				m.isRemoved = true
			}
			m.name = d.newName("Do")
			m.names = append(slices.Clip(m.names), m.name)
			return true
		},
		"forgotten aliases are added": func(_ *rand.Rand, d *draft, _ *draftMessage, _ *draftField) bool {
			before := d.String()
			d.aliases = d.names[: len(d.names)-1 : len(d.names)-1]
			for i, m := range d.methods {
				d.methods[i].aliases, d.methods[i].isRemoved = m.names[:len(m.names)-1], false
			}
			return d.String() != before
		},
		"aliases are removed": func(_ *rand.Rand, d *draft, _ *draftMessage, _ *draftField) bool {
			before := d.String()
			for i := range d.methods {
				d.methods[i].aliases = nil
			}
			d.aliases = nil
			return d.String() != before
		},
		"options of a method": func(r *rand.Rand, d *draft, _ *draftMessage, _ *draftField) bool {
			m := d.method(pick(r, workSorts))
			m.options = pick(r, []string{"", "one_way: true", "queue: {}", "process: true", "process: true queue: {at_once: 2}"})
			return true
		},
	}
}

// fill sets the fields of a message of a sort to values that narrower types cannot hold. It leaves some unset, for their defaults.
func (d *draft) fill(r *rand.Rand, sort string, m protoreflect.Message) {
	m.Set(m.Descriptor().Fields().ByName("id"), protoreflect.ValueOfInt64(1))
	for _, f := range d.messages[sort].fields {
		field := m.Descriptor().Fields().ByNumber(protoreflect.FieldNumber(f.number))
		switch {
		case r.IntN(6) == 0:
		case field.IsList():
			list := m.Mutable(field).List()
			list.Append(d.value(r, field, list.NewElement()))
			list.Append(d.value(r, field, list.NewElement()))
		default:
			m.Set(field, d.value(r, field, m.NewField(field)))
		}
	}
}

func (d *draft) value(r *rand.Rand, f protoreflect.FieldDescriptor, zero protoreflect.Value) protoreflect.Value {
	var v any
	switch zero.Interface().(type) {
	case protoreflect.Message:
		d.fill(r, "Inner", zero.Message())
		return zero
	case protoreflect.EnumNumber:
		v = protoreflect.EnumNumber(pick(r, d.colors).number)
	case bool:
		v = true
	case int32:
		v = math.MinInt32 + r.Int32N(9)
	case int64:
		v = math.MinInt64 + r.Int64N(9)
	case uint32:
		v = math.MaxUint32 - r.Uint32N(9)
	case uint64:
		v = math.MaxUint64 - r.Uint64N(9)
	case float32:
		v = r.Float32()
	case float64:
		v = r.Float64()
	case string:
		v = fmt.Sprint("text ", f.Number())
	default:
		v = []byte{0xff, byte(f.Number())}
	}
	return protoreflect.ValueOf(v)
}

// meaning is what the fields of a message say, by their meanings. An enum value stands there as its number, and as its meaning if it has one.
type meaning map[string]string

func (d *draft) read(sort string, m protoreflect.Message) meaning {
	all := make(meaning)
	d.readInto(all, "", sort, m)
	return all
}

func (d *draft) readInto(all meaning, path, sort string, m protoreflect.Message) {
	for _, f := range d.messages[sort].fields {
		field := m.Descriptor().Fields().ByNumber(protoreflect.FieldNumber(f.number))
		at := fmt.Sprint(path, "/", f.meaning)
		var values []protoreflect.Value
		switch v := m.Get(field); {
		case field.IsMap():
			all[at+" count"] = fmt.Sprint(v.Map().Len())
			continue
		case field.IsList():
			for i := range v.List().Len() {
				values = append(values, v.List().Get(i))
			}
		case m.Has(field) || field.HasDefault():
			values = append(values, v)
		}
		all[at+" count"] = fmt.Sprint(len(values))
		for i, v := range values {
			switch at := fmt.Sprint(at, "[", i, "]"); v := v.Interface().(type) {
			case protoreflect.Message:
				d.readInto(all, at, "Inner", v)
			case protoreflect.EnumNumber:
				if c := slices.IndexFunc(d.colors, func(c draftField) bool { return c.number == int(v) }); c >= 0 {
					all[at+" color"] = fmt.Sprint(d.colors[c].meaning)
				}
				all[at] = fmt.Sprint(v)
			case bool:
				all[at] = "1"
			case []byte:
				all[at] = string(v)
			default:
				all[at] = fmt.Sprint(v)
			}
		}
	}
}

// differsFrom returns the first thing that both messages have a field for, and that differs. A new field must be empty.
func (got meaning) differsFrom(want meaning) string {
	for at, value := range got {
		if stored, had := want[at]; (had && stored != value) || (!had && strings.HasSuffix(at, " count") && value != "0") {
			return fmt.Sprintf("%s is %q, and was %q", at, value, stored)
		}
	}
	return ""
}
