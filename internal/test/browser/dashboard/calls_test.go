//go:build slow && unix

package dashboard

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connecthttp"
	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/console"
	"github.com/cajun-go/cajun/gen/cajun/admin/v1/adminv1connect"
	"github.com/cajun-go/cajun/internal/approval"
	"github.com/cajun-go/cajun/internal/effect"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/test/support/programs/dryrun"
	labv1 "github.com/cajun-go/cajun/internal/test/support/programs/dryrun/gen/v1"
	"github.com/cajun-go/cajun/internal/testserver"
	"github.com/cajun-go/cajun/runtime/engine"
)

// testCalls uses the table, the form for calls and the approvals of a real node.
func testCalls(t *testing.T, b *browser) {
	l := &dryrun.Lab{Scripts: map[string]dryrun.Script{"order": func(ctx context.Context, a *dryrun.Account, item string) error {
		a.State.Items, a.State.Changed = map[string]int32{item: 1}, timestamppb.Now()
		_, err := a.Pay(ctx, &labv1.PayRequest{To: "shop", Cents: 120})
		return errors.Join(err, a.Other("shop").Ship(ctx, &labv1.Script{Text: item}),
			cajun.Schedule(ctx, a.Other(a.Self.Key()).Tell, &labv1.Script{Text: "Did it arrive?"}, cajun.Timer{Name: "ask", After: 72 * time.Hour}))
	}}}
	node := cajuntest.Start(t, 1, l.Host(), approval.Host()).Node(0)
	for i, key := range []string{"alice", "bob", "carol", "dave", "=erin"} {
		dryrun.Put(t, node, key, int64(500+i*i*1250))
	}
	mux := http.NewServeMux()
	api := connect.NewServer()
	adminv1connect.RegisterAdminServiceHandler(api, approval.Admin{AdminServiceHandler: extend.Engine(node).Admin(), Node: node,
		Operator: func(context.Context) string { return "operator" }})
	connecthttp.Mount(mux, api)
	mux.Handle("/", pageFiles(t))
	site := httptest.NewServer(mux)
	t.Cleanup(site.Close)
	t.Cleanup(site.CloseClientConnections)

	p := b.open(t, desktop, site.URL+"/#/actors/lab.v1.Account/alice")
	p.sees("Pay moves money")
	p.Eval(`document.querySelector("textarea").value = '{"to":"bob","cents":100}'`)
	p.press("Dry run")
	p.sees("cents: 500 → 400")
	p.audit("wcag2a", "wcag2aa", "best-practice")
	p.photograph("call")
	dryrun.Put(t, node, "alice", 600)
	p.press("Commit these changes")
	p.sees("the changes differ from the dry run", "cents: 600 → 500")
	p.press("Commit these changes")
	p.sees("Call committed.")

	kind, _ := extend.Engine(node).Kind(t.Context(), "lab.v1.Account")
	m, _ := kind.Method("Run")
	c := effect.Proposal{Kind: kind, Method: m, Key: "alice", Request: &labv1.Script{Name: "order", Text: "<b>lamp</b>"}, Principal: "alice", Name: "tool"}
	preview, err := engine.PartsOf(extend.Engine(node)).Effects().Try(t.Context(), c)
	if _, asking := approval.Ask(t.Context(), node, c, preview); cmp.Or(err, asking) != nil {
		t.Fatal(err, asking)
	}
	p.Eval(`location.hash = "#/approvals?all=1"`)
	p.sees("<b>lamp</b>", "cents: 500 → 380", "sets the timer ask in 72h")
	p.audit("wcag2a", "wcag2aa", "best-practice")
	p.photograph("approval")
	p.press("Approve these changes")
	p.sees("By operator")
	p.Eval(`location.hash = "#/tables?kind=lab.v1.Account&where=cents>200&sort=cents&down=1"`)
	p.sees("380", "1 to 5 of 5")
	p.photograph("table")

	dryrun.Put(t, node, "alice", 777)
	p.press("Filter")
	p.sees("777", "As of ")
	p.Eval(`URL.createObjectURL = blob => (blob.text().then(text => (window.csv = text)), "data:,"); document.querySelector("[name=where]").value = "cents = 777"`)
	p.press("Download CSV")
	p.Until(`window.csv?.includes("alice") && !csv.includes("carol")`)
	p.Eval(`location.hash = "#/tables?kind=lab.v1.Account&page=9"`)
	p.sees("This page is past the end.")
}

// testSlowDryRun has a dry run that takes longer than the page waits for a list.
func testSlowDryRun(t *testing.T, b *browser) {
	l := &dryrun.Lab{Scripts: map[string]dryrun.Script{"slow": func(ctx context.Context, a *dryrun.Account, _ string) error {
		sleep.For(ctx, 6*time.Second)
		a.State.Cents++
		return nil
	}}}
	addr := testserver.FreeAddress(t)
	dryrun.Put(t, cajuntest.Start(t, 1, l.Host(), console.With(addr)).Node(0), "alice", 500)

	p := b.open(t, desktop, "http://"+addr+"/#/actors/lab.v1.Account/alice")
	p.sees("Pay moves money")
	p.Eval(`document.querySelector("section select").value = "Run"; document.querySelector("section select").dispatchEvent(new Event("change"))`)
	p.Until(`$("textarea").value.includes("name")`)
	p.Eval(`document.querySelector("textarea").value = '{"name":"slow"}'`)
	p.press("Dry run")
	p.sees("Waiting for the handler", "cents: 500 → 501")
}
