//go:build unix

package turns

import (
	"context"
	"fmt"
	"strings"
	"syscall"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/structpb"
	"google.golang.org/protobuf/types/known/typepb"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// BenchmarkRead reports the CPU time of a local read whose handler does nothing. The entries of the lists and maps are messages of about
// 100 bytes.
func BenchmarkRead(b *testing.B) {
	harness.UseDefaultCollector(b)
	for _, size := range []int{100, 4 << 10, 100 << 10, 750 << 10} {
		list := new(typepb.Type)
		table := &structpb.Struct{Fields: map[string]*structpb.Value{}}
		for i := range size / 100 {
			list.Fields = append(list.Fields, &typepb.Field{Number: int32(i), Name: fmt.Sprintf("%020d", i), TypeUrl: strings.Repeat("x", 70)})
			table.Fields[fmt.Sprintf("%020d", i)] = structpb.NewStringValue(strings.Repeat("x", 70))
		}

		read := cajun.MethodOptions{NoSideEffects: true}
		immutable := cajun.MethodOptions{NoSideEffects: true, Immutable: true}
		b.Run(fmt.Sprintf("%dB/bytes", size), func(b *testing.B) { measureRead(b, wrapperspb.Bytes(make([]byte, size)), read) })
		b.Run(fmt.Sprintf("%dB/list", size), func(b *testing.B) { measureRead(b, list, read) })
		b.Run(fmt.Sprintf("%dB/map", size), func(b *testing.B) { measureRead(b, table, read) })
		b.Run(fmt.Sprintf("%dB/immutable", size), func(b *testing.B) { measureRead(b, table, immutable) })
	}
}

func measureRead[S proto.Message](b *testing.B, contents S, options cajun.MethodOptions) {
	type page struct{ state S }
	kind := &cajun.Kind{Name: "test.Page", Shards: 1}
	fill := cajun.NewMethod[*phrase, *phrase](kind, "Fill", cajun.MethodOptions{})
	read := cajun.NewMethod[*phrase, *phrase](kind, "Read", options)
	host := cajun.HostWithState(kind, func(_ *cajun.Self, state S) (*page, error) { return &page{state}, nil },
		cajun.Handle(fill, func(p *page, _ context.Context, req *phrase) (*phrase, error) {
			proto.Merge(p.state, contents)
			return req, nil
		}),
		cajun.Handle(read, func(_ *page, _ context.Context, req *phrase) (*phrase, error) { return req, nil }))
	pid := cajun.NewPid(harness.Start(b, 1, harness.Quiet(), host).Node(0), kind, "a")
	req := new(phrase)
	harness.Must(fill.Call(b.Context(), pid, req))

	b.ReportAllocs()
	began := usedCPU(b)
	for b.Loop() {
		if _, err := read.Call(b.Context(), pid, req); err != nil {
			b.Fatal(err)
		}
	}
	b.ReportMetric(float64(usedCPU(b)-began)/float64(b.N), "cpu-ns/op")
}

func usedCPU(b *testing.B) time.Duration {
	var usage syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &usage); err != nil {
		b.Fatal(err)
	}
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}
