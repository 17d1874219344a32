package pgstate

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/cajun-go/cajun/internal/stall"
	"github.com/cajun-go/cajun/state"
)

// This file tells operators what fails in the work on views, copies and their indexes.

// warn logs an error unless it is the same as the one before, and returns it. The work counts as stalled until a round has no such error.
func (v *views) warn(ctx context.Context, work stall.Work, subject, text string, err error) error {
	key := string(work) + " " + subject
	if err == nil {
		delete(v.warned, key)
		return nil
	}
	if ctx.Err() != nil || errors.Is(err, state.ErrClosed) {
		return err
	}

	detailed := withoutData(err)
	v.noteFailure(work, subject, fmt.Errorf("%s: %w", text, detailed))
	if v.warned[key] != detailed.Error() {
		v.warned[key] = detailed.Error()
		v.log.Warn(text, "kind", subject, "error", detailed)
	}
	return err
}

// withoutData returns an error for the log, with the DETAIL of the server, but without the parts in which that quotes keys or values.
// The function reason in copy.sql has the same rule.
func withoutData(err error) error {
	const dataException, violatedConstraint, violatedCheckOption = "22", "23", "44"

	refusal, ok := errors.AsType[*pgconn.PgError](err)
	switch {
	case !ok:
		return err
	case strings.HasPrefix(refusal.Code, dataException) && refusal.Code != divisionByZero:
		return errors.New(strings.ReplaceAll(err.Error(), refusal.Message, "an expression fails for a value"))
	case strings.HasPrefix(refusal.Code, violatedConstraint), strings.HasPrefix(refusal.Code, violatedCheckOption), refusal.Detail == "":
		return err
	}
	return fmt.Errorf("%w: %s", err, refusal.Detail)
}

// noteFailure adds a failure to the present round. Each database of a node has its own tasks.
func (v *views) noteFailure(work stall.Work, subject string, err error) {
	v.failed[stall.Task{Work: work, Subject: subject, Part: v.store}] = err
}

// endRound gives the failures of a round to the node's board. It takes back all others, because another node may have done that work.
func (v *views) endRound(ctx context.Context) {
	board := stall.From(ctx)
	for task := range v.failedBefore {
		if v.failed[task] == nil {
			board.Note(task, nil)
		}
	}
	for task, err := range v.failed {
		board.Note(task, err)
	}
	v.failedBefore, v.failed = v.failed, make(map[stall.Task]error)
}

// noteBacklog counts a copy as stalled if it still has a backlog. The row of a busy actor may never have failed alone, because each
// commit puts it into the backlog again.
func (v *views) noteBacklog(ctx context.Context, subject string, stored storedCopy) error {
	var reason string
	err := v.ask(ctx, stored, "select coalesce((select reason from {schema}._copy_backlog where id = $1::text limit 1), '')", nil, &reason)
	if reason != "" {
		v.noteFailure(stall.SQLCopy, subject, fmt.Errorf("%s lacks the latest values of some rows: %s", stored.Table, reason))
	}
	return err
}
