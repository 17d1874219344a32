package process

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"time"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/script"
)

// This file checks the conditions of waits in each turn that changes the state of the actor.

// Condition is what a wait of a process is for.
type Condition struct {
	name string
	row  *statev1.Step
	// check is the function of the program, and step has got it. Both are nil if no run has reached the wait yet.
	check Check
	step  *Step
	// code is the pass whose variables check reads, or nil.
	code *script.Script
	// isLost is true if a search has not found it. isUnseen is true if a turn could not check it, so its process must look itself.
	// isOver is true if a turn had no room to store that its time is over. Processes.mu guards all three.
	isLost, isUnseen, isOver bool
}

// NewCondition returns the condition of a wait whose row has its due time.
func (s *Step) NewCondition(check Check) *Condition {
	return &Condition{name: s.Name, row: s.Row, check: check, step: s, code: s.work().code}
}

// Look is the look of the process itself, in one of its turns. It returns the ended step, which is not stored yet, or nil.
func (c *Condition) Look(a Actor) (*statev1.Step, error) {
	p := c.step.Run.Process
	p.beginChecks()
	defer p.endChecks()
	if p.isOver(c.name) {
		return c.ended(p.Clock.Now(), nil, true), nil
	}
	return c.look(a, p.Clock.Now())
}

// look returns the ended step if the actor now has what the wait is for, or if its time is over. Otherwise it returns nil.
func (c *Condition) look(a Actor, now int64) (*statev1.Step, error) {
	var value []byte
	var ended bool
	var unstorable error
	err := a.Read([]CodeID{c.step.codeID()}, func(_ int, instance any) {
		value, ended, unstorable = c.check(instance)
	})
	if err != nil {
		return nil, fmt.Errorf("the wait %q: %w", c.name, err)
	}

	if ended && unstorable == nil {
		unstorable = CheckResult(c.name, value)
	}
	if unstorable != nil {
		return nil, fmt.Errorf("%s: %w", c.name, unstorable)
	}
	if !ended && now < c.row.GetDueNanos() {
		return nil, nil
	}
	return c.ended(now, value, !ended), nil
}

// ended returns the step of the wait with its result.
func (c *Condition) ended(now int64, value []byte, elapsed bool) *statev1.Step {
	s := proto.CloneOf(c.row)
	s.EndedNanos = max(now, PlaceOf(s))
	s.Value = value
	s.Elapsed = elapsed
	if !elapsed {
		c.step.describeResult(s)
	}
	return s
}

// openConditions returns the conditions of the stored waits that go on, without their functions.
func openConditions(row *statev1.StoredTask, steps map[string]*statev1.Step) map[string]*Condition {
	open := make(map[string]*Condition)
	for name, s := range steps {
		if s.GetKind() == statev1.Step_KIND_WAIT && s.GetEndedNanos() == 0 && !IsCancelled(s, row, in(steps)) {
			open[name] = &Condition{name: name, row: s}
		}
	}
	return open
}

// Register lets the turns of the actor check the wait. Call it in the turn of Look, so that no change is missed.
func (c *Condition) Register() {
	p := c.step.Run.Process
	p.mu.Lock()
	defer p.mu.Unlock()
	p.conditions[c.name] = c
	c.isLost = false
	c.isUnseen = false
	p.releaseParked()
}

// Unregister forgets the condition of a wait that has ended.
func (p *Process) Unregister(name string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(p.conditions, name)
	p.releaseParked()
}

// IsUnseen reports whether the process has to look at a wait itself, because a turn could not check it or store its result.
func (p *Process) IsUnseen(name string) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	c := p.conditions[name]
	return c != nil && c.isUnseen
}

// keepOnly forgets the conditions of other waits, which the code does not have any more. It returns false if the process has to look
// at one of these.
func (p *Process) keepOnly(waits map[string]bool) (isSeen bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	isSeen = true
	for name, c := range p.conditions {
		if !waits[name] {
			delete(p.conditions, name)
		} else if c.isUnseen {
			isSeen = false
		}
	}
	p.releaseParked()
	return isSeen
}

// Ends collects what one turn stores about the waits that the state of its actor has ended.
type Ends struct {
	// Room is about the number of changes that the turn may have.
	Room int
	// IsLate is true if an earlier turn has made the state. It may then have come in time for a wait whose time is over now.
	IsLate bool
	// InTime is Left of an earlier change. IsLate holds for these waits.
	InTime map[WaitID]uint32
	// PutsValues is true if large results can be written before the turn. Otherwise they have no room.
	PutsValues bool

	Changes []journal.Change
	// Woken has the processes of queues that have to run, and whose rows had no room.
	Woken []uint64
	// Wakes is true if a process has to look at a wait itself.
	Wakes bool
	// HasFailed is true if a condition has failed, or no turn can store its result.
	HasFailed bool
	// IsPartial is true if results had no room. The state must not change until a late turn has stored them.
	IsPartial bool
	// Err is the reason why a result cannot be found or stored now. It may pass, and IsPartial is true.
	Err error
	// Left gets a checksum of each result without room, unless it is nil. It leaves out waits whose time is over.
	Left  map[WaitID]uint32
	bytes int
}

// WaitID identifies a wait in its actor.
type WaitID struct {
	process uint64
	name    string
}

// isDone reports whether the other waits are left to the next late turn.
func (e *Ends) isDone() bool { return e.IsLate && e.IsPartial && e.Left == nil }

// EndWaits checks the waits of some processes of an actor. The turn must store e, and call Start afterwards.
func (s *Processes) EndWaits(key string, a Actor, numbers []uint64, e *Ends) {
	now := s.Clock.Now()
	var unmet map[*Condition]bool
	if !e.IsLate { // a late turn expects results, and may stop after a few
		unmet = s.findUnmet(key, a, numbers, now)
	}

	for _, number := range numbers {
		if e.isDone() {
			return
		}
		isFull := len(e.Changes) >= e.Room
		hasEnded, wakes := s.present(key, number, a).endWaits(a, now, e, unmet)
		if !hasEnded && !wakes { // it goes on to wait
			continue
		}

		row := a.Process(number)
		retries := hasEnded && row.GetRetry().GetRetryNanos() > now
		switch {
		case !retries && row.GetWaitsNanos() == 0: // it is awake
		case isFull && s.hasQueue(row):
			e.Woken = append(e.Woken, number)
		default:
			row = proto.CloneOf(row)
			row.WaitsNanos = 0
			if retries { // the wait is beside a step that fails
				row.Retry.RetryNanos = now
			}
			e.Changes = append(e.Changes, journal.PutProcess(number, row))
		}
	}
}

// hasQueue reports whether a process has come from a queue, or its method has got one since.
func (s *Processes) hasQueue(row *statev1.StoredTask) bool {
	m := s.Method(row.GetMessage().GetMethod())
	return row.GetAddedNanos() != 0 || (m != nil && m.Spec.Options.Queue != nil)
}

// endWaits adds the results of the waits of the process to e. wakes is true if the process has to look at further ones. unmet is
// the result of findUnmet.
func (p *Process) endWaits(a Actor, now int64, e *Ends, unmet map[*Condition]bool) (hasEnded, wakes bool) {
	p.beginChecks()
	defer p.endChecks()
	var names []string
	p.mu.Lock()
	for name, c := range p.conditions {
		if !unmet[c] {
			names = append(names, name)
		}
	}
	p.mu.Unlock()
	for _, name := range names {
		_, isInTime := e.InTime[WaitID{p.Number, name}]
		ended, err := p.check(name, a, now, e.IsLate || isInTime, e.Err == nil)
		if ended != nil {
			p.hasEndedWait.Store(true)
			p.putWaitApart(a, name, ended, e)
		}
		switch size := e.bytes + proto.Size(ended); {
		case err == errUnread:
			e.IsPartial, e.Err = true, cmp.Or(e.Err, err)
		case ended == nil && err == nil:
			continue
		case ended == nil:
			e.HasFailed = true
		case len(e.Changes) >= e.Room || (e.bytes > 0 && size > MaxResult) || NeedsApart(a, ended.GetValue(), size):
			// The turn of a caller must not fail because of waits.
			e.IsPartial = true
			if e.Left != nil && !ended.GetElapsed() {
				e.Left[WaitID{p.Number, name}] = crc32.ChecksumIEEE(ended.GetValue())
			}
		case p.roomFor(a, e.bytes, ended) == nil:
			e.Changes = append(e.Changes, journal.PutStep(p.Number, name, &statev1.StoredTask{Step: ended}))
			e.bytes = size
			hasEnded = true
			continue
		default:
			e.HasFailed = true
		}
		wakes = p.markUnseen(name, ended.GetElapsed()) || wakes
		if e.isDone() {
			break
		}
	}
	e.Wakes = e.Wakes || wakes
	return hasEnded, wakes
}

// markUnseen notes that the process has to look at a wait itself. It returns false if the wait has ended meanwhile.
func (p *Process) markUnseen(name string, isOver bool) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	c := p.conditions[name]
	if c != nil {
		c.isUnseen = true
		c.isOver = c.isOver || isOver
	}
	return c != nil
}

// isOver reports whether the time of a wait was over before the latest change of the state.
func (p *Process) isOver(name string) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	c := p.conditions[name]
	return c != nil && c.isOver
}

// maxSearches bounds how often a turn searches for a condition that the end of a run outdates meanwhile.
const maxSearches = 3

var (
	errUnchecked = errors.New("the condition has failed, or was not reached")
	errUnread    = errors.New("the steps or a large value before the wait cannot be read now")
)

// check returns the ended step of a wait, or nil. After an error, the process has to look itself. After errUnread, a later turn can also
// try again.
func (p *Process) check(name string, a Actor, now int64, isLate, maySearch bool) (*statev1.Step, error) {
	stored := a.Step(p.Number, name)
	if stored.GetEndedNanos() != 0 {
		return nil, nil
	}
	if stored == nil { // its begin was not stored, so its end would leave a gap in the log
		return nil, nil
	}
	for range maxSearches {
		p.mu.Lock()
		c := p.conditions[name]
		isLost := c != nil && c.isLost
		isOver := c != nil && c.isOver
		if c != nil {
			c.row = stored // a conversion may have replaced it
		}
		p.mu.Unlock()
		switch {
		case c == nil, IsCancelled(c.row, a.Process(p.Number), func(name string) *statev1.Step { return a.Step(p.Number, name) }):
			return nil, nil
		case isLost:
			return nil, errUnchecked
		case isOver, !isLate && now >= c.row.GetDueNanos(): // the change comes too late, although the process has not noticed that yet
			return c.ended(now, nil, true), nil
		}
		switch ended, ok, isOutdated := c.lookSafely(a, now); {
		case ok:
			return ended, nil
		case !isOutdated:
			return nil, errUnchecked
		case !maySearch || !p.searchConditions(a):
			return nil, errUnread
		}
	}
	return nil, errUnchecked
}

// lookSafely is look for a turn that does not belong to the process. It returns ok as false if the code panics or fails.
func (c *Condition) lookSafely(a Actor, now int64) (ended *statev1.Step, ok, isOutdated bool) {
	if c.step == nil {
		return nil, false, true
	}
	defer func() {
		if recover() != nil {
			ended = nil
			ok = false
		}
	}()
	ended, err := c.look(a, now)
	return ended, err == nil, false
}

// Search is the aim of a run that only finds the conditions of waits.
type Search struct {
	// mark is that of the steps which it has got.
	mark journal.LogMark
	// reads counts its running reads of large values. since is its begin, or the latest begin or end of such a read.
	reads int
	since time.Time
}

// searchTime is how long a turn waits for the code of a search, and for each of its reads.
const searchTime = 2 * time.Second

// searchConditions runs the code of the process up to its waits, because their conditions exist only in the code. The turn that has
// changed the state waits for it, since the next turn may take the change back. It returns false if it has given up because of the store.
func (p *Process) searchConditions(a Actor) bool {
	if err := a.CompleteLog(p.Number); err != nil {
		return false
	}
	row := a.Process(p.Number)
	steps := a.Steps(p.Number)
	r := p.newRun(row, steps)
	r.Search = &Search{mark: a.LogMark(), since: time.Now()}
	var sought []*Condition
	p.mu.Lock()
	for name, c := range p.conditions {
		if steps[name].GetEndedNanos() == 0 && !IsCancelled(c.row, row, in(steps)) {
			c.isLost = true // until the search replaces it
			sought = append(sought, c)
		}
	}
	p.mu.Unlock()
	hasCode := r.Method != nil
	if hasCode {
		_, hasCode = r.Method.VersionFor(row, len(steps) > 0)
	}
	if !hasCode || p.leaksGoroutine(row) {
		r.cancel(nil)
		return true
	}
	ended, end := context.WithCancel(p.Context)
	p.Go(func() {
		defer end()
		defer r.cancel(nil)
		_ = r.driver.Execute()
	}, r.driver.awaitParked)
	a.Yield()
	if r.awaitSearch(ended) {
		return true
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, c := range sought {
		c.isLost = false
	}
	return false
}

// awaitSearch gives up if one read takes searchTime, or the code since the latest read or gap. It returns false if that is a read.
func (r *Run) awaitSearch(ended context.Context) bool {
	for left := searchTime; ; {
		select {
		case <-ended.Done():
			return true
		case <-time.After(left):
		}
		r.Mu.Lock()
		left = searchTime - time.Since(r.Search.since)
		isReading := r.Search.reads > 0
		r.Mu.Unlock()
		if left <= 0 {
			r.cancel(nil)
			return !isReading
		}
	}
}

// countRead tells a search that a read begins, or with -1 that it has ended.
func (r *Run) countRead(n int) {
	if r.Search != nil {
		r.Mu.Lock()
		defer r.Mu.Unlock()
		r.Search.reads, r.Search.since = r.Search.reads+n, time.Now()
	}
}

// ReportCondition passes the condition of a wait from a search to its process.
func (r *Run) ReportCondition(c *Condition) {
	p := r.Process
	p.mu.Lock()
	defer p.mu.Unlock()
	if old := p.conditions[c.name]; old != nil {
		p.conditions[c.name], c.isUnseen, c.isOver = c, old.isUnseen, old.isOver
	}
}
