//go:build slow

package bulk_test

import (
	"context"
	"errors"
	"strings"
	"sync"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/gen/tenants/v1/tenantsv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/programs/homeadmin"
	"github.com/cajun-go/cajun/runtime/commit/journal"
)

func TestHeldMessagesKeepTheirOrder(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startHeldActors(t)
		w.want(done, "acme/1", stepOf(hold))
		w.run("acme/1", w.tell("acme/9", appendDigit(1)))
		w.run("acme/1", w.tell("acme/9", appendDigit(2)))
		w.want(done, "acme/1", w.dump("acme/1", replace)...)
		w.run("acme/1", w.tell("acme/9", appendDigit(3)))
		w.restartOwner("acme/1")
		if entries := harness.Must(w.store.Agenda(neutral.Context(t), w.id("acme/1").Shard, "", 1)); len(entries) == 0 || !journal.AgendasWithHolds().Selects(entries[0].Agenda) {
			t.Errorf("the agenda does not list the held actor: %v", entries)
		}
		w.wantCents("acme/9", 0)
		w.want(done, "acme/1", stepOf(release))
		w.run("acme/1", w.tell("acme/9", appendDigit(4)))
		harness.Pass(time.Minute)
		w.wantCents("acme/9", 1234)
	})
}

// A held message with a number for its receiver would keep the watermark of its shard back, and so stop the messages of other actors.
func TestHeldMessagesDelayNoOthers(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startHeldActors(t)
		w.want(done, "acme/1", stepOf(hold))
		send := w.tell("acme/9", homeadmin.Add(1))
		w.run("acme/1", send)
		for range guarantee.MaxOutstanding/50 + 1 {
			w.run("acme/2", func(ctx context.Context, i *homeadmin.Invoice) (err error) {
				for range 50 {
					err = errors.Join(err, send(ctx, i))
				}
				return err
			})
		}
		harness.Pass(time.Minute)
		w.wantCents("acme/9", (guarantee.MaxOutstanding/50+1)*50)
	})
}

func TestHandlersRemoveHeldTimers(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startHeldActors(t)
		w.Fill(t, w.invoice("acme/1"))
		harness.Pass(time.Minute)
		w.want(done, "acme/1", w.dump("acme/1", replace)...)
		w.Must(cajun.Unschedule(neutral.Context(t), w.invoice("acme/1"), "remind"))
		w.want(done, "acme/1", stepOf(release))
		w.Advance(2 * time.Hour)
		w.wantCents("acme/1", 100)
	})
}

func TestReplacementWaitsForMessagesOnTheirWay(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startHeldActors(t)
		proceed := make(chan struct{})
		w.run("acme/1", w.tell("acme/9", func(ctx context.Context, i *homeadmin.Invoice) error { <-proceed; return appendDigit(1)(ctx, i) }))
		w.want(busy, "acme/1", stepOf(replace))
		w.run("acme/1", w.tell("acme/9", appendDigit(2))) // it is held, and goes with the state that has sent it
		close(proceed)
		harness.Pass(time.Second)
		w.want(done, "acme/1", stepOf(replace))
		harness.Pass(time.Minute)
		w.wantCents("acme/9", 1)
	})
}

func TestTransactionsWaitForClosedActors(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startHeldActors(t)
		w.run("acme/2", homeadmin.Add(10))
		backup := w.dump("acme/2", replace)
		w.run("acme/2", homeadmin.Add(5))
		w.want(done, "acme/2", stepOf(closeIt))
		short, cancel := context.WithTimeout(neutral.Context(t), 10*time.Second)
		defer cancel()
		add := w.Request(homeadmin.Add(1))
		if _, err := w.invoice("acme/2").Run(short, add); connect.CodeOf(err) != connect.CodeUnavailable || !strings.Contains(err.Error(), "cajun release") {
			t.Errorf("a call of a closed actor: %v", err)
		}
		var caller sync.WaitGroup
		caller.Go(func() {
			w.run("acme/1", func(ctx context.Context, i *homeadmin.Invoice) error {
				i.State.Cents--
				_, err := tenantsv1cajun.NewInvoicePid(i.Self, "acme/2").Run(ctx, add)
				return err
			})
		})
		harness.Pass(time.Second)
		began := time.Now()
		w.want(done, "acme/1", stepOf(closeIt))
		if time.Since(began) > time.Second {
			t.Errorf("the transaction has kept its actor for %v", time.Since(began))
		}
		w.want(done, "acme/2", backup...)
		w.want(done, "acme/1", stepOf(release))
		caller.Wait()
		w.wantCents("acme/1", -1)
		w.wantCents("acme/2", 11)
	})
}

func TestDeletionOfAHeldHomeSendsNothing(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startHeldActors(t)
		w.Must(w.invoice("acme/1").Collect(neutral.Context(t), w.Request(nil)))
		harness.Pass(time.Minute)
		steps := w.dump("acme/1", create)
		for _, row := range steps[0].GetRows() {
			if task := new(statev1.StoredTask); strings.HasPrefix(string(row.GetKey()), string(journal.Process)) {
				w.Must(proto.Unmarshal(row.GetValue(), task))
				task.Awaiter = &statev1.Awaiter{Kind: tenantsv1cajun.InvoiceKind, Key: "acme/9", Process: 7, Step: "child", StartedNanos: 1}
				row.Value = harness.Must(proto.Marshal(task))
			}
		}
		w.want(done, "copy/1", steps...)
		w.run("copy/1", w.tell("acme/9", appendDigit(1)))
		w.Must(w.invoice("copy/1").Tell(neutral.Context(t), w.Request(w.tell("acme/9", appendDigit(2)))))
		w.Must(w.Client().Home("tenant", "copy").Delete(neutral.Context(t)))
		w.want(unchanged, "copy/1", stepOf(release))
		harness.Pass(time.Minute)
		if w.stored("acme/9").Version != 0 {
			t.Error("the copy has sent a message, or an answer to the parent of its process")
		}
	})
}

func TestPauseRefusesAReplacementWithMessages(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startHeldActors(t, cajun.WithPause())
		w.run("acme/1", w.tell("acme/9", appendDigit(1)))
		if _, err := w.try("acme/1", stepOf(replace)); err == nil || !strings.Contains(err.Error(), "cajun resume") {
			t.Errorf("the step has the error %v", err)
		}
		w.want(unchanged, "acme/1", stepOf(release))
	})
}

func TestOnlyTheClosingRunReplaces(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startHeldActors(t)
		last := &statev1.ImportStep{Action: replace, NeedsClosed: true}
		w.want(statev1.ImportResult_OUTCOME_OPEN, "acme/1", stepOf(closeIt), stepOf(hold), &statev1.ImportStep{Action: closeIt, Run: 2}, last)
		w.want(done, "acme/1", stepOf(closeIt), last)
	})
}
