//go:build slow

package restore

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunetcd"
	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/metadata/embedetcd"
)

// stores is a set of databases with names. A test opens them for its clusters, and copies them while they are closed.
type stores interface {
	// open opens a database for the metadata or for the state of a cluster.
	open(t *testing.T, name string, metadata bool) (_ cajun.Option, shut func())
	// duplicate copies a database that is not open.
	duplicate(t *testing.T, from, to string)
	// remove removes databases that are not open.
	remove(t *testing.T, names ...string)
}

// onEachStore runs a test with etcd and with PostgreSQL.
func onEachStore(t *testing.T, test func(*testing.T, stores)) {
	t.Run("etcd", func(t *testing.T) {
		t.Parallel()
		test(t, folders(t.TempDir()))
	})
	t.Run("PostgreSQL", func(t *testing.T) {
		thorough.Only(t, "a second store doubles the time")
		t.Parallel()
		test(t, databases{pgtest.New(t, "fsync = off\n").Conn})
	})
}

// folders is a folder with a subfolder for each etcd.
type folders string

func (f folders) open(t *testing.T, name string, metadata bool) (cajun.Option, func()) {
	t.Helper()
	server, err := embedetcd.Start(t.Context(), filepath.Join(string(f), name))
	if err != nil {
		t.Fatal(err)
	}
	shut := func() {
		if err := server.Close(); err != nil {
			t.Error(err)
		}
	}
	if metadata {
		return cajunetcd.Metadata(server.Config()), shut
	}
	return cajunetcd.State(server.Config()), shut
}

func (f folders) duplicate(t *testing.T, from, to string) {
	t.Helper()
	if err := os.CopyFS(filepath.Join(string(f), to), os.DirFS(filepath.Join(string(f), from))); err != nil {
		t.Fatal(err)
	}
}

func (f folders) remove(t *testing.T, names ...string) {
	t.Helper()
	for _, name := range names {
		if err := os.RemoveAll(filepath.Join(string(f), name)); err != nil {
			t.Fatal(err)
		}
	}
}

// databases is a PostgreSQL with a database for each name.
type databases struct{ server string }

func (d databases) open(t *testing.T, name string, metadata bool) (cajun.Option, func()) {
	t.Helper()
	db := d.connect(t)
	defer db.Close(t.Context())
	var found bool
	err := db.QueryRow(t.Context(), "select exists (select from pg_database where datname = $1)", name).Scan(&found)
	if err != nil {
		t.Fatal(err)
	}
	if !found {
		d.duplicate(t, "template1", name)
	}
	conn := fmt.Sprintf("%s dbname=%s", d.server, name)
	if metadata {
		return cajunpg.Metadata(conn), func() {}
	}
	return cajunpg.State(conn), func() {}
}

func (d databases) duplicate(t *testing.T, from, to string) {
	t.Helper()
	d.run(t, fmt.Sprintf("create database %s template %s", pgx.Identifier{to}.Sanitize(), pgx.Identifier{from}.Sanitize()))
}

func (d databases) remove(t *testing.T, names ...string) {
	t.Helper()
	for _, name := range names {
		d.run(t, "drop database "+pgx.Identifier{name}.Sanitize())
	}
}

// run runs a command on the server.
func (d databases) run(t *testing.T, command string) {
	t.Helper()
	db := d.connect(t)
	defer db.Close(t.Context())
	if _, err := db.Exec(t.Context(), command); err != nil {
		t.Fatal(err)
	}
}

func (d databases) connect(t *testing.T) *pgx.Conn {
	t.Helper()
	db, err := pgx.Connect(t.Context(), d.server)
	if err != nil {
		t.Fatal(err)
	}
	return db
}
