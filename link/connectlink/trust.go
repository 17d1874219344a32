package connectlink

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"slices"

	"github.com/cajun-go/cajun/internal/servertls"
	"github.com/cajun-go/cajun/link"
)

// This file makes both ends of a connection with TLS verify each other. A stream carries calls in both directions, so the node that was
// dialed needs as much trust as the one that dials.

// errUnverified is wrapped by the errors for configurations with which nodes cannot verify each other.
var errUnverified = errors.New("connectlink: Config.TLS (cajun.WithTLS) cannot tell the nodes of the cluster from other programs")

// verifyingClients returns a copy of cfg.TLS that verifies the nodes that dial. So do the results of its GetConfigForClient.
func verifyingClients(cfg *link.Config) (*tls.Config, error) {
	choose := cfg.TLS.GetConfigForClient
	if choose == nil {
		return requireClients(cfg.TLS, cfg)
	}

	own := cfg.TLS.Clone()
	own.GetConfigForClient = func(hello *tls.ClientHelloInfo) (*tls.Config, error) {
		chosen, err := choose(hello)
		if err != nil {
			return nil, err
		}
		return requireClients(cmp.Or(chosen, cfg.TLS), cfg)
	}
	return own, nil
}

// requireClients returns a copy of c that accepts only verified clients. c is cfg.TLS, or a result of its GetConfigForClient.
func requireClients(c *tls.Config, cfg *link.Config) (*tls.Config, error) {
	own := c.Clone()
	own.GetConfigForClient = nil // crypto/tls calls only that of the listener
	own.ClientCAs = cmp.Or(c.ClientCAs, cfg.TLS.ClientCAs)
	roots := cmp.Or(c.RootCAs, cfg.TLS.RootCAs)

	asksForAuthorities := c.ClientAuth >= tls.VerifyClientCertIfGiven
	if cfg.Insecure && !asksForAuthorities {
		return own, nil
	}

	// A verifier replaces the authorities only if it was written to do so. Others rely on the checks of crypto/tls.
	hasAuthorities := own.ClientCAs != nil || roots != nil
	replacesForClients := c.ClientAuth == tls.RequestClientCert || c.ClientAuth == tls.RequireAnyClientCert
	replacesForAll := c.ClientAuth == tls.NoClientCert && c.InsecureSkipVerify && !hasAuthorities
	if servertls.HasVerifier(c) && (replacesForClients || replacesForAll) {
		own.ClientAuth = tls.RequireAnyClientCert
		return own, nil
	}

	if own.ClientCAs == nil {
		if roots == nil || servertls.HasSystemRoots(roots) {
			return nil, fmt.Errorf("%w: it has no ClientCAs, and its RootCAs are missing or contain the public authorities of the system: "+
				"set ClientCAs to the authority that has signed the certificates of the nodes, see docs/tls.md", errUnverified)
		}
		own.ClientCAs = roots
	}
	if cfg.Insecure {
		return own, nil
	}

	// A configuration that was written only for a server would let the node start, and then fail each dial.
	dialsWithCertificates := c.GetClientCertificate == nil && cfg.TLS.GetClientCertificate == nil && len(c.Certificates) > 0
	if !asksForAuthorities && dialsWithCertificates && !slices.ContainsFunc(c.Certificates, allowsClients) {
		return nil, fmt.Errorf("%w: its certificate lacks the extended key usage clientAuth, so other nodes would refuse it when this "+
			"node dials: issue one for serverAuth and clientAuth, see docs/tls.md", errUnverified)
	}
	own.ClientAuth = tls.RequireAndVerifyClientCert
	return own, nil
}

// allowsClients reports false if the extended key usages of a certificate exclude clients. The handshake reports other faults.
func allowsClients(c tls.Certificate) bool {
	if len(c.Certificate) == 0 {
		return true
	}
	leaf, err := x509.ParseCertificate(c.Certificate[0])
	if err != nil || len(leaf.ExtKeyUsage) == 0 {
		return true
	}
	return slices.Contains(leaf.ExtKeyUsage, x509.ExtKeyUsageClientAuth) || slices.Contains(leaf.ExtKeyUsage, x509.ExtKeyUsageAny)
}

// checkServersAreVerified returns an error if the configuration of a dial accepts any server.
func checkServersAreVerified(c *tls.Config, cfg *link.Config) error {
	if !c.InsecureSkipVerify || servertls.HasVerifier(c) || cfg.Insecure {
		return nil
	}
	return fmt.Errorf("%w: it has InsecureSkipVerify, and neither VerifyConnection nor VerifyPeerCertificate: remove InsecureSkipVerify and "+
		"set RootCAs; if the certificates do not name the addresses of the nodes, also set ServerName, see docs/tls.md", errUnverified)
}

// checkTrust returns an error if the next connection would be refused with errUnverified, so that a node does not start with such a
// configuration. s is nil for a node that does not listen. Other errors of GetConfigForClient may pass, so each connection reports them.
func (t *transport) checkTrust(ctx context.Context, cfg *link.Config, s *server) error {
	if cfg.TLS == nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, t.dialTimeout)
	defer cancel()

	address := ""
	if s != nil {
		address = s.address
	}
	if _, err := clientTLS(ctx, cfg, address); errors.Is(err, errUnverified) {
		return err
	}
	if s == nil || s.secure.GetConfigForClient == nil {
		return nil
	}

	err := servertls.WithOwnHello(ctx, address, func(hello *tls.ClientHelloInfo) error {
		_, err := s.secure.GetConfigForClient(hello)
		return err
	})
	if errors.Is(err, errUnverified) {
		return err
	}
	return nil
}
