package gateway

import (
	"net/http"
	"slices"
	"strings"

	connectcors "connectrpc.com/cors"
	"github.com/rs/cors"

	"github.com/cajun-go/cajun"
)

// crossOrigin contains the origins of WithCORS, the headers of WithCORSHeaders and the cookies of WithIgnoredCookies.
type crossOrigin struct{ origins, headers, cookies []string }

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

// allowsOrigin reports whether one of the origins or patterns of WithCORS matches the origin of a request.
func allowsOrigin(origins []string, r *http.Request) bool {
	return len(origins) > 0 && cors.New(cors.Options{AllowedOrigins: origins}).OriginAllowed(r)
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
