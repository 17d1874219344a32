package processes

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
)

// The losers of a First are undone whatever its winner returns. So their compensations do not handle the winner's error, as those of the
// other branches of an All do.
func TestErrorBesideUndoneBranch(t *testing.T) {
	for name, c := range map[string]struct {
		group  func(p *process, branches ...part) error
		isDead bool
	}{
		"First": {func(p *process, branches ...part) error {
			_, err := cajun.First(p, "group", branches...)
			return err
		}, true},
		"All": {func(p *process, branches ...part) error { return cajun.All(p, "group", 0, branches...) }, false},
	} {
		t.Run(name, func(t *testing.T) {
			withVersions(t, func(s *versionedOrders) {
				rival := func(p *process) error {
					p.Compensate(s.stepCode("undo rival", 0))
					return s.step(p, "rival", time.Minute)
				}
				failing := func(p *process) error {
					p.Sleep("pause", time.Second)
					return p.Step("check", func(context.Context, string) error { return cajun.Final(errors.New("declined")) })
				}
				s.run(func(p *process) error { return c.group(p, rival, failing) })

				if !c.isDead {
					s.wantEnded(time.Minute, "rival, undo rival")
					return
				}
				s.wantEffects(time.Minute, "rival, undo rival")
				s.wantOpen(true, "declined")
			})
		})
	}
}

// bid is a branch that assigns the result of a Turn to a variable of the code around it.
func bid(name string, offer *string) part {
	return func(p *process) (err error) {
		*offer, err = cajun.Turn(p, name, func(_ context.Context, o *order) (string, error) {
			o.add(name)
			return name, nil
		})
		return err
	}
}

// All Turns are stored before the first one returns. The replay after the crash has to withhold the same results.
func TestLoserKeepsVariableOfWinner(t *testing.T) {
	withVersions(t, func(s *versionedOrders) {
		names := []string{"a", "b", "c"}
		c := func(p *process) error {
			var offer string
			nested := func(p *process) error {
				p.Compensate(s.stepCode("withdraw", 0))
				return cajun.All(p, "nested", 0, bid("c", &offer), func(p *process) error { p.Sleep("slow", time.Hour); return nil })
			}
			winner, _ := cajun.First(p, "offers", bid("a", &offer), bid("b", &offer), nested)
			_ = s.step(p, fmt.Sprint("buy ", offer == names[winner]), 0)
			p.Sleep("delivery", time.Minute)
			return s.step(p, fmt.Sprint("pay ", offer == names[winner]), 0)
		}
		s.run(c)
		s.wantEffects(time.Second, "withdraw, buy true")
		s.deploy(1, 1, c)
		s.wantEnded(time.Hour, "withdraw, buy true, pay true")
		if o := s.signal(""); o.count("a")*o.count("b")*o.count("c") != 1 {
			s.Errorf("the counters are %v", o.state)
		}
	})
}

// Both children reply before they learn of the decision.
func TestLateChildKeepsVariableOfWinner(t *testing.T) {
	withVersions(t, func(s *versionedOrders) {
		s.quote = func(p *process, _ *wrappedString) (*wrappedString, error) { return &wrappedString{Value: p.Key()}, nil }
		keys := []string{"b", "c"}
		s.run(func(p *process) error {
			var reply *wrappedString
			ask := func(key string) part {
				return func(p *process) (err error) {
					reply, err = cajun.Await(p, key, versionedOrder(p, key).Quote, new(wrappedString))
					return err
				}
			}
			winner, _ := cajun.First(p, "quotes", ask("b"), ask("c"))
			return s.step(p, fmt.Sprint("buy ", reply.GetValue() == keys[winner]), 0)
		})
		s.wantEnded(time.Minute, "buy true")
	})
}

// After the Resend, the loser wins with the result that it has not got before. Its Turn does not run again.
func TestResendGivesLoserItsResult(t *testing.T) {
	withVersions(t, func(s *versionedOrders) {
		var isFixed atomic.Bool
		s.run(func(p *process) error {
			var offer string
			err := s.declines(p, "check", &isFixed)
			rival := bid("a", &offer)
			if err == nil {
				rival = func(p *process) error { p.Sleep("slow", time.Hour); return nil }
			}
			_, _ = cajun.First(p, "offers", rival, bid("b", &offer))
			return errors.Join(err, s.step(p, "buy "+offer, 0))
		})
		time.Sleep(time.Minute)
		s.wantOpen(true, "declined")

		isFixed.Store(true)
		s.Must(s.resend())
		time.Sleep(time.Minute)
		if o := s.signal(""); o.count("b") != 1 || !slices.Contains(s.effectsSoFar(), "buy b") || len(s.processes()) > 0 {
			s.Errorf("the counters are %v, and the effects %q", o.state, s.effectsSoFar())
		}
	})
}

func (s *versionedOrders) effectsSoFar() []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.effects)
}
