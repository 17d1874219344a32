package pgstate

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/stall"
	"github.com/cajun-go/cajun/internal/store/pgclient"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/pgstate/internal/view"
)

// viewIndex is an index with which a condition on the column key or home of a view finds its rows. All kinds share it, because each
// index of a table makes every commit slower. Nodes build it, because a migration would stop all commits for that.
//
// Only a query with the expression of an index can use it. So commits and loads never do, however small the tables were when they
// were planned.
type viewIndex struct {
	// table is the name of the store's table, and column that of the views' column.
	table, column string
	// definition follows the table in "create index". pattern matches it in the result of pg_get_indexdef, because the index has
	// another name in a table that an administrator has made like ours.
	definition, pattern string
	// partial is the expression of a partial index. The planner takes no statistics from such an index, so it needs its own.
	partial string
}

// keyIndex returns the index for the keys of actors. Addition 8 gives it to an empty table, and migrations/NOTES.md explains it.
func keyIndex(schema string) viewIndex {
	return viewIndex{table: "actors", column: "key", pattern: "%USING hash%ELSE %key_of(key)%",
		definition: fmt.Sprintf("using hash ((%s)) with (fillfactor = 100)", view.TextOfKey(view.Quote(schema), "key"))}
}

// homeIndex returns the index for the homes in a table. Its condition is true for all rows, but a query by kind does not imply it.
func homeIndex(table, home, function string) viewIndex {
	return viewIndex{table: table, column: "home", partial: home, pattern: "%" + function + "(key%, kind) WHERE % IS NOT NULL)",
		definition: fmt.Sprintf(`((%s) collate "C", kind) where %[1]s is not null`, home)}
}

// viewIndexes returns the indexes that the views of some tables need. The table collections always has one for its keys.
func viewIndexes(schema string, tables []state.Table) (all []viewIndex) {
	add := func(x viewIndex, isNeeded func(state.Table) bool) {
		if slices.ContainsFunc(tables, isNeeded) {
			all = append(all, x)
		}
	}
	add(keyIndex(schema), func(t state.Table) bool { return t.Collection == nil })
	add(homeIndex("actors", view.HomeOfKey(view.Quote(schema), "key"), "home_of"), func(t state.Table) bool { return t.HasHomes && t.Collection == nil })
	add(homeIndex("collections", view.HomeOfText("key_text"), "split_part"), func(t state.Table) bool { return t.HasHomes && t.Collection != nil })
	return all
}

// errBuilding means that another node builds an index, or that autovacuum works on its table.
var errBuilding = errors.New("the table is in use")

// keepIndexes builds the indexes for the views of some tables, and builds them again if they are lost. It has a goroutine of its
// own, because a build waits for all older transactions of the database.
func (v *views) keepIndexes(ctx context.Context, tables []state.Table) {
	backoff := sleep.Backoff{First: time.Second, Longest: v.pause}
	for attempt := 1; ; attempt++ {
		if (v.checkIndexes(ctx, tables) == nil && !isWatched(tables)) || !backoff.Wait(ctx, attempt) {
			return
		}
	}
}

// checkIndexes builds the missing indexes. It logs and returns what fails.
func (v *views) checkIndexes(ctx context.Context, tables []state.Table) (failure error) {
	defer v.endRound(ctx)
	inUse := make(map[string]bool) // two builds on one table would end in a deadlock
	for _, x := range viewIndexes(v.store.schema, tables) {
		if inUse[x.table] {
			continue
		}
		err := v.buildIndex(ctx, x)
		inUse[x.table] = errors.Is(err, errBuilding)
		if !inUse[x.table] {
			err = v.warn(ctx, stall.SQLIndexes, fmt.Sprintf("all with %ss (%s)", x.column, x.table),
				"SQL reads all "+x.column+"s to find one, because an index is missing; the node tries again", err)
		}
		failure = cmp.Or(failure, err)
	}
	for _, t := range tables {
		if t.HasCopy {
			err := v.indexCopy(ctx, t)
			err = v.warn(ctx, stall.SQLIndexes, nameInLog(t), "the table of sql_copy lacks an index; the node tries again", err)
			failure = cmp.Or(failure, err)
		}
	}
	return failure
}

// indexPart is an index on a table without partitions, or on one partition. PostgreSQL cannot build it for all partitions together
// while commits go on.
type indexPart struct {
	// Table is the name for statements. Name is that of the index, and of the statistics of a partial one.
	Table, Schema, Name string
	// IsLarge is true if autovacuum may not analyze the table soon.
	IsValid, IsOwned, IsLarge bool
	LacksStatistics           bool
}

// findParts returns the parts of an index that are not complete, or that lack statistics which the node may add. Without these, the
// planner expects 0.5 % of all rows for each value, and soon reads a whole table. PostgreSQL 13 has none for a partial index.
const findParts = `
select * from (select format('%I.%I', n.nspname, c.relname), n.nspname::text, own.name, x.relname is not null as is_valid,
    pg_has_role(c.relowner, 'usage') as is_owned, c.reltuples > 1000,
    case when $4::boolean then current_setting('server_version_num')::int >= 140000
        and not exists (select from pg_statistic_ext where stxrelid = c.oid and stxname = own.name)
      else c.reltuples > 1000 and not exists (select from pg_stats where schemaname = n.nspname and tablename = x.relname offset 0) end as lacks_statistics
  from pg_class c join pg_namespace n on n.oid = c.relnamespace
    cross join concat(case when octet_length(c.relname) > 55 then md5(c.relname) else c.relname::text end, '_by_', $2::text) own (name)
    left join lateral (select x.relname from pg_index i join pg_class x on x.oid = i.indexrelid
      where i.indrelid = c.oid and i.indisvalid and (x.relname = own.name or pg_get_indexdef(i.indexrelid) like $3::text) limit 1) x on true
  where c.relkind = 'r' and c.oid = any (array(select relid from pg_partition_tree($1::text::regclass)) || $1::text::regclass)) p
where not is_valid or lacks_statistics and is_owned order by 1`

// missingParts returns the result of findParts for a table or a partition.
func (x viewIndex) missingParts(ctx context.Context, tx pgx.Tx, table string) ([]indexPart, error) {
	return collect(ctx, tx, pgx.RowToStructByPos[indexPart], findParts, table, x.column, x.pattern, x.partial != "")
}

// buildIndex builds what is missing of an index.
func (v *views) buildIndex(ctx context.Context, x viewIndex) error {
	var parts []indexPart
	err := v.inTransaction(ctx, func(ctx context.Context, tx pgx.Tx) (err error) {
		parts, err = x.missingParts(ctx, tx, view.Quote(v.store.schema)+"."+x.table)
		return err
	})
	for i := 0; err == nil && i < len(parts); i++ {
		err = v.buildPart(ctx, x, parts[i])
	}
	return err
}

// buildClaim is the time in which no other node begins a build. After that, the lock of the build keeps the others away.
const buildClaim = 3 * time.Second

// buildPart completes a part of an index. An interrupted build leaves an invalid index, which it drops first.
func (v *views) buildPart(ctx context.Context, x viewIndex, p indexPart) error {
	if !p.IsOwned {
		return fmt.Errorf("this role does not own %s: run a node with the role that does, until it logs that it has built the index", p.Table)
	}
	name := view.Quote(p.Schema) + "." + view.Quote(p.Name)
	var missing []indexPart
	err := v.inTransaction(ctx, func(ctx context.Context, tx pgx.Tx) (err error) {
		// A build has this lock from its beginning to its end. So an invalid index is given up if the node gets the lock.
		if _, err := tx.Exec(ctx, "lock table "+p.Table+" in share update exclusive mode nowait"); err != nil {
			return err
		}
		missing, err = x.missingParts(ctx, tx, p.Table)
		if err != nil || len(missing) == 0 {
			return err
		}
		p = missing[0]
		if err := claim(ctx, tx, v.store.schema, p.Name, buildClaim, false); err != nil || !p.LacksStatistics || x.partial == "" {
			return err
		}
		if _, err := tx.Exec(ctx, fmt.Sprintf("create statistics %s on (%s) from %s", name, x.partial, p.Table)); err != nil {
			return err
		}
		return runGenerated(ctx, tx, changeOwners, v.store.schema, []string{"statistics " + name})
	})
	if pgclient.Code(err) == lockNotAvailable || errors.Is(err, pgx.ErrNoRows) {
		return errBuilding
	}
	if err != nil || len(missing) == 0 {
		return err
	}
	var statements []string
	if !p.IsValid {
		statements = []string{"drop index concurrently if exists " + name,
			fmt.Sprintf("create index concurrently %s on %s %s", view.Quote(p.Name), p.Table, x.definition)}
	}
	if p.IsLarge && x.partial != "" { // first, because findParts would not notice that an interruption has left it out
		statements = slices.Insert(statements, 0, "analyze "+p.Table)
	} else if p.IsLarge {
		statements = append(statements, "analyze "+p.Table)
	}
	if err := v.runPatiently(ctx, statements); err != nil || p.IsValid {
		return err
	}
	v.log.Info("the node has built the index with which SQL finds a "+x.column, "index", p.Schema+"."+p.Name)
	return nil
}

// noTimeouts removes the limits of a session, because a build that always hits one would never end.
const noTimeouts = `select pg_catalog.set_config(name, '0', false) from pg_catalog.pg_settings
where name in ('statement_timeout', 'lock_timeout', 'transaction_timeout')`

// runPatiently runs statements outside of a transaction. Their connection leaves the pool, so commits do not lack it.
func (v *views) runPatiently(ctx context.Context, statements []string) error {
	ctx, leave, err := v.store.connections.Enter(ctx)
	if err != nil {
		return err
	}
	defer leave()
	pooled, err := v.store.connections.Pool.Acquire(ctx)
	if err != nil {
		return err
	}
	c := pooled.Hijack()
	defer c.Close(ctx)
	if !v.store.connections.Pooled { // other clients of a pooler would get the settings
		statements = slices.Insert(statements, 0, noTimeouts)
	}
	for _, sql := range statements {
		if _, err := c.Exec(ctx, sql); err != nil {
			return fmt.Errorf("%s: %w", sql, err)
		}
	}
	return nil
}
