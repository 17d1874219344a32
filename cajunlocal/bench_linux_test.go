package cajunlocal_test

import (
	"context"
	"fmt"
	"io/fs"
	"log/slog"
	"path/filepath"
	"runtime"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"
	"google.golang.org/protobuf/encoding/protowire"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunlocal"
	hellov1 "github.com/cajun-go/cajun/examples/gen/hello/v1"
	"github.com/cajun-go/cajun/examples/gen/hello/v1/hellov1cajun"
)

// The benchmarks of this file have one round each: run them with -benchtime 1x.

// startPadded starts a node whose actors have a state of 4 KB.
func startPadded(b *testing.B, dir string) *cajun.Node {
	spawn := func(_ *cajun.Self, s *hellov1.VisitorState) (*visitor, error) {
		s.ProtoReflect().SetUnknown(protowire.AppendBytes(protowire.AppendTag(nil, 99, protowire.BytesType), make([]byte, 4000)))
		return &visitor{s}, nil
	}
	ctx, cancel := context.WithTimeout(b.Context(), time.Minute)
	defer cancel()
	node, err := cajun.Start(ctx, cajunlocal.With(dir), hellov1cajun.HostVisitor(spawn), cajun.WithLogger(slog.New(slog.DiscardHandler)))
	if err != nil {
		b.Fatal(err)
	}
	return node
}

// change makes changes with 4 callers, of which each has one actor.
func change(b *testing.B, node *cajun.Node, changes int) {
	var callers errgroup.Group
	for caller := range 4 {
		callers.Go(func() (err error) {
			for i := 0; i < changes/4 && err == nil; i++ {
				_, err = hellov1cajun.NewVisitorPid(node, fmt.Sprint(caller)).Greet(b.Context(), new(hellov1.GreetRequest))
			}
			return err
		})
	}
	if err := callers.Wait(); err != nil {
		b.Fatal(err)
	}
}

// report reports the heap and the disk of a running node, and the time of the next start.
func report(b *testing.B, node *cajun.Node, dir string) {
	var memory runtime.MemStats
	runtime.GC()
	runtime.GC()
	runtime.ReadMemStats(&memory)
	b.ReportMetric(float64(memory.HeapAlloc)/1e6, "heap-MB")
	blocks := int64(0)
	_ = filepath.WalkDir(dir, func(_ string, d fs.DirEntry, _ error) error {
		if info, err := d.Info(); err == nil { // the node removes files meanwhile
			blocks += info.Sys().(*syscall.Stat_t).Blocks
		}
		return nil
	})
	b.ReportMetric(float64(blocks)*512/1e6, "disk-MB")
	node.Close()
	began := time.Now()
	node = startPadded(b, dir)
	b.ReportMetric(time.Since(began).Seconds(), "start-s")
	node.Close()
}

// BenchmarkChanges changes four actors of 4 KB again and again. It reports the heap and the disk space of the running node after the last
// change, and the time of the next start.
func BenchmarkChanges(b *testing.B) {
	for _, changes := range []int{10_000, 100_000} {
		b.Run(fmt.Sprint(changes), func(b *testing.B) {
			dir := b.TempDir()
			node := startPadded(b, dir)
			began := time.Now()
			change(b, node, changes)
			b.ReportMetric(float64(changes)/time.Since(began).Seconds(), "changes/s")
			report(b, node, dir)
		})
	}
}

// BenchmarkRuns makes 100 changes in each run.
func BenchmarkRuns(b *testing.B) {
	for _, runs := range []int{100, 1000} {
		b.Run(fmt.Sprint(runs), func(b *testing.B) {
			dir := b.TempDir()
			for run := 1; ; run++ {
				node := startPadded(b, dir)
				change(b, node, 100)
				if run == runs {
					report(b, node, dir)
					return
				}
				node.Close()
			}
		})
	}
}

// BenchmarkIdle counts how often the threads of the process go to sleep.
func BenchmarkIdle(b *testing.B) {
	const idle = 20 * time.Second
	dir := b.TempDir()
	node := startPadded(b, dir)
	change(b, node, 4)
	var before, after syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &before)
	time.Sleep(idle)
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &after)
	b.ReportMetric(float64(after.Nvcsw-before.Nvcsw)/idle.Seconds(), "wake-ups/s")
	report(b, node, dir)
}
