package connectlink

import (
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"math/big"
	"net"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/link/linktest"
)

func TestConformance(t *testing.T) {
	linktest.Run(t, func(testing.TB) func() link.Transport {
		return func() link.Transport { return linktest.Killable(New(), cut) }
	})
}

func TestConformanceMutualTLS(t *testing.T) {
	thorough.Slow(t, "it waits for seconds of real time")
	config := mutualTLS(t)
	linktest.Run(t, func(testing.TB) func() link.Transport {
		return func() link.Transport { return linktest.Killable(secured{New(), config}, cut) }
	})
}

// TestConformanceGRPC lets every second node dial in the gRPC protocol.
func TestConformanceGRPC(t *testing.T) {
	thorough.Only(t, "the suite runs over the other protocol, too")
	for name, config := range map[string]*tls.Config{"plain": nil, "TLS": mutualTLS(t)} {
		t.Run(name, func(t *testing.T) {
			linktest.Run(t, func(testing.TB) func() link.Transport {
				n := 0
				return func() link.Transport {
					n++
					if n%2 == 0 {
						return linktest.Killable(secured{New(), config}, cut)
					}
					return linktest.Killable(secured{New(WithGRPC()), config}, cut)
				}
			})
		})
	}
}

// cut closes all connections of an endpoint.
func cut(opened link.Endpoint) {
	e := opened.(*endpoint)
	if e.server != nil {
		_ = e.server.http.Close()
	}
	e.peers.eachStream(func(s *stream) { s.wire.abort() })
}

// secured is a transport whose endpoints use TLS.
type secured struct {
	link.Transport
	tls *tls.Config
}

func (s secured) Open(ctx context.Context, cfg link.Config) (link.Endpoint, error) {
	cfg.TLS = s.tls
	return s.Transport.Open(ctx, cfg)
}

// mutualTLS returns a configuration for all nodes of a cluster on this host. Its only certificate is required from both
// sides.
func mutualTLS(t testing.TB) *tls.Config {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	template := &x509.Certificate{
		SerialNumber: big.NewInt(1), Subject: pkix.Name{CommonName: "cajun test"},
		NotBefore: time.Now().Add(-time.Hour), NotAfter: time.Now().Add(time.Hour),
		IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)},
		KeyUsage:    x509.KeyUsageDigitalSignature | x509.KeyUsageCertSign,
		ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth},
		IsCA:        true, BasicConstraintsValid: true,
	}
	der, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	if err != nil {
		t.Fatal(err)
	}
	certificate, err := x509.ParseCertificate(der)
	if err != nil {
		t.Fatal(err)
	}
	pool := x509.NewCertPool()
	pool.AddCert(certificate)
	return &tls.Config{
		Certificates: []tls.Certificate{{Certificate: [][]byte{der}, PrivateKey: key}},
		RootCAs:      pool, ClientCAs: pool, ClientAuth: tls.RequireAndVerifyClientCert,
	}
}
