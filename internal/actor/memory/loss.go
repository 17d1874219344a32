package memory

import (
	"context"
	"slices"
	"time"

	"github.com/cajun-go/cajun/internal/sleep"
)

// This file removes actors without a state, which lose their data. Only a removal shows what they take, so each one is also a trial:
//
//  1. The least recently used go first. The first removal is tiny, and the next ones grow only while they free memory.
//  2. After a futile removal, the heap counts as the program's own. If actors that cannot leave may have it, the node would have to refuse
//     new actors. So it first tries a sample of all ages, and spares the rest only if that is futile, too.
//  3. If the heap then grows on, light actors may have hidden heavy ones. Those that were used meanwhile leave, because no other has grown.

const (
	// lossDelay is how long the heap is too large before the first actors without a state leave. Other nodes of the process may
	// make room in this time. busyDelay takes its place while actors with a state are busy, because those can leave afterwards.
	lossDelay, busyDelay = 250 * time.Millisecond, 2 * time.Second
	// lossPeriod is how long further actors without a state leave without that delay.
	lossPeriod = 10 * time.Second
	// samplePeriod is the time between two samples while the heap stays too large, because a sample can miss a few heavy actors.
	// For heavyPeriod after such actors were found, no removal counts as futile, so that the node quickly gets past light ones.
	samplePeriod, heavyPeriod = time.Minute, time.Hour
	// These are the parts of the actors with which the three rules begin. partGrowth is the factor from one removal to the next.
	oldestPart, samplePart, suspectPart, partGrowth = 1.0 / 256, 1.0 / 32, 1.0 / 4, 8
)

// choice is the rule that has chosen the actors of a trial.
type choice uint8

const (
	oldest choice = iota
	sample
	someSuspects
	allSuspects
)

// A trial is a removal of actors without a state.
type trial struct {
	choice choice
	// live is the heap before it, and tick the actors' clock.
	live, tick int64
	// removed of the candidates have left. escaped actors could not, because they were in use.
	candidates, removed, escaped int
	// statuses is that of the census before it.
	statuses [Waiting + 1]int
}

// losses is what the trials have shown. Only Step uses it.
type losses struct {
	// latest is the latest trial, and at its time. isOpen is true until its effect is measured.
	latest trial
	at     time.Time
	isOpen bool
	// part is the largest part of the actors that the next removal of the oldest ones takes.
	part float64
	// foundHeavy is the latest time at which a trial has freed much memory.
	foundHeavy time.Time
	verdict
}

// verdict is the part of losses that holds only until the memory has room again.
type verdict struct {
	// doubt is the heap after the first trial, or 0, and since is the actors' clock before it. Only the removal of all suspects
	// raises it. Without this bound for share.others, light actors that leave first would hide heavy ones for ever.
	doubt, since int64
	// isFutile is true if the candidates of the latest trial take little memory. isSure is true if no further trial has to confirm that.
	isFutile, isSure bool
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
	return time.Since(k.losses.at) < lossPeriod || over >= busyDelay || over >= lossDelay && c.statuses[Busy] == 0
}

// removeUnstored makes one trial, or ends one whose actors were slow to leave. live is from a collection during which no census existed.
func (k *Keeper) removeUnstored(ctx context.Context, live int64, m marks) {
	if k.losses.isOpen {
		k.judge(live, m)
		return
	}
	t, c := trial{live: live, tick: k.Tick()}, k.count()
	chosen := k.choose(&t, c.unstored.actors, m)
	chosen = chosen[:max(0, min(len(chosen), c.count()-fewActors))]
	t.removed = evict(ctx, chosen, func(Actor) bool { return true })
	t.statuses, t.escaped = c.statuses, len(chosen)-t.removed+c.statuses[Running]
	if t.removed > 0 {
		k.warn("the memory is full, so actors without a state leave it and lose their data: raise the limit, or add nodes", "actors", t.removed)
	} else if t.choice < someSuspects {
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

// choose returns the actors for a trial, and notes how it has chosen them. It overwrites idle.
func (k *Keeper) choose(t *trial, idle []Actor, m marks) []Actor {
	l := &k.losses
	sortByUse(idle)
	var part float64
	switch {
	case !l.isFutile: // until the heap is a bit below the mark most
		if time.Since(l.at) >= lossPeriod {
			l.part = oldestPart
		}
		excess := t.live - max(m.above(k.share.others).most-m.step(), k.share.others+m.step()/2)
		part = min(l.part, float64(excess)/float64(t.live-k.share.others))
	case l.hasGrown(t.live, m):
		idle = slices.DeleteFunc(idle, func(a Actor) bool { return a.LastUsed < l.since })
		if t.choice, part = someSuspects, suspectPart; l.latest.choice >= someSuspects && !l.isSure {
			t.choice, part = allSuspects, 1
		}
	default:
		t.choice, part = sample, samplePart
	}
	t.candidates = len(idle)
	n := min(len(idle), max(1, int(part*float64(len(idle)))))
	if t.choice == sample {
		n = min(len(idle), max(n, fewActors))
		for i := range n {
			idle[i] = idle[(i+1)*len(idle)/n-1] // with the latest one, whose use may have filled the memory
		}
	}
	return idle[:n]
}

// judge ends the latest trial with the heap after it.
func (k *Keeper) judge(live int64, m marks) {
	l, t := &k.losses, k.losses.latest
	each := max(0, t.live-live) / int64(max(1, t.removed))
	isLight := each*int64(t.candidates) < m.step()/2
	if !isLight && t.live-live >= m.step()/8 {
		l.foundHeavy = time.Now()
	}
	l.isOpen, l.isFutile = false, isLight && time.Since(l.foundHeavy) >= heavyPeriod
	l.isSure = l.isFutile && (t.choice == allSuspects || t.choice == sample)
	if l.part = min(1, l.part*partGrowth); l.isFutile {
		l.part = oldestPart
	}
	if l.doubt == 0 || l.isSure && t.choice == allSuspects {
		l.doubt, l.since = live, t.tick
	}
	rest := each * int64(t.statuses[Unstored]+t.statuses[Running]-t.removed)
	held := int64(t.statuses[Held])*m.step() + int64(t.statuses[Busy])*loadSize
	if t.choice == allSuspects {
		held += int64(t.escaped) * m.step()
	}
	k.share.learn(live, rest, held, l.doubt)
}
