// Package pgclient contains what stores in PostgreSQL have in common: connections that are replaced when they are dead,
// retries of transactions that had no effect, poolers, and the migration of tables.
package pgclient

import (
	"context"
	"fmt"
	"regexp"
	"sync"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/internal/inflight"
)

const (
	// connectTimeout limits an attempt to connect to one host, so that the next host of a list is tried before callers
	// time out.
	connectTimeout = 5 * time.Second
	// OpenTimeout limits how long Open waits for a server that answers.
	OpenTimeout = 10 * time.Second
)

// Connections is the pool of a store's connections. It closes all of them if they are dead.
type Connections struct {
	Pool *pgxpool.Pool
	// Pooled reports that there is a pooler such as pgbouncer in front of the server. Then a session has no state.
	Pooled bool
	// Guard is for each statement whose result has to be current. SnapshotGuard replaces it in a transaction that has locked its tables
	// before its snapshot.
	Guard, SnapshotGuard Guard
	// Group contains the calls and goroutines of the store.
	*inflight.Group

	readOnly readOnlyPhase

	mu sync.Mutex
	// alive ends when the currently open connections are found dead.
	alive context.Context
	end   context.CancelFunc
	// checking is full while idle connections are checked. comparing is full while a new connection is compared with an
	// old one.
	checking, comparing chan struct{}
}

// CheckSchema refuses names of schemas that would need quotes.
func CheckSchema(name string) error {
	if !regexp.MustCompile(`^[a-z_][a-z0-9_]{0,62}$`).MatchString(name) {
		return fmt.Errorf("schema %q: use 1 to 63 lower-case letters, digits and underscores, no digit first", name)
	}
	return nil
}

// Open opens a pool for a store, and fails if no server answers. It does not modify cfg. closed is the error of calls
// after Close.
func Open(ctx context.Context, cfg *pgxpool.Config, closed error) (*Connections, error) {
	if err := checkParts(cfg.ConnConfig); err != nil {
		return nil, err
	}
	cfg = withDefaults(cfg)
	pooled, err := chooseServer(ctx, cfg)
	if err != nil {
		return nil, err
	}
	cs := &Connections{
		Pooled: pooled, Group: inflight.NewGroup(closed), checking: make(chan struct{}, 1), comparing: make(chan struct{}, 1),
	}
	cs.readOnly.now = time.Now
	cfg.ConnConfig.ValidateConnect = cs.readOnly.endedBy(cfg.ConnConfig.ValidateConnect)
	cs.alive, cs.end = context.WithCancel(context.Background())
	cs.Pool, err = pgxpool.NewWithConfig(ctx, cs.watched(cfg))
	if err != nil {
		return nil, fmt.Errorf("cannot create a connection pool: %w", err)
	}
	if err := cs.setGuards(ctx); err != nil {
		cs.Close()
		return nil, err
	}
	return cs, nil
}

// Close cancels all running calls, and waits for them and for the connections. If the server does not answer, that
// takes at most 15 seconds.
func (cs *Connections) Close() {
	cs.End()
	cs.Pool.Close()
}

// withDefaults returns a copy of cfg with the settings that the store needs. It does not replace settings of the user.
func withDefaults(cfg *pgxpool.Config) *pgxpool.Config {
	cfg = cfg.Copy()
	conn := &cfg.ConnConfig.Config
	if conn.ConnectTimeout <= 0 {
		// The timeout is short enough for Open to reach the last host of a list.
		hosts := map[string]bool{conn.Host: true}
		for _, f := range conn.Fallbacks {
			hosts[f.Host] = true
		}
		conn.ConnectTimeout = min(connectTimeout, OpenTimeout/time.Duration(len(hosts)+1))
	}
	if conn.RuntimeParams == nil {
		conn.RuntimeParams = make(map[string]string)
	}
	told := conn.OnNotice
	conn.OnNotice = func(c *pgconn.PgConn, n *pgconn.Notice) {
		noteUnreplicated(c, n)
		if told != nil {
			told(c, n)
		}
	}
	return cfg
}

// fitServer connects once to find out whether a server answers, and whether there is a pooler such as pgbouncer in
// front of it. A pooler in transaction mode may use another server connection for each statement. The store then
// prepares no statements, and has to take the settings as they are.
func fitServer(ctx context.Context, pool *pgxpool.Config) (pooled bool, _ error) {
	ctx, cancel := context.WithTimeout(ctx, OpenTimeout)
	defer cancel()
	c, err := connect(ctx, pool)
	if err != nil {
		return false, fmt.Errorf("cannot connect to PostgreSQL: %w", err)
	}
	defer discard(ctx, c)
	var pid uint32
	var now durability
	err = c.QueryRow(ctx, "select pg_backend_pid(), "+readDurability, pgx.QueryExecModeExec).
		Scan(&pid, &now.commit, &now.messages, &now.standbys)
	if err != nil {
		return false, fmt.Errorf("PostgreSQL does not answer: %w", err)
	}
	// A pooler sends its clients a process ID that it has invented.
	pooled = pid != c.PgConn().PID()
	params := pool.ConnConfig.RuntimeParams
	// The SQL of the stores contains backslashes. Poolers know this setting, because servers report it to clients.
	if c.PgConn().ParameterStatus(conformingStrings) == "off" {
		params[conformingStrings] = "on"
	}
	if err := fitSession(ctx, c, pooled, params); err != nil {
		return false, fmt.Errorf("PostgreSQL cannot be used: %w", err)
	}
	if pooled && pool.ConnConfig.DefaultQueryExecMode == pgx.QueryExecModeCacheStatement {
		pool.ConnConfig.DefaultQueryExecMode = pgx.QueryExecModeExec
	}
	if !pooled {
		now.correct(params)
	}
	return pooled, nil
}

const conformingStrings = "standard_conforming_strings"

// connect opens a connection that does not belong to the pool. Like the pool, it calls BeforeConnect, which may set the
// password.
func connect(ctx context.Context, pool *pgxpool.Config) (*pgx.Conn, error) {
	cfg := pool.ConnConfig.Copy()
	if pool.BeforeConnect != nil {
		if err := pool.BeforeConnect(ctx, cfg); err != nil {
			return nil, err
		}
	}
	c, err := pgx.ConnectConfig(ctx, cfg)
	if err != nil {
		return nil, hideSetting(cfg, err)
	}
	return c, nil
}
