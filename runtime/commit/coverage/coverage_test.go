package coverage

import (
	"errors"
	"fmt"
	"slices"
	"sync"
	"testing"

	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
)

// TestConcurrentReports checks that no report gets lost when many nodes report at the same time, and that a list has
// all kinds.
func TestConcurrentReports(t *testing.T) {
	const shards, kinds = 100, 120 // more kinds than fit into a page
	store := memstate.New()
	if err := Prepare(t.Context(), store); err != nil {
		t.Fatal(err)
	}
	for i := range kinds {
		if err := store.Commit(t.Context(), []state.Commit{New(fmt.Sprintf("kind-%03d", i))}); err != nil {
			t.Fatal(err)
		}
	}
	if err := Join(t.Context(), store, "kind-007", nil); err != nil {
		t.Fatal(err)
	}
	begun, err := Update(t.Context(), store, "kind-007", func(r Record) bool { return r.Plan([]string{modelIndex}, modelSchema) })
	if err != nil {
		t.Fatal(err)
	}
	var nodes sync.WaitGroup
	for n := range uint32(shards) {
		nodes.Go(func() {
			report := Report{Pass: begun.Pass.GetNumber(), Done: []uint32{n}, Checked: 3, Stored: 2}
			if _, err := Update(t.Context(), store, "kind-007", func(r Record) bool { return r.Apply(report, shards) }); err != nil {
				t.Error(err)
			}
		})
	}
	nodes.Wait()
	all, err := List(t.Context(), store)
	if err != nil || len(all) != kinds {
		t.Fatalf("the list has %d kinds, want %d (%v)", len(all), kinds, err)
	}
	r := all[7]
	if _, complete := r.Since(modelIndex); !complete || r.IsRunning() || r.Pass.GetChecked() != 3*shards || r.Pass.GetStored() != 2*shards {
		t.Errorf("the record is %v after all reports", r)
	}
	if _, complete := all[8].Since(modelIndex); !complete {
		t.Error("a kind that never had an actor lacks an index")
	}
}

// TestFailedShards checks that a shard with failed actors is described until it is done, and that the list is bounded.
func TestFailedShards(t *testing.T) {
	r := Empty("kind")
	r.Plan([]string{modelIndex}, modelSchema)
	report := Report{Pass: r.Pass.GetNumber()}
	for n := range uint32(2 * MaxFailed) {
		report.Failed = append(report.Failed, Failure(n, 1, "first", errors.New("unreadable")))
	}
	r.Apply(report, 1000)
	again := Report{Pass: report.Pass, Done: []uint32{0}}
	again.Failed = append(again.Failed, Failure(1, 2, "second", errors.New("still unreadable")))
	r.Apply(again, 1000)
	failed := r.Pass.GetFailed()
	if len(failed) != MaxFailed-1 || failed[0].GetNumber() != 1 || failed[0].GetKey() != "second" || failed[1].GetKey() != "first" {
		t.Errorf("the record describes the failed shards %v", failed)
	}
}

// TestRequestedPassWaitsForOneSchema checks that a refresh begins when all hosts have the same schema, and begins again
// after a host with another one.
func TestRequestedPassWaitsForOneSchema(t *testing.T) {
	r := Empty("kind")
	if !r.Request(false) || r.Request(false) || !r.Request(true) {
		t.Error("a request does not start exactly one refresh")
	}
	r.Plan([]string{modelIndex}, "")
	if len(r.Pass.GetFeatures()) > 0 {
		t.Error("the refresh begins although the hosts have different schemas")
	}
	r.Plan([]string{modelIndex}, modelSchema)
	if !slices.Equal(r.Pass.GetFeatures(), []string{modelIndex, modelSchema}) {
		t.Errorf("the refresh gives the features %v", r.Pass.GetFeatures())
	}
	r.Apply(Report{Pass: r.Pass.GetNumber(), Done: []uint32{0}}, 2)
	r.join([]string{modelIndex, "schema/other"})
	if !r.IsRunning() || !r.Pass.GetActivates() || r.Done() > 0 || len(r.Pass.GetFeatures()) > 0 {
		t.Errorf("the refresh goes on after a host with another schema has joined: %v", r.Pass)
	}
	r.Plan([]string{modelIndex}, "schema/other")
	r.Apply(Report{Pass: r.Pass.GetNumber(), Done: []uint32{0, 1}}, 2)
	if _, complete := r.Since("schema/other"); !complete || r.IsRunning() {
		t.Errorf("the refresh has not ended: %v", r.Pass)
	}
}
