//go:build slow

package cajunpg

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"github.com/jackc/pgx/v5"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	greeterv1 "github.com/cajun-go/cajun/examples/gen/greeter/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/pgstate"
	"github.com/cajun-go/cajun/state/spread"
	"github.com/cajun-go/cajun/state/statetest"
)

// scripts is a kind whose actors run functions of the test. The actor "a" lets another actor run them, in its transaction.
type scripts struct {
	kind   *cajun.Kind
	do     *cajun.Method[*greeterv1.GreetRequest, *greeterv1.GreetResponse]
	nodes  *cajuntest.Cluster
	db     *pgtest.Conn
	schema string
	byName sync.Map
	names  atomic.Int64
}

// newScripts starts a cluster with what wrap makes of a store in PostgreSQL.
func newScripts(t *testing.T, wrap func(state.Store) state.Store) *scripts {
	t.Helper()
	s := &scripts{kind: &cajun.Kind{Name: "test.v1.Script", Delivery: guarantee.ExactlyOnce}, schema: pgtest.Schema(t),
		db: pgtest.Connect(t, pgtest.Server(t))}
	store, err := pgstate.Open(t.Context(), pgtest.Server(t), pgstate.WithSchema(s.schema))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { store.Close() })
	s.db.Do("set search_path = " + s.schema)
	s.do = cajun.NewMethod[*greeterv1.GreetRequest, *greeterv1.GreetResponse](s.kind, "Do", cajun.MethodOptions{})
	spawn := func(self *cajun.Self, _ *greeterv1.GreeterState) (*cajun.Self, error) { return self, nil }
	s.nodes = cajuntest.Start(t, 2, cajun.WithState(wrap(store)), cajun.HostWithState(s.kind, spawn, cajun.Handle(s.do,
		func(self *cajun.Self, ctx context.Context, r *greeterv1.GreetRequest) (*greeterv1.GreetResponse, error) {
			if self.Key() == "a" {
				return s.do.Call(ctx, cajun.NewPid(self, s.kind, "for "+r.GetName()), r)
			}
			f, _ := s.byName.Load(r.GetName())
			return &greeterv1.GreetResponse{}, f.(func(context.Context) error)(ctx)
		})))
	return s
}

func unwrapped(s state.Store) state.Store { return s }

func (s *scripts) run(ctx context.Context, key string, f func(context.Context) error) error {
	name := fmt.Sprint(s.names.Add(1))
	s.byName.Store(name, f)
	_, err := s.do.Call(ctx, cajun.NewPid(s.nodes.Client(), s.kind, key), &greeterv1.GreetRequest{Name: name})
	return err
}

// insert runs a statement that writes a value into the table t.
func (s *scripts) insert(ctx context.Context, value any) error {
	return s.run(ctx, "a", func(ctx context.Context) error { return Exec(ctx, "insert into "+s.schema+".t values ($1)", value) })
}

// TestExecValues checks that values arrive as with pgx, also from another node, and right after a change of the column's type.
func TestExecValues(t *testing.T) {
	t.Parallel()
	s := newScripts(t, func(s state.Store) state.Store { return spread.New(statetest.Wrap(s, statetest.Hooks{})) })
	for _, c := range []struct {
		column string
		value  any
	}{
		{"text", ""}, {"text", word("")}, {"text", nil}, {"text", []byte("abc")}, {"bytea", []byte("abc")}, {"bytea", []byte{}}, {"bytea", []byte(nil)},
		{"timestamptz", newYear()}, {"date", newYear()}, {"timestamp", newYear()}, {"interval", time.Hour}, {"bigint", time.Hour},
		{"jsonb", person{"a", 1}}, {"jsonb", []string{}}, {"text[]", []string{}}, {"jsonb[]", []uint64{1<<63 + 1}}, {"int", level(2)},
	} {
		s.db.Do("drop table if exists t; create table t (v " + c.column + ")")
		s.db.Do("insert into t values ($1) -- "+c.column, c.value)
		if err := s.insert(t.Context(), c.value); err != nil {
			t.Errorf("%T into %s: %v", c.value, c.column, err)
		} else if s.db.Number("select count(*) from t group by v::text") != 2 {
			t.Errorf("%T into %s: pgx has stored another value", c.value, c.column)
		}
	}
	s.db.Do("drop table t; create table t (v time)")
	if err := s.insert(t.Context(), time.Hour); err != nil || s.db.Number("select count(*) from t where v = '01:00'") != 1 {
		t.Errorf("a duration as a time of day: %v", err)
	}
	for _, v := range []any{person{Name: "a secret"}, broken{}} {
		if err := s.insert(t.Context(), v); connect.CodeOf(err) != connect.CodeInvalidArgument ||
			!strings.Contains(err.Error(), fmt.Sprintf("$1, a %T, to the type time", v)) || strings.Contains(err.Error(), "secret") {
			t.Errorf("a %T as a time: %v", v, err)
		}
	}
	err := s.run(t.Context(), "a", func(ctx context.Context) error {
		return Exec(ctx, "update "+s.schema+".t set v = @new where v = @old", pgx.NamedArgs{"old": "01:00", "new": newYear()})
	})
	if err != nil || s.db.Number("select count(*) from t where v = '00:30:00.999999'") != 1 {
		t.Errorf("named values: %v", err)
	}
}

// TestExecWithoutTypes checks a table that only a function in an earlier statement makes visible, and a store without an encoder.
func TestExecWithoutTypes(t *testing.T) {
	t.Parallel()
	for _, wrap := range []func(state.Store) state.Store{unwrapped, noEncoder} {
		s := newScripts(t, wrap)
		s.db.Do("create table hidden (day date, note text)")
		s.db.Do("create function enter() returns text language sql as $$ select set_config('search_path', '" + s.schema + "', true) $$")
		insert := func(note any) error {
			return s.run(t.Context(), "a", func(ctx context.Context) error {
				if err := Exec(ctx, "select "+s.schema+".enter()"); err != nil {
					return err
				}
				return Exec(ctx, "insert into hidden values ($1, $2)", newYear(), note)
			})
		}
		if err := insert(word("")); err != nil || s.db.Number("select count(*) from hidden where day = '2027-01-01' and note = ''") != 1 {
			t.Errorf("a time and a text: %v", err)
		}
		if err := insert([]byte("abc")); err == nil || !strings.Contains(err.Error(), "$2, a []uint8, depends on the type") {
			t.Errorf("bytes: %v", err)
		}
	}
}

// TestExecAfterSearchPath checks that values get the types of the table that their statement finds, and that the setting runs
// without an effect before the commit.
func TestExecAfterSearchPath(t *testing.T) {
	t.Parallel()
	s := newScripts(t, unwrapped)
	s.db.Do("create table files (content bytea, note text); create sequence visits")
	insert := func(setting string, content, note any) error {
		return s.run(t.Context(), "a", func(ctx context.Context) error {
			return errors.Join(Exec(ctx, setting, s.schema), Exec(ctx, "insert into files values ($1, $2)", content, note))
		})
	}
	if err := insert("select set_config('search_path', $1, false), pg_advisory_lock(4711)", []byte(`a\b`), []byte("abc")); err != nil ||
		s.db.Number(`select count(*) from files where content = '\x615c62' and note = 'abc'`) != 1 {
		t.Errorf("bytes: %v", err)
	}
	if n := s.db.Number("select count(*) from pg_locks where locktype = 'advisory' and objid = 4711"); n != 0 {
		t.Errorf("%d locks are left", n)
	}
	if err := insert("select set_config('search_path', $1, true), nextval('"+s.schema+".visits')", nil, true); err != nil ||
		s.db.Number("select last_value from visits") != 1 {
		t.Errorf("a setting in a statement that writes: %v", err)
	}
}

// TestExecOnUnreadyObject checks that the caller gets the reason of a refusal that no retry ends.
func TestExecOnUnreadyObject(t *testing.T) {
	t.Parallel()
	s := newScripts(t, unwrapped)
	s.db.Do("create materialized view prices as select 1 with no data")
	err := s.run(t.Context(), "a", func(ctx context.Context) error { return Exec(ctx, "select * from "+s.schema+".prices") })
	if connect.CodeOf(err) != connect.CodeFailedPrecondition || !strings.Contains(err.Error(), "has not been populated") {
		t.Errorf("the call returned %v", err)
	}
}

func noEncoder(store state.Store) state.Store {
	return statetest.Wrap(store, statetest.Hooks{Limits: func(l state.Limits) state.Limits {
		l.Encoder = nil
		return l
	}})
}

// TestExecWhileTableIsLocked checks that a handler runs again if the types cannot be read, and that it cannot ignore a refusal of
// its SQL.
func TestExecWhileTableIsLocked(t *testing.T) {
	t.Parallel()
	s := newScripts(t, unwrapped)
	s.db.Do("create table t (v date)")
	for i, key := range []string{"a", "b"} {
		s.db.Do("begin; lock table t")
		var unlock sync.Once
		err := s.run(t.Context(), key, func(ctx context.Context) error {
			err := Exec(ctx, "insert into "+s.schema+".t values ($1)", newYear())
			unlock.Do(func() { s.db.Do("commit") })
			return err
		})
		if err != nil || s.db.Number("select count(*) from t") != i+1 {
			t.Errorf("the call of %s returned %v", key, err)
		}
		err = s.run(t.Context(), key, func(ctx context.Context) error {
			_ = Exec(ctx, "insert nothing", newYear())
			return nil
		})
		if connect.CodeOf(err) != connect.CodeInternal || !strings.Contains(err.Error(), "syntax error") {
			t.Errorf("wrong SQL of %s: %v", key, err)
		}
	}
}

// TestExecSettings checks that a setting applies to the later statements of its transaction, and to those of no other call.
func TestExecSettings(t *testing.T) {
	t.Parallel()
	s := newScripts(t, unwrapped)
	s.db.Do("create table t (own text, seen text)")
	var calls sync.WaitGroup
	for i := range 40 {
		calls.Go(func() {
			tenant := ""
			if i%3 > 0 {
				tenant = fmt.Sprint(i)
			}
			err := s.run(t.Context(), string("abcd"[i%4]), func(ctx context.Context) error {
				if err := Exec(ctx, "select set_config('app.tenant', $1, $2) where $1 <> ''", tenant, i%3 == 1); err != nil {
					return err
				}
				return Exec(ctx, "insert into "+s.schema+".t values ($1, coalesce(current_setting('app.tenant', true), ''))", tenant)
			})
			if err != nil {
				t.Error(err)
			}
		})
	}
	calls.Wait()
	if n := s.db.Number("select count(*) from t where own = seen"); n != 40 {
		t.Errorf("%d of 40 statements had their own setting", n)
	}
}
