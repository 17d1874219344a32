package promises

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoregistry"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/bulk/exportfile"
	"github.com/cajun-go/cajun/internal/test/faults"
	promisesv1 "github.com/cajun-go/cajun/internal/test/gen/promises/v1"
	"github.com/cajun-go/cajun/internal/test/gen/promises/v1/promisesv1cajun"
	"github.com/cajun-go/cajun/internal/view/bulkapi"
	"github.com/cajun-go/cajun/runtime/engine"
	"github.com/cajun-go/cajun/state"
)

const (
	importsEnd    promise = "import: an export and its import succeed after the faults, and an update finds the values of its preview"
	heldWorkWaits promise = "import: the stored work of a held actor does not run"
	repairsStay   promise = "import: no handler overwrites an update with an earlier state"
)

// A hold lasts at most from began to ended, and at least from sure to released.
type hold struct{ began, sure, released, ended moment }

// Imports lets an operator repair a field, and restore a cell from its own export. So all other promises must hold across a restore.
func (catalog) Imports() feature {
	return feature{25, []promise{importsEnd, heldWorkWaits, repairsStay}, func(w *world, _ *rand.Rand) {
		w.holds = map[string][]*hold{}
		busy, repaired := new(sync.Map), map[string]*promisesv1.CellState{}
		w.addOperation(1, func(ctx context.Context, c *client) {
			key := c.cell()
			if _, isBusy := busy.LoadOrStore(key, true); isBusy {
				return
			}
			defer busy.Delete(key)
			o := &operator{client: c, key: key, run: c.Uint64() | 1}
			err := faults.Pick(c.Rand, o.restore, o.restore, o.repair)(ctx)
			w.locked(func() { w.expect(importsEnd, err == nil, "%s: %v", key, err) })
		})
		w.store.observers = append(w.store.observers, func(c state.Commit, now moment) {
			key, s := c.Actor.Key, w.store.states[c.Actor.Key]
			if before := repaired[key]; before.GetRepaired() != 0 && s.GetLast() != 0 && w.continues(s, before) {
				w.expect(repairsStay, s.GetRepaired() >= before.GetRepaired(), "commit %v stores {%v} after {%v}", now, s, before)
			}
			repaired[key] = s
		})
		w.checks = append(w.checks, w.checkHolds)
	}}
}

// continues reports whether no deletion is between two states of a cell.
func (w *world) continues(s, before *promisesv1.CellState) bool {
	r := subject[run](&w.trace, s.GetLast())
	for r != nil && int64(r.id) != before.GetLast() {
		r = r.saw
	}
	return r != nil
}

// mayBeHeld reports whether work may have been held while a later call passed it.
func (w *world) mayBeHeld(work, call *request) bool {
	return slices.ContainsFunc(slices.Concat(w.holds[work.to], w.holds[work.sender()]), func(h *hold) bool {
		return h.began < call.handler().id && h.ended > work.began
	})
}

// checkHolds checks the work that the cell itself stores. Messages of other actors stay with their senders, so they run.
func (w *world) checkHolds() {
	for _, q := range w.requests {
		r := q.effect()
		if !q.isWork || r == nil || q.way == wayHint || q.from != nil && (q.way == wayTell || q.way == wayHookTell || q.way == waySendAll || q.way == "Try") {
			continue
		}
		for _, h := range w.holds[q.to] {
			w.expect(heldWorkWaits, h.sure == 0 || r.id < h.sure || r.id > h.released, "%v has run in the hold from %v to %v", q, h.sure, h.released)
		}
	}
}

// An operator works on one cell, as package importer does.
type operator struct {
	*client
	key string
	run uint64
}

func (o *operator) service() *bulkapi.Service {
	return bulkapi.New(engine.InspectorOf(o.w.cluster.Client().Runtime()))
}

var errBusy = errors.New("the actor is busy")

// insist repeats f while its error may pass.
func insist(f func() error) (err error) {
	for began, pause := time.Now(), time.Millisecond; time.Since(began) < 5*time.Minute; pause = min(2*pause, time.Second) {
		if err = f(); err == nil || slices.Contains([]connect.Code{connect.CodeInvalidArgument, connect.CodeInternal, connect.CodeDataLoss}, connect.CodeOf(err)) {
			break
		}
		time.Sleep(pause)
	}
	return err
}

// make makes steps until they are done. callKey may be empty.
func (o *operator) make(ctx context.Context, callKey string, steps ...*statev1.ImportStep) error {
	for _, step := range steps {
		step.Run = o.run
	}
	return insist(func() error {
		reply, err := o.service().Import(ctx, &adminv1.ImportRequest{Actors: []*adminv1.ActorSteps{
			{Kind: promisesv1cajun.CellKind, Key: o.key, Steps: steps, CallKey: callKey}}})
		if err != nil {
			return err
		}
		a := reply.GetActors()[0]
		o.w.locked(func() { o.w.note("operator:", fmt.Sprint(o.key, " ", steps[len(steps)-1].GetAction(), " ", a)) })
		switch outcome := a.GetResult().GetOutcome(); {
		case a.GetFailure() != nil:
			return connect.NewError(connect.Code(a.GetFailure().GetCode()), a.GetFailure().GetMessage())
		case outcome == statev1.ImportResult_OUTCOME_BUSY || int(a.GetAnswered()) < len(steps) || outcome == statev1.ImportResult_OUTCOME_UNSTAGED:
			return errBusy
		case outcome == statev1.ImportResult_OUTCOME_DIFFERS && !o.w.has["deletion"] && !o.w.has["ttl"] && o.w.isCalm():
			return connect.NewError(connect.CodeInternal, "the field has changed")
		}
		return nil
	})
}

func (o *operator) act(ctx context.Context, action statev1.ImportStep_Action) error {
	return o.make(ctx, "", &statev1.ImportStep{Action: action})
}

// restore holds the cell, and mostly replaces it by its export. The cell is closed meanwhile, so nothing is lost.
func (o *operator) restore(ctx context.Context) error {
	w, h := o.w, &hold{ended: math.MaxInt64}
	w.locked(func() { h.began, w.holds[o.key] = w.note("an operator holds", o.key), append(w.holds[o.key], h) })
	if err := o.act(ctx, statev1.ImportStep_ACTION_HOLD); err != nil {
		return err
	}
	w.locked(func() { h.sure = w.note("the hold is stored for", o.key) })
	time.Sleep(o.someTime(10))
	w.locked(func() { h.released = w.note("the hold may end for", o.key) }) // a cell without work is not held after its import
	var err error
	if o.IntN(4) > 0 {
		err = errors.Join(o.act(ctx, statev1.ImportStep_ACTION_CLOSE), o.replace(ctx))
	}
	err = errors.Join(err, o.act(ctx, statev1.ImportStep_ACTION_RELEASE))
	w.locked(func() { h.ended = w.note("an operator has released", o.key) })
	return err
}

func (o *operator) replace(ctx context.Context) error {
	var file bytes.Buffer
	err := insist(func() error {
		file.Reset()
		err := o.service().ExportTo(ctx, &adminv1.ExportRequest{Selection: &adminv1.Selection{Kinds: []string{promisesv1cajun.CellKind}, Key: o.key}, WithHidden: true}, &file)
		if connect.CodeOf(err) == connect.CodeNotFound {
			return nil
		}
		return err
	})
	if err != nil || file.Len() == 0 {
		return err
	}
	steps, err := stepsOf(&file, faults.Pick(o.Rand, 2, 10, 100))
	if err != nil {
		return err
	}
	o.w.locked(func() { o.w.numbers["restores"]++ })
	return o.make(ctx, fmt.Sprint("restore ", o.run), steps...)
}

// stepsOf returns the steps for the export of one cell, each with at most so many rows.
func stepsOf(file io.Reader, rows int) (steps []*statev1.ImportStep, _ error) {
	reader, err := exportfile.NewReader(file, exportfile.Options{Target: func(kind string) (exportfile.Target, error) {
		service := promisesv1.File_promises_v1_promises_proto.Services().ByName("Desk")
		if kind == promisesv1cajun.CellKind {
			service = promisesv1.File_promises_v1_promises_proto.Services().ByName("Cell")
		}
		return exportfile.Target{Identity: kind, Service: service, Types: protoregistry.GlobalTypes}, nil
	}})
	last := &statev1.ImportStep{Action: statev1.ImportStep_ACTION_REPLACE}
	for err == nil {
		var item exportfile.Item
		switch item, err = reader.Next(); {
		case item.Sort == exportfile.Actor:
			last.State = item.State
		case item.Collection != nil:
			last.Collections = append(last.Collections, item.Collection)
		case item.Row != nil:
			if last.Rows = append(last.Rows, item.Row); len(last.Rows) == rows {
				steps = append(steps, &statev1.ImportStep{Action: statev1.ImportStep_ACTION_STAGE, Staged: last.GetStaged(), Rows: last.GetRows()})
				last.Rows, last.Staged = nil, last.GetStaged()+1
			}
		}
	}
	if err != io.EOF {
		return nil, err
	}
	if summary := reader.Summary(); summary.MayLack || len(summary.LeftOut) > 0 {
		return nil, fmt.Errorf("the export is not whole: %+v", summary)
	}
	return append(steps, last), nil
}

// repair raises the field repaired, if the cell exists.
func (o *operator) repair(ctx context.Context) error {
	var now moment
	o.w.locked(func() { now = o.w.note("an operator repairs", o.key) })
	value, _ := proto.Marshal(&promisesv1.CellState{Repaired: int64(now)})
	step := &statev1.ImportStep{Action: statev1.ImportStep_ACTION_PATCH, Run: o.run, Rows: []*statev1.ImportedRow{{Value: value}},
		Patch: &statev1.Patch{Mode: statev1.Patch_MODE_UPDATE, Fields: []*statev1.FieldPath{{Numbers: []int32{6}}}}}
	err := insist(func() error {
		checked, err := o.service().CheckImport(ctx, &adminv1.CheckImportRequest{Actors: []*adminv1.ActorSteps{
			{Kind: promisesv1cajun.CellKind, Key: o.key, Steps: []*statev1.ImportStep{step}}}})
		if err == nil {
			step.Rows[0].Expected = checked.GetActors()[0].GetRows()[0].GetValues()
		}
		return err
	})
	return errors.Join(err, o.make(ctx, "", step))
}
