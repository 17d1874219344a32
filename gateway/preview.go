package gateway

import (
	"bytes"
	"context"
	"encoding/json"
	"maps"
	"mime"
	"net/http"
	"strings"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/effect"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/runtime/engine"
)

// These are the path prefixes of dry runs. A header would be unsafe, because an old gateway or a proxy could drop it, and so execute the
// call.
const (
	previewPrefix  = "/preview"   // and the path of the call
	approvedPrefix = "/approved/" // and the ID of the effect, and the path of the call
)

// These are the values of Request.Via.
const (
	// ViaPreview is for the paths /preview and /approved.
	ViaPreview = "preview"
	// ViaTool is for package mcp.
	ViaTool = "tool"
)

// WithPreviews serves dry runs at /preview and their approvals at /approved (see docs/preview.md). mcp.Serve includes it.
//
// A dry run shows the changed fields of each actor for which the authorizer allows the method ReadState. It also lets a client run handlers
// without leaving a trace, for example without counting wrong passwords. Reject such methods if Request.Via is ViaPreview.
func WithPreviews() Option { return optionFunc(func(c *config) { c.previews = true }) }

// cutPreview returns the parts of the path of a preview. ok is false for other paths.
func cutPreview(r *http.Request) (approved, path string, ok bool) {
	full := r.URL.EscapedPath()
	path, ok = strings.CutPrefix(full, approvedPrefix)
	if ok {
		approved, path, _ = strings.Cut(path, "/")
		path = "/" + path
		ok = approved != ""
	} else {
		path, ok = strings.CutPrefix(full, previewPrefix)
	}
	return approved, path, ok && strings.HasPrefix(path, "/") && strings.Count(path, "/") > 1 // services may have such names
}

// servePreview answers with the effect of a call and its reply. The status is 409 if the approved effect is not the present one.
func servePreview(h *handler, t *transfer, r *http.Request, approved, path string) {
	a, err := parseAddress(r, path)
	mediaType, _, _ := mime.ParseMediaType(r.Header.Get("Content-Type"))
	switch {
	case !h.config.previews:
		h.fail(unknownPath{t}, r, refuse(connect.CodeUnimplemented, "the gateway serves no previews: start it with gateway.WithPreviews"))
		return
	case r.Method != http.MethodPost || mediaType != "application/json":
		err = refuse(connect.CodeInvalidArgument, "a preview needs POST with the content type application/json")
	case len(r.Header.Values(cajun.IdempotencyKeyHeader)) > 0:
		err = refuse(connect.CodeInvalidArgument, "remove the header %s, because the ID of an effect works once", cajun.IdempotencyKeyHeader)
	}
	if err != nil {
		h.fail(t, r, err)
		return
	}
	var result effect.TryResult
	r = r.Clone(r.Context())
	r.Body = t
	got := record(h, t, r, a, extend.Detour{Via: ViaPreview, Call: func(ctx context.Context, c extend.DetouredCall) (_ proto.Message, err error) {
		c.Approved = approved
		result, err = engine.PartsOf(h.node).Effects().Try(ctx, c.Proposal)
		if err == nil {
			result.Effect = c.ForClient(result.Effect)
		}
		return result.Reply, err
	}})
	if got.status == http.StatusOK {
		if approved != "" && !result.IsStored {
			got.status = http.StatusConflict
		}
		wrapReply(got, result)
	}
	maps.Copy(t.Header(), got.header)
	t.WriteHeader(got.status)
	_, _ = t.Write(got.Bytes()) // the client has gone
}

// wrapReply replaces the body of a reply by an object that also has the effect.
func wrapReply(got *recorded, result effect.TryResult) {
	var answer struct {
		Effect json.RawMessage `json:"effect,omitempty"`
		Reply  json.RawMessage `json:"reply,omitempty"`
		Stored bool            `json:"stored"`
	}
	answer.Stored = result.IsStored
	if result.Reply != nil {
		answer.Reply = bytes.Clone(got.Bytes())
	}
	if result.IsReplayed {
		got.header.Set(cajun.ReplayedHeader, "true")
	} else {
		answer.Effect, _ = protojson.Marshal(result.Effect) // it has only valid texts
	}
	got.Reset()
	got.header.Del("Content-Length")
	encoder := json.NewEncoder(got)
	encoder.SetIndent("", "  ")
	_ = encoder.Encode(answer) // both parts are JSON
}
