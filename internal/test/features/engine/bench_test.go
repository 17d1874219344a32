package engine_test

import (
	"context"
	"testing"

	"github.com/cajun-go/cajun/cajuntest"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
)

// BenchmarkPingPong measures the minimum cost of passing a message to another goroutine and back, with two channels.
func BenchmarkPingPong(b *testing.B) {
	there := make(chan *probev1.EchoRequest)
	back := make(chan *probev1.EchoRequest)
	go func() {
		for r := range there {
			back <- r
		}
	}()
	defer close(there)
	req := &probev1.EchoRequest{Text: "hello"}
	b.ReportAllocs()
	for b.Loop() {
		there <- req
		<-back
	}
}

func BenchmarkLocalCall(b *testing.B) {
	c := cajuntest.Start(b, 1, newBenchStage())
	pid := probev1cajun.NewEchoPid(c.Node(0), "bench")
	req := &probev1.EchoRequest{Text: "hello"}
	// The context plain has neither deadline nor cancellation, bounded has both.
	plain := context.Background()
	bounded := b.Context()
	for name, call := range map[string]func() error{
		"copied":      func() error { _, err := pid.Echo(plain, req); return err },
		"immutable":   func() error { _, err := pid.EchoShared(plain, req); return err },
		"cancellable": func() error { _, err := pid.EchoShared(bounded, req); return err },
		"one-way":     func() error { return pid.Note(plain, req) },
	} {
		b.Run(name, func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				if err := call(); err != nil && name != "one-way" {
					b.Fatal(err)
				}
			}
		})
	}
}
