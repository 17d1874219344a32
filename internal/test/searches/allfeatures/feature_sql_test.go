package allfeatures

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/simulation/faults"
	"github.com/cajun-go/cajun/state"
)

const (
	statementsOnce  promise = "tables: a statement is stored once, with its transaction"
	refusalsAnswer  promise = "tables: the caller of a refused statement gets the refusal, and its handler does not run on and on"
	refusalsAreSure promise = "tables: the outcome of a refused statement is NotCommitted"

	// mostRefusals is how often a call may be refused if it takes longer than refusalTime. Collisions repeat it, too, but not for long.
	mostRefusals, refusalTime = 8, 10 * time.Second

	// firstResend is the time after which a node sends a call again that has no answer yet.
	firstResend = 500 * time.Millisecond

	constraint = "planned_constraint"
	insertRun  = "insert into runs values ($1)"
	insertBad  = "insert into runs values (-$1)"
)

// A table takes the place of PostgreSQL, which cannot run in fake time.
type table struct {
	w *history
	// added and stored count the statements of each run. refused counts the refusals of each request that begins a transaction.
	added, stored map[*run]int
	refused       map[*request]int
}

// SQL adds statements of handlers. The database refuses some.
func (catalog) SQL() feature {
	return feature{50, []promise{statementsOnce, refusalsAnswer, refusalsAreSure}, func(w *history, _ *rand.Rand) {
		t := &table{w, map[*run]int{}, map[*run]int{}, map[*request]int{}}
		w.addStep(2, t.draw)
		w.store.guards = append(w.store.guards, t.refuse)
		w.store.observers = append(w.store.observers, func(c state.Commit, _ moment) {
			for _, s := range c.Statements {
				if s.SQL == insertRun {
					t.stored[t.runOf(s)]++
				}
			}
		})
		w.reasons = append(w.reasons, func(q *request) bool { return t.refused[q] > 0 && says(q.err, constraint) })
		w.checks = append(w.checks, t.check)
	}}
}

func (t *table) draw(d draft) *step {
	if !d.changes() {
		return nil
	}
	text := "insert"
	fails := func() bool { return false }
	exec := faults.Pick(d.Rand, cajunpg.Exec, cajunpg.ExecNoWait)
	if !d.isSure && d.IntN(3) == 0 {
		text, fails = "bad insert", d.failures()
	}
	return &step{text: text, do: func(ctx context.Context, r *run) error {
		sql := insertRun
		t.w.locked(func() { t.added[r]++ })
		if fails() {
			sql = insertBad
		}
		return cmp.Or(r.mark(ctx), exec(ctx, sql, int64(r.id)))
	}}
}

func (t *table) runOf(s state.Statement) *run {
	return subject[run](&t.w.trace, numberAfter(string(s.Args[0]), ""))
}

// refuse returns the refusal of the first transaction with a bad statement, or nil.
func (t *table) refuse(commits []state.Commit) error {
	var first *state.StatementError
	var origin *request
	for _, c := range commits {
		for _, s := range c.Statements {
			if s.SQL == insertBad && (first == nil || s.Transaction < first.Transaction) {
				origin = t.runOf(s).origin()
				first = &state.StatementError{Actor: c.Actor, Transaction: s.Transaction, Code: "23514", Constraint: constraint,
					Err: fmt.Errorf("run %s", s.Args[0])}
			}
		}
	}
	if first == nil {
		return nil
	}
	t.refused[origin]++
	origin.failures++
	t.w.numbers["refused statements"]++
	return first
}

func (t *table) check() {
	for r, n := range t.added {
		if r.stored == 0 {
			n = 0
		}
		t.w.expect(statementsOnce, t.stored[r] == n, "the table has %d statements of %v", t.stored[r], r)
	}
	for q, n := range t.refused {
		// Another run may take another way, so the call can also succeed, or fail for another reason.
		if t.w.isCalm() && !q.isWork && !q.hasTimeout && q.err != nil {
			took := t.w.timeOf(q.ended) - t.w.timeOf(q.began)
			mayComeAgain := q.key != "" && took >= firstResend                                 // no reply is kept that would stop the earlier attempt
			if says(q.err, constraint) && !mayComeAgain && !slices.Contains(t.w.desks, q.to) { // no undo restores the fields of a desk
				t.w.expect(refusalsAreSure, cajun.OutcomeOf(q.err) == guarantee.NotCommitted, "%v", q)
			}
			t.w.expect(refusalsAnswer, n <= mostRefusals || took < refusalTime, "after %d refusals: %v", n, q)
		}
	}
}
