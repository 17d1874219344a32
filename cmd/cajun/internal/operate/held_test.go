//go:build slow

package operate_test

import (
	"context"
	"os"
	"path/filepath"
	"testing"
	"time"

	actors "github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/bulk/bulkapi"
	"github.com/cajun-go/cajun/internal/extend"
	queuesv1 "github.com/cajun-go/cajun/internal/test/support/gen/queues/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/queues/v1/queuesv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/gen/tenants/v1/tenantsv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/programs/homeadmin"
	"github.com/cajun-go/cajun/internal/test/support/programs/queues"
	"github.com/cajun-go/cajun/runtime/engine"
)

// This file runs the commands for held work against real nodes.

func (*imported) ListStored(context.Context, *adminv1.ListStoredRequest) (*adminv1.ListStoredResponse, error) {
	return &adminv1.ListStoredResponse{Actors: []*adminv1.StoredActor{{Key: "acme/1"}}}, nil
}

// startImports returns a cluster with workers and invoices, and the name for a file.
func startImports(t *testing.T) (queueCluster, *homeadmin.Program, string) {
	p := new(queues.Program)
	invoices := new(homeadmin.Program)
	c := cajuntest.Start(t, 1, p.Host(), invoices.Host())
	addConsoleWithTokens(t, c, "data,changes,bulk,hidden")
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	t.Setenv("HOME", t.TempDir())
	return queueCluster{t, c, p, c.Client()}, invoices, filepath.Join(t.TempDir(), "file")
}

// step makes a step of a restore that is killed afterwards.
func (c queueCluster) step(kind, key string, action statev1.ImportStep_Action) {
	c.t.Helper()
	reply, err := bulkapi.New(engine.InspectorOf(extend.Engine(c.Node(0)))).Import(c.t.Context(), &adminv1.ImportRequest{
		Actors: []*adminv1.ActorSteps{{Kind: kind, Key: key, Steps: []*statev1.ImportStep{{Action: action, Run: 7}}}}})
	if err != nil || reply.GetActors()[0].GetFailure() != nil {
		c.t.Fatal(reply, err)
	}
}

func TestWorkThatGetsNewKeysIsNamed(t *testing.T) {
	c, _, file := startImports(t)
	a := c.worker("a")
	c.step(queuesv1cajun.WorkerKind, "a", statev1.ImportStep_ACTION_HOLD)
	c.send(a.Strict, 300) // more than the front of a queue has
	c.send(a.Plain, 2)
	for name, after := range map[string]time.Duration{"soon": time.Hour, "late": 100 * time.Hour} {
		if err := actors.Schedule(t.Context(), a.Parallel, &queuesv1.Job{Number: 1000}, actors.Timer{Name: name, After: after}); err != nil {
			t.Fatal(err)
		}
	}
	c.want(0, "export Worker/a --hidden --file "+file)
	c.Advance(2 * time.Hour)
	named := []string{"NEW keys", `due timers for queues.v1.Worker.Parallel: 1, such as in queues.v1.Worker/a\n.*cajun timers skip`,
		`messages for queues.v1.Worker.Plain: 2,.*\n.*remove its line`, `elements of queues for queues.v1.Worker.Strict: 300,.*\n.*cajun queues clear`}
	c.want(0, "import "+file+" --hidden --replace --yes", named...)
	c.want(1, "release Worker/a", append(named, "add --yes")...)
	c.want(0, "show Worker/a", "!overdue", "after the release")
	c.want(0, "timers skip Worker/a soon --yes")
	c.want(0, "queues clear Worker/a Strict --yes")
	c.want(0, "release Worker/a --yes", "Plain: 2", "!due timers", "!Strict")
	c.wantDone("a", 1, 2)
}

// A kind that had no actors at the export loses those that it has got since.
func TestSeveralKindsAreOneRestore(t *testing.T) {
	c, invoices, file := startImports(t)
	c.step(queuesv1cajun.WorkerKind, "a", statev1.ImportStep_ACTION_HOLD)
	c.send(c.worker("a").Plain, 2)
	c.want(0, "export Worker,Invoice --hidden --file "+file, "Exported 1 actor")
	invoices.Fill(t, tenantsv1cajun.NewInvoicePid(c.client, "acme/1"))
	c.want(0, "export Worker,Invoice --hidden --file "+file+"-later", "Exported 2 actors")
	c.want(0, "import "+file+" --hidden --replace --yes", "cajun release queues.v1.Worker,tenants")
	c.want(1, "export Invoice", "has no actors")
	c.want(0, "import "+file+"-later --hidden --replace --yes", `processes for tenants.*Collect: 1,.*\n.*cajun processes cancel`)
	c.want(0, "release Invoice,Worker,Invoice --yes", "Released 2 actors")
	c.wantDone("a", 1, 2)
}

func TestHeldJobIsNotRunning(t *testing.T) {
	c, _, _ := startImports(t)
	c.Change(func(code *queues.Code) {
		code.Job = func(context.Context, queues.Run) error { return context.DeadlineExceeded }
	})
	c.send(c.worker("a").StrictProcess, 1)
	c.Advance(time.Second)
	c.step(queuesv1cajun.WorkerKind, "a", statev1.ImportStep_ACTION_HOLD)
	c.want(0, "processes Worker/a", `StrictProcess \d+ \S+ ago waits, because an import holds its actor`)
}

func TestUnfinishedRestoreIsShown(t *testing.T) {
	c, invoices, file := startImports(t)
	invoices.Run(t, tenantsv1cajun.NewInvoicePid(c.client, "acme/1"), homeadmin.Add(1))
	c.want(1, "release tenant/acmee --yes", "no stored actor matches tenant/acmee")
	c.want(1, "release Invoice/acme/2 --yes", "no stored actor matches")
	c.want(0, "release tenant/acme --yes", "Nothing of tenant/acme is held")
	c.want(0, "export tenant/acme --hidden --file "+file)
	c.step(tenantsv1cajun.InvoiceKind, "acme/1", statev1.ImportStep_ACTION_HOLD)
	for _, line := range []string{"waiting", "show Invoice/acme/1"} {
		c.want(0, line, "has not restored (them|it) yet")
	}
	c.step(tenantsv1cajun.InvoiceKind, "acme/2", statev1.ImportStep_ACTION_CLOSE) // only the file of that restore has it
	for _, line := range []string{"export tenant/acme", "export Invoice", "home export tenant/acme --file " + file + "-old"} {
		c.want(1, line, "a restore has closed")
	}
	c.want(0, "import "+file+" --hidden --replace --yes")
	c.want(0, "waiting", "!closed", "!restored")
}

func TestMistakesAroundImportsAreNamed(t *testing.T) {
	c, invoices, file := startImports(t)
	if err := os.WriteFile(file, []byte("key,function\na,1\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	c.want(1, "history erase Worker/a --field numbers --yes", "keeps no history", "!check its key")
	if _, err := tenantsv1cajun.NewInvoicePid(c.client, "acme/1").Run(actors.WithIdempotencyKey(t.Context(), "k"), invoices.Request(homeadmin.Add(1))); err != nil {
		t.Fatal(err)
	}
	c.want(0, "export tenant/acme --hidden --file "+file+"-copy")
	c.want(0, "import "+file+"-copy --hidden --as tenant/copy --preview", "!call_id")
}

func TestDueTimersOfAHomeAreSkipped(t *testing.T) {
	c, invoices, _ := startImports(t)
	pid := func(key string) homeadmin.Pid { return tenantsv1cajun.NewInvoicePid(c.client, key) }
	keys := []string{"acme/1", "acme/2", "beta/1"}
	for _, key := range keys {
		for name, timer := range map[string]struct {
			cents int64
			after time.Duration
		}{"fee": {1, time.Hour}, "interest": {10, time.Hour}, "late": {100, 5 * time.Hour}} {
			err := actors.Schedule(t.Context(), pid(key).Tell, invoices.Request(homeadmin.Add(timer.cents)), actors.Timer{Name: name, After: timer.after})
			if err != nil {
				t.Fatal(err)
			}
		}
		c.step(tenantsv1cajun.InvoiceKind, key, statev1.ImportStep_ACTION_HOLD)
	}
	c.Advance(2 * time.Hour)

	c.want(1, "timers skip tenant/acme", "add --yes")
	c.want(0, "timers skip tenant/acme fee --yes", "Skipped 2 due timers")
	c.want(0, "timers skip tenant/acme --yes -o json", `"skipped": 2`)
	c.want(0, "timers skip tenant/acme --yes", "Skipped 0 due timers")
	c.want(0, "timers skip tenant/acme fee --yes -o json", `"skipped": 0`)
	c.want(1, "timers skip tenant/acne --yes", "no held actor")
	c.want(0, "release Invoice --yes")
	c.want(1, "timers skip tenant/acme --yes", "no held actor")
	c.Advance(4 * time.Hour)
	for i, want := range []int64{100, 100, 111} {
		if got := invoices.Run(t, pid(keys[i]), nil).GetCents(); got != want {
			t.Errorf("%s has %d cents, want %d", keys[i], got, want)
		}
	}
}
