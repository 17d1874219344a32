//go:build slow && unix

package update

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/released"
	"github.com/cajun-go/cajun/internal/test/released/update/renamer/till"
)

// TestRenameUnderLoad replaces two nodes of the newest release by nodes of this version in which the package and all methods have other names,
// and goes back. One node is killed. Callers use both names in turn. No call may fail, and all work must have its effect once and in order.
func TestRenameUnderLoad(t *testing.T) {
	version := released.Newest(t).Version
	beside(t, version, func(t *testing.T) {
		s := newPostgres(t).keepVersion()
		old := compile(t, version, renamer)
		next := compile(t, present, renamer)
		nodes := []*process{s.launch(old, "old-0"), s.launch(old, "old-1")}
		client := s.node(cajun.WithClientOnly())
		ctx, stop := context.WithCancel(t.Context())
		var load sync.WaitGroup
		defer load.Wait()
		defer stop()
		rounds := make([]atomic.Int64, 4)
		for i := range rounds {
			load.Go(func() {
				for n := int64(1); pause(ctx, 10*time.Millisecond); n++ {
					if err := visitTills(t.Context(), client, i, n); err != nil {
						t.Errorf("round %d: %v", n, err)
						return
					}
					rounds[i].Store(n)
				}
			})
		}
		for step, args := range [][]string{{"-renamed"}, {"-renamed"}, nil, nil} {
			from := rounds[0].Load()
			awaitTrue(t, "further calls", func() bool { return rounds[0].Load() > from+10 })
			binary := old
			replaced := nodes[step%2]
			if args != nil {
				binary = next
			}
			nodes[step%2] = s.launch(binary, fmt.Sprint("node-", step), args...)
			if step == 2 {
				_ = replaced.cmd.Process.Kill()
			} else {
				replaced.terminate()
			}
		}
		stop()
		load.Wait()

		k := till.New(false)
		for i := range rounds {
			for _, key := range []string{"add", "ring", "book", "collect"} {
				awaitTrue(t, fmt.Sprint("the work of ", key, i), func() bool {
					sum, err := k.Add.Call(t.Context(), cajun.NewPid(client, k.Kind, fmt.Sprint(key, i)), new(till.Number))
					if err != nil || sum.GetValue() < 0 || sum.GetValue() > rounds[i].Load() {
						t.Fatalf("%s%d has %v after %d rounds: %v", key, i, sum, rounds[i].Load(), err)
					}
					return sum.GetValue() == rounds[i].Load()
				})
			}
		}
	})
}

// visitTills makes the n-th round of calls. It repeats an earlier idempotency key with the other name.
func visitTills(ctx context.Context, from *cajun.Node, caller int, n int64) error {
	k := till.New(n%2 == 0)
	one := &till.Number{Value: 1}
	pid := func(key string) cajun.Pid { return cajun.NewPid(from, k.Kind, fmt.Sprint(key, caller)) }
	for _, key := range []int64{n, max(n-5, 1)} {
		if sum, err := k.Add.Call(cajun.WithIdempotencyKey(ctx, fmt.Sprint(key)), pid("add"), one); err != nil || sum.GetValue() != key {
			return errors.Join(err, fmt.Errorf("the key %d returns %v", key, sum))
		}
	}
	ring := func(ctx context.Context, n *till.Number) error { return k.Ring.Send(ctx, pid("ring"), n) }
	return errors.Join(k.Book.Send(ctx, pid("book"), &till.Number{Value: n}), k.Collect.Send(ctx, pid("collect"), one),
		cajun.Schedule(ctx, ring, one, cajun.Timer{Name: fmt.Sprint(n), After: 500 * time.Millisecond}))
}

func awaitTrue(t *testing.T, what string, isTrue func() bool) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	for !isTrue() {
		if t.Failed() || !pause(ctx, 10*time.Millisecond) {
			t.Fatalf("the test has waited in vain for %s", what)
		}
	}
}
