// Package servertls checks and prepares the TLS configurations that users give to the servers of a node.
package servertls

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"slices"
)

// Check returns an error if the configuration that a user passes to WithTLS has no certificate, or accepts the
// certificates of too many clients.
func Check(c *tls.Config) error {
	if c == nil || !HasCertificate(c) {
		return errors.New("the config of WithTLS has no certificate")
	}
	if TrustsAllAuthorities(c) {
		return errors.New("the config of WithTLS verifies clients and has no ClientCAs: without it, the certificates of " +
			"every authority that the system trusts are valid")
	}
	return nil
}

// HasCertificate reports whether a server with this configuration has a certificate to show.
func HasCertificate(c *tls.Config) bool {
	return len(c.Certificates) > 0 || c.GetCertificate != nil || c.GetConfigForClient != nil
}

// TrustsAllAuthorities reports whether a server verifies its clients, but accepts the certificates of every authority
// that the system trusts.
func TrustsAllAuthorities(c *tls.Config) bool {
	return c.ClientAuth >= tls.VerifyClientCertIfGiven && c.ClientCAs == nil && c.GetConfigForClient == nil
}

// HasVerifier reports whether the user has a function that verifies the certificates of peers.
func HasVerifier(c *tls.Config) bool {
	return c.VerifyPeerCertificate != nil || c.VerifyConnection != nil
}

// HasSystemRoots reports whether a pool has all authorities of the system, as one that began as x509.SystemCertPool does.
func HasSystemRoots(pool *x509.CertPool) bool {
	system, err := x509.SystemCertPool()
	if err != nil || system.Equal(x509.NewCertPool()) {
		return false
	}
	//lint:ignore SA1019 The lists lack the roots only where the operating system verifies certificates. Equal covers that case.
	public, own := system.Subjects(), pool.Subjects()
	if len(public) == 0 {
		return pool.Equal(system)
	}
	isMissing := func(subject []byte) bool {
		return !slices.ContainsFunc(own, func(other []byte) bool { return bytes.Equal(other, subject) })
	}
	return !slices.ContainsFunc(public, isMissing)
}
