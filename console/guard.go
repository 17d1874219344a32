package console

import (
	"context"
	"crypto/cipher"
	"strings"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/admin/processview"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/engine"
)

// This file enforces the rights of operators, which rightsOf declares. The proto of the API declares which methods change nothing
// (idempotency_level), and which fields contain data of actors (debug_redact).

// guard is the interceptor of the API. Each change leaves a line in the log, and an event.
func (s *server) guard(next connect.ServerFunc) connect.ServerFunc {
	return func(ctx context.Context, spec connect.Spec, stream connect.ServerStream) error {
		err := s.serve(ctx, next, spec, stream)
		if a := admissionFrom(ctx); err != nil && a.err == nil && !a.operator.Data {
			return errorWithoutData(spec, err)
		}
		return err
	}
}

// serve makes a call if its operator has the right to do so.
func (s *server) serve(ctx context.Context, next connect.ServerFunc, spec connect.Spec, stream connect.ServerStream) error {
	a := admissionFrom(ctx)
	if a.err != nil {
		return a.err
	}
	if err := checkRights(a.operator, spec.Procedure); err != nil {
		return err
	}
	if isBulk(spec.Procedure) {
		return s.serveBulk(ctx, next, spec, stream)
	}

	if a.operator.Hidden {
		ctx = processview.WithHidden(ctx)
	}
	changes := spec.IdempotencyLevel != connect.IdempotencyNoSideEffects
	g := &guarded{ServerStream: stream, operator: a.operator, renamed: extend.Engine(s.node).Renamed,
		tokens: pageTokens{procedure: spec.Procedure, cipher: func() (cipher.AEAD, error) { return engine.InspectorOf(extend.Engine(s.node)).Cipher(ctx) }}}
	if !changes {
		return next(ctx, spec, g)
	}
	if spec.StreamType != connect.StreamTypeUnary {
		g.again = a.again
	}
	method := spec.Procedure[strings.LastIndexByte(spec.Procedure, '/')+1:]
	log := s.log.With("operator", a.operator.Name, "method", method, "user", cut(a.user))
	var event *adminv1.Event
	isRead := false
	g.begin = func(request, public proto.Message) {
		text, _ := protojson.Marshal(public) // it is empty if the message is not valid
		isRead = s.onlyReads(ctx, request)
		if isRead {
			log.Info("an operator reads an actor", "request", string(text))
			return
		}
		event = eventOf(a, method, s.withNodeName(request))
		if event == nil {
			log.Info("an operator makes a dry run", "request", string(text))
			return
		}
		log.Info("an operator changes the cluster", "request", string(text))
		extend.Engine(s.node).Announce(event) // before the change, which may stop this node
	}
	err := next(cajun.WithPrincipal(ctx, rpc.OperatorPrincipal(cut(a.operator.Name))), spec, g) // for the histories of actors
	if err != nil && !isRead {
		log.Warn("an operator's request failed", "error", err)
	}
	if err != nil && event != nil {
		event.Text, event.Detail = event.GetText()+", and gets an error", cut(err.Error())
		extend.Engine(s.node).Announce(event)
	}
	return err
}

// withNodeName replaces a session in the request of a drain by the name of its node, because a session means nothing after its end.
func (s *server) withNodeName(request proto.Message) proto.Message {
	r, isDrain := request.(*adminv1.DrainNodeRequest)
	if !isDrain {
		return request
	}
	if m := engine.InspectorOf(extend.Engine(s.node)).View.Find(r.GetNode()); m != nil {
		return &adminv1.DrainNodeRequest{Node: m.Name}
	}
	return request
}

// onlyReads reports whether a request is a watch, or calls a method without side effects. It needs the right to change all the same,
// because it runs a handler.
func (s *server) onlyReads(ctx context.Context, request proto.Message) bool {
	switch r := request.(type) {
	case *adminv1.WatchCallRequest:
		return true
	case *adminv1.CallActorRequest:
		if kind, err := extend.Engine(s.node).Kind(ctx, r.GetKind()); err == nil {
			m, _ := kind.Method(r.GetMethod())
			return m != nil && m.NoSideEffects()
		}
	}
	return false
}

// guarded is the stream of a call, with the rights of its operator.
type guarded struct {
	connect.ServerStream
	operator Operator
	// begin gets the request of a change, also without the data of actors. It is nil for calls that change nothing.
	begin func(request, public proto.Message)
	// again decides anew about a call that can last long. It is nil for other calls.
	again func() admission
	// renamed gives a reply to the request the names of the running program.
	renamed func(request, reply proto.Message) proto.Message
	request proto.Message
	tokens  pageTokens
}

// Receive receives a request. It refuses data that the operator may not see.
func (g *guarded) Receive(msg any) error {
	if err := g.ServerStream.Receive(msg); err != nil {
		return err
	}
	m, ok := msg.(proto.Message)
	if !ok {
		return connect.NewError(connect.CodeInternal, "the request is not a protobuf message")
	}
	g.request = m
	public := proto.Clone(m)
	if !g.operator.Data {
		if err := g.tokens.open(m, public); err != nil {
			return err
		}
	}
	if redact(public.ProtoReflect()) && !g.operator.Data {
		return connect.NewError(connect.CodePermissionDenied, "the operator "+g.operator.Name+" may not see the data of "+
			"actors, so requests cannot contain keys: ask for whole actor types")
	}
	if g.begin != nil {
		g.begin(m, public)
	}
	return nil
}

// Send sends a reply without the data that the operator may not see. It ends a watch whose operator has lost a right.
func (g *guarded) Send(msg any) error {
	if g.again != nil {
		if a := g.again(); a.err != nil {
			return a.err
		} else if a.operator != g.operator {
			return connect.NewError(connect.CodePermissionDenied, "the operator "+g.operator.Name+" has lost the permission to watch")
		}
	}
	if m, ok := msg.(proto.Message); ok {
		m = g.renamed(g.request, m)
		if c, ok := m.(*adminv1.GetClusterResponse); ok { // each request has its own
			c.Permissions = &adminv1.Permissions{Data: g.operator.Data, Changes: g.operator.Changes}
		}
		if !g.operator.Data {
			public := replyWithoutData(m)
			if err := g.tokens.seal(m, public); err != nil {
				return err
			}
			m = public
		}
		msg = m
	}
	return g.ServerStream.Send(msg)
}
