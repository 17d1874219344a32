package processes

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

// withAndWithoutOnce is withEachOnce, and also runs the test without the option.
func withAndWithoutOnce(t *testing.T, f func(*onceOrders)) {
	withEachOnce(t, f)
	t.Run("without once", func(t *testing.T) { withOnce(t, 0, f) })
}

func TestStatusFromStartToEnd(t *testing.T) {
	withAndWithoutOnce(t, func(s *onceOrders) {
		run := s.fulfilment()
		s.wantState(run, cajun.ProcessNotFound)
		s.wantCode(run.Wait(s.Context()), connect.CodeNotFound, "no start")

		s.start("first")
		ended := s.wait(run)
		if status := s.wantState(run, cajun.ProcessRunning); status.Step != "ship" || status.Started.IsZero() || !status.Ended.IsZero() {
			s.Errorf("the status is %+v", status)
		}
		s.crashOwner()

		short, cancel := context.WithTimeout(s.Context(), time.Second)
		defer cancel()
		s.wantCode(run.Wait(short), connect.CodeDeadlineExceeded, "goes on")

		s.Must(ended(workTime))
		status := s.wantState(run, cajun.ProcessCompleted)
		if status.Ended.Sub(status.Started) < workTime || s.Now().Sub(status.Ended) > time.Second {
			s.Errorf("at %v, the status is %+v", s.Now(), status)
		}
	})
}

// TestStatusIgnoresQueuedWorkflows counts the bytes that a status allocates, before and after many starts.
func TestStatusIgnoresQueuedWorkflows(t *testing.T) {
	withOnce(t, 0, func(s *onceOrders) {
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
			s.Errorf("the requests have allocated %d bytes beside 2 workflows, and %d beside 400", few, many)
		}
	})
}

func TestStatusOfFailingStep(t *testing.T) {
	withAndWithoutOnce(t, func(s *onceOrders) {
		s.start("busy")
		ended := s.wait(s.fulfilment())
		status := s.wantState(s.fulfilment(), cajun.ProcessRunning)
		if status.Step != "charge" || status.Attempts == 0 || !strings.Contains(status.Reason, "busy") {
			s.Errorf("the status is %+v", status)
		}
		s.wantCode(ended(workTime), connect.CodeInternal, "busy")
		if status := s.wantState(s.fulfilment(), cajun.ProcessDeadLetter); status.Step != "charge" {
			s.Errorf("the status is %+v", status)
		}

		for letter, err := range s.Client().DeadLetters(s.Context(), s.kind.Name) {
			s.Must(err)
			s.Must(s.Client().Discard(s.Context(), letter))
		}
		s.wantState(s.fulfilment(), cajun.ProcessCancelled)
	})
}

func TestWaitLearnsOfOperator(t *testing.T) {
	withAndWithoutOnce(t, func(s *onceOrders) {
		s.start("first")
		ended := s.wait(s.fulfilment())
		s.change(adminv1.ProcessChange_PROCESS_CHANGE_CANCEL)
		err := ended(time.Second)
		s.wantCode(err, connect.CodeCanceled, "")
		if outcome := cajun.OutcomeOf(err); outcome != guarantee.Answered {
			s.Errorf("the outcome is %v", outcome)
		}
		s.wantState(s.fulfilment(), cajun.ProcessCancelled)
	})
}

func TestWaitLearnsOfStop(t *testing.T) {
	withAndWithoutOnce(t, func(s *onceOrders) {
		s.start("first")
		ended := s.wait(s.fulfilment())
		s.mu.Lock()
		s.step = "renamed"
		s.mu.Unlock()
		s.wantCode(ended(workTime), connect.CodeFailedPrecondition, "renamed")
		s.wantState(s.fulfilment(), cajun.ProcessStopped)
	})
}

func TestResultHasTheError(t *testing.T) {
	withEachOnce(t, func(s *onceOrders) {
		s.Must(s.quotation().Start(s.Context(), say("declined")))
		_, err := s.quotation().Result(s.Context())
		s.wantCode(err, connect.CodePermissionDenied, "the card is declined")
		s.wantState(s.quotation().ProcessHandle, cajun.ProcessFailed)
	})
}

// TestWaitSeesAcceptedStart waits for a start that a paused queue holds, and that has no process yet.
func TestWaitSeesAcceptedStart(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		options := onceOptions(0)
		options.Queue = new(cajun.QueueOptions)
		s := newOnceOrders(t, options).open()
		s.start("quick")
		s.Must(s.fulfilment().Wait(s.Context()))

		queue := cajun.QueueOf(s.order().Fulfil)
		s.Must(queue.Pause(s.Context()))
		s.start("second")
		ended := s.wait(s.fulfilment())
		s.wantState(s.fulfilment(), cajun.ProcessQueued)
		s.Must(queue.Resume(s.Context()))
		s.Must(ended(2 * workTime))
		s.wantCharges(0, "quick second")
	})
}

func TestKeyOfStartGivesNoEmptyReply(t *testing.T) {
	withOnce(t, cajun.OnceEver, func(s *onceOrders) {
		s.Must(s.quotation().Start(cajun.WithIdempotencyKey(s.Context(), "key"), say("first")))
		_, err := s.order().Quote(cajun.WithIdempotencyKey(s.Context(), "key"), say("first"))
		s.wantCode(err, connect.CodeInvalidArgument, "made before")
	})
}

func TestHandleInHandler(t *testing.T) {
	withOnce(t, cajun.OnceEver, func(s *onceOrders) {
		wantState := func(ctx context.Context, o *onceOrder, want cajun.ProcessState) {
			status, err := cajun.ProcessOfCall(s.orderOf(o.self, "a").Quote).Status(ctx)
			if err != nil || status.State != want {
				t.Errorf("the status is %+v (error: %v), want %v", status, err, want)
			}
		}
		s.Must(s.inHandler("a", func(ctx context.Context, o *onceOrder) error {
			wantState(ctx, o, cajun.ProcessNotFound)
			err := cajun.ProcessOfCall(s.orderOf(o.self, "a").Quote).Start(ctx, say("first"))
			wantState(ctx, o, cajun.ProcessQueued)
			return err
		}))
		s.wantReply("first")(s.quotation().Result(s.Context()))

		err := s.inHandler("a", func(ctx context.Context, o *onceOrder) error {
			wantState(ctx, o, cajun.ProcessCompleted)
			return cajun.ProcessOfCall(s.orderOf(o.self, "a").Quote).Wait(ctx)
		})
		s.wantCode(err, connect.CodeFailedPrecondition, "cannot wait")
		err = s.inHandler("b", func(ctx context.Context, o *onceOrder) error {
			_, err := cajun.ProcessOfCall(s.orderOf(o.self, "a").Quote).Status(ctx)
			return err
		})
		s.wantCode(err, connect.CodeFailedPrecondition, "own actor")

		s.Must(s.inHandler("a", func(ctx context.Context, o *onceOrder) error {
			return cajun.ProcessOfCall(s.orderOf(o.self, "b").Quote).Start(ctx, say("other"))
		}))
		s.wantCharges(time.Second, "first other")
	})
}

func TestRefusedHandles(t *testing.T) {
	withOnce(t, 0, func(s *onceOrders) {
		_, err := s.quotation().Result(s.Context())
		s.wantCode(err, connect.CodeFailedPrecondition, "lacks the option once")

		wrapped := cajun.ProcessOf(func(ctx context.Context, req *wrappedString) error { return s.order().Fulfil(ctx, req) })
		s.wantCode(wrapped.Wait(s.Context()), connect.CodeInvalidArgument, "no method of a Pid")

		err = s.inParent(func(p *onceProcess) error {
			return p.Step("wait", func(ctx context.Context, _ string) error {
				return cajun.Final(cajun.ProcessOfCall(s.orderOf(p, p.Key()).Parent).Wait(ctx))
			})
		})
		s.wantCode(err, connect.CodeFailedPrecondition, "its own")
	})
}
