package allfeatures

import (
	"context"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/test/support/gen/promises/v1/promisesv1cajun"
)

const (
	queriesSeeTurns  promise = "queries: a query in a handler sees the earlier turns of its actor, with their calls"
	queriesSeeStored promise = "queries: a query sees each stored change, and no other"
	queriesMissNone  promise = "queries: a query is refused after a call of its transaction has changed an actor of its type"
)

// A query has the last run of each cell that it has found.
type query struct {
	began, ended moment
	found        map[string]moment
	// called has the runs that the calls of the handler have added to its transaction before.
	called []*run
}

// Queries lets handlers read all cells by an index.
func (catalog) Queries() feature {
	return feature{50, []promise{queriesSeeTurns, queriesSeeStored, queriesMissNone}, func(w *history, _ *rand.Rand) {
		queries := map[*run]*query{}
		w.addStep(3, func(d draft) *step {
			if !d.changes() {
				return nil
			}
			read := func(ctx context.Context, r *run) error {
				q := &query{found: map[string]moment{}}
				w.locked(func() { q.began = w.note("query of run", r.id) })
				for cell, err := range promisesv1cajun.CellsByLast(r.caller).States(ctx) {
					if connect.CodeOf(err) == connect.CodeFailedPrecondition && strings.Contains(err.Error(), "it would miss") {
						return nil
					} else if err != nil {
						return err
					}
					q.found[cell.Pid.Key()] = moment(cell.State.GetLast())
				}
				w.locked(func() { q.ended, queries[r] = w.note("the query finds", q.found), q })
				w.locked(func() { q.called = r.tree(false)[1:] })
				return nil
			}
			return &step{text: "query", rank: -d.IntN(2), do: func(ctx context.Context, r *run) error {
				defer r.hideMark()()
				err := read(ctx, r)
				// A key keeps the error of its handler. Stored work that repeats a call with that key would then fail for good.
				for d.isKeyed && connect.CodeOf(err) == connect.CodeUnavailable && sleep.For(ctx, 10*time.Millisecond) {
					err = read(ctx, r)
				}
				return err
			}}
		})
		w.checks = append(w.checks, func() {
			for r, q := range queries {
				w.checkStored(q)
				missesChange := slices.ContainsFunc(q.called, func(c *run) bool { return c.isMarked && isCell(c.key) })
				w.expect(queriesMissNone, !missesChange, "query %v of %v was not refused", q.ended, r)
				if r.transaction != nil && ((r.stored != 0 && isCell(r.key)) || w.isCalm()) {
					w.checkEarlierTurns(r, queries)
				}
			}
		})
	}}
}

// hideMark takes the mark of a cell out of its state until restore is called, as if the handler made that change after its query.
func (r *run) hideMark() (restore func()) {
	if !r.isMarked || !isCell(r.key) {
		return func() {}
	}
	s := r.actor.state
	last, secret := s.Last, s.Secret
	s.Last, s.Secret = r.unmarked.last, r.unmarked.secret
	return func() { s.Last, s.Secret = last, secret }
}

// shows reports whether a query has found a stored change, or what has followed it.
func (w *history) shows(q *query, change *run) bool {
	if found := q.found[change.key]; found != 0 {
		return found >= change.id
	}
	return slices.ContainsFunc(w.store.since(change.key, change.id), func(r *run) bool { return r.stored < q.ended && w.store.endsLife(r) })
}

func (w *history) checkStored(q *query) {
	for _, key := range w.cells {
		if r := subject[run](&w.trace, int64(q.found[key])); r != nil {
			w.expect(queriesSeeStored, r.stored != 0 && r.stored < q.ended, "query %v has found %v", q.ended, r)
		}
		for _, r := range slices.Backward(w.store.changes[key]) {
			if r.stored < q.began {
				w.expect(queriesSeeStored, w.shows(q, r), "query %v lacks %v", q.ended, r)
				break
			}
		}
	}
}

func (w *history) checkEarlierTurns(r *run, queries map[*run]*query) {
	for _, turn := range w.runs {
		// A turn that has run no query, and has changed only other actors, does not count.
		if turn.id >= r.id || turn.key != r.key || turn.transaction == nil || turn.transaction == r.transaction ||
			(!turn.isMarked && queries[turn] == nil) {
			continue
		}
		for _, change := range turn.tree(false) {
			if q := queries[r]; change.stored != 0 && isCell(change.key) {
				w.expect(queriesSeeTurns, w.shows(q, change), "query %v of %v\nlacks %v", q.ended, r, change)
			}
		}
	}
}
