package processes

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

func TestKeyOfOpenCallStartsNothing(t *testing.T) {
	withAndWithoutOnce(t, func(s *onceOrders) {
		keyed := func() context.Context { return cajun.WithIdempotencyKey(s.Context(), "key") }
		short, cancel := context.WithTimeout(keyed(), time.Second)
		defer cancel()
		_, err := s.order().Quote(short, say("first"))
		s.wantCode(err, connect.CodeDeadlineExceeded, "")

		s.wantCode(s.quotation().Start(keyed(), say("first")), connect.CodeInvalidArgument, "made before")
		s.wantReply("first")(s.order().Quote(keyed(), say("first")))
		s.wantCode(s.quotation().Start(keyed(), say("first")), connect.CodeInvalidArgument, "made before")
		s.wantCharges(2*workTime, "first")
	})
}

// refusing returns an interceptor that refuses the starts of Quote while a flag is set.
func refusing(refuses *atomic.Bool) cajun.Option {
	return cajun.WithInbound(func(next cajun.Invoker) cajun.Invoker {
		return func(ctx context.Context, c cajun.Call, req proto.Message) (proto.Message, error) {
			if refuses.Load() && c.Operation == "" && req.(*wrappedString).GetValue() != "" {
				return nil, cajun.RetryIn(errors.New("the shop is closed"), 2*time.Second)
			}
			return next(ctx, c, req)
		}
	})
}

func TestRefusedStartIsDeadLetter(t *testing.T) {
	for name, test := range map[string]struct {
		once       cajun.Once
		hasEarlier bool
	}{
		"while open":                {cajun.OnceWhileOpen, false},
		"while open, after a run":   {cajun.OnceWhileOpen, true},
		"ever":                      {cajun.OnceEver, false},
		"without once":              {0, false},
		"without once, after a run": {0, true},
	} {
		t.Run(name, func(t *testing.T) {
			var refuses atomic.Bool
			withOnce(t, test.once, func(s *onceOrders) {
				run := s.quotation()
				if test.hasEarlier {
					s.wantReply("quick")(s.order().Quote(s.Context(), say("quick")))
				}
				refuses.Store(true)
				s.Must(run.Start(s.Context(), say("second")))
				ended := s.wait(run.ProcessHandle)
				s.wantCode(ended(5*time.Second), connect.CodeInternal, "closed")

				s.crashOwner()
				if status := s.wantState(run.ProcessHandle, cajun.ProcessDeadLetter); !strings.Contains(status.Reason, "closed") {
					s.Errorf("the status is %+v", status)
				}
				s.wantState(s.fulfilment(), cajun.ProcessNotFound)
				if test.once != 0 {
					_, err := run.Result(s.Context())
					s.wantCode(err, connect.CodeInternal, "closed")
					s.Must(s.inHandler("a", func(ctx context.Context, o *onceOrder) error {
						status, err := cajun.ProcessOfCall(s.orderOf(o.self, "a").Quote).Status(ctx)
						if status.State != cajun.ProcessDeadLetter {
							s.Errorf("in a handler, the status is %+v", status)
						}
						return err
					}))
				}

				refuses.Store(false)
				s.Must(run.Start(s.Context(), say("third")))
				s.Must(run.Wait(s.Context()))
				s.wantState(run.ProcessHandle, cajun.ProcessCompleted)
			}, refusing(&refuses))
		})
	}
}

func TestRefusedSurplusStartHidesNoResult(t *testing.T) {
	var refuses atomic.Bool
	withOnce(t, cajun.OnceEver, func(s *onceOrders) {
		s.wantReply("quick")(s.order().Quote(s.Context(), say("quick")))
		refuses.Store(true)
		s.Must(s.quotation().Start(s.Context(), say("second")))
		time.Sleep(workTime)
		s.wantReply("quick")(s.quotation().Result(s.Context()))
	}, refusing(&refuses))
}

func TestExhaustedRetriesWithoutCaller(t *testing.T) {
	withAndWithoutOnce(t, func(s *onceOrders) {
		run := s.quotation()
		s.Must(run.Start(s.Context(), say("busy")))
		s.wantCode(run.Wait(s.Context()), connect.CodeInternal, "dead letter")
		s.wantState(run.ProcessHandle, cajun.ProcessDeadLetter)

		s.mend()
		s.resend()
		s.Must(run.Wait(s.Context()))
		s.wantCharges(0, "busy")
	})
}

func TestErrorWithoutCallerIsLogged(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		var log harness.Log
		s := newOnceOrders(t, onceOptions(cajun.OnceEver))
		s.World = harness.Start(t, 0)
		s.Add(s.host(), log.Option())
		s.Must(s.quotation().Start(s.Context(), say("declined")))
		time.Sleep(time.Second)
		isFailure := func(line string) bool { return hasAll(line, "a workflow failed", "declined") }
		if !slices.ContainsFunc(strings.Split(log.String(), "\n"), isFailure) {
			t.Errorf("the log lacks the error:\n%s", &log)
		}
	})
}

// TestInternalTextsAreMarked checks the mark with which a server of Connect keeps an error from its client.
func TestInternalTextsAreMarked(t *testing.T) {
	withOnce(t, cajun.OnceEver, func(s *onceOrders) {
		wantMarked := func(name string, err error) {
			if e, _ := errors.AsType[*connect.Error](err); e == nil || !e.IsRemote() {
				t.Errorf("the error of %s is not marked: %v", name, err)
			}
		}
		run := s.quotation()
		s.Must(run.Start(s.Context(), say("broken")))
		wantMarked("Wait", run.Wait(s.Context()))
		_, err := run.Result(s.Context())
		wantMarked("Result", err)

		s.Kill(0)
		s.Kill(1)
		short := func() context.Context {
			ctx, cancel := context.WithTimeout(s.Context(), time.Second)
			s.Cleanup(cancel)
			return ctx
		}
		_, err = run.Status(short())
		wantMarked("Status", err)
		wantMarked("Start", run.Start(short(), say("second")))
		wantMarked("Cancel", cajun.Cancel(short(), s.order().Quote))
	})
}

func TestWaitNeedsOnceOrHistory(t *testing.T) {
	withOnce(t, 0, func(s *onceOrders) {
		s.start("quick")
		s.wantCharges(time.Second, "quick")
		s.wantCode(s.fulfilment().Wait(s.Context()), connect.CodeFailedPrecondition, "WithProcessHistory")

		s.start("second")
		time.Sleep(time.Second)
		s.wantState(s.fulfilment(), cajun.ProcessRunning)
	}, cajun.WithProcessHistory(0))
}

// TestCancelledDeadLetterBlocksStarts checks that no later workflow runs before the compensations of a dead letter.
func TestCancelledDeadLetterBlocksStarts(t *testing.T) {
	withOnce(t, cajun.OnceWhileOpen, func(s *onceOrders) {
		run := s.quotation()
		s.Must(run.Start(s.Context(), say("busy")))
		s.wantCode(run.Wait(s.Context()), connect.CodeInternal, "dead letter")
		s.Must(cajun.Cancel(s.Context(), s.order().Quote))

		s.mend()
		s.Must(run.Start(s.Context(), say("second")))
		time.Sleep(2 * workTime)
		s.wantState(run.ProcessHandle, cajun.ProcessDeadLetter)
	})
}

func TestKeyOfStartCancelsNothing(t *testing.T) {
	withAndWithoutOnce(t, func(s *onceOrders) {
		keyed := func() context.Context { return cajun.WithIdempotencyKey(s.Context(), "key") }
		s.Must(s.quotation().Start(keyed(), say("first")))
		time.Sleep(time.Second)
		s.wantCode(cajun.Cancel(keyed(), s.order().Quote), connect.CodeFailedPrecondition, "keeps no key")

		s.Must(s.quotation().Wait(s.Context()))
		s.Must(cajun.Cancel(keyed(), s.order().Quote))
	})
}
