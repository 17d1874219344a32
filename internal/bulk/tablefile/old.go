package tablefile

import (
	"cmp"
	"fmt"
	"strings"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// This file reads the columns that have the values from which a repair was computed, such as old:cents.

// oldPrefix begins the name of such a column. No name of a field has a colon.
const oldPrefix = "old:"

// looksOld reports whether a name without a field is probably a mistyped one with oldPrefix, such as old:cnets, Old:cents or old_cents.
// It only chooses the advice of an error.
func (n *names) looksOld(name string) bool {
	before, _, hasColon := strings.Cut(name, ":")
	field, hasOld := strings.CutPrefix(fold(name), "old")
	return (hasColon && fold(before) == "old") || (hasOld && len(findFolded(n.target.Message, field)) > 0)
}

// addOld adds the columns with old values to a layout that has all other ones. It returns the faults of these columns.
//
// The owner of an actor compares only the fields that it writes. So a field that has only an old value is also written with it, which
// changes nothing.
func (r *Reader) addOld(l *layout) (faults []*Error) {
	old := &layout{fields: new(Fields)}
	for at, b := range l.columns {
		if !b.isOld || b.path == nil {
			continue
		}

		same := r.addNode(&old.nodes, b.path, b, at)
		if same != nil {
			faults = append(faults, b.fault("", fmt.Errorf("the column %.60q has the same field: remove one of them", same.name)))
			continue
		}

		written := r.addNode(&l.nodes, b.path, b, at)
		if written != nil && len(written.path) > len(b.path) {
			faults = append(faults, b.fault("", fmt.Errorf("the column %.60q changes a part of it: name the old values of the parts, such as %s%v",
				written.name, oldPrefix, written.path)))
		}
	}
	if old.nodes == nil {
		return faults
	}

	old.describe(old.nodes)
	old.fields.Encoded, _ = proto.Marshal(&statev1.Patch{Fields: old.fields.Paths}) // numbers always have an encoding
	l.oldNodes, l.fields.Old, l.hidden = old.nodes, old.fields, cmp.Or(l.hidden, old.hidden)
	return faults
}

// buildOld gives the record its old values.
func (r *Reader) buildOld(l *layout, cells []cell) (problem *Error) {
	r.record.Old, problem = r.appendNodes(r.record.Old[:0], l.oldNodes, cells)
	if problem == nil && r.target.MaxSize > 0 && len(r.record.Old) > r.target.MaxSize {
		return fault(0, "the old values have %d bytes together, and the limit is %d: name fewer of them", len(r.record.Old), r.target.MaxSize)
	}
	return problem
}
