package guarantee

import (
	"math"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/test/support/seed"
)

func TestResolve(t *testing.T) {
	for _, c := range []struct {
		asked    Level
		declared []Level
		want     Level
	}{
		{Unspecified, nil, AtMostOnce},
		{Unspecified, []Level{Unspecified, Unspecified, AtLeastOnce}, AtLeastOnce},
		{Unspecified, []Level{AtMostOnce, ExactlyOnce, AtLeastOnce}, AtMostOnce},
		{Unspecified, []Level{Unspecified, ExactlyOnce, AtLeastOnce}, ExactlyOnce},
		{AtLeastOnce, []Level{AtMostOnce}, AtLeastOnce},
		{AtMostOnce, []Level{ExactlyOnce}, ExactlyOnce},
		{ExactlyOnce, nil, ExactlyOnce},
	} {
		if got := Resolve(c.asked, c.declared...); got != c.want {
			t.Errorf("Resolve(%v, %v) = %v, want %v", c.asked, c.declared, got, c.want)
		}
	}
}

func TestOutcomeCoversAllAttempts(t *testing.T) {
	for _, c := range []struct{ first, second, want Outcome }{
		{NotExecuted, NotExecuted, NotExecuted},
		{NotExecuted, MaybeExecuted, MaybeExecuted},
		{MaybeExecuted, NotExecuted, MaybeExecuted},
		{NotCommitted, NotExecuted, NotCommitted},
		{NotExecuted, NotCommitted, NotCommitted},
		{MaybeExecuted, NotCommitted, MaybeExecuted},
		{MaybeExecuted, Answered, Answered},
		{NotExecuted, Answered, Answered},
	} {
		if got := c.first.After(c.second); got != c.want {
			t.Errorf("%v.After(%v) = %v, want %v", c.first, c.second, got, c.want)
		}
	}
	if got := *new(Outcome); got != MaybeExecuted {
		t.Errorf("the zero Outcome is %v, want the one that promises nothing", got)
	}
}

func TestPauseIsBoundedAndGrows(t *testing.T) {
	p := RetryPolicy{InitialBackoff: 10 * time.Millisecond, MaxBackoff: 50 * time.Millisecond, MaxAttempts: 3}
	for n, want := range []time.Duration{10, 20, 40, 50, 50} {
		if got := p.Pause(n+1, 1); got != want*time.Millisecond {
			t.Errorf("pause after attempt %d is at most %v, want %v", n+1, got, want*time.Millisecond)
		}
	}
	if got := p.Pause(math.MaxInt, 0.5); got != 25*time.Millisecond {
		t.Errorf("pause after very many attempts = %v", got)
	}
	for _, random := range []float64{0.5, 1} {
		if got := (RetryPolicy{InitialBackoff: time.Second, MaxBackoff: math.MaxInt64}).Pause(100, random); got < math.MaxInt64/2 {
			t.Errorf("pause without a limit = %v", got)
		}
	}
	if p.Allows(4) || !p.Allows(3) || !(RetryPolicy{}).Allows(1<<30) {
		t.Error("MaxAttempts is not kept")
	}
	if got := (RetryPolicy{}).Pause(100, 1); got != DefaultMaxBackoff {
		t.Errorf("default pause = %v, want %v", got, DefaultMaxBackoff)
	}
}

// TestWindowAgainstModel simulates one correct caller with reordered and repeated frames. It compares every verdict
// with a model that forgets nothing.
func TestWindowAgainstModel(t *testing.T) {
	for seed := range seed.Range(t, 200) {
		rnd := rand.New(rand.NewPCG(seed, 0))
		var w Window[int]
		answered := map[uint64]int{}
		// begun holds the calls from the lowest outstanding one upwards, and includes finished calls. The sender limits
		// the length of this list.
		begun := []uint64{}
		finished := map[uint64]bool{}
		next := uint64(1)
		for range 500 {
			if len(begun) < MaxOutstanding && rnd.IntN(2) == 0 {
				next += 1 + uint64(rnd.IntN(3)) // other actors take numbers too
				begun = append(begun, next)
			}
			if len(begun) == 0 {
				continue
			}
			if old := w.Watermark() / 2; old > 0 { // a frame that a later one has overtaken
				w.Advance(old)
				if _, v := w.Look(old); v != Forgotten {
					t.Fatalf("seed %d: call %d below the watermark is %v", seed, old, v)
				}
			}
			s := begun[rnd.IntN(len(begun))]
			w.Advance(begun[0])
			got, v := w.Look(s)
			want, known := answered[s]
			if (known && (v != Known || got != want)) || (!known && v != New) {
				t.Fatalf("seed %d: call %d: verdict %v, answer %d; model: %v, %d", seed, s, v, got, known, want)
			}
			if !known {
				answered[s] = rnd.Int()
				w.Remember(s, answered[s])
			} else if rnd.IntN(2) == 0 { // the caller got its answer
				for finished[s] = true; len(begun) > 0 && finished[begun[0]]; {
					begun = begun[1:]
				}
			}
			if w.Len() > MaxOutstanding {
				t.Fatalf("seed %d: the window holds %d answers", seed, w.Len())
			}
		}
	}
}

func TestWindowRefusesMoreThanItHolds(t *testing.T) {
	var w Window[string]
	for s := uint64(1); s <= MaxOutstanding; s++ {
		if _, v := w.Look(s); v != New {
			t.Fatalf("call %d: %v", s, v)
		}
		w.Remember(s, "a")
	}
	if _, v := w.Look(MaxOutstanding + 1); v != Full {
		t.Fatalf("verdict %v, want Full", v)
	}
	w.Advance(2)
	if _, v := w.Look(MaxOutstanding + 1); v != New {
		t.Fatalf("verdict %v after one was acknowledged, want New", v)
	}
}

// TestWindowWithExceptions simulates a caller whose calls end in any order, with reordered and repeated frames. The
// window remembers an open call for as long as it is open. It forgets calls that have ended, and never reports them as
// new.
func TestWindowWithExceptions(t *testing.T) {
	type frame struct {
		sequence, watermark uint64
		open                []uint64
	}
	for seed := range seed.Range(t, 200) {
		rnd := rand.New(rand.NewPCG(seed, 0))
		var w Window[uint64]
		var open []uint64
		var sent []frame
		answered := map[uint64]bool{}
		last := uint64(0)
		limit := 1 + rnd.IntN(MaxOutstanding)
		for range 1000 {
			if rnd.IntN(2) == 0 && len(open) < limit {
				last += 1 + uint64(rnd.IntN(3))
				open = append(open, last)
			}
			var f frame
			if repeat := len(sent) > 0 && rnd.IntN(4) == 0; repeat {
				f = sent[rnd.IntN(len(sent))]
			} else if len(open) > 0 {
				f = frame{open[rnd.IntN(len(open))], last + 1, slices.Clone(open)}
				if len(open) > MaxOpen {
					f.watermark = open[MaxOpen]
					f.open = f.open[:MaxOpen]
				}
				sent = append(sent, f)
			} else {
				continue
			}
			w.Advance(f.watermark, f.open...)
			_, v := w.Look(f.sequence)
			isOpen := slices.Contains(open, f.sequence)
			switch {
			case isOpen && answered[f.sequence] != (v == Known), isOpen && v != Known && v != New:
				t.Fatalf("seed %d: the open call %d is %v; answered: %t", seed, f.sequence, v, answered[f.sequence])
			case !isOpen && answered[f.sequence] && v == New:
				t.Fatalf("seed %d: call %d has ended and is new again", seed, f.sequence)
			}
			if v == New {
				w.Remember(f.sequence, f.sequence)
				answered[f.sequence] = true
			}
			if len(open) > 0 && rnd.IntN(2) == 0 { // mostly a young call, so that some calls stay open for long
				i := len(open) - 1 - min(rnd.IntN(len(open)), rnd.IntN(len(open)))
				open = slices.Delete(open, i, i+1)
			}
		}
		w.Advance(last+1, open...)
		if w.Len() > len(open) || !slices.Equal(w.Open(), open) {
			t.Fatalf("seed %d: %d answers are remembered of %d open calls", seed, w.Len(), len(open))
		}
	}
}

// TestShardCaller checks that the numbers of a later owner are above all numbers of an earlier owner.
func TestShardCaller(t *testing.T) {
	if c := ShardCaller("bank.v1.Account", 7); !IsShardCaller(c) || c == ShardCaller("bank.v1.Account", 8) {
		t.Errorf("the caller of a shard is %q", c)
	}
	if first, next := FirstSequence(3), FirstSequence(4); next-first < 1<<39 {
		t.Errorf("an owner has %d numbers only", next-first)
	}
	// The upper 40 bits of an epoch are a time, which has no effect on the numbers.
	const at = 1_800_000_000 << 24
	for _, random := range []uint64{0, 1 << 63, math.MaxUint64} {
		start := StartSequence(at+3, random)
		if start < FirstSequence(3) || start > FirstSequence(4)-1<<39 {
			t.Errorf("with %x, the owner begins at %x", random, start)
		}
	}
	if StartSequence(3, 1<<25) == StartSequence(3, 0) {
		t.Error("two owners with the same number begin at the same sequence")
	}
}
