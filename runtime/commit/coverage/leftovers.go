package coverage

import (
	"context"
	"slices"

	"github.com/cajun-go/cajun/state"
)

// This file plans the removal of leftovers: the entries of indexes that no host declares, and collections that an operator has dropped. Each
// pass removes them. But only a pass during which all hosts had the same indexes proves that none are left.

// noteOtherIndexes notes that a new host has other indexes than the complete ones. It may stay or not, so either can become leftovers.
func (r Record) noteOtherIndexes(own []string) (changed bool) {
	var complete []string
	for _, f := range r.GetComplete() {
		complete = append(complete, f.GetName())
	}
	changed = !r.HasLeftovers && slices.ContainsFunc(append(without(own, complete), without(complete, own)...), func(f string) bool {
		_, isIndex := IsIndex(f)
		return isIndex
	})
	r.HasLeftovers = r.HasLeftovers || changed
	return changed
}

// Drop asks for the deletion of some collections. A running pass begins again, because it has left them.
func (r Record) Drop(collections []uint32) {
	r.HasLeftovers, r.Drops = true, slices.Compact(slices.Sorted(slices.Values(append(r.Drops, collections...))))
	if r.IsRunning() {
		r.begin(nil)
	}
}

// Keep ends the drop of the collections that a new host declares, because it may store new rows in them.
func Keep(ctx context.Context, records state.Store, identity string, collections []uint32) error {
	_, err := Update(ctx, records, identity, func(r Record) bool {
		before := len(r.Drops)
		r.Drops = slices.DeleteFunc(r.Drops, func(number uint32) bool { return slices.Contains(collections, number) })
		return len(r.Drops) < before
	})
	return err
}

// PlanAll is Plan, and also plans the pass for the leftovers. agree is true if no host has further indexes, and all hosts remove leftovers.
// Each host has the feature always.
func (r Record) PlanAll(indexes []string, schema, always string, agree bool) (changed bool) {
	changed = r.IsRunning() && r.Pass.GetTidies() && !agree
	if changed {
		r.Pass.Tidies = false
	}
	number := r.GetPass().GetNumber()
	changed = r.Plan(indexes, schema) || changed
	if !r.HasLeftovers || !agree {
		return changed
	}
	if !r.IsRunning() {
		r.begin([]string{always})
	}
	if r.Pass.GetNumber() == number || len(r.Pass.GetFeatures()) == 0 {
		return changed
	}
	r.Pass.Tidies = true
	return true
}

// Clear makes the record that of a new kind. Its version goes on, because nodes compare it with that of their copies.
func (r Record) Clear() {
	r.Reset()
	r.Unused = true
}
