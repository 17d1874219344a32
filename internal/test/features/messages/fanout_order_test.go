package messages

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	crowdv1 "github.com/cajun-go/cajun/internal/test/support/gen/crowd/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/crowd/v1/crowdv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// The functions in this file make handlers of stages. Each stage notes digits in its state, so that a number shows their order.

func steps(all ...stageHandler) stageHandler {
	return func(ctx context.Context, s *stage) error {
		for _, f := range all {
			if err := f(ctx, s); err != nil {
				return err
			}
		}
		return nil
	}
}

func note(digit int64) stageHandler {
	return func(_ context.Context, s *stage) error { s.state.Songs = 10*s.state.Songs + digit; return nil }
}

func rest(millis time.Duration) stageHandler {
	return func(context.Context, *stage) error { <-time.After(millis * time.Millisecond); return nil }
}

func call(key string, f ...stageHandler) stageHandler {
	return func(ctx context.Context, s *stage) error {
		_, err := crowdv1cajun.NewStagePid(s.self, key).Run(ctx, s.stages.request(steps(f...)))
		return err
	}
}

func tell(key string, f ...stageHandler) stageHandler {
	return func(ctx context.Context, s *stage) error {
		return crowdv1cajun.NewStagePid(s.self, key).Tell(ctx, s.stages.request(steps(f...)))
	}
}

func work(key string, f ...stageHandler) stageHandler {
	return func(ctx context.Context, s *stage) error {
		return crowdv1cajun.NewStagePid(s.self, key).Work(ctx, s.stages.request(steps(f...)))
	}
}

func join(key string) stageHandler {
	return func(ctx context.Context, s *stage) error { return s.Tickets.Put(ctx, &crowdv1.Ticket{Fan: key}) }
}

// post sends to the stages with a ticket.
func post(f ...stageHandler) stageHandler {
	return func(ctx context.Context, s *stage) error {
		return cajun.SendAll(ctx, crowdv1cajun.StagePid.Tell, s.stages.request(steps(f...)), s.Tickets)
	}
}

func has(digits ...int64) stageHandler {
	return func(_ context.Context, s *stage) error {
		if !slices.Contains(digits, s.state.Songs) {
			return fmt.Errorf("%s has noted %d, want one of %d", s.self.Key(), s.state.Songs, digits)
		}
		return nil
	}
}

// withStages runs a test on one node and on three.
func withStages(t *testing.T, name string, f func(t *testing.T, w *stages)) {
	for _, nodes := range []int{1, 3} {
		t.Run(fmt.Sprint(name, "/", nodes), func(t *testing.T) { harness.FakeTime(t, func(t *testing.T) { f(t, startStages(t, nodes)) }) })
	}
}

// callBehind lets the room send, and then tell bob. Meanwhile, 40 callers run a function, which has to end within a limit.
func (w *stages) callBehind(send stageHandler, limit time.Duration, caller func(i int) error) {
	var all sync.WaitGroup
	w.run("room", steps())
	began := time.Now()

	// The room's handler starts the callers. Its own call can be retried, and callers that came before it would find no message.
	startCallers := sync.OnceFunc(func() {
		for i := range 40 {
			all.Go(func() {
				<-time.After(5 * time.Millisecond)
				if err := caller(i); err != nil {
					w.Error(err)
				}
			})
		}
	})
	begin := func(context.Context, *stage) error {
		startCallers()
		return nil
	}

	w.run("room", steps(begin, rest(10), send, tell("bob", note(1))))
	all.Wait()
	if time.Since(began) > limit {
		w.Errorf("the calls have taken %v", time.Since(began))
	}
}

// TestCallsGiveWay has calls that wait for a message behind a SendAll, which needs their own actor. None may pass the message.
func TestCallsGiveWay(t *testing.T) {
	for name, send := range map[string]stageHandler{
		"receiver calls back":        steps(join("ann"), post(call("room"))),
		"sender receives":            steps(join("ann"), join("room"), post()),
		"earlier message calls back": steps(tell("cay", call("room")), join("ann"), post()),
		"end is not stored":          steps(join("ann"), post(rest(50))),
	} {
		for way, f := range map[string]stageHandler{"first call": call("bob", has(1)), "later call": steps(call("dan"), call("bob", has(1)))} {
			withStages(t, name+"/"+way, func(_ *testing.T, w *stages) {
				w.callBehind(send, 250*time.Millisecond, func(int) error { return w.try("room", f) })
			})
		}
	}
}

// TestOlderTransactionsGiveWay has transactions that wait for a message, and are older than the one of its slow handler.
func TestOlderTransactionsGiveWay(t *testing.T) {
	send := tell("bob", rest(5), call("room", call("dan")), rest(50))
	callBob := call("bob", has(1))
	withStages(t, "handlers", func(_ *testing.T, w *stages) {
		w.callBehind(send, 3*time.Second, func(i int) error { return w.try(fmt.Sprint("root", i), call("room", callBob)) })
	})
	withStages(t, "functions", func(t *testing.T, w *stages) {
		w.callBehind(send, 3*time.Second, func(int) error {
			return cajun.Atomically(t.Context(), w.Node(0), func(ctx context.Context) error {
				_, err := crowdv1cajun.NewStagePid(w.Node(0), "room").Run(ctx, w.request(callBob))
				return err
			})
		})
	})
}

// TestDrainBehindSendAll drains the node of a call that waits through a SendAll for messages to another actor.
func TestDrainBehindSendAll(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startStages(t, 3)
		w.sell("room", 40) // some are in the shard of the room
		w.run("room", steps(tell("cay", rest(200)), tell("cay", rest(200)), tell("cay"), post(), tell("bob", note(1))))
		var draining sync.WaitGroup
		defer draining.Wait()
		draining.Go(func() {
			<-time.After(50 * time.Millisecond)
			if err := w.Node(w.Owner(crowdv1cajun.NewStagePid(w.Client(), "room"))).Drain(t.Context()); err != nil {
				t.Error(err)
			}
		})
		began := time.Now()
		w.run("room", call("bob", has(1)))
		if time.Since(began) > 2*time.Second {
			t.Errorf("the call has taken %v", time.Since(began))
		}
	})
}

// TestMessageBehindItsHandler has handlers that wait for a message which needs their end.
func TestMessageBehindItsHandler(t *testing.T) {
	callBob := call("bob", note(1))
	for name, send := range map[string]stageHandler{
		"sender receives":     steps(join("room"), post(callBob)),
		"receiver calls back": steps(join("ann"), post(call("room", callBob))),
		"message to itself":   steps(join("ann"), post(), tell("room", callBob), post()),
	} {
		withStages(t, name, func(_ *testing.T, w *stages) {
			w.run("room", steps(send, tell("bob", note(2))))
			<-time.After(time.Second)
			w.run("bob", has(12))
		})
	}
}

// TestUndoneMessageKeepsItsPlace lets the handler of a message wait for a slow message of its own actor. That is no deadlock.
func TestUndoneMessageKeepsItsPlace(t *testing.T) {
	withStages(t, "", func(_ *testing.T, w *stages) {
		w.run("ann", tell("bob", rest(3000)))
		w.run("room", steps(tell("ann", call("bob"), note(1)), tell("ann", note(2)), join("ann"), post(note(3))))
		w.run("room", call("ann", has(12, 123)))
		<-time.After(time.Second)
		w.run("ann", has(123))
	})
}

// TestMessagesThatNeedEachOther has two messages of which each has to be first. Both need the room, so they never wait at the same time.
func TestMessagesThatNeedEachOther(t *testing.T) {
	withStages(t, "", func(_ *testing.T, w *stages) {
		w.run("room", steps(tell("ann", call("room", call("bob")), note(1)), tell("bob", call("room", call("ann")), note(1))))
		<-time.After(time.Minute)
		w.run("ann", has(1))
		w.run("bob", has(1))
	})
}

// TestHookBehindMessage lets OnActivate call an actor behind a message from before a deletion. Under a lock, it must not store the
// deletion, which is undone.
func TestHookBehindMessage(t *testing.T) {
	remove := func(ctx context.Context, s *stage) error { return s.self.Delete(ctx) }
	refuse := func(context.Context, *stage) error { return errors.New("refused") }
	mark := func(_ context.Context, s *stage) error { s.state.Songs = 1; return nil }
	for name, send := range map[string]stageHandler{
		"slow":              steps(tell("bob", rest(50)), tell("bob", rest(50))),
		"calls back":        tell("bob", rest(50), call("room")),
		"end is not stored": steps(join("ann"), post(rest(50)), tell("bob")),
	} {
		for _, isLocked := range []bool{false, true} {
			withStages(t, fmt.Sprint(name, "/", isLocked), func(t *testing.T, w *stages) {
				w.run("room", steps(note(7), send))
				w.onActivate.Store("room", call("bob", mark))
				began := time.Now()
				if !isLocked {
					w.run("room", remove)
					w.run("room", has(0))
				} else if w.try("root", steps(call("room", remove), call("room"), refuse)) != nil {
					w.run("room", has(7))
				}
				w.run("bob", has(1))
				if time.Since(began) > time.Second {
					t.Errorf("the hook has taken %v", time.Since(began))
				}
			})
		}
	}
}

// pauseQueue stops the queue of a stage, and returns the function that lets it go on.
func (w *stages) pauseQueue(key string) (resume func()) {
	queue := cajun.QueueOf(crowdv1cajun.NewStagePid(w.Client(), key).Work)
	w.Must(queue.Pause(w.TB.Context()))
	return func() {
		w.Must(queue.Resume(w.TB.Context()))
		<-time.After(20 * time.Second)
	}
}

func TestOrderBehindFullQueue(t *testing.T) {
	withStages(t, "", func(_ *testing.T, w *stages) {
		resume := w.pauseQueue("ann")
		w.run("room", steps(work("ann"), work("ann"), tell("ann", note(1)), join("ann"), post(note(2))))
		<-time.After(time.Second)
		resume()
		w.run("ann", has(12))
	})
}

// roomlessStore loses the commits of the room while isBroken is true.
type roomlessStore struct {
	isBroken atomic.Bool
}

func (s *roomlessStore) open() state.Store {
	return statetest.Wrap(memstate.New(), statetest.Hooks{Commit: s.commit})
}

func (s *roomlessStore) commit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	if s.isBroken.Load() && commits[0].Actor.Key == "room" {
		return errors.New("the commit is lost")
	}
	return next(ctx, commits)
}

// TestLateMember kills the sender before the end of its SendAll is stored. The next owner finds a new member.
func TestLateMember(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		store := new(roomlessStore)
		w := startStages(t, 2, cajun.WithState(store.open()))
		w.run("room", steps(join("ann"), post(rest(100), note(1))))
		<-time.After(20 * time.Millisecond)
		w.run("room", steps(join("bob"), tell("bob", note(2))))
		store.isBroken.Store(true)
		<-time.After(200 * time.Millisecond)
		w.Kill(w.Owner(crowdv1cajun.NewStagePid(w.Client(), "room")))
		store.isBroken.Store(false)
		<-time.After(time.Minute)
		w.run("bob", has(12, 2))
	})
}

// TestWatchesInADeadlock has two watched handlers that read each other. Whether a search finds that first depends on their durations.
func TestWatchesInADeadlock(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startStages(t, 1)
		watch := func(key, other string, millis time.Duration) {
			read := w.request(steps(rest(millis), func(ctx context.Context, s *stage) error {
				_, err := crowdv1cajun.NewStagePid(s.self, other).Read(ctx, w.request(steps()))
				return err
			}))
			for _, err := range cajun.Watch(t.Context(), crowdv1cajun.NewStagePid(w.Node(0), key).Read, read) {
				if err != nil {
					t.Errorf("the watch of %s gets %v", key, err)
				}
				break
			}
		}
		for slow := time.Duration(105); slow < 700; slow += 10 {
			var both sync.WaitGroup
			a := fmt.Sprint("a", slow)
			b := fmt.Sprint("b", slow)
			both.Go(func() { watch(a, b, 10) })
			both.Go(func() { watch(b, a, slow) })
			both.Wait()
		}
		<-time.After(time.Second)
	})
}
