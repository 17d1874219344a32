package view

import (
	"bytes"
	_ "embed"
	"fmt"
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/internal/spec/column"
	"github.com/cajun-go/cajun/state"
)

// A copy is the table of the option sql_copy. Triggers on the store's tables write it, so nodes of all releases keep it exact. It has
// decoders of its own. Its table is only altered, so it keeps what administrators have added.
//
// A commit never fails for a copy. Rows that it cannot write go to a backlog, and the nodes write them later. A new or altered copy
// gets a pass over all rows. The views read the private view Chosen. That reads the table while it is exact, and else the view Decoded.

//go:embed copy.sql
var copySQL string

// CopyPrefix begins the names of all that copies need, except for their tables and views.
const CopyPrefix = "_copy_"

// writer begins the application_name with which Cajun writes a copy. writerHere is that name. A trigger that such a write runs has another depth.
const (
	writer     = "'cajun sql_copy'"
	writerHere = "(" + writer + " || pg_trigger_depth()::text)"
)

// headerRow begins the name of the row beside an actor's record that has a CollectionHeader.
const headerRow = "r/"

// entry has the settings of the functions that other roles call.
const entry = "security definer set search_path = pg_catalog, pg_temp set enable_seqscan = off set enable_bitmapscan = off set jit = off " +
	"set plan_cache_mode = force_generic_plan"

// CopyOf names the kind or the collection of a copy.
type CopyOf struct {
	Kind []byte
	// Number is that of the collection, or 0.
	Number uint32
}

// CopyFor returns the CopyOf for a table.
func CopyFor(t state.Table) CopyOf {
	if t.Collection == nil {
		return CopyOf{Kind: []byte(t.Kind)}
	}
	return CopyOf{[]byte(t.Kind), t.Collection.Number}
}

// ID identifies the copy in its store.
func (o CopyOf) ID() string { return hash(fmt.Sprintf("%s/%d", o.Kind, o.Number)) }

// Is reports whether two values name the same copy.
func (o CopyOf) Is(other CopyOf) bool {
	return o.Number == other.Number && bytes.Equal(o.Kind, other.Kind)
}

// Flag returns the name of the table that has a row while the copy is behind. It is unlogged, so no publication has it.
func (o CopyOf) Flag() string { return CopyPrefix + o.ID() + "_behind" }

// SharedByCopies returns the statements that create or replace what all copies of a store share.
func SharedByCopies(store string, all []CopyOf) string {
	prefix := Quote(store) + "." + CopyPrefix
	var kinds []string
	calls := ""
	ofKind := "case when false then ''"
	ofCollection := "case when false then ''"
	for _, o := range all {
		if o.Number == 0 {
			calls += fmt.Sprintf("if patches and id = '%s' then return %s%[1]s_patch(batch, earlier); end if;\n  ", o.ID(), prefix)
		}
		calls += fmt.Sprintf("if id = '%s' then return %s%[1]s_write(batch, tries); end if;\n  ", o.ID(), prefix)
		if kind := bytea(string(o.Kind)); o.Number == 0 {
			kinds, ofKind = append(kinds, kind), ofKind+fmt.Sprintf(" when kind = %s then '%s'", kind, o.ID())
		} else {
			ofCollection += fmt.Sprintf(" when collection >> 32 = %d and kind = %s then '%s'", o.Number, kind, o.ID())
		}
	}
	return strings.NewReplacer("{c}", prefix, "{s}", Quote(store), "{schema name}", Literal(store), "{state row}", bytea(stateRowName),
		"{writer}", writer, "{writer here}", writerHere, "{batch}", "200", "{min patched}", fmt.Sprint(minPatched),
		"{header row}", bytea(headerRow), "{end of keys}", bytea(state.EndOfKeys),
		"{calls}", calls, "{kinds}", "array["+strings.Join(kinds, ", ")+"]::bytea[]",
		"{id of kind}", ofKind+" end", "{id of collection}", ofCollection+" end",
		"{entry}", entry).Replace(strings.NewReplacer("{write changes}", writeChanges, "{may differ}", mayDiffer).Replace(copySQL))
}

// mayDiffer selects the actors for writeChanges. It leaves large states to patch, because it would unpack them once more.
const mayDiffer = "case when length(before) < {min patched} then value is distinct from before else true end"

// writeChanges is the call of write for a group of actors with the columns value and before. The latter is their earlier state, if it is known.
const writeChanges = `{c}write({id of kind}, array_agg((shard, key, null, value)::{c}row), 0,
      case when max(length(before)) >= {min patched} then array_agg(case when length(before) >= {min patched} then before end) end)`

// Trigger is a trigger that a copy needs. Table is the name for statements. Mode is "", "replica" or "always".
type Trigger struct{ Table, Name, Create, Mode string }

// Triggers returns the nine triggers on the store's tables that all copies of kinds share, or all copies of collections.
//
// A session with session_replication_role = replica only causes a pass, because it may restore or replicate the copy itself.
func (o CopyOf) Triggers(store string) (all []Trigger) {
	add := func(table, event, rest string) {
		t := Trigger{Table: Quote(store) + "." + table, Name: CopyPrefix + strings.Fields(event)[0]}
		switch event {
		case "truncate":
			table = "edit"
		case "replica":
			table, event, t.Mode = "edit", "insert or update or delete or truncate", event
		}
		t.Create = fmt.Sprintf("create trigger %s after %s on %s %s execute function %s.%son_%s()", t.Name, event, t.Table, rest, Quote(store), CopyPrefix, table)
		all = append(all, t)
	}
	addEdits := func(tables ...string) {
		for _, table := range tables {
			add(table, "truncate", "")
			add(table, "replica", "")
		}
	}
	if o.Number == 0 {
		addEdits("actors", "actor_rows")
		add("actors", "insert", "referencing new table as changed")
		add("actors", "update", "referencing new table as changed old table as earlier")
		add("actors", "delete", "referencing old table as changed")
		add("actor_rows", "insert or update", "for each row when (new.name = '"+stateRowName+"')")
		add("actor_rows", "delete", "for each row when (old.name = '"+stateRowName+"')")
		return all
	}
	addEdits("collections", "collection_rows")
	add("collections", "update", "for each row")
	add("collections", "delete", "for each row")
	add("collection_rows", "insert", "referencing new table as changed")
	add("collection_rows", "update", "referencing new table as changed")
	add("collection_rows", "delete", "referencing old table as changed")
	return all
}

// StatementTriggers returns the triggers that write many large states in one subtransaction. The copies are also exact without them. Their
// names lack CopyPrefix, so they are no part of a copy's fingerprint.
func (o CopyOf) StatementTriggers(store string) (all []Trigger) {
	if o.Number != 0 {
		return nil
	}
	for _, on := range []struct{ event, tables, argument string }{
		{"insert", "new table as changed", ""},
		{"update", "new table as changed old table as earlier", "earlier"},
		{"delete", "old table as changed", ""},
	} {
		t := Trigger{Table: Quote(store) + ".actor_rows", Name: "_copies_" + on.event}
		t.Create = fmt.Sprintf("create trigger %s after %s on %s referencing %s execute function %s.%son_states(%s)",
			t.Name, on.event, t.Table, on.tables, Quote(store), CopyPrefix, on.argument)
		all = append(all, t)
	}
	return all
}

// Watch returns the trigger that notices if others change the rows in the table of a copy.
func (o CopyOf) Watch(store, table string) Trigger {
	return Trigger{table, CopyPrefix + o.ID(), fmt.Sprintf("create trigger %s%s after insert or update or delete or truncate on %s "+
		"when (current_setting('application_name') <> %s) execute function %s.%[1]son_edit('%[2]s')", CopyPrefix, o.ID(), table, writerHere, Quote(store)), "always"}
}

// Copy describes the table for a Definition.
type Copy struct {
	CopyOf
	// Columns are those of the view. The table also has _cajun_part and _cajun_name, which are its primary key.
	Columns []Column
	view    Definition
	// decoders creates the functions of calls, which decode the row a. own begins their names.
	decoders, own string
	calls         []string
	// patching is the result of generator.patching.
	patching string
}

// DefineCopy returns the copy for the result of Define.
func (p Place) DefineCopy(t state.Table, d Definition) Copy {
	g := &generator{isUTF8: p.IsUTF8, ofRows: true, alsoHidden: d.Hidden, nested: make(map[protoreflect.FullName]string)}
	fields := g.fields(t.State)
	decoded, values := g.columns(t.State, fields)
	c := Copy{CopyOf: CopyFor(t), Columns: columnsOf(t, fields, values), view: d}
	c.own = d.store + "." + CopyPrefix + c.ID() + "_"
	// The function decode has fixed the search path.
	placed := strings.NewReplacer(function(""), c.own, tied("a.value"), "a.value", "set search_path = pg_catalog, pg_temp", "").Replace
	for _, call := range append(decoded.json, decoded.plain) {
		c.calls = append(c.calls, placed(call))
	}
	for i := range c.Columns {
		c.Columns[i].Name, c.Columns[i].value = inTable(c.Columns[i].Name), placed(c.Columns[i].value)
	}
	if t.Collection == nil {
		c.patching = g.patching(t.State, fields, c.Columns)
	}
	c.decoders = placed(neededHelpers(g.out.String()+strings.Join(values, " ")+c.patching) + g.out.String())
	c.patching = strings.ReplaceAll(c.patching, function(""), c.own)
	if t.HasHomes {
		c.Columns[1].value, c.Columns[1].Collation = HomeOfText("t.key_text"), "C"
	}
	if t.Collection != nil {
		c.Columns[0].Collation = "C"
	}
	return c
}

// inTable returns the name of a view's column in the table of a copy. Each table has some columns of PostgreSQL itself.
func inTable(name string) string {
	if slices.Contains([]string{"xmin", "xmax", "cmin", "cmax", "ctid", "tableoid"}, name) {
		return Prefix + name
	}
	return name
}

// HidesKey reports whether the view of a collection hides all rows or a field of their key. The primary key of a copy would show that.
func (d Definition) HidesKey(t state.Table) bool {
	return t.Collection != nil && (slices.Contains(d.Hidden, wholeCollection) ||
		slices.ContainsFunc(t.Collection.Key, func(f protoreflect.FieldDescriptor) bool { return slices.Contains(d.Hidden, FieldName(f)) }))
}

// CopyNames returns the possible names for the table of a copy, the best one first.
func CopyNames(t state.Table) (names []string) {
	for _, name := range Names(t.Name, t.Collection) {
		names = append(names, fit(name+"_copy"))
	}
	return names
}

// copyFunctions has the functions of a copy that copy.sql and Chosen call.
//
// write leaves equal rows alone, except in the pass for a new definition: subscribers need the values of a renamed column. With a higher
// isolation level, a deletion would miss a row that a pass has just added.
//
// write changes the table with the owner's search path, for the triggers and constraints of administrators. Others may be allowed to create
// objects on that path. So these statements name the schema of each function and operator, and decode has a path of its own.
//
// Falling behind and catching up must run no DDL, which would cancel queries on a standby, and stop an upgrade by logical replication. So
// Chosen has both branches, and the planner removes one:
//
//   - reads claims to be immutable, so the planner calls it. Its argument is the table Flag, so each cached plan depends on that table.
//   - choose puts a row into Flag while the copy is behind, and analyzes it. That waits for no reader, and discards the cached plans. reads
//     looks at the counted rows, because PostgreSQL changes them in place: all snapshots see them at once, also on a standby.
//   - Both branches are right whatever reads returns, because guard runs with the snapshot of the query.
//   - The branch of the table has no condition of its own, so joins and orders use its indexes. The order in the other branch lets the
//     planner remove it before it plans it.
//   - The price: PostgreSQL has no statistics for the columns of a union, so it guesses the sizes of joins and groups. And while the
//     copy is behind, it decodes before it joins.
//
// A new or altered table is no part of Chosen until it is exact for the first time.
const copyFunctions = `
create function {own}decode(batch {c}row[], tries int) returns table (_cajun_part bigint, _cajun_name bytea, {results})
language plpgsql set search_path = pg_catalog, pg_temp as $write$
#variable_conflict use_column
declare is_large boolean := {has json} and pg_column_size(batch) > 8192;
begin
  return query select t.part, t.name, {values} from (select a.part, a.name, {key} as key_text, {calls} from unnest($1) a
    where a.value is not null and (not is_large or {c}in_time(tries)) offset 0) t;
end $write$;
create function {own}write(batch {c}row[], tries int) returns boolean language plpgsql set search_path = pg_catalog, pg_temp as $write$
#variable_conflict use_column
<<own>> declare one {c}row; writes_all boolean := false; has_missed boolean := false;
begin
  lock table {table} in row exclusive mode;
  perform {c}check({table name}::regclass);
  if tries > 0 then
    writes_all := (select is_altered from {c}list where id = '{copy}');
  end if;
  perform set_config('search_path', {c}owners_path(), true);
  insert into {table} as c (_cajun_part, _cajun_name, {names}) select t.*{nulls} from {own}decode($1, $2) t
    on conflict (_cajun_part, _cajun_name) do update set ({names}) = row({new})
    where own.writes_all or pg_catalog.record_image_ne(row({old}), row({new}));
  foreach one in array batch loop
    continue when one.value is not null;
    delete from {table} c where c._cajun_part operator(pg_catalog.=) one.part and c._cajun_name operator(pg_catalog.=) one.name;
    has_missed := has_missed or not found;
  end loop;
  if has_missed then
    set local search_path = pg_catalog, pg_temp;
    if current_setting('transaction_isolation') <> 'read committed' and not {c}is_exact('{copy}', null) then
      raise 'the deletion may not see the row';
    end if;
  end if;
  return true;
end $write$;
create unlogged table if not exists {flag} () with (vacuum_truncate = false);
create function {own}reads(flag regclass) returns boolean language plpgsql immutable parallel safe {entry} as $choose$
begin
  return exists (select from pg_class where oid = flag and reltuples <= 0) and {c}is_exact('{copy}', '{token}');
end $choose$;
grant execute on function {own}reads to public;
create function {own}choose(reads_table boolean) returns boolean language plpgsql as $choose$
declare adds_table boolean; was_on boolean;
begin
  for attempt in 1 .. 2 loop
    was_on := (select reltuples <= 0 from pg_class where oid = '{flag}'::regclass);
    adds_table := reads_table and exists (select from pg_rewrite r where r.ev_class = to_regclass('{chosen}') and not exists (select from pg_depend d
      where d.classid = 'pg_rewrite'::regclass and d.objid = r.oid and d.refobjid = '{own}reads'::regproc));
    if was_on = reads_table and not adds_table then return false; end if;
    lock table {flag} in share update exclusive mode;
  end loop;
  if adds_table then
    create or replace view {chosen} as select {view names} from (select true as _cajun_in_table, {shown} from {table}
        union all select false, * from (select * from {decoded} order by null::int) d) u
      where _cajun_in_table = {own}reads('{flag}') and (not _cajun_in_table or (select {c}guard('{copy}', '{token}')));
  end if;
  if reads_table then delete from {flag}; else insert into {flag} default values; end if;
  analyze {flag};
  return true;
end $choose$;`

// Functions returns the statements that create the functions of a copy. They set the retired columns to null. token must be new, so
// that no older snapshot takes the table for exact.
func (c Copy) Functions(table, token string, retired []Column) string {
	var names, values, results, shown, inView []string
	for i, one := range c.Columns {
		inView = append(inView, Quote(c.view.columns[i].Name))
		shown = append(shown, Quote(one.Name)+" as "+inView[i])
		names = append(names, Quote(one.Name))
		values = append(values, "("+one.value+")::"+one.Type)
		results = append(results, fmt.Sprintf("%s%d %s", Prefix, i, one.Type))
	}
	key := "a.key"
	for _, one := range retired {
		names = append(names, Quote(one.Name))
	}
	if c.Number == 0 {
		key = TextOfKey(c.view.store, "a.name")
	}
	return c.decoders + strings.NewReplacer("{own}", c.own, "{c}", c.view.store+"."+CopyPrefix, "{copy}", c.ID(), "{token}", token,
		"$write$", "$w"+token+"$", "$choose$", "$c"+token+"$", // no name can end the body
		"{table}", table, "{table name}", Literal(table), "{has json}", fmt.Sprint(len(c.calls) > 1),
		"{results}", strings.Join(results, ", "), "{nulls}", strings.Repeat(", null", len(retired)),
		"{names}", strings.Join(names, ", "), "{values}", strings.Join(values, ", "), "{key}", key, "{calls}", strings.Join(c.calls, ", "),
		"{old}", "c."+strings.Join(names, ", c."), "{new}", "excluded."+strings.Join(names, ", excluded."), "{shown}", strings.Join(shown, ", "),
		"{entry}", entry, "{flag}", c.view.store+"."+c.Flag(), "{view names}", strings.Join(inView, ", "),
		"{chosen}", c.view.store+"."+Chosen(c.view.ID), "{decoded}", c.view.store+"."+Decoded(c.view.ID)).Replace(copyFunctions+c.patching)
}

// Decoded returns the name of the private view that decodes for a Definition with a copy.
func Decoded(id string) string { return Prefix + id + "_decoded" }

// Chosen returns the name of the private view that reads either the copy of a Definition or Decoded.
func Chosen(id string) string { return Prefix + id + "_chosen" }

// CreateChosen returns the statements that create Decoded, and a Chosen that reads it.
func (d Definition) CreateChosen(usesSource bool) string {
	decoded := d.store + "." + Decoded(d.ID)
	return d.Replace(decoded, nil, "select * from ("+d.Query()+") decoded", usesSource) + // Recognize does not take it for a view of the kind
		fmt.Sprintf("; create or replace view %s.%s as select * from %s", d.store, Chosen(d.ID), decoded)
}

// ReadChosen returns the statement with which a view of the definition reads Chosen.
func (d Definition) ReadChosen(t state.Table, name string, options []string) string {
	columns := slices.Clone(d.columns)
	for i, c := range columns {
		columns[i].value = "t." + Quote(c.Name)
	}
	d.from = "select "
	if t.Collection != nil {
		d.from += fmt.Sprintf("'%d %s'::text as %scollection, ", t.Collection.Number, t.Collection.Name, Prefix)
	}
	d.from += "* from " + d.store + "." + Chosen(d.ID)
	// A parallel plan reads the subquery with one row again for each row, which is slow with a function.
	query := strings.Replace(d.query("fields", columns), "unnest(array["+bytea(d.kind)+"])", "(select "+bytea(d.kind)+")", 1)
	return fmt.Sprintf("create or replace view %s with (%s) as %s", name,
		strings.Join(append([]string{"security_barrier = false"}, options...), ", "), query)
}

// CopyIndex is an index of a copy. Its name stays if a column is renamed.
type CopyIndex struct {
	Name string
	// Parts are its columns or expressions.
	Parts []string
}

// KeyIndexes returns the indexes for the key and the home, which a new table gets at once.
func (d Definition) KeyIndexes(t state.Table) []CopyIndex {
	key := CopyIndex{CopyFor(t).IndexPrefix() + "key", []string{Quote(d.columns[0].Name)}}
	if t.Collection != nil {
		for _, f := range t.Collection.Key {
			key.Parts = append(key.Parts, Quote(inTable(fit(string(f.Name())))))
		}
	}
	if !t.HasHomes {
		return []CopyIndex{key}
	}
	return []CopyIndex{key, {CopyFor(t).IndexPrefix() + "home", []string{Quote(d.columns[1].Name)}}}
}

// IndexPrefix begins the names of the results of KeyIndexes and DeclaredIndexes.
func (o CopyOf) IndexPrefix() string { return CopyPrefix + o.ID() + "_by_" }

// DeclaredIndexes returns the indexes that the kind declares, each up to its first hidden field. None is unique, because a commit can
// exchange two values.
func (d Definition) DeclaredIndexes(t state.Table) (all []CopyIndex) {
	if t.Indexes == nil {
		return nil
	}
	for _, fields := range t.Indexes.Fields {
		var x CopyIndex
		for i, path := range fields {
			part, identity := d.indexPart(t.State, path)
			if i == 0 && path == "home" && t.HasHomes {
				part = Quote(column.Home(t.State))
				identity = path
			}
			if part == "" {
				break
			}
			x.Name, x.Parts = x.Name+","+identity, append(x.Parts, part)
		}
		if x.Name != "" && x.Name != ",home" {
			all = append(all, CopyIndex{CopyFor(t).IndexPrefix() + hash(x.Name), x.Parts})
		}
	}
	return all
}

// indexPart returns the expression for a path such as address.city, or "" if it is hidden.
func (d Definition) indexPart(m protoreflect.MessageDescriptor, path string) (part, identity string) {
	names := strings.Split(path, ".")
	for i, name := range names {
		f := m.Fields().ByName(protoreflect.Name(name))
		if f == nil || !slices.Contains(d.Shown, FieldName(f)) {
			return "", ""
		}
		isLast := i == len(names)-1 || !column.IsJSON(f)
		switch {
		case i == 0:
			part, identity = Quote(inTable(fit(name))), fmt.Sprint(f.Number())
		case isLast:
			part = "(" + part + " ->> " + Literal(name) + ")"
			identity = identity + "." + name
		default:
			part = part + " -> " + Literal(name)
			identity = identity + "." + name
		}
		m = f.Message()
		if isLast {
			break
		}
	}
	return part, identity
}
