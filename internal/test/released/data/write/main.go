// Command write stores data with the present code, and writes them to a folder of package data. See there.
package main

import (
	"context"
	"fmt"
	"log/slog"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"regexp"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunetcd"
	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/internal/test/pgserver"
	"github.com/cajun-go/cajun/internal/test/released/data"
	"github.com/cajun-go/cajun/metadata/embedetcd"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/etcdstate"
	"github.com/cajun-go/cajun/state/pgstate"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	if len(os.Args) != 2 {
		fmt.Fprintln(os.Stderr, "usage: go run ./internal/test/released/data/write <version>")
		os.Exit(2)
	}
	if err := write(ctx, filepath.Join("internal", "test", "released", "data", os.Args[1])); err != nil {
		fmt.Fprintln(os.Stderr, "the databases of the release were not written:", err)
		os.Exit(1)
	}
}

// database is a set of actors with files of their own.
type database struct {
	// prefix begins the paths of the files.
	prefix string
	hosts  cajun.Option
	fill   func(context.Context, *cajun.Node) error
}

// write writes the files of a release.
func write(ctx context.Context, folder string) error {
	if err := os.MkdirAll(folder, 0o755); err != nil {
		return err
	}
	prefix := folder + string(filepath.Separator)
	if err := (database{prefix, data.Hosts(), data.Fill}).write(ctx); err != nil {
		return err
	}
	if err := (database{prefix + "clerks-", data.HostClerks("the release"), data.FillClerks}).write(ctx); err != nil {
		return err
	}
	return database{prefix + "forum-", data.HostForum(), data.FillForum}.write(ctx)
}

// write writes the files of the database, with new servers.
func (d database) write(ctx context.Context) error {
	etcd, closeEtcd, err := startEtcd(ctx)
	if err != nil {
		return err
	}
	defer closeEtcd()
	if err := d.writeEtcd(ctx, etcd); err != nil {
		return err
	}
	conn, stopPostgres, err := pgserver.Start("fsync = off\n")
	if err != nil {
		return err
	}
	defer stopPostgres()
	return d.writePostgres(ctx, etcd, conn)
}

// startEtcd starts an etcd in a temporary folder.
func startEtcd(ctx context.Context) (cfg clientv3.Config, stop func(), err error) {
	dir, err := os.MkdirTemp("", "cajun-release")
	if err != nil {
		return cfg, nil, err
	}
	server, err := embedetcd.Start(ctx, dir, embedetcd.WithLogger(slog.New(slog.DiscardHandler)))
	if err != nil {
		return cfg, nil, err
	}
	return server.Config(), func() { _ = server.Close(); _ = os.RemoveAll(dir) }, nil
}

// store starts a node with these stores, and lets it store everything.
func (d database) store(ctx context.Context, stores ...cajun.Option) error {
	node, err := cajun.Start(ctx, append(stores, d.hosts, cajun.WithLogger(slog.New(slog.DiscardHandler)))...)
	if err != nil {
		return err
	}
	defer node.Close()
	return d.fill(ctx, node)
}

func (d database) writeEtcd(ctx context.Context, etcd clientv3.Config) error {
	if err := d.store(ctx, cajunetcd.With(etcd)); err != nil {
		return err
	}
	client, err := clientv3.New(etcd)
	if err != nil {
		return err
	}
	defer client.Close()
	dump, err := data.DumpEtcd(ctx, client, "/cajun/")
	if err != nil {
		return err
	}
	store, err := etcdstate.New(client, "/cajun/"+cajun.DefaultCluster+"/")
	if err != nil {
		return err
	}
	return writeFiles(ctx, store, d.prefix+"etcd", "txt", dump)
}

// writePostgres writes the state in PostgreSQL. It removes the commands \restrict and \unrestrict, which an older psql does
// not know.
func (d database) writePostgres(ctx context.Context, etcd clientv3.Config, conn string) error {
	if err := d.store(ctx, cajun.WithCluster("postgres"), cajunetcd.Metadata(etcd),
		cajunpg.State(conn, cajunpg.WithSchema(pgstate.DefaultSchema))); err != nil {
		return err
	}
	if err := writeMetadata(ctx, etcd, d.prefix+"postgres.metadata"); err != nil {
		return err
	}
	dump, err := exec.CommandContext(ctx, "pg_dump", "--no-owner", "--no-privileges", "--schema", pgstate.DefaultSchema,
		conn).Output()
	if err != nil {
		return fmt.Errorf("pg_dump: %w", err)
	}
	dump = regexp.MustCompile(`(?m)^\\(un)?restrict .*\n`).ReplaceAll(dump, nil)
	store, err := pgstate.Open(ctx, conn)
	if err != nil {
		return err
	}
	defer store.Close()
	return writeFiles(ctx, store, d.prefix+"postgres", "sql", dump)
}

// writeMetadata writes the keys of the cluster whose state is in PostgreSQL.
func writeMetadata(ctx context.Context, etcd clientv3.Config, path string) error {
	client, err := clientv3.New(etcd)
	if err != nil {
		return err
	}
	defer client.Close()
	dump, err := data.DumpEtcd(ctx, client, "/cajun/postgres/")
	if err != nil {
		return err
	}
	return os.WriteFile(path, dump, 0o644)
}

// writeFiles writes a dump, and the description of its store.
func writeFiles(ctx context.Context, store state.Store, path, extension string, dump []byte) error {
	want, err := data.Describe(ctx, store)
	if err != nil {
		return err
	}
	if err := os.WriteFile(path+"."+extension, dump, 0o644); err != nil {
		return err
	}
	return os.WriteFile(path+".want", []byte(want), 0o644)
}
