package pgstate

import (
	"slices"
	"strings"
	"sync"

	"github.com/jackc/pgx/v5"

	"github.com/cajun-go/cajun/state"
)

// This file gives constraints their first modes again between two transactions of a commit. PostgreSQL has no command for that, and no
// index of the deferrable constraints. So the store defers all of them, except for those that it knows to begin as immediate. At its
// end, the commit checks this knowledge for the tables that it has used. Only pg_locks tells which these are, and it copies the locks of
// the whole server. So other tables cost time only while they are locked.

const deferAll = "set constraints all deferred"

// byIndex lets checkModes use the indexes of the catalogs, also if these were small when it was planned.
const byIndex = `select pg_catalog.set_config('enable_seqscan', 'off', true), pg_catalog.set_config('jit', 'off', true)`

// checkModes returns the names that must be immediate for the tables that the commit has locked, and whether the names in $1 were wrong
// for them. Each deferrable constraint has a trigger. A name covers all constraints of a schema that have it, so it is left out if one
// of them begins as deferred.
const checkModes = `
select coalesce(string_agg(distinct name, ` + separatorSQL + `) filter (where is_immediate), ''),
  set_config('cajun.wrong', coalesce(bool_or(is_immediate <> (name = any (string_to_array($1::text, ` + separatorSQL + `)))), false)::text, true)
from (
  select format('%s.%I', c.connamespace::regnamespace, c.conname),
    not t.tginitdeferred and has_schema_privilege(c.connamespace, 'usage') and not exists (select from pg_catalog.pg_constraint o
      where o.conname = c.conname and o.connamespace = c.connamespace and o.condeferred offset 0)
  from pg_catalog.pg_locks l,
    lateral (select tgconstraint, tginitdeferred from pg_catalog.pg_trigger where tgrelid = l.relation and tgdeferrable offset 0) t,
    lateral (select connamespace, conname from pg_catalog.pg_constraint where oid = t.tgconstraint offset 0) c
  where l.pid = pg_backend_pid() and l.mode = 'RowExclusiveLock'
) as c (name, is_immediate)`

// separator is between two names. It is longer than an identifier can be, and has no quote or dot, so it is in no name.
const (
	separator    = "                                                                "
	separatorSQL = "'" + separator + "'"
)

// undoIfWrong ends the commit with a division by zero if checkModes has found a wrong mode.
const undoIfWrong = `select 1 / (current_setting('cajun.wrong') <> 'true')::int`

// maxImmediate limits the names that the store keeps from earlier commits, because each one costs time between two transactions.
const maxImmediate = 64

// immediate has the names of deferrable constraints that begin as immediate, as far as shared commits have met them.
type immediate struct {
	mu    sync.Mutex
	names []string
}

func (m *immediate) known() []string {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.names
}

// learn stores the names that a commit has needed. If all of them were known, another name was wrong, so the others are forgotten.
func (m *immediate) learn(used, needed []string) {
	all := slices.Compact(slices.Sorted(slices.Values(slices.Concat(used, needed))))
	if len(all) == len(used) || len(all) > maxImmediate {
		all = slices.Sorted(slices.Values(needed))
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.names = all
}

// firstModes returns the commands that give constraints their first modes after runDeferred.
func firstModes(immediate []string) []string {
	if len(immediate) == 0 {
		return []string{deferAll}
	}
	return []string{deferAll, "set constraints " + strings.Join(immediate, ", ") + " immediate"}
}

// addCheck adds the parts that undo the commit if a later transaction has run with a wrong mode.
func (b *statementBatch) addCheck() {
	b.addOwn(byIndex)
	b.check = b.size
	b.addOwn(checkModes, []byte(strings.Join(b.immediate, separator)))
	b.addOwn(undoIfWrong)
}

// readCheck reads the row of checkModes.
func (b *statementBatch) readCheck(row [][]byte) {
	b.hadWrongMode = string(row[1]) == "true"
	if len(row[0]) > 0 {
		b.needed = strings.Split(string(row[0]), separator)
	}
}

// modeRetries is how often a commit is sent again because of its modes: once to forget names, and once to learn some.
const modeRetries = 2

// doubtsModes reports whether wrong names may be why a later transaction has failed. A constraint may be gone, or no longer begin as
// immediate. Then the commit has not reached its check. The violation of another constraint is no reason for doubt.
func (b *statementBatch) doubtsModes(e *state.StatementError) bool {
	mayBeReason := func(name string) bool {
		return e.Constraint == "" || strings.HasSuffix(name, "."+e.Constraint) ||
			strings.HasSuffix(name, "."+pgx.Identifier{e.Constraint}.Sanitize())
	}
	return b.hadWrongMode || (slices.ContainsFunc(b.immediate, mayBeReason) && !mayPass(e.Code) && e.Code != divisionByZero)
}
