//go:build slow

package doctor

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// wantHint checks that there is one hint with a text, or none for "".
func wantHint(t *testing.T, code string, hints []Finding, want string) {
	t.Helper()
	if (want == "" && len(hints) > 0) || (want != "" && (len(hints) != 1 || !strings.Contains(hints[0].String(), want))) {
		t.Errorf("%s\nhas the hints %q, want %q", code, hints, want)
	}
}

// handlerHints checks a function in a file that does not import Cajun, beside the constructor of the actor shop.
func handlerHints(t *testing.T, function string) []Finding {
	t.Helper()
	p := &project{generated: []generatedFile{{text: ") GetName() string {) GetSort() string {) GetIds() []string {) GetDirection() Direction {"}}}
	p.addCode(goFile{"shop.go", processHead + "type shop struct { self *cajun.Self }; func newShop(*cajun.Self, *pb.State) (*shop, error)"})
	head := `package shop; import ("context"; "fmt"; "slices"; "strings"; "time"; "x/pb"; "github.com/cajun-go/cajun/cajunpg"); `
	if strings.Contains(function, "cajun.") {
		head += `import "github.com/cajun-go/cajun"; `
	}
	code := goFile{"a.go", head + function + "\n}"}
	p.addCode(code)
	if len(parseFiles([]goFile{code})) == 0 {
		t.Fatalf("syntax error in %s", function)
	}
	return checkHandlers(p)
}

const handler = "func (s *shop) Read(ctx context.Context, r *pb.Request) (*pb.Reply, error) { "

func TestValuesInSQL(t *testing.T) {
	const process = "func (f flow) Run(p *cajun.Process[*shop], r *pb.Request) error { "
	for code, want := range map[string]string{
		handler + `cajunpg.Exec(ctx, "delete from t where a = '" + r.GetName() + "'")`:                    "hint: puts r.Name into",
		handler + `cajunpg.ExecNoWait(ctx, fmt.Sprintf("%d%% '%s'", r.N, r.GetOwner().Name))`:             "r.Owner.Name",
		handler + `cajunpg.QueryRow(ctx, fmt.Sprintf("a = '%v'", s.self.Key()))`:                          "s.self.Key()",
		handler + `q := "a"; if r.Name != "" { q += r.Name }; q += "b"; cajunpg.Query[int](ctx, row, q)`:  "r.Name",
		handler + `q := "a"; for _, id := range r.Ids { q = q + id }; cajunpg.Exec(ctx, q)`:               "r.Ids",
		handler + `ids := strings.Join(r.GetIds(), ","); cajunpg.Exec(ctx, "in (" + ids + ")", r.Name)`:   "r.Ids",
		`func (s *shop) save(ctx context.Context) { cajunpg.Exec(ctx, "a" + s.self.Home())`:               "s.self.Home()",
		process + `p.Turn("a", func(ctx context.Context, s *shop) { cajunpg.Exec(ctx, "a" + r.Name) })`:   "r.Name",
		process + `p.Turn("a", func(ctx context.Context, s *shop) { cajunpg.Exec(ctx, "a" + p.Key()) })`:  "p.Key()",
		handler + `cajunpg.Exec(ctx, "insert into " + s.table + " values ($1)", "a" + r.Name)`:            "",
		handler + `cajunpg.Exec(ctx, fmt.Sprintf("%s limit %d offset %v", table, r.Limit, r.Name))`:       "",
		handler + `cajunpg.Exec(ctx, fmt.Sprintf("%[2]s %[1]d", r.Name, table))`:                          "",
		handler + `cajunpg.Exec(ctx, "from " + pgx.Identifier{s.self.Key()}.Sanitize())`:                  "",
		handler + `cajunpg.Exec(ctx, "order by " + columns[r.Sort] + r.GetDirection().String())`:          "",
		handler + `cajunpg.Exec(ctx, fmt.Sprintf("order by a %s", r.GetDirection()))`:                     "",
		handler + `c := r.Sort; c = "a"; cajunpg.Exec(ctx, "order by " + c)`:                              "",
		handler + `switch r.Sort { case "a", "b": cajunpg.Exec(ctx, "order by " + r.GetSort()) }`:         "",
		handler + `if c := r.Sort; slices.Contains(columns, c) { cajunpg.Exec(ctx, "order by " + c) }`:    "",
		handler + `if allowed[r.Sort] { cajunpg.Exec(ctx, "order by " + r.Sort) }`:                        "",
		handler + `if r.Sort == "a" || r.Sort == "b" { cajunpg.Exec(ctx, "order by " + r.Sort) }`:         "",
		handler + `if validate(r) == nil { cajunpg.Exec(ctx, "order by " + r.Sort) }`:                     "",
		handler + `for _, r := range s.tables { cajunpg.Exec(ctx, "from " + r.Name + s.config.Key()) }`:   "",
		handler + `s.shell.Exec(ctx, "a" + r.Name); cajunpg.Exec(ctx); cajunpg.Exec(ctx, fmt.Sprintf(f))`: "",
	} {
		wantHint(t, code, handlerHints(t, code), want)
	}
}

func TestWaitsInHandlers(t *testing.T) {
	for code, want := range map[string]string{
		handler + `for !s.ready() { time.Sleep(time.Second) }`:                       "calls time.Sleep in a handler",
		handler + `<-time.After(time.Second)`:                                        "waits for a channel",
		handler + `s.rows.A.Get(ctx, 1); return <-s.replies, nil`:                    "waits for a channel",
		handler + `select { case <-s.a: <-s.b; case <-ctx.Done(): }`:                 "waits for a channel",
		handler + `select { case a := <-s.a: case <-time.After(1): }; <-ctx.Done()`:  "",
		handler + `go func() { time.Sleep(1); <-s.a }(); go time.Sleep(1)`:           "",
		handler + `select { case s.slots <- 1: case <-ctx.Done(): }; <-s.slots`:      "",
		handler + `s.acquire(ctx); <-s.slots`:                                        "",
		handler + `s.worker.Start(ctx); <-s.worker.done; <-s.fetch(ctx)`:             "",
		handler + `if !s.timer.Stop() { <-s.timer.C }`:                               "",
		handler + `for len(s.a) > 0 { <-s.a }`:                                       "",
		handler + `c := make(chan int); go func() { c <- get(ctx) }(); <-c`:          "",
		`func (s *shop) poll(ctx context.Context, r *pb.Request) { time.Sleep(1)`:    "",
		strings.Replace(handler, "*shop", "*grpcServer", 1) + `time.Sleep(1); <-s.a`: "",
	} {
		wantHint(t, code, handlerHints(t, code), want)
	}
}

func TestImportWithoutAlias(t *testing.T) {
	const code = `import "x/gen/shop/v1"; func (s *shop) Read(ctx context.Context, r *shopv1.Request) error { time.Sleep(1)`
	wantHint(t, code, handlerHints(t, code), "calls time.Sleep")
}

func TestLogs(t *testing.T) {
	const (
		stays, endless = "sets next to the request", "without a limit"
		page           = "all, err := s.rows.A.After(r.After).Limit(9).Collect(ctx); "
		next           = "; return &pb.Reply{Next: &pb.Request{After: last}}, nil"
	)
	for code, want := range map[string]string{
		page + `return &pb.Reply{All: all, Next: r}, err`:                                  stays,
		page + `reply := new(pb.Reply); reply.Next = r`:                                    stays,
		page + `var reply pb.Reply; reply.Next = &pb.Request{After: r.GetAfter()}`:         stays,
		`all, err := s.rows.A.After(r.GetAfter()).Collect(ctx)` + next:                     endless,
		page + `_ = all` + next:                                                            "",
		page + `r.After = last; return &pb.Reply{Next: r}, err`:                            "",
		page + `advance(r, all); return &pb.Reply{Next: r}, err`:                           "",
		page + `reply := &pb.Reply{Next: &pb.Request{After: r.After}}; reply.Next.After++`: "",
		page + `reply := &pb.Reply{Next: r}; n := reply.Next; n.After = last`:              "",
		page + `reply := &pb.Reply{Next: r}; n := reply.GetNext(); advance(n)`:             "",
		page + `n := r; n.After++; return &pb.Reply{Next: r}, err`:                         "",
		page + `reply := &pb.Reply{Next: r}; n := reply.Next; reply.Last = n.After`:        stays,
		page + `reply := &pb.Reply{Next: r}; s.fill(reply)`:                                "",
		page + `if len(all) == 0 { return &pb.Reply{Next: r}, err }` + next:                "",
		page + `return &pb.Reply{Next: &pb.Request{Topic: r.Topic, After: last}}, err`:     "",
		`s.state.Next = r; s.job = &pb.Job{Next: r}`:                                       "",
		`s.rows.A.After(r.After).UpTo(r.After + 9).Collect(ctx)` + next:                    "",
		`s.rows.A.Limit(9).After(r.After).Collect(ctx); s.rows.B.Collect(ctx)` + next:      "",
		`s.page().After(r.After).Collect(ctx)` + next:                                      "",
		`s.rows.A.After(r.After).Collect(ctx); return &pb.Reply{Next: "a token"}, nil`:     "",
	} {
		wantHint(t, code, handlerHints(t, handler+code), want)
	}
}

func TestReadersOfSteps(t *testing.T) {
	for _, c := range []struct{ before, inside, want string }{
		{`body := bytes.NewReader(r.Data)`, `http.Post(url, key, body)`, "reads body in a step, but makes it outside (line 1)"},
		{`body := bytes.NewBuffer(r.Data)`, `f.put(ctx, &s3.Input{Body: body})`, "reads body"},
		{`req, _ := http.NewRequest("POST", url, bytes.NewReader(r.Data))`, `f.client.Do(req.WithContext(ctx))`, "reads req"},
		{`req, _ := http.NewRequest("GET", url, nil)`, `f.client.Do(req)`, ""},
		{`req, _ := http.NewRequest("GET", url, http.NoBody)`, `f.client.Do(req)`, ""},
		{`req, _ := http.NewRequest("POST", url, b)`, `own := req.Clone(ctx); own.Body = f.open(); f.client.Do(own)`, ""},
		{`body := bytes.NewReader(r.Data)`, `body.Seek(0, 0); f.put(body)`, ""},
		{`body := bytes.NewReader(r.Data)`, `body := bytes.NewReader(r.Data); f.put(body)`, ""},
		{`body := bytes.NewBuffer(r.Data)`, `f.put(bytes.NewReader(body.Bytes()))`, ""},
		{`out := bytes.NewBuffer(make([]byte, 0, 9))`, `f.log(out)`, ""},
		{`data := f.encode(r)`, `f.put(bytes.NewReader(data))`, ""},
	} {
		code := processHead + `import "bytes"; func run(p *cajun.Process[*order]) { ` + c.before +
			"\np.Step(\"a\", func(ctx context.Context, key string) error { _ = key; " + c.inside + " }) }"
		p := &project{code: []goFile{{"a.go", code}}}
		if len(parseCode(p)) == 0 {
			t.Fatalf("syntax error in %s", code)
		}
		_, hints := checkProcesses(p)
		wantHint(t, code, hints, c.want)
	}
}

func TestTextsOfErrors(t *testing.T) {
	errs := func(text string) (files []goFile) {
		code := fmt.Sprintf(`package a; import "errors"; var ErrNo = errors.New(%q); var ErrSame = errors.New("same")`, text)
		return []goFile{{"errors.go", code}, {"card/errors.go", code}}
	}
	for code, want := range map[string]string{
		`if err := p.Step("a", pay); errors.Is(err, ErrNo) {}`:                  `errors.go:1:33: warning: changes the text of ErrNo from "no" to "declined"`,
		`_, err := cajun.Step(p.With(o), "a", pay); errors.Is(err, card.ErrNo)`: "card/errors.go:1:33",
		`errors.Is(charge(p), ErrNo)`:                                           "ErrNo",
		`err := p.Step("a", pay); errors.Is(err, ErrSame)`:                      "",
		`err := p.Step("a", pay); errors.Is(err, other.ErrNo)`:                  "",
		`err := p.Step("a", pay); err = validate(r); errors.Is(err, ErrNo)`:     "",
		`p.Step("a", func() { err := pay(); errors.Is(err, ErrNo) })`:           "",
	} {
		source := processHead + `import ("errors"; "x/card"; "y/other"); func run(p *cajun.Process[*order]) { ` + code + " }"
		p := &project{code: []goFile{{"a.go", source}}, otherCode: errs("declined")}
		wantHint(t, code, checkSentinels(p, Earlier{code: errs("no")}), want)
	}
}

func TestUnits(t *testing.T) {
	for names, want := range map[string]bool{
		"cents euros": true, "timeout_seconds timeout_millis": true, "size_kb size_bytes": true,
		"cents balance": false, "timeout timeout_ms": false, "wait_ms pause_millis": false, "price_usd price_cents": false, "items terms": false,
	} {
		before, now, _ := strings.Cut(names, " ")
		if got := unitChange(before, now); (got != "") != want {
			t.Errorf("%s: %q", names, got)
		}
	}
}

func TestSecrets(t *testing.T) {
	const source = `syntax = "proto3"; package a; import "cajun/v1/options.proto"; import "google/protobuf/empty.proto";
service Old { option (cajun.v1.actor) = {state: "a.State"}; }
service Keeps { option (cajun.v1.actor) = {state: "a.State" undo: UNDO_KEEP}; }
service Stateless { option (cajun.v1.actor) = {}; }
service User {
  option (cajun.v1.actor) = {state: "a.State" rows: "a.Rows" undo: UNDO_RENEW delivery: DELIVERY_EXACTLY_ONCE};
  rpc Login(NotStored) returns (NotStored);
  rpc Sync(Request) returns (google.protobuf.Empty) { option (cajun.v1.method) = {one_way: true}; }
}
message State {
  string password = 1; map<string, Inner> inner = 2; State again = 3;
  string secret = 4 [debug_redact = true]; string token = 5 [debug_redact = false]; NotStored hidden = 6 [debug_redact = true];
  string page_token = 7; string password_hash = 8; bytes encrypted_secret = 9; bool is_secret = 10; string secretary = 11; Page page = 12;
}
message Page { string token = 1; int32 limit = 2; }
message Inner { bytes stripe_api_key = 1; }
message Rows { repeated Row rows = 1 [(cajun.v1.rows).key = "id"]; }
message Row { int64 id = 1; string token = 2; }
message Request { string access_token = 1; }
message NotStored { string password = 1; }`
	dir := t.TempDir()
	files := healthy(t)
	files["proto/a.proto"] = source
	for name, content := range files {
		write(t, filepath.Join(dir, filepath.FromSlash(name)), content)
	}
	report, err := Check(t.Context(), dir)
	want := []string{"11:3: hint: stores State.password", "Inner.stripe_api_key", "Row.token", "Request.access_token"}
	if err != nil || len(report.Hints) != len(want) {
		t.Fatalf("%q, %v", report.Hints, err)
	}
	for i, part := range want {
		wantHint(t, "the proto file", report.Hints[i:i+1], part)
	}
}

// TestHandlersInDocs checks the functions in the manual and in the templates of cajun init. It takes each receiver for an actor.
func TestHandlersInDocs(t *testing.T) {
	function := regexp.MustCompile(`(?ms)^func \(\w+ \*?(\w+)\)[^\n]*\{$.*?^\}$`)
	removed := regexp.MustCompile(`(?m)^-.*\n`)
	added := regexp.MustCompile(`(?m)^[+ ]`)
	packages := regexp.MustCompile(`\b\w+v1\.`)
	count := 0
	for _, pattern := range []string{"docs/*.md", "docs/recipes/*.md", "cmd/cajun/internal/scaffold/templates/*.go.tmpl"} {
		pages, _ := filepath.Glob(filepath.Join(checkout, pattern))
		for _, page := range pages {
			content, err := os.ReadFile(page)
			if err != nil {
				t.Fatal(err)
			}
			for block := range strings.SplitSeq(string(content), "```") {
				if strings.HasPrefix(block, "diff") {
					block = added.ReplaceAllString(removed.ReplaceAllString(block, ""), "")
				}
				if !strings.Contains(block, "\nfunc (") {
					continue
				}
				for _, found := range function.FindAllStringSubmatch(block, -1) {
					p := &project{code: []goFile{{"a.go", processHead + `import ("bytes"; "fmt"; "os"; "strings"; "x/pb"; "github.com/cajun-go/cajun/cajunpg"); ` +
						"func spawn(*cajun.Self) (*" + found[1] + ", error); " + packages.ReplaceAllString(found[0], "pb.")}}}
					_, hints := checkProcesses(p)
					wantHint(t, page+": "+found[0], append(hints, checkHandlers(p)...), "")
					count += len(methods(parseCode(p)))
				}
			}
		}
	}
	if count < 50 {
		t.Errorf("only %d methods were checked", count)
	}
}
