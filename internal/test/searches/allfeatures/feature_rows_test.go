package allfeatures

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"slices"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/simulation/faults"
	promisesv1 "github.com/cajun-go/cajun/internal/test/support/gen/promises/v1"
)

const rowsFollowState promise = "rows: they are stored and undone with the state"

// Rows adds a set of members and a log. The state repeats what they must contain.
func (catalog) Rows() feature {
	return feature{65, []promise{rowsFollowState}, func(w *history, r *rand.Rand) {
		w.options = append(w.options, cajun.WithRowCache(faults.Pick[int64](r, 1, 2000, 1<<20)))
		differences := map[*run]string{}
		compare := &step{text: "read rows", do: func(ctx context.Context, r *run) error {
			difference, err := r.actor.compareRows(ctx)
			if err != nil { // the turn runs again in any case
				return connect.Errorf(connect.CodeAborted, "%v", err)
			}
			w.locked(func() { differences[r] += difference })
			return nil
		}}
		w.addStep(3, drawRowChange)
		w.addStep(2, func(d draft) *step {
			if !isCell(d.actor) {
				return nil
			}
			return compare
		})
		w.checks = append(w.checks, func() {
			for r, difference := range differences {
				if r.transaction != nil {
					w.expect(rowsFollowState, difference == "", "%v has read %s", r, difference)
				}
			}
		})
	}}
}

func toggleText(key string) string { return "toggle member " + key }

func drawRowChange(d draft) *step {
	if !d.changesCell() {
		return nil
	}
	key := d.cell()
	text := "append"
	change := appendEntry
	switch d.IntN(12) {
	case 0:
		text, change = "clear members", func(ctx context.Context, r *run) error {
			return r.actor.setMembers(nil, r.actor.rows.Members.DeleteAll(ctx))
		}
	case 1, 2, 3, 4, 5, 6:
		text, change = toggleText(key), func(ctx context.Context, r *run) error { return r.actor.toggle(ctx, key) }
	}
	return &step{text: text, do: func(ctx context.Context, r *run) error { return cmp.Or(r.mark(ctx), change(ctx, r)) }}
}

func (a *actor) toggle(ctx context.Context, key string) error {
	members := slices.Clone(a.state.GetMembers())
	i, found := slices.BinarySearch(members, key)
	if found {
		return a.setMembers(slices.Delete(members, i, i+1), a.rows.Members.Delete(ctx, key))
	}
	return a.setMembers(slices.Insert(members, i, key), a.rows.Members.Put(ctx, &promisesv1.Member{Key: key}))
}

// setMembers repeats a change of rows in the state, unless it has failed. Cajun may refuse it after a SendAll to these rows.
func (a *actor) setMembers(members []string, err error) error {
	if err == nil {
		a.state.Members = members
	} else if says(err, "SendAll") {
		return nil
	}
	return err
}

func appendEntry(ctx context.Context, r *run) error {
	s := r.actor.state
	entry := &promisesv1.Entry{Run: int64(r.id), Previous: s.GetLastEntry().GetRun()}
	s.LastEntry = &promisesv1.Entry{Number: s.GetLastEntry().GetNumber() + 1, Run: entry.GetRun(), Previous: entry.GetPrevious()}
	return r.actor.rows.Entries.Append(ctx, entry)
}

// follows reports whether an entry is the next one after another, which is nil at the begin of the log.
func follows(e, before *promisesv1.Entry) bool {
	return e.GetNumber() == before.GetNumber()+1 && e.GetPrevious() == before.GetRun()
}

// compareRows returns how the rows differ from the state, or an empty text.
func (a *actor) compareRows(ctx context.Context) (difference string, err error) {
	members, err := a.rows.Members.Collect(ctx)
	if err != nil {
		return "", err
	}
	entries, err := a.rows.Entries.Collect(ctx)
	isEqual := slices.EqualFunc(members, a.state.GetMembers(), func(m *promisesv1.Member, key string) bool { return m.GetKey() == key })
	var last *promisesv1.Entry
	for _, e := range entries {
		isEqual = isEqual && follows(e, last)
		last = e
	}
	if err != nil || (isEqual && proto.Equal(last, a.state.GetLastEntry())) {
		return "", err
	}
	return fmt.Sprint(members, entries, " with the state ", a.state), nil
}
