// Package hosts checks for which host names an HTTP server answers.
//
// The check prevents DNS rebinding: A web page lets its own name resolve to a loopback address, and then calls local
// servers from the visitor's browser. Only the host name in the request reveals such an attack.
package hosts

import (
	"net"
	"net/netip"
	"slices"
	"strings"
)

// Allows reports whether a server for local clients and for these names answers a request for a host, which can have a
// port. It always allows localhost and IP addresses, because they need no DNS.
func Allows(host string, names ...string) bool {
	name := host
	if bare, _, err := net.SplitHostPort(host); err == nil {
		name = bare
	}
	name = strings.ToLower(strings.TrimSuffix(name, "."))
	if name == "" || name == "localhost" || strings.HasSuffix(name, ".localhost") {
		return true
	}
	if _, err := netip.ParseAddr(strings.Trim(name, "[]")); err == nil {
		return true
	}
	return slices.ContainsFunc(names, func(known string) bool {
		return strings.EqualFold(strings.TrimSuffix(known, "."), name)
	})
}

// IsLoopback reports whether only this machine can reach a listener on the host.
func IsLoopback(host string) bool {
	ip, err := netip.ParseAddr(host)
	return host == "localhost" || (err == nil && ip.Unmap().IsLoopback())
}
