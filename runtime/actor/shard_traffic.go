package actor

import (
	"cmp"
	"slices"
	"sync"
	"time"

	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/state"
)

// This file counts the calls of kinds with homes: by shard for the leader, and by home for operators.

const (
	// homesPerShard is the number of homes of a shard whose calls are counted.
	homesPerShard = 4
	// trafficPeriod is the time after which the counts of homes begin again. Operators see the present period and the one before.
	trafficPeriod = 30 * time.Second
)

// traffic counts the calls, messages and timers that arrive in a shard. Shard.mu protects it, which each of them takes anyway.
type traffic struct {
	// calls is their number since the leader has asked.
	calls           uint64
	present, before homeCounts
}

// homeCounts finds the homes with the most calls in constant memory (the algorithm of Misra and Gries). A count is never too high. It is
// too low by at most a fifth of the shard's calls, and only if more than homesPerShard homes have calls.
type homeCounts [homesPerShard]homeCount

type homeCount struct {
	home  string
	calls uint64
}

// count counts a call of an actor. It keeps a part of key.
func (t *traffic) count(key string) {
	t.calls++
	home := state.HomeOf(key)
	free := -1
	for i := range t.present {
		if c := &t.present[i]; c.calls == 0 {
			free = i
		} else if c.home == home {
			c.calls++
			return
		}
	}
	if free >= 0 {
		t.present[free] = homeCount{home, 1}
		return
	}
	for i := range t.present {
		t.present[i].calls--
	}
}

// trafficPeriods has the begins of the periods in traffic.
type trafficPeriods struct {
	mu              sync.Mutex
	present, before time.Time
}

// withTraffic calls f for each shard with homes, while it holds the lock of the shard.
func (sys *System) withTraffic(f func(*Shard)) {
	for s := range sys.shards {
		if s.traffic != nil {
			s.mu.Lock()
			f(s)
			s.mu.Unlock()
		}
	}
}

// startPeriods begins a new period of the counts of homes from time to time, if the node hosts a kind with homes.
func (sys *System) startPeriods() {
	p := &sys.periods
	begin := func() {
		p.mu.Lock()
		defer p.mu.Unlock()
		now := time.Now()
		p.before = cmp.Or(p.present, now)
		p.present = now
		sys.withTraffic(func(s *Shard) {
			s.traffic.before = s.traffic.present
			s.traffic.present = homeCounts{}
		})
	}
	for _, k := range sys.Kinds {
		if k.spec.Home != "" {
			begin()
			sys.Tasks.Go(func() {
				for sleep.For(sys.Context, trafficPeriod) {
					begin()
				}
			})
			return
		}
	}
}

// TakeCalls returns the number of calls of each shard with homes since the last TakeCalls. It omits shards without calls.
func (in Inspector) TakeCalls() map[state.Shard]uint64 {
	all := make(map[state.Shard]uint64)
	in.withTraffic(func(s *Shard) {
		if t := s.traffic; t.calls > 0 {
			all[s.id] = t.calls
			t.calls = 0
		}
	})
	return all
}

// BusyHome is a home with its calls, messages and timers on this node.
type BusyHome struct {
	// Option is the option home of its kinds.
	Option, Home   string
	CallsPerSecond float64
}

// BusiestHomes returns at most limit homes with the most calls in the last 30 to 60 seconds. The busiest one is the first.
func (in Inspector) BusiestHomes(limit int) []BusyHome {
	calls := make(map[BusyHome]uint64)
	in.periods.mu.Lock()
	seconds := max(time.Since(in.periods.before), time.Second).Seconds()
	in.withTraffic(func(s *Shard) {
		for _, c := range append(s.traffic.present[:], s.traffic.before[:]...) {
			if c.calls > 0 {
				calls[BusyHome{Option: s.kind.spec.Home, Home: c.home}] += c.calls
			}
		}
	})
	in.periods.mu.Unlock()
	all := make([]BusyHome, 0, len(calls))
	for home, n := range calls {
		home.CallsPerSecond = float64(n) / seconds
		all = append(all, home)
	}
	slices.SortFunc(all, func(a, b BusyHome) int {
		return cmp.Or(cmp.Compare(b.CallsPerSecond, a.CallsPerSecond), cmp.Compare(a.Option, b.Option), cmp.Compare(a.Home, b.Home))
	})
	return all[:min(len(all), limit)]
}
