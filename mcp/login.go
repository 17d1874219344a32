package mcp

import (
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/modelcontextprotocol/go-sdk/auth"
	"github.com/modelcontextprotocol/go-sdk/oauthex"

	"github.com/cajun-go/cajun/internal/hosts"
)

// metadataPath is where clients look for the login, see RFC 9728.
const metadataPath = "/.well-known/oauth-protected-resource"

// Login tells clients where their users log in with OAuth. resource is the URL of the tools as clients see it, such as
// "https://api.example.com/mcp". issuer is the URL of the authorization server, and scopes are what clients ask it for.
//
// Login checks no tokens. The function of gateway.WithAuthorize does that: it must accept only tokens for this resource, and return an
// error with the code Unauthenticated for others.
func Login(resource, issuer string, scopes ...string) Option {
	return func(c *config) {
		at, err := loginURL(resource)
		if err == nil {
			_, err = loginURL(issuer)
		}
		for _, scope := range scopes {
			if scope == "" || strings.ContainsFunc(scope, func(r rune) bool { return r <= ' ' || r > '~' || r == '"' || r == '\\' }) {
				err = fmt.Errorf("mcp: Login got the scope %q: pass each scope by itself, without spaces and quotes", scope)
			}
		}
		if err != nil {
			c.errs = append(c.errs, err)
			return
		}
		where := url.URL{Scheme: at.Scheme, Host: at.Host, Path: metadataPath + strings.TrimSuffix(at.Path, "/")}
		c.login = &login{
			paths:      slices.Compact(slices.Sorted(slices.Values([]string{metadataPath, metadataPath + Path, where.Path}))),
			parameters: []string{fmt.Sprintf("resource_metadata=%q", &where)},
			metadata: auth.ProtectedResourceMetadataHandler(&oauthex.ProtectedResourceMetadata{Resource: resource,
				AuthorizationServers: []string{issuer}, ScopesSupported: scopes, BearerMethodsSupported: []string{"header"}}),
		}
		if len(scopes) > 0 {
			c.login.parameters = append(c.login.parameters, fmt.Sprintf("scope=%q", strings.Join(scopes, " ")))
		}
	}
}

func loginURL(text string) (*url.URL, error) {
	u, err := url.Parse(text)
	if err != nil || u.Host == "" || strings.ContainsAny(text, "?#") || (u.Scheme != "https" && (u.Scheme != "http" || !hosts.IsLoopback(u.Hostname()))) {
		return nil, fmt.Errorf("mcp: Login got %q: pass a URL with https, without a query and a fragment; http works only for this machine", text)
	}
	return u, nil
}

// login is the result of the option Login.
type login struct {
	metadata http.Handler
	// paths are those of the metadata, and parameters those of the header WWW-Authenticate.
	paths, parameters []string
}

// challenge sets the header that asks the client of r to log in. l may be nil.
func (l *login) challenge(w http.ResponseWriter, r *http.Request) {
	var parameters []string
	if r.Header.Get("Authorization") != "" {
		parameters = []string{`error="invalid_token"`}
	}
	if l != nil {
		parameters = append(parameters, l.parameters...)
	}
	w.Header().Set("WWW-Authenticate", strings.TrimSpace("Bearer "+strings.Join(parameters, ", ")))
}

// loginWriter answers with the status 401 if a tool needs a login, although the list of tools needs none.
type loginWriter struct {
	http.ResponseWriter
	login    *login
	exchange *exchange
	hasBegun bool
}

// WriteHeader implements http.ResponseWriter.
func (w *loginWriter) WriteHeader(status int) {
	w.hasBegun = true
	if w.exchange.needsLogin.Load() {
		w.login.challenge(w, w.exchange.Request)
		status = http.StatusUnauthorized
	}
	w.ResponseWriter.WriteHeader(status)
}

// Write implements http.ResponseWriter.
func (w *loginWriter) Write(p []byte) (int, error) {
	if !w.hasBegun {
		w.WriteHeader(http.StatusOK)
	}
	return w.ResponseWriter.Write(p)
}

// Flush implements http.Flusher.
func (w *loginWriter) Flush() {
	w.hasBegun = true
	_ = http.NewResponseController(w.ResponseWriter).Flush() // the client has gone
}
