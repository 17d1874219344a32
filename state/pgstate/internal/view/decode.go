package view

import (
	"fmt"
	"slices"
	"strings"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/internal/column"
)

// generator writes the functions that decode the states of one kind.
type generator struct {
	Place
	out strings.Builder
	// count is the number of functions. nested has the one for each message in a field.
	count  int
	nested map[protoreflect.FullName]string
	// shown and hidden are those of the Definition.
	shown, hidden []string
}

func (g *generator) newName() string {
	g.count++
	return fmt.Sprintf("%s.%s%s_%d", Quote(g.Schema), Prefix, ownID, g.count)
}

// note adds the fields of a message to those that are shown and hidden.
func (g *generator) note(m protoreflect.MessageDescriptor) {
	for _, f := range column.AllFields(m) {
		if name := fmt.Sprintf("%s:%d", m.Name(), f.Number()); column.IsHidden(f) {
			g.hidden = append(g.hidden, name)
		} else {
			g.shown = append(g.shown, name)
		}
	}
}

// stateFunction writes a function that returns some fields of an actor's state, and returns its name.
//
// The function runs with the rights and settings of the reader. It fixes the search path, because a reader could otherwise
// replace get_byte, and see the hidden fields.
func (g *generator) stateFunction(m protoreflect.MessageDescriptor, fields ...protoreflect.FieldDescriptor) string {
	var results []string
	for i, f := range fields {
		results = append(results, fmt.Sprintf("out c%d %s", i+1, sqlType(f)))
	}
	name, body := g.newName(), g.body(m, fields)
	fmt.Fprintf(&g.out, `create or replace function %s(stored bytea, apart bytea, %s) language plpgsql stable strict parallel safe cost 300
set search_path = pg_catalog, pg_temp as $f$
declare raw bytea := case when apart <> '' then apart when get_byte(stored, 19) < 128 then substr(stored, 21, get_byte(stored, 19))
  else substr(stored, 20 + %s(substr(stored, 20, 5), 0), %s(substr(stored, 20, 5), 0)::int) end;
%send $f$;
`, name, strings.Join(results, ", "), g.helper("size"), g.helper("varint"), body)
	return name
}

// messageFunction returns the name of a function that decodes the message in a field, which it writes if necessary. The result
// is JSON, or the value in a wrapper.
func (g *generator) messageFunction(of protoreflect.FieldDescriptor) string {
	m := of.Message()
	if name, known := g.nested[m.FullName()]; known {
		return name
	}
	name, fields := g.newName(), column.Fields(m)
	g.nested[m.FullName()] = name
	g.note(m)
	var declared string
	var pairs, values []string
	for i, f := range fields {
		declared += fmt.Sprintf("c%d %s; ", i+1, sqlType(f))
		value := orDefault(f, fmt.Sprintf("c%d", i+1))
		if f.Cardinality() != protoreflect.Repeated {
			value = asJSON(f, value)
		}
		pairs, values = append(pairs, Literal(string(f.Name())), value), append(values, value)
	}
	returns, result := "jsonb", build("jsonb_build_object", pairs)
	switch inner := column.Wrapped(of); {
	case inner != nil:
		returns, result = sqlType(inner), orDefault(inner, "c1")
	case m.FullName() == "google.protobuf.Struct", m.FullName() == "google.protobuf.ListValue":
		result = values[0]
	case m.FullName() == "google.protobuf.Value":
		result = "coalesce(" + strings.Join(values[1:], ", ") + ")" // without the field for null
	}
	body := g.body(m, fields)
	fmt.Fprintf(&g.out, "create or replace function %s(raw bytea) returns %s language plpgsql stable parallel safe as $f$\ndeclare %s\n%s  return %s;\nend $f$;\n",
		name, returns, declared, body, result)
	return name
}

// body returns the declarations and statements that set c1, c2 and so on to some fields of the message in raw.
//
// They compare the tag at the position with each field, in the order in which protobuf writes them. So most messages need one
// round of the loop. PL/pgSQL needs a tenth of a microsecond per statement, so there are few of them.
func (g *generator) body(m protoreflect.MessageDescriptor, fields []protoreflect.FieldDescriptor) string {
	var declared, loop, end strings.Builder
	for _, f := range column.AllFields(m) {
		n, wire, begin := slices.Index(fields, f)+1, wireOf(f), protowire.SizeTag(f.Number())
		next := "at := " + g.behind(wire, begin) + ";"
		for i, other := range fields {
			if oneof := f.ContainingOneof(); oneof != nil && other != f && other.ContainingOneof() == oneof {
				next += fmt.Sprintf(" c%d := null;", i+1) // the last field of a oneof counts
			}
		}
		switch {
		case n == 0:
			fmt.Fprintf(&loop, "    while %s loop %s end loop;\n", g.hasTag(f, wire), next)
		case f.Cardinality() != protoreflect.Repeated:
			fmt.Fprintf(&loop, "    if %s then c%d := %s; %s end if;\n", g.hasTag(f, wire), n, g.value(f, begin), next)
		default:
			fmt.Fprintf(&declared, "  l%d jsonb[] := '{}';\n", n)
			loop.WriteString(g.repeated(f, n))
			if f.IsMap() {
				fmt.Fprintf(&end, "  c%d := (select jsonb_object_agg(e ->> 'key', e -> 'value') from unnest(l%[1]d) e);\n", n)
			} else {
				fmt.Fprintf(&end, "  c%d := to_jsonb(l%[1]d);\n", n)
			}
		}
	}
	return fmt.Sprintf(`%s  at int := 0; before int; behind int; stop int := length(raw); zeros boolean := position(%s in raw) > 0;
begin
  raw := raw || %s; -- matches no tag
  while at < stop loop
    before := at;
%s    if at = before then at := %s(raw, at); end if;
  end loop;
%s`, &declared, bytea("\x00"), bytea("\x00\x00"), &loop, g.helper("skip"), &end)
}

// repeated returns the statements that add the values of a repeated field at the position to the list with the number n.
func (g *generator) repeated(f protoreflect.FieldDescriptor, n int) string {
	wire, begin := wireOf(f), protowire.SizeTag(f.Number())
	add := func(begin int) string {
		return fmt.Sprintf("l%d := array_append(l%[1]d, %s); at := %s;", n, asJSON(f, g.value(f, begin)), g.behind(wire, begin))
	}
	statements := fmt.Sprintf("    while %s loop %s end loop;\n", g.hasTag(f, wire), add(begin))
	if wire == protowire.BytesType || wire == protowire.StartGroupType {
		return statements
	}
	return statements + fmt.Sprintf("    if %s then behind := %s; at := behind - %s(raw, at + %d); while at < behind loop %s end loop; end if;\n",
		g.hasTag(f, protowire.BytesType), g.behind(protowire.BytesType, begin), g.helper("varint"), begin, add(0)) // packed
}

// hasTag returns the condition that a field begins at the position.
func (g *generator) hasTag(f protoreflect.FieldDescriptor, wire protowire.Type) string {
	tag := protowire.EncodeTag(f.Number(), wire)
	if tag < 128 {
		return fmt.Sprintf("get_byte(raw, at) = %d", tag)
	}
	return fmt.Sprintf("get_byte(raw, at) = %d and %s(raw, at) = %d", tag&127|128, g.helper("varint"), tag)
}

// varint returns the number that starts begin bytes behind the position.
func (g *generator) varint(begin int) string {
	return fmt.Sprintf("(case when get_byte(raw, at + %[1]d) < 128 then get_byte(raw, at + %[1]d) when get_byte(raw, at + %[2]d) < 128 "+
		"then (get_byte(raw, at + %[1]d) & 127) | (get_byte(raw, at + %[2]d) << 7) else %[3]s(raw, at + %[1]d) end)", begin, begin+1, g.helper("varint"))
}

// content returns the bytes of the string or message whose tag has begin bytes.
func (g *generator) content(f protoreflect.FieldDescriptor, begin int) string {
	if f.Kind() == protoreflect.GroupKind {
		return fmt.Sprintf("substr(raw, at + %d, %s(raw, at) - at - %d)", begin+1, g.helper("skip"), 2*begin)
	}
	return fmt.Sprintf("case when get_byte(raw, at + %[1]d) < 128 then substr(raw, at + %[2]d, get_byte(raw, at + %[1]d)) "+
		"else substr(raw, at + %[3]d + %[4]s(raw, at + %[1]d), %[5]s(raw, at + %[1]d)::int) end", begin, begin+2, begin+1, g.helper("size"), g.helper("varint"))
}

// behind returns the position behind a value whose tag has begin bytes.
func (g *generator) behind(wire protowire.Type, begin int) string {
	switch wire {
	case protowire.VarintType:
		return fmt.Sprintf("at + %[1]d + case when get_byte(raw, at + %[1]d) < 128 then 1 when get_byte(raw, at + %[2]d) < 128 then 2 "+
			"else %[3]s(raw, at + %[1]d) end", begin, begin+1, g.helper("size"))
	case protowire.BytesType:
		return fmt.Sprintf("case when get_byte(raw, at + %[1]d) < 128 then at + %[2]d + get_byte(raw, at + %[1]d) else %[3]s(raw, at) end",
			begin, begin+1, g.helper("skip"))
	case protowire.Fixed64Type:
		return fmt.Sprintf("at + %d", begin+8)
	case protowire.Fixed32Type:
		return fmt.Sprintf("at + %d", begin+4)
	}
	return g.helper("skip") + "(raw, at)"
}

// value returns one value of a field, which starts begin bytes behind the position.
func (g *generator) value(f protoreflect.FieldDescriptor, begin int) string {
	call := func(function, argument string) string { return function + "(" + argument + ")" }
	switch f.Kind() {
	case protoreflect.StringKind:
		if raw := g.content(f, begin); g.IsUTF8 && f.Syntax() == protoreflect.Proto3 { // otherwise protobuf may accept other bytes
			return fmt.Sprintf("case when zeros and position(%s in %s) > 0 then %s(%[2]s) else convert_from(%[2]s, 'UTF8') end",
				bytea("\x00"), raw, g.helper("text"))
		}
		return call(g.helper("text"), g.content(f, begin))
	case protoreflect.BytesKind:
		return g.content(f, begin)
	case protoreflect.BoolKind:
		return fmt.Sprintf("(get_byte(raw, at + %d) <> 0)", begin)
	case protoreflect.EnumKind:
		cases := "case " + g.varint(begin)
		for i := range f.Enum().Values().Len() {
			v := f.Enum().Values().Get(i)
			cases += fmt.Sprintf(" when %d then %s", v.Number(), Literal(string(v.Name())))
		}
		return cases + " else " + g.varint(begin) + "::text end"
	case protoreflect.Uint64Kind:
		return call(g.helper("unsigned"), g.varint(begin))
	case protoreflect.Sint32Kind, protoreflect.Sint64Kind:
		return call(g.helper("zigzag"), g.varint(begin))
	case protoreflect.Int32Kind, protoreflect.Int64Kind, protoreflect.Uint32Kind:
		return g.varint(begin)
	case protoreflect.MessageKind, protoreflect.GroupKind:
		if name := column.MessageName(f); name == column.Timestamp || name == column.Duration {
			return call(g.helper(strings.ToLower(string(name.Name()))), g.content(f, begin))
		}
		return call(g.messageFunction(f), g.content(f, begin))
	}
	return call(g.helper(f.Kind().String()), fmt.Sprintf("raw, at + %d", begin)) // a number with a fixed size
}

// asJSON returns one value of a field as JSON, in a form that does not depend on the settings of the reader.
func asJSON(f protoreflect.FieldDescriptor, value string) string {
	switch valueType(f) {
	case "jsonb":
		return value
	case "bytea":
		value = "replace(encode(" + value + ", 'base64'), chr(10), '')"
	case "timestamptz":
		value = "to_char((" + value + `) at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"')`
	case "interval":
		value = "extract(epoch from " + value + ")::numeric"
	}
	return "to_jsonb(" + value + ")"
}

// orDefault replaces null with the value that a field has if it is not set.
func orDefault(f protoreflect.FieldDescriptor, value string) string {
	zero := "0"
	switch {
	case f.IsMap():
		zero = "'{}'"
	case f.IsList():
		zero = "'[]'"
	case f.HasPresence():
		return value
	case f.Kind() == protoreflect.StringKind || f.Kind() == protoreflect.BytesKind:
		zero = "''"
	case f.Kind() == protoreflect.BoolKind:
		zero = "false"
	case f.Kind() == protoreflect.EnumKind:
		zero = Literal(string(f.Enum().Values().Get(0).Name()))
	}
	return "coalesce(" + value + ", " + zero + ")"
}

// sqlType returns the type of a field's column.
func sqlType(f protoreflect.FieldDescriptor) string {
	if f.Cardinality() == protoreflect.Repeated {
		return "jsonb"
	}
	return valueType(f)
}

// valueType returns the type of one value of a field.
func valueType(f protoreflect.FieldDescriptor) string {
	if inner := column.Wrapped(f); inner != nil {
		f = inner
	}
	switch column.MessageName(f) {
	case "":
	case column.Timestamp:
		return "timestamptz"
	case column.Duration:
		return "interval"
	default:
		return "jsonb"
	}
	switch f.Kind() {
	case protoreflect.StringKind, protoreflect.EnumKind:
		return "text"
	case protoreflect.BytesKind:
		return "bytea"
	case protoreflect.BoolKind:
		return "boolean"
	case protoreflect.DoubleKind:
		return "float8"
	case protoreflect.FloatKind:
		return "float4"
	case protoreflect.Uint64Kind, protoreflect.Fixed64Kind:
		return "numeric"
	}
	return "bigint"
}

func wireOf(f protoreflect.FieldDescriptor) protowire.Type {
	switch f.Kind() {
	case protoreflect.StringKind, protoreflect.BytesKind, protoreflect.MessageKind:
		return protowire.BytesType
	case protoreflect.GroupKind:
		return protowire.StartGroupType
	case protoreflect.DoubleKind, protoreflect.Fixed64Kind, protoreflect.Sfixed64Kind:
		return protowire.Fixed64Type
	case protoreflect.FloatKind, protoreflect.Fixed32Kind, protoreflect.Sfixed32Kind:
		return protowire.Fixed32Type
	}
	return protowire.VarintType
}
