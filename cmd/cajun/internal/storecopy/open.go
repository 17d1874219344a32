package storecopy

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/url"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/jackc/pgx/v5/pgxpool"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/cajun-go/cajun/cmd/cajun/internal/remote"
	"github.com/cajun-go/cajun/internal/store/etcdclient"
	"github.com/cajun-go/cajun/internal/store/etcdfolder"
	"github.com/cajun-go/cajun/internal/store/pgclient"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/etcdmeta"
	"github.com/cajun-go/cajun/metadata/pgmeta"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/etcdstate"
	"github.com/cajun-go/cajun/state/pgstate"
)

// openTimeout limits how long Open waits for etcd. The stores for PostgreSQL have their own limit.
const openTimeout = 10 * time.Second

// Stores are the stores of one cluster in one system.
type Stores struct {
	Metadata metadata.Store
	State    state.Store
	closers  []func() error
	folder   string // empty for a server
	replay   replay
}

// Close closes the stores.
func (s *Stores) Close() error {
	var errs []error
	for _, c := range s.closers {
		errs = append(errs, c())
	}
	return errors.Join(errs...)
}

// Open opens the stores of a cluster. An address is a folder of package cajunlocal, or one of these URLs:
//
//	postgres://user@host/database?sslmode=verify-full&schema=cajun
//	etcd://user:password@host1:2379,host2:2379?cacert=ca.pem&cert=client.pem&key=client-key.pem
//
// PostgreSQL takes each connection string that a node takes, also a list of name=value.
// The parameter schema is the PostgreSQL schema, if cajunpg.WithSchema sets another one than the default. An etcd with
// cacert, or with tls=true, is called with TLS.
//
// Open creates the PostgreSQL schema or the folder that an empty target needs. With existing, it returns an error instead.
func Open(ctx context.Context, address, cluster string, existing bool) (*Stores, error) {
	return open(ctx, address, cluster, existing, true)
}

// OpenState is Open for a reader of an existing state store, which nodes of an older release may use. It creates and migrates nothing in
// PostgreSQL, needs no right to write, and accepts a standby. Metadata is nil there.
func OpenState(ctx context.Context, address, cluster string) (*Stores, error) {
	return open(pgclient.AsReader(ctx), address, cluster, true, false)
}

func open(ctx context.Context, address, cluster string, existing, withMetadata bool) (*Stores, error) {
	scheme, _, _ := strings.Cut(address, "://")
	// The errors contain no part of the address, because any part may belong to the password.
	switch scheme {
	case "postgres", "postgresql":
		return openPostgres(ctx, address, cluster, existing, withMetadata)
	case "etcd":
		return openEtcd(ctx, address, cluster)
	}
	// A new folder needs the form of a path. Otherwise a mistyped URL would become a folder, with the password in its name.
	isPath := filepath.IsAbs(address) || strings.HasPrefix(filepath.ToSlash(address), "./") ||
		strings.HasPrefix(filepath.ToSlash(address), "../")
	isSettings := !isPath && strings.Contains(scheme, "=") // such as host=db dbname=app
	switch {
	case etcdfolder.HasData(address), isPath && !existing:
		return openFolder(ctx, address, cluster)
	case isSettings:
		return openPostgres(ctx, address, cluster, existing, withMetadata)
	case address == "":
		return nil, errors.New("the address of the store is empty: check that its environment variable is set")
	case existing:
		return nil, errors.New("the address of a store begins with postgres:// or etcd://, or is the data directory of an embedded store")
	}
	return nil, errors.New("the address of a store begins with postgres:// or etcd://, or with ./ for a new data directory")
}

func openFolder(ctx context.Context, dir, cluster string) (*Stores, error) {
	ctx, cancel := context.WithTimeout(ctx, openTimeout)
	defer cancel()
	folder, err := etcdfolder.Open(ctx, dir, slog.New(slog.DiscardHandler))
	if err != nil {
		return nil, err
	}
	s, err := inEtcd(folder.Client, cluster, folder.Close)
	if err == nil {
		s.folder = dir
	}
	return s, err
}

func openPostgres(ctx context.Context, address, cluster string, existing, withMetadata bool) (*Stores, error) {
	cfg, err := pgclient.Parse(address, pgstate.DefaultMaxConns)
	if err != nil {
		return nil, err
	}
	cfg.MaxConns = max(cfg.MaxConns, 2) // a store with one connection cannot read all actors at one moment

	// pgx takes each parameter that it does not know for a setting of the server.
	settings := cfg.ConnConfig.RuntimeParams
	schema := cmp.Or(settings["schema"], pgmeta.SchemaOf(cluster))
	delete(settings, "schema")
	if existing {
		if err := findSchema(ctx, cfg, schema); err != nil {
			return nil, err
		}
	}

	s := new(Stores)
	if pgclient.IsReader(ctx) {
		cfg.AfterConnect = s.replay.note
	}
	records, err := pgstate.OpenConfig(ctx, cfg, pgstate.WithSchema(schema))
	if err != nil {
		return nil, err
	}
	s.State, s.closers = records, append(s.closers, records.Close)
	if !withMetadata {
		return s, nil
	}
	meta, err := pgmeta.OpenConfig(ctx, cfg, pgmeta.WithSchema(schema))
	if err != nil {
		return nil, errors.Join(err, s.Close())
	}
	s.Metadata, s.closers = meta, append(s.closers, meta.Close)
	return s, nil
}

// findSchema returns an error if the database has no such schema.
func findSchema(ctx context.Context, cfg *pgxpool.Config, schema string) error {
	connections, err := pgclient.Open(ctx, cfg, state.ErrClosed)
	if err != nil {
		return err
	}
	defer connections.Close()

	const exists = "select exists (select from pg_catalog.pg_namespace where nspname = $1::text)"
	found, err := pgclient.Query(ctx, connections, pgclient.One[bool], exists, schema)
	if err == nil && !found {
		err = fmt.Errorf("the database has no schema %q: check the address and --cluster", schema)
	}
	return err
}

func openEtcd(ctx context.Context, address, cluster string) (*Stores, error) {
	ctx, cancel := context.WithTimeout(ctx, openTimeout)
	defer cancel()
	cfg, err := etcdConfig(address)
	if err != nil {
		return nil, err
	}
	client, err := etcdclient.Open(ctx, cfg, slog.New(slog.DiscardHandler))
	if err != nil {
		return nil, err
	}
	return inEtcd(client, cluster, client.Close)
}

// inEtcd returns the stores of a cluster in an etcd. They call release when they are closed, and so does an error.
func inEtcd(client *etcdclient.Client, cluster string, release func() error) (s *Stores, err error) {
	s = &Stores{Metadata: etcdmeta.New(client.Client), closers: []func() error{release}}
	s.State, err = etcdstate.New(client.Client, "/cajun/"+cluster+"/")
	if err != nil {
		return nil, errors.Join(err, s.Close())
	}
	return s, nil
}

// etcdConfig reads the URL of an etcd cluster. Several hosts are separated by commas, so url.Parse cannot read them.
func etcdConfig(address string) (clientv3.Config, error) {
	rest, parameters, _ := strings.Cut(strings.TrimPrefix(address, "etcd://"), "?")
	query, err := url.ParseQuery(parameters)
	if err != nil || strings.Contains(parameters, "@") {
		return clientv3.Config{}, errors.New("the parameters of the address of etcd are invalid: write special " +
			"characters as in a URL, for example ? in a password as %3F")
	}
	for name := range query {
		if !slices.Contains([]string{"cacert", "cert", "key", "tls"}, name) {
			return clientv3.Config{}, fmt.Errorf("the address of etcd has the unknown parameter %q: use cacert, cert, "+
				"key and tls", name)
		}
	}
	var cfg clientv3.Config
	if at := strings.LastIndex(rest, "@"); at >= 0 {
		user, password, _ := strings.Cut(rest[:at], ":")
		name, err1 := url.PathUnescape(user)
		secret, err2 := url.PathUnescape(password)
		if err1 != nil || err2 != nil {
			return cfg, errors.New("the user or the password in the address of etcd is not escaped as in a URL")
		}
		cfg.Username = name
		cfg.Password = secret
		rest = rest[at+1:]
	}
	scheme := "http://"
	authority := query.Get("cacert")
	certificate := query.Get("cert")
	key := query.Get("key")
	if authority+certificate+key != "" || query.Get("tls") == "true" {
		scheme = "https://"
		cfg.TLS, err = remote.ClientTLS(authority, certificate, key)
		if err != nil {
			return cfg, err
		}
	}
	for host := range strings.SplitSeq(strings.TrimSuffix(rest, "/"), ",") {
		cfg.Endpoints = append(cfg.Endpoints, scheme+host)
	}
	return cfg, nil
}
