package simulation

import (
	"runtime"
	"slices"
	"time"

	"github.com/cajun-go/cajun/internal/invariant"
)

// This file tells a worker that polls from one that sleeps in the middle of its work. Settle waits only for the second one.

const (
	// A worker polls after idleRounds calls of Sleep without news, and after maxRounds in one Settle, because it may write in each round.
	idleRounds, maxRounds = 5, 100
	// idlePause is the shortest Sleep of a worker without news. Its rounds would use up the budget, and a fault can delay it as much.
	idlePause = 5 * time.Second
)

// rounds counts the calls of Sleep of a worker: all since the begin of the latest Settle, and those since the latest news.
type rounds struct{ all, idle int }

// noteNews notes an event that may give work to a worker. The caller holds r.mu.
func (r *Run) noteNews() {
	invariant.Held(&r.mu)

	r.latestNews = time.Now()
	clear(r.sinceNews)
	for _, u := range r.users {
		u.rounds.idle = 0
	}
}

// repeatsPoll notes an event or a point. It reports whether the same has happened since the latest news, and a worker has slept since
// these. The caller holds r.mu.
func (r *Run) repeatsPoll(name string) bool {
	invariant.Held(&r.mu)

	isKnown := r.sinceNews[name]
	r.sinceNews[name] = true
	return isKnown && r.hasUser(func(u *user) bool { return u.rounds.idle > 0 })
}

func (u *user) isPolling() bool { return u.rounds.idle > idleRounds || u.rounds.all > maxRounds }

// awaitsWork reports whether the user is in a Sleep after which it has something to do.
func (u *user) awaitsWork() bool { return u.sleeps > 0 && !u.isPolling() }

// beginRound notes a call of Sleep, and returns its time. The caller holds the lock of the run.
func (u *user) beginRound(d time.Duration) time.Duration {
	invariant.Held(&u.run.mu)

	if u.again != nil {
		u.rounds = rounds{u.rounds.all + 1, u.rounds.idle + 1}
	}
	if u.rounds.idle > idleRounds {
		u.run.result.costOfPolls += costOfEvent // the jump to its next round
		return max(d, idlePause)
	}
	return d
}

// endRound follows a Sleep. A worker stands still during the checks after Settle, and ends with the run.
func (u *user) endRound() {
	r := u.run
	if u.again == nil {
		u.act(func(*user) { r.noteNews() })
		return
	}
	u.act(func(u *user) { u.standsStill = true })
	defer u.act(func(u *user) { u.standsStill = false })
	if !r.poll(func() bool { return !r.isSettled }) || r.ctx.Err() != nil {
		runtime.Goexit()
	}
}

// latestProgress returns the time of the latest event. Beside a worker that polls, only news count. The caller holds r.mu.
func (r *Run) latestProgress() time.Time {
	invariant.Held(&r.mu)

	if r.hasUser((*user).isPolling) {
		return r.latestNews
	}
	return r.latest
}

// hasOnlyRoundsFor reports whether nothing but the rounds of workers that poll has happened for a time. The caller holds r.mu.
func (r *Run) hasOnlyRoundsFor(d time.Duration) bool {
	invariant.Held(&r.mu)
	goesOn := func(u *user) bool { return !u.isPolling() && time.Since(u.active) <= d }
	return time.Since(r.latestProgress()) > d && !goesOn(r.main) && !r.hasUser(goesOn) && !slices.ContainsFunc(r.sleepers, (*sleeper).awaitsTime)
}

// hasOnlyPollers reports whether somebody sleeps, but nobody for whom the time has to jump. The caller holds r.mu.
func (r *Run) hasOnlyPollers() bool {
	invariant.Held(&r.mu)
	return len(r.sleepers) > 0 && !slices.ContainsFunc(r.sleepers, (*sleeper).awaitsTime)
}

// awaitsTime reports whether the time has to jump for the sleeper.
func (s *sleeper) awaitsTime() bool { return !s.user.isPolling() }
