package gateway

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"net/http"
	"time"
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
	// Kind is the full name of the service. If the client called an alias, Kind is still the declared name, so that rules for a service
	// cannot be bypassed. Method is the declared name of the method, or ReadState. Both names change as soon as the first node of a version
	// that renames them starts, so rules need both the old and the new name until then.
	Kind, Method string
	// Key is the actor's key. It is empty for the reflection and health services of the gateway,
	// whose names begin with "grpc.".
	Key string
	// Via is ViaPreview, ViaTool or ViaWatch, and empty for other requests.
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

// maxDecisions bounds the calls of the authorizer for watches and open streams that run at the same time. One change wakes all readers,
// and the authorizer may call the same actor for each of them.
const maxDecisions = 64

// decision is the last time that the authorizer has accepted a watch or a stream.
type decision struct {
	at        time.Time
	key       string
	principal string
}

// isOld reports whether the authorizer must be asked before the next reply.
func (d *decision) isOld(c *config, now time.Time) bool {
	return c.authorize != nil && now.Sub(d.at) >= c.reauthorize
}

// renew returns the principal of the decision. It asks the authorizer if the decision is old.
func (d *decision) renew(ctx context.Context, c *caller, r Request) (string, error) {
	if c.config.authorize == nil || (r.Key == d.key && !d.isOld(c.config, time.Now())) {
		return d.principal, nil
	}
	select {
	case c.deciding <- struct{}{}:
		defer func() { <-c.deciding }()
	case <-ctx.Done():
		return "", authorizeError(ctx.Err())
	}
	asked := time.Now()
	principal, err := authorize(ctx, c.config.authorize, r)
	*d = (decision{})
	if err == nil {
		*d = decision{at: asked, key: r.Key, principal: principal}
	}
	return principal, err
}

// authorize returns the principal of a call, or of one pass of a watch.
func (c *caller) authorize(ctx context.Context, in *inbound, r Request) (string, error) {
	if in.pass != nil {
		return in.pass.watch.decision.renew(ctx, c, r)
	}
	return authorize(ctx, c.config.authorize, r)
}
