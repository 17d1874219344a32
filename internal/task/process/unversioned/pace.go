package unversioned

import "time"

// This file leaves time between the results for different goroutines, so that a result can arrive at a channel before the next one returns.

const (
	// gap is that time. The first maxGaps results of a run get one in any case. Later ones only get those of pace, so that the run stays quick.
	gap, maxGaps = 200 * time.Microsecond, 64
	// simultaneous is the time within which the ends of steps have no reliable order.
	simultaneous = int64(time.Millisecond)
)

// pace has the results of a queue or a line that may still be on their way through goroutines of the program. Run.Mu guards it.
type pace struct {
	recent []pacedResult
	// returned is the time at which the latest result has returned to such a goroutine.
	returned time.Time
}

type pacedResult struct {
	step  *step
	ended int64
}

// noteResult notes that a result returns now.
func (p *pace) noteResult(s *step, ended int64) {
	if s.role.isOfProgram() {
		p.recent, p.returned = append(p.recent, pacedResult{s, ended}), time.Now()
	}
}

// noteStep notes that the code has reached another step, and takes the results that have left their steps for arrived. Pools and
// pipelines therefore need few gaps.
func (p *pace) noteStep(r *run) {
	for len(p.recent) > 0 && !r.active[p.recent[0].step] {
		p.recent = p.recent[1:]
	}
}

// hold holds back a result with this end, if it could overtake a clearly earlier one. It returns for how long, or 0.
func (p *pace) hold(s *step, ended int64) time.Duration {
	left := gap - time.Since(p.returned)
	if left <= 0 {
		p.recent = nil
	}
	if len(p.recent) == 0 || ended-p.recent[0].ended < simultaneous {
		return 0
	}
	if s.Began == 0 { // steps that have worked in this run could extend the limits again and again
		s.run.paced = time.Now()
		s.run.Search.Extend()
	}
	return left
}

// afterGaps returns the time from which a wait for the code counts. Gaps between stored results can add up to seconds, in which
// the code is not slow. So the wait begins again at each of them. r.Mu is held.
func (r *run) afterGaps(began time.Time) time.Time {
	if r.paced.After(began) {
		return r.paced
	}
	return began
}

// waitedForCode returns how long such a wait has lasted. r.Mu is held.
func (r *run) waitedForCode(began time.Time) time.Duration { return time.Since(r.afterGaps(began)) }
