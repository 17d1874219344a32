package bench

import (
	"context"
	"fmt"
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun"
	benchv1 "github.com/cajun-go/cajun/bench/gen/bench/v1"
	"github.com/cajun-go/cajun/bench/gen/bench/v1/benchv1cajun"
)

// credit is how many cents a wallet may owe. Each payment checks it.
const credit = 1 << 40

// wallet is the actor of BenchmarkOverload. Its state never becomes empty, because it lists its payments.
type wallet struct {
	self       *cajun.Self
	state      *benchv1.WalletState
	goroutines *goroutinePeak
}

func (w *wallet) Pay(ctx context.Context, p *benchv1.Payment) (*benchv1.Receipt, error) {
	if w.state.Cents-1 < -credit {
		return nil, errNoMoney
	}
	proof := compute(p)
	w.state.Cents, w.state.Paid, w.state.Note = w.state.Cents-1, append(w.state.Paid, p.GetId()), p.GetNote()
	if _, err := benchv1cajun.NewWalletPid(w.self, p.GetTo()).Receive(ctx, p); err != nil {
		return nil, err
	}
	return &benchv1.Receipt{Proof: proof}, nil
}

func (w *wallet) Receive(_ context.Context, p *benchv1.Payment) (*benchv1.Receipt, error) {
	w.state.Cents, w.state.Note = w.state.Cents+1, p.GetNote()
	return &benchv1.Receipt{}, nil
}

func (w *wallet) Peak(context.Context, *benchv1.PeakRequest) (*benchv1.PeakReply, error) {
	return &benchv1.PeakReply{Goroutines: w.goroutines.take()}, nil
}

// compute keeps a processor busy. It counts rounds and not time, because a handler that waits for a processor does no work.
//
//go:noinline
func compute(p *benchv1.Payment) uint64 {
	x := uint64(p.GetId())
	for range p.GetRounds() {
		x ^= x << 13
		x ^= x >> 7
		x ^= x << 17
	}
	return x
}

// audit checks the stored wallets: no money is lost, each acknowledged payment is stored, no undone payment is, and none is twice.
func audit(calls []call, wallets []*benchv1.WalletState) error {
	var sum int64
	stored := make(map[int64]int)
	for _, w := range wallets {
		sum += w.GetCents()
		for _, id := range w.GetPaid() {
			stored[id]++
		}
	}
	if sum != 0 {
		return fmt.Errorf("the wallets have %d cents together, want 0", sum)
	}
	for _, c := range calls {
		if n := stored[c.id]; n > 1 || (c.err == nil && n == 0) || (c.err != nil && c.undone && n > 0) {
			return fmt.Errorf("payment %d is stored %d times, but its call returned: %v", c.id, n, c.err)
		}
	}
	return nil
}

// goroutinePeak is the highest number of goroutines in this process.
type goroutinePeak struct{ most atomic.Int64 }

// watchGoroutines counts the goroutines until stop is called.
func watchGoroutines() (p *goroutinePeak, stop func()) {
	p = new(goroutinePeak)
	ctx, cancel := context.WithCancel(context.Background())
	var watcher sync.WaitGroup
	watcher.Go(func() {
		for tick := time.Tick(10 * time.Millisecond); ctx.Err() == nil; <-tick {
			if n := int64(runtime.NumGoroutine()); n > p.most.Load() {
				p.most.Store(n)
			}
		}
	})
	return p, func() { cancel(); watcher.Wait() }
}

// take returns the peak since the last call.
func (p *goroutinePeak) take() int64 { return p.most.Swap(0) }
