package bench

import (
	"context"
	"fmt"
	"strconv"
	"sync/atomic"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	benchv1 "github.com/cajun-go/cajun/bench/gen/bench/v1"
	"github.com/cajun-go/cajun/bench/gen/bench/v1/benchv1cajun"
)

// This file has the three designs of a transfer between actors.

// design is a way to move money between accounts.
type design struct {
	title string
	host  cajun.Option
	// account returns a client of the account with this key. All keys begin with prefix.
	account func(node *cajun.Node, key string) accountClient
	prefix  string
	// credited returns the number of credits that have been delivered. It is nil if a transfer replies only after its credit.
	credited func() int64
}

type accountClient interface {
	Transfer(context.Context, *benchv1.TransferRequest) (*benchv1.AccountState, error)
	Add(context.Context, *benchv1.AddRequest) (*benchv1.AccountState, error)
}

func (d design) key(account int) string { return fmt.Sprint(d.prefix, account) }

// pay moves a cent. With one-way credits, it tries again for some seconds while the payer has too many undelivered messages.
func (d design) pay(ctx context.Context, node *cajun.Node, from, to int) error {
	const maxAttempts, pause = 1000, 10 * time.Millisecond
	for attempt := 1; ; attempt++ {
		_, err := d.account(node, d.key(from)).Transfer(ctx, &benchv1.TransferRequest{To: d.key(to), Cents: 1})
		isOutboxFull := err != nil && d.credited != nil && connect.CodeOf(err) == connect.CodeResourceExhausted
		if !isOutboxFull || attempt == maxAttempts {
			return err
		}
		time.Sleep(pause)
	}
}

// inTransaction changes both accounts in one transaction, on any nodes.
func inTransaction() design {
	return design{
		title:   "transaction",
		host:    hosts(),
		account: func(node *cajun.Node, key string) accountClient { return benchv1cajun.NewAccountPid(node, key) },
	}
}

// inOneHome makes the same transaction between accounts that share a home.
func inOneHome() design {
	return design{
		title: "one home",
		host: benchv1cajun.HostHomeAccount(func(self *cajun.Self, s *benchv1.AccountState) (homeAccount, error) {
			return homeAccount{&account{self, s}}, nil
		}),
		account: func(node *cajun.Node, key string) accountClient { return benchv1cajun.NewHomeAccountPid(node, key) },
		prefix:  "bank/",
	}
}

// withOneWayCredit commits the debit with a message, which credits the other account later.
func withOneWayCredit() design {
	credits := new([accounts]atomic.Int64)
	return design{
		title: "one-way credit",
		host: benchv1cajun.HostOneWayAccount(func(self *cajun.Self, s *benchv1.OneWayAccountState) (*oneWayAccount, error) {
			number, err := strconv.Atoi(self.Key())
			if err != nil {
				return nil, err
			}
			return &oneWayAccount{self, s, &credits[number]}, nil
		}),
		account: func(node *cajun.Node, key string) accountClient { return benchv1cajun.NewOneWayAccountPid(node, key) },
		credited: func() (sum int64) {
			for i := range credits {
				sum += credits[i].Load()
			}
			return sum
		},
	}
}

type homeAccount struct{ *account }

func (a homeAccount) Transfer(ctx context.Context, r *benchv1.TransferRequest) (*benchv1.AccountState, error) {
	if a.state.Cents < r.GetCents() {
		return nil, errNoMoney
	}
	a.state.Cents -= r.GetCents()
	_, err := benchv1cajun.NewHomeAccountPid(a.self, r.GetTo()).Add(ctx, &benchv1.AddRequest{Amount: r.GetCents()})
	return a.state, err
}

type oneWayAccount struct {
	self  *cajun.Self
	state *benchv1.OneWayAccountState
	// credits is a copy of the count in the state, so a handler that runs twice counts once.
	credits *atomic.Int64
}

func (a *oneWayAccount) Transfer(ctx context.Context, r *benchv1.TransferRequest) (*benchv1.AccountState, error) {
	if a.state.Cents < r.GetCents() {
		return nil, errNoMoney
	}
	a.state.Cents -= r.GetCents()
	err := benchv1cajun.NewOneWayAccountPid(a.self, r.GetTo()).Credit(ctx, &benchv1.AddRequest{Amount: r.GetCents()})
	return &benchv1.AccountState{Cents: a.state.Cents}, err
}

func (a *oneWayAccount) Credit(_ context.Context, r *benchv1.AddRequest) error {
	a.state.Cents += r.GetAmount()
	a.state.Credits++
	a.credits.Store(a.state.Credits)
	return nil
}

func (a *oneWayAccount) Add(_ context.Context, r *benchv1.AddRequest) (*benchv1.AccountState, error) {
	a.state.Cents += r.GetAmount()
	return &benchv1.AccountState{Cents: a.state.Cents}, nil
}
