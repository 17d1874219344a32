package memory

import (
	"context"
	"slices"
	"time"

	"github.com/cajun-go/cajun/internal/seldom"
	"github.com/cajun-go/cajun/internal/sleep"
)

// This file removes actors without a state, which lose their data. Only a removal proves what they take, so each one is also a trial.
// Removals begin small, and go on only while they free memory:
//
//  1. The least recently used go first. After a futile removal, the heap counts as the program's own.
//  2. If the heap then grows on, light actors may have hidden heavy ones. The node tries a few suspects (suspects.go). Only at the
//     mark last do all actors leave, because the end of the process would take their data, too.
//  3. If actors that cannot leave may have the heap, the node would have to refuse new actors. So it first tries a sample of all ages.

const (
	// lossDelay is how long the heap is too large before the first actors without a state leave. Other nodes of the process may
	// make room in this time. busyDelay takes its place while actors with a state are busy, because those can leave afterwards.
	lossDelay, busyDelay = 250 * time.Millisecond, 2 * time.Second
	// lossPeriod is how long further actors without a state leave without that delay.
	lossPeriod = 10 * time.Second
	// samplePeriod is the time between two samples while the heap stays too large, because a sample can miss a few heavy actors.
	// meterPeriod is how long turns are still measured after a trial, if the memory has room again.
	samplePeriod, meterPeriod = time.Minute, 10 * time.Minute
	// The removals of the oldest actors grow from oldestPart of the actors to largestPart. A sample has samplePart of them.
	oldestPart, largestPart, samplePart = 1.0 / 256, 1.0 / 8, 1.0 / 32
)

// choice is the rule that has chosen the actors of a trial.
type choice uint8

const (
	oldest choice = iota
	sample
	suspects
)

// A trial is a removal of actors without a state.
type trial struct {
	choice choice
	// hasGrown is true if the trial has to explain a growth of the heap since a futile one.
	hasGrown bool
	// live is the heap before it, and tick the actors' clock.
	live, tick int64
	// removed of the candidates have left. escaped actors could not, because they were in use.
	candidates, removed, escaped int
	// statuses is that of the census before it.
	statuses [Waiting + 1]int
}

// isLast reports whether the process may have no room for a further trial.
func (t *trial) isLast(m marks) bool { return t.hasGrown && t.live >= m.last }

// losses is what the trials have shown. Only Step uses it.
type losses struct {
	// latest is the latest trial, and at its time. isOpen is true until its effect is measured.
	latest trial
	at     time.Time
	isOpen bool
	// part is the largest part of the actors that the next removal of the oldest ones takes.
	part float64
	// best is the most that a removal has freed for each actor while part has grown.
	best int64
	// unreported counts the lost actors that no warning has named yet.
	unreported int
	verdict
}

// verdict is the part of losses that is valid only until the memory has room again.
type verdict struct {
	// doubt is the heap after the first trial, or 0. Only a futile trial of suspects raises it. Without this bound for share.others,
	// light actors that leave first would hide heavy ones for ever.
	doubt int64
	// isFutile is true if the oldest actors take little memory. isSure is true if no further trial has to confirm that.
	isFutile, isSure bool
	// hits is how many more samples have freed memory than have not, up to maxHits.
	hits int
}

// maxHits bounds the further samples, whose actors lose their data in vain if no heavy one is left.
const maxHits = 3

// countSample reports whether the samples so far show that the actors are light. One that frees nothing may have missed the heavy ones by
// chance, so it only outweighs one that has found some.
func (v *verdict) countSample() (areLight bool) {
	switch {
	case !v.isFutile:
		v.hits = min(v.hits+1, maxHits)
	case v.hits > 0:
		v.hits--
	default:
		return true
	}
	return false
}

// hasGrown reports whether the heap has grown so much that actors may be heavy now which were light.
func (v verdict) hasGrown(live int64, m marks) bool { return live > v.doubt+m.step()/2 }

// spares reports whether the actors without a state stay although the heap is too large.
func (l *losses) spares(live int64, m marks) bool {
	return l.isSure && !l.hasGrown(live, m) && time.Since(l.at) < samplePeriod
}

// mayLose reports whether the heap has been too large for so long that actors without a state have to leave.
func (k *Keeper) mayLose(c *census) bool {
	over := time.Since(k.overSince)
	return time.Since(k.losses.at) < lossPeriod || over >= busyDelay || (over >= lossDelay && c.statuses[Busy] == 0)
}

// removeUnstored makes one trial, or ends one whose actors were slow to leave. live is from a collection during which no census existed.
func (k *Keeper) removeUnstored(ctx context.Context, live int64, m marks) {
	if k.losses.isOpen {
		k.judge(live, m)
		return
	}
	t := trial{live: live, tick: k.Tick()}
	c := k.count()
	k.meteredSince.CompareAndSwap(0, t.tick)
	chosen := k.choose(&t, c.unstored.actors, m)
	if !t.isLast(m) || c.count() <= fewActors { // otherwise the few that stay could be those that grow
		chosen = chosen[:max(0, min(len(chosen), c.count()-fewActors))]
	}
	t.removed = evict(ctx, chosen, func(Actor) bool { return true })
	t.statuses, t.escaped = c.statuses, len(chosen)-t.removed+c.statuses[Running]
	k.losses.unreported += t.removed
	if t.removed == 0 && t.choice != suspects {
		sleep.For(ctx, shortestPause) // they were used meanwhile
		return
	}
	k.losses.latest, k.losses.at, k.losses.isOpen = t, time.Now(), true
	if !slices.ContainsFunc(chosen, Actor.IsLeaving) {
		*c = census{} // it would keep the actors alive
		r, _ := k.collect(ctx)
		k.judge(r.Live, m)
	}
}

// lossWarning is the text of the warnings whose numbers add up to the lost actors.
const lossWarning = "the memory is full, so actors without a state leave it and lose their data: raise the limit, or add nodes"

// reportLosses logs the actors that were lost since the latest warning, if it is time for the next one.
func (k *Keeper) reportLosses() {
	if n := k.losses.unreported; n > 0 && k.warn(lossWarning, "actors", n) {
		k.losses.unreported = 0
	}
}

// Finish logs the remaining losses. The owner calls it after the last Step.
func (k *Keeper) Finish() {
	k.warned = seldom.Warnings[string]{} // ends the pause
	k.reportLosses()
}

// choose returns the actors for a trial, and notes how it has chosen them. It reorders idle.
func (k *Keeper) choose(t *trial, idle []Actor, m marks) []Actor {
	l := &k.losses
	sortByUse(idle)
	t.candidates = len(idle)
	if !l.isFutile { // until the heap is a bit below the mark most
		if time.Since(l.at) >= lossPeriod {
			l.part = oldestPart
		}
		excess := t.live - max(m.above(k.share.others).most-m.step(), k.share.others+m.step()/2)
		return firstPart(idle, min(l.part, float64(excess)/float64(t.live-k.share.others)))
	}
	t.hasGrown = l.hasGrown(t.live, m)
	if t.isLast(m) {
		t.choice = suspects
		return idle
	}
	if t.hasGrown || l.latest.choice == oldest {
		used := slices.DeleteFunc(slices.Clone(idle), func(a Actor) bool { return a.LastUsed < k.MeteredSince() })
		if found := suspectsOf(used, m.step()/4); len(found) > 0 {
			t.choice, t.candidates = suspects, len(found)
			return spread(found, max(fewActors, len(firstPart(found, oldestPart))), Actor.weight)
		}
		if t.hasGrown { // they may grow outside of their turns
			t.choice, t.candidates = suspects, len(used)
			return firstPart(used, oldestPart)
		}
	}
	t.choice = sample // with the latest actor, whose use may have filled the memory
	return spread(idle, max(fewActors, len(firstPart(idle, samplePart))), func(Actor) int64 { return 1 })
}

// firstPart returns a part of the actors, and at least one if there is one.
func firstPart(actors []Actor, part float64) []Actor {
	return actors[:min(len(actors), max(1, int(part*float64(len(actors)))))]
}

// judge ends the latest trial with the heap after it.
func (k *Keeper) judge(live int64, m marks) {
	l := &k.losses
	t := k.losses.latest
	freed := max(0, t.live-live)
	little := m.step() / 2
	if t.choice == suspects {
		little = m.step() / 4 // the cleared actors may have the rest
	}
	if t.hasGrown && freed >= little { // the verdict about the oldest actors stands, so suspects are next again
		l.isOpen = false
		l.isSure = false
		return
	}
	each := freed / int64(max(1, t.removed))
	l.isOpen = false
	l.isFutile = each*int64(t.candidates) < little
	isSure := l.isFutile && t.hasGrown
	if !isSure && t.choice == sample {
		isSure = l.countSample()
	}
	l.isSure = isSure

	l.best = max(l.best, each)
	switch {
	case l.isFutile, t.choice != oldest, each <= l.best/2: // light actors have left
		l.part = oldestPart
		l.best = 0
	case freed < m.step()/8, live <= m.above(k.share.others).most: // other work may have freed so little, or there is no hurry
		l.part = min(largestPart, 2*l.part)
	default:
		l.part = min(largestPart, 8*l.part)
	}
	if l.doubt == 0 {
		l.doubt = live
	} else if l.isFutile && t.hasGrown {
		l.doubt = min(live, t.live) // a growth during the trial may hide what it has freed
		k.meteredSince.Store(t.tick)
	}
	rest := each * int64(t.statuses[Unstored]+t.statuses[Running]-t.removed)
	inUse := int64(t.statuses[Pinned])*m.step() + int64(t.statuses[Busy])*loadSize
	if t.hasGrown {
		inUse += int64(t.escaped) * m.step()
	}
	k.share.learn(live, rest, inUse, l.doubt)
}
