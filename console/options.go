package console

import (
	"crypto/tls"
	"errors"
	"fmt"
	"net"

	"github.com/cajun-go/cajun/internal/hosts"
	"github.com/cajun-go/cajun/internal/servertls"
)

// Option configures the dashboard.
type Option interface{ apply(*config) }

type optionFunc func(*config)

func (f optionFunc) apply(c *config) { f(c) }

type config struct {
	tls       *tls.Config
	insecure  bool
	authorize Authorizer
	hosts     []string
	errs      []error
}

func newConfig(opts []Option) *config {
	c := new(config)
	for _, o := range opts {
		if o != nil {
			o.apply(c)
		}
	}
	return c
}

// WithTLS serves HTTPS only. The config contains the server's certificate. Use GetCertificate or GetConfigForClient to replace certificates
// without a restart.
func WithTLS(t *tls.Config) Option {
	return optionFunc(func(c *config) {
		if err := servertls.Check(t); err != nil {
			c.errs = append(c.errs, fmt.Errorf("console: %w", err))
		}
		c.tls = t
	})
}

// WithAuthorize calls f for each request, except /livez and /readyz. Without this option, each client is an operator with the permissions
// Data and Changes.
func WithAuthorize(f Authorizer) Option {
	return optionFunc(func(c *config) {
		if f == nil {
			c.errs = append(c.errs, errors.New("console: the function of WithAuthorize is nil"))
		}
		c.authorize = f
	})
}

// WithHosts sets further host names that a dashboard on a loopback address accepts in requests, such as the name of a proxy. It always
// accepts localhost and IP addresses. The check protects against requests from third-party web pages.
func WithHosts(names ...string) Option {
	return optionFunc(func(c *config) { c.hosts = append(c.hosts, names...) })
}

// WithInsecure allows a dashboard without TLS or without WithAuthorize on addresses that other machines can reach. Use it only in a trusted
// network or behind a proxy, because each client can then see all actors and stop all nodes.
func WithInsecure() Option { return optionFunc(func(c *config) { c.insecure = true }) }

// check returns all mistakes.
func (c *config) check(addr string) error {
	host, _, err := net.SplitHostPort(addr)
	if err != nil {
		return errors.Join(append(c.errs, fmt.Errorf("console: the address %q is not host:port: %w", addr, err))...)
	}
	if !hosts.IsLoopback(host) && !c.insecure && len(c.errs) == 0 && (c.tls == nil || c.authorize == nil) {
		return fmt.Errorf("console: other machines can reach %q, and could see all actors and stop all nodes: use WithTLS "+
			"and WithAuthorize, listen on a loopback address, or allow it with WithInsecure", addr)
	}
	return errors.Join(c.errs...)
}

// allows reports whether the console answers requests for a host name.
func (c *config) allows(addr, host string) bool {
	listen, _, _ := net.SplitHostPort(addr)
	return c.tls != nil || !hosts.IsLoopback(listen) || hosts.Allows(host, c.hosts...)
}
