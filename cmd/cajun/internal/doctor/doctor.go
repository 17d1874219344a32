// Package doctor finds common mistakes in a project with actors. It reads files and runs the go
// command, and does not need buf. It reports only what compilers and plugins do not explain:
// certain mistakes as findings, and likely ones as hints.
package doctor

import (
	"context"
	"slices"

	"github.com/cajun-go/cajun/cmd/cajun/internal/gocmd"
	"github.com/cajun-go/cajun/cmd/cajun/internal/schemas"
)

// Report is the result of Check.
type Report struct {
	Findings []Finding
	// Hints are findings that are no mistakes in some projects.
	Hints []Finding
	// Advice is about the machine on which the check runs, and not about the project.
	Advice []string
	// Protos and Generated are the numbers of files that were checked.
	Protos, Generated int
	// Unread is the number of proto files that could not be compiled.
	Unread int
}

// Check checks the project in a folder with go.mod.
func Check(ctx context.Context, dir string) (Report, error) {
	p, err := load(ctx, dir)
	if err != nil {
		return Report{}, err
	}

	set := p.tree.Read(ctx, gocmd.Offline)
	kinds, _ := kindsIn(set) // the generator explains the error
	ofProcesses, hints := checkProcesses(p)
	ofCode := slices.Concat(checkVersions(p), checkDuplicates(p), checkStale(p, set), checkOrphans(p))
	ofRules := slices.Concat(checkSecrets(kinds), checkHandlers(p), checkHomes(p, homeKinds(kinds)))
	ofProtos := p.inSettings(func(p *project) []Finding { return checkProtos(ctx, p) })

	var ofSettings []Finding
	if !onlyHosts(p, set) {
		ofSettings = checkSettings(p)
	}

	report := Report{
		Findings:  slices.Concat(ofSettings, ofProtos, ofCode, ofProcesses),
		Hints:     slices.Concat(hints, ofRules),
		Advice:    adviseToolchain(ctx, dir),
		Protos:    len(p.Protos),
		Generated: len(p.generated),
	}
	for _, file := range set.Files {
		if file.Source != "" && p.Path(file.Name) == "" {
			report.Protos++
		}
		if file.IsOwn && file.Linked == nil {
			report.Unread++
		}
	}
	return report, nil
}

// onlyHosts reports whether a module needs no settings of buf, because other modules generate all of its actors.
func onlyHosts(p *project, set *schemas.Set) bool {
	lacksCode := func(f *schemas.File) bool { return !f.HasActorCode }
	actors := set.WithActors()
	return p.Gen == nil && len(p.generated) == 0 && len(actors) > 0 && !slices.ContainsFunc(actors, lacksCode)
}

// Settings checks only the settings of buf and the tools in them.
func Settings(ctx context.Context, dir string) ([]Finding, error) {
	p, err := load(ctx, dir)
	if err != nil {
		return nil, err
	}
	return checkSettings(p), nil
}
