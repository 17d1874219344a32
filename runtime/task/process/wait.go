package process

import (
	"cmp"
	"time"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/nanos"
	"github.com/cajun-go/cajun/runtime/commit/journal"
)

// This file has the limits of waits, and stores that a process only waits.

// Check returns the result of a wait when the actor has what it waits for.
type Check func(actor any) (value []byte, ended bool, err error)

// Limit returns the due time of a wait that begins now. Both are nanoseconds of the cluster's time.
type Limit func(now int64) int64

// After is the limit of a wait that ends after d.
func After(d time.Duration) Limit { return func(now int64) int64 { return nanos.Add(now, max(0, d)) } }

// Until is the limit of a wait that ends at t.
func Until(t time.Time) Limit { return func(now int64) int64 { return max(now, nanos.Of(t)) } }

// NextDue returns the earliest time at which a wait of the run ends by itself, or 0 if it has none. r.Mu is held.
func (r *Run) NextDue() (next int64) {
	for _, s := range r.driver.open {
		if due := s.Row.GetDueNanos(); due != 0 && s.Row.GetEndedNanos() == 0 {
			next = min(cmp.Or(next, due), due)
		}
	}
	return next
}

// sleepChanges returns the changes that store the waits of a process, which nobody runs before one of them has ended. It returns ErrAgain
// if that has happened meanwhile.
func (r *Run) sleepChanges(a Actor, row *statev1.StoredTask) ([]journal.Change, error) {
	if k := r.driver.kept; k != nil {
		k.mark = a.LogMark()
	}
	if !r.hasOnlyOpenWaits(a, row) {
		return nil, ErrAgain
	}
	r.Mu.Lock()
	defer r.Mu.Unlock()
	next := proto.CloneOf(row)
	next.WaitsNanos = r.NextDue()
	next.Retry = nil // nothing can fail any more
	r.noteIdle()
	if r.driver.offered.Add == nil && proto.Equal(next, row) {
		return nil, nil
	}
	return []journal.Change{journal.PutProcess(r.Process.Number, next)}, nil
}

// hasOnlyOpenWaits reports whether no wait of the run has ended or was cancelled behind its back. The process forgets the conditions
// of all other waits.
func (r *Run) hasOnlyOpenWaits(a Actor, row *statev1.StoredTask) bool {
	p := r.Process
	waits := make(map[string]bool)
	hasEnded := false
	r.Mu.Lock()
	for _, s := range r.driver.open {
		if !HasBranches(s.Kind) && (s.IsLost() || (row.GetMessage().GetCancelledNanos() != 0 && !s.IsCompensation())) {
			hasEnded = true
		}
		if s.Row.GetDueNanos() == 0 || s.Row.GetEndedNanos() != 0 {
			continue
		}
		waits[s.Name] = true
		if stored := a.Step(p.Number, s.Name); stored.GetEndedNanos() != 0 || (stored != nil && stored.GetDueNanos() < s.Row.GetDueNanos()) ||
			stored.GetChild().GetIsPostponed() != s.Row.GetChild().GetIsPostponed() {
			hasEnded = true // an operator may have skipped it
		}
	}
	r.Mu.Unlock()
	return p.keepOnly(waits) && !hasEnded
}
