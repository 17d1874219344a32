package main

import (
	"context"
	"iter"
	"net/url"
	"strings"
	"time"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connectproto"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/anypb"

	"github.com/cajun-go/cajun"

	"example.com/conform/gen/suite"
)

// conformance is the actor. Each request says how the actor answers, and a part of the answer describes the request.
type conformance struct{}

func newConformance(*cajun.Self) (*conformance, error) { return new(conformance), nil }

func (*conformance) Unary(ctx context.Context, r *suite.UnaryRequest) (*suite.UnaryResponse, error) {
	payload, err := respond(ctx, r, r.GetResponseDefinition())
	if err != nil {
		return nil, err
	}
	return &suite.UnaryResponse{Payload: payload}, nil
}

func (*conformance) IdempotentUnary(ctx context.Context, r *suite.IdempotentUnaryRequest) (*suite.IdempotentUnaryResponse, error) {
	payload, err := respond(ctx, r, r.GetResponseDefinition())
	if err != nil {
		return nil, err
	}
	return &suite.IdempotentUnaryResponse{Payload: payload}, nil
}

func (*conformance) ServerStream(ctx context.Context, r *suite.ServerStreamRequest) (iter.Seq2[*suite.ServerStreamResponse, error], error) {
	seen, err := describe(ctx, r)
	if err != nil {
		return nil, err
	}
	wanted := r.GetResponseDefinition()
	return func(yield func(*suite.ServerStreamResponse, error) bool) {
		for _, data := range wanted.GetResponseData() {
			if err := pause(ctx, wanted.GetResponseDelayMs()); err != nil {
				yield(nil, err)
				return
			}
			if !yield(&suite.ServerStreamResponse{Payload: &suite.ConformancePayload{Data: data, RequestInfo: seen}}, nil) {
				return
			}
			seen = nil // only the first response describes the request
		}
		if wanted.GetError() != nil {
			yield(nil, failure(wanted.GetError(), seen))
		}
	}, nil
}

// respond returns the wanted response or error.
func respond(ctx context.Context, r proto.Message, wanted *suite.UnaryResponseDefinition) (*suite.ConformancePayload, error) {
	seen, err := describe(ctx, r)
	if err != nil {
		return nil, err
	}
	if err := pause(ctx, wanted.GetResponseDelayMs()); err != nil {
		return nil, err
	}
	if wanted.GetError() != nil {
		return nil, failure(wanted.GetError(), seen)
	}
	return &suite.ConformancePayload{Data: wanted.GetResponseData(), RequestInfo: seen}, nil
}

// describe describes the request as the actor sees it.
func describe(ctx context.Context, r proto.Message) (*suite.ConformancePayload_RequestInfo, error) {
	packed, err := anypb.New(r)
	if err != nil {
		return nil, err
	}
	call, _ := cajun.CallFrom(ctx)
	seen := &suite.ConformancePayload_RequestInfo{Requests: []*anypb.Any{packed}}
	for name, value := range call.Headers {
		seen.RequestHeaders = append(seen.RequestHeaders, &suite.Header{Name: name, Value: []string{value}})
	}
	if seen.TimeoutMs, err = timeoutMs(ctx); err != nil {
		return nil, err
	}
	if query, err := url.ParseQuery(call.Header(strings.ToLower(queryHeader))); err == nil && len(query) > 0 {
		seen.ConnectGetInfo = new(suite.ConformancePayload_ConnectGetInfo)
		for name, value := range query {
			seen.ConnectGetInfo.QueryParams = append(seen.ConnectGetInfo.QueryParams, &suite.Header{Name: name, Value: value})
		}
	}
	return seen, nil
}

// timeoutMs returns the time that the handler has got, or nil if the request has no timeout. The suite allows only 500 ms less
// than it has sent, so the way to the handler does not count: a busy machine can need longer. A deadline that is too early or too
// late still gives a wrong value.
func timeoutMs(ctx context.Context) (*int64, error) {
	call, _ := cajun.CallFrom(ctx)
	text := strings.NewReplacer("H", "h", "M", "m", "S", "s", "m", "ms", "u", "us", "n", "ns").Replace(call.Header("grpc-timeout"))
	if ms := call.Header("connect-timeout-ms"); ms != "" {
		text = ms + "ms"
	}
	deadline, ok := ctx.Deadline()
	if !ok || text == "" {
		return nil, nil
	}
	sent, err := time.ParseDuration(text)
	if err != nil {
		return nil, err
	}
	arrival, err := time.Parse(time.RFC3339Nano, call.Header(strings.ToLower(arrivalHeader)))
	if err != nil {
		return nil, err
	}
	return proto.Int64(max(time.Until(deadline), min(deadline.Sub(arrival), sent)).Milliseconds()), nil
}

// failure returns the wanted error. If seen is not nil, it becomes the last detail.
func failure(wanted *suite.Error, seen *suite.ConformancePayload_RequestInfo) error {
	details := wanted.GetDetails()
	if seen != nil {
		packed, err := anypb.New(seen)
		if err != nil {
			return err
		}
		details = append(details, packed)
	}
	failed := connect.NewError(connect.Code(wanted.GetCode()), wanted.GetMessage())
	for _, d := range details {
		detail, err := connectproto.NewErrorDetail(d)
		if err != nil {
			return err
		}
		failed = failed.WithDetail(detail)
	}
	return failed
}

// pause waits for a delay that the suite wants.
func pause(ctx context.Context, ms uint32) error {
	timer := time.NewTimer(time.Duration(ms) * time.Millisecond)
	defer timer.Stop()
	select {
	case <-timer.C:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}
