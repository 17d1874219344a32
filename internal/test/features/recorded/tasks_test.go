package recorded

import (
	"context"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/gen/seams/v1/seamsv1cajun"
)

func TestMessages(t *testing.T) {
	record(t, exact, plain(), func(w *recordedCells) {
		w.send("a one-way call", w.cell("a").Tell, add(1))
		w.send("at AT_MOST_ONCE", w.cell("a").Hint, add(1))
		w.step("at AT_LEAST_ONCE", func() error { return w.cell("a").Hint(cajun.WithLevel(w.ctx, guarantee.AtLeastOnce), w.script(add(1))) })
		w.do("a message", "a", add(1), tell("b", add(1)))
		w.do("a message to itself", "a", tell("a", add(1)))
		w.send("a one-way call fails twice", w.cell("a").Tell, add(1), failing(2, 2*time.Second))
		w.send("the next one waits", w.cell("a").Tell, add(1))
		w.wait("the retries", 5*time.Second)
		w.do("a message fails", "a", tell("b", add(1), failing(1, 2*time.Second)))
		w.wait("the retry", 5*time.Second)
	})
}

func TestDeadLetters(t *testing.T) {
	record(t, exact, plain(), func(w *recordedCells) {
		w.send("a one-way call is given up", w.cell("a").Tell, giveUp)
		w.changeLetter("it is sent again", cells, 0, (*cajun.Node).Resend)
		w.passivate("a")
		w.changeLetter("it is discarded", cells, 0, (*cajun.Node).Discard)
		w.do("a message is given up", "a", tell("b", giveUp))
		w.changeLetter("it is sent again", cells, 0, (*cajun.Node).Resend)
		w.changeLetter("it is discarded", cells, 0, (*cajun.Node).Discard)
		w.send("a long pause makes a dead letter that is retried", w.cell("a").Tell, add(1), failing(2, 2*time.Minute))
		w.wait("the retries, after the actor has left memory", 5*time.Minute)
	})
}

func sendAll(to func(*cell) cajun.Receivers, steps ...handler) handler {
	return func(ctx context.Context, c *cell) error {
		return cajun.SendAll(ctx, seamsv1cajun.CellPid.Tell, c.w.script(steps...), to(c))
	}
}

// TestSendAll has one receiver for each message, because several would commit in any order.
func TestSendAll(t *testing.T) {
	record(t, exact, plain(), func(w *recordedCells) {
		keys := func(*cell) cajun.Receivers { return cajun.Keys{"b"} }
		w.do("to keys", "a", sendAll(keys, add(1)))
		w.do("to rows", "a", put("b"), sendAll(func(c *cell) cajun.Receivers { return c.items }, add(1)))
		w.do("the receiver fails", "a", sendAll(keys, add(1), failing(1, 3*time.Second)))
		w.do("the next one waits there", "a", sendAll(keys, add(1)))
		w.wait("the retry", 5*time.Second)
	})
}

func TestTimers(t *testing.T) {
	record(t, ofProcesses, plain(), func(w *recordedCells) {
		schedule := func(name string, method func(context.Context, script) error, t cajun.Timer, steps ...handler) {
			w.step(name, func() error { return cajun.Schedule(w.ctx, method, w.script(steps...), t) })
		}
		w.do("a handler sets a timer", "a", later(cajun.Timer{Name: "once", After: 2500 * time.Millisecond}, add(1), failing(1, time.Second)))
		w.wait("it fails, and is retried", 5*time.Second)
		schedule("a periodic timer", w.cell("a").Tell, cajun.Timer{Name: "t", After: 100 * time.Second, Every: 100 * time.Second}, add(1))
		w.wait("it runs twice, after the actor has left memory", 210*time.Second)
		for _, change := range []adminv1.TimerChange{adminv1.TimerChange_TIMER_CHANGE_PAUSE, adminv1.TimerChange_TIMER_CHANGE_RESUME,
			adminv1.TimerChange_TIMER_CHANGE_SKIP, adminv1.TimerChange_TIMER_CHANGE_RUN} {
			w.changeTimer("a", "t", change)
		}
		w.step("it is removed", func() error { return cajun.Unschedule(w.ctx, w.cell("a"), "t") })
		schedule("a timer of a queue", w.cell("b").Work, cajun.Timer{Name: "q", After: 500 * time.Millisecond}, add(1))
		schedule("a timer of a process", w.cell("c").Flow, cajun.Timer{Name: "p", After: 500 * time.Millisecond}, add(1))
		schedule("a timer that is given up", w.cell("d").Tell, cajun.Timer{Name: "d", After: 500 * time.Millisecond}, giveUp)
	})
}

// enqueue adds elements to the actor's own queue Work.
func enqueue(n int, steps ...handler) handler {
	return func(ctx context.Context, c *cell) error {
		s := c.w.script(steps...)
		return times(n, func(ctx context.Context, c *cell) error { return c.pid(c.Key()).Work(ctx, s) })(ctx, c)
	}
}

func TestQueues(t *testing.T) {
	record(t, exact, plain(), func(w *recordedCells) {
		w.send("an element", w.cell("a").Work, add(1))
		w.do("an element from another actor", "b", func(ctx context.Context, c *cell) error { return c.pid("a").Work(ctx, w.script(add(1))) })
		w.changeQueue("a", "Work", adminv1.QueueChange_QUEUE_CHANGE_PAUSE)
		w.do("a backlog", "a", enqueue(150, add(1)))
		w.passivate("a")
		w.changeQueue("a", "Work", adminv1.QueueChange_QUEUE_CHANGE_RESUME)
		w.changeQueue("a", "Work", adminv1.QueueChange_QUEUE_CHANGE_PAUSE)
		w.do("another backlog", "a", enqueue(150, add(1)))
		w.changeQueue("a", "Work", adminv1.QueueChange_QUEUE_CHANGE_CLEAR)
		w.changeQueue("a", "Work", adminv1.QueueChange_QUEUE_CHANGE_RESUME)
		w.send("an element is given up", w.cell("a").Work, giveUp)
		w.changeLetter("it is sent again", cells, 0, (*cajun.Node).Resend)
	})
}

func TestRates(t *testing.T) {
	record(t, ofProcesses, plain(), func(w *recordedCells) {
		for range 3 {
			w.send("an element", w.cell("a").Single, add(1))
		}
		w.wait("the rate allows the third", 20*time.Second)
		w.send("an element blocks the queue", w.cell("b").Single, failing(2, time.Hour))
		w.send("the next one waits", w.cell("b").Single, add(1))
		w.changeQueue("b", "Single", adminv1.QueueChange_QUEUE_CHANGE_RETRY)
		w.changeQueue("b", "Single", adminv1.QueueChange_QUEUE_CHANGE_SKIP)
		w.wait("the rate allows the next", 20*time.Second)
		w.send("a process", w.cell("c").Run, add(1))
		w.send("another process", w.cell("c").Run, add(1))
		w.wait("the rate allows it", time.Minute)
	})
}

func waitForOne(atMost time.Duration) func(process) error {
	return func(p process) error {
		cajun.Wait(p, "one", atMost, func(c *cell) (bool, bool) { return true, *c.value == 1 })
		return nil
	}
}

func TestProcesses(t *testing.T) {
	p := plain()
	p.onActivate = map[string]handler{"hook": add(1)}
	p.flow = func(p process) error {
		if err := p.Step("step", func(context.Context, string) error { time.Sleep(handlerTime); return nil }); err != nil {
			return err
		}
		p.Sleep("sleep", 500*time.Millisecond)
		if p.Key() == "d" { // the desk has no state to wait for
			p.Sleep("one", 100*time.Second)
			return nil
		}
		return waitForOne(100 * time.Second)(p)
	}
	record(t, ofProcesses, p, func(w *recordedCells) {
		w.send("a process waits", w.cell("a").Flow, add(10))
		w.do("a handler does not end the wait", "a", add(2))
		w.do("a handler ends it", "a", add(-1))
		w.send("a process in a queue", w.cell("b").Await, add(10))
		w.do("a transaction ends the wait", "a", call("b", add(1)))
		w.send("a process waits", w.cell("a").Flow, add(10))
		w.wait("its time ends, after the actor has left memory", 110*time.Second)
		w.send("a process waits", w.cell("a").Flow, add(10))
		w.changeProcess("a", adminv1.ProcessChange_PROCESS_CHANGE_CANCEL)
		w.send("a process whose turn fails", w.cell("a").Flow, add(10), failing(1, 5*time.Second))
		w.changeProcess("a", adminv1.ProcessChange_PROCESS_CHANGE_SKIP_WAIT)
		w.changeProcess("a", adminv1.ProcessChange_PROCESS_CHANGE_RETRY)
		w.do("a handler takes back what OnActivate has added", "hook", add(-1))
		w.send("a process waits", w.cell("hook").Flow)
		w.passivate("hook")
		w.do("OnActivate ends the wait before a handler", "hook", add(5))
		w.send("a process without a state", seamsv1cajun.NewDeskPid(w.Node(0), "d").Flow, tell("a", add(1)))
		w.wait("its time ends", 110*time.Second)
	})
}

func TestLateWaits(t *testing.T) {
	p := plain()
	p.flow = waitForOne(1500 * time.Millisecond)
	record(t, ofProcesses, p, func(w *recordedCells) {
		w.send("a process waits", w.cell("a").Flow, add(10))
		w.step("its time ends in a slow handler, and the next handler comes too late", func() error {
			if err := w.cell("a").Hint(w.ctx, w.script(pause(time.Second))); err != nil {
				return err
			}
			time.Sleep(100 * time.Millisecond)
			return errOf(w.cell("a").Do(w.ctx, w.script(add(1), pause(time.Second))))
		})
	})
}
