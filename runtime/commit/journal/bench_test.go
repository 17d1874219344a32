package journal_test

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync/atomic"
	"testing"

	"google.golang.org/protobuf/encoding/protowire"

	"github.com/cajun-go/cajun/runtime/commit/index"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
)

// BenchmarkCommit stores turns with replies in memory. Each caller has its own actor.
func BenchmarkCommit(b *testing.B) {
	for _, callers := range []int{1, 64, 1024} {
		b.Run(fmt.Sprint("callers=", callers), func(b *testing.B) {
			store := memstate.New()
			if err := errors.Join(store.Seal(b.Context(), []state.Seal{{Shard: shard, Fence: mine}})...); err != nil {
				b.Fatal(err)
			}
			j := journal.New(store, new(fakeSessions), wallClock{}, slog.New(slog.DiscardHandler))
			defer j.Close()
			b.ReportAllocs()
			b.SetParallelism(max(1, callers/2))
			var next atomic.Int64
			b.RunParallel(func(pb *testing.PB) {
				a, err := j.Load(context.Background(), state.Actor{Shard: shard, Key: fmt.Sprint(next.Add(1))}, mine, nil)
				if err != nil {
					b.Error(err)
					return
				}
				for n := uint64(1); pb.Next(); n++ {
					t := turn(n, "state")
					t.Watermark = n
					if err := a.Commit(context.Background(), t); err != nil {
						b.Error(err)
						return
					}
				}
			})
			b.ReportMetric(float64(b.N)/b.Elapsed().Seconds(), "commits/s")
		})
	}
}

// BenchmarkIndex stores turns of an actor whose state has a different number each time. It compares a kind without an
// index, with an index over another field, and with an index over the number.
func BenchmarkIndex(b *testing.B) {
	for _, name := range []string{"", "2:int", "1:int"} {
		b.Run("index="+name, func(b *testing.B) {
			store := memstate.New()
			if err := errors.Join(store.Seal(b.Context(), []state.Seal{{Shard: shard, Fence: mine}})...); err != nil {
				b.Fatal(err)
			}
			j := journal.New(store, new(fakeSessions), wallClock{}, slog.New(slog.DiscardHandler))
			defer j.Close()
			var by journal.Index
			if name != "" {
				var err error
				if by, err = index.Entries(name); err != nil {
					b.Fatal(err)
				}
			}
			a, err := j.Load(b.Context(), state.Actor{Shard: shard, Key: "a"}, mine, by)
			if err != nil {
				b.Fatal(err)
			}
			b.ReportAllocs()
			for n := uint64(1); b.Loop(); n++ {
				t := turn(n, "")
				t.State = protowire.AppendVarint([]byte{1 << 3}, n)
				t.Watermark = n
				if err := a.Commit(b.Context(), t); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
