package journal

import (
	"cmp"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// Message.version is 0 for a process without a log. So the version 0 is stored as VersionZero, which no program can declare. An older
// node leaves such a process alone, like any with a version that it lacks. Converting is stored between the commits of a large conversion.
const VersionZero, Converting = 1 << 31, 1<<31 + 1

// HasLog reports whether the steps of a process are a log.
func HasLog(row *statev1.StoredTask) bool {
	stored := row.GetMessage().GetVersion()
	return stored != 0 && stored != Converting
}

// VersionOf returns the version of a process.
func VersionOf(row *statev1.StoredTask) uint32 {
	if stored := row.GetMessage().GetVersion(); stored < VersionZero {
		return stored
	}
	return 0
}

// StoredVersion returns Message.version for a process with a log.
func StoredVersion(version uint32) uint32 { return cmp.Or(version, VersionZero) }
