package pgstate

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5"

	"github.com/cajun-go/cajun/internal/store/pgclient"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/pgstate/internal/view"
)

// This file creates, alters and drops the tables of sql_copy. Each change is one transaction.

// script runs statements in a transaction until one fails.
type script struct {
	ctx   context.Context
	tx    pgx.Tx
	store string
	err   error
}

// asOwner returns a script with the role that owns the store's tables, because commits write the copies with the rights of that role.
func asOwner(ctx context.Context, tx pgx.Tx, store string) *script {
	s := &script{ctx: ctx, tx: tx, store: store}
	s.do(s.in("select set_config('role', pg_get_userbyid(relowner), true) from pg_class where oid = '{schema}.actors'::regclass"))
	if s.err != nil {
		s.err = fmt.Errorf("run a node with the role that owns the schema %s: %w", store, s.err)
	}
	return s
}

func (s *script) in(sql string) string { return inSchema(s.store, sql) }

func (s *script) do(sql string, args ...any) {
	if s.err == nil {
		_, s.err = s.tx.Exec(s.ctx, sql, args...)
	}
}

// drops runs a statement, and returns false if other objects depend on what it drops.
func (s *script) drops(sql string) bool {
	if s.err == nil {
		s.err = attempt(s.ctx, s.tx, sql)
		if pgclient.Code(s.err) == dependentObjects {
			s.err = nil
			return false
		}
	}
	return true
}

func (s *script) texts(query string, args ...any) (texts []string) {
	if s.err == nil {
		texts, s.err = collect(s.ctx, s.tx, pgx.RowTo[string], s.in(query), args...)
	}
	return texts
}

// doEach runs the statements that a query returns.
func (s *script) doEach(query string, args ...any) {
	for _, sql := range s.texts(query, args...) {
		s.do(sql)
	}
}

// stopCommits waits for the running commits, and keeps others away until the transaction ends. So each commit is either visible to a
// later pass, or has the new functions. The first lock waits for a vacuum without delaying commits.
func (s *script) stopCommits(of view.CopyOf) {
	for _, t := range of.Triggers(s.store) {
		s.do("lock table " + t.Table + " in share update exclusive mode")
	}
	s.do(s.in("lock table {schema}.actors in share update exclusive mode; set local lock_timeout = '200ms'; lock table {schema}.actors in share row exclusive mode"))
}

// release lets the views decode, and drops the functions of a copy.
func (s *script) release(stored storedCopy) {
	s.doEach(onlyDecode, stored.ID())
	if stored.Table != "" {
		s.do("lock table " + stored.Table + " in share update exclusive mode")
	}
	s.doEach(dropFunctions, view.CopyPrefix+stored.ID(), "")
}

// onlyDecode takes the table of a copy out of view.Chosen.
const onlyDecode = `select distinct format('create or replace view {schema}.%I as select * from {schema}.%I', relname, replace(relname, '_chosen', '_decoded'))
from pg_depend d join pg_rewrite r on d.classid = 'pg_rewrite'::regclass and r.oid = d.objid join pg_class c on c.oid = r.ev_class
where d.refclassid = 'pg_proc'::regclass and d.refobjid = to_regproc('{schema}._copy_' || $1::text || '_reads')
  and relnamespace = '{schema}'::regnamespace and relname ~ '^_cajun_.*_chosen$'`

const dropFunctions = `select format('drop function if exists %s %s', oid::regprocedure, $2::text) from pg_proc
where pronamespace = '{schema}'::regnamespace and proname between $1::text::name and ($1::text || '~')::name`

// others returns all copies but one.
func (s *script) others(than storedCopy, hasCopyList bool) (all []view.CopyOf) {
	if s.err == nil && hasCopyList {
		query := s.in("select kind, number from {schema}._copy_list where id <> $1::text order by id")
		all, s.err = collect(s.ctx, s.tx, pgx.RowToStructByPos[view.CopyOf], query, than.ID())
	}
	return all
}

// shareRights gives the list and the backlog the rights of actor_rows, so that all nodes can work on them.
const shareRights = `select format('grant %s on {schema}._copy_list, {schema}._copy_backlog to %s', a.privilege_type,
  case a.grantee when 0 then 'public' else a.grantee::regrole::text end) from pg_class c, aclexplode(c.relacl) a where c.oid = '{schema}.actor_rows'::regclass`

const needsTrigger = `select concat(case when t.oid is null then $3::text || '; ' end, format('alter table %s enable %s trigger %I', $1::text, $4::text, $2::text))
from (select) one left join pg_trigger t on t.tgrelid = $1::text::regclass and t.tgname = $2::text
where t.tgenabled::text is distinct from case $4::text when 'replica' then 'R' when 'always' then 'A' else 'O' end`

// watchPartitions notices statements that name a partition, because those do not run the triggers of its table.
const watchPartitions = `select format('create trigger _copy_partition after insert or update or delete or truncate on %s execute function {schema}._copy_on_edit();
  alter table %1$s enable always trigger _copy_partition', relid) from pg_partition_tree($1::text::regclass) join pg_class c on c.oid = relid
where level > 0 and pg_has_role(relowner, 'usage') and not exists (select from pg_trigger where tgrelid = relid and tgname = '_copy_partition')`

const listCopy = `insert into {schema}._copy_list as l (id, kind, number, definition, shown, columns, token, after_part)
values ($1::text, $2::bytea, $3::bigint, $4::text, $5::text[], $6::text::jsonb, $7::text, -1) on conflict (id) do update
set definition = excluded.definition, shown = excluded.shown, columns = excluded.columns, token = excluded.token, after_part = -1, round = l.round + 1,
  is_altered = l.is_altered or l.definition <> excluded.definition`

const compressColumn = `select format('alter table %s alter %I set compression lz4', $1::text, a.attname) from pg_class c
join pg_attribute a on a.attrelid = c.oid where c.oid = $1::text::regclass and a.attname::text = any ($2::text[]) and ` + lacksLZ4

const findTable = `select identity from pg_identify_object('pg_class'::regclass, {schema}._copy_table($1::text), 0) where identity is not null`

const noteIntact = `update {schema}._copy_list l set fingerprint = ` + fingerprint + `,
  (triggers, trigger_versions) = (select array_agg(t.oid), array_agg(t.xmin) from pg_trigger t join pg_class c on c.oid = t.tgrelid
    where c.relnamespace = '{schema}'::regnamespace and t.tgname in ('_copy_insert', '_copy_update', '_copy_delete', '_copy_truncate', '_copy_replica')
      or t.tgname = '_copy_' || l.id and t.tgrelid = {schema}._copy_table(l.id))
where id = $1::text`

// installCopy gives the copy of a table a definition, and begins a pass.
func (c *catalog) installCopy(ctx context.Context, tx pgx.Tx, t state.Table, d view.Definition) error {
	stored, _ := c.copyOf(t)
	s := asOwner(ctx, tx, c.Store)
	wanted := c.DefineCopy(t, d)
	token := rand.Text()
	s.release(stored)
	s.do(view.SharedByCopies(c.Store, append(s.others(stored, c.hasCopyList), stored.CopyOf)))
	s.doEach(shareRights)
	if stored.Columns == nil { // somebody may have emptied the list
		stored.Columns, stored.Table = wanted.Columns, strings.Join(s.texts(findTable, stored.ID()), "")
	}
	table := stored.Table
	isNew := stored.Table == ""
	if isNew {
		table = s.createTable(view.CopyNames(t))
	}
	s.doEach(`select format('alter table %s add constraint %I primary key (_cajun_part, _cajun_name)', $1::text, $2::text)
where not exists (select from pg_index where indrelid = $1::text::regclass and indisprimary)`, table, view.CopyPrefix+stored.ID()+"_pkey")
	retired := s.alterColumns(table, stored.Columns, wanted.Columns)
	s.compress(table, wanted.Columns)
	for _, x := range d.KeyIndexes(t) {
		if isNew {
			s.do(fmt.Sprintf("create index if not exists %s on %s (%s)", x.Name, table, strings.Join(x.Parts, ", ")))
		}
	}
	s.do(wanted.Functions(table, token, retired))
	s.stopCommits(stored.CopyOf)
	for _, trigger := range stored.Triggers(c.Store) {
		if trigger.Mode != "" { // once for each table
			s.doEach(watchPartitions, trigger.Table)
		}
		for _, sql := range s.texts(needsTrigger, trigger.Table, trigger.Name, trigger.Create, trigger.Mode) {
			s.do(sql) // other copies have missed commits, too
			s.do(s.in("select {schema}._copy_rewind(id, 0) from {schema}._copy_list where (number = 0) = $1::boolean"), stored.Number == 0)
		}
	}
	if stored.Number == 0 {
		s.doEach(dropOldTrigger)
	}
	for _, trigger := range append(stored.StatementTriggers(c.Store), stored.Watch(c.Store, table)) {
		s.doEach(needsTrigger, trigger.Table, trigger.Name, trigger.Create, trigger.Mode)
	}
	columns, _ := json.Marshal(slices.Concat(wanted.Columns, retired)) // it has only texts and numbers
	s.do(s.in(listCopy), stored.ID(), stored.Kind, int64(stored.Number), d.ID, d.Shown, string(columns), token)
	s.do(s.in(noteIntact), stored.ID())
	return s.err
}

// createTable creates a table with the first free name, and returns its name for statements. A vacuum that shortens a table would lock it.
func (s *script) createTable(names []string) string {
	free := s.texts("select '{schema}.' || quote_ident(n) from unnest($1::text[]) n where to_regclass('{schema}.' || quote_ident(n)) is null", names)
	if len(free) == 0 {
		if s.err == nil {
			s.err = fmt.Errorf("the names %s are in use: rename one of these tables", strings.Join(names, ", "))
		}
		return ""
	}
	s.do("create table " + free[0] + " (_cajun_part bigint, _cajun_name bytea) with (fillfactor = 90, vacuum_truncate = false)")
	return free[0]
}

// alterColumns gives a table the wanted columns. A field keeps its column unless its type changes. It returns the retired columns, which
// only stay because other objects depend on them.
func (s *script) alterColumns(table string, earlier, wanted []view.Column) (retired []view.Column) {
	present := s.texts("select attname || ' ' || typname from pg_attribute join pg_type t on t.oid = atttypid where attrelid = $1::text::regclass", table)
	alter := "alter table " + table
	added := slices.Clone(wanted)
	var later []string
	for _, old := range earlier {
		if !slices.ContainsFunc(present, func(p string) bool { return strings.HasPrefix(p, old.Name+" ") }) {
			continue
		}
		aside := view.Column{Name: view.Prefix + "old_" + strings.ToLower(rand.Text()[:8]), Number: -1} // two fields can exchange their names
		rename := alter + " rename " + view.Quote(old.Name) + " to " + aside.Name
		at := slices.IndexFunc(added, func(c view.Column) bool {
			return c.Number == old.Number && slices.Contains(present, old.Name+" "+c.Type)
		})
		switch {
		case at >= 0:
			if name := added[at].Name; name != old.Name {
				s.do(rename)
				later = append(later, alter+" rename "+aside.Name+" to "+view.Quote(name))
			}
			added = slices.Delete(added, at, at+1)
		case s.drops(alter + " drop " + view.Quote(old.Name)):
		case slices.ContainsFunc(wanted, func(c view.Column) bool { return c.Name == old.Name }):
			s.do(rename)
			retired = append(retired, aside)
		default:
			retired = append(retired, view.Column{Name: old.Name, Number: -1})
		}
	}
	for _, c := range added {
		if c.Collation != "" {
			c.Type += " collate " + view.Quote(c.Collation)
		}
		later = append(later, alter+" add "+view.Quote(c.Name)+" "+c.Type)
	}
	s.do(strings.Join(later, "; "))
	return retired
}

// compress gives some columns of a table lz4.
func (s *script) compress(table string, columns []view.Column) {
	var names []string
	for _, c := range columns {
		names = append(names, c.Name)
	}
	s.doEach(compressColumn, table, names)
}

// detached returns the views of a table that could read its copy, and do not. A view with other rights would pass by their policies.
func (c *catalog) detached(t state.Table) []relation {
	return slices.DeleteFunc(c.viewsOf(view.Identity(t)), func(r relation) bool {
		return r.origin.ID != c.marks[view.Identity(t)].Used || r.origin.IsKept || r.HasOtherRights || strings.Contains(r.Query, view.Chosen(r.origin.ID))
	})
}

// attach lets the views of a table read the copy whenever that is exact.
func (c *catalog) attach(ctx context.Context, tx pgx.Tx, t state.Table, d view.Definition) error {
	usesSource, err := hasSource(ctx, tx, c.Store, d.ID)
	if err != nil {
		return err
	}
	s := asOwner(ctx, tx, c.Store)
	s.do(d.CreateChosen(usesSource))
	s.doEach(revokeAll, s.in("{schema}."+view.Decoded(d.ID)))
	s.doEach(revokeAll, s.in("{schema}."+view.Chosen(d.ID)))
	for _, r := range c.detached(t) {
		options := s.texts("select o from pg_class, unnest(reloptions) o where oid = $1::text::regclass and not starts_with(o, 'security_barrier=')", r.String())
		s.do(d.ReadChosen(t, r.String(), options))
	}
	return s.err
}

// dropCopy drops a copy. If other objects depend on its table, that becomes an ordinary one. It is empty, because it would otherwise
// keep deleted actors and hidden fields.
func (c *catalog) dropCopy(ctx context.Context, tx pgx.Tx, stored storedCopy) error {
	s := asOwner(ctx, tx, c.Store)
	s.release(stored)
	s.do(view.SharedByCopies(c.Store, s.others(stored, c.hasCopyList)))
	s.do(s.in("drop table if exists {schema}." + stored.Flag()))
	if stored.Table != "" && !s.drops("drop table if exists "+stored.Table) {
		s.do(fmt.Sprintf("drop trigger if exists %s%s on %s; alter table %[3]s drop constraint if exists %[1]s%[2]s_pkey; truncate %[3]s",
			view.CopyPrefix, stored.ID(), stored.Table))
		s.doEach("select format('drop index %s', indexrelid::regclass) from pg_index join pg_class x on x.oid = indexrelid "+
			"where indrelid = $1::text::regclass and starts_with(relname, '_copy_')", stored.Table)
	}
	s.stopCommits(stored.CopyOf)
	s.do(s.in("with listed as (delete from {schema}._copy_list where id = $1::text) delete from {schema}._copy_backlog where id = $1::text"), stored.ID())
	s.do(s.in("delete from {schema}.meta where name = $1::text"), unwantedRow+stored.ID())
	return s.err
}

// dropShared drops the triggers and all else that copies share, if there is no copy.
func dropShared(ctx context.Context, tx pgx.Tx, c *catalog) error {
	if !c.hasCopyList || len(c.copies) > 0 {
		return nil
	}
	s := asOwner(ctx, tx, c.Store)
	s.stopCommits(view.CopyOf{})
	s.doEach(dropFunctions, view.CopyPrefix+"on_", "cascade")
	s.doEach(dropFunctions, view.CopyPrefix, "")
	s.do(s.in("drop table if exists {schema}._copy_list, {schema}._copy_backlog; drop type if exists {schema}._copy_row"))
	return s.err
}
