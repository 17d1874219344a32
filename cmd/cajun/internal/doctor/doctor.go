// Package doctor finds common mistakes in a project with actors. It reads files and runs the go
// command, and needs neither buf nor a network. It reports only what compilers and plugins do not explain:
// certain mistakes as findings, and likely ones as hints.
package doctor

import (
	"context"
	"slices"
)

// Report is the result of Check.
type Report struct {
	Findings []Finding
	// Hints are findings that are no mistakes in some projects.
	Hints []Finding
	// Protos and Generated are the numbers of files that were checked.
	Protos, Generated int
	// Unread is the number of proto files that could not be compiled.
	Unread int
}

// Check checks the project in a folder with go.mod and buf.gen.yaml.
func Check(ctx context.Context, dir string) (Report, error) {
	p, err := load(ctx, dir)
	if err != nil {
		return Report{}, err
	}
	compiled, findings := p.compile(ctx)
	ofProtos := slices.Concat(checkOptions(p), checkUnmarked(compiled), checkGoPackages(p, compiled))
	warnings := checkDelivery(p, compiled)   // before checkStale, which takes the descriptors apart
	kinds, _ := kindsIn(p.Project, compiled) // the generator explains the error
	ofRules := slices.Concat(checkUndo(p, kinds), checkSecrets(kinds), checkHandlers(p), checkHomes(p, homeKinds(kinds)))
	ofCode := slices.Concat(checkVersions(p), checkDuplicates(p), checkStale(p, compiled))
	ofProcesses, hints := checkProcesses(p)
	ofSignatures, later := checkSignatures(ctx, p)
	report := Report{
		Findings:  slices.Concat(checkSettings(p), findings, ofProtos, ofCode, ofSignatures, ofProcesses),
		Hints:     slices.Concat(warnings, later, hints, ofRules),
		Protos:    len(p.Protos),
		Generated: len(p.generated),
	}
	for _, file := range p.Protos {
		if file.Covered {
			report.Unread++
		}
	}
	report.Unread -= len(compiled)
	return report, nil
}

// Settings checks only the settings of buf and the tools in them.
func Settings(ctx context.Context, dir string) ([]Finding, error) {
	p, err := load(ctx, dir)
	if err != nil {
		return nil, err
	}
	return checkSettings(p), nil
}
