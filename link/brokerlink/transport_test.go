package brokerlink

import (
	"bytes"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun/link"
)

// receiver counts its calls.
type receiver struct{ frames, downs atomic.Int64 }

func (r *receiver) Receive(string, link.Frame) { r.frames.Add(1) }
func (r *receiver) PeerDown(string, error)     { r.downs.Add(1) }

func openEndpoint(t *testing.T, b Broker, cfg link.Config) (link.Endpoint, *receiver) {
	t.Helper()
	r := new(receiver)
	cfg.Cluster = "c"
	cfg.Receiver = r
	e, err := New(b).Open(t.Context(), cfg)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = e.Close() })
	return e, r
}

func eventually(t *testing.T, what string, holds func() bool) {
	t.Helper()
	deadline := time.NewTimer(patience)
	defer deadline.Stop()
	tick := time.NewTicker(time.Millisecond)
	defer tick.Stop()
	for !holds() {
		select {
		case <-tick.C:
		case <-deadline.C:
			t.Fatalf("timeout after %v, while waiting for %s", patience, what)
		}
	}
}

// TestBrokerRestarts checks that nodes connect again after an outage of the broker. In the meantime, no node may take
// another one for dead.
func TestBrokerRestarts(t *testing.T) {
	broker := newMemory(later)
	a, atA := openEndpoint(t, broker, link.Config{Session: "a"})
	b, atB := openEndpoint(t, broker, link.Config{Session: "b", Listen: "inbox-of-b"})
	to := link.Peer{Session: "b", Address: b.Address()}
	frame := link.Frame{Request: &link.Request{ID: 1}}
	if err := a.Send(t.Context(), to, frame); err != nil {
		t.Fatal(err)
	}
	eventually(t, "the frame", func() bool { return atB.frames.Load() == 1 })
	broker.change(func() { broker.down = true })
	broker.restart()
	eventually(t, "PeerDown", func() bool { return atA.downs.Load() == 1 && atB.downs.Load() == 1 })
	if err := a.Probe(t.Context(), to); err == nil || !strings.Contains(err.Error(), "unreachable") {
		t.Errorf("Probe says %v while the broker is down", err)
	}
	broker.change(func() { broker.down, broker.blocked["inbox-of-b"] = false, true })
	eventually(t, "the connection of a", func() bool {
		err := a.Probe(t.Context(), to)
		if errors.Is(err, link.ErrRefused) {
			t.Fatalf("b counts as dead because it connects later: %v", err)
		}
		return strings.Contains(err.Error(), "no inbox yet")
	})
	broker.change(func() { broker.blocked["inbox-of-b"] = false })
	eventually(t, "the connection of b", func() bool { return a.Probe(t.Context(), to) == nil })
	if err := a.Send(t.Context(), to, frame); err != nil {
		t.Fatal(err)
	}
	eventually(t, "the second frame", func() bool { return atB.frames.Load() == 2 })
}

// selfSigned returns a configuration with a certificate for servers and clients, which trusts only that certificate.
func selfSigned(t *testing.T) *tls.Config {
	t.Helper()
	const name = "node.example.com"
	public, private, err := ed25519.GenerateKey(nil)
	if err != nil {
		t.Fatal(err)
	}
	template := &x509.Certificate{DNSNames: []string{name}, NotAfter: time.Now().Add(time.Hour),
		ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth}}
	der, err := x509.CreateCertificate(rand.Reader, template, template, public, private)
	if err != nil {
		t.Fatal(err)
	}
	certificate, err := x509.ParseCertificate(der)
	if err != nil {
		t.Fatal(err)
	}

	roots := x509.NewCertPool()
	roots.AddCert(certificate)
	return &tls.Config{Certificates: []tls.Certificate{{Certificate: [][]byte{der}, PrivateKey: private}}, RootCAs: roots, ServerName: name}
}

// TestTLS checks that the broker cannot read frames if the nodes use TLS.
func TestTLS(t *testing.T) {
	secure := selfSigned(t)
	broker := newMemory(later)
	secret := []byte("the secret payload")
	var sent, leaked atomic.Bool
	broker.copies = func(_ string, m message) int {
		sent.Store(true)
		if bytes.Contains(m.payload, secret) {
			leaked.Store(true)
		}
		return 1
	}
	a, _ := openEndpoint(t, broker, link.Config{Session: "a", TLS: secure})
	b, atB := openEndpoint(t, broker, link.Config{Session: "b", TLS: secure})
	frame := link.Frame{Request: &link.Request{ID: 1, Payload: secret}}
	if err := a.Send(t.Context(), link.Peer{Session: "b", Address: b.Address()}, frame); err != nil {
		t.Fatal(err)
	}
	eventually(t, "the frame", func() bool { return atB.frames.Load() == 1 })
	if !sent.Load() || leaked.Load() {
		t.Errorf("the broker has seen messages: %v, and the payload: %v", sent.Load(), leaked.Load())
	}
}

// TestBadConfig checks that Open refuses addresses that cannot work.
func TestBadConfig(t *testing.T) {
	for says, cfg := range map[string]link.Config{
		"WithListen":    {Session: "a", Listen: "127.0.0.1:0"},
		"WithAdvertise": {Session: "a", Advertise: "b"},
		"letters":       {Session: strings.Repeat("a", maxName+1)},
	} {
		cfg.Receiver = new(receiver)
		if _, err := New(newMemory(later)).Open(t.Context(), cfg); err == nil || !strings.Contains(err.Error(), says) {
			t.Errorf("Open says %v, and not %q", err, says)
		}
	}
}
