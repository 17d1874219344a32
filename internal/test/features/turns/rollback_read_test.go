package turns

import (
	"fmt"
	"runtime"
	"strings"
	"testing"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

func (w *tallies) read(key, words string) {
	_, _ = w.sneak.Call(w.TB.Context(), w.pid(key), wrapperspb.String(words))
}

func (w *tallies) wantRead(key, words, want string) {
	w.Helper()
	reply, err := w.sneak.Call(w.Context(), w.pid(key), wrapperspb.String(words))
	if err != nil || reply.GetValue() != want {
		w.Errorf("%s answers %q with %q and %v, want %q", key, words, reply.GetValue(), err, want)
	}
}

func TestChangeOfReadFailsAtAnySize(t *testing.T) {
	for _, entries := range []int{0, 100, 5000} {
		for name, before := range map[string]func(*tallies){
			"first read":     func(*tallies) {},
			"after a read":   func(w *tallies) { w.read("a", "sum") },
			"after a failed": func(w *tallies) { w.read("a", "fail") },
			"after a crash":  func(w *tallies) { w.Crash(0) },
		} {
			t.Run(fmt.Sprint(entries, "/", name), func(t *testing.T) {
				bubble.Test(t, func(t *testing.T) {
					w := startTallies(t, 1, plainTally)
					w.expect("a", fmt.Sprintf("pad:%d x count:x", entries), "1")
					before(w)
					for _, words := range []string{"forbidden sum", "raise:x sum"} {
						_, err := w.sneak.Call(t.Context(), w.pid("a"), wrapperspb.String(words))
						if connect.CodeOf(err) != connect.CodeFailedPrecondition {
							t.Errorf("the read %q returns %v", words, err)
						}
					}
					w.read("a", "x fail")
					w.wantRead("a", "count:forbidden", "0")
					w.wantRead("a", "count:x", "1")
				})
			})
		}
	}
}

// TestReadThatRevertsWriteFails gives the memory exactly the contents that an earlier read has found.
func TestReadThatRevertsWriteFails(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		w.do("a", add(1))
		w.want("a", 1, "")
		w.do("a", add(1))
		w.wantRefusal(errOf(w.cell("a").Get(w.ctx, w.script(add(-1)))), "NO_SIDE_EFFECTS")
		w.want("a", 2, "")
	})
}

func TestReadMayReplaceByEqualValue(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		w := startTallies(t, 1, plainTally)
		w.expect("a", "x", "map[x:1]")
		w.wantRead("a", "clone count:x", "1")
	})
}

func TestChangeOfReadBetweenWritesOfTransaction(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		w := startTallies(t, 1, plainTally)
		w.expect("a", "pad:100 count:x", "0")
		w.expect("b", "call:a:x,sum ask:a:forbidden,sum call:a:x,sum count:x", "refused")
		w.wantRead("a", "count:forbidden", "0")
		w.wantRead("a", "count:x", "0")
	})
}

// TestReadDetachesAlias checks that writes through an alias are stored, although a read has taken its memory out of the state.
func TestReadDetachesAlias(t *testing.T) {
	for _, words := range []string{"x sum", "x fail"} {
		bubble.Test(t, func(t *testing.T) {
			w := startTallies(t, 1, plainTally)
			w.expect("a", "pad:100 x raise:x count:x", "2")
			w.read("a", words)
			w.expect("a", "raise:x count:x", "3")
		})
	}
}

func TestFailedReadKeepsInstance(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		w := startTallies(t, 1, plainTally)
		w.expect("a", "x runs", "1")
		w.read("a", "fail")
		w.expect("a", "runs", "3")
	})
}

// TestReadDoesNotEncode counts the bytes that reads of a state of 200 KB allocate. Each encoding or decoding would show in them.
func TestReadDoesNotEncode(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		w := startTallies(t, 2, aliasing)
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
