package effect

import (
	"cmp"
	"maps"
	"slices"
	"sort"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/dynamicpb"

	effectv1 "github.com/cajun-go/cajun/gen/cajun/effect/v1"
	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	"github.com/cajun-go/cajun/internal/spec/column"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/difference"
	"github.com/cajun-go/cajun/state"
)

// This file describes the changes of collections.

// allRows is the value of a deleted range.
const allRows = "(all rows)"

// changedCollection is the result of all changes of a collection: first the ranges are deleted, and then the rows change.
type changedCollection struct {
	*rowspec.Spec
	// ranges and rows are in order. No two ranges touch.
	ranges []state.Span
	rows   []changedRow
	// appended has the numbers that Append has given, in order.
	appended []int64
}

// changedRow is a row before its first change and after its last one. Each is nil if there is no row.
type changedRow struct{ before, after protoreflect.Message }

// decodeCollections returns the changed collections of an actor. isComplete is false if this node does not know one of them.
func (a *changedActor) decodeCollections() (all []*changedCollection, isComplete bool, err error) {
	if len(a.GetRows()) == 0 && (!a.GetIsDeleted() || len(a.GetUsedCollections()) == 0) {
		return nil, true, nil
	}
	specs, err := a.kind.Collections()
	if err != nil {
		return nil, false, err
	}
	changes := make(map[uint32][]*linkv1.ShownRow)
	for _, row := range a.GetRows() {
		changes[row.GetCollection()] = append(changes[row.GetCollection()], row)
	}
	for _, spec := range specs {
		c := &changedCollection{Spec: spec}
		if err := c.merge(changes[spec.Number]); err != nil {
			return nil, false, err
		}
		if a.GetIsDeleted() && slices.Contains(a.GetUsedCollections(), spec.Number) {
			c.ranges = []state.Span{state.AllKeys()}
		}
		all = append(all, c)
		delete(changes, spec.Number)
	}
	return all, len(changes) == 0, nil
}

// merge adds the changes of a transaction. It goes backwards, because a later deletion of a range makes a change void.
func (c *changedCollection) merge(changes []*linkv1.ShownRow) error {
	type encoded struct{ before, after []byte }
	rows := make(map[string]encoded)
	for _, change := range slices.Backward(changes) {
		key := string(change.GetKey())
		if change.GetIsAppended() {
			c.appended = append(c.appended, c.NumberIn(key))
		}
		i := sort.Search(len(c.ranges), func(i int) bool { return key < c.ranges[i].To })
		switch later, exists := rows[key]; {
		case len(change.GetEnd()) > 0:
			c.ranges = collection.Plus(c.ranges, state.Span{From: key, To: string(change.GetEnd())})
		case i < len(c.ranges) && c.ranges[i].Contains(key):
		case exists:
			rows[key] = encoded{change.Before, later.after}
		default:
			rows[key] = encoded{change.Before, change.After}
		}
	}
	slices.Sort(c.appended)
	var failure error
	decode := func(value []byte) protoreflect.Message {
		if value == nil {
			return nil
		}
		m := dynamicpb.NewMessage(c.Row)
		err := difference.Decode(value, m)
		failure = cmp.Or(failure, err)
		return m
	}
	for _, key := range slices.Sorted(maps.Keys(rows)) {
		if row := rows[key]; row.before != nil || row.after != nil {
			c.rows = append(c.rows, changedRow{decode(row.before), decode(row.after)})
		}
	}
	return failure
}

// addSecrets adds the hidden values of the rows, and those in the limits of the ranges.
func (c *changedCollection) addSecrets(s secrets, types column.Types) {
	isHidden := column.IsHidden(c.Field)
	for _, row := range c.rows {
		s.addMessage(row.before, types, isHidden)
		s.addMessage(row.after, types, isHidden)
	}
	for _, span := range c.ranges {
		for _, limit := range []string{span.From, span.To} {
			values, _ := c.Decode(limit)
			for i, v := range values {
				if text := column.Format(c.Key[i], v); text != "" && limit != state.EndOfKeys && (isHidden || column.IsHidden(c.Key[i])) {
					s[text] = true
				}
			}
		}
	}
}

// changes returns the changes of the collection. w has n as its clock.
func (c *changedCollection) changes(w *difference.Writer, n *numbers) []*effectv1.Change {
	found := &difference.Comparison{Writer: w}
	for _, span := range c.ranges {
		found.Changes = append(found.Changes, &effectv1.Change{Field: c.rangeName(w, n, span), Before: allRows})
	}
	value := func(m protoreflect.Message) (v protoreflect.Value) {
		if m == nil {
			return v
		}
		return protoreflect.ValueOfMessage(m)
	}
	for _, row := range c.rows {
		m := row.before
		keyWriter := w.Old()
		if m == nil {
			m = row.after
			keyWriter = w
		}
		n.enter(c, m)
		fields := make([]string, len(c.Key))
		for i, f := range c.Key {
			fields[i] = difference.Hidden
			if !w.Hides || !column.IsHidden(f) {
				fields[i] = keyWriter.Value(f, m.Get(f))
			}
		}
		found.Values(c.Name+"["+strings.Join(fields, ", ")+"]", c.Field, value(row.before), value(row.after))
	}
	n.leave()
	if w.Hides && column.IsHidden(c.Field) && len(found.Changes) > 0 {
		return []*effectv1.Change{{Field: c.Name, Before: difference.Hidden, After: difference.Hidden}}
	}
	return found.Changes
}

// rangeName returns the name of a deleted range.
func (c *changedCollection) rangeName(w *difference.Writer, n *numbers, span state.Span) string {
	if kept := n.trimmed(c, span); kept != "" {
		return c.Name + "[up to " + kept + "]"
	}
	if span == state.AllKeys() {
		return c.Name
	}
	return w.Rows(c.Spec, span)
}
