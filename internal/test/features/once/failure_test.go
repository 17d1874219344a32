package once

import (
	"context"
	"errors"
	"log/slog"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
)

func TestKeyOfOpenCallStartsNothing(t *testing.T) {
	inAllShops(t, func(s *shop) {
		keyed := func() context.Context { return cajun.WithIdempotencyKey(s.ctx(), "key") }
		short, cancel := context.WithTimeout(keyed(), time.Second)
		defer cancel()
		_, err := s.order().Quote(short, say("first"))
		s.wantError(err, connect.CodeDeadlineExceeded, "")

		s.wantError(s.quotation().Start(keyed(), say("first")), connect.CodeInvalidArgument, "made before")
		s.wantReply("first")(s.order().Quote(keyed(), say("first")))
		s.wantError(s.quotation().Start(keyed(), say("first")), connect.CodeInvalidArgument, "made before")
		s.wantCharges(2*work, "first")
	})
}

// refusing returns an interceptor that refuses the starts of Quote while a flag is set.
func refusing(refuses *atomic.Bool) cajun.Option {
	return cajun.WithInbound(func(next cajun.Invoker) cajun.Invoker {
		return func(ctx context.Context, c cajun.Call, req proto.Message) (proto.Message, error) {
			if refuses.Load() && req.(*text).GetValue() != "" {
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
			inShop(t, test.once, func(s *shop) {
				run := s.quotation()
				if test.hasEarlier {
					s.wantReply("quick")(s.order().Quote(s.ctx(), say("quick")))
				}
				refuses.Store(true)
				s.must(run.Start(s.ctx(), say("second")))
				ended := s.wait(run.ProcessHandle)
				s.wantError(ended(5*time.Second), connect.CodeInternal, "closed")

				s.crash()
				if status := s.wantState(run.ProcessHandle, cajun.ProcessDeadLetter); !strings.Contains(status.Reason, "closed") {
					s.t.Errorf("the status is %+v", status)
				}
				s.wantState(s.fulfilment(), cajun.ProcessNotFound)
				if test.once != 0 {
					_, err := run.Result(s.ctx())
					s.wantError(err, connect.CodeInternal, "closed")
					s.must(s.inHandler("a", func(ctx context.Context, o *order) error {
						status, err := cajun.ProcessOfCall(s.orderOf(o.self, "a").Quote).Status(ctx)
						if status.State != cajun.ProcessDeadLetter {
							s.t.Errorf("in a handler, the status is %+v", status)
						}
						return err
					}))
				}

				refuses.Store(false)
				s.must(run.Start(s.ctx(), say("third")))
				s.must(run.Wait(s.ctx()))
				s.wantState(run.ProcessHandle, cajun.ProcessCompleted)
			}, refusing(&refuses))
		})
	}
}

func TestRefusedSurplusStartHidesNoResult(t *testing.T) {
	var refuses atomic.Bool
	inShop(t, cajun.OnceEver, func(s *shop) {
		s.wantReply("quick")(s.order().Quote(s.ctx(), say("quick")))
		refuses.Store(true)
		s.must(s.quotation().Start(s.ctx(), say("second")))
		time.Sleep(work)
		s.wantReply("quick")(s.quotation().Result(s.ctx()))
	}, refusing(&refuses))
}

func TestExhaustedRetriesWithoutCaller(t *testing.T) {
	inAllShops(t, func(s *shop) {
		run := s.quotation()
		s.must(run.Start(s.ctx(), say("busy")))
		s.wantError(run.Wait(s.ctx()), connect.CodeInternal, "dead letter")
		s.wantState(run.ProcessHandle, cajun.ProcessDeadLetter)

		s.mend()
		s.resend()
		s.must(run.Wait(s.ctx()))
		s.wantCharges(0, "busy")
	})
}

// failureLog notes whether the log has the failure of a workflow.
type failureLog struct{ hasFailure atomic.Bool }

func (l *failureLog) Write(line []byte) (int, error) {
	if strings.Contains(string(line), "a workflow failed") && strings.Contains(string(line), "declined") {
		l.hasFailure.Store(true)
	}
	return len(line), nil
}

func TestErrorWithoutCallerIsLogged(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		var log failureLog
		s := newShop(t, methodOptions(cajun.OnceEver))
		s.Cluster = neutral.Start(t, 0)
		s.Add(s.host(), cajun.WithLogger(slog.New(slog.NewTextHandler(&log, nil))))
		s.must(s.quotation().Start(s.ctx(), say("declined")))
		time.Sleep(time.Second)
		if !log.hasFailure.Load() {
			t.Error("the log lacks the error")
		}
	})
}

// TestInternalTextsAreMarked checks the mark with which a server of Connect keeps an error from its client.
func TestInternalTextsAreMarked(t *testing.T) {
	inShop(t, cajun.OnceEver, func(s *shop) {
		wantMarked := func(name string, err error) {
			if e, _ := errors.AsType[*connect.Error](err); e == nil || !e.IsRemote() {
				t.Errorf("the error of %s is not marked: %v", name, err)
			}
		}
		run := s.quotation()
		s.must(run.Start(s.ctx(), say("broken")))
		wantMarked("Wait", run.Wait(s.ctx()))
		_, err := run.Result(s.ctx())
		wantMarked("Result", err)

		s.Kill(0)
		s.Kill(1)
		short := func() context.Context {
			ctx, cancel := context.WithTimeout(s.ctx(), time.Second)
			s.t.Cleanup(cancel)
			return ctx
		}
		_, err = run.Status(short())
		wantMarked("Status", err)
		wantMarked("Start", run.Start(short(), say("second")))
		wantMarked("Cancel", cajun.Cancel(short(), s.order().Quote))
	})
}

func TestWaitNeedsOnceOrHistory(t *testing.T) {
	inShop(t, 0, func(s *shop) {
		s.start("quick")
		s.wantCharges(time.Second, "quick")
		s.wantError(s.fulfilment().Wait(s.ctx()), connect.CodeFailedPrecondition, "WithProcessHistory")

		s.start("second")
		time.Sleep(time.Second)
		s.wantState(s.fulfilment(), cajun.ProcessRunning)
	}, cajun.WithProcessHistory(0))
}

// TestCancelledDeadLetterBlocksStarts checks that no later workflow runs before the compensations of a dead letter.
func TestCancelledDeadLetterBlocksStarts(t *testing.T) {
	inShop(t, cajun.OnceWhileOpen, func(s *shop) {
		run := s.quotation()
		s.must(run.Start(s.ctx(), say("busy")))
		s.wantError(run.Wait(s.ctx()), connect.CodeInternal, "dead letter")
		s.must(cajun.Cancel(s.ctx(), s.order().Quote))

		s.mend()
		s.must(run.Start(s.ctx(), say("second")))
		time.Sleep(2 * work)
		s.wantState(run.ProcessHandle, cajun.ProcessDeadLetter)
	})
}

func TestKeyOfStartCancelsNothing(t *testing.T) {
	inAllShops(t, func(s *shop) {
		keyed := func() context.Context { return cajun.WithIdempotencyKey(s.ctx(), "key") }
		s.must(s.quotation().Start(keyed(), say("first")))
		time.Sleep(time.Second)
		s.wantError(cajun.Cancel(keyed(), s.order().Quote), connect.CodeFailedPrecondition, "keeps no key")

		s.must(s.quotation().Wait(s.ctx()))
		s.must(cajun.Cancel(keyed(), s.order().Quote))
	})
}
