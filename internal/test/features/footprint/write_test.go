//go:build slow && unix

package footprint_test

import (
	"context"
	"fmt"
	"log/slog"
	"strings"
	"syscall"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/anypb"
	"google.golang.org/protobuf/types/known/emptypb"
	"google.golang.org/protobuf/types/known/typepb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	boxesv1 "github.com/cajun-go/cajun/internal/test/support/gen/boxes/v1"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state/memstate"
)

// BenchmarkDurableWrite changes one number in a state, with EXACTLY_ONCE and stores in memory. cpu-ns/op is the CPU time of the whole process.
// The large states have 60 KiB. This file also compiles in earlier releases, for comparisons.
func BenchmarkDurableWrite(b *testing.B) {
	const large = 60 << 10
	raiseCount := func(s *boxesv1.BoxState) { s.Count++ }
	raiseNumber := func(s *typepb.Type) { s.Fields[0].Number++ }

	benchmarkWrite(b, "small", 100, raiseCount, func(s *boxesv1.BoxState, i int) {
		s.Partner += "0123456789"
		s.Secret = &boxesv1.Secret{Pin: "1234"}
	})
	benchmarkWrite(b, "flat", large, raiseCount, func(s *boxesv1.BoxState, i int) {
		s.Partner += strings.Repeat("x", 1024)
	})
	benchmarkWrite(b, "list", large, raiseNumber, func(s *typepb.Type, i int) {
		s.Fields = append(s.Fields, &typepb.Field{Number: int32(i), Name: fmt.Sprintf("the name of entry %06d", i)})
	})
	benchmarkWrite(b, "map", large, raiseCount, func(s *boxesv1.BoxState, i int) {
		if s.ByName == nil {
			s.ByName = make(map[string]*boxesv1.Item)
		}
		s.ByName[fmt.Sprintf("key %06d", i)] = &boxesv1.Item{Number: int64(i), Name: fmt.Sprintf("entry %06d", i)}
	})
	benchmarkWrite(b, "nested", large, raiseNumber, func(s *typepb.Type, i int) { // three messages, a list and bytes in each entry
		option := &typepb.Option{Name: "option", Value: &anypb.Any{Value: fmt.Appendf(nil, "%016d", i)}}
		s.Fields = append(s.Fields, &typepb.Field{Number: int32(i), Options: []*typepb.Option{option}})
	})
}

type writer[S proto.Message] struct{ state S }

// benchmarkWrite calls grow until the state has size bytes, and then measures calls of change.
func benchmarkWrite[S proto.Message](b *testing.B, name string, size int, change func(S), grow func(S, int)) {
	b.Run(name, func(b *testing.B) {
		kind := &cajun.Kind{Name: "bench.Writer", Delivery: guarantee.ExactlyOnce}
		write := cajun.NewMethod[*emptypb.Empty, *emptypb.Empty](kind, "Write", cajun.MethodOptions{})
		construct := func(_ *cajun.Self, s S) (*writer[S], error) {
			for i := 0; proto.Size(s) < size; i++ {
				grow(s, i)
			}
			return &writer[S]{s}, nil
		}
		handler := cajun.Handle(write, func(w *writer[S], _ context.Context, r *emptypb.Empty) (*emptypb.Empty, error) {
			change(w.state)
			return r, nil
		})

		meta := memmeta.New()
		defer meta.Close()
		store := memstate.New()
		defer store.Close()
		node, err := cajun.Start(b.Context(), cajun.WithMetadata(meta), cajun.WithState(store), cajun.WithLogger(slog.New(slog.DiscardHandler)),
			cajun.HostWithState(kind, construct, handler))
		if err != nil {
			b.Fatal(err)
		}
		defer node.Close()

		pid := cajun.NewPid(node, kind, "a")
		call := func() {
			if _, err := write.Call(b.Context(), pid, new(emptypb.Empty)); err != nil {
				b.Fatal(err)
			}
		}
		call()

		b.ReportAllocs()
		began := processTime(b)
		for b.Loop() {
			call()
		}
		b.ReportMetric(float64(processTime(b)-began)/float64(b.N), "cpu-ns/op")
	})
}

func processTime(b *testing.B) time.Duration {
	var usage syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &usage); err != nil {
		b.Fatal(err)
	}
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}
