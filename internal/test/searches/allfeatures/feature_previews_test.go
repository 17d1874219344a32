package allfeatures

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"

	"github.com/cajun-go/cajun"
)

const (
	previewsStoreNothing promise = "preview: a preview stores nothing"
	previewsShowChanges  promise = "preview: it shows the changes of its calls"
)

// Previews adds previews. The feature Transactions checks that each has seen one moment.
func (catalog) Previews() feature {
	return feature{50, []promise{previewsStoreNothing, previewsShowChanges}, func(w *history, _ *rand.Rand) {
		w.addOperation(2, func(ctx context.Context, c *client) {
			d := c.draft
			d.isPreview = true
			q := &request{way: "Preview", plan: d.function(), isUndone: true}
			var effect *cajun.Effect
			c.transact(q, func(n *cajun.Node, f func(context.Context) error) (err error) {
				effect, err = cajun.Preview(ctx, n, fmt.Sprint(q.began), f)
				return err
			})
			if q.err == nil {
				w.locked(func() { w.checkEffect(q, effect) })
			}
		})
		w.checks = append(w.checks, func() {
			for _, r := range w.runs {
				if r.isMarked && r.origin().isUndone {
					w.expect(previewsStoreNothing, r.stored == 0, "%v", r)
				}
			}
		})
	}}
}

func (w *history) checkEffect(q *request, effect *cajun.Effect) {
	runs := q.reply.tree(false)
	want := map[string]int64{}
	shown := map[string]int64{}
	slices.SortFunc(runs, func(a, b *run) int { return cmp.Compare(a.id, b.id) })
	for _, r := range runs {
		if r.deletes {
			delete(want, r.key)
		} else if r.isMarked {
			want[r.key] = int64(r.id)
		}
	}
	for _, a := range effect.GetActors() {
		for _, c := range a.GetChanges() {
			if last := numberAfter(c.GetAfter(), ""); c.GetField() == "last" && last != 0 {
				shown[a.GetKey()] = last
			}
		}
	}
	delete(shown, hookCell) // the hook of a first instance is part of the preview
	w.expect(previewsShowChanges, maps.Equal(shown, want), "%v has made the changes %v, but shows\n%s", q, want, effect.GetText())
}
