package recorded

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	promisesv1 "github.com/cajun-go/cajun/internal/test/support/gen/promises/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/promises/v1/promisesv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/gen/seams/v1/seamsv1cajun"
)

const day = 24 * time.Hour

// plain has an index, and a ttl that does not end in the scenarios.
func plain() program {
	return program{ttl: 100 * day, indexes: []cajun.Index{{Name: "1:int", Fields: "value"}}}
}

// withDefault is plain, and its constructor changes the state.
func withDefault() program {
	p := plain()
	p.hasDefault = true
	return p
}

func TestLevels(t *testing.T) {
	record(t, exact, plain(), func(w *recordedCells) {
		for _, level := range []guarantee.Level{guarantee.AtMostOnce, guarantee.AtLeastOnce, guarantee.ExactlyOnce} {
			ctx := cajun.WithLevel(w.ctx, level)
			method := w.cell(fmt.Sprint("a", int(level))).Try
			w.call(ctx, fmt.Sprint(level, " changes"), method, add(1))
			w.call(ctx, fmt.Sprint(level, " changes nothing"), method)
			w.call(ctx, fmt.Sprint(level, " changes and refuses"), method, add(1), put("x"), tell("b"), refuse)
			w.call(ctx, fmt.Sprint(level, " empties the state"), method, add(-1))
		}
		w.do("a large state", "a", func(_ context.Context, c *cell) error { c.state.Notes = strings.Repeat("n", 20_000); return nil })
		w.do("the large state stays", "a")
		w.do("a small state", "a", func(_ context.Context, c *cell) error { c.state.Notes = "n"; return nil })
		w.call(w.ctx, "a read changes the state", w.cell("a").Get, add(1))
		w.do("the next turn", "a", add(2))
		w.do("a statement", "a", add(1), exec("insert $1"))
		w.do("only a statement", "a", exec("insert $1"))
		w.do("the store refuses a statement", "a", add(1), exec("insert refused $1"))
		desk := seamsv1cajun.NewDeskPid(w.Node(0), "d")
		w.call(w.ctx, "an actor without a state", desk.Do)
		w.call(w.ctx, "it sends a message", desk.Do, tell("a", add(1)))
		w.call(w.ctx, "it calls", desk.Do, call("a", add(1)))
	})
}

// TestMissingActors shows which calls store the state that the constructor has made.
func TestMissingActors(t *testing.T) {
	record(t, exact, withDefault(), func(w *recordedCells) {
		w.do("b exists", "b", add(1))
		w.do("c exists", "c", add(1))
		w.call(w.ctx, "a read", w.cell("m1").Get)
		w.call(w.ctx, "a read of two others", w.cell("m2").Get, read("b"), read("c"))
		w.do("a refusal", "m3", refuse)
		w.call(w.ctx, "a refusal at AT_MOST_ONCE", w.cell("m4").Try, refuse)
		w.call(cajun.WithIdempotencyKey(w.ctx, "key"), "a refusal with a key", w.cell("m5").Do, refuse)
		w.do("a refusal after reads", "m6", read("b"), read("c"), refuse)
		w.do("a transaction reads it", "b", add(1), read("m7"))
		w.do("it refuses in a transaction", "b", add(1), tolerate(call("m8", refuse)))
		w.atomically("Atomically reads it first", nil, "m9", "b")
		w.do("a handler that changes nothing", "m10")
		w.call(w.ctx, "the same at AT_MOST_ONCE", w.cell("m11").Try)
		w.send("a message that is given up", w.cell("m12").Tell, giveUp)
		w.step("a timer", func() error {
			return cajun.Schedule(w.ctx, w.cell("m13").Tell, w.script(), cajun.Timer{Name: "t", After: day})
		})
		w.step("no timer", func() error { return cajun.Unschedule(w.ctx, w.cell("m14"), "t") })
		w.deleteActor("an operator deletes it", cells, "m15")
		w.do("c deletes itself", "c", remove)
		w.do("the deleted actor refuses", "c", refuse)
		w.atomically("Atomically reads the deleted actor", nil, "c", "b")
	})
}

func tolerate(f handler) handler {
	return func(ctx context.Context, c *cell) error { _ = f(ctx, c); return nil }
}

// atomically is a step that runs f in each of the actors. It reads them if f is nil.
func (w *recordedCells) atomically(name string, f handler, keys ...string) {
	w.step(name, func() error {
		return cajun.Atomically(w.ctx, w.Node(w.node), func(ctx context.Context) (err error) {
			for i := 0; i < len(keys) && err == nil; i++ {
				if f == nil {
					_, err = w.cell(keys[i]).Get(ctx, w.script())
				} else {
					_, err = w.cell(keys[i]).Do(ctx, w.script(f))
				}
			}
			return err
		})
	})
}

func TestTransactions(t *testing.T) {
	record(t, exact, plain(), func(w *recordedCells) {
		w.do("three actors", "a", add(1), call("b", add(2), call("c", add(3))))
		w.do("one actor twice, with rows", "a", call("b", add(1), put("x")), call("b", add(1), put("y")))
		w.do("reads", "a", add(1), read("b"), read("c"))
		w.do("the root refuses", "a", add(1), call("b", add(1)), refuse)
		w.call(w.ctx, "the root refuses at AT_MOST_ONCE", w.cell("a").Try, call("b", add(1)), read("c"), refuse)
		w.do("a called actor refuses", "a", add(1), tolerate(call("b", add(1), refuse)), call("c", add(1)))
		w.do("a called actor sets a timer", "a", call("b", later(cajun.Timer{Name: "t", After: 500 * time.Millisecond}, add(1))))
		w.do("a called actor sends", "a", call("b", tell("c", add(1))))
		w.do("statements", "a", exec("insert a $1"), call("b", exec("insert b $1")))
		w.send("a message begins it", w.cell("a").Tell, add(1), call("b", add(1)))
		w.send("a message fails after reads", w.cell("a").Tell, read("b"), read("c"), giveUp)
		w.atomically("Atomically changes", add(1), "a", "b")
		w.atomically("Atomically changes one", add(1), "c")
		w.atomically("Atomically reads", nil, "a", "b")
		w.atomically("Atomically has statements", exec("insert $1"), "b", "c")
		w.atomically("Atomically fails", all(add(1), refuse), "a", "b")
		w.do("a called actor deletes itself", "a", call("c", remove))
		w.store.failedCommits.Store(1)
		w.call(w.ctx, "the store is full", w.cell("a").Try, add(1))
	})
}

func TestKeys(t *testing.T) {
	p := plain()
	p.sweeps = true
	record(t, time.Second, p, func(w *recordedCells) {
		keyed := func(name, actor, key string, steps ...handler) {
			w.call(cajun.WithIdempotencyKey(w.ctx, key), name, w.cell(actor).Do, steps...)
		}
		request := w.script(add(1))
		for _, name := range []string{"a call with a key", "the same call"} {
			w.step(name, func() error { return errOf(w.cell("a").Do(cajun.WithIdempotencyKey(w.ctx, "one"), request)) })
		}
		keyed("the key with another request", "a", "one", add(2))
		keyed("a refusal", "a", "two", refuse)
		w.step("a one-way call", func() error { return w.cell("a").Tell(cajun.WithIdempotencyKey(w.ctx, "three"), w.script(add(1))) })
		w.jump("half a day", day/2)
		keyed("a later key", "a", "four", add(1))
		w.jump("the first keys expire", day*3/4)
		w.step("restart", w.restart)
		w.jump("the last key expires", day)
	})
}

// TestKeySweep has more keys than an actor keeps in memory, so that the sweep reads them.
func TestKeySweep(t *testing.T) {
	p := plain()
	p.sweeps = true
	record(t, time.Minute, p, func(w *recordedCells) {
		w.do("a state", "a", add(1))
		w.step("many keys", func() (err error) {
			for i := 0; i < 300 && err == nil; i++ {
				_, err = w.cell("a").Do(cajun.WithIdempotencyKey(w.ctx, fmt.Sprint("key", i)), w.script())
			}
			w.store.take()
			return err
		})
		w.passivate("a")
		w.jump("the keys stay", day-time.Hour)
		w.store.failedReads.Store(1)
		w.racing().step("the sweep, whose first read fails", func() error { // the actor may leave memory between its steps
			w.Advance(6 * time.Hour)
			return w.waiting(time.Minute)()
		})
	})
}

func TestHooks(t *testing.T) {
	p := plain()
	timer := later(cajun.Timer{Name: "t", After: day})
	p.onActivate = map[string]handler{"changes": add(10), "sets": timer, "both": all(add(10), timer), "joins": timer}
	p.onPassivate = tell("b", add(1))
	record(t, exact, p, func(w *recordedCells) {
		for _, key := range []string{"changes", "sets", "both"} {
			w.call(w.ctx, "OnActivate of a new actor, for a read", w.cell(key).Get)
			w.do("a handler", key, add(1))
			w.passivate(key)
			w.call(w.ctx, "OnActivate of a stored actor, for a read", w.cell(key).Get)
			w.do("a refusal", key, refuse)
		}
		w.do("OnActivate in a transaction", "a", add(1), call("joins", add(1)))
		desk := seamsv1cajun.NewDeskPid(w.Node(0), "d")
		w.call(w.ctx, "OnPassivate sends", desk.Do, leave)
		w.call(w.ctx, "OnPassivate after a deletion", desk.Do, remove)
	})
}

func TestDeletion(t *testing.T) {
	p := plain()
	p.flow = waitForOne(cajun.NoLimit)
	record(t, ofProcesses, p, func(w *recordedCells) {
		fill := func(key string) {
			w.do("a state, rows and a timer", key, add(5), put("x", "y"), later(cajun.Timer{Name: "t", After: day}))
			w.send("a dead letter", w.cell(key).Tell, giveUp)
			w.send("a process", w.cell(key).Flow)
			w.send("an element that fails", w.cell(key).Work, failing(1, time.Hour))
		}
		fill("a")
		w.do("a handler deletes", "a", remove)
		w.do("the next life", "a", add(2), put("z"))
		fill("b")
		w.passivate("b")
		w.racing().deleteActor("an operator deletes", cells, "b")
		w.deleteActor("once more", cells, "b")
		w.send("a message deletes, and sends", w.cell("a").Tell, tell("c", add(1)), remove)
	})
}

func TestLifetime(t *testing.T) {
	p := withDefault()
	p.ttl = 160 * time.Second
	record(t, time.Second, p, func(w *recordedCells) {
		w.do("a state", "a", add(1))
		w.wait("a pause", 40*time.Second)
		w.call(w.ctx, "a read renews the ttl", w.cell("a").Get)
		w.call(w.ctx, "the next read does not", w.cell("a").Get)
		w.wait("a pause", 20*time.Second)
		w.do("a refusal renews it", "a", refuse)
		w.do("a timer keeps an actor", "timer", add(1), later(cajun.Timer{Name: "t", After: day}), leave)
		w.wait("the ttl ends", 4*time.Minute)
		w.step("the timer is removed", func() error { return cajun.Unschedule(w.ctx, w.cell("timer"), "t") })
		w.wait("that ttl ends", 4*time.Minute)
		w.do("a state and rows", "rows", add(1), put("x", "y"))
		w.racing().wait("their ttl ends", 4*time.Minute)
	})
}

func TestRemoval(t *testing.T) {
	record(t, time.Minute, plain(), func(w *recordedCells) {
		w.do("a state", "a", add(1))
		w.do("a deletion", "a", remove)
		w.jump("the last trace is removed", 2*day)
		w.do("the next life", "a", add(1))
	})
}

func TestHistory(t *testing.T) {
	record(t, exact, plain(), func(w *recordedCells) {
		const kind = promisesv1cajun.CellKind
		request := func(steps ...handler) *promisesv1.Request {
			return &promisesv1.Request{Plan: w.script(steps...).GetId()}
		}
		do := func(name, key string, steps ...handler) {
			w.step(name, func() error {
				return errOf(promisesv1cajun.NewCellPid(w.Node(0), key).Do(cajun.WithPrincipal(w.ctx, "ann"), request(steps...)))
			})
		}
		do("a change", "h", add(1))
		do("no change", "h")
		do("a refusal", "h", add(1), refuse)
		do("a transaction", "h", add(1), call("b", add(1)))
		w.step("a dead letter", func() error { return promisesv1cajun.NewCellPid(w.Node(0), "h").Try(w.ctx, request(giveUp)) })
		w.changeLetter("an operator discards it", kind, 0, (*cajun.Node).Discard)
		do("a handler deletes", "h", remove)
		do("the next life", "h", add(1))
		w.deleteActor("an operator deletes", kind, "h")
		w.deleteActor("the other actor goes, too", cells, "b")
	})
}

func TestHistoryExpires(t *testing.T) {
	p := plain()
	p.ttl, p.onActivate = 3*day, map[string]handler{"h": add(10)}
	record(t, time.Minute, p, func(w *recordedCells) {
		w.step("OnActivate and a handler change the state", func() error {
			return errOf(promisesv1cajun.NewCellPid(w.Node(0), "h").Do(w.ctx, &promisesv1.Request{Plan: w.script(add(1)).GetId()}))
		})
		w.jump("the ttl ends", 4*day)
		w.jump("the rest is removed", 4*day)
	})
}
