//go:build slow

package doctor

import (
	"context"
	"fmt"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"google.golang.org/protobuf/types/known/wrapperspb"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/state/stateschema"
)

// TestStatesAgainstRevision changes the state message of a committed project.
func TestStatesAgainstRevision(t *testing.T) {
	dir, files := t.TempDir(), healthy(t)
	save := func() {
		for name, content := range files {
			write(t, filepath.Join(dir, filepath.FromSlash(name)), content)
		}
	}
	run := func(args ...string) {
		t.Helper()
		if out, err := git(t.Context(), dir, args...); err != nil {
			t.Fatalf("git %v: %v %s", args, err, out)
		}
	}
	replace(greeterProto, `GreeterState"`, `GreeterState" rows: "greeter.v1.GreeterRows"`)(t, files)
	files[greeterProto] += `message GreeterRows { repeated GreeterState old = 1 [(cajun.v1.rows).key = "exactly_once"]; }`
	save()
	run("init", "--quiet")
	run("add", ".")
	run("-c", "user.name=a", "-c", "user.email=a@example.com", "commit", "--quiet", "--message=a")
	run("tag", "v1")
	compare := func() []Finding {
		t.Helper()
		earlier, err := AtRevision(t.Context(), dir, "v1")
		if err != nil {
			t.Fatal(err)
		}
		c, err := CheckStates(t.Context(), dir, earlier, earlier) // must not repeat anything
		if err != nil || c.Kinds != 1 {
			t.Fatalf("%d kinds were compared: %v", c.Kinds, err)
		}
		return c.Findings
	}
	if found := compare(); len(found) > 0 {
		t.Errorf("without a change: %v", found)
	}
	replace(greeterProto, "message GreeterState {", "message GreeterState { string motto = 4;")(t, files)
	save()
	if found := compare(); len(found) > 0 {
		t.Errorf("with a new field: %v", found)
	}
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

// TestStatesOfRenamedKind checks that the aliases of a kind are compared, too.
func TestStatesOfRenamedKind(t *testing.T) {
	dir, files := t.TempDir(), healthy(t)
	replace(greeterProto, `GreeterState"`, `GreeterState" aliases: "old.Greeter"`)(t, files)
	for name, content := range files {
		write(t, filepath.Join(dir, filepath.FromSlash(name)), content)
	}
	c, err := CheckStates(t.Context(), dir, func(_ context.Context, names []string) (*Declared, error) {
		if strings.Join(names, " ") != "greeter.v1.Greeter old.Greeter" {
			t.Errorf("the names are %v", names)
		}
		return new(Declared), nil
	})
	if err != nil || c.Kinds != 1 {
		t.Errorf("%d kinds were compared: %v", c.Kinds, err)
	}
}

// TestChangedRequests compares a changed method and a removed one with a revision, and with clusters with and without stored work.
func TestChangedRequests(t *testing.T) {
	dir, files := t.TempDir(), healthy(t)
	replace(greeterProto, "message WaveRequest {}", "message WaveRequest { double value = 1; }")(t, files)
	for name, content := range files {
		write(t, filepath.Join(dir, filepath.FromSlash(name)), content)
	}
	number := []*statev1.StateSchema{stateschema.Describe(new(wrapperspb.Int64Value).ProtoReflect().Descriptor())}
	for name, c := range map[string]struct {
		stored          []*adminv1.StoredWork
		findings, hints string
	}{
		"revision": {nil, `^\[\S+:69:23: changes the request of greeter.v1.Greeter/Wave, .* while work for it is stored`, "no one-way method .*/Gone"},
		"empty":    {[]*adminv1.StoredWork{}, `^\[\]$`, `^\[\S+ warning: changes the request .* nothing is stored now.*\n.*\]$`},
		"busy": {[]*adminv1.StoredWork{{Method: "Gone", Timers: 1}, {Method: "Wave", Queued: 200}},
			`(?s)/Gone, so this stored work will not run: 1 timer.*/Wave, which is stored in 200 elements of queues`, `^\[\]$`},
	} {
		got, err := CheckStates(t.Context(), dir, func(context.Context, []string) (*Declared, error) {
			before := &Declared{Requests: map[string][]*statev1.StateSchema{"Wave": number, "Gone": number}}
			if c.stored != nil {
				before.Count = func(context.Context, []string) ([]*adminv1.StoredWork, error) { return c.stored, nil }
			}
			return before, nil
		})
		if err != nil || !regexp.MustCompile(c.findings).MatchString(fmt.Sprint(got.Findings)) || !regexp.MustCompile(c.hints).MatchString(fmt.Sprint(got.Hints)) {
			t.Errorf("%s: %v, %v", name, got, err)
		}
	}
}
