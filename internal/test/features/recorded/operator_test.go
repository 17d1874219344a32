package recorded

import (
	"context"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/gen/seams/v1/seamsv1cajun"
)

// This file has the steps of operators.

const cells = seamsv1cajun.CellKind

func (w *recordedCells) deleteActor(name, kind, key string) {
	w.step(name, func() error {
		return errOf(w.admin.DeleteActor(w.ctx, &adminv1.DeleteActorRequest{Kind: kind, Key: key}))
	})
}

func (w *recordedCells) passivate(key string) {
	w.step(key+" leaves memory", func() error {
		return errOf(w.admin.PassivateActor(w.ctx, &adminv1.PassivateActorRequest{Kind: cells, Key: key}))
	})
}

func (w *recordedCells) changeTimer(key, name string, change adminv1.TimerChange) {
	w.step(change.String(), func() error {
		return errOf(w.admin.ChangeTimer(w.ctx, &adminv1.ChangeTimerRequest{Kind: cells, Key: key, Name: name, Change: change}))
	})
}

// changeProcess changes the process that the text has shown last.
func (w *recordedCells) changeProcess(key string, change adminv1.ProcessChange) {
	w.step(change.String(), func() error {
		return errOf(w.admin.ChangeProcess(w.ctx, &adminv1.ChangeProcessRequest{Kind: cells, Key: key, Id: w.text.process, Change: change}))
	})
}

func (w *recordedCells) changeQueue(key, method string, change adminv1.QueueChange) {
	w.step(change.String(), func() error {
		return errOf(extend.Engine(w.Node(w.node)).Queues().ChangeQueue(w.ctx,
			&adminv1.ChangeQueueRequest{Kind: cells, Key: key, Method: method, Change: change, AllowNew: true}))
	})
}

// changeLetter resends or discards the dead letter at a position in the list of a kind.
func (w *recordedCells) changeLetter(name, kind string, position int, change func(*cajun.Node, context.Context, cajun.DeadLetter) error) {
	w.step(name, func() error {
		for letter, err := range w.Node(w.node).DeadLetters(w.ctx, kind) {
			if err != nil {
				return err
			}
			position--
			if position < 0 {
				return change(w.Node(w.node), w.ctx, letter)
			}
		}
		w.Errorf("%s: there is no such dead letter", name)
		return nil
	})
}
