package turns

import (
	"context"
	"fmt"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
	seamsv1 "github.com/cajun-go/cajun/internal/test/support/gen/seams/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/seams/v1/seamsv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/runtime/engine"
)

// abandonTime is longer than the default deadline, the time after it, and the pause between two scans.
const abandonTime = 6 * time.Minute

// A trap blocks code that ignores its context.
type trap struct {
	w *cells
	// runs counts the runs. The first limit of them block.
	runs    atomic.Int64
	limit   int64
	open    chan struct{}
	release func()
}

func (w *cells) newTrap(limit int64) *trap {
	t := &trap{w: w, limit: limit, open: make(chan struct{})}
	t.release = sync.OnceFunc(func() { close(t.open) })
	w.Cleanup(t.release)
	return t
}

// block reports whether it has blocked.
func (t *trap) block() bool {
	if t.runs.Add(1) > t.limit {
		return false
	}
	<-t.open
	return true
}

// hang is a handler that changes its state before and after it blocks, and then tries each other effect. Later runs do nothing.
func (t *trap) hang(ctx context.Context, c *cell) error {
	if t.runs.Load() >= t.limit {
		t.runs.Add(1)
		return nil
	}

	c.state.Value += 100
	t.block()
	c.state.Value += 1000

	effects := []handler{put("late"), tell("witness", add(1)), hint("witness", add(1)), later(add(1)), call("witness", add(1)),
		outside("witness", add(1)), refused, remove}
	for i, effect := range effects {
		if effect(context.WithoutCancel(ctx), c) == nil {
			t.w.Errorf("effect %d of abandoned code was accepted", i)
		}
	}
	return nil
}

// wantAbandoned checks that the actor serves with its stored state while the code is blocked, and that the end of the code has no effect.
func (t *trap) wantAbandoned(key string, value int64, notes string) {
	w := t.w
	w.Helper()
	if t.runs.Load() == 0 {
		w.Fatal("the code has not run")
	}
	w.want(key, value, notes)
	w.log.Want(w, "(*trap).block")
	w.log.Want(w, "is abandoned")
	w.wantNoWork()

	t.release()
	w.do(key, add(1)) // beside the abandoned code, for the race detector
	time.Sleep(time.Minute)
	w.do(key, leave)
	synctest.Wait()
	w.want(key, value+1, notes)
	w.want("witness", 0, "")
	w.wantNoWork()
}

func (w *cells) wantNoWork() {
	w.Helper()
	time.Sleep(time.Second)
	for i := range w.Size() {
		if n := engine.PartsOf(extend.Engine(w.Node(i))).Actors().Admitted(); n != 0 {
			w.Errorf("node %d counts %d pieces of work", i, n)
		}
	}
}

func (w *cells) passivate(key string) {
	w.Helper()
	_, err := extend.Engine(w.Node(0)).Admin().PassivateActor(w.ctx, &adminv1.PassivateActorRequest{Kind: seamsv1cajun.CellKind, Key: key})
	w.check(err)
}

func (w *cells) countWarnings(text string) int { return strings.Count(w.log.String(), text) }

// waysToRun has the ways in which a handler of an actor can run. They ignore the errors of callers whose deadline passes.
var waysToRun = map[string]func(w *cells, key string, f handler){
	"exactly once": func(w *cells, key string, f handler) { _ = w.try(w.ctx, key, f) },
	"at most once": func(w *cells, key string, f handler) { _, _ = w.cell(key).Try(w.ctx, w.script(f)) },
	"read":         func(w *cells, key string, f handler) { _, _ = w.cell(key).Get(w.ctx, w.script(f)) },
	"one-way":      func(w *cells, key string, f handler) { w.check(w.cell(key).Hint(w.ctx, w.script(f))) },
	"caller has left": func(w *cells, key string, f handler) {
		ctx, cancel := context.WithCancel(w.ctx)
		time.AfterFunc(time.Second, cancel)
		_ = w.try(ctx, key, f)
	},
	"accepted message":    func(w *cells, key string, f handler) { w.check(w.cell(key).Tell(w.ctx, w.script(f))) },
	"message of an actor": func(w *cells, key string, f handler) { w.do(w.on(0), tell(key, f)) },
	"SendAll": func(w *cells, key string, f handler) {
		w.do(w.on(0), func(ctx context.Context, c *cell) error {
			return cajun.SendAll(ctx, seamsv1cajun.CellPid.Tell, w.script(f), cajun.Keys{key})
		})
	},
	"element":           func(w *cells, key string, f handler) { w.check(w.cell(key).Work(w.ctx, w.script(f))) },
	"timer":             func(w *cells, key string, f handler) { w.do(key, later(f)) },
	"turn of a process": func(w *cells, key string, f handler) { w.check(w.cell(key).Run(w.ctx, w.script(f))) },
	"called actor":      func(w *cells, key string, f handler) { _ = w.try(w.ctx, w.on(0), call(key, f)) },
	"Atomically": func(w *cells, key string, f handler) {
		ctx, cancel := context.WithTimeout(w.ctx, 10*time.Second)
		defer cancel()
		_ = cajun.Atomically(ctx, w.Node(0), func(ctx context.Context) error { return w.try(ctx, key, f) })
	},
	"watch": func(w *cells, key string, f handler) {
		ctx, cancel := context.WithTimeout(w.ctx, 10*time.Second)
		defer cancel()
		for range cajun.Watch(ctx, w.cell(key).Get, w.script(f)) {
		}
	},
}

func TestStuckHandlerIsAbandoned(t *testing.T) {
	for name, start := range waysToRun {
		for nodes := 1; nodes <= 2; nodes++ {
			withCells(t, fmt.Sprint(name, " on ", nodes), nodes, func(w *cells) {
				key := w.on(nodes - 1)
				trap := w.newTrap(1)
				w.do(key, add(1))
				start(w, key, trap.hang)
				time.Sleep(abandonTime)
				trap.wantAbandoned(key, 1, "")
			}, cajun.WithMaxRunning(4))
		}
	}
}

// TestStuckWorkRunsOnce checks that stored work is retried after its abandoned attempt, and that only the retry counts.
func TestStuckWorkRunsOnce(t *testing.T) {
	for _, name := range []string{"accepted message", "message of an actor", "element", "timer", "turn of a process"} {
		withCells(t, name, 1, func(w *cells) {
			trap := w.newTrap(1)
			waysToRun[name](w, "a", all(add(1), trap.hang))
			time.Sleep(abandonTime + time.Minute)
			trap.wantAbandoned("a", 1, "")
		})
	}
}

func TestStuckHandlerInRehearsal(t *testing.T) {
	for _, name := range []string{"exactly once", "accepted message"} {
		withCells(t, name, 1, func(w *cells) {
			trap := w.newTrap(1)
			attempts := new(atomic.Int64)
			waysToRun[name](w, "a", func(ctx context.Context, c *cell) error {
				if attempts.Add(1) == 1 {
					return nil
				}
				return trap.hang(ctx, c)
			})
			time.Sleep(abandonTime)
			trap.wantAbandoned("a", 0, "")
		}, cajuntest.WithUndo())
	}
}

// TestEndOfAbandonedHandler lets abandoned handlers panic and end their goroutines. The new instance must not notice that.
func TestEndOfAbandonedHandler(t *testing.T) {
	ends := map[string]func(){"panic": func() { panic(errPlanned) }, "Goexit": runtime.Goexit}
	for _, name := range []string{"exactly once", "accepted message"} {
		for end, f := range ends {
			withCells(t, name+" with "+end, 1, func(w *cells) {
				trap := w.newTrap(1)
				waysToRun[name](w, "a", func(context.Context, *cell) error {
					if trap.block() {
						f()
					}
					return nil
				})
				time.Sleep(abandonTime)

				w.do("a", add(1), func(context.Context, *cell) error { trap.release(); return nil }, pause(time.Second), add(1))
				w.want("a", 2, "")
				w.wantNoWork()
			})
		}
	}
}

func TestStuckInterceptor(t *testing.T) {
	var armed atomic.Pointer[trap]
	intercept := func(next cajun.Invoker) cajun.Invoker {
		return func(ctx context.Context, c cajun.Call, req proto.Message) (proto.Message, error) {
			if trap := armed.Load(); trap != nil {
				trap.block()
			}
			return next(ctx, c, req)
		}
	}
	withCells(t, "", 1, func(w *cells) {
		armed.Store(w.newTrap(1))
		_ = w.try(w.ctx, "a", add(100))
		time.Sleep(abandonTime)
		armed.Load().wantAbandoned("a", 0, "")
	}, cajun.WithInbound(intercept))
}

func TestStuckHookIsAbandoned(t *testing.T) {
	// The hooks block only after the first call, which stores the value 1.
	type hooks = map[string]handler
	cases := map[string]struct {
		hooks   func(*cells) hooks
		trigger func(*cells)
		value   int64
	}{
		"OnActivate": {func(w *cells) hooks { return w.onActivate }, func(w *cells) { w.do("a", leave); time.Sleep(time.Second) }, 1},
		"OnUndo":     {func(w *cells) hooks { return w.onUndo }, func(w *cells) { _ = w.try(w.ctx, "a", add(1), fail) }, 1},
	}
	for name, c := range cases {
		withCells(t, name, 1, func(w *cells) {
			trap := w.newTrap(1)
			isArmed := new(atomic.Bool)
			c.hooks(w)["a"] = func(ctx context.Context, c *cell) error {
				if !isArmed.Load() {
					return nil
				}
				return trap.hang(ctx, c)
			}
			w.do("a", add(1))
			isArmed.Store(true)

			c.trigger(w)
			_ = w.try(w.ctx, "a")
			time.Sleep(abandonTime)
			trap.wantAbandoned("a", c.value, "")
		})
	}
}

func TestStuckOnPassivateIsAbandoned(t *testing.T) {
	for name, end := range map[string]func(*cells){
		"Passivate":                 func(w *cells) { _ = w.visit(w.ctx, "v", leave) },
		"deletion":                  func(w *cells) { _ = w.visit(w.ctx, "v", remove) },
		"deletion in a transaction": func(w *cells) { _ = w.try(w.ctx, "admin", visits("v", remove)) },
	} {
		withVisitors(t, name, 1, func(w *cells) {
			trap := w.newTrap(1)
			w.onPassivate["v"] = all(call("lobby", add(1)), trap.hang)
			end(w)
			time.Sleep(abandonTime)
			w.log.Want(w, "is abandoned")
			w.want("lobby", 0, "")
			w.check(w.visit(w.ctx, "v"))
			trap.release()
		})
	}
}

func TestStuckConstructorIsAbandoned(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		trap := w.newTrap(1)
		w.onConstruct = func(c *cell) {
			if trap.block() {
				c.state.Value = 100
			}
		}
		_ = w.try(w.ctx, "a", add(100))
		time.Sleep(abandonTime)
		trap.wantAbandoned("a", 0, "")
	})
}

func TestStuckConditionIsAbandoned(t *testing.T) {
	// In the turn of a call, the change is stored, and the process looks again. Its own turn fails, and is retried.
	for name, blockAt := range map[string]int64{"in the turn of a call": 1, "in the turn of the process": 0} {
		withCells(t, name, 1, func(w *cells) {
			trap := w.newTrap(1)
			w.process = func(p *cajun.Process[*cell]) error {
				cajun.Wait(p, "one", cajun.NoLimit, func(c *cell) (bool, bool) {
					if c.state.Value == blockAt {
						trap.block()
					}
					return true, c.state.Value == 1
				})
				return p.Turn("note", note("seen"))
			}
			w.check(w.cell("a").Flow(w.ctx, new(seamsv1.Script)))
			time.Sleep(time.Second)
			_ = w.try(w.ctx, "a", add(1))
			time.Sleep(abandonTime)

			if blockAt == 0 { // the call has not run
				w.do("a", add(1))
				time.Sleep(time.Minute)
			}
			trap.wantAbandoned("a", 1, "seen")
		})
	}
}

func (w *cells) wantDeadLetter(reason string) cajun.DeadLetter {
	w.Helper()
	var letters []cajun.DeadLetter
	for letter, err := range w.Node(0).DeadLetters(w.ctx, seamsv1cajun.CellKind) {
		w.check(err)
		letters = append(letters, letter)
	}
	if len(letters) != 1 || !strings.Contains(letters[0].Reason, reason) {
		w.Fatalf("the dead letters are %+v, want one with %q", letters, reason)
	}
	return letters[0]
}

// TestStuckTransaction blocks each actor of a transaction after it has changed the others. An earlier turn of the root is only staged.
func TestStuckTransaction(t *testing.T) {
	for _, stuck := range []string{"root", "called"} {
		for nodes := 1; nodes <= 2; nodes++ {
			withCells(t, fmt.Sprint(stuck, " on ", nodes), nodes, func(w *cells) {
				root := w.on(0)
				locked := w.on(nodes - 1)
				called := w.on(nodes - 1)
				trap := w.newTrap(1)
				last := handler(trap.hang)
				if stuck == "called" {
					last = call(called, trap.hang)
				}

				together(
					func() {
						_ = w.try(w.ctx, root, pause(time.Millisecond), add(1), call(locked, add(1)), call(called, add(1)))
					},
					func() { _ = w.try(w.ctx, root, add(10), call(locked, add(10)), call(called, add(10)), last) })
				time.Sleep(abandonTime)

				w.do(locked, note("free"))
				w.want(locked, 1, "free")
				w.want(called, 1, "")
				trap.wantAbandoned(root, 1, "")
			})
		}
	}
}

// TestStuckTransactionOfMovedShard checks that a handler releases its locks although its shard has moved to another node meanwhile.
func TestStuckTransactionOfMovedShard(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		const pairs = 16
		trap := w.newTrap(pairs)
		block := func(context.Context, *cell) error {
			trap.block()
			return nil
		}
		var roots, locked []string
		var calls []func()
		for i := range pairs {
			roots = append(roots, w.on(0))
			locked = append(locked, w.on(0))
			calls = append(calls, func() { _ = w.try(w.ctx, roots[i], call(locked[i], add(1)), block) })
		}
		together(calls...)

		w.Add()
		time.Sleep(abandonTime)

		separated := 0
		for i := range pairs {
			w.do(locked[i], note("free"))
			w.want(locked[i], 0, "free")
			if w.Owner(w.cell(roots[i])) == 1 && w.Owner(w.cell(locked[i])) == 0 {
				separated++
			}
		}
		if separated == 0 {
			w.Error("no root has moved without the actor that it has locked")
		}
	})
}

func TestMailboxGoesToNewInstance(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		trap := w.newTrap(1)
		patient, cancel := context.WithTimeout(w.ctx, time.Hour)
		defer cancel()
		together(
			func() { _ = w.try(w.ctx, "a", trap.hang) },
			func() { w.check(w.cell("a").Hint(w.ctx, w.script(all(note("one-way "), pause(20*time.Second))))) },
			func() { w.check(w.try(patient, "a", note("call"))) })

		if n := w.countWarnings("still runs"); n != 1 {
			w.Errorf("the log has %d warnings, want none about the one-way call that began after its deadline", n)
		}
		trap.wantAbandoned("a", 0, "one-way call")
	})
}

func TestRepeatOfAbandonedCall(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		trap := w.newTrap(1)
		request := w.script(all(add(1), trap.hang))
		keyed := cajun.WithIdempotencyKey(w.ctx, "order")
		_, err := w.cell("a").Do(keyed, request)
		if cajun.OutcomeOf(err) != guarantee.MaybeExecuted {
			w.Errorf("the first caller gets %v", err)
		}

		time.Sleep(5*time.Minute - 10*time.Second) // the first repeat waits behind the blocked attempt
		for range 2 {
			w.check(errOf(w.cell("a").Do(keyed, request)))
		}
		trap.wantAbandoned("a", 1, "")
	})
}

func TestMessageThatAlwaysHangs(t *testing.T) {
	for _, name := range []string{"accepted message", "message of an actor", "SendAll", "element", "timer"} {
		for nodes := 1; nodes <= 2; nodes++ {
			withCells(t, fmt.Sprint(name, " on ", nodes), nodes, func(w *cells) {
				key := w.on(nodes - 1)
				trap := w.newTrap(1000)
				waysToRun[name](w, key, trap.hang)
				time.Sleep(4 * abandonTime)

				letter := w.wantDeadLetter("given up after 3 abandoned attempts: the handler")
				if runs := trap.runs.Load(); runs != 3 || letter.Attempts != 3 || !letter.NextAttempt.IsZero() {
					w.Errorf("after %d runs, the dead letter is %+v", runs, letter)
				}
				trap.wantAbandoned(key, 0, "")
			})
		}
	}
}

func TestSlowCodeIsStored(t *testing.T) {
	const late = 5 * time.Minute
	for _, name := range []string{"exactly once", "one-way", "accepted message", "message of an actor", "element", "timer"} {
		withCells(t, name, 1, func(w *cells) {
			waysToRun[name](w, "a", all(pause(late), add(1)))
			time.Sleep(abandonTime)
			w.want("a", 1, "")
			w.log.Want(w, "still runs after its deadline")
		})
	}

	withCells(t, "long deadline", 1, func(w *cells) {
		w.onActivate["a"] = pause(2 * abandonTime)
		patient, cancel := context.WithTimeout(w.ctx, time.Hour)
		defer cancel()
		w.check(w.try(patient, "a", pause(2*abandonTime), add(1)))
		if n := w.countWarnings("the handler"); n != 0 {
			w.Errorf("the log has %d warnings about a handler within its deadline", n)
		}
	})

	withCells(t, "long call timeout", 1, func(w *cells) {
		w.onActivate["a"] = pause(2 * abandonTime)
		hurried, cancel := context.WithTimeout(w.ctx, time.Second)
		defer cancel()
		_ = w.try(hurried, "a", pause(2*abandonTime), add(1))
		w.want("a", 1, "")
	}, cajun.WithCallTimeout(time.Hour))
}

func TestPassivateAbandons(t *testing.T) {
	for _, name := range []string{"exactly once", "accepted message"} {
		withCells(t, name, 1, func(w *cells) {
			trap := w.newTrap(1)
			waysToRun[name](w, "a", trap.hang)
			time.Sleep(time.Minute)

			began := time.Now()
			w.passivate("a")
			w.want("a", 0, "")
			if took := time.Since(began); took > time.Second {
				w.Errorf("the actor answers after %v", took)
			}
			trap.wantAbandoned("a", 0, "")
		})
	}

	withCells(t, "hook of a waiting call", 1, func(w *cells) {
		w.onActivate["a"] = w.newTrap(1).hang
		patient, cancel := context.WithTimeout(w.ctx, time.Hour)
		defer cancel()
		time.AfterFunc(time.Minute, func() { w.passivate("a") })

		err := w.try(patient, "a", add(1))
		harness.WantError(w, err, "OnActivate of seams.v1.Cell has not returned after its deadline")
		if outcome := cajun.OutcomeOf(err); outcome != guarantee.NotExecuted {
			w.Errorf("the outcome is %v", outcome)
		}
		w.want("a", 0, "")
	})

	withCells(t, "before the deadline", 1, func(w *cells) {
		trap := w.newTrap(1)
		w.check(w.cell("a").Hint(w.ctx, w.script(trap.hang)))
		w.check(w.cell("b").Hint(w.ctx, w.script(all(pause(20*time.Second), add(1)))))
		time.Sleep(time.Second)
		w.passivate("a")
		w.passivate("b")

		time.Sleep(10 * time.Second)
		w.want("a", 0, "")
		w.want("b", 1, "")
	})
}

func waitInFirst(t *trap)  { t.block() }
func waitInSecond(t *trap) { t.block() }

// TestWarningsOfStuckCode checks that each warning has the stack of its own handler, and that many handlers share one warning.
func TestWarningsOfStuckCode(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		trap := w.newTrap(1000)
		first := w.script(func(context.Context, *cell) error { waitInFirst(trap); return nil })
		second := w.script(func(context.Context, *cell) error { waitInSecond(trap); return nil })
		for i := range 20 {
			w.check(w.cell(fmt.Sprint("a", i)).Hint(w.ctx, first))
		}
		w.check(w.cell("b").Tell(w.ctx, second))
		time.Sleep(50 * time.Second)

		log := w.log.String()
		lines := strings.Split(strings.TrimSpace(log), "\n")
		if len(lines) != 2 || !strings.Contains(log, "actors=20") {
			w.Fatalf("the log is:\n%s", log)
		}
		for _, line := range lines {
			isFirst := strings.Contains(line, "method=Hint")
			if strings.Contains(line, "waitInFirst") != isFirst || strings.Contains(line, "waitInSecond") == isFirst {
				w.Errorf("the warning has the wrong stack: %s", line)
			}
		}
	})
}

// TestDrainAfterAbandonment checks that an abandoned handler does not count as a running turn.
func TestDrainAfterAbandonment(t *testing.T) {
	withCells(t, "", 2, func(w *cells) {
		key := w.on(1)
		trap := w.newTrap(1)
		_ = w.try(w.ctx, key, trap.hang)
		time.Sleep(abandonTime)

		drained := make(chan error, 1)
		go func() { drained <- w.Node(1).Drain(w.ctx) }()
		time.Sleep(2 * time.Second)
		w.want(key, 0, "")
		if owner := w.Owner(w.cell(key)); owner != 0 {
			w.Errorf("after 2 s, node %d owns the actor", owner)
		}
		w.check(<-drained)
	})
}
