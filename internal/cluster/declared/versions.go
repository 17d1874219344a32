package declared

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// This file finds the versions of processes that may be stored, and that some programs do not support.

const versionsPrefix = "versions/"

// Versions is a range of the versions of a process, with both ends.
type Versions struct{ From, To uint32 }

// VersionsOf returns the versions that the code of a process supports.
func VersionsOf(m *statev1.SchemaMethod) Versions {
	return Versions{m.GetOldestVersion(), m.GetVersion()}
}

// Has reports whether a version is in the range.
func (v Versions) Has(version uint32) bool { return v.From <= version && version <= v.To }

// IsOpen reports whether the range has all versions from some number on.
func (v Versions) IsOpen() bool { return v.To == math.MaxUint32 }

func (v Versions) overlaps(other Versions) bool { return v.From <= other.To && other.From <= v.To }

// String returns the range for people, as the object of "workflows with".
func (v Versions) String() string {
	switch {
	case v.From == v.To:
		return fmt.Sprint("version ", v.From)
	case v.From == 0:
		return fmt.Sprint("a version below ", uint64(v.To)+1)
	case v.IsOpen():
		return fmt.Sprint("a version above ", v.From-1)
	}
	return fmt.Sprintf("a version from %d to %d", v.From, v.To)
}

// Part returns the part with the processes of a method that need one of the versions, including dead letters.
func (v Versions) Part(method string) Part {
	return Part(fmt.Sprintf("%s/%s%d-%d", method, versionsPrefix, v.From, v.To))
}

// Versions is the reverse of Versions.Part. It returns false for other parts.
func (p Part) Versions() (Versions, bool) {
	_, sort, _ := strings.Cut(string(p), "/")
	numbers, hasPrefix := strings.CutPrefix(sort, versionsPrefix)
	if !hasPrefix {
		return Versions{}, false
	}

	var v Versions
	_, err := fmt.Sscanf(numbers, "%d-%d", &v.From, &v.To)
	return v, err == nil
}

// storedVersions returns the versions that processes may have when a program with this method runs.
func storedVersions(m *statev1.SchemaMethod) Versions {
	if m.GetHadOlderVersions() {
		return Versions{0, m.GetVersion()}
	}
	return VersionsOf(m)
}

// inheritVersions notes in each process whether earlier programs have had older versions. The lineage then need not keep these programs.
func inheritVersions(methods []*statev1.SchemaMethod, earlier []*statev1.ServiceSchema) {
	for _, m := range methods {
		for _, s := range earlier {
			for _, name := range NamesOf(m) {
				old := MethodIn(s, name)
				if old.GetProcess() && storedVersions(old).From < m.GetOldestVersion() {
					m.HadOlderVersions = true
				}
			}
		}
	}
}

// MissingVersions returns a part for each range of versions that earlier programs have had, and that none of some services supports. It
// leaves out the methods that are no process in any of the services, because Missing has them.
func (h Lineage) MissingVersions(services ...*statev1.ServiceSchema) (missing []Part) {
	for _, earlier := range h.Services() {
		for _, old := range earlier.GetMethods() {
			if !old.GetProcess() {
				continue
			}
			for _, name := range NamesOf(old) {
				for _, gap := range unsupported(name, services) {
					if gap.overlaps(storedVersions(old)) {
						missing = append(missing, gap.Part(name))
					}
				}
			}
		}
	}

	slices.Sort(missing)
	return slices.Compact(missing)
}

// unsupported returns the ranges below, between and above the versions that some services support of a method. It returns nil if none of
// them has the process.
func unsupported(method string, services []*statev1.ServiceSchema) (gaps []Versions) {
	var supported []Versions
	for _, s := range services {
		if m := MethodIn(s, method); m.GetProcess() {
			supported = append(supported, VersionsOf(m))
		}
	}
	if supported == nil {
		return nil
	}
	slices.SortFunc(supported, func(a, b Versions) int { return cmp.Compare(a.From, b.From) })

	next := uint32(0)
	for _, v := range supported {
		if v.From > next {
			gaps = append(gaps, Versions{next, v.From - 1})
		}
		if v.IsOpen() {
			return gaps
		}
		next = max(next, v.To+1)
	}
	return append(gaps, Versions{next, math.MaxUint32})
}
