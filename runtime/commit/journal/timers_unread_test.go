package journal_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
)

func (f *archiveFixture) open(key string) *journal.Actor {
	f.Helper()
	w, err := f.shard.Open(f.Context(), key)
	f.must(err)
	return w.Actor()
}

func (f *archiveFixture) readTimers(a *journal.Actor, q journal.TimerQuery) {
	f.Helper()
	found, err := a.ReadTimers(f.Context(), q)
	f.must(err)
	a.LearnTimers(found)
}

func (f *archiveFixture) timer(a *journal.Actor, name string) *statev1.StoredTask {
	f.Helper()
	if q, mustRead := a.TimerQuery(name); mustRead {
		f.readTimers(a, q)
	}
	return a.TimerNamed(name)
}

// dropTimerSummary writes the record of an actor again as v0.6.0 has stored it.
func (f *archiveFixture) dropTimerSummary(key string) {
	f.Helper()
	id := state.Actor{Shard: shard, Key: key}
	s, err := f.store.Load(f.Context(), id, mine)
	f.must(err)
	record := new(statev1.ActorRecord)
	f.must(proto.Unmarshal(s.Record, record))
	record.Timers = nil
	encoded, err := proto.Marshal(record)
	f.must(err)
	f.must(f.store.Commit(f.Context(), []state.Commit{{Actor: id, Fence: mine, Version: s.Version, Record: encoded}}))
}

// timerModel has the timers that an actor should have.
type timerModel map[string]*statev1.StoredTask

// earliest returns the due time of the next timer that is not paused, or 0.
func (m timerModel) earliest() (at int64) {
	for _, row := range m {
		if !row.GetIsPaused() && (at == 0 || row.GetDueNanos() < at) {
			at = row.GetDueNanos()
		}
	}
	return at
}

// TestUnreadTimers compares an actor with a map, while turns are stored, prepared and undone, and the actor is loaded again.
func TestUnreadTimers(t *testing.T) {
	t.Parallel()
	const names = 400
	f := newArchive(t)
	random := rand.New(rand.NewPCG(seed.First(t), 1))
	a := f.open("a")
	want := make(timerModel)

	newRow := func() *statev1.StoredTask {
		row := &statev1.StoredTask{DueNanos: 1 + random.Int64N(2000)}
		switch random.IntN(40) {
		case 0:
			row.IsPaused = true
		case 1:
			row.Retry = &statev1.RetryState{Attempts: 1}
		}
		return row
	}
	// newTurn changes the model, too.
	newTurn := func(model timerModel, changes int, clears bool) journal.Delta {
		turn := journal.Delta{State: []byte("x"), Clear: clears}
		if clears {
			clear(model)
		}
		before := maps.Clone(model)
		for range changes {
			name := fmt.Sprint(random.IntN(names))
			if !clears && !proto.Equal(f.timer(a, name), before[name]) {
				t.Fatalf("the timer %s is %v, want %v", name, f.timer(a, name), before[name])
			}
			if random.IntN(4) == 0 && !clears {
				delete(model, name)
				turn.Changes = append(turn.Changes, journal.RemoveTimer(name))
				continue
			}
			model[name] = newRow()
			turn.Changes = append(turn.Changes, journal.PutTimer(name, model[name]))
		}
		return turn
	}

	withUnread := 0
	for step := range 1000 {
		switch choice := random.IntN(20); {
		case len(want) < names/2:
			f.must(a.Commit(t.Context(), newTurn(want, 60, false)))
		case choice < 4:
			f.must(a.Flush(t.Context()))
			if choice == 0 && step%5 == 0 {
				f.dropTimerSummary("a")
			}
			a = f.open("a")
		case choice < 9: // a transaction of which some turns stay
			f.must(a.Flush(t.Context()))
			first, err := a.Prepare(newTurn(want, 1, step%100 == 0))
			f.must(err)
			for range 3 {
				_, err = a.Prepare(newTurn(maps.Clone(want), 40*random.IntN(2), random.IntN(2) == 0))
				f.must(err)
				a.Restore(first.ID)
			}
			a.Adopt()
		case choice < 17:
			a.Stage(newTurn(want, 1, false))
		default: // the next timer fires
			due := want.earliest()
			for at := a.UnreadTimersDue(); at != 0 && at <= due; at = a.UnreadTimersDue() {
				if _, row, _ := a.Timer(journal.UntilResumed - 1); row != nil && row.GetDueNanos() != due {
					t.Fatalf("a timer at %d passes one at %d", row.GetDueNanos(), due)
				}
				f.readTimers(a, a.NextTimersQuery())
			}
			name, row, _ := a.Timer(due)
			if row.GetDueNanos() != due || want[name] == nil {
				t.Fatalf("the next timer is %q with %v, want one at %d", name, row, due)
			}
			delete(want, name)
			a.Stage(journal.Delta{State: []byte("x"), Changes: []journal.Change{journal.RemoveTimer(name)}})
		}

		if a.UnreadTimersDue() != 0 {
			withUnread++
		}
		bytes, failing := 0, 0
		for _, row := range want {
			bytes += proto.Size(row)
			failing += int(row.GetRetry().GetAttempts())
		}
		have := a.Counts()
		if have.Timers != len(want) || have.Bytes != bytes || len(slices.Collect(a.Failing)) != failing {
			t.Fatalf("step %d: the actor has %+v, want %d timers with %d bytes, of which %d fail", step, have, len(want), bytes, failing)
		}
	}
	if withUnread < 200 {
		t.Errorf("the actor had unread timers in only %d steps", withUnread)
	}

	f.must(a.Flush(t.Context()))
	stored := maps.Collect(f.load("a").Timers)
	if !maps.EqualFunc(stored, want, func(x, y *statev1.StoredTask) bool { return proto.Equal(x, y) }) {
		t.Error("the store has other timers than the model")
	}
}

// TestAgendaOfUnreadTimers checks that the stored agenda tells of the timers that the last owner has never read.
func TestAgendaOfUnreadTimers(t *testing.T) {
	t.Parallel()
	const second = 1_000_000_000
	f := newArchive(t)
	name := func(n uint64) string { return fmt.Sprintf("%04d", 1000-n) } // the earliest ones are the last by name
	f.fill(f.open("a"), 500, func(n uint64) journal.Change {
		row := &statev1.StoredTask{DueNanos: int64(n) * second}
		if n == 200 {
			row.IsPaused = true
		}
		return journal.PutTimer(name(n), row)
	})

	for n := uint64(1); n <= 20; n++ {
		f.read.Store(0)
		a := f.open("a")
		if read := f.read.Load(); read > journal.FirstRows+16 {
			t.Fatalf("the load has read %d rows", read)
		}
		f.timer(a, name(n))
		f.must(a.Commit(t.Context(), journal.Delta{State: []byte("x"), Changes: []journal.Change{journal.RemoveTimer(name(n))}}))

		entries, err := f.store.Agenda(t.Context(), shard, "", 1)
		f.must(err)
		agenda := entries[0].Agenda
		if agenda.Due > int64(n+1)*1000 || agenda.Due < 1000 || !journal.MayHaveTrouble(agenda) {
			t.Fatalf("after %d removals, the agenda is %+v", n, agenda)
		}
	}
}
