//go:build slow

package pgstate

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/cajun-go/cajun/internal/store/pgclient"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/state"
)

// TestRefusedForGood checks that a statement is not retried if the server has refused its contents.
func TestRefusedForGood(t *testing.T) {
	for code, want := range map[string]error{"22021": state.ErrInvalid, "22P05": state.ErrInvalid, "54000": state.ErrTooLarge, "53100": nil, "40001": nil, "": nil} {
		if got := refusedForGood(&pgconn.PgError{Severity: "ERROR", Code: code}); got != want {
			t.Errorf("%s: %v, want %v", code, got, want)
		}
	}
	s := open(t, newSchema(t))
	mustSeal(t, s, older)
	a := failing(t, s.schema, "54000", 1)
	if err := s.Commit(deadline(t), []state.Commit{aCommit(older, 0, "r")}); !errors.Is(err, state.ErrTooLarge) {
		t.Errorf("Commit = %v, want ErrTooLarge", err)
	}
	if n := a.number(inSchema(s.schema, "select last_value from {schema}.attempts")); n != 1 {
		t.Errorf("%d attempts", n)
	}
}

// TestFullDisk checks that a commit fails with ErrFull, and that it works again later.
func TestFullDisk(t *testing.T) {
	s := open(t, newSchema(t))
	mustSeal(t, s, older)
	failing(t, s.schema, "53100", 1)
	commits := []state.Commit{aCommit(older, 0, "r")}
	if err := s.Commit(deadline(t), commits); !errors.Is(err, state.ErrFull) {
		t.Errorf("Commit = %v, want ErrFull", err)
	}
	wantRecord(t, s, older, 0, "")
	if err := s.Commit(deadline(t), commits); err != nil {
		t.Error(err)
	}
}

// failing installs a trigger that makes inserts into the records of a schema fail with code. After the given number of
// failures, inserts succeed.
func failing(t *testing.T, schema, code string, times int) *raw {
	t.Helper()
	a := admin(t)
	a.exec(inSchema(schema, "create sequence {schema}.attempts"))
	a.exec(inSchema(schema, fmt.Sprintf(`create function {schema}.fail() returns trigger language plpgsql as $$
		begin
			if nextval('{schema}.attempts') <= %d then
				raise exception 'injected' using errcode = '%s';
			end if;
			return new;
		end $$`, times, code)))
	a.exec(inSchema(schema, "create trigger fail before insert on {schema}.actors for each row execute function {schema}.fail()"))
	return a
}

// TestRepeats checks that a transaction is retried, with a limit, only if the server has undone it.
func TestRepeats(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		code            string
		times, attempts int
		fails           bool
	}{
		"serialization failure": {"40001", 3, 4, false},
		"deadlock":              {"40P01", 2, 3, false},
		"read only":             {"25006", 1, 2, false},
		"without end":           {"40001", 1000, pgclient.MaxAttempts, true},
		"completion unknown":    {"40003", 1, 1, true},
		"cancelled":             {"57014", 1, 1, true},
	} {
		t.Run(name, func(t *testing.T) {
			s := open(t, newSchema(t))
			mustSeal(t, s, older)
			a := failing(t, s.schema, c.code, c.times)
			err := s.Commit(deadline(t), []state.Commit{aCommit(older, 0, "r")})
			if c.fails {
				wantUnknown(t, err)
				wantRecord(t, s, older, 0, "")
			} else if err != nil {
				t.Error(err)
			} else {
				wantRecord(t, s, older, 1, "r")
			}
			if n := a.number(inSchema(s.schema, "select last_value from {schema}.attempts")); n != c.attempts {
				t.Errorf("%d attempts, want %d", n, c.attempts)
			}
		})
	}
}

// TestUnreplicated runs a commit that waits for its standbys. The commit is done on this server, but a failover would
// undo it. The outcome stays unknown if the wait is cancelled or the connection is ended. The database has settings with
// which commits do not wait, and hide that.
func TestUnreplicated(t *testing.T) {
	pgtest.Private(t)
	careless := database(t, "", "synchronous_commit = local", "client_min_messages = error")
	for _, end := range []string{"pg_cancel_backend", "pg_terminate_backend"} {
		t.Run(end, func(t *testing.T) {
			s := open(t, newSchema(t), careless)
			a := admin(t)
			mustSeal(t, s, older)
			standbys := func(names string) {
				a := admin(t)
				a.exec("set synchronous_commit = local")
				a.exec("alter system set synchronous_standby_names = '" + names + "'")
				a.exec("select pg_reload_conf()")
				until(t, "the setting holds", func() bool {
					var now string
					if err := a.QueryRow(a.ctx, "show synchronous_standby_names").Scan(&now); err != nil {
						t.Fatal(err)
					}
					return now == names
				})
			}
			standbys("nobody")
			defer standbys("")
			// The server applies the setting with a delay. Until then, commits do not wait.
			var version uint64
			done := make(chan error, 1)
			go func() {
				var err error
				for ; err == nil; version++ {
					err = s.Commit(deadline(t), []state.Commit{aCommit(older, version, "r")})
				}
				done <- err
			}()
			until(t, "the commit waits for a standby, and was told", func() bool {
				return a.number("select count("+end+"(pid)) from pg_stat_activity where application_name = $1 and wait_event = 'SyncRep'", s.schema) == 1
			})
			err := <-done
			wantUnknown(t, err)
			if err != nil && !strings.Contains(err.Error(), "may or may not") {
				t.Errorf("Commit = %v", err)
			}
			if end == "pg_cancel_backend" && !errors.Is(err, pgclient.ErrUnreplicated) {
				t.Errorf("Commit = %v, want pgclient.ErrUnreplicated", err)
			}
			wantRecord(t, s, older, version, "r")
		})
	}
}
