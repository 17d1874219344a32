//go:build slow

package operate_test

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/gen/tenants/v1/tenantsv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/programs/homeadmin"
)

func TestRepairListsItsChangesAndOutdatedLines(t *testing.T) {
	c, invoices, file := startImports(t)
	add := func(number int, cents int64) {
		invoices.Run(t, tenantsv1cajun.NewInvoicePid(c.client, fmt.Sprint("acme/", number)), homeadmin.Add(cents))
	}
	fixes := "key,old:cents,cents\n"
	for number := 10; number < 23; number++ {
		add(number, -5)
		fixes += fmt.Sprintf("acme/%d,-5,5\n", number)
	}
	if err := os.WriteFile(file, []byte(fixes), 0o600); err != nil {
		t.Fatal(err)
	}

	repair := "import Invoice " + file + " --update"
	c.want(0, repair+" --preview", `(change .*: cents "-5" -> "5"\n){13}`, "!For example")
	c.want(0, repair+" --preview -o json", `\{\n "changes": \[(\n \{.*\},){12}\n \{.*\}\n \],\n "preview": \{`)

	add(15, 9900)
	c.want(1, repair+" --preview", `line 7, .*"9895"`)
	c.want(1, repair+" --yes", "and 2 more: --preview lists all", "Imported 12 actors", `Failed:\n line 7, .*"9895"`)
	c.want(1, repair+" --yes", "nothing to write", "13 lines are outdated")
}

func TestImportNamesWhatItLeavesOut(t *testing.T) {
	c, invoices, file := startImports(t)
	invoices.Run(t, tenantsv1cajun.NewInvoicePid(c.client, "acme/1"), homeadmin.Add(1))
	c.want(0, "export tenant/acme --hidden --file "+file)
	exported, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}

	all := slices.Collect(strings.Lines(string(exported)))
	body := strings.Join(all[1:len(all)-1], "")
	end := fmt.Sprintf(`{"type":"end","actors":2,"lines":%d}`, 2*len(all)-3)
	withDropped := all[0] + strings.ReplaceAll(body, `.v1.Invoice"`, `.v1.Payment"`) + body + end
	if err := os.WriteFile(file, []byte(withDropped), 0o600); err != nil {
		t.Fatal(err)
	}

	restore := "import " + file + " --hidden --replace --yes"
	c.want(0, restore, `Imported 1 actor\.\s+These parts of the file were left out:\n actors of tenants.v1.Payment`)
	c.want(0, restore+" -o json", `(?s)"result".*"leftOut": \[\s+"actors of tenants.v1.Payment`)
}
