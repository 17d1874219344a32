package rollback

import (
	"bytes"
	"context"
	"fmt"
	"log/slog"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/runtime/engine"
)

// asInProduction takes back that cajuntest compares the state after each read.
func asInProduction() cajun.Option {
	return extend.WithConfig(func(c *engine.Config) error { c.ComparesReads = false; return nil })
}

// book is the log of a cluster.
type book struct {
	mu   sync.Mutex
	text bytes.Buffer
}

func (b *book) Write(p []byte) (int, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.text.Write(p)
}

func (b *book) option() cajun.Option { return cajun.WithLogger(slog.New(slog.NewTextHandler(b, nil))) }

func (b *book) lines(with string) (found []string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for line := range strings.Lines(b.text.String()) {
		if strings.Contains(line, with) {
			found = append(found, line)
		}
	}
	return found
}

func (s *shop) read(key, words string) {
	_, _ = s.sneak.Call(s.t.Context(), s.pid(key), wrapperspb.String(words))
}

// telling tells the actor b what it has when it leaves memory.
type telling struct{ tally }

func (a *telling) OnPassivate(ctx context.Context) error {
	if a.state.Fields["forbidden"] == nil {
		return nil
	}
	return a.shop.tell.Send(ctx, cajun.NewPid(a.self, a.shop.kind, "b"), wrapperspb.String("forbidden"))
}

// TestChangeOfReadIsNeverStored lets a read change a large state, and then goes each way on which the actor stores something.
func TestChangeOfReadIsNeverStored(t *testing.T) {
	for name, next := range map[string]func(context.Context, *shop){
		"write":        func(_ context.Context, s *shop) { s.expect("a", "x count:forbidden", "0") },
		"failed write": func(_ context.Context, s *shop) { s.expect("a", "x fail", "refused") },
		"failed read":  func(_ context.Context, s *shop) { s.read("a", "forbidden fail"); s.expect("a", "x count:x", "1") },
		"called actor": func(_ context.Context, s *shop) { s.expect("b", "call:a:x,sum count:x", "0") },
		"message":      func(_ context.Context, s *shop) { s.expect("b", "tell:a:x,sum count:x", "0"); s.Advance(time.Second) },
		"Atomically": func(ctx context.Context, s *shop) {
			if err := cajun.Atomically(ctx, s.Client(), func(ctx context.Context) error { return s.call(ctx, "a", "x sum") }); err != nil {
				s.t.Error(err)
			}
		},
		"passivation": func(_ context.Context, s *shop) { time.Sleep(5 * time.Minute) },
		"deletion": func(ctx context.Context, s *shop) {
			if _, err := extend.Engine(s.Client()).Admin().DeleteActor(ctx, &adminv1.DeleteActorRequest{Kind: s.kind.Name, Key: "a"}); err != nil {
				s.t.Error(err)
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			bubble.Test(t, func(t *testing.T) {
				log := new(book)
				s := open(t, 1, func(*telling) {}, asInProduction(), log.option())
				s.expect("a", "pad:100 count:x", "0")
				s.read("a", "forbidden sum")
				next(t.Context(), s)
				if lines := log.lines("a NO_SIDE_EFFECTS method changed"); len(lines) == 0 || !strings.Contains(lines[0], "method=Sneak") {
					t.Errorf("the log has %q", lines)
				}
				s.Advance(time.Second)
				s.Kill(0)
				s.Restart(0)
				s.expect("a", "count:forbidden", "0")
				s.expect("b", "count:forbidden", "0")
			})
		})
	}
}

func TestChangeOfReadBetweenWritesOfTransaction(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		s := open(t, 1, plain, asInProduction())
		s.expect("a", "pad:100 count:x", "0")
		s.expect("b", "call:a:x,sum ask:a:forbidden,sum call:a:x,sum count:x", "0")
		s.Kill(0)
		s.Restart(0)
		s.expect("a", "count:forbidden", "0")
	})
}

func TestReadThatHasChangedIsComparedFromThenOn(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		s := open(t, 1, plain, asInProduction())
		s.expect("a", "pad:100 count:x", "0")
		s.expect("b", "pad:100 count:x", "0")
		s.read("a", "forbidden sum")
		s.expect("a", "x count:forbidden", "0")

		for _, key := range []string{"a", "b"} {
			_, err := s.sneak.Call(t.Context(), s.pid(key), wrapperspb.String("forbidden sum"))
			if connect.CodeOf(err) != connect.CodeFailedPrecondition {
				t.Errorf("the read of %s returns %v", key, err)
			}
		}
	})
}

// TestReadDetachesAlias checks that writes through an alias are stored, although a read has taken its memory out of the state.
func TestReadDetachesAlias(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		s := open(t, 1, plain, asInProduction())
		s.expect("a", "pad:100 x raise:x count:x", "2")
		s.read("a", "x sum")
		s.expect("a", "raise:x count:x", "3")
	})
}

func TestCajuntestFindsChangeOfReadAtOnce(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		s := open(t, 1, plain)
		s.expect("a", "pad:100 count:x", "0")
		_, err := s.sneak.Call(t.Context(), s.pid("a"), wrapperspb.String("forbidden sum"))
		if connect.CodeOf(err) != connect.CodeFailedPrecondition {
			t.Errorf("the read returns %v", err)
		}
	})
}

// TestReadDoesNotEncode counts the bytes that reads of a state of 200 KB allocate. Each encoding or decoding would show in them.
func TestReadDoesNotEncode(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		s := open(t, 2, aliasing, asInProduction())
		s.expect("a", "pad:2000 count:x", "0")
		reads := map[string]func(){
			"read":                   func() { s.read("a", "sum") },
			"failed read":            func() { s.read("a", "fail") },
			"read that calls a read": func() { s.read("a", "ask:b:sum sum") },
		}
		for i := range 4 { // on both nodes
			root := fmt.Sprint("root-", i)
			reads["read in a transaction of "+root] = func() { _ = s.call(t.Context(), root, "x ask:a:sum sum") }
			reads["failed read in a transaction of "+root] = func() { _ = s.call(t.Context(), root, "ask:a:fail") }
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
		log := new(book)
		s := open(t, 1, plain, log.option(), cajun.WithLoggedKeys())
		s.expect("secret", "pad:500 count:x", "0")
		if lines := log.lines("collection"); len(lines) > 0 {
			t.Errorf("below 64 KiB, the log has %q", lines)
		}
		s.expect("secret", "pad:700 count:x", "0")
		s.expect("secret", "pad:800 count:x", "0")
		s.expect("other", "pad:800 count:x", "0")
		lines := log.lines("belongs in a collection")
		if len(lines) != 1 || !strings.Contains(lines[0], "kind=test.Tally field=fields ") || strings.Contains(lines[0], "secret") {
			t.Errorf("the log has %q", lines)
		}
	})
}

// BenchmarkRead reads one number of a state with entries of about 100 bytes. The variant compared is what cajuntest does.
func BenchmarkRead(b *testing.B) {
	for _, size := range []int{100, 100_000, 700_000} {
		for _, variant := range []string{"production", "compared"} {
			b.Run(fmt.Sprintf("%dB/%s", size, variant), func(b *testing.B) {
				s := open(b, 1, plain, map[string]cajun.Option{"production": asInProduction(), "compared": cajun.Options()}[variant])
				s.expect("a", fmt.Sprintf("pad:%d count:x", size/100), "0")
				pid := cajun.NewPid(s.Node(0), s.kind, "a")
				req := wrapperspb.String("count:x")
				b.ReportAllocs()
				for b.Loop() {
					if _, err := s.sneak.Call(b.Context(), pid, req); err != nil {
						b.Fatal(err)
					}
				}
			})
		}
	}
}
