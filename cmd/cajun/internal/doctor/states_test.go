//go:build slow

package doctor

import (
	"context"
	"path/filepath"
	"strings"
	"testing"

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
		found, compared, err := CheckStates(t.Context(), dir, earlier, earlier) // must not repeat anything
		if err != nil || compared != 1 {
			t.Fatalf("%d kinds were compared: %v", compared, err)
		}
		return found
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
	_, compared, err := CheckStates(t.Context(), dir, func(_ context.Context, names []string, _ bool) ([]*statev1.StateSchema, error) {
		if strings.Join(names, " ") != "greeter.v1.Greeter old.Greeter" {
			t.Errorf("the names are %v", names)
		}
		return []*statev1.StateSchema{stateschema.Describe((&statev1.Kind{}).ProtoReflect().Descriptor())}, nil
	})
	if err != nil || compared != 1 {
		t.Errorf("%d kinds were compared: %v", compared, err)
	}
}
