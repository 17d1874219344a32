//go:build slow

package cajunpg_test

import (
	"context"
	"fmt"
	"net"
	"sync"
	"testing"

	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/cajunpg/cajunpgtest"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
)

// heldConn sends nothing while its gate is locked.
type heldConn struct {
	net.Conn
	gate *sync.RWMutex
}

func (c heldConn) Write(p []byte) (int, error) {
	c.gate.RLock()
	defer c.gate.RUnlock()
	return c.Conn.Write(p)
}

// newHeldOffice returns an office whose nodes do not reach the database while the gate is locked.
func newHeldOffice(t *testing.T, gate *sync.RWMutex) *office {
	o, host := newClerks(t)
	_, o.db = cajunpgtest.Start(t, 1, invoices)
	cfg := o.db.Config()
	dial := cfg.ConnConfig.DialFunc
	cfg.ConnConfig.DialFunc = func(ctx context.Context, network, address string) (net.Conn, error) {
		conn, err := dial(ctx, network, address)
		if err != nil {
			return nil, err
		}
		return heldConn{conn, gate}, nil
	}
	o.Cluster = cajuntest.Start(t, 3, cajunpg.State(cfg, cajunpg.WithSchema(pgtest.Schema(t))), host)
	return o
}

// TestWaitingCallsShareCommits checks how many transactions share a commit after refusals. It holds a commit, because the number
// would otherwise depend on the speed of the machine.
func TestWaitingCallsShareCommits(t *testing.T) {
	onTestServer(t)
	for name, way := range shapes() {
		// The counter runs ahead by two thirds of the turns between two refusals, and at least by four turns.
		t.Run(name+", rare refusals", func(t *testing.T) { shareAfterRefusals(t, way, 24, 12) })
		t.Run(name+", frequent refusals", func(t *testing.T) { shareAfterRefusals(t, way, 0, 3) })
	}
}

// shareAfterRefusals lets the database refuse some invoices, and stores gap invoices before each. Then it holds the next commit of the
// counter until all callers have got their numbers.
func shareAfterRefusals(t *testing.T, way func(*office, order) (uint64, error), gap, callers uint64) {
	var gate sync.RWMutex
	o := newHeldOffice(t, &gate)
	direct := shapes()["only the counter"]
	levels := []guarantee.Level{guarantee.AtMostOnce, guarantee.ExactlyOnce}
	invoice := func(i uint64, cents int) order {
		return order{levels[i%2], fmt.Sprint("customer", i%callers), fmt.Sprint(i), cents}
	}
	var earlier uint64
	for range 3 {
		for end := earlier + gap; earlier < end; earlier++ {
			if _, err := direct(o, invoice(earlier, 1)); err != nil {
				t.Fatal(err)
			}
		}
		if _, err := direct(o, invoice(earlier, 0)); err == nil {
			t.Fatal("the database has taken an invoice without cents")
		}
	}
	// These calls load the actors. At EXACTLY_ONCE, the counter would store its reply, which counts as a turn after the refusal.
	o.sumOfCustomers()
	if _, err := o.callAt(t.Context(), guarantee.AtMostOnce, o.Client(), "counter", counted); err != nil {
		t.Fatal(err)
	}

	var all sync.WaitGroup
	defer all.Wait()
	gate.Lock()
	open := sync.OnceFunc(gate.Unlock)
	defer open()
	start := func(way func(*office, order) (uint64, error), i uint64) {
		all.Go(func() {
			if _, err := way(o, invoice(i, 1)); err != nil {
				t.Error(err)
			}
		})
	}
	// Only a busy counter is a storer. A transaction from another node would lock an idle one until its commit.
	start(direct, earlier)
	held := earlier + 1
	pgtest.Until(t, "the counter is busy", func() bool { return o.latest.Load() == held })
	// The callers reach the counter in the order of their ages. Otherwise an older one could undo a slow younger one, whose next
	// attempt may have no storer, and would then wait for the held commit.
	for i := range callers {
		start(way, held+i)
		pgtest.Until(t, fmt.Sprint("caller ", i, " has got its number"), func() bool { return o.latest.Load() == held+i+1 })
	}
	open()
	all.Wait()

	// The first callers may have joined the held commit, and the last one may not have been staged when the others were stored.
	rows := o.audit(nil) - held
	commits := o.number("select count(distinct stored_by) - 1 from invoices where number >= $1", held)
	if rows != callers || commits > 2 {
		t.Errorf("%d calls have stored %d rows, with %d commits after the held one", callers, rows, commits)
	}
}
