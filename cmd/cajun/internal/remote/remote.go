// Package remote calls the API for operators on a node, and explains its errors.
package remote

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"os"
	"strings"
	"time"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connecthttp"

	"github.com/cajun-go/cajun/gen/cajun/admin/v1/adminv1connect"
	"github.com/cajun-go/cajun/internal/hosts"
)

const (
	// DefaultAddress is the address of a node's console unless the node sets another one.
	DefaultAddress = "127.0.0.1:9090"
	defaultPort    = "9090"
	// maxReply is the maximum size of a reply.
	maxReply = 64 << 20
)

// Config describes how to reach the console of a node.
type Config struct {
	// Address is host:port, a host, or a URL.
	Address string
	// TLS encrypts the connection. The fields below imply it.
	TLS bool
	// Authority, Certificate and Key name PEM files. Without an Authority, the system's authorities are used.
	Authority, Certificate, Key string
	// ServerName is the name in the server's certificate, if it differs from the host of the address.
	ServerName string
	// Token is sent in the header Authorization, as a bearer token unless it contains another scheme.
	Token string
	// User is the name of the person, for the events of changes.
	User string
	// Timeout limits each call, except streams.
	Timeout time.Duration
}

// Client calls the console of a node. Use Call, so that calls have a timeout.
type Client struct {
	adminv1connect.AdminServiceClient
	adminv1connect.CollectionServiceClient
	adminv1connect.HomeServiceClient
	adminv1connect.QueueServiceClient
	adminv1connect.LiveServiceClient
	adminv1connect.DropServiceClient
	adminv1connect.ProcessServiceClient
	adminv1connect.VersionServiceClient
	adminv1connect.BulkServiceClient
	url     *url.URL
	timeout time.Duration
	http    *http.Transport
	checked *checked
}

// New returns a client. It does not connect.
func New(c Config) (*Client, error) {
	secure := c.TLS || c.Authority != "" || c.Certificate != "" || c.Key != "" || c.ServerName != ""
	to, err := c.endpoint(secure)
	if err != nil {
		return nil, err
	}
	transport := &http.Transport{
		Proxy:               http.ProxyFromEnvironment,
		DialContext:         (&net.Dialer{Timeout: dialTimeout(c.Timeout)}).DialContext,
		TLSHandshakeTimeout: c.Timeout,
		ForceAttemptHTTP2:   true,
	}
	if to.Scheme == "https" {
		transport.TLSClientConfig, err = c.tls()
		if err != nil {
			return nil, err
		}
	}
	check := &checked{next: transport, authorization: authorization(c.Token), user: url.PathEscape(c.User)}
	client := &http.Client{
		Transport: check,
		// A redirect leads to a login page, and never to a console.
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
	calls := connect.NewClient(connecthttp.NewTransport(client, to.String(), connecthttp.WithReadMaxBytes(maxReply)))
	return &Client{adminv1connect.NewAdminServiceClient(calls), adminv1connect.NewCollectionServiceClient(calls), adminv1connect.NewHomeServiceClient(calls),
		adminv1connect.NewQueueServiceClient(calls), adminv1connect.NewLiveServiceClient(calls), adminv1connect.NewDropServiceClient(calls),
		adminv1connect.NewProcessServiceClient(calls), adminv1connect.NewVersionServiceClient(calls), adminv1connect.NewBulkServiceClient(calls),
		to, c.Timeout, transport, check}, nil
}

// dialTimeout is shorter than the timeout of a call, so that the error tells an unreachable host from a slow answer.
func dialTimeout(call time.Duration) time.Duration { return call / 2 }

// Ahead returns how far the cluster's time was ahead of this machine's in the latest reply. It is 0 if the node does not tell its time.
func (c *Client) Ahead() time.Duration { return time.Duration(c.checked.ahead.Load()) }

// Close closes the connections.
func (c *Client) Close() { c.http.CloseIdleConnections() }

// Call makes a call that is not a stream. Its errors say what to do next.
func Call[Q, R any](
	ctx context.Context, c *Client, method func(context.Context, *Q) (*R, error), request *Q,
) (*R, error) {
	ctx, cancel := c.Limit(ctx)
	defer cancel()
	reply, err := method(ctx, request)
	return reply, c.Explain(err)
}

// Change is Call for a request that changes the cluster. If it is unknown whether the change was made, the error says so.
func Change[Q, R any](
	ctx context.Context, c *Client, method func(context.Context, *Q) (*R, error), request *Q,
) (*R, error) {
	open := false
	reply, err := Call(ctx, c, func(ctx context.Context, request *Q) (*R, error) {
		reply, err := method(ctx, request)
		open = isOpen(err)
		return reply, err
	}, request)
	if open {
		err = fmt.Errorf("%w (%w)", err, ErrMayBeMade)
	}
	return reply, err
}

// ErrMayBeMade is part of the error of a change whose reply is missing.
var ErrMayBeMade = errors.New("the change may have been made")

// Timeout returns the time limit of a call.
func (c *Client) Timeout() time.Duration { return c.timeout }

// Limit returns a context that ends after the timeout of a call.
func (c *Client) Limit(ctx context.Context) (context.Context, context.CancelFunc) {
	return context.WithTimeout(ctx, c.timeout)
}

// Host returns the host and the port of the console.
func (c *Client) Host() string { return c.url.Host }

// endpoint returns the URL of the console.
func (c Config) endpoint(secure bool) (*url.URL, error) {
	address := strings.TrimSuffix(c.Address, "/")
	scheme := "http"
	if secure {
		scheme = "https"
	}
	explicit := strings.Contains(address, "://")
	if !explicit {
		if ip := net.ParseIP(address); ip != nil && ip.To4() == nil {
			address = "[" + address + "]"
		}
		address = scheme + "://" + address
	}
	to, err := url.Parse(address)
	if err != nil || to.Host == "" || (to.Scheme != "http" && to.Scheme != "https") {
		return nil, fmt.Errorf("%q is not the address of a dashboard: write host:port, such as %s",
			c.Address[strings.LastIndex(c.Address, "@")+1:], DefaultAddress)
	}
	if secure && to.Scheme == "http" {
		return nil, fmt.Errorf("the address %s excludes TLS, and a flag for TLS is set: write https://", to.Redacted())
	}
	if to.Hostname() == "" {
		to.Host = "localhost" + to.Host
	}
	if !explicit && to.Port() == "" {
		to.Host += ":" + defaultPort
	}
	if c.Token != "" && !explicit && to.Scheme == "http" && !hosts.IsLoopback(to.Hostname()) {
		return nil, fmt.Errorf("the token was not sent, because the connection to %s is not encrypted: "+
			"add --tls, or write http:// before the address if the network is safe", to.Host)
	}
	return to, nil
}

func (c Config) tls() (*tls.Config, error) {
	config, err := ClientTLS(c.Authority, c.Certificate, c.Key)
	if errors.Is(err, errNoPair) {
		return nil, fmt.Errorf("%w: set both --cert and --key", err)
	}
	if err != nil {
		return nil, err
	}
	config.ServerName = c.ServerName
	return config, nil
}

var errNoPair = errors.New("a client certificate needs its key")

// ClientTLS returns a configuration with the certificates in these files. Each can be empty, but a client certificate
// needs its key.
func ClientTLS(authority, certificate, key string) (*tls.Config, error) {
	config := new(tls.Config)
	if authority != "" {
		pem, err := os.ReadFile(authority)
		if err != nil {
			return nil, fmt.Errorf("the certificate authority cannot be read: %w", err)
		}
		config.RootCAs = x509.NewCertPool()
		if !config.RootCAs.AppendCertsFromPEM(pem) {
			return nil, fmt.Errorf("%s contains no certificate in PEM format", authority)
		}
	}
	if (certificate == "") != (key == "") {
		return nil, errNoPair
	}
	if certificate != "" {
		pair, err := tls.LoadX509KeyPair(certificate, key)
		if err != nil {
			return nil, fmt.Errorf("the client certificate cannot be used: %w", err)
		}
		config.Certificates = []tls.Certificate{pair}
	}
	return config, nil
}

// authorization returns the header for a token. A token with a space has its own scheme, such as "Basic dTpw".
func authorization(token string) string {
	if token == "" || strings.Contains(token, " ") {
		return token
	}
	return "Bearer " + token
}
