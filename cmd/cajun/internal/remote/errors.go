package remote

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"sync/atomic"
	"syscall"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/cmd/cajun/internal/human"
)

// ErrNotPermitted means that the console has refused the caller.
var ErrNotPermitted = errors.New("not permitted")

// foreignError is an answer that no console gives.
type foreignError struct {
	status   int
	needsTLS bool
}

func (e *foreignError) Error() string { return fmt.Sprintf("HTTP status %d", e.status) }

// checked adds the header Authorization to requests, and refuses responses of other servers than consoles.
type checked struct {
	next                http.RoundTripper
	authorization, user string
	// ahead is how far the cluster's time is ahead of this machine's at least, or behind it.
	ahead atomic.Int64
}

// RoundTrip implements http.RoundTripper.
func (c *checked) RoundTrip(r *http.Request) (*http.Response, error) {
	r = r.Clone(r.Context())
	if c.user != "" {
		r.Header.Set("Cajun-User", c.user)
	}
	if c.authorization != "" {
		r.Header.Set("Authorization", c.authorization)
	}
	sent := time.Now()
	response, err := c.next.RoundTrip(r)
	if err != nil {
		return nil, err
	}
	if at, err := time.Parse(time.RFC3339Nano, response.Header.Get("Cajun-Time")); err == nil { // the node has read it during the request
		c.ahead.Store(int64(max(time.Until(at), 0) + min(at.Sub(sent), 0)))
	}
	content := response.Header.Get("Content-Type")
	for _, ours := range []string{"application/proto", "application/json", "application/connect+"} {
		if strings.HasPrefix(content, ours) {
			return response, nil
		}
	}
	defer response.Body.Close()
	// Servers with TLS answer a request without TLS with this status and a sentence about HTTPS.
	body, _ := io.ReadAll(io.LimitReader(response.Body, 4<<10))
	needsTLS := response.StatusCode == http.StatusBadRequest && strings.Contains(string(body), "HTTPS")
	return nil, &foreignError{response.StatusCode, needsTLS}
}

// Explain returns an error that says what to do next.
func (c *Client) Explain(err error) error {
	if err == nil || errors.Is(err, context.Canceled) {
		return err
	}
	if text := c.explainTLS(err); text != "" {
		return errors.New(text)
	}
	if foreign := new(foreignError); errors.As(err, &foreign) {
		return c.explainForeign(foreign)
	}
	if text := c.explainNetwork(err); text != "" {
		return errors.New(text)
	}
	return c.explainCode(err)
}

// isOpen reports whether a request with this error may have reached the node.
func isOpen(err error) bool {
	var op *net.OpError
	var foreign *foreignError
	switch {
	case err == nil, errors.As(err, &op) && op.Op == "dial":
		return false
	case errors.As(err, &foreign):
		return foreign.status == http.StatusBadGateway || foreign.status == http.StatusGatewayTimeout
	case errors.Is(err, io.EOF), errors.Is(err, io.ErrUnexpectedEOF), errors.Is(err, syscall.ECONNRESET):
		return true
	}
	return connect.CodeOf(err) == connect.CodeDeadlineExceeded
}

func (c *Client) explainTLS(err error) string {
	var (
		foreign   *foreignError
		unknown   x509.UnknownAuthorityError
		name      x509.HostnameError
		invalid   x509.CertificateInvalidError
		alert     tls.AlertError
		handshake tls.RecordHeaderError
		text      = err.Error()
	)
	switch {
	case errors.As(err, &foreign) && foreign.needsTLS, strings.Contains(text, `malformed HTTP response "\x15\x03`):
		return fmt.Sprintf("%s needs TLS: add --tls, or --ca with the file of its certificate authority", c.url.Host)
	case errors.Is(err, http.ErrSchemeMismatch), errors.As(err, &handshake):
		return fmt.Sprintf("%s does not use TLS: remove the flags for TLS, and https:// from the address", c.url.Host)
	case errors.As(err, &unknown):
		return fmt.Sprintf("the certificate of %s is signed by an unknown certificate authority: pass the CA certificate with --ca",
			c.url.Host)
	case errors.As(err, &name):
		return fmt.Sprintf("%v: use an address from the certificate, or set --tls-server-name to a name in it", name)
	case errors.As(err, &invalid):
		return fmt.Sprintf("the certificate of %s is not valid: %v", c.url.Host, invalid)
	case errors.As(err, &alert), strings.Contains(text, "remote error: tls: "):
		_, reason, _ := strings.Cut(text, "tls: ")
		return fmt.Sprintf("%s refused the TLS connection (%s): it may need a client certificate (--cert and --key)",
			c.url.Host, reason)
	}
	return ""
}

func (c *Client) explainForeign(foreign *foreignError) error {
	switch foreign.status {
	case http.StatusUnauthorized, http.StatusForbidden, http.StatusFound, http.StatusSeeOther:
		return c.denied(foreign.Error())
	case http.StatusBadGateway, http.StatusServiceUnavailable, http.StatusGatewayTimeout:
		return fmt.Errorf("a proxy at %s answers, but no node behind it (%w): try again, or call a node directly",
			c.url.Host, foreign)
	}
	return fmt.Errorf("%s answers, but it is not the dashboard of a node (%w): check the address in -a or CAJUN_ADDR",
		c.url.Host, foreign)
}

func (c *Client) explainNetwork(err error) string {
	const address = "check the address in -a or CAJUN_ADDR"
	var dns *net.DNSError
	var op *net.OpError
	switch {
	case errors.Is(err, syscall.ECONNREFUSED):
		return fmt.Sprintf("nothing listens at %s: start a node with a dashboard (console.With) there, or %s", c.url.Host, address)
	case errors.As(err, &dns) && dns.IsNotFound:
		return fmt.Sprintf("the host %s does not exist: %s", c.url.Hostname(), address)
	case errors.As(err, &op) && op.Op == "dial" && op.Timeout():
		return fmt.Sprintf("%s cannot be reached within %s: %s, and the firewall", c.url.Host,
			human.Duration(dialTimeout(c.timeout)), address)
	case errors.As(err, &op) && op.Op == "dial":
		return fmt.Sprintf("%s cannot be reached: %v: %s", c.url.Host, op.Err, address)
	case errors.Is(err, io.EOF), errors.Is(err, io.ErrUnexpectedEOF), errors.Is(err, syscall.ECONNRESET):
		return fmt.Sprintf("%s closed the connection: the node may have stopped, so try again or call another node",
			c.url.Host)
	}
	return ""
}

// explained is an error of the API with another text. connect.CodeOf returns its code.
type explained struct {
	text  string
	cause error
}

func (e *explained) Error() string { return e.text }
func (e *explained) Unwrap() error { return e.cause }

func (c *Client) explainCode(err error) error {
	text := human.Clean(err.Error())
	if failure := new(connect.Error); errors.As(err, &failure) {
		if failure.Code() == connect.CodePermissionDenied && strings.Contains(failure.Message(), "\n") { // it has code that grants the right
			return fmt.Errorf("%w by %s: %s", ErrNotPermitted, c.url.Host, human.Printable(failure.Message()))
		}
		text = human.Clean(failure.Message())
	}
	code := connect.CodeOf(err)
	text = cmp.Or(text, code.String())
	switch code {
	case connect.CodeUnauthenticated, connect.CodePermissionDenied:
		return c.denied(text)
	case connect.CodeDeadlineExceeded:
		text = fmt.Sprintf("no answer from %s within %s: try again with a longer --timeout, or call another node",
			c.url.Host, human.Duration(c.timeout))
	case connect.CodeUnimplemented:
		text = fmt.Sprintf("%s does not know this request (%s): it is not the dashboard of a node, or a node has another version",
			c.url.Host, text)
	case connect.CodeUnavailable:
		text = fmt.Sprintf("%s cannot answer now: %s", c.url.Host, text)
	}
	return &explained{text, err}
}

func (c *Client) denied(reason string) error {
	return fmt.Errorf("%w by %s (%s): set a token in CAJUN_TOKEN, or a client certificate with --cert and --key",
		ErrNotPermitted, c.url.Host, reason)
}
