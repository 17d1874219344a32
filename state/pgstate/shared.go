package pgstate

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/cajun-go/cajun/state"
)

// This file runs the statements of several transactions of the program in one transaction of the database. The first one runs as
// if it was alone. A later one is refused for good only if the database also refuses it without the others.

// transaction has the statements of one transaction of the program, and is not empty.
type transaction []ownStatement

type ownStatement struct {
	state.Statement
	actor state.Actor
}

// transactionsOf returns the transactions of the commits in their order.
func transactionsOf(commits []state.Commit) (all []transaction) {
	var rest transaction
	for i := range commits {
		for _, st := range commits[i].Statements {
			rest = append(rest, ownStatement{st, commits[i].Actor})
		}
	}
	slices.SortStableFunc(rest, func(a, b ownStatement) int { return cmp.Compare(a.Transaction, b.Transaction) })
	for len(rest) > 0 {
		n := 1
		for n < len(rest) && rest[n].Transaction == rest[0].Transaction {
			n++
		}
		all = append(all, rest[:n])
		rest = rest[n:]
	}
	return all
}

// limitLaterLocks makes a later transaction give way soon. The commit holds the locks of the earlier ones, so it can be in a deadlock
// that none of them would cause alone.
const limitLaterLocks = `set_config('lock_timeout', '50ms', true)`

// beginLater begins the 2 s of a later transaction. It ends the commit with a division by zero if that has taken half a second.
const beginLater = `
select set_config('cajun.began', extract(epoch from clock_timestamp())::text, true), set_config('statement_timeout', '2000', true),
  ` + limitLaterLocks + `, 1 / (clock_timestamp() < now() + interval '0.5 seconds')::int`

// limitLater is limitStatement for a later transaction.
const limitLater = `
select set_config('statement_timeout',
  greatest(1, 2000 - 1000 * (extract(epoch from clock_timestamp()) - current_setting('cajun.began')::float8))::int::text, true),
  ` + limitLaterLocks

// addLater ends the previous transaction, whose time limit is limit, and adds the next one. reset has the commands that remove
// settings, and give constraints their first modes.
func (b *statementBatch) addLater(t, previous transaction, limit string, reset []string) {
	b.addBehind(limit)
	b.addBehind(runDeferred)
	b.begins = append(b.begins, b.size)
	for _, sql := range slices.Concat(reset, []string{beginLater}) {
		b.addOwn(sql)
	}
	for i, st := range t {
		if i > 0 {
			b.addOwn(limitLater)
		}
		if i == 0 && len(previous) == 1 && st.SQL == b.unnamed { // it was parsed with the same settings
			b.parts.ExecPrepared("", st.Args, nil, nil)
			b.size++
		} else {
			b.add(st.SQL, st.Args...)
		}
	}
}

// isRefusedAlone reports whether the database refuses a later transaction for the same reason without the others. They could be the
// reason: for example, now() has one value for all of them. The attempt is never committed, and the caller has to roll it back.
func isRefusedAlone(ctx context.Context, c *pgconn.PgConn, t transaction, refused *state.StatementError) bool {
	if mayPass(refused.Code) {
		return refused.Code == queryCanceled // it has had all of its time
	}
	var b statementBatch
	b.add("rollback")
	b.add("begin")
	b.addFirst(t)
	b.add(limitStatement)
	b.add(runDeferred)
	b.add("rollback and chain") // releases the locks
	again, ok := errors.AsType[*pgconn.PgError](c.ExecBatch(ctx, &b.parts).Close())
	return ok && again.Code == refused.Code && again.ConstraintName == refused.Constraint
}
