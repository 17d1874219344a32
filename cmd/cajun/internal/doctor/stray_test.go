//go:build slow

package doctor

import (
	"strings"
	"testing"
)

func TestStepsInGoroutines(t *testing.T) {
	const helpers = `
		func (f flow) pay(p *cajun.Process[*order]) error { return ship(p) }
		func ship(p *cajun.Process[*order]) error { return p.Step("ship", send) }
		func post[T any](p *cajun.Process[T]) error { return p.Step("post", send) }
		func note(p *cajun.Process[*order]) { println(p.Key()) }
		func serve() { cajun.HandleProcess(method, ship) }`
	const inGoroutine = "in a goroutine"

	for body, want := range map[string]string{
		`go func() { p.Step("a", send) }()`: inGoroutine,
		`go f.pay(p)`:                       inGoroutine,
		`go f.other.pay(p)`:                 inGoroutine,
		`go post[*order](p)`:                inGoroutine,
		`go func(p *cajun.Process[*order]) { p.Sleep("a", 1) }(p)`: inGoroutine,
		`group.Go(func() error { return f.pay(p) })`:               inGoroutine,
		`work := func() { ship(p) }; all.Go(work)`:                 inGoroutine,
		`if p.Version() == 0 { go ship(p) }`:                       inGoroutine,

		`go note(p)`:                         "",
		`go serve(); go pid.Collect(ctx, r)`: "",
		`go handle(ship); go handle(f.pay)`:  "",
		`go handle(func(p *cajun.Process[*order]) error { return ship(p) })`:                       "",
		`cajun.First(p, "a", func(p *cajun.Process[*order]) error { return p.Turn("b", change) })`: "",
		`if p.IsNew("a") { ship(p) }`: "",
	} {
		code := processHead + "func (f flow) Collect(p *cajun.Process[*order], r *shopv1.CollectRequest) error { " + body + "\n f.pay(p) }" + helpers
		p := &project{code: []goFile{{"order.go", code}}}
		if len(parseCode(p)) == 0 {
			t.Fatalf("syntax error in %s", body)
		}

		found, hints := checkProcesses(p)
		isRight := len(found) == 0
		if want != "" {
			isRight = len(found) == 1 && strings.Contains(found[0].Wrong, want)
		}
		if !isRight || len(hints) > 0 {
			t.Errorf("%s\nfound %q and %q, want %q", body, found, hints, want)
		}
	}
}
