package cajun

import (
	"context"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/internal/actor"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/dispatch"
)

// Receivers has the keys of the actors that get the message of [SendAll]. It is a [Keys], a collection of the sending actor, or a
// [Range] of such a collection. For rows, the key of a receiver is the field that orders them, which must be a string or an integer.
type Receivers interface {
	audience() (*actor.Audience, *rpc.Failure)
}

// Keys is a list of [Receivers]. It is stored with the message, and both together have at most 112 KiB.
type Keys []string

func (k Keys) audience() (*actor.Audience, *rpc.Failure) { return &actor.Audience{Keys: k}, nil }

//go:noinline
func (r Range[K, R]) audience() (*actor.Audience, *rpc.Failure) {
	return r.rows.audience(*new(K))
}

// audience names the rows as receivers. field is a value of the type of their keys.
func (r rowRange) audience(field any) (*actor.Audience, *rpc.Failure) {
	if r.limit != 0 || r.descending {
		return nil, rpc.Refuse(connect.CodeInvalidArgument, "nothing is sent, because SendAll takes neither Limit nor Descending: "+
			"select the rows by their keys, or read them and pass cajun.Keys")
	}
	return &actor.Audience{Rows: &r.of, Prefix: r.prefix, Span: r.span, Field: field}, nil
}

// SendAll sends one message from a handler to many actors of one kind:
//
//	err := cajun.SendAll(ctx, chatv1cajun.UserPid.Notify, post, r.rows.Members)
//	err = cajun.SendAll(ctx, chatv1cajun.UserPid.Notify, post, cajun.Keys{"ann", "bob"})
//
// method is a one-way method of a generated Pid type, written as above. SendAll refuses any other function.
//
// The message is stored with the commit of the handler, and undone with it. It is delivered in the background, and has its effect
// once at each receiver, whatever the level of the method. Each receiver gets the messages of one sender in their order.
//
// The rows are read during the delivery, so the commit does not grow with their number. What the same transaction changes
// afterwards does not change the receivers. A row that a later one adds or deletes before the delivery has ended may or may not count.
// Only DeleteAll and [Self.Delete] remove no receivers.
//
// If the handler of a receiver fails, this receiver keeps the message and retries it. The others do not wait for that. See "Messages to
// many" in docs/messages.md.
func SendAll[P ~struct{ Pid }, Req proto.Message](ctx context.Context, method func(P, context.Context, Req) error, req Req, to Receivers) error {
	if to == nil {
		return rpc.Refuse(connect.CodeInvalidArgument, "SendAll got no receivers: pass a collection, or cajun.Keys").Err()
	}
	audience, fail := to.audience()
	if fail != nil {
		return fail.Err()
	}
	return dispatch.SendAll(ctx, method, req, audience)
}
