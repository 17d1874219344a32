package doctor

import (
	"fmt"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/cluster/declared"
)

// This file lists the edits of the options version and oldest_version.

// findNewVersions lists the versions that a process supports in addition to those of the method that it follows.
func (d *differ) findNewVersions(m, old *statev1.SchemaMethod) {
	if !m.Process || !old.Process {
		return
	}

	where := d.atMethod(m.Name)
	if m.Version > old.Version {
		d.add(difference{where: where, change: versionChange("version", m, old.Version, m.Version),
			effect: fmt.Sprint("new workflows get version ", m.Version),
			back:   "workflows with this version wait until a program supports it again"})
	}
	if m.OldestVersion < old.OldestVersion {
		d.add(difference{where: where, change: versionChange("oldest_version", m, old.OldestVersion, m.OldestVersion)})
	}
}

// findMissingVersions lists the versions that earlier programs have supported, and this one does not.
func (d *differ) findMissingVersions() {
	for _, part := range d.lineage.MissingVersions(d.now) {
		versions, _ := part.Versions()
		m := declared.MethodIn(d.now, part.Method())
		old := declared.MethodIn(d.latest, part.Method())

		e := difference{part: part, where: d.atMethod(m.Name), verdict: strands, isOld: !declared.Serves(d.latest, part),
			effect: fmt.Sprintf("workflows with %v wait until a program supports them", versions)}
		if versions.IsOpen() {
			e.change = versionChange("version", m, old.GetVersion(), m.Version)
			e.do = "keep the version, and put the earlier steps under a new one; for a rollback, see docs/versioning.md"
		} else {
			e.change = versionChange("oldest_version", m, old.GetOldestVersion(), m.OldestVersion)
			e.do = "keep the old path until these workflows and their dead letters have ended; " +
				"cajun processes move gives them the new version if their steps fit: see docs/versioning.md"
		}

		switch {
		case e.isOld:
			e.change = fmt.Sprintf("does not support %s with %v", m.Name, versions)
		case versions.Has(old.GetVersion()):
			e.verdict = strandsNew
			e.effect += ", and the earlier program starts more of them until it has stopped"
		}
		if versions.IsOpen() { // a problem would block a rollback
			e.verdict = risky
		}
		d.add(e)
	}
}

func versionChange(option string, m *statev1.SchemaMethod, from, to uint32) string {
	return optionEdit{name: option, from: fmt.Sprint(from), to: fmt.Sprint(to), of: m.Name}.change()
}
