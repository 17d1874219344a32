//go:build slow

package operate_test

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"
	"time"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/test/support/adminfake"
)

// writePEM writes a file in PEM format into the working directory.
func writePEM(t *testing.T, name, kind string, der []byte) {
	t.Helper()
	if err := os.WriteFile(name, pem.EncodeToMemory(&pem.Block{Type: kind, Bytes: der}), 0o600); err != nil {
		t.Fatal(err)
	}
}

// TestFlagsOfTheConnection calls a console that needs TLS, a client certificate and a token.
func TestFlagsOfTheConnection(t *testing.T) {
	api := adminfake.New().Handler()
	console := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if len(r.TLS.PeerCertificates) == 0 || r.Header.Get("Authorization") != "Bearer secret" {
			w.WriteHeader(http.StatusUnauthorized)
			return
		}
		api.ServeHTTP(w, r)
	}))
	console.Config.ErrorLog = log.New(io.Discard, "", 0)
	console.TLS = &tls.Config{ClientAuth: tls.RequestClientCert}
	console.StartTLS()
	defer console.Close()
	key, err := x509.MarshalPKCS8PrivateKey(console.TLS.Certificates[0].PrivateKey)
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	writePEM(t, "cert.pem", "CERTIFICATE", console.Certificate().Raw)
	writePEM(t, "key.pem", "PRIVATE KEY", key)
	const all = " --ca cert.pem --cert cert.pem --key key.pem --token secret"
	for _, tt := range []struct {
		flags  string
		env    [4]string
		code   int
		stderr string
	}{
		{flags: all},
		{env: [4]string{"cert.pem", "cert.pem", "key.pem", "secret"}},
		{flags: all, env: [4]string{"wrong", "wrong", "wrong", "wrong"}},
		{flags: " --ca cert.pem --token secret", code: 4, stderr: "token"},
		{flags: all + " --tls-server-name example.org", code: 1, stderr: "--tls-server-name"},
		{flags: " --tls", code: 1, stderr: "with --ca"},
		{code: 1, stderr: "add --tls"},
	} {
		for i, name := range []string{"CAJUN_CA", "CAJUN_CERT", "CAJUN_KEY", "CAJUN_TOKEN"} {
			t.Setenv(name, tt.env[i])
		}
		code, _, stderr := cajun(t, "status --addr "+console.Listener.Addr().String()+tt.flags)
		if code != tt.code || !strings.Contains(stderr, tt.stderr) {
			t.Errorf("status%s with the environment %q: exit code %d\n%s", tt.flags, tt.env, code, stderr)
		}
	}
}

func TestRefreshAgain(t *testing.T) {
	api := &refreshing{Service: adminfake.New(), began: time.Now()}
	start(t, api)
	if code, stdout, stderr := cajun(t, "refresh -y Account --again"); code != 0 || !api.started || !strings.Contains(stdout, "begins") {
		t.Errorf("exit code %d, another refresh: %v\n%s\n%s", code, api.started, stdout, stderr)
	}
}

// selecting keeps the columns that a command has asked for.
type selecting struct {
	*adminfake.Service
	columns []string
}

func (s *selecting) ReadTable(ctx context.Context, r *adminv1.ReadTableRequest) (*adminv1.ReadTableResponse, error) {
	s.columns = r.GetColumns()
	return s.Service.ReadTable(ctx, r)
}

func TestColumns(t *testing.T) {
	api := &selecting{Service: adminfake.New()}
	start(t, api)
	if code, _, stderr := cajun(t, "actors Account --columns key,cents"); code != 0 || strings.Join(api.columns, " ") != "key cents" {
		t.Errorf("exit code %d, and the node gets the columns %q\n%s", code, api.columns, stderr)
	}
}

func TestLongerThan(t *testing.T) {
	start(t, adminfake.New())
	_, short, _ := cajun(t, "waiting --longer-than 1ms")
	_, long, _ := cajun(t, "waiting --longer-than 1h")
	if strings.Count(long, "\n") >= strings.Count(short, "\n") {
		t.Errorf("with 1ms, the command prints\n%s\nand with 1h\n%s", short, long)
	}
}

func TestTimeout(t *testing.T) {
	start(t, endless{adminfake.New()})
	if _, _, stderr := cajun(t, "events --timeout 50ms"); !strings.Contains(stderr, "within 50ms") {
		t.Errorf("the command says %s", stderr)
	}
}

// deciding has one call that waits for its approval. It keeps the reason of the decision.
type deciding struct {
	*adminfake.Service
	reason string
}

func (*deciding) ListApprovals(context.Context, *adminv1.ListApprovalsRequest) (*adminv1.ListApprovalsResponse, error) {
	return &adminv1.ListApprovalsResponse{Approvals: []*adminv1.Approval{{Id: "7", Status: "waiting"}}}, nil
}

func (d *deciding) DecideApproval(_ context.Context, r *adminv1.DecideApprovalRequest) (*adminv1.DecideApprovalResponse, error) {
	d.reason = r.GetReason()
	return &adminv1.DecideApprovalResponse{Approval: &adminv1.Approval{Id: "7", Status: "refused"}}, nil
}

func TestReason(t *testing.T) {
	api := &deciding{Service: adminfake.New()}
	start(t, api)
	if code, _, stderr := cajun(t, "approvals refuse -y 7 --yes --reason expensive"); code != 0 || api.reason != "expensive" {
		t.Errorf("exit code %d, and the node gets the reason %q\n%s", code, api.reason, stderr)
	}
}
