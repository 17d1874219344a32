//go:build slow

package operate_test

import (
	"context"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/internal/test/support/gen/tenants/v1/tenantsv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/programs/homeadmin"
)

// TestExport runs the command against a cluster. The token of an operator names the rights.
func TestExport(t *testing.T) {
	p := new(homeadmin.Program)
	c := cajuntest.Start(t, 1, p.Host())
	addConsoleWithTokens(t, c, "data,bulk")
	for _, key := range []string{"acme", "acme/1", "acme-2/1"} {
		p.Run(t, tenantsv1cajun.NewInvoicePid(c.Client(), key), func(_ context.Context, i *homeadmin.Invoice) error {
			i.State.Iban = homeadmin.Secret
			return nil
		})
	}
	for _, tt := range []struct {
		line   string
		code   int
		report string // a part of it
	}{
		{"export tenant/acme", 0, "Exported 2 actors in"},
		{"export Invoice", 0, "Exported 3 actors in"},
		{"export Invoice/acme/1", 0, "For a restore, export with --hidden"},
		{"export tenants.before.v1.Invoice:acme%2F1 --hidden --token data,bulk,hidden", 0, "Exported 1 actor in"},
		{"export tenant/acme --hidden", 4, "lacks the permission Hidden"},
		{"export tenant/ACME", 1, "has no actors"},
		{"export tenant/acme/1", 1, "has no slash"},
		{"export team/acme", 1, `no kind and no option home "team"`},
		{"export Invoice --cluster prod", 1, "--from"},
		{"export", 2, "name one home, kind or actor"},
	} {
		code, stdout, stderr := cajun(t, tt.line)
		if code != tt.code || !strings.Contains(stderr, tt.report) || strings.Contains(stdout, `{"type":"end"`) != (code == 0) ||
			strings.Contains(stdout, homeadmin.Secret) != strings.Contains(tt.line, ",hidden") {
			t.Errorf("cajun %s: exit code %d, want %d and %q\n%s%s", tt.line, code, tt.code, tt.report, stdout, stderr)
		}
	}
}
