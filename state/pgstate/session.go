package pgstate

import (
	"bytes"
	"context"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgproto3"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/internal/store/pgclient"
)

// This file removes what the program's statements have left in the session of their connection. The functions and triggers that
// they call can do everything. "discard all" is no way: it would also remove the store's prepared statements, and the settings
// that a pooler has made for its client.

// noteSettings stores the settings that were made after the login, until the end of the transaction. The role is the last one,
// because it may lack the right to change the others.
const noteSettings = `
select set_config('cajun.settings', json_agg(json_build_array(name, current_setting(name)) order by rank)::text, true) from (
  select name, 0 from pg_catalog.pg_settings where source = 'session'
  union all values ('session_authorization', 1), ('role', 2)
) as s (name, rank)`

// resetSession runs before the commit, which depends on synchronous_commit, and would run the queries of open cursors.
const resetSession = `
do $$
declare
  noted pg_catalog.json := nullif(pg_catalog.current_setting('cajun.settings', true), '');
  setting pg_catalog.json;
begin
  reset session authorization;
  reset role;
  reset all;
  execute 'close all';
  unlisten *;
  discard temp;
  for setting in select pg_catalog.json_array_elements(noted) loop
    if pg_catalog.current_setting(setting ->> 0) <> setting ->> 1 then
      perform pg_catalog.set_config(setting ->> 0, setting ->> 1, false);
    end if;
  end loop;
  perform pg_catalog.set_config('cajun.settings', noted::pg_catalog.text, true);
end $$`

// resetPlainly is resetSession for a session without noted settings. These commands cost less than the block.
const resetPlainly = "reset session authorization;reset role;reset all;close all;unlisten *;discard temp"

// releaseSession runs after the commit or the rollback, because neither removes these things.
const releaseSession = beginRelease + "end $$"

// releaseAll also removes the values of currval.
const releaseAll = beginRelease + "discard sequences; end $$"

const beginRelease = `
do $$
declare
  prepared pg_catalog.text;
begin
  perform pg_catalog.pg_advisory_unlock_all();
  for prepared in select name from pg_catalog.pg_prepared_statements where from_sql loop
    execute pg_catalog.format('deallocate %I', prepared);
  end loop;
`

// countPrepared counts the statements that pgx has prepared. They are gone if a function has run "deallocate all".
const countPrepared = `select count(*) from pg_catalog.pg_prepared_statements where not from_sql`

// hooks contains the program's functions that prepare a new connection. They run again after a reset, because PostgreSQL cannot
// list all that they have done: settings such as app.tenant are in no view.
type hooks struct {
	first  pgconn.AfterConnectFunc
	second func(context.Context, *pgx.Conn) error
	// useSession is true if they send something to the server. Then transactions of the program share no commit, because the hooks
	// cannot run between them. It does not change after Open.
	useSession bool
}

func hooksOf(cfg *pgxpool.Config) *hooks {
	return &hooks{first: cfg.ConnConfig.AfterConnect, second: cfg.AfterConnect}
}

func (h *hooks) exist() bool { return h.first != nil || h.second != nil }

func (h *hooks) run(ctx context.Context, c *pgx.Conn) (err error) {
	if h.first != nil {
		err = h.first(ctx, c.PgConn())
	}
	if h.second != nil && err == nil {
		err = h.second(ctx, c)
	}
	return err
}

// observe sets useSession. It runs the hooks once more, on a connection that it closes afterwards.
func (h *hooks) observe(ctx context.Context, cs *pgclient.Connections) error {
	if !h.exist() {
		return nil
	}
	return cs.Send(ctx, func(ctx context.Context, c *pgxpool.Conn) error {
		var sent bytes.Buffer
		c.Conn().PgConn().Frontend().Trace(&sent, pgproto3.TracerOptions{})
		err := h.run(ctx, c.Conn())
		h.useSession = err != nil || sent.Len() > 0
		_ = c.Conn().Close(ctx) // the pool opens another one
		return nil
	})
}

// renewSession makes a connection ready for other commits, or closes it.
func renewSession(ctx context.Context, s *Store, c *pgx.Conn, b *statementBatch) {
	before := b.preparedBefore
	after := b.preparedAfter // after is empty if the batch has not reached its end
	if c.PgConn().TxStatus() != 'I' {
		// After an error, the server has released the locks of the transaction. A pooler keeps this session for the client until the rollback.
		if results, err := c.PgConn().Exec(ctx, "rollback;"+b.release+";"+countPrepared).ReadAll(); err == nil {
			after = string(results[len(results)-1].Rows[0][0])
		}
	}
	if after != before || s.hooks.run(ctx, c) != nil {
		_ = c.Close(ctx) // the pool opens another one
	}
}
