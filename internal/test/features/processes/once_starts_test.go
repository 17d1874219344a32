package processes

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
)

func TestEachSortOfStartIsDropped(t *testing.T) {
	withEachOnce(t, func(s *onceOrders) {
		s.start("first")
		var starts sync.WaitGroup
		for i := range 8 {
			starts.Go(func() { s.Must(s.orderOf(s.Node(i%2), "a").Fulfil(s.Context(), say("call"))) })
		}
		starts.Wait()
		s.wantCharges(time.Second, "first")
		s.crashOwner()

		for _, key := range []string{"a", "b"} {
			s.Must(s.inHandler(key, func(ctx context.Context, o *onceOrder) error {
				return s.orderOf(o.self, "a").Fulfil(ctx, say("message"))
			}))
		}
		s.Must(cajun.Schedule(s.Context(), s.order().Fulfil, say("timer"), cajun.Timer{Name: "again", After: time.Second}))
		s.wantCharges(3*workTime, "first")
	})
}

func TestConcurrentCallsShareOneWorkflow(t *testing.T) {
	withEachOnce(t, func(s *onceOrders) {
		var calls sync.WaitGroup
		for i := range 4 {
			calls.Go(func() {
				s.wantReply("0")(s.order().Quote(cajun.WithIdempotencyKey(s.Context(), fmt.Sprint(i)), say(fmt.Sprint(i))))
			})
			time.Sleep(time.Second)
		}
		calls.Go(func() { s.wantReply("0")(s.order().Quote(s.Context(), say("without a key"))) })
		time.Sleep(time.Second)
		s.crashOwner()
		calls.Wait()

		s.wantReply("0")(s.order().Quote(cajun.WithIdempotencyKey(s.Context(), "2"), say("2"))) // a late retry starts nothing
		s.wantCharges(time.Second, "0")
	})
}

func TestWhileOpenSkipsOverlappingTicks(t *testing.T) {
	for name, queue := range map[string]*cajun.QueueOptions{"plain": nil, "queue": {Rate: 1, Per: time.Second}} {
		t.Run(name, func(t *testing.T) {
			bubble.Test(t, func(t *testing.T) {
				options := onceOptions(cajun.OnceWhileOpen)
				options.Queue = queue
				s := newOnceOrders(t, options).open()
				const every = workTime * 2 / 5
				s.Must(cajun.Schedule(s.Context(), s.order().Fulfil, say("tick"), cajun.Timer{Name: "sync", After: every, Every: every}))
				s.wantCharges(every+time.Second, "tick")
				s.start("call")
				s.wantCharges(workTime+time.Second, "tick") // the two ticks meanwhile are not made up for
				s.wantCharges(workTime/5, "tick tick")
			})
		})
	}
}

func TestEverOutlastsKeysAndHistory(t *testing.T) {
	withOnce(t, cajun.OnceEver, func(s *onceOrders) {
		keyed := func() context.Context { return cajun.WithIdempotencyKey(s.Context(), "key") }
		s.wantReply("first")(s.order().Quote(keyed(), say("first")))
		for range 3 {
			s.Advance(2 * day)
		}
		s.crashOwner()
		s.wantReply("first")(s.order().Quote(keyed(), say("second")))
		s.wantReply("first")(s.quotation().Result(s.Context()))
		s.wantCharges(time.Second, "first")
	}, cajun.WithProcessHistory(time.Hour))
}

func TestResultOfWhileOpenKeepsNoActor(t *testing.T) {
	withOnce(t, cajun.OnceWhileOpen, func(s *onceOrders) {
		s.start("quick")
		s.Must(s.fulfilment().Wait(s.Context()))
		for range 3 {
			s.Advance(2 * day)
		}
		s.wantState(s.fulfilment(), cajun.ProcessNotFound)
	}, cajun.WithProcessHistory(time.Hour))
}

func TestDeletionAllowsAnotherRun(t *testing.T) {
	withOnce(t, cajun.OnceEver, func(s *onceOrders) {
		remove := func(ctx context.Context, o *onceOrder) error { return o.self.Delete(ctx) }
		s.start("quick")
		s.Must(s.fulfilment().Wait(s.Context()))
		s.Must(s.inHandler("a", remove))
		s.crashOwner()
		s.wantState(s.fulfilment(), cajun.ProcessNotFound)

		s.start("second")
		ended := s.wait(s.fulfilment())
		s.Must(s.inHandler("a", remove))
		s.wantCode(ended(time.Second), connect.CodeNotFound, "deleted")
		s.wantCharges(0, "quick second")
	}, cajun.WithProcessHistory(0))
}

func TestTTLAllowsAnotherRun(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		s := newOnceOrders(t, onceOptions(cajun.OnceEver))
		s.kind.TTL = time.Hour
		s.open(cajun.WithProcessHistory(0))
		s.start("quick")
		s.Must(s.fulfilment().Wait(s.Context()))
		s.Advance(3 * time.Hour)
		s.start("second")
		s.wantCharges(time.Second, "quick second")
	})
}

func TestRenameKeepsResult(t *testing.T) {
	withOnce(t, cajun.OnceEver, func(s *onceOrders) {
		s.wantReply("quick")(s.order().Quote(s.Context(), say("quick")))

		next := newOnceOrders(t, onceOptions(cajun.OnceEver))
		next.World = s.World
		next.kind.MethodAliases = map[string][]string{"Price": {"Quote"}}
		next.quote = cajun.NewMethod[*wrappedString, *wrappedString](next.kind, "Price", cajun.MethodOptions{Process: true, Once: cajun.OnceEver})
		node := s.Add(next.host())
		s.Kill(0)
		s.Kill(1)

		order := next.orderOf(s.Node(node), "a")
		s.wantReply("quick")(order.Quote(s.Context(), say("second")))
		s.wantReply("quick")(cajun.ProcessOfCall(order.Quote).Result(s.Context()))
	})
}

func TestOnceCountsDeadLetterAsOpen(t *testing.T) {
	withEachOnce(t, func(s *onceOrders) {
		s.start("broken")
		s.wantCode(s.fulfilment().Wait(s.Context()), connect.CodeInternal, "dead letter")
		s.start("second")
		s.wantCharges(time.Second, "broken")
		s.wantState(s.fulfilment(), cajun.ProcessDeadLetter)

		s.mend()
		s.change(adminv1.ProcessChange_PROCESS_CHANGE_RETRY)
		s.Must(s.fulfilment().Wait(s.Context()))
		s.wantCharges(0, "broken")
	})
}

// TestManyDeadLettersHideNothing fills the archive with another method, whose steps a load does not read.
func TestManyDeadLettersHideNothing(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		s := newOnceOrders(t, onceOptions(cajun.OnceEver))
		s.parentCode = func(p *onceProcess) error {
			return p.Step("fail", func(context.Context, string) error { return cajun.Final(errors.New("no")) })
		}
		s.open()
		s.start("declined")
		s.wantReply("quick")(s.order().Quote(s.Context(), say("quick")))
		others := cajun.ProcessOfCall(s.order().Parent)
		for range 140 {
			s.Must(others.Start(s.Context(), new(wrappedString)))
		}
		s.wantCode(others.Wait(s.Context()), connect.CodeInternal, "dead letter")
		s.crashOwner()

		s.start("second")
		s.wantReply("quick")(s.order().Quote(s.Context(), say("second")))
		s.wantCharges(time.Second, "quick")
	})
}

func TestOnceStartAfterCancel(t *testing.T) {
	restart := func(s *onceOrders) {
		s.start("undo")
		time.Sleep(time.Second)
		s.Must(s.inHandler("a", func(ctx context.Context, o *onceOrder) error {
			own := s.orderOf(o.self, "a")
			s.Must(cajun.Cancel(ctx, own.Fulfil))
			return own.Fulfil(ctx, say("second"))
		}))
		s.start("third")
		s.wantCharges(workTime/2, "undo")
	}
	withOnce(t, cajun.OnceWhileOpen, func(s *onceOrders) {
		restart(s)
		s.Must(s.fulfilment().Wait(s.Context()))
		s.wantCharges(workTime, "undo second")
	})
	withOnce(t, cajun.OnceEver, func(s *onceOrders) {
		restart(s)
		s.wantState(s.fulfilment(), cajun.ProcessCancelling)
		s.wantCode(s.fulfilment().Wait(s.Context()), connect.CodeCanceled, "cancelled")
		s.start("fourth")
		s.wantCharges(workTime, "undo")
	})
}

func TestSurplusChild(t *testing.T) {
	withEachOnce(t, func(s *onceOrders) {
		s.Must(s.quotation().Start(s.Context(), say("first")))
		err := s.inParent(func(p *onceProcess) error {
			_, err := cajun.Await(p, "child", s.orderOf(p, "a").Quote, say("child"))
			return err
		})
		s.wantCode(err, connect.CodeAlreadyExists, "option once")

		s.Must(s.inParent(func(p *onceProcess) error {
			return p.Step("share", func(ctx context.Context, _ string) error {
				s.wantReply("first")(cajun.ProcessOfCall(s.orderOf(p, "a").Quote).Result(ctx))
				return nil
			})
		}))
		s.wantCharges(workTime, "first")
	})
}

func TestOnceKeepsLargeResult(t *testing.T) {
	withOnce(t, cajun.OnceEver, func(s *onceOrders) {
		want := s.wantReply(strings.Repeat("x", largeReply))
		want(s.order().Quote(s.Context(), say("large")))
		s.Advance(3 * day)
		s.crashOwner()
		want(s.quotation().Result(s.Context()))
	})
}
