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

// catalog is what the database has of the views of a store. Reading it needs no rights on them, and changes nothing.
type catalog struct {
	view.Place
	// exists is false if the schema of the views must be created. lacksComment is true if the node can give it one.
	exists, lacksComment bool
	// role is that of the node.
	role string
	// relations has all in the schema of the views, and the views elsewhere that read the actors.
	relations []relation
	objects   []object
	// marks has the stored mark of each kind.
	marks map[string]mark
	// copies has the tables of sql_copy. hasCopyList is true if the store has what they share.
	copies      []storedCopy
	hasCopyList bool
}

// relation is a table or a view.
type relation struct {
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

// findSchema returns the schema for the views. It is ours if it has the comment or functions of views. A renamed one is only
// used by a node that cannot create the right one.
const findSchema = `
select s.name, s.oid is not null, s.oid is not null and s.comment is null and pg_has_role(s.nspowner, 'usage'),
  getdatabaseencoding() in ('UTF8', 'SQL_ASCII'), current_user::text,
  not exists (select from pg_proc p join pg_namespace n on n.oid = p.pronamespace where n.nspname = $4::text and p.proname = 'key_of')
from (select coalesce(n.nspname::text, c.name) as name, c.rank, n.oid, n.nspowner, obj_description(n.oid, 'pg_namespace') as comment
  from unnest($1::text[]) with ordinality c (name, rank) full join pg_namespace n on n.nspname::text = c.name) s
where case when s.rank is null then s.comment = $2::text and not has_database_privilege(current_database(), 'create')
  else s.oid is null or s.comment = $2::text or exists (select from pg_proc where pronamespace = s.oid and starts_with(proname, $3::text)) end
order by s.oid is null, s.rank limit 1`

const findRelations = `
with readers as (select r.ev_class as oid from pg_depend d join pg_rewrite r on r.oid = d.objid
    where d.classid = 'pg_rewrite'::regclass and d.refclassid = 'pg_class'::regclass
      and d.refobjid in (format('%I.actors', $2::text)::regclass, to_regclass(format('%I.collections', $2::text)))),
  neighbours as (select d.objid as oid from pg_depend d join pg_namespace n on n.oid = d.refobjid
    where d.classid = 'pg_class'::regclass and d.refclassid = 'pg_namespace'::regclass and n.nspname = $1::text)
select n.nspname::text, c.relname::text, coalesce(obj_description(c.oid, 'pg_class'), ''),
  case when c.relkind = 'v' then coalesce(pg_get_viewdef(c.oid), '') else '' end, c.oid in (select oid from readers),
  exists (select from pg_proc where pronamespace = n.oid and starts_with(proname, $3::text)), pg_has_role(c.relowner, 'usage'), ` + isNeeded + `,
  c.relowner <> (select relowner from pg_class where oid = format('%I.actors', $2::text)::regclass)
    or coalesce((select option_value::boolean from pg_options_to_table(c.reloptions) where option_name = 'security_invoker'), false)
from pg_class c join pg_namespace n on n.oid = c.relnamespace
where c.oid in (select oid from readers union select oid from neighbours) order by 1, 2`

// isNeeded is true if another object depends on the relation c or on its type.
const isNeeded = `exists (select from pg_depend d where d.deptype = 'n'
  and (d.refclassid = 'pg_class'::regclass and d.refobjid = c.oid
    or d.refclassid = 'pg_type'::regclass and d.refobjid in (c.reltype, (select typarray from pg_type where oid = c.reltype)))
  and not exists (select from pg_depend own where own.classid = d.classid and own.objid = d.objid and own.refobjid = c.oid and own.deptype in ('i', 'a')))`

const findObjects = `
select 'routine', p.proname::text, p.oid::regprocedure::text, pg_has_role(p.proowner, 'usage'),
  exists (select from pg_depend d where d.refclassid = 'pg_proc'::regclass and d.refobjid = p.oid)
from pg_proc p join pg_namespace n on n.oid = p.pronamespace where n.nspname = $1::text and starts_with(p.proname, $3::text)
union all select case c.relkind when 'r' then 'table' else 'view' end, c.relname::text, c.oid::regclass::text, pg_has_role(c.relowner, 'usage'), ` + isNeeded + `
from pg_class c join pg_namespace n on n.oid = c.relnamespace
where n.nspname = $2::text and (c.relkind = 'r' or c.relkind = 'v' and c.relname ~ '_(decoded|chosen)$') and starts_with(c.relname, $3::text)`

// readCatalog reads the catalog of a store.
func readCatalog(ctx context.Context, tx pgx.Tx, store string) (*catalog, error) {
	c := &catalog{Place: view.Place{Store: store}, marks: make(map[string]mark)}
	err := tx.QueryRow(ctx, findSchema, view.Schemas(store), schemaComment(store), view.Prefix, store).
		Scan(&c.Schema, &c.exists, &c.lacksComment, &c.IsUTF8, &c.role, &c.LacksKeyOf)
	if errors.Is(err, pgx.ErrNoRows) {
		err = fmt.Errorf("the schemas %s belong to others: rename one of them", strings.Join(view.Schemas(store), ", "))
	}
	if err != nil {
		return nil, err
	}
	c.relations, err = collect(ctx, tx, pgx.RowToStructByPos[relation], findRelations, c.Schema, store, view.Prefix)
	if err != nil {
		return nil, err
	}
	for i, r := range c.relations {
		// Administrators rename and move views, and change comments. But a user's copy of our query elsewhere is not our view.
		o := view.Recognize(r.Query)
		noted := parseMark(r.Comment)
		if r.Schema == c.Schema || r.IsBesideFunctions || noted.Kind == o.Kind {
			c.relations[i].origin = o
		}
	}
	c.objects, err = collect(ctx, tx, pgx.RowToStructByPos[object], findObjects, c.Schema, store, view.Prefix)
	if err != nil {
		return nil, err
	}
	if err := c.readCopies(ctx, tx); err != nil {
		return nil, err
	}
	texts, err := collect(ctx, tx, pgx.RowTo[[]byte], inSchema(store, "select value from {schema}.meta where starts_with(name, $1::text)"), markPrefix)
	for _, text := range texts {
		m := parseMark(string(text))
		c.marks[m.Kind] = m
	}
	return c, err
}

func collect[T any](ctx context.Context, tx pgx.Tx, scan pgx.RowToFunc[T], sql string, args ...any) ([]T, error) {
	rows, err := tx.Query(ctx, sql, args...)
	if err != nil {
		return nil, err
	}
	return pgx.CollectRows(rows, scan)
}

// viewsOf returns the views with a view.Identity.
func (c *catalog) viewsOf(kind string) []relation {
	return slices.DeleteFunc(slices.Clone(c.relations), func(r relation) bool { return r.origin.Kind != kind })
}

// has reports whether an object exists.
func (c *catalog) has(name string) bool {
	return slices.ContainsFunc(c.objects, func(o object) bool { return o.Name == name })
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
	used := []string{oldViewsID}
	for _, r := range c.relations {
		used = append(used, r.origin.ID)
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
		if !o.IsOwned || slices.Contains(used, id) {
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
