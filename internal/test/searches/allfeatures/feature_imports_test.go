package allfeatures

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"github.com/cajun-go/cajun/bulk"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/bulk/export"
	"github.com/cajun-go/cajun/internal/bulk/importer"
	"github.com/cajun-go/cajun/internal/simulation/faults"
	promisesv1 "github.com/cajun-go/cajun/internal/test/support/gen/promises/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/promises/v1/promisesv1cajun"
	"github.com/cajun-go/cajun/state"
)

const (
	importsEnd    promise = "import: exports, imports and erasures succeed after the faults, and an update stores its value"
	heldWorkWaits promise = "import: the stored work of a held actor does not run"
	repairsStay   promise = "import: no handler overwrites an update with an earlier state"
	linesRunOnce  promise = "import: --call makes one call for each line, exactly once, and in the order of the file for each actor"
	erasuresHold  promise = "history: an erasure removes the values from all earlier entries, and from no later one"
)

// A hold lasts at most from began to ended, and at least from sure to released.
type hold struct{ began, sure, released, ended moment }

// An erasure has begun and ended at these moments.
type erasure struct{ began, ended moment }

// Imports lets operators give the lines of a file to a method, repair a field, erase one from the history, and restore a cell from its own
// export. So all other promises must hold across a restore and an erasure.
func (catalog) Imports() feature {
	return feature{40, []promise{importsEnd, heldWorkWaits, repairsStay, linesRunOnce, erasuresHold}, func(w *history, _ *rand.Rand) {
		w.holds = map[string][]*hold{}
		busy := new(sync.Map)
		repaired := map[string]*promisesv1.CellState{}
		erased := map[string]erasure{}
		erase := func(ctx context.Context, key string) error { return w.erase(ctx, key, erased) }
		w.addOperation(1, callLines)
		w.addOperation(2, func(ctx context.Context, c *client) {
			key := c.cell()
			if _, isBusy := busy.LoadOrStore(key, true); isBusy { // a restore would undo the others
				return
			}
			defer busy.Delete(key)
			err := faults.Pick(c.Rand, c.restore, c.repair, erase)(ctx, key)
			w.locked(func() { w.expect(importsEnd, err == nil, "%s: %v", key, err) })
		})
		w.store.observers = append(w.store.observers, func(c state.Commit, now moment) {
			key := c.Actor.Key
			s := w.store.states[c.Actor.Key]
			if before := repaired[key]; before.GetRepaired() != 0 && s.GetLast() != 0 && w.continues(s, before) {
				w.expect(repairsStay, s.GetRepaired() >= before.GetRepaired(), "commit %v stores {%v} after {%v}", now, s, before)
			}
			repaired[key] = s
		})
		w.inspections = append(w.inspections, func(ctx context.Context) {
			for key, e := range erased {
				w.inspectErasure(ctx, key, e)
			}
		})
		w.checks = append(w.checks, w.checkHolds)
	}}
}

// continues reports whether no deletion is between two states of a cell.
func (w *history) continues(s, before *promisesv1.CellState) bool {
	r := subject[run](&w.trace, s.GetLast())
	for r != nil && int64(r.id) != before.GetLast() {
		r = r.saw
	}
	return r != nil
}

// mayBeHeld reports whether work may have been held while a later call passed it.
func (w *history) mayBeHeld(work, call *request) bool {
	return slices.ContainsFunc(slices.Concat(w.holds[work.to], w.holds[work.sender()]), func(h *hold) bool {
		return h.began < call.handler().id && h.ended > work.began
	})
}

// checkHolds checks the work that the cell itself stores. Messages of other actors stay with their senders, so they run.
func (w *history) checkHolds() {
	for _, q := range w.requests {
		r := q.effect()
		if !q.isWork || r == nil || q.way == wayHint || (q.from != nil && (q.way == wayTell || q.way == wayHookTell || q.way == waySendAll || q.way == "Try")) {
			continue
		}
		for _, h := range w.holds[q.to] {
			w.expect(heldWorkWaits, h.sure == 0 || r.id < h.sure || r.id > h.released, "%v has run in the hold from %v to %v", q, h.sure, h.released)
		}
	}
}

// callLines gives the lines of a file to some cells. Each line is a request, so storedOnce finds a second effect.
func callLines(ctx context.Context, c *client) {
	w := c.w
	file := []byte("key,plan,number\n")
	lines := make([]*request, 2+c.IntN(5))
	for i := range lines {
		d := c.called(c.cell())
		d.depth = 1
		q := &request{way: "Import", to: d.actor, plan: d.plan()}
		q.plan.isQuiet, lines[i] = false, q
		c.sign(q)
		file = fmt.Appendf(file, "%s,%d,%d\n", q.to, q.plan.id, w.begin(q).GetNumber())
	}
	result, err := c.importFile(ctx, file, importer.Options{Kind: promisesv1cajun.CellKind, Call: "Do"})
	w.locked(func() {
		w.expect(importsEnd, result.Calls+result.Failed == int64(len(lines)) && (err == nil) == (result.Failed == 0), "%v: %+v, %v", lines[0], result, err)
		latest := map[string]moment{}
		for i, q := range lines {
			q.ended = w.note("end of request", q.began)
			if r := q.effect(); slices.ContainsFunc(result.Problems, func(p importer.Problem) bool { return p.Line == int64(i+2) }) {
				w.expect(linesRunOnce, r == nil && len(q.runs) > 0, "%v is listed in %v", q, result.Problems)
			} else if w.expect(linesRunOnce, r != nil && r.id > latest[q.to], "%v has no effect after run %v", q, latest[q.to]) {
				latest[q.to] = r.id
			}
		}
	})
}

// restore holds a cell, and mostly replaces it by its export. The cell is closed meanwhile, so nothing is lost.
func (c *client) restore(ctx context.Context, key string) error {
	w := c.w
	h := &hold{ended: math.MaxInt64}
	run := c.Uint64() | 1
	w.locked(func() { h.began, w.holds[key] = w.note("an operator holds", key), append(w.holds[key], h) })
	if err := w.makeStep(ctx, key, &statev1.ImportStep{Action: statev1.ImportStep_ACTION_HOLD, Run: run}); err != nil {
		return err
	}
	w.locked(func() { h.sure = w.note("the hold is stored for", key) })
	time.Sleep(c.someTime(10))
	w.locked(func() { h.released = w.note("the hold may end for", key) }) // a cell without work is not held after its import
	var err error
	if c.IntN(4) > 0 {
		err = errors.Join(w.makeStep(ctx, key, &statev1.ImportStep{Action: statev1.ImportStep_ACTION_CLOSE, Run: run}), c.replace(ctx, key))
	}
	err = errors.Join(err, insist(func() error {
		_, err := bulk.Release(ctx, w.cluster.Client(), bulk.Actor(kindOf(key), key))
		return err
	}))
	w.locked(func() { h.ended = w.note("an operator has released", key) })
	return err
}

func (c *client) replace(ctx context.Context, key string) error {
	var file bytes.Buffer
	err := insist(func() error {
		file.Reset()
		return bulk.Export(ctx, c.w.cluster.Client(), bulk.Actor(kindOf(key), key), &file, bulk.ExportOptions{Hidden: true})
	})
	if errors.Is(err, export.ErrEmpty) {
		return nil
	} else if err == nil {
		_, err = c.importFile(ctx, file.Bytes(), importer.Options{Replace: true, Hidden: true})
		c.w.locked(func() { c.w.numbers["restores"]++ })
	}
	if c.w.mayDelete() && says(err, "were deleted after the interrupted import") {
		return nil
	}
	return err
}

func (w *history) mayDelete() bool { return w.has["deletion"] || w.has["ttl"] }

// repair raises the field repaired, if the cell exists.
func (c *client) repair(ctx context.Context, key string) error {
	w := c.w
	var now moment
	var before, after *promisesv1.CellState
	w.locked(func() { now, before = w.note("an operator repairs", key), w.store.states[key] })
	_, err := c.importFile(ctx, fmt.Appendf(nil, "key,repaired\n%s,%d\n", key, now), importer.Options{Kind: promisesv1cajun.CellKind, Update: true})
	w.locked(func() { after = w.store.states[key] })
	switch {
	case says(err, "does not exist") && (before.GetLast() == 0 || w.mayDelete()), errors.Is(err, importer.ErrIncomplete) && w.mayDelete():
		return nil
	case err == nil && after.GetRepaired() != int64(now) && !w.mayDelete():
		return fmt.Errorf("the update %d has left {%v}", now, after)
	}
	return err
}

// erase erases the field secret from the history of a cell, and records that as its latest erasure.
func (w *history) erase(ctx context.Context, key string, erased map[string]erasure) error {
	var began moment
	var isEmpty bool
	w.locked(func() { began, isEmpty = w.note("an operator erases from", key), w.store.states[key].GetLast() == 0 })
	if isEmpty {
		return nil
	}
	err := insist(func() error {
		_, err := bulk.EraseHistory(ctx, w.cluster.Client(), promisesv1cajun.CellKind, key, "secret")
		return err
	})
	if says(err, "has no history") && w.mayDelete() {
		return nil
	}
	w.locked(func() { erased[key] = erasure{began, w.note("an operator has erased from", key)} })
	return err
}

// inspectErasure checks the values of secret. historyIsWhole shows that the entries and the values of last have stayed.
func (w *history) inspectErasure(ctx context.Context, key string, e erasure) {
	const mark = "(erased by the program)"
	changes, err := w.readHistory(ctx, key, "secret")
	w.mu.Lock()
	defer w.mu.Unlock()
	for r := subject[run](&w.trace, w.store.states[key].GetLast()); r != nil; r, changes = r.saw, changes[1:] {
		if !w.expect(erasuresHold, err == nil && len(changes) > 0, "%v has no entry: %v", r, err) {
			return
		}
		c := changes[0]
		isErased := c.GetNew() == mark && (c.Old == nil || c.GetOld() == mark)
		isKept := c.GetNew() == fmt.Sprint(r.id)
		// With faults, an attempt that has timed out may still arrive.
		w.expect(erasuresHold, (isErased && (r.id < e.ended || !w.isCalm())) || (isKept && r.id > e.began),
			"%v has {%v} after the erasure from %v to %v", r, c, e.began, e.ended)
	}
}
