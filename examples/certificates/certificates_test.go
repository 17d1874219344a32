//go:build slow

package certificates_test

import (
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"fmt"
	"io"
	"math/big"
	"net"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/examples/certificates"
	greeterv1 "github.com/cajun-go/cajun/examples/gen/greeter/v1"
	"github.com/cajun-go/cajun/examples/gen/greeter/v1/greeterv1cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state/memstate"
)

// patience is the timeout of each step on a busy machine.
const patience = time.Minute

// authority is a certificate authority.
type authority struct {
	certificate *x509.Certificate
	key         *ecdsa.PrivateKey
	pem         []byte
}

func encode(kind string, der []byte) []byte {
	return pem.EncodeToMemory(&pem.Block{Type: kind, Bytes: der})
}

// sign returns a certificate with its key. The certificate is self-signed if by is nil.
func sign(t *testing.T, name string, by *authority) *authority {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	serial, err := rand.Int(rand.Reader, big.NewInt(1<<62))
	if err != nil {
		t.Fatal(err)
	}
	template := &x509.Certificate{
		SerialNumber: serial, Subject: pkix.Name{CommonName: name}, NotBefore: time.Now().Add(-time.Hour), NotAfter: time.Now().Add(24 * time.Hour),
		IsCA: by == nil, BasicConstraintsValid: true, KeyUsage: x509.KeyUsageDigitalSignature | x509.KeyUsageCertSign,
		ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth}, IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)},
	}
	if by == nil {
		by = &authority{certificate: template, key: key}
	}
	der, err := x509.CreateCertificate(rand.Reader, template, by.certificate, key.Public(), by.key)
	if err != nil {
		t.Fatal(err)
	}
	certificate, err := x509.ParseCertificate(der)
	if err != nil {
		t.Fatal(err)
	}
	return &authority{certificate, key, encode("CERTIFICATE", der)}
}

// machine contains the files of one node, and a proxy in front of it.
type machine struct {
	t     *testing.T
	files *certificates.Files
	// listener is the address that other nodes dial. The node itself listens on target.
	listener net.Listener
	target   string
	mu       sync.Mutex
	open     []net.Conn
	running  sync.WaitGroup
}

func newMachine(t *testing.T) *machine {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	free, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	folder := t.TempDir()
	m := &machine{t: t, listener: listener, target: free.Addr().String(), files: &certificates.Files{
		Authorities: filepath.Join(folder, "ca.pem"), Certificate: filepath.Join(folder, "node.pem"), Key: filepath.Join(folder, "node-key.pem"),
	}}
	free.Close()
	m.running.Go(m.forward)
	t.Cleanup(func() {
		listener.Close()
		m.cut()
		m.running.Wait()
	})
	return m
}

// forward passes connections on to the node.
func (m *machine) forward() {
	for {
		in, err := m.listener.Accept()
		if err != nil {
			return
		}
		out, err := net.Dial("tcp", m.target)
		if err != nil {
			in.Close()
			continue
		}
		m.mu.Lock()
		m.open = append(m.open, in, out)
		m.mu.Unlock()
		for _, pair := range [][2]net.Conn{{in, out}, {out, in}} {
			m.running.Go(func() {
				_, _ = io.Copy(pair[0], pair[1])
				in.Close()
				out.Close()
			})
		}
	}
}

// cut closes all connections to the node.
func (m *machine) cut() {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, c := range m.open {
		c.Close()
	}
	m.open = nil
}

// trust writes the file of the authorities. Like other tools, trust and identify replace one file
// after the other.
func (m *machine) trust(all ...*authority) {
	var text []byte
	for _, a := range all {
		text = append(text, a.pem...)
	}
	m.write(m.files.Authorities, text)
}

func (m *machine) identify(by *authority) {
	own := sign(m.t, "node", by)
	key, err := x509.MarshalECPrivateKey(own.key)
	if err != nil {
		m.t.Fatal(err)
	}
	m.write(m.files.Certificate, own.pem)
	m.write(m.files.Key, encode("EC PRIVATE KEY", key))
}

func (m *machine) write(name string, text []byte) {
	if err := os.WriteFile(name+".new", text, 0o600); err != nil {
		m.t.Fatal(err)
	}
	if err := os.Rename(name+".new", name); err != nil {
		m.t.Fatal(err)
	}
}

// greeter counts its greetings.
type greeter struct {
	greeterv1cajun.UnimplementedGreeter
	state *greeterv1.GreeterState
}

func (g *greeter) Greet(context.Context, *greeterv1.GreetRequest) (*greeterv1.GreetResponse, error) {
	g.state.ExactlyOnce++
	return &greeterv1.GreetResponse{Greetings: g.state.ExactlyOnce}, nil
}

// TestReplaceCertificates replaces the authority and all certificates of running nodes during calls and
// reconnects. No call fails, and each call takes effect once.
func TestReplaceCertificates(t *testing.T) {
	before := sign(t, "before", nil)
	after := sign(t, "after", nil)
	meta := memmeta.New()
	records := memstate.New()
	t.Cleanup(func() { meta.Close(); records.Close() })
	start := func(config *tls.Config, opts ...cajun.Option) *cajun.Node {
		t.Helper()
		ctx, cancel := context.WithTimeout(t.Context(), patience)
		defer cancel()
		n, err := cajun.Start(ctx, append(opts, cajun.WithMetadata(meta), cajun.WithState(records), cajun.WithTLS(config))...)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { n.Close() })
		return n
	}
	host := greeterv1cajun.HostGreeter(func(_ *cajun.Self, s *greeterv1.GreeterState) (*greeter, error) { return &greeter{state: s}, nil })
	var machines []*machine
	var nodes []*cajun.Node
	for range 3 {
		m := newMachine(t)
		m.trust(before)
		m.identify(before)
		machines = append(machines, m)
		nodes = append(nodes, start(m.files.Config(), host, cajun.WithListen(m.target), cajun.WithAdvertise(m.listener.Addr().String())))
	}
	load := begin(t, nodes)
	steps := []func(*machine){
		func(m *machine) { m.trust(before, after) },
		func(m *machine) { m.identify(after) },
		func(m *machine) { m.trust(after) },
	}
	reconnect := func() {
		for _, m := range machines {
			m.cut()
		}
		load.more(t)
	}
	for _, step := range steps {
		step(machines[0])
		step(machines[1])
		reconnect() // two nodes have the new files, and one has the old ones
		step(machines[2])
	}
	reconnect()
	load.end()

	outdated := newMachine(t)
	outdated.trust(before, after)
	for by, want := range map[*authority]bool{after: true, before: false} {
		outdated.identify(by)
		ctx := t.Context()
		timeout := time.Second // a refused call lasts until its timeout
		if want {
			ctx = cajun.WithLevel(ctx, guarantee.AtLeastOnce)
			timeout = patience
		}
		client := start(outdated.files.Config(), cajun.WithClientOnly(), cajun.WithCallTimeout(timeout))
		_, err := greeterv1cajun.NewGreeterPid(client, "new").Greet(ctx, &greeterv1.GreetRequest{})
		if (err == nil) != want {
			t.Errorf("a certificate of the authority %s: %v", by.certificate.Subject.CommonName, err)
		}
	}
}

// load makes calls without a pause.
type load struct {
	running sync.WaitGroup
	stop    chan struct{}
	// answered gets a value from each caller after each call, if a receiver waits.
	answered []chan struct{}
}

// begin starts callers on every node.
func begin(t *testing.T, nodes []*cajun.Node) *load {
	l := &load{stop: make(chan struct{})}
	for i := range 12 {
		pid := greeterv1cajun.NewGreeterPid(nodes[i%len(nodes)], fmt.Sprint(i))
		answered := make(chan struct{})
		l.answered = append(l.answered, answered)
		l.running.Go(func() {
			defer close(answered)
			for n := uint64(1); ; n++ {
				ctx, cancel := context.WithTimeout(cajun.WithLevel(t.Context(), guarantee.ExactlyOnce), patience)
				reply, err := pid.Greet(ctx, &greeterv1.GreetRequest{})
				cancel()
				if err != nil || reply.GetGreetings() != n {
					t.Errorf("call %d of greeter %d: %v, %v", n, i, reply, err)
					return
				}
				select {
				case <-l.stop:
					return
				case answered <- struct{}{}:
				default:
				}
			}
		})
	}
	return l
}

// more waits until every caller has received the answer to a new call.
func (l *load) more(t *testing.T) {
	t.Helper()
	for _, answered := range l.answered {
		for range 2 {
			if _, ok := <-answered; !ok {
				t.Fatal("a caller has stopped")
			}
		}
	}
}

func (l *load) end() {
	close(l.stop)
	l.running.Wait()
}

// TestHalfWrittenFiles checks that new connections get the previous configuration if the
// certificate does not match the key, or if a file is damaged.
func TestHalfWrittenFiles(t *testing.T) {
	m := newMachine(t)
	ca := sign(t, "ca", nil)
	config := m.files.Config()
	if _, err := config.GetConfigForClient(nil); err == nil {
		t.Error("Config returned no error without files")
	}
	m.trust(ca)
	m.identify(ca)
	first, err := config.GetConfigForClient(nil)
	if err != nil {
		t.Fatal(err)
	}
	other := sign(t, "node", ca)
	m.write(m.files.Certificate, other.pem)
	if got, err := config.GetConfigForClient(nil); got != first || err != nil {
		t.Errorf("the configuration has changed although the certificate does not match the key: %v", err)
	}
	m.identify(ca)
	if got, err := config.GetConfigForClient(nil); err != nil || slices.Equal(got.Certificates[0].Certificate[0], first.Certificates[0].Certificate[0]) {
		t.Errorf("the new files are not read: %v", err)
	}
	m.write(m.files.Authorities, []byte("nothing"))
	if got, err := config.GetConfigForClient(nil); err != nil || got == nil {
		t.Errorf("there is no configuration after the file of the authorities was damaged: %v", err)
	}
}
