// Package released lists the releases. The packages in its folder test the programs, the data and the nodes of each one.
package released

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/internal/test/usermodule"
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
