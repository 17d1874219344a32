// Package pgtest connects tests to a PostgreSQL server.
package pgtest

import (
	"context"
	"errors"
	"fmt"
	"os"
	"regexp"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/internal/test/support/pgserver"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// serverVariable is the environment variable with the connection string of a test server. If it is not set, the tests
// start their own server.
const serverVariable = "CAJUN_POSTGRES"

// privateVariable is set if Main has started the server.
const privateVariable = "CAJUN_POSTGRES_PRIVATE"

// Main runs the tests of a package with a server, and returns the exit code. Call it in TestMain. The quick tests get no server.
func Main(m *testing.M) int {
	if os.Getenv(serverVariable) != "" || thorough.Quick() {
		return thorough.Run(m)
	}
	conn, stop, err := pgserver.Start("fsync = off\n")
	if errors.Is(err, pgserver.ErrNone) {
		return thorough.Run(m)
	}
	if err == nil {
		defer stop()
		err = errors.Join(os.Setenv(serverVariable, conn), os.Setenv(privateVariable, "yes"))
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "cannot start a PostgreSQL server for the tests:", err)
		return 1
	}
	return thorough.Run(m)
}

// program is the name of the server in the message of a skipped test.
const program = "PostgreSQL (apt-get install postgresql)"

// needsServer is the reason for which the quick tests leave out a test.
const needsServer = "it needs PostgreSQL"

// New starts a server of its own for a benchmark, or for a test that is not a quick one. The settings have the format of postgresql.conf.
func New(t testing.TB, settings string) *pgserver.Server {
	t.Helper()
	if _, isBenchmark := t.(*testing.B); !isBenchmark {
		thorough.Slow(t, needsServer)
	}
	s, err := pgserver.New(settings)
	if errors.Is(err, pgserver.ErrNone) {
		thorough.Missing(t, program)
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.Stop)
	return s
}

// Server returns the connection string of the server. It skips the test if only the quick tests run.
func Server(t testing.TB) string {
	t.Helper()
	thorough.Slow(t, needsServer)
	conn := os.Getenv(serverVariable)
	if conn == "" {
		thorough.Missing(t, program)
	}
	return conn
}

// Private skips tests that change settings of the whole server, unless Main has started it.
func Private(t testing.TB) {
	t.Helper()
	Server(t)
	if os.Getenv(privateVariable) == "" {
		t.Skip("this test changes settings of the server, so it needs its own server: unset " + serverVariable)
	}
}

// Schema returns the name of a schema that does not exist. It drops the schema at the end of the test, unless Main
// deletes the whole server.
func Schema(t testing.TB) string {
	t.Helper()
	name := fmt.Sprintf("cajun_test_%d_%d", os.Getpid(), time.Now().UnixNano())
	server := Server(t)
	if os.Getenv(privateVariable) == "" {
		t.Cleanup(func() { Connect(t, server).Do("drop schema if exists " + name + " cascade") })
	}
	return name
}

// Config returns the configuration of a pool. The application name of its connections is name.
func Config(t testing.TB, name string) *pgxpool.Config {
	t.Helper()
	cfg, err := pgxpool.ParseConfig(Server(t))
	if err != nil {
		t.Fatal(err)
	}
	cfg.ConnConfig.RuntimeParams["application_name"] = name
	return cfg
}

// SQL returns the blocks of SQL in a page of the documentation. It fails the test if there is none.
func SQL(t testing.TB, page string) (blocks []string) {
	t.Helper()
	text, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	for _, block := range regexp.MustCompile("(?s)```sql\n(.*?)```").FindAllSubmatch(text, -1) {
		blocks = append(blocks, string(block[1]))
	}
	if len(blocks) == 0 {
		t.Fatalf("%s has no SQL", page)
	}
	return blocks
}

// Deadline returns a context that limits how long a test waits.
func Deadline(t testing.TB) context.Context {
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	t.Cleanup(cancel)
	return ctx
}

// Conn is a connection that no store uses. Its methods fail the test after an error.
type Conn struct {
	testing.TB
	*pgx.Conn
}

// Connect opens a connection until the end of the test.
func Connect(t testing.TB, conn string) *Conn {
	t.Helper()
	ctx := Deadline(t)
	c, err := pgx.Connect(ctx, conn)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { c.Close(ctx) })
	return &Conn{t, c}
}

// Do runs a statement.
func (c *Conn) Do(sql string, args ...any) {
	c.Helper()
	if _, err := c.Exec(Deadline(c), sql, args...); err != nil {
		c.Fatalf("%s: %v", sql, err)
	}
}

// Number returns the result of a query that counts.
func (c *Conn) Number(sql string, args ...any) int {
	c.Helper()
	var n int
	if err := c.QueryRow(Deadline(c), sql, args...).Scan(&n); err != nil {
		c.Fatalf("%s: %v", sql, err)
	}
	return n
}

// Until polls a condition. The pauses grow, because each poll may be a query.
func Until(t testing.TB, what string, holds func() bool) {
	t.Helper()
	within(t, 30*time.Second, what, holds)
}

func within(t testing.TB, limit time.Duration, what string, holds func() bool) {
	t.Helper()
	for began := time.Now(); !holds(); <-time.After(min(2*time.Millisecond+time.Since(began)/16, 50*time.Millisecond)) {
		if time.Since(began) > limit {
			t.Fatalf("timed out waiting until %s", what)
		}
	}
}

// Fsync makes the server wait for the disk until the end of a benchmark, as in production. Tests run without that.
func Fsync(b *testing.B) {
	b.Helper()
	Server(b)
	if os.Getenv(privateVariable) == "" {
		return
	}
	set := func(value string) {
		a := Connect(b, Server(b))
		a.Do("alter system set fsync = " + value)
		a.Do("select pg_reload_conf()")
		Until(b, "fsync is "+value, func() bool {
			return a.Number("select count(*) from pg_settings where name = 'fsync' and setting = $1", value) == 1
		})
	}
	set("on")
	b.Cleanup(func() { set("off") })
}
