package process

import (
	"context"
	"slices"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/script"
)

// This file stores the entries of the log.

const (
	// maxChunk is the number of the entries in one commit. It leaves room for the row of the process.
	maxChunk = journal.MaxChanges - 4
	// A turn with a function of the program takes at most maxAlong entries along, with results of maxAlongBytes. Its own changes need the
	// rest of the room.
	maxAlong, maxAlongBytes = 3, 1 << 10
)

// log is the log of a process in a run.
type log struct {
	// rows has all steps, also those that are not stored.
	rows map[string]*statev1.Step
	// pending has the entries that are not stored, in their order.
	pending []script.Entry
}

func (l *log) add(e script.Entry) {
	l.rows[e.Name] = e.Row
	if n := len(l.pending); n > 0 && e.Number != 0 && l.pending[n-1].Number == e.Number { // it has come again
		l.pending = l.pending[:n-1]
	}
	l.pending = append(l.pending, e)
}

// addResults lets the next commit store the results of Steps before the code gets them. Their rows have no number for the end, like those
// that a turn stores.
func (l *log) addResults(steps []*Step) {
	for _, s := range steps {
		if s.Kind == statev1.Step_KIND_STEP && s.result != nil && !s.isStored {
			l.add(script.Entry{Sort: script.End, Name: s.Name, Row: s.result})
		}
	}
}

// chunk returns the number of the pending entries that the next commit takes.
func (l *log) chunk() int {
	size := 0
	for i, e := range l.pending {
		size += len(e.Name) + proto.Size(e.Row)
		if i == maxChunk || (i > 0 && size > MaxResult) {
			return i
		}
	}
	return len(l.pending)
}

// isSmall reports whether a turn of the program can take all pending entries along.
func (l *log) isSmall() bool {
	if len(l.pending) > maxAlong {
		return false
	}
	size := 0
	for _, e := range l.pending {
		size += len(e.Row.GetValue()) + proto.Size(e.Row.GetFailure())
	}
	return size <= maxAlongBytes
}

// dropLastBegins forgets the begins at the end of the log that are not stored. No attempt has followed them.
func (l *log) dropLastBegins() {
	for n := len(l.pending); n > 0 && l.pending[n-1].Sort == script.Begin; n-- {
		delete(l.rows, l.pending[n-1].Name)
		l.pending = l.pending[:n-1]
	}
}

// header is what the row of a process has to say about its log.
type header struct {
	version   uint32
	hasFailed bool
	differs   bool
}

func headerOf(row *statev1.StoredTask) header {
	return header{version: row.GetMessage().GetVersion(), hasFailed: row.GetMessage().GetHasFailed(), differs: Differs(row)}
}

// write is the next pending entries on their way to the store. A turn may still read it after the run has ended, so it shares nothing
// that the driver changes.
type write struct {
	run     *Run
	entries []script.Entry
	// header is nil unless it changes. retry replaces the record of the process's failures if hasProgress is true.
	header      *header
	retry       *statev1.RetryState
	hasProgress bool
	// apart has the rows whose results the latest turn has replaced by references.
	apart map[string]*statev1.Step
}

// nextWrite returns the next write of the run.
func (d *driver) nextWrite() *write {
	w := &write{run: d.Run, entries: slices.Clone(d.log.pending[:d.log.chunk()])}
	if h := d.header(); h != d.stored {
		w.header = &h
	}
	w.hasProgress = d.stored.differs || slices.ContainsFunc(w.entries, func(e script.Entry) bool { return e.Sort != script.Begin })
	if w.hasProgress {
		d.Mu.Lock()
		w.retry = d.AwakeRetry()
		d.Mu.Unlock()
	}
	return w
}

// header returns the header for the present state of the code.
func (d *driver) header() header {
	return header{version: journal.StoredVersion(d.version), hasFailed: d.pass.IsUndoing()}
}

// hasUnstored reports whether the store lacks an entry or the header.
func (d *driver) hasUnstored() bool { return len(d.log.pending) > 0 || d.header() != d.stored }

// addTo adds the write to the changes of a turn. Those about the same rows are newer.
func (w *write) addTo(a Actor, row *statev1.StoredTask, changes []journal.Change) ([]journal.Change, error) {
	number := w.run.Process.Number
	w.apart = nil
	for _, e := range slices.Backward(w.entries) {
		isChanged := slices.ContainsFunc(changes, journal.RemoveStep(number, e.Name).IsAboutSame)
		// A commit that has reported nothing may have stored the begin, and a later turn the result.
		isStored := e.Sort == script.Begin && hasBegin(a.Step(number, e.Name), e.Row)
		if isChanged || isStored {
			continue
		}

		step := e.Row
		if len(step.GetValue()) > 0 {
			step = proto.CloneOf(step)
		}
		change, isApart, err := w.run.StepChange(a, e.Name, step)
		if err != nil {
			return nil, err
		}
		if isApart {
			if w.apart == nil {
				w.apart = make(map[string]*statev1.Step)
			}
			w.apart[e.Name] = step
		}
		changes = append(changes, change)
	}

	hasRow := slices.ContainsFunc(changes, journal.RemoveProcess(number).IsAboutSame)
	if next := w.rowAfter(row); next != nil && !hasRow {
		changes = append(changes, journal.PutProcess(number, next))
	}
	return changes, nil
}

// hasBegin reports whether a stored row has all that the row of a begin has.
func hasBegin(stored, begin *statev1.Step) bool {
	return stored.GetBegins() != 0 && stored.GetCompensatesAfterBegin() >= begin.GetCompensatesAfterBegin()
}

// rowAfter returns the row of the process after the write, or nil if it stays.
func (w *write) rowAfter(row *statev1.StoredTask) *statev1.StoredTask {
	changesRetry := w.hasProgress && !proto.Equal(w.retry, row.GetRetry())
	if !changesRetry && w.header == nil && row.GetWaitsNanos() == 0 {
		return nil
	}

	next := proto.CloneOf(row)
	next.WaitsNanos = 0
	if changesRetry {
		next.Retry = w.retry
	}
	if w.header != nil {
		next.Message.Version = w.header.version
		next.Message.HasFailed = w.header.hasFailed
	}
	return next
}

// Writes are entries that a commit takes along. The zero value has none.
type Writes struct {
	// Add adds them to the changes of a turn, which has this row of the process. It is called again if the turn is repeated.
	Add func(a Actor, row *statev1.StoredTask, changes []journal.Change) ([]journal.Change, error)
	// Stored is called after the commit, without Run.Mu.
	Stored func()
}

// offer lets the next commit of the run store the next write. Only the goroutine of the driver may commit until that has succeeded.
func (d *driver) offer() {
	if !d.hasUnstored() {
		return
	}
	w := d.nextWrite()
	d.setOffered(Writes{Add: w.addTo, Stored: func() {
		d.log.pending = d.log.pending[len(w.entries):]
		for name, row := range w.apart {
			d.log.rows[name] = row
		}
		if w.header != nil {
			d.stored = *w.header
		}
		d.setOffered(Writes{})
	}})
}

func (d *driver) setOffered(w Writes) {
	d.Mu.Lock()
	defer d.Mu.Unlock()
	d.offered = w
}

// canTakeAlong reports whether one turn with changes of its own can store all that the store lacks.
func (d *driver) canTakeAlong() bool { return d.log.isSmall() && d.header() == d.stored }

// flush stores all pending entries. f runs in the last of these turns, also if there are none. It may only read.
func (d *driver) flush(f Changer) error {
	defer d.setOffered(Writes{})
	for d.log.chunk() < len(d.log.pending) {
		d.offer()
		if err := d.Insist("a step", noChanges); err != nil {
			return err
		}
	}
	d.offer()
	return d.InsistShared("a step", max(len(d.log.pending), 1), f)
}

// storeLog stores all pending entries, if there are any.
func (d *driver) storeLog() error {
	if !d.hasUnstored() {
		return nil
	}
	return d.flush(noChanges)
}

func noChanges(context.Context, Actor, *statev1.StoredTask) ([]journal.Change, error) {
	return nil, nil
}
