package processes

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// This file tests what processes with a version share with the rest of a node.

func TestVersionedCommits(t *testing.T) {
	nothing := func(p *process, name string) error {
		return p.Step(name, func(context.Context, string) error { return nil })
	}
	for name, c := range map[string]struct {
		code part
		most int64
	}{
		"one Step": {func(p *process) error { return nothing(p, "a") }, 2},
		"Steps and Turns": {func(p *process) error {
			return errors.Join(nothing(p, "a"), countingTurn(p, "b", "n"), nothing(p, "c"), countingTurn(p, "d", "n"))
		}, 5},
		"100 Steps at once": {func(p *process) error { return inNumberedBranches(p, 100, nothing) }, 7},
		"100 Turns at once": {func(p *process) error {
			return inNumberedBranches(p, 100, func(p *process, name string) error { return countingTurn(p, name, "n") })
		}, 7},
	} {
		t.Run(name, func(t *testing.T) {
			withPlainVersions(t, func(s *versionedOrders) {
				s.deploy(1, 1, c.code)
				s.signal("warm")
				s.store.delay.Store(int64(time.Millisecond))
				before := s.store.commits.Load()
				s.start("")
				s.wantEnded(time.Second, "")
				got := s.store.commits.Load() - before
				if got > c.most {
					t.Errorf("the process has taken %d commits, want at most %d", got, c.most)
				}
				t.Log(got, "commits")
			})
		})
	}
}

// isStored reports whether the store has the row of a step.
func (s *versionedOrders) isStored(step string) bool {
	s.store.mu.Lock()
	defer s.store.mu.Unlock()
	return slices.ContainsFunc(s.store.rows, func(name string) bool { return strings.HasPrefix(name, "s/") && strings.HasSuffix(name, step) })
}

func TestBeginIsStoredBeforeAttempt(t *testing.T) {
	withVersions(t, func(s *versionedOrders) {
		s.store.delay.Store(int64(10 * time.Millisecond))
		checked := func(p *process, name string) error {
			return p.Step("step "+name, func(context.Context, string) error {
				if !s.isStored("step " + name) {
					s.note(name)
				}
				return nil
			})
		}
		s.run(func(p *process) error {
			return errors.Join(checked(p, "first"), countingTurn(p, "turn", "n"), checked(p, "second"), inNumberedBranches(p, 150, checked))
		})
		s.wantEnded(10*time.Second, "")
	})
}

// The first compensation asks for the deletion, which has to wait for the other one.
func TestDeleteInCompensation(t *testing.T) {
	withVersions(t, func(s *versionedOrders) {
		c := func(p *process) error {
			p.Compensate(s.stepCode("refund", time.Minute))
			p.Compensate(func(p *process) error {
				return p.Turn("delete", func(ctx context.Context, o *order) error { return o.self.Delete(ctx) })
			})
			p.Sleep("month", time.Hour)
			return nil
		}
		s.run(c)
		s.signal("exists")
		s.cancel()
		s.wantEffects(time.Second, "refund")
		if s.signal("").count("exists") != 1 {
			s.Fatal("the actor is deleted before the last compensation")
		}

		s.deploy(1, 1, c)
		s.wantEnded(2*time.Minute, "refund, refund")
		if s.signal("").count("exists") != 0 {
			s.Error("the actor is not deleted")
		}
	})
}

func TestSlowStepsAreListed(t *testing.T) {
	withVersions(t, func(s *versionedOrders) {
		s.run(func(p *process) error {
			return cajun.All(p, "all", 0, s.stepCode("slow", time.Hour), func(p *process) error {
				p.Sleep("asleep", time.Hour)
				return nil
			})
		})
		time.Sleep(2 * time.Minute)
		reply, err := extend.Engine(s.Client()).Admin().ListFailingMessages(s.Context(), new(adminv1.ListFailingMessagesRequest))
		s.Must(err)
		if slow := reply.GetSlowSteps(); len(slow) != 1 || slow[0].GetStep() != "slow" {
			s.Errorf("the slow steps are %v", slow)
		}

		steps := s.wantOpen(false).GetSteps()
		i := slices.IndexFunc(steps, func(step *adminv1.ProcessStep) bool { return step.GetName() == "slow" })
		if i < 0 || steps[i].GetStatus() != adminv1.ProcessStep_STATUS_RUNNING {
			s.Errorf("the steps are %v", steps)
		}
	})
}

// The Quote of b waits for that of c, which waits for a second one of b. c waits in an Await, or in the call of a Step.
func TestVersionedDeadlockIsBroken(t *testing.T) {
	for name, ask := range map[string]func(*process) error{
		"Await": func(p *process) error {
			_, err := cajun.Await(p, "back", versionedOrder(p, "b").Quote, new(wrappedString))
			return err
		},
		"Step": func(p *process) error {
			return p.Step("back", func(ctx context.Context, key string) error {
				_, err := versionedOrder(p, "b").Quote(cajun.WithIdempotencyKey(ctx, key), new(wrappedString))
				return err
			})
		},
	} {
		test := func(s *versionedOrders) {
			s.quote = func(p *process, _ *wrappedString) (*wrappedString, error) {
				if p.Key() == "c" {
					return nil, ask(p)
				}
				return cajun.Await(p, "on", versionedOrder(p, "c").Quote, new(wrappedString))
			}
			s.run(func(p *process) error {
				_, err := cajun.Await(p, "quote", versionedOrder(p, "b").Quote, new(wrappedString))
				return s.step(p, fmt.Sprint("deadlock ", strings.Contains(fmt.Sprint(err), "it is in a deadlock")), 0)
			})
			s.wantEnded(8*time.Minute, "deadlock true")
		}
		t.Run(name, func(t *testing.T) {
			withVersions(t, test)
			t.Run("intercepted", func(t *testing.T) { runVersions(t, test, cajun.WithOutbound(withOwnContext)) })
		})
	}
}

// withOwnContext is an interceptor that ends the context of each call after it.
func withOwnContext(next cajun.Invoker) cajun.Invoker {
	return func(ctx context.Context, call cajun.Call, req proto.Message) (proto.Message, error) {
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		return next(ctx, call, req)
	}
}

// The steps of two branches always overlap, so a move has to hold new ones back. It does so for a bounded time.
func TestVersionedHoldsAreBounded(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		var mu sync.Mutex
		var longest time.Duration
		loop := func(name string, after, takes time.Duration) part {
			return func(p *process) (err error) {
				p.Sleep(name, after)
				var ended time.Time
				for i := 0; err == nil; i++ {
					ended, err = cajun.Step(p, fmt.Sprint(name, i), func(context.Context, string) (time.Time, error) {
						mu.Lock()
						if !ended.IsZero() {
							longest = max(longest, time.Since(ended))
						}
						mu.Unlock()
						time.Sleep(takes)
						return time.Now(), nil
					})
				}
				return err
			}
		}
		kind := &cajun.Kind{Name: "shop.v1.Busy", Home: "tenant", Shards: 256, Delivery: guarantee.ExactlyOnce}
		work := cajun.NewOneWay[*wrappedString](kind, "Work", cajun.MethodOptions{Version: 1, OldestVersion: 1, Timeout: time.Hour})
		c := harness.Start(t, 1, cajun.WithProcessReplay(false), harness.Quiet(),
			cajun.HostWithState(kind, newOrder, cajun.HandleProcess(work, func(p *process, _ *wrappedString) error {
				return cajun.All(p, "all", 0, loop("a", 0, 170*time.Second), loop("b", 85*time.Second, 170*time.Second), loop("c", 0, 10*time.Second))
			})))
		for home := range 4 {
			if err := work.Send(t.Context(), cajun.NewPid(c.Client(), kind, fmt.Sprint("t", home, "/a")), new(wrappedString)); err != nil {
				t.Fatal(err)
			}
		}

		time.Sleep(90 * time.Second)
		c.Add()
		time.Sleep(12 * time.Minute)
		c.Kill(0)
		c.Kill(1)
		time.Sleep(3 * time.Minute)
		mu.Lock()
		defer mu.Unlock()
		if longest < 10*time.Second || longest > 61*time.Second {
			t.Errorf("a step was held for %v", longest)
		}
	})
}

// Each turn of the actor wakes the run, which must not spend all its time looking at its wait.
func TestBusyActorStarvesNoStep(t *testing.T) {
	withVersions(t, func(s *versionedOrders) {
		s.store.delay.Store(int64(20 * time.Millisecond))
		s.quote = func(*process, *wrappedString) (*wrappedString, error) { return new(wrappedString), nil }
		s.run(func(p *process) error {
			p.Sleep("begin", time.Second)
			_, err := cajun.First(p, "first", s.stepCode("work", 0), func(p *process) error {
				waitFor(p, "never", cajun.NoLimit)
				return nil
			})
			return err
		})

		began := time.Now()
		var callers sync.WaitGroup
		defer callers.Wait()
		for range 3 {
			callers.Go(func() {
				for time.Since(began) < 4*time.Second {
					_, _ = s.order().Quote(s.Context(), new(wrappedString))
				}
			})
		}
		s.wantEffects(3*time.Second, "work")
	})
}

func TestDrainKeepsResults(t *testing.T) {
	withVersions(t, func(s *versionedOrders) {
		c := func(p *process) error {
			return errors.Join(s.step(p, "a", 2*time.Second), s.step(p, "b", 2*time.Second))
		}
		s.run(c)
		time.Sleep(time.Second)
		s.Add(s.host(1, 1, c))
		ctx, cancel := context.WithTimeout(s.Context(), time.Minute)
		defer cancel()
		s.Must(s.Node(s.node).Drain(ctx))
		s.wantEnded(time.Minute, "a, b")
	})
}

// Tick answers before its change is stored. But a step must not be stored without the change that it has made or seen.
func TestVersionedWriteBehind(t *testing.T) {
	withVersions(t, func(s *versionedOrders) {
		c := func(p *process) error {
			waitFor(p, "paid", time.Hour)
			err := p.Step("tell", func(ctx context.Context, _ string) error {
				_, err := versionedOrder(p, "b").Tick(ctx, wrapperspb.String("told"))
				return err
			})
			p.Sleep("pause", time.Minute)
			return err
		}
		s.run(c)
		for _, key := range []string{"b", "c"} {
			_, err := versionedOrder(s.Client(), key).Signal(s.Context(), wrapperspb.String("exists"))
			s.Must(err)
		}
		time.Sleep(time.Minute)
		_, err := s.order().Tick(s.Context(), wrapperspb.String("paid"))
		s.Must(err)
		time.Sleep(time.Second)
		_, err = versionedOrder(s.Client(), "c").Tick(s.Context(), wrapperspb.String("lost"))
		s.Must(err)

		s.deploy(1, 1, c)
		s.wantEnded(2*time.Minute, "")
		for key, want := range map[string]int{"a": 1, "b": 2, "c": 1} {
			counters, err := versionedOrder(s.Client(), key).Signal(s.Context(), new(wrappedString))
			if err != nil || len(counters.GetFields()) != want {
				s.Errorf("%s has %v, %v", key, counters, err)
			}
		}
	})
}

// The variable is only set in the run that makes the attempt.
func TestReplayFindsCodeThatReliesOnMemory(t *testing.T) {
	withVersions(t, func(s *versionedOrders) {
		s.run(func(p *process) error {
			hasRun := false
			_ = p.Step("set", func(context.Context, string) error { hasRun = true; return nil })
			return s.step(p, fmt.Sprint(hasRun), 0)
		})
		s.wantEnded(time.Second, fmt.Sprint(strings.HasSuffix(s.Name(), "plain")))
	})
}

// Commits take different times. The attempts must keep the rate all the same, and their order.
func TestQueueKeepsItsRate(t *testing.T) {
	withVersions(t, func(s *versionedOrders) {
		const jobs = 12
		s.options.Queue = &cajun.QueueOptions{AtOnce: 8, Rate: 1, Per: time.Second}
		var begins []time.Time
		s.deploy(1, 1, func(p *process) error {
			s.mu.Lock()
			job := s.request
			s.mu.Unlock()
			return p.Step("call", func(context.Context, string) error {
				s.mu.Lock()
				defer s.mu.Unlock()
				begins = append(begins, time.Now())
				s.effects = append(s.effects, job)
				s.store.delay.Store(int64(len(begins)%3) * int64(40*time.Millisecond))
				return nil
			})
		})
		var want []string
		for i := range jobs {
			want = append(want, fmt.Sprint(i))
			s.start(want[i])
		}

		s.wantEnded(2*jobs*time.Second, strings.Join(want, ", "))
		s.mu.Lock()
		defer s.mu.Unlock()
		for i := 1; i < jobs; i++ {
			if gap := begins[i].Sub(begins[i-1]); gap < time.Second {
				s.Errorf("attempt %d begins %v after the one before", i, gap)
			}
		}
	})
}

func TestPausedQueueHoldsAttemptAfterWait(t *testing.T) {
	withVersions(t, func(s *versionedOrders) {
		s.options.Queue = new(cajun.QueueOptions)
		s.run(func(p *process) error {
			p.Sleep("short", 100*time.Millisecond)
			return s.step(p, "call", 0)
		})
		time.Sleep(50 * time.Millisecond)
		queue := cajun.QueueOf(s.order().Fulfil)
		s.Must(queue.Pause(s.Context()))
		s.wantEffects(time.Minute, "")
		s.Must(queue.Resume(s.Context()))
		s.wantEnded(time.Second, "call")
	})
}

// A simulation repeats each Step and each Turn, and kills the node at each point. Each effect still has one key.
func TestSimulateVersionedProcess(t *testing.T) {
	thorough.Slow(t, "it makes some hundred runs")
	var repeats atomic.Int64
	cajuntest.Simulate(t, func(sim *cajuntest.Sim) {
		var mu sync.Mutex
		keys := make(map[string]int)
		program := new(versionedOrders).host(1, 1, func(p *process) error {
			err := p.Step("charge", func(ctx context.Context, key string) error {
				return sim.Outside(ctx, "bank", func() {
					mu.Lock()
					defer mu.Unlock()
					keys[key]++
					repeats.Add(int64(keys[key] - 1))
				})
			})
			return errors.Join(err, countingTurn(p, "book", "paid"))
		})
		order := versionedOrder(sim.Start(2, program), "a")
		sim.Go("ann", func(ctx context.Context) { _ = order.Fulfil(cajun.WithIdempotencyKey(ctx, "1"), new(wrappedString)) })
		sim.Settle(time.Minute)

		sim.Go("audit", func(ctx context.Context) {
			counters, err := order.Signal(ctx, new(wrappedString))
			mu.Lock()
			defer mu.Unlock()
			if paid := int(counters.GetFields()["paid"].GetNumberValue()); err == nil && (paid != len(keys) || paid > 1) {
				sim.Errorf("the order is paid %d times, with the keys %v", paid, keys)
			}
		})
		sim.Settle(time.Minute)
	})
	if repeats.Load() == 0 {
		t.Error("the simulation has never repeated the step")
	}
}
