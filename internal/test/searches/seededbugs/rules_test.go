package seededbugs

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	pids "github.com/cajun-go/cajun/internal/test/support/gen/mistakes/v1/mistakesv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/simtest"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/state/memstate"
)

func wantTexts(t *testing.T, output string, texts ...string) {
	t.Helper()
	for _, text := range texts {
		if !strings.Contains(output, text) {
			t.Errorf("the output lacks %q:\n%s", text, output)
		}
	}
}

// change starts a cluster of things, and a user that changes one.
func change(s *cajuntest.Sim, run handler) {
	client := s.Start(1, things(run))
	s.Go("ann", func(ctx context.Context) { _, _ = pids.NewThingPid(client, "a").Change(ctx, &value{}) })
}

type ticking struct{ *thing }

func (ticking) OnActivate(context.Context) error {
	go func() {
		for range time.Tick(time.Second) {
		}
	}()
	return nil
}

// TestFailures checks the reports of runs that fail in other ways than by a check of their scenario.
func TestFailures(t *testing.T) {
	for _, c := range []struct {
		name, plan string
		run        func(*cajuntest.Sim)
		want       []string
	}{
		{"PanicOfScenario", "1", func(*cajuntest.Sim) { panic("oh") }, []string{"panic: oh", "rules_test.go"}},
		{"PanicOfUser", "1", func(s *cajuntest.Sim) {
			s.Start(1)
			s.Go("ann", func(context.Context) { panic("oh") })
		}, []string{"panic: oh"}},
		{"PanicOfHandler", "1", func(s *cajuntest.Sim) {
			change(s, func(context.Context, *thing, *value) error { panic("oh") })
		}, []string{"panic: oh", "rules_test.go", "Thing/a.Change{}"}},
		{"Leak", "1", func(s *cajuntest.Sim) {
			client := s.Start(1, pids.HostThing(func(_ *cajun.Self, s *value) (ticking, error) { return ticking{&thing{state: s}}, nil }))
			wantState(s, pids.NewThingPid(client, "a"), &value{})
		}, []string{"goroutines outlive the run", "ticking.OnActivate"}},
		{"UserHangs", "1", func(s *cajuntest.Sim) {
			s.Start(1)
			s.Go("ann", func(context.Context) { <-make(chan int) })
		}, []string{"the user ann has not returned", "chan receive", "rules_test.go"}},
		{"ScenarioHangsBesidePoller", "1", func(s *cajuntest.Sim) {
			s.Start(1)
			s.Worker("relay", func(ctx context.Context) {
				for ; ; s.Sleep(ctx, 10*time.Minute) {
					_ = s.Outside(ctx, "fetch", func() {})
				}
			})
			<-make(chan int)
		}, []string{"nothing has happened", "the scenario has not returned"}},
		{"ProcessHangs", "1", func(s *cajuntest.Sim) {
			fulfil(s, s.Start(1, orders(func(*process) error { return <-make(chan error) })))
		}, []string{"Order/17.Fulfil still fails", "has been outside of steps for 1m0s"}},
		{"ProcessHangsBesidePoller", "1", func(s *cajuntest.Sim) {
			fulfil(s, s.Start(1, orders(func(*process) error { return <-make(chan error) })))
			s.Worker("relay", func(ctx context.Context) {
				for ; ; s.Sleep(ctx, time.Second) {
					_ = s.Outside(ctx, "fetch", func() {})
				}
			})
		}, []string{"work of Order/17 has been due", "a goroutine in chan receive"}},
		{"DeadLetter", "1", func(s *cajuntest.Sim) {
			fulfil(s, s.Start(1, orders(func(*process) error { return cajun.Final(errors.New("declined")) })))
		}, []string{"Order/17.Fulfil is a dead letter", "declined", "AllowDeadLetters"}},
		{"FailingStep", "1", func(s *cajuntest.Sim) {
			fulfil(s, s.Start(1, orders(func(p *process) error {
				return p.Step("pay", func(context.Context, string) error { return errors.New("no card") })
			})))
		}, []string{"Order/17.Fulfil still fails", "step Order/17 pay fails: no card"}},
		{"FailingMessage", "1", func(s *cajuntest.Sim) {
			change(s, func(ctx context.Context, a *thing, r *value) error {
				a.state.Number++
				if a.self.Key() == "a" {
					return errors.Join(a.rows.Log.Append(ctx, &value{Text: "sent"}), a.pid("b").Tell(ctx, r))
				}
				return errors.New("not now")
			})
			s.Log("a note")
		}, []string{"Thing/b.Tell still fails", "Thing/b is rolled back", `Thing/a stores in log: {text:"sent" number:1}`, "a note"}},
		{"FailingWithLongPauses", "1", func(s *cajuntest.Sim) {
			fulfil(s, s.Start(1, orders(func(p *process) error {
				return p.Step("pay", func(context.Context, string) error { return cajun.RetryIn(errors.New("no card"), time.Hour) })
			})))
		}, []string{"Order/17.Fulfil still fails"}},
		{"AfterSettle", "1", func(s *cajuntest.Sim) {
			client := s.Start(1, orders(func(*process) error { return cajun.Final(errors.New("declined")) }))
			s.Settle(0)
			must(s, pids.NewOrderPid(client, "17").Fulfil(s.Context(), &value{}))
		}, []string{"is a dead letter"}},
		{"IgnoredContext", "1", func(s *cajuntest.Sim) {
			change(s, func(context.Context, *thing, *value) error { return <-make(chan error) })
		}, []string{"Thing/a.Change still runs 1m0s after its deadline", "rules_test.go"}},
		{"PollsAfterFailure", "1", func(s *cajuntest.Sim) {
			fulfil(s, s.Start(1, orders(func(*process) error { panic("oh") })))
			for {
				s.Sleep(s.Context(), time.Second)
			}
		}, []string{"panic: oh"}},
		{"FailNow", "1", func(s *cajuntest.Sim) { s.FailNow(); panic("goes on") }, []string{"rules_test.go", "the scenario has failed"}},
		{"Cleanup", "1", func(s *cajuntest.Sim) { s.Cleanup(func() { s.Error("a call is missing") }) }, []string{"a call is missing"}},
		{"OwnStore", "1", func(s *cajuntest.Sim) { s.Start(1, cajun.WithState(memstate.New())) }, []string{"a simulation has its own stores"}},
		{"LeftOut", "1; undo at start#1", func(s *cajuntest.Sim) { s.LeaveOut("undo"); s.Start(1) }, []string{"has not reached the fault"}},
		{"LongLease", "1", func(s *cajuntest.Sim) { s.Start(1, cajun.WithLeaseTTL(20*time.Second)) },
			[]string{"cannot try the fault pause", "at most 19s"}},
		{"UnknownLeftOut", "1", func(s *cajuntest.Sim) { s.LeaveOut("rain") }, []string{"with one of [evict"}},
		{"SettleFirst", "1", func(s *cajuntest.Sim) { s.Settle(0) }, []string{"call Start before Settle"}},
		{"NotReached", "1; kill at step Order/17 pay ends#1", func(s *cajuntest.Sim) { change(s, adding) },
			[]string{`has not reached the fault "kill at step Order/17 pay ends#1"`}},
		{"UnknownFault", "1; murder at start#1", nil, []string{"write FAULT at POINT#COUNT"}},
		{"NoSeed", "kill at start#1", nil, []string{"does not begin with a seed"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			output, failed := simtest.Output(t, func(t *testing.T) { cajuntest.Replay(t, c.plan, c.run) })
			wantTexts(t, output, c.want...)
			if !failed || strings.Contains(output, "goes on") {
				t.Errorf("the run has gone on:\n%s", output)
			}
		})
	}
}

func TestInBubble(t *testing.T) {
	output, _ := simtest.Output(t, func(t *testing.T) {
		bubble.Test(t, func(t *testing.T) { cajuntest.Simulate(t, func(*cajuntest.Sim) {}) })
	})
	wantTexts(t, output, "call Simulate outside of synctest.Test")
}

func TestFailureThroughT(t *testing.T) {
	output, _ := simtest.Output(t, func(t *testing.T) { cajuntest.Simulate(t, func(*cajuntest.Sim) { t.Error("oh") }) })
	wantTexts(t, output, "run 1, without faults: the test has failed during this run", "/internal/test/searches/seededbugs -run '^TestFailureThroughT$'")
}

func TestTooLong(t *testing.T) {
	thorough.Only(t, "its runs take seconds")
	output, _ := simtest.Output(t, func(t *testing.T) {
		cajuntest.Simulate(t, func(s *cajuntest.Sim) {
			client := s.Start(1, things(adding))
			for i := range 50 {
				s.Go(fmt.Sprint("user ", i), func(ctx context.Context) { must(s, second(pids.NewThingPid(client, "a").Get(ctx, &value{}))) })
				time.Sleep(time.Minute)
			}
		})
	})
	wantTexts(t, output, "too long for a search")
}

// TestEndlessPoll lets a user wait for something that never happens.
func TestEndlessPoll(t *testing.T) {
	thorough.Only(t, "its run takes seconds")
	report := simtest.Search(t, func(s *cajuntest.Sim) {
		s.Start(1)
		s.Go("ann", func(ctx context.Context) {
			for {
				s.Sleep(ctx, time.Second)
			}
		})
	})
	wantTexts(t, report.Text, "calls of Sleep, and the user ann has not returned", "rules_test.go")
}

func TestWithoutStart(t *testing.T) {
	output, _ := simtest.Output(t, func(t *testing.T) { cajuntest.Simulate(t, func(*cajuntest.Sim) {}) })
	wantTexts(t, output, "has not called Start")
}

// TestStandingTime lets a fake hold a mutex during its call.
func TestStandingTime(t *testing.T) {
	thorough.Only(t, "it waits for the watchdog in real time")
	report := simtest.Search(t, func(s *cajuntest.Sim) {
		var mu sync.Mutex
		s.Start(1)
		for range 2 {
			s.Go("ann", func(ctx context.Context) {
				mu.Lock()
				defer mu.Unlock()
				_ = s.Outside(ctx, "mail", func() {})
			})
		}
	})
	wantTexts(t, report.Text, "the time of the simulation stands still", "sync.Mutex.Lock", "rules_test.go")
}

// TestChance checks the report of a failure that no plan repeats each time.
func TestChance(t *testing.T) {
	thorough.Slow(t, "a search takes seconds")
	runs := 0
	report := simtest.Search(t, func(s *cajuntest.Sim) {
		runs++
		if runs%2 == 0 {
			s.Error("by chance")
		}
		change(s, adding)
	})
	wantTexts(t, report.Text, "came back in 10 of 20 runs", "-count=")
}

// TestBudget checks that a long scenario says what it leaves out, and that its last method still gets faults.
func TestBudget(t *testing.T) {
	thorough.Only(t, "a search takes seconds")
	output, failed := simtest.Output(t, func(t *testing.T) {
		cajuntest.Simulate(t, func(s *cajuntest.Sim) {
			a := pids.NewThingPid(s.Start(1, things(adding)), "a")
			for range 300 {
				must(s, second(a.Change(s.Context(), &value{})))
			}
			must(s, a.Tell(s.Context(), &value{}))
		})
	}, "-cajun.plans")
	wantTexts(t, output, "The run budget was too small", "kill at Thing/a.Tell returns#1")
	if failed {
		t.Error(output)
	}
}

// TestKilledNodeHasNoEffects lets a step go on after the kill of its node.
func TestKilledNodeHasNoEffects(t *testing.T) {
	cajuntest.Replay(t, "1; kill at stored Thing/a#1", func(s *cajuntest.Sim) {
		var attempts atomic.Int32
		mails := 0
		client := s.Start(1, things(adding), orders(func(p *process) error {
			return p.Step("mail", func(ctx context.Context, _ string) error {
				attempts.Add(1)
				time.Sleep(time.Second)
				return s.Outside(context.WithoutCancel(ctx), "mail", func() { mails++ })
			})
		}))
		fulfil(s, client)
		time.Sleep(500 * time.Millisecond)
		must(s, second(pids.NewThingPid(client, "a").Change(s.Context(), &value{})))
		s.Settle(0)
		if attempts.Load() != 2 || mails != 1 {
			s.Errorf("%d attempts have sent %d mails, want 2 and 1", attempts.Load(), mails)
		}
	})
}

// TestCrashEndsSleep checks that no goroutine of a worker goes on after its crash.
func TestCrashEndsSleep(t *testing.T) {
	cajuntest.Replay(t, "1; crash at consumer has called outside fetch#1", func(s *cajuntest.Sim) {
		s.Start(1)
		var commits atomic.Int32
		s.Worker("consumer", func(ctx context.Context) {
			var all sync.WaitGroup
			all.Go(func() { s.Sleep(ctx, time.Minute); commits.Add(1) })
			must(s, s.Outside(ctx, "fetch", func() {}))
			all.Wait()
		})
		s.Settle(0)
		if commits.Load() != 1 {
			s.Errorf("%d lives of the worker have come to their end", commits.Load())
		}
	})
}

// TestTimeWaitsForFaults checks that a pause of seconds does not delay a process by the days that pass meanwhile.
func TestTimeWaitsForFaults(t *testing.T) {
	cajuntest.Replay(t, "1; pause at step Order/17 day 1 begins#1", func(s *cajuntest.Sim) {
		var times []time.Time
		client := s.Start(3, orders(func(p *process) error {
			for day := range 3 {
				if err := p.Step(fmt.Sprint("day ", day), func(ctx context.Context, _ string) error {
					return s.Outside(ctx, "mail", func() { times = append(times, s.Now()) })
				}); err != nil {
					return err
				}
				p.Sleep(fmt.Sprint("night ", day), 24*time.Hour)
			}
			return nil
		}))
		began := s.Now()
		s.Go("ann", func(ctx context.Context) { // it waits for days, which Settle lets pass
			must(s, second(pids.NewOrderPid(client, "17").Quote(ctx, &value{})))
		})
		s.Settle(30 * 24 * time.Hour)
		if late := times[len(times)-1].Sub(began) - 48*time.Hour; late < 0 || late > time.Minute {
			s.Errorf("the last mail is late by %v", late)
		}
	})
}

// TestSleep checks that users wake in the order of their times, and after the work that is due.
func TestSleep(t *testing.T) {
	cajuntest.Replay(t, "1", func(s *cajuntest.Sim) {
		a := pids.NewThingPid(s.Start(1, things(adding)), "a")
		began := s.Now()
		must(s, cajun.Schedule(s.Context(), a.Tell, &value{}, cajun.Timer{Name: "t", After: 24 * time.Hour, Every: 24 * time.Hour}))
		for days := range int64(4) {
			s.Go(fmt.Sprint("user ", days), func(ctx context.Context) {
				d := time.Duration(days)*24*time.Hour + time.Second
				s.Sleep(ctx, d)
				if s.Now().Sub(began) < d || s.Now().Sub(began) > d+time.Second {
					s.Errorf("Sleep(%v) has returned after %v", d, s.Now().Sub(began))
				}
				wantState(s, a, &value{Number: days})
			})
		}
	})
}

// TestAllowedAndLogged checks that a scenario can expect a dead letter, and that a logger of the program still gets its lines.
func TestAllowedAndLogged(t *testing.T) {
	var log strings.Builder
	cajuntest.Replay(t, "1", func(s *cajuntest.Sim) {
		s.AllowDeadLetters(pids.OrderKind)
		fulfil(s, s.Start(1, cajun.WithLogger(slog.New(slog.NewTextHandler(&log, nil))),
			orders(func(*process) error { return cajun.Final(errors.New("declined")) })))
	})
	wantTexts(t, log.String(), "dead letter")
}

// TestOddKeys checks that a plan and its command can name each key.
func TestOddKeys(t *testing.T) {
	thorough.Slow(t, "a search takes seconds")
	report := simtest.Find(t, func(s *cajuntest.Sim) { numberInvoices(s, false, "a; b#1 at 'c'\n*") })
	wantTexts(t, report.Plan, "Thing/a%3B b#1 at %27c%27%0A%2A.Change")
}

// TestShrinking has a failure that needs two faults, and another one in each later run with fewer. The report must be that of the first one.
func TestShrinking(t *testing.T) {
	thorough.Slow(t, "a search takes seconds")
	isFound := false
	report := simtest.Search(t, func(s *cajuntest.Sim) {
		s.Start(1)
		failed := 0
		for range 2 {
			if s.Outside(s.Context(), "mail", func() {}) != nil {
				failed++
			}
		}
		if failed == 2 {
			isFound = true
			s.Fatal("both have failed")
		} else if isFound {
			s.Fatal("another failure")
		}
	})
	wantTexts(t, report.Text, "both have failed")
	if strings.Count(report.Plan, ";") != 2 {
		t.Errorf("the plan is %q", report.Plan)
	}
}
