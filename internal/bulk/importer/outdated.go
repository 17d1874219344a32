package importer

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/bulk/tablefile"
)

// This file leaves out the lines of a repair whose old values are not the stored ones.
//
// Each other line gets the values that the check has read as ImportedRow.Expected. These contain its old values, so the owner compares them
// once more, in the turn that writes.

// outdated tells why a line does not have the stored values as its old ones. It is zero if the line has them.
type outdated struct {
	reason string
	// hasNewValue is true if a field has changed from the old value of the line to its new one.
	hasNewValue bool
}

// whyOutdated compares the old values of a line, which are in Expected of its row, with the stored ones.
func (t *table) whyOutdated(fields *tablefile.Fields, row *statev1.ImportedRow, checked *adminv1.CheckedRow) (o outdated, _ error) {
	if fields.Old == nil || checked.GetRefusal() != "" {
		return o, nil
	}
	if checked.GetOutcome() == statev1.ImportResult_OUTCOME_MISSING {
		return outdated{reason: "it does not exist, so the line is not written"}, nil
	}

	changes, err := t.kind.describe(t.target.Message, fields.Old.Paths, row.GetExpected(), checked.GetValues(), t.isHidden())
	if err != nil || len(changes) == 0 {
		return o, err
	}
	unwritten, err := t.kind.describe(t.target.Message, fields.Old.Paths, row.GetValue(), checked.GetValues(), t.isHidden())
	if err != nil {
		return o, err
	}

	var texts []string
	for _, c := range shortened(changes) {
		before := cmp.Or(c.Old, "(none)")
		now := cmp.Or(c.New, "(none)")
		if slices.ContainsFunc(unwritten, func(u FieldChange) bool { return u.Name == c.Name }) {
			texts = append(texts, fmt.Sprintf("%s was %s, and is %s now", c.Name, before, now))
		} else {
			texts = append(texts, fmt.Sprintf("%s was %s, and has the new value %s already", c.Name, before, now))
			o.hasNewValue = true
		}
	}
	o.reason = strings.Join(texts, "; ") + ", so the line is not written"
	return o, nil
}

func (p *Preview) addOutdated(line int64, of actor, why outdated) {
	p.Outdated++
	if why.hasNewValue {
		p.HaveNewValues++
	}
	if len(p.OutdatedLines) < maxProblems {
		p.OutdatedLines = append(p.OutdatedLines, Problem{line, of.kind, of.key, why.reason})
	}
}

// OutdatedError returns an error that wraps ErrIncomplete if the import leaves out outdated lines, or else nil.
func (p Preview) OutdatedError() error {
	if p.Outdated == 0 {
		return nil
	}
	return fmt.Errorf("%w: %d lines are outdated, such as %s. %s", ErrIncomplete, p.Outdated, p.OutdatedLines[0], repairAdvice(p.HaveNewValues))
}

// repairAdvice says what to do about the lines of a repair that were not written. haveNewValues counts those whose new values are stored.
func repairAdvice(haveNewValues int64) string {
	if haveNewValues > 0 {
		return fmt.Sprintf("%d of them have the new values already, so this file may have run before. A new file could then repair them twice",
			haveNewValues)
	}
	return "Make a new file for them from the present values, such as with your query"
}
