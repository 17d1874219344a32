package prometheus_test

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	greeterv1 "github.com/cajun-go/cajun/examples/gen/greeter/v1"
	"github.com/cajun-go/cajun/examples/gen/greeter/v1/greeterv1cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state/memstate"
)

// greeter is an actor whose state counts its greetings.
type greeter struct {
	greeterv1cajun.UnimplementedGreeter
	state *greeterv1.GreeterState
}

// Greet fails for the name "nobody".
func (g *greeter) Greet(_ context.Context, r *greeterv1.GreetRequest) (*greeterv1.GreetResponse, error) {
	if r.GetName() == "nobody" {
		return nil, connect.Errorf(connect.CodeNotFound, "there is nobody")
	}
	g.state.ExactlyOnce++
	return &greeterv1.GreetResponse{}, nil
}

// Wave does nothing.
func (*greeter) Wave(context.Context, *greeterv1.WaveRequest) error { return nil }

// order is an actor with a process.
type order struct{}

var (
	orders = &cajun.Kind{Name: "shop.v1.Order", Delivery: guarantee.ExactlyOnce}
	fulfil = cajun.NewOneWay[*greeterv1.WaveRequest](orders, "Fulfil", cajun.MethodOptions{})
	notify = cajun.NewOneWay[*greeterv1.WaveRequest](orders, "Notify", cajun.MethodOptions{Queue: &cajun.QueueOptions{StrictOrder: true}})
)

// hostOrders hosts orders whose process has a step, and then fails. The first notification blocks its queue.
func hostOrders() cajun.Option {
	return cajun.HostWithState(orders, func(*cajun.Self, *greeterv1.GreeterState) (*order, error) { return new(order), nil },
		cajun.HandleProcess(notify, func(*cajun.Process[*order], *greeterv1.WaveRequest) error { return cajun.Final(errors.New("gone")) }),
		cajun.HandleProcess(fulfil, func(p *cajun.Process[*order], _ *greeterv1.WaveRequest) error {
			if err := p.Step("pack", func(context.Context, string) error { return nil }); err != nil {
				return err
			}
			return p.Step("send", func(context.Context, string) error { return errors.New("no parcel service") })
		}))
}

// startNodes starts nodes that share their stores, and returns them with the addresses of their metrics.
func startNodes(t *testing.T, count int) (nodes []*cajun.Node, addresses []string) {
	t.Helper()
	meta := memmeta.New()
	records := memstate.New()
	t.Cleanup(func() {
		if err := errors.Join(meta.Close(), records.Close()); err != nil {
			t.Error(err)
		}
	})
	for i := range count {
		node, err := cajun.Start(t.Context(), cajun.WithName(fmt.Sprint("node-", i)), cajun.WithMetadata(meta),
			cajun.WithState(records), cajun.WithLogger(slog.New(slog.DiscardHandler)),
			greeterv1cajun.HostGreeter(func(_ *cajun.Self, s *greeterv1.GreeterState) (*greeter, error) {
				return &greeter{state: s}, nil
			}), hostOrders())
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { node.Close() })
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			if err := node.WriteMetrics(w); err != nil {
				t.Errorf("the metrics of %s: %v", node.Name(), err)
			}
		}))
		t.Cleanup(server.Close)
		nodes, addresses = append(nodes, node), append(addresses, server.Listener.Addr().String())
	}
	return nodes, addresses
}

// load makes calls of all sorts from all nodes until the test ends.
func load(t *testing.T, nodes []*cajun.Node) {
	t.Helper()
	ctx, cancel := context.WithCancel(context.Background())
	var callers sync.WaitGroup
	t.Cleanup(func() {
		cancel()
		callers.Wait()
	})
	for n, node := range nodes {
		callers.Go(func() {
			own := cajun.NewPid(node, orders, fmt.Sprint(n))
			request := new(greeterv1.WaveRequest)
			if err := errors.Join(fulfil.Send(ctx, own, request), notify.Send(ctx, own, request), notify.Send(ctx, own, request)); err != nil && ctx.Err() == nil {
				t.Error(err)
			}
			pause := time.NewTicker(5 * time.Millisecond)
			defer pause.Stop()
			for i := 0; ; i++ {
				to := greeterv1cajun.NewGreeterPid(node, fmt.Sprint("greeter-", i%50))
				_, _ = to.Greet(cajun.WithLevel(ctx, guarantee.ExactlyOnce), &greeterv1.GreetRequest{})
				_, _ = to.Greet(ctx, &greeterv1.GreetRequest{Name: "nobody"})
				_ = cajun.Schedule(ctx, to.Wave, &greeterv1.WaveRequest{},
					cajun.Timer{Name: fmt.Sprint("wave-", n), After: time.Millisecond})
				select {
				case <-pause.C:
				case <-ctx.Done():
					return
				}
			}
		})
	}
}

// TestDocumentedMetrics checks that docs/telemetry.md lists the metrics that a node has, and no others.
func TestDocumentedMetrics(t *testing.T) {
	page, err := os.ReadFile("../../docs/telemetry.md")
	if err != nil {
		t.Fatal(err)
	}
	documented := make(map[string]bool)
	for row := range strings.Lines(string(page)) {
		cells := strings.Split(row, "|")
		if len(cells) < 4 || !regexp.MustCompile(`^ (counter|gauge|histogram)`).MatchString(cells[2]) {
			continue
		}
		for _, name := range regexp.MustCompile("`([^`]+)`").FindAllStringSubmatch(cells[1], -1) {
			documented[strings.ReplaceAll(name[1], ".", "_")] = true
		}
	}
	typeLine := regexp.MustCompile(`(?m)^# TYPE (\w+?)(_seconds|_bytes)?(_total)? `)
	nodes, _ := startNodes(t, 2)
	load(t, nodes)
	for deadline := time.Now().Add(30 * time.Second); ; time.Sleep(10 * time.Millisecond) {
		var text strings.Builder
		for _, node := range nodes {
			if err := node.WriteMetrics(&text); err != nil {
				t.Fatal(err)
			}
		}
		missing := maps.Clone(documented)
		for _, m := range typeLine.FindAllStringSubmatch(text.String(), -1) {
			if !documented[m[1]] {
				t.Fatalf("docs/telemetry.md does not list %s", m[1])
			}
			delete(missing, m[1])
		}
		if len(missing) == 0 {
			return
		}
		if time.Now().After(deadline) {
			t.Fatalf("docs/telemetry.md lists metrics that no node has: %v", slices.Collect(maps.Keys(missing)))
		}
	}
}
