// Package gittree finds the git repository of a folder, and copies the files of a revision with those of its submodules.
// It only reads the repository.
package gittree

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

// Repository is a git repository with its work tree. Both paths are absolute, and have no symbolic links.
type Repository struct {
	// Top is the root of the work tree.
	Top    string
	gitDir string
}

// locationVariables tell git where a repository is. Git sets them for hooks, often relative to a folder that the hook has left.
// They are also wrong for each submodule.
func locationVariables() []string {
	return []string{"GIT_DIR", "GIT_WORK_TREE", "GIT_COMMON_DIR", "GIT_INDEX_FILE", "GIT_PREFIX", "GIT_IMPLICIT_WORK_TREE",
		"GIT_OBJECT_DIRECTORY", "GIT_ALTERNATE_OBJECT_DIRECTORIES", "GIT_QUARANTINE_PATH"}
}

// Environ returns the environment of this process without the variables that tie git to one repository.
func Environ() []string {
	return slices.DeleteFunc(os.Environ(), func(variable string) bool {
		name, _, _ := strings.Cut(variable, "=")
		return slices.Contains(locationVariables(), name)
	})
}

// Open returns the repository whose work tree contains a folder.
func Open(ctx context.Context, dir string) (*Repository, error) {
	dir, err := RealPath(dir)
	if err != nil {
		return nil, err
	}

	// A work tree that is checked out from a bare repository has no .git, so only the variables lead to the repository.
	if os.Getenv("GIT_DIR") != "" && os.Getenv("GIT_WORK_TREE") != "" {
		named, err := locate(ctx, ".", os.Environ())
		if err == nil && Contains(named.Top, dir) {
			return named, nil
		}
	}
	return locate(ctx, dir, Environ())
}

func locate(ctx context.Context, dir string, env []string) (*Repository, error) {
	cmd := exec.CommandContext(ctx, "git", "rev-parse", "--show-toplevel", "--absolute-git-dir")
	cmd.Dir = dir
	cmd.Env = env
	out, err := output(cmd)
	if err != nil {
		return nil, err
	}

	top, gitDir, _ := strings.Cut(out, "\n")
	top, err = RealPath(top)
	if err != nil {
		return nil, err
	}
	return &Repository{Top: top, gitDir: filepath.FromSlash(gitDir)}, nil
}

// Outermost returns the root of the work tree. For a submodule, it returns that of the outermost superproject.
func (r *Repository) Outermost(ctx context.Context) string {
	above, err := r.run(ctx, "rev-parse", "--show-superproject-working-tree")
	if err != nil || above == "" {
		return r.Top
	}

	super, err := locate(ctx, above, Environ())
	if err != nil || Contains(r.Top, super.Top) {
		return r.Top
	}
	return super.Outermost(ctx)
}

// Records reports whether commits can have a file: it is inside of the work tree, and git does not ignore it.
func (r *Repository) Records(ctx context.Context, file string) bool {
	file, err := RealPath(file)
	if err != nil || !Contains(r.Top, file) {
		return false
	}

	_, err = r.run(ctx, "check-ignore", "--quiet", "--", file)
	isIgnored := err == nil
	return !isIgnored
}

// command returns a git command for this repository, whatever the environment says.
func (r *Repository) command(ctx context.Context, args ...string) *exec.Cmd {
	location := []string{"--git-dir=" + r.gitDir, "--work-tree=" + r.Top}
	cmd := exec.CommandContext(ctx, "git", append(location, args...)...)
	cmd.Dir, cmd.Env = r.Top, Environ()
	return cmd
}

func (r *Repository) run(ctx context.Context, args ...string) (string, error) {
	return output(r.command(ctx, args...))
}

// output returns the standard output of a command without the last line break. The error has the text of the standard error.
func output(cmd *exec.Cmd) (string, error) {
	out, err := cmd.Output()
	failed, ok := errors.AsType[*exec.ExitError](err)
	if ok && len(failed.Stderr) > 0 {
		return "", errors.New(strings.TrimSpace(string(failed.Stderr)))
	}
	return strings.TrimSuffix(string(out), "\n"), err
}

// RealPath returns the absolute path of an existing file, without symbolic links.
func RealPath(name string) (string, error) {
	absolute, err := filepath.Abs(name)
	if err != nil {
		return "", fmt.Errorf("cannot find %s: %w", name, err)
	}
	return filepath.EvalSymlinks(absolute)
}

// Contains reports whether a path is a folder or inside of it. Both are absolute.
func Contains(folder, name string) bool {
	relative, err := filepath.Rel(folder, name)
	return err == nil && filepath.IsLocal(relative)
}
