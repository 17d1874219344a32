package gateway

import (
	"bytes"
	"net/http"

	"github.com/cajun-go/cajun/internal/extend"
)

// recorded is a response in memory.
type recorded struct {
	bytes.Buffer
	header http.Header
	status int
}

func (r *recorded) Header() http.Header    { return r.header }
func (r *recorded) WriteHeader(status int) { r.status = status }

// record serves a request with JSON, which it changes, and returns the response. The deadline of from ends a read of its body.
func record(h *handler, from http.ResponseWriter, r *http.Request, a address, d extend.Detour) *recorded {
	got := &recorded{header: make(http.Header), status: http.StatusOK}
	r.Header.Del("Accept-Encoding")
	t := newTransfer(got, r, h.config.transferTimeout)
	defer t.end()
	full := t.input.Begin(h.budget, from, r, t)
	defer t.input.End()
	if outer, isSent := from.(*transfer); isSent {
		t.input.Slot = outer.place
	}

	if full != nil {
		h.fail(t, r, refusalOf(full))
	} else {
		h.serve(t, r, a, d)
	}
	return got
}
