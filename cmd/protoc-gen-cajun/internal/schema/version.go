package schema

import (
	"google.golang.org/protobuf/compiler/protogen"
)

// refuseVersions refuses the options version and oldest_version where they have no effect, or contradict each other.
func refuseVersions(in where, m *Method) {
	switch {
	case m.Version != 0 && !m.Process:
		in.at("version").refuse("only a workflow has a version: add process: true, or remove version")
	case m.OldestVersion != 0 && !m.Process:
		in.at("oldest_version").refuse("only a workflow has a version: add process: true and version, or remove oldest_version")
	case m.Version > maxInt:
		in.at("version").refuse("version %d is out of range: write 1 to %d", m.Version, maxInt)
	case m.OldestVersion != 0 && m.Version == 0:
		in.at("oldest_version").refuse("oldest_version needs the option version, which new workflows get: add version: %d", m.OldestVersion)
	case m.OldestVersion > m.Version:
		in.at("oldest_version").refuse(
			"oldest_version %d is above version %d, so the code would support no version: write an oldest_version of at most %d",
			m.OldestVersion, m.Version, m.Version)
	}
}

// warnOfMissingVersions returns a warning for each process without a version, in an actor with a state or a durable_actor. It is no
// error, because released programs have such methods.
func warnOfMissingVersions(service *protogen.Service, a *Actor) (warnings Problems) {
	if !a.IsDurable && a.State == nil {
		return nil
	}

	for i, m := range a.Methods {
		if !m.Process || m.Version != 0 {
			continue
		}
		warnings.add(service.Desc.ParentFile(), service.Methods[i].Location.Path,
			"warning: %s.%s is a workflow without a version, so after a change of its code, running workflows can repeat or skip a step. "+
				"For a new method, add version: 1 and oldest_version: 1. "+
				"If it is already deployed, add only version: 1, and see docs/unversioned-workflows.md",
			service.Desc.Name(), m.Name)
	}
	return warnings
}
