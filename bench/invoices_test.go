package bench

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync/atomic"
	"testing"

	"connectrpc.com/connect/v2"
	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun"
	benchv1 "github.com/cajun-go/cajun/bench/gen/bench/v1"
	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/metadata/memmeta"
)

// invoiceCallers is the number of callers, and invoiceCalls that of the calls in one round of BenchmarkInvoices.
const invoiceCallers, invoiceCalls, invoiceRounds = 64, 1280, 3

// invoicing is a way to give an order an invoice with the next number. The database refuses order 0, which has one already.
type invoicing struct {
	name  string
	issue func(caller int, order int64) (number int64, err error)
	// last returns the latest number of the counter.
	last func() (int64, error)
	// issued counts the calls that have succeeded, and sum adds up number times order for them.
	issued, sum atomic.Int64
}

// BenchmarkInvoices gives out numbers without a gap, and inserts a row for each. It has rounds of its own, in which the ways take turns.
//
// 64 callers use three nodes in one process. The database rejects some rows, because their order has an invoice. The ways are a SQL
// transaction, one SQL statement, a customer that calls the counter and inserts with Exec, and a counter that inserts with ExecNoWait. The
// actors also store their replies. A rejection costs the counter a second commit and a load, and rolls back its later turns. An audit checks
// that no number is skipped, and that each caller has got the number of its row.
func BenchmarkInvoices(b *testing.B) {
	postgres, db := connectPostgres(b)
	ways := slices.Concat(invoicesInSQL(b, postgres), invoicesInCajun(b, postgres))
	for _, w := range ways {
		_, err := db.Exec(b.Context(), fmt.Sprintf(`create table %[1]s (number bigint primary key, order_id bigint not null unique);
			insert into %[1]s values (0, 0); create table %[1]s_counter as select 0::bigint as last`, w.name))
		if err != nil {
			b.Fatal(err)
		}
	}
	orders := new(atomic.Int64)
	for _, percent := range []int{0, 1, 10} {
		b.Run(fmt.Sprintf("refused=%d%%", percent), func(b *testing.B) {
			rates := make([][]float64, len(ways))
			for range invoiceRounds {
				for i, w := range ways {
					w.round(b, orders, percent, 4*invoiceCallers) // opens connections, and activates actors
					rates[i] = append(rates[i], w.round(b, orders, percent, invoiceCalls))
				}
			}
			for i, w := range ways {
				slices.Sort(rates[i])
				b.ReportMetric(rates[i][invoiceRounds/2], w.name+"/s")
				w.audit(b, db)
			}
			b.ReportMetric(0, "ns/op")
		})
	}
}

// round returns the invoices per second.
func (w *invoicing) round(b *testing.B, orders *atomic.Int64, percent, calls int) float64 {
	before := w.issued.Load()
	took, err := drive(invoiceCallers, calls, func(caller int) error {
		if rand.IntN(100) < percent {
			_, err := w.issue(caller, 0)
			if refusal, ok := errors.AsType[*pgconn.PgError](err); (ok && refusal.Code == "23505") || connect.CodeOf(err) == connect.CodeAlreadyExists {
				return nil
			}
			return fmt.Errorf("a second invoice for one order returned %v", err)
		}
		order := orders.Add(1)
		number, err := w.issue(caller, order)
		w.issued.Add(1)
		w.sum.Add(number * order)
		return err
	})
	if err != nil {
		b.Fatalf("%s: %v", w.name, err)
	}
	return float64(w.issued.Load()-before) / took.Seconds()
}

// audit checks that the numbers have no gap, and that the rows are those that the callers were told.
func (w *invoicing) audit(b *testing.B, db *pgx.Conn) {
	var rows, highest, sum int64
	last, err := w.last()
	err = errors.Join(err, db.QueryRow(b.Context(), "select count(*) - 1, max(number), sum(number * order_id)::bigint from "+w.name).Scan(&rows, &highest, &sum))
	if issued := w.issued.Load(); err != nil || rows != issued || highest != issued || last != issued || sum != w.sum.Load() {
		b.Errorf("%s: %d invoices with the sum %d are issued, the counter is at %d, and %d rows up to %d have the sum %d: %v", w.name, issued,
			w.sum.Load(), last, rows, highest, sum, err)
	}
}

// invoicesInSQL returns a transaction with two statements, and the same as one statement.
func invoicesInSQL(b *testing.B, postgres string) []*invoicing {
	pool, err := pgxpool.New(b.Context(), fmt.Sprint(postgres, " pool_max_conns=", invoiceCallers))
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(pool.Close)
	ctx := b.Context()
	last := func(table string) func() (int64, error) {
		return func() (n int64, err error) {
			err = pool.QueryRow(ctx, "select last from "+table).Scan(&n)
			return n, err
		}
	}
	return []*invoicing{
		{name: "sql", last: last("sql_counter"), issue: func(_ int, order int64) (n int64, err error) {
			err = pgx.BeginFunc(ctx, pool, func(tx pgx.Tx) error {
				err := tx.QueryRow(ctx, "update sql_counter set last = last + 1 returning last").Scan(&n)
				if err == nil {
					_, err = tx.Exec(ctx, "insert into sql values ($1, $2)", n, order)
				}
				return err
			})
			return n, err
		}},
		{name: "sql_statement", last: last("sql_statement_counter"), issue: func(_ int, order int64) (n int64, err error) {
			err = pool.QueryRow(ctx, `with next as (update sql_statement_counter set last = last + 1 returning last)
				insert into sql_statement select last, $1 from next returning number`, order).Scan(&n)
			return n, err
		}},
	}
}

// biller is a customer or a counter.
type biller struct {
	self  *cajun.Self
	state *benchv1.AccountState
}

type billerHandler = func(*biller, context.Context, *benchv1.AddRequest) (*benchv1.AddReply, error)

// invoicesInCajun returns two ways on three nodes: a customer calls the counter and inserts the row, or the counter inserts it.
func invoicesInCajun(b *testing.B, postgres string) []*invoicing {
	kind := &cajun.Kind{Name: "bench.v1.Biller", Delivery: guarantee.ExactlyOnce}
	method := func(name string) *cajun.Method[*benchv1.AddRequest, *benchv1.AddReply] {
		return cajun.NewMethod[*benchv1.AddRequest, *benchv1.AddReply](kind, name, cajun.MethodOptions{})
	}
	add := method("Add")
	bill := method("Bill")
	insert := method("Insert")
	var addHandler, billHandler, insertHandler billerHandler
	addHandler = func(a *biller, _ context.Context, r *benchv1.AddRequest) (*benchv1.AddReply, error) {
		a.state.Cents += r.GetAmount()
		return &benchv1.AddReply{Sum: a.state.Cents}, nil
	}
	billHandler = func(a *biller, ctx context.Context, r *benchv1.AddRequest) (*benchv1.AddReply, error) {
		number, err := add.Call(ctx, cajun.NewPid(a.self, kind, "caller_inserts"), &benchv1.AddRequest{Amount: 1})
		if err != nil {
			return nil, err
		}
		a.state.Cents++
		return number, cajunpg.Exec(ctx, "insert into caller_inserts values ($1, $2)", number.GetSum(), r.GetAmount())
	}
	insertHandler = func(a *biller, ctx context.Context, r *benchv1.AddRequest) (*benchv1.AddReply, error) {
		a.state.Cents++
		return &benchv1.AddReply{Sum: a.state.Cents}, cajunpg.ExecNoWait(ctx, "insert into counter_inserts values ($1, $2)", a.state.Cents, r.GetAmount())
	}
	meta := memmeta.New()
	b.Cleanup(func() { meta.Close() })
	nodes := startCluster(b, cajun.Options(cajun.WithMetadata(meta), cajunpg.State(postgres), cajun.HostWithState(kind,
		func(self *cajun.Self, s *benchv1.AccountState) (*biller, error) { return &biller{self, s}, nil },
		cajun.Handle(add, addHandler), cajun.Handle(bill, billHandler), cajun.Handle(insert, insertHandler))), 3)
	call := func(m *cajun.Method[*benchv1.AddRequest, *benchv1.AddReply], caller int, key string, amount int64) (int64, error) {
		reply, err := m.Call(context.Background(), cajun.NewPid(nodes[caller%len(nodes)], kind, key), &benchv1.AddRequest{Amount: amount})
		return reply.GetSum(), err
	}
	return []*invoicing{
		{name: "caller_inserts", last: func() (int64, error) { return call(add, 0, "caller_inserts", 0) },
			issue: func(caller int, order int64) (int64, error) { return call(bill, caller, fmt.Sprint(caller), order) }},
		{name: "counter_inserts", last: func() (int64, error) { return call(add, 0, "counter_inserts", 0) },
			issue: func(caller int, order int64) (int64, error) { return call(insert, caller, "counter_inserts", order) }},
	}
}
