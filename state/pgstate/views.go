package pgstate

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/internal/pgclient"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/pgstate/internal/view"
)

// viewPause is the longest pause before a node tries again to change a view, and the time between two passes over a copy.
const viewPause = time.Minute

// views keeps the views of a store's kinds up to date.
type views struct {
	store *Store
	log   *slog.Logger
	// place has no schema until that exists.
	place view.Place
	// warned has the latest warning about each kind, which is not repeated.
	warned map[string]string
}

// keep implements Store.View.
func (v *views) keep(ctx context.Context, tables []state.Table) {
	pending, copies := slices.Clone(tables), map[string]string{}
	for pause := time.Second; ; pause = min(2*pause, viewPause) {
		pending = slices.DeleteFunc(pending, func(t state.Table) bool {
			err := v.update(ctx, t)
			v.warn(ctx, t.Kind, "SQL does not see the present fields of a kind; its actors work, and the node tries again", err)
			return err == nil
		})
		err := v.findCopies(ctx, tables, copies)
		for kind, id := range copies {
			v.warn(ctx, kind+" (copy)", "the copy of a kind's states is not updated; SQL decodes them instead", v.fill(ctx, id))
		}
		if err == nil && len(pending) == 0 {
			if pause = viewPause; len(copies) == 0 {
				return
			}
		}
		if !sleep.For(ctx, pause) {
			return
		}
	}
}

func (v *views) warn(ctx context.Context, kind, text string, err error) {
	if err != nil && ctx.Err() == nil && !errors.Is(err, state.ErrClosed) && v.warned[kind] != err.Error() {
		v.warned[kind] = err.Error()
		v.log.Warn(text, "kind", kind, "error", err)
	}
}

// inTransaction runs do in a transaction that waits for no lock longer than a second. So a long query of a view delays other
// readers of this view for a second at most.
func (v *views) inTransaction(ctx context.Context, do func(context.Context, pgx.Tx) error) error {
	return readSlowly(ctx, v.store, func(ctx context.Context, c *pgxpool.Conn) error {
		return pgx.BeginFunc(ctx, c, func(tx pgx.Tx) error {
			if _, err := tx.Exec(ctx, "set local lock_timeout = '1s'; set local idle_in_transaction_session_timeout = '5s'"); err != nil {
				return err
			}
			return do(ctx, tx)
		})
	})
}

// takeTurns lets one node at a time change the views of a store.
const takeTurns = "select pg_advisory_xact_lock(hashtext('cajun views'), hashtext($1::text))"

// update creates or replaces the views of a kind.
func (v *views) update(ctx context.Context, t state.Table) error {
	place, changed := v.place, []string(nil)
	err := v.inTransaction(ctx, func(ctx context.Context, tx pgx.Tx) (err error) {
		if _, err := tx.Exec(ctx, takeTurns, v.store.schema); err != nil {
			return err
		}
		if place = v.place; place.Schema == "" {
			if place, err = preparePlace(ctx, tx, v.store.schema); err != nil {
				return err
			}
		}
		changed, err = updateViews(ctx, tx, place, t)
		return err
	})
	if err != nil {
		return err
	}
	if best := view.Schemas(place.Store)[0]; v.place.Schema == "" && place.Schema != best {
		v.log.Warn("the SQL tables of the actors are in another schema, because the database uses "+best+" for something else",
			"schema", place.Schema)
	}
	v.place = place
	for _, name := range changed {
		v.log.Info("SQL reads the actors of a kind from a view", "kind", t.Name, "view", place.Schema+"."+name)
	}
	return nil
}

// preparePlace finds or creates the schema of the views, with the functions that all views share. Its comment tells that it
// belongs to this store.
func preparePlace(ctx context.Context, tx pgx.Tx, store string) (view.Place, error) {
	p, comment := view.Place{Store: store}, "The actors that Cajun stores in the schema "+store+"."
	var isOurs, hasHelpers bool
	var role string
	err := tx.QueryRow(ctx, `
select c.name, n.oid is not null, exists (select from pg_proc where pronamespace = n.oid and proname = $3::text),
  getdatabaseencoding() in ('UTF8', 'SQL_ASCII'), current_user::text
from unnest($1::text[]) with ordinality c (name, rank) left join pg_namespace n on n.nspname = c.name
where n.oid is null or obj_description(n.oid, 'pg_namespace') = $2::text order by n.oid is null, c.rank limit 1`,
		view.Schemas(store), comment, view.LastHelper).Scan(&p.Schema, &isOurs, &hasHelpers, &p.IsUTF8, &role)
	if errors.Is(err, pgx.ErrNoRows) {
		err = fmt.Errorf("the schemas %s belong to others: rename one of them", strings.Join(view.Schemas(store), ", "))
	}
	if err != nil {
		return p, err
	}
	if !isOurs {
		create := fmt.Sprintf("create schema %s authorization %s; comment on schema %[1]s is '%[3]s'", view.Quote(p.Schema), view.Quote(role), comment)
		if _, err := tx.Exec(ctx, create); err != nil {
			return p, fmt.Errorf("%w: let an administrator run: %s", err, create)
		}
	}
	if !hasHelpers {
		_, err = tx.Exec(ctx, p.Helpers())
	}
	return p, err
}

// findCopies sets the ID of the copy that the view of each kind uses. That view may be from another program.
func (v *views) findCopies(ctx context.Context, tables []state.Table, copies map[string]string) error {
	if v.place.Schema == "" {
		return nil
	}
	return v.inTransaction(ctx, func(ctx context.Context, tx pgx.Tx) error {
		marks, err := readMarks(ctx, tx, v.place.Schema)
		clear(copies)
		for _, m := range marks {
			if m.HasCopy && slices.ContainsFunc(tables, func(t state.Table) bool { return t.Kind == m.Kind }) {
				copies[m.Kind] = m.present()
			}
		}
		return err
	})
}

// claimPass returns a row if this node may work on a copy: it has begun the pass, or no node has worked on it for some time.
const claimPass = `
insert into {schema}.meta as m (name, value) values ($1::text, convert_to(extract(epoch from now())::text, 'UTF8'))
on conflict (name) do update set value = excluded.value
where $2::boolean or convert_from(m.value, 'UTF8')::float8 not between extract(epoch from now()) - 50 and extract(epoch from now()) + 50
returning 1`

// fill makes a pass over a copy, unless another node has just done that. The pass rests as long as it works, because commits
// come first.
func (v *views) fill(ctx context.Context, id string) error {
	shard, key := new(int64(-1)), []byte{}
	for hasBegun := false; shard != nil; hasBegun = true {
		began, afterShard, afterKey := time.Now(), *shard, key
		err := v.inTransaction(ctx, func(ctx context.Context, tx pgx.Tx) error {
			if err := tx.QueryRow(ctx, inSchema(v.store.schema, claimPass), view.Prefix+id, hasBegun).Scan(nil); err != nil {
				return err
			}
			return tx.QueryRow(ctx, "select * from "+v.place.Fill(id)+"($1::bigint, $2::bytea)", afterShard, afterKey).Scan(&shard, &key)
		})
		if errors.Is(err, pgx.ErrNoRows) || !hasBegun && pgclient.Code(err) == lockNotAvailable {
			return nil // another node works on it
		}
		if err != nil || shard != nil && !sleep.For(ctx, time.Since(began)) {
			return err
		}
	}
	return nil
}
