package data

import (
	"bytes"
	"encoding/json"
	"fmt"
	"testing"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/bulk"
	"github.com/cajun-go/cajun/internal/test/released"
	"github.com/cajun-go/cajun/internal/test/released/workshop"
	"github.com/cajun-go/cajun/internal/test/released/workshop/testdata/gen/workshop/v1/workshopv1cajun"
)

// firstWorkshop is the first release that has stored a workshop.
const firstWorkshop = "v0.6.0"

func repairedWorkshop() workshop.Workshop {
	return workshop.Workshop{Name: laterProgram, Ledger: new(workshop.Ledger)}
}

// TestWorkshopInEtcd finishes the workflows of a release, soon after they were written.
func TestWorkshopInEtcd(t *testing.T) {
	released.Each(t, firstWorkshop, func(t *testing.T, r released.Release) {
		cfg, client := etcd(t, r.Version+"/workshop-etcd.txt")
		w := repairedWorkshop()
		finishWorkshop(t, startAt(t, cfg, client, soonAfter(t, r), w.Host()), w, r.Version+"/workshop-etcd.attempts")
	})
}

// TestWorkshopInPostgres is the same for a state in PostgreSQL.
func TestWorkshopInPostgres(t *testing.T) {
	released.Each(t, firstWorkshop, func(t *testing.T, r released.Release) {
		server := postgres(t, r.Version+"/workshop-postgres.sql")
		w := repairedWorkshop()
		node := startOnPostgres(t, server, r.Version+"/workshop-postgres.metadata", soonAfter(t, r), w.Host())
		finishWorkshop(t, node, w, r.Version+"/workshop-postgres.attempts")
	})
}

// TestWorkshopFromExport is the same after an import into an empty cluster.
func TestWorkshopFromExport(t *testing.T) {
	released.Each(t, firstWorkshop, func(t *testing.T, r released.Release) {
		cfg, client := etcd(t, "")
		w := repairedWorkshop()
		node := startAt(t, cfg, client, soonAfter(t, r), w.Host())

		file := bytes.NewReader(read(t, r.Version+"/workshop-export.jsonl"))
		checked, err := bulk.Check(t.Context(), node, file, bulk.Options{Hidden: true, Folder: t.TempDir()})
		if err != nil {
			t.Fatal(err)
		}
		defer checked.Close()
		if _, err := checked.Apply(t.Context()); err != nil {
			t.Fatal(err)
		}
		if early := w.Ledger.Attempts(); len(early) > 0 {
			t.Errorf("these steps have run before the release: %v", early)
		}
		if _, err := bulk.Release(t.Context(), node, bulk.Kind(workshopv1cajun.BenchKind)); err != nil {
			t.Fatal(err)
		}

		finishWorkshop(t, node, w, r.Version+"/workshop-etcd.attempts")
	})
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
