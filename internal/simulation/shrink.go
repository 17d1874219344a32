package simulation

const (
	// repeats is how often a failed plan runs again. It is reliable if it passes at most once.
	repeats = 20
	// maxUnreliable is the number of unreliable plans after which a search takes the best of them.
	maxUnreliable = 10
)

// A finding is a failed run with only the faults that it needs.
type finding struct {
	*result
	// run is the number of the run that has shown it. It has come back in repeated of tried further runs.
	run, repeated, tried int
}

// finder keeps the best failure of a search.
type finder struct {
	// found is nil until a run has failed.
	found      *finding
	unreliable int
}

func (f *finding) isReliable() bool { return f.isFinal || f.repeated >= repeats-1 }

func (f *finder) isDone() bool {
	return (f.found != nil && f.found.isReliable()) || f.unreliable == maxUnreliable
}

// examine reduces a failed run, and finds out how often it repeats. The order of goroutines is not in a plan, so the search goes on after
// one that often passes, and keeps it in reserve.
func (s *search) examine(r *result) {
	f := s.measure(s.shrink(r))
	if !f.isReliable() && f.result != r { // a fault may only make the failure certain
		if whole := s.measure(r); whole.isReliable() {
			f = whole
		}
	}
	if !f.isReliable() {
		s.unreliable++
	}
	if s.found == nil || f.isReliable() || f.repeated > s.found.repeated {
		s.found = f
	}
}

// measure repeats a failed run until it is known whether its plan is reliable.
func (s *search) measure(r *result) *finding {
	f := &finding{result: r, run: s.runs}
	for f.tried < repeats && f.tried-f.repeated < 2 && !f.isFinal {
		s.repeat(f)
	}
	return f
}

// repeat runs the plan of a finding once more.
func (s *search) repeat(f *finding) {
	f.tried++
	if again := s.run(f.done); again.isFinal {
		f.result = again
	} else if again.failsLike(f.result) {
		f.repeated++
	}
}

// shrink takes faults from a failed run, until it needs each of them for the same failure.
func (s *search) shrink(r *result) *result {
	for i := 0; i < len(r.done.faults) && !r.isFinal; i++ {
		if fewer := s.run(r.done.without(i)); fewer.failsLike(r) || fewer.isFinal {
			return s.shrink(fewer)
		}
	}
	return r
}

func (r *result) failsLike(other *result) bool {
	return r.failure != nil && r.failure.id == other.failure.id
}
