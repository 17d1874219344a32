package gittree

import (
	"context"
	"os"
	"path/filepath"
	"strings"
)

// Gap is a submodule whose files are not available.
type Gap struct {
	// Path is the folder of the submodule below the root of the work tree, with slashes.
	Path string
	// Problem says what is wrong with the submodule, and Do how to get its files.
	Problem, Do string
}

func notCheckedOut(path string) Gap {
	return Gap{Path: path, Problem: "is not checked out", Do: "run git submodule update --init --recursive"}
}

// Gaps returns the submodules of the work tree that are not checked out, including nested ones.
func (r *Repository) Gaps(ctx context.Context) []Gap {
	return r.gapsIn(ctx, "")
}

func (r *Repository) gapsIn(ctx context.Context, prefix string) (gaps []Gap) {
	settings := filepath.Join(r.Top, filepath.FromSlash(prefix), ".gitmodules")
	for _, sub := range r.submodules(ctx, "--file="+settings) {
		if !filepath.IsLocal(sub.path) || filepath.Clean(sub.path) == "." {
			continue
		}

		entries, err := os.ReadDir(filepath.Join(r.Top, filepath.FromSlash(prefix+sub.path)))
		if err == nil && len(entries) == 0 {
			gaps = append(gaps, notCheckedOut(prefix+sub.path))
		} else if err == nil {
			gaps = append(gaps, r.gapsIn(ctx, prefix+sub.path+"/")...)
		}
	}
	return gaps
}

// SubmodulesBelow returns the folders of the submodules of the work tree in top, including nested ones.
func (r *Repository) SubmodulesBelow(ctx context.Context, top string) (folders []string) {
	for _, sub := range r.submodules(ctx, "--file="+filepath.Join(top, ".gitmodules")) {
		folder, err := filepath.EvalSymlinks(filepath.Join(top, filepath.FromSlash(sub.path)))
		if err != nil || folder == top || !Contains(top, folder) {
			continue
		}
		folders = append(folders, folder)
		folders = append(folders, r.SubmodulesBelow(ctx, folder)...)
	}
	return folders
}

// submodule is an entry of a file .gitmodules.
type submodule struct{ name, path string }

// submodules reads a file .gitmodules, which the flag names for git config. It returns nil if there is none.
func (r *Repository) submodules(ctx context.Context, flag string) (all []submodule) {
	out, err := r.run(ctx, "config", flag, "--null", "--get-regexp", `^submodule\..*\.path$`)
	if err != nil {
		return nil
	}

	for entry := range strings.SplitSeq(strings.TrimSuffix(out, "\x00"), "\x00") {
		key, path, _ := strings.Cut(entry, "\n")
		name := strings.TrimSuffix(strings.TrimPrefix(key, "submodule."), ".path")
		all = append(all, submodule{name, path})
	}
	return all
}

// submoduleRepositories returns the repositories that may have the commits of a submodule. The submodule is at this path in a
// commit of r, and in the folder checkout if the work tree still has it. Git keeps the repository of a moved or removed one.
func (r *Repository) submoduleRepositories(ctx context.Context, commit, path, checkout string) (found []*Repository) {
	gitDirs := []string{}
	checkedOut, err := locate(ctx, checkout, Environ())
	if err == nil && checkedOut.Top == checkout {
		gitDirs = append(gitDirs, checkedOut.gitDir)
	}

	// A linked work tree has submodules of its own, and can use those of the main work tree, too.
	parents := []string{r.gitDir}
	common, err := r.run(ctx, "rev-parse", "--path-format=absolute", "--git-common-dir")
	if err == nil {
		parents = append(parents, filepath.FromSlash(common))
	}
	for _, sub := range r.submodules(ctx, "--blob="+commit+":.gitmodules") {
		if sub.path != path || !filepath.IsLocal(sub.name) {
			continue
		}
		for _, parent := range parents {
			gitDirs = append(gitDirs, filepath.Join(parent, "modules", filepath.FromSlash(sub.name)))
		}
	}

	for _, gitDir := range gitDirs {
		_, err := os.Stat(filepath.Join(gitDir, "HEAD"))
		if err == nil {
			found = append(found, &Repository{Top: r.Top, gitDir: gitDir}) // only objects are read, so any work tree will do
		}
	}
	return found
}
