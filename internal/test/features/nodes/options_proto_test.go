package nodes

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/dynamicpb"
	"google.golang.org/protobuf/types/known/durationpb"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/store/stateschema"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	auditv1 "github.com/cajun-go/cajun/internal/test/support/gen/audit/v1"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/protosource"
	"github.com/cajun-go/cajun/link/memlink"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/spread"
	"github.com/cajun-go/cajun/state/statetest"
)

// declaredCounters returns counters whose service has these options in its proto file.
func declaredCounters(t *testing.T, actor *cajunv1.Actor) *counters {
	t.Helper()
	file := describeService(t, actor, new(cajunv1.Method)).ParentFile()
	return newCounters(&cajun.Kind{Schema: &file}, cajun.MethodOptions{})
}

// viewer records the tables that a node asks for.
type viewer struct{ tables []state.Table }

// wrap spreads the store, because a spread store has views.
func (v *viewer) wrap(inner state.Store) state.Store {
	record := func(_ context.Context, tables []state.Table, _ *slog.Logger, _ statetest.ViewFunc) { v.tables = tables }
	return statetest.Wrap(spread.New(inner), statetest.Hooks{View: record})
}

// TestSQLCopy checks that the option sql_copy reaches the store. The tests of package cajunpg check the copy itself.
func TestSQLCopy(t *testing.T) {
	for _, want := range []bool{false, true} {
		bubble.Test(t, func(t *testing.T) {
			k := declaredCounters(t, &cajunv1.Actor{State: "google.protobuf.Int64Value", SqlCopy: want})
			views := new(viewer)
			if _, err := startAlone(t, k.host(), cajun.WithState(views.wrap(memstate.New())), cajun.WithTransport(memlink.NewNetwork().Transport())); err != nil {
				t.Fatal(err)
			}
			synctest.Wait()
			if len(views.tables) != 1 || views.tables[0].HasCopy != want || views.tables[0].PastHistory == nil {
				t.Errorf("with sql_copy: %v, the store gets %+v", want, views.tables)
			}
		})
	}
}

// TestSQLCopyOfRows checks that each collection has its own option, and that the store gets the indexes of the kind.
func TestSQLCopyOfRows(t *testing.T) {
	rows := protosource.Compile(t, `syntax = "proto3"; package copied; import "cajun/v1/options.proto"; message Row { int64 n = 1; }
message Rows { repeated Row a = 1 [(cajun.v1.rows) = {key: "n" sql_copy: true}]; repeated Row b = 2 [(cajun.v1.rows).key = "n"]; }`).Messages()
	for i := range rows.Len() {
		if _, err := protoregistry.GlobalTypes.FindMessageByName(rows.Get(i).FullName()); err == nil {
			continue // the test runs again
		}
		if err := protoregistry.GlobalTypes.RegisterMessage(dynamicpb.NewMessageType(rows.Get(i))); err != nil {
			t.Fatal(err)
		}
	}
	bubble.Test(t, func(t *testing.T) {
		k := declaredCounters(t, &cajunv1.Actor{State: "google.protobuf.Int64Value", Rows: "copied.Rows"})
		views := new(viewer)
		k.kind.Indexes = []cajun.Index{{Name: "1:int", Fields: "value"}}
		if _, err := startAlone(t, k.host(), cajun.WithState(views.wrap(memstate.New())), cajun.WithTransport(memlink.NewNetwork().Transport())); err != nil {
			t.Fatal(err)
		}
		synctest.Wait()
		if got := views.tables; len(got) != 3 || got[0].HasCopy || !got[1].HasCopy || got[2].HasCopy || got[0].Indexes.Fields[0][0] != "value" {
			t.Errorf("the store gets %+v", got)
		}
	})
}

// TestHistoryOptions checks the options history and history_ttl. Package auditlog tests the entries.
func TestHistoryOptions(t *testing.T) {
	for want, options := range []*cajunv1.Actor{{}, {History: true, HistoryTtl: durationpb.New(90 * time.Minute)}, {History: true}} {
		bubble.Test(t, func(t *testing.T) {
			options.State = "google.protobuf.Int64Value"
			k := declaredCounters(t, options)
			c := neutral.Start(t, 1, k.host())
			for range 2 {
				if _, err := k.method.Call(neutral.Context(t), cajun.NewPid(c.Node(0), k.kind, "a"), &number{Value: 1}); err != nil {
					t.Fatal(err)
				}
				c.Advance(time.Hour)
			}
			page, err := extend.Engine(c.Node(0)).Collections().ReadHistory(neutral.Context(t), &adminv1.ReadHistoryRequest{Kind: k.kind.Name, Key: "a"})
			if len(page.GetEntries()) != want || (err == nil) != options.GetHistory() {
				t.Errorf("with %v, the history is %v: %v", options, page, err)
			}
		})
	}
}

// TestTablesOfCollections checks that the options rows, history and debug_redact reach the store. The tests of package pgstate check
// the views.
func TestTablesOfCollections(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		rows := new(auditv1.AccountRows).ProtoReflect().Descriptor().FullName()
		k := declaredCounters(t, &cajunv1.Actor{State: "google.protobuf.Int64Value", Rows: string(rows), History: true})
		views := new(viewer)
		if _, err := startAlone(t, k.host(), cajun.WithState(views.wrap(memstate.New())), cajun.WithTransport(memlink.NewNetwork().Transport())); err != nil {
			t.Fatal(err)
		}
		synctest.Wait()
		var got []string
		for _, table := range views.tables[1:] {
			c := table.Collection
			got = append(got, fmt.Sprintf("%s: %s by %s, %v", c.Name, table.State.Name(), c.Key[0].Name(), c.IsHidden))
		}
		want := []string{"bookings: Booking by number, false", "by_text: Booking by text, false", "by_token: Booking by token, false",
			"secrets: Booking by text, true", "history: Entry by number, false"}
		if !slices.Equal(got, want) {
			t.Errorf("the store gets the collections %q, want %q", got, want)
		}
	})
}

// TestTableOfHistory checks that the store learns what a history records, with the names that an earlier program had for the fields.
func TestTableOfHistory(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		rows := new(auditv1.AccountRows).ProtoReflect().Descriptor()
		k := declaredCounters(t, &cajunv1.Actor{State: "google.protobuf.Int64Value", Rows: string(rows.FullName()), History: true})
		views := new(viewer)
		earlier := stateschema.Describe(rows)
		earlier.GetMessages()[1].GetFields()[3].Name = "code"
		schemas := map[string]*statev1.StateSchema{stateschema.RowsOf(k.kind.Name): earlier}
		store := memstate.New()
		if err := stateschema.RememberSchemas(neutral.Context(t), store, schemas, ""); err != nil {
			t.Fatal(err)
		}
		if _, err := startAlone(t, k.host(), cajun.WithState(views.wrap(store)), cajun.WithTransport(memlink.NewNetwork().Transport())); err != nil {
			t.Fatal(err)
		}
		synctest.Wait()
		history := views.tables[len(views.tables)-1].Collection
		if len(history.Recorded) != 2 || history.Recorded[0] != views.tables[0].State || history.Recorded[1] != rows ||
			fmt.Sprint(history.EarlierNames) != "map[audit.v1.Booking.token:[code]]" {
			t.Errorf("the history records %d messages, with the earlier names %v", len(history.Recorded), history.EarlierNames)
		}
	})
}

// TestRetryOption checks the option retry of a one-way method whose handler always fails. Each pause is random, up to an hour.
func TestRetryOption(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		kind := &cajun.Kind{Name: "test.v1.Mailer", Delivery: cajun.ExactlyOnce}
		runs := new(atomic.Int64)
		send := cajun.NewOneWay[*number](kind, "Send", cajun.MethodOptions{
			Retry: guarantee.RetryPolicy{InitialBackoff: time.Hour, MaxBackoff: time.Hour, MaxAttempts: 12}})
		c := neutral.Start(t, 1, harness.Quiet(),
			cajun.HostWithState(kind, newCounter,
				cajun.HandleOneWay(send, func(*counter, context.Context, *number) error {
					runs.Add(1)
					return errors.New("the mail server is away")
				})))
		if err := send.Send(neutral.Context(t), cajun.NewPid(c.Node(0), kind, "a"), new(number)); err != nil {
			t.Fatal(err)
		}
		c.Advance(time.Minute)
		if runs.Load() > 6 { // the default gives at least 10
			t.Errorf("the handler has run %d times in the first minute", runs.Load())
		}
		c.Advance(23 * time.Hour)
		if runs.Load() != 12 {
			t.Errorf("the handler has run %d times, want 12", runs.Load())
		}
	})
}
