package engine_test

import (
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"errors"
	"fmt"
	"log/slog"
	"math/big"
	"net"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state/memstate"
)

// authority issues certificates.
type authority struct {
	t    *testing.T
	cert *x509.Certificate
	key  *ecdsa.PrivateKey
}

func newAuthority(t *testing.T, name string) *authority {
	t.Helper()
	a := &authority{t: t}
	template := &x509.Certificate{
		SerialNumber: big.NewInt(1), Subject: pkix.Name{CommonName: name}, IsCA: true, BasicConstraintsValid: true,
		NotBefore: time.Now().Add(-time.Hour), NotAfter: time.Now().Add(time.Hour), KeyUsage: x509.KeyUsageCertSign,
	}
	template.Raw, a.key = a.sign(template, template)
	var err error
	if a.cert, err = x509.ParseCertificate(template.Raw); err != nil {
		t.Fatal(err)
	}
	return a
}

func (a *authority) sign(template, parent *x509.Certificate) ([]byte, *ecdsa.PrivateKey) {
	a.t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		a.t.Fatal(err)
	}
	signer := a.key
	if signer == nil {
		signer = key
	}
	der, err := x509.CreateCertificate(rand.Reader, template, parent, &key.PublicKey, signer)
	if err != nil {
		a.t.Fatal(err)
	}
	return der, key
}

// config returns the TLS configuration of a node. Its certificate is valid until the given time. The node accepts
// certificates of the authority trusts.
func (a *authority) config(until time.Time, trusts *authority, clients tls.ClientAuthType) *tls.Config {
	der, key := a.sign(&x509.Certificate{
		SerialNumber: big.NewInt(2), Subject: pkix.Name{CommonName: "node"}, IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)},
		NotBefore: time.Now().Add(-time.Hour), NotAfter: until, KeyUsage: x509.KeyUsageDigitalSignature,
		ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth},
	}, a.cert)
	pool := x509.NewCertPool()
	pool.AddCert(trusts.cert)
	return &tls.Config{
		Certificates: []tls.Certificate{{Certificate: [][]byte{der}, PrivateKey: key}}, RootCAs: pool, ClientCAs: pool, ClientAuth: clients,
	}
}

// linesWith returns the lines of a log that contain all of the texts.
func linesWith(log *harness.Log, texts ...string) (found []string) {
	for line := range strings.Lines(log.String()) {
		if !slices.ContainsFunc(texts, func(text string) bool { return !strings.Contains(line, text) }) {
			found = append(found, line)
		}
	}
	return found
}

// TestNodeWithBadCertificateGetsNoActors starts a node whose certificate the other nodes refuse. The node must get no
// actors, and the logs, the members and Ready must contain the reason.
func TestNodeWithBadCertificateGetsNoActors(t *testing.T) {
	thorough.Slow(t, "it waits for seconds of real time")
	t.Parallel()
	good := newAuthority(t, "good")
	other := newAuthority(t, "other")
	valid := time.Now().Add(time.Hour)
	expired := time.Now().Add(-time.Minute)
	for name, c := range map[string]struct {
		bad     func(clients tls.ClientAuthType) *tls.Config
		clients tls.ClientAuthType
		reason  string
	}{
		"other authority": {func(c tls.ClientAuthType) *tls.Config { return other.config(valid, other, c) }, tls.RequireAndVerifyClientCert, "unknown authority"},
		"expired":         {func(c tls.ClientAuthType) *tls.Config { return good.config(expired, good, c) }, tls.RequireAndVerifyClientCert, "expired"},
		// In these cases the node can connect to the others, but they cannot connect to it.
		"other authority, clients are not checked": {func(c tls.ClientAuthType) *tls.Config { return other.config(valid, good, c) }, tls.NoClientCert, "unknown authority"},
		"expired, clients are not checked":         {func(c tls.ClientAuthType) *tls.Config { return good.config(expired, good, c) }, tls.NoClientCert, "expired"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			meta := memmeta.New()
			records := memstate.New()
			t.Cleanup(func() { meta.Close(); records.Close() })
			s := newStage()
			log := new(harness.Log)
			start := func(config *tls.Config, opts ...cajun.Option) *cajun.Node {
				t.Helper()
				if c.clients == tls.NoClientCert {
					opts = append(opts, cajun.WithInsecureListen())
				}
				n, err := cajun.Start(testContext(t), append(opts, cajun.WithMetadata(meta), cajun.WithState(records), cajun.WithTLS(config),
					cajun.WithCallTimeout(10*time.Second), cajun.WithLogger(slog.New(slog.NewTextHandler(log, nil))))...)
				if err != nil {
					t.Fatal(err)
				}
				t.Cleanup(func() { n.Close() })
				return n
			}
			config := good.config(valid, good, c.clients)
			nodes := []*cajun.Node{start(config, s.options(), cajun.WithName("a")), start(config, s.options(), cajun.WithName("b")), start(config, cajun.WithClientOnly(), cajun.WithName("client"))}
			for key := range 60 {
				if _, err := probev1cajun.NewEchoPid(nodes[0], fmt.Sprint(key)).Echo(testContext(t), &probev1.EchoRequest{}); err != nil {
					t.Fatal(err)
				}
			}
			before := nodes[0].Cluster().Shards
			bad := start(c.bad(c.clients), s.options(), cajun.WithName("bad"))
			for key := range 120 { // half of the actors are new
				began := time.Now()
				if _, err := probev1cajun.NewEchoPid(nodes[key%3], fmt.Sprint(key)).Echo(testContext(t), &probev1.EchoRequest{}); err != nil {
					t.Fatalf("the call of key %d failed after %v: %v", key, time.Since(began), err)
				}
			}
			eventually(t, "the other nodes report the reason", func() bool {
				for _, m := range nodes[0].Cluster().Members {
					if m.Name == "bad" {
						return strings.Contains(m.Unreachable, c.reason)
					}
				}
				return false
			})
			after := nodes[0].Cluster().Shards
			for _, shard := range after {
				if shard.Owner == bad.ID() {
					t.Errorf("the node with the bad certificate owns shard %d", shard.Number)
				}
			}
			for _, shard := range before {
				if !slices.Contains(after, shard) { // a move there and back would raise the epoch
					t.Errorf("shard %d has moved although its owner is healthy", shard.Number)
				}
			}
			eventually(t, "the node with the bad certificate is not ready", func() bool {
				return errors.Is(bad.Ready(), cajun.ErrUnreachable)
			})
			if err := nodes[0].Ready(); err != nil {
				t.Errorf("a node with a good certificate is not ready: %v", err)
			}
			for _, node := range []string{"node=a", "node=b"} {
				if got := linesWith(log, "level=WARN", node, "cannot connect", "peer="+bad.ID(), c.reason); len(got) != 1 {
					t.Errorf("%s: the warning was logged %d times, want once: %s", node, len(got), got)
				}
			}
		})
	}
}

// TestFirstNodeWithBadCertificate starts the node with the bad certificate first. It is the leader and owns all
// actors, which must move to the other nodes.
func TestFirstNodeWithBadCertificate(t *testing.T) {
	thorough.Slow(t, "it waits for seconds of real time")
	t.Parallel()
	good := newAuthority(t, "good")
	other := newAuthority(t, "other")
	meta := memmeta.New()
	records := memstate.New()
	t.Cleanup(func() { meta.Close(); records.Close() })
	s := newStage()
	valid := time.Now().Add(time.Hour)
	start := func(a *authority, opts ...cajun.Option) *cajun.Node {
		t.Helper()
		n, err := cajun.Start(testContext(t), append(opts, cajun.WithMetadata(meta), cajun.WithState(records), cajun.WithCallTimeout(time.Minute),
			cajun.WithTLS(a.config(valid, a, tls.RequireAndVerifyClientCert)), harness.Quiet())...)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { n.Close() })
		return n
	}
	bad := start(other, s.options())
	call := func(n *cajun.Node, key int) {
		t.Helper()
		if _, err := probev1cajun.NewEchoPid(n, fmt.Sprint(key)).Echo(testContext(t), &probev1.EchoRequest{}); err != nil {
			t.Errorf("the call of key %d failed: %v", key, err)
		}
	}
	for key := range 20 {
		call(bad, key)
	}
	client := start(good, cajun.WithClientOnly())
	a := start(good, s.options())
	b := start(good, s.options())
	began := time.Now()
	for key := range 40 {
		for _, n := range []*cajun.Node{client, a, b} {
			call(n, key)
		}
	}
	t.Logf("all actors reply after %v", time.Since(began))
	if err := bad.Ready(); !errors.Is(err, cajun.ErrUnreachable) {
		t.Errorf("Ready of the node with the bad certificate returned %v, want ErrUnreachable", err)
	}
}

// TestErrorExplainsFailedConnection checks the error of a call whose node cannot connect to the owner. It contains
// the reason, and the outcome NotExecuted.
func TestErrorExplainsFailedConnection(t *testing.T) {
	thorough.Slow(t, "it waits for seconds of real time")
	t.Parallel()
	good := newAuthority(t, "good")
	other := newAuthority(t, "other")
	meta := memmeta.New()
	t.Cleanup(func() { meta.Close() })
	s := newStage()
	valid := time.Now().Add(time.Hour)
	records := memstate.New()
	start := func(opts ...cajun.Option) *cajun.Node {
		t.Helper()
		n, err := cajun.Start(testContext(t), append(opts, cajun.WithMetadata(meta), cajun.WithState(records), cajun.WithCallTimeout(5*time.Second))...)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { n.Close() })
		return n
	}
	start(s.options(), cajun.WithTLS(good.config(valid, good, tls.RequireAndVerifyClientCert)))
	client := start(cajun.WithClientOnly(), cajun.WithTLS(other.config(valid, other, tls.NoClientCert)))
	_, err := probev1cajun.NewEchoPid(client, "a").Echo(t.Context(), &probev1.EchoRequest{})
	wantOutcome(t, err, guarantee.NotExecuted, "unknown authority", "look at the certificates")
	if !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("the error does not match context.DeadlineExceeded: %v", err)
	}
	if err := client.Ready(); !errors.Is(err, cajun.ErrUnreachable) || !strings.Contains(err.Error(), "unknown authority") {
		t.Errorf("Ready returned %v, want ErrUnreachable with the reason", err)
	}
}

// TestErrorsNameRefusedCertificate checks a client whose certificate the other node refuses. The other node closes
// each connection at once. The errors of all later calls must contain the reason, and the log must not repeat it.
func TestErrorsNameRefusedCertificate(t *testing.T) {
	thorough.Slow(t, "it waits for seconds of real time")
	t.Parallel()
	good := newAuthority(t, "good")
	other := newAuthority(t, "other")
	meta := memmeta.New()
	log := new(harness.Log)
	s := newStage()
	valid := time.Now().Add(time.Hour)
	t.Cleanup(func() { meta.Close() })
	records := memstate.New()
	start := func(config *tls.Config, opts ...cajun.Option) *cajun.Node {
		t.Helper()
		n, err := cajun.Start(testContext(t), append(opts, cajun.WithMetadata(meta), cajun.WithState(records), cajun.WithTLS(config), cajun.WithCallTimeout(300*time.Millisecond))...)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { n.Close() })
		return n
	}
	host := start(good.config(valid, good, tls.RequireAndVerifyClientCert), s.options())
	client := start(other.config(valid, good, tls.NoClientCert), cajun.WithClientOnly(), cajun.WithLogger(slog.New(slog.NewTextHandler(log, nil))))
	const refused = "remote error: tls: "
	named := false
	for i := range 20 {
		_, err := probev1cajun.NewEchoPid(client, "a").Echo(t.Context(), &probev1.EchoRequest{})
		if err == nil || (named && !strings.Contains(err.Error(), refused)) {
			t.Errorf("the error of call %d does not contain the reason: %v", i, err)
		}
		named = named || strings.Contains(err.Error(), refused)
	}
	if !named {
		t.Error("no error mentions the refused certificate")
	}
	// The first attempts may end without the reason.
	if got := linesWith(log, "cannot connect", "peer="+host.ID()); len(got) == 0 || len(got) > 2 {
		t.Errorf("the warning was logged %d times, want once or twice: %s", len(got), got)
	}
}

// TestNetworkFaults measures how long actors do not reply after the network of one node has failed. All nodes still
// reach the stores.
func TestNetworkFaults(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	t.Parallel()
	const nodes, actors = 4, 16
	others := func(w *probes, n int, f func(other int)) {
		for i := range nodes {
			if i != n {
				f(i)
			}
		}
	}
	for name, c := range map[string]struct {
		fault func(w *probes, n int)
		// keeps is true if the node keeps its shards and stays ready.
		keeps bool
		gap   time.Duration
	}{
		"cut off":                 {func(w *probes, n int) { others(w, n, func(i int) { w.Partition(n, i) }) }, false, 6 * time.Second},
		"loses what it sends":     {func(w *probes, n int) { others(w, n, func(i int) { w.Lose(n, i) }) }, false, 6 * time.Second},
		"gets nothing":            {func(w *probes, n int) { others(w, n, func(i int) { w.Lose(i, n) }) }, false, 6 * time.Second},
		"refuses connections":     {func(w *probes, n int) { others(w, n, func(i int) { w.Refuse(i, n) }) }, false, 3 * time.Second},
		"its dials are refused":   {func(w *probes, n int) { others(w, n, func(i int) { w.Refuse(n, i) }) }, true, time.Second},
		"one link refuses":        {func(w *probes, n int) { w.Refuse(n, (n+1)%nodes) }, true, time.Second},
		"refuses only one caller": {func(w *probes, n int) { w.Refuse((n+1)%nodes, n) }, true, time.Second},
	} {
		for _, n := range []int{0, 2} { // node 0 is the leader
			t.Run(fmt.Sprintf("%s/node %d", name, n), func(t *testing.T) {
				bubble.Test(t, func(t *testing.T) {
					w := startProbes(t, nodes, harness.Quiet())
					caller := w.Node((n + 1) % nodes)
					call := func(key int) error {
						_, err := probev1cajun.NewEchoPid(caller, fmt.Sprint(key)).EchoSure(t.Context(), &probev1.EchoRequest{})
						return err
					}
					for key := range actors {
						if err := call(key); err != nil {
							t.Fatal(err)
						}
					}
					<-time.After(balanceTime)
					c.fault(w, n)
					var all sync.WaitGroup
					var mu sync.Mutex
					longest := time.Duration(0)
					for key := range actors {
						all.Go(func() {
							for end := time.Now().Add(15 * time.Second); time.Now().Before(end); <-time.After(100 * time.Millisecond) {
								began := time.Now()
								if err := call(key); err != nil {
									t.Errorf("the call of key %d failed after %v: %v", key, time.Since(began), err)
								}
								mu.Lock()
								longest = max(longest, time.Since(began))
								mu.Unlock()
							}
						})
					}
					all.Wait()
					t.Logf("longest time without a reply: %v", longest)
					if longest > c.gap {
						t.Errorf("the longest time without a reply is %v, want at most %v", longest, c.gap)
					}
					<-time.After(2 * time.Minute) // faults that do not break connections are noticed later
					for i := range nodes {
						if err := w.Node(i).Ready(); (err == nil) != (c.keeps || i != n) {
							t.Errorf("node %d: Ready returned %v during the fault", i, err)
						}
					}
					w.Heal()
					<-time.After(time.Minute)
					for i := range nodes {
						if err := w.Node(i).Ready(); err != nil {
							t.Errorf("node %d: Ready returned %v after the fault", i, err)
						}
					}
				})
			})
		}
	}
}
