package gateway_test

import (
	"context"
	"crypto/tls"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"golang.org/x/net/http2"

	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// transports returns an HTTP client for each version of HTTP. Over TLS, the certificate is not checked.
func transports(t *testing.T, secure bool) map[string]*http.Transport {
	t.Helper()
	one := new(http.Protocols)
	two := new(http.Protocols)
	one.SetHTTP1(true)
	two.SetHTTP2(secure)
	two.SetUnencryptedHTTP2(!secure)
	all := map[string]*http.Transport{"HTTP/1.1": {Protocols: one}, "HTTP/2": {Protocols: two}}
	for _, transport := range all {
		transport.TLSClientConfig = &tls.Config{InsecureSkipVerify: true}
		t.Cleanup(transport.CloseIdleConnections)
	}
	return all
}

// TestCloseWithQuietConnections checks that connections without a request do not delay Close, which otherwise waits 5 s
// for some of them.
func TestCloseWithQuietConnections(t *testing.T) {
	thorough.Slow(t, "it waits for seconds of real time")
	for what, connect := range map[string]func(o *office){
		"nothing sent": func(o *office) { dial(t, o.elsewhere) },
		"half of a request": func(o *office) {
			_, err := io.WriteString(dial(t, o.elsewhere), "POST / HTTP/1.1\r\nHost: l")
			must(t, err)
		},
		"HTTP/2 without a request": func(o *office) {
			conn := dial(t, o.elsewhere)
			_, err := io.WriteString(conn, http2.ClientPreface)
			must(t, err)
			f := http2.NewFramer(conn, conn)
			must(t, f.WriteSettings())
			ping(t, f, 0)
		},
		"kept after a request": func(o *office) {
			for _, transport := range transports(t, false) {
				res, err := (&http.Client{Transport: transport}).Post(o.elsewhere+"/actors/a/desk.v1.Desk/Try", "application/json", strings.NewReader(`{}`))
				must(t, err)
				_, err = io.Copy(io.Discard, res.Body)
				must(t, err)
				must(t, res.Body.Close())
			}
		},
	} {
		t.Run(what, func(t *testing.T) {
			o := open(t, gateway.WithGrace(time.Minute))
			connect(o)
			start := time.Now()
			must(t, o.Node(2).Close())
			if took := time.Since(start); took >= time.Minute || (thorough.On() && took > 4*time.Second) {
				t.Errorf("Close took %v", took)
			} else {
				t.Log("Close took", took)
			}
		})
	}
}

// TestCloseWaitsForCalls checks that Close does not take a connection with a running call for a quiet one.
func TestCloseWaitsForCalls(t *testing.T) {
	server, _ := certificate(t, "gateway")
	for _, secure := range []bool{false, true} {
		opts := []gateway.Option{gateway.WithGrace(time.Minute)}
		scheme := "http"
		if secure {
			opts = append(opts, gateway.WithTLS(&tls.Config{Certificates: []tls.Certificate{server}}))
			scheme = "https"
		}
		o := open(t, opts...)
		entered := make(chan struct{}, 2)
		release := make(chan struct{})
		o.on("slow", func(context.Context) error {
			entered <- struct{}{}
			<-release
			return nil
		})
		results := make(chan string)
		for version, transport := range transports(t, secure) {
			go func() {
				res, err := (&http.Client{Transport: transport}).Post(strings.Replace(o.elsewhere, "http", scheme, 1)+"/actors/"+version[5:]+"/desk.v1.Desk/Try", "application/json", strings.NewReader(`{"script":"slow"}`))
				if err == nil {
					_, err = io.Copy(io.Discard, res.Body)
					res.Body.Close()
				}
				results <- fmt.Sprint(version, " ", err)
			}()
		}
		<-entered
		<-entered
		quiet := dial(t, o.elsewhere)
		closed := make(chan error)
		go func() { closed <- o.Node(2).Close() }()
		_, err := io.ReadAll(quiet) // until Close closes quiet connections
		must(t, err)
		close(release)
		must(t, <-closed)
		for range 2 {
			if result := <-results; !strings.HasSuffix(result, " <nil>") {
				t.Errorf("TLS %v: %s", secure, result)
			}
		}
	}
}
