//go:build slow && unix

package dashboard

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connecthttp"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/gen/cajun/admin/v1/adminv1connect"
	"github.com/cajun-go/cajun/internal/approval"
	"github.com/cajun-go/cajun/internal/extend"
	auditv1 "github.com/cajun-go/cajun/internal/test/support/gen/audit/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/audit/v1/auditv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/programs/auditlog"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// testHistory shows the histories of a real node.
func testHistory(t *testing.T, b *browser) {
	program := &auditlog.Program{Construct: func(a *auditlog.Actor) { a.Limit = max(a.Limit, 50000) }}
	cluster := cajuntest.Start(t, 1, program.Host()...)
	node := cluster.Node(0)
	change := func(ctx context.Context, key string, r *auditv1.Request) {
		if _, err := auditv1cajun.NewAccountPid(node, key).Change(ctx, r); err != nil {
			t.Fatal(err)
		}
	}
	writeLifeOfAccount(t, cluster, program, auditv1cajun.NewAccountPid(node, "acc-007"))
	for i := range 21 {
		change(t.Context(), "busy", &auditv1.Request{Set: &auditv1.AccountState{Cents: int64(i + 1)}})
	}
	change(cajun.WithPrincipal(t.Context(), "<i>eve</i>"), "busy", &auditv1.Request{Set: &auditv1.AccountState{
		Owner: "<b>" + strings.Repeat("long ", 100) + "end", Tags: strings.Fields("a b c d e f g h last")}})
	mux := http.NewServeMux()
	api := connect.NewServer()
	adminv1connect.RegisterAdminServiceHandler(api, approval.Admin{AdminServiceHandler: extend.Engine(node).Admin(), Node: node})
	adminv1connect.RegisterCollectionServiceHandler(api, extend.Engine(node).Collections())
	connecthttp.Mount(mux, api)
	mux.Handle("/", pageFiles(t))
	site := httptest.NewServer(mux)
	t.Cleanup(site.Close)
	t.Cleanup(site.CloseClientConnections)

	const section = `document.querySelector("[aria-labelledby=history]")`
	p := b.open(t, view{width: 1280, height: 560, scheme: "light"}, site.URL+"/#/actors/audit.v1.Account/acc-007")
	shows := func(text string) { p.Until(section + "?.innerText.includes(`" + text + "`)") }
	shows("limit 50000 → 120000")
	p.sees("approved by operator:olga", "pin (hidden) → (hidden)", "(activation)")
	p.audit("wcag2a", "wcag2aa", "best-practice")
	p.Eval(`scrollTo(0, ` + section + `.offsetTop - 60)`)
	p.photograph("history")
	p.Eval(section + `.querySelector("input").focus()`)
	p.Type("address.city")
	p.Key('\r')
	p.Until(section + `.querySelectorAll("tbody tr").length === 2`)

	p.Eval(`location.hash = "#/actors/audit.v1.Account/busy"`)
	shows("<i>eve</i>")
	shows(`"<b>long`)
	p.press("Show all")
	shows(`long end"`)
	p.press("Show all 10 changes")
	shows(`"last"`)
	p.press("Next")
	shows("cents 0 → 1")
	p.press("Previous")
	if _, err := extend.Engine(node).Admin().DeleteActor(t.Context(), &adminv1.DeleteActorRequest{Kind: auditv1cajun.AccountKind, Key: "busy"}); err != nil {
		t.Fatal(err)
	}
	shows("The actor and its earlier entries were deleted.")
}

// writeLifeOfAccount makes the calls of some days.
func writeLifeOfAccount(t *testing.T, cluster *cajuntest.Cluster, program *auditlog.Program, account auditv1cajun.AccountPid) {
	must := func(_ *auditv1.AccountState, err error) {
		if err != nil {
			t.Fatal(err)
		}
	}
	by := func(principal string, after time.Duration) context.Context {
		cluster.Advance(after * time.Second)
		return cajun.WithPrincipal(t.Context(), principal)
	}
	set := func(s *auditv1.AccountState) *auditv1.Request { return &auditv1.Request{Set: s} }
	book := func(text string, cents int64) *auditv1.Request {
		return program.Do(func(ctx context.Context, a *auditlog.Actor) error {
			a.Cents += cents
			_, err := auditv1cajun.NewAccountPid(a.Self, "clearing").Change(ctx, set(&auditv1.AccountState{Cents: -a.Cents}))
			return errors.Join(err, a.Bookings.Append(ctx, &auditv1.Booking{Text: text, Cents: cents}))
		})
	}
	must(account.Change(by("ann@example.com", 0), set(&auditv1.AccountState{Owner: "Ann Berg", Pin: "4711", Address: &auditv1.Address{City: "Ulm", Street: "Auweg 3"}})))
	must(account.Book(by("payroll", 81_234), book("Salary", 310000)))
	must(account.Book(by("ann@example.com", 15_321), book("Rent", -95000)))
	must(account.SetLimit(by("operator:olga", 64_007), set(&auditv1.AccountState{Limit: 120000, Tags: []string{"verified"}})))
	must(account.Change(by("ann@example.com", 97_455), set(&auditv1.AccountState{Pin: "4712", Address: &auditv1.Address{City: "Bonn", Street: "Markt 12"}})))
	must(account.Book(cajun.WithHeader(by("support-agent", 7_040), rpc.ApproverHeader, "operator:olga"), book("Refund of a fee", 1250)))
}
