package bufsettings

import (
	"path/filepath"

	"github.com/cajun-go/cajun/cmd/cajun/internal/generate"
)

// Filter is the settings types and exclude_types of an input or a plugin. Without Types, it selects all that is not excluded.
type Filter struct{ Types, ExcludeTypes []string }

// Run is one run of a plugin on one input. The plugin gets the declarations that pass both filters.
type Run struct{ Input, Plugin Filter }

// IsFiltered reports whether the plugin may lack declarations.
func (r Run) IsFiltered() bool {
	return len(r.Input.Types)+len(r.Input.ExcludeTypes)+len(r.Plugin.Types)+len(r.Plugin.ExcludeTypes) > 0
}

// Runs returns the runs of a plugin that read the proto file source, in buf's order. If code is not "", it returns only those that
// can write that file. Both paths have the separator of the system.
func (s *Settings) Runs(plugin, source, code string) (runs []Run) {
	runner := s.templateOf(plugin)
	source = filepath.ToSlash(source)
	for _, in := range runner.inputs() {
		withoutTypes := generate.Input{Directory: in.Directory, Paths: in.Paths, ExcludePaths: in.ExcludePaths}
		if !runner.selects(withoutTypes, source) {
			continue
		}
		for _, p := range runner.gen.Plugins {
			writesCode := code == "" || below(filepath.ToSlash(code), resolve(runner.dir, p.Out))
			if p.Name() == plugin && writesCode {
				runs = append(runs, Run{Input: filterIn(in.Other), Plugin: filterIn(p.Other)})
			}
		}
	}
	return runs
}

func filterIn(settings map[string]any) Filter {
	return Filter{Types: wordsIn(settings["types"]), ExcludeTypes: wordsIn(settings["exclude_types"])}
}

// wordsIn returns the strings of a decoded list. buf reports any other value.
func wordsIn(value any) (words []string) {
	items, _ := value.([]any)
	for _, item := range items {
		if word, ok := item.(string); ok {
			words = append(words, word)
		}
	}
	return words
}
