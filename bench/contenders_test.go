package bench

import (
	"context"
	"encoding/json"
	"errors"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun"
	benchv1 "github.com/cajun-go/cajun/bench/gen/bench/v1"
	"github.com/cajun-go/cajun/bench/gen/bench/v1/benchv1cajun"
	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/state/pgstate"
)

// system takes the payments of BenchmarkOverload.
type system struct {
	// pay reports with undone whether its error promises that nothing was stored.
	pay func(ctx context.Context, from string, p *benchv1.Payment) (undone bool, err error)
	// stored reads all wallets from the database.
	stored func(context.Context) ([]*benchv1.WalletState, error)
	// peak returns the most goroutines of the process that does the work, since the last call.
	peak func(*testing.B) int64
	// limit is the number of running calls above which the system refuses, or 0 if it has no fixed number.
	limit int
}

// contender is a way to run the payments.
type contender struct {
	name, title string
	remote      bool // the callers are in another process than the work
	start       func(*testing.B, walletDatabase) system
	// only is the one bottleneck with which it is measured by default, or empty.
	only string
	// untimed is true if its callers send no timeout.
	untimed bool
}

func contenders() []contender {
	fromClient := func(b *testing.B, db walletDatabase) system { s, _ := startRemoteWallets(b, db); return s }
	return []contender{
		{name: "cajun", title: "Cajun", start: startLocalWallets},
		{name: "three", title: "Cajun, 3 nodes", start: startThreeNodes, only: "disk"},
		{name: "untimed", title: "Cajun, gateway, no timeout", start: withoutTimeout, only: "disk", untimed: true},
		{name: "client", title: "Cajun, client", remote: true, start: fromClient},
		{name: "gateway2", title: "Cajun, HTTP/2", remote: true, start: overHTTP(2, startRemoteWallets)},
		{name: "plain2", title: "SQL with a limit, HTTP/2", remote: true, start: overHTTP(2, startPlainService)},
		{name: "gateway1", title: "Cajun, HTTP/1.1", remote: true, start: overHTTP(1, startRemoteWallets)},
		{name: "plain1", title: "SQL with a limit, HTTP/1.1", remote: true, start: overHTTP(1, startPlainService)},
		{name: "sql", title: "SQL with a limit", start: startSQLWallets},
	}
}

// walletDatabase has two connection strings of one PostgreSQL. The work goes through the bottleneck. The metadata and the audit
// take the direct way.
type walletDatabase struct{ Direct, Slow string }

func startDatabase(b *testing.B, neck bottleneck) walletDatabase {
	direct := mustSpawn(b, "postgres", "")
	slow := direct
	if neck.path != (slowPath{}) {
		slow = mustSpawn(b, "slow-"+neck.name, direct)
	}
	return walletDatabase{direct, slow + " " + neck.settings}
}

// hostWallets starts a node with the wallets.
func hostWallets(db walletDatabase, opts ...cajun.Option) (node *cajun.Node, stop func(), err error) {
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	records, err := pgstate.Open(ctx, db.Slow)
	if err != nil {
		return nil, nil, err
	}
	goroutines, stopWatch := watchGoroutines()
	release := func() { stopWatch(); records.Close() }
	node, err = cajun.Start(ctx, cajunpg.Metadata(db.Direct), cajun.WithState(records), cajun.WithLogger(quiet()), cajun.Options(opts...),
		benchv1cajun.HostWallet(func(self *cajun.Self, s *benchv1.WalletState) (*wallet, error) {
			return &wallet{self, s, goroutines}, nil
		}))
	if err != nil {
		release()
		return nil, nil, err
	}
	return node, func() { node.Close(); release() }, nil
}

// serveWallets runs a node with the wallets, and returns the address of its gateway. Its argument is a walletDatabase in JSON.
func serveWallets(argument string) (address string, stop func(), err error) {
	var db walletDatabase
	if err := json.Unmarshal([]byte(argument), &db); err != nil {
		return "", nil, err
	}
	node, stop, err := hostWallets(db, gateway.With("127.0.0.1:0"))
	if err != nil {
		return "", nil, err
	}
	if address, err = gatewayOf(node); err != nil {
		stop()
	}
	return address, stop, err
}

func startLocalWallets(b *testing.B, db walletDatabase) system {
	node, stop, err := hostWallets(db)
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(stop)
	s := walletsOf(node)
	s.stored = func(ctx context.Context) ([]*benchv1.WalletState, error) {
		return walletsOf(startClient(b, db)).stored(ctx)
	}
	return s
}

// startThreeNodes runs the wallets on three nodes, which call in turn. Together they have about the connections of one node.
func startThreeNodes(b *testing.B, db walletDatabase) system {
	db.Slow += " pool_max_conns=10"
	nodes := []system{startLocalWallets(b, db), startLocalWallets(b, db), startLocalWallets(b, db)}
	s := nodes[0]
	s.pay = func(ctx context.Context, from string, p *benchv1.Payment) (bool, error) {
		return nodes[p.GetId()%int64(len(nodes))].pay(ctx, from, p)
	}
	return s
}

// startRemoteWallets runs the wallets in another process, and calls them from a client node.
func startRemoteWallets(b *testing.B, db walletDatabase) (s system, gatewayAddress string) {
	argument, err := json.Marshal(db)
	if err != nil {
		b.Fatal(err)
	}
	gatewayAddress = mustSpawn(b, "wallets", string(argument))
	return walletsOf(startClient(b, db)), gatewayAddress
}

func startClient(b *testing.B, db walletDatabase) *cajun.Node {
	node, err := cajun.Start(b.Context(), cajunpg.With(db.Direct), cajun.WithClientOnly(), cajun.WithLogger(quiet()))
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { node.Close() })
	return node
}

// walletsOf returns a system that calls from this node.
func walletsOf(node *cajun.Node) system {
	return system{
		pay: func(ctx context.Context, from string, p *benchv1.Payment) (bool, error) {
			_, err := benchv1cajun.NewWalletPid(node, from).Pay(ctx, p)
			if err == nil {
				return false, nil
			}
			outcome := cajun.OutcomeOf(err)
			return outcome == guarantee.NotExecuted || outcome == guarantee.NotCommitted, err
		},
		stored: func(ctx context.Context) (all []*benchv1.WalletState, _ error) {
			for w, err := range benchv1cajun.WalletsByKey(node).States(ctx) {
				if err != nil {
					return nil, err
				}
				all = append(all, w.State)
			}
			return all, nil
		},
		peak: func(b *testing.B) int64 {
			reply, err := benchv1cajun.NewWalletPid(node, "peak").Peak(b.Context(), &benchv1.PeakRequest{})
			if err != nil {
				b.Fatal(err)
			}
			return reply.GetGoroutines()
		},
	}
}

// sqlLimit is the number of payments that the program with SQL runs at the same time.
const sqlLimit = 32

var errBusy = errors.New("too many payments are running")

// sqlWallets is the program with SQL.
type sqlWallets struct {
	pool       *pgxpool.Pool
	running    chan struct{}
	goroutines *goroutinePeak
}

func openSQLWallets(database string) (_ sqlWallets, stop func(), err error) {
	// Without statistics, the plan of a statement that was prepared for the empty table would read all rows.
	pool, err := pgxpool.New(context.Background(), database+" enable_seqscan=off")
	if err != nil {
		return sqlWallets{}, nil, err
	}
	goroutines, stopWatch := watchGoroutines()
	return sqlWallets{pool, make(chan struct{}, sqlLimit), goroutines}, func() { stopWatch(); pool.Close() }, nil
}

// limit refuses a payment while sqlLimit others run.
func (s sqlWallets) limit(pay func() (undone bool, err error)) (undone bool, err error) {
	select {
	case s.running <- struct{}{}:
		defer func() { <-s.running }()
		return pay()
	default:
		return true, errBusy
	}
}

// startSQLWallets keeps the wallets in a table.
func startSQLWallets(b *testing.B, db walletDatabase) system {
	direct, err := pgx.Connect(b.Context(), db.Direct)
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { direct.Close(context.Background()) })
	const table = "create table wallets (key text primary key, cents bigint not null, paid bigint[] not null, note bytea)"
	if _, err := direct.Exec(b.Context(), table); err != nil {
		b.Fatal(err)
	}
	wallets, stop, err := openSQLWallets(db.Slow)
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(stop)
	return system{
		limit: sqlLimit,
		pay: func(ctx context.Context, from string, p *benchv1.Payment) (bool, error) {
			return wallets.limit(func() (bool, error) { return payInSQL(ctx, wallets.pool, from, p) })
		},
		stored: func(ctx context.Context) ([]*benchv1.WalletState, error) {
			rows, _ := direct.Query(ctx, "select cents, paid from wallets") // CollectRows returns the error
			return pgx.CollectRows(rows, func(row pgx.CollectableRow) (*benchv1.WalletState, error) {
				w := new(benchv1.WalletState)
				return w, row.Scan(&w.Cents, &w.Paid)
			})
		},
		peak: func(*testing.B) int64 { return wallets.goroutines.take() },
	}
}

// payInSQL needs two round trips: it locks and reads both wallets, and then it writes and commits them. After an error, the pool
// closes a connection that is still in its transaction.
func payInSQL(ctx context.Context, pool *pgxpool.Pool, from string, p *benchv1.Payment) (undone bool, err error) {
	conn, err := pool.Acquire(ctx)
	if err != nil {
		return true, err
	}
	defer conn.Release()
	var read, write pgx.Batch
	read.Queue("begin")
	read.Queue("select key, cents from wallets where key in ($1, $2) order by key for update", from, p.GetTo()).Query(func(rows pgx.Rows) error {
		var key string
		var cents int64
		_, err := pgx.ForEachRow(rows, []any{&key, &cents}, func() error {
			if key == from && cents-1 < -credit {
				return errNoMoney
			}
			return nil
		})
		return err
	})
	if err := conn.SendBatch(ctx, &read).Close(); err != nil {
		return true, err
	}
	compute(p)
	const change = `insert into wallets as w values ($1, $2, $3, $4)
		on conflict (key) do update set cents = w.cents + excluded.cents, paid = w.paid || excluded.paid, note = excluded.note`
	write.Queue(change, from, -1, []int64{p.GetId()}, p.GetNote())
	write.Queue(change, p.GetTo(), 1, []int64{}, p.GetNote())
	write.Queue("commit")
	return false, conn.SendBatch(ctx, &write).Close()
}
