package allfeatures

import (
	"cmp"
	"context"
	"math/rand/v2"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/state"
)

const deletionEmpties promise = "data: after a deletion, calls find an empty actor"

// Deletion lets handlers delete their cell after their other changes.
func (catalog) Deletion() feature {
	return feature{50, []promise{deletionEmpties}, func(w *history, _ *rand.Rand) {
		w.addStep(1, func(d draft) *step {
			if !d.changesCell() {
				return nil
			}
			return &step{text: "delete", rank: 1, do: func(ctx context.Context, r *run) error {
				w.locked(func() { r.deletes = true })
				err := cmp.Or(r.mark(ctx), r.prove(ctx), r.actor.self.Delete(ctx))
				if w.has["sagas"] && (says(err, "would lose its compensations") ||
					(r.request != nil && r.request.undoesBranch && says(err, "only a branch has ended"))) {
					w.locked(func() { r.deletes = false }) // the other checks now expect that the cell stays
					return nil
				}
				return err
			}}
		})
		owed := make(map[string]*run)
		w.store.observers = append(w.store.observers, func(c state.Commit, now moment) { w.store.followPostponed(owed, c, now) })
		w.checks = append(w.checks, func() {
			for _, r := range owed {
				w.expect(deletionEmpties, false, "no deletion has followed %v", r)
			}
			for _, r := range w.runs {
				if r.deletes && r.stored != 0 {
					w.expect(deletionEmpties, w.store.endsLife(r), "%v is followed by %v", r, w.store.next(r))
				}
			}
		})
	}}
}

// followPostponed follows the Delete of a compensation that waits for other cancelled processes. owed has its run until the cell is
// empty. The last run before that then counts as the one that deletes.
func (s *store) followPostponed(owed map[string]*run, c state.Commit, now moment) {
	key := c.Actor.Key
	if slices.ContainsFunc(c.Put, func(row state.Row) bool {
		task := new(statev1.StoredTask)
		return strings.HasPrefix(row.Name, "s/") && proto.Unmarshal(row.Value, task) == nil && task.GetStep().GetWantsDeletion()
	}) {
		for _, r := range s.changes[key] {
			if r.stored == now && r.deletes && !s.endsLife(r) {
				r.deletes, owed[key] = false, r
			}
		}
	}
	if owed[key] == nil {
		return
	}
	later := s.since(key, owed[key].id)
	if i := slices.IndexFunc(later, s.endsLife); i >= 0 {
		later[i].deletes, s.emptied[later[i]] = true, now
		delete(owed, key)
	}
}
