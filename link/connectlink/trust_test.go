package connectlink

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"net/http/httptest"
	"sync/atomic"
	"testing"

	"github.com/cajun-go/cajun/link"
)

// authoritiesOf returns a pool that trusts some results of mutualTLS.
func authoritiesOf(t *testing.T, configs ...*tls.Config) *x509.CertPool {
	t.Helper()
	pool := x509.NewCertPool()
	for _, c := range configs {
		certificate, err := x509.ParseCertificate(c.Certificates[0].Certificate[0])
		if err != nil {
			t.Fatal(err)
		}
		pool.AddCert(certificate)
	}
	return pool
}

// returning returns a GetConfigForClient with a fixed result.
func returning(c *tls.Config) func(*tls.ClientHelloInfo) (*tls.Config, error) {
	return func(*tls.ClientHelloInfo) (*tls.Config, error) { return c, nil }
}

// accepts reports whether a node takes a frame from a client with these certificates.
func accepts(t *testing.T, node *testNode, roots *x509.CertPool, certificates []tls.Certificate) bool {
	t.Helper()
	client := openNode(t, "client", func(c *link.Config) {
		c.ClientOnly = true
		c.TLS = &tls.Config{RootCAs: roots, Certificates: certificates}
	})
	defer client.Close()
	return client.send(node.peer(), 1) == nil
}

func TestTLSVerifiesClients(t *testing.T) {
	cluster := mutualTLS(t)
	stranger := mutualTLS(t)
	own, roots := cluster.Certificates, cluster.RootCAs
	pinned := func(chain [][]byte, _ [][]*x509.Certificate) error {
		if len(chain) > 0 && !bytes.Equal(chain[0], own[0].Certificate[0]) {
			return errors.New("this is not the cluster's certificate")
		}
		return nil
	}
	observer := func(tls.ConnectionState) error { return nil }

	configs := map[string]*tls.Config{
		"ClientCAs before RootCAs":         {Certificates: own, ClientCAs: roots, RootCAs: authoritiesOf(t, cluster, stranger)},
		"an additional verifier":           {Certificates: own, RootCAs: roots, VerifyConnection: observer},
		"a verifier narrows the authority": {Certificates: own, RootCAs: authoritiesOf(t, cluster, stranger), VerifyPeerCertificate: pinned},
		"a verifier for both ends":         {Certificates: own, InsecureSkipVerify: true, VerifyPeerCertificate: pinned},
		"a verifier, requested":            {Certificates: own, ClientAuth: tls.RequestClientCert, VerifyPeerCertificate: pinned},
		"a verifier, required": {Certificates: own, RootCAs: stranger.RootCAs, ClientAuth: tls.RequireAnyClientCert,
			VerifyPeerCertificate: pinned},
		"a callback without a result":   {Certificates: own, RootCAs: roots, GetConfigForClient: returning(nil)},
		"a callback with a certificate": {RootCAs: roots, GetConfigForClient: returning(&tls.Config{Certificates: own})},
	}
	for mode := tls.NoClientCert; mode <= tls.RequireAndVerifyClientCert; mode++ {
		config := &tls.Config{Certificates: own, RootCAs: roots, ClientAuth: mode}
		configs[mode.String()] = config
		configs[mode.String()+" from a callback"] = &tls.Config{GetConfigForClient: returning(config)}
	}
	for name, config := range configs {
		t.Run(name, func(t *testing.T) {
			before := config.Clone()
			node := openNode(t, "node", func(c *link.Config) { c.TLS = config })
			if accepts(t, node, roots, nil) {
				t.Error("a client without a certificate is accepted")
			}
			if accepts(t, node, roots, stranger.Certificates) {
				t.Error("a client with another certificate is accepted")
			}
			if !accepts(t, node, roots, own) {
				t.Error("a client with the cluster's certificate is refused")
			}
			if config.ClientAuth != before.ClientAuth || config.ClientCAs != before.ClientCAs {
				t.Error("the caller's configuration was changed")
			}
		})
	}
}

func TestOpenRefusesTLSThatTrustsOthers(t *testing.T) {
	cluster := mutualTLS(t)
	own, roots := cluster.Certificates, cluster.RootCAs
	type test struct {
		config     *tls.Config
		clientOnly bool
	}
	tests := map[string]test{
		"no authorities":               {config: &tls.Config{Certificates: own}},
		"no authorities, verified":     {config: &tls.Config{Certificates: own, ClientAuth: tls.RequireAndVerifyClientCert}},
		"any certificate":              {config: &tls.Config{Certificates: own, ClientAuth: tls.RequireAnyClientCert}},
		"only an additional verifier":  {config: &tls.Config{Certificates: own, VerifyConnection: func(tls.ConnectionState) error { return nil }}},
		"InsecureSkipVerify":           {config: &tls.Config{Certificates: own, RootCAs: roots, InsecureSkipVerify: true}},
		"InsecureSkipVerify, a client": {config: &tls.Config{Certificates: own, InsecureSkipVerify: true}, clientOnly: true},
	}
	web := httptest.NewTLSServer(nil)
	defer web.Close()
	tests["a certificate only for servers"] = test{config: &tls.Config{Certificates: web.TLS.Certificates, RootCAs: roots}}
	if system, err := x509.SystemCertPool(); err == nil && !system.Equal(x509.NewCertPool()) {
		tests["the system's authorities"] = test{config: &tls.Config{Certificates: own, RootCAs: system}}
	}
	for name, tt := range tests {
		for _, config := range []*tls.Config{tt.config, {GetConfigForClient: returning(tt.config)}} {
			opened, err := New().Open(t.Context(), link.Config{Session: "node", Receiver: &recorder{}, TLS: config, ClientOnly: tt.clientOnly})
			if err == nil {
				_ = opened.Close()
			}
			if !errors.Is(err, errUnverified) {
				t.Errorf("%s, from a callback: %v: Open returns %v", name, config != tt.config, err)
			}
		}
	}
}

func TestLaterTLSConfigIsCheckedToo(t *testing.T) {
	cluster := mutualTLS(t)
	var current atomic.Pointer[tls.Config]
	current.Store(cluster)
	node := openNode(t, "node", func(c *link.Config) {
		c.TLS = &tls.Config{GetConfigForClient: func(*tls.ClientHelloInfo) (*tls.Config, error) { return current.Load(), nil }}
	})
	other := openNode(t, "other", func(c *link.Config) { c.TLS = cluster })

	current.Store(&tls.Config{Certificates: cluster.Certificates, InsecureSkipVerify: true})
	if accepts(t, node, cluster.RootCAs, nil) {
		t.Error("a client without a certificate is accepted")
	}
	if err := node.send(other.peer(), 1); err == nil {
		t.Error("the node dials without verification")
	}
}

func TestInsecureKeepsClientAuth(t *testing.T) {
	cluster := mutualTLS(t)
	for mode, want := range map[tls.ClientAuthType]bool{tls.NoClientCert: true, tls.RequireAndVerifyClientCert: false} {
		node := openNode(t, "node", func(c *link.Config) {
			c.Insecure = true
			c.TLS = &tls.Config{Certificates: cluster.Certificates, RootCAs: cluster.RootCAs, ClientAuth: mode, InsecureSkipVerify: true}
		})
		if got := accepts(t, node, cluster.RootCAs, nil); got != want {
			t.Errorf("with %v, a client without a certificate is accepted: %v", mode, got)
		}
	}
}
