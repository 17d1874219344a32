package ctxowner

import (
	"context"
	"fmt"
	"math"
	"testing"
)

// below calls f with further frames in its stack.
//
//go:noinline
func below(frames int, f func()) {
	if frames == 0 {
		f()
		return
	}
	below(frames-1, f)
}

// TestStackKeepsNumber tries each depth at which the end of a buffer can cut the digits.
func TestStackKeepsNumber(t *testing.T) {
	for _, want := range []uint64{0, 1, base, 0x0123456789abcdef, 0xfedcba9876543210, math.MaxUint64} {
		for depth := range 600 {
			spell(want, func() {
				below(depth, func() {
					if got, isFound := read(); got != want || !isFound {
						t.Fatalf("below %d frames: got %x, %v, want %x", depth, got, isFound, want)
					}
				})
			})
		}
	}
	for depth := range 600 {
		below(depth, func() {
			if got, isFound := read(); isFound {
				t.Fatalf("below %d frames: found %x", depth, got)
			}
		})
	}
}

func TestOnlyInnermostCodeCounts(t *testing.T) {
	outer := WithOwner(t.Context())
	inner := WithOwner(outer)
	instance := context.WithValue(t.Context(), Key{}, Instance{})
	node := context.WithValue(t.Context(), Key{}, Node{})
	want := func(name string, ctx context.Context, sort Sort, isForeign bool) {
		t.Helper()
		if gotSort, got := Foreign(ctx); got != isForeign || (got && gotSort != sort) {
			t.Errorf("%s in the sort %d: got %d, %v", name, sort, gotSort, got)
		}
	}

	for sort := range sorts {
		Run(outer, Actor, func() {
			Run(inner, sort, func() {
				want("own", inner, sort, false)
				want("derived", context.WithoutCancel(inner), sort, false)
				want("outer", outer, sort, true)
				want("plain", t.Context(), sort, true)
				want("node", node, sort, true)
				want("instance", instance, sort, sort != Actor)
			})
			want("after the inner code", inner, Actor, true)
			want("own again", outer, Actor, false)
		})
		Run(context.Background(), sort, func() { want("no context", context.Background(), sort, true) })
	}
	want("no code", inner, 0, false)
}

func BenchmarkRun(b *testing.B) {
	owners := make([]context.Context, 1<<16)
	for i := range owners {
		owners[i] = WithOwner(b.Context())
	}
	for i := 0; b.Loop(); i++ {
		Run(owners[i*7919%len(owners)], Actor, func() {})
	}
}

func BenchmarkForeign(b *testing.B) {
	ctx := WithOwner(b.Context())
	for _, frames := range []int{5, 20, 100} {
		check := func(b *testing.B) {
			below(frames, func() {
				for b.Loop() {
					Foreign(ctx)
				}
			})
		}
		b.Run(fmt.Sprint("client/", frames), check)
		b.Run(fmt.Sprint("handler/", frames), func(b *testing.B) { Run(ctx, Actor, func() { check(b) }) })
	}
}
