//go:build slow && unix

package update

import (
	"fmt"
	"strings"
	"time"

	"github.com/cajun-go/cajun"
	bankv1 "github.com/cajun-go/cajun/internal/test/released/update/testdata/gen/bank/v1"
	"github.com/cajun-go/cajun/internal/test/released/update/testdata/gen/bank/v1/bankv1cajun"
)

// accounts is the number of accounts between which the clients move money.
const accounts = 8

// audit checks that each order has had all its effects once, and that all timers still run.
func (c *cluster) audit(orders []uint64) {
	c.t.Helper()
	node := c.node(cajun.WithClientOnly())
	defer node.Close()
	first := c.collect(node)
	for deadline := time.Now().Add(patience); ; pause(c.t.Context(), 250*time.Millisecond) {
		found := c.collect(node).compare(orders, first)
		if len(found) == 0 {
			c.t.Logf("%d orders, and %v ticks", len(orders), first.ticks)
			return
		}
		if time.Now().After(deadline) {
			c.t.Fatalf("%d errors: %s", len(found), strings.Join(found[:min(len(found), 20)], "\n"))
		}
	}
}

// effects is what the accounts and the mailboxes have stored.
type effects struct {
	cents int64
	// These maps count the effects of each order.
	withdrawn, deposited, notified map[uint64]int
	// ticks counts the calls of each account's timer.
	ticks [accounts]int64
}

func (c *cluster) collect(node *cajun.Node) *effects {
	c.t.Helper()
	e := &effects{withdrawn: make(map[uint64]int), deposited: make(map[uint64]int), notified: make(map[uint64]int)}
	for i := range accounts {
		key := fmt.Sprint("account-", i)
		account, err := bankv1cajun.NewAccountPid(node, key).Statement(c.t.Context(), &bankv1.StatementRequest{})
		if err != nil {
			c.t.Fatal(err)
		}
		inbox, err := bankv1cajun.NewMailboxPid(node, key).Inbox(c.t.Context(), &bankv1.InboxRequest{})
		if err != nil {
			c.t.Fatal(err)
		}
		a := account.GetAccount()
		e.cents += a.GetCents()
		e.ticks[i] = a.GetInterestReceived()
		count(e.withdrawn, a.GetWithdrawn())
		count(e.deposited, a.GetDeposited())
		count(e.notified, inbox.GetOrders())
	}
	return e
}

func count(counts map[uint64]int, orders []uint64) {
	for _, order := range orders {
		counts[order]++
	}
}

// compare returns a description of each difference to the effects that the orders should have. The timers must have run
// since first.
func (e *effects) compare(orders []uint64, first *effects) (found []string) {
	if e.cents != 0 {
		found = append(found, fmt.Sprintf("all accounts have %d cents, want 0", e.cents))
	}
	for i, ticks := range e.ticks {
		if ticks <= first.ticks[i] {
			found = append(found, fmt.Sprintf("the timer of account %d has run %d times, and stands still", i, ticks))
		}
	}
	for _, effect := range []struct {
		name string
		got  map[uint64]int
		want int
	}{{"withdrawn", e.withdrawn, 1}, {"deposited", e.deposited, 1}, {"notified", e.notified, 2}} { // both accounts notify
		for _, order := range orders {
			if n := effect.got[order]; n != effect.want {
				found = append(found, fmt.Sprintf("order %d was %s %d times, want %d", order, effect.name, n, effect.want))
			}
		}
		if len(effect.got) > len(orders) {
			found = append(found, fmt.Sprintf("%d orders were %s, but the clients have answers to %d", len(effect.got), effect.name, len(orders)))
		}
	}
	return found
}
