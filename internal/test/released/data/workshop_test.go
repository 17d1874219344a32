package data

import (
	"bytes"
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/bulk"
	"github.com/cajun-go/cajun/cajunetcd"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/released"
	"github.com/cajun-go/cajun/internal/test/released/workshop"
	"github.com/cajun-go/cajun/internal/test/released/workshop/testdata/gen/workshop/v1/workshopv1cajun"
	"github.com/cajun-go/cajun/processcheck"
)

// firstWorkshop is the first release that has stored a workshop.
const firstWorkshop = "v0.6.0"

// repairedWorkshop returns the program that finishes the workflows of a release.
func repairedWorkshop(version string) workshop.Workshop {
	return workshop.Workshop{Name: laterProgram, Ledger: new(workshop.Ledger), HasUnloggedData: version == firstWorkshop}
}

// TestWorkshopInEtcd finishes the workflows of a release, soon after they were written.
func TestWorkshopInEtcd(t *testing.T) {
	released.Each(t, firstWorkshop, func(t *testing.T, r released.Release) {
		cfg, client := etcd(t, r.Version+"/workshop-etcd.txt")
		w := repairedWorkshop(r.Version)
		finishWorkshop(t, startAt(t, cfg, client, soonAfter(t, r), w.Host()), w, r.Version+"/workshop-etcd.attempts")
	})
}

// TestWorkshopInPostgres is the same for a state in PostgreSQL.
func TestWorkshopInPostgres(t *testing.T) {
	released.Each(t, firstWorkshop, func(t *testing.T, r released.Release) {
		server := postgres(t, r.Version+"/workshop-postgres.sql")
		w := repairedWorkshop(r.Version)
		node := startOnPostgres(t, server, r.Version+"/workshop-postgres.metadata", soonAfter(t, r), w.Host())
		finishWorkshop(t, node, w, r.Version+"/workshop-postgres.attempts")
	})
}

// TestWorkshopFromExport is the same after an import into an empty cluster.
func TestWorkshopFromExport(t *testing.T) {
	released.Each(t, firstWorkshop, func(t *testing.T, r released.Release) {
		cfg, client := etcd(t, "")
		w := repairedWorkshop(r.Version)
		node := startAt(t, cfg, client, soonAfter(t, r), w.Host())

		importHeld(t, node, r.Version+"/workshop-export.jsonl")
		if early := w.Ledger.Attempts(); len(early) > 0 {
			t.Errorf("these steps have run before the release: %v", early)
		}
		releaseHeld(t, node, workshopv1cajun.BenchKind)

		finishWorkshop(t, node, w, r.Version+"/workshop-etcd.attempts")
	})
}

// importHeld imports a file. Its actors are held afterwards.
func importHeld(t *testing.T, node *cajun.Node, path string) {
	t.Helper()
	checked, err := bulk.Check(t.Context(), node, bytes.NewReader(read(t, path)), bulk.Options{Hidden: true, Folder: t.TempDir()})
	must(t, err)
	defer checked.Close()
	_, err = checked.Apply(t.Context())
	must(t, err)
}

func releaseHeld(t *testing.T, node *cajun.Node, kind string) {
	t.Helper()
	_, err := bulk.Release(t.Context(), node, bulk.Kind(kind))
	must(t, err)
}

// TestWorkshopStopsUntilAdapted first deploys code that has skipped an upgrade step. The check before the deployment names the workflows
// that then stop without an effect. The adapted code finishes them.
func TestWorkshopStopsUntilAdapted(t *testing.T) {
	const version = "v0.6.0" // later releases refuse such code
	cfg, client := etcd(t, version+"/workshop-etcd.txt")
	at := soonAfter(t, released.Release{Version: version})
	w := repairedWorkshop(version)
	unadapted := w
	unadapted.IsUnadapted = true
	stops := map[string]string{workshop.Plain + "goroutines": "in a goroutine", workshop.Plain + "deferred": `"flaky cleanup"`}

	report, err := processcheck.Run(t.Context(), processcheck.Stored(), cajunetcd.With(cfg), w.Host())
	if err != nil || !strings.Contains(report.String(), "may still need IsNew") {
		t.Errorf("the check of the adapted code returns %v, and\n%v", err, report)
	}
	report, _ = processcheck.Run(t.Context(), processcheck.Stored(), cajunetcd.With(cfg), unadapted.Host())
	if len(report.Problems) != len(stops) {
		t.Fatalf("the check of the other code reports\n%v", report)
	}
	for _, p := range report.Problems {
		if want := stops[p.Key]; want == "" || !strings.Contains(p.Reason, want) {
			t.Errorf("the check reports %v", p)
		}
	}

	node := startAt(t, cfg, client, at, unadapted.Host())
	for key, reason := range stops {
		b := bench{t.Context(), node, unadapted, key}
		if err := await(t.Context(), func() error { return b.checkStop(reason) }); err != nil {
			t.Fatalf("%s: %v", key, err)
		}
	}
	if err := node.Drain(t.Context()); err != nil {
		t.Fatal(err)
	}
	node.Close()

	finishWorkshop(t, startAt(t, cfg, client, at.Add(5*time.Minute), w.Host()), w, version+"/workshop-etcd.attempts")
}

// checkStop returns an error unless the conversion of the bench's workflow has stopped for a reason, and before any step.
func (b bench) checkStop(reason string) error {
	shown, err := extend.Engine(b.node).Admin().GetActor(b.ctx, &adminv1.GetActorRequest{Kind: workshopv1cajun.BenchKind, Key: b.key})
	if err != nil {
		return err
	}
	if all := shown.GetProcesses(); len(all) != 1 || !all[0].GetCanAllowSteps() || !strings.Contains(all[0].GetError(), reason) {
		return fmt.Errorf("the workflows are %v", all)
	}
	done, err := b.progress()
	if done.steps != "" || done.turns != "" {
		return fmt.Errorf("the workflow has gone on: %v", done)
	}
	return err
}

// finishWorkshop lets all workflows end. They must do exactly the rest of their work. The file has the attempts of the release.
func finishWorkshop(t *testing.T, node *cajun.Node, w workshop.Workshop, attempts string) {
	t.Helper()
	for _, actionOf := range []func(scene) action{
		func(s scene) action { return s.resume },
		func(scene) action { return inOrder(signal("start"), signal("half"), signal("open")) },
		func(s scene) action { return reach(s.rest) },
		func(s scene) action { return keepsTurns(s.left.turns) },
	} {
		if err := eachBench(t.Context(), node, w, actionOf); err != nil {
			t.Fatal(err)
		}
	}

	var earlier []workshop.Attempt
	if err := json.Unmarshal(read(t, attempts), &earlier); err != nil {
		t.Fatal(err)
	}
	checkAttempts(t, earlier, w.Ledger.Attempts())
}

// keepsTurns checks that the bench still has the turns of the release.
func keepsTurns(want string) action {
	return func(b bench) error {
		got, err := b.turnsOf(releaseProgram)
		if err == nil && got != want {
			return fmt.Errorf("the turns of the release are %q, want %q", got, want)
		}
		return err
	}
}

// checkAttempts checks what an outside service relies on: a step that is done does not run again, a step keeps its idempotency key, and
// no other step has that key.
func checkAttempts(t *testing.T, earlier, later []workshop.Attempt) {
	t.Helper()
	type step struct{ bench, name string }
	latest := make(map[step]workshop.Attempt)
	owners := make(map[string]step)
	retries := 0
	for _, a := range append(earlier, later...) {
		s := step{a.Bench, a.Step}
		if before, isRetry := latest[s]; isRetry {
			retries++
			if before.Outcome == workshop.Done || before.Key != a.Key {
				t.Errorf("the attempt %+v follows %+v", a, before)
			}
		}
		if owner, isTaken := owners[a.Key]; isTaken && owner != s {
			t.Errorf("%v and %v have the key %q", owner, s, a.Key)
		}
		latest[s] = a
		owners[a.Key] = s
	}
	if retries == 0 {
		t.Error("no step of the release has run again, so no keys were compared")
	}
}
