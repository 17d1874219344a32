package processes

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
)

// The first change of the steps adds version 1. A round with version 0 ends with its old steps.
func TestFirstVersion(t *testing.T) {
	withVersions(t, func(s *versionedOrders) {
		old := func(p *process) error {
			if err := s.step(p, "old", 0); err != nil {
				return err
			}
			p.Sleep("month", time.Minute)
			return p.Continue(wrapperspb.String("next"))
		}
		s.deploy(0, 0, old)
		s.start("")
		s.wantEffects(10*time.Second, "old")

		s.deploy(0, 1, func(p *process) error {
			if p.Version() == 0 {
				return old(p)
			}
			return s.step(p, fmt.Sprint("version ", p.Version(), " ", p.IsNew("x"), " ", s.request), 0)
		})
		s.wantEnded(2*time.Minute, "old, version 1 true next")
	})
}

func TestProcessKeepsItsVersionUntilContinue(t *testing.T) {
	withVersions(t, func(s *versionedOrders) {
		c := func(p *process) error {
			p.Sleep("month", time.Minute)
			if err := s.step(p, fmt.Sprint("version ", p.Version()), 0); err != nil || p.Version() == 2 {
				return err
			}
			return p.Continue(new(wrappedString))
		}
		s.run(c)
		time.Sleep(time.Second)
		s.deploy(1, 2, c)
		s.wantEnded(3*time.Minute, "version 1, version 2")
	})
}

// The second process waits behind the first one, so it has no step when the program changes.
func TestProcessWithoutStepsTakesVersionOfNode(t *testing.T) {
	withVersions(t, func(s *versionedOrders) {
		c := func(p *process) error {
			if err := s.step(p, fmt.Sprint("begin ", p.Version()), 0); err != nil {
				return err
			}
			p.Sleep("month", time.Minute)
			return s.step(p, fmt.Sprint("end ", p.Version()), 0)
		}
		s.run(c)
		s.start("")
		time.Sleep(time.Second)
		s.deploy(1, 2, c)
		s.wantEffects(90*time.Second, "begin 1, end 1, begin 2")
		s.deploy(1, 3, c)
		s.wantEnded(time.Minute, "begin 1, end 1, begin 2, end 2")
	})
}

// The node dies in the first step, and the next program has renamed it without a new version.
func TestForgottenVersionOnlyWaits(t *testing.T) {
	withVersions(t, func(s *versionedOrders) {
		s.options.Retry.MaxAttempts = 2
		s.run(s.stepCode("charge", time.Hour))
		s.wantEffects(time.Second, "charge")

		for range 7 { // more crashes than a process may have
			s.deploy(1, 1, s.stepCode("pay", 0))
			s.wantEffects(2*time.Minute, "charge")
		}
		s.wantWaiting(`it has stored the Step "charge"`, `comes to the Step "pay"`)

		s.deploy(1, 1, s.stepCode("charge", time.Minute))
		s.wantEffects(time.Minute, "charge, charge")
		if p := s.wantOpen(false); p.GetError() != "" {
			s.Errorf("the process goes on with the reason %q", p.GetError())
		}
		s.wantEnded(2*time.Minute, "charge, charge")
	})
}

func TestShorterLoopStops(t *testing.T) {
	withVersions(t, func(s *versionedOrders) {
		loop := func(rounds int) part {
			return func(p *process) error {
				for i := range rounds {
					_ = s.step(p, fmt.Sprint("pay ", i), 0)
					p.Sleep(fmt.Sprint("month ", i), time.Minute)
				}
				return p.Continue(new(wrappedString))
			}
		}
		s.run(loop(12))
		s.wantEffects(90*time.Second, "pay 0, pay 1")
		s.deploy(1, 1, loop(1))
		s.wantEffects(2*time.Minute, "pay 0, pay 1")
		s.wantWaiting(`"pay 1"`, "but the code returns")
	})
}

func TestNodeWithoutTheVersionLeavesProcessWaiting(t *testing.T) {
	withVersions(t, func(s *versionedOrders) {
		s.options.Retry.MaxAttempts = 1
		c := func(p *process) error {
			waitFor(p, "paid", cajun.NoLimit)
			return s.step(p, fmt.Sprint("ship ", p.Version()), 0)
		}
		s.deploy(1, 2, c)
		s.start("")
		time.Sleep(time.Second)

		s.deploy(1, 1, c)
		s.signal("paid")
		s.wantEffects(3*time.Minute, "")
		s.deploy(3, 3, c)
		s.wantEffects(3*time.Minute, "")
		s.wantWaiting()

		s.deploy(2, 3, c)
		s.wantEnded(2*time.Minute, "ship 2")
	})
}

func TestChangedResultTypeStops(t *testing.T) {
	with := func(s *versionedOrders, first func(*process) error) part {
		return func(p *process) error {
			if err := first(p); err != nil {
				return err
			}
			p.Sleep("month", time.Minute)
			return s.step(p, "ship", 0)
		}
	}
	returning := func(result any) part {
		return func(p *process) (err error) {
			switch result := result.(type) {
			case *wrappedString:
				_, err = cajun.Step(p, "price", func(context.Context, string) (*wrappedString, error) { return result, nil })
			case *wrapperspb.BytesValue:
				_, err = cajun.Step(p, "price", func(context.Context, string) (*wrapperspb.BytesValue, error) { return result, nil })
			case int:
				_, err = cajun.Step(p, "price", func(context.Context, string) (int, error) { return result, nil })
			case string:
				_, err = cajun.Step(p, "price", func(context.Context, string) (string, error) { return result, nil })
			}
			return err
		}
	}
	for reason, results := range map[string][2]any{
		"reads it as google.protobuf.BytesValue": {wrapperspb.String("x"), new(wrapperspb.BytesValue)},
		"cannot read it as int":                  {"x", 1},
	} {
		withPlainVersions(t, func(s *versionedOrders) {
			s.run(with(s, returning(results[0])))
			time.Sleep(time.Second)
			s.deploy(1, 1, with(s, returning(results[1])))
			s.wantEffects(2*time.Minute, "")
			s.wantWaiting(`"price"`, reason)
			s.deploy(1, 1, with(s, returning(results[0])))
			s.wantEnded(2*time.Minute, "ship")
		})
	}
}

func TestWithProcessVersion(t *testing.T) {
	withVersions(t, func(s *versionedOrders) {
		c := func(p *process) error {
			p.Sleep("month", time.Minute)
			return s.step(p, fmt.Sprint("version ", p.Version()), 0)
		}
		s.deploy(1, 3, c)
		s.start("")
		time.Sleep(time.Second)
		s.deploy(1, 3, c, cajun.WithProcessVersion(versionedPid.Fulfil, 2))
		s.start("")
		s.wantEnded(3*time.Minute, "version 3, version 2")
	})
}

func TestWithProcessVersionRefuses(t *testing.T) {
	for reason, option := range map[string]cajun.Option{
		"Fulfil, 0): the program has the versions 1 to 3": cajun.WithProcessVersion(versionedPid.Fulfil, 0),
		"Fulfil, 4): the program has the versions 1 to 3": cajun.WithProcessVersion(versionedPid.Fulfil, 4),
		"Quote, 2): the program has the versions 1 to 1":  cajun.WithProcessVersion(versionedPid.Quote, 2),
		"no workflow with the option version":             cajun.WithProcessVersion(versionedPid.Signal, 1),
		"has got a string":                                cajun.WithProcessVersion("Fulfil", 1),
		"has got a <nil>":                                 cajun.WithProcessVersion(nil, 1),
		"has got a func(context.Context":                  cajun.WithProcessVersion(versionedPid{}.Fulfil, 1),
	} {
		if _, err := cajun.Start(t.Context(), option); err == nil || !strings.Contains(err.Error(), reason) {
			t.Errorf("the error is %v, want %q", err, reason)
		}
	}
}

// New code has moved a stored step into a goroutine. The process must wait for the earlier code, instead of becoming a dead letter.
func TestMisuseInPlaceOfStoredStepOnlyWaits(t *testing.T) {
	withVersions(t, func(s *versionedOrders) {
		s.run(s.stepCode("charge", time.Hour))
		time.Sleep(time.Second)
		s.deploy(1, 1, func(p *process) error {
			var g errgroup.Group
			g.Go(func() error { return s.step(p, "charge", 0) })
			return g.Wait()
		})
		s.wantEffects(time.Minute, "charge")
		s.wantWaiting(`it has stored the Step "charge"`, "begins in a goroutine")
	})
}
