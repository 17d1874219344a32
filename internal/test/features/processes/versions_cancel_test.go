package processes

import (
	"context"
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
)

func awaitQuote(p *process) error {
	_, err := cajun.Await(p, "child", versionedOrder(p, "b").Quote, wrapperspb.String("x"))
	return err
}

// The cancellation is stored before the last step can end, but the next run comes after both.
func TestCancellationComesBeforeLaterResult(t *testing.T) {
	lastSteps := map[string]part{
		"Sleep": func(p *process) error {
			p.Sleep("cooling off", time.Hour)
			return nil
		},
		"limit of Wait": func(p *process) error {
			waitFor(p, "never", time.Hour)
			return nil
		},
		"condition of Wait": func(p *process) error {
			waitFor(p, "approved", 24*time.Hour)
			return nil
		},
		"Await": awaitQuote,
		"Sleep in First": func(p *process) error {
			_, err := cajun.First(p, "first", func(p *process) error {
				waitFor(p, "never", 24*time.Hour)
				return nil
			}, func(p *process) error {
				p.Sleep("limit", time.Hour)
				return nil
			})
			return err
		},
	}
	for name, last := range lastSteps {
		t.Run(name, func(t *testing.T) {
			withVersions(t, func(s *versionedOrders) {
				s.quote = func(p *process, req *wrappedString) (*wrappedString, error) {
					p.Sleep("work", time.Hour)
					return req, nil
				}
				var isBroken atomic.Bool
				s.run(func(p *process) error {
					if isBroken.Load() {
						panic("a bad deployment")
					}
					p.Compensate(s.stepCode("refund", 0))
					if err := s.step(p, "charge", 0); err != nil {
						return err
					}
					return last(p)
				})
				s.wantEffects(time.Minute, "charge")

				isBroken.Store(true)
				s.cancel()
				s.signal("approved")
				time.Sleep(2 * time.Hour)
				isBroken.Store(false)
				s.wantEnded(time.Hour, "charge, refund")
			})
		})
	}
}

// The second process is cancelled before it has begun, and its Sleep is due when its turn comes.
func TestCancellationBeforeBeginComesBeforeDueSleep(t *testing.T) {
	withVersions(t, func(s *versionedOrders) {
		s.deploy(1, 1, func(p *process) error {
			p.Compensate(s.stepCode("release", time.Minute))
			p.SleepUntil("hold", p.Started().Add(30*time.Second))
			return nil
		})
		s.start("")
		s.start("")
		time.Sleep(time.Second)
		s.cancel()
		s.wantEnded(time.Hour, "release, release")
	})
}

// The Step returns when its context ends. A commit keeps the driver busy meanwhile, so it finds that outcome and the cancellation at once.
func TestCancelledStepGivesNoResult(t *testing.T) {
	for name, result := range map[string]error{"success": nil, "final error": cajun.Final(errors.New("cut off"))} {
		t.Run(name, func(t *testing.T) {
			withVersions(t, func(s *versionedOrders) {
				s.run(func(p *process) error {
					p.Compensate(s.stepCode("undo", 0))
					return cajun.All(p, "all", 0, func(p *process) error {
						err := p.Step("stream", func(ctx context.Context, _ string) error {
							<-ctx.Done()
							return result
						})
						s.note("got a result")
						return err
					}, func(p *process) error {
						p.Sleep("pause", 2*time.Second)
						return nil
					})
				})
				time.Sleep(time.Second)
				s.store.delay.Store(int64(2 * time.Second))
				s.cancel()
				s.wantEnded(time.Minute, "undo")
			})
		})
	}
}

// The same holds for the loser of a First.
func TestLostStepGivesNoResult(t *testing.T) {
	withVersions(t, func(s *versionedOrders) {
		s.run(func(p *process) error {
			_, err := cajun.First(p, "first", func(p *process) error {
				p.Compensate(s.stepCode("undo", 0))
				_, err := cajun.Step(p, "stream", func(ctx context.Context, _ string) (string, error) {
					<-ctx.Done()
					return strings.Repeat("x", 64<<20), nil // too large for a result
				})
				s.note("got a result")
				return err
			}, s.stepCode("win", time.Second))
			return err
		})
		s.wantEnded(time.Minute, "win, undo")
	})
}

// A child that replies all the same gives its result, but the cancellation holds.
func TestCancelledCodeThatReturnsNilCompensates(t *testing.T) {
	withVersions(t, func(s *versionedOrders) {
		s.quote = func(_ *process, req *wrappedString) (*wrappedString, error) {
			time.Sleep(10 * time.Second) // it replies before it learns of its cancellation
			return req, nil
		}
		s.run(func(p *process) error {
			p.Compensate(s.stepCode("undo", 0))
			return awaitQuote(p)
		})
		time.Sleep(time.Second)
		s.cancel()
		s.wantEnded(time.Hour, "undo")
	})
}
