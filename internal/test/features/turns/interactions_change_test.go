package turns

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	seamsv1 "github.com/cajun-go/cajun/internal/test/support/gen/seams/v1"
	staffv1 "github.com/cajun-go/cajun/internal/test/support/gen/staff/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/staff/v1/staffv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// These tests check that each change of a state is committed, or that its call fails with the reason.

const replacedState = "the field state of *turns.cell does not have the state message"

func replaceState(_ context.Context, c *cell) error {
	c.state = proto.CloneOf(c.state)
	return nil
}

func (w *cells) get(ctx context.Context, key string, steps ...handler) error {
	return errOf(w.cell(key).Get(ctx, w.script(all(steps...))))
}

func (w *cells) wantRefusal(err error, text string) {
	w.Helper()
	harness.WantError(w, err, text)
	if connect.CodeOf(err) != connect.CodeFailedPrecondition {
		w.Errorf("the code is %v", connect.CodeOf(err))
	}
}

// wantStored is want after the loss of all memory. No hook runs before.
func (w *cells) wantStored(key string, value int64, notes string) {
	w.Helper()
	w.Crash(0)
	w.want(key, value, notes)
}

func TestReplacedStateFailsItsTurn(t *testing.T) {
	for sort, replace := range map[string]handler{
		"clone": replaceState,
		"empty": func(_ context.Context, c *cell) error { c.state = new(seamsv1.State); return nil },
		"nil":   func(_ context.Context, c *cell) error { c.state = nil; return nil },
	} {
		for name, use := range map[string]func(*cells){
			"handler": func(w *cells) { w.wantRefusal(w.try(w.ctx, "a", add(10), tell("a", add(100)), replace), replacedState) },
			"read":    func(w *cells) { w.wantRefusal(w.get(w.ctx, "a", replace), replacedState) },
			"called actor": func(w *cells) {
				w.wantRefusal(w.try(w.ctx, "b", call("a", add(10)), call("a", replace)), replacedState)
			},
			"failed": func(w *cells) { harness.WantError(w, w.try(w.ctx, "a", replace, fail), "planned") },
			"timer":  func(w *cells) { w.do("a", later(all(add(10), replace))) },
			"Turn":   func(w *cells) { w.check(w.cell("a").Run(w.ctx, w.script(all(add(10), replace)))) },
		} {
			withCells(t, sort+" in "+name, 1, func(w *cells) {
				w.do("a", add(1))
				use(w)
				time.Sleep(2 * time.Second)
				w.do("a", add(1))
				w.wantStored("a", 2, "")
			})
		}
	}
}

func TestReplacedStateFailsItsActivation(t *testing.T) {
	withCells(t, "constructor", 1, func(w *cells) {
		w.onConstruct = func(c *cell) { c.state = &seamsv1.State{Value: 5} }
		w.wantRefusal(w.try(w.ctx, "a", add(1)), replacedState)
	})
	withCells(t, "OnActivate", 1, func(w *cells) {
		w.onActivate["a"] = all(tell("b", add(1)), replaceState)
		w.wantRefusal(w.try(w.ctx, "a", add(1)), replacedState)
		time.Sleep(time.Second)
		w.want("b", 0, "")
	})
}

func TestConditionReplacesState(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		w.process = func(p *cajun.Process[*cell]) error {
			cajun.Wait(p, "two", cajun.NoLimit, func(c *cell) (bool, bool) {
				if c.state.Value == 1 {
					c.state = proto.CloneOf(c.state)
				}
				return true, c.state.Value == 100
			})
			return nil
		}
		w.check(w.cell("a").Flow(w.ctx, w.script(nil)))
		time.Sleep(time.Second)
		w.do("a", add(1))
		time.Sleep(time.Second)
		w.do("a", add(1))
		w.log.Want(w, replacedState)
		w.wantStored("a", 2, "")
	})
}

func TestReadThatChangesFails(t *testing.T) {
	const reason = "has the option NO_SIDE_EFFECTS, but has changed the actor's state"
	withCells(t, "", 1, func(w *cells) {
		w.do("a", add(1))
		w.wantRefusal(w.get(w.ctx, "a", add(1)), reason)
		w.wantRefusal(cajun.Atomically(w.ctx, w.Node(0), func(ctx context.Context) error { return w.get(ctx, "a", add(1)) }), reason)
		harness.WantError(w, w.get(w.ctx, "a", add(1), fail), "planned")
		w.check(w.get(w.ctx, "a", add(1), add(-1)))
		w.want("a", 1, "")
	})
}

// welcome pays a bonus, unless the state says that it has.
func welcome(ctx context.Context, c *cell) error {
	if c.state.Notes != "" {
		return nil
	}
	return all(note("welcome"), tell("wallet", add(1)))(ctx, c)
}

func TestOnActivateCommitsWithItsMessages(t *testing.T) {
	for name, first := range map[string]func(*cells){
		"read":               func(w *cells) { w.check(w.get(w.ctx, "a")) },
		"inner read":         func(w *cells) { w.do("b", read("a")) },
		"refusal":            func(w *cells) { harness.WantError(w, w.try(w.ctx, "a", fail), "planned") },
		"failed transaction": func(w *cells) { w.undone(false, "a", add(1)) },
		"preview":            func(w *cells) { w.undone(true, "a", add(1)) },
		"refusal in preview": func(w *cells) { w.undone(true, "a", fail, add(1)) },
	} {
		withCells(t, name, 1, func(w *cells) {
			w.onActivate["a"] = welcome
			first(w)
			w.want("a", 0, "welcome")
			w.wantStored("a", 0, "welcome")
			w.Advance(time.Minute)
			w.want("wallet", 1, "")
		})
	}
}

func TestOnActivateAfterDeletionInTransaction(t *testing.T) {
	withCells(t, "read", 1, func(w *cells) {
		w.onActivate["a"] = note("!")
		w.do("b", call("a", remove), read("a"))
		w.wantStored("a", 0, "!!")
	})
	withCells(t, "refusal", 1, func(w *cells) {
		w.onActivate["a"] = welcome
		w.check(cajun.Atomically(w.ctx, w.Node(0), func(ctx context.Context) error {
			deleted := w.try(ctx, "a", remove)
			harness.WantError(w, w.try(ctx, "a", fail), "planned")
			return errors.Join(deleted, w.try(ctx, "a", add(1)))
		}))
		w.Advance(time.Minute)
		w.want("wallet", 2, "")
	})
}

func TestUnstorableStateFailsActivation(t *testing.T) {
	for reason, notes := range map[string]string{"rejected": "invalid", "UTF-8": "\xff", "larger than": strings.Repeat("x", 5<<20)} {
		withCells(t, reason, 1, func(w *cells) {
			w.onActivate["a"] = all(note(notes), tell("b", add(1)))
			err := w.get(w.ctx, "a")
			harness.WantError(w, err, "could not be activated")
			harness.WantError(w, err, reason)
			time.Sleep(time.Second)
			w.want("b", 0, "")
		})
	}
}

// guest takes the first desk when it is activated.
type guest struct{ state *staffv1.Person }

func (g guest) OnActivate(context.Context) error {
	g.state.Floor, g.state.Desk = 1, 1
	return nil
}

func (guest) Set(context.Context, *staffv1.Person) (*emptypb.Empty, error) { return nil, errPlanned }

func TestOnActivateTakesUniqueValue(t *testing.T) {
	host := staffv1cajun.HostGuest(func(_ *cajun.Self, s *staffv1.Person) (guest, error) { return guest{s}, nil })
	withCells(t, "", 1, func(w *cells) {
		harness.WantError(w, errOf(staffv1cajun.NewGuestPid(w.Node(0), "ann").Set(w.ctx, new(staffv1.Person))), "planned")
		err := errOf(staffv1cajun.NewGuestPid(w.Node(0), "bob").Set(w.ctx, new(staffv1.Person)))
		harness.WantError(w, err, "could not be activated")
		if connect.CodeOf(err) != connect.CodeAlreadyExists {
			w.Errorf("the error is %v", err)
		}
	}, host)
}

func TestChangeOfHookEndsWait(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		w.check(w.cell("a").Flow(w.ctx, w.script(tell("log", note("woken")))))
		time.Sleep(time.Second)
		w.do("a", leave)
		time.Sleep(time.Second)
		w.onActivate["a"] = add(1)
		w.check(w.get(w.ctx, "a"))
		time.Sleep(time.Second)
		w.want("log", 0, "woken")
	})
}

func TestChangeOfHookWakesWatch(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		ctx, cancel := context.WithTimeout(w.ctx, time.Second)
		defer cancel()
		var seen []int64
		for s, err := range cajun.Watch(ctx, w.cell("a").Get, w.script(nil)) {
			seen = append(seen, s.GetValue())
			if err != nil || len(seen) == 2 {
				break
			}
			time.Sleep(10 * time.Millisecond)
			w.check(w.get(w.ctx, "a", leave))
			time.Sleep(10 * time.Millisecond)
			w.onActivate["a"] = add(1)
			w.check(w.get(w.ctx, "a"))
		}
		if fmt.Sprint(seen) != "[0 1]" {
			w.Errorf("the watch has shown %v", seen)
		}
	})
}

// TestHookOutdatesEarlierRead has a refusal in a transaction, after which the next OnActivate commits a change of what the transaction has read.
func TestHookOutdatesEarlierRead(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		var first, second int
		w.do("a")
		w.onActivate["a"] = welcome
		w.check(cajun.Atomically(w.ctx, w.Node(0), func(ctx context.Context) error {
			_ = w.try(ctx, "a", func(_ context.Context, c *cell) error { first = len(c.state.Notes); return errPlanned })
			return w.try(ctx, "a", func(_ context.Context, c *cell) error { second = len(c.state.Notes); return nil }, add(1))
		}))
		if first != second {
			w.Errorf("one run has seen notes of %d and %d bytes", first, second)
		}
	})
}
