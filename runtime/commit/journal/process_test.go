package journal_test

import (
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"strings"
	"testing"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/nanos"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/statetest"
)

func process(method string) *statev1.StoredTask {
	return &statev1.StoredTask{Message: &statev1.Message{Method: method}}
}

func step(value string) *statev1.StoredTask {
	return &statev1.StoredTask{Step: &statev1.Step{Kind: statev1.Step_KIND_STEP, Value: []byte(value)}}
}

// TestProcessRows fixes the names of the rows and their contents, because later releases read them.
func TestProcessRows(t *testing.T) {
	b := newFixture(t)
	a := b.load("a", mine)
	turn := journal.Delta{Changes: []journal.Change{journal.PutProcess(258, process("Fulfil")), journal.PutStep(258, "charge", step("ok"))}}
	if err := a.Commit(t.Context(), turn); err != nil {
		t.Fatal(err)
	}
	snapshot, err := b.real.Load(t.Context(), state.Actor{Shard: shard, Key: "a"}, mine)
	if err != nil {
		t.Fatal(err)
	}
	want := map[string]string{"p/\x00\x00\x00\x00\x00\x00\x01\x02": "\n\b\x1a\x06Fulfil",
		"s/\x00\x00\x00\x00\x00\x00\x01\x02charge": "\xba\x01\x06\b\x01\x12\x02ok"}
	got := make(map[string]string)
	for _, row := range snapshot.Rows {
		got[row.Name] = string(row.Value)
	}
	if !maps.Equal(got, want) {
		t.Errorf("the rows are %q, want %q", got, want)
	}
}

// TestProcessesLikeModel makes random changes in shared commits and in transactions, and compares them with a map, in
// memory and after a load.
func TestProcessesLikeModel(t *testing.T) {
	for seed := range seed.Range(t, thorough.Rounds(20, 100)) {
		random := rand.New(rand.NewPCG(seed, 1))
		b := newFixture(t)
		a := b.load("a", mine)
		model := make(map[string]bool) // "process", or "process/step"
		for range 30 {
			prepared := random.IntN(3) == 0
			stored := random.IntN(3) > 0
			before := maps.Clone(model)
			var last journal.Prepared
			for range 1 + random.IntN(4) {
				turn := randomChange(random, model)
				if prepared {
					p, err := a.Prepare(turn)
					if err != nil {
						t.Fatal(err)
					}
					last = p
				} else if !a.Add(turn) {
					t.Fatal("the turns do not fit into one commit")
				}
			}
			switch {
			case !prepared:
				if err := a.Flush(t.Context()); err != nil {
					t.Fatal(err)
				}
			case !stored:
				model = before
				a.End(nil)
			default:
				if err := b.real.Commit(t.Context(), []state.Commit{last.Commit}); err != nil || !a.End(last.ID) {
					t.Fatal("the transaction was not stored", err)
				}
			}
			for where, a := range map[string]*journal.Actor{"in memory": a, "in the store": b.load("a", mine)} {
				if got := listProcesses(a); !maps.Equal(got, model) {
					t.Fatalf("seed %d: %s are %v, want %v", seed, where, got, model)
				}
			}
		}
	}
}

func randomChange(random *rand.Rand, model map[string]bool) journal.Delta {
	n := 1 + random.Uint64N(3)
	name := fmt.Sprint("step ", random.IntN(4))
	row := fmt.Sprint(n)
	rows := fmt.Sprint(n, "/")
	removeSteps := func() {
		maps.DeleteFunc(model, func(k string, _ bool) bool { return len(k) > len(rows) && k[:len(rows)] == rows })
	}
	switch random.IntN(8) {
	case 0, 1, 2:
		model[rows+name] = true
		return journal.Delta{Changes: []journal.Change{journal.PutStep(n, name, step(name))}}
	case 3:
		delete(model, rows+name)
		return journal.Delta{Changes: []journal.Change{journal.RemoveStep(n, name)}}
	case 4, 5:
		model[row] = true
		return journal.Delta{Changes: []journal.Change{journal.PutProcess(n, process("M"))}}
	case 6:
		delete(model, row)
		removeSteps()
		return journal.Delta{Changes: []journal.Change{journal.RemoveProcess(n), journal.RemoveSteps(n)}}
	}
	clear(model)
	return journal.Delta{Clear: true}
}

func listProcesses(a *journal.Actor) map[string]bool {
	all := make(map[string]bool)
	for n := range a.Processes {
		all[fmt.Sprint(n)] = true
	}
	for n := uint64(1); n <= 3; n++ {
		for name := range a.Steps(n) {
			all[fmt.Sprint(n, "/", name)] = true
		}
	}
	return all
}

// TestProcessAgenda checks when a new owner runs a process. Processes of one method take turns.
func TestProcessAgenda(t *testing.T) {
	b := newFixture(t)
	a := b.load("a", mine)
	waits := process("A")
	waits.WaitsNanos = 8e9
	for _, c := range []struct {
		change journal.Change
		due    int64
	}{
		{journal.PutProcess(1, waits), 8000},
		{journal.PutProcess(2, process("A")), 8000}, // behind the first one
		{journal.PutProcess(3, process("B")), 4},
		{journal.RemoveProcess(3), 8000},
		{journal.RemoveProcess(1), 4},
	} {
		if err := a.Commit(t.Context(), journal.Delta{State: []byte("x"), Changes: []journal.Change{c.change}}); err != nil {
			t.Fatal(err)
		}
		entries, err := b.real.Agenda(t.Context(), shard, "", 1)
		if err != nil || len(entries) != 1 || entries[0].Agenda.Due != c.due {
			t.Errorf("the agenda is %v, %v, want the due time %d", entries, err, c.due)
		}
	}
}

// TestStepsDoNotWriteState checks that the steps of a process do not write a large state again.
func TestStepsDoNotWriteState(t *testing.T) {
	b := newFixture(t)
	written := 0
	b.store.SetPlan(func(w statetest.Write) statetest.Fate {
		written = w.Commits[0].Size()
		return statetest.Deliver
	})
	a := b.load("a", mine)
	content := []byte(strings.Repeat("x", 50_000))
	for i, changes := range [][]journal.Change{{journal.PutProcess(1, process("M"))}, {journal.PutStep(1, "a", step("ok"))},
		{journal.PutStep(1, "b", step("ok"))}, {journal.RemoveProcess(1), journal.RemoveSteps(1)}, nil} {
		if err := a.Commit(t.Context(), journal.Delta{State: content, Changes: changes}); err != nil {
			t.Fatal(err)
		}
		if isFirst := i == 0; isFirst == (written < 1000) {
			t.Errorf("commit %d has written %d bytes", i, written)
		}
	}
}

// TestStateBesideProcesses changes the state and the processes of an actor while the store hides, loses and delays commits.
func TestStateBesideProcesses(t *testing.T) {
	for seed := range seed.Range(t, thorough.Rounds(50, 400)) {
		bubble.Test(t, func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 2))
			b := newFixture(t)
			a := b.load("a", mine)
			content := ""
			for n := range 30 {
				var changes []journal.Change
				switch random.IntN(5) {
				case 0:
					changes = []journal.Change{journal.PutProcess(1, process("M"))}
				case 1:
					changes = []journal.Change{journal.RemoveProcess(1)}
				case 2:
					content = strings.Repeat(fmt.Sprint(n%10), []int{0, 10, 2000}[random.IntN(3)])
				}
				b.store.SetPlan(statetest.CommitScript(statetest.Fate(random.IntN(4)), statetest.Fate(random.IntN(4))))
				if err := a.Commit(t.Context(), journal.Delta{State: []byte(content), Changes: changes}); err != nil {
					t.Fatal(err)
				}
				b.store.SetPlan(nil)
				b.store.Flush()
				fresh := b.load("a", mine)
				if got := string(fresh.State()); got != content {
					t.Fatalf("seed %d: the stored state has %d bytes, want %d", seed, len(got), len(content))
				}
				if random.IntN(4) == 0 {
					a = fresh
				}
			}
		})
	}
}

// TestLastTimes checks that a wait and a history without a limit do not end, and are listed at the end of time.
func TestLastTimes(t *testing.T) {
	b := newFixture(t)
	a := b.load("a", mine)
	a.KeepPast(math.MaxInt64)
	waits := process("A")
	ended := process("A")
	waits.WaitsNanos = nanos.Never
	ended.Past = &statev1.PastProcess{EndedNanos: 5}
	for _, changes := range [][]journal.Change{{journal.PutProcess(1, waits)}, {journal.RemoveProcess(1), journal.PutPast(1, ended)}} {
		b.commit(a, journal.Delta{Changes: changes})
		var all []journal.Work
		err := state.Agendas(t.Context(), b.real, shard.Kind, state.Actor{}, func(of state.Actor, agenda state.Agenda) bool {
			all = append(all, journal.WorkOf(of, agenda))
			return true
		})
		if err != nil || len(all) != 1 || all[0].Due < nanos.Never-1e9 {
			t.Errorf("the work is %v, %v", all, err)
		}
	}
	if _, isDue := a.PastSearch(4e18); isDue {
		t.Error("the ended process is forgotten")
	}
}
