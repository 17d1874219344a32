package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/cajun-go/cajun"
	shopv1 "github.com/cajun-go/cajun/examples/gen/shop/v1"
	"github.com/cajun-go/cajun/examples/gen/shop/v1/shopv1cajun"
	"github.com/cajun-go/cajun/examples/internal/wait"
)

const (
	// orderEvery is the time between two orders. nightEvery is the time between two reports, because nobody wants to wait
	// until 2:00 for the end of the example.
	orderEvery = 100 * time.Millisecond
	nightEvery = 3 * time.Second
	// auditTimeout is the time for the last orders to end. auditPause is the pause between two audits. After an audit without
	// errors, the next one is secondLook later, to find late duplicates.
	auditTimeout = time.Minute
	auditPause   = 250 * time.Millisecond
	secondLook   = 2 * time.Second
)

// market has the customers of the shop, and the services of other companies.
type market struct {
	node    *cajun.Node
	foreign *foreign

	mu        sync.Mutex
	customers []*customer
	kills     []kill
}

// sell has customers make orders until enough ends, and waits until all of them have what they want.
func (m *market) sell(ctx, enough context.Context) error {
	var buying sync.WaitGroup
	var errs []error
	for number := 1; wait.For(enough, orderEvery); number++ {
		c := &customer{number: number}
		m.mu.Lock()
		m.customers = append(m.customers, c)
		m.mu.Unlock()
		buying.Go(func() {
			if err := c.buy(ctx, m.node); err != nil {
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
func (m *market) nights(ctx context.Context) {
	for wait.For(ctx, nightEvery) {
		_ = shopv1cajun.NewSalesPid(m.node, shopName).Report(ctx, &shopv1.ReportRequest{}) // the next night tries it again
	}
}

// audit repeats the audit until two audits in a row find no errors, because the last orders need some time. After
// auditTimeout it returns the errors.
func (m *market) audit(ctx context.Context) (*evidence, []string, error) {
	deadline := time.Now().Add(auditTimeout)
	for wasClean := false; ; {
		e, err := m.collect(ctx)
		if err != nil {
			return nil, nil, err
		}
		found := e.audit()
		isClean := len(found) == 0
		if isClean && wasClean || time.Now().After(deadline) {
			return e, found, nil
		}
		pause := auditPause
		if wasClean = isClean; isClean {
			pause = secondLook
		}
		if !wait.For(ctx, pause) {
			return nil, nil, context.Cause(ctx)
		}
	}
}

// collect returns what the actors and the services have stored.
func (m *market) collect(ctx context.Context) (*evidence, error) {
	e := &evidence{customers: m.customers, kills: m.kills, orders: make(map[int]*shopv1.OrderState)}
	for _, c := range m.customers {
		state, err := shopv1cajun.NewOrderPid(m.node, c.order()).Show(ctx, &shopv1.ShowRequest{})
		if err != nil {
			return nil, fmt.Errorf("order %d: %w", c.number, err)
		}
		e.orders[c.number] = state
	}
	m.foreign.mu.Lock()
	defer m.foreign.mu.Unlock()
	e.payments, e.mails = slices.Clone(m.foreign.payments), slices.Clone(m.foreign.mails)
	return e, nil
}
