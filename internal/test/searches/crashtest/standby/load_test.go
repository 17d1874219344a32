//go:build slow && linux

package standby

import (
	"context"
	"log/slog"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/examples/bank/demo"
	bankv1 "github.com/cajun-go/cajun/examples/gen/bank/v1"
	"github.com/cajun-go/cajun/examples/gen/bank/v1/bankv1cajun"
)

const (
	// With these numbers, a node has more commits than concurrent transactions, so that commits share transactions.
	accounts = 24
	clients  = 12
	// attemptTimeout is the time after which a client repeats an order with the same idempotency key. With a shorter one, the
	// retries would overload a slow machine.
	attemptTimeout = 5 * time.Second
)

// load is the bank's clients, and readers of its balances. They share a node in the test's process, which has to survive all faults.
type load struct {
	t       *testing.T
	cluster *cluster
	teller  demo.Teller
	readers *readers
	// dir has the clients' order logs.
	dir    string
	opened time.Time
	// answers counts the answered orders of each client.
	answers [clients]atomic.Int64
	// finish tells the clients to begin no further orders.
	finish context.CancelFunc
	// ended is closed when the clients have ended, with the error err.
	ended chan struct{}
	err   error
}

// startLoad opens the accounts, and waits until the bank serves.
func startLoad(c *cluster, seed uint64) *load {
	t := c.t
	logger := slog.New(slog.NewTextHandler(t.Output(), &slog.HandlerOptions{Level: slog.LevelWarn}))
	node, err := cajun.Start(t.Context(), cajunpg.With(c.conn), cajun.WithCluster(clusterName), cajun.WithName("clients"),
		cajun.WithLeaseTTL(c.lease), cajun.WithLogger(logger), cajun.WithClientOnly())
	check(t, err)
	t.Cleanup(func() { node.Close() })

	plan := demo.Plan{Seed: seed, Accounts: accounts, Clients: clients}
	l := &load{t: t, cluster: c, teller: demo.Teller{Plan: plan, Node: node}, dir: t.TempDir(), opened: time.Now(),
		ended: make(chan struct{})}
	check(t, l.teller.Open(t.Context()))

	model := demo.Client{Bank: demo.Bank{Transfer: transfer}, Plan: plan, Node: node, Logger: logger,
		AttemptTimeout: attemptTimeout,
		Tell:           func(order uint64) { l.answers[(order-1)%clients].Add(1) }}
	all, err := model.Copies(l.dir, 0, clients)
	check(t, err)

	var running sync.WaitGroup
	t.Cleanup(running.Wait) // the test's context has ended by then
	enough, finish := context.WithCancel(t.Context())
	l.finish = finish
	running.Go(func() {
		l.err = demo.RunClients(t.Context(), enough, all)
		close(l.ended)
	})
	l.readers = &readers{node: node, shown: make(map[balance]bool)}
	for i := range accounts {
		running.Go(func() { l.readers.watch(enough, demo.AccountKey(i)) })
	}
	running.Go(func() { l.readers.query(enough) })

	l.awaitService()
	return l
}

// transfer is the bank's function of that name, which a test cannot import from a main package.
func transfer(ctx context.Context, node *cajun.Node, from string, req *bankv1.TransferRequest) error {
	key := strconv.FormatUint(req.GetOrder(), 10)
	withdrawal := &bankv1.WithdrawRequest{Order: req.GetOrder(), Cents: req.GetCents()}
	deposit := &bankv1.DepositRequest{Order: req.GetOrder(), Cents: req.GetCents()}
	return cajun.Atomically(ctx, node, func(ctx context.Context) error {
		if _, err := bankv1cajun.NewAccountPid(node, from).Withdraw(cajun.WithIdempotencyKey(ctx, key), withdrawal); err != nil {
			return err
		}
		_, err := bankv1cajun.NewAccountPid(node, req.GetTo()).Deposit(cajun.WithIdempotencyKey(ctx, key), deposit)
		return err
	})
}

// awaitService waits until each client has got answers to new orders, a query has succeeded, and each account has answered a read.
func (l *load) awaitService() {
	const more = 3 // the first answer may be to an earlier order
	queries := l.readers.queries.Load()
	var goals [clients]int64
	for i := range goals {
		goals[i] = l.answers[i].Load() + more
	}
	for i, goal := range goals {
		l.await("each client has new answers", func() bool { return l.answers[i].Load() >= goal })
	}
	l.await("a query has succeeded", func() bool { return l.readers.queries.Load() > queries })
	l.checkReads()
}

// checkReads checks that each balance which a read has shown is a part of its account's history.
func (l *load) checkReads() {
	shown := l.readers.all() // before the histories, which must not be older
	stored := make(map[balance]bool)
	for _, b := range l.histories() {
		stored[b] = true
		stored[balance{account: b.account, entry: anyEntry, cents: b.cents}] = true
	}
	for _, b := range shown {
		if !stored[b] {
			l.t.Errorf("LOST: %v, but its entries no longer have that balance", b)
			l.readers.forget(b)
		}
	}
}

// histories returns all balances that the accounts have had. It waits until each account has answered.
func (l *load) histories() []balance {
	var all [accounts][]balance
	var isRead [accounts]bool
	l.await("each account has answered a read", func() bool {
		var reading sync.WaitGroup
		for i := range accounts {
			if isRead[i] {
				continue
			}
			reading.Go(func() {
				var err error
				all[i], err = l.readers.history(l.t.Context(), demo.AccountKey(i))
				isRead[i] = err == nil
				if err != nil {
					l.t.Logf("cannot read %s yet: %v", demo.AccountKey(i), err)
				}
			})
		}
		reading.Wait()
		return !slices.Contains(isRead[:], false)
	})
	return slices.Concat(all[:]...)
}

// await is like cluster.await, but fails at once if the clients' node has ended.
func (l *load) await(what string, isMet func() bool) {
	l.t.Helper()
	l.cluster.await(what, func() bool {
		select {
		case <-l.teller.Node.Done():
			l.t.Fatalf("the node of the clients has ended: %v", l.teller.Node.Err())
		default:
		}
		return isMet()
	})
}

// answered returns the number of answered orders.
func (l *load) answered() (sum int64) {
	for i := range l.answers {
		sum += l.answers[i].Load()
	}
	return sum
}

// audit ends the load, and runs the bank's audit: each order has had the effect of its answer exactly once, no cent is lost or
// created, and all messages and timers have arrived once.
func (l *load) audit() {
	l.finish()
	l.await("all orders have an answer", func() bool {
		select {
		case <-l.ended:
			return true
		default:
			return false
		}
	})
	check(l.t, l.err)
	l.checkReads()

	var report demo.Report
	check(l.t, l.teller.Close(l.t.Context(), l.dir, l.opened, &report))
	l.cluster.supervise()
	l.t.Logf("orders: %+v; %d balances were read", report.Orders, len(l.readers.all()))
	if err := report.SetVerdict(); err != nil {
		l.t.Error(err)
	}
	for _, complaint := range report.Complaints {
		l.t.Log("AUDIT:", complaint)
	}
}
