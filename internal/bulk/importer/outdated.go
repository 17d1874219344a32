package importer

import (
	"cmp"
	"fmt"
	"strings"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/bulk/tablefile"
)

// This file leaves out the lines of a repair whose old values are not the stored ones.
//
// Each other line gets the values that the check has read as ImportedRow.Expected. These contain its old values, so the owner compares them
// once more, in the turn that writes.

// whyOutdated returns why a line does not have the stored values as its old ones, or "". old is the encoded message with these.
func (t *table) whyOutdated(fields *tablefile.Fields, old []byte, checked *adminv1.CheckedRow) (string, error) {
	if fields.Old == nil || checked.GetRefusal() != "" {
		return "", nil
	}
	if checked.GetOutcome() == statev1.ImportResult_OUTCOME_MISSING {
		return "it does not exist, so the line is not written", nil
	}

	changes, err := t.kind.describe(t.target.Message, fields.Old.Paths, old, checked.GetValues(), t.isHidden())
	if err != nil || len(changes) == 0 {
		return "", err
	}

	var texts []string
	for _, c := range shortened(changes) {
		texts = append(texts, fmt.Sprintf("%s was %s, and is %s now", c.Name, cmp.Or(c.Old, "(none)"), cmp.Or(c.New, "(none)")))
	}
	return strings.Join(texts, "; ") + ", so the line is not written", nil
}

func (p *Preview) addOutdated(line int64, of actor, reason string) {
	p.Outdated++
	if len(p.OutdatedLines) < maxProblems {
		p.OutdatedLines = append(p.OutdatedLines, Problem{line, of.kind, of.key, reason})
	}
}

// OutdatedError returns an error that wraps ErrIncomplete if the import leaves out outdated lines, or else nil.
func (p Preview) OutdatedError() error {
	if p.Outdated == 0 {
		return nil
	}
	return fmt.Errorf("%w: %d lines are outdated, such as %s. Make a new file for them from the present values, such as with your query",
		ErrIncomplete, p.Outdated, p.OutdatedLines[0])
}
