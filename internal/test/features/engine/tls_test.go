package engine_test

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"errors"
	"math/big"
	"net"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state/memstate"
)

// mutualTLS returns a TLS configuration for all nodes. They share one certificate and accept only this one.
func mutualTLS(t *testing.T) *tls.Config {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	template := &x509.Certificate{
		SerialNumber:          big.NewInt(1),
		Subject:               pkix.Name{CommonName: "node"},
		NotBefore:             time.Now().Add(-time.Hour),
		NotAfter:              time.Now().Add(time.Hour),
		IsCA:                  true,
		BasicConstraintsValid: true,
		KeyUsage:              x509.KeyUsageDigitalSignature | x509.KeyUsageCertSign,
		ExtKeyUsage:           []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth},
		IPAddresses:           []net.IP{net.IPv4(127, 0, 0, 1)},
	}
	der, err := x509.CreateCertificate(rand.Reader, template, template, &key.PublicKey, key)
	if err != nil {
		t.Fatal(err)
	}
	leaf, err := x509.ParseCertificate(der)
	if err != nil {
		t.Fatal(err)
	}
	pool := x509.NewCertPool()
	pool.AddCert(leaf)
	return &tls.Config{
		Certificates: []tls.Certificate{{Certificate: [][]byte{der}, PrivateKey: key}},
		RootCAs:      pool,
		ClientCAs:    pool,
		ClientAuth:   tls.RequireAndVerifyClientCert,
	}
}

// TestNodesOverTLS checks that nodes with a valid certificate can call each other, and that other nodes cannot. Start
// refuses configurations that would accept connections from anybody.
func TestNodesOverTLS(t *testing.T) {
	thorough.Slow(t, "it waits for seconds of real time")
	t.Parallel()
	meta := memmeta.New()
	records := memstate.New()
	t.Cleanup(func() { meta.Close(); records.Close() })
	s := newStage()
	start := func(opts ...cajun.Option) *cajun.Node {
		t.Helper()
		n, err := cajun.Start(testContext(t), append([]cajun.Option{cajun.WithMetadata(meta), cajun.WithState(records), cajun.WithCallTimeout(2 * time.Second)}, opts...)...)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { n.Close() })
		return n
	}
	config := mutualTLS(t)
	start(s.options(), cajun.WithTLS(config))
	friend := start(cajun.WithClientOnly(), cajun.WithTLS(config))
	if _, err := probev1cajun.NewEchoPid(friend, "a").Echo(testContext(t), &probev1.EchoRequest{}); err != nil {
		t.Errorf("the call of a node with a certificate failed: %v", err)
	}
	anonymous := config.Clone()
	anonymous.Certificates = nil
	for name, opt := range map[string]cajun.Option{"without a certificate": cajun.WithTLS(anonymous), "without TLS": cajun.Options()} {
		stranger := start(cajun.WithClientOnly(), opt)
		_, err := probev1cajun.NewEchoPid(stranger, "a").Echo(t.Context(), &probev1.EchoRequest{})
		wantOutcome(t, err, guarantee.NotExecuted)
		if s.runsOf("a") != 1 {
			t.Errorf("%s: the handler ran %d times, want only the run for the node with a certificate", name, s.runsOf("a"))
		}
	}
	trusting := config.Clone()
	trusting.ClientCAs = nil
	trusting.RootCAs = nil
	if _, err := cajun.Start(testContext(t), cajun.WithMetadata(meta), cajun.WithState(records), s.options(), cajun.WithTLS(trusting)); err == nil || !strings.Contains(err.Error(), "ClientCAs") {
		t.Errorf("Start with client certificates but no authorities returned %v, want an error", err)
	}
	_, err := cajun.Start(testContext(t), cajun.WithMetadata(meta), cajun.WithState(records), s.options(), cajun.WithListen("0.0.0.0:0"))
	if err == nil || !strings.Contains(err.Error(), "WithTLS") || !strings.Contains(err.Error(), "WithInsecureListen") {
		t.Errorf("Start with a public address but no TLS returned %v, want an error", err)
	}
}

// TestCertificatesFromCallbacks checks all callbacks of tls.Config that return certificates or configurations, for
// both ends of the link.
func TestCertificatesFromCallbacks(t *testing.T) {
	t.Parallel()
	full := mutualTLS(t)
	certificate := &full.Certificates[0]
	pool := full.RootCAs
	get := func(*tls.ClientHelloInfo) (*tls.Certificate, error) { return certificate, nil }
	mine := func(*tls.CertificateRequestInfo) (*tls.Certificate, error) { return certificate, nil }
	whole := func(hello *tls.ClientHelloInfo) (*tls.Config, error) {
		_ = hello.Conn.RemoteAddr().String() // like functions that choose by address
		return full, nil
	}
	verified := full.Clone()
	verified.VerifyConnection = func(s tls.ConnectionState) error {
		if len(s.VerifiedChains) == 0 {
			return errors.New("nothing was verified")
		}
		return nil
	}
	verified.VerifyPeerCertificate = func(_ [][]byte, chains [][]*x509.Certificate) error {
		if len(chains) == 0 {
			return errors.New("nothing was verified")
		}
		return nil
	}
	protocols := full.Clone()
	protocols.NextProtos = []string{"http/1.1", "acme-tls/1"}
	picky := func(hello *tls.ClientHelloInfo) (*tls.Certificate, error) {
		if err := hello.Context().Err(); err != nil {
			return nil, err
		}
		return certificate, hello.SupportsCertificate(certificate)
	}
	for name, config := range map[string]*tls.Config{
		"GetCertificate with checks":      {GetCertificate: picky, RootCAs: pool, ClientCAs: pool, ClientAuth: tls.RequireAndVerifyClientCert},
		"GetCertificate over TLS 1.2":     {GetCertificate: picky, MaxVersion: tls.VersionTLS12, RootCAs: pool, ClientCAs: pool, ClientAuth: tls.RequireAndVerifyClientCert},
		"GetCertificate":                  {GetCertificate: get, RootCAs: pool, ClientCAs: pool, ClientAuth: tls.RequireAndVerifyClientCert},
		"GetClientCertificate":            {GetCertificate: get, GetClientCertificate: mine, RootCAs: pool, ClientCAs: pool, ClientAuth: tls.RequireAndVerifyClientCert},
		"GetConfigForClient":              {GetConfigForClient: whole},
		"GetConfigForClient and a pool":   {GetConfigForClient: whole, RootCAs: pool},
		"GetConfigForClient of checks":    {GetConfigForClient: func(*tls.ClientHelloInfo) (*tls.Config, error) { return verified, nil }},
		"GetConfigForClient of protocols": {GetConfigForClient: func(*tls.ClientHelloInfo) (*tls.Config, error) { return protocols, nil }},
		"GetConfigForClient of nothing": {
			GetConfigForClient: func(*tls.ClientHelloInfo) (*tls.Config, error) { return nil, nil },
			GetCertificate:     get, RootCAs: pool, ClientCAs: pool, ClientAuth: tls.RequireAndVerifyClientCert,
		},
		"checks":    verified,
		"protocols": protocols,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			meta := memmeta.New()
			records := memstate.New()
			t.Cleanup(func() { meta.Close(); records.Close() })
			for i, opt := range []cajun.Option{newStage().options(), cajun.WithClientOnly()} {
				n, err := cajun.Start(testContext(t), cajun.WithMetadata(meta), cajun.WithState(records), cajun.WithTLS(config), opt)
				if err != nil {
					t.Fatal(err)
				}
				t.Cleanup(func() { n.Close() })
				if i == 0 {
					continue
				}
				if _, err := probev1cajun.NewEchoPid(n, "a").Echo(testContext(t), &probev1.EchoRequest{}); err != nil {
					t.Error(err)
				}
			}
		})
	}
}
