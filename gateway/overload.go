package gateway

import (
	"context"
	"maps"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/internal/schema"
	"github.com/cajun-go/cajun/runtime/dispatch"
)

// This file refuses calls before their requests are decoded. In a flood, most requests are refused, so their cost decides how much
// processor time is left for the others.

// admit reports whether a call with a key in its path or header goes on. Otherwise it has written the refusal.
func (h *handler) admit(t *transfer, r *http.Request, m *schema.Method, key string) bool {
	f, isKnown := formOf(r)
	d := dispatch.Of(h.node)
	spec := m.SpecOf(f.isBinary)
	if !isKnown || !d.MayRefuse(spec) {
		return true
	}
	timeout, isValid := f.timeout(r.Header)
	// Interceptors see each call of the node, and may answer it or change its deadline. A client that still sends a large body could get
	// a reset in place of the outcome.
	if !isValid || len(h.config.interceptors) > 0 || (f.isGet && !m.NoSideEffects()) || r.ContentLength > maxDrain {
		return true
	}
	fail := d.Refusal(r.Context(), dispatch.Arrival{Method: spec, Key: key, Timeout: timeout})
	if fail != nil {
		known := refusalKey{form: f}
		for _, d := range fail.Details { // clients get a fixed text
			known.details += string(d.Value)
		}
		h.refusals.get(known, func(w http.ResponseWriter) { h.fail(w, r, publicError(fail.Err())) }).writeTo(t)
	}
	return fail == nil
}

// withClient tells the admission control about a request.
func (in *inbound) withClient(ctx context.Context) context.Context {
	return dispatch.WithClient(ctx, in.response.place.isCrowded())
}

// callForm is how a client sends a call with one reply.
type callForm struct {
	contentType             string
	isGet, isGRPC, isBinary bool
}

// formOf returns the form of a request, and false for streams and for all that is unusual.
func formOf(r *http.Request) (callForm, bool) {
	if r.Method == http.MethodGet {
		encoding := r.URL.Query().Get("encoding")
		f := callForm{isGet: true, isBinary: encoding == connect.CodecNameProto}
		return f, (f.isBinary || encoding == connect.CodecNameJSON) && r.Header.Get("Content-Type") == ""
	}
	f := callForm{contentType: r.Header.Get("Content-Type")}
	switch f.contentType {
	case "application/json", "application/json; charset=utf-8":
	case "application/proto":
		f.isBinary = true
	case "application/grpc", "application/grpc+proto", "application/grpc-web", "application/grpc-web+proto":
		f.isGRPC = true
		f.isBinary = true
	case "application/grpc+json", "application/grpc-web+json":
		f.isGRPC = true
	default:
		return callForm{}, false
	}
	return f, r.Method == http.MethodPost
}

// timeout returns the timeout of a request, or 0 without one. It returns false for a value that Connect has to judge.
func (f callForm) timeout(header http.Header) (time.Duration, bool) {
	text := header.Get("Connect-Timeout-Ms")
	unit := time.Millisecond
	if f.isGRPC {
		text = header.Get("Grpc-Timeout")
	}
	if text == "" {
		return 0, true
	}
	if last := len(text) - 1; f.isGRPC {
		i := strings.IndexByte("numSM", text[last])
		if i < 0 {
			return 0, false
		}
		text, unit = text[:last], [...]time.Duration{time.Nanosecond, time.Microsecond, time.Millisecond, time.Second, time.Minute}[i]
	}
	const maxDigits = 8 // the product cannot overflow
	n, err := strconv.ParseUint(text, 10, 32)
	if err != nil || n == 0 || len(text) > maxDigits {
		return 0, false
	}
	return time.Duration(n) * unit, true
}

// refuseWithoutSlot writes the refusal of a request that has got no slot.
func (h *handler) refuseWithoutSlot(w http.ResponseWriter, r *http.Request) {
	dispatch.Of(h.node).Actors.NoteRefusal()
	write := func(w http.ResponseWriter) {
		h.fail(w, r, noSlotError())
	}
	if f, isKnown := formOf(r); isKnown {
		h.refusals.get(refusalKey{form: f}, write).writeTo(w)
	} else {
		write(w)
	}
}

// maxRefusals bounds the responses in a refusalCache. They differ in their forms, and in their times to come back.
const maxRefusals = 512

// refusalCache has encoded refusals, because the encoding of an error costs more than the rest of a refusal.
type refusalCache struct {
	mu    sync.Mutex
	byKey map[refusalKey]*encodedRefusal
}

type refusalKey struct {
	form    callForm
	details string
}

// get returns what write has written for this key.
func (c *refusalCache) get(key refusalKey, write func(http.ResponseWriter)) *encodedRefusal {
	c.mu.Lock()
	defer c.mu.Unlock()
	e := c.byKey[key]
	if e == nil {
		if c.byKey == nil || len(c.byKey) >= maxRefusals {
			c.byKey = make(map[refusalKey]*encodedRefusal)
		}
		e = &encodedRefusal{recorded: recorded{header: make(http.Header)}}
		write(e)
		c.byKey[key] = e
	}
	return e
}

// encodedRefusal is a response that is sent many times. The headers before its status are in leading, and the trailers in header.
type encodedRefusal struct {
	recorded
	leading http.Header
}

// WriteHeader implements http.ResponseWriter.
func (e *encodedRefusal) WriteHeader(status int) {
	e.status, e.leading = status, maps.Clone(e.header)
	clear(e.header)
}

func (e *encodedRefusal) writeTo(w http.ResponseWriter) {
	header, copies := w.Header(), make([]string, 0, len(e.leading)+len(e.header))
	add := func(from http.Header) {
		for name, values := range from {
			copies = append(copies[len(copies):], values...) // a middleware may change them
			header[name] = copies[:len(values):len(values)]
		}
	}
	add(e.leading)
	w.WriteHeader(e.status)
	add(e.header)
	if e.Len() > 0 {
		_, _ = w.Write(e.Bytes()) // the client may have left
	}
}
