//go:build slow

package cajunpg_test

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/cajunpg/cajunpgtest"
	"github.com/cajun-go/cajun/cajuntest"
	greeterv1 "github.com/cajun-go/cajun/examples/gen/greeter/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

type (
	request = greeterv1.GreetRequest
	reply   = greeterv1.GreetResponse
)

// office is a cluster whose actors run functions of the test. The table notes the commit of each row.
type office struct {
	*cajuntest.Cluster
	t       *testing.T
	db      *pgxpool.Pool
	kind    *cajun.Kind
	do      *cajun.Method[*request, *reply]
	later   *cajun.OneWay[*request]
	scripts sync.Map
	next    atomic.Int64
	// latest is the state of the counter after its latest turn, which may not be stored yet.
	latest atomic.Uint64
}

type clerk struct {
	self  *cajun.Self
	state *greeterv1.GreeterState
}

// script is the code of a handler. The caller gets the number.
type script func(ctx context.Context, c *clerk) (uint64, error)

const invoices = `create table invoices (number bigint primary key, ref text unique, cents int constraint positive check (cents > 0),
	stored_by bigint default txid_current())`

func newOffice(t *testing.T, nodes int) *office {
	o, host := newClerks(t)
	o.Cluster, o.db = cajunpgtest.Start(t, nodes, invoices, host)
	return o
}

// newClerks returns an office without a cluster, and the option that hosts its actors.
func newClerks(t *testing.T) (*office, cajun.Option) {
	o := &office{t: t, kind: &cajun.Kind{Name: "test.v1.Clerk"}}
	o.do = cajun.NewMethod[*request, *reply](o.kind, "Do", cajun.MethodOptions{})
	o.later = cajun.NewOneWay[*request](o.kind, "Later", cajun.MethodOptions{})
	run := func(c *clerk, ctx context.Context, r *request) (*reply, error) {
		s, _ := o.scripts.Load(r.GetName())
		n, err := s.(script)(ctx, c)
		if c.self.Key() == "counter" {
			o.latest.Store(c.state.ExactlyOnce)
		}
		return &reply{Greetings: n}, err
	}
	spawn := func(self *cajun.Self, s *greeterv1.GreeterState) (*clerk, error) { return &clerk{self, s}, nil }
	return o, cajun.HostWithState(o.kind, spawn, cajun.Handle(o.do, run),
		cajun.HandleOneWay(o.later, func(c *clerk, ctx context.Context, r *request) error { _, err := run(c, ctx, r); return err }))
}

// onTestServer makes cajunpgtest use the server of this package. Its subtests can run in parallel.
func onTestServer(t *testing.T) { t.Setenv(cajunpgtest.ServerVariable, pgtest.Server(t)) }

func (o *office) request(s script) *request {
	name := fmt.Sprint(o.next.Add(1))
	o.scripts.Store(name, s)
	return &request{Name: name}
}

func (o *office) callAt(ctx context.Context, level guarantee.Level, from cajun.Caller, key string, s script) (uint64, error) {
	r, err := o.do.Call(cajun.WithLevel(ctx, level), cajun.NewPid(from, o.kind, key), o.request(s))
	return r.GetGreetings(), err
}

func (o *office) call(ctx context.Context, from cajun.Caller, key string, s script) (uint64, error) {
	return o.callAt(ctx, guarantee.ExactlyOnce, from, key, s)
}

func (o *office) number(sql string, args ...any) (n uint64) {
	o.t.Helper()
	if err := o.db.QueryRow(o.t.Context(), sql, args...).Scan(&n); err != nil {
		o.t.Fatal(err)
	}
	return n
}

func count(_ context.Context, c *clerk) (uint64, error) {
	c.state.ExactlyOnce++
	return c.state.ExactlyOnce, nil
}

func counted(_ context.Context, c *clerk) (uint64, error) { return c.state.ExactlyOnce, nil }

type execFunc func(context.Context, string, ...any) error

// numbered is the handler of a counter that inserts the row itself.
func numbered(exec execFunc, ref string, cents int) script {
	return func(ctx context.Context, c *clerk) (uint64, error) {
		n, _ := count(ctx, c)
		return n, exec(ctx, "insert into invoices values ($1, $2, $3)", int64(n), ref, cents)
	}
}

// issue is the handler of a customer that gets a number from the counter, and inserts the row.
func (o *office) issue(ref string, cents int) script {
	return func(ctx context.Context, c *clerk) (uint64, error) {
		c.state.ExactlyOnce++
		n, err := o.call(ctx, c.self, "counter", count)
		if err != nil {
			return 0, err
		}
		return n, cajunpg.Exec(ctx, "insert into invoices values ($1, $2, $3)", int64(n), ref, cents)
	}
}

// order describes one invoice.
type order struct {
	level         guarantee.Level
	customer, ref string
	cents         int
}

// shapes has the ways to issue an invoice. All but the last one have a customer that counts its invoices.
func shapes() map[string]func(*office, order) (uint64, error) {
	asksCounter := func(o *office, r order) script {
		return func(ctx context.Context, c *clerk) (uint64, error) {
			c.state.ExactlyOnce++
			return o.call(ctx, c.self, "counter", numbered(cajunpg.ExecNoWait, r.ref, r.cents))
		}
	}
	return map[string]func(*office, order) (uint64, error){
		"the caller inserts": func(o *office, r order) (uint64, error) {
			return o.callAt(o.t.Context(), r.level, o.Client(), r.customer, o.issue(r.ref, r.cents))
		},
		"the called counter inserts": func(o *office, r order) (uint64, error) {
			return o.callAt(o.t.Context(), r.level, o.Client(), r.customer, asksCounter(o, r))
		},
		"Atomically": func(o *office, r order) (n uint64, err error) {
			err = cajun.Atomically(o.t.Context(), o.Client(), func(ctx context.Context) (err error) {
				if n, err = o.call(ctx, o.Client(), "counter", numbered(cajunpg.ExecNoWait, r.ref, r.cents)); err == nil {
					_, err = o.call(ctx, o.Client(), r.customer, count)
				}
				return err
			})
			return n, err
		},
		"only the counter": func(o *office, r order) (uint64, error) {
			return o.callAt(o.t.Context(), r.level, o.Client(), "counter", numbered(cajunpg.ExecNoWait, r.ref, r.cents))
		},
	}
}

// issueMany issues invoices at all levels, of which the database refuses a tenth, and checks each answer. Without kills, every other
// call must succeed. It returns the numbers that the callers have got, by their references.
func (o *office) issueMany(ways []func(*office, order) (uint64, error), calls int, withKills bool) map[string]uint64 {
	var mu sync.Mutex
	answered := map[string]uint64{}
	var all sync.WaitGroup
	first := seed.First(o.t)
	for caller := range 24 {
		all.Go(func() {
			random := seed.New(first, uint64(caller))
			stored := ""
			for i := range calls {
				r := order{[]guarantee.Level{guarantee.AtMostOnce, guarantee.AtLeastOnce, guarantee.ExactlyOnce}[random.IntN(3)],
					fmt.Sprint("customer", random.IntN(40)), fmt.Sprint(caller, "/", i), 1}
				want := connect.Code(0)
				switch n := random.IntN(20); {
				case withKills && r.level == guarantee.AtLeastOnce:
					r.level = guarantee.ExactlyOnce // a repeat would be refused because of its own row
				case n == 0:
					r.cents = 0
					want = connect.CodeFailedPrecondition
				case n == 1 && stored != "":
					r.ref = stored
					want = connect.CodeAlreadyExists
				}
				n, err := ways[random.IntN(len(ways))](o, r)
				if r.level == guarantee.AtLeastOnce && want == 0 && connect.CodeOf(err) == connect.CodeAlreadyExists && cajun.OutcomeOf(err) == guarantee.MaybeExecuted {
					err = o.db.QueryRow(o.t.Context(), "select number from invoices where ref = $1", r.ref).Scan(&n) // a slow call was sent again
				}
				switch code := connect.CodeOf(err); {
				case err == nil && want == 0:
					mu.Lock()
					answered[r.ref], stored = n, r.ref
					mu.Unlock()
				case withKills && err != nil && (code == connect.CodeUnavailable || code == connect.CodeDeadlineExceeded):
				case err == nil || code != want || (!withKills && r.level != guarantee.AtLeastOnce && cajun.OutcomeOf(err) != guarantee.NotCommitted):
					o.t.Errorf("%+v returned %v (%v), want the code %v", r, err, cajun.OutcomeOf(err), want)
				}
			}
		})
	}
	all.Wait()
	return answered
}

// audit checks that the numbers have no gap, and that each caller has got the number of its row. It returns the number of rows.
func (o *office) audit(answered map[string]uint64) uint64 {
	o.t.Helper()
	last, err := o.call(o.t.Context(), o.Client(), "counter", counted)
	rows := o.number("select count(*) from invoices")
	highest := o.number("select coalesce(max(number), 0) from invoices")
	if err != nil || rows != last || highest != last {
		o.t.Errorf("the counter is at %d, and the table has %d rows up to %d: %v", last, rows, highest, err)
	}
	for ref, n := range answered {
		if stored := o.number("select coalesce(max(number), 0) from invoices where ref = $1", ref); stored != n {
			o.t.Errorf("invoice %s has got the number %d, and its row has %d", ref, n, stored)
		}
	}
	return rows
}

func (o *office) sumOfCustomers() (sum uint64) {
	for i := range 40 {
		n, err := o.call(o.t.Context(), o.Client(), fmt.Sprint("customer", i), counted)
		sum += n
		if err != nil {
			o.t.Error(err)
		}
	}
	return sum
}

// TestSharedCommits checks that a refusal fails no other call of a shared commit. TestWaitingCallsShareCommits checks how much is shared.
func TestSharedCommits(t *testing.T) {
	onTestServer(t)
	for name, way := range shapes() {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			o := newOffice(t, 3)
			answered := o.issueMany([]func(*office, order) (uint64, error){way}, thorough.Rounds(10, 40), false)
			rows := o.audit(answered)
			commits := o.number("select count(distinct stored_by) from invoices")
			t.Logf("%d rows in %d commits", rows, commits)
			if rows != uint64(len(answered)) || commits >= rows {
				t.Errorf("%d calls have succeeded, with %d rows in %d commits", len(answered), rows, commits)
			}
			if sum := o.sumOfCustomers(); sum != rows && name != "only the counter" {
				t.Errorf("the customers have counted %d of %d invoices", sum, rows)
			}
		})
	}
}

// TestSharedCommitsWithKills mixes the shapes, and kills the counter's node and another one in turns.
func TestSharedCommitsWithKills(t *testing.T) {
	onTestServer(t)
	o := newOffice(t, 3)
	var ways []func(*office, order) (uint64, error)
	for _, name := range slices.Sorted(maps.Keys(shapes())) {
		if name != "only the counter" {
			ways = append(ways, shapes()[name])
		}
	}
	var answered map[string]uint64
	ended := make(chan struct{})
	go func() { defer close(ended); answered = o.issueMany(ways, thorough.Rounds(10, 50), true) }()
	for kills := range thorough.Rounds(1, 5) {
		before := o.number("select count(*) from invoices")
		pgtest.Until(t, "further invoices are stored", func() bool {
			select {
			case <-ended:
				return true
			default:
				return o.number("select count(*) from invoices") > before+50
			}
		})
		victim := (o.Owner(cajun.NewPid(o.Client(), o.kind, "counter")) + kills%2) % 3
		o.Kill(victim)
		o.Restart(victim)
	}
	<-ended
	if rows, sum := o.audit(answered), o.sumOfCustomers(); sum != rows {
		t.Errorf("the customers have counted %d of %d invoices", sum, rows)
	}
}

// TestHandlerFindsItsRows lets a busy actor count its rows in each turn: with a connection of its own after Exec, and with QueryRow
// after ExecNoWait. The actor is the root, is called from all nodes, or adds the statement by a call.
func TestHandlerFindsItsRows(t *testing.T) {
	onTestServer(t)
	for _, name := range []string{"Exec", "ExecNoWait", "Exec by a call", "ExecNoWait by a call"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			o := newOffice(t, 3)
			exec := execFunc(cajunpg.Exec)
			read := o.db.QueryRow
			if strings.HasPrefix(name, "ExecNoWait") {
				exec = cajunpg.ExecNoWait
				read = cajunpg.QueryRow
			}
			turn := func(ctx context.Context, c *clerk) (uint64, error) {
				var rows uint64
				if err := read(ctx, "select count(*) from invoices").Scan(&rows); err != nil {
					return 0, err
				}
				n, _ := count(ctx, c)
				if rows < n-1 {
					t.Errorf("turn %d finds %d rows", n, rows)
				}
				insert := func(ctx context.Context, _ *clerk) (uint64, error) {
					return n, exec(ctx, "insert into invoices values ($1)", int64(n))
				}
				if strings.HasSuffix(name, "by a call") {
					return o.call(ctx, c.self, fmt.Sprint("writer", n%5), insert)
				}
				return insert(ctx, c)
			}
			var all sync.WaitGroup
			for caller := range 12 {
				all.Go(func() {
					key := "counter"
					s := script(turn)
					if caller%4 > 0 {
						key, s = fmt.Sprint(caller), func(ctx context.Context, c *clerk) (uint64, error) { return o.call(ctx, c.self, "counter", turn) }
					}
					for range thorough.Rounds(4, 20) {
						if _, err := o.call(t.Context(), o.Client(), key, s); err != nil {
							t.Error(err)
						}
					}
				})
			}
			all.Wait()
			o.audit(nil)
		})
	}
}

// TestOneWayCallsKeepTheirOrder sends invoices to a counter without waiting, while the statements of its other calls are refused.
func TestOneWayCallsKeepTheirOrder(t *testing.T) {
	onTestServer(t)
	for _, sender := range []string{"at most once", "outside", "actor"} {
		t.Run(sender, func(t *testing.T) {
			t.Parallel()
			o := newOffice(t, 2)
			const messages = 60
			var all sync.WaitGroup
			for range 4 {
				all.Go(func() {
					for range 5 {
						if _, err := o.call(t.Context(), o.Client(), "counter", numbered(cajunpg.ExecNoWait, "bad", 0)); connect.CodeOf(err) != connect.CodeFailedPrecondition {
							t.Errorf("a wrong invoice returned %v", err)
						}
					}
				})
			}
			send := func(ctx context.Context, level guarantee.Level, from cajun.Caller) (err error) {
				for i := 0; i < messages && err == nil; i++ {
					err = o.later.Send(cajun.WithLevel(ctx, level), cajun.NewPid(from, o.kind, "counter"), o.request(func(ctx context.Context, c *clerk) (uint64, error) {
						o.number("select 1") // so that refusals arrive while the mailbox has calls
						return numbered(cajunpg.ExecNoWait, fmt.Sprint(i+1), 1)(ctx, c)
					}))
				}
				return err
			}
			_, err := o.call(t.Context(), o.Client(), "counter", counted)
			switch sender {
			case "at most once":
				err = errors.Join(err, send(t.Context(), guarantee.AtMostOnce, o.Client()))
			case "outside":
				err = errors.Join(err, send(t.Context(), guarantee.ExactlyOnce, o.Client()))
			default:
				_, err = o.call(t.Context(), o.Client(), "sender", func(ctx context.Context, c *clerk) (uint64, error) {
					return 0, send(ctx, guarantee.ExactlyOnce, c.self)
				})
			}
			all.Wait()
			if err != nil {
				t.Fatal(err)
			}
			pgtest.Until(t, "all are handled", func() bool { return o.number("select count(*) from invoices") == messages })
			o.audit(nil)
			if o.number("select count(*) from invoices where ref <> number::text") > 0 {
				t.Error("calls have passed each other")
			}
		})
	}
}

// TestRefusedMessageStaysFirst checks that later messages do not pass one whose statement is refused.
func TestRefusedMessageStaysFirst(t *testing.T) {
	onTestServer(t)
	o := newOffice(t, 1)
	var runs atomic.Int64
	_, err := o.call(t.Context(), o.Client(), "counter", func(ctx context.Context, c *clerk) (_ uint64, err error) {
		for i := 1; i <= 10 && err == nil; i++ {
			err = o.later.Send(cajun.WithLevel(ctx, guarantee.ExactlyOnce), cajun.NewPid(c.self, o.kind, "counter"), o.request(func(ctx context.Context, c *clerk) (uint64, error) {
				cents := 1
				if i == 3 && runs.Add(1) <= 2 {
					cents = 0
				}
				return numbered(cajunpg.ExecNoWait, fmt.Sprint(i), cents)(ctx, c)
			}))
		}
		return 0, err
	})
	if err != nil {
		t.Fatal(err)
	}
	pgtest.Until(t, "all are handled", func() bool { return o.number("select count(*) from invoices") == 10 })
	o.audit(nil)
	if o.number("select count(*) from invoices where ref <> number::text") > 0 {
		t.Error("messages have passed each other")
	}
}

// TestRefusalIsNoReplyForAKey checks that the outcome NotCommitted is true for a call with an idempotency key: it can be repeated.
func TestRefusalIsNoReplyForAKey(t *testing.T) {
	onTestServer(t)
	o := newOffice(t, 2)
	if _, err := o.db.Exec(t.Context(), "insert into invoices values (0, 'taken')"); err != nil {
		t.Fatal(err)
	}
	r := o.request(o.issue("taken", 1))
	call := func() (*reply, error) {
		return o.do.Call(cajun.WithIdempotencyKey(t.Context(), "key"), cajun.NewPid(o.Client(), o.kind, "a"), r)
	}
	if _, err := call(); connect.CodeOf(err) != connect.CodeAlreadyExists || cajun.OutcomeOf(err) != guarantee.NotCommitted {
		t.Fatalf("the first call returned %v, %v", err, cajun.OutcomeOf(err))
	}
	if _, err := o.db.Exec(t.Context(), "delete from invoices"); err != nil {
		t.Fatal(err)
	}
	for range 2 {
		if got, err := call(); err != nil || got.GetGreetings() != 1 {
			t.Errorf("a repeat returned %v, %v", got, err)
		}
	}
	o.audit(map[string]uint64{"taken": 1})
}

// TestQuery checks what a query returns, and what it refuses.
func TestQuery(t *testing.T) {
	onTestServer(t)
	o := newOffice(t, 1)
	inHandler := func(f func(context.Context) error) error {
		_, err := o.call(t.Context(), o.Client(), "a", func(ctx context.Context, _ *clerk) (uint64, error) { return 0, f(ctx) })
		return err
	}
	type invoice struct {
		Number int64
		Ref    string
	}
	_, err := o.call(t.Context(), o.Client(), "a", numbered(cajunpg.ExecNoWait, "'; drop table invoices; --", 5))
	err = errors.Join(err, inHandler(func(ctx context.Context) error {
		err := errors.Join(cajunpg.Exec(ctx, "select set_config('app.tenant', $1, true)", "acme"), cajunpg.Exec(ctx, "insert into invoices values (7, 'own', 5)"))
		found, failure := cajunpg.Query(ctx, pgx.RowToStructByName[invoice], `select number, ref from invoices
			where cents = @cents and current_setting('app.tenant') = 'acme' and @at < now()`, pgx.NamedArgs{"cents": 5, "at": time.Unix(0, 0)})
		if len(found) != 1 || found[0] != (invoice{1, "'; drop table invoices; --"}) {
			t.Errorf("the query has found %v", found)
		}
		if err := cajunpg.QueryRow(ctx, "select 1 where false").Scan(new(int)); err != pgx.ErrNoRows {
			t.Errorf("a query without rows returned %v", err)
		}
		return errors.Join(err, failure)
	}))
	if err != nil {
		t.Error(err)
	}
	for sql, want := range map[string]string{
		"delete from invoices": "only select",
		"with d as (delete from invoices returning 1) select '1'": "read-only",
		"select ref from invoices for update":                     "read-only",
		"select '1'; commit; delete from invoices":                "multiple commands",
		"select ref from missing":                                 "does not exist",
		"select generate_series(0, 10000)::text":                  "read the rows in pages",
		"select repeat('x', 1 << 20) from generate_series(1, 5)":  "read the rows in pages",
		"select current_setting('app.tenant')::int::text":         "refused the query",
	} {
		err := inHandler(func(ctx context.Context) error { _, err := cajunpg.Query(ctx, pgx.RowTo[string], sql); return err })
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %q", sql, err, want)
		}
	}
	if n := o.number("select count(*) from invoices"); n != 2 {
		t.Errorf("the table has %d rows", n)
	}
	if err := cajunpg.QueryRow(t.Context(), "select 1").Scan(new(int)); connect.CodeOf(err) != connect.CodeFailedPrecondition {
		t.Errorf("outside of a handler: %v", err)
	}
}

// TestQueriesLeaveRoom checks that commits go on while many more queries wait than the node has connections, and that each query ends.
func TestQueriesLeaveRoom(t *testing.T) {
	thorough.Only(t, "a query takes 2 s")
	onTestServer(t)
	o := newOffice(t, 1)
	ctx, cancel := context.WithCancel(t.Context())
	var all sync.WaitGroup
	var ended atomic.Int64
	for i := range 30 {
		all.Go(func() {
			_, err := o.call(ctx, o.Client(), fmt.Sprint(i), func(ctx context.Context, _ *clerk) (uint64, error) {
				return 0, cajunpg.QueryRow(ctx, "select pg_sleep(60) as sleeps").Scan(nil)
			})
			if code := connect.CodeOf(err); code == connect.CodeResourceExhausted {
				ended.Add(1)
			} else if code != connect.CodeCanceled {
				t.Errorf("a slow query returned %v", err)
			}
		})
	}
	pgtest.Until(t, "a query has reached its limit", func() bool {
		if n := o.number("select count(*) from pg_stat_activity where state = 'active' and query like '%as sleeps'"); n > 3 {
			t.Errorf("%d queries have connections", n)
		}
		if _, err := o.call(t.Context(), o.Client(), "counter", count); err != nil {
			t.Error(err)
		}
		return ended.Load() > 0
	})
	cancel()
	all.Wait()
}
