// Command write stores data with the present code, and writes them to a folder of package data. See there.
package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunetcd"
	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/internal/test/released/data"
	"github.com/cajun-go/cajun/internal/test/released/workshop"
	"github.com/cajun-go/cajun/internal/test/support/pgserver"
	"github.com/cajun-go/cajun/metadata/embedetcd"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/etcdstate"
	"github.com/cajun-go/cajun/state/pgstate"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	if task := os.Getenv(crashVariable); task != "" {
		fmt.Fprintln(os.Stderr, "the node has not come to its crash:", jamAndCrash(ctx, task))
		os.Exit(1)
	}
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
	// programs returns the programs that write to a store, in their order. The paths of the files of that store begin with path.
	programs func(path string) []program
	// copies is the number of the tables of sql_copy.
	copies int
	// afterwards runs after the programs, and check looks at the store before it is written. Both may be nil.
	afterwards func(ctx context.Context, in stores, path string) error
	check      func(context.Context, state.Store) error
}

// stores are the addresses of the servers of a cluster. Without Postgres, etcd also has the state.
type stores struct{ Etcd, Postgres string }

func (s stores) option() cajun.Option {
	etcd := clientv3.Config{Endpoints: []string{s.Etcd}}
	if s.Postgres == "" {
		return cajunetcd.With(etcd)
	}
	return cajun.Options(cajun.WithCluster("postgres"), cajunetcd.Metadata(etcd), cajunpg.State(s.Postgres, cajunpg.WithSchema(pgstate.DefaultSchema)))
}

// program is a node that runs until fill returns.
type program struct {
	hosts cajun.Option
	fill  func(context.Context, *cajun.Node) error
}

// only is for a database with one program.
func only(hosts cajun.Option, fill func(context.Context, *cajun.Node) error) func(string) []program {
	return func(string) []program { return []program{{hosts, fill}} }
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

	if err := writeLaundry(ctx, prefix+"laundry-"); err != nil {
		return err
	}
	for _, d := range []database{
		{prefix: prefix + "workshop-", programs: workshopPrograms},
		{prefix: prefix + "travel-", programs: only(data.HostTravel(), fillTravel), copies: 2},
		{prefix: prefix, programs: only(data.Hosts(), data.Fill)},
		{prefix: prefix + "clerks-", programs: only(data.HostClerks("the release"), data.FillClerks)},
		{prefix: prefix + "forum-", programs: only(data.HostForum(), data.FillForum)},
	} {
		if err := d.write(ctx); err != nil {
			return err
		}
	}
	return nil
}

// workshopPrograms returns the workshop before and after a deployment. The second one writes the attempts of both, and on etcd the export.
func workshopPrograms(path string) []program {
	deployed := data.BrokenWorkshop()
	old := deployed
	old.IsOld = true

	prepare := func(ctx context.Context, node *cajun.Node) error { return data.PrepareWorkshop(ctx, node, old) }
	fill := func(ctx context.Context, node *cajun.Node) error {
		if err := data.FillWorkshop(ctx, node, deployed); err != nil {
			return err
		}
		if prefix, isEtcd := strings.CutSuffix(path, "etcd"); isEtcd {
			export, err := data.ExportWorkshop(ctx, node)
			if err != nil {
				return err
			}
			if err := os.WriteFile(prefix+"export.jsonl", export, 0o644); err != nil {
				return err
			}
		}
		return writeAttempts(deployed.Ledger, path)
	}
	return []program{{old.Host(), prepare}, {deployed.Host(), fill}}
}

// writeAttempts writes the attempts beside the other files of a store.
func writeAttempts(ledger *workshop.Ledger, path string) error {
	attempts, err := json.MarshalIndent(ledger.Attempts(), "", "")
	if err != nil {
		return err
	}
	return os.WriteFile(path+".attempts", attempts, 0o644)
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

// run starts a node with these stores, and lets it store everything.
func (p program) run(ctx context.Context, in stores) error {
	node, err := cajun.Start(ctx, in.option(), p.hosts, cajun.WithLogger(slog.New(slog.DiscardHandler)))
	if err != nil {
		return err
	}
	defer node.Close()
	return p.fill(ctx, node)
}

// fill runs all that writes to one store. The paths of its files begin with path.
func (d database) fill(ctx context.Context, in stores, path string) error {
	for _, p := range d.programs(path) {
		fillWithCopies := func(ctx context.Context, node *cajun.Node) error {
			if err := p.fill(ctx, node); err != nil || in.Postgres == "" {
				return err
			}
			return awaitCopies(ctx, in.Postgres, d.copies)
		}
		if err := (program{p.hosts, fillWithCopies}).run(ctx, in); err != nil {
			return err
		}
	}
	if d.afterwards == nil {
		return nil
	}
	return d.afterwards(ctx, in, path)
}

func (d database) writeEtcd(ctx context.Context, etcd clientv3.Config) error {
	if err := d.fill(ctx, stores{Etcd: etcd.Endpoints[0]}, d.prefix+"etcd"); err != nil {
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
	return d.writeFiles(ctx, store, d.prefix+"etcd", "txt", dump)
}

// writePostgres writes the state in PostgreSQL. It removes the commands \restrict and \unrestrict, which an older psql does
// not know.
func (d database) writePostgres(ctx context.Context, etcd clientv3.Config, conn string) error {
	if err := d.fill(ctx, stores{Etcd: etcd.Endpoints[0], Postgres: conn}, d.prefix+"postgres"); err != nil {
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
	return d.writeFiles(ctx, store, d.prefix+"postgres", "sql", dump)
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
func (d database) writeFiles(ctx context.Context, store state.Store, path, extension string, dump []byte) error {
	if d.check != nil {
		if err := d.check(ctx, store); err != nil {
			return err
		}
	}
	want, err := data.Describe(ctx, store)
	if err != nil {
		return err
	}
	if err := os.WriteFile(path+"."+extension, dump, 0o644); err != nil {
		return err
	}
	return os.WriteFile(path+".want", []byte(want), 0o644)
}
