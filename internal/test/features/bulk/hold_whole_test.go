//go:build slow

package bulk_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	tenantsv1 "github.com/cajun-go/cajun/internal/test/support/gen/tenants/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/tenants/v1/tenantsv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/programs/homeadmin"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
)

func TestRestoreBringsBackDataAndWork(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startHeldActors(t)
		w.Fill(t, w.invoice("acme/1"))
		harness.Pass(time.Minute)
		backup := w.dump("acme/1", replace)
		w.run("acme/1", func(ctx context.Context, i *homeadmin.Invoice) error {
			i.State.Number = "other"
			return errors.Join(pay(ctx, i), i.Lines.Append(ctx, &tenantsv1.Line{Text: "later"}))
		})
		harness.Pass(time.Minute)
		w.wantCents("acme/1", 101)

		w.want(exists, "acme/1", w.dump("acme/1", create)...)
		if !w.want(done, "acme/1", backup...).GetIsHeld() {
			t.Error("the result does not say that the actor is held")
		}
		if got := w.history("acme/1"); !slices.Equal(got, []string{"(import) operator:olga", "Run"}) {
			t.Errorf("the history is %q", got)
		}
		w.wantLines("acme/1", "map[milk:1 tea:1]")
		w.run("acme/2", func(_ context.Context, i *homeadmin.Invoice) error { i.State.Number = "other"; return nil })
		if _, err := w.invoice("acme/3").Run(neutral.Context(t), w.Request(func(_ context.Context, i *homeadmin.Invoice) error {
			i.State.Number = "acme/1"
			return nil
		})); connect.CodeOf(err) != connect.CodeAlreadyExists {
			t.Errorf("another actor takes the restored unique value: %v", err)
		}

		w.run("acme/1", pay)
		w.restartOwner("acme/1")
		w.Advance(2 * time.Hour)
		w.wantCents("acme/1", 100)
		w.want(done, "acme/1", stepOf(release))
		harness.Pass(time.Minute)
		w.wantCents("acme/1", 102) // the timer and the process
		w.want(unchanged, "acme/1", stepOf(release))
		if w.Steps() != 1 {
			t.Errorf("the stored step has run %d times", w.Steps())
		}
	})
}

func TestRestoreReplacesIdempotencyKeys(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startHeldActors(t)
		add := w.Request(homeadmin.Add(1))
		call := func(from, to int) {
			for i := from; i < to; i++ {
				harness.Must(w.invoice("acme/1").Run(cajun.WithIdempotencyKey(neutral.Context(t), fmt.Sprint(i)), add))
			}
		}
		call(0, 150)
		backup := w.dump("acme/1", replace)
		call(150, 160)
		if w.want(done, "acme/1", backup...).GetIsHeld() || journal.HoldIn(w.stored("acme/1")) != nil {
			t.Error("an actor without work is held")
		}
		w.wantCents("acme/1", 150)
		call(0, 160)
		w.wantCents("acme/1", 160)
	})
}

func TestNobodySeesStagedRows(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startHeldActors(t)
		w.want(done, "acme/1", divide(&statev1.ImportStep{Action: create, Rows: numberedRows(400, "old")})...)
		steps := divide(&statev1.ImportStep{Action: replace, Rows: numberedRows(450, "new")})
		w.want(done, "acme/1", steps[:2]...)
		w.restartOwner("acme/1")
		w.wantLines("acme/1", "map[old:400]")
		w.run("acme/1", func(ctx context.Context, i *homeadmin.Invoice) error { // begins a generation
			return errors.Join(i.Lines.DeleteAll(ctx), i.Lines.Append(ctx, &tenantsv1.Line{Text: "meanwhile"}))
		})
		w.want(done, "acme/1", steps[1:4]...) // the first one is a repeat
		w.wantLines("acme/1", "map[meanwhile:1]")
		w.want(done, "acme/1", steps[4])
		w.run("acme/1", func(ctx context.Context, i *homeadmin.Invoice) error {
			return i.Lines.Append(ctx, &tenantsv1.Line{Text: "next"})
		})
		w.wantLines("acme/1", "map[new:450 next:1]")
		harness.Pass(time.Minute)
		if hs := harness.Must(journal.HeadersIn(w.stored("acme/1"))); len(hs) != 2 || hs[0].Last != 451 {
			t.Errorf("the actor has more than its lines and its history: %+v", hs)
		}
	})
}

func TestAbandonedStepsAreDropped(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startHeldActors(t)
		steps := divide(&statev1.ImportStep{Action: create, Rows: numberedRows(250, "new")})
		w.want(done, "acme/1", steps[:2]...)
		other := proto.CloneOf(steps[2])
		other.Run = 2
		w.want(unstaged, "acme/1", other)
		staged := harness.Must(journal.HeadersIn(w.stored("acme/1")))[0]
		w.restartOwner("acme/1")
		w.Advance(collection.StagingTime + time.Minute)
		harness.Pass(time.Minute)
		if rows := w.storedRows("acme/1", staged.ID); len(rows) > 0 {
			t.Errorf("the store still has %d staged rows", len(rows))
		}
		w.want(unstaged, "acme/1", steps[2])
		w.wantLines("acme/1", "map[]")
	})
}

// The store fails when the actor has unpacked a part of its timers. No call may run until the next owner has unpacked the rest.
func TestUnpackingSurvivesACrash(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startHeldActors(t)
		add := w.Request(homeadmin.Add(1))
		for i := range 200 {
			w.Must(cajun.Schedule(neutral.Context(t), w.invoice("acme/1").Tell, add, cajun.Timer{Name: fmt.Sprint(i), After: time.Hour}))
		}
		backup := w.dump("acme/1", create)
		w.faults.setGuard(func(c state.Commit) error {
			if slices.ContainsFunc(c.Put, func(r state.Row) bool { return r.Name == "t/99" }) {
				return state.ErrFull
			}
			return nil
		})
		w.want(done, "acme/2", backup...)
		ctx, cancel := context.WithTimeout(neutral.Context(t), time.Second)
		defer cancel()
		if _, err := w.invoice("acme/2").Run(ctx, add); err == nil || cajun.OutcomeOf(err) != guarantee.NotExecuted {
			t.Fatalf("a call of half an actor: %v", err)
		}
		w.Kill(w.Owner(w.invoice("acme/2")))
		w.faults.setGuard(nil)
		harness.Pass(time.Minute)
		if h := journal.HoldIn(w.stored("acme/2")); h == nil || h.GetUnpacking() != nil {
			t.Fatalf("without a call, the hold is %v", h)
		}
		w.want(done, "acme/2", stepOf(release))
		w.Advance(time.Hour)
		w.wantCents("acme/2", 200)
	})
}

// The source has had more owners, so its tasks have higher numbers than the target would give.
func TestImportedTasksStayBeforeLaterOnes(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		source := startHeldActors(t)
		for range 3 {
			source.run("acme/1", nil)
			source.restartOwner("acme/1")
		}
		source.want(done, "acme/1", stepOf(hold))
		source.Must(source.invoice("acme/1").Tell(neutral.Context(t), source.Request(appendDigit(1))))
		w := startHeldActorsOf(t, source.Program)
		w.want(done, "acme/1", source.dump("acme/1", create)...)
		w.Must(w.invoice("acme/1").Collect(neutral.Context(t), w.Request(appendDigit(3))))
		w.Must(w.invoice("acme/1").Tell(neutral.Context(t), w.Request(appendDigit(2))))
		var methods []string
		for task := range journal.ReadTasks(neutral.Context(t), w.store, w.id("acme/1"), w.stored("acme/1"), "") {
			methods = append(methods, task.GetMessage().GetMethod())
		}
		if got := strings.Join(methods, " "); got != "Tell Collect Tell" {
			t.Errorf("the messages have the order %s", got)
		}
	})
}

func TestLargeValuesFollowTheirTasks(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startHeldActors(t)
		large := w.Request(homeadmin.Add(1))
		large.Text = strings.Repeat("x", 300<<10)
		w.Must(w.invoice("acme/1").Collect(neutral.Context(t), large))
		harness.Pass(time.Minute)
		w.want(done, "acme/2", w.dump("acme/1", create)...)
		harness.Pass(time.Minute)
		w.want(done, "acme/2", stepOf(release))
		w.run("acme/2", pay)
		harness.Pass(time.Minute)
		w.wantCents("acme/2", 1)
	})
}

func TestWrongRowsAreRefused(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startHeldActors(t)
		line := numberedRows(1, "tea")[0]
		retried := harness.Must(proto.Marshal(&statev1.StoredTask{Retry: &statev1.RetryState{RetryNanos: 1}}))
		for name, row := range map[string]*statev1.ImportedRow{
			"another key":            {Collection: linesCollection, Key: []byte("x"), Value: line.GetValue()},
			"no row":                 {Collection: linesCollection, Key: line.GetKey(), Value: []byte{0xff}},
			"no collection":          {Collection: 9, Key: line.GetKey(), Value: line.GetValue()},
			"the hold":               {Key: []byte("z/x")},
			"a reply to a node":      {Key: []byte("c/node")},
			"no number":              {Key: []byte("p/1")},
			"a retried dead letter":  {Key: []byte("d/\x00\x00\x00\x00\x00\x00\x00\x01"), Value: retried},
			"a number of the future": {Key: []byte("i/\xff\x00\x00\x00\x00\x00\x00\x01")},
		} {
			_, err := w.try("acme/1", &statev1.ImportStep{Action: create, Rows: []*statev1.ImportedRow{row}})
			if err == nil || !strings.Contains(err.Error(), "nothing was written, because") || w.stored("acme/1").Version != 0 {
				t.Errorf("%s: %v", name, err)
			}
		}
	})
}

func TestDeletionByARestoreLeavesNothing(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startHeldActors(t)
		w.Fill(t, w.invoice("acme/1"))
		harness.Pass(time.Minute)
		w.want(done, "acme/1", stepOf(closeIt), stepOf(statev1.ImportStep_ACTION_DELETE))
		harness.Pass(time.Minute)
		if c := harness.Must(journal.ContentsOf(w.stored("acme/1"))); !c.IsTombstone() || journal.HoldIn(w.stored("acme/1")) != nil {
			t.Errorf("the actor has %+v", c)
		}
		if n := harness.Must(tenantsv1cajun.InvoicesByCents(w.Client()).Count(neutral.Context(t))); n != 0 {
			t.Errorf("the index has %d actors", n)
		}
	})
}

// The sweep of v0.4.0 writes the header of one generation without the import, and may leave the others for a later step.
func TestOlderNodesEndTheStaging(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startHeldActors(t)
		steps := divide(&statev1.ImportStep{Action: replace, Rows: numberedRows(450, "new")})
		w.want(done, "acme/1", steps[:4]...)
		w.Kill(w.Owner(w.invoice("acme/1")))
		var fence state.Fence
		stored := harness.Must(state.Peek(neutral.Context(t), w.store, w.id("acme/1"), &fence))
		row := stored.Rows[slices.IndexFunc(stored.Rows, func(r state.Row) bool { return strings.HasPrefix(r.Name, collection.HeaderRow) })]
		h := new(statev1.CollectionHeader)
		w.Must(proto.Unmarshal(row.Value, h))
		row.Value = harness.Must(proto.Marshal(&statev1.CollectionHeader{Gaps: h.GetGaps(), IsDropped: true}))
		w.Must(w.store.Commit(neutral.Context(t), []state.Commit{{Actor: w.id("acme/1"), Fence: fence, Version: stored.Version, Record: stored.Record,
			Put: []state.Row{row}}}))
		w.want(unstaged, "acme/1", steps[4])
	})
}
