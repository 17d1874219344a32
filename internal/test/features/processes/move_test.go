package processes

import (
	"context"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// movingHomes is a cluster with processes in two kinds of several homes. Their steps follow each other without a gap.
type movingHomes struct {
	*harness.World
	kinds [2]movingKind
	// cut counts the steps whose context has ended, and begun all steps.
	cut, begun atomic.Int64
}

type movingKind struct {
	*cajun.Kind
	host cajun.Option
	// work starts a process whose steps take the given time.
	work func(cajun.Pid, time.Duration) error
	call func(cajun.Pid) error
}

// homeCount is the number of homes. Each has another shard.
const homeCount = 6

func startHomes(t *testing.T, nodes int, mode cajun.Option) *movingHomes {
	h := new(movingHomes)
	h.kinds = [2]movingKind{h.newKind("moves.v1.A"), h.newKind("moves.v1.B")}
	h.World = harness.Start(t, nodes, h.kinds[0].host, h.kinds[1].host, mode)
	return h
}

func (h *movingHomes) newKind(name string) movingKind {
	kind := &cajun.Kind{Name: name, Home: "tenant", Shards: 256, Delivery: guarantee.ExactlyOnce}
	work := cajun.NewOneWay[*wrapperspb.Int64Value](kind, "Work", cajun.MethodOptions{})
	call := cajun.NewMethod[*wrapperspb.BoolValue, *wrapperspb.BoolValue](kind, "Signal", cajun.MethodOptions{})
	return movingKind{Kind: kind,
		host: cajun.HostWithState(kind, newOrder, cajun.HandleProcess(work, h.steps), cajun.Handle(call, (*order).Signal)),
		work: func(pid cajun.Pid, d time.Duration) error {
			return work.Send(h.Context(), pid, wrapperspb.Int64(int64(d)))
		},
		call: func(pid cajun.Pid) error { _, err := call.Call(h.Context(), pid, wrapperspb.Bool(true)); return err },
	}
}

func (h *movingHomes) steps(p *process, d *wrapperspb.Int64Value) error {
	for i := range 100 {
		err := p.Step(fmt.Sprint("step ", i), func(ctx context.Context, _ string) error {
			h.begun.Add(1)
			select {
			case <-time.After(time.Duration(d.GetValue())):
			case <-ctx.Done():
				h.cut.Add(1)
				return ctx.Err()
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}

func (h *movingHomes) pid(kind, home int, name string) cajun.Pid {
	return cajun.NewPid(h.Client(), h.kinds[kind].Kind, fmt.Sprint("t", home, "/", name))
}

// work starts a process in each home.
func (h *movingHomes) work(kind int, name string, step time.Duration) {
	h.Helper()
	for home := range homeCount {
		h.Must(h.kinds[kind].work(h.pid(kind, home, name), step))
	}
}

// owners calls both kinds of each home, and returns the nodes of the homes. The calls must be fast, and no home may be divided.
func (h *movingHomes) owners() (nodes []int) {
	h.Helper()
	for home := range homeCount {
		began := time.Now()
		for i, kind := range h.kinds {
			if err := kind.call(h.pid(i, home, "other")); err != nil || time.Since(began) > time.Second {
				h.Fatalf("a call took %v: %v", time.Since(began), err)
			}
		}
		a := h.Owner(h.pid(0, home, "other"))
		b := h.Owner(h.pid(1, home, "other"))
		if a != b {
			h.Fatalf("home %d is on the nodes %d and %d", home, a, b)
		}
		nodes = append(nodes, a)
	}
	return nodes
}

// joins adds a node, and checks that it has homes within the limit, and that no step is cut.
func (h *movingHomes) joins(limit time.Duration) {
	h.Helper()
	h.owners()
	added := h.Add()
	for end := time.Now().Add(limit); time.Now().Before(end); {
		time.Sleep(7300 * time.Millisecond)
		h.owners()
	}
	if owners := h.owners(); !slices.Contains(owners, added) || h.cut.Load() > 0 {
		h.Errorf("the homes are on the nodes %v, and %d steps were cut", owners, h.cut.Load())
	}
}

// TestMoveBetweenSteps adds a node. Homes move when their first step ends, also their shards without processes.
func TestMoveBetweenSteps(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		h := startHomes(t, 1, mode)
		h.work(0, "a", time.Minute)
		h.joins(61 * time.Second)
		if n := h.begun.Load(); n != 2*homeCount {
			t.Errorf("%d steps have begun, want two in each home", n)
		}
	})
}

// TestMoveOfOverlappingSteps adds a node while some step runs in each home at any time.
func TestMoveOfOverlappingSteps(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		h := startHomes(t, 1, cajun.WithProcessReplay(false))
		for i := range 4 {
			h.work(i%2, fmt.Sprint(i), time.Minute)
			time.Sleep(14 * time.Second)
		}
		h.joins(5 * time.Minute)
	})
}

// TestMoveHoldsNoNeighbour lets a move wait for long steps. Short ones go on, except for the first hold.
func TestMoveHoldsNoNeighbour(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		h := startHomes(t, 1, cajun.WithProcessReplay(false))
		h.work(0, "long", 100*time.Second)
		h.work(0, "short", 4*time.Second)
		h.Add()
		time.Sleep(90 * time.Second)
		if n := h.begun.Load(); n != (1+23)*homeCount {
			t.Errorf("%d steps have begun after 90 s, want 24 in each home", n)
		}
		h.work(0, "longer", 290*time.Second)
		time.Sleep(31 * time.Second) // the hold is from 100 s to 115 s
		before := h.begun.Load()
		time.Sleep(40 * time.Second)
		if h.begun.Load()-before != 10*homeCount || h.cut.Load() > 0 {
			t.Errorf("%d steps have begun in 40 s, want 10 in each home; %d were cut", h.begun.Load()-before, h.cut.Load())
		}
	})
}

// TestWaitingMoveEnds lets the owner or the target of waiting moves leave.
func TestWaitingMoveEnds(t *testing.T) {
	for name, test := range map[string]struct {
		leave func(*movingHomes) error
		// stays is true if the first node keeps its homes.
		stays bool
	}{
		"the owner drains":  {leave: func(h *movingHomes) error { return h.drain(0, 30*time.Second) }},
		"the target drains": {leave: func(h *movingHomes) error { return h.drain(1, 30*time.Second) }, stays: true},
		"the target dies":   {leave: func(h *movingHomes) error { h.Kill(1); return nil }, stays: true},
		"the owner is unreachable": {leave: func(h *movingHomes) error {
			h.Partition(0, h.Add())
			h.Partition(0, 1)
			return nil
		}},
	} {
		t.Run(name, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				h := startHomes(t, 1, cajun.WithProcessReplay(false))
				h.work(0, "a", 4*time.Minute)
				h.Add()
				time.Sleep(time.Second)
				if err := test.leave(h); err != nil {
					t.Fatal(err)
				}
				time.Sleep(20 * time.Second)
				owners := h.owners()
				if slices.ContainsFunc(owners, func(n int) bool { return (n == 0) != test.stays }) || (h.cut.Load() == 0) != test.stays {
					t.Errorf("the homes are on the nodes %v, and %d steps were cut", owners, h.cut.Load())
				}
			})
		})
	}
}

func (h *movingHomes) drain(node int, limit time.Duration) error {
	ctx, cancel := context.WithTimeout(h.Context(), limit)
	defer cancel()
	return h.Node(node).Drain(ctx)
}

// TestStepsBeginDuringDrain drains a node for 405 s. So steps begin for 100 s, if an older one still runs, and are cut after 200 s.
func TestStepsBeginDuringDrain(t *testing.T) {
	for long, want := range map[time.Duration]struct{ begun, cut int64 }{
		50 * time.Second: {begun: 1 + 7}, 150 * time.Second: {begun: 1 + 13}, 250 * time.Second: {begun: 1 + 13, cut: 1},
	} {
		t.Run(long.String(), func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				h := startHomes(t, 1, cajun.WithProcessReplay(false))
				h.work(0, "long", long)
				h.work(0, "short", 8*time.Second)
				time.Sleep(time.Second)
				if err := h.drain(0, 405*time.Second); err != nil {
					t.Fatal(err)
				}
				if begun, cut := h.begun.Load(), h.cut.Load(); begun != want.begun*homeCount || cut != want.cut*homeCount {
					t.Errorf("%d steps have begun and %d were cut, want %+v in each of %d homes", begun, cut, want, homeCount)
				}
			})
		})
	}
}
