package demo

import (
	"context"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"net/http"
	"slices"
	"sync"
	"time"

	"github.com/cajun-go/cajun"
	shopv1 "github.com/cajun-go/cajun/examples/gen/shop/v1"
	"github.com/cajun-go/cajun/examples/gen/shop/v1/shopv1cajun"
	"github.com/cajun-go/cajun/examples/internal/audit"
	"github.com/cajun-go/cajun/examples/internal/harness"
	"github.com/cajun-go/cajun/internal/sleep"
)

const (
	// orderEvery is the time between two orders. nightEvery is the time between two reports, because nobody wants to wait
	// until 2:00 for the end of the example.
	orderEvery = 100 * time.Millisecond
	nightEvery = 3 * time.Second
	// maxRushes is how often the market makes more orders to reach the rate of the webhooks.
	maxRushes = 3

	// The customers and the audit expect these of the shop: the key of its sales, and the receivers and texts of its mails.
	shopName   = "shop"
	owner      = "owner@shop.example"
	reportText = "%d payments and %d refunds, %d cents in total, until %s"
	warehouse  = "warehouse@shop.example"
	shipText   = "Ship order %d."
)

// Market has the customers of the shop, and the services of other companies.
type Market struct {
	// Node makes the calls of the staff and the audit. Customers use HTTP to reach the API of the shop at URL.
	Node *cajun.Node
	HTTP http.Client
	URL  string
	// Deployment is set by the faults of Open.
	Deployment harness.Deployment
	foreign    *foreign
	seed       uint64

	mu        sync.Mutex
	customers []*customer
	kills     []kill
}

// NewMarket returns a market without a node. The seed decides what customers want, and which requests to the services fail.
func NewMarket(seed uint64) *Market {
	return &Market{seed: seed, foreign: &foreign{answers: make(map[string]string), random: rand.New(rand.NewPCG(seed, math.MaxUint64))}}
}

// Services returns the services of other companies.
func (m *Market) Services() http.Handler { return m.foreign }

// Open sells things while faults runs, and audits the result after the nodes are ready again.
func (m *Market) Open(ctx context.Context, nodes harness.Group, faults func() error) (*Report, error) {
	nights, cancel := context.WithCancel(ctx)
	reporting := make(chan struct{})
	go func() { defer close(reporting); m.nights(nights) }()
	defer func() { cancel(); <-reporting }()

	enough, enoughSold := context.WithCancel(ctx)
	sold := make(chan error, 1)
	go func() { sold <- m.sell(ctx, enough) }()
	err := faults()
	enoughSold()
	if err := errors.Join(err, <-sold, ctx.Err()); err != nil {
		return nil, err
	}
	if err := nodes.AwaitReady(ctx); err != nil {
		return nil, err
	}
	harness.Say("Waiting for the last orders …")
	e, found, err := audit.Repeat(ctx, m.collect, (*evidence).audit)
	for i := 0; i < maxRushes && err == nil && len(found) == 0 && !countWebhooks(e.webhooks).provesAll(); i++ {
		err = m.rush(ctx)
		if err == nil {
			e, found, err = audit.Repeat(ctx, m.collect, (*evidence).audit)
		}
	}
	if err != nil {
		return nil, err
	}
	return newReport(m, e, found, nodes), nil
}

// rush makes many orders whose cards are declined. It is for a run that was too short or too slow to reach the rate of the webhooks.
func (m *Market) rush(ctx context.Context) error {
	harness.Say("Making more orders, to reach the rate of the webhooks …")
	for range 3 * webhookRate {
		c := &customer{number: 10}
		if n := len(m.customers); n > 0 {
			c.number += m.customers[n-1].number / 10 * 10
		}
		m.customers = append(m.customers, c)
		if err := c.send(ctx, m); err != nil {
			return fmt.Errorf("order %d: %w", c.number, err)
		}
	}
	return nil
}

// Kill kills a node with a function, and records the time, because the audit allows a copy of a mail after a kill.
func (m *Market) Kill(node func() (killed bool, err error)) error {
	began := time.Now()
	killed, err := node()
	if killed {
		m.mu.Lock()
		defer m.mu.Unlock()
		m.kills = append(m.kills, kill{began, time.Now()})
	}
	return err
}

// progress describes the progress of the orders and the kills.
func (m *Market) progress() string {
	m.mu.Lock()
	defer m.mu.Unlock()
	return fmt.Sprintf("  %3d orders made; %2d nodes killed", len(m.customers), len(m.kills))
}

// Mails returns the text of each mail that was sent, without copies.
func (m *Market) Mails() (texts []string) {
	m.foreign.mu.Lock()
	defer m.foreign.mu.Unlock()
	for _, mail := range latestMails(m.foreign.mails) {
		texts = append(texts, mail.text)
	}
	return texts
}

// sell has customers make orders until enough ends, and waits until all of them have what they want.
func (m *Market) sell(ctx, enough context.Context) error {
	var buying sync.WaitGroup
	var errs []error
	for number := 1; sleep.For(enough, orderEvery); number++ {
		c := &customer{number: number}
		m.mu.Lock()
		m.customers = append(m.customers, c)
		m.mu.Unlock()
		buying.Go(func() {
			if err := c.buy(ctx, m); err != nil {
				m.mu.Lock()
				defer m.mu.Unlock()
				errs = append(errs, fmt.Errorf("order %d: %w", c.number, err))
			}
		})
	}
	buying.Wait()
	return errors.Join(errs...)
}

// nights has the sales reported often until ctx ends. Anybody can start a process that has a timer.
func (m *Market) nights(ctx context.Context) {
	for sleep.For(ctx, nightEvery) {
		_ = shopv1cajun.NewSalesPid(m.Node, shopName).Report(ctx, &shopv1.ReportRequest{}) // the next night tries it again
	}
}

// collect returns what the actors and the services have stored.
func (m *Market) collect(ctx context.Context) (*evidence, error) {
	e := &evidence{customers: m.customers, kills: m.kills, deployment: m.Deployment, orders: make(map[int]*shopv1.OrderState)}
	for _, c := range m.customers {
		state, err := shopv1cajun.NewOrderPid(m.Node, c.order()).Show(ctx, &shopv1.ShowRequest{})
		if err != nil {
			return nil, fmt.Errorf("order %d: %w", c.number, err)
		}
		e.orders[c.number] = state
	}
	e.webhooks = m.foreign.helpDesk.seen()
	m.foreign.mu.Lock()
	defer m.foreign.mu.Unlock()
	e.payments, e.mails = slices.Clone(m.foreign.payments), slices.Clone(m.foreign.mails)
	return e, nil
}
