// Package rate limits how many attempts of a queue begin in a time, also across crashes and moves of its actor.
//
// The owner of the actor counts the attempts in memory. The next owner must not know fewer, so no attempt begins without a grant: a stored
// record that counts some attempts as begun at a time in the near future. A grant ends before that time, also for an owner that was only
// paused. So the next owner may wait a little too long, and never too short.
//
// An attempt reaches an outside service a little after its begin, and this delay varies. The service would then see more attempts in a period
// than have begun in one. So an attempt counts as begun when it ends, if that is within a margin.
//
// The cluster's time on a node can be a little behind, and steps forward when it is corrected. No time passes in such a step, so the owner
// moves its attempts along. A new owner cannot know how far the last one was behind, so it assumes maxLag.
package rate

import (
	"cmp"
	"maps"
	"slices"
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/nanos"
)

const (
	// slots is the number of times in a period that a meter keeps apart. Attempts within one slot count as begun with the last of them.
	slots = 32
	// maxMargin bounds the margin. maxShare is the number of attempts at once from which it does not shrink any more.
	maxMargin, maxShare = time.Second, 8
	// minLease is the time for which a grant is valid, unless commits take longer.
	minLease = 500 * time.Millisecond
	// maxLag is how far the time of an owner may be behind that of the next one. A node is behind by the latency of the metadata store,
	// and by up to 250 ms more just after it has joined.
	maxLag = int64(500 * time.Millisecond)
)

// Meter counts the attempts of one queue. All times are nanoseconds of the cluster's time. Its methods must not be called concurrently.
type Meter struct {
	count       int
	per, margin int64
	// owner describes this node. inherited has the stored attempts before owner.Since, with the times of the clocks of earlier owners.
	owner     Owner
	inherited []runs
	// ended has the other attempts that have ended, in the order of their times. running has the latest times of the others, by their numbers.
	ended   []runs
	running map[uint64]int64
	// The grant allows left more attempts until a time. used is how many have begun with it.
	left, used int
	until      int64
	lease      time.Duration
}

// Owner describes the clock of the node that owns a queue.
type Owner struct {
	// Since is a time after the last commit of the earlier owners, and before the first attempt of this one.
	Since int64
	// Corrected is the sum of the corrections of its clock that Since includes.
	Corrected time.Duration
}

// runs are some attempts that count as begun at a time.
type runs struct {
	at    int64
	count int
}

// New returns the meter of a queue with a rate, and with these stored attempts.
func New(rules *statev1.QueueRules, stored []*statev1.Runs, owner Owner) *Meter {
	m := &Meter{owner: owner, running: make(map[uint64]int64), lease: minLease}
	m.Follow(rules)
	for _, s := range stored {
		r := runs{s.GetAtNanos(), int(s.GetCount())}
		if r.at < owner.Since {
			m.inherited = append(m.inherited, r)
		} else {
			m.ended = m.with(m.ended, r)
		}
	}
	return m
}

// Follow gives the meter the present rules of its queue. A change ends the grant, and the attempts that have begun count for the new rate.
func (m *Meter) Follow(rules *statev1.QueueRules) {
	count := int(rules.GetRateCount())
	per := rules.GetRatePerNanos()
	margin := min(per/int64(min(max(rules.GetAtOnce(), 1), maxShare)), int64(maxMargin))
	if count != m.count || per != m.per || margin != m.margin {
		m.count = count
		m.per = per
		m.margin = margin
		m.left = 0
	}
}

// Correct tells the meter the sum of all corrections of the node's clock. Call it with each time that is passed to the meter.
func (m *Meter) Correct(corrected time.Duration) {
	step := int64(corrected - m.owner.Corrected)
	invariant.Check(step >= 0, "the corrections of a clock only grow")
	if step == 0 {
		return
	}

	m.owner = Owner{Since: m.owner.Since + step, Corrected: corrected}
	for i := range m.ended {
		m.ended[i].at += step
	}
	for number := range m.running {
		m.running[number] += step
	}
}

// with adds attempts to a list. Their time may become later.
func (m *Meter) with(list []runs, r runs) []runs {
	slot := max(m.per/slots, 1)
	if n := len(list); n > 0 && r.at/slot <= list[n-1].at/slot {
		list[n-1] = runs{max(list[n-1].at, r.at), list[n-1].count + r.count}
		return list
	}
	return append(list, r)
}

// counted returns the attempts that count now, in the order of their times.
func (m *Meter) counted(now int64) []runs {
	inOwnTime := func(r runs) runs { return runs{min(r.at+maxLag, m.owner.Since), r.count} }
	m.inherited = slices.DeleteFunc(m.inherited, func(r runs) bool { return m.isOld(inOwnTime(r).at, now) })
	m.ended = slices.DeleteFunc(m.ended, func(r runs) bool { return m.isOld(r.at, now) })

	all := slices.Clone(m.ended)
	for _, r := range m.inherited {
		all = append(all, inOwnTime(r))
	}
	for _, at := range m.running {
		if !m.isOld(at, now) {
			all = append(all, runs{at, 1})
		}
	}
	slices.SortFunc(all, byTime)
	return all
}

// toStore returns the attempts that count now and those of the grant, for the row. Call counted first. The next owner adds maxLag only
// to times that are over, so the others include it.
func (m *Meter) toStore(now int64) []*statev1.Runs {
	all := slices.Concat(m.inherited, m.ended)
	for _, at := range m.running {
		if !m.isOld(at, now) {
			all = append(all, runs{at + maxLag, 1})
		}
	}
	if m.left > 0 {
		all = append(all, runs{m.until + m.margin + maxLag, m.left})
	}
	slices.SortFunc(all, byTime)

	var merged []runs
	for _, r := range all {
		merged = m.with(merged, r)
	}
	stored := make([]*statev1.Runs, len(merged))
	for i, r := range merged {
		stored[i] = &statev1.Runs{AtNanos: r.at, Count: uint32(r.count)}
	}
	return stored
}

func (m *Meter) isOld(at, now int64) bool { return at < now-m.per }

func byTime(a, b runs) int { return cmp.Compare(a.at, b.at) }

// Granted returns how many attempts can begin now without another grant.
func (m *Meter) Granted(now int64) int {
	if now > m.until {
		return 0
	}
	return m.left
}

// Grant replaces the grant by one for some attempts that are due now, and for some of those that wait. It sets the fields of a row, which
// must be stored before Begin. If the rate allows no attempt now, the row says when it does, and Grant returns false.
func (m *Meter) Grant(row *statev1.Queue, now int64, due int, waiting uint64) bool {
	all := m.counted(now)
	free := m.count
	for _, r := range all {
		free -= r.count
	}
	row.RatedNanos = 0
	for i, excess := 0, -free; excess >= 0; i++ {
		at := all[i].at
		if at > now && m.mayEndBefore(at) {
			at = now // the next grant finds out when the attempt has ended
		}
		row.RatedNanos, excess = nanos.Add(at+1, time.Duration(m.per)), excess-all[i].count
	}
	// Attempts that are granted and never begin count after a crash. So a grant grows only with the use of the one before.
	m.left = max(0, min(free, max(due, int(min(uint64(2*m.used), waiting)))))
	m.used = 0
	m.until = now + int64(m.lease)
	row.Runs = m.toStore(now)
	return m.left > 0
}

// mayEndBefore reports whether an attempt that goes on counts at this time, unless it ends earlier.
func (m *Meter) mayEndBefore(at int64) bool {
	return slices.Contains(slices.Collect(maps.Values(m.running)), at)
}

// Stored notes how long the commit of a grant has taken, because the next grant has to outlast its own.
func (m *Meter) Stored(took time.Duration) { m.lease = max(minLease, 2*took) }

// Begin counts an attempt with this number, and reports whether it may begin.
func (m *Meter) Begin(number uint64, now int64) bool {
	if m.Granted(now) == 0 {
		return false
	}
	m.End(number, now+m.margin) // an earlier one with this number may go on
	m.left, m.used, m.running[number] = m.left-1, m.used+1, now+m.margin
	return true
}

// End notes that an attempt has ended, if it has begun.
func (m *Meter) End(number uint64, now int64) {
	if at, hasBegun := m.running[number]; hasBegun {
		delete(m.running, number)
		m.ended = m.with(m.ended, runs{min(at, now), 1})
	}
}

// EndUnless is End for all attempts that do not go on.
func (m *Meter) EndUnless(goesOn func(number uint64) bool, now int64) {
	for number := range m.running {
		if !goesOn(number) {
			m.End(number, now)
		}
	}
}
