package pgmeta

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/internal/store/pgclient"
	"github.com/cajun-go/cajun/metadata"
)

const (
	// DefaultSchema is the schema of the tables if WithSchema is not used.
	DefaultSchema = "cajun"
	// DefaultMaxConns limits the connections of a store if the connection string does not contain pool_max_conns. An
	// idle store uses two or three.
	DefaultMaxConns = 8
	// ownConns is the number of connections that calls other than renewals cannot use. One is for renewals, one for
	// notifications, one for the watches, and one for the upkeep.
	ownConns = 4
)

// SchemaOf returns the schema in which package cajunpg stores a cluster by default. Only names that differ in hyphens and
// underscores have the same one. The state store then refuses the second cluster.
func SchemaOf(cluster string) string {
	if cluster == metadata.DefaultCluster {
		return DefaultSchema
	}
	return DefaultSchema + "_" + strings.ReplaceAll(cluster, "-", "_")
}

// Option configures Open and OpenConfig.
type Option func(*options) error

type options struct{ schema string }

// WithSchema sets the schema that holds the tables. The default is DefaultSchema. The schema may also hold the tables
// of package pgstate, and the metadata of several clusters. A name consists of 1 to 63 lower-case characters (a to z),
// digits and underscores, and does not start with a digit.
func WithSchema(name string) Option {
	return func(o *options) error {
		if err := pgclient.CheckSchema(name); err != nil {
			return fmt.Errorf("pgmeta: %w", err)
		}
		o.schema = name
		return nil
	}
}

// Open connects to a PostgreSQL server, creates or migrates the tables, and returns the store. The connection string is
// a URL or a list of settings for pgxpool.ParseConfig, with TLS, credentials and pool sizes. If it contains several
// hosts, Open uses the host that accepts writes.
//
// Open fails if ctx ends, if no server answers within 10 seconds, if it cannot run a missing migration, or if a newer
// version of this package has migrated the tables.
func Open(ctx context.Context, connString string, opts ...Option) (*Store, error) {
	cfg, err := pgclient.Parse(connString, DefaultMaxConns)
	if err != nil {
		return nil, fmt.Errorf("pgmeta: %w", err)
	}
	return OpenConfig(ctx, cfg, opts...)
}

// OpenConfig is like Open, but takes a configuration that pgxpool.ParseConfig has returned and the caller may have
// changed. OpenConfig does not modify it. The store uses at least five connections.
func OpenConfig(ctx context.Context, cfg *pgxpool.Config, opts ...Option) (*Store, error) {
	if cfg == nil || cfg.ConnConfig == nil {
		return nil, errors.New("pgmeta: OpenConfig needs a configuration from pgxpool.ParseConfig")
	}
	o := options{schema: DefaultSchema}
	for _, opt := range opts {
		if err := opt(&o); err != nil {
			return nil, err
		}
	}
	cfg = cfg.Copy()
	cfg.MaxConns = max(cfg.MaxConns, ownConns+1)
	conns, err := pgclient.Open(ctx, cfg, metadata.ErrClosed)
	if err != nil {
		return nil, fmt.Errorf("pgmeta: %w", err)
	}
	if err := tables(o.schema).Prepare(ctx, conns); err != nil {
		conns.Close()
		return nil, fmt.Errorf("pgmeta: %w", err)
	}
	s := &Store{
		tables: tables(o.schema), sql: newStatements(o.schema), connections: conns, watches: newWatches(),
		slots: make(chan struct{}, cfg.MaxConns-ownConns),
	}
	s.start()
	return s, nil
}
