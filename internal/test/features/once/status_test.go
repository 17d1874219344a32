package once

import (
	"context"
	"runtime"
	"strings"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
)

// inAllShops is inShops, and also runs the test without the option.
func inAllShops(t *testing.T, f func(*shop)) {
	inShops(t, f)
	t.Run("without once", func(t *testing.T) { inShop(t, 0, f) })
}

func TestStatusFromStartToEnd(t *testing.T) {
	inAllShops(t, func(s *shop) {
		run := s.fulfilment()
		s.wantState(run, cajun.ProcessNotFound)
		s.wantError(run.Wait(s.ctx()), connect.CodeNotFound, "no start")

		s.start("first")
		ended := s.wait(run)
		if status := s.wantState(run, cajun.ProcessRunning); status.Step != "ship" || status.Started.IsZero() || !status.Ended.IsZero() {
			s.t.Errorf("the status is %+v", status)
		}
		s.crash()

		short, cancel := context.WithTimeout(s.ctx(), time.Second)
		defer cancel()
		s.wantError(run.Wait(short), connect.CodeDeadlineExceeded, "goes on")

		s.must(ended(work))
		status := s.wantState(run, cajun.ProcessCompleted)
		if status.Ended.Sub(status.Started) < work || s.Now().Sub(status.Ended) > time.Second {
			s.t.Errorf("at %v, the status is %+v", s.Now(), status)
		}
	})
}

// TestStatusIgnoresQueuedWorkflows counts the bytes that a status allocates, before and after many starts.
func TestStatusIgnoresQueuedWorkflows(t *testing.T) {
	inShop(t, 0, func(s *shop) {
		allocated := func(starts int) uint64 {
			for range starts {
				s.start("first")
			}
			time.Sleep(time.Second)

			var before, after runtime.MemStats
			runtime.ReadMemStats(&before)
			for range 50 {
				s.wantState(s.fulfilment(), cajun.ProcessQueued)
			}
			runtime.ReadMemStats(&after)
			return after.TotalAlloc - before.TotalAlloc
		}
		if few, many := allocated(2), allocated(400); many > few*5/4 {
			s.t.Errorf("the requests have allocated %d bytes beside 2 workflows, and %d beside 400", few, many)
		}
	})
}

func TestStatusOfFailingStep(t *testing.T) {
	inAllShops(t, func(s *shop) {
		s.start("busy")
		ended := s.wait(s.fulfilment())
		status := s.wantState(s.fulfilment(), cajun.ProcessRunning)
		if status.Step != "charge" || status.Attempts == 0 || !strings.Contains(status.Reason, "busy") {
			s.t.Errorf("the status is %+v", status)
		}
		s.wantError(ended(work), connect.CodeInternal, "busy")
		if status := s.wantState(s.fulfilment(), cajun.ProcessDeadLetter); status.Step != "charge" {
			s.t.Errorf("the status is %+v", status)
		}

		for letter, err := range s.Client().DeadLetters(s.ctx(), s.kind.Name) {
			s.must(err)
			s.must(s.Client().Discard(s.ctx(), letter))
		}
		s.wantState(s.fulfilment(), cajun.ProcessCancelled)
	})
}

func TestWaitLearnsOfOperator(t *testing.T) {
	inAllShops(t, func(s *shop) {
		s.start("first")
		ended := s.wait(s.fulfilment())
		s.change(adminv1.ProcessChange_PROCESS_CHANGE_CANCEL)
		err := ended(time.Second)
		s.wantError(err, connect.CodeCanceled, "")
		if outcome := cajun.OutcomeOf(err); outcome != guarantee.Answered {
			s.t.Errorf("the outcome is %v", outcome)
		}
		s.wantState(s.fulfilment(), cajun.ProcessCancelled)
	})
}

func TestWaitLearnsOfStop(t *testing.T) {
	inAllShops(t, func(s *shop) {
		s.start("first")
		ended := s.wait(s.fulfilment())
		s.mu.Lock()
		s.step = "renamed"
		s.mu.Unlock()
		s.wantError(ended(work), connect.CodeFailedPrecondition, "renamed")
		s.wantState(s.fulfilment(), cajun.ProcessStopped)
	})
}

func TestResultHasTheError(t *testing.T) {
	inShops(t, func(s *shop) {
		s.must(s.quotation().Start(s.ctx(), say("declined")))
		_, err := s.quotation().Result(s.ctx())
		s.wantError(err, connect.CodePermissionDenied, "the card is declined")
		s.wantState(s.quotation().ProcessHandle, cajun.ProcessFailed)
	})
}

// TestWaitSeesAcceptedStart waits for a start that a paused queue holds, and that has no process yet.
func TestWaitSeesAcceptedStart(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		options := methodOptions(0)
		options.Queue = new(cajun.QueueOptions)
		s := newShop(t, options).open()
		s.start("quick")
		s.must(s.fulfilment().Wait(s.ctx()))

		queue := cajun.QueueOf(s.order().Fulfil)
		s.must(queue.Pause(s.ctx()))
		s.start("second")
		ended := s.wait(s.fulfilment())
		s.wantState(s.fulfilment(), cajun.ProcessQueued)
		s.must(queue.Resume(s.ctx()))
		s.must(ended(2 * work))
		s.wantCharges(0, "quick second")
	})
}

func TestKeyOfStartGivesNoEmptyReply(t *testing.T) {
	inShop(t, cajun.OnceEver, func(s *shop) {
		s.must(s.quotation().Start(cajun.WithIdempotencyKey(s.ctx(), "key"), say("first")))
		_, err := s.order().Quote(cajun.WithIdempotencyKey(s.ctx(), "key"), say("first"))
		s.wantError(err, connect.CodeInvalidArgument, "made before")
	})
}

func TestHandleInHandler(t *testing.T) {
	inShop(t, cajun.OnceEver, func(s *shop) {
		wantState := func(ctx context.Context, o *order, want cajun.ProcessState) {
			status, err := cajun.ProcessOfCall(s.orderOf(o.self, "a").Quote).Status(ctx)
			if err != nil || status.State != want {
				t.Errorf("the status is %+v (error: %v), want %v", status, err, want)
			}
		}
		s.must(s.inHandler("a", func(ctx context.Context, o *order) error {
			wantState(ctx, o, cajun.ProcessNotFound)
			err := cajun.ProcessOfCall(s.orderOf(o.self, "a").Quote).Start(ctx, say("first"))
			wantState(ctx, o, cajun.ProcessQueued)
			return err
		}))
		s.wantReply("first")(s.quotation().Result(s.ctx()))

		err := s.inHandler("a", func(ctx context.Context, o *order) error {
			wantState(ctx, o, cajun.ProcessCompleted)
			return cajun.ProcessOfCall(s.orderOf(o.self, "a").Quote).Wait(ctx)
		})
		s.wantError(err, connect.CodeFailedPrecondition, "cannot wait")
		err = s.inHandler("b", func(ctx context.Context, o *order) error {
			_, err := cajun.ProcessOfCall(s.orderOf(o.self, "a").Quote).Status(ctx)
			return err
		})
		s.wantError(err, connect.CodeFailedPrecondition, "own actor")

		s.must(s.inHandler("a", func(ctx context.Context, o *order) error {
			return cajun.ProcessOfCall(s.orderOf(o.self, "b").Quote).Start(ctx, say("other"))
		}))
		s.wantCharges(time.Second, "first other")
	})
}

func TestRefusedHandles(t *testing.T) {
	inShop(t, 0, func(s *shop) {
		_, err := s.quotation().Result(s.ctx())
		s.wantError(err, connect.CodeFailedPrecondition, "lacks the option once")

		wrapped := cajun.ProcessOf(func(ctx context.Context, req *text) error { return s.order().Fulfil(ctx, req) })
		s.wantError(wrapped.Wait(s.ctx()), connect.CodeInvalidArgument, "no method of a Pid")

		err = s.inParent(func(p *process) error {
			return p.Step("wait", func(ctx context.Context, _ string) error {
				return cajun.Final(cajun.ProcessOfCall(s.orderOf(p, p.Key()).Parent).Wait(ctx))
			})
		})
		s.wantError(err, connect.CodeFailedPrecondition, "its own")
	})
}
