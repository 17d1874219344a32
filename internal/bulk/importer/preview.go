package importer

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

const (
	// maxExamples is the most changes in a preview, and the most held actors that a result names.
	maxExamples = 10
	// maxRefusals is the most refusals that a preview lists, and maxProblems is that for a result.
	maxRefusals = 100
	maxProblems = 10_000
)

// Preview tells what an import would do. It has no values of hidden fields.
type Preview struct {
	// Actors is the number of the actors in the file, and Rows that of their rows.
	Actors int64 `json:"actors"`
	Rows   int64 `json:"rows"`
	// Created, Changed and Unchanged count the actors of an export, or the lines of another file.
	Created   int64 `json:"created"`
	Changed   int64 `json:"changed"`
	Unchanged int64 `json:"unchanged"`
	// Deleted counts the actors that a restore deletes, because the export lacks them.
	Deleted int64 `json:"deleted"`
	Calls   int64 `json:"calls"`
	// Held counts the actors whose timers, messages, queues and processes will wait for their release.
	Held int64 `json:"held"`
	// Examples has the first changes, and the first deletions.
	Examples []Change `json:"examples"`
	// Refused counts the reasons that stop the import. Refusals has at most 100 of them.
	Refused  int64     `json:"refused"`
	Refusals []Problem `json:"refusals"`
	// Outdated counts the lines that are left out, because their old values are not the stored ones. OutdatedLines has at most 10,000 of them.
	Outdated      int64     `json:"outdated"`
	OutdatedLines []Problem `json:"outdatedLines"`
	// HaveNewValues counts the outdated lines whose new values are stored already, as after an earlier run of the file.
	HaveNewValues int64 `json:"haveNewValues"`
	// LeftOut describes and counts each part of an export that is not imported. It is empty if the cluster gets the whole file.
	LeftOut []string `json:"leftOut"`
	// Notes has sentences for people, such as what is left out.
	Notes []string `json:"notes"`
	// Continues is true if an earlier import of the file was interrupted. The other fields are then its preview.
	Continues bool `json:"continues"`
}

// Change is what happens to an actor or to one of its rows.
type Change struct {
	// Line counts from 1. It is 0 for an actor that the file lacks.
	Line int64  `json:"line"`
	Kind string `json:"kind"`
	Key  string `json:"key"`
	// Action is "create", "change", "replace", "delete" or "call".
	Action string        `json:"action"`
	Fields []FieldChange `json:"fields"`
}

// FieldChange has the values of a field as JSON, which an example may shorten. A missing value is empty, and a hidden one is "(hidden)".
type FieldChange struct {
	Name string `json:"name"`
	Old  string `json:"old"`
	New  string `json:"new"`
}

// Problem tells why a line or an actor is not imported. Line, Kind and Key are zero if they are unknown.
type Problem struct {
	Line   int64  `json:"line"`
	Kind   string `json:"kind"`
	Key    string `json:"key"`
	Reason string `json:"reason"`
}

// String returns the problem with its place.
func (p Problem) String() string {
	var place []string
	if p.Line > 0 {
		place = append(place, fmt.Sprintf("line %d", p.Line))
	}
	if p.Key != "" {
		place = append(place, p.Kind+"/"+p.Key)
	}
	if place == nil {
		return p.Reason
	}
	return strings.Join(place, ", ") + ": " + p.Reason
}

// Result tells what an import has done, also before an interruption.
type Result struct {
	// Written and Deleted count actors. Unchanged counts those that had their values already when their turn came.
	Written   int64 `json:"written"`
	Deleted   int64 `json:"deleted"`
	Unchanged int64 `json:"unchanged"`
	// Calls counts the calls that have succeeded.
	Calls int64 `json:"calls"`
	// Earlier counts those of the written and deleted actors, or of the calls, that an earlier import of the file had finished. They were left alone.
	Earlier int64 `json:"earlier"`
	// IsPartial is true if the import has stopped, so it may have done more than it has counted.
	IsPartial bool `json:"isPartial"`
	// Held counts the actors whose work waits for its release. HeldActors has the first 10 as KIND/KEY.
	Held       int64    `json:"held"`
	HeldActors []string `json:"heldActors"`
	// Failed counts the actors that were not written, the outdated lines, or the calls that have failed. Problems has at most 10,000 of them.
	Failed   int64     `json:"failed"`
	Problems []Problem `json:"problems"`
	// LeftOut is that of the preview. It does not make the import fail.
	LeftOut []string `json:"leftOut"`
	// Notes has sentences for people.
	Notes []string `json:"notes"`
}

// Progress tells how far an import is.
type Progress struct {
	// Phase is "reading" or "checking", which count lines, or "sending", "holding", "closing", "writing" or "releasing", which count actors.
	Phase string
	// Total is 0 if it is unknown.
	Done, Total int64
}

func (p *Preview) note(format string, args ...any) {
	p.Notes = append(p.Notes, fmt.Sprintf(format, args...))
}

func (p *Preview) refuse(line int64, of actor, format string, args ...any) {
	p.Refused++
	if len(p.Refusals) < maxRefusals {
		p.Refusals = append(p.Refusals, Problem{line, of.kind, of.key, fmt.Sprintf(format, args...)})
	}
}

func (p *Preview) sort() {
	sortProblems(p.Refusals)
	sortProblems(p.OutdatedLines)
}

func sortProblems(all []Problem) {
	slices.SortStableFunc(all, func(a, b Problem) int { return cmp.Compare(a.Line, b.Line) })
}

func (r *Result) fail(line int64, of actor, reason string) {
	r.add(Result{Failed: 1, Problems: []Problem{{line, of.kind, of.key, reason}}})
}

func (r *Result) add(more Result) {
	r.Written = r.Written + more.Written
	r.Deleted = r.Deleted + more.Deleted
	r.Unchanged = r.Unchanged + more.Unchanged
	r.Calls = r.Calls + more.Calls
	r.Held = r.Held + more.Held
	r.Failed = r.Failed + more.Failed
	r.HeldActors = append(r.HeldActors, more.HeldActors[:min(len(more.HeldActors), maxExamples-len(r.HeldActors))]...)
	r.Problems = append(r.Problems, more.Problems[:min(len(more.Problems), maxProblems-len(r.Problems))]...)
	r.Earlier += more.Earlier
}
