package once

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
	inShops(t, func(s *shop) {
		s.start("first")
		var starts sync.WaitGroup
		for i := range 8 {
			starts.Go(func() { s.must(s.orderOf(s.Node(i%2), "a").Fulfil(s.ctx(), say("call"))) })
		}
		starts.Wait()
		s.wantCharges(time.Second, "first")
		s.crash()

		for _, key := range []string{"a", "b"} {
			s.must(s.inHandler(key, func(ctx context.Context, o *order) error { return s.orderOf(o.self, "a").Fulfil(ctx, say("message")) }))
		}
		s.must(cajun.Schedule(s.ctx(), s.order().Fulfil, say("timer"), cajun.Timer{Name: "again", After: time.Second}))
		s.wantCharges(3*work, "first")
	})
}

func TestConcurrentCallsShareOneWorkflow(t *testing.T) {
	inShops(t, func(s *shop) {
		var calls sync.WaitGroup
		for i := range 4 {
			calls.Go(func() {
				s.wantReply("0")(s.order().Quote(cajun.WithIdempotencyKey(s.ctx(), fmt.Sprint(i)), say(fmt.Sprint(i))))
			})
			time.Sleep(time.Second)
		}
		calls.Go(func() { s.wantReply("0")(s.order().Quote(s.ctx(), say("without a key"))) })
		time.Sleep(time.Second)
		s.crash()
		calls.Wait()

		s.wantReply("0")(s.order().Quote(cajun.WithIdempotencyKey(s.ctx(), "2"), say("2"))) // a late retry starts nothing
		s.wantCharges(time.Second, "0")
	})
}

func TestWhileOpenSkipsOverlappingTicks(t *testing.T) {
	for name, queue := range map[string]*cajun.QueueOptions{"plain": nil, "queue": {Rate: 1, Per: time.Second}} {
		t.Run(name, func(t *testing.T) {
			bubble.Test(t, func(t *testing.T) {
				options := methodOptions(cajun.OnceWhileOpen)
				options.Queue = queue
				s := newShop(t, options).open()
				const every = work * 2 / 5
				s.must(cajun.Schedule(s.ctx(), s.order().Fulfil, say("tick"), cajun.Timer{Name: "sync", After: every, Every: every}))
				s.wantCharges(every+time.Second, "tick")
				s.start("call")
				s.wantCharges(work+time.Second, "tick") // the two ticks meanwhile are not made up for
				s.wantCharges(work/5, "tick tick")
			})
		})
	}
}

func TestEverOutlastsKeysAndHistory(t *testing.T) {
	inShop(t, cajun.OnceEver, func(s *shop) {
		keyed := func() context.Context { return cajun.WithIdempotencyKey(s.ctx(), "key") }
		s.wantReply("first")(s.order().Quote(keyed(), say("first")))
		for range 3 {
			s.Advance(2 * day)
		}
		s.crash()
		s.wantReply("first")(s.order().Quote(keyed(), say("second")))
		s.wantReply("first")(s.quotation().Result(s.ctx()))
		s.wantCharges(time.Second, "first")
	}, cajun.WithProcessHistory(time.Hour))
}

func TestResultOfWhileOpenKeepsNoActor(t *testing.T) {
	inShop(t, cajun.OnceWhileOpen, func(s *shop) {
		s.start("quick")
		s.must(s.fulfilment().Wait(s.ctx()))
		for range 3 {
			s.Advance(2 * day)
		}
		s.wantState(s.fulfilment(), cajun.ProcessNotFound)
	}, cajun.WithProcessHistory(time.Hour))
}

func TestDeletionAllowsAnotherRun(t *testing.T) {
	inShop(t, cajun.OnceEver, func(s *shop) {
		remove := func(ctx context.Context, o *order) error { return o.self.Delete(ctx) }
		s.start("quick")
		s.must(s.fulfilment().Wait(s.ctx()))
		s.must(s.inHandler("a", remove))
		s.crash()
		s.wantState(s.fulfilment(), cajun.ProcessNotFound)

		s.start("second")
		ended := s.wait(s.fulfilment())
		s.must(s.inHandler("a", remove))
		s.wantError(ended(time.Second), connect.CodeNotFound, "deleted")
		s.wantCharges(0, "quick second")
	}, cajun.WithProcessHistory(0))
}

func TestTTLAllowsAnotherRun(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		s := newShop(t, methodOptions(cajun.OnceEver))
		s.kind.TTL = time.Hour
		s.open(cajun.WithProcessHistory(0))
		s.start("quick")
		s.must(s.fulfilment().Wait(s.ctx()))
		s.Advance(3 * time.Hour)
		s.start("second")
		s.wantCharges(time.Second, "quick second")
	})
}

func TestRenameKeepsResult(t *testing.T) {
	inShop(t, cajun.OnceEver, func(s *shop) {
		s.wantReply("quick")(s.order().Quote(s.ctx(), say("quick")))

		next := newShop(t, methodOptions(cajun.OnceEver))
		next.Cluster = s.Cluster
		next.kind.MethodAliases = map[string][]string{"Price": {"Quote"}}
		next.quote = cajun.NewMethod[*text, *text](next.kind, "Price", cajun.MethodOptions{Process: true, Once: cajun.OnceEver})
		node := s.Add(next.host())
		s.Kill(0)
		s.Kill(1)

		order := next.orderOf(s.Node(node), "a")
		s.wantReply("quick")(order.Quote(s.ctx(), say("second")))
		s.wantReply("quick")(cajun.ProcessOfCall(order.Quote).Result(s.ctx()))
	})
}

func TestDeadLetterIsOpen(t *testing.T) {
	inShops(t, func(s *shop) {
		s.start("broken")
		s.wantError(s.fulfilment().Wait(s.ctx()), connect.CodeInternal, "dead letter")
		s.start("second")
		s.wantCharges(time.Second, "broken")
		s.wantState(s.fulfilment(), cajun.ProcessDeadLetter)

		s.mend()
		s.change(adminv1.ProcessChange_PROCESS_CHANGE_RETRY)
		s.must(s.fulfilment().Wait(s.ctx()))
		s.wantCharges(0, "broken")
	})
}

// TestManyDeadLettersHideNothing fills the archive with another method, whose steps a load does not read.
func TestManyDeadLettersHideNothing(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		s := newShop(t, methodOptions(cajun.OnceEver))
		s.parentCode = func(p *process) error {
			return p.Step("fail", func(context.Context, string) error { return cajun.Final(errors.New("no")) })
		}
		s.open()
		s.start("declined")
		s.wantReply("quick")(s.order().Quote(s.ctx(), say("quick")))
		others := cajun.ProcessOfCall(s.order().Parent)
		for range 140 {
			s.must(others.Start(s.ctx(), new(text)))
		}
		s.wantError(others.Wait(s.ctx()), connect.CodeInternal, "dead letter")
		s.crash()

		s.start("second")
		s.wantReply("quick")(s.order().Quote(s.ctx(), say("second")))
		s.wantCharges(time.Second, "quick")
	})
}

func TestStartAfterCancel(t *testing.T) {
	restart := func(s *shop) {
		s.start("undo")
		time.Sleep(time.Second)
		s.must(s.inHandler("a", func(ctx context.Context, o *order) error {
			own := s.orderOf(o.self, "a")
			s.must(cajun.Cancel(ctx, own.Fulfil))
			return own.Fulfil(ctx, say("second"))
		}))
		s.start("third")
		s.wantCharges(work/2, "undo")
	}
	inShop(t, cajun.OnceWhileOpen, func(s *shop) {
		restart(s)
		s.must(s.fulfilment().Wait(s.ctx()))
		s.wantCharges(work, "undo second")
	})
	inShop(t, cajun.OnceEver, func(s *shop) {
		restart(s)
		s.wantState(s.fulfilment(), cajun.ProcessCancelling)
		s.wantError(s.fulfilment().Wait(s.ctx()), connect.CodeCanceled, "cancelled")
		s.start("fourth")
		s.wantCharges(work, "undo")
	})
}

func TestSurplusChild(t *testing.T) {
	inShops(t, func(s *shop) {
		s.must(s.quotation().Start(s.ctx(), say("first")))
		err := s.inParent(func(p *process) error {
			_, err := cajun.Await(p, "child", s.orderOf(p, "a").Quote, say("child"))
			return err
		})
		s.wantError(err, connect.CodeAlreadyExists, "option once")

		s.must(s.inParent(func(p *process) error {
			return p.Step("share", func(ctx context.Context, _ string) error {
				s.wantReply("first")(cajun.ProcessOfCall(s.orderOf(p, "a").Quote).Result(ctx))
				return nil
			})
		}))
		s.wantCharges(work, "first")
	})
}

func TestLargeResult(t *testing.T) {
	inShop(t, cajun.OnceEver, func(s *shop) {
		want := s.wantReply(strings.Repeat("x", largeReply))
		want(s.order().Quote(s.ctx(), say("large")))
		s.Advance(3 * day)
		s.crash()
		want(s.quotation().Result(s.ctx()))
	})
}
