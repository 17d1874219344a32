package export

import (
	"context"
	"errors"
	"fmt"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/bulk/exportfile"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
)

// This file reads the parts of one actor in the order of their lines.

// pageRows is the number of rows in one read of a collection.
const pageRows = 1000

// actorReader reads an actor.
type actorReader struct {
	journal.Unowned
	*exporter
	// from is also the Store of Unowned.
	from *reading
	// emit gets the size of each part, and the function that writes it.
	emit func(bytes int, write func() error) error
	// sent counts the messages to other actors.
	sent uint64
}

// read passes the parts of an actor to emit. An actor without data, work and idempotency keys has none.
func (e *exporter) read(ctx context.Context, from *reading, a Actor, emit func(bytes int, write func() error) error) error {
	r := &actorReader{Unowned: journal.Unowned{Store: from, ID: a.ID, Stored: a.Snapshot}, exporter: e, from: from, emit: emit}
	if err := r.CheckRows(); err != nil {
		return err
	}
	if hold := journal.HoldIn(a.Snapshot); hold.GetUnpacking() != nil {
		return errUnpacking
	} else if hold.GetIsClosed() && !e.isSingle {
		return errClosed
	}
	contents, err := journal.ContentsOf(a.Snapshot)
	if err != nil {
		return err
	}
	if contents.IsTombstone() {
		if hasKeys, err := r.hasKeys(ctx); !hasKeys {
			return err
		}
	}
	err = emit(len(contents.State), func() error {
		e.hasActors = true
		return e.file.Actor(a.ID.Shard.Kind, a.ID.Key, contents)
	})
	for _, h := range contents.Headers {
		if err == nil && !h.IsDropped {
			err = r.readCollection(ctx, h)
		}
	}
	if err != nil {
		return err
	}
	return r.readBeside(ctx)
}

func (r *actorReader) hasKeys(ctx context.Context) (bool, error) {
	for key, err := range r.Keys(ctx) {
		if err != nil || key.Method != exportfile.TaskMethod {
			return err == nil, err
		}
	}
	return false, nil
}

// readCollection reads a generation. That of a backlog or of large values means nothing without rows.
func (r *actorReader) readCollection(ctx context.Context, h collection.Header) error {
	for span, isFirst := state.AllKeys(), true; ; isFirst = false {
		page, err := collection.Read(ctx, r.from, h, state.RowQuery{Actor: r.ID, Spans: []state.Span{span}, Limit: pageRows})
		if err == nil && isFirst && (len(page.Rows) > 0 || !h.IsBacklog()) {
			err = r.emit(0, func() error { return r.file.Collection(h.Number(), h.Last) })
		}
		for _, row := range page.Rows {
			if err == nil && h.IsBacklog() && !h.HasPieces() {
				element, _ := journal.DecodeTask(row.Value) // the writer reports that
				err = r.checkValues(ctx, element)
			}
			span.From = state.KeySpan(row.Name).To
			if err == nil {
				err = r.emit(len(row.Name)+len(row.Value), func() error { return r.file.Row(row) })
			}
		}
		if err != nil || !page.More {
			return err
		}
	}
}

// readBeside reads the rows beside the record.
func (r *actorReader) readBeside(ctx context.Context) error {
	retried, err := r.readDeadLetters(ctx)
	for _, sort := range []journal.TaskSort{journal.EndedProcess, journal.Received} {
		if err == nil {
			err = r.readTasks(ctx, sort)
		}
	}
	if err == nil {
		err = r.readKeys(ctx)
	}
	if err == nil {
		err = r.readSent(ctx, retried)
	}
	for _, sort := range []journal.TaskSort{journal.Process, journal.QueueState, journal.Step, journal.Timer, journal.Queued} {
		if err == nil {
			err = r.readTasks(ctx, sort)
		}
	}
	return err
}

func (r *actorReader) readTasks(ctx context.Context, sort journal.TaskSort) error {
	tasks := r.Tasks(ctx, sort)
	if sort == journal.Step { // the other steps follow their processes
		tasks = r.Steps(ctx, journal.ResultsNumber)
	}
	for t, err := range tasks {
		if err == nil {
			err = r.task(ctx, t)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// task passes a task on, and a process together with its steps. The owner of an actor holds these in memory, too.
func (r *actorReader) task(ctx context.Context, t journal.Task) error {
	all := []journal.Task{t}
	bytes := 0
	if t.Sort == journal.Process || (t.Sort == journal.DeadLetter && t.GetStartedNanos() != 0) {
		for step, err := range r.Steps(ctx, t.Number) {
			if err != nil {
				return err
			}
			all = append(all, step)
		}
	}
	for _, t := range all {
		if err := r.checkValues(ctx, t.StoredTask); err != nil {
			return err
		}
		if t.GetRetry() != nil {
			t.Retry.RunningEpoch = 0 // the next owner would take it for a crash
		}
		bytes += proto.Size(t.StoredTask) + partBytes
	}
	return r.emit(bytes, func() error { return r.file.Task(t, all[1:]) })
}

// checkValues returns an error unless the store has the large values of a task.
func (r *actorReader) checkValues(ctx context.Context, t *statev1.StoredTask) error {
	payloads := [][]byte{t.GetMessage().GetPayload(), t.GetStep().GetValue()}
	for _, answer := range t.GetAnswers() {
		payloads = append(payloads, answer.GetPayload())
	}
	for _, payload := range payloads {
		if err := r.checkValue(ctx, payload); errors.Is(err, collection.ErrNoValue) {
			return fmt.Errorf("%w: a large request or result: %w", journal.ErrCorrupt, err)
		} else if err != nil {
			return err
		}
	}
	return nil
}

func (r *actorReader) checkValue(ctx context.Context, payload []byte) error {
	v, isApart := collection.ValueIn(payload)
	if !isApart {
		return nil
	}
	_, err := v.Read(ctx, r.readRows)
	return err
}

// readRows is a collection.Source.
func (r *actorReader) readRows(ctx context.Context, q state.RowQuery) (state.RowPage, error) {
	q.Actor = r.ID
	return r.from.Rows(ctx, q)
}

func (r *actorReader) readKeys(ctx context.Context) error {
	for key, err := range r.Keys(ctx) {
		if err == nil {
			err = r.checkValue(ctx, key.Reply.GetPayload())
		}
		// A large reply is removed some time after its key has expired, and the row of the key may stay longer.
		if errors.Is(err, collection.ErrNoValue) || (err == nil && key.Method == exportfile.TaskMethod) {
			continue
		}
		if err == nil {
			err = r.emit(proto.Size(key.Reply), func() error { return r.file.Key(key.Method, key.Key, key.Reply) })
		}
		if err != nil {
			return err
		}
	}
	return nil
}
