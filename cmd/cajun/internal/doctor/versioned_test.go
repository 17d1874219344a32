//go:build slow

package doctor

import (
	"context"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"
	"testing"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/cluster/declared"
)

const (
	migrating     = "/*collect*/|version: 1"
	onlyVersioned = "/*collect*/|version: 1 oldest_version: 1"
)

// checkCollect checks the body of the process Collect in an edited shopProto. It returns a P for each problem, an H for each hint, and
// their texts.
func checkCollect(t *testing.T, edits, body string) (verdicts, text string) {
	t.Helper()
	const helpers = `
		func (f flow) pay(p *cajun.Process[*order]) error { return ship(p) }
		func ship(p *cajun.Process[*order]) error { return p.Step("ship", send) }
		func note(p *cajun.Process[*order]) { println(p.Key()) }`
	code := processHead + "func (f flow) Collect(p *cajun.Process[*order], r *shopv1.CollectRequest) error { var m map[string]int; " + body + "\n}"
	code += helpers
	if strings.Contains(body, "f.pool") {
		code += "; func (f flow) pool(p *cajun.Process[*order]) { go ship(p) }"
	}

	p := &project{code: []goFile{{"order.go", code}}}
	if len(parseCode(p)) == 0 {
		t.Fatalf("syntax error in %s", body)
	}
	found, hints := checkProcesses(p, shopWith(t, edits))
	return strings.Repeat("P", len(found)) + strings.Repeat("H", len(hints)), fmt.Sprint(found, hints)
}

func TestChecksDependOnVersion(t *testing.T) {
	// The verdicts are those without a version, during a migration, and after it.
	for _, c := range []struct{ code, verdicts, pattern string }{
		{`for k := range m { p.Step(k, send) }`, "H/P/P", "loop over a map.*stops"},
		{`if p.Version() == 0 { for k := range m { p.Step(k, send) } }`, "H/H/H", ""},

		{`go func() { p.Step("a", send) }()`, "/P/P", "in a goroutine"},
		{`go f.pay(p)`, "/P/P", "in a goroutine"},
		{`go func(p *cajun.Process[*order]) { p.Sleep("a", 1) }(p)`, "/P/P", "in a goroutine"},
		{`group.Go(func() error { return f.pay(p) })`, "/P/P", "in a goroutine"},
		{`work := func() { ship(p) }; all.Go(work)`, "/P/P", "in a goroutine"},
		{`f.pool(p)`, "/P/P", "in a goroutine"},
		{`defer p.Step("a", send)`, "/P/P", "defers a step"},
		{`defer func() { cajun.Turn(p, "a", change) }()`, "/P/P", "defers a step"},
		{`go note(p); defer note(p); defer func() { recover() }()`, "//", ""},
		{`defer p.Compensate(func(p *cajun.Process[*order]) error { return ship(p) })`, "//", ""},

		{`if p.Version() == 0 { go ship(p); defer ship(p); f.pool(p) }`, "//", ""},
		{`if v := p.Version(); v < 1 && r.Fast { go ship(p) }`, "//", ""},
		{`if p.Version() >= 1 { return nil }; go ship(p)`, "//", ""},
		{`if p.Version() != 0 { ship(p) } else { go ship(p) }`, "//", ""},
		{`switch p.Version() { case 0: go ship(p) }`, "//", ""},
		{`switch { case p.Version() > 0: ship(p); default: go ship(p) }`, "//", ""},
		{`defer func() { if p.Version() == 0 { p.Step("a", send) } }()`, "//", ""},
		{`defer func() { if p.Version() == 0 { ship(p) } }()`, "//", ""},
		{`if p.Version() == 0 || r.Fast { go ship(p) }`, "/P/P", ""},
		{`if p.Version() < 2 { go ship(p) }`, "/P/P", ""},
		{`switch p.Version() { case 0: default: go ship(p) }`, "/P/P", ""},

		{`p.Step("a", func(_ context.Context, key string) error { _ = key; return p.Turn("b", change) })`, "H/PH/P", "inside another one"},
		{`select { case <-a: case <-b: }`, "H/H/", ""},
		{`done := make(chan int); for i := range 3 { v := <-done; p.Step(fmt.Sprint(i), f.send(v)) }`, "H/H/", ""},
		{`if p.IsNew("a") { ship(p) }`, "//H", "always true"},
	} {
		var verdicts []string
		var text string
		for _, edits := range []string{"", migrating, onlyVersioned} {
			var got string
			got, text = checkCollect(t, edits, c.code)
			verdicts = append(verdicts, got)
		}
		if got := strings.Join(verdicts, "/"); got != c.verdicts || !regexp.MustCompile(c.pattern).MatchString(text) {
			t.Errorf("%s\nhas the verdicts %s, want %s: %s", c.code, got, c.verdicts, text)
		}
	}
}

func TestVersionOfOneMethodLeavesOthersAlone(t *testing.T) {
	const code = processHead + `
		func (f flow) Collect(p *cajun.Process[*order], r *shopv1.CollectRequest) error { return nil }
		func (f flow) Remind(p *cajun.Process[*order], r *shopv1.Note) error { go p.Step("a", send); return nil }
		func untraced(p *cajun.Process[*order]) { go p.Step("b", send) }`
	k := shopWith(t, onlyVersioned+"|/*remind*/|process: true")
	if found, hints := checkProcesses(&project{code: []goFile{{"order.go", code}}}, k); len(found)+len(hints) > 0 {
		t.Errorf("found %q and %q", found, hints)
	}
	wantHint(t, "Remind", checkUnversioned(new(project), []projectKind{k}), "Invoice.Remind is a workflow without a version")
}

func TestStoredWorkflowsKeepTheirVersion(t *testing.T) {
	with := func(part declared.Part) Earlier {
		return Earlier{Count: func(_ context.Context, _ string, parts []declared.Part) ([]*adminv1.StoredWork, error) {
			if !slices.Contains(parts, part) {
				return nil, nil
			}
			return []*adminv1.StoredWork{{Part: string(part), DeadLetters: 1}}, nil
		}}
	}
	unversioned := declared.Versions{}.Part("Collect")

	wantPlan(t, planOf(t, with(unversioned), earlierShop(t, migrating), onlyVersioned), "p", "oldest_version of Collect from none to 1")
	wantPlan(t, planOf(t, with(""), earlierShop(t, migrating), onlyVersioned), "h", "oldest_version")
	wantPlan(t, planOf(t, with(""), earlierShop(t, ""), onlyVersioned), "hw", "starts more of them")

	// The option was raised too early in an earlier deployment.
	before := earlierShop(t, migrating)
	before.Lineage.Add(shopWith(t, onlyVersioned).Kind)
	before.Lineage[declared.Service] = before.Lineage[declared.Service][1:]
	wantPlan(t, planOf(t, with(unversioned), before, onlyVersioned), "p", "does not support Collect with no version")
	wantPlan(t, planOf(t, with(""), before, onlyVersioned), "", "")

	// A lower version is a rollback, which must stay possible. So do the deployments after it.
	withdrawn := declared.Versions{From: 2, To: math.MaxUint32}.Part("Collect")
	before = earlierShop(t, "/*collect*/|version: 2")
	wantPlan(t, planOf(t, with(withdrawn), before, migrating), "w", "from 2 to 1")
	before.Lineage.Add(shopWith(t, migrating).Kind)
	wantPlan(t, planOf(t, with(withdrawn), before, migrating), "w", "does not support Collect with a version above 1")
}
