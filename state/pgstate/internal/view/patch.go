package view

import (
	_ "embed"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/internal/spec/column"
)

// Decoding a large state costs ten times as much as storing it. So a commit patches the row of such a state in a copy: it compares the
// bytes with those of the earlier state, and decodes only the fields, elements and entries that differ. A column that stays is not
// written again, because it keeps its pointer into TOAST.
//
// That needs a row with the values of the earlier state. A row has them unless it is in the backlog, a pass is due, or the transaction
// has already written it. In these cases, and for all bytes that are unusual, the commit decodes the whole state.

//go:embed patch.sql
var patchHelpers string

const (
	// minPatched is the size in bytes from which a state is patched, and minPatchedField that from which a field is. Smaller ones are
	// faster to decode.
	minPatched, minPatchedField = 4096, 1024
	// maxPatchedFields bounds the fields in one message, and maxPatchedDepth the nested messages, that a patch looks at.
	maxPatchedFields, maxPatchedDepth = 2000, 8
	// maxPatchedBytes bounds a patched column, so that no decoder would have given it up. Decoders count up to four times its size.
	maxPatchedBytes = maxBytes / 8
)

// behindValue returns the expression for the position behind a value in the loops of patch.sql. It calls no function for less than 16 KiB.
func behindValue() string {
	return `case when has_length and get_byte(raw, at + size) < 128 then at + size + 1 + get_byte(raw, at + size)
      when has_length and get_byte(raw, at + size + 1) < 128 then at + size + 2 + (get_byte(raw, at + size) & 127) + (get_byte(raw, at + size + 1) << 7)
      else ` + function("skip") + "(raw, at) end"
}

// shape tells the function compare about a shown field.
type shape struct {
	Name string `json:"name"`
	// Sort is "list", "map" or "message" if the field can be patched in parts. Of is the full name of that message.
	Sort string                `json:"sort,omitempty"`
	Of   protoreflect.FullName `json:"of,omitempty"`
	// Rivals has the numbers of the other fields in its oneof, as an array of PostgreSQL.
	Rivals string `json:"rivals,omitempty"`
}

// shapes has the shapes of the fields of some messages.
type shapes map[protoreflect.FullName]map[protoreflect.FieldNumber]shape

// addShapes adds a message, and those in its fields.
func (g *generator) addShapes(all shapes, m protoreflect.MessageDescriptor) {
	if all[m.FullName()] != nil {
		return
	}
	all[m.FullName()] = make(map[protoreflect.FieldNumber]shape)
	for _, f := range g.fields(m) {
		s := shape{Name: string(f.Name()), Rivals: rivals(f)}
		switch {
		case f.IsMap():
			s.Sort = "map"
		case wireOf(f) != protowire.BytesType:
		case f.IsList():
			s.Sort = "list"
		case column.IsJSON(f) && f.Message().ParentFile().Package() != "google.protobuf": // their JSON has other forms
			s.Sort, s.Of = "message", f.Message().FullName()
			g.addShapes(all, f.Message())
		}
		all[m.FullName()][f.Number()] = s
	}
}

// rivals returns shape.Rivals.
func rivals(f protoreflect.FieldDescriptor) string {
	oneof := f.ContainingOneof()
	if oneof == nil {
		return ""
	}
	var numbers []string
	for i := range oneof.Fields().Len() {
		if other := oneof.Fields().Get(i); other != f {
			numbers = append(numbers, fmt.Sprint(other.Number()))
		}
	}
	return "{" + strings.Join(numbers, ",") + "}"
}

// patchFunctions has the placeholders of copyFunctions, and follows their rules for the search path. patch is write with the earlier states.
// These are null for the rows that it must not patch. The age of a row is only positive if an earlier transaction has written it.
const patchFunctions = `
create function {own}patch_row(one {c}row, earlier bytea) returns boolean language plpgsql set search_path = pg_catalog, pg_temp as $write$
#variable_conflict use_column
<<own>> declare stored record; difference record; fresh record; gone record; keeps boolean[];
begin
  if earlier is null or one.value is null then return false; end if;
  if earlier = one.value then return true; end if;
  perform {c}in_time(0);
  select {stored} into stored from {table} c where (c._cajun_part, c._cajun_name) = (($1).part, ($1).name) and age(c.xmin) > 0
    and exists (select from {c}list l where l.id = '{copy}' and l.after_part is null)
    and not exists (select from {c}backlog b where (b.id, b.part, b.name) = ('{copy}', ($1).part, ($1).name));
  if not found then return false; end if;
  difference := {f}compare(earlier, one.value, {shapes}, {message}, 0);
  if difference.edits is null then return false; end if;
  select * into strict fresh from {own}decode(array[(one.part, one.name, null, difference.fresh)::{c}row], 0);
  if difference.gone = '' then
    gone := fresh;
  else
    select * into strict gone from {own}decode(array[(one.part, one.name, null, difference.gone)::{c}row], 0);
  end if;
  keeps := array[{keeps}];
  {merges}
  if {differs} then
    perform set_config('search_path', {c}owners_path(), true);
    update {table} c set {changes} where c._cajun_part operator(pg_catalog.=) ($1).part and c._cajun_name operator(pg_catalog.=) ($1).name;
  end if;
  return true;
end $write$;
create function {own}patch(batch {c}row[], earlier bytea[]) returns boolean language plpgsql set search_path = pg_catalog, pg_temp as $write$
declare one {c}row; n int := 0; rest {c}row[] := '{}';
begin
  lock table {table} in row exclusive mode;
  perform {c}check({table name}::regclass);
  foreach one in array batch loop
    n := n + 1;
    continue when {own}patch_row(one, earlier[n]);
    rest := rest || one;
  end loop;
  if cardinality(rest) > 0 then
    perform {own}write(rest, 0);
  end if;
  return true;
end $write$;`

// patching returns the statements that create patchFunctions for the shown fields of a state, whose columns are the last ones. It returns
// "" if these fields cannot be large.
func (g *generator) patching(state protoreflect.MessageDescriptor, fields []protoreflect.FieldDescriptor, columns []Column) string {
	canBeLarge := func(f protoreflect.FieldDescriptor) bool {
		return f.IsList() || column.IsJSON(f) || wireOf(f) == protowire.BytesType
	}
	if !slices.ContainsFunc(fields, canBeLarge) {
		return ""
	}
	all := make(shapes)
	g.addShapes(all, state)
	encoded, _ := json.Marshal(all) // it has only texts and numbers

	var stored, keeps, merges, differs, changes []string
	for i, f := range fields {
		at := len(columns) - len(fields) + i
		fill := strings.NewReplacer("{column}", Quote(columns[at].Name), "{result}", fmt.Sprint(Prefix, at), "{n}", fmt.Sprint(i+1),
			"{edit}", "difference.edits -> "+Literal(string(f.Name())), "{max}", fmt.Sprint(maxPatchedBytes)).Replace
		stored = append(stored, fill("c.{column} as {result}"))
		keeps = append(keeps, fill("({edit} = 'true') is true"))
		differs = append(differs, fill("case when keeps[{n}] then false else record_image_ne(row(stored.{result}), row(fresh.{result})) end"))
		changes = append(changes, fill("{column} = case when own.keeps[{n}] then c.{column} else own.fresh.{result} end"))
		if all[state.FullName()][f.Number()].Sort != "" {
			// The empty path unpacks the column once.
			merges = append(merges, fill(`if {edit} <> 'true' then
    fresh.{result} := {f}merge(stored.{result} #> '{}', fresh.{result}, case when difference.gone <> '' then gone.{result} end, {edit});
    if (pg_column_size(fresh.{result}) <= {max}) is not true then return false; end if;
  end if;`))
		}
	}
	sql := strings.NewReplacer("{shapes}", Literal(string(encoded)), "{message}", Literal(string(state.FullName())),
		"{stored}", strings.Join(stored, ", "), "{keeps}", strings.Join(keeps, ", "), "{merges}", strings.Join(merges, "\n  "),
		"{differs}", "("+strings.Join(differs, " or ")+")", "{changes}", strings.Join(changes, ", ")).Replace(patchFunctions)
	return strings.ReplaceAll(sql, "{f}", function(""))
}
