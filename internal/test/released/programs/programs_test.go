//go:build slow

// Package programs compiles and runs programs of earlier releases with this version of the framework. Each folder of
// testdata is a program of a user, with the code that the generator of that release has written. .ci/unchanged refuses changes
// of these folders. Each test of a program has a subtest with the name of its release.
package programs

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/internal/test/released"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/internal/test/support/usermodule"
)

// TestMain starts PostgreSQL, if it is installed. The programs find it in the variable CAJUN_POSTGRES.
func TestMain(m *testing.M) {
	var err error
	if generators, err = os.MkdirTemp("", "cajun-generators"); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	code := pgtest.Main(m)
	os.RemoveAll(generators)
	os.Exit(code)
}

// generators is the folder with the commands of this version. All tests share it, so that the go command links them once.
var generators string

// folderOf returns the folder that the program of a release has in the module example.com/programs. That is the version, but
// the programs until v0.3.0 have the commit in their import paths.
func folderOf(t *testing.T, r released.Release) string {
	t.Helper()
	settings, err := os.ReadFile(filepath.Join("testdata", r.Version, "buf.gen.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	if strings.Contains(string(settings), "example.com/programs/"+r.Commit) {
		return r.Commit
	}
	return r.Version
}

// copyProgram copies the program of a release into a module of its own. It returns the folder, which its import paths name.
func copyProgram(t *testing.T, f *usermodule.Folder, r released.Release) (folder string) {
	t.Helper()
	folder = folderOf(t, r)
	if err := os.CopyFS(filepath.Join(f.Dir, folder), os.DirFS(filepath.Join("testdata", r.Version))); err != nil {
		t.Fatal(err)
	}
	f.Run("go mod init example.com/programs && go mod edit " + usermodule.Use(t))
	return folder
}

// TestPrograms runs the tests of the programs with their old generated code.
func TestPrograms(t *testing.T) {
	released.Each(t, "v0.1.0", func(t *testing.T, r released.Release) {
		f := usermodule.New(t)
		folder := copyProgram(t, f, r)
		f.Run("go mod tidy && go test -vet=off ./" + folder)
	})
}

// TestProgramsGeneratedAgain runs the tests of the programs with the code of the present generator.
func TestProgramsGeneratedAgain(t *testing.T) {
	released.Each(t, "v0.1.0", func(t *testing.T, r released.Release) {
		f := withGenerators(t)
		pgtest.Server(t) // without it, the programs would skip tests
		folder := copyProgram(t, f, r)
		f.Run("cd " + folder + "\nrm -r gen\ncajun generate\ngo mod tidy\ngo vet ./...\ngo test .")
		if r.Version == "v0.2.0" { // the flag leaves buf.gen.yaml of the program as it is
			f.Write("query.go", queryOf(folder))
			f.Run("rm -r gen\ncajun generate --signatures v0.2\ngo vet ./...\ngo test .")
		}
	})
}

// queryOf returns code for the program of v0.2.0 that compiles only with the signatures of that release.
func queryOf(folder string) string {
	return `package bank

import (
	"github.com/cajun-go/cajun"

	"example.com/programs/` + folder + `/gen/bank/v1/bankv1cajun"
)

func byOwner(from cajun.Caller) cajun.Query[bankv1cajun.AccountPid, string] {
	return bankv1cajun.AccountsByOwner(from).Limit(5)
}
`
}

// TestDoctorNamesSignatures updates the program of v0.2.0 as a user does, and asks cajun doctor after each step.
func TestDoctorNamesSignatures(t *testing.T) { t.Run("v0.2.0", doctorNamesSignatures) }

func doctorNamesSignatures(t *testing.T) {
	f := withGenerators(t)
	if err := os.CopyFS(f.Dir, os.DirFS("testdata/v0.2.0")); err != nil {
		t.Fatal(err)
	}
	folder := folderOf(t, released.Find(t, "v0.2.0"))
	namesQuery := queryOf(folder)
	f.Run("go mod init example.com/programs/" + folder + " && go mod edit " + usermodule.Use(t) + ` && go mod tidy
protoc-gen-cajun -options third_party`)
	const nothing, hint, problem = "nothing", "a hint", "a problem"
	check := func(step, file, want string) {
		t.Helper()
		out, err := f.Try("cajun doctor")
		got := map[bool]string{true: hint, false: problem}[err == nil]
		if !strings.Contains(out, "signatures=v0.2") && err == nil {
			got = nothing
		}
		if got != want || (want != nothing && !(strings.HasPrefix(out, file+":10:") && strings.Contains(out, "signatures=v0.2"))) {
			t.Errorf("%s: the doctor finds %s, want %s about the option:\n%s", step, got, want, out)
		}
	}
	check("without the type", "", nothing)
	f.Write("query.go", namesQuery)
	check("with the old code", "query.go", hint)
	f.Run("cajun generate")
	check("with the new code", "query.go", problem)
	f.Run("mv query.go query_test.go")
	check("in a test", "query_test.go", problem)

	f.Write("other.go", "package bank\n\nvar _ int = \"a mistake\"\n")
	check("beside another mistake", "query_test.go", problem)
	f.Write("query_test.go", strings.Replace(namesQuery, "Limit(5)", "Limit(5).Query", 1))
	check("with the field Query, beside another mistake", "", nothing)
	f.Run("rm other.go")
	check("with the field Query", "", nothing)
	f.Write("query_test.go", namesQuery+"\nvar _ = bankv1cajun.AccountsByKey\n")
	check("with a function that the option removes", "", nothing)

	f.Write("query_test.go", namesQuery)
	settings, err := os.ReadFile(filepath.Join(f.Dir, "buf.gen.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	f.Write("buf.gen.yaml", strings.Replace(string(settings), "\ninputs:", ",signatures=v0.2\ninputs:", 1))
	f.Run("cajun generate && go vet .")
	check("with the option", "", nothing)

	for _, value := range []string{"v0.1", "v0.2,paths=import"} {
		if out, err := f.Try("cajun generate --signatures " + value); err == nil || !strings.Contains(out, `"`+value+`"`) {
			t.Errorf("the value %s gives %v:\n%s", value, err, out)
		}
	}
}

// withGenerators returns an empty folder of a user who has installed the commands of this version.
func withGenerators(t *testing.T) *usermodule.Folder {
	t.Helper()
	thorough.Only(t, "this test compiles the generators")
	f := usermodule.New(t)
	bin := generators
	f.Set("CHECKOUT", usermodule.Checkout(t))
	f.Set("BIN", bin)
	f.Run(`go -C "$CHECKOUT" build -ldflags="-s -w" -o "$BIN/" ./cmd/cajun ./cmd/protoc-gen-cajun google.golang.org/protobuf/cmd/protoc-gen-go`)
	f.WithPath(bin)
	return f
}
