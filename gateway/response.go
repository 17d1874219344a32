package gateway

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"connectrpc.com/connect/v2"
)

// response is the response to one call. Connect refuses some requests before it calls the gateway, for example because
// of an unknown compression. The gateway then writes the error in place of Connect, with the outcome.
type response struct {
	*transfer
	// refusal keeps what Connect writes before it calls the gateway. It is nil afterwards.
	refusal *refusal
	begun   bool // the headers were sent
	// isTrailersOnly is true if the call has failed, and gRPC clients may retry it. Nothing is sent until Connect has returned.
	isTrailersOnly bool
}

// refusal is what Connect has written to refuse a request.
type refusal struct {
	status int // 0 if there is only a body
	body   bytes.Buffer
}

// accepted is called when Connect calls the gateway.
func (r *response) accepted() { r.refusal = nil }

// setOutcome adds the outcome of a failed call.
func (r *response) setOutcome(ctx context.Context, request *http.Request, outcome string) {
	if !r.begun {
		r.isTrailersOnly = announceOutcome(r.Header(), request, outcome)
	} else if info, ok := connect.CallInfoForServerContext(ctx); ok {
		info.ResponseTrailer().Set(OutcomeHeader, outcome)
	}
}

// WriteHeader implements http.ResponseWriter.
func (r *response) WriteHeader(status int) {
	if r.refusal != nil {
		r.refusal.status = status
		return
	}
	r.begun = true
	r.transfer.WriteHeader(status)
}

// Write implements http.ResponseWriter.
func (r *response) Write(p []byte) (int, error) {
	if r.refusal != nil {
		return r.refusal.body.Write(p)
	}
	r.begun = true
	return r.transfer.Write(p)
}

// Flush implements http.Flusher.
func (r *response) Flush() {
	if r.refusal == nil && !r.isTrailersOnly {
		r.begun = true
		r.transfer.Flush()
	}
}

// prefixSize is the length of the flags and the size before each message of a stream.
const prefixSize = 5

// error returns the error that Connect has written, and removes it from the headers. ok is false if Connect has written
// only a status.
func (f *refusal) error(header http.Header) (code connect.Code, message string, ok bool) {
	for name, values := range header {
		switch strings.TrimPrefix(name, http.TrailerPrefix) { // gRPC
		case "Grpc-Status":
			n, err := strconv.ParseUint(values[0], 10, 32)
			code = connect.Code(n)
			ok = err == nil
		case "Grpc-Message":
			message, _ = url.PathUnescape(values[0])
		default:
			continue
		}
		delete(header, name)
	}
	if ok || (f.status != 0 && f.body.Len() == 0) {
		return code, message, ok
	}
	type wireError struct {
		Code    connect.Code
		Message string
	}
	var wire struct {
		wireError            // a call
		Error     *wireError // the end of a stream
	}
	body := f.body.Bytes()
	if len(body) > prefixSize && body[0] != '{' {
		body = body[prefixSize:]
	}
	if json.Unmarshal(body, &wire) != nil { // for example a long text in a stream, which is compressed
		return connect.CodeInvalidArgument, "the headers of the request are invalid", true
	}
	if wire.Error != nil {
		wire.wireError = *wire.Error
	}
	return wire.Code, wire.Message, true
}

// whyRefused returns the text for a request that Connect has refused with only a status.
func whyRefused(status int, header http.Header, r *http.Request) string {
	switch {
	case status == http.StatusMethodNotAllowed:
		return fmt.Sprintf("call the method with %s instead of %s", header.Get("Allow"), r.Method)
	case status == http.StatusHTTPVersionNotSupported:
		return "the method has streams in both directions: call it over HTTP/2"
	case status != http.StatusUnsupportedMediaType:
		return http.StatusText(status)
	case r.Method != http.MethodGet:
		own := slices.DeleteFunc(strings.Split(header.Get("Accept-Post"), ", "), func(accepted string) bool {
			return strings.Contains(accepted, ";") || strings.Contains(accepted, "grpc")
		})
		return fmt.Sprintf("the method does not accept the content type %.100q: send the header Content-Type: %s, or a "+
			"content type of gRPC", r.Header.Get("Content-Type"), strings.Join(own, " or "))
	}
	const example = ", for example encoding=json and message={}" // without &, which JSON would escape
	switch encoding := r.URL.Query().Get("encoding"); encoding {
	case "":
		return "a GET request needs the encoding and the message in the query" + example
	case connect.CodecNameJSON, connect.CodecNameProto:
		return "a GET request has no body: send the message in the query" + example
	default:
		return fmt.Sprintf("the gateway does not know the encoding %.100q: send encoding=json or encoding=proto", encoding)
	}
}

// withStatus writes an error with another HTTP status.
type withStatus struct {
	http.ResponseWriter
	status int
}

// WriteHeader implements http.ResponseWriter.
func (w withStatus) WriteHeader(int) { w.ResponseWriter.WriteHeader(w.status) }

// unknownPath writes the error of a call to an unknown service or method. Clients of Connect expect the status 404 for
// it, with the code unimplemented.
type unknownPath struct{ http.ResponseWriter }

// WriteHeader implements http.ResponseWriter.
func (u unknownPath) WriteHeader(status int) {
	if status == http.StatusNotImplemented {
		status = http.StatusNotFound
	}
	u.ResponseWriter.WriteHeader(status)
}
