//go:build slow

package demo

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	shopv1 "github.com/cajun-go/cajun/examples/gen/shop/v1"
)

// newEvidence returns the evidence of an order that was paid, one that was refunded, and one that was declined.
func newEvidence() *evidence {
	paid := &customer{number: 1}
	refunded := &customer{number: 2, refund: true}
	declined := &customer{number: 10}
	return &evidence{
		customers: []*customer{paid, refunded, declined},
		orders: map[int]*shopv1.OrderState{
			1:  {Status: shopv1.Status_STATUS_PAID, Refund: proto.Bool(false)},
			2:  {Status: shopv1.Status_STATUS_REFUNDED, Refund: proto.Bool(true)},
			10: {Status: shopv1.Status_STATUS_DECLINED},
		},
		payments: []payment{{paid.card(), paid.cents(), 0}, {refunded.card(), refunded.cents(), 1}},
		mails: []mail{
			{key: "a", to: paid.email(), text: "Thank you", asked: time.Unix(10, 0)},
			{key: "b", to: refunded.email(), text: "Thank you", asked: time.Unix(20, 0)},
			{key: "c", to: refunded.email(), text: "Money", asked: time.Unix(30, 0)},
			{key: "d", to: owner, text: fmt.Sprintf(reportText, 2, 1, paid.cents(), "now"), asked: time.Unix(40, 0)},
		},
		webhooks: []webhook{
			{number: 1, key: "x", event: "order 10 was declined", at: time.Unix(10, 0), status: http.StatusOK},
			{number: 2, key: "y", event: "order 2 was refunded", at: time.Unix(20, 0), status: http.StatusOK},
		},
	}
}

// TestAudit checks that the audit finds each kind of error, and nothing else.
func TestAudit(t *testing.T) {
	again := func(e *evidence) {
		e.mails = append(e.mails, e.mails[0])
		e.mails[len(e.mails)-1].asked = time.Unix(50, 0)
	}
	// refusals makes the endpoint refuse the second webhook five times, from some time before it accepts it.
	refusals := func(before time.Duration) func(*evidence) {
		return func(e *evidence) {
			w := e.webhooks[1]
			w.status, w.at = http.StatusServiceUnavailable, w.at.Add(-before)
			e.webhooks = slices.Insert(e.webhooks, 1, w, w, w, w, w)
		}
	}
	// resend adds a copy of a webhook at the end.
	resend := func(e *evidence, i int) *webhook {
		e.webhooks = append(e.webhooks, e.webhooks[i])
		e.webhooks[2].at = time.Unix(30, 0)
		return &e.webhooks[2]
	}
	for name, test := range map[string]struct {
		change func(*evidence)
		want   string
	}{
		"correct":        {func(*evidence) {}, ""},
		"double charge":  {func(e *evidence) { e.payments = append(e.payments, e.payments[0]) }, "order 1 is"},
		"double refund":  {func(e *evidence) { e.payments[1].refunds++ }, "order 2 is"},
		"no refund":      {func(e *evidence) { e.payments[1].refunds = 0 }, "order 2 is"},
		"lost order":     {func(e *evidence) { e.orders[1] = new(shopv1.OrderState) }, "order 1 is"},
		"still waiting":  {func(e *evidence) { e.orders[1].Refund = nil }, "order 1 is"},
		"no mail":        {func(e *evidence) { e.mails = e.mails[1:] }, "order 1 is"},
		"another key":    {func(e *evidence) { again(e); e.mails[4].key = "x" }, "with the keys a and x"},
		"needless mail":  {again, "sent again after a success"},
		"mail after lie": {func(e *evidence) { e.mails[0].lied = true; again(e) }, ""},
		"mail after kill": {func(e *evidence) {
			e.kills = []kill{{time.Unix(11, 0), time.Unix(12, 0)}}
			again(e)
		}, ""},
		"mail at kill": {func(e *evidence) {
			e.kills = []kill{{e.mails[0].asked, e.mails[0].asked}}
			again(e)
		}, ""},
		"mail before kill": {func(e *evidence) {
			e.kills = []kill{{time.Unix(51, 0), time.Unix(52, 0)}}
			again(e)
		}, "sent again after a success"},
		"missing report": {func(e *evidence) { e.mails = e.mails[:3] }, "the reports have"},
		"wrong report":   {func(e *evidence) { e.mails[3].text = "?" }, "is wrong"},

		"lost webhook":    {func(e *evidence) { e.webhooks = e.webhooks[:1] }, `"order 2 was refunded" 0 times`},
		"refused webhook": {func(e *evidence) { e.webhooks[1].status = http.StatusTooManyRequests }, `"order 2 was refunded" 0 times`},
		"webhook twice":   {func(e *evidence) { resend(e, 0).number = 3 }, `"order 10 was declined" 2 times`},
		"false webhook": {func(e *evidence) {
			w := resend(e, 0)
			w.number = 3
			w.event = "order 1 was declined"
		}, "1 times, want 0"},
		"swapped webhooks": {func(e *evidence) { e.webhooks[0].number, e.webhooks[1].number = 2, 1 }, "webhook 2 came out of order"},
		"webhook passes a refused one": {func(e *evidence) {
			e.webhooks[0].status = http.StatusServiceUnavailable
			resend(e, 0).status = http.StatusOK
		},
			"webhook 2 came out of order"},
		"repeat of an old webhook": {func(e *evidence) { resend(e, 0) }, "webhook 1 came out of order"},
		"repeat of the latest one": {func(e *evidence) { resend(e, 1) }, ""},
		"repeat with another ID":   {func(e *evidence) { resend(e, 1).key = "z" }, "webhook 2 has changed"},
		"at the rate":              {refusals(time.Second), ""},
		"above the rate":           {refusals(999 * time.Millisecond), "6 requests in one second"},
	} {
		t.Run(name, func(t *testing.T) {
			e := newEvidence()
			test.change(e)
			found := strings.Join(e.audit(), "\n")
			if (found == "") != (test.want == "") || !strings.Contains(found, test.want) {
				t.Errorf("the audit found %q, want %q", found, test.want)
			}
		})
	}
}

// TestWebhooksProve checks that a run proves nothing without an outage, a Retry-After, and a second at the rate.
func TestWebhooksProve(t *testing.T) {
	var all []webhook
	for _, status := range []int{http.StatusServiceUnavailable, http.StatusTooManyRequests, http.StatusOK, http.StatusOK, http.StatusOK} {
		all = append(all, webhook{number: 1, status: status})
	}
	if got, want := countWebhooks(all), (WebhookCounts{Accepted: 1, Repeats: 2, Away: 1, TooMany: 1, Peak: 5}); got != want || !got.provesAll() {
		t.Errorf("the counts are %+v, want %+v, which proves all", got, want)
	}
	for name, change := range map[string]func([]webhook){
		"no outage":      func(w []webhook) { w[0].status = http.StatusOK },
		"no Retry-After": func(w []webhook) { w[1].status = http.StatusOK },
		"below the rate": func(w []webhook) { w[4].at = w[4].at.Add(time.Second) },
	} {
		changed := slices.Clone(all)
		change(changed)
		if countWebhooks(changed).provesAll() {
			t.Errorf("%s: the run proves all", name)
		}
	}
}

// TestAuditOfVersions deploys version 2 between the receipts of two orders.
func TestAuditOfVersions(t *testing.T) {
	for shipped, want := range map[int]string{1: "order 1 has the step of version 2", 2: "", 3: "order 2 lacks the step of version 2"} {
		e := newEvidence()
		e.deployment.From, e.deployment.To = time.Unix(11, 0), time.Unix(12, 0)
		e.customers[1].asked = time.Unix(13, 0)
		e.mails = append(e.mails, mail{key: "e", to: warehouse, text: fmt.Sprintf(shipText, shipped)})
		if found := strings.Join(e.audit(), "\n"); !strings.Contains(found, want) || (want == "" && found != "") {
			t.Errorf("the audit finds %q, want %q", found, want)
		}
	}
}
