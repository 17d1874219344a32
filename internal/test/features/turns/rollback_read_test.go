package turns

import (
	"context"
	"fmt"
	"runtime"
	"strings"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

func (w *tallies) read(key, words string) {
	_, _ = w.sneak.Call(w.TB.Context(), w.pid(key), wrapperspb.String(words))
}

// TestChangeOfReadIsNeverStored lets a read change a large state, and then goes each way on which the actor stores something.
func TestChangeOfReadIsNeverStored(t *testing.T) {
	for name, next := range map[string]func(context.Context, *tallies){
		"write":        func(_ context.Context, w *tallies) { w.expect("a", "x count:forbidden", "0") },
		"failed write": func(_ context.Context, w *tallies) { w.expect("a", "x fail", "refused") },
		"failed read":  func(_ context.Context, w *tallies) { w.read("a", "forbidden fail"); w.expect("a", "x count:x", "1") },
		"called actor": func(_ context.Context, w *tallies) { w.expect("b", "call:a:x,sum count:x", "0") },
		"message": func(_ context.Context, w *tallies) {
			w.expect("b", "tell:a:x,sum count:x", "0")
			w.Advance(time.Second)
		},
		"Atomically": func(ctx context.Context, w *tallies) {
			if err := cajun.Atomically(ctx, w.Client(), func(ctx context.Context) error { return w.call(ctx, "a", "x sum") }); err != nil {
				w.Error(err)
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			bubble.Test(t, func(t *testing.T) {
				log := new(harness.Log)
				w := startTallies(t, 1, plainTally, asInProduction(), log.Option())
				w.expect("a", "pad:100 count:x", "0")
				w.read("a", "forbidden sum")
				next(t.Context(), w)
				if lines := linesWith(log, "a NO_SIDE_EFFECTS method changed"); len(lines) == 0 || !strings.Contains(lines[0], "method=Sneak") {
					t.Errorf("the log has %q", lines)
				}
				w.Advance(time.Second)
				w.Crash(0)
				w.expect("a", "count:forbidden", "0")
			})
		})
	}
}

// TestChangeOfReadEndsWithItsInstance has the ways on which nothing compares the state, because it is dropped.
func TestChangeOfReadEndsWithItsInstance(t *testing.T) {
	for name, end := range map[string]func(context.Context, *tallies){
		"passivation": func(context.Context, *tallies) { harness.Pass(5 * time.Minute) },
		"deletion": func(ctx context.Context, w *tallies) {
			if _, err := extend.Engine(w.Client()).Admin().DeleteActor(ctx, &adminv1.DeleteActorRequest{Kind: w.kind.Name, Key: "a"}); err != nil {
				w.Error(err)
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			bubble.Test(t, func(t *testing.T) {
				w := startTallies(t, 1, plainTally, asInProduction())
				w.expect("a", "pad:100 count:x", "0")
				w.read("a", "forbidden sum")
				end(t.Context(), w)
				w.Advance(time.Second)
				w.Crash(0)
				w.expect("a", "count:forbidden", "0")
			})
		})
	}
}

func TestChangeOfReadBetweenWritesOfTransaction(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		w := startTallies(t, 1, plainTally, asInProduction())
		w.expect("a", "pad:100 count:x", "0")
		w.expect("b", "call:a:x,sum ask:a:forbidden,sum call:a:x,sum count:x", "0")
		w.Crash(0)
		w.expect("a", "count:forbidden", "0")
	})
}

func TestReadThatHasChangedIsComparedFromThenOn(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		w := startTallies(t, 1, plainTally, asInProduction())
		w.expect("a", "pad:100 count:x", "0")
		w.expect("b", "pad:100 count:x", "0")
		w.read("a", "forbidden sum")
		w.expect("a", "x count:forbidden", "0")

		for _, key := range []string{"a", "b"} {
			_, err := w.sneak.Call(t.Context(), w.pid(key), wrapperspb.String("forbidden sum"))
			if connect.CodeOf(err) != connect.CodeFailedPrecondition {
				t.Errorf("the read of %s returns %v", key, err)
			}
		}
	})
}

// TestReadDetachesAlias checks that writes through an alias are stored, although a read has taken its memory out of the state.
func TestReadDetachesAlias(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		w := startTallies(t, 1, plainTally, asInProduction())
		w.expect("a", "pad:100 x raise:x count:x", "2")
		w.read("a", "x sum")
		w.expect("a", "raise:x count:x", "3")
	})
}

func TestCajuntestFindsChangeOfReadAtOnce(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		w := startTallies(t, 1, plainTally)
		w.expect("a", "pad:100 count:x", "0")
		_, err := w.sneak.Call(t.Context(), w.pid("a"), wrapperspb.String("forbidden sum"))
		if connect.CodeOf(err) != connect.CodeFailedPrecondition {
			t.Errorf("the read returns %v", err)
		}
	})
}

// TestReadDoesNotEncode counts the bytes that reads of a state of 200 KB allocate. Each encoding or decoding would show in them.
func TestReadDoesNotEncode(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		w := startTallies(t, 2, aliasing, asInProduction())
		w.expect("a", "pad:2000 count:x", "0")
		reads := map[string]func(){
			"read":                   func() { w.read("a", "sum") },
			"failed read":            func() { w.read("a", "fail") },
			"read that calls a read": func() { w.read("a", "ask:b:sum sum") },
		}
		for i := range 4 { // on both nodes
			root := fmt.Sprint("root-", i)
			reads["read in a transaction of "+root] = func() { _ = w.call(t.Context(), root, "x ask:a:sum sum") }
			reads["failed read in a transaction of "+root] = func() { _ = w.call(t.Context(), root, "ask:a:fail") }
		}
		for name, read := range reads {
			const runs = 20
			var before, after runtime.MemStats
			read()
			runtime.ReadMemStats(&before)
			for range runs {
				read()
			}
			runtime.ReadMemStats(&after)
			if each := (after.TotalAlloc - before.TotalAlloc) / runs; each > 100_000 {
				t.Errorf("%s: %d bytes", name, each)
			}
		}
	})
}

func TestGrownStateIsLoggedOnce(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		log := new(harness.Log)
		w := startTallies(t, 1, plainTally, log.Option(), cajun.WithLoggedKeys())
		w.expect("secret", "pad:500 count:x", "0")
		if lines := linesWith(log, "collection"); len(lines) > 0 {
			t.Errorf("below 64 KiB, the log has %q", lines)
		}
		w.expect("secret", "pad:700 count:x", "0")
		w.expect("secret", "pad:800 count:x", "0")
		w.expect("other", "pad:800 count:x", "0")
		lines := linesWith(log, "belongs in a collection")
		if len(lines) != 1 || !strings.Contains(lines[0], "kind=test.Tally field=fields ") || strings.Contains(lines[0], "secret") {
			t.Errorf("the log has %q", lines)
		}
	})
}

// BenchmarkRead reads one number of a state with entries of about 100 bytes. The variant compared is what cajuntest does.
func BenchmarkRead(b *testing.B) {
	harness.UseDefaultCollector(b)
	for _, size := range []int{100, 100_000, 700_000} {
		for _, variant := range []string{"production", "compared"} {
			b.Run(fmt.Sprintf("%dB/%s", size, variant), func(b *testing.B) {
				w := startTallies(b, 1, plainTally, map[string]cajun.Option{"production": asInProduction(), "compared": cajun.Options()}[variant])
				w.expect("a", fmt.Sprintf("pad:%d count:x", size/100), "0")
				pid := cajun.NewPid(w.Node(0), w.kind, "a")
				req := wrapperspb.String("count:x")
				b.ReportAllocs()
				for b.Loop() {
					if _, err := w.sneak.Call(b.Context(), pid, req); err != nil {
						b.Fatal(err)
					}
				}
			})
		}
	}
}
