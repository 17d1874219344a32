package transactions

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	historiesv1 "github.com/cajun-go/cajun/internal/test/searches/transactions/gen/v1"
	"github.com/cajun-go/cajun/internal/test/searches/transactions/gen/v1/historiesv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// A workload is what the clients and the actors of one history share.
type workload struct {
	// plans has all calls by their IDs, and roots has the outermost ones. Neither changes during the load.
	plans    map[int64]*step
	roots    map[int64]bool
	settings settings
	// returning gets the roots that are about to return, while a fault waits for one.
	returning chan returning
	// abandoned waits for the calls for which their handlers do not wait.
	abandoned sync.WaitGroup
	// givenUp counts the inner calls that have ended with their own timeout or cancellation, in all runs.
	givenUp  atomic.Int64
	lastCall atomic.Int64
	// stopped counts the calls that a handler could not make, because its own call has overlapped with others.
	stopped atomic.Int64
	// methods has a *method for each methodUse.
	methods sync.Map
	// compared counts the reads of rows that were compared with a map.
	compared atomic.Int64

	mu sync.Mutex
	// runs has the view of each run that has reached its end. A reply or an error contains the position, counted from 1.
	runs []view
	// panics has the views of the runs that have panicked, by the number of their call. The error of a panic cannot name its run.
	panics map[int64][]view
	// mismatches describes reads of rows with wrong results.
	mismatches []string
}

// returning is a root that has made its calls, and the number of its node.
type returning struct {
	root *step
	node int
}

func newWorkload(operations []operation, s settings) *workload {
	w := &workload{plans: map[int64]*step{}, roots: map[int64]bool{}, settings: s, returning: make(chan returning),
		panics: map[int64][]view{}}
	for _, op := range operations {
		w.roots[op.Root.ID] = true
		for s := range op.Root.all() {
			w.plans[s.ID] = s
		}
	}
	return w
}

// hosts returns the options of the node with this number.
func (w *workload) hosts(node int) []cajun.Option {
	withState := func(self *cajun.Self, state *historiesv1.State) (*actor, error) {
		return &actor{w, node, self, state, historiesv1cajun.NewChainCollections(self)}, nil
	}
	return []cajun.Option{
		historiesv1cajun.HostChain(withState),
		historiesv1cajun.HostMirror(withState),
		historiesv1cajun.HostBoss(func(self *cajun.Self) (*actor, error) { return withState(self, nil) }),
		w.settings.withHomes(),
	}
}

// hint returns the number that the handler of a call may look for in its log.
func (w *workload) hint(call *step) int64 {
	if w.settings.Rows == nil {
		return 0
	}
	return call.ID % (2 * w.settings.Rows.Width)
}

// end records the view of a run, and ends the run as its plan says.
func (w *workload) end(r *historiesv1.Request, v view) (*historiesv1.Reply, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.runs = append(w.runs, v)
	v[r.GetPlan()] = sight{Run: len(w.runs)}
	switch w.plans[r.GetPlan()].End {
	case endError:
		return nil, connect.NewError(connect.CodeDataLoss, strconv.Itoa(len(w.runs)))
	case endPanic:
		w.panics[r.GetCall()] = append(w.panics[r.GetCall()], v)
		panic(plannedPanic{len(w.runs)})
	}
	return &historiesv1.Reply{Run: int64(len(w.runs))}, nil
}

// plannedPanic is the value of the panic at the end of a plan.
type plannedPanic struct{ run int }

// viewsOf returns the view of the run that has produced the result of a call. After a panic, it returns the views of all runs of
// the call that have panicked. It returns nil if the result is not the planned one.
func (w *workload) viewsOf(r *historiesv1.Request, reply *historiesv1.Reply, err error) []view {
	w.mu.Lock()
	defer w.mu.Unlock()
	run := int(reply.GetRun())
	end := w.plans[r.GetPlan()].End
	if e, ok := errors.AsType[*connect.Error](err); ok {
		switch {
		case e.Code() == connect.CodeDataLoss:
			run, _ = strconv.Atoi(e.Message())
		case end == endPanic && e.Code() == connect.CodeInternal && strings.Contains(e.Message(), "panicked"):
			return slices.Clone(w.panics[r.GetCall()])
		}
	}
	if run < 1 || run > len(w.runs) {
		return nil
	}
	if _, isOwn := w.runs[run-1][r.GetPlan()]; !isOwn {
		return nil
	}
	return []view{w.runs[run-1]}
}

// An actor runs plans. It implements all three kinds, and the function of Atomically.
type actor struct {
	*workload
	node        int
	self        cajun.Caller
	state       *historiesv1.State
	collections historiesv1cajun.ChainCollections
}

func (a *actor) Run(ctx context.Context, r *historiesv1.Request) (*historiesv1.Reply, error) {
	plan := a.plans[r.GetPlan()]
	if a.state.GetIsCareless() {
		a.mismatch("a turn of %s has counted although it had ignored a failed read", plan.Key)
	}
	v, err := a.runSteps(ctx, plan)
	if err != nil {
		return nil, err
	}
	if a.roots[plan.ID] {
		select {
		case a.returning <- returning{plan, a.node}:
			time.Sleep(time.Nanosecond) // The fault begins first.
		default:
		}
	}
	return a.end(r, v)
}

func (a *actor) RunLoose(ctx context.Context, r *historiesv1.Request) (*historiesv1.Reply, error) {
	return a.Run(ctx, r)
}

func (a *actor) Look(ctx context.Context, r *historiesv1.Request) (*historiesv1.Reply, error) {
	return a.Run(ctx, r)
}

func (a *actor) Tell(ctx context.Context, r *historiesv1.Request) error {
	_, err := a.Run(ctx, r)
	return err
}

func (a *actor) Note(_ context.Context, s *historiesv1.State) error {
	a.state.Values = append(a.state.Values, s.GetValues()...)
	return nil
}

func (a *actor) runSteps(handler context.Context, plan *step) (view, error) {
	ctx := handler
	if plan.Detach {
		ctx = context.WithoutCancel(ctx)
	}
	views := make([]view, len(plan.Steps))
	errs := make([]error, len(plan.Steps))
	var calls sync.WaitGroup
	for i, s := range plan.Steps {
		switch {
		case s.Abandon:
			a.abandoned.Go(func() { _, _ = a.runCall(handler, s, plan) })
		case plan.Parallel && s.isCall():
			calls.Go(func() { views[i], errs[i] = a.runCall(ctx, s, plan) })
		default:
			views[i], errs[i] = a.runStep(ctx, s, plan)
		}
		if !plan.Parallel && errs[i] != nil {
			break
		}
	}
	calls.Wait()
	all := view{plan.ID: {}}
	for _, v := range views {
		maps.Copy(all, v)
	}
	return all, cmp.Or(errs...)
}

func (a *actor) runStep(ctx context.Context, s, plan *step) (view, error) {
	switch s.Do {
	case doRead:
		if isInRows(s.Key) {
			list, err := a.list(ctx, s)
			return view{s.ID: {List: list}}, err
		}
		return view{s.ID: {List: slices.Clone(a.state.GetValues())}}, nil
	case doCompare, doAudit, doChange, doFill:
		return nil, a.useRows(ctx, s, a.hint(plan))
	case doDelete:
		return nil, a.self.(*cajun.Self).Delete(ctx)
	case doAppend:
		if !isInRows(s.Key) {
			a.state.Values = append(a.state.Values, s.ID)
		} else if err := a.collections.List.Append(ctx, numbered(0, s.ID)); err != nil {
			return nil, err
		}
		if isMirrored(s.Key) {
			return nil, historiesv1cajun.NewMirrorPid(a.self, a.settings.address(s.Key)).Note(ctx, &historiesv1.State{Values: []int64{s.ID}})
		}
		return nil, nil
	case doSleep:
		time.Sleep(s.Time)
		return nil, nil
	}
	return a.runCall(ctx, s, plan)
}

func (a *actor) runCall(handler context.Context, s, plan *step) (view, error) {
	ctx, cancel := limit(handler, s)
	defer cancel()
	isSabotaged := a.settings.Sabotage && s.Do == doLook
	if isSabotaged {
		outside := context.Background()
		if self, isActor := a.self.(*cajun.Self); isActor {
			outside = self.Context()
		}
		ctx, cancel = context.WithTimeout(outside, 50*time.Millisecond)
		defer cancel()
	}
	r := &historiesv1.Request{Plan: s.ID, Call: a.lastCall.Add(1), Hint: a.hint(s)}
	send := a.send
	if plan.Parallel {
		send = a.sendBeside
	}
	var reply *historiesv1.Reply
	var err error
	if isSabotaged { // only another goroutine can leave a function of Atomically
		harness.Aside(func() { reply, err = send(ctx, s, r) })
	} else {
		reply, err = send(ctx, s, r)
	}
	if isStopped(err) {
		a.stopped.Add(1)
	}
	if err != nil && !s.Swallow {
		return nil, err
	}
	v := view{}
	if views := a.viewsOf(r, reply, err); len(views) == 1 {
		maps.Copy(v, views[0])
	} else if err == nil {
		return nil, fmt.Errorf("the reply of call %d names no run", s.ID)
	} else if ctx.Err() != nil && handler.Err() == nil {
		a.givenUp.Add(1)
	}
	if err != nil {
		v[s.ID] = sight{Failed: connect.CodeOf(err).String(), Run: v[s.ID].Run}
	}
	return v, nil
}

// limit returns a context that ends when the caller gives up the call.
func limit(ctx context.Context, s *step) (context.Context, context.CancelFunc) {
	switch {
	case s.Time == 0:
		return ctx, func() {}
	case !s.Cancel:
		return context.WithTimeout(ctx, s.Time)
	}
	ctx, cancel := context.WithCancel(ctx)
	timer := time.AfterFunc(s.Time, cancel)
	return ctx, func() { timer.Stop(); cancel() }
}

// send calls the method that a step names.
func (a *actor) send(ctx context.Context, s *step, r *historiesv1.Request) (*historiesv1.Reply, error) {
	from := a.self
	key := a.settings.address(s.Key)
	switch {
	case a.isUndeclared(s):
		return a.describe(s).Call(ctx, historiesv1cajun.NewBossPid(from, key).Pid, r)
	case isBoss(s.Key) && s.Do == doLook:
		return historiesv1cajun.NewBossPid(from, key).Look(ctx, r)
	case isBoss(s.Key):
		return historiesv1cajun.NewBossPid(from, key).Run(ctx, r)
	case s.Do == doLook:
		return historiesv1cajun.NewChainPid(from, key).Look(ctx, r)
	}
	return historiesv1cajun.NewChainPid(from, key).Run(ctx, r)
}
