package processes

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
)

// resend resends the only dead letter.
func (s *versionedOrders) resend() error {
	s.Helper()
	for letter, err := range s.Node(s.node).DeadLetters(s.Context(), versionedKind.Name) {
		s.Must(err)
		return s.Node(s.node).Resend(s.Context(), letter)
	}
	return errors.New("there is no dead letter")
}

// resendAll resends all dead letters as the command does. The client has no actors, so their refusals come from another node.
func (s *versionedOrders) resendAll(inPages bool) (pages int, _ error) {
	request := &adminv1.ResendDeadLettersRequest{Selection: &adminv1.DeadLetterSelection{Kind: versionedKind.Name}, InPages: inPages}
	for {
		reply, err := extend.Engine(s.Client()).Admin().ResendDeadLetters(s.Context(), request)
		pages++
		request.PageToken = reply.GetNextPageToken()
		if err != nil || request.PageToken == "" {
			return pages, err
		}
	}
}

// declines is a Step that has a final error until it is fixed, and its effect after that.
func (s *versionedOrders) declines(p *process, name string, isFixed *atomic.Bool) error {
	return p.Step(name, func(context.Context, string) error {
		if !isFixed.Load() {
			return cajun.Final(errors.New("declined"))
		}
		s.note(name)
		return nil
	})
}

// failsBesideUndoneLoser is a First whose winner has a final error, and whose loser has compensated.
func (s *versionedOrders) failsBesideUndoneLoser(p *process, isFixed *atomic.Bool) error {
	_, err := cajun.First(p, "group", func(p *process) error {
		p.Compensate(s.stepCode("undo rival", 0))
		return s.step(p, "rival", time.Minute)
	}, func(p *process) error {
		p.Sleep("pause", time.Second)
		return s.declines(p, "check", isFixed)
	})
	return err
}

// The branches keep their errors in a variable, so the later ones begin after the error.
func TestResendKeepsStepsOfOtherBranches(t *testing.T) {
	withVersions(t, func(s *versionedOrders) {
		var isFixed atomic.Bool
		s.deploy(1, 1, func(p *process) error {
			var failure error
			branches := []part{func(p *process) error {
				failure = s.declines(p, "mail 0", &isFixed)
				return nil
			}}
			for i := range 3 {
				branches = append(branches, s.stepCode(fmt.Sprint("mail ", i+1), 0))
			}
			err := cajun.All(p, "all", 1, branches...)
			return errors.Join(err, failure)
		})
		s.start("")
		s.wantEffects(time.Minute, "mail 1, mail 2, mail 3")
		s.Must(s.resend())
		s.wantEffects(time.Minute, "mail 1, mail 2, mail 3")

		isFixed.Store(true)
		s.Must(s.resend())
		s.wantEnded(time.Hour, "mail 1, mail 2, mail 3, mail 0")
	})
}

// Steps that have succeeded since the error keep their results: in its branch, beside it at any depth, and behind its group.
func TestResendRepeatsOnlyTheFailedStep(t *testing.T) {
	withVersions(t, func(s *versionedOrders) {
		var isFixed atomic.Bool
		large := strings.Repeat("x", 1<<18)
		s.run(func(p *process) error {
			var failure error
			var result string
			failing := func(p *process) error {
				failure = s.declines(p, "check", &isFixed)
				return s.step(p, "same branch", 0)
			}
			beside := func(p *process) (err error) {
				result, err = cajun.Step(p, "uncle", func(context.Context, string) (string, error) {
					s.note("uncle")
					return large, nil
				})
				return err
			}
			err := cajun.All(p, "outer", 1,
				func(p *process) error { return cajun.All(p, "inner", 1, failing, s.stepCode("sibling", 0)) },
				beside,
				func(p *process) error { return cajun.All(p, "other", 1, s.stepCode("cousin", 0)) })
			if result != large {
				s.note("wrong result")
			}
			return errors.Join(err, failure, cajun.All(p, "later", 1, s.stepCode("after 0", 0), s.stepCode("after 1", 0)))
		})
		const before = "same branch, sibling, uncle, cousin, after 0, after 1"
		s.wantEffects(time.Minute, before)

		isFixed.Store(true)
		s.Must(s.resend())
		s.wantEnded(time.Hour, before+", check")
	})
}

func TestResendAfterCancelRepeatsNoStep(t *testing.T) {
	withVersions(t, func(s *versionedOrders) {
		var isFixed atomic.Bool
		s.deploy(1, 1, func(p *process) error {
			if isFixed.Load() { // a deployment has added it
				p.Compensate(s.stepCode("undo", 0))
			}
			err := s.declines(p, "check", &isFixed)
			return errors.Join(err, s.step(p, "notify", 0))
		})
		s.start("")
		s.wantEffects(time.Minute, "notify")

		isFixed.Store(true)
		s.cancel()
		s.Must(s.resend())
		s.wantEnded(time.Hour, "notify, undo")
	})
}

// Operators without the permission Data see the refusal, so it names no step.
func TestResendBesideUndoneLoserIsRefused(t *testing.T) {
	withVersions(t, func(s *versionedOrders) {
		var isFixed atomic.Bool
		s.run(func(p *process) error { return s.failsBesideUndoneLoser(p, &isFixed) })
		s.wantEffects(time.Minute, "rival, undo rival")

		isFixed.Store(true)
		refusal := fmt.Sprint(s.resend())
		if !strings.Contains(refusal, `"cajun processes cancel --compensate"`) || strings.Contains(refusal, "rival") {
			s.Fatalf("the refusal is %q", refusal)
		}

		request := &adminv1.ChangeProcessRequest{Kind: versionedKind.Name, Key: "a", Id: s.wantOpen(true).GetId(),
			Change: adminv1.ProcessChange_PROCESS_CHANGE_COMPENSATE}
		_, err := extend.Engine(s.Client()).Admin().ChangeProcess(s.Context(), request)
		s.Must(err)
		s.wantEnded(time.Minute, "rival, undo rival")
		s.start("")
		s.wantEnded(time.Minute, "rival, undo rival, rival, check, undo rival")
	})
}

// The store is so slow that a request in pages needs several.
func TestResendOfManyGoesOnAfterRefusal(t *testing.T) {
	for name, inPages := range map[string]bool{"at once": false, "in pages": true} {
		t.Run(name, func(t *testing.T) {
			withPlainVersions(t, func(s *versionedOrders) {
				var isFixed atomic.Bool
				refusedUntil := time.Now().Add(time.Minute)
				s.deploy(1, 1, func(p *process) error {
					if p.Started().Before(refusedUntil) {
						return s.failsBesideUndoneLoser(p, &isFixed)
					}
					return s.declines(p, "check", &isFixed)
				})
				keys := []string{"a", "b", "c"}
				for range 2 { // each actor has a letter that is refused, and a later one
					for _, key := range keys {
						s.Must(versionedOrder(s.Client(), key).Fulfil(s.Context(), new(wrappedString)))
					}
					time.Sleep(time.Hour)
				}
				const before = "rival, rival, rival, undo rival, undo rival, undo rival"
				s.wantEffects(0, before)

				isFixed.Store(true)
				s.store.delay.Store(int64(1500 * time.Millisecond))
				pages, err := s.resendAll(inPages)
				isReported := connect.CodeOf(err) == connect.CodeFailedPrecondition && strings.Contains(err.Error(), "except for 3:")
				if !isReported || inPages != (pages > 1) {
					s.Errorf("the resend ends after %d pages with %v", pages, err)
				}
				s.wantEffects(time.Hour, before+", check, check, check")
			})
		})
	}
}
