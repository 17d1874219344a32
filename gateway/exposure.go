package gateway

import (
	"fmt"
	"net"

	"github.com/cajun-go/cajun/internal/base/hosts"
	"github.com/cajun-go/cajun/internal/base/servertls"
)

// checkAddress refuses addresses that other machines can reach without TLS, unless the user allows
// them.
func checkAddress(addr string, c *config) error {
	host, _, err := net.SplitHostPort(addr)
	if err != nil {
		return fmt.Errorf("gateway: the address %q is not host:port: %w", addr, err)
	}
	if c.tls != nil {
		if err := servertls.Check(c.tls); err != nil {
			return fmt.Errorf("gateway: %w", err)
		}
	}
	c.hosts.any = len(c.hosts.names) == 0 && (c.tls != nil || !hosts.IsLoopback(host))
	if c.tls != nil || c.insecure || hosts.IsLoopback(host) {
		return nil
	}
	return fmt.Errorf("gateway: without TLS on %q, everybody on that network could call every actor and read every call: "+
		"use WithTLS, listen on a loopback address, or allow it with WithInsecure", addr)
}
