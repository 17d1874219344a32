package processes

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/state"
)

func stepReturning[T any](p *adminProcess, name string, value T) error {
	_, err := cajun.Step(p, name, func(context.Context, string) (T, error) { return value, nil })
	return err
}

// shown returns the request and the results of the latest process, by the names of their steps.
func (w *adminOrders) shown(key string) map[string]*adminv1.ProcessValue {
	w.Helper()
	reply, err := w.api().GetProcess(w.Context(), &adminv1.GetProcessRequest{Kind: adminKind.Name, Key: key, Number: w.latest(key).GetNumber()})
	w.Must(err)
	values := map[string]*adminv1.ProcessValue{"request": reply.GetRequest()}
	for _, s := range reply.GetProcess().GetSteps() {
		values[s.GetName()] = s.GetResult()
	}
	return values
}

// storedRows returns all rows of an actor as one text.
func (w *adminOrders) storedRows(key string) string {
	w.Helper()
	var text strings.Builder
	for number := range uint32(adminKind.Shards) {
		page, err := w.store.Scan(w.Context(), state.Shard{Kind: adminKind.Name, Number: number}, "", 100)
		w.Must(err)
		for _, actor := range page {
			for _, row := range actor.Rows {
				if actor.Key == key {
					text.Write(row.Value)
				}
			}
		}
	}
	return text.String()
}

func TestEndedProcessKeepsValuesWithoutSecrets(t *testing.T) {
	withAdmin(t, func(t *testing.T, w *adminOrders) {
		secret := &adminRequest{Owner: "Bob", Pin: "secret result"}
		w.deploy(hostAdmin(3, func(p *adminProcess) error {
			return errors.Join(stepReturning(p, "message", secret), awaitChild(p, "quote", "Cleo"), stepReturning(p, "large", strings.Repeat("x ", 1<<17)),
				stepReturning(p, "list", []*adminRequest{secret}))
		}))
		w.start("17")
		w.wantProcess("17", "v3 ENDED")

		shown := w.shown("17")
		for name, want := range map[string]string{"request": `{"owner":"Ada"}`, "message": "", "quote": `{"owner":"Cleo"}`, "large": "",
			"list": ""} {
			if v := shown[name]; v.GetJson() != want || v.GetSize() == 0 || v.GetIsCut() != (name == "large") {
				t.Errorf("%s is shown as %v, want %s", name, v, want)
			}
		}
		if rows := w.storedRows("17"); strings.Contains(rows, "secret") || strings.Contains(rows, "pin") || strings.Contains(rows, "Bob") || !strings.Contains(rows, "Cleo") {
			t.Errorf("the store has %q", rows)
		}

		_, err := adminRemove.Call(t.Context(), w.pid("17"), new(adminRequest))
		w.Must(err)
		if rows := w.storedRows("17"); strings.Contains(rows, "Cleo") {
			t.Errorf("after the deletion, the store has %q", rows)
		}
	})
}

func TestProcessThatDeletesItsActorLeavesNoValues(t *testing.T) {
	withAdmin(t, func(t *testing.T, w *adminOrders) {
		w.deploy(hostAdmin(1, func(p *adminProcess) error {
			return errors.Join(stepReturning(p, "name", "Cleo Miller"),
				p.Turn("erase", func(ctx context.Context, o *adminOrder) error { return o.self.Delete(ctx) }))
		}))
		w.start("17")
		if rows := w.storedRows("17"); strings.Contains(rows, "Cleo") || strings.Contains(rows, "Ada") {
			t.Errorf("the store has %q", rows)
		}
	})
}

func TestValuesOfARecordAreBounded(t *testing.T) {
	for most, queue := range map[int]*cajun.QueueOptions{4 << 10: nil, 1 << 10: {}} {
		t.Run(fmt.Sprint(most), func(t *testing.T) {
			withAdmin(t, func(t *testing.T, w *adminOrders) {
				w.deploy(hostAdminWith(cajun.MethodOptions{Version: 1, Queue: queue}, func(p *adminProcess) (err error) {
					for i := range 5 {
						err = errors.Join(err, awaitChild(p, fmt.Sprint(i), strings.Repeat("x ", most/8)))
					}
					return err
				}))
				w.start("17")
				w.wantProcess("17", "v1 ENDED")

				shown := w.shown("17")
				kept := strings.Count(w.storedRows("17"), "x ") * 2
				if kept > most || kept < most*3/4 || !strings.HasPrefix(shown["4"].GetJson(), `{"owner":"x x`) || shown["0"].GetJson() != "" || !shown["0"].GetIsCut() {
					t.Errorf("the record keeps %d bytes: %v", kept, shown)
				}
			})
		})
	}
}

func TestEndedProcessOfVersionZeroKeepsValues(t *testing.T) {
	withAdmin(t, func(t *testing.T, w *adminOrders) {
		w.deploy(hostAdmin(0, func(p *adminProcess) error { return stepReturning(p, "name", "Cleo Miller") }))
		w.start("17")
		w.wantProcess("17", "v0 ENDED")
		if shown := w.shown("17"); shown["request"] == nil || shown["name"] == nil {
			t.Errorf("the record has %v", shown)
		}
	})
}

func TestStoppedProcessesShowTheirReasons(t *testing.T) {
	withAdmin(t, func(t *testing.T, w *adminOrders) {
		program := func(version uint32, step string) cajun.Option {
			return hostAdmin(version, func(p *adminProcess) error {
				err := w.steps(p, step)
				p.Sleep("rest", time.Hour)
				return err
			})
		}
		w.deploy(program(2, "charge"))
		w.start("17")
		w.deploy(program(1, "charge"))
		w.wantProcess("17", "v2 STOPPED", "versions 0 to 1")

		w.deploy(program(2, "bill"))
		w.Advance(time.Hour)
		w.wantProcess("17", "v2 STOPPED", `"charge"`, `"bill"`)
		harness.WantError(t, w.change("17", adminv1.ProcessChange_PROCESS_CHANGE_ALLOW_STEPS), "has a log", "rewind")
		page, err := w.api().ListProcesses(t.Context(), &adminv1.ListProcessesRequest{Kind: adminKind.Name,
			Statuses: []adminv1.Process_Status{adminv1.Process_STATUS_STOPPED}})
		if err != nil || len(page.GetProcesses()) != 1 {
			t.Errorf("the stopped processes are %v, %v", page, err)
		}
		cluster, err := extend.Engine(w.Node(w.node)).Admin().GetCluster(t.Context(), new(adminv1.GetClusterRequest))
		if err != nil || !cluster.GetKinds()[0].GetHasProcesses() {
			t.Errorf("the kinds are %v, %v", cluster.GetKinds(), err)
		}

		w.Must(w.change("17", adminv1.ProcessChange_PROCESS_CHANGE_CANCEL))
		w.wantProcess("17", "v2 CANCELLED")
		w.wantCalls("charge")
	})
}

func TestSkipRetryAndCompensateWithALog(t *testing.T) {
	withAdmin(t, func(t *testing.T, w *adminOrders) {
		w.deploy(hostAdmin(1, func(p *adminProcess) error {
			p.Compensate(func(p *adminProcess) error { return w.steps(p, "refund") })
			cajun.Wait(p, "approval", day, func(*adminOrder) (bool, bool) { return false, false })
			p.Sleep("rest", day)
			return p.Step("charge", func(_ context.Context, key string) error {
				w.call(p, "charge", key)
				return cajun.RetryIn(errors.New("busy"), time.Hour)
			})
		}))
		w.start("17")
		for range 2 {
			w.wantProcess("17", "v1 WAITING")
			w.Must(w.change("17", adminv1.ProcessChange_PROCESS_CHANGE_SKIP_WAIT))
		}
		w.wantCalls("charge")
		w.wantProcess("17", "v1 FAILING", "busy")
		w.Must(w.change("17", adminv1.ProcessChange_PROCESS_CHANGE_RETRY))
		w.wantCalls("charge")
		w.Must(w.change("17", adminv1.ProcessChange_PROCESS_CHANGE_COMPENSATE))
		w.wantCalls("refund")
		w.wantProcess("17", "v1 CANCELLED")
	})
}
