package bench

import (
	"context"
	"fmt"
	"iter"
	"maps"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	benchv1 "github.com/cajun-go/cajun/bench/gen/bench/v1"
	"github.com/cajun-go/cajun/bench/gen/bench/v1/benchv1cajun"
)

const (
	watchRounds = 3
	// manyReaders follow one room, and manyUsers each have a call of their own.
	manyReaders, manyUsers = 5000, 1000
	// otherHeap stands for the other data of a program. Without it, the garbage collector would run far more often in the cases
	// without readers, which would flatter the others.
	otherHeap = 64 << 20
	// betweenChanges is a pause after which a room with one reader counts as quiet. The work after a change has then ended, too.
	betweenChanges = 20 * time.Millisecond
)

// BenchmarkWatches measures what live reads cost. It has rounds of its own, and runs only if it is named.
//
// README.md describes the parts writes, http and delay. In the part sums, an actor for each of 1,000 users calls ten rooms: with requests
// that differ, so that no reply can be reused, with equal ones, and without a watch. In the part large, the watches share no evaluations,
// and read a small or a large state.
func BenchmarkWatches(b *testing.B) {
	if !strings.Contains(flagValue[string]("test.bench"), "Watches") {
		b.Skip("it takes minutes")
	}
	defer runtime.KeepAlive(make([]byte, otherHeap))
	rs := startRooms(b)
	b.Run("writes", rs.compareWrites)
	b.Run("http", rs.compareHTTP)
	b.Run("sums", rs.compareSums)
	b.Run("delay", rs.compareDelays)
	b.Run("large", rs.compareStates)
}

// sample has the figures of one round of a case, by their units.
type sample map[string]float64

// watchCase is a line of the table. Its first figure is compared with that of the case base, if it has one.
type watchCase struct {
	name, base string
	round      func() sample
}

// inTurns runs the rounds of some cases in turns, and reports medians. unit is that of the figures that are compared.
func inTurns(b *testing.B, unit string, cases ...watchCase) {
	cases = slices.DeleteFunc(cases, func(c watchCase) bool {
		only := flagValue[string]("cases")
		return only != "" && !slices.Contains(strings.Split(only, ","), c.name)
	})
	f := make(figures)
	for range watchRounds {
		for _, c := range cases {
			for unit, value := range c.round() {
				f[[2]string{c.name, unit}] = append(f[[2]string{c.name, unit}], value)
			}
		}
	}
	for key := range maps.Keys(f) {
		b.ReportMetric(median(f[key]), key[0]+":"+key[1])
	}
	for _, c := range cases {
		all := f[[2]string{c.name, unit}]
		b.ReportMetric((slices.Max(all)-slices.Min(all))/median(all)*100, c.name+":spread-%")
		if ratio := f.ratio(c.name, c.base, unit); ratio != 0 {
			b.ReportMetric(ratio, c.name+":ratio")
		}
	}
	b.ReportMetric(0, "ns/op")
}

// cpuOf returns the CPU time of this process for some work, in milliseconds.
func cpuOf(b *testing.B, work func()) float64 {
	runtime.GC() // The work does not pay for the garbage of its preparation.
	stopProfile, err := startWorkProfile()
	if err != nil {
		b.Fatal(err)
	}
	defer stopProfile()
	before := cpuTime(b)
	work()
	return milliseconds(cpuTime(b) - before)
}

// compareWrites lets 20 writers write to one room, with and without readers.
func (rs *rooms) compareWrites(b *testing.B) {
	with := func(readers int, open func(benchv1cajun.RoomPid) posts) func() sample {
		return func() sample {
			pid, _ := rs.newRoom(b)
			a := newAudience(b, readers, 1, open(pid))
			defer a.close()
			var writes float64
			var took time.Duration
			cpu := cpuOf(b, func() { writes, took = writeFor(b, pid, flagValue[time.Duration]("round")) })
			s := sample{"writes/s": writes / took.Seconds(), "cpu-µs/write": cpu * 1000 / writes}
			if readers > 0 {
				s["results/s"] = (slices.Min(a.results()) - 1) / took.Seconds()
			}
			a.await(1+int64(writes), func() {})
			return s
		}
	}
	inTurns(b, "writes/s",
		watchCase{"none", "", with(0, watchOf)},
		watchCase{"watch", "none", with(manyReaders, watchOf)},
		watchCase{"topic", "none", with(manyReaders, topicOf)})
}

// writeFor lets 20 writers write for some time.
func writeFor(b *testing.B, pid benchv1cajun.RoomPid, length time.Duration) (writes float64, took time.Duration) {
	var count atomic.Int64
	began := time.Now()
	post := &benchv1.Post{Text: textOf(0)}
	took, err := drive(clients, clients, func(int) (err error) {
		for ; err == nil && time.Since(began) < length; count.Add(1) {
			_, err = pid.Write(b.Context(), post)
		}
		return err
	})
	if err != nil {
		b.Fatal(err)
	}
	return float64(count.Load()), took
}

// perChange returns the CPU time and the handlers of a change. The first of the posts that change writes has the number 2.
func (rs *rooms) perChange(b *testing.B, changes int64, change func(number int64)) sample {
	reads := rs.reads.Load()
	cpu := cpuOf(b, func() {
		for i := range changes {
			change(2 + i)
			time.Sleep(betweenChanges)
		}
	})
	return sample{"cpu-ms": cpu / float64(changes), "handlers": float64(rs.reads.Load()-reads) / float64(changes)}
}

// compareSums has 1,000 users, whose actors each add up the posts of the same ten rooms.
func (rs *rooms) compareSums(b *testing.B) {
	const terms = 10
	user := func(i int) benchv1cajun.RoomPid { return benchv1cajun.NewRoomPid(rs.client, fmt.Sprint("user", i)) }
	newTerms := func() (changed benchv1cajun.RoomPid, keys []string) {
		for range terms {
			changed, _ = rs.newRoom(b)
			keys = append(keys, changed.Key())
		}
		return changed, keys
	}
	watches := func(changes int64, reusesNothing bool) func() sample {
		return func() sample {
			changed, keys := newTerms()
			a := newAudience(b, manyUsers, terms, func(ctx context.Context, i int) iter.Seq2[*benchv1.Post, error] {
				return cajun.Watch(cajun.WithPrincipal(ctx, user(i).Key()), user(i).Sum, &benchv1.SumRequest{Rooms: keys, ReusesNothing: reusesNothing})
			})
			defer a.close()
			return rs.perChange(b, changes, func(number int64) { a.await(terms-1+number, func() { write(b, changed, number) }) })
		}
	}
	calls := func() sample {
		changed, keys := newTerms()
		return rs.perChange(b, 2, func(number int64) {
			write(b, changed, number)
			var next atomic.Int64
			if _, err := drive(64, manyUsers, func(int) error {
				sum, err := user(int(next.Add(1)-1)).Sum(b.Context(), &benchv1.SumRequest{Rooms: keys})
				if err == nil && sum.GetNumber() != terms-1+number {
					err = fmt.Errorf("the sum after post %d is %d", number, sum.GetNumber())
				}
				return err
			}); err != nil {
				b.Fatal(err)
			}
		})
	}
	inTurns(b, "cpu-ms",
		watchCase{"unshared", "", watches(3, true)},
		watchCase{"shared", "unshared", watches(10, false)},
		watchCase{"calls", "unshared", calls})
}

// compareDelays has a writer on the host of a room, and one reader or caller on the client.
func (rs *rooms) compareDelays(b *testing.B) {
	const changes = 51
	// Each post comes after a pause. change returns the time at which the client has got it.
	afterReplies := func(local benchv1cajun.RoomPid, change func(number int64, write func()) time.Time) sample {
		var delays []float64
		for number := int64(2); len(delays) < changes; number++ {
			time.Sleep(betweenChanges)
			var replied time.Time
			got := change(number, func() { write(b, local, number); replied = time.Now() })
			delays = append(delays, 1000*milliseconds(got.Sub(replied)))
		}
		return sample{"µs": median(delays)}
	}
	reader := func(open func(benchv1cajun.RoomPid) posts) func() sample {
		return func() sample {
			remote, local := rs.newRoom(b)
			a := newAudience(b, 1, 1, open(remote))
			defer a.close()
			return afterReplies(local, a.await)
		}
	}
	call := func(pid benchv1cajun.RoomPid, want int64) time.Time {
		if p, err := pid.Last(b.Context(), new(benchv1.Look)); err != nil || p.GetNumber() != want {
			b.Fatalf("a call has got post %d after post %d: %v", p.GetNumber(), want, err)
		}
		return time.Now()
	}
	inTurns(b, "µs",
		watchCase{"call", "", func() sample {
			remote, local := rs.newRoom(b)
			return afterReplies(local, func(number int64, write func()) time.Time { write(); return call(remote, number) })
		}},
		watchCase{"watch", "call", reader(watchOf)},
		watchCase{"topic", "call", reader(topicOf)},
		watchCase{"loop", "call", func() sample {
			remote, _ := rs.newRoom(b)
			var delays []float64
			for range 2000 {
				began := time.Now()
				delays = append(delays, 1000*milliseconds(call(remote, 1).Sub(began)))
			}
			return sample{"µs": median(delays)}
		}})
}

// compareStates has 1,000 watches of one room that share no runs. If each run encoded the state, its size would decide their cost.
func (rs *rooms) compareStates(b *testing.B) {
	with := func(posts int) func() sample {
		return func() sample {
			pid, _ := rs.newRoom(b)
			archive := slices.Repeat([]*benchv1.Post{{Text: textOf(0)}}, posts)
			if _, err := pid.Fill(b.Context(), &benchv1.RoomState{Archive: archive}); err != nil {
				b.Fatal(err)
			}
			a := newAudience(b, manyUsers, 1, func(ctx context.Context, i int) iter.Seq2[*benchv1.Post, error] {
				return cajun.Watch(ctx, pid.Last, &benchv1.Look{Viewer: fmt.Sprint(i)})
			})
			defer a.close()
			return rs.perChange(b, 10, func(number int64) { a.await(number, func() { write(b, pid, number) }) })
		}
	}
	inTurns(b, "cpu-ms", watchCase{"small", "", with(0)}, watchCase{"large", "small", with(5000)})
}
