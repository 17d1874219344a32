package view

import (
	_ "embed"
	"fmt"
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/internal/base/column"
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

// SharedByCopies returns the statements that create or replace what all copies of a store share.
func SharedByCopies(store string, all []CopyOf) string {
	prefix := Quote(store) + "." + CopyPrefix
	var kinds []string
	calls := ""
	ofKind := "case when false then ''"
	ofCollection := "case when false then ''"
	for _, o := range all {
		calls += fmt.Sprintf("if id = '%s' then return %s%[1]s_write(batch, tries); end if;\n  ", o.ID(), prefix)
		if kind := bytea(string(o.Kind)); o.Number == 0 {
			kinds, ofKind = append(kinds, kind), ofKind+fmt.Sprintf(" when kind = %s then '%s'", kind, o.ID())
		} else {
			ofCollection += fmt.Sprintf(" when collection >> 32 = %d and kind = %s then '%s'", o.Number, kind, o.ID())
		}
	}
	return strings.NewReplacer("{c}", prefix, "{s}", Quote(store), "{schema name}", Literal(store), "{state row}", bytea(stateRowName),
		"{writer}", writer, "{writer here}", writerHere, "{batch}", "200",
		"{header row}", bytea(headerRow), "{end of keys}", bytea(state.EndOfKeys),
		"{calls}", calls, "{kinds}", "array["+strings.Join(kinds, ", ")+"]::bytea[]",
		"{id of kind}", ofKind+" end", "{id of collection}", ofCollection+" end",
		"{entry}", entry).Replace(copySQL)
}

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
	for _, on := range []struct{ event, rows string }{{"insert", "new"}, {"update", "new"}, {"delete", "old"}} {
		t := Trigger{Table: Quote(store) + ".actor_rows", Name: "_copies_" + on.event}
		t.Create = fmt.Sprintf("create trigger %s after %s on %s referencing %s table as changed execute function %s.%son_states()",
			t.Name, on.event, t.Table, on.rows, Quote(store), CopyPrefix)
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
	c.decoders = placed(neededHelpers(g.out.String()+strings.Join(values, " ")) + g.out.String())
	for _, call := range append(decoded.json, decoded.plain) {
		c.calls = append(c.calls, placed(call))
	}
	for i := range c.Columns {
		c.Columns[i].Name, c.Columns[i].value = inTable(c.Columns[i].Name), placed(c.Columns[i].value)
	}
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
// Nobody can replace a view that a transaction has read. So Chosen has both branches, and the planner removes one:
//
//   - reads claims to be immutable, so the planner calls it. choose replaces it, which waits for no reader, and discards cached plans.
//   - Both branches are right whatever reads returns, because guard runs with the snapshot of the query.
//   - The branch of the table has no condition of its own, so joins and orders use its indexes. The order in the other branch lets the
//     planner remove it before it plans it.
//   - The price: PostgreSQL has no statistics for the columns of a union, so it guesses the sizes of joins and groups.
//
// If it need not wait, choose also takes an inexact table out of Chosen. Then no lock on the table stops a reader.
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
create function {reads} as 'begin return false; end';
grant execute on function {own}reads to public;
create function {own}choose(reads_table boolean) returns boolean language plpgsql as $choose$
declare has_table boolean; is_on boolean;
begin
  for attempt in 1 .. 2 loop
    select prosrc <> 'begin return false; end', exists (select from pg_rewrite r join pg_depend d on d.classid = 'pg_rewrite'::regclass
        and d.objid = r.oid where r.ev_class = to_regclass('{chosen}') and d.refobjid = p.oid)
      into is_on, has_table from pg_proc p where p.oid = '{own}reads'::regproc;
    if to_regclass('{chosen}') is null or is_on = reads_table and has_table = reads_table then return false; end if;
    perform pg_advisory_xact_lock(hashtext('cajun choice'), hashtext('{own}'));
  end loop;
  if reads_table then
    create or replace function {reads} as $$ begin return {c}is_exact('{copy}', '{token}'); end $$;
    if not has_table then
      create or replace view {chosen} as select {view names} from (select true as _cajun_in_table, {shown} from {table}
          union all select false, * from (select * from {decoded} order by null::int) d) u
        where _cajun_in_table = {own}reads() and (not _cajun_in_table or (select {c}guard('{copy}', '{token}')));
    end if;
    return true;
  elsif is_on then
    create or replace function {reads} as 'begin return false; end';
  end if;
  begin
    set local lock_timeout = 1;
    create or replace view {chosen} as select * from {decoded};
  exception when lock_not_available then
  end;
  return is_on;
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
		"{reads}", c.own+"reads() returns boolean language plpgsql immutable parallel safe "+entry, "{view names}", strings.Join(inView, ", "),
		"{chosen}", c.view.store+"."+Chosen(c.view.ID), "{decoded}", c.view.store+"."+Decoded(c.view.ID)).Replace(copyFunctions)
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
