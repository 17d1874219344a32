package collection

import (
	"fmt"
	"maps"
	"testing"

	"github.com/cajun-go/cajun/state"
)

// TestEncodeKeepsSize tries all short sequences of puts and purges of keys that touch each other. Callers check the limits of the store
// with Size, so a larger commit could be refused after they have accepted it.
func TestEncodeKeepsSize(t *testing.T) {
	keys := []string{"a", "a\x00", "a\x00\x00", "b", "b\x00"}
	var all []op
	for i, key := range keys {
		all = append(all, op{kind: put, span: state.KeySpan(key)})
		for _, end := range keys[i+1:] {
			all = append(all, op{kind: purge, span: state.Span{From: key, To: end}})
		}
	}
	for _, first := range all {
		for _, second := range all {
			checkEncoded(t, keys, first, second)
			for _, third := range all {
				checkEncoded(t, keys, first, second, third)
			}
		}
	}
}

// checkEncoded stores a row for each key, and then one commit with the ops. It checks the size of that commit, and the rows after it.
func checkEncoded(t *testing.T, keys []string, ops ...op) {
	o := newOwner(t, 1, 100)
	want := map[string]string{}
	h := o.begin().Header(1)
	commit := func(ops []op, value string) {
		changes := newChanges(o.headers)
		for i, next := range ops {
			next.id = h.ID
			maps.DeleteFunc(want, func(key, _ string) bool { return next.span.Contains(key) })
			if next.kind == put {
				next.value = fmt.Append(nil, value, i)
				want[next.span.From] = string(next.value)
			}
			changes.add(next)
		}
		changes.set(h)
		var c state.Commit
		Encode([]*Changes{changes}, &c)
		if size := changes.Size(); c.Size() > size.Bytes || c.CollectionRowCount() > size.Rows {
			t.Fatalf("the commit %+v has %d rows and %d bytes, and its estimate is %+v", c.Collections, c.CollectionRowCount(), c.Size(), size)
		}
		o.stage(changes)
		o.send()
	}
	var puts []op
	for _, key := range keys {
		puts = append(puts, op{kind: put, span: state.KeySpan(key)})
	}
	commit(puts, "old")
	commit(ops, "new")
	page, err := o.source(t.Context(), state.RowQuery{Collection: h.ID, Spans: []state.Span{state.AllKeys()}, Limit: len(keys)})
	got := map[string]string{}
	for _, r := range page.Rows {
		got[r.Name] = string(r.Value)
	}
	if err != nil || !maps.Equal(got, want) {
		t.Fatalf("after %+v, the store has %q, want %q, error %v", ops, got, want, err)
	}
}
