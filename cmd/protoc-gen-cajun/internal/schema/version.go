package schema

// refuseVersions refuses the options version and oldest_version where they have no effect, or contradict each other.
func refuseVersions(in where, m *Method) {
	switch {
	case m.Version != 0 && !m.Process:
		in.at("version").refuse("only a workflow has a version: add process: true, or remove version")
	case m.OldestVersion != 0 && !m.Process:
		in.at("oldest_version").refuse("only a workflow has a version: add process: true and version, or remove oldest_version")
	case m.Version > maxInt:
		in.at("version").refuse("version %d is out of range: write 0 to %d", m.Version, maxInt)
	case m.OldestVersion != 0 && m.Version == 0:
		in.at("oldest_version").refuse("oldest_version needs the option version, which new workflows get: add version: %d", m.OldestVersion)
	case m.OldestVersion > m.Version:
		in.at("oldest_version").refuse(
			"oldest_version %d is above version %d, so the code would support no version: write an oldest_version of at most %d",
			m.OldestVersion, m.Version, m.Version)
	}
}
