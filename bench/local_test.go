package bench

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	benchv1 "github.com/cajun-go/cajun/bench/gen/bench/v1"
	"github.com/cajun-go/cajun/bench/gen/bench/v1/benchv1cajun"
)

// BenchmarkLocal compares calls to an actor on the same node with a message to another goroutine and back.
func BenchmarkLocal(b *testing.B) {
	req := &benchv1.EchoRequest{Payload: make([]byte, 32)}
	there := make(chan *benchv1.EchoRequest)
	back := make(chan *benchv1.EchoRequest)
	go func() {
		defer close(back)
		for r := range there {
			back <- r
		}
	}()
	defer func() { close(there); <-back }()
	pid := benchv1cajun.NewEchoPid(startAlone(b), "local")
	plain := context.Background()
	cancellable, cancel := context.WithCancel(plain)
	defer cancel()
	limited, stop := context.WithTimeout(plain, time.Hour)
	defer stop()
	for _, c := range []struct {
		name string
		call func(int) error
	}{
		{"channel-ping-pong", func(int) error { there <- req; <-back; return nil }},
		{"immutable", func(int) error { _, err := pid.EchoShared(plain, req); return err }},
		{"copied", func(int) error { _, err := pid.Echo(plain, req); return err }},
		{"immutable-cancellable", func(int) error { _, err := pid.EchoShared(cancellable, req); return err }},
		{"copied-cancellable", func(int) error { _, err := pid.Echo(cancellable, req); return err }},
		{"copied-deadline", func(int) error { _, err := pid.Echo(limited, req); return err }},
	} {
		b.Run(c.name, func(b *testing.B) { run(b, 1, c.call) })
	}
}

// BenchmarkColdActivation calls actors that are not in memory yet.
func BenchmarkColdActivation(b *testing.B) {
	node := startAlone(b)
	req := &benchv1.EchoRequest{}
	serial := 0
	run(b, 1, func(int) error {
		serial++
		_, err := benchv1cajun.NewEchoPid(node, fmt.Sprint("cold-", serial)).EchoShared(context.Background(), req)
		return err
	})
}

// BenchmarkIdleActor reports the memory of an idle actor, including its key and its entries in maps.
func BenchmarkIdleActor(b *testing.B) {
	const actors = 200_000
	activate := func(node *cajun.Node, from, to int) {
		for i := from; i < to; i++ {
			if _, err := benchv1cajun.NewEchoPid(node, fmt.Sprint("idle-", i)).Echo(b.Context(), &benchv1.EchoRequest{}); err != nil {
				b.Fatal(err)
			}
		}
	}
	for b.Loop() {
		node := startAlone(b)
		activate(node, 0, 5000) // claims the shards and starts the workers
		before := heap()
		activate(node, 5000, 5000+actors)
		b.ReportMetric(float64(heap()-before)/actors, "B/actor")
		node.Close()
	}
}
