// Package released lists the releases. The packages in its folder test their stored data and their nodes, and its tests their examples.
package released

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/usermodule"
)

// Release is a line of .ci/released.
type Release struct{ Version, Commit, Protocol string }

// All returns the releases, the oldest first.
func All(t testing.TB) (all []Release) {
	t.Helper()
	list, err := os.ReadFile(filepath.Join(usermodule.Checkout(t), ".ci", "released"))
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(list)) {
		switch words := strings.Fields(line); {
		case strings.HasPrefix(line, "#"):
		case len(words) == 3:
			all = append(all, Release{words[0], words[1], words[2]})
		default:
			t.Fatalf("the line %q of .ci/released needs a version, a commit and a protocol", line)
		}
	}
	return all
}

// Each runs a subtest for each release since a version. The subtest has the name of the release, so -run and -skip can select it.
func Each(t *testing.T, since string, test func(*testing.T, Release)) {
	t.Helper()
	all := All(t)
	for _, r := range all[slices.Index(all, Find(t, since)):] {
		t.Run(r.Version, func(t *testing.T) { test(t, r) })
	}
}

// Checkout returns a folder with the files of the release, which must not be changed. Its path is always the same, so
// the go command compiles its packages only once.
func (r Release) Checkout(t testing.TB) string {
	t.Helper()
	home, err := os.UserHomeDir()
	cache := os.Getenv("XDG_CACHE_HOME")
	if cache == "" && err != nil {
		t.Fatal(err)
	}
	folder := filepath.Join(cmp.Or(cache, filepath.Join(home, ".cache")), "cajun-released", r.Commit)
	if _, err := os.Stat(folder); err == nil {
		return folder
	}
	if err := r.extract(usermodule.Checkout(t), folder); err != nil {
		t.Fatalf("the files of %s cannot be written; a shallow clone needs git fetch --unshallow: %v", r.Version, err)
	}
	return folder
}

// extract writes the files of the release. The folder gets its name when it is complete, because other tests may do the same.
func (r Release) extract(repository, folder string) error {
	if err := os.MkdirAll(filepath.Dir(folder), 0o755); err != nil {
		return err
	}
	part, err := os.MkdirTemp(filepath.Dir(folder), "new")
	if err != nil {
		return err
	}
	defer os.RemoveAll(part)
	const script = `git -C "$0" archive -o "$2/tar" "$1"; mkdir "$2/files"; tar -xf "$2/tar" -C "$2/files"`
	if out, err := exec.Command("sh", "-ec", script, repository, r.Commit, part).CombinedOutput(); err != nil {
		return fmt.Errorf("%w: %s", err, out)
	}
	if err := os.Rename(filepath.Join(part, "files"), folder); !errors.Is(err, fs.ErrExist) {
		return err
	}
	return nil
}

// Newest returns the newest release.
func Newest(t testing.TB) Release {
	t.Helper()
	all := All(t)
	return all[len(all)-1]
}

// Find returns the release with a version.
func Find(t testing.TB, version string) Release {
	t.Helper()
	for _, r := range All(t) {
		if r.Version == version {
			return r
		}
	}
	t.Fatalf(".ci/released has no release %s", version)
	return Release{}
}
