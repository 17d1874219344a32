package processes

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/seed"
)

func TestVersionedRefusals(t *testing.T) {
	const elsewhere = `"inner" begins in a goroutine of the program, or inside of a step`
	for name, c := range map[string]struct {
		code   func(*versionedOrders, *process) error
		reason string
	}{
		"goroutine": {func(s *versionedOrders, p *process) error {
			var g errgroup.Group
			g.Go(func() error { return s.step(p, "inner", 0) })
			_ = g.Wait()
			return s.step(p, "fallback", 0)
		}, elsewhere},
		"step": {func(s *versionedOrders, p *process) error {
			_ = p.Step("outer", func(context.Context, string) error { _ = s.step(p, "inner", 0); return nil })
			return s.step(p, "next", 0)
		}, elsewhere},
		"turn": {func(s *versionedOrders, p *process) error {
			return p.Turn("outer", func(_ context.Context, o *order) error {
				o.add("changed")
				_ = s.step(p, "inner", 0)
				return nil
			})
		}, elsewhere},
		"panic": {func(s *versionedOrders, p *process) error {
			defer s.stepCode("inner", 0)(p)
			panic("boom")
		}, `"inner" is in a deferred function`},
		"name": {func(s *versionedOrders, p *process) error {
			p.Sleep("twice", 0)
			return s.step(p, "twice", 0)
		}, `two steps have the name "twice"`},
	} {
		t.Run(name, func(t *testing.T) {
			withVersions(t, func(s *versionedOrders) {
				s.run(func(p *process) error { return c.code(s, p) })
				s.wantEffects(time.Second, "")
				s.wantOpen(true, c.reason)
				if s.signal("").count("changed") != 0 {
					s.Error("the turn around a refused step is stored")
				}
			})
		})
	}
}

// A test cluster refuses the step as soon as the process waits. Other nodes can do so only when it is cancelled.
func TestDeferredStepIsRefused(t *testing.T) {
	withVersions(t, func(s *versionedOrders) {
		s.run(func(p *process) error {
			defer s.stepCode("clean up", 0)(p)
			p.Sleep("month", time.Hour)
			return nil
		})
		time.Sleep(time.Second)
		if strings.HasSuffix(s.Name(), "plain") {
			s.wantWaiting()
			s.cancel()
		}
		s.wantEffects(time.Second, "")
		s.wantOpen(true, `"clean up" is in a deferred function`)
	})
}

func TestBranchesThatWaitForEachOtherFail(t *testing.T) {
	withPlainVersions(t, func(s *versionedOrders) {
		s.options.Retry.MaxAttempts = 1
		release := make(chan struct{})
		defer close(release)
		s.run(func(p *process) error {
			return cajun.All(p, "all", 0, s.stepCode("first", 0), func(*process) error { <-release; return nil })
		})
		s.wantEffects(2*time.Minute, "")
		s.wantOpen(true, "outside of steps for 1m0s")
	})
}

// Branches append to one list without a lock. Each run finds the same list, although the steps have ended in a random order.
func TestBranchesKeepTheirOrder(t *testing.T) {
	withVersions(t, func(s *versionedOrders) {
		random := seed.For(s.TB)
		var first atomic.Value
		c := func(p *process) error {
			var arrived []string
			_ = inNumberedBranches(p, 40, func(p *process, name string) error {
				err := p.Step(name, func(context.Context, string) error {
					time.Sleep(random.Below(3 * time.Microsecond))
					return nil
				})
				arrived = append(arrived, name)
				return err
			})
			list := fmt.Sprint(arrived)
			if !first.CompareAndSwap(nil, list) && first.Load() != list {
				s.Errorf("the list is %s, and was %s", list, first.Load())
			}
			p.Sleep("pause", time.Minute)
			return s.step(p, "end", 0)
		}
		s.run(c)
		time.Sleep(time.Second)
		s.deploy(1, 1, c)
		s.wantEnded(2*time.Minute, "end")
	})
}

func TestVersionedRetries(t *testing.T) {
	withVersions(t, func(s *versionedOrders) {
		s.run(func(p *process) error {
			flaky := func(p *process) error {
				return p.Step("flaky", func(ctx context.Context, _ string) error {
					n := cajun.AttemptFrom(ctx).Number
					s.note(fmt.Sprint("attempt ", n))
					if n < 4 {
						return errors.New("busy")
					}
					return nil
				})
			}
			// The first retries come beside the other step, and the last one in a new run.
			return cajun.All(p, "all", 0, flaky, func(p *process) error {
				return p.Step("slow", func(context.Context, string) error { time.Sleep(2 * time.Second); return nil })
			})
		})
		s.wantEnded(time.Minute, "attempt 1, attempt 2, attempt 3, attempt 4")
	})
}

func TestVersionedTimeLimit(t *testing.T) {
	withVersions(t, func(s *versionedOrders) {
		s.run(func(p *process) error {
			index, err := cajun.First(p, "first", s.stepCode("slow", time.Hour), func(p *process) error {
				p.Sleep("limit", time.Minute)
				return nil
			})
			if err != nil {
				return err
			}
			return s.step(p, fmt.Sprint("winner ", index), 0)
		})
		s.wantEnded(61*time.Second, "slow, winner 1")
	})
}

func TestCancellationCompensates(t *testing.T) {
	withVersions(t, func(s *versionedOrders) {
		c := func(p *process) error {
			p.Compensate(s.stepCode("refund", time.Minute))
			if err := s.step(p, "charge", 0); err != nil {
				return err
			}
			return cajun.All(p, "all", 0, func(p *process) error {
				p.Compensate(s.stepCode("recall", 0))
				return s.step(p, "ship", time.Hour)
			}, func(p *process) error {
				waitFor(p, "never", cajun.NoLimit)
				return s.step(p, "never reached", 0)
			})
		}
		s.run(c)
		time.Sleep(time.Second)
		s.cancel()
		s.wantEffects(time.Second, "charge, ship, recall, refund")
		s.deploy(1, 1, c)
		s.wantEnded(2*time.Minute, "charge, ship, recall, refund, refund")
	})
}

// Both Turns share a commit. The code of the loser has to get its result, or else it would add no compensation.
func TestStoredTurnAlwaysReturns(t *testing.T) {
	withVersions(t, func(s *versionedOrders) {
		book := func(name string) part {
			return func(p *process) error {
				if err := countingTurn(p, name, "booked"); err != nil {
					return err
				}
				p.Compensate(func(p *process) error { return countingTurn(p, "undo "+name, "undone") })
				return nil
			}
		}
		s.run(func(p *process) error {
			_, err := cajun.First(p, "first", book("a"), book("b"))
			return err
		})
		s.wantEnded(time.Second, "")
		if o := s.signal(""); o.count("booked") != 2 || o.count("undone") != 1 {
			s.Errorf("the counters are %v", o.state)
		}
	})
}

// The wait gets its condition from a search, because the node has not run the process.
func TestWaitEndsAfterCrash(t *testing.T) {
	withVersions(t, func(s *versionedOrders) {
		c := func(p *process) error {
			return inNumberedBranches(p, 3, func(p *process, name string) error {
				return s.step(p, fmt.Sprint(name, " ", waitFor(p, name, time.Hour)), 0)
			})
		}
		s.run(c)
		s.signal("1")
		s.wantEffects(time.Second, "1 true")
		s.deploy(1, 1, c)
		s.signal("2")
		s.wantEffects(time.Second, "1 true, 2 true")
		s.wantEnded(time.Hour, "1 true, 2 true, 0 false")
	})
}

func TestVersionedChildren(t *testing.T) {
	withVersions(t, func(s *versionedOrders) {
		s.quote = func(p *process, req *wrappedString) (*wrappedString, error) {
			if req.GetValue() == "slow" {
				p.Compensate(s.stepCode("undo child", time.Minute))
				p.Sleep("long", time.Hour)
			}
			return wrapperspb.String("reply of " + p.Key()), nil
		}
		s.run(func(p *process) error {
			reply, err := cajun.Await(p, "quick", versionedOrder(p, "b").Quote, new(wrappedString))
			if err != nil {
				return err
			}
			p.Compensate(s.stepCode("undo parent", 0))
			_ = s.step(p, reply.GetValue(), 0)
			_, err = cajun.Await(p, "slow", versionedOrder(p, "c").Quote, wrapperspb.String("slow"))
			return err
		})
		time.Sleep(time.Second)
		s.cancel()
		s.wantEffects(time.Second, "reply of b, undo child")
		s.wantEnded(time.Minute, "reply of b, undo child, undo parent")
	})
}

func TestVersionedLargeValues(t *testing.T) {
	withVersions(t, func(s *versionedOrders) {
		large := strings.Repeat("x", 300<<10)
		c := func(p *process) error {
			result, err := cajun.Step(p, "fetch", func(context.Context, string) (string, error) { return large, nil })
			if err != nil {
				return err
			}
			p.Sleep("pause", time.Minute)
			_ = s.step(p, fmt.Sprint(len(s.request), " ", result == large), 0)
			if s.request == large {
				return p.Continue(wrapperspb.String(large + "x"))
			}
			return nil
		}
		s.deploy(1, 1, c)
		s.start(large)
		time.Sleep(time.Second)
		s.deploy(1, 1, c)
		s.wantEnded(3*time.Minute, "307200 true, 307201 true")
	})
}

// The stored error lacks the value that the step asks for. So the step must not go on with the answer false.
func TestStepDoesNotGoOnWithWrongAnswer(t *testing.T) {
	withVersions(t, func(s *versionedOrders) {
		s.run(func(p *process) error {
			err := p.Step("open", func(context.Context, string) error {
				return cajun.Final(&fs.PathError{Op: "open", Path: "a", Err: fs.ErrNotExist})
			})
			return p.Step("ask", func(context.Context, string) error {
				_, ok := errors.AsType[*fs.PathError](err)
				s.note(fmt.Sprint(ok))
				return nil
			})
		})
		s.wantEffects(time.Second, "")
		s.wantOpen(true, "could not be stored")
	})
}

// The node dies twice in the code behind a step. The second run stores the result before that code.
func TestResultIsStoredFirstAfterCrash(t *testing.T) {
	withPlainVersions(t, func(s *versionedOrders) {
		passed, killed := make(chan struct{}), make(chan struct{})
		var runs atomic.Int32
		c := func(p *process) error {
			err := s.step(p, "charge", 0)
			if runs.Add(1) <= 2 {
				passed <- struct{}{}
				<-killed
			}
			return err
		}
		s.run(c)
		for range 2 {
			<-passed
			s.Kill(s.node)
			killed <- struct{}{}
			s.Restart(s.node)
		}
		s.wantEnded(time.Minute, "charge, charge")
	})
}

// An idle run ends, but its deferred functions do not run while the condition of its Wait stays registered.
func TestIdleRunKeepsCondition(t *testing.T) {
	withVersions(t, func(s *versionedOrders) {
		s.deploy(1, 1, func(p *process) error {
			needed := map[string]bool{"ann": true, "bob": true}
			defer clear(needed)
			cajun.Wait(p, "approved", 24*time.Hour, func(o *order) (bool, bool) {
				for name := range needed {
					if o.count(name) == 0 {
						return false, false
					}
				}
				return true, true
			})
			return s.step(p, "pay", 0)
		})
		s.start("")
		time.Sleep(time.Second)
		s.signal("ann")
		s.wantEffects(time.Minute, "")
		s.signal("bob")
		s.wantEnded(time.Minute, "pay")
	})
}
