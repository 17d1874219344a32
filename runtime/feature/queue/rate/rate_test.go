package rate

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// owner works off an endless queue as package actor does, and may crash at any moment.
type owner struct {
	r     *rand.Rand
	rules *statev1.QueueRules
	meter *Meter
	// stored is the row in the store.
	stored *statev1.Queue
	// now is the right time. The owner's clock is behind by lag, which is at most maxLag when it takes over.
	now                    int64
	lag, maxLag, corrected time.Duration
	// commit and run are the longest times that these take. A crash comes before one in so many steps, or never for 0.
	commit, run int64
	crashes     int
	// began has the begins of all runs, and arrived the times at which they have reached their service. ends has the ends of those that go on.
	began, arrived []int64
	ends           map[uint64]int64
}

func pick[T any](r *rand.Rand, all ...T) T { return all[r.IntN(len(all))] }

func newOwner(seed uint64, count uint32) *owner {
	r := rand.New(rand.NewPCG(seed, 0))
	per := pick(r, time.Millisecond, 30*time.Millisecond, time.Second, time.Minute, 24*time.Hour, 366*24*time.Hour)
	o := &owner{r: r, rules: &statev1.QueueRules{RateCount: count, RatePerNanos: int64(per), AtOnce: pick[uint32](r, 1, 1, 4, 20)},
		stored: new(statev1.Queue), now: time.Date(2030, 1, 1, 0, 0, 0, r.IntN(1e9), time.UTC).UnixNano(), ends: make(map[uint64]int64)}
	o.meter = New(o.rules, nil, Owner{})
	return o
}

// clock returns the owner's time. A correction may come first.
func (o *owner) clock() int64 {
	if o.lag > 0 && o.r.IntN(50) == 0 {
		step := pick(o.r, o.lag, o.lag/2)
		o.lag -= step
		o.corrected += step
	}
	o.meter.Correct(o.corrected)
	return o.now - int64(o.lag)
}

// hasCrashed may replace the owner by one that knows only the stored row.
func (o *owner) hasCrashed() bool {
	if o.crashes == 0 || o.r.IntN(o.crashes) > 0 {
		return false
	}
	o.now += o.r.Int64N(pick(o.r, 1, o.rules.GetRatePerNanos()/4, int64(time.Second)))
	o.lag = pick(o.r, 0, o.maxLag/100, o.maxLag)
	o.meter = New(o.rules, o.stored.GetRuns(), Owner{Since: o.now - int64(o.lag), Corrected: o.corrected})
	clear(o.ends)
	return true
}

// step begins a run, or waits for what prevents that.
func (o *owner) step() {
	o.hasCrashed()
	o.now = max(o.now, o.stored.GetRatedNanos()+int64(o.lag))
	first := int64(math.MaxInt64)
	for number, end := range o.ends {
		first = min(first, end)
		if end <= o.now {
			o.meter.End(number, o.clock()-(o.now-end))
			delete(o.ends, number)
		}
	}
	due := int(o.rules.GetAtOnce()) - len(o.ends)
	if due == 0 {
		o.now = first
		return
	}
	if o.meter.Granted(o.clock()) == 0 {
		row := proto.CloneOf(o.stored)
		took := o.r.Int64N(o.commit + 1)
		isOpen := o.meter.Grant(row, o.clock(), due, math.MaxInt32)
		o.now += took
		if o.hasCrashed() {
			return
		}
		o.stored = row
		if o.hasCrashed() || !isOpen {
			return
		}
		o.meter.Stored(time.Duration(took))
	}
	if number := uint64(len(o.began)); o.meter.Begin(number, o.clock()) {
		takes := o.r.Int64N(o.run + 1)
		o.began, o.arrived = append(o.began, o.now), append(o.arrived, o.now+min(o.r.Int64N(takes+1), o.meter.margin))
		o.ends[number] = o.now + takes
	}
}

// work lets so many runs begin, and fails if any period has too many.
func (o *owner) work(t *testing.T, runs int) {
	t.Helper()
	for steps := 0; len(o.began) < runs; steps++ {
		o.step()
		if steps > 200*runs {
			t.Fatalf("%v: only %d runs have begun", o.rules, len(o.began))
		}
		if len(o.stored.GetRuns()) > 2*slots+2 {
			t.Fatalf("%v: the row has %d times", o.rules, len(o.stored.GetRuns()))
		}
	}
	slices.Sort(o.arrived)
	count := int(o.rules.GetRateCount())
	for _, times := range [][]int64{o.began, o.arrived} {
		for i := count; i < len(times); i++ {
			if d := times[i] - times[i-count]; d <= o.rules.GetRatePerNanos() {
				t.Fatalf("%v: the runs %d to %d are within %v", o.rules, i-count, i, time.Duration(d))
			}
		}
	}
}

func TestNeverAboveTheRate(t *testing.T) {
	for seed := range seed.Range(t, thorough.Rounds(200, 2000)) {
		o := newOwner(seed, []uint32{1, 2, 5, 40, 300}[seed%5])
		per := o.rules.GetRatePerNanos()
		o.commit, o.run = int64(pick(o.r, 0, 5*time.Millisecond, 3*time.Second)), pick(o.r, 0, per/1000, per/10, int64(2*time.Second))
		o.crashes = pick(o.r, 0, 10, 300)
		o.maxLag = pick(o.r, 0, time.Duration(maxLag))
		o.lag = o.maxLag
		if o.crashes == 0 { // one owner keeps the rate with any lag
			o.lag *= 20
		}
		o.work(t, 3*int(o.rules.GetRateCount())+20)
	}
}

func TestCloseToTheRate(t *testing.T) {
	counts := []uint32{1, 3, 100, 5000}
	if thorough.On() {
		counts = append(counts, 1_000_000)
	}
	for _, count := range counts {
		t.Run(fmt.Sprint(count), func(t *testing.T) {
			for seed := range uint64(max(1, min(30, 20_000/count))) {
				o := newOwner(seed, count)
				per := o.rules.GetRatePerNanos()
				periods := int64(max(2, min(10, 20_000/count)))
				// Half of the time is enough for the runs of a period, and commits take a hundredth of it.
				o.commit, o.run = min(per/3000, int64(5*time.Millisecond)), min(per/int64(max(count, 50)), int64(time.Second))
				o.work(t, int(periods*int64(count))+1)
				if took := o.began[len(o.began)-1] - o.began[0]; took > periods*per/100*110 {
					t.Fatalf("%v: the runs of %d periods have taken %v", o.rules, periods, time.Duration(took))
				}
			}
		})
	}
}

func TestNewOwnerWaitsAtMostTwoSecondsTooLong(t *testing.T) {
	rules := &statev1.QueueRules{RateCount: 1, RatePerNanos: int64(time.Hour), AtOnce: 1}
	row := new(statev1.Queue)
	now := int64(1e18)
	New(rules, nil, Owner{}).Grant(row, now, 1, 1)
	if New(rules, row.GetRuns(), Owner{Since: now}).Grant(row, now, 1, 1) || row.GetRatedNanos() > now+int64(time.Hour+2*time.Second)+1 {
		t.Fatalf("the next run begins after %v", time.Duration(row.GetRatedNanos()-now))
	}
}

// An actor that is loaded again on the same node has had the same clock. A new owner allows for the lag of the last one.
func TestOnlyNewOwnerAllowsForLag(t *testing.T) {
	rules := &statev1.QueueRules{RateCount: 1, RatePerNanos: int64(time.Hour), AtOnce: 1}
	const began, minute = int64(1e18), int64(time.Minute)
	stored := []*statev1.Runs{{AtNanos: began, Count: 1}}
	for since, want := range map[int64]int64{began: 0, began + maxLag/2: maxLag / 2, began + minute: maxLag} {
		row := &statev1.Queue{Runs: stored}
		for load := range 3 { // the allowance must not add up
			New(rules, row.GetRuns(), Owner{Since: since}).Grant(row, began+2*minute, 1, 1)
			if late := row.GetRatedNanos() - (began + int64(time.Hour) + 1); late != want {
				t.Errorf("load %d by an owner since +%v: the next attempt is late by %v, want %v", load, time.Duration(since-began),
					time.Duration(late), time.Duration(want))
			}
		}
	}
}

func TestPeriodWithoutEnd(t *testing.T) {
	m := New(&statev1.QueueRules{RateCount: 1, RatePerNanos: math.MaxInt64}, nil, Owner{})
	row := new(statev1.Queue)
	for run := range uint64(2) {
		now := int64(1e18 + run*uint64(time.Hour))
		if began := m.Grant(row, now, 1, 1) && m.Begin(run, now); began != (run == 0) || (!began && row.GetRatedNanos() < 2*now) {
			t.Fatalf("run %d has begun: %v, and the row is %v", run, began, row)
		}
	}
}
