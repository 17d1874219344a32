package journal_test

import (
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
)

// loadPacking loads the actor "a".
func (b *fixture) loadPacking() (*journal.Actor, error) {
	return (&journal.Shard{Journal: b.Journal, ID: shard, Fence: mine}).Load(b.t.Context(), "a")
}

// unowned returns what the store has of the actor "a".
func (b *fixture) unowned() journal.Unowned {
	id := state.Actor{Shard: shard, Key: "a"}
	stored, err := b.real.Load(journal.WithFirstRows(b.t.Context()), id, mine)
	b.must(err)
	return journal.Unowned{Store: b.real, ID: id, Stored: stored}
}

func (b *fixture) must(err error) {
	b.t.Helper()
	if err != nil {
		b.t.Fatal(err)
	}
}

func hasPack(u journal.Unowned) bool {
	return slices.ContainsFunc(u.Stored.Rows, func(row state.Row) bool { return strings.HasPrefix(row.Name, "l/") })
}

// jobs is a model of processes. rows has the method or the result by "process/", or "process/step".
type jobs struct {
	rows map[string]string
	last uint64
}

func (m *jobs) change(random *rand.Rand) journal.Delta {
	n := m.last - random.Uint64N(min(m.last, 6))
	row := fmt.Sprint(n, "/")
	name := fmt.Sprint("step ", random.IntN(2))
	value := strings.Repeat("v", 1+random.IntN(40)*random.IntN(40))
	var changes []journal.Change
	switch choice := random.IntN(30); {
	case choice < 8:
		for range 1 + random.IntN(4) {
			m.last++
			m.rows[fmt.Sprint(m.last, "/")] = value
			changes = append(changes, journal.StartJob(m.last, process(value)))
		}
	case choice < 16:
		m.rows[row+name] = value
		changes = append(changes, journal.PutStep(n, name, step(value)))
	case choice < 17:
		delete(m.rows, row+name)
		changes = append(changes, journal.RemoveStep(n, name))
	case choice < 19:
		m.rows[row] = value
		changes = append(changes, journal.PutProcess(n, process(value)))
	case choice < 20: // as for a dead letter
		delete(m.rows, row)
		changes = append(changes, journal.RemoveProcess(n))
	case choice < 29:
		maps.DeleteFunc(m.rows, func(name, _ string) bool { return strings.HasPrefix(name, row) })
		changes = append(changes, journal.RemoveProcess(n), journal.RemoveSteps(n))
	default:
		clear(m.rows)
		return journal.Delta{Clear: true}
	}
	return journal.Delta{Changes: changes}
}

// check compares the model with a load, and with the readers that do not own the actor.
func (m *jobs) check(b *fixture) {
	b.t.Helper()
	a, err := b.loadPacking()
	b.must(err)
	u := b.unowned()
	b.must(u.CheckRows())
	loaded, read, exported := make(map[string]string), make(map[string]string), make(map[string]string)
	var order []string
	add := func(to map[string]string, task journal.Task, err error) {
		b.must(errors.Join(err, task.Damage))
		to[fmt.Sprint(task.Number, "/", task.Name)] += task.GetMessage().GetMethod() + string(task.GetStep().GetValue())
	}

	for task, err := range journal.ReadTasks(b.t.Context(), u.Store, u.ID, u.Stored, "") {
		add(read, task, err)
		order = append(order, task.Row)
	}
	for task, err := range u.Tasks(b.t.Context(), journal.Process) {
		add(exported, task, err)
		loaded[fmt.Sprint(task.Number, "/")] = a.Process(task.Number).GetMessage().GetMethod()
	}
	for n := range m.last + 1 {
		for task, err := range u.Steps(b.t.Context(), n) {
			add(exported, task, err)
		}
		for name, s := range a.Steps(n) {
			loaded[fmt.Sprint(n, "/", name)] = string(s.GetValue())
		}
	}

	for reader, got := range map[string]map[string]string{"a load": loaded, "ReadTasks": read, "an export": exported} {
		if !maps.Equal(got, m.rows) {
			b.t.Fatalf("%s has %.3v, want %.3v", reader, got, m.rows)
		}
	}
	contents, err := journal.ContentsOf(u.Stored)
	if err != nil || contents.Processes != a.Counts().Processes || !slices.IsSorted(order) {
		b.t.Fatalf("the contents are %+v with %d processes, and the rows %q: %v", contents, a.Counts().Processes, order, err)
	}
}

func TestPacksLikeModel(t *testing.T) {
	withPacks := 0
	for seed := range seed.Range(t, thorough.Rounds(10, 300)) {
		random := rand.New(rand.NewPCG(seed, 2))
		b := newFixture(t)
		a, err := b.loadPacking()
		b.must(err)
		m := &jobs{rows: make(map[string]string), last: 1}
		for range 30 {
			switch random.IntN(10) {
			case 0:
				a, err = b.loadPacking()
				b.must(err)
			case 1:
				b.must(a.Commit(t.Context(), journal.Delta{Unpacks: true}))
				if hasPack(b.unowned()) || a.UnpackDue() != 0 {
					t.Fatalf("seed %d: a pack has stayed", seed)
				}
			case 2, 3: // another node stores the first of two prepared commits
				first, err := a.Prepare(m.change(random))
				b.must(err)
				_, err = a.Prepare((&jobs{rows: maps.Clone(m.rows), last: m.last}).change(random))
				b.must(errors.Join(err, b.real.Commit(t.Context(), []state.Commit{first.Commit})))
				if !a.End(first.ID) {
					t.Fatalf("seed %d: the actor does not know its commit", seed)
				}
			default:
				for range 1 + random.IntN(4) {
					a.Stage(m.change(random))
				}
				b.must(a.Flush(t.Context()))
			}

			m.check(b)
			if hasPack(b.unowned()) {
				withPacks++
			}
		}
	}
	if withPacks == 0 {
		t.Error("no commit has made a pack")
	}
}

// The rows of a pack are a format. A damaged one is never passed over.
func TestPackRow(t *testing.T) {
	b := newFixture(t)
	a, err := b.loadPacking()
	b.must(err)
	b.must(a.Commit(t.Context(), journal.Delta{Changes: []journal.Change{journal.StartJob(1, process("M")), journal.StartJob(2, process("M"))}}))
	const zeros, row = "\x00\x00\x00\x00\x00\x00\x00", "\x05\n\x03\x1a\x01M"
	stored := b.unowned().Stored
	pack := stored.Rows[0]
	if len(stored.Rows) != 1 || pack.Name != "l/"+zeros+"\x01" || string(pack.Value) != "\np/"+zeros+"\x01"+row+"\np/"+zeros+"\x02"+row {
		t.Fatalf("the store has %q", stored.Rows)
	}

	pack.Value = pack.Value[:len(pack.Value)-1]
	b.must(b.real.Commit(t.Context(), []state.Commit{{Actor: b.unowned().ID, Fence: mine, Version: stored.Version, Record: stored.Record,
		Put: []state.Row{pack}}}))
	if _, err := b.loadPacking(); !errors.Is(err, journal.ErrCorrupt) {
		t.Errorf("the load of a damaged pack: %v", err)
	}
	err = nil
	for _, err = range b.unowned().Tasks(t.Context(), journal.Process) {
	}
	if !errors.Is(err, journal.ErrCorrupt) {
		t.Errorf("the export of a damaged pack: %v", err)
	}
}
