package pgstate

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/stall"
	"github.com/cajun-go/cajun/internal/store/pgclient"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/pgstate/internal/view"
)

// This file decides what the tables of sql_copy need, and does their background work. internal/view/copy.go explains them.

// storedCopy is what the database has of a copy.
type storedCopy struct {
	view.CopyOf
	// Definition is the ID of the view's definition that the table follows, and Shown is from it.
	Definition string
	Shown      []string
	// Columns has those that Cajun writes. Retired ones have a negative number.
	Columns []view.Column
	// Table is the name for statements. It is empty if somebody has dropped the table. Schema is its first part.
	Table, Schema string
	// IsIntact is false if somebody has changed the table, its triggers or its functions.
	IsIntact bool
	// IsCurrent is false if the functions are outdated, or if one of the view.CopyOf.StatementTriggers is missing.
	// Such a copy is still exact.
	IsCurrent bool
	// Wishes grows while a node with the option runs.
	Wishes int64
}

// fingerprint describes what keeps the copy l exact. A trigger gets another xmin if it is disabled, also for a moment.
const fingerprint = `(select md5(concat((pg_identify_object('pg_class'::regclass, own.oid, 0)).identity,
  array(select xmin::text from pg_trigger where starts_with(tgname, '_copy_') and tgrelid in (own.oid,
    to_regclass('{schema}.' || case l.number when 0 then 'actors' else 'collections' end),
    to_regclass('{schema}.' || case l.number when 0 then 'actor_rows' else 'collection_rows' end)) order by oid),
  array(select (attname, attnum, atttypid)::text from pg_attribute
    where attrelid = own.oid and l.columns @> jsonb_build_array(jsonb_build_object('Name', attname)) order by attnum),
  exists (select from pg_index where indrelid = own.oid and indisprimary),
  (select (relpersistence, relrowsecurity and relforcerowsecurity)::text from pg_class where oid = own.oid),
  array(select proname from pg_proc where pronamespace = '{schema}'::regnamespace
    and proname between ('_copy_' || l.id)::name and ('_copy_' || l.id || 'z')::name order by 1)))
from {schema}._copy_table(l.id) own (oid))`

// isCurrent is storedCopy.IsCurrent for the copy l.
const isCurrent = `to_regprocedure('{schema}._copy_' || l.id || '_reads(regclass)') is not null
  and to_regclass('{schema}._copy_' || l.id || '_behind') is not null and ` + hasCurrentShared + `
  and (l.number <> 0 or 3 = (select count(*) from pg_trigger where tgrelid = to_regclass('{schema}.actor_rows')
    and tgname in ('_copies_insert', '_copies_update', '_copies_delete') and tgenabled = 'O' and not ` + lacksEarlierRows + `))`

const findCopies = `select kind, number, definition, shown, columns,
  coalesce(o.identity, ''), coalesce(o.schema, ''), fingerprint = ` + fingerprint + `, ` + isCurrent + `, wishes
from {schema}._copy_list l, pg_identify_object('pg_class'::regclass, {schema}._copy_table(id), 0) o`

// readCopies sets hasCopyList, and sets copies to those that meet a condition.
func (c *catalog) readCopies(ctx context.Context, tx pgx.Tx, condition string, args ...any) error {
	const exists = "select to_regclass('{schema}._copy_list') is not null and to_regproc('{schema}._copy_table') is not null"
	err := tx.QueryRow(ctx, inSchema(c.Store, exists)).Scan(&c.hasCopyList)
	if err == nil && c.hasCopyList {
		c.copies, err = collect(ctx, tx, pgx.RowToStructByPos[storedCopy], inSchema(c.Store, findCopies+" where "+condition+" order by id"), args...)
	}
	return err
}

// copyOf returns the copy of a table.
func (c *catalog) copyOf(t state.Table) (stored storedCopy, exists bool) {
	of := view.CopyFor(t)
	if at := slices.IndexFunc(c.copies, func(s storedCopy) bool { return s.Is(of) }); at >= 0 {
		return c.copies[at], true
	}
	return storedCopy{CopyOf: of}, false
}

// usedDefinition returns the definition of a table, and whether its views have it.
func (c *catalog) usedDefinition(t state.Table) (d view.Definition, isUsed bool) {
	m := c.marks[view.Identity(t)]
	d = c.Define(t, m.Hidden)
	return d, d.ID == m.Used
}

// planCopy returns what a node must change next for the copy of a table, or nil. The copy follows the views. But a node of an older
// program that has only repaired these takes no columns away, because their indexes would be lost.
func (c *catalog) planCopy(t state.Table) func(context.Context, pgx.Tx) error {
	stored, exists := c.copyOf(t)
	if !exists && !t.HasCopy {
		return nil
	}
	d, isUsed := c.usedDefinition(t)
	isNewest := c.marks[view.Identity(t)].newest() == view.Program(t)
	hides := len(without(stored.Shown, d.Hidden)) < len(stored.Shown)
	switch {
	case !isUsed, !exists && d.HidesKey(t):
	case d.HidesKey(t), !t.HasCopy && stored.Table == "":
		return func(ctx context.Context, tx pgx.Tx) error { return c.dropCopy(ctx, tx, stored) }
	case !stored.IsIntact || (stored.Definition != d.ID && (isNewest || hides)):
		return func(ctx context.Context, tx pgx.Tx) error { return c.installCopy(ctx, tx, t, d) }
	case stored.Definition == d.ID && !stored.IsCurrent:
		return func(ctx context.Context, tx pgx.Tx) error { return c.installCopy(ctx, tx, t, d) }
	case stored.Definition == d.ID && len(c.detached(t)) > 0:
		return func(ctx context.Context, tx pgx.Tx) error { return c.attach(ctx, tx, t, d) }
	}
	return nil
}

// errUnfinished means that a check has left work on a copy to the next one.
var errUnfinished = errors.New("a table of sql_copy is not complete yet")

// checkCopies creates, alters, fills and drops the copies. It logs and returns what fails.
func (v *views) checkCopies(ctx context.Context, c *catalog, tables []state.Table) (failures []error) {
	const text = "the table of sql_copy is not up to date; the actors work, and the node tries again"
	v.copies = nil
	wanted := 0
	for _, t := range tables {
		if t.HasCopy {
			wanted++
		}
	}
	hasChanged := false
	for _, t := range tables {
		v.warnIfDropped(c, t)
		now, err := v.updateCopy(ctx, c, t)
		hasChanged = hasChanged || now != c
		if stored, exists := now.copyOf(t); exists {
			v.copies = append(v.copies, stored)
			isDone, failure := v.fill(ctx, stored, t.HasCopy, v.pause/time.Duration(max(1, wanted, len(c.copies))))
			err = errors.Join(err, failure)
			if !isDone && failure == nil {
				failures = append(failures, errUnfinished)
			}
			if err == nil {
				err = v.noteBacklog(ctx, nameInLog(t), stored)
			}
		} else if t.HasCopy && c.Define(t, nil).HidesKey(t) {
			err = errors.New("a table would show the keys of the rows, which debug_redact hides: remove sql_copy from the collection")
		}
		failures = append(failures, v.warn(ctx, stall.SQLCopy, nameInLog(t), text, err))
	}
	var err error
	if hasChanged {
		c, err = v.read(ctx)
	}
	if err == nil {
		err = v.dropUnwanted(ctx, c, tables)
	}
	return append(failures, v.warn(ctx, stall.SQLCopy, "unused", "an unused table of sql_copy is not dropped; the node tries again", err))
}

// warnIfDropped logs once that somebody has dropped the table of a copy.
func (v *views) warnIfDropped(c *catalog, t state.Table) {
	const reason = "somebody has dropped the table"
	key := "dropped " + nameInLog(t)
	stored, exists := c.copyOf(t)
	if !exists || stored.Table != "" || !t.HasCopy {
		delete(v.warned, key)
	} else if v.warned[key] == "" {
		v.warned[key] = reason
		v.log.Warn("the nodes create the table of sql_copy again; add your indexes, rights and publications to it", "kind", nameInLog(t), "error", reason)
	}
}

// updateCopy makes the changes of planCopy. If there were any, it returns the part of the catalog for the table, and else c.
func (v *views) updateCopy(ctx context.Context, c *catalog, t state.Table) (*catalog, error) {
	for range 2 { // first the table, and then the views
		if c.planCopy(t) == nil {
			break
		}
		var now *catalog
		err := v.inTurn(ctx, partOf(c, t), func(ctx context.Context, tx pgx.Tx, part *catalog) (err error) {
			if change := part.planCopy(t); change != nil {
				err = change(ctx, tx)
			}
			if err == nil {
				now, err = partOf(part, t)(ctx, tx)
			}
			return err
		})
		if err != nil {
			return c, err
		}
		if _, exists := now.copyOf(t); !exists {
			old, _ := c.copyOf(t)
			v.noteDropped(old)
		}
		c = now
	}
	return c, nil
}

// noteDropped logs that a copy is gone.
func (v *views) noteDropped(old storedCopy) {
	if old.Table != "" {
		v.log.Info("the table of sql_copy is dropped, or emptied if other objects depend on it", "kind", string(old.Kind), "table", old.Table)
	}
}

// copyGrace is how long a copy stays that no node wants. So a restart during an update does not drop the indexes of administrators.
const copyGrace = 5 * time.Minute

// unwantedRow is followed by the ID of a copy in the name of a row of the table meta. Its value has three numbers: storedCopy.Wishes, the time
// of the latest look, and the seconds for which nodes have seen these wishes. It is stored, because nodes may live shorter than copyGrace.
const unwantedRow = "unwanted "

// countUnwanted updates that row, and returns the seconds. A look adds at most $3, so the time in which no node runs hardly counts.
const countUnwanted = `
insert into {schema}.meta as m (name, value)
values ('` + unwantedRow + `' || $1::text, convert_to(concat_ws(' ', $2::bigint, extract(epoch from now()), 0), 'UTF8'))
on conflict (name) do update set value = (
  select case when old[1] <> $2::bigint then excluded.value else convert_to(concat_ws(' ', old[1], extract(epoch from now()),
    old[3] + least(greatest(extract(epoch from now())::numeric - old[2], 0), $3::float8::numeric)), 'UTF8') end
  from cast(string_to_array(convert_from(m.value, 'UTF8'), ' ') as numeric[]) as parts (old))
returning split_part(convert_from(value, 'UTF8'), ' ', 3)::float8`

// dropUnwanted drops the copies of the node's kinds and their collections that no node has wanted for a while.
func (v *views) dropUnwanted(ctx context.Context, c *catalog, tables []state.Table) (err error) {
	remaining := len(c.copies)
	for _, stored := range c.copies {
		if !slices.ContainsFunc(tables, func(t state.Table) bool { return t.Kind == string(stored.Kind) }) ||
			slices.ContainsFunc(tables, func(t state.Table) bool { return t.HasCopy && stored.Is(view.CopyFor(t)) }) {
			continue
		}
		var seconds float64
		failure := v.ask(ctx, stored, countUnwanted, []any{stored.Wishes, (2 * viewPause).Seconds()}, &seconds)
		if failure == nil && seconds > v.grace.Seconds() {
			failure = v.removeCopy(ctx, stored)
			if failure == nil {
				remaining--
				v.noteDropped(stored)
			}
		}
		err = errors.Join(err, failure)
	}
	if c.hasCopyList && remaining == 0 {
		err = errors.Join(err, v.inTurn(ctx, v.whole, dropShared))
	}
	return err
}

// removeCopy calls dropCopy in the node's turn, unless another node has been faster.
func (v *views) removeCopy(ctx context.Context, stored storedCopy) error {
	read := func(ctx context.Context, tx pgx.Tx) (*catalog, error) {
		c := &catalog{Place: view.Place{Store: v.store.schema}}
		return c, c.readCopies(ctx, tx, "l.id = $1::text", stored.ID())
	}
	return v.inTurn(ctx, read, func(ctx context.Context, tx pgx.Tx, c *catalog) error {
		if len(c.copies) == 0 {
			return nil
		}
		return c.dropCopy(ctx, tx, c.copies[0])
	})
}

// copyPause is the time after which a node notices that a copy has fallen behind.
const copyPause = time.Second

// watchCopies spends the pause between two checks. Queries are slow while a copy is behind, so that
// does not wait for the next check. That check reports what fails here.
func (v *views) watchCopies(ctx context.Context) {
	find := inSchema(v.store.schema, "select array(select id from {schema}._copy_list l where after_part is not null "+
		"or exists (select from {schema}._copy_backlog where id = l.id))")
	for end := time.Now().Add(v.pause); ctx.Err() == nil && time.Now().Before(end); {
		sleep.For(ctx, min(copyPause, v.pause))
		var behind []string
		_ = readSlowly(ctx, v.store, func(ctx context.Context, c *pgxpool.Conn) error { return c.QueryRow(ctx, find).Scan(&behind) })
		for _, stored := range v.copies {
			if slices.Contains(behind, stored.ID()) {
				_, _ = v.catchUp(ctx, stored, time.Time{}, copyPause)
			}
		}
	}
}

// ask runs a query with one row. Its first argument is the ID of a copy.
func (v *views) ask(ctx context.Context, stored storedCopy, sql string, args []any, results ...any) error {
	return v.inTransaction(ctx, func(ctx context.Context, tx pgx.Tx) error {
		return tx.QueryRow(ctx, inSchema(v.store.schema, sql), append([]any{stored.ID()}, args...)...).Scan(results...)
	})
}

// catchUp works on the pass and on the backlog of a copy, for a limited time. It rests as long as it works, because commits come first.
// Then it lets the views read the table if that is exact, and else decode.
func (v *views) catchUp(ctx context.Context, stored storedCopy, failedBefore time.Time, limit time.Duration) (isDone bool, err error) {
	for end := time.Now().Add(limit); err == nil; {
		began := time.Now()
		err = v.ask(ctx, stored, "select not {schema}._copy_step($1::text, $2::timestamptz)", []any{failedBefore}, &isDone)
		if isDone || began.After(end) {
			break
		}
		sleep.For(ctx, time.Since(began))
	}
	var isExact, hasChanged bool
	if err := errors.Join(err, v.ask(ctx, stored, "select * from {schema}._copy_settle($1::text)", nil, &isExact, &hasChanged)); err != nil {
		return false, err
	}
	if isExact && hasChanged {
		v.log.Info("the table of sql_copy is exact, and the view reads it", "kind", string(stored.Kind), "table", stored.Table)
	}
	return isDone, nil
}

// fill calls catchUp, also for the rows that a copy has refused, and returns why it still refuses some.
func (v *views) fill(ctx context.Context, stored storedCopy, isWanted bool, limit time.Duration) (isDone bool, err error) {
	var now time.Time
	err = v.ask(ctx, stored, "update {schema}._copy_list set wishes = wishes + $2::boolean::int where id = $1::text returning now()", []any{isWanted}, &now)
	isDone, failure := v.catchUp(ctx, stored, now, limit)
	if err := errors.Join(err, failure); err != nil {
		return false, err
	}
	var reason string
	if err := v.ask(ctx, stored, "select coalesce(min(reason), '') from {schema}._copy_backlog where id = $1::text and tries = 2", nil, &reason); reason == "" {
		return isDone, err
	}
	return isDone, fmt.Errorf("%s refuses rows, so it has their earlier values, and the view decodes until you remove the cause: %s", stored.Table, reason)
}

// copyIndex is a declared index that a copy has.
type copyIndex struct {
	// SQL is the name for statements.
	Name, SQL string
	// IsUseless is true after an interrupted build, and if a value may be too long for the index. Only some such errors name their index.
	IsUseless bool
}

const findCopyIndexes = `select x.relname::text, format('%s.%I', x.relnamespace::regnamespace, x.relname), not i.indisvalid or exists (
    select from {schema}._copy_backlog where id = $1::text and tries = 2 and code = '54000' and (culprit = x.relname::text
      or culprit = '' and x.relname !~ '_(key|home)$' and exists (select from pg_attribute where attrelid = x.oid and attlen < 0)))
from pg_index i join pg_class x on x.oid = i.indexrelid where i.indrelid = {schema}._copy_table($1::text) and starts_with(x.relname, $2::text)`

// planIndexes returns the statements that drop indexes of a copy, and the indexes that it lacks. Those wait until the table is exact.
// Only a node that starts drops what it does not declare, so no two programs undo each other's work again and again. It also
// tries to replace each substitute.
func (c *catalog) planIndexes(ctx context.Context, tx pgx.Tx, t state.Table, isStart bool) (drops []string, missing []view.CopyIndex, err error) {
	stored, _ := c.copyOf(t)
	d, _ := c.usedDefinition(t)
	if stored.Definition != d.ID || stored.Table == "" {
		return nil, nil, errBuilding
	}
	const isComplete = "select after_part is null and not exists (select from {schema}._copy_backlog where id = l.id) from {schema}._copy_list l where id = $1::text"
	var isExact bool
	if err := tx.QueryRow(ctx, inSchema(c.Store, isComplete), stored.ID()).Scan(&isExact); err != nil {
		return nil, nil, err
	}
	present, err := collect(ctx, tx, pgx.RowToStructByPos[copyIndex], inSchema(c.Store, findCopyIndexes), stored.ID(), stored.IndexPrefix())
	declared := append(d.KeyIndexes(t), d.DeclaredIndexes(t)...)
	missing = slices.Clone(declared)
	for _, x := range present {
		name, isSubstitute := strings.CutSuffix(x.Name, substitute)
		isSame := func(declared view.CopyIndex) bool { return declared.Name == name }
		if x.IsUseless || (isStart && !slices.ContainsFunc(declared, isSame)) {
			drops = append(drops, "drop index concurrently if exists "+x.SQL)
		} else if !isStart || !isSubstitute {
			missing = slices.DeleteFunc(missing, isSame)
		}
	}
	if !isExact {
		missing = nil
	}
	return drops, missing, err
}

// indexCopy gives a copy the declared indexes, while commits go on.
func (v *views) indexCopy(ctx context.Context, t state.Table) error {
	var stored storedCopy
	var drops []string
	var missing []view.CopyIndex
	err := v.inTransaction(ctx, func(ctx context.Context, tx pgx.Tx) error {
		c, err := readPart(ctx, tx, v.store.schema, t, nil)
		if err != nil {
			return err
		}
		stored, _ = c.copyOf(t)
		drops, missing, err = c.planIndexes(ctx, tx, t, !v.found[stored.ID()])
		if err != nil || len(drops)+len(missing) == 0 {
			return err
		}
		if _, err := tx.Exec(ctx, "lock table "+stored.Table+" in share update exclusive mode nowait"); err != nil { // as in buildPart
			return err
		}
		return claim(ctx, tx, c.Store, "copy", buildClaim, false)
	})
	if pgclient.Code(err) == lockNotAvailable || errors.Is(err, pgx.ErrNoRows) || errors.Is(err, errBuilding) {
		return nil
	}
	if err == nil && len(drops) > 0 {
		err = v.runPatiently(ctx, drops)
	}
	v.found[stored.ID()] = v.found[stored.ID()] || err == nil
	for i := 0; err == nil && i < len(missing); i++ {
		err = v.buildCopyIndex(ctx, stored, missing[i])
	}
	return err
}

// substitute ends the name of an index that stands for a declared one, for which a value is too long.
const substitute = "_substitute"

// buildCopyIndex builds a declared index, or else the best substitute. A hash index is only for bytes, because many equal values
// make each write to it slow.
func (v *views) buildCopyIndex(ctx context.Context, stored storedCopy, x view.CopyIndex) (err error) {
	const noOperatorClass = "42704"
	var forms []string
	for n := len(x.Parts); n > 0; n-- {
		forms = append(forms, "btree ("+strings.Join(x.Parts[:n], ", ")+")")
	}
	name := x.Name
	drop := "drop index concurrently if exists " + stored.Schema + "."
	for _, form := range append(forms, "spgist ("+x.Parts[0]+")", "hash ("+x.Parts[0]+")") {
		err = v.runPatiently(ctx, []string{fmt.Sprintf("create index concurrently if not exists %s on %s using %s", name, stored.Table, form)})
		if code := pgclient.Code(err); !strings.HasPrefix(code, programLimitExceeded) && code != noOperatorClass {
			break
		}
		if err := v.runPatiently(ctx, []string{drop + name}); err != nil {
			return err
		}
		name = x.Name + substitute
	}
	if err != nil {
		return err
	}
	if name == x.Name {
		return v.runPatiently(ctx, []string{drop + name + substitute})
	}
	v.log.Warn("a value is too long for an index of sql_copy, so a substitute serves fewer queries; shorten the value, and restart a node",
		"table", stored.Table, "index", name, "fields", strings.Join(x.Parts, ", "))
	return nil
}
