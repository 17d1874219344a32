//go:build slow

package operate_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/internal/approval"
	approvalv1 "github.com/cajun-go/cajun/internal/approval/gen/v1"
	"github.com/cajun-go/cajun/internal/approval/gen/v1/approvalv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/gen/tenants/v1/tenantsv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/programs/homeadmin"
)

// TestHome runs the commands against a cluster. The token of an operator names the rights.
func TestHome(t *testing.T) {
	p := new(homeadmin.Program)
	c := cajuntest.Start(t, 1, p.Host(), approval.Host())
	addConsoleWithTokens(t, c, "data,changes")
	for _, key := range []string{"acme", "acme/1", "acme-2/1", "a b/1"} {
		p.Run(t, tenantsv1cajun.NewInvoicePid(c.Client(), key), homeadmin.Add(7))
		if _, err := approvalv1cajun.NewApprovalPid(c.Client(), key).Ask(t.Context(), &approvalv1.Record{Status: approvalv1.Status_STATUS_WAITING,
			Asked: timestamppb.Now(), Kind: tenantsv1cajun.InvoiceKind, Question: &approvalv1.Question{Key: key}}); err != nil {
			t.Fatal(err)
		}
	}
	file := filepath.Join(t.TempDir(), "acme.jsonl")
	for _, tt := range []struct {
		line   string
		code   int
		output string // a part of it
	}{
		{"home show tenant/acme --token changes", 4, "may not see the data"},
		{"home export tenant/acme --token changes", 4, "may not see the data"},
		{"home delete tenant/acme --yes --token changes", 4, "may not see the data"},
		{"home delete tenant/acme --yes --token data", 4, "may not change"},
		{"home delete tenant/acme/1 --yes", 2, "has no slash"},
		{"home delete tenant:acme%2F1 --yes", 2, "has no slash"},
		{"home delete tenant/ --yes", 2, "is not empty"},
		{"home delete acme --yes", 2, "OPTION/NAME"},
		{"home delete team/acme --yes", 1, "its kinds have match, tenant"},
		{"home remove tenant/acme", 2, "remove"},
		{"home show tenant/acme -o csv", 1, "use table or json"},
		{"status", 0, "\ntenant/acme "},
		{"status --token changes", 0, "\ntenant/(hidden) "},
		{"home show tenant/acme --token data", 0, "Home tenant/acme: 2 actors, shard "},
		{"home show tenant:a%20b -o json", 0, `"actors": "1"`},
		{"home export tenant/acme --token data", 0, `"key":"acme/1","type":"actor","value":{"cents":"7"},"hidden":["tenants.v1.InvoiceState.iban"]}` + "\n"},
		{"home export tenant/Acme --file " + file, 1, "tenant/Acme has no actors"},
		{"home show tenant/Acme", 1, "tenant/Acme has no actors"},
		{"home delete tenant/Acme --yes", 1, "tenant/Acme has no actors"},
		{"delete Invoice/ACME --yes", 1, "has never stored anything"},
		{"delete Invoice/ACMe --yes -o json", 1, `"found": false`},
		{"passivate Invoice/Acme --yes", 1, "has never stored anything"},
		{"timers Invoice/Acme", 1, "has never stored anything"},
		{"processes Invoice/Acme", 1, "has never stored anything"},
		{"history Invoice/Acme", 1, "has never stored anything"},
		{"history Invoice/acme --field cent", 1, "has never had a field"},
		{"show Invoice/Acme lines", 1, "has never stored anything"},
		{"show Invoice/Acme lines -o csv", 1, "has never stored anything"},
		{"dead Invoice/Acme", 1, "has never stored anything"},
		{"dead discard Invoice/Acme --yes", 1, "has never stored anything"},
		{"home export tenant/acme --file=", 1, "nothing was exported"},
		{"home export tenant/acme --file " + file, 0, "Exported 2 actors in "},
		{"home delete tenant/acme --yes", 0, "Deleted 2 actors. tenant/acme has none left."},
		{"home delete tenant/acme --yes", 0, "nothing to delete"},
		{"delete Invoice/acme/1 --yes", 0, "nothing to delete"},
		{"home delete tenant/acme-2 --yes -o json", 0, `"deleted": "1"`},
		{"home show tenant/acme", 0, "tombstones of 2 deleted"},
		{"history Invoice/acme/1", 0, "operator:olga"},
		{"events", 0, "olga asks to delete home (option tenant): acme"},
	} {
		if code, stdout, stderr := cajun(t, tt.line); code != tt.code || !strings.Contains(stdout+stderr, tt.output) {
			t.Errorf("%s: exit code %d\n%s%s", tt.line, code, stdout, stderr)
		}
	}
	if code, stdout, _ := cajun(t, "approvals -o json"); code != 0 || strings.Count(stdout, `"waiting"`) != 1 {
		t.Errorf("the approvals of the deleted homes are not erased:\n%s", stdout)
	}
	if text, err := os.ReadFile(file); strings.Count(string(text), `"type":"actor"`) != 2 {
		t.Errorf("the file has %q, error %v", text, err)
	}
}
