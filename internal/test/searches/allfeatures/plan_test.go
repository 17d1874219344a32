package allfeatures

import (
	"context"
	"math/rand/v2"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun/internal/simulation/faults"
)

// A plan is the code of a handler. Each run of the handler follows it.
type plan struct {
	id    int64
	steps []*step
	// isQuiet is true if the handler leaves its state as it is, unless a step changes it.
	isQuiet bool
}

// A step is a part of a plan. Its error ends the handler.
type step struct {
	text string
	do   func(context.Context, *run) error
	// rank moves a step towards the end of its plan.
	rank int
}

func (p *plan) String() string {
	var texts []string
	for _, s := range p.steps {
		texts = append(texts, s.text)
	}
	return "[" + strings.Join(texts, ", ") + "]"
}

// A draft says where a plan will run, and so which steps it can have.
type draft struct {
	*rand.Rand
	w *history
	// actor runs the plan. It is empty for a client and its functions. chain has the actors that wait for it, and itself.
	actor string
	chain []string
	// partner is empty, or a cell that gets most calls and messages of the plan, so that they meet each other there.
	partner string
	// depth is the number of further levels of calls and messages.
	depth int
	// reads allows only steps without effects, and isPreview only those that a preview can show.
	reads, isPreview bool
	// isWork is true for stored work, which must succeed at last. isSure is true if the plan must succeed at once.
	isWork, isSure bool
	// isKeyed is true below a call with an idempotency key.
	isKeyed bool
}

// changes reports whether the plan runs in a handler that may have effects.
func (d draft) changes() bool { return d.actor != "" && !d.reads }

func (d draft) changesCell() bool { return d.changes() && isCell(d.actor) }

// sends reports whether the plan may send messages.
func (d draft) sends() bool { return d.changes() && d.depth > 0 }

// cell returns a cell. It prefers the partner, and then the first two.
func (d draft) cell() string {
	if d.partner != "" && d.IntN(4) > 0 {
		return d.partner
	}
	return d.w.cells[d.IntN(faults.Pick(d.Rand, 2, len(d.w.cells)))]
}

// target returns a cell or a desk.
func (d draft) target() string {
	if len(d.w.desks) > 0 && !d.reads && !d.isPreview && d.IntN(4) == 0 {
		return faults.Pick(d.Rand, d.w.desks...)
	}
	return d.cell()
}

// called returns the draft for a call of an actor.
func (d draft) called(to string) draft {
	d.actor, d.chain, d.depth = to, append(slices.Clip(d.chain), to), d.depth-1
	return d
}

// sent returns the draft for work that an actor does later.
func (d draft) sent(to string) draft {
	return draft{Rand: d.Rand, w: d.w, depth: d.depth, isWork: true, isKeyed: d.isKeyed}.called(to)
}

// someTime returns a time of up to n commits.
func (d draft) someTime(n int) time.Duration { return faults.UpTo(d.Rand, time.Duration(n)*d.w.commit) }

// plan draws a plan that has these steps unless they are nil, and random ones.
func (d draft) plan(steps ...*step) *plan {
	steps = slices.DeleteFunc(steps, func(s *step) bool { return s == nil })
	want := len(steps) + d.IntN(2+min(2, max(0, d.depth)))
	for try := 0; len(steps) < want && try < 12; try++ {
		if s := faults.Pick(d.Rand, d.w.steps...)(d); s != nil {
			steps = append(steps, s)
		}
	}
	return d.planOf(steps...)
}

// planOf returns a plan that has only these steps.
func (d draft) planOf(steps ...*step) *plan {
	slices.SortStableFunc(steps, func(a, b *step) int { return a.rank - b.rank })
	p := &plan{steps: steps, isQuiet: d.IntN(4) == 0}
	d.w.locked(func() { p.id, d.w.plans = int64(len(d.w.plans)), append(d.w.plans, p) })
	return p
}

// failures returns a function that reports whether a step fails this time. In stored work, it fails only at first.
func (d draft) failures() func() bool {
	var runs atomic.Int64
	limit := 1 + d.Int64N(2)
	return func() bool { return !d.isWork || runs.Add(1) <= limit }
}
