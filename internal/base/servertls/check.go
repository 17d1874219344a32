// Package servertls checks and prepares the TLS configurations that users give to the servers of a node.
package servertls

import (
	"crypto/tls"
	"errors"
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
