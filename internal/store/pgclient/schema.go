package pgclient

import (
	"context"
	"embed"
	"errors"
	"fmt"
	"io/fs"
	"strconv"
	"strings"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/internal/protocol"
)

// schemaLock is the advisory lock of all migrations in a database: "cajun" in ASCII. It is not per schema, because two
// schemas that are created at once conflict in the database's catalogue.
const schemaLock = 0x63616a756e

// patient lets a migration take its time, also behind a pooler. The server keeps the lock for 15 seconds if the node crashed
// or was disconnected.
const patient = `
select set_config(name, case name when 'idle_in_transaction_session_timeout' then '15s' else '0' end, true)
from pg_catalog.pg_settings
where name in ('idle_in_transaction_session_timeout', 'lock_timeout', 'statement_timeout', 'transaction_timeout')`

// asSchemaOwner gives a transaction the role that owns the schema $1, if the present role is a member of it. The new objects then belong
// to that role, so its other members can use them. It keeps the role if the schema has an object of another one, which the owner could not
// change.
const asSchemaOwner = `
select set_config('role', pg_get_userbyid(n.nspowner), true) from pg_catalog.pg_namespace n
where n.nspname = $1::text and pg_get_userbyid(n.nspowner) not in (current_user, 'pg_database_owner') and pg_has_role(n.nspowner, 'usage')
  and pg_has_role(session_user, n.nspowner, case when current_setting('server_version_num')::int >= 160000 then 'set' else 'member' end)
  and not exists (select from pg_catalog.pg_class where relnamespace = n.oid and relowner <> n.nspowner)
  and not exists (select from pg_catalog.pg_proc where pronamespace = n.oid and proowner <> n.nspowner)`

// limitLocks limits how long an addition waits for a table, because the requests of running nodes wait behind it.
const limitLocks = "set local lock_timeout = '1s'"

// Tables are the tables and functions of a store in a schema. Several stores can share a schema.
type Tables struct {
	// Schema is the name of the schema.
	Schema string
	// Meta is the name of a table with the columns name (text) and value (bytea), which the first step creates. Its row
	// "version" contains the number of steps that were run.
	Meta string
	// Steps are the migrations from one version to the next. The first step starts with an empty schema, or with the
	// tables of other stores.
	Steps []string
	// Additions follow the steps. Older versions do not notice them, so their nodes still start afterwards. The row "additions"
	// contains the number of additions that were run.
	Additions []string

	// guard is that of the connections of Prepare.
	guard Guard
}

// NewTables returns the tables whose migrations are the files in migrations/steps and migrations/additions, in the order
// of their names.
func NewTables(schema, meta string, files embed.FS) Tables {
	read := func(folder string) (all []string) {
		// Neither call can fail: the pattern is valid, and the files are a part of the program.
		names, _ := fs.Glob(files, "migrations/"+folder+"/*.sql")
		for _, name := range names {
			sql, _ := files.ReadFile(name)
			all = append(all, string(sql))
		}
		return all
	}
	return Tables{Schema: schema, Meta: meta, Steps: read("steps"), Additions: read("additions")}
}

// NewerSchemaError is returned if a newer version of a store has migrated its tables. This version does not know the
// changes.
type NewerSchemaError struct {
	// Schema is the schema's name, and Version is its current version.
	Schema  string
	Version int
	// Known is the newest version that this package knows.
	Known int
}

func (e *NewerSchemaError) Error() string {
	return fmt.Sprintf("schema %q has version %d, but this program with Cajun v%s supports only versions up to %d: update the "+
		"program, or choose another schema",
		e.Schema, e.Version, protocol.Release, e.Known)
}

// PrefixEnd returns the first bytea behind all values with the prefix, or nil if there is none.
func PrefixEnd(prefix string) []byte {
	end := []byte(prefix)
	for len(end) > 0 && end[len(end)-1] == 0xff { // bytes.TrimRight would also remove all other bytes that are not UTF-8
		end = end[:len(end)-1]
	}
	if len(end) == 0 {
		return nil
	}
	end[len(end)-1]++
	return end
}

// InSchema replaces the placeholder {schema} in SQL with the schema's quoted name.
func InSchema(schema, sql string) string {
	return strings.ReplaceAll(sql, "{schema}", pgx.Identifier{schema}.Sanitize())
}

// Prepare checks the server's settings and runs the missing migrations. If it cannot run all of them, it changes nothing and returns an
// error. For a reader, it only checks that no step is missing.
func (t Tables) Prepare(ctx context.Context, cs *Connections) error {
	t.guard = cs.Guard
	mayMigrate := !IsReader(ctx)
	return ExplainGuard(cs.Send(ctx, func(ctx context.Context, c *pgxpool.Conn) error { return t.prepare(ctx, c, mayMigrate) }))
}

func (t Tables) prepare(ctx context.Context, c *pgxpool.Conn, mayMigrate bool) error {
	var now durability
	if err := c.QueryRow(ctx, t.guard.Of("select "+readDurability)).Scan(&now.commit, &now.messages, &now.standbys); err != nil {
		return fmt.Errorf("cannot read the settings of PostgreSQL: %w", err)
	}
	if err := now.check(); err != nil && mayMigrate { // a reader commits nothing
		return err
	}
	if !mayMigrate {
		return t.checkReadable(ctx, c)
	}

	done, err := t.progress(ctx, c)
	if err != nil || t.isComplete(done) {
		return err
	}
	return t.migrate(ctx, c)
}

// checkReadable returns an error if a step is missing.
func (t Tables) checkReadable(ctx context.Context, q querier) error {
	version, err := t.version(ctx, q)
	if err != nil {
		return err
	}
	if version < len(t.Steps) {
		return fmt.Errorf("schema %q has version %d, and only version %d can be read without changing it: check the address, or start a "+
			"node of this release with it first", t.Schema, version, len(t.Steps))
	}
	return nil
}

// sql replaces the placeholders {schema} and {meta}.
func (t Tables) sql(sql string) string {
	return InSchema(t.Schema, strings.ReplaceAll(sql, "{meta}", "{schema}."+t.Meta))
}

// querier is a connection or a transaction.
type querier interface {
	QueryRow(ctx context.Context, sql string, args ...any) pgx.Row
}

// version reads the schema's version, or 0 if the schema does not exist. It returns a NewerSchemaError if this package
// does not know the version.
func (t Tables) version(ctx context.Context, q querier) (int, error) {
	var there bool
	err := q.QueryRow(ctx, t.guard.Of("select exists (select from pg_catalog.pg_tables where schemaname = $1 and tablename = $2)"),
		t.Schema, t.Meta).Scan(&there)
	if err != nil {
		return 0, fmt.Errorf("cannot look for schema %q: %w", t.Schema, err)
	}
	if !there {
		return 0, nil
	}
	var text string
	err = q.QueryRow(ctx, t.guard.Of(t.sql("select convert_from(value, 'UTF8') from {meta} where name = 'version'"))).
		Scan(&text)
	refusal := new(pgconn.PgError)
	if errors.Is(err, pgx.ErrNoRows) || (errors.As(err, &refusal) && refusal.Code == undefinedTable) {
		return 0, fmt.Errorf("schema %q contains a table %s of another program: choose another schema", t.Schema, t.Meta)
	}
	if Code(err) == insufficientPrivilege {
		return 0, fmt.Errorf("this role may not read schema %q: a reader, such as cajun export, needs usage on the schema and "+
			"select on its tables; for nodes, grant the permissions in docs/postgres.md, or give the tables to a role that all their logins "+
			"are members of, with REASSIGN OWNED: %w", t.Schema, err)
	}
	if err != nil {
		return 0, fmt.Errorf("cannot read the version of schema %q: %w", t.Schema, err)
	}
	n, err := strconv.Atoi(text)
	if err != nil || n < 1 {
		return 0, fmt.Errorf("schema %q has the invalid version %q", t.Schema, text)
	}
	if known := len(t.Steps); n > known {
		return 0, &NewerSchemaError{Schema: t.Schema, Version: n, Known: known}
	}
	return n, nil
}

// progress counts the migrations that a schema has. After the start of a newer program, it can have unknown additions.
type progress struct{ steps, additions int }

func (t Tables) isComplete(done progress) bool {
	return done.steps == len(t.Steps) && done.additions >= len(t.Additions)
}

// progress reads which migrations were run.
func (t Tables) progress(ctx context.Context, q querier) (done progress, err error) {
	done.steps, err = t.version(ctx, q)
	if err != nil || done.steps == 0 {
		return done, err
	}

	const readAdded = "select coalesce(max(convert_from(value, 'UTF8')::int), 0) from {meta} where name = 'additions'"
	err = q.QueryRow(ctx, t.guard.Of(t.sql(readAdded))).Scan(&done.additions)
	if err != nil {
		return done, fmt.Errorf("cannot read the additions to schema %q: %w", t.Schema, err)
	}
	return done, nil
}

// migrate runs the missing migrations in one transaction. If several nodes start together, one of them migrates and the
// others wait.
func (t Tables) migrate(ctx context.Context, c *pgxpool.Conn) error {
	// At a higher level, the transaction would not see what it has waited for.
	tx, err := c.BeginTx(ctx, pgx.TxOptions{IsoLevel: pgx.ReadCommitted})
	if err != nil {
		return t.explain(err)
	}
	defer func() {
		// After a commit, Rollback does nothing. If ctx has ended, the connection is closed, which also undoes the
		// transaction.
		_ = tx.Rollback(ctx)
	}()

	if _, err := tx.Exec(ctx, patient); err != nil {
		return t.explain(err)
	}
	if _, err := tx.Exec(ctx, "select pg_advisory_xact_lock($1)", int64(schemaLock)); err != nil {
		return t.explain(err)
	}
	done, err := t.progress(ctx, tx)
	if err != nil || t.isComplete(done) {
		return err
	}

	if err := t.runMissing(ctx, tx, done); err != nil {
		return t.explain(err)
	}
	if err := tx.Commit(ctx); err != nil {
		return fmt.Errorf("the migration of schema %q may or may not be done: %w", t.Schema, err)
	}
	return nil
}

// explain describes the error of a migration that was not committed, with the remedy if there is one.
func (t Tables) explain(err error) error {
	switch Code(err) {
	case insufficientPrivilege:
		return fmt.Errorf("schema %q lacks migrations, and this role is not allowed to create or change its tables and functions: "+
			"start this program once as the owner of the schema and its tables (see docs/postgres.md); nothing was changed: %w", t.Schema, err)
	case lockNotAvailable:
		return fmt.Errorf("schema %q lacks migrations, and a long transaction such as a dump holds one of its tables: "+
			"start this program again when it has ended; nothing was changed: %w", t.Schema, err)
	}
	return fmt.Errorf("cannot migrate schema %q: %w", t.Schema, err)
}

// runMissing runs the migrations behind done.
func (t Tables) runMissing(ctx context.Context, tx pgx.Tx, done progress) error {
	if _, err := tx.Exec(ctx, asSchemaOwner, t.Schema); err != nil {
		return fmt.Errorf("the change to the owner's role: %w", err)
	}
	for n := done.steps + 1; n <= len(t.Steps); n++ {
		if err := t.runStep(ctx, tx, n); err != nil {
			return fmt.Errorf("step %d: %w", n, err)
		}
	}

	if _, err := tx.Exec(ctx, limitLocks); err != nil {
		return err
	}
	for n := done.additions + 1; n <= len(t.Additions); n++ {
		if err := t.runAddition(ctx, tx, n); err != nil {
			return fmt.Errorf("addition %d: %w", n, err)
		}
	}
	return nil
}

// note stores a number in the table Meta.
func (t Tables) note(ctx context.Context, tx pgx.Tx, name string, n int) error {
	_, err := tx.Exec(ctx, t.sql(`
insert into {meta} (name, value) values ($1::text, $2::bytea)
on conflict (name) do update set value = excluded.value`), name, []byte(strconv.Itoa(n)))
	return err
}

// runStep runs the migration to a version.
func (t Tables) runStep(ctx context.Context, tx pgx.Tx, version int) error {
	sql := t.Steps[version-1]
	if version == 1 {
		// "if not exists" requires the right to create a schema even if the schema exists.
		var there bool
		err := tx.QueryRow(ctx, "select exists (select from pg_catalog.pg_namespace where nspname = $1)",
			t.Schema).Scan(&there)
		if err != nil {
			return err
		}
		if !there {
			sql = "create schema {schema};\n" + sql
		}
	}
	if _, err := tx.Exec(ctx, t.sql(sql)); err != nil {
		return err
	}
	return t.note(ctx, tx, "version", version)
}

// runAddition runs the addition with a number, from 1.
func (t Tables) runAddition(ctx context.Context, tx pgx.Tx, n int) error {
	if _, err := tx.Exec(ctx, t.sql(t.Additions[n-1])); err != nil {
		return err
	}
	return t.note(ctx, tx, "additions", n)
}
