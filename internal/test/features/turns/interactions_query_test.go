package turns

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/gen/seams/v1/seamsv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

const (
	missesCall    = "would miss what an earlier call"
	missesHandler = "would miss what the handler has changed"
	isSecondQuery = "would read another snapshot"
)

// cellQueries has each way to run a query.
func cellQueries(from cajun.Caller) map[string]func(context.Context) error {
	q := seamsv1cajun.CellsByKey(from)
	return map[string]func(context.Context) error{
		"Count":      func(ctx context.Context) error { return errOf(q.Count(ctx)) },
		"Page":       func(ctx context.Context) (err error) { _, _, err = q.Page(ctx, ""); return err },
		"StatesPage": func(ctx context.Context) (err error) { _, _, err = q.StatesPage(ctx, ""); return err },
		"All": func(ctx context.Context) (err error) {
			for _, err = range q.All(ctx) {
			}
			return err
		},
		"States": func(ctx context.Context) (err error) {
			for _, err = range q.States(ctx) {
			}
			return err
		},
	}
}

// wantQuery checks the error of a query. An empty reason stands for none.
func (w *cells) wantQuery(name string, err error, reason string) {
	w.Helper()
	if (err == nil) != (reason == "") || (err != nil && connect.CodeOf(err) != connect.CodeFailedPrecondition) {
		w.Errorf("%s: the error is %v, want %q", name, err, reason)
	} else if err != nil {
		harness.WantError(w, err, reason)
	}
}

// queries runs each sort of query in a handler.
func queries(reason string) handler {
	return func(ctx context.Context, c *cell) error {
		for name, run := range cellQueries(c.Self) {
			err := run(ctx)
			if ctx.Err() != nil {
				return err // the transaction runs again
			}
			c.w.wantQuery(name, err, reason)
		}
		return countCells(c.Context(), c)
	}
}

func atDesk(steps ...handler) handler {
	return func(ctx context.Context, c *cell) error {
		return errOf(seamsv1cajun.NewDeskPid(c.Self, "desk").Do(ctx, c.w.script(all(steps...))))
	}
}

func TestQueryMissesNoChangeOfItsTransaction(t *testing.T) {
	ignored := func(f handler) handler {
		return func(ctx context.Context, c *cell) error { _ = f(ctx, c); return nil }
	}
	for _, nodes := range []int{1, 3} {
		for name, script := range map[string]func(b, c string) handler{
			"before the changes":   func(b, _ string) handler { return all(queries(""), add(1), call(b, add(1))) },
			"after a call":         func(b, _ string) handler { return all(call(b, add(1)), queries(missesCall)) },
			"after a further call": func(b, _ string) handler { return all(atDesk(call(b, add(1))), queries(missesCall)) },
			"after a deletion":     func(b, _ string) handler { return all(call(b, remove), queries(missesCall)) },
			"in a later call":      func(b, c string) handler { return all(call(b, add(1)), call(c, atDesk(queries(missesCall)))) },
			"in the same actor":    func(b, _ string) handler { return all(call(b, add(1)), call(b, queries(missesCall))) },
			"after a change and a read": func(b, _ string) handler {
				return all(call(b, add(1)), read(b), queries(missesCall))
			},
			"after a rollback":       func(b, _ string) handler { return all(ignored(call(b, add(1), fail)), queries("")) },
			"after a message":        func(b, _ string) handler { return all(tell(b, add(1)), queries("")) },
			"after a call outside":   func(b, _ string) handler { return all(outside(b, add(1)), queries("")) },
			"after another type":     func(b, _ string) handler { return all(atDesk(tell(b)), queries("")) },
			"after its own change":   func(_, _ string) handler { return all(add(1), queries(missesHandler)) },
			"after its own deletion": func(_, _ string) handler { return all(remove, queries(missesHandler)) },
			"called, own change":     func(b, _ string) handler { return call(b, add(1), queries(missesHandler)) },
		} {
			withCells(t, fmt.Sprint(nodes, " nodes, ", name), nodes, func(w *cells) {
				a, b, c := w.on(0), w.on(1%nodes), w.on(2%nodes)
				w.do(b, add(1))
				w.do(a, script(b, c))
			})
		}
	}
}

// TestQueryAfterReadThatRenewsTTL checks a read that has to be stored, which it is only once in a while.
func TestQueryAfterReadThatRenewsTTL(t *testing.T) {
	for _, nodes := range []int{1, 2} {
		withCells(t, fmt.Sprint(nodes, " nodes"), nodes, func(w *cells) {
			a, b := w.on(0), w.on(1%nodes)
			w.do(b, add(1))
			w.Advance(15 * day)
			w.do(a, read(b), queries(""), atDesk(queries("")))
		})
	}
}

func TestQueryBesideCall(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		w.do("a", func(ctx context.Context, c *cell) error {
			var called, queried error
			together(func() { called = call("b", add(1), pause(time.Second))(ctx, c) }, func() { queried = queries("")(ctx, c) })
			return errors.Join(called, queried, queries(missesCall)(ctx, c))
		})
	})
}

func TestAtomicallyHasOneQuery(t *testing.T) {
	withCells(t, "", 2, func(w *cells) {
		for _, node := range []*cajun.Node{w.Node(0), w.Client()} {
			for name, run := range cellQueries(node) {
				w.check(cajun.Atomically(w.ctx, node, func(ctx context.Context) error {
					w.wantQuery(name, run(ctx), "")
					w.wantQuery(name, run(ctx), isSecondQuery)
					harness.Aside(func() { w.check(run(w.ctx)) })
					return nil
				}))
				w.check(cajun.Atomically(w.ctx, w.Node(0), func(ctx context.Context) error {
					if err := w.try(ctx, "a", add(1)); err != nil {
						return err
					}
					w.wantQuery(name, run(ctx), missesCall)
					return nil
				}))
			}
		}
	})
}

// TestLoopInTransaction changes the actors that a loop finds. They are more than a page.
func TestLoopInTransaction(t *testing.T) {
	const count = 70
	withCells(t, "", 1, func(w *cells) {
		for i := range count {
			w.do(fmt.Sprintf("n%02d", i), add(1))
		}
		loop := func(ctx context.Context, from cajun.Caller, meanwhile func()) error {
			found := 0
			for pid, err := range seamsv1cajun.CellsByKey(from).Prefix("n").All(ctx) {
				if err == nil && found == 0 {
					meanwhile()
					_, err = pid.Do(ctx, w.script(add(1)))
				}
				if err != nil {
					return err
				}
				found++
			}
			if found != count {
				w.Errorf("the loop has found %d actors, want %d", found, count)
			}
			return nil
		}
		w.do("a", func(ctx context.Context, c *cell) error { return loop(ctx, c.Self, func() { c.state.Value++ }) })
		w.check(cajun.Atomically(w.ctx, w.Node(0), func(ctx context.Context) error {
			return loop(ctx, w.Node(0), func() { harness.Aside(func() { w.do("new", add(1)) }) })
		}))
		w.want("n00", 3, "")
	})
}

// TestQueryOfGoroutineReadsNoState has a handler that changes its state beside the query. The race detector would report a comparison.
func TestQueryOfGoroutineReadsNoState(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		w.do("a", add(1), func(ctx context.Context, c *cell) error {
			counted := make(chan error)
			go func() { counted <- countCells(ctx, c) }()
			c.state.Value++
			return <-counted
		})
		w.want("a", 2, "")
	})
}

func TestQueryAfterFirstRow(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		w.do("a", put("first"), queries(missesHandler))
		w.do("a", put("second"), queries(""))
	})
}

func TestQueryOfHookIgnoresDefaults(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		w.onConstruct = func(c *cell) { c.state.Notes = "default" }
		w.onActivate["a"] = all(queries(""), add(1), queries(missesHandler))
		w.want("a", 1, "default")
	})
}
