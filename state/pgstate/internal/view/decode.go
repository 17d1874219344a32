package view

import (
	"fmt"
	"slices"
	"strings"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/internal/spec/column"
)

const (
	// padding is the number of zero bytes behind a message. They match no tag, and cover the longest step that is not checked: a
	// tag, a length of 127, and a number.
	padding = 160
	// maxDepth is the number of nested messages that a column shows. PostgreSQL's stack ends after some hundred calls.
	maxDepth = 100
	// maxBytes bounds the JSON of the messages and enums in one message. A jsonb has at most 256 MiB.
	maxBytes = 100 << 20
)

// generator writes the functions that decode the states of one kind, or with ofRows the rows of one collection.
type generator struct {
	isUTF8, ofRows bool
	// alsoHidden has fields that another program hides.
	alsoHidden []string
	out        strings.Builder
	// count is the number of functions. nested has the one for each message in a field.
	count  int
	nested map[protoreflect.FullName]string
	// shown and hidden are those of the Definition.
	shown, hidden []string
	// paths replaces ownPaths.
	paths string
}

func (g *generator) newName() string {
	g.count++
	return function(fmt.Sprint(g.count))
}

// fields returns the fields of a message that the view shows, and notes them and the others.
func (g *generator) fields(m protoreflect.MessageDescriptor) (shown []protoreflect.FieldDescriptor) {
	for _, f := range column.AllFields(m) {
		name := FieldName(f)
		if !column.IsShown(f) || slices.Contains(g.alsoHidden, name) {
			g.hidden = append(g.hidden, name)
		} else {
			g.shown, shown = append(g.shown, name), append(shown, f)
		}
	}
	return shown
}

// stateFunction writes a function that returns some fields of an actor's state or of a row, and returns its name.
//
// The function runs with the rights and settings of the reader. It fixes the search path, because a reader could otherwise
// replace get_byte, and see the hidden fields.
func (g *generator) stateFunction(m protoreflect.MessageDescriptor, fields ...protoreflect.FieldDescriptor) string {
	var results []string
	for i, f := range fields {
		results = append(results, fmt.Sprintf("out c%d %s", i+1, sqlType(f)))
	}
	name := g.newName()
	body := g.body(m, fields, "c1 := null; return;")
	settings := "set search_path = pg_catalog, pg_temp"
	if column.IsJSON(fields[0]) {
		settings += " set extra_float_digits = 3" // otherwise the reader's setting rounds numbers in JSON
	}
	parameters := "raw bytea"
	raw := ""
	if !g.ofRows {
		parameters, raw = "stored bytea, apart bytea", fmt.Sprintf(stateBytes, function("size"), function("varint"))
	}
	if strings.Contains(body, "depth") {
		raw += " depth int := 0;"
	}
	fmt.Fprintf(&g.out, "create or replace function %s(%s, %s) language plpgsql stable strict parallel safe cost 300\n"+
		"%s as $f$\ndeclare%s\n%send $f$;\n", name, parameters, strings.Join(results, ", "), settings, raw, body)
	return name
}

// stateBytes declares the variable with the bytes of a state, which are in the actor's record or apart from it.
const stateBytes = ` raw bytea := case when apart <> '' then apart when get_byte(stored, 19) < 128 then substr(stored, 21, get_byte(stored, 19))
  else substr(stored, 20 + %s(substr(stored, 20, 5), 0), %s(substr(stored, 20, 5), 0)::int) end;`

// messageFunction returns the name of a function that decodes the message in a field, which it writes if necessary. The result
// is JSON, or the value in a wrapper. It is null if the bytes are no such message, or the message is too deep or too large.
func (g *generator) messageFunction(of protoreflect.FieldDescriptor) string {
	m := of.Message()
	if name, known := g.nested[m.FullName()]; known {
		return name
	}
	name := g.newName()
	fields := g.fields(m)
	g.nested[m.FullName()] = name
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
	if hasTextKeys(of) {
		pairs = append(pairs, "'escaped'", "coalesce(strpos(c1, chr(92)) > 0 and position(convert_to(c1, 'UTF8') in raw) = 0, false)")
	}
	returns := "jsonb"
	result := build("jsonb_build_object", pairs)
	switch inner := column.Wrapped(of); {
	case inner != nil:
		returns, result = sqlType(inner), orDefault(inner, "c1")
	case m.FullName() == "google.protobuf.Struct", m.FullName() == "google.protobuf.ListValue":
		result = values[0]
	case m.FullName() == "google.protobuf.Value":
		result = "coalesce(" + strings.Join(values[1:], ", ") + ")" // without the field for null
	}
	body := g.body(m, fields, "return null;")
	fmt.Fprintf(&g.out, "create or replace function %s(raw bytea, depth int) returns %s language plpgsql stable strict parallel safe as $f$\n"+
		"declare %s\n%s  return %s;\nend $f$;\n", name, returns, declared, body, result)
	return name
}

func hasTextKeys(f protoreflect.FieldDescriptor) bool {
	return f.IsMap() && f.MapKey().Kind() == protoreflect.StringKind
}

// body returns the declarations and statements that set c1, c2 and so on to some fields of the message in raw. They run giveUp
// if they cannot.
//
// They compare the tag at the position with each field, in the order in which protobuf writes them. So most messages need one
// round of the loop. PL/pgSQL needs a tenth of a microsecond per statement, so there are few of them.
func (g *generator) body(m protoreflect.MessageDescriptor, fields []protoreflect.FieldDescriptor, giveUp string) string {
	var declared, loop, end strings.Builder
	for _, f := range column.AllFields(m) {
		n := slices.Index(fields, f) + 1
		wire := wireOf(f)
		begin := protowire.SizeTag(f.Number())
		next := "at := " + g.behind(wire, begin) + ";" + clearOneof(f, fields)
		switch {
		case n == 0:
			fmt.Fprintf(&loop, "    while %s loop %s end loop;\n", g.hasTag(f, wire), next)
		case f.Cardinality() == protoreflect.Repeated:
			fmt.Fprintf(&declared, "  l%d jsonb[] := '{}';\n", n)
			loop.WriteString(g.repeated(f, n))
			end.WriteString(collect(f, n))
		case f.Message() != nil: // protobuf merges the parts of a message, such as the elements of a former list
			fmt.Fprintf(&declared, "  m%d bytea;\n", n)
			fmt.Fprintf(&loop, "    if %s then m%d := coalesce(m%[2]d, '') || %s; %s end if;\n", g.hasTag(f, wire), n, g.content(f, begin), next)
			fmt.Fprintf(&end, "  c%d := %s;\n", n, g.message(f, fmt.Sprint("m", n)))
			if column.IsJSON(f) {
				fmt.Fprintf(&end, "  %s if used > %d then %s end if;\n", use(fmt.Sprint("c", n)), maxBytes, giveUp)
			}
		default:
			fmt.Fprintf(&loop, "    if %s then c%d := %s; %s end if;\n", g.hasTag(f, wire), n, g.value(f, begin), next)
		}
	}
	if strings.Contains(loop.String()+end.String(), "used := ") { // an initial value costs as much as a statement
		declared.WriteString("  used int := 0;\n")
	}
	return fmt.Sprintf(`%s  at int := 0; before int; behind int; stop int := length(raw); escaped boolean;
begin
  raw := raw || decode(repeat('00', %d), 'hex');
  while at < stop loop
    before := at;
%s    if at = before then at := %s(raw, at); end if;
  end loop;
  if at > stop then %s end if;
%s`, &declared, padding, &loop, function("skip"), giveUp, &end)
}

// clearOneof returns the statements that clear the other fields in the oneof of f, because its last field counts.
func clearOneof(f protoreflect.FieldDescriptor, fields []protoreflect.FieldDescriptor) (statements string) {
	for i, other := range fields {
		switch oneof := f.ContainingOneof(); {
		case oneof == nil || other == f || other.ContainingOneof() != oneof:
		case other.Message() != nil:
			statements += fmt.Sprintf(" m%d := null;", i+1)
		default:
			statements += fmt.Sprintf(" c%d := null;", i+1)
		}
	}
	return statements
}

// use returns the statement that counts the bytes of a value.
func use(value string) string { return "used := used + coalesce(pg_column_size(" + value + "), 0);" }

// repeated returns the statements that add the values of a repeated field at the position to the list with the number n.
func (g *generator) repeated(f protoreflect.FieldDescriptor, n int) string {
	wire := wireOf(f)
	begin := protowire.SizeTag(f.Number())
	add := func(begin int) string {
		statements := fmt.Sprintf("l%d := array_append(l%[1]d, %s); at := %s;", n, asJSON(f, g.value(f, begin)), g.behind(wire, begin))
		if f.Message() != nil || f.Enum() != nil { // a few bytes can become many names
			statements += fmt.Sprintf(" %s if used > %d then at := stop + 1; end if;", use(fmt.Sprintf("l%d[cardinality(l%[1]d)]", n)), maxBytes)
		}
		return statements
	}
	statements := fmt.Sprintf("    while %s loop %s end loop;\n", g.hasTag(f, wire), add(begin))
	if wire == protowire.BytesType || wire == protowire.StartGroupType {
		return statements
	}
	return statements + fmt.Sprintf("    if %s then behind := %s; at := at + %d + %s(raw, at + %[3]d); while at < behind loop %[5]s end loop; "+
		"if at <> behind then at := stop + 1; end if; end if;\n",
		g.hasTag(f, protowire.BytesType), g.behind(protowire.BytesType, begin), begin, function("size"), add(0)) // packed
}

// collect returns the statements that turn the list with the number n into its column.
func collect(f protoreflect.FieldDescriptor, n int) string {
	if !f.IsMap() {
		return fmt.Sprintf("  c%d := to_jsonb(l%[1]d);\n", n)
	}
	statements := fmt.Sprintf("  select coalesce(jsonb_object_agg(e ->> 'key', e -> 'value'), '{}'), bool_or(e -> 'escaped' = 'true') into c%d, escaped "+
		"from unnest(l%[1]d) e where e is not null;\n", n)
	if hasTextKeys(f) {
		statements += fmt.Sprintf("  if escaped then c%d := %s(l%[1]d); end if;\n", n, function("map"))
	}
	return statements
}

// hasTag returns the condition that a field begins at the position.
func (g *generator) hasTag(f protoreflect.FieldDescriptor, wire protowire.Type) string {
	tag := protowire.EncodeTag(f.Number(), wire)
	if tag < 128 {
		return fmt.Sprintf("get_byte(raw, at) = %d", tag)
	}
	return fmt.Sprintf("get_byte(raw, at) = %d and %s(raw, at) = %d", tag&127|128, function("varint"), tag)
}

// varint returns the number that starts begin bytes behind the position.
func (g *generator) varint(begin int) string {
	return fmt.Sprintf("(case when get_byte(raw, at + %[1]d) < 128 then get_byte(raw, at + %[1]d) when get_byte(raw, at + %[2]d) < 128 "+
		"then (get_byte(raw, at + %[1]d) & 127) | (get_byte(raw, at + %[2]d) << 7) else %[3]s(raw, at + %[1]d) end)", begin, begin+1, function("varint"))
}

// content returns the bytes of the string or message whose tag has begin bytes.
func (g *generator) content(f protoreflect.FieldDescriptor, begin int) string {
	if f.Kind() == protoreflect.GroupKind {
		return fmt.Sprintf("substr(raw, at + %d, greatest(%s(raw, at) - at - %d, 0))", begin+1, function("skip"), 2*begin)
	}
	return fmt.Sprintf("case when get_byte(raw, at + %[1]d) < 128 then substr(raw, at + %[2]d, get_byte(raw, at + %[1]d)) "+
		"else substr(raw, at + %[3]d + %[4]s(raw, at + %[1]d), (%[5]s(raw, at + %[1]d) & 1073741823)::int) end",
		begin, begin+2, begin+1, function("size"), function("varint"))
}

// behind returns the position behind a value whose tag has begin bytes.
func (g *generator) behind(wire protowire.Type, begin int) string {
	switch wire {
	case protowire.VarintType:
		return fmt.Sprintf("at + %[1]d + case when get_byte(raw, at + %[1]d) < 128 then 1 when get_byte(raw, at + %[2]d) < 128 then 2 "+
			"else %[3]s(raw, at + %[1]d) end", begin, begin+1, function("size"))
	case protowire.BytesType:
		return fmt.Sprintf("case when get_byte(raw, at + %[1]d) < 128 then at + %[2]d + get_byte(raw, at + %[1]d) else %[3]s(raw, at) end",
			begin, begin+1, function("skip"))
	case protowire.Fixed64Type:
		return fmt.Sprintf("at + %d", begin+8)
	case protowire.Fixed32Type:
		return fmt.Sprintf("at + %d", begin+4)
	}
	return function("skip") + "(raw, at)"
}

// value returns one value of a field, which starts begin bytes behind the position. Like protobuf, it cuts numbers to the size of
// the field, which can have been larger.
func (g *generator) value(f protoreflect.FieldDescriptor, begin int) string {
	call := func(name, argument string) string { return function(name) + "(" + argument + ")" }
	number := g.varint(begin)
	signed32 := "(" + number + "::bigint << 32 >> 32)"
	unsigned32 := "(" + number + " & 4294967295)"
	switch f.Kind() {
	case protoreflect.StringKind: // a text without escapes is ASCII, and needs no check
		size := fmt.Sprintf("get_byte(raw, at + %d)", begin)
		short := fmt.Sprintf("encode(substr(raw, at + %d, %s), 'escape')", begin+2, size)
		return fmt.Sprintf("case when %[1]s < 128 and octet_length(%[2]s) = %[1]s then %[2]s else %[3]s end", size, short, call("string", fmt.Sprint("raw, at + ", begin)))
	case protoreflect.BytesKind:
		return g.content(f, begin)
	case protoreflect.BoolKind:
		return fmt.Sprintf("(get_byte(raw, at + %d) <> 0)", begin)
	case protoreflect.EnumKind:
		cases := "case " + signed32
		for i := range f.Enum().Values().Len() {
			v := f.Enum().Values().Get(i)
			cases += fmt.Sprintf(" when %d then %s", v.Number(), Literal(string(v.Name())))
		}
		return cases + " else " + signed32 + "::text end"
	case protoreflect.Int32Kind:
		return signed32
	case protoreflect.Uint32Kind:
		return unsigned32
	case protoreflect.Sint32Kind:
		return call("zigzag", unsigned32)
	case protoreflect.Int64Kind:
		return number
	case protoreflect.Uint64Kind:
		return call("unsigned", number)
	case protoreflect.Sint64Kind:
		return call("zigzag", number)
	case protoreflect.MessageKind, protoreflect.GroupKind:
		return g.message(f, g.content(f, begin))
	}
	return call(f.Kind().String(), fmt.Sprintf("raw, at + %d", begin)) // a number with a fixed size
}

// message returns the value of a field's message, whose bytes are in raw.
func (g *generator) message(f protoreflect.FieldDescriptor, raw string) string {
	name := column.MessageName(f)
	switch {
	case name == column.Timestamp || name == column.Duration:
		return function(strings.ToLower(string(name.Name()))) + "(" + raw + ")"
	case f.IsMap() || name == "google.protobuf.Value" || column.Wrapped(f) != nil: // these are no level in JSON
		return g.messageFunction(f) + "(" + raw + ", depth)"
	}
	return fmt.Sprintf("%s(%s, nullif(depth, %d) + 1)", g.messageFunction(f), raw, maxDepth) // the function is strict
}
