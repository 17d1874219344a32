package pgstate

import (
	"context"
	"slices"
	"strconv"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/internal/stall"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/pgstate/internal/view"
)

// The view of a collection or of a history stays if a program no longer declares it, because the rows stay, too. This file keeps
// the fields that the program hides out of such views.

// hideInRemoved changes the views of removed collections and histories. It returns the result of each change that it has tried.
func (v *views) hideInRemoved(ctx context.Context, c *catalog, tables []state.Table) (results []error) {
	const text = "the view of a removed collection or history may still show hidden fields; the node tries again"
	for _, t := range c.removed(tables) {
		id := view.Identity(t)
		err := error(nil)
		if c.planRemoved(t, !v.found[id]) != nil {
			err = v.update(ctx, c, t, (*catalog).planRemoved)
			results = append(results, err)
			if err == nil && t.Collection.IsHidden {
				v.log.Warn("the view of a removed collection is now empty, because it showed a field with debug_redact; declare the "+
					"collection again to see its other fields", "kind", t.Name, "view", c.viewsOf(id)[0].Name)
			}
		}
		v.found[id] = v.warn(ctx, stall.SQLViews, nameInLog(t), text, err) == nil || v.found[id]
	}
	return results
}

// removed returns tables for the views that belong to one of the kinds, and that no table describes. The program does not know the
// message of a removed collection. So if such a view shows a hidden field, its table hides the whole collection.
func (c *catalog) removed(tables []state.Table) (removed []state.Table) {
	described := make(map[string]state.Table)
	for _, t := range tables {
		described[view.Identity(t)] = t
	}
	for _, r := range c.relations {
		kind, digits, _ := strings.Cut(r.origin.Kind, "/")
		number, err := strconv.ParseUint(digits, 10, 32)
		t, isHosted := described[kind]
		_, isDescribed := described[r.origin.Kind]
		if err != nil || !isHosted || isDescribed {
			continue
		}
		if m, _ := c.markOf(r.origin.Kind); number == rowspec.HistoryNumber {
			t.State = rowspec.HistoryWith(0).Row
			t.Collection = t.PastHistory
		} else if t.Removed != nil && slices.ContainsFunc(t.Removed.Hidden[uint32(number)], func(f protoreflect.FieldDescriptor) bool {
			return slices.Contains(m.Shown, view.FieldName(f))
		}) {
			t.Collection = &state.CollectionTable{Number: uint32(number), Name: "removed", IsHidden: true}
		}
		if t.Collection != nil {
			removed = append(removed, t)
			described[r.origin.Kind] = t
		}
	}
	return removed
}

// planRemoved is plan for a result of removed. The node cannot tell whether its program is newer than the one that has made the
// view, so it only hides more. It then counts as the newest program.
func (c *catalog) planRemoved(t state.Table, isStart bool) *viewChange {
	m, _ := c.markOf(view.Identity(t))
	hides := view.HidesInChanges(m.Shown, m.Names)
	if (!isStart && (hides || !isHistory(t))) || len(c.viewsOf(view.Identity(t))) == 0 {
		return nil
	}
	own := c.Define(t, nil)
	hidden := slices.Concat(own.Hidden, view.Removed(t))
	added := without(hidden, m.Hidden)
	if len(hidden) == 0 || (len(added) == 0 && (hides || m.Used == c.Define(t, m.Hidden).ID)) {
		return nil
	}
	m.Definitions, m.Hidden = withNewest(m.Definitions, view.Program(t)), slices.Concat(m.Hidden, added)
	return c.change(t, m, c.Define(t, m.Hidden), false)
}
