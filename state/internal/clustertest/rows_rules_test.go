//go:build slow

package clustertest

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/store/stateschema"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/protosource"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/spread"
)

// TestRulesOfRows checks the rules of docs/rows.md on each store. The rules share a cluster, and use actors of their own.
func TestRulesOfRows(t *testing.T) {
	rules := func(t *testing.T, store state.Store) {
		w := startShelves(t, store, 2)
		for _, rule := range []struct {
			name string
			test func(*testing.T, *shelves)
		}{
			{"rows belong to the transaction", rowsBelongToTheTransaction},
			{"a handler sees unstored turns", handlerSeesUnstoredTurns},
			{"only own turns use rows", onlyOwnTurnsUseRows},
			{"rows are copies", rowsAreCopies},
			{"writes read nothing", writesReadNothing},
			{"numbers are not skipped", numbersAreNotSkipped},
			{"deletions are bounded", deletionsAreBounded},
			{"old rows are deleted", oldRowsAreDeleted},
			{"count costs what it counts", countCostsWhatItCounts},
			{"a failed read repeats the turn", failedReadRepeatsTheTurn},
			{"another key is refused", anotherKeyIsRefused},
			{"collections count as a state", collectionsCountAsState},
			{"previews list rows", previewsListRows},
		} {
			t.Run(rule.name, func(t *testing.T) { rule.test(t, w) })
		}
	}
	t.Run("spread", func(t *testing.T) { rules(t, spread.New(memstate.New(), memstate.New())) })
	eachStore(t, rules)
}

// partner returns the key of a shelf that can be in a transaction with another one, and is on the same node or on another.
func (w *shelves) partner(t *testing.T, of string, sameNode bool) string {
	place := func(key string) (partition, node int) {
		pid := probev1cajun.NewShelfPid(w.Client(), key)
		w.do(t, key, appending()) // a shard gets its owner with the first call
		node = w.Owner(pid)
		shard, _ := w.Node(node).Cluster().Owner(pid)
		return w.store.inner.Limits().Partition(state.Shard{Number: shard.Number}), node
	}
	partition, node := place(of)
	fallback := ""
	for i := range 200 {
		key := fmt.Sprint(of, sameNode, i)
		if p, n := place(key); p == partition && (n == node) == sameNode {
			return key
		} else if p == partition {
			fallback = key // one node has all shards of the partition
		}
	}
	return fallback
}

var errRefused = connect.NewError(connect.CodeFailedPrecondition, "refused by the test")

func failing(f act) act {
	return func(ctx context.Context, s *shelf) error { return errors.Join(errRefused, f(ctx, s)) }
}

func rowsBelongToTheTransaction(t *testing.T, w *shelves) {
	for _, sameNode := range []bool{true, false} {
		root := fmt.Sprint("root", sameNode)
		called := w.partner(t, root, sameNode)
		both := func(text string) act {
			return func(ctx context.Context, s *shelf) error {
				if err := w.write(ctx, s.self, called, failing(appending("failed"))); connect.CodeOf(err) != connect.CodeFailedPrecondition {
					return fmt.Errorf("the failing call has returned %w", err)
				}
				return errors.Join(appending(text)(ctx, s), w.write(ctx, s.self, called, appending(text)), w.write(ctx, s.self, called, appending("!")))
			}
		}
		w.do(t, root, both("a"))
		if err := w.write(t.Context(), w.Client(), root, failing(both("failed"))); err == nil {
			t.Error("the failing handler has succeeded")
		}
		if _, err := cajun.Preview(t.Context(), w.Node(0), root, func(ctx context.Context) error {
			return w.write(ctx, w.Node(0), root, both("shown"))
		}); err != nil {
			t.Fatal(err)
		}
		var all sync.WaitGroup // these transactions conflict
		for i := range 8 {
			all.Go(func() {
				keys := []string{root, called}
				if err := w.write(t.Context(), w.Client(), keys[i%2], func(ctx context.Context, s *shelf) error {
					return errors.Join(appending("c")(ctx, s), w.write(ctx, s.self, keys[1-i%2], appending("c")))
				}); err != nil {
					t.Error(err)
				}
			})
		}
		all.Wait()
		w.unload()
		w.expect(t, root, "1a 2c 3c 4c 5c 6c 7c 8c 9c")
		w.expect(t, called, "1a 2! 3c 4c 5c 6c 7c 8c 9c 10c")
	}
}

func handlerSeesUnstoredTurns(t *testing.T, w *shelves) {
	w.do(t, "unstored", appending("a", "b"))
	w.unload()
	held := make(chan struct{})
	release := make(chan struct{})
	w.store.hold.Store(new(sync.OnceFunc(func() { close(held); <-release })))
	defer w.store.hold.Store(nil)
	var isReleased atomic.Bool
	var all sync.WaitGroup
	call := func(f act) {
		if err := w.write(t.Context(), w.Client(), "unstored", f); err != nil || !isReleased.Load() {
			t.Errorf("the reply is %v, and has waited for the commit: %v", err, isReleased.Load())
		}
	}
	all.Go(func() {
		call(func(ctx context.Context, s *shelf) error {
			return errors.Join(s.Lines.Delete(ctx, 1), appending("c")(ctx, s))
		})
	})
	<-held
	seen := make(chan error, 10)
	all.Go(func() {
		call(func(ctx context.Context, s *shelf) error {
			seen <- errors.Join(appending("d")(ctx, s), equal("2b 3c 4d")(s.Lines.Collect(ctx)))
			return nil
		})
	})
	if err := <-seen; err != nil {
		t.Error(err)
	}
	isReleased.Store(true)
	close(release)
	all.Wait()
}

func onlyOwnTurnsUseRows(t *testing.T, w *shelves) {
	refused := func(what string, err error) error {
		if connect.CodeOf(err) != connect.CodeFailedPrecondition {
			return fmt.Errorf("%s: got %w, want a refusal", what, err)
		}
		return nil
	}
	var kept *shelf
	var ended context.Context
	w.do(t, "own", func(ctx context.Context, s *shelf) error {
		kept = s
		ended = ctx
		return appending("call")(ctx, s)
	})
	w.do(t, "other", func(ctx context.Context, _ *shelf) error { return refused("another actor", appending("x")(ctx, kept)) })
	pid := probev1cajun.NewShelfPid(w.Client(), "own")
	_, err := pid.Read(t.Context(), w.request(appending("x")))
	_, late := kept.Lines.First(ended)
	if err := errors.Join(refused("a read", err), refused("an ended turn", late), refused("no turn", appending("x")(t.Context(), kept)),
		refused("the zero value", new(cajun.Log[*row]).Append(t.Context(), new(row))),
		pid.Work(t.Context(), w.request(appending("process")))); err != nil {
		t.Error(err)
	}
	w.Advance(time.Second)
	hooked := make(chan error, 10)
	w.onActivate.Store("own", act(func(ctx context.Context, s *shelf) error {
		hooked <- errors.Join(refused("a hook", appending("x")(ctx, s)), equal("1call 2process")(s.Lines.Collect(ctx)))
		return nil
	}))
	defer w.onActivate.Delete("own")
	w.unload()
	w.expect(t, "own", "1call 2process")
	if err := <-hooked; err != nil {
		t.Error(err)
	}
}

func rowsAreCopies(t *testing.T, w *shelves) {
	w.do(t, "copies", func(ctx context.Context, s *shelf) error {
		r := &row{Text: "a"}
		err := errors.Join(s.Lines.Append(ctx, r), appending("b", "c", "d")(ctx, s))
		r.Text = "changed after Append"
		for r, err := range s.Lines.All(ctx) {
			if err != nil {
				return err
			}
			r.Text += "+"
			if r.Number == 1 { // the loop sees both changes
				err = errors.Join(s.Lines.Delete(ctx, 2), s.Lines.Put(ctx, &row{Number: 3, Text: "new"}))
			} else if r.Number < 4 {
				err = s.Lines.Put(ctx, r)
			}
			if err != nil {
				return err
			}
		}
		return err
	})
	w.expect(t, "copies", "1a 3new+ 4d")
}

func writesReadNothing(t *testing.T, w *shelves) {
	w.fill(t, "blind", 100)
	w.do(t, "blind", func(_ context.Context, s *shelf) error { s.state.Note = strings.Repeat("x", 50_000); return nil })
	w.unload()
	reads := w.store.reads.Load()
	written := w.store.written.Load()
	w.do(t, "blind", func(ctx context.Context, s *shelf) error {
		last, err := s.Lines.LastNumber(ctx)
		return errors.Join(err, s.Lines.Put(ctx, &row{Number: last - 1}), s.Lines.Delete(ctx, 7), appending("x")(ctx, s))
	})
	if bytes := w.store.written.Load() - written; bytes > 1000 {
		t.Errorf("the commit has %d bytes, although the state has not changed", bytes)
	}
	w.store.failing.Store(math.MaxInt32) // so that only the background reads
	w.do(t, "blind", func(ctx context.Context, s *shelf) error { return s.self.Delete(ctx) })
	if n := w.store.reads.Load() - reads; n != 0 {
		t.Errorf("the store was read %d times", n)
	}
	w.store.failing.Store(0)
	w.Advance(time.Minute)
}

func numbersAreNotSkipped(t *testing.T, w *shelves) {
	w.do(t, "numbers", appending("a"))
	_ = w.write(t.Context(), w.Client(), "numbers", failing(appending("x")))
	w.do(t, "numbers", func(ctx context.Context, s *shelf) error {
		return errors.Join(appending("b")(ctx, s), s.Lines.Put(ctx, &row{Number: 10, Text: "c"}, &row{Number: -5, Text: "d"}), appending("e")(ctx, s))
	})
	w.expect(t, "numbers", "-5d 1a 2b 10c 11e")
	for _, more := range []int{0, 300} { // the second deletion begins a generation
		w.fill(t, "numbers", more)
		w.do(t, "numbers", func(ctx context.Context, s *shelf) error { return s.Lines.DeleteAll(ctx) })
		w.unload()
	}
	w.do(t, "numbers", appending("f"))
	w.expect(t, "numbers", "312f")
	w.do(t, "numbers", func(ctx context.Context, s *shelf) error {
		return errors.Join(appending("dropped")(ctx, s), s.self.Delete(ctx))
	})
	w.do(t, "numbers", appending("g"))
	w.expect(t, "numbers", "1g")
}

func deletionsAreBounded(t *testing.T, w *shelves) {
	const n = 2400
	for key, c := range map[string]struct {
		delete act
		want   string
	}{
		"range": {func(ctx context.Context, s *shelf) error {
			return errors.Join(s.Lines.After(1).Before(n).DeleteAll(ctx), s.Lines.Put(ctx, &row{Number: 500, Text: "new"}))
		}, "1x 500new 2400x"},
		"all": {func(ctx context.Context, s *shelf) error {
			return errors.Join(s.Lines.DeleteAll(ctx), appending("new")(ctx, s))
		}, "2401new"},
		"actor": {func(ctx context.Context, s *shelf) error { return s.self.Delete(ctx) }, ""},
	} {
		w.fill(t, key, n)
		w.unload()
		read := w.store.readRows.Load()
		w.do(t, key, func(ctx context.Context, s *shelf) error {
			defer w.store.failing.Store(math.MaxInt32) // the node cannot sweep before it is killed
			return c.delete(ctx, s)
		})
		if read, stored := w.store.readRows.Load()-read, w.store.stored(t, key); read > 300 || stored < n {
			t.Errorf("%s: the deletion has read %d rows, and left %d to the background", key, read, stored)
		}
		w.crash(key)
		w.store.failing.Store(0)
		if key == "range" { // nobody calls the others again
			w.expect(t, key, c.want)
		}
		w.Advance(time.Minute)
		if got, want := w.store.stored(t, key), len(strings.Fields(c.want)); got != want {
			t.Errorf("%s: the store has %d rows, want %d", key, got, want)
		}
		w.expect(t, key, c.want)
	}
	if _, err := probev1cajun.NewTrayPid(w.Client(), "unused").Write(t.Context(), w.request(appending("a"))); err != nil {
		t.Fatal(err)
	}
	for _, want := range []int{1, 0} {
		w.Advance(20 * time.Hour)
		if w.store.stored(t, "unused") != want {
			t.Errorf("an actor with a ttl of a day does not have %d rows", want)
		}
	}
}

func oldRowsAreDeleted(t *testing.T, w *shelves) {
	put := func(prefix string, n int, hasTime bool) {
		w.do(t, "old", func(ctx context.Context, s *shelf) (err error) {
			for i := range n {
				r := &row{Name: fmt.Sprint(i, prefix)}
				if hasTime {
					r.At = timestamppb.New(cajun.Now(ctx))
				}
				err = errors.Join(err, s.Recent.Put(ctx, r))
			}
			return err
		})
	}
	after := func(d time.Duration, want int) {
		t.Helper()
		w.Advance(d)
		if w.store.stored(t, "old") != want {
			t.Errorf("the store has %d rows, want %d", w.store.stored(t, "old"), want)
		}
	}
	put("first", 200, true)
	after(30*time.Minute, 200)
	put("second", 200, true)
	w.crash("old") // nobody calls the actor again
	after(28*time.Minute, 400)
	after(10*time.Minute, 200)
	after(31*time.Minute, 0)
	reads := w.store.reads.Load()
	after(24*time.Hour, 0)
	if w.store.reads.Load() > reads+1 {
		t.Error("an empty collection is still searched")
	}
	put("without a time", 1, false)
	put("third", 1, true)
	after(68*time.Minute, 1)
	w.do(t, "old", func(ctx context.Context, s *shelf) error { return s.self.Delete(ctx) })
	after(time.Minute, 0)
}

func countCostsWhatItCounts(t *testing.T, w *shelves) {
	w.fill(t, "count", 1400)
	w.unload()
	for _, c := range []struct{ limit, want int }{{50, 50}, {0, 1390}} {
		read := w.store.readRows.Load()
		w.do(t, "count", func(ctx context.Context, s *shelf) error {
			if n, err := s.Lines.After(10).Limit(c.limit).Count(ctx); err != nil || n != c.want {
				return fmt.Errorf("the count is %d, want %d: %w", n, c.want, err)
			}
			return nil
		})
		if read := w.store.readRows.Load() - read; read > int64(c.want) {
			t.Errorf("a count of %d rows has read %d", c.want, read)
		}
	}
}

func failedReadRepeatsTheTurn(t *testing.T, w *shelves) {
	w.do(t, "failed", appending("a"))
	pid := probev1cajun.NewShelfPid(w.Client(), "failed")
	want := "1a"
	var missed atomic.Int64
	careless := func(ctx context.Context, s *shelf) error { // it takes an error for a missing row
		r, _ := s.Lines.Get(ctx, 1)
		if r == nil {
			missed.Add(1)
		}
		return appending(r.GetText()+"?")(context.WithoutCancel(ctx), s)
	}
	for i, call := range []func() error{
		func() error {
			return w.write(cajun.WithIdempotencyKey(t.Context(), "k"), w.Client(), "failed", careless)
		},
		func() error { return pid.Tell(t.Context(), w.request(careless)) },
		func() error { return pid.Work(t.Context(), w.request(careless)) },
		func() error {
			return w.write(t.Context(), w.Client(), w.partner(t, "failed", false), func(ctx context.Context, s *shelf) error {
				_ = w.write(ctx, s.self, "failed", careless)
				return nil
			})
		},
		func() error {
			var first *row
			w.onActivate.Store("failed", act(func(ctx context.Context, s *shelf) error { first, _ = s.Lines.First(ctx); return nil }))
			defer w.onActivate.Delete("failed")
			missed.Add(2)
			return w.write(t.Context(), w.Client(), "failed", func(ctx context.Context, s *shelf) error { return appending(first.GetText()+"?")(ctx, s) })
		},
	} {
		w.unload()
		w.store.failing.Store(2)
		if err := call(); err != nil {
			t.Fatal(i, err)
		}
		w.Advance(time.Minute)
		want += fmt.Sprintf(" %da?", i+2)
		w.expect(t, "failed", want)
		if missed.Swap(0) != 2 {
			t.Errorf("call %d has not seen two failed reads", i)
		}
	}
}

// anotherKeyIsRefused makes the check that a node makes at its start, for a program that has renamed the lines.
func anotherKeyIsRefused(t *testing.T, w *shelves) {
	start := func(key string) error {
		later := protosource.Compile(t, `syntax = "proto3"; import "cajun/v1/options.proto";
			message Rows { repeated Row renamed = 1 [(cajun.v1.rows).key = "`+key+`"]; } message Row { int64 number = 1; string name = 2; }`)
		rows := map[string]protoreflect.MessageDescriptor{stateschema.RowsOf(probev1cajun.ShelfKind): later.Messages().Get(0)}
		return stateschema.Remember(t.Context(), w.store.inner, rows, "")
	}
	if err := start("name"); !strings.Contains(fmt.Sprint(err), "[key: string name = 2]") {
		t.Errorf("with another key, the error is %v", err)
	}
	if err := start("number"); err != nil {
		t.Error(err)
	}
}

func collectionsCountAsState(t *testing.T, w *shelves) {
	isListed := func() bool {
		var keys []string
		for pid, err := range probev1cajun.ShelfsByKey(w.Client()).All(t.Context()) {
			if err != nil {
				t.Fatal(err)
			}
			keys = append(keys, pid.Key())
		}
		return slices.Contains(keys, "only rows")
	}
	w.do(t, "only rows", appending("a"))
	w.Advance(100 * time.Hour) // an actor without a state would be removed
	w.do(t, "only rows", func(_ context.Context, s *shelf) error {
		if !proto.Equal(s.state, new(probev1.ShelfState)) {
			return fmt.Errorf("the state is %v", s.state)
		}
		return nil
	})
	w.expect(t, "only rows", "1a")
	if !isListed() {
		t.Error("the actor is not listed")
	}
	w.do(t, "only rows", func(ctx context.Context, s *shelf) error { return s.self.Delete(ctx) })
	if isListed() {
		t.Error("the deleted actor is listed")
	}
}

func previewsListRows(t *testing.T, w *shelves) {
	w.do(t, "previewed", appending("a", "b"))
	w.unload()
	effect, err := cajun.Preview(t.Context(), w.Node(0), "edit", func(ctx context.Context) error {
		return w.write(ctx, w.Node(0), "previewed", func(ctx context.Context, s *shelf) error {
			return errors.Join(s.Lines.Put(ctx, &row{Number: 1, Text: "c"}), s.Lines.Delete(ctx, 2))
		})
	})
	var got []string
	for _, a := range effect.GetActors() {
		for _, c := range a.GetChanges() {
			got = append(got, fmt.Sprintf("%s: %s → %s", c.GetField(), c.GetBefore(), c.GetAfter()))
		}
	}
	if want := []string{`lines[1].text: "a" → "c"`, `lines[2]: {"number":"2","text":"b"} → `}; err != nil || !slices.Equal(got, want) {
		t.Errorf("the changes are %q, %v", got, err)
	}
	w.expect(t, "previewed", "1a 2b")
}
