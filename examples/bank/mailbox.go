package main

import (
	"context"
	"slices"

	"github.com/cajun-go/cajun"
	bankv1 "github.com/cajun-go/cajun/examples/gen/bank/v1"
	"github.com/cajun-go/cajun/examples/gen/bank/v1/bankv1cajun"
)

// mailbox is the actor that stores notifications.
type mailbox struct{ state *bankv1.MailboxState }

var _ bankv1cajun.Mailbox = (*mailbox)(nil)

func newMailbox(_ *cajun.Self, state *bankv1.MailboxState) (*mailbox, error) {
	return &mailbox{state}, nil
}

// Notify is called by messages and timers of the account.
func (m *mailbox) Notify(_ context.Context, req *bankv1.NotifyRequest) error {
	m.state.Orders = append(m.state.Orders, req.GetOrder())
	return nil
}

// Inbox copies the list, because later calls may change it before the reply is
// sent.
func (m *mailbox) Inbox(context.Context, *bankv1.InboxRequest) (*bankv1.InboxResponse, error) {
	return &bankv1.InboxResponse{Orders: slices.Clone(m.state.GetOrders())}, nil
}
