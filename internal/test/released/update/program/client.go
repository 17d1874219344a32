package main

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	greeterv1 "github.com/cajun-go/cajun/examples/gen/greeter/v1"
	"github.com/cajun-go/cajun/examples/gen/greeter/v1/greeterv1cajun"
	"github.com/cajun-go/cajun/guarantee"
	bankv1 "github.com/cajun-go/cajun/internal/test/released/update/testdata/gen/bank/v1"
	"github.com/cajun-go/cajun/internal/test/released/update/testdata/gen/bank/v1/bankv1cajun"
)

const (
	// workers is the number of concurrent callers of a client. All workers of all clients share the accounts.
	workers  = 2
	accounts = 8
	// phaseRounds is the least number of rounds that each worker makes with each set of nodes.
	phaseRounds = 4
	// firstPosts is more than the front of a queue takes.
	firstPosts = 70
	// thinkTime is the pause between two rounds of calls.
	thinkTime = 10 * time.Millisecond
)

// report is the result of a client.
type report struct {
	mu sync.Mutex
	// Failures describes the first failed calls.
	Failures []string
	// Orders has the numbers of all transfers, and Slowest the time of the slowest call.
	Orders  []uint64
	Slowest time.Duration
	// Keys counts the idempotency keys. Tasks counts the dead letters, and as many processes have ended.
	Keys, Tasks int
	// Sagas counts the workflows with a child.
	Sagas int
	// Posts counts the posts of the forum, and Programs has the versions of Cajun that have stored them.
	Posts    int64
	Programs []string
	// Events counts the events of all streams, and Streams the streams.
	Events, Streams int64
	events, streams atomic.Int64
}

func (r *report) fail(format string, args ...any) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if len(r.Failures) < 20 {
		r.Failures = append(r.Failures, time.Now().Format("15:04:05.000 ")+fmt.Sprintf(format, args...))
	}
}

// call makes calls from a node without actors until standard input ends. Then it prints its report. It answers each line of the input
// when all workers have made phaseRounds further rounds.
func call(ctx context.Context, opts cajun.Option) error {
	node, err := cajun.Start(ctx, opts, cajun.WithClientOnly())
	if err != nil {
		return err
	}
	defer node.Close()
	for i := range accounts {
		// A later client starts the timer again, which changes nothing.
		if _, err := accountOf(node, i).Open(ctx, &bankv1.OpenRequest{InterestEveryMs: 500}); err != nil {
			return err
		}
	}
	r := &report{}
	team := make([]*worker, workers)
	var all sync.WaitGroup
	for i := range team {
		key := fmt.Sprintf("%s-%d", node.ID(), i)
		w := &worker{node: node, key: key, report: r, customer: &customer{clerks: newClerks(), node: node, key: key},
			author: newAuthor(node, key), traveller: &traveller{node: node, key: key}, phases: make(chan *sync.WaitGroup, 1)}
		team[i] = w
		all.Go(func() { w.prepare(ctx) })
	}
	all.Wait()
	fmt.Println("ready", node.ID())
	working, stop := context.WithCancel(ctx)
	watching, stopWatches := context.WithCancel(ctx)
	var watches sync.WaitGroup
	for _, w := range team {
		all.Go(func() { w.work(ctx, working) })
		watches.Go(func() { w.watch(watching) })
		watches.Go(func() { w.check("watch of the log", w.author.followLog(watching)) })
		watches.Go(func() { w.check("watch of the summary", w.author.followSummary(watching)) })
	}
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var phase sync.WaitGroup
		phase.Add(workers)
		for _, w := range team {
			w.phases <- &phase
		}
		phase.Wait()
		fmt.Println("done")
	}
	stop()
	all.Wait()
	stopWatches()
	watches.Wait()
	r.Events, r.Streams = r.events.Load(), r.streams.Load()
	return json.NewEncoder(os.Stdout).Encode(r)
}

func accountOf(node *cajun.Node, i int) bankv1cajun.AccountPid {
	return bankv1cajun.NewAccountPid(node, fmt.Sprint("account-", i))
}

// worker calls a greeter, a clerk, sagas and boards that nobody else calls, and the accounts.
type worker struct {
	node      *cajun.Node
	key       string
	report    *report
	counts    [4]uint64
	customer  *customer
	author    *author
	traveller *traveller
	// phases gets a request for phaseRounds rounds, and rounds counts all of them.
	phases chan *sync.WaitGroup
	rounds int
}

// prepare stores idempotency keys, and fills the backlogs of paused queues.
func (w *worker) prepare(ctx context.Context) {
	for range firstKeys {
		w.measure("first keys", func() error { return w.customer.askNew(ctx) })
	}
	w.check("opening the boards", w.author.open(ctx))
	w.check("pause", w.author.togglePause(ctx))
	for range firstPosts {
		w.measure("first posts", func() error { return w.author.write(ctx) })
	}
}

func (w *worker) check(what string, err error) {
	if err != nil {
		w.report.fail("%s of %s: %v", what, w.key, err)
	}
}

// work makes rounds of calls until working ends. ctx is the context of the calls.
func (w *worker) work(ctx, working context.Context) {
	for phases := 0; working.Err() == nil; {
		w.round(ctx)
		select {
		case phase := <-w.phases:
			if phases++; phases > 1 { // the first pause lasts until a new node runs
				w.check("pause", w.author.togglePause(ctx))
			}
			w.check("sagas", w.traveller.turnOver(ctx))
			for range phaseRounds {
				w.round(ctx)
			}
			w.check("watches", w.author.awaitWatches())
			phase.Done()
		case <-working.Done():
		case <-time.After(thinkTime):
		}
	}
	w.check("audit of the clerk", w.customer.audit(ctx))
	w.check("audit of the sagas", w.traveller.audit(ctx))
	w.check("audit of the forum", w.author.audit(ctx))
	w.report.mu.Lock()
	defer w.report.mu.Unlock()
	w.report.Keys += w.customer.keys
	w.report.Tasks += w.customer.tasks
	w.report.Sagas += len(w.traveller.ending)
	w.report.Posts += w.author.posts
	w.report.Programs = slices.AppendSeq(w.report.Programs, maps.Keys(w.author.programs))
}

// round makes each sort of call once.
func (w *worker) round(ctx context.Context) {
	w.rounds++
	for _, level := range []guarantee.Level{guarantee.AtMostOnce, guarantee.AtLeastOnce, guarantee.ExactlyOnce} {
		w.greet(ctx, level)
	}
	w.measure("transfer", func() error { return w.transfer(ctx, w.rounds) })
	w.measure("query", func() error { return w.query(ctx) })
	w.measure("clerk", func() error { return w.customer.visit(ctx, w.rounds) })
	w.measure("post", func() error { return w.author.write(ctx) })
}

// settle polls until holds returns nil. It returns the last error after settleTimeout.
func settle(holds func() error) error {
	ticks := time.Tick(thinkTime)
	for deadline := time.Now().Add(settleTimeout); ; <-ticks {
		if err := holds(); err == nil || time.Now().After(deadline) {
			return err
		}
	}
}

// greet calls the greeter, and checks that it has counted each call once.
func (w *worker) greet(ctx context.Context, level guarantee.Level) {
	w.measure(level.String(), func() error {
		reply, err := greeterv1cajun.NewGreeterPid(w.node, w.key).Greet(cajun.WithLevel(ctx, level), &greeterv1.GreetRequest{})
		if err != nil {
			return err
		}
		w.counts[level]++
		if got, want := reply.GetGreetings(), w.counts[level]; got < want || (got > want && level != guarantee.AtLeastOnce) {
			w.counts[level] = got
			return fmt.Errorf("%s has counted %d calls, want %d", w.key, got, want)
		}
		w.counts[level] = reply.GetGreetings()
		return nil
	})
}

// transfer moves money between two accounts. In every other round, the transaction starts in this process.
func (w *worker) transfer(ctx context.Context, n int) error {
	order := rand.Uint64()
	i := n % accounts
	from := accountOf(w.node, i)
	to := accountOf(w.node, (i+1+n%(accounts-1))%accounts)
	var err error
	if n%2 == 0 {
		_, err = from.Transfer(ctx, &bankv1.TransferRequest{Order: order, To: to.Key(), Cents: int64(n)})
	} else {
		err = cajun.Atomically(ctx, w.node, func(ctx context.Context) error {
			if _, err := from.Withdraw(ctx, &bankv1.WithdrawRequest{Order: order, Cents: int64(n)}); err != nil {
				return err
			}
			if _, err := to.Deposit(ctx, &bankv1.DepositRequest{Order: order, Cents: int64(n)}); err != nil {
				return err
			}
			// The account keeps its change only if it understands the versions that this call lists.
			reply, err := from.Statement(ctx, &bankv1.StatementRequest{})
			if err == nil && !slices.Contains(reply.GetAccount().GetWithdrawn(), order) {
				err = fmt.Errorf("%s has lost the order %d within its transaction", from.Key(), order)
			}
			return err
		})
	}
	if err == nil {
		w.report.mu.Lock()
		defer w.report.mu.Unlock()
		w.report.Orders = append(w.report.Orders, order)
	}
	return err
}

// query checks that the index has all accounts.
func (w *worker) query(ctx context.Context) error {
	found := 0
	for _, err := range bankv1cajun.AccountsByCents(w.node).All(ctx) {
		if err != nil {
			return err
		}
		found++
	}
	if found != accounts {
		return fmt.Errorf("the index has %d accounts, want %d", found, accounts)
	}
	return nil
}

func (w *worker) measure(what string, do func() error) {
	began := time.Now()
	err := do()
	took := time.Since(began)
	if err != nil {
		w.report.fail("%s of %s after %v: %v (%v)", what, w.key, took, err, cajun.OutcomeOf(err))
	}
	w.report.mu.Lock()
	defer w.report.mu.Unlock()
	w.report.Slowest = max(w.report.Slowest, took)
}

// watch reads the events of the greeter. When the greeter moves, the stream ends, and watch opens it again. Within one
// stream, no event may be missing.
func (w *worker) watch(ctx context.Context) {
	for ctx.Err() == nil {
		events, err := greeterv1cajun.NewGreeterPid(w.node, w.key).Watch(ctx, &greeterv1.WatchRequest{})
		if err != nil && ctx.Err() == nil {
			w.report.fail("opening the stream of %s: %v", w.key, err)
		}
		if err != nil {
			return
		}
		w.report.streams.Add(1)
		last := uint64(0)
		for event, err := range events {
			if err != nil {
				if ctx.Err() == nil && connect.CodeOf(err) != connect.CodeUnavailable {
					w.report.fail("stream of %s: %v", w.key, err)
				}
				break
			}
			if last > 0 && event.GetGreetings() != last+1 {
				w.report.fail("stream of %s: event %d after %d", w.key, event.GetGreetings(), last)
			}
			last = event.GetGreetings()
			w.report.events.Add(1)
		}
	}
}
