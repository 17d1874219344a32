package gateway

import (
	"context"
	"fmt"
	"io"
	"math"
	"math/rand/v2"
	"net/http"
	"net/url"
	"strings"
	"unicode/utf8"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connecthttp"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	watchv1 "github.com/cajun-go/cajun/gen/cajun/watch/v1"
	"github.com/cajun-go/cajun/internal/input"
)

// This file has the two ways to watch over HTTP: WatchService and server-sent events.

const (
	eventsType        = "text/event-stream"
	lastEventIDHeader = "Last-Event-ID"
)

// mountWatches adds WatchService. The user's interceptors see each watch as a call of its method, and not the stream. Replies are not
// compressed, because that would be done again for each reader.
func (h *handler) mountWatches() {
	service := watchv1.File_cajun_watch_v1_watch_proto.Services().Get(0)
	server := connect.NewServer(interceptors(h.config.logger, nil)...)
	server.Register(connect.Method{Spec: specOf(string(service.FullName()), service.Methods().Get(0)), Handler: h.serveWatches})
	connecthttp.Mount(h.own, server, connecthttp.WithReadMaxBytes(h.config.maxMessage), connecthttp.WithCompressMinBytes(math.MaxInt),
		connecthttp.WithCodecs(batchCodec{input.NewBinaryCodec(nil)}, batchCodec{input.NewJSONCodec()}), connecthttp.WithCompressors(h.kinds.gzip))
	h.describer = newDescriber()
}

// serveWatches implements WatchService.Watch.
func (h *handler) serveWatches(ctx context.Context, _ connect.Spec, stream connect.ServerStream) error {
	in, err := inboundFrom(ctx)
	if err != nil {
		return err
	}
	req := new(watchv1.WatchRequest)
	if err := in.response.receive(stream, req, h.config); err != nil {
		return err
	}
	s := &watchStream{handler: h, request: in.request, transfer: in.response.transfer, format: formatJSON,
		send: func(b *batch) error { return in.response.afterSend(stream.Send(b)) }}
	s.info, _ = connect.CallInfoForServerContext(ctx)
	if s.info.Codec == connect.CodecNameProto {
		s.format = formatBinary
	}
	if err := s.open(req.GetWatches()); err != nil {
		return err
	}
	defer s.close()
	if err := s.send(&s.batch); err != nil {
		return err
	}
	return s.run(ctx)
}

// wantsEvents reports whether a request asks for server-sent events.
func wantsEvents(r *http.Request) bool {
	first, _, _ := strings.Cut(r.Header.Get("Accept"), ",")
	mediaType, _, _ := strings.Cut(first, ";")
	return r.Method == http.MethodGet && strings.EqualFold(strings.TrimSpace(mediaType), eventsType)
}

// serveEvents serves one watch as server-sent events. An EventSource connects again after each end of the response, and stops only
// after an HTTP error. So exactly the errors that end the watch become HTTP errors.
func (h *handler) serveEvents(t *transfer, r *http.Request, a address) {
	query, err := url.ParseQuery(r.URL.RawQuery)
	message := query.Get("message")
	if err != nil || !utf8.ValidString(message) {
		h.fail(t, r, refuse(connect.CodeInvalidArgument, "the query is invalid: send the request as percent-encoded JSON in the parameter message"))
		return
	}
	s := &watchStream{handler: h, request: r, transfer: t, info: h.describer.describe(r), format: formatEvents}
	if err := s.open([]*watchv1.Watch{{Method: a.service + "/" + a.method, Key: a.key, Request: &watchv1.Watch_Json{Json: message},
		Tag: r.Header.Get(lastEventIDHeader)}}); err != nil {
		h.fail(t, r, err)
		return
	}
	defer s.close()
	first := s.watches[0].begin(r.Context())
	if first != nil && first.refusal != nil {
		h.write(unknownPath{t}, r, withOutcome(withoutStatus(first.refusal), cajunv1.Outcome_OUTCOME_NOT_EXECUTED))
		return
	}
	t.Header().Set("Content-Type", eventsType)
	t.Header().Set("Cache-Control", "no-store")
	t.Flush()
	if t.cannotFlush { // so the status is not sent yet
		h.fail(t, r, noFlush(t.ResponseWriter))
		return
	}
	head := []byte("id: " + s.watches[0].origin)
	s.send = func(b *batch) error { return writeEvents(t, head, b) }
	if first != nil {
		s.batch.entries = []entry{{update: first}}
	}
	_, _ = fmt.Fprintf(t, "retry: %d\n\n", 500+rand.N(2500)) // in ms, so that clients spread
	if s.flush() == nil && t.flush() == nil {
		_ = s.run(r.Context()) // the client connects again
	}
}

// writeEvents writes the events of a batch, which all begin with head. The heartbeat is a comment.
func writeEvents(t *transfer, head []byte, b *batch) (err error) {
	if len(b.entries) == 0 {
		_, err = io.WriteString(t, ":\n\n")
	}
	for i := 0; i < len(b.entries) && err == nil; i++ {
		_, err = t.Write(head)
		if err == nil {
			_, err = t.Write(b.entries[i].encoded)
		}
	}
	if err != nil {
		return err
	}
	return t.flush()
}

// describer has Connect describe a request that it does not serve. Only Connect can create a connecthttp.ServerInfo, in which
// interceptors find the certificate of the client.
type describer struct{ http.Handler }

// describedKey is the key of the *connect.CallInfo that a describer fills.
type describedKey struct{}

func newDescriber() describer {
	const procedure = "/cajun.gateway.Request/Describe"
	server := connect.NewServer()
	mounted := routes{}
	server.Register(connect.Method{Spec: connect.Spec{Procedure: procedure, IdempotencyLevel: connect.IdempotencyNoSideEffects},
		Handler: func(ctx context.Context, _ connect.Spec, _ connect.ServerStream) error {
			from, _ := connect.CallInfoForServerContext(ctx)
			to := ctx.Value(describedKey{}).(*connect.CallInfo)
			to.PeerAddr = from.PeerAddr
			to.Protocol = from.Protocol
			to.TransportInfo = from.TransportInfo
			return nil
		}})
	connecthttp.Mount(mounted, server)
	return describer{mounted[procedure]}
}

func (d describer) describe(r *http.Request) *connect.CallInfo {
	info := new(connect.CallInfo)
	probe := r.WithContext(context.WithValue(r.Context(), describedKey{}, info))
	probe.Method = http.MethodPost
	probe.Header = http.Header{"Content-Type": {"application/json"}}
	probe.Body = http.NoBody
	d.ServeHTTP(&recorded{header: make(http.Header)}, probe)
	probe.Method = r.Method
	return info
}
