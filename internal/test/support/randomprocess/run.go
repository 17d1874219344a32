package randomprocess

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/sleep"
)

// Host is what programs need from their actors.
type Host[A any] interface {
	// Turn changes the actor for the step with this name, which may belong to the compensation of a branch. The checks call isStored.
	Turn(ctx context.Context, actor A, name string, undoesBranch bool) (isStored func() bool, err error)
	// Signal returns a number that most changes of the actor change.
	Signal(actor A) int64
	Await(p *cajun.Process[A], name string, child *Program) (int64, error)
	Continue(p *cajun.Process[A], next *Program) error
}

// A runner is one run of a program.
type runner[A any] struct {
	*Ledger
	Host[A]
}

// variables are those of a block in one run.
type variables struct {
	// seen has the results that the code has got, after those of the blocks around it up to its begin.
	seen []string
	// inherited is the number of these.
	inherited int
	// pending has the nodes whose compensations the block has.
	pending []*node
	// hasSucceeded is true after the block has returned nil.
	hasSucceeded bool
}

func (v *variables) inner() *variables {
	return &variables{seen: slices.Clip(v.seen), inherited: len(v.seen)}
}

func (v *variables) see(n *node, results ...any) {
	v.seen = append(v.seen, fmt.Sprint(n.name, results))
}

func (v *variables) String() string { return strings.Join(v.seen, " ") }

// Run is the code of all processes. id is the request.
func Run[A any](l *Ledger, h Host[A], p *cajun.Process[A], id int64) (int64, error) {
	g := l.beginRun(id, p.Started(), p.Version())
	v := new(variables)
	if g == nil {
		return 0, cajun.Final(errors.New("the program has too many runs"))
	}
	if g.Method == Saga { // otherwise an error would make it a dead letter
		p.Compensate(func(*cajun.Process[A]) error { return nil })
	}
	err := runner[A]{l, h}.block(p, g.body, v)
	switch number := l.endRun(g, v, err); {
	case err != nil:
		return 0, connect.NewError(connect.CodeOutOfRange, fmt.Sprint(failurePrefix, number))
	case g.next != nil:
		return 0, h.Continue(p, g.next)
	default:
		return number, nil
	}
}

func (r runner[A]) block(p *cajun.Process[A], b *block, v *variables) error {
	var err error
	for i := 0; i < len(b.nodes) && err == nil; i++ {
		err = r.node(p, b.nodes[i], v)
		if b.nodes[i].goesOn {
			err = nil
		}
	}
	return err
}

func (r runner[A]) node(p *cajun.Process[A], n *node, v *variables) (err error) {
	if n.undo != nil {
		v.pending = append(v.pending, n)
		p.Compensate(func(p *cajun.Process[A]) error { return r.block(p, n.undo, v.inner()) })
	}
	if n.hasOptions {
		p = p.With(cajun.StepOptions{Timeout: time.Second + 20*r.Unit, Retry: guarantee.RetryPolicy{MaxAttempts: 2, InitialBackoff: r.Unit}})
	}
	var result int64
	started := p.Started()
	switch seen := v.String(); n.sort {
	case sortFail:
		return errors.New(n.name + " fails")
	case sortSleep:
		p.Sleep(n.name, n.takes)
		v.see(n)
		return nil
	case sortWait:
		signal, ok := cajun.Wait(p, n.name, n.takes, func(a A) (int64, bool) { return r.Signal(a), r.Signal(a)%3 == int64(n.number) })
		v.see(n, signal, ok)
		return nil
	case sortFirst, sortAll:
		return r.branches(p, n, v)
	case sortStep:
		result, err = cajun.Step(p, n.name, func(ctx context.Context, key string) (int64, error) {
			r.noteStored(n.of, started)
			return r.step(ctx, n, seen, key)
		})
	case sortTurn:
		result, err = cajun.Turn(p, n.name, func(ctx context.Context, a A) (int64, error) { return r.turn(ctx, n, seen, a) })
		if err == nil {
			r.locked(func() { n.passedAfter = append(n.passedAfter, seen) })
		}
	case sortAwait:
		result, err = r.Await(p, n.name, n.child)
		r.noteAnswer(n.child, result, err)
	}
	if err == nil {
		r.noteStored(n.of, started)
	}
	v.see(n, result, err)
	return err
}

func (r runner[A]) branches(p *cajun.Process[A], n *node, v *variables) (err error) {
	var inner []*variables
	var branches []func(*cajun.Process[A]) error
	// Branches take turns. So one that returns after the error of another is cancelled, even if it returns nil.
	hasFailed := false
	for _, b := range n.branches {
		own := v.inner()
		inner, branches = append(inner, own), append(branches, func(p *cajun.Process[A]) error {
			own.see(n, "entered")
			err := r.block(p, b, own)
			own.hasSucceeded = err == nil && !hasFailed
			if err != nil {
				hasFailed = true
			}
			return err
		})
	}
	first := -1
	if n.sort == sortAll {
		err = cajun.All(p, n.name, n.number, branches...)
	} else {
		first, err = cajun.First(p, n.name, branches...)
	}
	r.note("%s %s returns %d, %v", n.sort, n.name, first, err)
	for i, own := range inner {
		if own.hasSucceeded && (n.sort == sortAll || i == first) {
			v.pending = append(v.pending, own.pending...)
		}
		v.seen = append(v.seen, own.seen[own.inherited:]...)
	}
	v.see(n, first, err)
	return err
}

// step has its effect before or after its time, also if it fails.
func (l *Ledger) step(ctx context.Context, n *node, seen, key string) (int64, error) {
	if ctx.Err() != nil {
		return 0, ctx.Err()
	}
	a := l.beginAttempt(n, seen, key)
	if n.number == 0 {
		l.noteEffect(a, nil)
	}
	if n.isStubborn {
		time.Sleep(n.takes)
	} else if !sleep.For(ctx, n.takes) || ctx.Err() != nil {
		l.note("%s ends with its context: %v", n.name, context.Cause(ctx))
		return 0, ctx.Err()
	}
	l.noteEffect(a, nil)
	return a.result()
}

func (r runner[A]) turn(ctx context.Context, n *node, seen string, actor A) (int64, error) {
	a := r.beginAttempt(n, seen, "")
	isStored, err := r.Turn(ctx, actor, n.name, n.undoesBranch())
	r.noteEffect(a, isStored)
	if err != nil {
		return 0, err
	}
	return a.result()
}

// result differs for each attempt.
func (a *attempt) result() (int64, error) {
	switch err := fmt.Errorf("attempt %d fails", a.began); {
	case a.number <= a.of.failures:
		return 0, err
	case a.of.isFinal:
		return 0, cajun.Final(err)
	}
	return int64(a.began), nil
}
