package randomprocess

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"
)

// Settings describe the actors and the test.
type Settings struct {
	// Keys are the actors. HasMoreKeys is true if there may be any others.
	Keys        []string
	HasMoreKeys bool
	// Unit is the time of a short step.
	Unit time.Duration
	// SeesFaults is true if the test calls Fault. Only then may steps ignore their contexts.
	SeesFaults bool
	// Note adds a line to the timeline.
	Note func(string)
}

// A Ledger has the programs of one scenario, and all that they have done.
type Ledger struct {
	Settings
	// mu also guards what the programs and their parts record.
	mu       sync.Mutex
	programs []*Program
	ends     []*end
	// cancelled has the lines of which somebody may have cancelled all processes.
	cancelled map[Line]bool
	// events and faults count.
	events, faults int
}

// New returns a ledger without programs.
func New(s Settings) *Ledger { return &Ledger{Settings: s, cancelled: map[Line]bool{}} }

// process is what the programs of one process share.
type process struct {
	Line
	// parent is the Await of a child, or nil. isDoomed is true if its caller must cancel it.
	parent   *node
	isDoomed bool
	// starts has what its runs have got from Process.Started. storedStarts has those that are known to be stored: the code
	// can run up to its first step for a start whose commit then fails.
	starts, storedStarts map[time.Time]bool
	// isStarted is true if its start is known to be stored. isCancelled is true if somebody has tried to cancel it with its key.
	isStarted, isCancelled bool
	// stopped is zero, or when the first Cancel has returned that it must obey.
	stopped time.Time
	// answers has what its callers or the runs of its parent have got.
	answers []answer
}

// An end is what a run has returned.
type end struct {
	of      *Program
	err     error
	pending []*node
}

// failurePrefix precedes the number of the end in the error of a process.
const failurePrefix = "the failure of end "

type answer struct {
	reply int64
	err   error
}

func (a answer) String() string { return fmt.Sprint(a.reply, ", ", a.err) }

// An attempt is one call of the function of a step or turn.
type attempt struct {
	of *node
	// number counts those of the node. faults is that of the ledger.
	number, faults int
	// began and effect are numbers of events. effect is 0 without one.
	began, effect int
	at            time.Time
	// seen has the variables of its block.
	seen, key string
	// isStored is nil for a step.
	isStored func() bool
}

func (l *Ledger) locked(f func()) {
	l.mu.Lock()
	defer l.mu.Unlock()
	f()
}

func (l *Ledger) note(format string, arguments ...any) { l.Note(fmt.Sprintf(format, arguments...)) }

// Fault runs f, which kills or adds a node. The steps of a killed node go on in a test, so the ledger drops their late effects.
func (l *Ledger) Fault(f func()) {
	l.locked(func() { l.faults++ })
	f()
	l.locked(func() { l.faults++ })
}

// mostRuns ends a process that runs again and again, which could keep the fake time from going on.
const mostRuns = 500

// beginRun returns nil if the program has too many runs.
func (l *Ledger) beginRun(id int64, started time.Time, version int) (g *Program) {
	l.locked(func() {
		g = l.programs[id]
		g.runs++
		if g.starts == nil {
			g.starts = map[time.Time]bool{}
			g.storedStarts = map[time.Time]bool{}
		}
		if g.runs > mostRuns {
			g = nil
			return
		}
		g.starts[started] = true
	})
	l.note("program %d runs with version %d", id, version)
	return g
}

// noteStored notes that a start of the process of g is stored.
func (l *Ledger) noteStored(g *Program, started time.Time) {
	l.locked(func() {
		g.isStarted = true
		g.storedStarts[started] = true
	})
}

// endRun returns the number of the end.
func (l *Ledger) endRun(g *Program, v *variables, err error) (number int64) {
	l.locked(func() {
		g.latest, number = &end{g, err, v.pending}, int64(len(l.ends))
		l.ends = append(l.ends, g.latest)
	})
	l.note("program %d returns end %d: %v", g.ID, number, err)
	return number
}

func (l *Ledger) beginAttempt(n *node, seen, key string) *attempt {
	a := &attempt{of: n, at: time.Now(), seen: seen, key: key}
	l.locked(func() {
		l.events++
		n.attempts = append(n.attempts, a)
		a.number = len(n.attempts)
		a.faults = l.faults
		a.began = l.events
	})
	l.note("%s begins attempt %d", n.name, a.began)
	return a
}

func (l *Ledger) noteEffect(a *attempt, isStored func() bool) {
	l.locked(func() {
		l.events++
		if !a.of.isStubborn || a.faults == l.faults {
			a.effect = l.events
			a.isStored = isStored
		}
	})
	l.note("%s has the effect of attempt %d", a.of.name, a.began)
}

func (l *Ledger) noteAnswer(g *Program, reply int64, err error) {
	l.locked(func() { g.answers = append(g.answers, answer{reply, err}) })
	l.note("program %d has answered %d, %v", g.ID, reply, err)
}

// MayStart reports whether the start of a process may be on its way to an actor.
func (l *Ledger) MayStart(key string) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.ContainsFunc(l.programs, func(g *Program) bool {
		return g.Key == key && len(g.answers) == 0 && (g.parent == nil || g.parent.of.runs > 0)
	})
}

// MayCancel notes that a handler tries to cancel the processes of a line.
func (l *Ledger) MayCancel(line Line) {
	l.locked(func() { l.cancelled[line] = true })
	l.note("Cancel of %v", line)
}

// Cancel runs f, which cancels the processes of a line, or only one unless that is nil. It returns the error of f.
func (l *Ledger) Cancel(line Line, only *Program, f func() error) error {
	var started []*Program
	l.locked(func() {
		for _, g := range l.programs {
			if g.Line == line && g.isStarted && (only == nil || g == only) {
				started = append(started, g)
			}
		}
	})
	if only == nil {
		l.MayCancel(line)
	} else {
		l.locked(func() { only.isCancelled = true })
		l.note("Cancel of program %d", only.ID)
	}
	err := f()
	l.note("Cancel in %v returns %v", line, err)
	l.locked(func() {
		for _, g := range started {
			if err == nil {
				g.stopped = cmp.Or(g.stopped, time.Now())
			}
		}
	})
	return err
}

// String returns the programs that have run.
func (l *Ledger) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	var lines strings.Builder
	for _, g := range l.programs {
		if g.runs > 0 {
			fmt.Fprintln(&lines, g)
		}
	}
	return lines.String()
}
