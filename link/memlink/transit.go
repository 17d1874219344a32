package memlink

import (
	"math/rand/v2"
	"slices"
	"sort"
	"time"

	"github.com/cajun-go/cajun/link"
)

// leastHold is the maximum delay of a reordered frame if the frames have no other delay.
const leastHold = time.Millisecond

// transit contains the frames in transit from one endpoint to another, and applies faults to them.
type transit struct {
	route   uint64         // identifies both endpoints in every run
	frames  []delayedFrame // ordered by arrival time, and then by the time of sending
	plan    *link.Faults
	random  *rand.Rand
	lastDue time.Time
}

// add sends a frame with the faults of plan. It returns the size of all copies of the frame.
func (t *transit) add(frame []byte, plan *link.Faults) (size int) {
	if t.plan != plan {
		t.plan = plan
		t.random = rand.New(rand.NewPCG(plan.Seed, t.route))
	}
	for _, due := range t.arrivals(time.Now()) {
		size += len(frame)
		i := sort.Search(len(t.frames), func(i int) bool { return t.frames[i].due.After(due) })
		t.frames = slices.Insert(t.frames, i, delayedFrame{due: due, frame: frame})
	}
	return size
}

// arrived appends the frames that have arrived to batch. It also returns the time until the next frame, or one hour if
// there is none.
func (t *transit) arrived(batch []byte) ([]byte, time.Duration) {
	if len(t.frames) == 0 {
		return batch, time.Hour
	}
	now := time.Now()
	for len(t.frames) > 0 && !t.frames[0].due.After(now) {
		batch = append(batch, t.frames[0].frame...)
		t.frames[0], t.frames = delayedFrame{}, t.frames[1:]
	}
	if len(t.frames) == 0 {
		return batch, time.Hour
	}
	return batch, t.frames[0].due.Sub(now)
}

// arrivals returns the arrival times of the copies of the next frame: none if it is lost, and two if it is repeated. It
// always draws the same number of random values, so that the faults of a frame do not depend on which faults are
// enabled.
func (t *transit) arrivals(now time.Time) []time.Time {
	loss := t.random.Float64()
	duplicate := t.random.Float64()
	reorder := t.random.Float64()
	delay := t.random.Float64()
	again := t.random.Float64()
	hold := t.random.Float64()
	p := t.plan
	if loss < p.Loss {
		return nil
	}
	due := now.Add(scale(delay, p.Delay))
	if reorder < p.Reorder {
		// Later frames overtake this one.
		due = due.Add(scale(hold, max(p.Delay, leastHold)))
	} else {
		if due.Before(t.lastDue) {
			due = t.lastDue
		}
		t.lastDue = due
	}
	if duplicate < p.Duplicate {
		return []time.Time{due, due.Add(scale(again, max(p.Delay, leastHold)))}
	}
	return []time.Time{due}
}

func scale(share float64, d time.Duration) time.Duration {
	return time.Duration(share * float64(d))
}

// delayedFrame is a frame in transit.
type delayedFrame struct {
	due   time.Time
	frame []byte
}
