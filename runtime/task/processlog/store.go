package processlog

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"

	"golang.org/x/sync/errgroup"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/process"
	"github.com/cajun-go/cajun/state"
)

// This file reads the processes in a state store. It needs no fence, so nodes may change them meanwhile.

const (
	// actorsAtOnce bounds the actors in memory, each with the steps of one process. It also leaves the store to the nodes.
	actorsAtOnce = 8
	// maxReadings is how often a process is read whose actor changes meanwhile.
	maxReadings = 3
)

// Visitor gets the processes of a store. Several goroutines call its functions at the same time.
type Visitor struct {
	// Judge returns what is wrong with a log, or nil. The steps of a running process may be from different moments. So after an error,
	// Judge is called again with a new reading if the actor has changed.
	Judge func(context.Context, Log) error
	// Done is called once for each process that still exists, with the last result of Judge.
	Done func(Log, error)
}

// ReadStore visits the open processes of a kind, and its dead letters that are processes.
func ReadStore(ctx context.Context, store state.Store, kind *rpc.Kind, v Visitor) error {
	ctx = journal.WithFirstRows(ctx)
	for _, name := range append([]string{kind.Name}, kind.Aliases...) { // the store has the actors under one of them
		actors, ctx := errgroup.WithContext(ctx)
		actors.SetLimit(actorsAtOnce)
		wanted := journal.AgendasWithTasks()
		wanted.HasDead = true
		err := wanted.Each(ctx, store, name, state.Actor{}, func(a state.Actor, _ state.Agenda) bool {
			actors.Go(func() error { return storedActor{store, a, kind.Name}.visit(ctx, v) })
			return ctx.Err() == nil
		})
		err = errors.Join(actors.Wait(), err)
		if err != nil {
			return fmt.Errorf("the workflows of %s cannot be read: %w", kind.Name, err)
		}
	}
	return ctx.Err()
}

type storedActor struct {
	store state.Store
	id    state.Actor
	kind  string
}

func (a storedActor) load(ctx context.Context) (state.Snapshot, error) {
	return state.Peek(ctx, a.store, a.id, new(state.Fence))
}

func (a storedActor) visit(ctx context.Context, v Visitor) error {
	stored, err := a.load(ctx)
	if err != nil {
		return err
	}
	for _, sort := range []journal.TaskSort{journal.Process, journal.DeadLetter} {
		for task, err := range journal.ReadTasks(ctx, a.store, a.id, stored, string(sort)) {
			if err != nil {
				return err
			}
			if task.Sort != sort {
				break
			}
			if err := a.visitTask(ctx, stored, task, v); err != nil {
				return err
			}
		}
	}
	return nil
}

func (a storedActor) visitTask(ctx context.Context, stored state.Snapshot, task journal.Task, v Visitor) error {
	for reading := 1; ; reading++ {
		if task.Damage != nil {
			return task.Damage
		}
		if task.GetStartedNanos() == 0 || task.GetMessage().GetMethod() == process.NoticeMethod {
			return nil
		}
		log, err := a.readLog(ctx, stored, task)
		if err != nil {
			return err
		}
		verdict := v.Judge(ctx, log)
		if verdict == nil || reading == maxReadings {
			v.Done(log, verdict)
			return nil
		}

		version := stored.Version
		stored, err = a.load(ctx)
		if err != nil {
			return err
		}
		if stored.Version == version {
			v.Done(log, verdict)
			return nil
		}
		task, err = a.find(ctx, stored, task.Number)
		if err != nil {
			return err
		}
	}
}

// find returns the process or the dead letter with a number. It is zero if there is none.
func (a storedActor) find(ctx context.Context, stored state.Snapshot, number uint64) (journal.Task, error) {
	for _, sort := range []journal.TaskSort{journal.Process, journal.DeadLetter} {
		for task, err := range journal.ReadTasks(ctx, a.store, a.id, stored, rowName(sort, number)) {
			if err != nil || task.Row == rowName(sort, number) {
				return task, err
			}
			break
		}
	}
	return journal.Task{}, nil
}

func rowName(sort journal.TaskSort, number uint64) string {
	return string(binary.BigEndian.AppendUint64([]byte(sort), number))
}

// readLog returns a process.
func (a storedActor) readLog(ctx context.Context, stored state.Snapshot, of journal.Task) (Log, error) {
	log := Log{Kind: a.kind, Key: a.id.Key, Number: of.Number, Row: of.StoredTask, Steps: make(map[string]*statev1.Step), ReadValue: a.readValue}
	for task, err := range journal.ReadTasks(ctx, a.store, a.id, stored, rowName(journal.Step, of.Number)) {
		switch {
		case err != nil:
			return log, err
		case task.Damage != nil:
			return log, task.Damage
		case task.Sort != journal.Step || task.Number != of.Number:
			return log, nil
		}
		log.Steps[task.Name] = task.GetStep()
	}
	return log, nil
}

func (a storedActor) readValue(ctx context.Context, v collection.Value) ([]byte, error) {
	return v.Read(ctx, func(ctx context.Context, q state.RowQuery) (state.RowPage, error) {
		q.Actor = a.id
		return a.store.Rows(ctx, q)
	})
}
