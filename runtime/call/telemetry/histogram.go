package telemetry

import (
	"sync/atomic"
	"time"
)

// maxBuckets is the number of buckets of the largest scale.
const maxBuckets = 20

// scale has the upper limits of the buckets of a histogram. The last bucket has no limit.
type scale struct {
	limits []int64
	// isTime is true if the values are nanoseconds. The output then has seconds.
	isTime bool
}

// durations is the scale of times. A quick handler takes less than 10 µs, a commit some milliseconds, and a call that
// waits for a failover some seconds.
var durations = scale{isTime: true, limits: []int64{10e3, 50e3, 100e3, 250e3, 500e3, 1e6, 25e5, 5e6, 10e6, 25e6, 50e6,
	100e6, 250e6, 500e6, 1e9, 25e8, 5e9, 10e9, 30e9}}

// sizes is the scale of the number of commits in a transaction.
var sizes = scale{limits: []int64{1, 2, 4, 8, 16, 32, 64, 128, 256}}

// bounds returns the limits in the unit of the output.
func (s *scale) bounds() []float64 {
	bounds := make([]float64, len(s.limits))
	for i, l := range s.limits {
		bounds[i] = s.output(l)
	}
	return bounds
}

// output converts a value to the unit of the output.
func (s *scale) output(v int64) float64 {
	if s.isTime {
		return time.Duration(v).Seconds()
	}
	return float64(v)
}

// histogram counts values in buckets. Several goroutines may use it.
type histogram struct {
	counts [maxBuckets]atomic.Uint64
	sum    atomic.Int64
}

// add counts a value.
func (h *histogram) add(s *scale, value int64) {
	i := 0
	for i < len(s.limits) && value > s.limits[i] {
		i++
	}
	h.counts[i].Add(1)
	if value != 0 { // most calls do not wait
		h.sum.Add(value)
	}
}

// Distribution is the content of a histogram.
type Distribution struct {
	// Limits are the upper limits of the buckets. The last bucket has no limit, so Counts has one element more.
	Limits []float64
	Counts []uint64
	Sum    float64
}

// Total returns the number of values.
func (d *Distribution) Total() (n uint64) {
	for _, c := range d.Counts {
		n += c
	}
	return n
}

// read returns the sum of several histograms with the same scale.
func (s *scale) read(hs ...*histogram) *Distribution {
	d := &Distribution{Limits: s.bounds(), Counts: make([]uint64, len(s.limits)+1)}
	for _, h := range hs {
		for i := range d.Counts {
			d.Counts[i] += h.counts[i].Load()
		}
		d.Sum += s.output(h.sum.Load())
	}
	return d
}
