// Package cajunpg stores a cluster's metadata and its actors' state in one PostgreSQL database, version 13 or later.
//
//	node, err := cajun.Start(ctx, cajunpg.With("postgres://cajun@db.example.com/app?sslmode=verify-full"),
//		bankv1cajun.HostAccount(newAccount))
//
// # Database
//
// A database is a connection string or a *pgxpool.Config. The string is a URL or a list of settings for pgxpool.ParseConfig, with TLS,
// credentials and pool sizes. If it has several hosts, the node uses the host that accepts writes. A config is for what a string cannot
// contain, such as rotating passwords. It comes from pgxpool.ParseConfig, and the options do not modify it.
//
// Each node has its own connections and closes them when it stops. It opens them on demand, up to [DefaultMaxConns]. The setting
// pool_max_conns or the field MaxConns changes this maximum. If MaxConns has the value that pgxpool.ParseConfig has set, it counts as not
// set. Metadata and state have separate connections, so that a node under load can renew its lease. Behind a pooler, that holds only if the
// pooler's pool is large enough: see docs/postgres.md.
//
// # Schema
//
// Each cluster has its own schema, which the first node creates. It is cajun for a cluster without a name, and cajun_prod for the cluster
// "prod". A hyphen in the cluster's name becomes an underscore. [WithSchema] sets another schema.
//
// See docs/postgres.md for permissions, replication, connection poolers and SQL views.
package cajunpg

import (
	"context"
	"errors"
	"fmt"
	"log/slog"

	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/store/pgclient"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/pgmeta"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/pgstate"
)

const (
	// DefaultMaxConns limits the connections of a node if the database does not set a limit.
	DefaultMaxConns = 16
	// MinMaxConns is the lowest connection limit. Lower limits are raised to it.
	MinMaxConns = 8

	// metadataConns is the part of the connections that is for metadata.
	metadataConns = 6
)

// Database describes how to connect to a database.
type Database interface{ string | *pgxpool.Config }

// Option changes an option of this package.
type Option func(*settings)

type settings struct{ schema string }

// WithSchema sets the schema of the tables. The name consists of 1 to 63 lower-case characters (a to z), digits and
// underscores, and does not start with a digit. Clusters with state cannot share a schema.
func WithSchema(name string) Option { return func(s *settings) { s.schema = name } }

// With stores both the metadata and the actors' state in a database.
//
// Start waits for a server that cannot be reached or is starting, until the deadline of its context, or for ten seconds
// without a deadline. The error contains the server's address and the reason, and never the password.
func With[D Database](db D, opts ...Option) cajun.Option {
	return cajun.Options(Metadata(db, opts...), State(db, opts...))
}

// Metadata stores only the metadata in a database. Use it with another option for the state, or for clusters without persisted state.
func Metadata[D Database](db D, opts ...Option) cajun.Option { return withMetadata(db, opts) }

// withMetadata is Metadata without a type parameter, so that programs do not compile it again, with the generic code of pgx.
//
//go:noinline
func withMetadata(db any, opts []Option) cajun.Option {
	return cajun.WithStores(func(ctx context.Context, cluster string, _ *slog.Logger) (metadata.Store, state.Store,
		func() error, error) {
		if pgclient.IsReader(ctx) { // readers need only the state
			return nil, nil, nil, nil
		}
		cfg, schema, err := prepare(db, cluster, opts)
		if err != nil {
			return nil, nil, nil, err
		}
		cfg.MaxConns = metadataConns
		s, err := await(ctx, func() (*pgmeta.Store, error) {
			return pgmeta.OpenConfig(ctx, cfg, pgmeta.WithSchema(schema))
		})
		if err != nil {
			return nil, nil, nil, err
		}
		return s, nil, s.Close, nil
	})
}

// State stores only the actors' state in a database. Use it with another option for the metadata:
//
//	cajun.Start(ctx, cajunetcd.Metadata(etcd), cajunpg.State(url), …)
func State[D Database](db D, opts ...Option) cajun.Option { return withState(db, opts) }

// withState is State without a type parameter, so that programs do not compile it again, with the generic code of pgx.
//
//go:noinline
func withState(db any, opts []Option) cajun.Option {
	return cajun.WithStores(func(ctx context.Context, cluster string, _ *slog.Logger) (metadata.Store, state.Store,
		func() error, error) {
		cfg, schema, err := prepare(db, cluster, opts)
		if err != nil {
			return nil, nil, nil, err
		}
		cfg.MaxConns = max(cfg.MaxConns, MinMaxConns) - metadataConns
		s, err := await(ctx, func() (*pgstate.Store, error) {
			return pgstate.OpenConfig(ctx, cfg, pgstate.WithSchema(schema))
		})
		if err != nil {
			return nil, nil, nil, err
		}
		return nil, s, s.Close, nil
	})
}

// prepare returns a configuration that the caller may change, and the name of the cluster's schema. db is a [Database].
func prepare(db any, cluster string, opts []Option) (*pgxpool.Config, string, error) {
	var s settings
	for _, o := range opts {
		o(&s)
	}
	if s.schema == "" {
		s.schema = Schema(cluster)
		if err := pgclient.CheckSchema(s.schema); err != nil {
			return nil, "", fmt.Errorf("cajunpg: the name of cluster %q cannot be part of a schema's name: "+
				"set the schema with cajunpg.WithSchema", cluster)
		}
	}
	switch db := db.(type) {
	case string:
		cfg, err := pgclient.Parse(db, DefaultMaxConns)
		if err != nil {
			return nil, "", fmt.Errorf("cajunpg: %w", err)
		}
		return cfg, s.schema, nil
	case *pgxpool.Config:
		if db != nil && db.ConnConfig != nil {
			cfg := db.Copy()
			cfg.MaxConns = pgclient.MaxConns(db, DefaultMaxConns)
			return cfg, s.schema, nil
		}
	}
	return nil, "", errors.New("cajunpg: the configuration is empty: use one that pgxpool.ParseConfig has returned")
}

// Schema returns the default schema of a cluster. Only names that differ in hyphens and underscores have the same one. The state store then
// rejects the second cluster.
func Schema(cluster string) string { return pgmeta.SchemaOf(cluster) }
