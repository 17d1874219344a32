//go:build slow && linux

package standby

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun"
	bankv1 "github.com/cajun-go/cajun/examples/gen/bank/v1"
	"github.com/cajun-go/cajun/examples/gen/bank/v1/bankv1cajun"
	"github.com/cajun-go/cajun/internal/sleep"
)

const (
	// readPause is the time between two reads of an account.
	readPause = 250 * time.Millisecond
	// readTimeout is short, so that new reads arrive in each stage of a fault.
	readTimeout = 2 * time.Second
)

// anyEntry is the entry of a balance from a query, which does not return entries.
const anyEntry = -1

// balance is the money of an account after one of its entries.
type balance struct {
	account string
	entry   int64
	order   uint64
	cents   int64
}

func (b balance) String() string {
	if b.entry == anyEntry {
		return fmt.Sprintf("a query has shown %d cents in %s", b.cents, b.account)
	}
	return fmt.Sprintf("a call has shown %d cents in %s after entry %d of order %d", b.cents, b.account, b.entry, b.order)
}

// readers remember the balances that reads have shown. Their methods are safe for concurrent use.
type readers struct {
	node *cajun.Node
	// queries counts the queries that have succeeded.
	queries atomic.Int64

	mu    sync.Mutex
	shown map[balance]bool
}

// watch reads an account until ctx ends. A read that fails has shown nothing.
func (r *readers) watch(ctx context.Context, account string) {
	for sleep.For(ctx, readPause) {
		page, err := r.read(ctx, account, "", readTimeout)
		if err != nil {
			continue
		}
		b := balance{account: account, cents: page.GetAccount().GetCents()}
		if entries := page.GetEntries(); len(entries) > 0 {
			b.entry = entries[0].GetNumber()
			b.order = entries[0].GetOrder()
		}
		r.remember(b)
	}
}

// query lists all accounts until ctx ends. Unlike a call, a query reads the store.
func (r *readers) query(ctx context.Context) {
	for sleep.For(ctx, readPause) {
		if r.queryOnce(ctx) == nil {
			r.queries.Add(1)
		}
	}
}

func (r *readers) queryOnce(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, attemptTimeout)
	defer cancel()
	for a, err := range bankv1cajun.AccountsByKey(r.node).States(ctx) {
		if err != nil {
			return err
		}
		if isCustomer := strings.HasPrefix(a.Pid.Key(), "account-"); isCustomer {
			r.remember(balance{account: a.Pid.Key(), entry: anyEntry, cents: a.State.GetCents()})
		}
	}
	return nil
}

func (r *readers) remember(b balance) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.shown[b] = true
}

// history returns all balances that an account has had according to its entries.
func (r *readers) history(ctx context.Context, account string) (all []balance, err error) {
	var entries []*bankv1.Entry
	for token := ""; ; {
		page, err := r.read(ctx, account, token, patience)
		if err != nil {
			return nil, err
		}
		entries = append(entries, page.GetEntries()...)
		token = page.GetNextPage()
		if token == "" {
			break
		}
	}

	var cents int64
	for _, e := range slices.Backward(entries) {
		cents += e.GetCents()
		all = append(all, balance{account: account, entry: e.GetNumber(), order: e.GetOrder(), cents: cents})
	}
	return all, nil
}

// read returns a page of an account's statement. The newest entry comes first.
func (r *readers) read(ctx context.Context, account, page string, timeout time.Duration) (*bankv1.StatementResponse, error) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	return bankv1cajun.NewAccountPid(r.node, account).Statement(ctx, &bankv1.StatementRequest{Page: page})
}

// all returns the balances that reads have shown so far.
func (r *readers) all() []balance {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Collect(maps.Keys(r.shown))
}

// forget removes a balance, so that its loss is reported once.
func (r *readers) forget(b balance) {
	r.mu.Lock()
	defer r.mu.Unlock()
	delete(r.shown, b)
}
