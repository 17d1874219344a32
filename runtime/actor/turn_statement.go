package actor

import (
	"context"
	"errors"
	"slices"

	"connectrpc.com/connect/v2"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/transaction"
	"github.com/cajun-go/cajun/state"
)

// This file contains the statements of handlers on the program's own tables. Statements travel with the replies of called actors to
// the root, in the order in which they were added. The root or the storer stages them with its turn. If the store refuses one,
// package group stores the transactions that do not depend on it.

const (
	// MaxStatements limits the statements of one transaction, and MaxStatementBytes their size.
	MaxStatements     = 64
	MaxStatementBytes = 256 << 10
)

// turnOfStatement returns the turn of the handler that ctx belongs to.
func turnOfStatement(ctx context.Context) (*Turn, *rpc.Failure) {
	t := TurnFrom(ctx)
	if t == nil || t.call.sort() == hookTurn {
		return nil, rpc.FailedPrecondition("the statement was not run, because it belongs to the commit of a handler: use the " +
			"context that a handler gets, or a connection of your own")
	}
	return t, nil
}

// EncodeArgs converts the values of a statement with the encoder of the state store, or with otherwise if it has none. If the
// database refuses the SQL or does not answer, the turn fails as it would in its commit, whatever the handler returns. So a short
// fault never becomes the stored reply of a call.
func EncodeArgs(ctx context.Context, sql string, args []any, otherwise func([]any) ([][]byte, error)) ([][]byte, error) {
	t, fail := turnOfStatement(ctx)
	var earlier []state.Statement
	if fail == nil {
		fail = t.changeStatements(func(own *[]state.Statement) *rpc.Failure {
			earlier = slices.Clone(*own)
			return nil
		})
	}
	if fail != nil {
		return nil, fail.Err()
	}
	shard := t.call.activation.shard
	encoder := shard.node.State.Limits().Encoder
	if encoder == nil {
		return otherwise(args)
	}
	ctx, cancel := context.WithTimeout(shard.ctx, loadTimeout) // as for a load: pgx closes the connection of a cancelled request
	defer cancel()
	shard.node.workers.Yield(t.call.activation) // the encoder may ask the database
	texts, err := encoder.EncodeArgs(ctx, shard.id, earlier, sql, args)
	if err == nil {
		return texts, nil
	}
	if unfit, ok := errors.AsType[*state.ArgError](err); ok {
		return nil, rpc.Refuse(connect.CodeInvalidArgument, "the statement was not run, because %s", unfit.Reason).WithCause(err).Err()
	}
	fail = databaseFailure(err)
	err = fail.Err()
	t.retry(fail)
	return nil, err
}

// databaseFailure returns the failure of a turn whose request the database has refused, or has not answered.
func databaseFailure(err error) *rpc.Failure {
	fail := rpc.Unavailable("the turn is undone, because the database does not answer now: %v", err).WithCause(err)
	fail.InternalText = true
	fail.Outcome = guarantee.NotCommitted
	if refused, ok := errors.AsType[*state.StatementError](err); ok {
		describeStatement(fail, refused)
	}
	return fail
}

// TableRead is what a handler needs to read the program's tables.
type TableRead struct {
	// Encoder is that of the state store. Earlier has the statements that the handler has added.
	Encoder state.ArgEncoder
	Earlier []state.Statement
	turn    *Turn
}

// BeginTableRead stores the earlier turns of the actor whose handler or hook has ctx.
func BeginTableRead(ctx context.Context) (*TableRead, error) {
	t := TurnFrom(ctx)
	if t == nil {
		return nil, rpc.FailedPrecondition("the query was not run, because it needs the connections of a node: use the context " +
			"that a handler gets, or a connection of your own").Err()
	}
	r := &TableRead{turn: t}
	n := t.call.activation.shard.node
	if n.journal != nil && n.State.Limits().Partitions <= 1 {
		r.Encoder = n.State.Limits().Encoder
	}
	if fail := t.BeforeQuery(); fail != nil {
		return nil, fail.Err()
	}
	_ = t.withEffects(func(e *effects) *rpc.Failure {
		r.Earlier = slices.Clone(e.statements)
		return nil
	})
	n.workers.Yield(t.call.activation)
	return r, nil
}

// Failed returns the error for the handler after the database has refused the query, or has not answered. If that may pass, the turn
// is undone whatever the handler returns, as in EncodeArgs.
func (r *TableRead) Failed(err error) error {
	fail := databaseFailure(err)
	if refused, ok := errors.AsType[*state.StatementError](err); ok && !fail.Retryable {
		fail.Message = rpc.CleanText("the database has refused the query: " + refused.Err.Error())
		return fail.Err()
	}
	err = fail.Err()
	r.turn.retry(fail)
	return err
}

// Execute adds a statement to the commit of the handler that ctx belongs to.
func Execute(ctx context.Context, s state.Statement) error {
	t, fail := turnOfStatement(ctx)
	if fail != nil {
		return fail.Err()
	}
	fail = t.changeStatements(func(own *[]state.Statement) *rpc.Failure {
		fail := roomForStatements(*own, []state.Statement{s})
		if fail == nil {
			*own = append(*own, s)
		}
		return fail
	})
	if fail != nil {
		return fail.Err()
	}
	if e := t.effects(); e != nil && t.call.isPreview() {
		e.mu.Lock()
		defer e.mu.Unlock()
		e.previewTasks = append(e.previewTasks, &linkv1.ShownTask{Statement: transaction.EncodeStatement(s)})
	}
	return nil
}

// changeStatements calls f with the statements of the turn, while the turn cannot end.
func (t *Turn) changeStatements(f func(*[]state.Statement) *rpc.Failure) *rpc.Failure {
	n := t.call.activation.shard.node
	if n.journal == nil || n.State.Limits().Statements == 0 {
		return rpc.FailedPrecondition("the statement was not run, because the state of the actors is not in one PostgreSQL " +
			"database: start the nodes with cajunpg.With or cajunpg.State")
	}
	return t.change("a statement on a table", func(e *effects) *rpc.Failure { return f(&e.statements) })
}

// roomForStatements returns a failure if a transaction that has some statements cannot take more.
func roomForStatements(have, more []state.Statement) *rpc.Failure {
	size := 0
	for _, list := range [][]state.Statement{have, more} {
		for _, s := range list {
			size += s.Size()
		}
	}
	if n := len(have) + len(more); n > MaxStatements || size > MaxStatementBytes {
		return rpc.Exceeded(cajunv1.Limit_LIMIT_SIZE, "the transaction has %d statements with %d bytes, and at most %d with %d "+
			"bytes are taken: write several rows with one statement, or send messages to actors that write the rest", n, size,
			MaxStatements, MaxStatementBytes)
	}
	return nil
}
