package protocol

import (
	"fmt"
	"runtime/debug"
	"slices"
	"strings"
)

// Release is the version of this Cajun. .ci/release reads this line.
const Release = "0.8.0"

// String returns the version of Cajun that has introduced a protocol, such as v0.6.0.
func (v Version) String() string {
	switch {
	case v == 0:
		return "an unknown version"
	case v <= Unnumbered:
		return "v0.2.0 or older"
	case v > Own:
		return fmt.Sprintf("a version after v%s (protocol %d)", Release, uint32(v))
	}
	return fmt.Sprintf("v0.%d.0", uint32(v))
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
