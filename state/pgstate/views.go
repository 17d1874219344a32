package pgstate

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"slices"
	"sync"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/stall"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/pgstate/internal/view"
)

// viewPause is the time after which a node looks at its views again. It waits less after its first failures.
const viewPause = 20 * time.Second

// quickAttempts is the number of failures after which the pause is nearly viewPause.
const quickAttempts = 4

// views keeps the views of a store's kinds up to date.
type views struct {
	store *Store
	log   *slog.Logger
	pause time.Duration
	// found has the identities of the tables whose views the node has once found right or made right.
	found map[string]bool
	// warned has the latest warning about each subject, which is not repeated.
	warned map[string]string
	// failed has the failures of the present round of checks, and failedBefore those of the previous one.
	failed, failedBefore map[stall.Task]error
	// hasNotedHidden is true after noteHidden.
	hasNotedHidden bool
	// grace is the time after which a copy is dropped that no node wants.
	grace time.Duration
	// copies has those of the node's tables at the latest check.
	copies []storedCopy
}

func newViews(store *Store, log *slog.Logger) *views {
	return &views{store: store, log: log, pause: viewPause, grace: copyGrace, found: make(map[string]bool), warned: make(map[string]string),
		failed: make(map[stall.Task]error)}
}

// keep implements Store.View.
func (v *views) keep(ctx context.Context, tables []state.Table) {
	var indexes sync.WaitGroup
	defer indexes.Wait()
	builder := newViews(v.store, v.log)
	builder.pause = v.pause
	indexes.Go(func() { builder.keepIndexes(ctx, tables) })
	backoff := sleep.Backoff{First: time.Second, Longest: v.pause}
	for attempt := 1; ; attempt++ {
		err := v.check(ctx, tables)
		if errors.Is(err, errUnfinished) && ctx.Err() == nil {
			continue
		}
		if err == nil {
			if !isWatched(tables) {
				return
			}
			backoff.First = backoff.Longest // only failures before the first success have shorter pauses
		}
		if len(v.copies) > 0 && (err == nil || attempt > quickAttempts) {
			v.watchCopies(ctx)
		} else {
			backoff.Wait(ctx, attempt)
		}
		if ctx.Err() != nil {
			return
		}
	}
}

// isWatched reports whether a node must look at the views of some tables again and again.
func isWatched(tables []state.Table) bool {
	return slices.ContainsFunc(tables, func(t state.Table) bool { return t.IsWatched || t.HasCopy })
}

// check changes the views that are not right, drops what they no longer need, and works on the copies. It logs and
// returns what fails.
func (v *views) check(ctx context.Context, tables []state.Table) error {
	const outdated = "SQL does not see the present fields of a kind; its actors work, and the node tries again"
	const unknown = "the SQL views of the kinds cannot be checked; the node tries again"
	defer v.endRound(ctx)
	if !v.hasNotedHidden {
		if err := v.warn(ctx, stall.SQLViews, "all", unknown, v.noteHidden(ctx, tables)); err != nil {
			return err
		}
		v.hasNotedHidden = true
	}
	c, err := v.read(ctx)
	if v.warn(ctx, stall.SQLViews, "all", unknown, err) != nil {
		return err
	}
	var failures []error
	for _, t := range tables {
		id := view.Identity(t)
		err := error(nil)
		if c.plan(t, !v.found[id]) != nil {
			err = v.update(ctx, c, t, (*catalog).plan)
			failures = append(failures, err)
		}
		v.found[id] = v.warn(ctx, stall.SQLViews, nameInLog(t), outdated, err) == nil || v.found[id]
	}
	failures = append(failures, v.hideInRemoved(ctx, c, tables)...)
	if len(failures) > 0 || len(c.leftovers()) > 0 {
		failures = append(failures, v.warn(ctx, stall.SQLViews, "unused", "outdated copies and functions of the views are not dropped; the node tries again", v.tidy(ctx)))
		c, err = v.read(ctx)
		if err != nil {
			return errors.Join(append(failures, err)...)
		}
	}
	return errors.Join(append(failures, v.checkCopies(ctx, c, tables)...)...)
}

// nameInLog returns the name of a kind, and for a collection also a dot and its name.
func nameInLog(t state.Table) string {
	if t.Collection == nil {
		return t.Name
	}
	return t.Name + "." + t.Collection.Name
}

// viewSettings replaces the settings of the role and the database. The rest of the search path stays, for event triggers. A generic plan
// from the time of a small catalog would read all of it for each view.
const viewSettings = `set local lock_timeout = '800ms'; set local idle_in_transaction_session_timeout = '5s'; set local statement_timeout = 0;
set local quote_all_identifiers = off; set local jit = off; set local plan_cache_mode = force_custom_plan;
select pg_catalog.set_config('search_path', pg_catalog.concat_ws(', ', 'pg_catalog', nullif(pg_catalog.current_setting('search_path'), '')), true)`

// inTransaction runs do in a transaction that waits for each lock less than a second. So a long query of a view hardly delays
// other readers of this view, and the node gives way before PostgreSQL would end an administrator's statement for a deadlock.
func (v *views) inTransaction(ctx context.Context, do func(context.Context, pgx.Tx) error) error {
	return readSlowly(ctx, v.store, func(ctx context.Context, c *pgxpool.Conn) error {
		return pgx.BeginTxFunc(ctx, c, pgx.TxOptions{IsoLevel: pgx.ReadCommitted}, func(tx pgx.Tx) error {
			if _, err := tx.Exec(ctx, viewSettings); err != nil {
				return err
			}
			return do(ctx, tx)
		})
	})
}

func (v *views) read(ctx context.Context) (c *catalog, err error) {
	err = v.inTransaction(ctx, func(ctx context.Context, tx pgx.Tx) (err error) {
		c, err = readCatalog(ctx, tx, v.store.schema)
		return err
	})
	return c, err
}

// catalogReader reads a catalog, or a part of it.
type catalogReader func(context.Context, pgx.Tx) (*catalog, error)

func (v *views) whole(ctx context.Context, tx pgx.Tx) (*catalog, error) {
	return readCatalog(ctx, tx, v.store.schema)
}

// partOf returns the catalogReader for one table of an earlier catalog.
func partOf(earlier *catalog, t state.Table) catalogReader {
	return func(ctx context.Context, tx pgx.Tx) (*catalog, error) {
		return readPart(ctx, tx, earlier.Store, t, earlier.viewsOf(view.Identity(t)))
	}
}

// inTurn runs do in a transaction, while no other node changes the views of the store.
func (v *views) inTurn(ctx context.Context, read catalogReader, do func(context.Context, pgx.Tx, *catalog) error) error {
	return v.inTransaction(ctx, func(ctx context.Context, tx pgx.Tx) error {
		if _, err := tx.Exec(ctx, "select pg_advisory_xact_lock(hashtext('cajun views'), hashtext($1::text))", v.store.schema); err != nil {
			return err
		}
		c, err := read(ctx, tx)
		if err != nil {
			return err
		}
		return do(ctx, tx, c)
	})
}

// update creates or replaces the views of a table, unless another node has just done that.
func (v *views) update(ctx context.Context, earlier *catalog, t state.Table, plan func(*catalog, state.Table, bool) *viewChange) error {
	var r *replacement
	id := view.Identity(t)
	err := v.inTurn(ctx, partOf(earlier, t), func(ctx context.Context, tx pgx.Tx, c *catalog) (err error) {
		planned := plan(c, t, !v.found[id])
		if planned != nil && c.marks[id].String() != earlier.marks[id].String() {
			// A node of another program has just changed the views, and may have given them other names.
			c, err = v.whole(ctx, tx)
			if err != nil {
				return err
			}
			planned = plan(c, t, !v.found[id])
		}
		r = &replacement{catalog: c, tx: tx, table: t}
		if planned == nil {
			return nil
		}
		r.viewChange = *planned
		return r.apply(ctx)
	})
	if err != nil {
		return err
	}
	if best := view.Schemas(r.Store)[0]; r.Schema != best && len(r.changed) > 0 {
		v.log.Warn("the SQL tables of the actors are in another schema, because the node cannot use "+best, "schema", r.Schema)
	}
	what := "an actor type"
	if t.Collection != nil {
		what = "a collection"
	}
	for _, changed := range r.changed {
		v.log.Info("created or updated the SQL view of "+what, "kind", t.Name, "view", changed.Schema+"."+changed.Name)
	}
	for _, kept := range r.kept {
		v.log.Warn("the columns of a view have changed, so the objects that depend on it now use another view, in which removed and hidden "+
			"fields are null: create these objects again", "kind", t.Name, "view", kept.Schema+"."+kept.Name)
	}
	return nil
}

// viewLayers is the number of objects below a view: the two views for a copy, and the source.
const viewLayers = 3

// tidy runs the statements of catalog.leftovers. One that fails, such as for a table that a backup holds, does not stop the others.
// Each round frees what the dropped views have needed.
func (v *views) tidy(ctx context.Context) error {
	var failure error
	err := v.inTurn(ctx, v.whole, func(ctx context.Context, tx pgx.Tx, c *catalog) error {
		failure = nil
		done := make(map[string]bool)
		for range viewLayers {
			next := slices.DeleteFunc(c.leftovers(), func(sql string) bool { return done[sql] })
			if len(next) == 0 {
				break
			}
			for _, sql := range next {
				err := attempt(ctx, tx, sql)
				failure = cmp.Or(failure, err)
				done[sql] = true
			}
			var err error
			c, err = readCatalog(ctx, tx, c.Store)
			if err != nil {
				return err
			}
		}
		return nil
	})
	return cmp.Or(err, failure)
}

const claimWork = `
insert into {schema}.meta as m (name, value) values ($1::text, convert_to(extract(epoch from now())::text, 'UTF8'))
on conflict (name) do update set value = excluded.value
where $2::boolean or convert_from(m.value, 'UTF8')::float8 not between extract(epoch from now()) - $3::float8 and extract(epoch from now()) + $3::float8
returning 1`

// claim returns pgx.ErrNoRows unless this node may do some work: it has begun it, or no node has claimed it for the time since.
func claim(ctx context.Context, tx pgx.Tx, store, work string, since time.Duration, hasBegun bool) error {
	return tx.QueryRow(ctx, inSchema(store, claimWork), view.Prefix+work, hasBegun, since.Seconds()).Scan(nil)
}
