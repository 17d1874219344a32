package gateway

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io"
	"net/http"
	"strings"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/schema"
)

func startExtensions(h *handler, n *cajun.Node) (err error) {
	h.extensions = make(map[string]extend.ExtensionHandler)
	for _, e := range h.config.extensions {
		if h.extensions[e.Path] != nil {
			return fmt.Errorf("gateway: two options serve %s: remove one", e.Path)
		}
		h.extensions[e.Path], err = e.Start(n, port{h})
		if err != nil {
			return err
		}
	}
	return nil
}

// serveExtension serves the request if its path belongs to an extension, and reports that.
func serveExtension(h *handler, t *transfer, r *http.Request) bool {
	for _, e := range h.config.extensions {
		if document := e.Documents[r.URL.Path]; document != nil {
			document.ServeHTTP(t, r)
			return true
		}
	}
	extension := h.extensions[strings.TrimSuffix(r.URL.Path, "/")]
	if extension == nil {
		return false
	}
	if err := checkOrigin(h.config, r); err != nil {
		h.fail(t, r, err)
		return true
	}
	r = r.WithContext(t.input.Context(r.Context()))
	r.Body = &t.input
	extension.ServeHTTP(t, r)
	return true
}

// port implements extend.Port.
type port struct{ handler *handler }

func (p port) HasAuthorizer() bool { return p.handler.config.authorize != nil }
func (p port) MaxMessage() int     { return p.handler.config.maxMessage }

func (p port) Methods(ctx context.Context, name string) (*schema.Kind, []*schema.Method, error) {
	kind, err := p.handler.node.Kind(ctx, name)
	if err != nil || isHidden(kind) {
		return kind, nil, err
	}
	return kind, publicMethods(kind), nil
}

func (p port) Call(ctx context.Context, r *http.Request, kind, method, key string, request []byte, d extend.Detour) ([]byte, error) {
	inner := r.Clone(ctx)
	inner.Method, inner.Body, inner.ContentLength = http.MethodPost, io.NopCloser(bytes.NewReader(request)), int64(len(request))
	for _, name := range []string{"Content-Encoding", "Content-Length", "Connect-Timeout-Ms", "Connect-Protocol-Version", cajun.IdempotencyKeyHeader, KeyHeader} {
		inner.Header.Del(name)
	}
	inner.Header.Set("Content-Type", "application/json")
	got := record(p.handler, new(recorded), inner, address{service: kind, method: method, key: key, keyed: key != ""}, d)
	if got.status == http.StatusOK {
		return got.Bytes(), nil
	}
	code, message, _ := (&refusal{status: got.status, body: got.Buffer}).error(got.header)
	outcome := cajunv1.Outcome(cajunv1.Outcome_value["OUTCOME_"+got.header.Get(OutcomeHeader)])
	return nil, withRetryAfter(withOutcome(connect.NewError(code, message), outcome), got.header)
}

// ToolsService is the Kind of the Request for a list of tools. The Key is empty.
const ToolsService = "cajun.gateway.Tools"

func (p port) Admit(r *http.Request) error {
	var principal string
	_, err := p.Call(r.Context(), r, ToolsService, "List", "", []byte("{}"), extend.Detour{Via: ViaTool, Principal: &principal})
	r.Header.Set(PrincipalHeader, principal)
	return err
}

// admission is the method behind Admit, which does nothing.
func admission() connect.Method {
	return connect.Method{Spec: connect.Spec{Procedure: "/" + ToolsService + "/List", IdempotencyLevel: connect.IdempotencyNoSideEffects},
		Handler: func(_ context.Context, _ connect.Spec, stream connect.ServerStream) error {
			receiveErr := stream.Receive(new(emptypb.Empty))
			sendErr := stream.Send(new(emptypb.Empty))
			return cmp.Or(receiveErr, sendErr)
		}}
}
