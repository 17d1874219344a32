package process

import (
	"container/list"
	"maps"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/runtime/commit/journal"
)

// This file spares a process with a long log its replay. A run that only waits ends like any other, so it holds no place, and delays neither
// a passivation nor a move. But its code stays parked, and the next run goes on with it.
//
// That code is where a replay would bring it, as long as the stored log is the one that it has written. Only a run adds steps. Other turns
// store the results of open steps, which the next run reads again. Everything else changes the journal.LogMark.

const (
	// stepBytes is about the memory that code needs for a finished step beside its result. branchBytes is that for an open one.
	stepBytes, branchBytes = 1 << 10, 16 << 10
	// leastKept is the size from which code is kept. A shorter replay costs less than the commits of its run.
	leastKept = 16 * stepBytes
)

// kept is parked code for the next run of a process.
type kept struct {
	process *Process
	code    *pass
	size    int64
	// mark and header describe the stored process at the end of the run. latest and causesSince are those of the Run.
	mark                journal.LogMark
	header              header
	latest, causesSince int64
	// place is nil unless the Cache has it. Cache.mu guards it.
	place *list.Element
}

// mayKeep reports whether the code of a run with this end can serve the next one. A retry gets fresh variables, so it needs a replay.
func (d *driver) mayKeep(reason error) bool {
	isLong := d.pass.size >= leastKept || (invariant.Thorough && d.pass.size > 0) // so the random tests reach both ways
	return reason == ErrWaits && isLong && !d.Process.Replay
}

// keep parks the code of the run for the next one.
func (d *driver) keep() {
	d.kept = d.newKept()

	p := d.Process
	p.mu.Lock()
	p.parking.kept = d.kept
	p.mu.Unlock()
	d.park(d.pass)
}

func (d *driver) newKept() *kept {
	return &kept{process: d.Process, code: d.pass, size: d.pass.size + int64(len(d.pass.Open()))*branchBytes}
}

// keepSearched keeps the parked code of a search, because a run follows if the turn ends a wait.
func (d *driver) keepSearched() {
	d.kept = d.newKept()
	d.kept.mark = d.Search.mark
	if isComplete := d.completeKept(); !isComplete {
		return
	}

	p := d.Process
	defer p.Places.Cache.shrink(maxCached) // without the lock
	p.mu.Lock()
	defer p.mu.Unlock()
	isTurnWaiting := d.Context.Err() == nil // so no run has added a step
	isParked := !isClosed(d.parked[0].released) && p.byKey[p.Key][p.Number] == p
	if isTurnWaiting && isParked && p.run == nil && p.parking.kept == nil {
		p.parking.kept = d.kept
		p.Places.Cache.add(d.kept)
	}
}

// completeKept follows a search, or the commit of the end of a run. It reports whether the run leaves code that fits the store.
func (d *driver) completeKept() bool {
	k := d.kept
	if k == nil || k.mark == (journal.LogMark{}) || d.hasUnstored() {
		return false
	}
	d.Mu.Lock()
	defer d.Mu.Unlock()
	k.header, k.latest, k.causesSince = d.stored, d.Latest, d.causesSince
	return true
}

// evict follows the removal of k from the cache. A run may have claimed it meanwhile.
func (k *kept) evict() {
	p := k.process
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.parking.kept == k && p.run == nil {
		p.dropKept()
		p.releaseParked()
	}
}

// dropKept makes the kept code ordinary parked code. p.mu is held.
func (p *Process) dropKept() {
	if k := p.parking.kept; k != nil {
		p.Places.Cache.remove(k)
		p.parking.kept = nil
	}
}

// resumingRun returns a run that goes on with the kept code, or nil if the process needs a replay. p.mu and the lock of j are held.
func (p *Process) resumingRun(row *statev1.StoredTask, j *journal.Actor) *Run {
	k := p.parking.kept
	if k == nil {
		return nil
	}
	open := k.storedOpenSteps(row, j)
	if open == nil {
		p.dropKept()
		p.releaseParked()
		return nil
	}
	p.Places.Cache.remove(k)
	if invariant.Thorough {
		k.assertFits(j)
	}

	r := p.newRunOf(p.Method(row.GetMessage().GetMethod()), row, open)
	r.Latest = max(r.Latest, k.latest)
	r.causesSince = k.causesSince
	r.driver = newDriver(r, k.code.branch.version, open)
	r.driver.resumes = true
	return r
}

// storedOpenSteps returns the stored rows of the steps at which the code waits, or nil if it does not fit the store any more.
func (k *kept) storedOpenSteps(row *statev1.StoredTask, j *journal.Actor) map[string]*statev1.Step {
	isSameLog := j.LogMark() == k.mark && headerOf(row) == k.header
	hasFailed := row.GetRetry().GetReason() != "" || k.code.Err() != nil || k.code.run().Refusal() != nil
	if !isSameLog || hasFailed {
		return nil
	}

	open := make(map[string]*statev1.Step)
	for _, s := range k.code.Open() {
		stored := j.Step(k.process.Number, s.Name)
		if stored == nil {
			return nil
		}
		open[s.Name] = stored
	}
	return open
}

// assertFits compares the whole log of the code with the store.
func (k *kept) assertFits(j *journal.Actor) {
	for name, stored := range j.Steps(k.process.Number) {
		own := k.code.log.rows[name]
		hasSameEntries := own != nil && own.GetBegins() == stored.GetBegins() && own.GetEnds() == stored.GetEnds()
		hasSameEnd := own.GetEndedNanos() == stored.GetEndedNanos() || k.code.Find(name) != nil
		invariant.Check(hasSameEntries && hasSameEnd, "kept code has the stored log")
	}
}

// resume takes the place of the replay in a run from resumingRun, whose log has only the open steps so far. It returns false if the node
// has lost the shard.
func (d *driver) resume() bool {
	code := d.Process.takeKept()
	if code == nil {
		return false
	}

	open := d.log.rows
	d.log.rows = code.log.rows
	maps.Copy(d.log.rows, open)
	d.pass = code
	code.log = &d.log
	code.branch.current.Store(d.Run)
	code.StopWith(d.Context.Done())
	code.Resume(open)
	return true
}

// takeKept returns the kept code, or nil. The caller has to close it.
func (p *Process) takeKept() *pass {
	p.mu.Lock()
	defer p.mu.Unlock()
	k := p.parking.kept
	if k == nil {
		return nil
	}
	p.dropKept()
	p.unpark(k.code)
	return k.code
}
