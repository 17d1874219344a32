package pgstate

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/internal/store/pgclient"
	"github.com/cajun-go/cajun/state"
)

// maxStatements limits the program's own statements in a commit.
const maxStatements = 256

// beginStatements ends the transaction with an error if commit_v4 has refused it, because division by zero is one. It does the same on a
// standby, which would not know of the refusal: see pgclient.Guard.
const beginStatements = `
select (` + countPrepared + `), 1 / (coalesce(current_setting('cajun.refused', true), '') <> 'yes' and not pg_is_in_recovery())::int`

// limitLocks limits each wait for a lock, until the end of the transaction.
const limitLocks = `set_config('lock_timeout', '500ms', true)`

// limitStatement runs before each statement. All of them together may take 2 s, because the shards of the actors cannot move
// until the end of the transaction.
const limitStatement = `
select set_config('statement_timeout', greatest(1, 2000 - 1000 * extract(epoch from clock_timestamp() - now()))::int::text, true),
  ` + limitLocks

// runDeferred runs the deferred triggers and constraints. No timeout applies to them if the commit runs them.
const runDeferred = "set constraints all immediate"

// noteRefusal is added to the columns of commit_v4, which returns a row only if it refuses the commit.
const noteRefusal = ", set_config('cajun.refused', 'yes', true) from "

// commitWithStatements is Commit for commits with statements. All of it is one message to the server. So the server never waits
// for this program while it holds locks.
func commitWithStatements(ctx context.Context, s *Store, commits []state.Commit) error {
	var b *statementBatch
	var later *state.StatementError
	all := transactionsOf(commits)
	attempt := func(ctx context.Context, c *pgxpool.Conn) (err error) {
		b, err = newStatementBatch(ctx, s, c.Conn(), commits, all)
		if err != nil {
			return err
		}
		err = b.run(ctx, c.Conn().PgConn())
		if !b.hasBegun() {
			_ = c.Conn().PgConn().Exec(ctx, "rollback").Close() // the pool closes a connection that is still in a transaction
			return err
		}
		if n := b.current(); n > 0 && pgclient.Code(err) != "" {
			later = b.statementError(err, all)
			later.Shared = b.hadWrongMode || !isRefusedAlone(ctx, c.Conn().PgConn(), all[n], later)
			err = nil
		}
		renewSession(ctx, s, c.Conn(), b)
		return err
	}
	err := s.connections.Send(ctx, attempt)
	for retries := 0; later != nil && later.Shared && b.doubtsModes(later); retries++ {
		s.immediate.learn(b.immediate, b.needed)
		if retries == modeRetries {
			break
		}
		b = nil
		later = nil
		err = s.connections.Send(ctx, attempt)
	}
	switch {
	case later != nil:
		return later
	case pgclient.Code(err) != "" && b != nil && b.hasBegun():
		return b.statementError(err, all)
	case err != nil:
		return commitError(err)
	case b.refused != nil:
		return s.confirmRefusal(ctx, b.refused, commits)
	}
	return nil
}

// callPart is the position of the call of commit_v4 in a statementBatch. beginStatements follows it.
const callPart = 1

// statementBatch is the message with the call of commit_v4 and the statements, and what the server has answered. The connection
// keeps no plan of the program's statements, so they also work behind a pooler, and after a change of the program's tables.
type statementBatch struct {
	parts pgconn.Batch
	// size is the number of parts. begins has the position of the first part of each transaction, and commit that of the commit.
	size, commit int
	begins       []int
	// prepared has the store's own statements that the connection has prepared, by their text.
	prepared map[string]*pgconn.StatementDescription
	// unnamed is the text of the latest part that was parsed.
	unnamed string
	// immediate has the constraints that later transactions do not defer. check is the position of checkModes, or 0.
	immediate []string
	check     int
	// release is releaseSession or releaseAll.
	release string

	done    int // the number of parts that have succeeded
	refused *refusal
	// preparedBefore and preparedAfter are the results of countPrepared.
	preparedBefore, preparedAfter string
	// needed and hadWrongMode are the results of checkModes.
	needed       []string
	hadWrongMode bool
}

func newStatementBatch(ctx context.Context, s *Store, c *pgx.Conn, commits []state.Commit, all []transaction) (b *statementBatch, err error) {
	sql, args := s.commitCall(commits)
	sql = strings.Replace(sql, " from ", noteRefusal, 1)
	b = &statementBatch{immediate: s.immediate.known()}
	b.release, err = s.sequences.release(ctx, s.connections, c)
	if s.prepares && err == nil {
		err = b.prepare(ctx, c, append(strings.Split(resetPlainly, ";"), sql, beginStatements, limitStatement, beginLater, limitLater,
			countPrepared, runDeferred, deferAll, byIndex, checkModes, undoIfWrong))
	}
	var values pgx.ExtendedQueryBuilder
	buildErr := values.Build(c.TypeMap(), b.prepared[sql], args)
	err = cmp.Or(err, buildErr)
	if err != nil {
		return nil, err
	}
	// The transaction is explicit from its start, because Pgpool-II sends the rest of a failed implicit one to its standby.
	b.add("begin")
	if call := b.prepared[sql]; call != nil {
		b.parts.ExecPrepared(call.Name, values.ParamValues, values.ParamFormats, refusalFormats)
	} else {
		b.parts.ExecParams(sql, values.ParamValues, nil, values.ParamFormats, refusalFormats)
	}
	b.size++
	b.addOwn(beginStatements)
	reset := strings.Split(resetPlainly, ";")
	if s.connections.Pooled || s.hooks.useSession {
		b.add(noteSettings)
		reset = []string{resetSession}
	}
	b.begins = append(b.begins, b.size)
	b.addFirst(all[0])
	limit := limitStatement
	between := slices.Concat(reset, firstModes(b.immediate))
	for n := 1; n < len(all); n++ {
		b.addLater(all[n], all[n-1], limit, between)
		limit = limitLater
	}
	b.addBehind(limit)
	b.add(runDeferred)
	for _, sql := range reset {
		b.add(sql)
	}
	if len(all) > 1 {
		b.addCheck()
	}
	b.commit = b.size
	b.add("commit")
	b.add(b.release)
	b.addOwn(countPrepared)
	return b, nil
}

// prepare prepares statements of the store, once for each connection.
func (b *statementBatch) prepare(ctx context.Context, c *pgx.Conn, all []string) (err error) {
	b.prepared = make(map[string]*pgconn.StatementDescription, len(all))
	for _, sql := range all {
		b.prepared[sql], err = c.Prepare(ctx, sql, sql)
		if err != nil {
			return err
		}
	}
	return nil
}

// addOwn adds a statement of the store, which is prepared if possible. A function of the program can remove prepared statements. So
// addOwn is not for parts whose error would refuse the first transaction.
func (b *statementBatch) addOwn(sql string, args ...[]byte) {
	if described := b.prepared[sql]; described != nil {
		b.parts.ExecPrepared(described.Name, args, nil, nil)
		b.size++
	} else {
		b.add(sql, args...)
	}
}

// addBehind adds a statement of the store behind a statement of the program.
func (b *statementBatch) addBehind(sql string) {
	if len(b.begins) > 1 {
		b.addOwn(sql)
	} else {
		b.add(sql)
	}
}

// addFirst adds the statements of the first transaction.
func (b *statementBatch) addFirst(t transaction) {
	b.addOwn(limitStatement)
	for i, st := range t {
		if i > 0 {
			b.add(limitStatement)
		}
		b.add(st.SQL, st.Args...)
	}
}

func (b *statementBatch) add(sql string, args ...[]byte) {
	b.parts.ExecParams(sql, args, nil, nil, nil)
	b.size = b.size + 1
	b.unnamed = sql
}

// hasBegun reports whether the server has reached the statements of the program.
func (b *statementBatch) hasBegun() bool { return b.done >= b.begins[0] }

// current returns the number of the transaction with the first part that is not done.
func (b *statementBatch) current() int {
	n, _ := slices.BinarySearch(b.begins, b.done+1)
	return n - 1
}

// run sends the batch. It returns nil if the transaction is committed, or if commit_v4 has refused it.
func (b *statementBatch) run(ctx context.Context, c *pgconn.PgConn) (unreadable error) {
	results := c.ExecBatch(ctx, &b.parts)
	for results.NextResult() {
		r := results.ResultReader()
		for r.NextRow() {
			switch row := r.Values(); b.done {
			case callPart:
				b.refused, unreadable = readRefusal(row)
			case callPart + 1:
				b.preparedBefore = string(row[0])
			case b.check:
				b.readCheck(row)
			case b.size - 1:
				b.preparedAfter = string(row[0])
			}
		}
		if _, err := r.Close(); err == nil {
			b.done++
		}
	}
	err := results.Close()
	if b.refused != nil || unreadable != nil || b.done > b.commit {
		return unreadable // err is that of beginStatements, or of the parts behind the commit
	}
	return err
}

// statementError returns the error of the first part that is not done. If all statements of its transaction are done, the database
// has refused its end.
func (b *statementBatch) statementError(err error, all []transaction) *state.StatementError {
	refusal := new(pgconn.PgError)
	errors.As(err, &refusal)
	n := b.current()
	t := all[n]
	e := &state.StatementError{Transaction: t[0].Transaction, Code: refusal.Code, Constraint: refusal.ConstraintName, Err: err}
	if i := (b.done - b.begins[n]) / 2; n == 0 && i < len(t) {
		e.Actor = t[i].actor
	} else if t[0].actor == t[len(t)-1].actor {
		e.Actor = t[0].actor
	}
	return e
}

// readRefusal is scanRefusal for a row in the formats of refusalFormats.
func readRefusal(row [][]byte) (*refusal, error) {
	at, err := strconv.Atoi(string(row[0]))
	if err != nil {
		return nil, fmt.Errorf("state: PostgreSQL refused a commit with the number %q", row[0])
	}
	primary, err := strconv.ParseInt(string(row[4]), 10, 64)
	if err != nil {
		return nil, fmt.Errorf("state: PostgreSQL refused a commit with the start time %q", row[4])
	}
	var epoch *string
	if row[2] != nil {
		text := string(row[2])
		epoch = &text
	}
	r := &refusal{at: at, fenced: string(row[1]) == "t", primary: pgclient.Primary(primary)}
	r.current, err = decodeFence(epoch, slices.Clone(row[3]))
	return r, err
}

// refusalFormats are the formats of refusalColumns and noteRefusal: text, and binary for the session.
var refusalFormats = []int16{pgx.TextFormatCode, pgx.TextFormatCode, pgx.TextFormatCode, pgx.BinaryFormatCode, pgx.TextFormatCode,
	pgx.TextFormatCode}
