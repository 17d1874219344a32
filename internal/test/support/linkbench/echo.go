//go:build unix

package linkbench

import (
	"fmt"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/cajun-go/cajun/link"
)

// Measure makes b.N calls from several goroutines. It also reports the CPU time per call, which is more reliable on a busy
// machine than the elapsed time.
func Measure(b *testing.B, callers int, call func(caller int) error) {
	if err := call(0); err != nil {
		b.Fatal(err)
	}
	b.ReportAllocs()
	b.ResetTimer()
	before := cpuTime(b)
	var wg sync.WaitGroup
	for c := range callers {
		wg.Go(func() {
			for i := c; i < b.N; i += callers {
				if err := call(c); err != nil {
					b.Error(err)
					return
				}
			}
		})
	}
	wg.Wait()
	b.StopTimer()
	b.ReportMetric(float64(cpuTime(b)-before)/float64(b.N), "cpu-ns/call")
	b.ReportMetric(float64(b.N)/b.Elapsed().Seconds(), "calls/s")
}

// cpuTime returns the CPU time that this process has used.
func cpuTime(b *testing.B) time.Duration {
	var usage syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &usage); err != nil {
		b.Fatal(err)
	}
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}

// Requests returns one request per caller.
func Requests(callers int) []link.Request {
	rs := make([]link.Request, callers)
	for i := range rs {
		rs[i] = link.Request{
			ID: uint64(i + 1), Kind: "bank.v1.Account", Key: fmt.Sprintf("account-%d", i), Method: "Deposit",
			Shard: uint32(i), Epoch: 7, Payload: make([]byte, 32),
		}
	}
	return rs
}
