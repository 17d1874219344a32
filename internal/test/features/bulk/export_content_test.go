//go:build slow

package bulk_test

import (
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/bulk/export"
	"github.com/cajun-go/cajun/internal/bulk/exportfile"
	"github.com/cajun-go/cajun/internal/cluster/declared"
	"github.com/cajun-go/cajun/internal/store/stateschema"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	boxesv1 "github.com/cajun-go/cajun/internal/test/support/gen/boxes/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/boxes/v1/boxesv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
)

func TestExportSelections(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startBoxes(t)
		keys := []string{"acme", "acme/", "acme/1", "acme/2"}
		for _, prefix := range []string{"acm", "acme-", "acme0"} { // these lie around the keys of acme, in its shard
			for i := 0; !strings.HasPrefix(keys[len(keys)-1], prefix) || len(keys) == 4; i++ {
				if name := fmt.Sprint(prefix, "x", i); placement.ShardOf(name, 4) == placement.ShardOf("acme", 4) {
					keys = append(keys, name+"/1")
				}
			}
		}
		keys = append(keys, "b/1", "c/1", "d/1", "e/1")
		for _, key := range keys {
			w.run(key, increase(1))
		}
		w.run("acme/deleted", increase(1))
		w.run("acme/deleted", func(ctx context.Context, b *box) error { return b.self.Delete(ctx) })
		kind := boxesv1cajun.BoxKind
		for of, want := range map[*adminv1.Selection]int{tenantHome("acme"): 4, {Kinds: []string{kind}}: len(keys), {Kinds: []string{kind, kind}}: len(keys),
			{Kinds: []string{kind}, Key: "acme/1"}: 1} {
			file := harness.Must(tryExport(neutral.Context(t), w.store, of, export.Options{}))
			if _, summary, err := readExport(file, exportfile.Options{}); err != nil || summary.MayLack || strings.Count(file, `{"type":"actor"`) != want {
				t.Errorf("%v: %v, %v, want %d actors in\n%s", of, err, summary, want, file)
			}
			var listed []state.Actor
			for after, more := (state.Actor{}), true; more; {
				more = false
				for a, err := range export.Stored(neutral.Context(t), w.store, of, after) {
					w.Must(err)
					listed = append(listed, a.ID)
					after = a.ID
					more = true
					break
				}
			}
			if listed = slices.DeleteFunc(listed, func(a state.Actor) bool { return a.Key == "acme/deleted" }); len(listed) != want {
				t.Errorf("%v has the stored actors %v", of, listed)
			}
		}
		for of, want := range map[*adminv1.Selection]error{tenantHome("nobody"): export.ErrEmpty, {Kinds: []string{kind}, Key: "acme/deleted"}: export.ErrEmpty,
			tenantHome("acme/1"): export.ErrSelection, {Kinds: []string{"Box"}}: export.ErrSelection, {Option: "team", Name: "a"}: export.ErrSelection, nil: export.ErrSelection,
			{Kinds: []string{kind, "Box"}}: export.ErrSelection, {Kinds: []string{kind, kind}, Key: "acme/1"}: export.ErrSelection} {
			if file, err := tryExport(neutral.Context(t), w.store, of, export.Options{}); !errors.Is(err, want) || file != "" {
				t.Errorf("%v: the error is %v, and the file %q", of, err, file)
			}
		}
	})
}

func TestHiddenValuesAppearNowhere(t *testing.T) {
	for s := range seed.Range(t, thorough.Rounds(1, 20)) {
		bubble.Test(t, func(t *testing.T) {
			w := startBoxes(t)
			w.fill(seed.New(s, 0))
			order := w.order(increase(1))
			w.hold("acme/1")
			w.run("acme/1", func(ctx context.Context, b *box) error {
				b.state.Secret = &boxesv1.Secret{Pin: secret}
				return errors.Join(b.Notes.Put(ctx, &boxesv1.Item{Name: secret}), cajun.SendAll(ctx, boxesv1cajun.BoxPid.Tell, order, b.Notes))
			})
			harness.Must(w.box("acme/1").Run(cajun.WithIdempotencyKey(neutral.Context(t), "with a secret"), order))
			file := harness.Must(tryExport(neutral.Context(t), w.store, tenantHome("acme"), export.Options{}))
			forms := []string{secret}
			for i := range 3 { // each third byte has its own base64
				forms = append(forms, base64.StdEncoding.EncodeToString([]byte(secret[i:i+3])))
			}
			for _, form := range forms {
				for l := range strings.Lines(file) {
					if strings.Contains(l, form) {
						t.Errorf("a line has %s: %.1000s", form, l)
					}
				}
			}
			target := startBoxesOn(t, w.boxProgram, memstate.New())
			_, summary := target.load(file, nil)
			wantNotes(t, summary.Lacks, "boxes.v1.Secret.pin", "boxes.v1.BoxRows.notes", "headers", "results of steps", "receivers of a broadcast")
			wantNotes(t, summary.LeftOut, "timers", "processes", "accepted messages", "keys are hidden", "idempotency keys", "to other actors")
			if again := target.export(); !summary.MayLack || strings.Contains(again, `{"type":"timer"`) || strings.Contains(again, `{"type":"step"`) {
				t.Errorf("work without its hidden values was imported, or the file passes for whole: %v", summary)
			}
		})
	}
}

// TestQueueWithoutHiddenElements checks that the other elements run, and that the queue reports no damage.
func TestQueueWithoutHiddenElements(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startBoxes(t)
		w.hold("acme/1")
		for i := range 80 {
			order := w.order(increase(1))
			if i%10 != 0 {
				order.Secret = &boxesv1.Secret{Pin: secret}
			}
			w.Must(w.box("acme/1").Work(neutral.Context(t), order))
		}
		target := startBoxesOn(t, w.boxProgram, memstate.New())
		keys, _ := target.load(harness.Must(tryExport(neutral.Context(t), w.store, tenantHome("acme"), export.Options{})), nil)
		target.release(keys)
		for range 10 {
			target.Advance(25 * time.Hour)
			time.Sleep(time.Second)
		}
		if got := target.run("acme/1", increase(0)); got != 8 || strings.Contains(target.export(), `{"type":"dead_letter"`) {
			t.Errorf("%d elements have run, want 8 and no dead letter", got)
		}
	})
}

func TestHiddenByTheStoredSchemas(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startBoxes(t)
		w.run("acme/1", func(_ context.Context, b *box) error { b.state.Partner = secret; return nil })
		later := stateschema.Describe(new(boxesv1.BoxState).ProtoReflect().Descriptor())
		later.Messages[0].Fields[2].Name, later.Messages[0].Fields[2].IsHidden = "spouse", true
		w.Must(stateschema.RememberSchemas(neutral.Context(t), w.store, map[string]*statev1.StateSchema{boxesv1cajun.BoxKind: later}, ""))
		if file := harness.Must(tryExport(neutral.Context(t), w.store, tenantHome("acme"), export.Options{})); strings.Contains(file, secret) || !strings.Contains(file, "values in the history") {
			t.Errorf("the history has a hidden field under its earlier name:\n%s", file)
		}

		// Release v0.4.0 stores no service, and does not tell what is hidden.
		w.Must(stateschema.Erase(neutral.Context(t), w.store, harness.Must(declared.LoadServices(neutral.Context(t), w.store, []string{boxesv1cajun.BoxKind}))))
		_, err := tryExport(neutral.Context(t), w.store, tenantHome("acme"), export.Options{})
		harness.WantError(t, err, "--hidden")
		if !errors.Is(err, export.ErrRefused) || !strings.Contains(w.export(), `"spouse":"`+secret) {
			t.Errorf("the error is %v, and the export with hidden fields is\n%s", err, w.export())
		}
	})
}

// TestHandledMessagesAreLeftOut exports when the receivers have handled a message, and its sender has not stored that yet.
func TestHandledMessagesAreLeftOut(t *testing.T) {
	for name, send := range map[string]func(context.Context, *box, *boxesv1.Order) error{
		"message": func(ctx context.Context, b *box, o *boxesv1.Order) error { return b.pid("acme/2").Tell(ctx, o) },
		"broadcast": func(ctx context.Context, b *box, o *boxesv1.Order) error {
			return cajun.SendAll(ctx, boxesv1cajun.BoxPid.Tell, o, cajun.Keys{"acme/2"})
		},
	} {
		t.Run(name, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				store := memstate.New()
				s := new(watchedStore)
				files := make(chan string, 2)
				take := func(name string) {
					if strings.HasPrefix(name, string(journal.Sent)) {
						files <- harness.Must(tryExport(context.Background(), store, tenantHome("acme"), export.Options{WithHidden: true}))
					}
				}
				s.before = func(c state.Commit) { take(append(c.Delete, "")[0]) }
				s.after = func(c state.Commit) {
					for _, row := range c.Put {
						take(row.Name)
					}
				}
				w := startBoxesOn(t, new(boxProgram), s.wrap(store))
				order := w.order(increase(1))
				w.run("acme/1", func(ctx context.Context, b *box) error { return send(ctx, b, order) })
				for _, when := range []string{"before", "after"} {
					target := startBoxesOn(t, w.boxProgram, memstate.New())
					keys, _ := target.load(<-files, nil)
					target.release(keys)
					time.Sleep(time.Minute)
					if target.run("acme/2", increase(0)) != 1 {
						t.Errorf("after an export %s the delivery, the message has run %d times", when, target.run("acme/2", increase(0)))
					}
				}
			})
		})
	}
}

func TestDeadLettersToOtherActors(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startBoxes(t)
		w.run("acme/1", increase(1))
		row := func(sort journal.TaskSort, number uint64, to string, retry *statev1.RetryState) state.Row {
			return state.Row{Name: journal.RowOfTask(sort, number, "", nil), Value: harness.Must(proto.Marshal(&statev1.StoredTask{Retry: retry,
				Message: &statev1.Message{Kind: boxesv1cajun.BoxKind, Key: to, Method: "Tell", Level: uint32(guarantee.ExactlyOnce)}}))}
		}
		w.run("acme/done", increase(1))
		editStored(t, w.store, boxID("acme/done"), func(c *state.Commit) {
			c.Put = []state.Row{{Name: "c/" + guarantee.ShardCaller(boxesv1cajun.BoxKind, boxID("acme").Shard.Number),
				Value: harness.Must(proto.Marshal(&statev1.CallerRow{Replies: []*statev1.Reply{{Sequence: 13}, {Sequence: 14}}}))}}
		})
		editStored(t, w.store, boxID("acme/1"), func(c *state.Commit) {
			c.Put = []state.Row{row(journal.DeadLetter, 11, "acme/retried", &statev1.RetryState{RetryNanos: 1, Maybe: true}),
				row(journal.DeadLetter, 12, "acme/given-up", &statev1.RetryState{Attempts: 1, Maybe: true}),
				row(journal.DeadLetter, 13, "acme/done", &statev1.RetryState{Maybe: true}),
				row(journal.DeadLetter, 14, "acme/done", &statev1.RetryState{RetryNanos: 1}), row(journal.Sent, 15, "acme/later", nil)}
		})
		var got []string
		items, _, err := readExport(w.export(), exportfile.Options{})
		for _, item := range items {
			if task := new(statev1.StoredTask); item.Sort == exportfile.Message || item.Sort == exportfile.DeadLetter {
				w.Must(proto.Unmarshal(item.Row.GetValue(), task))
				got = append(got, fmt.Sprintf("%.2s%d %s %v", item.Row.GetKey(), item.Row.GetKey()[9], task.GetMessage().GetKey(), task.GetRetry().GetMaybe()))
			}
		}
		if want := []string{"d/12 acme/given-up false", "o/1 acme/retried false", "o/2 acme/later false"}; err != nil || !slices.Equal(got, want) {
			t.Errorf("the file has %q, want %q; error %v", got, want, err)
		}
	})
}

// TestActorIsOfOneMoment changes an actor before each read of its rows. Its count is the number of the rows in its log.
func TestActorIsOfOneMoment(t *testing.T) {
	for _, c := range []struct {
		rowBytes, changes int
		hasMoments, fails bool
	}{{10, 1, false, false}, {10, 1e6, true, false}, {10, 1e6, false, true}, {60_000, 1e6, true, false}, {60_000, 0, false, false}, {60_000, 1e6, false, true}} {
		bubble.Test(t, func(t *testing.T) {
			w := startBoxes(t)
			grow := func(bytes int) {
				w.run("acme/1", func(ctx context.Context, b *box) error {
					b.state.Count++
					return b.Log.Append(ctx, &boxesv1.Item{Name: strings.Repeat("x", bytes)})
				})
			}
			for range 40 {
				grow(c.rowBytes)
			}
			s := &watchedStore{hasMoments: c.hasMoments, reads: func() {
				c.changes--
				if c.changes >= 0 {
					time.Sleep(time.Second)
					grow(1)
				}
			}}
			file, err := tryExport(neutral.Context(t), s.wrap(w.store), tenantHome("acme"), export.Options{WithHidden: true})
			if c.fails {
				harness.WantError(t, err, "stop the calls of the actor")
				return
			}
			if want := fmt.Sprintf(`"value":{"count":"%d"}`, strings.Count(file, `{"type":"row"`)); err != nil || !strings.Contains(file, want) {
				t.Errorf("%+v: the error is %v, or the state is not %s", c, err, want)
			}
		})
	}
}

func TestDamageAndUnpackingEndTheExport(t *testing.T) {
	put := func(name string, value []byte) func(*state.Commit) {
		return func(c *state.Commit) { c.Put = []state.Row{{Name: name, Value: value}} }
	}
	damaged := []byte{0xff}
	number := "\x00\x00\x00\x00\x00\x00\x00\x09"
	for want, change := range map[string]func(*state.Commit){
		"the record":          func(c *state.Commit) { c.Record = damaged },
		"the state is no":     func(c *state.Commit) { c.Record = harness.Must(proto.Marshal(&statev1.ActorRecord{State: damaged})) },
		`the row "t/a"`:       put("t/a", damaged),
		`the row "y/"`:        put("y/a", nil),
		"idempotency key":     put("k/Run\x00a", damaged),
		"middle of an import": put("z/", harness.Must(proto.Marshal(&statev1.StoredTask{Hold: &statev1.Hold{Unpacking: new(statev1.Unpacking)}}))),
		"a large request":     put("i/"+number, harness.Must(proto.Marshal(&statev1.StoredTask{Message: &statev1.Message{Payload: []byte("\x00\x02" + strings.Repeat("\x00", 44))}}))),
		"a row is no boxes.v1": func(c *state.Commit) {
			c.Collections = []state.CollectionChange{{Collection: 1 << 32, Put: []state.Row{{Name: "k", Value: damaged}}}}
		},
	} {
		bubble.Test(t, func(t *testing.T) {
			w := startBoxes(t)
			w.run("acme/1", func(ctx context.Context, b *box) error { return b.Log.Append(ctx, new(boxesv1.Item)) })
			editStored(t, w.store, boxID("acme/1"), change)
			for _, o := range []export.Options{{}, {WithHidden: true, AtOneMoment: true}} {
				file, err := tryExport(neutral.Context(t), w.store, tenantHome("acme"), o)
				harness.WantError(t, err, want)
				if strings.Contains(file, `{"type":"end"`) {
					t.Errorf("%s: the file has an end mark", want)
				}
			}
		})
	}
}

// TestExportAsAnotherHome copies a home while the answer of a child is on its way to the parent.
func TestExportAsAnotherHome(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		store := memstate.New()
		s := new(watchedStore)
		file := ""
		once := new(sync.Once)
		s.after = func(c state.Commit) {
			if slices.ContainsFunc(c.Put, func(r state.Row) bool { return strings.Contains(string(r.Value), exportfile.TaskMethod) }) && c.Actor.Key == "acme/child" {
				once.Do(func() {
					file = harness.Must(tryExport(context.Background(), store, tenantHome("acme"), export.Options{WithHidden: true}))
				})
			}
		}
		w := startBoxesOn(t, new(boxProgram), s.wrap(store))
		answered := w.order(increase(1))
		waiting := w.order(increase(10))
		timer := w.order(increase(100))
		sent := w.order(increase(1000))
		answered.Child = "/child"
		waiting.Child = "/slow"
		timer.Box = "acme/1"
		timer.Text = "acme"
		sent.Box = "acme/1"
		w.run("acme/1", func(_ context.Context, b *box) error {
			b.state.Partner = "acme/2"
			b.state.IsOpen = true
			return nil
		})
		w.Must(errors.Join(w.box("acme/1").Flow(neutral.Context(t), answered), w.box("acme/3").Flow(neutral.Context(t), waiting),
			cajun.Schedule(neutral.Context(t), w.box("acme/1").Tell, timer, cajun.Timer{Name: "t", After: time.Hour})))
		w.run("acme/3", openBox)
		w.hold("acme/2")
		all := w.order(increase(10_000))
		w.run("acme/2", func(ctx context.Context, b *box) error {
			return errors.Join(b.pid("acme/1").Tell(ctx, sent), cajun.SendAll(ctx, boxesv1cajun.BoxPid.Tell, all, cajun.Keys{"acme/1", "acme-2/1"}))
		})
		time.Sleep(time.Second)
		w.run("acme/child", openBox)
		time.Sleep(time.Second)

		target := startBoxesOn(t, w.boxProgram, memstate.New())
		keys, summary := target.load(file, tenantHome("copy"))
		wantNotes(t, summary.Unchanged, "boxes.v1.BoxState.partner", "boxes.v1.Order.text", "in the history", "results of steps", "outside of the file",
			"processes", "timers")
		target.release(keys)
		target.run("copy/slow", openBox)
		target.Advance(2 * time.Hour)
		time.Sleep(time.Minute)
		if got := target.run("copy/1", increase(0)) + target.run("copy/3", increase(0)); got != 11111 {
			t.Errorf("the copy has the count %d", got)
		}
		if file, err := tryExport(neutral.Context(t), target.store, tenantHome("acme"), export.Options{}); !errors.Is(err, export.ErrEmpty) {
			t.Errorf("work of the copy has reached the old keys: %v\n%s", err, file)
		}

		one := harness.Must(tryExport(neutral.Context(t), w.store, &adminv1.Selection{Kinds: []string{boxesv1cajun.BoxKind}, Key: "acme/1"}, export.Options{WithHidden: true}))
		items, _, err := readExport(one, exportfile.Options{As: &adminv1.Selection{Kinds: []string{boxesv1cajun.BoxKind}, Key: "other/7"}})
		i := slices.IndexFunc(items, func(item exportfile.Item) bool { return item.Sort == exportfile.Timer })
		if err != nil || items[i].Key != "other/7" || strings.Contains(string(items[i].Row.GetValue()), "acme/1") {
			t.Errorf("the timer of the moved actor is %v, error %v", items[i], err)
		}
		_, _, err = readExport(one, exportfile.Options{As: tenantHome("copy")})
		harness.WantError(t, err, "--as needs another one of its kind")
	})
}
