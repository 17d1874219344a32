package allfeatures

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/bulk/importer"
	"github.com/cajun-go/cajun/internal/simulation/faults"
	"github.com/cajun-go/cajun/internal/sleep"
	promisesv1 "github.com/cajun-go/cajun/internal/test/support/gen/promises/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/promises/v1/promisesv1cajun"
)

// This file has what programs do with write-behind actors. rooms_test.go has the checks.

const (
	// These are calls of the methods with store_within, at their own level and outside of a transaction.
	wayInput  way = "Input"
	wayReport way = "Report"

	// inputsPerPlayer bounds the calls that a player makes beside the operations.
	inputsPerPlayer = 120
)

// WriteBehind adds rooms. A room runs the plans of a desk, so that all other checks cover its calls and messages. It also has a state,
// which each of its turns changes, and players keep it busy with write-behind turns.
func (catalog) WriteBehind() feature {
	promises := []promise{durableSeesStored, durableIsWhole, storedInTime, onlyCrashesLose, lossIsSuffix, timersFollowState, failuresStayOut,
		roomsCatchUp}
	return feature{40, promises, func(w *history, r *rand.Rand) {
		s := newRooms(w, []string{"a/room0", "c/room1"}[:1+r.IntN(2)])
		w.rooms = s
		w.desks = append(w.desks, s.keys...)

		w.addStep(2, s.drawCall)
		w.addStep(4, s.drawOwnStep)
		w.addOperation(3, s.inputWithPlan)
		w.addOperation(1, s.startAudit)
		if w.has["imports"] {
			w.addOperation(1, s.operate)
		}
		for range 1 + r.IntN(3) {
			w.readers = append(w.readers, s.play)
		}
		if w.has["watches"] {
			w.readers = append(w.readers, s.watch)
		}

		w.store.observers = append(w.store.observers, s.observe)
		w.waits = append(w.waits, func(context.Context) { time.Sleep(10 * time.Second) }) // for the last ticks and their commits
		w.checks = append(w.checks, s.checkDurable, s.checkLosses, s.checkEnd)
	}}
}

func (a *actor) Input(ctx context.Context, m *promisesv1.Request) (*promisesv1.Reply, error) {
	return a.Do(ctx, m)
}

func (a *actor) Report(ctx context.Context, m *promisesv1.Request) (*promisesv1.Reply, error) {
	return a.Do(ctx, m)
}

// Tick compares its timer with the state. Its plan sets the next one, or none.
func (a *actor) Tick(ctx context.Context, m *promisesv1.Request) error {
	w := a.history()
	want := a.room.GetTimer()
	r, err := a.handle(ctx, &promisesv1.Request{Plan: m.GetPlan()})
	w.locked(func() {
		w.rooms.visits[r].isTick = true
		w.expect(timersFollowState, want == m.GetNumber(), "%v is the timer of run %d, but the state has that of %d", r, m.GetNumber(), want)
	})
	return err
}

// isWriteBehind reports whether the request may be answered before its commit.
func (q *request) isWriteBehind() bool { return q.way == wayInput || q.way == wayReport }

// roomMethod returns the method for a call of a room. A third of the durable calls use a method with store_within at a raised level.
func roomMethod(ctx context.Context, pid promisesv1cajun.RoomPid, q *request, m *promisesv1.Request) (
	context.Context, func(context.Context, *promisesv1.Request) (*promisesv1.Reply, error)) {
	switch {
	case q.way == wayGet:
		m.Number = 0
		return ctx, pid.Get
	case q.way == wayInput:
		return ctx, pid.Input
	case q.way == wayReport:
		return ctx, pid.Report
	case q.plan.id%3 == 0:
		return cajun.WithLevel(ctx, cajun.ExactlyOnce), pid.Report
	}
	return ctx, pid.Do
}

// drawCall calls a room, also from the reads and previews that call no desk.
func (s *rooms) drawCall(d draft) *step {
	to := faults.Pick(d.Rand, s.keys...)
	if d.depth <= 0 || isRoom(d.actor) {
		return nil
	}
	d.reads = d.reads || d.IntN(3) == 0
	return callStep(d.request(to))
}

// drawOwnStep draws a step that only a room can make. Those with the timer keep a turn write-behind.
func (s *rooms) drawOwnStep(d draft) *step {
	if !isRoom(d.actor) || d.reads {
		return nil
	}
	switch n := d.IntN(8); {
	case n == 0 && s.w.has["deletion"]:
		return &step{text: "delete", rank: 1, do: func(ctx context.Context, r *run) error {
			s.w.locked(func() { r.deletes = true })
			return cmp.Or(r.mark(ctx), r.prove(ctx), r.actor.self.Delete(ctx))
		}}
	case n <= 2 && s.w.has["rows"]:
		return &step{text: "append", do: func(ctx context.Context, r *run) error {
			entries := promisesv1cajun.NewRoomCollections(r.actor.self).Entries
			return cmp.Or(r.mark(ctx), entries.Append(ctx, &promisesv1.Entry{Run: int64(r.id)}))
		}}
	}
	return s.drawTimer(d)
}

// drawTimer sets or removes the timer of a room, and repeats that in the state.
func (s *rooms) drawTimer(d draft) *step {
	if d.IntN(4) == 0 {
		return &step{text: "stop ticks", do: func(ctx context.Context, r *run) error {
			r.actor.room.Timer = 0
			return cajun.Unschedule(ctx, promisesv1cajun.NewRoomPid(r.caller, r.key), timerName)
		}}
	}

	next := &step{text: "last tick", do: func(_ context.Context, r *run) error {
		r.actor.room.Timer = 0
		return nil
	}}
	if d.IntN(2) == 0 {
		next = s.drawTimer(d)
	}
	tick := d.planOf(next)
	timer := cajun.Timer{Name: timerName, After: time.Millisecond + faults.UpTo(d.Rand, 5*s.w.commit, 300*time.Millisecond)}
	return &step{text: "tick", do: func(ctx context.Context, r *run) error {
		r.actor.room.Timer = int64(r.id)
		m := &promisesv1.Request{Plan: tick.id, Number: int64(r.id)}
		return cajun.Schedule(ctx, promisesv1cajun.NewRoomPid(r.caller, r.key).Tick, m, timer)
	}}
}

// inputWithPlan calls a method with store_within. Its plan may have any effect, so only the handler decides whether it is write-behind.
func (s *rooms) inputWithPlan(ctx context.Context, c *client) {
	d := c.called(faults.Pick(c.Rand, s.keys...))
	_ = call(ctx, c, &request{way: faults.Pick(c.Rand, wayInput, wayReport), to: d.actor, plan: d.plan()})
}

// play makes write-behind turns during the load, so that all other work finds unstored changes.
func (s *rooms) play(ctx context.Context, c *client) {
	d := c.called(faults.Pick(c.Rand, s.keys...))
	by := faults.Pick(c.Rand, wayInput, wayReport)
	for range inputsPerPlayer {
		if !sleep.For(ctx, time.Microsecond+faults.UpTo(c.Rand, s.w.pause, 4*s.w.pause)) || !s.w.isLoaded.Load() {
			return
		}

		var steps []*step
		if c.IntN(4) == 0 {
			steps = append(steps, s.drawTimer(d))
		}
		if s.w.has["errors"] && c.IntN(10) == 0 {
			steps = append(steps, failStep(d.failures(), false))
		}
		_ = call(ctx, c, &request{way: by, to: d.actor, plan: d.planOf(steps...)})
	}
}

// watch follows a room through the node that no fault stops.
func (s *rooms) watch(ctx context.Context, c *client) {
	get := promisesv1cajun.NewRoomPid(s.w.cluster.Client(), s.keys[0]).Get
	for reply, err := range cajun.Watch(ctx, get, &promisesv1.Request{Plan: c.planOf().id}) {
		if err == nil {
			s.w.locked(func() { s.watched = subject[run](&s.w.trace, reply.GetRun()) })
		}
	}
}

func (s *rooms) startAudit(ctx context.Context, c *client) {
	_ = promisesv1cajun.NewRoomPid(c.node(), faults.Pick(c.Rand, s.keys...)).Audit(ctx, &promisesv1.Request{Plan: c.planOf().id})
}

// Audit is a workflow whose steps see a room. Each result is durable, so the room must have stored what it shows.
func (s *rooms) Audit(p *cajun.Process[*actor], m *promisesv1.Request) error {
	w := s.w
	pid := promisesv1cajun.NewRoomPid(w.cluster.Client(), s.keys[int(m.GetPlan())%len(s.keys)])
	reply, err := cajun.Step(p, "call", func(ctx context.Context, _ string) (*promisesv1.Reply, error) {
		if m.GetPlan()%3 == 0 {
			return pid.Report(ctx, m)
		}
		return pid.Get(ctx, m)
	})
	if err != nil {
		return nil // the faults of a call are not the subject here
	}

	seen, err := cajun.Turn(p, "read", func(_ context.Context, a *actor) (*promisesv1.Reply, error) {
		return &promisesv1.Reply{Run: a.room.GetLast()}, nil
	})
	if err != nil {
		return err
	}
	return p.Step("check", func(context.Context, string) error {
		w.locked(func() {
			called := s.visitOf(reply.GetRun())
			if !called.changes {
				called = called.saw
			}
			for _, v := range []*visit{called, s.visitOf(seen.GetRun())} {
				if v != nil {
					w.expect(durableSeesStored, v.stored != 0, "a workflow has stored a result with %v", v.run)
				}
			}
		})
		return nil
	})
}

// operate restores a room from its export, or updates one of its fields. Neither may lose a turn.
func (s *rooms) operate(ctx context.Context, c *client) {
	w := s.w
	key := faults.Pick(c.Rand, s.keys...)
	if _, isBusy := s.busy.LoadOrStore(key, true); isBusy {
		return
	}
	defer s.busy.Delete(key)

	err := faults.Pick(c.Rand, c.restore, c.repairRoom)(ctx, key)
	w.locked(func() { w.expect(importsEnd, err == nil, "%s: %v", key, err) })
}

// repairRoom raises the field repaired, if the room exists.
func (c *client) repairRoom(ctx context.Context, key string) error {
	w := c.w
	var now moment
	var before, after *promisesv1.RoomState
	w.locked(func() { now, before = w.note("an operator repairs", key), w.rooms.states[key] })
	_, err := c.importFile(ctx, fmt.Appendf(nil, "key,repaired\n%s,%d\n", key, now), importer.Options{Kind: promisesv1cajun.RoomKind, Update: true})
	w.locked(func() { after = w.rooms.states[key] })

	mayBeEmpty := before.GetLast() == 0 || w.mayDelete()
	switch {
	case mayBeEmpty && (says(err, "does not exist") || errors.Is(err, importer.ErrIncomplete)):
		return nil
	case err == nil && after.GetRepaired() != int64(now) && !w.mayDelete():
		return fmt.Errorf("the update %d has left {%v}", now, after)
	}
	return err
}
