package pgstate

import (
	"slices"
	"strconv"
	"strings"

	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/pgstate/internal/view"
)

// This file recognizes the SQL views that earlier releases have left, so that a node replaces them. format1.go converts rows.

// oldViewsID is the ID of the functions that all views of v0.3.0 share.
const oldViewsID = "v1"

// isOld reports whether a view is from v0.3.0. Its query does not tell the numbers of its fields.
func (r relation) isOld() bool { return r.origin.Numbers == nil }

// oldNumbers returns view.Origin.Numbers for an old view, from its comment.
func (r relation) oldNumbers(t state.Table) []int {
	numbers := []int{0}
	for _, field := range parseMark(r.Comment).Shown {
		if number, err := strconv.Atoi(strings.TrimPrefix(field, string(t.State.Name())+":")); err == nil {
			numbers = append(numbers, number)
		}
	}
	return slices.Compact(slices.Sorted(slices.Values(numbers)))
}

// needsUpgrade reports whether the views of a mark are from v0.4.0, and lack something that the definition own has. These views show
// hidden fields in the changes of a history, and cannot read the table of sql_copy. The second counts only if mayAddCopy is true.
func (m mark) needsUpgrade(t state.Table, own view.Definition, mayAddCopy bool) bool {
	hasHidden := len(own.Hidden)+len(view.Removed(t)) > 0
	showsHidden := hasHidden && view.HidesInChanges(own.Shown, own.Names) && !view.HidesInChanges(m.Shown, m.Names)
	lacksCopy := t.HasCopy && !m.KnowsCopies
	return showsHidden || (lacksCopy && mayAddCopy)
}
