//go:build slow

package remote

import (
	"crypto/tls"
	"encoding/pem"
	"errors"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/test/support/adminfake"
	"github.com/cajun-go/cajun/internal/test/support/unreachable"
)

func TestEndpoint(t *testing.T) {
	for _, tt := range []struct {
		address, token string
		tls            bool
		want           string // a URL, or a part of the error
	}{
		{"127.0.0.1:9090", "secret", false, "http://127.0.0.1:9090"},
		{"shop-0", "", false, "http://shop-0:9090"},
		{":8000", "secret", false, "http://localhost:8000"},
		{"::1", "secret", false, "http://[::1]:9090"},
		{"shop-0:1", "secret", true, "https://shop-0:1"},
		{"https://ops.example.com/cajun/", "secret", false, "https://ops.example.com/cajun"},
		{"http://shop-0:9090", "secret", false, "http://shop-0:9090"},
		{"shop-0:9090", "secret", false, "the token was not sent"},
		{"http://shop-0:9090", "", true, "write https://"},
		{"ftp://shop-0", "", false, "write host:port"},
		{"", "", false, "write host:port"},
		{"a b", "", false, "write host:port"},
	} {
		got, err := Config{Address: tt.address, Token: tt.token}.endpoint(tt.tls)
		if (err != nil && strings.HasPrefix(tt.want, "http")) || (err != nil && !strings.Contains(err.Error(), tt.want)) ||
			(err == nil && got.String() != tt.want) {
			t.Errorf("%+v: %v, %v", tt, got, err)
		}
	}
}

// call makes a call with the settings, and returns its error.
func call(t *testing.T, config Config) error {
	t.Helper()
	if config.Timeout == 0 {
		config.Timeout = time.Minute
	}
	client, err := New(config)
	if err != nil {
		return err
	}
	defer client.Close()
	_, err = Call(t.Context(), client, client.GetCluster, new(adminv1.GetClusterRequest))
	return err
}

// write writes a file in PEM format.
func write(t *testing.T, kind string, der []byte) string {
	t.Helper()
	name := filepath.Join(t.TempDir(), "file.pem")
	if err := os.WriteFile(name, pem.EncodeToMemory(&pem.Block{Type: kind, Bytes: der}), 0o600); err != nil {
		t.Fatal(err)
	}
	return name
}

func TestTLS(t *testing.T) {
	start := func(auth tls.ClientAuthType) *httptest.Server {
		s := httptest.NewUnstartedServer(adminfake.New().Handler())
		s.Config.ErrorLog = log.New(io.Discard, "", 0)
		s.TLS = &tls.Config{ClientAuth: auth}
		s.StartTLS()
		t.Cleanup(s.Close)
		return s
	}
	secure := start(tls.NoClientCert)
	mutual := start(tls.RequireAnyClientCert)
	plain := httptest.NewServer(adminfake.New().Handler())
	defer plain.Close()
	authority := write(t, "CERTIFICATE", secure.Certificate().Raw)
	address := func(s *httptest.Server) string { return s.Listener.Addr().String() }
	for name, tt := range map[string]struct {
		config Config
		want   string
	}{
		"works":       {Config{Address: address(secure), Authority: authority}, ""},
		"server name": {Config{Address: address(secure), Authority: authority, ServerName: "example.com"}, ""},
		"wrong server name": {Config{Address: address(secure), Authority: authority, ServerName: "example.org"},
			"--tls-server-name"},
		"no TLS":            {Config{Address: address(secure)}, "needs TLS: add --tls"},
		"unknown authority": {Config{Address: address(secure), TLS: true}, "pass the CA certificate with --ca"},
		"TLS to plain":      {Config{Address: address(plain), TLS: true}, "does not use TLS"},
		"no certificate":    {Config{Address: address(mutual), Authority: authority}, "--cert and --key"},
		"no authority file": {Config{Address: address(secure), Authority: "missing.pem"}, "missing.pem"},
		"empty authority":   {Config{Address: address(secure), Authority: os.DevNull}, "contains no certificate"},
		"key is missing":    {Config{Address: address(secure), Certificate: authority}, "set both --cert and --key"},
	} {
		err := call(t, tt.config)
		if (err == nil) != (tt.want == "") || (err != nil && !strings.Contains(err.Error(), tt.want)) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestErrors(t *testing.T) {
	err := call(t, Config{Address: unreachable.Address(t)})
	if err == nil || !strings.Contains(err.Error(), "nothing listens at") {
		t.Errorf("closed port: %v", err)
	}
	if err := call(t, Config{Address: "shop.invalid"}); err == nil || !strings.Contains(err.Error(), "shop.invalid") {
		t.Errorf("unknown host: %v", err)
	}
	release := make(chan struct{})
	wait := func(http.ResponseWriter, *http.Request) { <-release }
	hangUp := func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) }
	for name, tt := range map[string]struct {
		answer http.HandlerFunc
		want   string
		denied bool
	}{
		"web page":   {answer(http.StatusOK, ""), "not the dashboard", false},
		"404":        {http.NotFound, "check the address in -a or CAJUN_ADDR", false},
		"login page": {http.RedirectHandler("/login", http.StatusFound).ServeHTTP, "not permitted by", true},
		"proxy: 401": {answer(http.StatusUnauthorized, ""), "set a token in CAJUN_TOKEN", true},
		"proxy: 502": {answer(http.StatusBadGateway, ""), "a proxy at", false},
		"denied":     {answer(http.StatusForbidden, `{"code":"permission_denied","message":"no"}`), "(no)", true},
		"no method":  {answer(http.StatusNotImplemented, `{"code":"unimplemented"}`), "(unimplemented): it is not", false},
		"not found":  {answer(http.StatusNotFound, `{"code":"not_found","message":"\u001bc"}`), `\u001bc`, false},
		"restart":    {answer(http.StatusServiceUnavailable, `{"code":"unavailable","message":"x"}`), "now: x", false},
		"hangs up":   {hangUp, "closed the connection", false},
		"slow":       {wait, "within 200ms: try again with a longer", false},
	} {
		server := httptest.NewServer(tt.answer)
		config := Config{Address: server.URL}
		if name == "slow" {
			config.Timeout = 200 * time.Millisecond
		}
		err := call(t, config)
		if err == nil || !strings.Contains(err.Error(), tt.want) || errors.Is(err, ErrNotPermitted) != tt.denied {
			t.Errorf("%s: %v", name, err)
		}
		if name == "slow" {
			close(release)
		}
		server.Close()
	}
}

// answer returns a handler that answers with an error of the protocol Connect, or with an empty page.
func answer(status int, body string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		if body != "" {
			w.Header().Set("Content-Type", "application/json")
		}
		w.WriteHeader(status)
		_, _ = w.Write([]byte(body))
	}
}

func TestToken(t *testing.T) {
	api := adminfake.New().Handler()
	got := make(chan string, 1)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		got <- r.Header.Get("Authorization")
		api.ServeHTTP(w, r)
	}))
	defer server.Close()
	for token, want := range map[string]string{"": "", "secret": "Bearer secret", "Basic dTpw": "Basic dTpw"} {
		if err := call(t, Config{Address: server.URL, Token: token}); err != nil {
			t.Fatal(err)
		}
		if header := <-got; header != want {
			t.Errorf("token %q: %q", token, header)
		}
	}
}

// TestOpenChange checks that an error contains a hint if the cluster may have made the change.
func TestOpenChange(t *testing.T) {
	refused := unreachable.Address(t)
	release := make(chan struct{})
	for name, tt := range map[string]struct {
		answer http.HandlerFunc
		open   bool
	}{
		"slow":       {func(http.ResponseWriter, *http.Request) { <-release }, true},
		"hangs up":   {func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) }, true},
		"proxy: 504": {answer(http.StatusGatewayTimeout, ""), true},
		"denied":     {answer(http.StatusForbidden, `{"code":"permission_denied","message":"no"}`), false},
		"not found":  {answer(http.StatusNotFound, `{"code":"not_found","message":"no"}`), false},
		"refused":    {nil, false},
	} {
		server := httptest.NewServer(tt.answer)
		config := Config{Address: server.URL, Timeout: time.Minute}
		if name == "slow" {
			config.Timeout = 200 * time.Millisecond
		}
		if tt.answer == nil {
			config.Address = refused
		}
		client, err := New(config)
		if err != nil {
			t.Fatal(err)
		}
		_, err = Change(t.Context(), client, client.DeleteActor, new(adminv1.DeleteActorRequest))
		if err == nil || strings.Contains(err.Error(), "the change may have been made") != tt.open {
			t.Errorf("%s: %v", name, err)
		}
		if name == "slow" {
			close(release)
		}
		client.Close()
		server.Close()
	}
}
