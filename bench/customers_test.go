package bench

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"sync/atomic"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/emptypb"
	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/cajun-go/cajun"
	benchv1 "github.com/cajun-go/cajun/bench/gen/bench/v1"
	"github.com/cajun-go/cajun/bench/gen/bench/v1/benchv1cajun"
	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/gateway"
)

// This file has the service of BenchmarkRequests and BenchmarkLatency twice: with actors, and with net/http and pgx.

func customerKey(i int) string { return fmt.Sprintf("cus-%08d", i) }

// newCustomer returns the first state of a customer. Its balance tells a caller that it has reached the right one.
func newCustomer(i int) *benchv1.CustomerState {
	return &benchv1.CustomerState{Name: fmt.Sprint("Customer ", i), Email: fmt.Sprintf("c%d@example.com", i), Country: fmt.Sprint("country-", i%20),
		Plan: "standard", Since: &timestamppb.Timestamp{Seconds: 1.8e9}, Cents: int32(1000 + i), Address: fmt.Sprintf("Long Street %d, 12345 Town", i)}
}

type customer struct{ state *benchv1.CustomerState }

func (c customer) Create(_ context.Context, r *benchv1.CustomerState) (*emptypb.Empty, error) {
	proto.Merge(c.state, r)
	return &emptypb.Empty{}, nil
}

func (c customer) Charge(_ context.Context, r *benchv1.Amount) (*benchv1.Amount, error) {
	if c.state.Cents < r.GetCents() {
		return nil, errNoMoney
	}
	c.state.Cents = c.state.Cents - r.GetCents()
	c.state.Orders = c.state.Orders + 1
	return &benchv1.Amount{Cents: c.state.Cents}, nil
}

func (c customer) Show(context.Context, *emptypb.Empty) (*benchv1.CustomerState, error) {
	return c.state, nil
}

func hostCustomers(postgres string, opts ...cajun.Option) (*cajun.Node, error) {
	return cajun.Start(context.Background(), cajunpg.With(postgres), cajun.WithLogger(quiet()), cajun.Options(opts...),
		benchv1cajun.HostCustomer(func(_ *cajun.Self, s *benchv1.CustomerState) (customer, error) { return customer{s}, nil }))
}

// createActors uses a node of its own, because a rarely used actor was last changed before the last deployment.
func createActors(ctx context.Context, db *pgx.Conn, customers int) error {
	node, err := hostCustomers(db.Config().ConnString())
	if err != nil {
		return err
	}
	defer node.Close()
	var next atomic.Int64
	_, err = drive(maxCallers, customers, func(int) error {
		i := int(next.Add(1) - 1)
		_, err := benchv1cajun.NewCustomerPid(node, customerKey(i)).Create(ctx, newCustomer(i))
		return err
	})
	return err
}

// serveCustomerActors returns the address of a gateway, and the ID of its process.
func serveCustomerActors(postgres string) (address string, stop func(), err error) {
	node, err := hostCustomers(postgres, gateway.With("127.0.0.1:0"))
	if err != nil {
		return "", nil, err
	}
	if address, err = gatewayOf(node); err != nil {
		node.Close()
	}
	return fmt.Sprint(address, " ", os.Getpid()), func() { node.Close() }, err
}

func createRows(ctx context.Context, db *pgx.Conn, customers int) error {
	_, err := db.Exec(ctx, `create table customer (key text primary key, name text, email text, country text, plan text, since timestamptz,
		cents int, orders int, address text) with (fillfactor = 80);
		create table reply (key text, request text, cents int, at timestamptz default now(), primary key (key, request))`)
	if err != nil {
		return err
	}
	columns := []string{"key", "name", "email", "country", "plan", "since", "cents", "orders", "address"}
	_, err = db.CopyFrom(ctx, pgx.Identifier{"customer"}, columns, pgx.CopyFromSlice(customers, func(i int) ([]any, error) {
		c := newCustomer(i)
		return []any{customerKey(i), c.Name, c.Email, c.Country, c.Plan, c.Since.AsTime(), c.Cents, c.Orders, c.Address}, nil
	}))
	return err
}

// serveCustomerRows answers the same requests as serveCustomerActors, each with one statement. SelectAndCharge needs two.
func serveCustomerRows(postgres string) (address string, stop func(), err error) {
	pool, err := pgxpool.New(context.Background(), postgres+sqlPool)
	if err != nil {
		return "", nil, err
	}
	mux := http.NewServeMux()
	handleJSON(mux, "Charge", func(ctx context.Context, r *http.Request, in amount) (out amount, err error) {
		sql := "update customer set cents = cents - $2, orders = orders + 1 where key = $1 and cents >= $2 returning cents"
		args := []any{r.PathValue("key"), in.Cents}
		if request := r.Header.Get("Idempotency-Key"); request != "" {
			sql, args = "with u as ("+sql+") insert into reply select $1, $3, cents from u returning cents", append(args, request)
		}
		err = pool.QueryRow(ctx, sql, args...).Scan(&out.Cents)
		return out, err
	})
	handleJSON(mux, "SelectAndCharge", func(ctx context.Context, r *http.Request, in amount) (amount, error) {
		return selectAndCharge(ctx, pool, r.PathValue("key"), in.Cents)
	})
	handleJSON(mux, "Show", func(ctx context.Context, r *http.Request, _ struct{}) (customerRow, error) {
		return selectCustomer(ctx, pool, r.PathValue("key"))
	})
	server := httptest.NewServer(mux)
	return fmt.Sprint(server.Listener.Addr(), " ", os.Getpid()), func() { server.Close(); pool.Close() }, nil
}

func selectCustomer(ctx context.Context, pool *pgxpool.Pool, key string) (c customerRow, err error) {
	err = pool.QueryRow(ctx, "select name, email, country, plan, address, since, cents, orders from customer where key = $1", key).
		Scan(&c.Name, &c.Email, &c.Country, &c.Plan, &c.Address, &c.Since, &c.Cents, &c.Orders)
	return c, err
}

// selectAndCharge decides in the program, as an actor does. It needs no transaction, because the number of orders is a version.
func selectAndCharge(ctx context.Context, pool *pgxpool.Pool, key string, cents int32) (left amount, err error) {
	c, err := selectCustomer(ctx, pool, key)
	if err != nil {
		return left, err
	}
	if c.Cents < cents {
		return left, errNoMoney
	}
	const update = "update customer set cents = $2, orders = orders + 1 where key = $1 and orders = $3 returning cents"
	err = pool.QueryRow(ctx, update, key, c.Cents-cents, c.Orders).Scan(&left.Cents)
	return left, err
}

type amount struct {
	Cents int32 `json:"cents"`
}

type customerRow struct {
	Name, Email, Country, Plan, Address string
	Since                               time.Time
	Cents, Orders                       int32
}

// handleJSON serves a method under the path that it has at a gateway.
func handleJSON[In, Out any](mux *http.ServeMux, method string, handle func(ctx context.Context, r *http.Request, in In) (Out, error)) {
	mux.HandleFunc("POST /keys/{key}/bench.v1.Customer/"+method, func(w http.ResponseWriter, r *http.Request) {
		ctx, cancel := context.WithTimeout(r.Context(), 30*time.Second)
		defer cancel()
		var in In
		var out Out
		err := json.NewDecoder(r.Body).Decode(&in)
		if err == nil {
			out, err = handle(ctx, r, in)
		}
		if err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
			return
		}
		w.Header().Set("Content-Type", "application/json")
		json.NewEncoder(w).Encode(out)
	})
}
