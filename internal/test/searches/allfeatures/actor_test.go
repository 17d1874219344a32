package allfeatures

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/extend"
	promisesv1 "github.com/cajun-go/cajun/internal/test/support/gen/promises/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/promises/v1/promisesv1cajun"
	"github.com/cajun-go/cajun/runtime/engine"
)

// An actor is an instance of a cell, a desk or a room.
type actor struct {
	// history is a function that all instances share, so that an undo can keep the instance.
	history func() *history
	machine int
	self    *cajun.Self
	// state is nil unless it is a cell, and room unless it is a room.
	state *promisesv1.CellState
	room  *promisesv1.RoomState
	rows  promisesv1cajun.CellCollections
	// defaults is nil, or points into the state. An undo then needs a new instance.
	defaults *promisesv1.Defaults
	// first and latest are the runs of its handlers. trace.mu guards them.
	first, latest moment
}

func isCell(key string) bool { return strings.Contains(key, "/cell") }

func isRoom(key string) bool { return strings.Contains(key, "/room") }

func kindOf(key string) string {
	switch {
	case isCell(key):
		return promisesv1cajun.CellKind
	case isRoom(key):
		return promisesv1cajun.RoomKind
	}
	return promisesv1cajun.DeskKind
}

// hostedKinds returns the names of the kinds that the history has.
func (w *history) hostedKinds() []string {
	if w.rooms == nil {
		return []string{promisesv1cajun.CellKind, promisesv1cajun.DeskKind}
	}
	return []string{promisesv1cajun.CellKind, promisesv1cajun.DeskKind, promisesv1cajun.RoomKind}
}

// hosts returns the option that hosts all kinds on a machine.
func (w *history) hosts(machine int) cajun.Option {
	shared := func() *history { return w }
	construct := func(a *actor) (*actor, error) {
		a.history = shared
		a.machine = machine
		for _, f := range w.constructors {
			f(a)
		}
		return a, nil
	}
	hostRooms := cajun.Options()
	if w.rooms != nil {
		hostRooms = promisesv1cajun.HostRoom(func(self *cajun.Self, s *promisesv1.RoomState) (*actor, error) {
			return construct(&actor{self: self, room: s})
		}, w.rooms)
	}
	return cajun.Options(
		hostRooms,
		w.startVersions(machine),
		promisesv1cajun.HostCell(func(self *cajun.Self, s *promisesv1.CellState) (*actor, error) {
			return construct(&actor{self: self, state: s, rows: promisesv1cajun.NewCellCollections(self)})
		}, processes{w}),
		promisesv1cajun.HostDesk(func(self *cajun.Self) (desk, error) {
			a, err := construct(&actor{self: self})
			return desk{a}, err
		}),
		extend.WithConfig(func(c *engine.Config) error {
			for i, h := range c.Hosts {
				if kind := *h.Kind; slices.Contains(w.hostedKinds(), kind.Name) {
					for _, change := range w.kinds {
						change(&kind)
					}
					c.Hosts[i].Kind = &kind
				}
			}
			return nil
		}))
}

func (a *actor) OnActivate(ctx context.Context) error {
	for _, hook := range a.history().activators {
		hook(ctx, a)
	}
	return nil
}

// A desk is an actor without a state. Only such an actor may have OnPassivate.
type desk struct{ *actor }

func (d desk) OnPassivate(ctx context.Context) error {
	if hook := d.history().passivator; hook != nil {
		return hook(ctx, d.actor)
	}
	return nil
}

// handle runs the plan of a request. It is the code of all handlers.
func (a *actor) handle(ctx context.Context, m *promisesv1.Request) (*run, error) {
	w := a.history()
	r := &run{w: w, caller: a.self, actor: a, key: a.self.Key()}
	c, _ := cajun.CallFrom(ctx)
	r.isGet = c.Method == "Get"
	w.locked(func() {
		r.plan, r.request, r.saw = w.plans[m.GetPlan()], subject[request](&w.trace, m.GetNumber()), subject[run](&w.trace, a.state.GetLast())
		if r.request != nil && r.request.parts != nil {
			r.request = r.request.parts[r.key]
		}
	})
	return r, r.execute(ctx)
}

// work is handle for one-way methods.
func (a *actor) work(ctx context.Context, m *promisesv1.Request) error {
	_, err := a.handle(ctx, m)
	return err
}

// execute records a run, and follows its plan.
func (r *run) execute(ctx context.Context) (err error) {
	w := r.w
	q := r.request
	deadline, hasDeadline := ctx.Deadline()
	r.isHurried = hasDeadline && time.Until(deadline) < time.Second
	w.locked(func() {
		r.id, w.runs = w.note("", r), append(w.runs, r)
		if q != nil {
			q.runs = append(q.runs, r)
			w.latest = r
		}
		if a := r.actor; a != nil && !r.isHook {
			a.first = cmp.Or(a.first, r.id)
			a.latest = r.id
		}
	})
	err = errors.New("a panic")
	defer w.locked(func() {
		r.ended = w.note("end of run", r.id)
		if !r.keeps {
			r.err = err
		}
		if isLate := errors.Is(ctx.Err(), context.DeadlineExceeded); q != nil && (isLate || (r.err != nil && !isUndo(err))) {
			q.failures++
		}
	})
	if isRoom(r.key) {
		w.rooms.enter(r)
	}
	// A quiet run of an empty cell would store the defaults of its constructor, without a trace of the reason.
	if q != nil && (q.isWork || (isCell(r.key) && (!r.plan.isQuiet || r.saw == nil))) {
		if err := r.mark(ctx); err != nil {
			return err
		}
	}
	for _, s := range r.plan.steps {
		if err := s.do(ctx, r); err != nil {
			return err
		}
	}
	return nil
}

// isUndo reports whether an error tells a handler that Cajun will run it again.
func isUndo(err error) bool {
	return connect.CodeOf(err) == connect.CodeAborted || connect.CodeOf(err) == connect.CodeCanceled
}

// mark lets the store recognize the run. Each step with an effect calls it.
func (r *run) mark(ctx context.Context) error {
	if r.isMarked || r.isHook {
		return nil
	}
	if isCell(r.key) {
		r.unmarked.last, r.unmarked.secret = r.actor.state.Last, r.actor.state.Secret
		r.actor.state.Last, r.actor.state.Secret = int64(r.id), int64(r.id)
	} else if !isRoom(r.key) { // the state of a room has the run already
		if err := r.prove(ctx); err != nil {
			return err
		}
	}
	r.w.locked(func() { r.isMarked = true })
	return nil
}

// An agent makes requests. It is a client or a run.
type agent interface {
	// sign makes it the sender of a request.
	sign(*request) (*history, cajun.Caller)
	mark(context.Context) error
}

func (r *run) sign(q *request) (*history, cajun.Caller) {
	q.from = r
	return r.w, r.caller
}

// submit records work, and lets f pass it to Cajun.
func submit(ctx context.Context, from agent, q *request, f func(cajun.Caller, *promisesv1.Request) error) error {
	if err := from.mark(ctx); err != nil {
		return err
	}
	w, caller := from.sign(q)
	q.isWork = true
	return w.end(q, nil, f(caller, w.begin(q)))
}

// oneWay is a one-way method of cells.
type oneWay = func(promisesv1cajun.CellPid, context.Context, *promisesv1.Request) error

// send sends a message. A desk or a room gets it with Tell.
func send(ctx context.Context, from agent, q *request, method oneWay) error {
	return submit(ctx, from, q, func(caller cajun.Caller, m *promisesv1.Request) error {
		if isRoom(q.to) {
			return promisesv1cajun.NewRoomPid(caller, q.to).Tell(ctx, m)
		}
		if !isCell(q.to) {
			return tellDesk(ctx, q, caller, m)
		}
		return method(promisesv1cajun.NewCellPid(caller, q.to), ctx, m)
	})
}

// addWork lets handlers and clients submit a sort of work. draw returns its description, and the function that submits it.
func (w *history) addWork(weight int, draw func(draft) (string, func(context.Context, agent) error)) {
	w.addStep(weight, func(d draft) *step {
		if !d.sends() {
			return nil
		}
		text, do := draw(d)
		return &step{text: text, do: func(ctx context.Context, r *run) error { return passOn(do(ctx, r)) }}
	})
	w.addOperation(weight, func(ctx context.Context, c *client) {
		_, do := draw(c.draft)
		_ = do(ctx, c) // the trace has the error
	})
}

// passOn returns the errors that a handler returns, too. It goes on after the others, because they could repeat for ever.
func passOn(err error) error {
	if isUndo(err) || connect.CodeOf(err) == connect.CodeUnavailable {
		return err
	}
	return nil
}
