package pgstate

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5"

	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/pgstate/internal/view"
)

// catalog is what the database has of the views of a store, or of one table. Reading it needs no rights on them, and changes nothing.
type catalog struct {
	view.Place
	// exists is false if the schema of the views must be created. lacksComment is true if the node can give it one.
	exists, lacksComment bool
	// role is that of the node.
	role string
	// relations has all in the schema of the views, and the views elsewhere that read the actors.
	relations []relation
	// objects is sorted by name.
	objects []object
	// marks has the stored mark of each kind.
	marks map[string]mark
	// copies has the tables of sql_copy. hasCopyList is true if the store has what they share.
	copies      []storedCopy
	hasCopyList bool
}

// relation is a table or a view.
type relation struct {
	OID                          uint32
	Schema, Name, Comment, Query string
	// ReadsStore is true for a view of the store's table actors or collections. IsBesideFunctions is true if its schema has functions
	// of views.
	ReadsStore, IsBesideFunctions bool
	// IsOwned is true if the node has the rights of the owner. IsNeeded is true if other objects depend on the relation.
	IsOwned, IsNeeded bool
	// HasOtherRights is true for a view that reads with other rights than those of the owner of the store's tables. Through a source,
	// it would pass by the policies for these rights.
	HasOtherRights bool
	// origin has no kind if Cajun has not made the relation.
	origin view.Origin
}

func (r relation) String() string { return view.Quote(r.Schema) + "." + view.Quote(r.Name) }

// object is a function, a private view for a copy, or an old copy in the schema of the views.
type object struct {
	// Sort is "routine", "view" or "table". SQL is the name for statements.
	Sort, Name, SQL   string
	IsOwned, IsNeeded bool
}

// schemaComment tells that a schema has the views of a store.
func schemaComment(store string) string {
	return "The actors that Cajun stores in the schema " + store + "."
}

// hasPrefix follows a name in a catalog. Unlike starts_with, it uses the index. The names of Cajun's objects have only letters, digits and underscores.
const hasPrefix = `between $3::text::name and ($3::text || '~')::name`

// hasFunctions is true if the schema n has functions of views.
const hasFunctions = `exists (select from pg_proc where pronamespace = n.oid and proname ` + hasPrefix + ` offset 0)`

// findSchema returns the schema for the views. It is ours if it has the comment or functions of views. A renamed one is only
// used by a node that cannot create the right one.
const findSchema = `
select n.name, n.oid is not null, n.oid is not null and n.comment is null and pg_has_role(n.nspowner, 'usage'),
  getdatabaseencoding() in ('UTF8', 'SQL_ASCII'), current_user::text
from (select coalesce(n.nspname::text, c.name) as name, c.rank, n.oid, n.nspowner, obj_description(n.oid, 'pg_namespace') as comment
  from unnest($1::text[]) with ordinality c (name, rank) full join pg_namespace n on n.nspname::text = c.name) n
where case when n.rank is null then n.comment = $2::text and not has_database_privilege(current_database(), 'create')
  else n.oid is null or n.comment = $2::text or ` + hasFunctions + ` end
order by n.oid is null, n.rank limit 1`

// findRelations describes the relations that the subquery wanted has. Each lookup uses an index.
const findRelations = `
with wanted (oid) as materialized ({wanted}),
  found as materialized (select c.* from (select distinct oid from wanted) w, lateral (select * from pg_class where oid = w.oid offset 0) c),
  schemas as materialized (select n.oid, n.nspname, ` + hasFunctions + ` as has_functions
    from pg_namespace n where n.oid = any (array(select relnamespace from found)))
select c.oid, n.nspname::text, c.relname::text, coalesce(obj_description(c.oid, 'pg_class'), ''),
  case when c.relkind = 'v' then coalesce(pg_get_viewdef(c.oid), '') else '' end,
  ` + readsStore + `,
  n.has_functions, pg_has_role(c.relowner, 'usage'), ` + isNeeded + `,
  c.relowner <> (select relowner from pg_class where oid = format('%I.actors', $2::text)::regclass)
    or coalesce((select option_value::boolean from pg_options_to_table(c.reloptions) where option_name = 'security_invoker'), false)
from found c join schemas n on n.oid = c.relnamespace order by 2, 3`

// readsStore is relation.ReadsStore for the relation c and the store $2. The cast keeps the planner from passing all readers of a table.
const readsStore = `exists (select from pg_rewrite r, lateral (select from pg_depend d where d.classid = 'pg_rewrite'::regclass and d.objid = r.oid
    and d.refclassid = 'pg_class'::regclass and d.refobjid::bigint in (format('%I.actors', $2::text)::regclass::bigint,
      to_regclass(format('%I.collections', $2::text))::bigint) offset 0) d where r.ev_class = c.oid offset 0)`

// allRelations selects the relations of a whole catalog.
const allRelations = `select r.ev_class from pg_depend d join pg_rewrite r on r.oid = d.objid
    where d.classid = 'pg_rewrite'::regclass and d.refclassid = 'pg_class'::regclass
      and d.refobjid in (format('%I.actors', $2::text)::regclass, to_regclass(format('%I.collections', $2::text)))
  union all select d.objid from pg_depend d join pg_namespace n on n.oid = d.refobjid
    where d.classid = 'pg_class'::regclass and d.refclassid = 'pg_namespace'::regclass and n.nspname = $1::text`

// someRelations selects the relations with some IDs, and those with some names in the schema of the views.
const someRelations = `select unnest($4::oid[]) union all select c.oid from unnest($5::text[]) name,
  lateral (select oid from pg_class where relname = name::name and relnamespace = (select oid from pg_namespace where nspname = $1::text) offset 0) c`

// isNeeded is true if another object depends on the relation c or on its type.
const isNeeded = `exists (select from pg_depend d where d.deptype = 'n'
  and (d.refclassid = 'pg_class'::regclass and d.refobjid = c.oid
    or d.refclassid = 'pg_type'::regclass and d.refobjid in (c.reltype, (select typarray from pg_type where oid = c.reltype)))
  and not exists (select from pg_depend own where own.classid = d.classid and own.objid = d.objid and own.refobjid = c.oid and own.deptype in ('i', 'a')))`

const findObjects = `
select 'routine', p.proname::text, p.oid::regprocedure::text, pg_has_role(p.proowner, 'usage'),
  exists (select from pg_depend d where d.refclassid = 'pg_proc'::regclass and d.refobjid = p.oid offset 0)
from pg_proc p join pg_namespace n on n.oid = p.pronamespace where n.nspname = $1::text and p.proname ` + hasPrefix + `
union all select case c.relkind when 'r' then 'table' else 'view' end, c.relname::text, c.oid::regclass::text, pg_has_role(c.relowner, 'usage'), ` + isNeeded + `
from pg_class c join pg_namespace n on n.oid = c.relnamespace
where n.nspname = $2::text and (c.relkind = 'r' or c.relkind = 'v' and c.relname ~ '_(decoded|chosen)$') and c.relname ` + hasPrefix

// readCatalog reads the whole catalog of a store.
func readCatalog(ctx context.Context, tx pgx.Tx, store string) (*catalog, error) {
	c, err := readPlace(ctx, tx, store)
	if err != nil {
		return nil, err
	}
	err = c.readRelations(ctx, tx, allRelations)
	if err == nil {
		err = c.readMarks(ctx, tx, "starts_with(name, $1::text)", markPrefix)
	}
	if err == nil {
		err = c.readObjects(ctx, tx, view.Prefix)
	}
	if err == nil {
		err = c.readCopies(ctx, tx, "true")
	}
	return c, err
}

// readPart reads only what the catalog has for one table, so its cost does not depend on the number of tables. Only a whole catalog
// tells which views have been renamed or moved, so known has the views of the table from an earlier one.
func readPart(ctx context.Context, tx pgx.Tx, store string, t state.Table, known []relation) (*catalog, error) {
	c, err := readPlace(ctx, tx, store)
	if err != nil {
		return nil, err
	}
	var oids []uint32
	for _, r := range known {
		oids = append(oids, r.OID)
	}
	err = c.readRelations(ctx, tx, someRelations, oids, viewNames(t))
	if err == nil {
		err = c.readMarks(ctx, tx, "name = $1::text", markName(view.Identity(t)))
	}
	if used := c.marks[view.Identity(t)].Used; err == nil && used != "" {
		err = c.readObjects(ctx, tx, view.Prefix+used)
	}
	if err == nil {
		err = c.readCopies(ctx, tx, "l.id = $1::text", view.CopyFor(t).ID())
	}
	return c, err
}

// viewNames returns the names that the nodes of a program may give to the views of a table.
func viewNames(t state.Table) []string {
	return slices.Concat(view.Names(t.Kind, t.Collection), view.Names(t.Name, t.Collection))
}

// readPlace returns a catalog that only knows its schemas.
func readPlace(ctx context.Context, tx pgx.Tx, store string) (*catalog, error) {
	c := &catalog{Place: view.Place{Store: store}, marks: make(map[string]mark)}
	err := tx.QueryRow(ctx, findSchema, view.Schemas(store), schemaComment(store), view.Prefix).
		Scan(&c.Schema, &c.exists, &c.lacksComment, &c.IsUTF8, &c.role)
	if errors.Is(err, pgx.ErrNoRows) {
		err = fmt.Errorf("the schemas %s belong to others: rename one of them", strings.Join(view.Schemas(store), ", "))
	}
	return c, err
}

// readRelations sets relations. wanted is allRelations or someRelations.
func (c *catalog) readRelations(ctx context.Context, tx pgx.Tx, wanted string, args ...any) (err error) {
	args = append([]any{c.Schema, c.Store, view.Prefix}, args...)
	c.relations, err = collect(ctx, tx, pgx.RowToStructByPos[relation], strings.Replace(findRelations, "{wanted}", wanted, 1), args...)
	for i, r := range c.relations {
		// Administrators rename and move views, and change comments. But a user's copy of our query elsewhere is not our view.
		o := view.Recognize(r.Query)
		noted := parseMark(r.Comment)
		if r.Schema == c.Schema || r.IsBesideFunctions || noted.Kind == o.Kind {
			c.relations[i].origin = o
		}
	}
	return err
}

// readMarks adds the marks whose rows in the table meta meet a condition.
func (c *catalog) readMarks(ctx context.Context, tx pgx.Tx, condition string, args ...any) error {
	texts, err := collect(ctx, tx, pgx.RowTo[[]byte], inSchema(c.Store, "select value from {schema}.meta where "+condition), args...)
	for _, text := range texts {
		m := parseMark(string(text))
		c.marks[m.Kind] = m
	}
	return err
}

// readObjects sets objects to those whose names have a prefix.
func (c *catalog) readObjects(ctx context.Context, tx pgx.Tx, prefix string) (err error) {
	c.objects, err = collect(ctx, tx, pgx.RowToStructByPos[object], findObjects, c.Schema, c.Store, prefix)
	slices.SortStableFunc(c.objects, func(a, b object) int { return strings.Compare(a.Name, b.Name) })
	return err
}

func collect[T any](ctx context.Context, tx pgx.Tx, scan pgx.RowToFunc[T], sql string, args ...any) ([]T, error) {
	rows, err := tx.Query(ctx, sql, args...)
	if err != nil {
		return nil, err
	}
	return pgx.CollectRows(rows, scan)
}

// viewsOf returns the views with a view.Identity.
func (c *catalog) viewsOf(kind string) (views []relation) {
	for i := range c.relations {
		if c.relations[i].origin.Kind == kind {
			views = append(views, c.relations[i])
		}
	}
	return views
}

// hasAll reports whether some objects exist.
func (c *catalog) hasAll(names []string) bool {
	return !slices.ContainsFunc(names, func(name string) bool {
		_, exists := slices.BinarySearchFunc(c.objects, name, func(o object, name string) int { return strings.Compare(o.Name, name) })
		return !exists
	})
}

// find returns the relation with a name in the schema of the views.
func (c *catalog) find(name string) (relation, bool) {
	at := slices.IndexFunc(c.relations, func(r relation) bool { return r.Schema == c.Schema && r.Name == name })
	if at < 0 {
		return relation{}, false
	}
	return c.relations[at], true
}

// missing returns the identity and the name of a kind, as far as no view of the table is named after them. A hidden collection
// needs no view.
func (c *catalog) missing(t state.Table) []string {
	if t.Collection != nil && t.Collection.IsHidden {
		return nil
	}
	return slices.DeleteFunc(slices.Compact([]string{t.Kind, t.Name}), func(kind string) bool {
		return slices.ContainsFunc(view.Names(kind, t.Collection), func(name string) bool {
			r, _ := c.find(name)
			return r.origin.Kind == view.Identity(t)
		})
	})
}

// leftovers returns the statements that drop what no view needs, and that bring lost comments back. An old copy would keep deleted
// actors and hidden fields, so it becomes empty even if something prevents that it is dropped.
func (c *catalog) leftovers() (statements []string) {
	if c.lacksComment {
		statements = append(statements, "comment on schema "+view.Quote(c.Schema)+" is "+view.Literal(schemaComment(c.Store)))
	}
	used := map[string]bool{oldViewsID: true}
	for _, r := range c.relations {
		used[r.origin.ID] = true
		switch m := c.marks[r.origin.Kind]; {
		case r.Schema == c.Store && view.IsSource(r.Name) && r.IsOwned && !r.IsNeeded:
			statements = append(statements, "drop view "+r.String())
		case r.origin.Kind == "" || !r.IsOwned:
		case r.origin.IsKept && !r.IsNeeded:
			statements = append(statements, "drop view "+r.String())
		case !r.origin.IsKept && r.Comment == "" && m.Used == r.origin.ID:
			statements = append(statements, "comment on view "+r.String()+" is "+view.Literal(m.comment()))
		}
	}
	for _, o := range c.objects {
		id, _, _ := strings.Cut(strings.TrimPrefix(o.Name, view.Prefix), "_")
		if !o.IsOwned || used[id] {
			continue
		}
		if o.Sort == "table" {
			statements = append(statements, fmt.Sprintf("delete from %s; delete from %s.meta where name = %s", o.SQL, view.Quote(c.Store), view.Literal(view.Prefix+id)))
		}
		if !o.IsNeeded {
			statements = append(statements, "drop "+o.Sort+" "+o.SQL)
		}
	}
	return statements
}
