package gateway

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"net/http"
	"unicode/utf8"

	"connectrpc.com/connect/v2"
)

// PrincipalHeader is the header with the principal of the call (see cajun.Principal). The function of
// WithAuthorize returns the principal. Clients of the gateway cannot set this header. Nodes of the
// cluster can, and are trusted.
const PrincipalHeader = "cajun-principal"

// Authorizer authorizes a call; see WithAuthorize.
type Authorizer func(ctx context.Context, r Request) (principal string, err error)

// Request describes a call for the function of WithAuthorize.
type Request struct {
	// Kind is the full name of the service. If the client called an alias, Kind is still the
	// declared name, so that rules for a service cannot be bypassed. Method is the name of the
	// method, or ReadState.
	Kind, Method string
	// Key is the actor's key. It is empty for the reflection and health services of the gateway,
	// whose names begin with "grpc.".
	Key string
	// Via is ViaPreview or ViaTool, and empty for other requests.
	Via string
	// Header contains the headers of the request. The function must not change them.
	Header http.Header
	// PeerAddr is the address of the client, or of a proxy.
	PeerAddr string
	// TLS describes the connection. It is nil without TLS.
	TLS *tls.ConnectionState
}

// PeerCertificate returns the verified certificate of the client, or nil. The gateway verifies
// certificates if the config of WithTLS has the ClientAuth tls.RequireAndVerifyClientCert or
// tls.VerifyClientCertIfGiven.
func (r Request) PeerCertificate() *x509.Certificate {
	if r.TLS == nil || len(r.TLS.VerifiedChains) == 0 || len(r.TLS.PeerCertificates) == 0 {
		return nil
	}
	return r.TLS.PeerCertificates[0]
}

// authorize calls the function of WithAuthorize, unless f is nil. It returns the principal of the call.
func authorize(ctx context.Context, f Authorizer, r Request) (string, error) {
	if f == nil {
		return "", nil
	}
	principal, err := f(ctx, r)
	switch {
	case err != nil:
		return "", authorizeError(err)
	case !utf8.ValidString(principal):
		return "", refuse(connect.CodeInternal, "the principal of the call is not UTF-8")
	}
	return principal, nil
}
