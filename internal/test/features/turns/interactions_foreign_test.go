package turns

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/goroutineid"
	seamsv1 "github.com/cajun-go/cajun/internal/test/support/gen/seams/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/seams/v1/seamsv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
)

// These are parts of the refusals in each sort of code.
const (
	inActor      = "the code of an actor has used another context"
	inStep       = "a step has used another context"
	inAtomically = "the function of Atomically has used another context"
	inWorkflow   = "a request between its steps"
)

// wantRefused checks that a Node refuses all requests with these contexts, except for the calls that declare AT_MOST_ONCE.
func (w *cells) wantRefused(text string, contexts ...context.Context) {
	w.Helper()
	witness := w.cell("witness")
	request := w.script(add(1))
	for _, ctx := range contexts {
		errs := map[string]error{
			"call":         errOf(witness.Do(ctx, request)),
			"raised level": errOf(witness.Try(cajun.WithLevel(ctx, guarantee.AtLeastOnce), request)),
			"key":          errOf(witness.Try(cajun.WithIdempotencyKey(ctx, "key"), request)),
			"read":         errOf(witness.Get(ctx, new(seamsv1.Script))),
			"message":      witness.Tell(ctx, request),
			"job":          witness.Work(ctx, request),
			"Schedule":     cajun.Schedule(ctx, witness.Hint, request, cajun.Timer{Name: "t"}),
			"Unschedule":   cajun.Unschedule(ctx, witness, "t"),
			"Cancel":       cajun.Cancel(ctx, witness.Flow),
			"queue":        errOf(cajun.QueueOf(witness.Work).Status(ctx)),
			"query":        errOf(seamsv1cajun.CellsByValue(w.Node(0)).Is(7).Count(ctx)),
			"Atomically":   cajun.Atomically(ctx, w.Node(0), func(ctx context.Context) error { return errOf(witness.Do(ctx, request)) }),
		}
		for _, err := range cajun.Watch(ctx, witness.Get, new(seamsv1.Script)) {
			errs["Watch"] = err
			break
		}

		for name, err := range errs {
			if !strings.Contains(fmt.Sprint(err), text) || connect.CodeOf(err) != connect.CodeFailedPrecondition || cajun.OutcomeOf(err) != guarantee.NotExecuted {
				w.Errorf("%s: got %v with the outcome %v, want %q", name, err, cajun.OutcomeOf(err), text)
			}
		}
	}
}

// refuser is wantRefused for the contexts that are foreign to all code, and for further ones.
type refuser func(text string, further ...context.Context)

// withForeign runs f, which has to call refuse, and checks that nothing has reached the witness.
func withForeign(t *testing.T, name string, f func(w *cells, refuse refuser), opts ...cajun.Option) {
	withCells(t, name, 1, func(w *cells) {
		var ended context.Context
		w.do("a", func(ctx context.Context, _ *cell) error { ended = context.WithoutCancel(ctx); return nil })

		running := make(chan context.Context)
		release := make(chan struct{})
		w.check(w.cell("busy").Hint(w.ctx, w.script(func(ctx context.Context, _ *cell) error { running <- ctx; <-release; return nil })))
		ofOtherActor := <-running

		var hasRun atomic.Bool
		f(w, func(text string, further ...context.Context) {
			hasRun.Store(true)
			w.wantRefused(text, append(further, context.Background(), w.ctx, ended, ofOtherActor)...)
		})
		time.Sleep(2 * time.Second)
		close(release)
		time.Sleep(2 * time.Second)

		w.want("witness", 0, "")
		if !hasRun.Load() {
			w.Error("the code has not run")
		}
	}, opts...)
}

// flow starts a workflow in the actor "a".
func (w *cells) flow(code func(*cajun.Process[*cell]) error) {
	w.process = code
	w.check(w.cell("a").Flow(w.ctx, new(seamsv1.Script)))
}

func TestActorCodeRefusesForeignContext(t *testing.T) {
	refusing := func(refuse refuser) handler {
		return func(context.Context, *cell) error { refuse(inActor); return nil }
	}

	withForeign(t, "handler", func(w *cells, refuse refuser) { w.do("a", refusing(refuse)) })
	withForeign(t, "message", func(w *cells, refuse refuser) { w.do("a", tell("b", refusing(refuse))) })
	withForeign(t, "timer", func(w *cells, refuse refuser) { w.do("a", later(refusing(refuse))) })
	withForeign(t, "hook", func(w *cells, refuse refuser) {
		w.onActivate["b"] = refusing(refuse)
		w.do("b")
	})
	withForeign(t, "constructor", func(w *cells, refuse refuser) {
		w.onConstruct = func(c *cell) {
			if c.Key() == "b" {
				refuse(inActor)
				w.check(errOf(w.cell("other").Get(c.Context(), new(seamsv1.Script))))
			}
		}
		w.do("b")
	})
	withForeign(t, "context of the caller", func(w *cells, refuse refuser) {
		w.do("a", func(outer context.Context, c *cell) error {
			return call("b", func(context.Context, *cell) error {
				refuse(inActor, outer)
				harness.WantError(w, cajun.SendAll(outer, seamsv1cajun.CellPid.Tell, w.script(add(1)), cajun.Keys{"witness"}), inActor)
				return nil
			})(outer, c)
		})
	})
	withForeign(t, "deep stack", func(w *cells, refuse refuser) {
		deep := refusing(refuse)
		for range 1000 {
			deep = all(deep)
		}
		w.do("a", deep)
	})
	withForeign(t, "Turn", func(w *cells, refuse refuser) {
		w.flow(func(p *cajun.Process[*cell]) error { return p.Turn("turn", refusing(refuse)) })
	})
	withForeign(t, "condition", func(w *cells, refuse refuser) {
		w.flow(func(p *cajun.Process[*cell]) error {
			cajun.Wait(p, "wait", cajun.NoLimit, func(*cell) (bool, bool) { refuse(inActor); return true, true })
			return nil
		})
	})
}

func TestWorkflowRefusesForeignContext(t *testing.T) {
	instanceOf := func(w *cells) (ctx context.Context) {
		w.do("a", func(_ context.Context, c *cell) error { ctx = c.Context(); return nil })
		return ctx
	}

	withForeign(t, "between steps", func(w *cells, refuse refuser) {
		instance := instanceOf(w)
		w.flow(func(*cajun.Process[*cell]) error { refuse(inWorkflow, instance); return nil })
	})
	withForeign(t, "branch", func(w *cells, refuse refuser) {
		w.flow(func(p *cajun.Process[*cell]) error {
			return cajun.All(p, "all", 0, func(*cajun.Process[*cell]) error { refuse(inWorkflow); return nil })
		})
	})
	withForeign(t, "compensation", func(w *cells, refuse refuser) {
		w.flow(func(p *cajun.Process[*cell]) error {
			p.Compensate(func(*cajun.Process[*cell]) error { refuse(inWorkflow); return nil })
			return cajun.Final(errPlanned)
		})
	})
	withForeign(t, "step", func(w *cells, refuse refuser) {
		instance := instanceOf(w)
		var earlier context.Context
		w.flow(func(p *cajun.Process[*cell]) error {
			w.check(p.Step("first", func(ctx context.Context, _ string) error { earlier = context.WithoutCancel(ctx); return nil }))
			return p.Step("second", func(context.Context, string) error { refuse(inStep, instance, earlier); return nil })
		})
	})
}

func TestAtomicallyRefusesForeignContext(t *testing.T) {
	transact := func(w *cells, outer context.Context, refuse refuser, further ...context.Context) error {
		return cajun.Atomically(outer, w.Node(0), func(ctx context.Context) error {
			refuse(inAtomically, append(further, outer)...)
			return errOf(w.cell("other").Get(ctx, new(seamsv1.Script)))
		})
	}

	withForeign(t, "client", func(w *cells, refuse refuser) { w.check(transact(w, w.ctx, refuse)) })
	withForeign(t, "handler", func(w *cells, refuse refuser) {
		w.do("a", func(ctx context.Context, c *cell) error { return transact(w, c.Context(), refuse, ctx) })
	})
	withForeign(t, "step", func(w *cells, refuse refuser) {
		w.flow(func(p *cajun.Process[*cell]) error {
			return p.Step("step", func(ctx context.Context, _ string) error { w.check(transact(w, ctx, refuse)); return nil })
		})
	})
	withForeign(t, "other transaction", func(w *cells, refuse refuser) {
		w.check(cajun.Atomically(w.ctx, w.Node(0), func(other context.Context) error {
			done := make(chan error)
			go func() { done <- transact(w, w.ctx, refuse, other) }()
			return <-done
		}))
	})
}

func TestInterceptorsKeepContextCheck(t *testing.T) {
	aside := func(f func() error) error {
		done := make(chan error)
		go func() { done <- f() }()
		return <-done
	}
	options := []cajun.Option{
		cajun.WithInbound(func(next cajun.Invoker) cajun.Invoker {
			return func(ctx context.Context, c cajun.Call, req proto.Message) (reply proto.Message, err error) {
				err = aside(func() (err error) { reply, err = next(ctx, c, req); return err })
				return reply, err
			}
		}),
		cajun.WithSteps(func(ctx context.Context, _ cajun.Call, next func(context.Context) error) error {
			return aside(func() error { return next(ctx) })
		}),
	}

	withForeign(t, "handler", func(w *cells, refuse refuser) {
		w.do("a", func(context.Context, *cell) error { refuse(inActor); return nil }, call("other"))
	}, options...)
	withForeign(t, "Turn", func(w *cells, refuse refuser) {
		w.flow(func(p *cajun.Process[*cell]) error {
			return p.Turn("turn", func(ctx context.Context, c *cell) error { w.check(call("other")(ctx, c)); refuse(inActor); return nil })
		})
	}, options...)
	withForeign(t, "step", func(w *cells, refuse refuser) {
		w.flow(func(p *cajun.Process[*cell]) error {
			return p.Step("step", func(ctx context.Context, _ string) error {
				w.check(errOf(w.cell("other").Get(ctx, new(seamsv1.Script))))
				refuse(inStep)
				return nil
			})
		})
	}, options...)
}

func TestWaysOutOfTransaction(t *testing.T) {
	withCells(t, "", 2, func(w *cells) {
		escape := func(ctx context.Context, c *cell) error {
			w.check(w.try(c.Context(), "instance", add(1)))
			w.check(errOf(w.cell("declared").Try(context.Background(), w.script(add(1)))))
			harness.Aside(func() { w.do("goroutine", add(1)) })
			return errOf(seamsv1cajun.NewCellPid(w.Node(1), "inside").Do(context.WithoutCancel(ctx), w.script(add(1))))
		}
		harness.WantError(w, errOf(w.cell(w.on(0)).Try(w.ctx, w.script(all(escape, fail)))), errPlanned.Error())

		w.want("instance", 1, "")
		w.want("declared", 1, "")
		w.want("goroutine", 1, "")
		w.want("inside", 0, "")
	})
}

// TestInlineHandlerHasOwnContext calls a quick handler until its caller's goroutine runs it.
func TestInlineHandlerHasOwnContext(t *testing.T) {
	neutral.Except(t, neutral.Outbound) // an interceptor passes on a context with a deadline
	kind := &cajun.Kind{Name: "test.Quick", Shards: 1, Delivery: guarantee.AtMostOnce}
	run := cajun.NewMethod[script, *seamsv1.State](kind, "Run", cajun.MethodOptions{})
	var code func(context.Context)
	host := cajun.Host(kind, func(self *cajun.Self) (*cajun.Self, error) { return self, nil },
		cajun.Handle(run, func(_ *cajun.Self, ctx context.Context, _ script) (*seamsv1.State, error) {
			code(ctx)
			return new(seamsv1.State), nil
		}))

	withCells(t, "", 1, func(w *cells) {
		quick := cajun.NewPid(w.Node(0), kind, "a")
		get := func(ctx context.Context) error { return errOf(w.cell("other").Get(ctx, new(seamsv1.Script))) }
		w.check(errOf(w.cell("a").Try(w.ctx, w.script(func(outer context.Context, c *cell) error {
			caller := goroutineid.Own()
			code = func(context.Context) {}
			for range 200 {
				w.check(errOf(run.Call(c.Context(), quick, new(seamsv1.Script))))
			}

			code = func(own context.Context) {
				if goroutineid.Own() != caller {
					w.Error("the handler does not run inline")
				}
				w.wantRefused(inActor, outer, w.ctx)
				w.check(get(own))
			}
			w.check(errOf(run.Call(c.Context(), quick, new(seamsv1.Script))))
			return get(outer)
		}))))
	}, host)
}

func TestStoredContextOfStreamIsForeign(t *testing.T) {
	kind := &cajun.Kind{Name: "test.Feed", Shards: 1}
	follow := cajun.NewStream[script, *seamsv1.State](kind, "Follow", cajun.MethodOptions{})
	var stored context.Context
	host := cajun.Host(kind, func(self *cajun.Self) (*cajun.Self, error) { return self, nil },
		cajun.HandleStream(follow, func(_ *cajun.Self, ctx context.Context, _ script) (iter.Seq2[*seamsv1.State, error], error) {
			stored = context.WithoutCancel(ctx)
			return func(func(*seamsv1.State, error) bool) {}, nil
		}))

	withForeign(t, "", func(w *cells, refuse refuser) {
		events, err := follow.Open(w.ctx, cajun.NewPid(w.Node(0), kind, "a"), new(seamsv1.Script))
		w.Must(err)
		for range events {
		}
		w.do("a", func(context.Context, *cell) error { refuse(inActor, stored); return nil })
	}, host)
}

func TestTransactionStaysInItsCluster(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		newCell := func(self *cajun.Self, s *seamsv1.State) (*cell, error) { return &cell{Self: self, state: s, w: w}, nil }
		other := harness.Start(w.TB, 1, seamsv1cajun.HostCell(newCell, cellProcesses{w}))
		far := seamsv1cajun.NewCellPid(other.Node(0), "far")
		const refusal = "a transaction cannot span clusters"

		w.do("a", func(ctx context.Context, c *cell) error {
			harness.WantError(w, errOf(far.Do(ctx, w.script(add(1)))), refusal)
			harness.WantError(w, far.Tell(ctx, w.script(add(1))), refusal)
			harness.WantError(w, errOf(far.Do(context.Background(), w.script(add(1)))), inActor)
			return errOf(far.Do(c.Context(), w.script(note("out"))))
		})
		err := cajun.Atomically(w.ctx, w.Node(0), func(ctx context.Context) error { return errOf(far.Do(ctx, w.script(add(1)))) })
		harness.WantError(w, err, refusal)

		time.Sleep(time.Second)
		w.want("far", 0, "")
		got, err := far.Get(w.ctx, new(seamsv1.Script))
		if err != nil || got.GetValue() != 0 || got.GetNotes() == "" {
			w.Errorf("the other cluster has %v, %v", got, err)
		}
	})
}

func TestStepNeedsKey(t *testing.T) {
	keyed := cajun.WithIdempotencyKey
	credit := func(w *cells, ctx context.Context, request script) error {
		return errOf(w.cell("payee").Do(ctx, request))
	}

	// The first attempt fails after its calls.
	check := func(name string, wantValue int64, refusal string, f func(w *cells, ctx context.Context, key string, request script) error) {
		withCells(t, name, 1, func(w *cells) {
			request := w.script(add(1))
			var attempts atomic.Int64
			w.flow(func(p *cajun.Process[*cell]) error {
				return p.Step("pay", func(ctx context.Context, key string) error {
					isFirst := attempts.Add(1) == 1
					if err := f(w, ctx, key, request); err != nil || !isFirst {
						return err
					}
					time.Sleep(time.Second)
					return errPlanned
				})
			})
			time.Sleep(time.Hour)

			w.want("payee", wantValue, "")
			var letters []cajun.DeadLetter
			for letter, err := range w.Node(0).DeadLetters(w.ctx, seamsv1cajun.CellKind) {
				w.check(err)
				letters = append(letters, letter)
			}
			switch {
			case refusal == "" && (len(letters) != 0 || attempts.Load() != 2):
				w.Errorf("%d attempts have left %v", attempts.Load(), letters)
			case refusal != "" && (len(letters) != 1 || attempts.Load() != 1 || !strings.Contains(fmt.Sprint(letters[0]), refusal)):
				w.Errorf("%d attempts have left %v, want one dead letter with %q", attempts.Load(), letters, refusal)
			}
		})
	}

	const needsKey = "each attempt of the step would call it again"
	for name, send := range map[string]func(*cells, context.Context, script) error{
		"call":    credit,
		"message": func(w *cells, ctx context.Context, s script) error { return w.cell("payee").Tell(ctx, s) },
		"job":     func(w *cells, ctx context.Context, s script) error { return w.cell("payee").Work(ctx, s) },
		"start":   func(w *cells, ctx context.Context, s script) error { return w.cell("payee").Run(ctx, s) },
		"timer": func(w *cells, ctx context.Context, s script) error {
			return cajun.Schedule(ctx, w.cell("payee").Tell, s, cajun.Timer{Name: "t"})
		},
	} {
		check(name, 0, needsKey, func(w *cells, ctx context.Context, _ string, s script) error { return send(w, ctx, s) })
		check(name+" with key", 1, "", func(w *cells, ctx context.Context, key string, s script) error { return send(w, keyed(ctx, key), s) })
	}

	check("refusal as Final", 0, needsKey, func(w *cells, ctx context.Context, _ string, s script) error { return cajun.Final(credit(w, ctx, s)) })
	check("ignored refusal", 0, needsKey, func(w *cells, ctx context.Context, _ string, s script) error {
		_ = credit(w, ctx, s)
		return nil
	})
	check("foreign context as Final", 0, inStep, func(w *cells, _ context.Context, _ string, s script) error {
		return cajun.Final(credit(w, context.Background(), s))
	})
	trigger := func(w *cells, ctx context.Context, key string, s script, with func(context.Context) context.Context) error {
		err := cajun.Schedule(keyed(ctx, key+"/set"), w.cell("payee").Tell, s, cajun.Timer{Name: "t", After: 48 * time.Hour, Every: 48 * time.Hour})
		return errors.Join(err, cajun.TimerOf(w.cell("payee"), "t").Trigger(with(ctx)))
	}
	check("Trigger", 0, needsKey, func(w *cells, ctx context.Context, key string, s script) error {
		return trigger(w, ctx, key, s, func(ctx context.Context) context.Context { return ctx })
	})
	check("Trigger with key", 1, "", func(w *cells, ctx context.Context, key string, s script) error {
		return trigger(w, ctx, key, s, func(ctx context.Context) context.Context { return keyed(ctx, key) })
	})
	check("Atomically", 0, needsKey, func(w *cells, ctx context.Context, _ string, s script) error {
		return cajun.Atomically(ctx, w.Node(0), func(ctx context.Context) error { return credit(w, ctx, s) })
	})
	check("Atomically with key", 1, "", func(w *cells, ctx context.Context, key string, s script) error {
		return cajun.Atomically(ctx, w.Node(0), func(ctx context.Context) error { return credit(w, keyed(ctx, key), s) })
	})
	check("lower level", 2, "", func(w *cells, ctx context.Context, _ string, s script) error {
		return errOf(w.cell("payee").Try(cajun.WithLevel(ctx, guarantee.AtLeastOnce), s))
	})
	check("foreign context", 0, inStep, func(w *cells, _ context.Context, key string, s script) error {
		return credit(w, keyed(context.Background(), key), s)
	})
	check("one key twice", 1, "give each call its own key", func(w *cells, ctx context.Context, key string, s script) error {
		return errors.Join(credit(w, keyed(ctx, key), s), credit(w, keyed(ctx, key), s))
	})
	check("one context for two actors", 1, "one context per call", func(w *cells, ctx context.Context, key string, s script) error {
		ctx = keyed(ctx, key)
		return errors.Join(credit(w, ctx, s), errOf(w.cell("other").Do(ctx, s)))
	})
	check("two keys", 2, "", func(w *cells, ctx context.Context, key string, s script) error {
		return errors.Join(credit(w, keyed(ctx, key), s), credit(w, keyed(ctx, key+"/2"), s), errOf(w.cell("other").Do(keyed(ctx, key), s)))
	})
	check("repeat after a timeout", 1, "", func(w *cells, ctx context.Context, key string, s script) error {
		short, cancel := context.WithTimeout(ctx, time.Millisecond) // a commit takes longer
		defer cancel()
		if err := credit(w, keyed(short, key), s); err == nil {
			return nil
		}
		return credit(w, keyed(ctx, key), s)
	})
}

func TestAtMostOnceEscapesNoPreviewAndNoReplay(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		escape := func() error { return errOf(w.cell("b").Try(w.ctx, w.script(add(1)))) }
		harness.WantError(w, errOf(cajun.Preview(w.ctx, w.Node(0), "what if", func(context.Context) error { return escape() })), "another context")
		w.flow(func(*cajun.Process[*cell]) error {
			harness.WantError(w, escape(), "between its steps")
			return nil
		})
		time.Sleep(time.Second)
		w.want("b", 0, "")
	})
}
