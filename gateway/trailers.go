package gateway

import (
	"net/http"
	"strings"
)

// This file decides which failed calls the retry policy of a gRPC client may retry. A client never retries after it has received
// response headers (gRFC A6). So an error that is safe to retry is a single HEADERS frame that ends the stream, which gRPC calls
// Trailers-Only. Each other error follows a frame with headers.

// isGRPC reports whether a request is a call of gRPC, and not of gRPC-Web or Connect.
func isGRPC(r *http.Request) bool {
	protocol, _, _ := strings.Cut(r.Header.Get("Content-Type"), "+")
	return protocol == "application/grpc" && r.Method == http.MethodPost
}

// announceOutcome adds an outcome to a response that has not begun. It reports whether the response must be Trailers-Only.
func announceOutcome(response http.Header, r *http.Request, outcome string) (isTrailersOnly bool) {
	response.Set(OutcomeHeader, outcome)
	if !isGRPC(r) {
		return false
	}
	if outcome == "NOT_EXECUTED" || outcome == "NOT_COMMITTED" {
		return true
	}

	// Clients see all of a Trailers-Only response as trailers. With this copy, they find each outcome there.
	response.Set(http.TrailerPrefix+OutcomeHeader, outcome)
	return false
}

// writeTrailersOnly sends the trailers of a response among its headers. net/http ends the stream with that frame only if the response
// is never flushed.
func writeTrailersOnly(w http.ResponseWriter) {
	header := w.Header()
	for name, values := range header {
		plain, isTrailer := strings.CutPrefix(name, http.TrailerPrefix)
		if !isTrailer {
			continue
		}
		plain = http.CanonicalHeaderKey(plain)
		header[plain] = append(header[plain], values...)
		delete(header, name)
	}
	delete(header, "Trailer")
	header["Content-Length"] = nil // otherwise net/http adds one

	w.WriteHeader(http.StatusOK)
}

// heldHeaders lets Connect write an error of gRPC without sending the headers.
type heldHeaders struct{ http.ResponseWriter }

// WriteHeader implements http.ResponseWriter.
func (heldHeaders) WriteHeader(int) {}
