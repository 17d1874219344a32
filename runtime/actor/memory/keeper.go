package memory

import (
	"container/list"
	"context"
	"fmt"
	"iter"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/seldom"
	"github.com/cajun-go/cajun/internal/sleep"
)

// Config describes what a Keeper needs.
type Config struct {
	// Gauge is nil if the memory is not watched.
	Gauge Gauge
	// Limit is the limit of the node's configuration in bytes, or 0.
	Limit int64
	// Actors lists the actors of the node.
	Actors iter.Seq[Actor]
	// ClearCache frees memory that only saves time, and returns an estimate of its bytes. It may be nil.
	ClearCache func() int64
	// Tick advances the clock of Actor.LastUsed, and returns its time in nanoseconds. Each result is greater than the one before.
	Tick   func() int64
	Logger *slog.Logger
}

// A Keeper decides which actors of a node leave memory because of its limit, and when new ones may enter.
type Keeper struct {
	Config
	// Bell rings if Step has to run before its time.
	Bell sleep.Bell
	// Calls counts the calls that have no result yet, and Messages the stored messages in memory. They are apart, because a message
	// leaves the second budget only after its call has passed the first.
	Calls, Messages Budget

	pressure atomic.Int32
	// isLimited is false while the process has no limit. Enter then takes no lock.
	isLimited atomic.Bool
	states    stateGrowth
	// meteredSince is the result of MeteredSince.
	meteredSince atomic.Int64

	mu      sync.Mutex
	reading Reading
	marks   marks
	// others is a copy of share.others.
	others   int64
	queues   [ranks]list.List // of *waiter
	arrivals uint64
	// loading counts the actors with a reservation. unread counts those and the ones that the reading may lack. entered
	// counts the actors that the latest collection may lack.
	loading, unread, entered int64
	// areLight is true if the latest actors have allocated little. finished counts the actors that have entered since
	// Reading.Allocated was allocated.
	areLight            bool
	finished, allocated int64
	// overAt is the live heap at the first reading above the mark most, and 0 below this mark.
	overAt int64
	// fullSince is the time since which the heap is above the mark most and no actor can leave, or zero.
	fullSince time.Time
	// stalled is closed and replaced when transactions give way. stalledFor is how long the memory had been full then, or 0.
	stalled    chan struct{}
	stalledFor time.Duration

	// Only Step uses the other fields.
	share share
	// cycles is the number of collections that Step knows.
	cycles uint64
	// collected is the end of the latest forced collection, and collecting its duration.
	collected  time.Time
	collecting time.Duration
	// overSince is the time since which the heap is above the mark most, or zero.
	// isConfirmed is true if a forced collection has shown that, and no actor was leaving.
	overSince   time.Time
	isConfirmed bool
	// wasFruitless is true if the latest removal of actors with a state has freed little. Small removals then get no collection.
	wasFruitless bool
	// leaverSize is the average size of the actors of that removal. An actor cannot tell its size while it leaves.
	leaverSize int64
	losses     losses
	warned     seldom.Warnings[string] // by the text of the warning
}

// New returns a Keeper. Its owner has to call Step.
func New(c Config) *Keeper {
	k := &Keeper{Config: c, Bell: sleep.NewBell(), stalled: make(chan struct{})}
	k.resizeBudgets(c.Limit)
	if c.Gauge != nil {
		k.mu.Lock()
		k.read()
		k.mu.Unlock()

		k.others = k.reading.Heap
		k.cycles = k.reading.Cycles
		k.share = share{others: k.others, level: k.others}
		k.logLimit()
	}
	return k
}

// logLimit tells which limit the node has found, because a container can have one that it cannot see.
func (k *Keeper) logLimit() {
	if u := k.Usage(); u.Limit > 0 {
		k.Logger.Info("the node has a memory limit", "limit_mib", u.Limit>>20, "source", u.Source)
		return
	}
	k.Logger.Info("the node has found no memory limit, so it passivates only idle actors; if the process has one, set GOMEMLIMIT")
}

// Pressure tells what happens to actors that are not in memory.
type Pressure int32

// The values of Pressure.
const (
	// Admitting means that they enter at once.
	Admitting Pressure = iota
	// Delaying means that they wait for room.
	Delaying
	// Refusing means that their calls are refused.
	Refusing
)

// Pressure returns the present pressure. It takes no lock.
func (k *Keeper) Pressure() Pressure { return Pressure(k.pressure.Load()) }

// Usage is the memory of the process, in bytes.
type Usage struct {
	// Limit is the smallest limit, or 0. Source names it.
	Limit  int64
	Source string
	// Used does not include garbage.
	Used int64
}

// String describes the usage for a person.
func (u Usage) String() string {
	return fmt.Sprintf("%d MiB in use without garbage, limit of %d MiB from %s", u.Used>>20, u.Limit>>20, u.Source)
}

// Usage returns the usage at the latest reading.
func (k *Keeper) Usage() Usage {
	k.mu.Lock()
	defer k.mu.Unlock()
	r := k.reading
	return Usage{Limit: k.marks.limit, Source: k.marks.source, Used: r.Live + r.Runtime + r.Code + r.Foreign}
}

// read reads the gauge. The caller holds k.mu.
func (k *Keeper) read() {
	invariant.Held(&k.mu)

	r := k.Gauge.Read()
	if r.Cycles != k.reading.Cycles {
		k.entered = k.loading
	}
	if k.finished >= sampleSize {
		k.areLight = (r.Allocated-k.allocated)/k.finished < lightSize
		k.finished = 0
		k.allocated = r.Allocated
	}
	k.unread = k.loading
	k.reading = r
	k.marks = marksOf(r, k.Limit)
	if r.Live <= k.marks.above(k.others).most {
		k.overAt = 0
	} else if k.overAt == 0 {
		k.overAt = r.Live
	}
	k.states.advance(k.marks)
	k.isLimited.Store(k.marks.limit > 0)
	k.resizeBudgets(k.marks.limit)
}

func (k *Keeper) resizeBudgets(limit int64) {
	k.Calls.resize(limit)
	k.Messages.resize(limit)
}

const (
	// shortestPause and longestPause bound the time between two steps.
	shortestPause, longestPause = 10 * time.Millisecond, time.Second
	// fastestGrowth is the growth of the heap that the pause between two steps allows for, in bytes per millisecond.
	fastestGrowth = 1 << 20
	// never is the pause of a Keeper without a gauge.
	never = 24 * time.Hour
)

// Step reads the gauge, removes actors if necessary, and lets waiting ones enter. It returns the time until the next step. It
// must not run twice at the same time.
func (k *Keeper) Step(ctx context.Context) time.Duration {
	if k.Gauge == nil {
		return never
	}
	defer k.reportLosses()
	r, m, isNew := k.measure()
	if m.limit == 0 {
		k.settle(false)
		return longestPause
	}
	if k.needsCollection() {
		r, m = k.collect(ctx)
		isNew = true
	}
	began := time.Now()
	switch own := m.above(k.share.others); {
	case r.Live > own.most, isNew && r.Live > own.keep:
		if k.relieve(ctx, r, m) {
			return 0
		}
	default:
		k.overSince = time.Time{}
		k.wasFruitless = false
		k.settle(false)
	}
	// A count of many actors takes long, and must not take the processor from those that have to finish.
	untilFull := time.Duration((m.ceiling-r.Heap)/fastestGrowth) * time.Millisecond
	return min(max(shortestPause, untilFull, 4*time.Since(began)), longestPause)
}

// measure reads the gauge. isNew is true if a collection has ended since the call before.
func (k *Keeper) measure() (r Reading, m marks, isNew bool) {
	var now int64
	if k.IsLimited() {
		now = k.Tick()
	}
	k.mu.Lock()
	k.read()
	r = k.reading
	m = k.marks
	k.mu.Unlock()
	isNew = r.Cycles != k.cycles
	k.cycles = r.Cycles
	if r.Live <= m.most-m.step()/2 {
		k.losses.verdict = verdict{}
		if time.Since(k.losses.at) >= meterPeriod {
			k.meteredSince.Store(0)
		}
	}
	if m.limit > 0 {
		k.explain(r, m, isNew, now)
	} else {
		k.share = share{others: r.Live, level: r.Live} // for a limit that is set later
	}
	return r, m, isNew
}

// needsCollection reports whether the garbage takes the room of new actors. A full node also collects now and then, because
// it would not notice otherwise that memory has become free.
func (k *Keeper) needsCollection() bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.hasMuchGarbage() || (!k.fullSince.IsZero() && time.Since(k.collected) > max(time.Second, 10*k.collecting))
}

// collect forces a collection, and returns the reading after it. Forced collections take at most half of the time.
func (k *Keeper) collect(ctx context.Context) (Reading, marks) {
	if rest := k.collecting - time.Since(k.collected); rest > 0 {
		sleep.For(ctx, rest)
	}
	k.mu.Lock()
	release := k.reading.Heap+k.reading.Free > k.marks.ceiling
	k.mu.Unlock()
	began := time.Now()
	k.Gauge.Collect(release)
	k.collected, k.collecting = time.Now(), time.Since(began)
	r, m, _ := k.measure()
	return r, m
}

// isFull reports whether the latest step has found that no actor can leave.
func (k *Keeper) isFull() bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	return !k.fullSince.IsZero()
}

// settle passes the results of a step on to the actors that wait. isFull is true if no actor can leave although one has to.
func (k *Keeper) settle(isFull bool) {
	k.mu.Lock()
	k.others = k.share.others
	if !isFull {
		k.fullSince = time.Time{}
	} else if k.fullSince.IsZero() {
		k.fullSince = time.Now()
	}
	k.admit()
	k.checkStall()
	k.mu.Unlock()
	if k.Pressure() == Refusing {
		k.warn("the memory is full and no actor can leave it, so the node refuses new actors: raise the limit, or add nodes")
	}
}

// warn logs a warning and returns true, unless it was logged a short time ago.
func (k *Keeper) warn(text string, fields ...any) bool {
	if !k.warned.Allow(text) {
		return false
	}
	u := k.Usage()
	k.Logger.Warn(text, append(fields, "used", u.Used, "limit", u.Limit, "limit_from", u.Source)...)
	return true
}
