package turns

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	seamsv1 "github.com/cajun-go/cajun/internal/test/support/gen/seams/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/seams/v1/seamsv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

type flow = *cajun.Process[*cell]

// startFlow starts a workflow with this code.
func (w *cells) startFlow(key string, code func(flow) error) {
	w.process = code
	w.check(w.cell(key).Flow(w.ctx, new(seamsv1.Script)))
}

func (w *cells) replaceNode() {
	w.check(w.Node(0).Drain(w.ctx))
	w.Restart(0)
}

// asStep returns the function of a Step that runs f.
func asStep(f func() error) func(context.Context, string) error {
	return func(context.Context, string) error { return f() }
}

func asHandler(f func() error) handler {
	return func(context.Context, *cell) error { return f() }
}

// afterActivation starts work that needs an activation in a second, and lets that one and later ones run f.
func (w *cells) afterActivation(key string, f func() error, start func()) {
	var isBroken atomic.Bool
	w.onActivate[key] = func(context.Context, *cell) error {
		if isBroken.Load() {
			return f()
		}
		return nil
	}
	start()
	time.Sleep(200 * time.Millisecond)
	isBroken.Store(true)
	w.passivate(key)
}

// durableWork has a way to start each sort of durable work. Each attempt of it calls f.
var durableWork = map[string]func(w *cells, key string, f func() error){
	"accepted message":    func(w *cells, key string, f func() error) { w.check(w.cell(key).Tell(w.ctx, w.script(asHandler(f)))) },
	"message of an actor": func(w *cells, key string, f func() error) { w.do("sender", tell(key, asHandler(f))) },
	"element":             func(w *cells, key string, f func() error) { w.check(w.cell(key).Work(w.ctx, w.script(asHandler(f)))) },
	"timer":               func(w *cells, key string, f func() error) { w.do(key, later(asHandler(f))) },
	"periodic timer": func(w *cells, key string, f func() error) {
		w.check(cajun.Schedule(w.ctx, w.cell(key).Tell, w.script(asHandler(f)), cajun.Timer{Name: "t", After: time.Second, Every: time.Hour}))
	},
	"SendAll":         func(w *cells, key string, f func() error) { waysToRun["SendAll"](w, key, asHandler(f)) },
	"queued workflow": func(w *cells, key string, f func() error) { w.check(w.cell(key).Run(w.ctx, w.script(asHandler(f)))) },
	"step": func(w *cells, key string, f func() error) {
		w.startFlow(key, func(p flow) error { return p.Step("step", asStep(f)) })
	},
	"step beside a long one": func(w *cells, key string, f func() error) {
		long := func(ctx context.Context, _ string) error { <-ctx.Done(); return nil }
		w.startFlow(key, func(p flow) error {
			return cajun.All(p, "both", 2,
				func(p flow) error { return p.With(cajun.StepOptions{Timeout: 5 * time.Hour}).Step("long", long) },
				func(p flow) error { return p.Step("step", asStep(f)) })
		})
	},
	"turn": func(w *cells, key string, f func() error) {
		w.startFlow(key, func(p flow) error { return p.Turn("turn", asHandler(f)) })
	},
	"compensation": func(w *cells, key string, f func() error) {
		w.startFlow(key, func(p flow) error {
			p.Compensate(func(p flow) error { return p.Step("undo", asStep(f)) })
			return p.Step("step", asStep(func() error { return cajun.Final(errPlanned) }))
		})
	},
	"start of a child": func(w *cells, key string, f func() error) {
		w.onActivate["child"] = asHandler(f)
		w.startFlow(key, func(p flow) error {
			return errOf(cajun.Await(p, "child", seamsv1cajun.NewDeskPid(p, "child").Ask, new(seamsv1.Script)))
		})
	},
	"activation for a message": func(w *cells, key string, f func() error) {
		w.onActivate[key] = asHandler(f)
		w.do("sender", tell(key, add(1)))
	},
	"activation for a timer": func(w *cells, key string, f func() error) {
		w.afterActivation(key, f, func() { w.do(key, later(add(1))) })
	},
	"activation for a turn": func(w *cells, key string, f func() error) {
		w.afterActivation(key, f, func() {
			w.startFlow(key, func(p flow) error {
				p.Sleep("sleep", time.Second)
				return p.Turn("turn", add(1))
			})
		})
	},
	"activation for a wait": func(w *cells, key string, f func() error) {
		w.afterActivation(key, f, func() {
			w.startFlow(key, func(p flow) error {
				p.Sleep("sleep", time.Second)
				cajun.Wait(p, "wait", cajun.NoLimit, func(*cell) (bool, bool) { return true, true })
				return p.Turn("turn", add(1))
			})
		})
	},
}

var failingGauge = regexp.MustCompile(`\ncajun_work_failing\{.*\} [1-9]`)

// shows returns whether the gauge counts failing work, and whether the lists behind "cajun status" have this error.
func (w *cells) shows(text string) (isCounted, isListed bool) {
	isCounted = failingGauge.MatchString(neutral.Metrics(w.TB, w.Node(0)))

	admin := extend.Engine(w.Node(0)).Admin()
	failing, err := admin.ListFailingMessages(w.ctx, new(adminv1.ListFailingMessagesRequest))
	w.check(err)
	dead, err := admin.ListDeadLetters(w.ctx, new(adminv1.ListDeadLettersRequest))
	w.check(err)
	return isCounted, strings.Contains(fmt.Sprint(failing, dead), text)
}

func TestFailingWorkIsVisible(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	const key, text = "private-key", "no price"

	// After a long pause, no attempt reminds the node of the work.
	ways := map[string]struct {
		pause   time.Duration
		disturb func(w *cells)
	}{
		"stays":      {0, func(*cells) {}},
		"passivated": {10 * time.Minute, func(w *cells) { w.passivate(key) }},
		"moves":      {10 * time.Minute, (*cells).replaceNode},
		"crashes":    {10 * time.Minute, func(w *cells) { w.Crash(0) }},
	}
	for name, start := range durableWork {
		for way, c := range ways {
			withCells(t, name+"/"+way, 1, func(w *cells) {
				if way != "stays" {
					thorough.Slow(w.TB, "all ways together take more than a second")
				}
				var isMended atomic.Bool
				start(w, key, func() error {
					if isMended.Load() {
						return nil
					}
					return cajun.RetryIn(errors.New(text), c.pause)
				})
				time.Sleep(5 * time.Second)
				c.disturb(w)
				time.Sleep(50 * time.Second)

				w.log.Want(w, text)
				if isCounted, isListed := w.shows(text); !isCounted || !isListed {
					w.Errorf("after a minute, the work is counted: %t, and listed: %t", isCounted, isListed)
				}
				time.Sleep(4 * time.Minute)
				if n := w.countWarnings(text); n > 8 || w.countWarnings(key) > 0 {
					w.Errorf("the log has %d warnings, or the key:\n%s", n, &w.log)
				}

				isMended.Store(true)
				time.Sleep(7 * time.Minute)
				if isCounted, isListed := w.shows(text); isCounted || isListed {
					w.Errorf("after its success, the work is counted: %t, and listed: %t", isCounted, isListed)
				}
			})
		}
	}
}

// wantFailing waits for a minute. Then the work has to show with this error.
func (w *cells) wantFailing(text string) {
	w.Helper()
	time.Sleep(time.Minute)
	w.log.Want(w, text)
	if isCounted, isListed := w.shows(text); !isCounted || !isListed {
		w.Errorf("after a minute, the work is counted: %t, and listed: %t\n%s", isCounted, isListed, &w.log)
	}
}

// TestEachCauseIsVisible has the failures that no handler returns by itself.
func TestEachCauseIsVisible(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	causes := map[string]handler{
		"panicked":   func(context.Context, *cell) error { panic(errPlanned) },
		"deadline":   func(ctx context.Context, _ *cell) error { <-ctx.Done(); return ctx.Err() },
		"constraint": refused,
	}
	for _, name := range []string{"accepted message", "message of an actor", "element", "timer", "turn of a process"} {
		for text, cause := range causes {
			if name == "turn of a process" && text == "constraint" { // it is given up at once
				continue
			}
			withCells(t, name+"/"+text, 1, func(w *cells) {
				waysToRun[name](w, "a", cause)
				w.wantFailing(text)
			}, cajun.WithCallTimeout(2*time.Second))
		}
	}
}

func TestWorkThatCannotBeginIsVisible(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)

	withCells(t, "no host", 1, func(w *cells) {
		host := w.Add(probev1cajun.HostCounter(func(*cajun.Self, *probev1.CounterState) (probev1cajun.Counter, error) { return nil, errPlanned }))
		w.check(w.Node(host).Drain(w.ctx))
		w.do("a", func(ctx context.Context, c *cell) error {
			return probev1cajun.NewCounterPid(c.Self, "b").NoteOnce(ctx, new(probev1.AddRequest))
		})
		w.wantFailing(probev1cajun.CounterKind)
		w.log.Want(w, "keeps failing")
	})

	noChildren := func(next cajun.Invoker) cajun.Invoker {
		return func(ctx context.Context, c cajun.Call, request proto.Message) (proto.Message, error) {
			if c.Method == "Ask" {
				return nil, connect.NewError(connect.CodeUnavailable, "no token")
			}
			return next(ctx, c, request)
		}
	}
	withCells(t, "start of a child", 1, func(w *cells) {
		durableWork["start of a child"](w, "a", func() error { return nil })
		w.wantFailing("no token")
	}, cajun.WithOutbound(noChildren))
}

func TestWaitForRoomIsNoFailure(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	withCells(t, "", 1, func(w *cells) {
		w.check(cajun.QueueOf(w.cell("b").Single).Pause(w.ctx))
		element := func(ctx context.Context, c *cell) error { return c.cell("b").Single(ctx, w.script(nil)) }
		w.do("a", element, element, element)
		time.Sleep(5 * time.Minute)

		if isCounted, _ := w.shows(""); isCounted || w.countWarnings("keeps failing") > 0 {
			w.Errorf("the work is counted: %t\n%s", isCounted, &w.log)
		}
	})
}

func TestShortFailureIsQuiet(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		mended := time.Now().Add(10 * time.Second)
		w.startFlow("a", func(p flow) error {
			// The default pauses are random, and the last one could last until the warning is due.
			soon := cajun.StepOptions{Retry: guarantee.RetryPolicy{MaxBackoff: time.Second}}
			err := p.With(soon).Step("flaky", asStep(func() error {
				if time.Now().Before(mended) {
					return errPlanned
				}
				return nil
			}))
			return errors.Join(err, p.Step("slow", asStep(func() error { time.Sleep(time.Minute); return nil })))
		})
		time.Sleep(2 * time.Minute)
		if w.countWarnings("keeps failing") > 0 {
			w.Errorf("the log has a warning:\n%s", &w.log)
		}
	})
}

func TestHangingStepHasStack(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		trap := w.newTrap(1000)
		w.startFlow("a", func(p flow) error {
			return p.With(cajun.StepOptions{Timeout: time.Second}).Step("step", asStep(func() error { trap.block(); return nil }))
		})
		time.Sleep(50 * time.Second)

		w.log.Want(w, "(*trap).block")
		if n := w.countWarnings("a step ignores the end of its context"); n != 1 {
			w.Errorf("%d attempts have %d warnings", trap.runs.Load(), n)
		}
	})
}

// TestHangsCountAcrossRestarts replaces the node between the attempts.
func TestHangsCountAcrossRestarts(t *testing.T) {
	thorough.Slow(t, "it takes a second or more")
	sorts := maps.Clone(durableWork)
	sorts["condition"] = func(w *cells, key string, f func() error) { startCondition(w, key, 0, func() { w.check(f()) }) }
	sorts["constructor"] = func(w *cells, key string, f func() error) {
		w.onConstruct = func(c *cell) {
			if c.Key() == key {
				w.check(f())
			}
		}
		w.do("sender", tell(key, add(1)))
	}

	for name, start := range sorts {
		if strings.HasPrefix(name, "step") || name == "compensation" { // a Step does not block its actor
			continue
		}
		withCells(t, name, 1, func(w *cells) {
			trap := w.newTrap(1000)
			start(w, "a", func() error { trap.block(); return nil })

			// Each restart interrupts the attempt after a counted one.
			for range 2 {
				time.Sleep(2*abandonTime - 2*time.Minute)
				if name == "activation for a wait" && w.countWarnings("is abandoned") == 1 {
					time.Sleep(abandonTime) // the turn that stores the begin of the wait is no attempt
				}
				w.replaceNode()
			}
			time.Sleep(2 * abandonTime)
			w.wantDeadLetter("given up after 3 abandoned attempts")

			runs := trap.runs.Load()
			time.Sleep(abandonTime)
			if more := trap.runs.Load() - runs; more > 0 {
				w.Errorf("the work has run %d times after it was given up", more)
			}
		})
	}
}

// TestFailedActivationCounts gives a Turn three attempts. The result of the Step before it is stored without an instance.
func TestFailedActivationCounts(t *testing.T) {
	causes := map[string]func() error{
		"error": func() error { return errPlanned },
		"panic": func() error { panic(errPlanned) },
	}
	for name, cause := range causes {
		for _, hasState := range []bool{true, false} {
			withCells(t, fmt.Sprintf("%s/state=%t", name, hasState), 1, func(w *cells) {
				var isBroken atomic.Bool
				w.onActivate["a"] = func(context.Context, *cell) error {
					if isBroken.Load() {
						return cause()
					}
					return nil
				}

				var steps atomic.Int64
				var result atomic.Value
				options := cajun.StepOptions{Retry: guarantee.RetryPolicy{MaxAttempts: 3, InitialBackoff: time.Minute}}
				w.process = func(p flow) error {
					p.Sleep("sleep", time.Minute)
					w.check(p.Step("step", asStep(func() error { steps.Add(1); return nil })))
					err := p.With(options).Turn("turn", add(1))
					result.Store(fmt.Sprint(err))
					return nil
				}
				if hasState {
					w.check(w.cell("a").Flow(w.ctx, new(seamsv1.Script)))
				} else {
					w.check(seamsv1cajun.NewDeskPid(w.Node(0), "a").Flow(w.ctx, new(seamsv1.Script)))
				}

				time.Sleep(time.Second)
				isBroken.Store(true)
				for range 6 {
					w.replaceNode()
					time.Sleep(70 * time.Second)
				}
				if text := fmt.Sprint(result.Load()); !strings.Contains(text, "no retry left after 3 attempts") || steps.Load() != 1 {
					w.Errorf("the step has run %d times, and the result of the turn is %s", steps.Load(), text)
				}
			})
		}
	}
}

func TestTimerWithOneAttemptThatHangs(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		trap := w.newTrap(1000)
		block := asHandler(func() error { trap.block(); return nil })
		w.check(cajun.Schedule(w.ctx, seamsv1cajun.NewDeskPid(w.Node(0), "a").Once, w.script(block), cajun.Timer{Name: "t", Every: time.Minute}))
		time.Sleep(5 * abandonTime)

		w.log.Want(w, "cajun timers resume")
		if runs := trap.runs.Load(); runs != 3 {
			w.Errorf("the timer has run %d times", runs)
		}
	})
}
