package tpcc

import (
	"context"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
)

// floodTimeout is the time of a transaction in a flood, from its planned arrival.
const floodTimeout = time.Second

// goodput counts the transactions of a flood that have succeeded in time, after its first floodTimeout and before its end.
type goodput struct{ Transactions, Orders int64 }

// flood starts so many transactions per second, whatever the replies do. The terminals share the processors with the system, so they
// reuse their inputs, and their goroutines as the connections of a server do.
func flood(ctx context.Context, s system, scale Scale, warehouses []int32, rate float64, length time.Duration) (sum tally, good goodput) {
	inputs := make([]proto.Message, 1<<14)
	r := newDice(scale, rand.Uint64())
	for i := range inputs {
		inputs[i] = r.nextInput(warehouses[i%len(warehouses)])
	}
	var mu sync.Mutex
	began := time.Now()
	due := func(i int) time.Time { return began.Add(time.Duration(float64(i) / rate * float64(time.Second))) }
	arrive := func(i int) {
		ctx, cancel := context.WithDeadline(ctx, due(i).Add(floodTimeout))
		defer cancel()
		_, done, err := transact(ctx, s, inputs[i%len(inputs)])
		if err != nil {
			if outcome := cajun.OutcomeOf(err); outcome == guarantee.NotExecuted || outcome == guarantee.NotCommitted {
				return
			}
			done = tally{Unknown: 1}
		}
		at := time.Since(began)
		mu.Lock()
		defer mu.Unlock()
		sum.add(done)
		if time.Since(due(i)) < floodTimeout && at >= floodTimeout && at < length {
			good = goodput{good.Transactions + done.Transactions, good.Orders + done.Orders}
		}
	}
	var terminals sync.WaitGroup
	const maxIdle = 512 // the garbage collector reads their stacks
	var waiting atomic.Int32
	idle := make(chan int)
	for i := range int(rate * length.Seconds()) {
		if wait := time.Until(due(i)); wait > 0 {
			time.Sleep(max(wait, time.Millisecond))
		}
		select {
		case idle <- i:
		default:
			terminals.Go(func() {
				for i, more := i, true; more; waiting.Add(-1) {
					arrive(i)
					more = waiting.Add(1) <= maxIdle
					if more {
						i, more = <-idle
					}
				}
			})
		}
	}
	close(idle)
	terminals.Wait()
	return sum, good
}
