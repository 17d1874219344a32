package pgstate

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"github.com/cajun-go/cajun/internal/pgclient"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/pgstate/internal/view"
)

// mark is the comment of a view, as JSON.
type mark struct {
	// Kind is the identity of the kind, and Name the name after which the view is named.
	Kind string `json:"kind"`
	Name string `json:"name"`
	// Definitions has the IDs of all definitions so far, the present one last. So a node of an older program does not bring old
	// columns back.
	Definitions []string `json:"definitions"`
	// Shown has the fields that the present definition shows.
	Shown   []string `json:"shown"`
	HasCopy bool     `json:"copy,omitempty"`
}

// maxDefinitions bounds mark.Definitions.
const maxDefinitions = 200

// present returns the ID of the present definition, or "".
func (m mark) present() string {
	if len(m.Definitions) == 0 {
		return ""
	}
	return m.Definitions[len(m.Definitions)-1]
}

// yieldsTo reports whether a definition replaces the present one. An earlier one does so only if it hides a field that is shown.
func (m mark) yieldsTo(d view.Definition) bool {
	hides := slices.ContainsFunc(d.Hidden, func(f string) bool { return slices.Contains(m.Shown, f) })
	return m.present() != d.ID && (hides || !slices.Contains(m.Definitions, d.ID))
}

// readMarks returns the marks of all relations in a schema, by name. Those that Cajun has not made have an empty one.
func readMarks(ctx context.Context, tx pgx.Tx, schema string) (map[string]mark, error) {
	rows, err := tx.Query(ctx, `select c.relname::text, coalesce(obj_description(c.oid, 'pg_class'), '')
from pg_class c join pg_namespace n on n.oid = c.relnamespace where n.nspname = $1::text`, schema)
	if err != nil {
		return nil, err
	}
	marks := make(map[string]mark)
	var name, comment string
	_, err = pgx.ForEachRow(rows, []any{&name, &comment}, func() error {
		var m mark
		if json.Unmarshal([]byte(comment), &m) != nil || strings.Trim(m.present(), "0123456789abcdef") != "" {
			m = mark{}
		}
		marks[name] = m
		return nil
	})
	return marks, err
}

// updateViews gives a kind a view for its identity and one for its name, and updates all its views. It returns those that it
// has changed.
func updateViews(ctx context.Context, tx pgx.Tx, p view.Place, t state.Table) (changed []string, err error) {
	marks, err := readMarks(ctx, tx, p.Schema)
	if err != nil {
		return nil, err
	}
	for _, name := range []string{t.Kind, t.Name} {
		names := view.Names(name)
		if slices.ContainsFunc(names, func(n string) bool { return marks[n].Kind == t.Kind }) {
			continue
		}
		free := slices.IndexFunc(names, func(n string) bool { _, exists := marks[n]; return !exists })
		if free < 0 {
			return nil, fmt.Errorf("the names %s are in use: rename one of these tables", strings.Join(names, ", "))
		}
		marks[names[free]] = mark{Kind: t.Kind, Name: name}
	}
	d := p.Define(t.Kind, t.State, t.HasCopy)
	for _, name := range slices.Sorted(maps.Keys(marks)) {
		if m := marks[name]; m.Kind == t.Kind && m.yieldsTo(d) {
			changed = append(changed, name)
		}
	}
	if len(changed) == 0 {
		return nil, nil
	}
	if err := createObjects(ctx, tx, p, d); err != nil {
		return nil, err
	}
	for _, name := range changed {
		m := marks[name]
		m.Definitions = append(m.Definitions[max(0, len(m.Definitions)-maxDefinitions):], d.ID)
		m.Shown, m.HasCopy = d.Shown, t.HasCopy
		if err := replaceView(ctx, tx, view.Quote(p.Schema)+"."+view.Quote(name), d.Query, m); err != nil {
			return nil, fmt.Errorf("the view %s.%s stays as it is: %w", p.Schema, name, err)
		}
		marks[name] = m
	}
	return changed, dropUnused(ctx, tx, p, marks)
}

// allowFunctions returns the statements that let everybody call the functions of the views. They read no table with other
// rights than the caller's.
const allowFunctions = `select format('grant execute on function %s to public', p.oid::regprocedure)
from pg_proc p join pg_namespace n on n.oid = p.pronamespace
where n.nspname = $1::text and starts_with(p.proname, $2::text) and not has_function_privilege('public', p.oid, 'execute')`

// createObjects creates the functions and the copy of a definition. Another view may have them already.
func createObjects(ctx context.Context, tx pgx.Tx, p view.Place, d view.Definition) error {
	if _, err := tx.Exec(ctx, d.Objects); err != nil {
		return err
	}
	return runGenerated(ctx, tx, allowFunctions, p.Schema, view.Prefix)
}

// rights returns the statements that grant the present rights on a view and its columns. The second column is the name of the
// column, or empty.
const rights = `
select format('grant %s%s on %s to %s%s', a.privilege_type, ' (' || quote_ident(o.name) || ')', $1::text,
  case a.grantee when 0 then 'public' else a.grantee::regrole::text end, case when a.is_grantable then ' with grant option' end),
  coalesce(o.name, '')
from pg_class c, lateral (select null::text, c.relacl union all select attname::text, attacl from pg_attribute where attrelid = c.oid) o (name, acl),
  aclexplode(o.acl) a
where c.oid = to_regclass($1::text) and a.grantee <> c.relowner`

// revokeAll returns the statements that revoke the rights which a new view has got by default.
const revokeAll = `
select distinct format('revoke all on %s from %s', $1::text, case a.grantee when 0 then 'public' else a.grantee::regrole::text end)
from pg_class c, aclexplode(c.relacl) a where c.oid = to_regclass($1::text) and a.grantee <> c.relowner`

// replaceView gives a view another query. The view keeps its rights. If it only gets more columns, other views may depend on it.
func replaceView(ctx context.Context, tx pgx.Tx, name, query string, m mark) error {
	comment, err := json.Marshal(m)
	if err != nil {
		return err
	}
	create := fmt.Sprintf("create or replace view %s with (security_barrier) as %s; comment on view %[1]s is %[3]s", name, query, view.Literal(string(comment)))
	if err := attempt(ctx, tx, create); pgclient.Code(err) != invalidTableDefinition {
		return err
	}
	rows, err := tx.Query(ctx, rights, name)
	if err != nil {
		return err
	}
	grants, err := pgx.CollectRows(rows, pgx.RowToStructByPos[struct{ Statement, Column string }])
	if err != nil {
		return err
	}
	if _, err := tx.Exec(ctx, "drop view "+name+"; "+create); err != nil {
		if refusal := new(pgconn.PgError); errors.As(err, &refusal) && refusal.Detail != "" {
			return fmt.Errorf("%w: %s: drop that, and create it again after the node has replaced the view", err, refusal.Detail)
		}
		return err
	}
	if err := runGenerated(ctx, tx, revokeAll, name); err != nil {
		return err
	}
	for _, g := range grants {
		if err := attempt(ctx, tx, g.Statement); err != nil && (g.Column == "" || pgclient.Code(err) != undefinedColumn) {
			return err
		}
	}
	return nil
}

// attempt runs a statement whose error does not end the transaction.
func attempt(ctx context.Context, tx pgx.Tx, sql string) error {
	return pgx.BeginFunc(ctx, tx, func(tx pgx.Tx) error {
		_, err := tx.Exec(ctx, sql)
		return err
	})
}

// unused returns the statements that drop the functions and copies of all definitions but some.
const unused = `
select statement from (
  select format('drop function %s', p.oid::regprocedure), p.proname::text from pg_proc p join pg_namespace n on n.oid = p.pronamespace
    where n.nspname = $1::text
  union all select format('drop table %s; delete from %I.meta where name = %L', c.oid::regclass, n.nspname, left(c.relname, -5)), c.relname
    from pg_class c join pg_namespace n on n.oid = c.relnamespace where n.nspname = $2::text and c.relkind = 'r'
) o (statement, name) where starts_with(name, $3::text) and split_part(name, '_', 3) <> all ($4::text[])`

// dropUnused drops what no view needs. A copy would keep the data of deleted actors.
func dropUnused(ctx context.Context, tx pgx.Tx, p view.Place, marks map[string]mark) error {
	used := []string{"v1"}
	for _, m := range marks {
		used = append(used, m.present())
	}
	return runGenerated(ctx, tx, unused, p.Schema, p.Store, view.Prefix, used)
}

// runGenerated runs the statements that a query returns. One that others depend on is left out.
func runGenerated(ctx context.Context, tx pgx.Tx, query string, args ...any) error {
	rows, err := tx.Query(ctx, query, args...)
	if err != nil {
		return err
	}
	statements, err := pgx.CollectRows(rows, pgx.RowTo[string])
	for _, sql := range statements {
		if err := attempt(ctx, tx, sql); err != nil && pgclient.Code(err) != dependentObjects {
			return err
		}
	}
	return err
}
