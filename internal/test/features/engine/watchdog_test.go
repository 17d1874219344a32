package engine_test

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// refusing refuses some commits and loads with an error.
type refusing struct {
	// commit and load return the error for a request, or nil to execute it.
	commit, load atomic.Pointer[func(a state.Actor, record string) error]
	// requests counts the commits and loads.
	requests atomic.Int64
}

func (s *refusing) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Commit: s.onCommit, Load: s.onLoad})
}

func (s *refusing) onCommit(ctx context.Context, commits []state.Commit, next statetest.CommitFunc) error {
	s.requests.Add(1)
	if refuse := s.commit.Load(); refuse != nil {
		for _, c := range commits {
			if err := (*refuse)(c.Actor, string(c.Record)); err != nil {
				return err
			}
		}
	}
	return next(ctx, commits)
}

func (s *refusing) onLoad(ctx context.Context, a state.Actor, f state.Fence, next statetest.LoadFunc) (state.Snapshot, error) {
	s.requests.Add(1)
	if refuse := s.load.Load(); refuse != nil {
		if err := (*refuse)(a, ""); err != nil {
			return state.Snapshot{}, err
		}
	}
	return next(ctx, a, f)
}

// TestStoreRefusesCommit checks a commit that the store refuses permanently. The call fails with one error, and other
// calls in the same commit succeed.
func TestStoreRefusesCommit(t *testing.T) {
	for name, refusal := range map[string]error{"too large": state.ErrTooLarge, "invalid": state.ErrInvalid} {
		t.Run(name, func(t *testing.T) {
			store := new(refusing)
			refuse := func(_ state.Actor, record string) error {
				if strings.Contains(record, "poison") {
					return fmt.Errorf("%w: the test asked for this error", refusal)
				}
				return nil
			}
			store.commit.Store(&refuse)
			fakeTimeOnce(t, func(t *testing.T, w *probes) {
				a := w.counterOn(0, 1, "a")
				gate := w.hold("wait")
				first := async(func() (*probev1.AddReply, error) {
					return a.AddSure(testContext(t), &probev1.AddRequest{Amount: 1, Script: "wait"})
				})
				receive(t, "the first turn", gate.entered)
				poison := &probev1.AddRequest{Amount: 100, Labels: map[string]int64{"poison": 1}}
				once := func() error {
					_, err := a.Add(cajun.WithIdempotencyKey(testContext(t), "k"), poison)
					return err
				}
				guilty := async(func() (struct{}, error) { return struct{}{}, once() })
				<-time.After(time.Millisecond)
				second := async(func() (*probev1.AddReply, error) { return a.AddOnce(testContext(t), &probev1.AddRequest{Amount: 1}) })
				<-time.After(time.Millisecond)
				gate.release()
				for _, c := range []<-chan answer[*probev1.AddReply]{first, second} {
					if r := receive(t, "another call", c); r.err != nil {
						t.Errorf("another call in the same commit failed: %v", r.err)
					}
				}
				told := receive(t, "the call that the store refuses", guilty).err
				wantOutcome(t, told, guarantee.NotCommitted, "the test asked for this error")
				runs := w.runsOf(key(a))
				if runs > 8 {
					t.Errorf("the handlers ran %d times, want at most 8", runs)
				}
				w.Kill(1)
				if again := once(); again == nil || again.Error() != told.Error() {
					t.Errorf("the repeated call returned %v, want the first error %v", again, told)
				}
				if n := w.runsOf(key(a)); n != runs {
					t.Errorf("the repeated call ran the handler again")
				}
				w.sumOf(t, a, 2)
			}, cajun.WithState(store.wrap(memstate.New())))
		})
	}
}

// TestStoreRefusesCommitUnderLoad checks that the runtime finds the call whose result the store refuses, although
// other calls always wait to share its commit.
func TestStoreRefusesCommitUnderLoad(t *testing.T) {
	store := new(refusing)
	refuse := func(_ state.Actor, record string) error {
		if strings.Contains(record, "poison") {
			return state.ErrTooLarge
		}
		return nil
	}
	store.commit.Store(&refuse)
	fakeTimeOnce(t, func(t *testing.T, w *probes) {
		a := w.counterOn(0, 1, "a")
		var innocent []<-chan answer[*probev1.AddReply]
		w.on("poison", func(context.Context, *cajun.Self) error {
			innocent = append(innocent, async(func() (*probev1.AddReply, error) { return a.AddSure(t.Context(), &probev1.AddRequest{Amount: 1}) }))
			<-time.After(time.Millisecond) // until the call is in the mailbox
			return nil
		})
		_, err := a.AddOnce(testContext(t), &probev1.AddRequest{Amount: 100, Script: "poison", Labels: map[string]int64{"poison": 1}})
		wantOutcome(t, err, guarantee.NotCommitted, "too large")
		if len(innocent) != 2 { // one run in a shared commit, and one alone
			t.Errorf("the handler ran %d times, want 2", len(innocent))
		}
		for _, c := range innocent {
			if r := receive(t, "another call", c); r.err != nil {
				t.Errorf("another call in the same commit failed: %v", r.err)
			}
		}
		w.sumOf(t, a, int64(len(innocent)))
	}, cajun.WithState(store.wrap(memstate.New())))
}

// fakeTimeOnce runs a test once with two nodes and fake time.
func fakeTimeOnce(t *testing.T, f func(t *testing.T, w *probes), opts ...cajun.Option) {
	t.Helper()
	bubble.Test(t, func(t *testing.T) { f(t, startProbes(t, 2, opts...)) })
}

// TestRetriesHavePauses checks that failures cause only a few attempts each minute. It combines each way to fail with
// each way to call an actor.
func TestRetriesHavePauses(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	// These limits apply to one minute, for eight calls, messages and timers together. A caller retries its call
	// twice a second on average.
	const mostRuns, mostRequests = 8 * 150, 8 * 300
	handlers := map[string]func(context.Context, *cajun.Self) error{
		"well":       func(context.Context, *cajun.Self) error { return nil },
		"error":      func(context.Context, *cajun.Self) error { return errors.New(latin1) },
		"passing":    func(context.Context, *cajun.Self) error { return connect.NewError(connect.CodeUnavailable, "not now") },
		"panic":      func(context.Context, *cajun.Self) error { panic(latin1) },
		"goexit":     func(context.Context, *cajun.Self) error { runtime.Goexit(); return nil },
		"overstayed": func(ctx context.Context, _ *cajun.Self) error { <-ctx.Done(); return ctx.Err() },
		// The counter itself handles this script.
		"garbled state": func(context.Context, *cajun.Self) error { return nil },
	}
	stores := map[string]func(state.Actor) error{
		"well":     nil,
		"lost":     func(state.Actor) error { return errors.New("nobody knows") },
		"large":    func(state.Actor) error { return state.ErrTooLarge },
		"invalid":  func(state.Actor) error { return state.ErrInvalid },
		"conflict": func(a state.Actor) error { return &state.ConflictError{Actor: a} },
		"fenced": func(a state.Actor) error {
			return &state.FencedError{Shard: a.Shard, Current: state.Fence{Epoch: 9, Session: "another"}}
		},
	}
	for handler, act := range handlers {
		for trouble, failure := range stores {
			for _, request := range []string{"commit", "load"} {
				if (failure == nil && request == "load") || (handler != "well" && trouble != "well" &&
					(request == "load" || rounds(0, 1) == 0)) {
					continue
				}
				t.Run(handler+"/"+request+" "+trouble, func(t *testing.T) {
					t.Parallel()
					store := new(refusing)
					fakeTimeOnce(t, func(t *testing.T, w *probes) {
						names := []string{"call", "nested", "message", "sent", "timer"}
						keys := make(map[string]string)
						for _, name := range names {
							keys[key(w.counterOn(0, 1, name))] = name
						}
						other := w.counterOn(0, 0, "other")
						w.on(handler, func(ctx context.Context, self *cajun.Self) error {
							if keys[self.Key()] == "nested" {
								if _, err := counterFrom(self, key(other)).AddOnce(ctx, &probev1.AddRequest{Amount: 1}); err != nil {
									return err
								}
							}
							return act(ctx, self)
						})
						refuse := func(a state.Actor, _ string) error {
							if keys[a.Key] != "" && failure != nil {
								return failure(a)
							}
							return nil
						}
						r := &probev1.AddRequest{Amount: 1, Script: handler}
						ctx, cancel := context.WithTimeout(t.Context(), time.Hour)
						defer cancel()
						pids := make(map[string]probev1cajun.CounterPid)
						for key, name := range keys {
							pids[name] = counterFrom(w.Node(0), key)
						}
						if err := cajun.Schedule(ctx, pids["timer"].NoteOnce, r, cajun.Timer{Name: "t", After: 20 * time.Second}); err != nil {
							t.Fatal(err)
						}
						w.on("send", func(ctx context.Context, self *cajun.Self) error {
							return counterFrom(self, key(pids["sent"])).NoteOnce(ctx, r)
						})
						if request == "commit" {
							store.commit.Store(&refuse)
						} else {
							<-time.After(10 * time.Second) // the actors leave memory
							store.load.Store(&refuse)
						}
						if _, err := other.Add(ctx, &probev1.AddRequest{Script: "send"}); err != nil {
							t.Fatal(err)
						}
						async(func() (*probev1.AddReply, error) { return pids["call"].AddOnce(ctx, r) })
						async(func() (*probev1.AddReply, error) { return pids["nested"].AddOnce(ctx, r) })
						async(func() (struct{}, error) { return struct{}{}, pids["message"].NoteOnce(ctx, r) })
						for _, name := range []string{"message", "sent", "timer"} { // this call comes after the message
							async(func() (*probev1.AddReply, error) { return pids[name].AddSure(ctx, &probev1.AddRequest{Amount: 1}) })
						}
						<-time.After(time.Minute) // the first attempts have short pauses
						for minute := range 3 {
							runs := len(w.calls())
							requests := store.requests.Load()
							<-time.After(time.Minute)
							runs, requests = len(w.calls())-runs, store.requests.Load()-requests
							if runs > mostRuns || requests > mostRequests {
								t.Errorf("minute %d: %d runs of handlers and %d requests to the store, want at most %d and %d",
									minute, runs, requests, mostRuns, mostRequests)
							}
						}
						cancel()
					}, cajun.WithState(store.wrap(memstate.New())))
				})
			}
		}
	}
}
