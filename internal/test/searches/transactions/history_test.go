package transactions

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/cajun-go/cajun/internal/simulation/faults"
)

// A history is everything that the checks need. Its times count from the start of the load, in fake time.
type history struct {
	Settings settings
	Faults   []*fault
	Entries  []*entry
	// Lists and Mirrors are the stored states at the end.
	Lists, Mirrors map[string][]int64
	// GivenUp counts the inner calls that have ended with their own timeout or cancellation.
	GivenUp int
	// Stopped counts the calls that a handler could not make, because its own call has overlapped with others.
	Stopped int
	// FailedCommits counts the commits that a fault of the store has hit.
	FailedCommits int
	// Compared counts the reads of rows that were compared with a map, and Mismatches describes the first wrong ones.
	Compared   int
	Mismatches []string `json:",omitempty"`
	// WronglyStored describes the collections whose stored rows differ from their maps at the end.
	WronglyStored []string `json:",omitempty"`
	// RowReads counts the reads of rows that have reached the store, and Gaps the commits that have left a gap.
	RowReads, Gaps int
}

// An entry is an operation with its results.
type entry struct {
	operation
	Attempts []*attempt
}

// An attempt is one call of a client.
type attempt struct {
	Node int
	// Call and Return come from one counter, so they order events that have the same fake time.
	Call, Return int64
	Began, Ended time.Duration
	result
	giveUp func()
}

// A status says what a client knows about its call.
type status string

const (
	statusOK       status = "ok"
	statusAnswered status = "answered" // The root has returned an error, so nothing is stored.
	statusFailed   status = "failed"   // Nothing is stored for another reason.
	statusUnknown  status = "unknown"
)

type result struct {
	Status status
	Error  string `json:",omitempty"`
	// IsAboveLimit says that the transaction was too large.
	IsAboveLimit bool `json:",omitempty"`
	// Views has the view of the run that has produced the result. After a panic, it has one view for each run that has panicked.
	Views []view `json:",omitempty"`
}

// isFinal reports whether a call with the same idempotency key must get the same result.
func (r result) isFinal() bool { return r.Status == statusOK || r.Status == statusAnswered }

// decisive returns the attempt that says most about the operation.
func (e *entry) decisive() *attempt {
	if i := slices.IndexFunc(e.Attempts, (*attempt).isFinal); i >= 0 {
		return e.Attempts[i]
	}
	if i := slices.IndexFunc(e.Attempts, func(a *attempt) bool { return a.Status == statusUnknown }); i >= 0 {
		return e.Attempts[i]
	}
	return e.Attempts[len(e.Attempts)-1]
}

// String returns the entry in one line.
func (e *entry) String() string {
	var v view
	if views := e.decisive().Views; len(views) > 0 {
		v = views[len(views)-1]
	}
	var b strings.Builder
	fmt.Fprintf(&b, "#%d %s: %s", e.Root.ID, strings.TrimSpace(string(e.Way)+" "+e.IdempotencyKey), e.Root.text(v))
	for _, a := range e.Attempts {
		if a.Status == "" {
			fmt.Fprintf(&b, " | node %d, open since %v", a.Node, a.Began)
		} else {
			fmt.Fprintf(&b, " | node %d, %v to %v: %s", a.Node, a.Began, a.Ended, strings.TrimSpace(string(a.Status)+" "+a.Error))
		}
	}
	return b.String()
}

// A recorder writes a history while the load runs. Its methods are safe for concurrent use.
type recorder struct {
	start time.Time

	mu      sync.Mutex
	history *history
	counter int64
	open    map[*attempt]*entry
}

func (r *recorder) add(op operation) *entry {
	r.mu.Lock()
	defer r.mu.Unlock()
	e := &entry{operation: op}
	r.history.Entries = append(r.history.Entries, e)
	return e
}

func (r *recorder) begin(e *entry, node int, giveUp func()) *attempt {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.counter++
	a := &attempt{Node: node, Call: r.counter, Began: time.Since(r.start), giveUp: giveUp}
	e.Attempts, r.open[a] = append(e.Attempts, a), e
	return a
}

func (r *recorder) end(a *attempt, res result) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.counter++
	a.Return, a.Ended, a.result = r.counter, time.Since(r.start), res
	delete(r.open, a)
}

// beginFault records a fault, and returns the function that records its end.
func (r *recorder) beginFault(kind faults.Kind, detail string) (end func()) {
	r.mu.Lock()
	defer r.mu.Unlock()
	f := &fault{Kind: kind, Detail: detail, Began: time.Since(r.start), Ended: forever}
	r.history.Faults = append(r.history.Faults, f)
	return func() {
		r.mu.Lock()
		defer r.mu.Unlock()
		f.Ended = time.Since(r.start)
	}
}

// hasOpen reports whether a call is open that began before this moment.
func (r *recorder) hasOpen(before time.Time) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	for a := range r.open {
		if a.Began < before.Sub(r.start) {
			return true
		}
	}
	return false
}

// giveUpLost cancels the calls at AT_MOST_ONCE whose request or reply may have been lost without notice. Nobody repeats such a call,
// so it could only wait for its deadline.
func (r *recorder) giveUpLost() {
	r.mu.Lock()
	defer r.mu.Unlock()
	for a, e := range r.open {
		if e.Way == wayLoose && e.IdempotencyKey == "" && slices.ContainsFunc(r.history.Faults, func(f *fault) bool {
			return f.losesSilently() && a.Began <= f.Ended && f.Ended < time.Since(r.start)-lostAfter
		}) {
			a.giveUp()
		}
	}
}

// hanging returns all open operations if one of them hangs, and otherwise nil.
func (r *recorder) hanging() (open []string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	hangs := false
	for a := range r.open {
		hangs = hangs || longestCalm(r.history.Faults, a.Began, time.Since(r.start)) > hangBound
	}
	for _, e := range r.history.Entries {
		if n := len(e.Attempts); hangs && n > 0 && r.open[e.Attempts[n-1]] != nil {
			open = append(open, e.String())
		}
	}
	return open
}
