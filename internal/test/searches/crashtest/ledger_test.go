//go:build slow && unix

package crashtest

import (
	"context"
	"fmt"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/cajun-go/cajun"
	greeterv1 "github.com/cajun-go/cajun/examples/gen/greeter/v1"
	"github.com/cajun-go/cajun/guarantee"
)

var levels = [...]guarantee.Level{guarantee.AtMostOnce, guarantee.AtLeastOnce, guarantee.ExactlyOnce}

// Every actor gets callsPerActor calls. The n-th call adds 16 to the power of n to the counter. So
// each hexadecimal digit of the counter shows how often one call took effect.
const (
	callsPerActor = 16
	digitBits     = 4
)

// ledger makes concurrent calls at all levels, and records their results.
type ledger struct {
	c *cluster
	// width is the number of actors per level that are called in turn.
	width int

	next atomic.Int64
	stop chan struct{}
	work sync.WaitGroup

	mu    sync.Mutex
	books map[string]*[callsPerActor]callResult
	level map[string]guarantee.Level
	count map[string]int // by level and result
	errs  []string
}

// callResult is the result of one call.
type callResult uint8

const (
	nothing callResult = iota // the call was not made
	done
	undone // the call was not executed or not stored
	unknown
)

// begin starts callers that make calls until end.
func begin(c *cluster, callers, width int) *ledger {
	l := &ledger{c: c, width: width, stop: make(chan struct{}),
		books: make(map[string]*[callsPerActor]callResult), level: make(map[string]guarantee.Level), count: make(map[string]int)}
	for range callers {
		l.work.Go(func() {
			for {
				select {
				case <-l.stop:
					return
				default:
					l.call(c.t.Context(), int(l.next.Add(1)-1))
				}
			}
		})
	}
	return l
}

// made returns the number of calls that were started.
func (l *ledger) made() int64 { return l.next.Load() }

// call makes the n-th call.
func (l *ledger) call(ctx context.Context, n int) {
	level := levels[n%len(levels)]
	n /= len(levels)
	actor := n % l.width
	digit := n / l.width
	key := fmt.Sprintf("%v-%d-%d", level, digit/callsPerActor, actor)
	digit %= callsPerActor
	_, err := l.c.greet(ctx, level, key, strconv.FormatUint(1<<(digit*digitBits), 10))
	what := done
	if err != nil {
		switch cajun.OutcomeOf(err) {
		case guarantee.NotExecuted, guarantee.NotCommitted:
			what = undone
		default:
			what = unknown
		}
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.books[key] == nil {
		l.books[key], l.level[key] = new([callsPerActor]callResult), level
	}
	l.books[key][digit] = what
	l.count[fmt.Sprintf("%v %s", level, []string{"", "done", "undone", "unknown"}[what])]++
	if err != nil && (level > guarantee.AtMostOnce || what == undone) && len(l.errs) < 5 {
		l.errs = append(l.errs, fmt.Sprintf("%v %s: %v: %v", level, key, cajun.OutcomeOf(err), err))
	}
}

// end stops the callers and waits for their last calls.
func (l *ledger) end() {
	close(l.stop)
	l.work.Wait()
}

// audit compares the results of the calls with the counters of the actors.
func (l *ledger) audit(t testing.TB) {
	t.Helper()
	keys := make(chan string)
	var readers sync.WaitGroup
	for range 16 {
		readers.Go(func() {
			for key := range keys {
				tally := l.c.tally(key)
				for digit, what := range l.books[key] {
					if wrong := check(l.level[key], what, ran(tally, l.level[key], digit)); wrong != "" {
						t.Errorf("call %d of %s: %s", digit, key, wrong)
					}
				}
			}
		})
	}
	for key := range l.books {
		keys <- key
	}
	close(keys)
	readers.Wait()
	t.Logf("%d calls of %d actors: %v", l.made(), len(l.books), l.count)
}

// checkAnswered fails the test if calls failed that the runtime must retry. AT_MOST_ONCE calls may
// only fail when a node crashes.
func (l *ledger) checkAnswered(t testing.TB, alsoAtMostOnce bool) {
	t.Helper()
	for _, level := range levels {
		if level == guarantee.AtMostOnce && !alsoAtMostOnce {
			continue
		}
		failed := l.count[fmt.Sprintf("%v undone", level)] + l.count[fmt.Sprintf("%v unknown", level)]
		if failed > 0 {
			t.Errorf("%d calls at %v failed; the first failures were %q", failed, level, l.errs)
		}
	}
}

// ran returns how often a call took effect.
func ran(tally *greeterv1.TallyResponse, level guarantee.Level, digit int) uint64 {
	marks := tally.GetAtMostOnce()
	switch level {
	case guarantee.AtLeastOnce:
		marks = tally.GetAtLeastOnce()
	case guarantee.ExactlyOnce:
		marks = tally.GetExactlyOnce()
	}
	return marks >> (digit * digitBits) & (1<<digitBits - 1)
}

// check returns a description of a broken delivery guarantee, or "".
func check(level guarantee.Level, what callResult, ran uint64) string {
	switch {
	case (what == nothing || what == undone) && ran > 0:
		return fmt.Sprintf("the call took effect %d times, but its error excluded that", ran)
	case what == done && ran == 0:
		return "the call was acknowledged, but its effect is lost"
	case level != guarantee.AtLeastOnce && ran > 1:
		return fmt.Sprintf("the %v call took effect %d times", level, ran)
	}
	return ""
}

// TestCheck ensures that the audit can fail.
func TestCheck(t *testing.T) {
	for _, c := range []struct {
		level guarantee.Level
		what  callResult
		ran   uint64
		fine  bool
	}{
		{guarantee.AtMostOnce, done, 1, true},
		{guarantee.AtMostOnce, done, 0, false},
		{guarantee.AtMostOnce, done, 2, false},
		{guarantee.AtMostOnce, unknown, 0, true},
		{guarantee.AtMostOnce, unknown, 1, true},
		{guarantee.AtMostOnce, unknown, 2, false},
		{guarantee.AtMostOnce, undone, 1, false},
		{guarantee.AtLeastOnce, done, 3, true},
		{guarantee.AtLeastOnce, done, 0, false},
		{guarantee.AtLeastOnce, undone, 1, false},
		{guarantee.ExactlyOnce, done, 1, true},
		{guarantee.ExactlyOnce, done, 0, false},
		{guarantee.ExactlyOnce, done, 2, false},
		{guarantee.ExactlyOnce, unknown, 2, false},
		{guarantee.ExactlyOnce, nothing, 1, false},
	} {
		if got := check(c.level, c.what, c.ran); (got == "") != c.fine {
			t.Errorf("check(%v, %v, %d) = %q", c.level, c.what, c.ran, got)
		}
	}
}
