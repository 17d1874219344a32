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
	"github.com/cajun-go/cajun/internal/store/pgclient"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/pgstate/internal/view"
)

// homeIndex is the index with which a condition on the column home of a view finds its rows. All kinds share it, because each
// index of a table makes every commit slower. Only stores with homes get it, so it is in no migration.
type homeIndex struct {
	// table is the name of the table, and home the expression for the home of its rows.
	table, home string
}

// homeIndexes returns the indexes that the views of some tables need.
func homeIndexes(schema string, tables []state.Table) (all []homeIndex) {
	for _, t := range tables {
		x := homeIndex{"actors", view.HomeOfKey(view.Quote(schema), "key")}
		if t.Collection != nil {
			x = homeIndex{"collections", view.HomeOfText("key_text")}
		}
		if t.HasHomes && !slices.Contains(all, x) {
			all = append(all, x)
		}
	}
	return all
}

// name returns the name of the index, and of the statistics about its expression.
func (x homeIndex) name() string { return x.table + "_by_home" }

// create returns the statement that builds the index while commits go on. Its condition is true for all rows. But only a query
// that names a home implies it, so commits and loads never use this index, however small the tables were when they were planned.
func (x homeIndex) create(schema string) string {
	return fmt.Sprintf(`create index concurrently %s on %s.%s ((%s) collate "C", kind) where %[4]s is not null`,
		x.name(), view.Quote(schema), x.table, x.home)
}

// errBuilding means that another node builds an index, or that autovacuum works on its table.
var errBuilding = errors.New("the table is in use")

// keepHomes builds the indexes for the homes of some tables, and builds them again if they are lost. It has a goroutine of its
// own, because a build waits for all older transactions of the database.
func (v *views) keepHomes(ctx context.Context, tables []state.Table) {
	isWatched := slices.ContainsFunc(tables, func(t state.Table) bool { return t.IsWatched && t.HasHomes })
	backoff := sleep.Backoff{First: time.Second, Longest: v.pause}
	for attempt := 1; ; attempt++ {
		if v.checkHomes(ctx, tables) == nil && !isWatched || !backoff.Wait(ctx, attempt) {
			return
		}
	}
}

// checkHomes builds the missing indexes. It logs and returns what fails.
func (v *views) checkHomes(ctx context.Context, tables []state.Table) (failure error) {
	for _, x := range homeIndexes(v.store.schema, tables) {
		err := v.buildIndex(ctx, x)
		if !errors.Is(err, errBuilding) {
			err = v.warn(ctx, "all with homes ("+x.table+")", "SQL reads all homes to find one, because an index is missing; the node tries again", err)
		}
		failure = cmp.Or(failure, err)
	}
	return failure
}

// findIndex returns whether an index is complete, whether its statistics are missing, whether the node may add both, and whether the
// table is so large that autovacuum may not analyze it soon. PostgreSQL 13 has no statistics about expressions.
const findIndex = `
select exists (select from pg_index i join pg_class x on x.oid = i.indexrelid where i.indrelid = c.oid and x.relname = $2::text and i.indisvalid),
  current_setting('server_version_num')::int >= 140000 and not exists (select from pg_statistic_ext where stxrelid = c.oid and stxname = $2::text),
  pg_has_role(c.relowner, 'usage'), c.reltuples > 1000
from pg_class c where c.oid = $1::text::regclass`

// buildClaim is the time in which no other node begins a build. After that, the lock of the build keeps the others away.
const buildClaim = 3 * time.Second

// buildIndex builds an index, unless it is complete. An interrupted build leaves an invalid index, which it drops first.
func (v *views) buildIndex(ctx context.Context, x homeIndex) error {
	schema := view.Quote(v.store.schema)
	table, name := schema+"."+x.table, schema+"."+x.name()
	var isValid, lacksStatistics, isOwned, isLarge bool
	err := v.inTransaction(ctx, func(ctx context.Context, tx pgx.Tx) error {
		find := func() error {
			return tx.QueryRow(ctx, findIndex, table, x.name()).Scan(&isValid, &lacksStatistics, &isOwned, &isLarge)
		}
		if err := find(); err != nil || isValid && (!lacksStatistics || !isOwned) {
			return err
		}
		if !isOwned {
			return fmt.Errorf("this role does not own %s: run a node with the role that does, until it logs that it has built the index", table)
		}
		// A build has this lock from its beginning to its end. So an invalid index is given up if the node gets the lock.
		if _, err := tx.Exec(ctx, "lock table "+table+" in share update exclusive mode nowait"); err != nil {
			return err
		}
		if err := cmp.Or(find(), claim(ctx, tx, v.store.schema, x.name(), buildClaim, false)); err != nil || !lacksStatistics {
			return err
		}
		// The planner takes no statistics from a partial index. It would expect 0.5 % of all rows in each home, and scan a whole copy.
		if _, err := tx.Exec(ctx, fmt.Sprintf("create statistics %s on (%s) from %s", name, x.home, table)); err != nil {
			return err
		}
		return runGenerated(ctx, tx, changeOwners, v.store.schema, []string{"statistics " + name})
	})
	if pgclient.Code(err) == lockNotAvailable || errors.Is(err, pgx.ErrNoRows) {
		return errBuilding
	}
	if err != nil || isValid {
		return err
	}
	statements := []string{"drop index concurrently if exists " + name, x.create(v.store.schema)}
	if isLarge {
		statements = slices.Insert(statements, 1, "analyze "+table)
	}
	if err := v.runPatiently(ctx, statements); err != nil {
		return err
	}
	v.log.Info("the node has built the index with which SQL finds a home", "index", v.store.schema+"."+x.name())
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
