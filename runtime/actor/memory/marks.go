package memory

import "math"

// marks are the sizes of the heap at which a Keeper acts, in bytes. The documentation of the package explains them.
type marks struct {
	// limit is the smallest limit, or 0. source names it.
	limit  int64
	source string
	// keep and most are sizes of the live heap. ceiling includes the garbage.
	keep, most, ceiling int64
	// last is the live heap from which further growth could soon end the process.
	last int64
	// isEnforced is true if the collector itself keeps the garbage below the limit.
	isEnforced bool
}

// The parts of a limit, in percent.
const (
	// keepPeak and mostPeak are the use of a process at the marks keep and most, just before a collection.
	keepPeak, mostPeak = 70, 95
	// mostLive is the use at the mark most without the garbage. The collector takes too much processor time above it.
	mostLive = 75
	// ceilingUse is the use at the mark ceiling.
	ceilingUse = 85
)

const goLimitName = "GOMEMLIMIT"

// marksOf returns the marks that apply to all limits. option is the limit of the node's configuration, or 0.
func marksOf(r Reading, option int64) marks {
	m := marks{keep: math.MaxInt64, most: math.MaxInt64, ceiling: math.MaxInt64, last: math.MaxInt64}
	// The program's file has no part in GOMEMLIMIT, but operators compare this limit with the size of the process.
	m.add(r, goLimitName, r.GoLimit, 0)
	m.add(r, "the cgroup", r.CgroupLimit, r.Foreign)
	m.add(r, "WithMemoryLimit", option, r.Foreign)
	return m
}

// Limit returns the smallest memory limit of the process, or 0. g may be nil. option is the limit of the node's configuration, or 0.
func Limit(g Gauge, option int64) int64 {
	if g == nil {
		return option
	}
	return g.Read().Limit(option)
}

// Limit is the function Limit for one reading.
func (r Reading) Limit(option int64) int64 { return marksOf(r, option).limit }

// IsFull reports whether the memory without garbage has reached the part of a limit above which the collector takes too much time.
func (r Reading) IsFull(limit int64) bool { return r.Live+r.Runtime > limit/100*mostLive }

// add lowers the marks to those of a limit. foreign is the memory outside of the runtime that counts for it.
func (m *marks) add(r Reading, source string, limit, foreign int64) {
	if limit <= 0 {
		return
	}
	isEnforced := r.GoLimit > 0 && r.GoLimit <= limit
	if m.limit == 0 || limit < m.limit {
		m.limit = limit
		m.source = source
		m.isEnforced = isEnforced
	}
	heapAt := func(percent int64) int64 { return limit/100*percent - r.Runtime - min(r.Code, limit/4) - foreign }
	// The collector lets the heap grow to this percentage of the live heap.
	growth := 100 + r.Percent
	if r.Percent < 0 || (isEnforced && r.Percent > 100) {
		growth = 200
	}
	m.most, m.ceiling = min(m.most, heapAt(mostLive)), min(m.ceiling, heapAt(ceilingUse))
	if !isEnforced {
		m.most = min(m.most, heapAt(mostPeak)/growth*100)
	}
	m.keep = min(m.keep, heapAt(keepPeak)/growth*100)
	switch {
	case !isEnforced:
		m.last = min(m.last, heapAt(mostLive))
	case source == goLimitName: // nothing ends the process at this limit
		m.last = min(m.last, limit/100*mostPeak)
	default:
		m.last = min(m.last, heapAt(ceilingUse))
	}
}

// step returns the room that the actors of a node always get, however large the rest of the heap is.
func (m marks) step() int64 { return m.limit / 16 }

// above returns the marks for a heap of which others bytes do not belong to the node's actors.
func (m marks) above(others int64) marks {
	m.keep, m.most = max(m.keep, others+m.step()/2), max(m.most, others+m.step())
	return m
}
