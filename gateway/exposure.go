package gateway

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"

	"github.com/cajun-go/cajun/internal/hosts"
	"github.com/cajun-go/cajun/internal/servertls"
)

// This file keeps a gateway from serving everybody who can reach it, unless the program asks for that.

// errOpen is wrapped by the errors for a gateway with TLS that would accept any client.
var errOpen = errors.New("everybody on the network could call every actor")

// checkAddress refuses an address that other machines can reach, unless the gateway has TLS and knows its clients, or WithInsecure. It
// completes c for the address.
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

	switch {
	case c.insecure || hosts.IsLoopback(host):
		return nil
	case c.tls == nil:
		return fmt.Errorf("gateway: without TLS on %q, everybody on that network could call every actor and read every call: "+
			"use WithTLS and WithAuthorize, listen on a loopback address, or allow it with WithInsecure", addr)
	case c.authorize != nil:
		return nil
	}

	if err := requireKnownClients(addr, c); err != nil {
		return fmt.Errorf("gateway: on %q, %w", addr, err)
	}
	return nil
}

// requireKnownClients returns an error unless TLS admits only verified clients. GetConfigForClient can return another configuration for
// each connection, so each of them is checked, too.
func requireKnownClients(addr string, c *config) error {
	given := c.tls
	if given.GetConfigForClient == nil {
		return checkClientAuth(given)
	}

	c.tls = given.Clone()
	c.tls.GetConfigForClient = func(hello *tls.ClientHelloInfo) (*tls.Config, error) {
		chosen, err := given.GetConfigForClient(hello)
		if err != nil {
			return nil, err
		}
		used := cmp.Or(chosen, given)
		if len(used.Certificates) == 0 && used.GetCertificate == nil {
			return nil, errors.New("GetConfigForClient has returned no certificate")
		}
		return chosen, checkClientAuth(used)
	}

	// Other errors of the function may pass, or concern only this server name. Each connection reports them.
	ctx, cancel := context.WithTimeout(context.Background(), c.headerTimeout)
	defer cancel()
	err := servertls.WithOwnHello(ctx, cmp.Or(c.advertise, addr), func(hello *tls.ClientHelloInfo) error {
		_, err := c.tls.GetConfigForClient(hello)
		return err
	})
	if errors.Is(err, errOpen) {
		return err
	}
	return nil
}

// checkClientAuth returns an error unless a handshake with this configuration needs a certificate that the program trusts.
func checkClientAuth(c *tls.Config) error {
	var reason string
	switch c.ClientAuth {
	case tls.RequireAndVerifyClientCert:
		// A verifier may narrow public authorities down to certain names.
		isPrivate := c.ClientCAs != nil && !servertls.HasSystemRoots(c.ClientCAs)
		if isPrivate || servertls.HasVerifier(c) {
			return nil
		}
		reason = "its ClientCAs are missing or contain the public authorities of the system"
	case tls.RequireAnyClientCert:
		if servertls.HasVerifier(c) {
			return nil
		}
		reason = "it accepts any certificate, without VerifyConnection or VerifyPeerCertificate"
	default:
		reason = fmt.Sprintf("its ClientAuth %v accepts clients without a certificate", c.ClientAuth)
	}
	return fmt.Errorf("%w, because there is no authorizer, and the config of WithTLS does not verify clients: %s: add WithAuthorize, "+
		"set tls.RequireAndVerifyClientCert and your own ClientCAs, or allow it with WithInsecure", errOpen, reason)
}
