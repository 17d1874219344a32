//go:build slow

package operate_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"
	"testing"

	framework "github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/internal/approval"
	"github.com/cajun-go/cajun/internal/effect"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/programs/dryrun"
	labv1 "github.com/cajun-go/cajun/internal/test/support/programs/dryrun/gen/v1"
	"github.com/cajun-go/cajun/runtime/engine"
)

// typing makes the answers the input of a terminal.
func typing(t *testing.T, answers ...string) {
	person, program := terminal(t)
	stdin := os.Stdin
	t.Cleanup(func() { os.Stdin = stdin })
	os.Stdin = program
	if _, err := fmt.Fprintln(person, strings.Join(answers, "\n")); err != nil {
		t.Fatal(err)
	}
}

// startLab serves the API of a real node, on which Alice has 500 cents.
func startLab(t *testing.T, scripts map[string]dryrun.Script) *framework.Node {
	node := cajuntest.Start(t, 1, (&dryrun.Lab{Scripts: scripts}).Host(), approval.Host()).Node(0)
	dryrun.Put(t, node, "alice", 500)
	start(t, approval.Admin{AdminServiceHandler: extend.Engine(node).Admin(), Node: node, Operator: func(context.Context) string { return "Olga" }})
	return node
}

type expectation struct {
	line   string
	code   int
	output string // a part
	cents  int64  // of Alice afterwards
}

func (e expectation) check(t *testing.T, node *framework.Node) {
	t.Helper()
	code, stdout, stderr := cajun(t, e.line)
	if cents := dryrun.Get(t, node, "alice").GetCents(); code != e.code || !strings.Contains(stderr+stdout, e.output) || cents != e.cents {
		t.Errorf("%s: exit code %d, %d cents\n%s%s", e.line, code, cents, stderr, stdout)
	}
}

func TestCall(t *testing.T) {
	const pay, changes = `call Account/alice Pay {"to":"bob","cents":100}`, "lab.v1.Account/alice\n  cents: 500 → 400\nlab.v1.Account/bob\n  cents: 0 → 100\n"
	runs := int64(0)
	node := startLab(t, map[string]dryrun.Script{
		"count": func(_ context.Context, a *dryrun.Account, _ string) error { runs++; a.State.Cents += runs; return nil },
		"late": func(_ context.Context, a *dryrun.Account, _ string) error {
			runs++
			a.State.Cents = min(runs/6, 1) + 1
			return nil
		},
	})
	expectation{pay, 1, "add --yes", 500}.check(t, node)
	typing(t, "n", "y", "y", "y")
	for _, e := range []expectation{
		{pay + " --preview", 0, changes + `Reply: {"cents":"400"}`, 500},
		{pay, 1, changes + "Commit exactly these changes? [y/N] ", 500},
		{pay, 0, "Committed.", 400},
		{pay + " --yes", 0, "400 → 300", 300},
		{pay + " --yes --preview", 2, "preview", 300},
		{"call Account/alice Get", 0, `Reply: {"cents":"300"}`, 300},
		{"call Account/alice Pay", 1, `{"to":"","cents":0,"pin":""}`, 300},
		{"call Account/alice", 0, "Pay moves money to another account.", 300},
		{"call Account/alice Steal {}", 1, "use Pay, Deposit", 300},
		{`call Account/alice Pay {"euros":1}`, 1, "write it like {", 300},
		{`call Account/alice Run {"name":"count"}`, 1, "the field cents of lab.v1.Account differs", 300},
		{`call Account/alice Run {"name":"count"} -y`, 0, "300 → 303", 303},
		{`call Account/alice Run {"name":"late"}`, 0, "the changes are different now", 2},
		{"call Approval/x Erase -y", 1, "no method", 2},
		{"__complete call Account/alice P", 0, "Pay\tPay moves money", 2},
		{"__complete call Account/alice Pay ", 0, `{"to":""`, 2},
	} {
		e.check(t, node)
	}
}

func TestApprovals(t *testing.T) {
	node := startLab(t, nil)
	kind, _ := extend.Engine(node).Kind(t.Context(), "lab.v1.Account")
	ask := func(cents int64) string {
		m, _ := kind.Method("Pay")
		c := effect.Proposal{Kind: kind, Method: m, Key: "alice", Request: &labv1.PayRequest{To: "bob", Cents: cents}, Principal: "ann", Name: "tool"}
		preview, first := engine.PartsOf(extend.Engine(node)).Effects().Try(t.Context(), c)
		id, second := approval.Ask(t.Context(), node, c, preview)
		if err := errors.Join(first, second); err != nil {
			t.Fatal(err)
		}
		return id
	}
	first := ask(1)
	second := ask(2)
	third := ask(3)
	typing(t, "y", "y")
	for _, e := range []expectation{
		{"approvals", 0, `ann calls lab.v1.Account/alice Pay {"to":"bob","cents":"3"}`, 500},
		{"approvals " + first, 0, "500 → 499", 500},
		{"approvals approve " + first, 0, "The call is approved by Olga", 499},
		{"approvals approve -y " + first, 1, "already approved", 499},
		{"approvals approve -y " + second, 1, "the changes are different now", 499},
		{"approvals approve -y " + second, 0, "499 → 497", 497},
		{"__complete approvals refuse 2", 0, third, 497},
		{"approvals refuse -y --reason no " + third, 0, "refused by Olga", 497},
		{"approvals", 0, "No call waits", 497},
		{"approvals --all", 0, "refused by Olga", 497},
		{"approvals x", 1, "there is no approval", 497},
	} {
		e.check(t, node)
	}
}

func TestCallWithoutStore(t *testing.T) {
	l := new(dryrun.Lab)
	node := cajuntest.Start(t, 1, framework.WithState(nil), l.HostPrinter()).Node(0)
	start(t, approval.Admin{AdminServiceHandler: extend.Engine(node).Admin(), Node: node, Operator: func(context.Context) string { return "Olga" }})
	typing(t, "y")
	for i, flag := range []string{" --preview", "", " --yes"} {
		if code, stdout, stderr := cajun(t, "call Printer/p Print {}"+flag); code != 0 || l.Printed.Load() != int64(i) {
			t.Errorf("%q: exit code %d after %d prints\n%s%s", flag, code, l.Printed.Load(), stderr, stdout)
		}
	}
}
