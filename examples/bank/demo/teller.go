package demo

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/cajun-go/cajun"
	bankv1 "github.com/cajun-go/cajun/examples/gen/bank/v1"
	"github.com/cajun-go/cajun/examples/gen/bank/v1/bankv1cajun"
	"github.com/cajun-go/cajun/guarantee"
)

const (
	// treasury is the key of the account that pays the interest.
	treasury = "treasury"
	// InterestEvery is the interval of the interest timers.
	InterestEvery = time.Second
	// maxTellerCalls is the number of concurrent calls of the teller.
	maxTellerCalls = 16
	// tellerTimeout is the timeout of one call of the teller. It is longer than a node needs to take
	// over the actors of a killed one.
	tellerTimeout = 20 * time.Second
)

// Teller opens the accounts before the clients start. At the end it collects the state of all
// actors.
type Teller struct {
	Plan Plan
	Node *cajun.Node
}

// everyAccount returns the keys of all accounts, including the one that is never opened.
func (t Teller) everyAccount() []string { return append(t.Plan.customers(), treasury, Nobody) }

// Open opens all accounts.
func (t Teller) Open(ctx context.Context) error {
	return forEach(ctx, append(t.Plan.customers(), treasury), func(ctx context.Context, key string) error {
		req := &bankv1.OpenRequest{Cents: OpeningCents, InterestEveryMs: InterestEvery.Milliseconds()}
		if key == treasury {
			req.InterestEveryMs = 0
		}
		_, err := bankv1cajun.NewAccountPid(t.Node, key).Open(ctx, req)
		return err
	})
}

// StopInterest removes all timers.
func (t Teller) StopInterest(ctx context.Context) error {
	return forEach(ctx, t.Plan.customers(), func(ctx context.Context, key string) error {
		_, err := bankv1cajun.NewAccountPid(t.Node, key).StopInterest(ctx, &bankv1.StopInterestRequest{})
		return err
	})
}

// Accounts returns the state of all accounts.
func (t Teller) Accounts(ctx context.Context) (map[string]*bankv1.AccountState, error) {
	return queryAll(ctx, t.everyAccount(), func(ctx context.Context, key string) (*bankv1.AccountState, error) {
		reply, err := bankv1cajun.NewAccountPid(t.Node, key).Statement(ctx, &bankv1.StatementRequest{})
		return reply.GetAccount(), err
	})
}

// statements returns the state of each account, with all entries of that moment. Later pages fit the first one, because they have
// older entries.
func (t Teller) statements(ctx context.Context) (map[string]*bankv1.StatementResponse, error) {
	return queryAll(ctx, t.everyAccount(), func(ctx context.Context, key string) (*bankv1.StatementResponse, error) {
		account := bankv1cajun.NewAccountPid(t.Node, key)
		all, err := account.Statement(ctx, &bankv1.StatementRequest{})
		for page := all; err == nil && page.GetNextPage() != ""; {
			page, err = account.Statement(ctx, &bankv1.StatementRequest{Page: page.GetNextPage()})
			all.Entries = append(all.Entries, page.GetEntries()...)
		}
		return all, err
	})
}

// CompareEntries compares the entries of each account with its money, also while clients run. It returns a description of each
// error.
func (t Teller) CompareEntries(ctx context.Context) (wrong []string, err error) {
	statements, err := t.statements(ctx)
	if err != nil {
		return nil, err
	}
	for key, s := range statements {
		wrong = append(wrong, auditEntries(key, s.GetAccount(), s.GetEntries())...)
	}
	return wrong, nil
}

// Inboxes returns the notifications of all mailboxes.
func (t Teller) Inboxes(ctx context.Context) (map[string][]uint64, error) {
	return queryAll(ctx, t.everyAccount(), func(ctx context.Context, key string) ([]uint64, error) {
		reply, err := bankv1cajun.NewMailboxPid(t.Node, key).Inbox(ctx, &bankv1.InboxRequest{})
		return reply.GetOrders(), err
	})
}

// collect returns the state of all actors as evidence.
func (t Teller) collect(ctx context.Context, entries []entry, maxTicks int) (*evidence, error) {
	statements, err := t.statements(ctx)
	if err != nil {
		return nil, err
	}
	inboxes, err := t.Inboxes(ctx)
	if err != nil {
		return nil, err
	}
	e := &evidence{plan: t.Plan, entries: entries, accounts: make(map[string]*bankv1.AccountState),
		booked: make(map[string][]*bankv1.Entry), inboxes: inboxes, maxTicks: maxTicks}
	for key, s := range statements {
		e.accounts[key], e.booked[key] = s.GetAccount(), s.GetEntries()
	}
	return e, nil
}

// queryAll calls a function for all keys, some at the same time, and returns the results.
func queryAll[V any](ctx context.Context, keys []string,
	question func(context.Context, string) (V, error)) (map[string]V, error) {
	var mu sync.Mutex
	answers := make(map[string]V, len(keys))
	err := forEach(ctx, keys, func(ctx context.Context, key string) error {
		answer, err := question(cajun.WithLevel(ctx, guarantee.AtLeastOnce), key)
		mu.Lock()
		defer mu.Unlock()
		answers[key] = answer
		return err
	})
	return answers, err
}

// forEach calls a function for all keys, some at the same time.
func forEach(ctx context.Context, keys []string, do func(context.Context, string) error) error {
	var mu sync.Mutex
	var errs []error
	var doing sync.WaitGroup
	queue := make(chan string)
	for range maxTellerCalls {
		doing.Go(func() {
			for key := range queue {
				ctx, cancel := context.WithTimeout(ctx, tellerTimeout)
				if err := do(ctx, key); err != nil {
					mu.Lock()
					errs = append(errs, fmt.Errorf("%s: %w", key, err))
					mu.Unlock()
				}
				cancel()
			}
		})
	}
	for _, key := range keys {
		queue <- key
	}
	close(queue)
	doing.Wait()
	return errors.Join(errs...)
}
