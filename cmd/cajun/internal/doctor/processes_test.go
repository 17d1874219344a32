//go:build slow

package doctor

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// processHead is in one line, so that the code after it begins in line 1.
const processHead = `package shop; import ("context"; "net/http"; "time"; "github.com/cajun-go/cajun"); `

// checkCode checks the body of a process.
func checkCode(body string) (found, hints []Finding) {
	code := processHead + "func (f fulfilment) Fulfil(p *cajun.Process[*order], r *shopv1.FulfilRequest) error { " + body + "\n}\n"
	return checkProcesses(&project{code: []goFile{{"order.go", code}}})
}

// mistakes contains processes with one mistake each, and the line and a part of the finding.
var mistakes = map[string]struct{ code, where, wrong string }{
	"a variable": {`var receipt Receipt
	if err := p.Step("charge", func(ctx context.Context, key string) (err error) {
		receipt, err = f.card.Charge(ctx, key)
		return err
	}); err != nil {
		return err
	}
	return p.Step("refund", func(ctx context.Context, key string) error { return f.card.Refund(ctx, key, receipt.ID) })`,
		"order.go:8", "the variable receipt, which only the function of a step sets (line 2)"},
	"a variable of a turn": {`count := 0
	_ = p.Turn("count", func(_ context.Context, o *order) error { count++; return nil })
	return f.report(count)`, "order.go:3", "the variable count"},
	"a variable of a wait": {`var answer string
	cajun.Wait(p, "answer", time.Hour, func(o *order) (bool, bool) { answer = o.state.GetAnswer(); return true, answer != "" })
	return f.report(answer)`, "order.go:3", "the variable answer"},
	"a decoded variable": {`var rate Rate
	_ = p.Step("rate", func(ctx context.Context, key string) error { return f.get(ctx, key, &rate) })
	return f.report(rate.Value)`, "order.go:3", "the variable rate"},
	"a part of a variable": {`parts := make([]string, 3)
	for i := range parts {
		p.Step(fmt.Sprint("part ", i), func(_ context.Context, key string) error { parts[i] = f.part(key); return nil })
	}
	return f.report(parts)`, "order.go:5", "the variable parts"},
	"a variable that ends a loop": {`done := false
	for i := 0; !done; i++ {
		p.Step(fmt.Sprint("look ", i), func(_ context.Context, key string) error { done = f.look(key); return nil })
	}
	return nil`, "order.go:2", "the variable done"},
	"a variable of a step in a function": {`id := ""
	charge := func() error {
		return p.Step("charge", func(_ context.Context, key string) error { id = f.charge(key); return nil })
	}
	_ = charge()
	return f.report(id)`, "order.go:6", "the variable id"},
	"a variable of a function with a name": {`id := ""
	charge := func(_ context.Context, key string) error { id = f.charge(key); return nil }
	_ = p.Step("charge", charge)
	return f.report(id)`, "order.go:4", "the variable id"},
	"a variable of a step with options": {`id := ""
	_ = p.With(f.quick).Step("charge", func(_ context.Context, key string) error { id = key; return nil })
	return f.report(id)`, "order.go:3", "the variable id"},
	"a variable of a step with options in a variable": {`id := ""
	quick := p.With(f.quick)
	_ = quick.Step("charge", func(_ context.Context, key string) error { id = key; return nil })
	return f.report(id)`, "order.go:4", "the variable id"},
}

func TestProcessMistakes(t *testing.T) {
	for name, tt := range mistakes {
		found, hints := checkCode(tt.code)
		if len(found) != 1 || len(hints) > 0 || !strings.HasPrefix(found[0].Where, tt.where+":") || !strings.Contains(found[0].Wrong, tt.wrong) {
			t.Errorf("%s: found %q and %q\nwant %s: … %s …", name, found, hints, tt.where, tt.wrong)
		}
	}
}

func TestProcessesWithoutMistakes(t *testing.T) {
	for name, code := range map[string]string{
		"a variable in another branch": `id := ""
			if r.GetMail() { _ = p.Step("one", func(_ context.Context, key string) error { id = key; return nil }) } else { f.log(id) }
			return nil`,
		"a variable in another case": `id := ""
			switch {
			case r.GetMail():
				_ = p.Step("one", func(_ context.Context, key string) error { id = key; return nil })
			default:
				f.log(id)
			}
			return nil`,
		"a variable after branches that all return": `id := ""
			if r.GetMail() {
				_ = p.Step("one", func(_ context.Context, key string) error { id = key; return nil })
				if r.GetFast() { return nil } else { return f.slow() }
			}
			if r.GetPhone() {
				_ = p.Step("two", func(_ context.Context, key string) error { id = key; return nil })
				switch { case r.GetFast(): return nil; default: panic("slow") }
			}
			return f.report(id)`,
		"steps of something else": `{ var p test; go p.Step("a", f.a); cajun := p; go cajun.Step(1, "a", f.a) }; return nil`,
		"a shadowed variable": `id := "none"
			_ = p.Step("charge", func(_ context.Context, key string) error { id := f.charge(key); id += "x"; return f.log(id) })
			return f.report(id)`,
		"an error that the step replaces": `err := f.check(r)
			if err != nil { return err }
			err = p.Step("charge", func(_ context.Context, key string) error { _, err = f.charge(key); return err })
			if err != nil { return err }
			if err = p.Step("mail", func(_ context.Context, key string) error { err = f.mail(key); return err }); err != nil { return err }
			return err`,
		"a variable for one step": `var b []byte
			_ = p.Step("one", func(_ context.Context, key string) error { b = f.read(key); return f.send(b) })
			_ = p.Step("two", func(_ context.Context, key string) error { b = f.read(key); return f.send(b) })
			return nil`,
		"a connection": `var c *conn
			_ = p.Step("one", func(_ context.Context, key string) error { if c == nil { c = f.dial() }; return c.send(key) })
			return p.Step("two", func(_ context.Context, key string) error { if c == nil { c = f.dial() }; return c.send(key) })`,
		"a variable that is read elsewhere": `id := ""
			if r.GetMail() { _ = p.Step("one", func(_ context.Context, key string) error { id = key; return nil }); return nil }
			for { f.log(id); _ = p.Step("two", func(_ context.Context, key string) error { id = key; return nil }); return nil }`,
		"a request": `request := Request{Cents: r.GetCents()}
			_ = p.Step("one", func(ctx context.Context, key string) error { return f.send(ctx, key, &request) })
			return f.log(request)`,
		"a variable of a later loop": `var item string
			_ = p.Step("one", func(_ context.Context, key string) error { item = f.read(key); return f.log(item) })
			for _, item = range r.GetItems() { f.log(item) }
			return nil`,
		"a variable that is set again": `var id string
			_ = p.Step("one", func(_ context.Context, key string) error { id = f.read(key); return nil })
			id = p.Key()
			return f.report(id)`,
		"a field with the same name": `id := ""
			_ = p.Step("one", func(_ context.Context, key string) error { id = key; return f.log(id) })
			return f.report(Report{id: p.Key()})`,
		"a service": `_ = p.Step("one", func(_ context.Context, key string) error { f.calls++; return f.call(key) })
			return p.Step("two", f.two)`,
		"a result": `parts := make([]string, 3)
			for i := range parts {
				parts[i], _ = cajun.Step(p, fmt.Sprint("part ", i), func(_ context.Context, key string) (string, error) { return f.part(key) })
			}
			return f.report(parts)`,
		"a variable of a branch": `id := ""
			_ = cajun.All(p, "parts", 2, func(p *cajun.Process[*order]) (err error) { id, err = cajun.Step(p, "id", f.id); return err })
			_ = p.Compensate(func(p *cajun.Process[*order]) (err error) { id, err = cajun.Step(p, "undo", f.id); return err })
			return f.report(id)`,
		"With of another type": `log := f.log.With("a", 1); go log.Step("a", 1); return nil`,
		"a key that nobody needs": `now, _ := cajun.Step(p, "now", func(context.Context, string) (string, error) { return time.Now().UTC().String(), nil })
			return f.report(now)`,
		"code that does not compile": `go p.Step("a", f.a); return }}`,
		"calls without arguments":    `p.Step(); cajun.Step(); cajun.Step(p); p.Step("a"); p.Sleep(); cajun.Step(p, "b"); return nil`,
	} {
		if found, hints := checkCode(code); len(found) > 0 || len(hints) > 0 {
			t.Errorf("%s: found %q and %q", name, found, hints)
		}
	}
}

func TestIgnoredKeys(t *testing.T) {
	for _, code := range []string{
		`return p.Step("mail", func(ctx context.Context, _ string) error { return f.mail(ctx) })`,
		`return p.Step("mail", func(ctx context.Context, key string) error { { key := "mine"; return f.mail(ctx, key) } })`,
		`_, err := cajun.Step(p, "get", func(context.Context, string) (int, error) { r, err := http.Get("x"); return r.Status, err }); return err`,
	} {
		found, hints := checkCode(code)
		if len(found) > 0 || len(hints) != 1 || !strings.HasPrefix(hints[0].String(), "order.go:1:") || !strings.Contains(hints[0].Wrong, "hint: has a step that ignores its key") {
			t.Errorf("%s: found %q and %q", code, found, hints)
		}
	}
}

// TestAliasOfProcess checks a process whose type has another name, which is in another file of the package.
func TestAliasOfProcess(t *testing.T) {
	code := processHead + "func run(p *process) { go p.Sleep(\"a\", 1) }\n"
	alias := processHead + "type process = cajun.Process[*order]\n"
	for other, want := range map[string]int{"shop/types.go": 1, "types.go": 0} {
		if found, _ := checkProcesses(&project{code: []goFile{{"shop/a.go", code}, {other, alias}}}); len(found) != want {
			t.Errorf("with the type in %s: found %q", other, found)
		}
	}
}

// TestProcessesInProject checks which files of a project are read.
func TestProcessesInProject(t *testing.T) {
	wrong := processHead + "func run(p *cajun.Process[*order]) { go p.Sleep(\"a\", 1) }\n"
	files := healthy(t)
	for _, name := range []string{"shop/order.go", "shop/order_test.go", "vendor/x/order.go", "testdata/order.go"} {
		files[name] = wrong
	}
	files["shop/made.go"] = "// Code generated by x. DO NOT EDIT.\n\n" + wrong
	if found := check(t, files); len(found) != 1 || !strings.HasPrefix(found[0].Where, "shop/order.go:1:") {
		t.Errorf("found %q", found)
	}
}

// TestProcessesInDocs checks the examples of the manual.
func TestProcessesInDocs(t *testing.T) {
	var examples [][][]byte
	for _, page := range []string{"processes.md", "versioning.md", "workflow-reference.md"} {
		manual, err := os.ReadFile(filepath.Join(checkout, "docs", page))
		if err != nil {
			t.Fatal(err)
		}
		ofPage := regexp.MustCompile("(?s)```go\n(.*?)```").FindAllSubmatch(manual, -1)
		if len(ofPage) == 0 {
			t.Fatalf("%s has no examples", page)
		}
		examples = append(examples, ofPage...)
	}
	if len(examples) < 12 {
		t.Fatalf("the pages have only %d examples", len(examples))
	}
	for _, example := range examples {
		found, hints := checkCode(string(example[1]))
		if strings.HasPrefix(string(example[1]), "type ") {
			files := parseCode(&project{code: []goFile{{"order.go", processHead + string(example[1])}}})
			if len(files) != 1 || len(files[0].steps()) < 4 {
				t.Errorf("steps are not recognized in %s", example[1])
			}
			found, hints = checkProcesses(&project{code: []goFile{{"order.go", processHead + string(example[1])}}})
		}
		if len(found) > 0 || len(hints) > 0 {
			t.Errorf("found %q and %q in %s", found, hints, example[1])
		}
	}
}

func TestProcessWithReply(t *testing.T) {
	code := processHead + `func run(p *cajun.Process[*order], r *Task) (*Reply, error) { go p.Sleep("a", 1); return nil, nil }`
	if found, _ := checkProcesses(&project{code: []goFile{{"order.go", code}}}); len(found) != 1 {
		t.Errorf("found %q", found)
	}
}
