package main

import (
	"context"
	"fmt"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	shopv1 "github.com/cajun-go/cajun/examples/gen/shop/v1"
	"github.com/cajun-go/cajun/examples/gen/shop/v1/shopv1cajun"
)

const (
	// shopName is the key of the shop's sales.
	shopName = "shop"
	// owner receives the reports.
	owner      = "owner@shop.example"
	reportText = "%d payments and %d refunds, %d cents in total, until %s"
)

// scheduleReport has a report sent each night at 2:00 in Berlin. Each node calls it at its start. If the timer exists, that
// changes nothing.
func scheduleReport(ctx context.Context, node *cajun.Node) error {
	nightly := cajun.Timer{Name: "nightly", Cron: "0 2 * * *", Zone: "Europe/Berlin"}
	return cajun.Schedule(ctx, shopv1cajun.NewSalesPid(node, shopName).Report, &shopv1.ReportRequest{}, nightly)
}

// Report mails the sales since the last report.
func (s shop) Report(p *cajun.Process[*sales], _ *shopv1.ReportRequest) error {
	sold, err := cajun.Turn(p, "begin new day", func(_ context.Context, a *sales) (*shopv1.SalesState, error) {
		sold := proto.CloneOf(a.state)
		a.state.Payments = 0
		a.state.Refunds = 0
		a.state.Cents = 0
		return sold, nil
	})
	if err != nil {
		return err
	}
	text := fmt.Sprintf(reportText, sold.GetPayments(), sold.GetRefunds(), sold.GetCents(), p.Started().UTC().Format(time.RFC3339))
	return p.Step("mail report", s.mail(owner, text))
}

// sales is the actor that counts the money of the shop.
type sales struct {
	self       *cajun.Self
	state      *shopv1.SalesState
	webhookURL string
}

func (s shop) newSales(self *cajun.Self, state *shopv1.SalesState) (*sales, error) {
	return &sales{self, state, s.url + "/webhook"}, nil
}

// Add adds a payment, a refund with a negative amount, or a declined card with the amount 0.
func (a *sales) Add(ctx context.Context, r *shopv1.AddRequest) error {
	a.state.Cents += r.GetCents()
	switch {
	case r.GetCents() == 0:
		return a.tellHelpDesk(ctx, r.GetOrder(), "declined")
	case r.GetCents() < 0:
		a.state.Refunds++
		return a.tellHelpDesk(ctx, r.GetOrder(), "refunded")
	}
	a.state.Payments++
	return nil
}

// tellHelpDesk sends a numbered webhook. It is stored with the changes of the sales, and arrives behind all earlier ones.
func (a *sales) tellHelpDesk(ctx context.Context, order, event string) error {
	a.state.Webhooks++
	body := fmt.Appendf(nil, "%d: order %s was %s", a.state.GetWebhooks(), order, event)
	return shopv1cajun.NewEndpointPid(a.self, "help desk").Deliver(ctx, &shopv1.Webhook{Url: a.webhookURL, Body: body})
}
