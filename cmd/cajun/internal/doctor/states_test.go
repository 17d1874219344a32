//go:build slow

package doctor

import (
	"context"
	"fmt"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/cluster/declared"
	"github.com/cajun-go/cajun/internal/cluster/storedwork"
)

// TestStatesAgainstRevision changes the state message of a committed project.
func TestStatesAgainstRevision(t *testing.T) {
	dir := t.TempDir()
	files := healthy(t)
	save := func() {
		for name, content := range files {
			write(t, filepath.Join(dir, filepath.FromSlash(name)), content)
		}
	}
	run := func(args ...string) {
		t.Helper()
		if out, err := exec.Command("git", append([]string{"-C", dir}, args...)...).CombinedOutput(); err != nil {
			t.Fatalf("git %v: %v %s", args, err, out)
		}
	}
	replace(greeterProto, `GreeterState"`, `GreeterState" rows: "greeter.v1.GreeterRows"`)(t, files)
	files[greeterProto] += `message GreeterRows { repeated GreeterState old = 1 [(cajun.v1.rows).key = "exactly_once"]; }`
	files["pay.go"] = processHead + `import "errors"; func run(p *cajun.Process[*order]) { errors.Is(p.Step("a", pay), ErrNo) }`
	files["errors.go"] = `package shop; import "errors"; var ErrNo = errors.New("no")`
	save()
	run("init", "--quiet")
	run("add", ".")
	run("-c", "user.name=a", "-c", "user.email=a@example.com", "commit", "--quiet", "--message=a")
	run("tag", "v1")
	var hints []Finding
	compare := func() []Finding {
		t.Helper()
		earlier, err := AtRevision(t.Context(), dir, "v1")
		if err != nil {
			t.Fatal(err)
		}
		c, err := CheckStates(t.Context(), dir, slices.Concat(earlier, earlier)...) // must not repeat a finding
		if err != nil || c.Kinds != 1 {
			t.Fatalf("%d kinds were compared: %v", c.Kinds, err)
		}
		hints = c.Hints
		return c.Findings
	}
	if found := compare(); len(found) > 0 {
		t.Errorf("without a change: %v", found)
	}
	wantHint(t, "the same project", hints, "")
	replace(greeterProto, "message GreeterState {", "message GreeterState { string motto = 4;")(t, files)
	replace("errors.go", `"no"`, `"declined"`)(t, files)
	save()
	if found := compare(); len(found) > 0 {
		t.Errorf("with a new field: %v", found)
	}
	wantHint(t, "another text of an error", hints, "changes the text of ErrNo")
	replace(greeterProto, `key = "exactly_once"`, `key = "motto"`)(t, files)
	save()
	if found := compare(); len(found) != 1 || !strings.Contains(found[0].Wrong, "changes the stored rows") {
		t.Errorf("with another key: %v", found)
	}
	replace(greeterProto, ` rows: "greeter.v1.GreeterRows"`, "")(t, files)
	replace(greeterProto, "uint64 at_least_once = 2;", "string at_least_once = 2;")(t, files)
	save()
	found := compare()
	if len(found) != 1 || found[0].Where != greeterProto+":42:3" ||
		!strings.Contains(found[0].Wrong, `"string at_least_once = 2" was "uint64 at_least_once = 2" before`) {
		t.Errorf("with another type: %v", found)
	}
	if _, err := AtRevision(t.Context(), dir, "--v2"); err == nil || !strings.Contains(err.Error(), "cannot find the revision --v2") {
		t.Errorf("the error for an unknown revision is %v", err)
	}
}

const billProto = `syntax = "proto3"; package bill.v1; import "cajun/v1/options.proto"; import "google/protobuf/empty.proto";
service Bill {
  option (cajun.v1.actor) = {state: "bill.v1.State" history: true};
  rpc Pay(Amount) returns (Receipt);
  rpc Close(Amount) returns (google.protobuf.Empty) { option (cajun.v1.method) = {process: true}; }
}
message Amount { int64 cents = 1; }
message Receipt { int64 number = 1; }
message State { int32 debt = 1; }`

// TestPlan compares edits with a revision, and with clusters in which nothing is stored, and two timers for each part. Each result has a P for
// each problem, a W for each warning, and then the plan.
func TestPlan(t *testing.T) {
	const path = "proto/bill/v1/bill.proto"
	project := func(source string) string {
		dir := t.TempDir()
		files := healthy(t)
		files[path] = source
		for name, content := range files {
			write(t, filepath.Join(dir, filepath.FromSlash(name)), content)
		}
		return dir
	}
	kinds, err := declaredKinds(t.Context(), project(billProto))
	if err != nil {
		t.Fatal(err)
	}
	var before []*EarlierKind
	for _, k := range kinds {
		before = append(before, &EarlierKind{Names: k.Names, Lineage: make(declared.Lineage), Shards: k.shards, Hosts: []string{"a"}})
		before[len(before)-1].Lineage.Add(k.Kind)
	}
	with := func(timers uint64) Earlier {
		return Earlier{Kinds: before, Count: func(_ context.Context, _ string, parts []declared.Part) (all []*adminv1.StoredWork, _ error) {
			for _, p := range parts {
				all = append(all, &adminv1.StoredWork{Part: string(p), Timers: timers})
			}
			return all, nil
		}}
	}
	for _, c := range []struct{ edits, verdicts, plan string }{
		{"", "//", `^$`},
		{"int64 cents|double cents", "P/P/P", `:7:18 changes the request of Close: .* 2 timers`},
		{"int64 number|sint64 number", "P/P/P", `:8:19 changes the reply of Pay`},
		{"int32 debt = 1;|int64 debt = 1; string a = 2 [(cajun.v1.index) = true];", "//", `builds the index over a.*another type to State.debt.* refuses values.*adds State.a`},
		{"int64 cents|int64 euros", "W/W/W", `renames Amount.cents to euros`},
		{"rpc Close|rpc Finish", "P//P", `:5:3 adds the method Finish.*has no one-way method Close`},
		{`rpc Close|rpc Finish|process: true|process: true aliases: "Close"`, "//", `^\S+ renames the method Close to Finish 4 timers $`}, // under both names
		{"rpc Pay|rpc Settle", "W/W/W", `removes the method Pay, and adds Settle`},
		{"process: true|queue: {strict_order: true}", "WW/W/PW", `queue of Close from none to {strict_order}.*has no process Close`},
		{"history: true|ttl: {seconds: 60}", "WW/WW/WW", `ttl of its actors from none to 1m0s .* is gone.*removes the history`},
		{"history: true|history: true sql_copy: true", "//", `builds the SQL table of its actors`},
		{"history: true|history: true shards: 2", "P/P/P", `shards from 1024 to 2`},
		{"service Bill|service Invoice", "P//P", `is new.*is not in the project, and bill.v1.Invoice is new`},
		{`service Bill|service Invoice|history: true|history: true aliases: "bill.v1.Bill"`, "//", `^\S+ is the new name of bill.v1.Bill 2 timers $`},
	} {
		source := billProto
		edits := strings.Split(c.edits, "|")
		for ; len(edits) > 1; edits = edits[2:] {
			source = strings.Replace(source, edits[0], edits[1], 1)
		}
		dir := project(source)
		verdicts := []string{}
		plan := ""
		for _, earlier := range []Earlier{{Kinds: before}, with(0), with(2)} {
			got, err := CheckStates(t.Context(), dir, earlier)
			if err != nil {
				t.Fatal(err)
			}
			verdicts = append(verdicts, strings.Repeat("P", len(got.Findings))+strings.Repeat("W", len(got.Hints)))
			plan = ""
			for _, s := range got.Plan {
				plan += fmt.Sprintf("%s %s %s %s", s.Where, s.Change, storedwork.Text(s.Stored), s.Back)
			}
		}
		if got := strings.Join(verdicts, "/"); got != c.verdicts || !regexp.MustCompile(c.plan).MatchString(plan) {
			t.Errorf("%s: %s, with the plan %s", c.edits, got, plan)
		}
	}
}

// TestRenamedMethodIsOneMethod edits a method whose work is stored under its earlier name.
func TestRenamedMethodIsOneMethod(t *testing.T) {
	project := func(edits ...string) string {
		dir := t.TempDir()
		files := healthy(t)
		files["proto/bill/v1/bill.proto"] = strings.NewReplacer(edits...).Replace(billProto)
		for name, content := range files {
			write(t, filepath.Join(dir, filepath.FromSlash(name)), content)
		}
		return dir
	}
	renamed := []string{"rpc Close", "rpc Finish", "process: true", `process: true aliases: "Close"`}
	kinds, err := declaredKinds(t.Context(), project(renamed...))
	if err != nil {
		t.Fatal(err)
	}
	var before []*EarlierKind
	for _, k := range kinds {
		before = append(before, &EarlierKind{Names: k.Names, Lineage: make(declared.Lineage), Shards: k.shards})
		before[len(before)-1].Lineage.Add(k.Kind)
	}
	count := func(_ context.Context, _ string, parts []declared.Part) (all []*adminv1.StoredWork, _ error) {
		if old := declared.Requests("Close"); slices.Contains(parts, old) {
			all = append(all, &adminv1.StoredWork{Part: string(old), Timers: 2})
		}
		return all, nil
	}
	for want, dir := range map[string]string{
		"has no one-way method Finish any more": project("rpc Close", "rpc End"),
		"changes the request of Finish":         project(append(renamed, "int64 cents", "double cents")...),
	} {
		got, err := CheckStates(t.Context(), dir, Earlier{Kinds: before, Count: count})
		if text := fmt.Sprint(got.Findings); err != nil || len(got.Findings) != 1 || len(got.Hints) > 0 || !strings.Contains(text, want) || !strings.Contains(text, "2 timers") {
			t.Errorf("want one problem that %s, got %v, %v, %v", want, got.Findings, got.Hints, err)
		}
	}
}

func TestPlanOfSQLTableOfCollection(t *testing.T) {
	project := func(hasCopy bool) string {
		dir := t.TempDir()
		files := healthy(t)
		files["proto/bill/v1/bill.proto"] = strings.Replace(billProto, "history: true", `rows: "bill.v1.Rows"`, 1) +
			fmt.Sprintf(`message Rows { repeated Receipt receipts = 1 [(cajun.v1.rows) = {key: "number" sql_copy: %t}]; }`, hasCopy)
		for name, content := range files {
			write(t, filepath.Join(dir, filepath.FromSlash(name)), content)
		}
		return dir
	}
	for hadCopy, want := range map[bool]string{false: "builds the SQL table of .*receipts", true: "drops the SQL table of .*receipts.*without your indexes"} {
		kinds, err := declaredKinds(t.Context(), project(hadCopy))
		if err != nil {
			t.Fatal(err)
		}
		var before []*EarlierKind
		for _, k := range kinds {
			before = append(before, &EarlierKind{Names: k.Names, Lineage: make(declared.Lineage), Shards: k.shards})
			before[len(before)-1].Lineage.Add(k.Kind)
		}
		got, err := CheckStates(t.Context(), project(!hadCopy), Earlier{Kinds: before})
		if err != nil || len(got.Plan) != 1 || !regexp.MustCompile(want).MatchString(got.Plan[0].Change+got.Plan[0].Back) {
			t.Errorf("got %+v, %v; want the plan %s", got, err, want)
		}
	}
}

// declaredKinds returns all kinds of the project in a folder.
func declaredKinds(ctx context.Context, dir string) ([]projectKind, error) {
	set, err := readPresent(ctx, dir)
	if err != nil {
		return nil, err
	}
	return kindsIn(set)
}
