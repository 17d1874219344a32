package statetest

import (
	"bytes"
	"context"
	"errors"
	"math/rand/v2"
	"slices"
	"sync"

	"github.com/cajun-go/cajun/state"
)

// ErrUnknown is the error of a write whose result Unreliable hides. The write may have been applied, or may still be
// applied later.
var ErrUnknown = errors.New("statetest: injected fault: the write may or may not have been applied")

// Fate decides how Unreliable handles a write.
type Fate uint8

const (
	// Deliver runs the write and returns its result.
	Deliver Fate = iota
	// Lose drops the write and returns ErrUnknown.
	Lose
	// Hide runs the write and returns ErrUnknown, whatever the result is.
	Hide
	// Late returns ErrUnknown and runs the write later, see Unreliable.
	Late
)

// Write is a call that a Plan can make fail: a Commit or a Seal.
type Write struct {
	Commits []state.Commit
	Seals   []state.Seal
}

// Plan returns the fate of each write, in the order of the calls. Calls of a Plan are never concurrent.
type Plan func(Write) Fate

// Script returns a plan that assigns fates to the next writes in order. All later writes get Deliver.
func Script(fates ...Fate) Plan {
	fates = slices.Clone(fates)
	return func(Write) Fate {
		if len(fates) == 0 {
			return Deliver
		}
		f := fates[0]
		fates = fates[1:]
		return f
	}
}

// CommitScript is like Script, but applies only to commits. Seals get Deliver.
func CommitScript(fates ...Fate) Plan {
	script := Script(fates...)
	return func(w Write) Fate {
		if w.Commits == nil {
			return Deliver
		}
		return script(w)
	}
}

// Random returns a plan that picks Lose, Hide or Late with probability rate (0 to 1), and otherwise Deliver. The same
// seed gives the same fates.
func Random(seed uint64, rate float64) Plan {
	r := rand.New(rand.NewPCG(seed, 0))
	return func(Write) Fate {
		if r.Float64() >= rate {
			return Deliver
		}
		return Lose + Fate(r.IntN(3))
	}
}

// Unreliable injects the faults of a network or a failing server into a store: errors that leave open whether a
// write was applied. A Plan decides which writes fail, and how.
//
// Late writes wait inside. They run in order on Flush, or directly after the next write with the fate Deliver or Hide.
// This detects a store that does not check its fences. Without such a write or Flush, late writes never run. Unreliable
// starts no goroutine, so a test with one goroutine is reproducible.
//
// Its methods are safe for concurrent use.
type Unreliable struct {
	inner, store state.Store

	mu       sync.Mutex
	plan     Plan
	late     []lateWrite
	readPlan ReadPlan
}

type lateWrite struct {
	ctx context.Context
	w   Write
}

// NewUnreliable wraps store. With a nil plan, all writes get Deliver.
func NewUnreliable(store state.Store, plan Plan) *Unreliable {
	u := &Unreliable{inner: store}
	u.store = Wrap(store, Hooks{Commit: u.commit, Seal: u.seal, Rows: u.rows})
	u.SetPlan(plan)
	return u
}

// Store returns the store with the faults. Calls that do not write have none, except for Rows, see SetReadPlan.
func (u *Unreliable) Store() state.Store { return u.store }

// SetPlan replaces the plan for later writes. With a nil plan, they all get Deliver. Late writes stay late.
func (u *Unreliable) SetPlan(plan Plan) {
	if plan == nil {
		plan = Script()
	}
	u.mu.Lock()
	defer u.mu.Unlock()
	u.plan = plan
}

// ErrReadLost is an error that a ReadPlan can return.
var ErrReadLost = errors.New("statetest: injected fault: the read was lost")

// A ReadPlan runs twice for each call of Rows: before the store reads, and with isAnswer after it has read. It delays the request
// or the answer by waiting, and loses it by returning an error, which Rows then returns. Its calls can be concurrent.
type ReadPlan func(ctx context.Context, q state.RowQuery, isAnswer bool) error

// SetReadPlan sets the plan for later calls of Rows. With nil, they have no faults.
func (u *Unreliable) SetReadPlan(plan ReadPlan) {
	u.mu.Lock()
	defer u.mu.Unlock()
	u.readPlan = plan
}

// rows reads according to the read plan.
func (u *Unreliable) rows(ctx context.Context, q state.RowQuery, next RowsFunc) (state.RowPage, error) {
	u.mu.Lock()
	plan := u.readPlan
	u.mu.Unlock()
	if plan == nil {
		return next(ctx, q)
	}
	if err := plan(ctx, q, false); err != nil {
		return state.RowPage{}, err
	}
	page, err := next(ctx, q)
	if lost := plan(ctx, q, true); lost != nil {
		return state.RowPage{}, lost
	}
	return page, err
}

// Pending returns the number of late writes that have not run yet.
func (u *Unreliable) Pending() int {
	u.mu.Lock()
	defer u.mu.Unlock()
	return len(u.late)
}

// Flush runs all late writes now, in order, and returns their results. The result of a commit is its error, and the
// result of a Seal call is its joined errors.
func (u *Unreliable) Flush() []error {
	u.mu.Lock()
	late := u.late
	u.late = nil
	u.mu.Unlock()
	errs := make([]error, len(late))
	for i, l := range late {
		if l.w.Commits != nil {
			errs[i] = u.inner.Commit(l.ctx, l.w.Commits)
		} else {
			errs[i] = errors.Join(u.inner.Seal(l.ctx, l.w.Seals)...)
		}
	}
	return errs
}

// commit writes according to the plan.
func (u *Unreliable) commit(ctx context.Context, commits []state.Commit, next CommitFunc) error {
	fate := u.decide(ctx, Write{Commits: commits})
	if fate == Lose || fate == Late {
		return ErrUnknown
	}
	err := next(ctx, commits)
	u.Flush()
	if fate == Hide {
		return ErrUnknown
	}
	return err
}

// seal writes according to the plan. All seals of one call have the same fate.
func (u *Unreliable) seal(ctx context.Context, seals []state.Seal, next SealFunc) []error {
	fate := u.decide(ctx, Write{Seals: seals})
	var errs []error
	if fate == Deliver || fate == Hide {
		errs = next(ctx, seals)
		u.Flush()
	}
	if fate != Deliver {
		errs = slices.Repeat([]error{ErrUnknown}, len(seals))
	}
	return errs
}

// decide calls the plan, and keeps a copy of a late write.
func (u *Unreliable) decide(ctx context.Context, w Write) Fate {
	u.mu.Lock()
	defer u.mu.Unlock()
	fate := u.plan(w)
	if fate == Late {
		// A write that was already sent does not end with its caller's context.
		u.late = append(u.late, lateWrite{ctx: context.WithoutCancel(ctx), w: w.clone()})
	}
	return fate
}

func (w Write) clone() Write {
	w.Seals = slices.Clone(w.Seals)
	w.Commits = slices.Clone(w.Commits)
	for i := range w.Commits {
		c := &w.Commits[i]
		c.Record = bytes.Clone(c.Record)
		c.Put, c.Collections = cloneRows(c.Put), slices.Clone(c.Collections)
		for j := range c.Collections {
			of := &c.Collections[j]
			of.Put, of.Delete, of.Purge, of.Gaps = cloneRows(of.Put), slices.Clone(of.Delete), slices.Clone(of.Purge), slices.Clone(of.Gaps)
		}
		c.Delete, c.DeletePrefixes = slices.Clone(c.Delete), slices.Clone(c.DeletePrefixes)
		c.PutIndex, c.DeleteIndex = slices.Clone(c.PutIndex), slices.Clone(c.DeleteIndex)
		if c.Agenda != nil {
			agenda := *c.Agenda
			c.Agenda = &agenda
		}
	}
	return w
}

func cloneRows(rows []state.Row) []state.Row {
	rows = slices.Clone(rows)
	for i := range rows {
		rows[i].Value = bytes.Clone(rows[i].Value)
	}
	return rows
}
