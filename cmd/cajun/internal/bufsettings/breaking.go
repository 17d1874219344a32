package bufsettings

import (
	"path"
	"slices"
)

// breaking is the section breaking of buf.yaml.
type breaking struct{ Ignore []string }

// allowBreakingOptions makes buf breaking ignore Cajun's proto file, because an upgrade can remove an option. buf also checks the imports
// of each module, as if they were in its folder. So each module that can have actors gets an entry, although that path may not exist.
func (s *Settings) allowBreakingOptions(home *module, options protoFile) error {
	for _, m := range s.modules {
		if m != home && m != options.module && !s.hasCode(m) {
			continue
		}
		if err := s.allowBreaking(m, path.Join(m.dir, options.importPath())); err != nil {
			return err
		}
	}
	return nil
}

// allowBreaking makes buf breaking ignore a file or a folder that is no part of the project's API.
func (s *Settings) allowBreaking(m *module, name string) error {
	if m.lists(m.breaking.Ignore, name) {
		return nil
	}
	for _, other := range s.modules { // modules can share a folder and a section
		if other.config == m.config && slices.Equal(other.breakingAt, m.breakingAt) {
			other.breaking.Ignore = append(slices.Clip(other.breaking.Ignore), m.setting(name))
		}
	}
	return s.add(m.config, "checks "+m.setting(name)+" for breaking changes", m.breakingAt.with("ignore"), m.setting(name))
}
