// Package scaffold adds Cajun to a module: its proto file, and the settings for buf. If the module has such settings, it fits the
// files to them. A new project also gets an example: an actor in proto and Go, its test, and a program that calls it.
package scaffold

import (
	"bytes"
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

	"github.com/cajun-go/cajun/cmd/cajun/internal/bufsettings"
	"github.com/cajun-go/cajun/cmd/cajun/internal/generate"
	"github.com/cajun-go/cajun/cmd/cajun/internal/gocmd"
	cajunproto "github.com/cajun-go/cajun/proto"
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
	// Example also gives the example to a project that has code or settings for buf.
	Example bool
	// Program is the folder of the example's program below the module's root. The default is the root, or
	// cmd/counter in a module with settings for buf.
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
	Example bool // the project has the example, whose program is in the folder Program
	Program string
	Files   []string
	// Command is the shell command that runs cajun in this module.
	Command string
	// Buf has the edits for the module's own settings for buf. It is nil if Do has written the settings.
	Buf *bufsettings.Fit
}

// Do writes the project and adds its requirements to go.mod. It never overwrites a file. If a file
// is in the way, it writes nothing. If it has written the files but cannot change go.mod, it
// returns the files and an error.
func Do(ctx context.Context, plan Plan) (Done, error) {
	module, exists, err := readModule(ctx, plan)
	if err != nil {
		return Done{}, err
	}
	l, err := newLayout(plan, module)
	if err != nil {
		return Done{}, err
	}
	version, err := cajunVersion(module, plan.Version)
	if err != nil {
		return Done{}, err
	}
	if err := refuseOtherVersion(ctx, plan.Dir, module); err != nil {
		return Done{}, err
	}

	files, err := l.files(plan.Dir)
	if err != nil {
		return Done{}, err
	}
	if err := refuseObstacles(plan.Dir, files, l); err != nil {
		return Done{}, err
	}

	done := Done{Module: l.Module, Example: l.Example, Program: l.program, Command: l.Command}
	if !l.Folder {
		done.Buf = &l.Fit
	}
	if !exists {
		if err := startModule(ctx, plan.Dir, l.Module); err != nil {
			return done, err
		}
		done.Started = true
	}
	done.Files, err = write(plan.Dir, files)
	if err != nil {
		if done.Started {
			os.Remove(filepath.Join(plan.Dir, "go.mod"))
			done.Started = false
		}
		return done, err
	}

	if _, err := os.Stat(filepath.Join(plan.Dir, "vendor", "modules.txt")); err == nil {
		done.Vendored = true
	}
	if err := require(ctx, plan.Dir, l, version); err != nil {
		return done, err
	}
	done.Unused = gocmd.Unused(ctx, plan.Dir)
	return done, nil
}

// readModule returns the go.mod of the folder. If it does not exist, the result has only the path for a new module.
func readModule(ctx context.Context, plan Plan) (module gocmd.Module, exists bool, err error) {
	exists, err = hasModule(ctx, plan)
	switch {
	case err != nil:
	case exists:
		module, err = gocmd.Read(ctx, plan.Dir)
	default:
		module.Module.Path, err = newModulePath(plan)
	}
	return module, exists, err
}

func startModule(ctx context.Context, dir, modulePath string) error {
	_, err := gocmd.Run(ctx, dir, "mod", "init", modulePath)
	if err != nil && strings.Contains(err.Error(), "module path") {
		return fmt.Errorf("%w\nSet the module path: cajun init example.com/hello", err)
	}
	return err
}

// programFolder returns the clean path of the program's folder. The folder must be in the module,
// and ./... must include it.
func programFolder(folder, generatedFolder string) (string, error) {
	clean := path.Clean(filepath.ToSlash(folder))
	refuse := func(why string) (string, error) {
		return "", fmt.Errorf("the program cannot be in %q%s: use a subdirectory, such as cmd/counter", folder, why)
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
			return refuse(", because Go ignores directories named " + word)
		case !folderName.MatchString(word):
			return refuse(fmt.Sprintf(", because %q is not valid in a Go import path", word))
		}
	}
	if generatedFolder != "." && generate.Below(clean, generatedFolder) {
		return refuse(", which is the directory for generated code")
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
		return false, errors.New("this directory already has a go.mod: run cajun init without a module path")
	case err == nil:
		return true, nil
	case inside && plan.Module == "":
		return false, fmt.Errorf("this directory is inside the module of %s: run cajun init in the module's root, with "+
			"--program for another directory, or create a new module here: cajun init example.com/hello", gomod)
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
		"create the module, and add a replace directive for Cajun\n  go mod init example.com/hello\n  go mod edit "+
		"-replace=%s=../cajun\nand run cajun init again", gocmd.Cajun)
}

// refuseOtherVersion returns an error if the Cajun of go.mod has other proto options than this command.
// The files of this command might not compile with it.
func refuseOtherVersion(ctx context.Context, dir string, module gocmd.Module) error {
	required := module.Required(gocmd.Cajun)
	if required == "" {
		return nil
	}
	source, err := gocmd.RunOffline(ctx, dir, "list", "-mod=readonly", "-m", "-f", "{{.Dir}}", gocmd.Cajun)
	if err != nil || len(bytes.TrimSpace(source)) == 0 {
		return nil // it is not downloaded yet
	}
	options, err := os.ReadFile(filepath.Join(strings.TrimSpace(string(source)), "proto", cajunproto.OptionsPath))
	if err != nil {
		return fmt.Errorf("cannot read the Cajun that go.mod requires: %w", err)
	}
	if sameText(options, []byte(cajunproto.Options())) {
		return nil
	}
	return fmt.Errorf("nothing was written, because go.mod requires Cajun %s, whose proto options differ from those of this "+
		"command: install the command in that version\n  go install %s/cmd/cajun@%[1]s\nor upgrade both", required, gocmd.Cajun)
}

func refuseObstacles(dir string, files []file, l layout) error {
	found, err := obstacles(dir, files, l)
	if err != nil {
		return fmt.Errorf("cannot read the directory: %w", err)
	}
	if len(found) == 0 {
		return nil
	}
	do := "Move them, use another directory for the program (--program cmd/NAME), or run the command in an empty directory"
	if !l.Example {
		do = "Move them, and run the command again"
	}
	if slices.Contains(found, l.Options) {
		do = "Delete the outdated " + l.Options + ", and init writes the current one. Move any other conflicting files"
	}
	return fmt.Errorf("nothing was written, because of these conflicting files:\n  %s\n%s", strings.Join(found, "\n  "),
		do)
}

// require adds the tools, and all modules that the program and its test need, to go.mod and go.sum.
// `go mod tidy` cannot do that, because it would look for packages that are not generated yet. The
// new requirements have the versions that Cajun requires, or newer ones that the module already
// has. So no network is needed if the modules are in the module cache.
func require(ctx context.Context, dir string, l layout, version string) error {
	run := func(args ...string) (string, error) {
		// In a workspace, the go command would not change go.mod.
		out, err := gocmd.RunAlone(ctx, dir, args...)
		if err != nil {
			err = fmt.Errorf("the files are written, but their requirements could not be added to go.mod: %w\nFix this "+
				"problem and run cajun init again", err)
		}
		return string(out), err
	}
	present, err := gocmd.Read(ctx, dir)
	if err != nil {
		return err
	}
	edit := []string{"mod", "edit", "-require=" + gocmd.Cajun + "@" + version}
	if goversion.Compare("go"+present.Go, pruned) < 0 {
		// The version is later raised to Cajun's version. With an older version, the go command
		// would need the go.mod files of unused modules.
		edit = append(edit, "-go="+strings.TrimPrefix(pruned, "go"))
	}
	for _, tool := range l.Tools {
		edit = append(edit, "-tool="+tool)
	}
	if _, err := run(edit...); err != nil {
		return err
	}
	list := []string{"list", "-mod=mod", "-deps", "-f",
		"{{with .Module}}{{if not .Main}}-require={{.Path}}@{{.Version}}{{end}}{{end}}", "tool"}
	modules, err := run(append(list, l.imports()...)...)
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
