package gateway

import (
	"net/http"
	"slices"
	"strings"

	"connectrpc.com/connect/v2"
	connectcors "connectrpc.com/cors"
	"github.com/rs/cors"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/base/hosts"
)

// crossOrigin contains the origins of WithCORS and the headers of WithCORSHeaders.
type crossOrigin struct{ origins, headers []string }

// allowOrigins adds CORS for the origins of WithCORS.
func allowOrigins(c *config, next http.Handler) http.Handler {
	if len(c.cors.origins) == 0 {
		return next
	}
	methods := connectcors.AllowedMethods()
	if len(c.extensions) > 0 {
		methods = append(methods, http.MethodDelete) // ends a session
	}
	allow := cors.New(cors.Options{
		AllowedOrigins: c.cors.origins,
		AllowedMethods: methods,
		AllowedHeaders: slices.Concat(connectcors.AllowedHeaders(),
			[]string{KeyHeader, cajun.IdempotencyKeyHeader, "Authorization", lastEventIDHeader}, c.forward, c.cors.headers),
		ExposedHeaders: slices.Concat(connectcors.ExposedHeaders(),
			[]string{cajun.ReplayedHeader, OutcomeHeader, retryAfterHeader, pushbackTrailer}, c.cors.headers),
		MaxAge: 7200, // seconds; the maximum of browsers
	}).Handler(next)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { allow.ServeHTTP(w, sortedNames(r)) })
}

// checkOrigin refuses a request of a web page, unless WithCORS allows its origin, or the page is from the gateway's own host. That
// host must be a known one, because DNS rebinding gives a page the same host as the request.
func checkOrigin(c *config, r *http.Request) error {
	origin := r.Header.Get("Origin")
	_, host, _ := strings.Cut(origin, "://")
	if origin == "" || (host != "" && strings.EqualFold(host, r.Host) && hosts.Allows(host, c.hosts.names...)) ||
		(len(c.cors.origins) > 0 && cors.New(cors.Options{AllowedOrigins: c.cors.origins}).OriginAllowed(r)) {
		return nil
	}
	return foreignOrigin(origin)
}

func foreignOrigin(origin string) error {
	return refuse(connect.CodePermissionDenied, "the gateway does not accept web pages from %.100q: allow them with gateway.WithCORS", origin)
}

// sortedNames returns the request with the header names of a preflight in lower case and sorted.
// Browsers send them like this, and the cors package refuses all others. People who test a gateway
// with curl send them in any order.
func sortedNames(r *http.Request) *http.Request {
	const header = "Access-Control-Request-Headers"
	if r.Method != http.MethodOptions || r.Header.Get(header) == "" {
		return r
	}
	names := strings.FieldsFunc(strings.ToLower(strings.Join(r.Header.Values(header), ",")),
		func(c rune) bool { return c == ',' || c == ' ' || c == '\t' })
	slices.Sort(names)
	sorted := r.WithContext(r.Context())
	sorted.Header = r.Header.Clone()
	sorted.Header.Set(header, strings.Join(slices.Compact(names), ","))
	return sorted
}
