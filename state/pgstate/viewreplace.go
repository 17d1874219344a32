package pgstate

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5"

	"github.com/cajun-go/cajun/internal/store/pgclient"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/pgstate/internal/view"
)

// replacement applies a change to the views of a kind, in one transaction.
type replacement struct {
	*catalog
	viewChange
	tx    pgx.Tx
	table state.Table
	// changed has the views that have got the definition, and kept those that have been renamed for other objects.
	changed, kept []relation
	// hasSource is true if views can read the source of the definition.
	hasSource bool
}

const storeMark = `insert into {schema}.meta (name, value) values ($1::text, $2::bytea) on conflict (name) do update set value = excluded.value`

// apply gives the kind a view for its identity and one for its name, and updates all its views.
func (r *replacement) apply(ctx context.Context) error {
	if err := r.createObjects(ctx); err != nil {
		return err
	}
	if err := r.createSource(ctx); err != nil {
		return err
	}
	r.takeNames()
	for _, old := range r.viewsOf(r.mark.Kind) {
		if err := r.replace(ctx, old); err != nil {
			return fmt.Errorf("the view %s.%s stays as it is: %w", old.Schema, old.Name, err)
		}
	}
	for len(r.missing(r.table)) > 0 {
		names := view.Names(r.missing(r.table)[0], r.table.Collection)
		free := slices.IndexFunc(names, func(name string) bool { _, exists := r.find(name); return !exists })
		if free < 0 {
			return fmt.Errorf("the names %s are in use: rename one of these tables", strings.Join(names, ", "))
		}
		added := relation{Schema: r.Schema, Name: names[free], origin: view.Origin{Kind: r.mark.Kind}}
		if _, err := r.tx.Exec(ctx, r.create(added, nil)); err != nil {
			return err
		}
		if err := r.giveToOwner(ctx, "view "+added.String()); err != nil {
			return err
		}
		r.relations, r.changed = append(r.relations, added), append(r.changed, added)
	}
	_, err := r.tx.Exec(ctx, inSchema(r.Store, storeMark), markName(r.mark.Kind), []byte(r.mark.String()))
	return err
}

// takeNames gives a collection of a new program the views that have its name, and show another collection of its kind. Queries
// would otherwise go on to read the collection that had this name before.
func (r *replacement) takeNames() {
	if !r.isNew || r.table.Collection == nil {
		return
	}
	names := viewNames(r.table)
	for i, v := range r.relations {
		isSibling := strings.HasPrefix(v.origin.Kind, r.table.Kind+"/") && v.origin.Kind != r.mark.Kind
		if isSibling && v.Schema == r.Schema && slices.Contains(names, v.Name) {
			// Its columns have the numbers of another message, so only their names count.
			r.relations[i].origin = view.Origin{Kind: r.mark.Kind, Numbers: []int{}}
		}
	}
}

// allow returns the statements that give rights on new objects. Everybody may call the functions, because they read no table
// with other rights than the caller's.
const allow = `
select format('grant execute on routine %s to public', p.oid::regprocedure) from pg_proc p join pg_namespace n on n.oid = p.pronamespace
  where n.nspname = $1::text and p.proname = any ($2::text[]::name[]) and not has_function_privilege('public', p.oid, 'execute')`

// createObjects creates the schema and the functions, unless they exist.
func (r *replacement) createObjects(ctx context.Context) error {
	if !r.exists {
		create := fmt.Sprintf("create schema %s authorization %s; comment on schema %[1]s is %[3]s", view.Quote(r.Schema), view.Quote(r.role),
			view.Literal(schemaComment(r.Store)))
		if _, err := r.tx.Exec(ctx, create); err != nil {
			// An administrator who is no superuser must be a member of the role.
			return fmt.Errorf("%w: let an administrator run: grant %s to current_user; %s", err, view.Quote(r.role), create)
		}
		if err := r.giveToOwner(ctx, "schema "+view.Quote(r.Schema)); err != nil {
			return err
		}
	}
	d := r.definition
	if err := r.readObjects(ctx, r.tx, view.Prefix+d.ID); err != nil {
		return err
	}
	// The functions of a history can change under the same ID.
	if !isHistory(r.table) && r.marks[r.mark.Kind].Schema == r.Schema && r.hasAll(d.Names) {
		return nil
	}
	if _, err := r.tx.Exec(ctx, d.Objects); err != nil {
		return err
	}
	if err := runGenerated(ctx, r.tx, allow, r.Schema, d.Names); err != nil {
		return err
	}
	if err := r.readObjects(ctx, r.tx, view.Prefix+d.ID); err != nil {
		return err
	}
	var added []string
	for _, o := range r.objects {
		added = append(added, o.Sort+" "+o.SQL)
	}
	return r.giveToOwner(ctx, added...)
}

// changeOwners returns the statements that give objects to the owner of the store's tables, if the node keeps its rights on them.
const changeOwners = `select format('alter %s owner to %s', o, c.relowner::regrole) from pg_class c, unnest($2::text[]) o
where c.oid = format('%I.actors', $1::text)::regclass and pg_get_userbyid(c.relowner) <> current_user and pg_has_role(c.relowner, 'usage')`

// giveToOwner gives new objects to the owner of the store's tables. Otherwise, after one start as an administrator or as a member of
// that role, the other nodes could not change them.
func (r *replacement) giveToOwner(ctx context.Context, objects ...string) error {
	return runGenerated(ctx, r.tx, changeOwners, r.Store, objects)
}

// create returns the statements that create or replace a view. The comment of a user stays.
func (r *replacement) create(v relation, options []string) string {
	comment := v.Comment
	if comment == "" || parseMark(comment).Kind != "" {
		comment = r.mark.comment()
	}
	return fmt.Sprintf("%s; comment on view %s is %s", r.define(v, options, r.definition.Query()), v, view.Literal(comment))
}

// describe returns the options of a view without its barrier, and the names, types and collations of its columns.
const describe = `
select array(select o from unnest(c.reloptions) o where not starts_with(o, 'security_barrier=')),
  array_agg(a.attname::text order by a.attnum), array_agg(t.typname::text order by a.attnum),
  array_agg(coalesce((select collname::text from pg_collation where oid = a.attcollation), '') order by a.attnum)
from pg_class c join pg_attribute a on a.attrelid = c.oid join pg_type t on t.oid = a.atttypid where c.oid = $1::text::regclass group by c.reloptions`

// belongings returns the statements that give a new view the rights, the comments of the columns, and the owner of the present one.
const belongings = `
select statement from pg_class c, lateral (
  select 1, format('grant %s%s on %s to %s%s', a.privilege_type, ' (' || quote_ident(o.name) || ')', $1::text,
      case a.grantee when 0 then 'public' else a.grantee::regrole::text end, case when a.is_grantable then ' with grant option' end)
    from (select null::text, coalesce(c.relacl, acldefault('r', c.relowner)) union all select attname::text, attacl from pg_attribute where attrelid = c.oid) o (name, acl),
      aclexplode(o.acl) a
  union all select 2, format('comment on column %s.%I is %L', $1::text, attname, col_description(c.oid, attnum))
    from pg_attribute where attrelid = c.oid and col_description(c.oid, attnum) is not null
  union all select 3, format('alter view %s owner to %s', $1::text, c.relowner::regrole) where pg_has_role(c.relowner, 'usage')
) s (step, statement) where c.oid = $1::text::regclass order by step`

// revokeAll returns the statements that revoke the rights which a new view has got by default.
const revokeAll = `
select distinct format('revoke all on %s from %s', $1::text, case a.grantee when 0 then 'public' else a.grantee::regrole::text end)
from pg_class c, aclexplode(c.relacl) a where c.oid = $1::text::regclass and a.grantee <> c.relowner`

// replace gives a view the definition. PostgreSQL can only add columns to a view, so any other change makes a new one. If other
// objects depend on the old view, it gets another name, and keeps its columns for them.
func (r *replacement) replace(ctx context.Context, old relation) error {
	var options []string
	var names, types, collations []string
	if err := r.tx.QueryRow(ctx, describe, old.String()).Scan(&options, &names, &types, &collations); err != nil {
		return err
	}
	keep := func(v relation) error {
		_, err := r.tx.Exec(ctx, r.define(v, options, r.definition.KeptQuery(r.columns(old, names, types, collations))))
		return err
	}
	if old.origin.IsKept {
		return keep(old)
	}
	r.changed = append(r.changed, old)
	err := attempt(ctx, r.tx, r.create(old, options))
	if code := pgclient.Code(err); code != invalidTableDefinition && code != insufficientPrivilege { // the owner of a schema may drop all in it
		return err
	}
	restore, err := collect(ctx, r.tx, pgx.RowTo[string], belongings, old.String())
	if err != nil {
		return err
	}
	err = attempt(ctx, r.tx, "drop view "+old.String())
	if pgclient.Code(err) == dependentObjects {
		kept := relation{Schema: old.Schema, HasOtherRights: old.HasOtherRights}
		kept.Name, err = r.keptName(ctx, old)
		if err != nil {
			return err
		}
		_, err = r.tx.Exec(ctx, fmt.Sprintf("alter view %s rename to %s; comment on view %s is %s", old, view.Quote(kept.Name), kept,
			view.Literal("The earlier columns of "+old.Name+". Cajun drops this view when nothing depends on it.")))
		if err == nil {
			err, r.kept = keep(kept), append(r.kept, kept)
		}
	}
	if err != nil {
		return err
	}
	if _, err := r.tx.Exec(ctx, r.create(old, options)); err != nil {
		return err
	}
	if err := runGenerated(ctx, r.tx, revokeAll, old.String()); err != nil {
		return err
	}
	return runAll(ctx, r.tx, restore)
}

// keptName returns a free name for a view that stays for other objects.
func (r *replacement) keptName(ctx context.Context, v relation) (string, error) {
	for n := 1; ; n++ {
		name := view.KeptName(v.Name, n)
		if isTaken, err := hasRelation(ctx, r.tx, v.Schema, name); err != nil || !isTaken {
			return name, err
		}
	}
}

// hasRelation reports whether a table or a view exists. It needs no rights on the schema.
func hasRelation(ctx context.Context, tx pgx.Tx, schema, name string) (exists bool, err error) {
	const query = `select exists (select from pg_class where relname = $2::text::name
  and relnamespace = (select oid from pg_namespace where nspname = $1::text))`
	err = tx.QueryRow(ctx, query, schema, name).Scan(&exists)
	return exists, err
}

// columns returns the columns of a view with the numbers of their fields.
func (r *replacement) columns(v relation, names, types, collations []string) (columns []view.Column) {
	numbers := v.origin.Numbers
	if v.isOld() {
		numbers = v.oldNumbers(r.table)
	}
	for i, name := range names {
		columns = append(columns, view.Column{Name: name, Type: types[i], Collation: collations[i]})
		if len(numbers) == len(names) {
			columns[i].Number = numbers[i]
		}
	}
	return columns
}

// attempt runs a statement whose error does not end the transaction.
func attempt(ctx context.Context, tx pgx.Tx, sql string) error {
	return pgx.BeginFunc(ctx, tx, func(tx pgx.Tx) error {
		_, err := tx.Exec(ctx, sql)
		return err
	})
}

// runGenerated runs the statements that a query returns, as runAll does.
func runGenerated(ctx context.Context, tx pgx.Tx, query string, args ...any) error {
	statements, err := collect(ctx, tx, pgx.RowTo[string], query, args...)
	if err != nil {
		return err
	}
	return runAll(ctx, tx, statements)
}

// runAll runs statements about rights and comments. It leaves out those about a column that is gone, and those that the node may
// not run.
func runAll(ctx context.Context, tx pgx.Tx, statements []string) error {
	for _, sql := range statements {
		if err := attempt(ctx, tx, sql); err != nil && pgclient.Code(err) != undefinedColumn && pgclient.Code(err) != insufficientPrivilege {
			return err
		}
	}
	return nil
}
