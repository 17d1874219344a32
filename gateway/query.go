package gateway

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/known/anypb"

	queryv1 "github.com/cajun-go/cajun/gen/cajun/query/v1"
	"github.com/cajun-go/cajun/internal/query"
	"github.com/cajun-go/cajun/internal/schema"
	"github.com/cajun-go/cajun/internal/spec/column"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/dispatch"
)

// ReadState is the Method of a Request that reads persisted states. The Key is empty for a query, which can read all actors of the Kind. No
// method of a service has this name.
const ReadState = "(state)"

// WithQueries serves cajun.query.v1.QueryService for these actor types, such as bankv1cajun.AccountKind. Clients can then read the states
// of all their actors, except for fields with debug_redact. The function of WithAuthorize gets the method ReadState.
func WithQueries(kinds ...string) Option {
	return optionFunc(func(c *config) {
		if len(kinds) == 0 {
			c.errs = append(c.errs, errors.New("gateway: WithQueries needs the names of the kinds whose states clients may read"))
		}
		c.queried = append(c.queried, kinds...)
	})
}

// queries implements cajun.query.v1.QueryService.
type queries struct{ kinds *kindServers }

// selection is a query that a client may make.
type selection struct {
	query.Query
	in    *inbound
	token string
	state protoreflect.MessageType
	types *schema.Types
}

func (qs queries) methods() []connect.Method {
	service := queryv1.File_cajun_query_v1_query_proto.Services().Get(0)
	method := func(name protoreflect.Name, answer func(selection, context.Context, connect.ServerStream) error) connect.Method {
		return connect.Method{Spec: specOf(string(service.FullName()), service.Methods().ByName(name)),
			Handler: func(ctx context.Context, _ connect.Spec, stream connect.ServerStream) error {
				s, err := qs.receive(ctx, stream)
				if err != nil {
					return err
				}
				return answer(s, s.in.withClient(ctx), stream)
			}}
	}
	return []connect.Method{method("ListStates", selection.list), method("StreamStates", selection.stream), method("CountActors", selection.count)}
}

// receive reads a query, and authorizes it.
func (qs queries) receive(ctx context.Context, stream connect.ServerStream) (s selection, err error) {
	in, err := inboundFrom(ctx)
	if err != nil {
		return s, err
	}
	c := qs.kinds.caller
	r := new(queryv1.Query)
	if err := in.response.receive(stream, r, c.config); err != nil {
		return s, err
	}
	if !slices.Contains(c.config.queried, r.GetKind()) {
		return s, refuse(connect.CodeUnimplemented, "the gateway serves no queries of %.100q", r.GetKind())
	}
	server, err := qs.kinds.server(ctx, r.GetKind())
	if err != nil {
		return s, err
	}
	kind := server.kind
	if _, err := authorize(ctx, c.config.authorize, in.asking(string(kind.Descriptor().FullName()), ReadState, "")); err != nil {
		return s, err
	}
	if err := in.response.place.noteAuthorized(); err != nil {
		return s, err
	}
	s = selection{in: in, token: r.GetPageToken(), types: kind.Types()}
	s.state, err = kind.State()
	if err != nil {
		return s, publicError(err)
	}
	if s.token != "" && in.method != "ListStates" {
		return s, refuse(connect.CodeInvalidArgument, "only ListStates has pages: remove page_token")
	}
	s.Query, err = parseQuery(c.node, kind, s.state.Descriptor(), r)
	if err != nil {
		return s, refuse(connect.CodeInvalidArgument, "%v", err)
	}
	return s, nil
}

func parseQuery(from dispatch.Caller, kind *schema.Kind, state protoreflect.MessageDescriptor, r *queryv1.Query) (query.Query, error) {
	q, parse, err := parseIndex(from, kind, state, r)
	if err != nil {
		return q, err
	}
	m := r.ProtoReflect()
	limits := 0
	for name, limit := range map[protoreflect.Name]func(any) query.Query{
		"is": func(v any) query.Query { return q.Is(v) }, "prefix": func(v any) query.Query { return q.Prefix(v) },
		"from": func(v any) query.Query { return q.From(v, true) }, "after": func(v any) query.Query { return q.From(v, false) },
		"up_to": func(v any) query.Query { return q.To(v, true) }, "before": func(v any) query.Query { return q.To(v, false) },
	} {
		if f := m.Descriptor().Fields().ByName(name); m.Has(f) {
			v, err := parse(m.Get(f).String())
			if err != nil {
				return q, err
			}
			q = limit(v)
			limits = limits + 1
		}
	}
	if limits > 1 && (r.Is != nil || r.Prefix != nil) {
		return q, errors.New("is and prefix exclude other limits: send only one")
	}
	if r.GetDescending() {
		q = q.Descending()
	}
	return q.Limit(int(min(r.GetLimit(), math.MaxInt32))), nil
}

// parseIndex returns the query without limits, and the function that reads a value of the index's last field.
func parseIndex(from dispatch.Caller, kind *schema.Kind, state protoreflect.MessageDescriptor, r *queryv1.Query) (
	q query.Query, parse func(string) (any, error), err error) {
	spec := &rpc.Kind{Name: kind.Name()}
	if r.GetIndex() == "" && len(r.GetEqual()) == 0 {
		return query.ByKey(from, spec), func(key string) (any, error) { return key, nil }, nil
	}
	x, fields, ok := kind.Index(state, r.GetIndex())
	if !ok {
		return q, nil, fmt.Errorf("%s has no index over %.100q: name its fields as in the proto file", kind.Name(), r.GetIndex())
	}
	equal := make([]any, len(fields)-1)
	if len(r.GetEqual()) != len(equal) {
		return q, nil, fmt.Errorf("equal has %d values: send %d, one for each field of the index but the last", len(r.GetEqual()), len(equal))
	}
	for i, text := range r.GetEqual() {
		equal[i], err = column.Parse(fields[i], text)
		if err != nil {
			return q, nil, err
		}
	}
	return query.New(from, spec, x, equal...), func(text string) (any, error) { return column.Parse(fields[len(equal)], text) }, nil
}

func (s selection) list(ctx context.Context, stream connect.ServerStream) error {
	page, next, err := s.StatesPage(ctx, s.state, s.token)
	reply := &queryv1.ListStatesResponse{NextPageToken: next, Actors: make([]*queryv1.Actor, len(page))}
	for i := 0; i < len(page) && err == nil; i++ {
		reply.Actors[i], err = s.public(page[i])
	}
	if err != nil {
		return publicError(err)
	}
	return send(stream, typed{reply, s.types})
}

func (s selection) stream(ctx context.Context, stream connect.ServerStream) error {
	for stored, err := range s.States(ctx, s.state) {
		var a *queryv1.Actor
		if err == nil {
			a, err = s.public(stored)
		}
		if err != nil {
			return publicError(err)
		}
		if err := send(stream, typed{a, s.types}); err != nil {
			return err
		}
	}
	return nil
}

func (s selection) count(ctx context.Context, stream connect.ServerStream) error {
	n, err := s.Count(ctx)
	if err != nil {
		return publicError(err)
	}
	return send(stream, &queryv1.CountActorsResponse{Count: uint64(n)})
}

// public returns an actor without its hidden fields.
func (s selection) public(a query.Stored) (*queryv1.Actor, error) {
	column.Hide(a.State.ProtoReflect(), s.types)
	state := new(anypb.Any)
	err := anypb.MarshalFrom(state, a.State, proto.MarshalOptions{AllowPartial: true})
	return &queryv1.Actor{Key: a.Key, State: state}, err
}
