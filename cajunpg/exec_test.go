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
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/state/pgstate"
)

// shops is a kind whose actors count their sales, and add a row to a table for each. A sale may also be one of the shop "all",
// in the same transaction. The name in the request is the item.
type shops struct {
	kind       *cajun.Kind
	sell       *cajun.Method[*greeterv1.GreetRequest, *greeterv1.GreetResponse]
	sellForAll *cajun.Method[*greeterv1.GreetRequest, *greeterv1.GreetResponse]
	tally      *cajun.Method[*greeterv1.TallyRequest, *greeterv1.TallyResponse]
	later      *cajun.OneWay[*greeterv1.GreetRequest]
	restock    *cajun.OneWay[*greeterv1.GreetRequest]
	table      string
	nodes      *cajuntest.Cluster
	db         *pgtest.Conn
	runs       atomic.Int64
}

type shop struct {
	*shops
	self  *cajun.Self
	state *greeterv1.GreeterState
}

func (s *shop) sell(ctx context.Context, r *greeterv1.GreetRequest) (*greeterv1.GreetResponse, error) {
	s.shops.runs.Add(1)
	s.state.ExactlyOnce++
	sql := "insert into " + s.table + " (shop, n, item) values ($1, $2, $3)"
	if err := Exec(ctx, sql, s.self.Key(), s.state.ExactlyOnce, r.GetName()); err != nil {
		return nil, err
	}
	return &greeterv1.GreetResponse{Greetings: s.state.ExactlyOnce}, nil
}

func (s *shop) sellForAll(ctx context.Context, r *greeterv1.GreetRequest) (*greeterv1.GreetResponse, error) {
	if _, err := s.shops.sell.Call(ctx, cajun.NewPid(s.self, s.kind, "all"), r); err != nil {
		return nil, err
	}
	return s.sell(ctx, r)
}

func (s *shop) later(ctx context.Context, r *greeterv1.GreetRequest) error {
	_, err := s.sell(ctx, r)
	return err
}

// restock sells a good item and the requested one. If that is refused, it sells an item with the name of the code.
func restock(p *cajun.Process[*shop], r *greeterv1.GreetRequest) error {
	for i, item := range []string{"good", r.GetName()} {
		sell := func(item string) func(context.Context, *shop) error {
			return func(ctx context.Context, s *shop) error { return s.later(ctx, &greeterv1.GreetRequest{Name: item}) }
		}
		if err := p.Turn(fmt.Sprint("sell ", i), sell(item)); err != nil {
			return p.Turn("instead", sell(connect.CodeOf(err).String()))
		}
	}
	return nil
}

func (s *shop) tally(context.Context, *greeterv1.TallyRequest) (*greeterv1.TallyResponse, error) {
	return &greeterv1.TallyResponse{ExactlyOnce: s.state.ExactlyOnce}, nil
}

// newShops starts a cluster whose state is in PostgreSQL.
func newShops(t *testing.T, nodes int) *shops {
	t.Helper()
	schema := pgtest.Schema(t)
	store, err := pgstate.Open(t.Context(), pgtest.Server(t), pgstate.WithSchema(schema))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { store.Close() })
	s := &shops{kind: &cajun.Kind{Name: "test.v1.Shop", Delivery: guarantee.ExactlyOnce}, table: pgx.Identifier{schema, "sales"}.Sanitize(),
		db: pgtest.Connect(t, pgtest.Server(t))}
	s.db.Do("create table " + s.table + " (id bigserial, shop text, n bigint, item text constraint good check (item <> 'bad'), unique (shop, n))")
	s.sell = cajun.NewMethod[*greeterv1.GreetRequest, *greeterv1.GreetResponse](s.kind, "Sell", cajun.MethodOptions{})
	s.sellForAll = cajun.NewMethod[*greeterv1.GreetRequest, *greeterv1.GreetResponse](s.kind, "SellForAll", cajun.MethodOptions{})
	s.tally = cajun.NewMethod[*greeterv1.TallyRequest, *greeterv1.TallyResponse](s.kind, "Tally", cajun.MethodOptions{NoSideEffects: true})
	s.later = cajun.NewOneWay[*greeterv1.GreetRequest](s.kind, "Later", cajun.MethodOptions{})
	s.restock = cajun.NewOneWay[*greeterv1.GreetRequest](s.kind, "Restock", cajun.MethodOptions{})
	spawn := func(self *cajun.Self, state *greeterv1.GreeterState) (*shop, error) {
		return &shop{s, self, state}, nil
	}
	s.nodes = cajuntest.Start(t, nodes, cajun.WithState(store), cajun.HostWithState(s.kind, spawn,
		cajun.HandleProcess(s.restock, restock), cajun.HandleOneWay(s.later, (*shop).later), cajun.Handle(s.sell, (*shop).sell),
		cajun.Handle(s.sellForAll, (*shop).sellForAll), cajun.Handle(s.tally, (*shop).tally)))
	return s
}

func (s *shops) pid(key string) cajun.Pid { return cajun.NewPid(s.nodes.Client(), s.kind, key) }

// audit checks that each shop has as many rows as its state says.
func (s *shops) audit(t *testing.T, want map[string]int) {
	t.Helper()
	for key, n := range want {
		reply, err := s.tally.Call(t.Context(), s.pid(key), &greeterv1.TallyRequest{})
		rows := s.db.Number("select count(*) from "+s.table+" where shop = $1", key)
		if err != nil || int(reply.GetExactlyOnce()) != rows || (n >= 0 && rows != n) {
			t.Errorf("shop %s has counted %d sales, and has %d rows, want %d: %v", key, reply.GetExactlyOnce(), rows, n, err)
		}
	}
}

// TestExec checks that statements and states are stored together, and that a refusal undoes both.
func TestExec(t *testing.T) {
	t.Parallel()
	s := newShops(t, 1)
	request := func(item string) *greeterv1.GreetRequest { return &greeterv1.GreetRequest{Name: item} }
	for _, m := range []*cajun.Method[*greeterv1.GreetRequest, *greeterv1.GreetResponse]{s.sell, s.sellForAll} {
		if _, err := m.Call(t.Context(), s.pid("a"), request("good")); err != nil {
			t.Error(err)
		}
		_, err := m.Call(t.Context(), s.pid("a"), request("bad"))
		if connect.CodeOf(err) != connect.CodeFailedPrecondition || !strings.Contains(err.Error(), "constraint good") || cajun.OutcomeOf(err) != guarantee.NotCommitted {
			t.Errorf("a refused sale returned %v, %v", err, cajun.OutcomeOf(err))
		}
	}
	s.audit(t, map[string]int{"a": 2, "all": 1})
	s.db.Do("insert into " + s.table + " values (default, 'a', 3, 'x')")
	if _, err := s.sell.Call(t.Context(), s.pid("a"), request("good")); connect.CodeOf(err) != connect.CodeAlreadyExists || !strings.Contains(err.Error(), "sales_shop_n_key") {
		t.Errorf("a sale that exists returned %v", err)
	}
	if err := Exec(t.Context(), "insert into x values (1)"); connect.CodeOf(err) != connect.CodeFailedPrecondition {
		t.Errorf("outside of a handler: %v", err)
	}
}

// TestExecOrder checks that the statements of a transaction run in the order of their calls, also those of called actors.
func TestExecOrder(t *testing.T) {
	t.Parallel()
	s := newShops(t, 3)
	for i := range 20 {
		if _, err := s.sellForAll.Call(t.Context(), s.pid(fmt.Sprint(i)), &greeterv1.GreetRequest{Name: fmt.Sprint(i)}); err != nil {
			t.Error(err)
		}
	}
	if n := s.db.Number("select count(*) from " + s.table + " a join " + s.table + " b on a.item = b.item and a.id = b.id + 1 where b.shop = 'all'"); n != 20 {
		t.Errorf("%d of 20 transactions had the right order", n)
	}
}

// TestExecAtomically checks that statements of a transaction without a root are stored with it.
func TestExecAtomically(t *testing.T) {
	t.Parallel()
	s := newShops(t, 3)
	both := func(items ...string) error {
		return cajun.Atomically(t.Context(), s.nodes.Client(), func(ctx context.Context) error {
			var errs []error
			for i, item := range items {
				_, err := s.sell.Call(ctx, s.pid(fmt.Sprint(i)), &greeterv1.GreetRequest{Name: item})
				errs = append(errs, err)
			}
			return errors.Join(errs...)
		})
	}
	if err := both("a", "b"); err != nil {
		t.Error(err)
	}
	if err := both("a", "bad"); connect.CodeOf(err) != connect.CodeFailedPrecondition || !strings.Contains(err.Error(), "constraint good") || cajun.OutcomeOf(err) != guarantee.NotCommitted {
		t.Errorf("a refused transaction returned %v, %v", err, cajun.OutcomeOf(err))
	}
	s.audit(t, map[string]int{"0": 1, "1": 1})
}

// TestExecWithoutDatabase checks that a handler gets the reason if its state is not in PostgreSQL.
func TestExecWithoutDatabase(t *testing.T) {
	t.Parallel()
	k := newCounting()
	spawn := func(_ *cajun.Self, s *greeterv1.GreeterState) (*counter, error) { return &counter{s}, nil }
	nodes := cajuntest.Start(t, 1, cajun.HostWithState(k.kind, spawn, cajun.Handle(k.add,
		func(_ *counter, ctx context.Context, _ *greeterv1.GreetRequest) (*greeterv1.GreetResponse, error) {
			return nil, Exec(ctx, "select 1")
		})))
	_, err := k.add.Call(t.Context(), cajun.NewPid(nodes.Client(), k.kind, "a"), &greeterv1.GreetRequest{})
	if connect.CodeOf(err) != connect.CodeFailedPrecondition || !strings.Contains(err.Error(), "cajunpg.With") {
		t.Errorf("Exec returned %v", err)
	}
}

// TestExecRefuses checks statements that cannot be part of a commit.
func TestExecRefuses(t *testing.T) {
	t.Parallel()
	for sql, want := range map[string]connect.Code{
		"commit": connect.CodeInvalidArgument, "  /* insert /* */ */ drop table x": connect.CodeInvalidArgument, "": connect.CodeInvalidArgument,
		"-- insert\nset role admin": connect.CodeInvalidArgument, "/* insert": connect.CodeInvalidArgument,
		"-- set\n(/**/SELECT 1)": connect.CodeFailedPrecondition, "with x as (select 1) select 2": connect.CodeFailedPrecondition, // outside of a handler
	} {
		if err := Exec(t.Context(), sql); connect.CodeOf(err) != want {
			t.Errorf("%q: %v, want %v", sql, err, want)
		}
	}
}

// TestExecInProcess checks that a process gets the refusal of a constraint as the result of its turn, and that its statements run
// once, although it runs again after each step.
func TestExecInProcess(t *testing.T) {
	t.Parallel()
	s := newShops(t, 2)
	if err := s.restock.Send(t.Context(), s.pid("a"), &greeterv1.GreetRequest{Name: "bad"}); err != nil {
		t.Fatal(err)
	}
	pgtest.Until(t, "the process has ended", func() bool {
		return s.db.Number("select count(*) from "+s.table+" where item = 'failed_precondition'") > 0
	})
	s.audit(t, map[string]int{"a": 2})
}

// TestExecInMessage checks that a message whose statement is refused is handled again later.
func TestExecInMessage(t *testing.T) {
	t.Parallel()
	s := newShops(t, 2)
	s.db.Do("insert into " + s.table + " values (default, 'a', 1, 'in the way')")
	if err := s.later.Send(t.Context(), s.pid("a"), &greeterv1.GreetRequest{Name: "good"}); err != nil {
		t.Fatal(err)
	}
	pgtest.Until(t, "the handler has run several times", func() bool { return s.runs.Load() > 2 })
	s.db.Do("delete from " + s.table)
	pgtest.Until(t, "the message is handled", func() bool { return s.db.Number("select count(*) from "+s.table) > 0 })
	s.audit(t, map[string]int{"a": 1})
}

// TestExecAudit sells in many shops at once, and in one that all share. The database refuses some sales, and nodes are killed.
// In the end, states and table agree, and nobody has run again and again because of others.
func TestExecAudit(t *testing.T) {
	t.Parallel()
	for _, withKills := range []bool{false, true} {
		t.Run(fmt.Sprint("kills ", withKills), func(t *testing.T) {
			s := newShops(t, 4)
			const clients = 30
			calls := thorough.Rounds(12, 18)
			want := map[string]int{}
			var shared atomic.Int64
			var lost atomic.Bool
			var all sync.WaitGroup
			began := time.Now()
			for i := range clients {
				key := fmt.Sprint(i)
				want[key] = calls - calls/6
				all.Go(func() {
					for n := range calls {
						method := s.sell
						item := "good"
						if n%3 == 0 {
							method = s.sellForAll
						}
						if n%6 == 5 {
							item = "bad"
						}
						_, err := method.Call(t.Context(), s.pid(key), &greeterv1.GreetRequest{Name: item})
						away := connect.CodeOf(err) == connect.CodeUnavailable || connect.CodeOf(err) == connect.CodeDeadlineExceeded
						if withKills && err != nil && away {
							lost.Store(true) // the sale may be stored
							continue
						}
						if (err != nil) != (item == "bad") || (err != nil && connect.CodeOf(err) != connect.CodeFailedPrecondition) {
							t.Errorf("call %d of %s with a %s item: %v", n, key, item, err)
						}
						if err == nil && n%3 == 0 {
							shared.Add(1)
						}
					}
				})
			}
			ended := make(chan struct{})
			go func() { all.Wait(); close(ended) }()
			for n := 0; withKills && !isClosed(ended); n++ {
				select {
				case <-ended:
				case <-time.After(300 * time.Millisecond):
					s.nodes.Kill(n % 3)
					s.nodes.Restart(n % 3)
				}
			}
			<-ended
			want["all"] = int(shared.Load())
			if lost.Load() {
				for key := range want {
					want[key] = -1 // any number, if the table has the same one
				}
			}
			t.Logf("%d calls took %v, and ran %d handlers", clients*calls, time.Since(began), s.runs.Load())
			s.audit(t, want)
		})
	}
}

func isClosed(c chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}
