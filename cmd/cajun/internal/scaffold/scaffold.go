// Package scaffold writes a first project: an actor in proto and Go, its test, a program that calls
// it, and the settings for buf.
package scaffold

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	goversion "go/version"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/cajun-go/cajun/cmd/cajun/internal/gocmd"
)

// The stores that a project can use in place of its folder.
const (
	Postgres = "postgres"
	Etcd     = "etcd"
)

// Plan contains the arguments of Do.
type Plan struct {
	// Dir is the folder of the project.
	Dir string
	// Module is the path of a new module. If it is empty, Do uses the module of the folder, or
	// creates one with the path example.com/<folder>.
	Module string
	// Program is the folder of the program below the module's root.
	Program string
	// Store is Postgres or Etcd.
	Store string
	// Version is the version of Cajun for modules that do not require one. It is empty if the
	// version is unknown.
	Version string
}

// Done is the result of Do.
type Done struct {
	Module  string
	Started bool // the module is new
	// Vendored reports whether the module has a vendor folder, which then lacks the new packages.
	Vendored bool
	// Unused reports whether the workspace of the folder must be changed, because it does not use
	// the module or has an older version of Go.
	Unused  bool
	Program string
	Files   []string
}

// Do writes the project and adds its requirements to go.mod. It never overwrites a file. If a file
// is in the way, it writes nothing. If it has written the files but cannot change go.mod, it
// returns the files and an error.
func Do(ctx context.Context, plan Plan) (Done, error) {
	program, err := programFolder(plan.Program)
	if err != nil {
		return Done{}, err
	}
	if plan.Store != Postgres && plan.Store != Etcd {
		return Done{}, fmt.Errorf("there is no store %q: use %s or %s", plan.Store, Postgres, Etcd)
	}
	done := Done{Program: program}
	exists, err := hasModule(ctx, plan)
	if err != nil {
		return done, err
	}
	var module gocmd.Module
	if exists {
		if module, err = gocmd.Read(ctx, plan.Dir); err != nil {
			return done, err
		}
		done.Module = module.Module.Path
	} else if done.Module, err = newModulePath(plan); err != nil {
		return done, err
	}
	version, err := cajunVersion(module, plan.Version)
	if err != nil {
		return done, err
	}
	files, err := render(done.Module, program, plan.Store)
	if err != nil {
		return done, err
	}
	if _, err := os.Lstat(filepath.Join(plan.Dir, agentsFile)); err == nil {
		files = slices.DeleteFunc(files, func(f file) bool { return f.path == agentsFile })
	}
	if err := refuseObstacles(plan.Dir, files, program); err != nil {
		return done, err
	}
	if !exists {
		if _, err := gocmd.Run(ctx, plan.Dir, "mod", "init", done.Module); err != nil {
			if !strings.Contains(err.Error(), "module path") {
				return done, err
			}
			return done, fmt.Errorf("%w\nSet the module path: cajun init example.com/hello", err)
		}
		done.Started = true
	}
	if done.Files, err = write(plan.Dir, files); err != nil {
		if done.Started {
			os.Remove(filepath.Join(plan.Dir, "go.mod"))
			done.Started = false
		}
		return done, err
	}
	if _, err := os.Stat(filepath.Join(plan.Dir, "vendor", "modules.txt")); err == nil {
		done.Vendored = true
	}
	if err := require(ctx, plan, module, version); err != nil {
		return done, err
	}
	done.Unused = gocmd.Unused(ctx, plan.Dir)
	return done, nil
}

// programFolder returns the clean path of the program's folder. The folder must be in the module,
// and ./... must include it.
func programFolder(folder string) (string, error) {
	clean := path.Clean(filepath.ToSlash(folder))
	refuse := func(why string) (string, error) {
		return "", fmt.Errorf("the program cannot be in %q%s: use a folder below this one, such as cmd/counter", folder, why)
	}
	switch {
	case !filepath.IsLocal(filepath.FromSlash(clean)):
		return refuse("")
	case clean == ".":
		return clean, nil
	}
	for word := range strings.SplitSeq(clean, "/") {
		switch {
		case strings.ContainsAny(word[:1], "._-") || word == "testdata" || word == "vendor":
			return refuse(", because Go ignores folders with the name " + word)
		case !folderName.MatchString(word):
			return refuse(fmt.Sprintf(", because %q is not valid in a Go import path", word))
		}
	}
	if first, _, _ := strings.Cut(clean, "/"); first == generatedFolder {
		return refuse(", which is the folder for generated code")
	}
	return clean, nil
}

// folderName matches valid elements of Go import paths.
var folderName = regexp.MustCompile(`^[\w.~+-]*[\w~+-]$`)

// hasModule reports whether the folder is the root of a module. A folder inside of a module is
// valid only if the plan has a path for a new module.
func hasModule(ctx context.Context, plan Plan) (bool, error) {
	out, err := gocmd.Run(ctx, plan.Dir, "env", "GOMOD")
	if err != nil {
		return false, err
	}
	gomod := strings.TrimSpace(string(out))
	inside := gomod != "" && gomod != os.DevNull
	_, err = os.Stat(filepath.Join(plan.Dir, "go.mod"))
	switch {
	case err == nil && plan.Module != "":
		return false, errors.New("this folder already has a go.mod: run cajun init without a module path")
	case err == nil:
		return true, nil
	case inside && plan.Module == "":
		return false, fmt.Errorf("this folder is inside the module of %s: run cajun init in the module's root, with "+
			"--program for another folder, or create a new module in this folder: cajun init example.com/hello", gomod)
	}
	return false, nil
}

// newModulePath returns the path for a new module.
func newModulePath(plan Plan) (string, error) {
	if plan.Module != "" {
		return plan.Module, nil
	}
	dir, err := filepath.Abs(plan.Dir)
	if err != nil {
		return "", err
	}
	return "example.com/" + filepath.Base(dir), nil
}

// cajunVersion returns the version of Cajun that go.mod must require: the version that it already
// requires, or the version of this command.
func cajunVersion(module gocmd.Module, own string) (string, error) {
	if required := module.Required(gocmd.Cajun); required != "" {
		return required, nil
	}
	if replaced, ok := module.Replaced(gocmd.Cajun); ok {
		// A replacement without a version applies to all versions. This is the version that Go
		// itself would write.
		return cmp.Or(replaced, "v0.0.0-00010101000000-000000000000"), nil
	}
	if own != "" {
		return own, nil
	}
	return "", fmt.Errorf("this cajun was built from source, so it has no version that your module can require: "+
		"create the module, and replace Cajun by the source\n  go mod init example.com/hello\n  go mod edit "+
		"-replace=%s=../cajun\nand run cajun init again", gocmd.Cajun)
}

func refuseObstacles(dir string, files []file, program string) error {
	found, err := obstacles(dir, files, program)
	if err != nil {
		return fmt.Errorf("cannot read the folder: %w", err)
	}
	if len(found) == 0 {
		return nil
	}
	do := "Move them, use another folder for the program (--program cmd/counter), or run the command in an empty folder"
	if slices.Contains(found, "buf.yaml") || slices.Contains(found, "buf.gen.yaml") {
		do = "A project with settings for buf does not need cajun init: write a proto file with an actor, and run cajun " +
			"doctor to check the settings. Or run the command in an empty folder"
	}
	return fmt.Errorf("nothing was written, because these files are in the way:\n  %s\n%s", strings.Join(found, "\n  "),
		do)
}

// require adds the tools, and all modules that the program and its test need, to go.mod and go.sum.
// `go mod tidy` cannot do that, because it would look for packages that are not generated yet. The
// new requirements have the versions that Cajun requires, or newer ones that the module already
// has. So no network is needed if the modules are in the module cache.
func require(ctx context.Context, plan Plan, module gocmd.Module, version string) error {
	run := func(args ...string) (string, error) {
		// In a workspace, the go command would not change go.mod.
		out, err := gocmd.RunAlone(ctx, plan.Dir, args...)
		if err != nil {
			err = fmt.Errorf("the files are written, but their requirements could not be added to go.mod: %w\nSolve this "+
				"problem and run cajun init again", err)
		}
		return string(out), err
	}
	edit := []string{"mod", "edit", "-require=" + gocmd.Cajun + "@" + version}
	if module.Module.Path != "" && goversion.Compare("go"+module.Go, pruned) < 0 {
		// The version is later raised to Cajun's version. With an older version, the go command
		// would need the go.mod files of unused modules.
		edit = append(edit, "-go="+strings.TrimPrefix(pruned, "go"))
	}
	for _, tool := range tools() {
		edit = append(edit, "-tool="+tool)
	}
	if _, err := run(edit...); err != nil {
		return err
	}
	list := []string{"list", "-mod=mod", "-deps", "-f",
		"{{with .Module}}{{if not .Main}}-require={{.Path}}@{{.Version}}{{end}}{{end}}", "tool"}
	modules, err := run(append(list, imports(plan.Store)...)...)
	if err != nil {
		return err
	}
	needed := strings.Fields(modules)
	slices.Sort(needed)
	if _, err := run(append([]string{"mod", "edit"}, slices.Compact(needed)...)...); err != nil {
		return err
	}
	// go doc and editors list all modules, also those that no package needs, and fail if go.sum lacks one. The program works without
	// these checksums, so a missing network is no error.
	_, _ = run("list", "-mod=mod", "-m", "all")
	return nil
}

// pruned is the first version of Go in which go.mod lists all needed modules.
const pruned = "go1.17"

// tools returns the packages of the module's tools.
func tools() []string {
	return []string{gocmd.Cajun + "/cmd/cajun", gocmd.Cajun + "/cmd/protoc-gen-cajun",
		"google.golang.org/protobuf/cmd/protoc-gen-go"}
}

// imports returns the packages that the project imports, except for its own.
func imports(store string) []string {
	all := []string{
		gocmd.Cajun, gocmd.Cajun + "/cajunlocal", gocmd.Cajun + "/cajuntest", gocmd.Cajun + "/console",
		"connectrpc.com/connect/v2", "google.golang.org/protobuf/proto",
	}
	if store == Etcd {
		return append(all, gocmd.Cajun+"/cajunetcd", "go.etcd.io/etcd/client/v3")
	}
	return append(all, gocmd.Cajun+"/cajunpg")
}
