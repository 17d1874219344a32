// This program measures all links and metadata stores in one run, and prints their throughput and failover times. It starts
// the servers that it needs:
//
//	go -C examples/adapters run ./compare
package main

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"flag"
	"fmt"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun"
	greeterv1 "github.com/cajun-go/cajun/examples/gen/greeter/v1"
	"github.com/cajun-go/cajun/examples/gen/greeter/v1/greeterv1cajun"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state/memstate"
)

const (
	// callers is the number of concurrent callers. period is the duration of one measurement.
	callers = 64
	period  = time.Second
)

func main() {
	rounds := flag.Int("rounds", 5, "number of measurements of each kind")
	flag.Parse()
	if err := compare(context.Background(), *rounds); err != nil {
		fmt.Fprintln(os.Stderr, "compare:", err)
		os.Exit(1)
	}
}

// system is a link or a metadata store.
type system struct {
	name string
	// flags select the system in the greeter example.
	flags []string
	open  opener // for the throughput
	// perSecond and failover (in ms) contain one result per round.
	perSecond, failover []float64
}

func compare(ctx context.Context, rounds int) error {
	dir, err := os.MkdirTemp("", "cajun-compare-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	greeter := filepath.Join(dir, "greeter")
	if out, err := exec.Command("go", "build", "-o", greeter, "./greeter").CombinedOutput(); err != nil {
		return fmt.Errorf("%w\n%s", err, out)
	}
	links, stores, stop, err := start(ctx)
	defer stop()
	if err != nil {
		return err
	}
	for round := range rounds {
		for _, s := range slices.Concat(links, stores) {
			fmt.Fprintf(os.Stderr, "round %d of %d: %s\n", round+1, rounds, s.name)
			if err := s.measure(ctx, greeter); err != nil {
				return fmt.Errorf("%s: %w", s.name, err)
			}
		}
	}
	printTable("link", "calls", links)
	printTable("metadata store", "changes", stores)
	return nil
}

// measure measures the throughput, and then the time from the death of a node until another one has its actors.
func (s *system) measure(ctx context.Context, greeter string) error {
	call, stop, err := s.open(ctx)
	if err != nil {
		return err
	}
	rate, err := throughput(ctx, call)
	stop()
	if err != nil {
		return err
	}
	// The state store refuses a cluster that has lost its metadata, so each run needs a new cluster.
	cluster := strings.ToLower(rand.Text()[:8])
	var stderr strings.Builder
	run := exec.CommandContext(ctx, greeter, append([]string{"-json", "-cluster", cluster}, s.flags...)...)
	run.Stderr = &stderr
	out, err := run.Output()
	if err != nil {
		return fmt.Errorf("the greeter example: %w\n%s%s", err, stderr.String(), out)
	}
	var report struct {
		Failover float64 `json:"failover_ms"`
	}
	if err := json.Unmarshal(out, &report); err != nil {
		return err
	}
	s.perSecond, s.failover = append(s.perSecond, rate), append(s.failover, report.Failover)
	return nil
}

// throughput returns the number of calls per second.
func throughput(ctx context.Context, call func(context.Context) error) (float64, error) {
	if err := call(ctx); err != nil {
		return 0, err
	}
	var calls atomic.Int64
	failed := make(chan error, callers)
	began := time.Now()
	var running sync.WaitGroup
	for range callers {
		running.Go(func() {
			for time.Since(began) < period {
				if err := call(ctx); err != nil {
					failed <- err
					return
				}
				calls.Add(1)
			}
		})
	}
	running.Wait()
	select {
	case err := <-failed:
		return 0, err
	default:
		return float64(calls.Load()) / time.Since(began).Seconds(), nil
	}
}

// opener prepares a measurement, and returns one call.
type opener func(context.Context) (call func(context.Context) error, stop func(), err error)

// callsOver returns a call from one node to an actor on another node, which stores nothing.
func callsOver(newLink func() link.Transport) opener {
	return func(ctx context.Context) (func(context.Context) error, func(), error) {
		members := memmeta.New()
		actors := memstate.New()
		start := func(opts ...cajun.Option) (*cajun.Node, error) {
			return cajun.Start(ctx, append(opts, cajun.WithMetadata(members), cajun.WithState(actors),
				cajun.WithTransport(newLink()), cajun.WithLogger(slog.New(slog.DiscardHandler)))...)
		}
		host, err := start(greeterv1cajun.HostGreeter(func(*cajun.Self, *greeterv1.GreeterState) (idle, error) {
			return idle{}, nil
		}))
		if err != nil {
			return nil, nil, err
		}
		caller, err := start(cajun.WithClientOnly())
		if err != nil {
			return nil, nil, err
		}
		var next atomic.Int64
		return func(ctx context.Context) error {
				pid := greeterv1cajun.NewGreeterPid(caller, fmt.Sprint(next.Add(1)%1000))
				_, err := pid.Tally(ctx, &greeterv1.TallyRequest{})
				return err
			}, func() {
				caller.Close()
				host.Close()
			}, nil
	}
}

// idle is an actor that does nothing.
type idle struct {
	greeterv1cajun.UnimplementedGreeter
}

// Tally returns an empty response.
func (idle) Tally(context.Context, *greeterv1.TallyRequest) (*greeterv1.TallyResponse, error) {
	return &greeterv1.TallyResponse{}, nil
}

// changesIn returns a call that changes one entry of a metadata store.
func changesIn(open func(context.Context) (metadata.Store, error)) opener {
	return func(ctx context.Context) (func(context.Context) error, func(), error) {
		store, err := open(ctx)
		if err != nil {
			return nil, nil, err
		}
		var next atomic.Int64
		return func(ctx context.Context) error {
			key := fmt.Sprintf("/compare/%d", next.Add(1)%1000)
			_, err := store.Commit(ctx, metadata.Txn{Then: []metadata.Op{metadata.Put(key, make([]byte, 100), 0)}})
			return err
		}, func() { _ = store.Close() }, nil
	}
}

// printTable prints medians, and ratios to the first system.
func printTable(what, unit string, systems []*system) {
	first := systems[0]
	fmt.Printf("\n| %s | %s per second | time to failover |\n| --- | --- | --- |\n", what, unit)
	for _, s := range systems {
		fmt.Printf("| %s | %.2f | %.1f |\n", s.name, median(s.perSecond)/median(first.perSecond),
			median(s.failover)/median(first.failover))
	}
	fmt.Printf("\n%s: 1 is %.0f %s per second, and %.0f ms.\n", first.name, median(first.perSecond), unit,
		median(first.failover))
}

func median(all []float64) float64 {
	sorted := slices.SortedFunc(slices.Values(all), cmp.Compare)
	return sorted[len(sorted)/2]
}
