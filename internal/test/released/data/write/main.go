// Command write stores data with the present code, and writes them to a folder of package data. See there.
package main

import (
	"bytes"
	"context"
	"fmt"
	"log/slog"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"regexp"
	"time"

	"github.com/jackc/pgx/v5"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunetcd"
	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/internal/test/released/data"
	"github.com/cajun-go/cajun/internal/test/support/pgserver"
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
	// copies is the number of the tables of sql_copy.
	copies int
}

// write writes the files of a release.
func write(ctx context.Context, folder string) error {
	if err := os.MkdirAll(folder, 0o755); err != nil {
		return err
	}
	prefix := folder + string(filepath.Separator)
	fillTravel := func(ctx context.Context, node *cajun.Node) error {
		var export bytes.Buffer
		if err := data.FillTravel(ctx, node, &export); err != nil {
			return err
		}
		return os.WriteFile(prefix+"travel-export.jsonl", export.Bytes(), 0o644)
	}

	for _, d := range []database{
		{prefix: prefix + "travel-", hosts: data.HostTravel(), fill: fillTravel, copies: 2},
		{prefix: prefix, hosts: data.Hosts(), fill: data.Fill},
		{prefix: prefix + "clerks-", hosts: data.HostClerks("the release"), fill: data.FillClerks},
		{prefix: prefix + "forum-", hosts: data.HostForum(), fill: data.FillForum},
	} {
		if err := d.write(ctx); err != nil {
			return err
		}
	}
	return nil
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
	fill := d.fill
	d.fill = func(ctx context.Context, node *cajun.Node) error {
		if err := fill(ctx, node); err != nil {
			return err
		}
		return awaitCopies(ctx, conn, d.copies)
	}
	if err := d.store(ctx, cajun.WithCluster("postgres"), cajunetcd.Metadata(etcd),
		cajunpg.State(conn, cajunpg.WithSchema(pgstate.DefaultSchema))); err != nil {
		return err
	}
	if err := writeMetadata(ctx, etcd, d.prefix+"postgres.metadata"); err != nil {
		return err
	}
	args := []string{"--no-owner", "--no-privileges", "--schema", pgstate.DefaultSchema}
	if d.copies > 0 {
		args = append(args, "--schema", "actors") // the copies use the functions of the views
	}
	dump, err := exec.CommandContext(ctx, "pg_dump", append(args, conn)...).Output()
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

// awaitCopies waits up to a minute until this number of tables of sql_copy is exact.
func awaitCopies(ctx context.Context, conn string, want int) error {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	db, err := pgx.Connect(ctx, conn)
	if err != nil {
		return err
	}
	defer db.Close(ctx)

	for exact := 0; exact < want; time.Sleep(100 * time.Millisecond) {
		err := db.QueryRow(ctx, "select count(*) from cajun._copy_list where cajun._copy_is_exact(id, null)").Scan(&exact)
		if err != nil {
			return fmt.Errorf("%d of %d tables of sql_copy are exact: %w", exact, want, err)
		}
	}
	return nil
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
