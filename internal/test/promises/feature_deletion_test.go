package promises

import (
	"cmp"
	"context"
	"math/rand/v2"
	"strings"
)

const deletionEmpties promise = "data: after a deletion, calls find an empty actor"

// Deletion lets handlers delete their cell after their other changes.
func (catalog) Deletion() feature {
	return feature{50, []promise{deletionEmpties}, func(w *world, _ *rand.Rand) {
		w.addStep(1, func(d draft) *step {
			if !d.changesCell() {
				return nil
			}
			return &step{text: "delete", rank: 1, do: func(ctx context.Context, r *run) error {
				w.locked(func() { r.deletes = true })
				err := cmp.Or(r.mark(ctx), r.prove(ctx), r.actor.self.Delete(ctx))
				if err != nil && w.has["sagas"] && strings.Contains(err.Error(), "would lose its compensations") {
					w.locked(func() { r.deletes = false }) // the other checks now expect that the cell stays
					return nil
				}
				return err
			}}
		})
		w.checks = append(w.checks, func() {
			for _, r := range w.runs {
				if r.deletes && r.stored != 0 {
					w.expect(deletionEmpties, w.store.endsLife(r), "%v is followed by %v", r, w.store.next(r))
				}
			}
		})
	}}
}
