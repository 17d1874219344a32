package gateway_test

import (
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"errors"
	"io"
	"log/slog"
	"math/big"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/gateway"
	deskv1 "github.com/cajun-go/cajun/gateway/internal/gen/desk/v1"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/metadata/memmeta"
)

// refused returns the error of a node that does not start because of its gateway.
func refused(t *testing.T, addr string, opts ...gateway.Option) error {
	t.Helper()
	store := memmeta.New()
	defer store.Close()
	node, err := cajun.Start(testContext(t), cajun.WithMetadata(store), cajun.WithLogger(discard()), gateway.With(addr, opts...))
	if err == nil {
		node.Close()
	}
	return err
}

func TestPublicListenerNeedsWithInsecure(t *testing.T) {
	for _, addr := range []string{":0", "0.0.0.0:0", "[::]:0", "192.0.2.1:0", "example.com:0"} {
		if err := refused(t, addr); err == nil || !strings.Contains(err.Error(), "WithInsecure") {
			t.Errorf("%s: %v", addr, err)
		}
	}
	for _, addr := range []string{"127.0.0.1:0", "localhost:0"} {
		if err := refused(t, addr); err != nil {
			t.Errorf("%s: %v", addr, err)
		}
	}
	if err := refused(t, "0.0.0.0:0", gateway.WithInsecure()); err != nil {
		t.Errorf("with consent: %v", err)
	}
}

func TestInvalidOptions(t *testing.T) {
	for what, o := range map[string]gateway.Option{
		"WithAuthorize":               gateway.WithAuthorize(nil),
		"WithInterceptors":            gateway.WithInterceptors(nil),
		"WithMaxMessage":              gateway.WithMaxMessage(0),
		"WithTransferTimeout":         gateway.WithTransferTimeout(-1),
		"WithTLS":                     gateway.WithTLS(&tls.Config{MinVersion: tls.VersionTLS13}),
		"has no ClientCAs":            gateway.WithTLS(&tls.Config{Certificates: make([]tls.Certificate, 1), ClientAuth: tls.RequireAndVerifyClientCert}),
		"WithTLS was given no config": gateway.WithTLS(nil),
		"WithIgnoredCookies":          gateway.WithIgnoredCookies("_ga_*"),
		"WithHosts":                   gateway.WithHosts("https://api.example.com"),
	} {
		if err := refused(t, "127.0.0.1:0", o); err == nil || !strings.Contains(err.Error(), what) {
			t.Errorf("%s: %v", what, err)
		}
	}
	if err := refused(t, "nonsense"); err == nil || !strings.Contains(err.Error(), "host:port") {
		t.Errorf("a nonsensical address: %v", err)
	}
	taken, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer taken.Close()
	if err := refused(t, taken.Addr().String()); err == nil {
		t.Error("a taken address was no error")
	}
}

// certificate returns a self-signed certificate for name.
func certificate(t *testing.T, name string) (tls.Certificate, *x509.CertPool) {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	template := &x509.Certificate{
		SerialNumber: big.NewInt(1), Subject: pkix.Name{CommonName: name}, NotAfter: time.Now().Add(time.Hour), IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)},
		IsCA: true, BasicConstraintsValid: true, ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth},
	}
	der, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	if err != nil {
		t.Fatal(err)
	}
	parsed, err := x509.ParseCertificate(der)
	if err != nil {
		t.Fatal(err)
	}
	pool := x509.NewCertPool()
	pool.AddCert(parsed)
	return tls.Certificate{Certificate: [][]byte{der}, PrivateKey: key}, pool
}

func TestTLS(t *testing.T) {
	server, serverPool := certificate(t, "gateway")
	client, clientPool := certificate(t, "ann")
	o := open(t,
		gateway.WithTLS(&tls.Config{Certificates: []tls.Certificate{server}, ClientAuth: tls.VerifyClientCertIfGiven, ClientCAs: clientPool}),
		gateway.WithAuthorize(func(_ context.Context, r gateway.Request) (string, error) {
			if c := r.PeerCertificate(); c != nil {
				return c.Subject.CommonName, nil
			}
			return "", connect.NewError(connect.CodeUnauthenticated, "who are you?")
		}))
	base := strings.Replace(o.here, "http://", "https://", 1)
	for what, h2 := range map[string]bool{"HTTP/2.0": true, "HTTP/1.1": false} {
		call := func(certs ...tls.Certificate) answer {
			transport := &http.Transport{TLSClientConfig: &tls.Config{RootCAs: serverPool, Certificates: certs}, ForceAttemptHTTP2: h2, Protocols: new(http.Protocols)}
			transport.Protocols.SetHTTP1(!h2)
			transport.Protocols.SetHTTP2(h2)
			defer transport.CloseIdleConnections()
			req, err := http.NewRequestWithContext(testContext(t), http.MethodPost, base+"/actors/tls/desk.v1.Desk/Try", strings.NewReader(`{}`))
			if err != nil {
				t.Fatal(err)
			}
			req.Header.Set("Content-Type", "application/json")
			return o.via(transport, req)
		}
		if a := call(client); a.Proto != what || a.field("headers") != "map[cajun-principal:ann]" {
			t.Errorf("%s: %s %s %s", what, a.Proto, a.Status, a.body)
		}
		call().want(t, 401, "unauthenticated")
	}
	// The gateway does not serve clients without TLS.
	if a := o.curl(o.here, "/actors/tls/desk.v1.Desk/Try", `{}`); a.StatusCode != 400 {
		t.Errorf("without TLS: %s %s", a.Status, a.body)
	}
}

// TestCertificatesFromCallbacks checks that the gateway supports HTTP/2 and HTTP/1.1 for all ways
// to configure a certificate.
func TestCertificatesFromCallbacks(t *testing.T) {
	certificate, pool := certificate(t, "gateway")
	get := func(*tls.ClientHelloInfo) (*tls.Certificate, error) { return &certificate, nil }
	choose := func(c *tls.Config) *tls.Config {
		return &tls.Config{GetConfigForClient: func(*tls.ClientHelloInfo) (*tls.Config, error) { return c, nil }}
	}
	fixed := &tls.Config{Certificates: []tls.Certificate{certificate}}
	protocols := &tls.Config{GetCertificate: get, NextProtos: []string{"acme-tls/1", "http/1.1"}}
	for name, config := range map[string]*tls.Config{
		"Certificates": fixed, "GetCertificate": {GetCertificate: get}, "GetConfigForClient": choose(fixed),
		"NextProtos": protocols, "NextProtos of GetConfigForClient": choose(protocols),
	} {
		t.Run(name, func(t *testing.T) {
			o := open(t, gateway.WithTLS(config))
			for _, h2 := range []bool{true, false} {
				transport := &http.Transport{TLSClientConfig: &tls.Config{RootCAs: pool}, Protocols: new(http.Protocols)}
				transport.Protocols.SetHTTP1(true)
				transport.Protocols.SetHTTP2(h2)
				defer transport.CloseIdleConnections()
				req, err := http.NewRequestWithContext(testContext(t), http.MethodPost, strings.Replace(o.here, "http://", "https://", 1)+"/actors/tls/desk.v1.Desk/Try", strings.NewReader(`{}`))
				if err != nil {
					t.Fatal(err)
				}
				req.Header.Set("Content-Type", "application/json")
				if a := o.via(transport, req); a.StatusCode != 200 || a.ProtoMajor == 2 != h2 {
					t.Errorf("HTTP/2 %v: %s %s %s", h2, a.Proto, a.Status, a.body)
				}
			}
		})
	}
}

// TestMissingCertificateIsLogged checks the log when there is no certificate, because clients do
// not get the reason. The log must have only one entry, because clients can cause any number of
// errors.
func TestMissingCertificateIsLogged(t *testing.T) {
	sealed := errors.New("the vault is sealed")
	get := func(*tls.ClientHelloInfo) (*tls.Certificate, error) { return nil, sealed }
	for name, config := range map[string]*tls.Config{
		"GetCertificate":     {GetCertificate: get},
		"GetConfigForClient": {GetConfigForClient: func(*tls.ClientHelloInfo) (*tls.Config, error) { return nil, sealed }},
		"both":               {GetConfigForClient: func(*tls.ClientHelloInfo) (*tls.Config, error) { return &tls.Config{GetCertificate: get}, nil }},
	} {
		t.Run(name, func(t *testing.T) {
			log := new(lockedLog)
			o := open(t, gateway.WithTLS(config), gateway.WithLogger(slog.New(slog.NewTextHandler(log, &slog.HandlerOptions{Level: slog.LevelWarn}))))
			for range 3 {
				conn, err := tls.Dial("tcp", strings.TrimPrefix(o.here, "http://"), &tls.Config{InsecureSkipVerify: true})
				if err == nil {
					conn.Close()
					t.Fatal("there is a certificate")
				}
			}
			if text := log.String(); strings.Count(text, sealed.Error()) != 1 {
				t.Errorf("want the reason once: %q", text)
			}
		})
	}
}

func TestAdvertisedAddress(t *testing.T) {
	c := cajuntest.Start(t, 0)
	i := c.Add(gateway.With("127.0.0.1:0", gateway.WithAdvertise("gate.example.com:443")))
	if got := c.Node(i).Cluster().Members[0].Gateway; got != "" && got != "gate.example.com:443" {
		t.Errorf("the member's gateway is %q", got)
	}
	for ctx := testContext(t); ; {
		if got := c.Node(i).Cluster().Members[0].Gateway; got == "gate.example.com:443" {
			return
		}
		if ctx.Err() != nil {
			t.Fatal("the member never publishes its gateway")
		}
	}
}

// TestClose checks that Close waits for running calls, ends calls that take too long, and closes
// all connections. The handlers of these calls continue on their nodes.
func TestClose(t *testing.T) {
	thorough.Slow(t, "it waits for seconds of real time")
	t.Parallel()
	const grace = 2 * briefLimit
	o := open(t, gateway.WithGrace(grace), gateway.WithLogger(discard()))
	entered := make(chan struct{}, 2)
	release := make(chan struct{})
	o.on("short", func(ctx context.Context) error {
		entered <- struct{}{}
		<-release
		return nil
	})
	finish := make(chan struct{})
	finished := make(chan error, 1)
	o.on("long", func(ctx context.Context) error {
		entered <- struct{}{}
		select {
		case <-ctx.Done():
		case <-finish:
		}
		finished <- ctx.Err()
		return ctx.Err()
	})
	results := map[string]chan error{"short": make(chan error, 1), "long": make(chan error, 1)}
	for script, done := range results {
		go func() {
			_, err := try(testContext(t), t, clientFor(t, o.elsewhere+"/actors/"+script), &deskv1.TryRequest{Script: script})
			done <- err
		}()
	}
	<-entered
	<-entered
	idle := dial(t, o.elsewhere)
	began := time.Now()
	closed := make(chan struct{})
	go func() {
		defer close(closed)
		o.Node(2).Close()
	}()
	// The gateway refuses new connections while the calls continue.
	for ctx := testContext(t); ctx.Err() == nil; {
		conn, err := net.Dial("tcp", strings.TrimPrefix(o.elsewhere, "http://"))
		if err != nil {
			break
		}
		conn.Close()
	}
	close(release)
	// On a busy machine, this call may be late, too. TestCloseWaitsForCalls leaves it more time.
	if err := <-results["short"]; err != nil && (thorough.On() || time.Since(began) < grace) {
		t.Errorf("a call that ends in time: %v", err)
	}
	if err := <-results["long"]; err == nil {
		t.Error("a call that does not end was not cut off")
	}
	<-closed
	close(finish)
	if err := <-finished; err != nil {
		t.Errorf("the handler of a call was cancelled, because the gateway has closed: %v", err)
	}
	if _, err := io.ReadAll(idle); err != nil {
		t.Errorf("an idle connection stays: %v", err)
	}
}

// TestKeepAliveEndsDuringDrain checks HTTP/1.1 connections. The gateway must ask
// clients to close them, because a request on a connection that closes is lost.
func TestKeepAliveEndsDuringDrain(t *testing.T) {
	o := open(t)
	t.Cleanup(http.DefaultClient.CloseIdleConnections)
	entered := make(chan struct{}, 1)
	release := make(chan struct{})
	o.on("wait", func(context.Context) error {
		entered <- struct{}{}
		<-release
		return nil
	})
	// Calls to the shard of the held turn wait during the drain, so kept calls an actor of the node that stays.
	key := o.keyOn(t, 0)
	other := o.keyOn(t, 1)
	kept := func() bool {
		res, err := http.Post(o.here+"/actors/"+other+"/desk.v1.Desk/Try", "application/json", strings.NewReader(`{}`))
		if err != nil {
			t.Fatal(err)
		}
		defer res.Body.Close()
		if res.StatusCode != 200 {
			t.Errorf("got %s", res.Status)
		}
		return !res.Close
	}
	done := make(chan error, 1)
	go func() {
		_, err := try(testContext(t), t, clientFor(t, o.elsewhere+"/actors/"+key), &deskv1.TryRequest{Script: "wait"})
		done <- err
	}()
	<-entered
	if !kept() {
		t.Error("a connection is not kept")
	}
	ctx, cancel := context.WithCancel(testContext(t))
	drained := make(chan error, 1)
	go func() { drained <- o.Node(0).Drain(ctx) }()
	for step := testContext(t); kept(); {
		if step.Err() != nil {
			t.Fatal("connections are kept while the node drains")
		}
	}
	health := func() string {
		return o.curl(o.here, "/grpc.health.v1.Health/Check", `{"service":"desk.v1.Desk"}`).field("status")
	}
	if got := health(); got != "NOT_SERVING" {
		t.Errorf("a node that drains is %s", got)
	}
	cancel()
	if err := <-drained; err == nil {
		t.Error("the node has drained although a turn holds it")
	}
	if !kept() {
		t.Error("a connection is not kept after a drain that was given up")
	}
	if got := health(); got != "SERVING" {
		t.Errorf("a node that drains no more is %s", got)
	}
	close(release)
	if err := <-done; err != nil {
		t.Error(err)
	}
}

// TestRequestsAfterDrain checks connections that were accepted before the node
// has drained. The gateway must still serve a request that arrives on them later.
func TestRequestsAfterDrain(t *testing.T) {
	o := open(t)
	conn := dial(t, o.elsewhere)
	_, _ = io.WriteString(conn, "POST /actors/late/desk.v1.Desk/Try HTTP/1.1\r\nHost: localhost\r\n")
	drained := make(chan error, 1)
	go func() { drained <- o.Node(2).Drain(testContext(t)) }()
	for ctx := testContext(t); ctx.Err() == nil; {
		probe, err := net.Dial("tcp", strings.TrimPrefix(o.elsewhere, "http://"))
		if err != nil {
			break
		}
		probe.Close()
	}
	_, _ = io.WriteString(conn, "Content-Type: application/json\r\nContent-Length: 2\r\n\r\n{}")
	if text, err := io.ReadAll(conn); err != nil || !strings.Contains(string(text), " 200 OK") || !strings.Contains(string(text), "Connection: close") {
		t.Errorf("got %q, %v", text, err)
	}
	if err := <-drained; err != nil {
		t.Error(err)
	}
}

// TestNewHandler mounts a handler on a server of its own.
func TestNewHandler(t *testing.T) {
	o := open(t)
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	server := &http.Server{Handler: gateway.NewHandler(o.Client()), ReadHeaderTimeout: time.Minute}
	done := make(chan struct{})
	go func() {
		defer close(done)
		_ = server.Serve(l)
	}()
	defer func() {
		server.Close()
		<-done
	}()
	if a := o.curl("http://"+l.Addr().String(), "/actors/mounted/desk.v1.Desk/Try", `{}`); a.field("desk") != "mounted" {
		t.Errorf("%s %s", a.Status, a.body)
	}
}

// TestNewHandlerWithInvalidOptions checks that such a handler refuses all requests, because
// an option for access control may be missing.
func TestNewHandlerWithInvalidOptions(t *testing.T) {
	o := open(t)
	h := gateway.NewHandler(o.Client(), gateway.WithAuthorize(nil), gateway.WithLogger(discard()))
	req := httptest.NewRequest(http.MethodPost, "/actors/open/desk.v1.Desk/Try", strings.NewReader(`{}`))
	req.Header.Set("Content-Type", "application/json")
	w := httptest.NewRecorder()
	h.ServeHTTP(w, req)
	if w.Code != 500 || !strings.Contains(w.Body.String(), "options of the gateway are invalid") || o.runsOf("open") != 0 {
		t.Errorf("got %d %s", w.Code, w.Body)
	}
}
