package protocol

import (
	"fmt"
	"runtime/debug"
	"slices"
	"strings"
)

// Release is the version of this Cajun. .ci/release reads this line.
const Release = "0.7.0"

// Unnamed is the version that nodes of all releases until v0.3.0 publish.
const Unnamed = "0.1.0"

// String returns the version of Cajun that has introduced a protocol, such as v0.2.0.
func (v Version) String() string {
	switch {
	case v == 0:
		return "an unknown version"
	case v > Own:
		return fmt.Sprintf("a version after v%s (protocol %d)", Release, uint32(v))
	}
	return [...]string{V1: "v0.1.0", V2: "v0.2.0", V3: "v0.3.0", V4: "v0.4.0", V5: "v0.5.0", V6: "v0.6.0", V7: "v0.7.0"}[v]
}

// ReleaseOf returns the true version of a node that runs protocol v and publishes a version. It keeps the commit, if there is one.
func ReleaseOf(v Version, published string) string {
	if commit, ok := strings.CutPrefix(published, Unnamed); ok && v != 0 && v <= Own {
		return strings.TrimPrefix(v.String(), "v") + commit
	}
	return published
}

// commitLength is the length of the commit at the end of a module version without a tag.
const commitLength = 12

// Build returns Release and the commit of Cajun in this program. Versions with a tag, and code from a folder, have
// no commit.
func Build() string {
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return Release
	}
	modules := append(slices.Clone(info.Deps), &info.Main)
	i := slices.IndexFunc(modules, func(m *debug.Module) bool { return m.Path == "github.com/cajun-go/cajun" })
	if i < 0 || modules[i].Replace != nil {
		return Release
	}
	return withCommit(modules[i].Version)
}

// withCommit returns Release and the commit of a module version such as v0.0.0-20261224093000-0123456789ab.
func withCommit(module string) string {
	module, _, _ = strings.Cut(module, "+") // such as +dirty
	if i := strings.LastIndexByte(module, '-'); i > 0 && len(module)-i == 1+commitLength {
		return Release + module[i:]
	}
	return Release
}
