package simulation

import (
	"hash/fnv"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/simulation/faults"
)

// A point has several names. The shape has a star in place of the part that a program may choose by chance, such as the key of an actor.
// Those of steps and turns also have an outline, with a second star, because the name of a step may contain an ID. A plan can use each.
type point struct {
	name, shape, outline string
	// isOfService is true if the name has that of an outside service. All services have one shape, but each is other code.
	isOfService bool
	// steps is set for the commit behind a step or a turn. It counts the runs of that code so far.
	steps int
}

// followedBy returns the point whose names go on with a text.
func (p point) followedBy(text string) point {
	p.name = p.name + text
	p.shape = p.shape + text
	if p.outline != "" {
		p.outline += text
	}
	return p
}

// code returns the name that a point has for the same code of the program.
func (p point) code() string {
	if p.isOfService {
		return p.name
	}
	return p.shape
}

// pointOf returns the point whose name has the part in the middle.
func pointOf(before, part, after string) point {
	return point{name: before + escape(part) + after, shape: before + "*" + after}
}

// servicePoint returns the point whose name ends with an outside service.
func servicePoint(before, service string) point {
	p := pointOf(before, service, "")
	p.isOfService = true
	return p
}

// actorPoint returns the point whose name has an actor in the middle.
func actorPoint(before, kind, key, after string) point {
	return pointOf(before+shortKind(kind)+"/", key, after)
}

func shortKind(kind string) string { return kind[strings.LastIndex(kind, ".")+1:] }

// actorName returns the name of an actor in timelines.
func actorName(kind, key string) string { return shortKind(kind) + "/" + key }

// isOwnKind reports whether a kind belongs to Cajun. Its actors are in no timeline, and only get the faults of whole stores.
func isOwnKind(kind string) bool { return strings.HasPrefix(kind, "cajun.") }

// An offer lists the faults that can happen at a point. A program often handles the main ones wrongly. The others are
// mostly another way to the same results, so pairs of faults take them last.
type offer struct{ main, others []faults.Kind }

// A chance is a fault that a run could have had.
type chance struct {
	// These are the same fault with each name of its point.
	named, shaped, outlined fault
	isMain                  bool
	// visits counts the times that the run has come to this code of the program, if the shape does not tell that. Otherwise it is 0.
	visits int
	// after is the number of faults that had happened before.
	after int
}

// reach notes that o has come to a point. It returns the fault that the plan has for it, or "". Unless isListed, the search does
// not learn of the point. The faults of nodes and of the cluster have begun when it returns, and so has a delay.
func (o *origin) reach(p point, offered offer, isListed bool) faults.Kind {
	r := o.run
	r.mu.Lock()
	if !r.hasFaults || o.isDead.Load() || r.covered[p.code()] > 0 {
		r.mu.Unlock()
		return ""
	}
	for _, name := range slices.Compact([]string{p.name, p.shape, p.outline}) {
		r.counts[name]++
	}
	var hit fault
	before := len(r.result.done.faults)
	// The first polls of a service often find work that was there from the start.
	isPoll := r.repeatsPoll(p.name) && p.steps == 0 && (!p.isOfService || r.counts[p.name] > idleRounds)
	for i, kind := range slices.Concat(offered.main, offered.others) {
		if !o.canHave(kind) {
			continue
		}
		as := func(name string) fault { return fault{kind, name, r.counts[name]} }
		c := chance{as(p.name), as(p.shape), as(p.outline), i < len(offered.main), r.visitsOf(p, kind), before}
		if isPoll { // it stays a chance, because a poll can find work without news
			c.isMain = false
			c.visits = 0
		}
		if isListed {
			r.result.chances = append(r.result.chances, c)
		}
		if at := slices.IndexFunc(r.plan.faults, func(f fault) bool { return f == c.named || f == c.shaped || f == c.outlined }); at >= 0 && hit.kind == "" {
			hit = r.plan.faults[at]
		}
	}
	if hit.kind == "" {
		r.mu.Unlock()
		return ""
	}
	r.result.done.faults = append(r.result.done.faults, hit)
	r.note(line{who: o.name, text: "FAULT " + hit.String(), isFault: true})
	r.noteNews() // a worker may have to try again
	wait := o.strike(hit.kind)
	r.mu.Unlock()
	wait()
	return hit.kind
}

// visitsOf returns chance.visits. The caller holds r.mu.
func (r *Run) visitsOf(p point, kind faults.Kind) int {
	invariant.Held(&r.mu)

	switch {
	case kind == deploy && r.next != nil: // the next program may differ at any step
		return p.steps
	case p.isOfService && (r.services[p.name] || len(r.services) < maxServicePoints): // further names are probably random
		r.services[p.name] = true
		return r.counts[p.name]
	}
	return 0
}

// lag returns a time that depends only on the seed, the name and its count. A bubble goes from one instant to the next when
// all goroutines wait. So the seed orders the events that lag, and each runs alone.
func (r *Run) lag(name string, most time.Duration) time.Duration {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.lags[name]++
	return most/2 + time.Duration(r.random(name+"#"+strconv.Itoa(r.lags[name])).Int64N(int64(most/2)))
}

// random returns a generator that depends only on the seed and the name.
func (r *Run) random(name string) *rand.Rand {
	h := fnv.New64()
	h.Write([]byte(name))
	return rand.New(rand.NewPCG(r.plan.seed, h.Sum64()))
}
