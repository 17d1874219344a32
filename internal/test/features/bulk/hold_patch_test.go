//go:build slow

package bulk_test

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/cajun-go/cajun"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	tenantsv1 "github.com/cajun-go/cajun/internal/test/support/gen/tenants/v1"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/programs/homeadmin"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/dispatch"
)

func patchOf(mode statev1.Patch_Mode, collection uint32, field int32, rows ...*statev1.ImportedRow) []*statev1.ImportStep {
	return divide(&statev1.ImportStep{Action: statev1.ImportStep_ACTION_PATCH, Rows: rows,
		Patch: &statev1.Patch{Mode: mode, Collection: collection, Fields: []*statev1.FieldPath{{Numbers: []int32{field}}}}})
}

func stateRow(value, expected *tenantsv1.InvoiceState) *statev1.ImportedRow {
	return &statev1.ImportedRow{Value: harness.Must(proto.Marshal(value)), Expected: harness.Must(proto.Marshal(expected))}
}

func TestUpdateOfAState(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startHeldActors(t)
		w.Fill(t, w.invoice("acme/1"))
		harness.Pass(time.Minute)
		var first, second *homeadmin.Invoice
		w.run("acme/1", func(_ context.Context, i *homeadmin.Invoice) error { first = i; return nil })
		cents := func(mode statev1.Patch_Mode, to, from int64) []*statev1.ImportStep {
			return patchOf(mode, 0, 1, stateRow(&tenantsv1.InvoiceState{Cents: to}, &tenantsv1.InvoiceState{Cents: from}))
		}
		w.want(exists, "acme/1", cents(insert, 7, 0)...)
		w.want(differs, "acme/1", cents(update, 7, 99)...)
		w.want(statev1.ImportResult_OUTCOME_MISSING, "acme/2", cents(update, 7, 0)...)
		w.want(done, "acme/1", cents(update, 7, 100)...)
		w.want(unchanged, "acme/1", cents(update, 7, 100)...)
		got := w.run("acme/1", func(_ context.Context, i *homeadmin.Invoice) error { second = i; return nil })
		if got.GetCents() != 7 || got.GetIban() != homeadmin.Secret || first == second {
			t.Errorf("the state is %v, and the instance is the same: %t", got, first == second)
		}
		if got := w.history("acme/1"); !slices.Equal(got, []string{"(import) operator:olga", "Run"}) {
			t.Errorf("the history is %q", got)
		}
		if _, err := w.try("acme/2", patchOf(insert, 0, 2, stateRow(&tenantsv1.InvoiceState{Number: "acme/1"}, nil))[0]); connect.CodeOf(err) != connect.CodeAlreadyExists {
			t.Errorf("a unique value twice: %v", err)
		}
		w.wantCents("acme/2", 0)
	})
}

func TestUpdateEndsWaits(t *testing.T) {
	for _, isUndone := range []bool{false, true} {
		bubble.Test(t, func(t *testing.T) {
			w := startHeldActors(t)
			w.Fill(t, w.invoice("acme/1"))
			harness.Pass(time.Minute)
			w.restartOwner("acme/1")
			if isUndone { // the process cannot run before the next handler
				w.want(done, "acme/1", stepOf(hold))
			}
			w.want(done, "acme/1", patchOf(overwrite, 0, 4, stateRow(&tenantsv1.InvoiceState{IsPaid: true}, nil))...)
			if isUndone {
				w.run("acme/1", func(_ context.Context, i *homeadmin.Invoice) error { i.State.IsPaid = false; return nil })
				w.want(done, "acme/1", stepOf(release))
			}
			harness.Pass(time.Minute)
			w.wantCents("acme/1", 101)
		})
	}
}

func TestManyRowsAreWrittenAllOrNone(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startHeldActors(t)
		first := patchOf(insert, linesCollection, 2, numberedRows(350, "tea")...)
		w.want(done, "acme/1", first[:3]...)
		w.wantLines("acme/1", "map[]")
		w.run("acme/1", func(ctx context.Context, i *homeadmin.Invoice) error {
			return i.Lines.Put(ctx, &tenantsv1.Line{Number: 400, Text: "milk"})
		})
		w.want(done, "acme/1", first[3])
		w.wantLines("acme/1", "map[milk:1 tea:350]")
		w.want(unchanged, "acme/1", first...)

		rows := numberedRows(350, "coffee")
		for _, row := range rows {
			row.Expected = harness.Must(proto.Marshal(&tenantsv1.Line{Text: "tea"}))
		}
		right := rows[150].GetExpected()
		rows[150].Expected = nil
		if got := w.want(differs, "acme/1", patchOf(update, linesCollection, 2, rows...)...); string(got.GetRow()) != string(rows[150].GetKey()) {
			t.Errorf("the result names the row %q", got.GetRow())
		}
		w.wantLines("acme/1", "map[milk:1 tea:350]")
		rows[150].Expected = right
		w.want(done, "acme/1", patchOf(update, linesCollection, 2, rows...)...)
		w.wantLines("acme/1", "map[coffee:350 milk:1]")
		w.want(unchanged, "acme/1", stepOf(release))

		w.want(done, "acme/2", first...)
		w.wantLines("acme/2", "map[tea:350]")
	})
}

// No sweep runs while an actor unpacks. So it must not begin if the rows would divide a deleted range too often.
func TestManyRowsWaitForTheSweep(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startHeldActors(t)
		w.want(done, "acme/1", divide(&statev1.ImportStep{Action: create, Rows: numberedRows(10000, "old")})...)
		steps := patchOf(overwrite, linesCollection, 2, numberedRows(10000, "new")[8000:]...)
		w.want(done, "acme/1", steps[:len(steps)-1]...)
		var deletion sync.WaitGroup
		deletion.Go(func() {
			w.run("acme/1", func(ctx context.Context, i *homeadmin.Invoice) error {
				time.Sleep(time.Second) // the last step is next
				return i.Lines.From(2).DeleteAll(ctx)
			})
		})
		harness.Pass(time.Millisecond)
		w.want(done, "acme/1", steps[len(steps)-1])
		deletion.Wait()
		w.wantLines("acme/1", "map[new:2000 old:1]")
	})
}

// shelf has a collection with a ttl, whose search is due before staged rows expire. So nothing but the import wakes the actor.
type shelf struct {
	probev1cajun.ShelfHandlers
	rows   probev1cajun.ShelfCollections
	called *atomic.Bool
}

func (s *shelf) Write(ctx context.Context, _ *probev1.ShelfRequest) (*probev1.ShelfReply, error) {
	return new(probev1.ShelfReply), s.rows.Recent.Put(ctx, &probev1.ShelfRow{Name: "a", At: timestamppb.Now()})
}

func (s *shelf) Tell(context.Context, *probev1.ShelfRequest) error {
	s.called.Store(true)
	return nil
}

func (*shelf) Work(*cajun.Process[*shelf], *probev1.ShelfRequest) error { return nil }

func TestTimersGoOnAfterManyRows(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		var called atomic.Bool
		c := neutral.Start(t, 1, probev1cajun.HostShelf(func(self *cajun.Self, _ *probev1.ShelfState) (*shelf, error) {
			return &shelf{rows: probev1cajun.NewShelfCollections(self), called: &called}, nil
		}, new(shelf)))
		pid := probev1cajun.NewShelfPid(c.Client(), "s")
		harness.Must(pid.Write(neutral.Context(t), new(probev1.ShelfRequest)))
		if err := cajun.Schedule(neutral.Context(t), pid.Tell, new(probev1.ShelfRequest), cajun.Timer{Name: "t", After: 10 * time.Second}); err != nil {
			t.Fatal(err)
		}
		var rows []*statev1.ImportedRow
		for n := range int64(150) {
			rows = append(rows, &statev1.ImportedRow{Key: []byte(rowspec.Encode(n + 1)), Value: harness.Must(proto.Marshal(&probev1.ShelfRow{Number: n + 1, Text: "x"}))})
		}
		for _, step := range patchOf(insert, 1, 3, rows...) {
			time.Sleep(time.Second)
			step.Run = 1
			harness.Must(dispatch.Ask(neutral.Context(t), extend.Engine(c.Client()), probev1cajun.ShelfKind, "s", link.TaskImport, harness.Must(proto.Marshal(step))))
		}
		time.Sleep(10 * time.Second)
		if !called.Load() {
			t.Error("the timer is late")
		}
	})
}

// The staged rows take the place of the collection, so they have to get its rows.
func TestManyRowsJoinFewOnes(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startHeldActors(t)
		put := func(key string, from, to int64, text string) {
			w.run(key, func(ctx context.Context, i *homeadmin.Invoice) (err error) {
				for number := from; number <= to; number++ {
					err = errors.Join(err, i.Lines.Put(ctx, &tenantsv1.Line{Number: number, Text: text, Discount: homeadmin.Secret}))
				}
				return err
			})
		}
		put("acme/1", 300, 301, "milk") // the first one is staged, and the second one is in the last step
		put("acme/1", 400, 400, "milk")
		if got := w.want(exists, "acme/1", patchOf(insert, linesCollection, 2, numberedRows(350, "tea")...)...); string(got.GetRow()) != rowspec.Encode(int64(300)) {
			t.Errorf("the result names the row %q", got.GetRow())
		}
		put("acme/1", 300, 301, "tea")
		steps := patchOf(insert, linesCollection, 2, numberedRows(350, "tea")...)
		w.want(done, "acme/1", steps[:3]...)
		before := w.stored("acme/1").Version
		w.want(done, "acme/1", steps[3])
		if !slices.Equal(w.history("acme/1")[:2], []string{"(import of many rows into lines) operator:olga", "Run"}) {
			t.Errorf("calls have waited for %d commits", w.stored("acme/1").Version-before)
		}
		w.wantLines("acme/1", "map[milk:1 tea:350]")
		w.run("acme/1", func(ctx context.Context, i *homeadmin.Invoice) error {
			kept, err := i.Lines.From(300).Limit(2).Collect(ctx)
			if next := new(tenantsv1.Line); errors.Join(err, i.Lines.Append(ctx, next)) != nil || next.GetNumber() != 401 ||
				kept[0].GetDiscount() != homeadmin.Secret || kept[1].GetDiscount() != homeadmin.Secret {
				t.Errorf("the rows are %v, and the next one is %v: %v", kept, next, err)
			}
			return nil
		})

		w.want(done, "acme/2", steps[:3]...)
		put("acme/2", 400, 499, "milk")
		w.want(unstaged, "acme/2", steps[3]) // they are not few any more
		w.want(done, "acme/2", steps...)
		w.wantLines("acme/2", "map[milk:100 tea:350]")
	})
}

func TestFewRowsGrowBeyondOneCommit(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startHeldActors(t)
		w.want(done, "acme/1", patchOf(insert, linesCollection, 2, numberedRows(50, "tea")...)...)
		long := strings.Repeat("x", 30<<10)
		var steps []*statev1.ImportStep
		for part := range slices.Chunk(numberedRows(50, long), 5) {
			step := patchOf(overwrite, linesCollection, 2, part...)[0]
			step.Action, step.Staged = stage, uint32(len(steps))
			steps = append(steps, step)
		}
		steps[len(steps)-1].Action = statev1.ImportStep_ACTION_PATCH
		w.want(done, "acme/1", steps...)
		if w.lineTexts("acme/1") != "map["+long+":50]" {
			t.Error("not all lines have the new text")
		}
	})
}
