// Package memory checks nodes near their memory limits: the rules in fake time, and child processes with real limits. It
// contains only tests.
package memory

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/runtime/actor/memory"
	"github.com/cajun-go/cajun/runtime/engine"
)

const mib = 1 << 20

type (
	number = wrapperspb.Int64Value
	text   = wrapperspb.StringValue
)

// heap is the memory of a process in fake time. It has a limit of 100 MiB, and collects its garbage at twice the live heap.
type heap struct {
	mu      sync.Mutex
	reading memory.Reading
	// live is the size of the data that the program can reach, and peak its maximum. forced counts the calls of Collect.
	live, peak int64
	forced     int
	// held has the blocks that become garbage when their contexts end. left lists the keys of the blocks that have become garbage.
	held []*block
	left []string
}

// block is the part of the heap that an instance of an actor takes. The heap's lock guards its size.
type block struct {
	key  string
	size int64
	// instance is the context with which a held block ends.
	instance context.Context
}

func (h *heap) Read() (r memory.Reading) {
	h.change(func() { r = h.reading })
	return r
}

func (h *heap) Collect(bool) {
	h.change(func() { h.forced++; h.collect() })
}

func (h *heap) collect() {
	h.reading.Cycles++
	h.reading.Live = h.live
	h.reading.Heap = h.live
}

// change runs f with the lock. It first frees the blocks of the instances that have ended: with context.AfterFunc, the node could
// measure its memory before.
func (h *heap) change(f func()) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.held = slices.DeleteFunc(h.held, func(b *block) bool {
		hasEnded := b.instance.Err() != nil
		if hasEnded {
			h.free(b)
		}
		return hasEnded
	})
	f()
}

// allocate adds live data. A negative size makes garbage of them.
func (h *heap) allocate(size int64) {
	h.change(func() { h.addLive(size) })
}

// hold allocates a block for as long as an instance lasts.
func (h *heap) hold(self *cajun.Self, size int64) *block {
	b := &block{key: self.Key(), instance: self.Context()}
	h.grow(b, size)
	h.change(func() { h.held = append(h.held, b) })
	return b
}

// grow adds to the size of a block.
func (h *heap) grow(b *block, size int64) {
	h.change(func() {
		b.size += size
		h.addLive(size)
	})
}

// free makes garbage of a block. The caller holds the lock.
func (h *heap) free(b *block) {
	h.addLive(-b.size)
	h.left = append(h.left, b.key)
}

// addLive is allocate for a caller that holds the lock.
func (h *heap) addLive(size int64) {
	h.live, h.reading.Allocated = h.live+size, h.reading.Allocated+max(0, size)
	h.peak, h.reading.Heap = max(h.peak, h.live), h.reading.Heap+max(0, size)
	if r := h.reading; r.Heap > 2*r.Live || (r.GoLimit > 0 && r.Heap > r.GoLimit) {
		h.collect()
	}
}

// kind is a kind of cells with its methods.
type kind struct {
	*cajun.Kind
	// add adds 1, and returns the sum. Its request is a script: see cell.add. join does the same in a transaction.
	add, join     *cajun.Method[*text, *number]
	note, process *cajun.OneWay[*text]
	watch         *cajun.Stream[*text, *number]
}

func newKind(name string) *kind {
	k := &cajun.Kind{Name: name, Shards: 4, IdleTimeout: 24 * time.Hour}
	once := cajun.MethodOptions{Delivery: cajun.ExactlyOnce, Retry: guarantee.RetryPolicy{MaxAttempts: 1}}
	return &kind{k, cajun.NewMethod[*text, *number](k, "Add", cajun.MethodOptions{}),
		cajun.NewMethod[*text, *number](k, "Join", cajun.MethodOptions{Delivery: cajun.ExactlyOnce}), cajun.NewOneWay[*text](k, "Note", once),
		cajun.NewOneWay[*text](k, "Process", once), cajun.NewStream[*text, *number](k, "Watch", cajun.MethodOptions{})}
}

// cells is a node with two kinds with a state, and one without.
type cells struct {
	*harness.World
	*heap
	node                    *cajun.Node
	stored, other, unstored *kind
	// size is the size of new cells, and leaving how long OnPassivate of those without a state takes.
	size    int64
	leaving time.Duration
	// spawnError keeps new cells from being created. The heap's lock guards it.
	spawnError error
}

// withCells runs a test in fake time, with a heap under GOMEMLIMIT. Its node has no neutral options.
func withCells(t *testing.T, test func(*testing.T, *cells), opts ...cajun.Option) {
	harness.FakeTime(t, func(t *testing.T) {
		w := &cells{heap: &heap{reading: memory.Reading{GoLimit: 100 * mib, Percent: 100}}, size: mib,
			stored: newKind("test.v1.Stored"), other: newKind("test.v1.Other"), unstored: newKind("test.v1.Unstored")}
		w.World = &harness.World{TB: t, Cluster: cajuntest.Start(t, 1, w.hosts(), cajun.WithLeaseTTL(time.Hour), cajun.Options(opts...))}
		w.node = w.Node(0)
		test(t, w)
	})
}

// hosts returns the options of a node with the cells.
func (w *cells) hosts() cajun.Option {
	spawn := func(self *cajun.Self, sum *number) (_ *cell, err error) {
		w.change(func() { err = w.spawnError })
		if err != nil {
			return nil, err
		}
		return &cell{w, self, sum, w.hold(self, w.size)}, nil
	}
	spawnUnstored := func(self *cajun.Self) (_ unstoredCell, err error) {
		w.change(func() { err = w.spawnError })
		if err != nil {
			return unstoredCell{}, err
		}
		b := &block{key: self.Key()}
		w.grow(b, w.size)
		return unstoredCell{&cell{w, self, new(number), b}}, nil
	}
	return cajun.Options(extend.WithConfig(func(c *engine.Config) error {
		c.Gauge = w.heap
		c.HandlerReplay = nil
		return nil
	}),
		cajun.HostWithState(w.stored.Kind, spawn, append(handlersOf[*cell](w.stored), cajun.HandleProcess(w.stored.process, addLater))...),
		cajun.HostWithState(w.other.Kind, spawn, append(handlersOf[*cell](w.other), cajun.HandleProcess(w.other.process, addLater))...),
		cajun.Host(w.unstored.Kind, spawnUnstored, handlersOf[unstoredCell](w.unstored)...))
}

// anyCell is a cell with or without a state.
type anyCell interface {
	add(context.Context, *text) (*number, error)
	note(context.Context, *text) error
	watch(context.Context, *text) (iter.Seq2[*number, error], error)
}

func handlersOf[C anyCell](k *kind) []cajun.Handler[C] {
	return []cajun.Handler[C]{cajun.Handle(k.add, C.add), cajun.HandleOneWay(k.note, C.note), cajun.Handle(k.join, C.add),
		cajun.HandleStream(k.watch, C.watch)}
}

// cell is an actor that takes a part of the heap.
type cell struct {
	w     *cells
	self  *cajun.Self
	sum   *number
	block *block
}

// unstoredCell is a cell without a state. It keeps its block until the end of OnPassivate.
type unstoredCell struct{ *cell }

func (c unstoredCell) OnPassivate(context.Context) error {
	<-time.After(c.w.leaving)
	c.w.change(func() { c.w.free(c.block) })
	return nil
}

// add runs a script: "grow", "litter", "wait DURATION", "call KEY", or "send KEY SCRIPT".
func (c *cell) add(ctx context.Context, script *text) (_ *number, err error) {
	c.sum.Value++
	verb, rest, _ := strings.Cut(script.GetValue(), " ")
	key, next, _ := strings.Cut(rest, " ")
	switch k := c.w.stored; verb {
	case "grow":
		c.w.grow(c.block, mib)
	case "litter":
		c.w.change(func() { c.w.reading.Allocated += mib })
	case "wait":
		d, _ := time.ParseDuration(key)
		<-time.After(d)
	case "call":
		_, err = k.add.Call(ctx, cajun.NewPid(c.self, k.Kind, key), wrapperspb.String(next))
	case "send":
		err = k.note.Send(ctx, cajun.NewPid(c.self, k.Kind, key), wrapperspb.String(next))
	}
	return c.sum, err
}

func (c *cell) note(ctx context.Context, script *text) error {
	_, err := c.add(ctx, script)
	return err
}

func (c *cell) watch(ctx context.Context, _ *text) (iter.Seq2[*number, error], error) {
	return func(func(*number, error) bool) { <-ctx.Done() }, nil
}

// addLater is a process that runs a script after ten seconds.
func addLater(p *cajun.Process[*cell], script *text) error {
	p.Sleep("sleep", 10*time.Second)
	return p.Turn("add", func(ctx context.Context, c *cell) error { return c.note(ctx, script) })
}

func (w *cells) pid(k *kind, key any) cajun.Pid { return cajun.NewPid(w.node, k.Kind, fmt.Sprint(key)) }

func (w *cells) try(ctx context.Context, k *kind, key any, script string) (int64, error) {
	sum, err := k.add.Call(ctx, w.pid(k, key), wrapperspb.String(script))
	return sum.GetValue(), err
}

// add calls a cell, and checks its new sum.
func (w *cells) add(k *kind, key any, script string, want int64) {
	w.Helper()
	if sum, err := w.try(w.TB.Context(), k, key, script); err != nil || sum != want {
		w.Errorf("the cell %v of %s has the sum %d and the error %v, want %d", key, k.Name, sum, err, want)
	}
}

// fill opens streams of new cells until the node refuses one. It returns the refusal, and a function that ends the streams.
func (w *cells) fill() (leave func(), refusal error) {
	w.Helper()
	ctx, leave := context.WithCancel(w.TB.Context())
	w.Cleanup(leave)
	for i := range 200 {
		if _, err := w.other.watch.Open(ctx, w.pid(w.other, fmt.Sprint("held", i)), new(text)); errors.Is(err, cajun.ErrMemoryFull) {
			return leave, err
		} else if err != nil {
			w.Fatal(err)
		}
	}
	w.Fatal("the node has taken twice its limit")
	return nil, nil
}

// gone returns the keys of the cells that have left memory so far.
func (w *cells) gone() (keys []string) {
	w.change(func() { keys = slices.Clone(w.left) })
	return keys
}

// wantPeak checks the largest live heap so far.
func (w *cells) wantPeak(most int64) {
	w.Helper()
	w.change(func() {
		if w.peak > most {
			w.Errorf("the live heap had %d MiB, want at most %d", w.peak/mib, most/mib)
		}
	})
}

// metric returns the sum of the series of a metric.
func (w *cells) metric(name string) (sum float64) {
	w.Helper()
	var all strings.Builder
	w.Must(w.node.WriteMetrics(&all))
	for line := range strings.Lines(all.String()) {
		if fields := strings.Fields(line); strings.HasPrefix(line, name) {
			value, _ := strconv.ParseFloat(fields[len(fields)-1], 64)
			sum += value
		}
	}
	return sum
}
