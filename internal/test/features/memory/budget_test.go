package memory

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/link"
)

// A call of a depot keeps its request twice. One from another node may be on its way when the budget is full, with a window of 4 MiB.
const (
	callsInBudget = budget / (2 * mib)
	callsInWindow = 4
)

func TestFloodedActorLeavesRoomForOthers(t *testing.T) {
	eachSender(t, func(w *depots, from *cajun.Node) {
		w.block("flooded")
		w.flood(callsInBudget/2+callsInWindow, func(int) bool { return w.cast(from, "flooded", parcelOf("", mib)) })

		w.call(from, "other", parcelOf("", 3*mib))
		if !w.cast(from, "other", parcelOf("", letter)) {
			w.Error("a one-way call to another actor is refused")
		}
		w.wantAllHandled()
	})
}

// TestCallsOfAllActorsShareTheBudget: these calls wait in no mailbox, because each is the only one of its actor.
func TestCallsOfAllActorsShareTheBudget(t *testing.T) {
	eachSender(t, func(w *depots, from *cajun.Node) {
		w.flood(callsInBudget+callsInWindow, func(i int) bool { return w.cast(from, i, parcelOf("wait", mib)) })
		w.call(from, "other", parcelOf("", 100))
		w.call(from, "other", parcelOf("call third 3000000", 0))
		w.wantAllHandled()

		for range 3 * callsInBudget { // each returns its bytes
			w.call(from, "other", parcelOf("", mib))
		}
	})
}

func TestHeadersAndDecodedPartsCount(t *testing.T) {
	t.Run("headers", func(t *testing.T) {
		withDepots(t, 1, func(w *depots) {
			const size = 4000
			ctx := cajun.WithHeader(w.TB.Context(), "note", fmt.Sprintf("%*d", size, 0))
			for i := range 10 {
				w.block(i)
			}
			w.flood(budget/size, func(i int) bool {
				return w.note(depotCast.Send(ctx, depotAt(w.Node(0), i%10), new(parcel)), cajun.ErrMailboxFull)
			})
		})
	})
	t.Run("parts", func(t *testing.T) {
		withDepots(t, 1, func(w *depots) {
			p := &parcel{Labels: make(map[string]int64)}
			for i := range 20_000 {
				p.Labels[strconv.Itoa(i)] = 0
			}
			w.block("flooded")
			before := liveHeap()
			w.flood(100, func(int) bool { return w.cast(w.Node(0), "flooded", p) })
			if held := liveHeap() - before; held > budget/2 {
				w.Errorf("the calls of one actor hold %d MiB", held/mib)
			}
		})
	})
}

// TestConcurrentSendersKeepTheWindow: all of them learn that there is room before the first call arrives.
func TestConcurrentSendersKeepTheWindow(t *testing.T) {
	withDepots(t, 1, func(w *depots) {
		w.block("flooded")
		w.call(w.Client(), "other", new(parcel))
		w.Faults(link.Faults{Seed: 1, Delay: time.Millisecond})

		p := parcelOf("", mib)
		var senders sync.WaitGroup
		for range 100 {
			senders.Go(func() { w.cast(w.Client(), "flooded", p) })
		}
		senders.Wait()
		if taken := w.taken.Load() - 2; taken > callsInBudget/2+2*callsInWindow {
			w.Errorf("the node has taken %d calls", taken)
		}
		w.wantAllHandled()
	})
}

// TestAwaitedCallPassesAFullMailbox: a handler waits for the call, and only a mailbox shows if that is a deadlock.
func TestAwaitedCallPassesAFullMailbox(t *testing.T) {
	withDepots(t, 1, func(w *depots) {
		w.block("flooded")
		for _, size := range []int{mib, letter} {
			w.flood(200, func(int) bool { return w.cast(w.Node(0), "flooded", parcelOf("", size)) })
		}
		_, err := depotCall.Call(w.TB.Context(), depotAt(w.Node(0), "flooded"), parcelOf("", mib))
		w.note(err, cajun.ErrMailboxFull)

		time.AfterFunc(time.Second, w.open)
		w.call(w.Node(0), "other", parcelOf("call flooded 1000000", 0))
		w.wantAllHandled()
	})
}

func TestHandoffBuffersShareTheBudget(t *testing.T) {
	withDepots(t, 2, func(w *depots) {
		w.block("moving")
		old := w.Node(w.Owner(depotAt(w.Client(), "moving")))
		var drain sync.WaitGroup
		drain.Go(func() { w.Must(old.Drain(w.TB.Context())) })
		harness.Pass(100 * time.Millisecond)

		w.flood(callsInBudget/2, func(int) bool {
			ctx, cancel := context.WithTimeout(w.TB.Context(), 100*time.Millisecond)
			defer cancel()
			return w.note(depotCast.Send(ctx, depotAt(old, "moving"), parcelOf("", mib)), context.DeadlineExceeded)
		})
		w.open()
		drain.Wait()
		w.wantAllHandled()
	})
}

// TestCallsWithoutCallersHoldNothing: the longer wait includes repeats of the remote calls.
func TestCallsWithoutCallersHoldNothing(t *testing.T) {
	ends := map[string]func(context.Context) (context.Context, context.CancelFunc){
		"expired": func(ctx context.Context) (context.Context, context.CancelFunc) {
			return context.WithTimeout(ctx, 200*time.Millisecond)
		},
		"cancelled": func(ctx context.Context) (context.Context, context.CancelFunc) {
			ctx, cancel := context.WithCancel(ctx)
			time.AfterFunc(2*time.Second, cancel)
			return ctx, cancel
		},
	}
	for name, end := range ends {
		t.Run(name, func(t *testing.T) {
			eachSender(t, func(w *depots, from *cajun.Node) {
				w.block("busy")
				w.cast(from, "busy", new(parcel)) // it stays first in the mailbox
				p := parcelOf("", mib)
				before := liveHeap()
				for range callsInBudget {
					ctx, cancel := end(w.TB.Context())
					_, err := depotCall.Call(ctx, depotAt(from, "busy"), p)
					cancel()
					if err == nil || errors.Is(err, cajun.ErrMailboxFull) {
						w.Errorf("the call has not waited until its end: %v", err)
					}
				}

				harness.Pass(200 * time.Millisecond)
				if held := liveHeap() - before; held > 6*mib { // links keep buffers
					w.Errorf("the calls hold %d MiB", held/mib)
				}
				w.wantAllHandled()
			})
		})
	}
}

func TestInboxesShareTheBudget(t *testing.T) {
	const actors = 20
	withDepots(t, 1, func(w *depots) {
		post := func(key any, p *parcel) bool {
			return w.note(depotPost.Send(w.TB.Context(), depotAt(w.Client(), key), p), cajun.ErrMemoryFull)
		}
		one := w.flood(budget/2/letter, func(int) bool { return post("flooded", parcelOf("fail", letter)) })
		w.flood(budget/letter-one+actors, func(i int) bool { return post(i%actors, parcelOf("fail", letter)) })

		if !post("other", parcelOf("", 100)) {
			w.Error("a small message to another actor is refused")
		}
		w.call(w.Client(), "other", new(parcel))
		w.wantAllHandled()
		if !post("flooded", parcelOf("", letter)) {
			w.Error("a message is refused although all are handled")
		}
	})
}

// TestOutboxesShareTheBudget: the handlers of these messages send further ones, which need room, too.
func TestOutboxesShareTheBudget(t *testing.T) {
	withDepots(t, 1, func(w *depots) {
		send := func(from any, script string) bool {
			defer synctest.Wait() // the outbox takes the messages after the commit
			_, err := depotCall.Call(w.TB.Context(), depotAt(w.Client(), from), parcelOf(script, 0))
			if err == nil {
				return w.note(err, nil)
			}
			harness.WantError(t, err, "waiting messages fill their part of the memory")
			return false
		}
		w.block("relay")
		w.flood(budget/letter/5, func(i int) bool { return send(i, "send relay 5 send sink 2") })
		w.wantAllHandled()
		if !send("other", "send sink 5") {
			w.Error("a message is refused although all are handled")
		}
	})
}

// TestNextOwnerLoadsMoreThanItsBudget: only the handling of messages makes room.
func TestNextOwnerLoadsMoreThanItsBudget(t *testing.T) {
	withDepots(t, 2, func(w *depots) {
		for i := range 3 * budget / letter {
			w.note(depotPost.Send(w.TB.Context(), depotAt(w.Client(), i%20), parcelOf("fail", letter)), cajun.ErrMemoryFull)
		}
		w.Must(w.Node(0).Drain(w.TB.Context()))
		w.wantAllHandled()
		w.note(depotPost.Send(w.TB.Context(), depotAt(w.Client(), "other"), parcelOf("", letter)), nil)
	})
}

// TestQueuesTakeMoreThanTheBudget: their backlogs are not in memory. Only the first element of a queue needs room.
func TestQueuesTakeMoreThanTheBudget(t *testing.T) {
	withDepots(t, 1, func(w *depots) {
		for range budget / letter * 5 / 4 {
			w.note(depotJob.Send(w.TB.Context(), depotAt(w.Client(), "deep"), parcelOf("fail", letter)), nil)
		}
		w.flood(budget/(letter-16<<10), func(i int) bool {
			defer synctest.Wait() // the element enters the front after the reply
			return w.note(depotJob.Send(w.TB.Context(), depotAt(w.Client(), i), parcelOf("fail", letter)), cajun.ErrMemoryFull)
		})
		w.wantAllHandled()
	})
}
