package admission

import "time"

// This file computes the limit of a lane. It has no clock, lock or goroutine, and neither has wait.go.

const (
	// firstLimit is the limit of a lane in which no work has waited lately.
	firstLimit = 32
	// leastLimit and maxLimit bound the limit.
	leastLimit = 4
	maxLimit   = 1 << 20
	// calmPeriod is the time without waiting work after which a lane forgets half of a limit that it does not use.
	calmPeriod = time.Second
	// callPeriod is the time in which the limit can double for handlers that wait for other actors.
	callPeriod = 50 * time.Millisecond
)

// state is what the limit of a lane remembers from one sample to the next.
type state struct {
	limit      int
	bottleneck Bottleneck
	// adjusted is the latest change of the limit, and ended is that of the sample then.
	adjusted time.Time
	ended    int
	// fallen is when the limit was lowered last, and countedCalls when all handlers have counted as blocked.
	fallen, countedCalls time.Time
	descent              descent
	shortening           shortening
	// relearns asks the lane to measure the own time of these requests to the state store again. It is empty in most steps.
	relearns Bottleneck
}

// A sample describes a lane and its node at one time.
type sample struct {
	pressure
	// fixed is the limit that the program has set, or 0.
	fixed int
	// isFull is true if the lane has refused a call lately.
	isQueries, isFull bool
	// shortens is true if ownWait uses the shortened target for the state store.
	shortens bool
	// ended counts all work that has ever ended. handling counts the handlers that run, and outside those of them that wait for no
	// call of their transaction.
	running, waiting, ended, handling, outside int
	// weight is what the lane asks of the state store per second. urgency is the part of its time that the next patient call has waited.
	weight, urgency float64
	// ends counts the calls per second.
	ends   float64
	usual  usual
	called calledWaits
}

// next returns the state after a sample. The limit stays while its latest change cannot have shown yet.
func next(s state, x sample) state {
	if x.fixed > 0 {
		s = state{limit: x.fixed, bottleneck: Fixed, adjusted: x.now}
		if x.waiting > 0 && x.processor > x.processorTarget() { // a higher limit would not help, and the leader must send no shards here
			s.bottleneck = Processor
		}
		return s
	}
	if x.waiting == 0 {
		return s.forget(&x)
	}

	w := x.ownWait(s.limit)
	s, short := s.shortWait(&x)
	s.relearns = ""
	if w.most > 0.25 {
		s.bottleneck = w.bottleneck
	} else if short.least > 0.25 {
		s.bottleneck = short.bottleneck
	}

	shows := s.timeToShow(&x)
	mayFall := x.now.Sub(s.fallen) >= shows/2
	switch {
	case w.least > 1 && mayFall:
		s.shortening = shortening{}
		s = s.relearn(&x, w.bottleneck)
		if s.relearns == "" {
			s.limit = max(s.limit-x.fall(w), leastLimit)
		}
		s.fallen = x.now
	case w.most <= 1 && short.least > 1 && mayFall:
		s = s.shorten(&x, short)
		s.fallen = x.now
	case w.most <= 1 && short.least <= 1 && x.now.Sub(s.adjusted) >= shows:
		w.most = max(w.most, short.least)
		var rise int
		s, rise = s.rise(&x, w)
		if rise == 0 {
			return s
		}
		s.limit = min(s.limit+rise, maxLimit)
		s.descent = descent{}
		s.shortening.follow(&x)
	default:
		return s
	}
	s.ended = x.ended
	s.adjusted = x.now
	return s
}

// isCareful reports whether the lane has found a bottleneck that may still be there.
func (s state) isCareful(x *sample) bool {
	return x.now.Sub(s.fallen) < max(2*calmPeriod, 4*x.usual.total) || (!s.fallen.IsZero() && x.isFull)
}

// timeToShow returns how long a change of the limit needs to show in the waits.
func (s state) timeToShow(x *sample) time.Duration {
	shows := max(x.longest(), x.called.mean)
	if s.isCareful(x) { // also a handler that waits for something else comes to the bottleneck in the end
		lag := x.usual.handler * time.Duration(x.outside) / time.Duration(max(x.running, 1))
		return max(shows, x.usual.total-lag) + 2*lag
	}
	return shows
}

// fall returns by how much the limit falls after a wait that is too long. Handlers that wait for something else are in no queue.
func (x *sample) fall(w wait) int {
	queued := x.running
	if w.bottleneck != Processor {
		queued = max(0, x.running-x.outside)
	}
	return 1 + int(float64(queued)*min(0.5, 1-0.85/w.least))
}

// rise returns by how much the limit rises after a wait that is not too long. It mostly rises in step with the work that has ended,
// because a wait shows late.
func (s state) rise(x *sample, w wait) (state, int) {
	wanted := x.waiting
	isCareful := s.isCareful(x)
	if x.isFull {
		wanted = max(wanted, s.limit/2) // refusals keep the queue short
	}
	ended := min(x.ended-s.ended, max(0, x.running-x.outside)+x.outside/8)
	switch {
	case w.most > 0.5:
		return s, min(1+ended/16, wanted) // small limits rise by more of their size, so lanes and nodes get equal parts
	case w.most > 0.25 && isCareful:
		return s, min(1+ended/3, wanted)
	case w.most > 0.125 || isCareful:
		return s, min(1+ended, wanted)
	}
	// A handler that waits for another actor may wait for something outside of the cluster, too. But it may also wait in a queue that
	// only shows in the reply, so it counts only now and then.
	blocked := x.outside
	if x.now.Sub(s.countedCalls) >= callPeriod {
		blocked = x.handling
		s.countedCalls = x.now
	}
	rise := x.ended - s.ended + blocked
	if x.now.Sub(s.adjusted) >= callPeriod {
		rise = max(rise, 1)
	}
	return s, min(rise, s.limit, wanted)
}

// descent describes the falls of a limit since the wait for the state store has become too long.
type descent struct {
	// first is the limit before them. limit and takes are the limit and the time of a request, at the time since.
	first, limit int
	takes        time.Duration
	since        time.Time
}

// relearn takes the falls of the limit back if they have not made the state store faster. Then its requests wait in no queue of this
// node, and the store itself has become slower.
func (s state) relearn(x *sample, b Bottleneck) state {
	r := x.commits
	d := s.descent
	if b == Loads {
		r = x.loads
	}
	// A fall needs the time of two requests to show, and more if running work causes further commits, as messages do. Only a lane that refuses
	// calls cannot afford to wait for that.
	shows := 4 * r.takes
	if x.isFull {
		shows = 2 * r.takes
	}
	switch {
	case b != Commits && b != Loads:
	case d.since.IsZero() || r.takes < d.takes*7/8:
		s.descent = descent{first: max(d.first, s.limit), limit: s.limit, takes: r.takes, since: x.now}
	case x.now.Sub(d.since) >= shows && s.limit <= max(d.limit/2, leastLimit):
		s.limit = d.first
		s.descent = descent{}
		s.relearns = b
	}
	return s
}

// forget moves a limit that was not reached for a while towards firstLimit, because the node may have changed.
func (s state) forget(x *sample) state {
	s.limit = max(firstLimit, min(s.limit, 2*x.running), s.limit>>min(x.now.Sub(s.adjusted)/calmPeriod, 20))
	s.adjusted = x.now
	s.fallen = time.Time{}
	s.shortening = shortening{}
	s.ended = x.ended
	s.bottleneck = ""
	return s
}
