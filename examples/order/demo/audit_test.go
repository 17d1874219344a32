package demo

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	shopv1 "github.com/cajun-go/cajun/examples/gen/shop/v1"
)

// newEvidence returns the evidence of an order that was paid, one that was refunded, and one that was declined.
func newEvidence() *evidence {
	paid, refunded, declined := &customer{number: 1}, &customer{number: 2, refund: true}, &customer{number: 10}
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
	}
}

// TestAudit checks that the audit finds each kind of error, and nothing else.
func TestAudit(t *testing.T) {
	again := func(e *evidence) {
		e.mails = append(e.mails, e.mails[0])
		e.mails[len(e.mails)-1].asked = time.Unix(50, 0)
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
		"mail before kill": {func(e *evidence) {
			e.kills = []kill{{time.Unix(51, 0), time.Unix(52, 0)}}
			again(e)
		}, "sent again after a success"},
		"missing report": {func(e *evidence) { e.mails = e.mails[:3] }, "the reports have"},
		"wrong report":   {func(e *evidence) { e.mails[3].text = "?" }, "is wrong"},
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
