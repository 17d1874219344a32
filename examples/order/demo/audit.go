package demo

import (
	"fmt"
	"slices"
	"time"

	shopv1 "github.com/cajun-go/cajun/examples/gen/shop/v1"
	"github.com/cajun-go/cajun/examples/internal/harness"
)

// evidence contains what the actors and the services of other companies have stored.
type evidence struct {
	customers []*customer
	orders    map[int]*shopv1.OrderState
	payments  []payment
	mails     []mail
	kills     []kill
	webhooks  []webhook
	// deployment is that of the version which mails the warehouse.
	deployment harness.Deployment
}

// kill is the time during which a node was killed.
type kill struct{ from, to time.Time }

// outcome is what became of an order.
type outcome struct {
	status shopv1.Status
	// ended is false if the process still waits for a decision about the refund.
	ended bool
	total
	// mails counts different mails to the customer.
	mails int
}

// total is a sum of payments and refunds.
type total struct{ payments, refunds, cents int64 }

func (t *total) add(p payment) {
	t.payments++
	t.refunds += p.refunds
	t.cents += p.cents * (1 - p.refunds)
}

// audit returns a description of each error that it finds.
func (e *evidence) audit() []string {
	found := e.auditOrders()
	found = append(found, e.auditVersions()...)
	found = append(found, e.auditMails()...)
	found = append(found, e.auditWebhooks()...)
	return append(found, e.auditReports()...)
}

// auditOrders checks that no order is lost, and that each card was charged once.
func (e *evidence) auditOrders() (found []string) {
	for _, c := range e.customers {
		state := e.orders[c.number]
		got := outcome{status: state.GetStatus(), ended: state.GetStatus() == shopv1.Status_STATUS_DECLINED || state.Refund != nil}
		for _, p := range e.payments {
			if p.card == c.card() {
				got.add(p)
			}
		}
		for _, m := range latestMails(e.mails) {
			if m.to == c.email() {
				got.mails++
			}
		}
		if want := c.wants(); got != want {
			found = append(found, fmt.Sprintf("order %d is %+v, want %+v", c.number, got, want))
		}
	}
	return found
}

// auditVersions checks that each paid order has the steps of the version with which it began.
func (e *evidence) auditVersions() (found []string) {
	for _, c := range e.customers {
		receipt := slices.IndexFunc(e.mails, func(m mail) bool { return m.to == c.email() })
		if receipt < 0 {
			continue
		}
		if fault := e.deployment.Fault(c.asked, e.mails[receipt].asked, e.isShipped(c)); fault != "" {
			found = append(found, fmt.Sprintf("order %d %s", c.number, fault))
		}
	}
	return found
}

// isShipped reports whether the warehouse has got a mail about an order.
func (e *evidence) isShipped(c *customer) bool {
	text := fmt.Sprintf(shipText, c.number)
	return slices.ContainsFunc(e.mails, func(m mail) bool { return m.to == warehouse && m.text == text })
}

// wants returns the only correct outcome of the order.
func (c *customer) wants() outcome {
	switch {
	case c.isPoor():
		return outcome{status: shopv1.Status_STATUS_DECLINED, ended: true}
	case c.refund:
		return outcome{shopv1.Status_STATUS_REFUNDED, true, total{payments: 1, refunds: 1}, 2}
	}
	return outcome{shopv1.Status_STATUS_PAID, true, total{payments: 1, cents: c.cents()}, 1}
}

// latestMails returns the last copy of each mail by its key.
func latestMails(all []mail) map[string]mail {
	latest := make(map[string]mail)
	for _, m := range all {
		latest[m.key] = m
	}
	return latest
}

// auditMails checks that a mail was sent again only if the shop could not know that it was sent, and with the same key.
func (e *evidence) auditMails() (found []string) {
	keys := make(map[string]string)
	for i, m := range e.mails {
		content := m.to + ": " + m.text
		if key, known := keys[content]; known && key != m.key {
			found = append(found, fmt.Sprintf("the mail %q was sent with the keys %s and %s", content, key, m.key))
		}
		keys[content] = m.key
		if before, repeated := latestMails(e.mails[:i])[m.key]; repeated && !before.lied && !e.killedBetween(before.asked, m.asked) {
			found = append(found, fmt.Sprintf("the mail %q was sent again after a success", content))
		}
	}
	return found
}

// killedBetween reports whether a node was killed between two times. In fake time, a kill can have the very time of the request that it cuts.
func (e *evidence) killedBetween(from, to time.Time) bool {
	for _, k := range e.kills {
		if !from.After(k.to) && k.from.Before(to) {
			return true
		}
	}
	return false
}

// auditReports checks that the nightly reports have all payments and refunds.
func (e *evidence) auditReports() []string {
	var reported, want total
	for _, p := range e.payments {
		want.add(p)
	}
	for _, m := range latestMails(e.mails) {
		var until string
		var t total
		if m.to != owner {
			continue
		}
		if _, err := fmt.Sscanf(m.text, reportText, &t.payments, &t.refunds, &t.cents, &until); err != nil {
			return []string{fmt.Sprintf("the report %q is wrong: %v", m.text, err)}
		}
		reported = total{reported.payments + t.payments, reported.refunds + t.refunds, reported.cents + t.cents}
	}
	if reported != want {
		return []string{fmt.Sprintf("the reports have %+v, but the services had %+v", reported, want)}
	}
	return nil
}
