package journal_test

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"math"
	"math/rand/v2"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// archiveFixture is a shard that keeps ended processes for a day. Its store counts the rows that are read, and ends pages early, as a
// store may.
type archiveFixture struct {
	testing.TB
	store state.Store
	shard journal.Shard
	read  atomic.Int64
	// beforeRows may fail a read. It can be nil.
	beforeRows func() error
}

func newArchive(t testing.TB) *archiveFixture {
	f := &archiveFixture{TB: t}
	f.store = statetest.Wrap(memstate.New(), statetest.Hooks{Load: f.onLoad, Rows: f.onRows})
	j := journal.New(f.store, new(fakeSessions), wallClock{}, slog.New(slog.DiscardHandler))
	t.Cleanup(j.Close)
	f.shard = journal.Shard{Journal: j, ID: shard, Fence: mine, KeepsPast: 24 * time.Hour}
	f.must(f.store.Seal(t.Context(), []state.Seal{{Shard: shard, Fence: mine}})[0])
	return f
}

func (f *archiveFixture) onLoad(ctx context.Context, a state.Actor, fence state.Fence, next statetest.LoadFunc) (state.Snapshot, error) {
	snapshot, err := next(ctx, a, fence)
	f.read.Add(int64(len(snapshot.Rows)))
	return snapshot, err
}

func (f *archiveFixture) onRows(ctx context.Context, q state.RowQuery, next statetest.RowsFunc) (state.RowPage, error) {
	if f.beforeRows != nil {
		if err := f.beforeRows(); err != nil {
			return state.RowPage{}, err
		}
	}
	q.Limit = min(q.Limit, 50)
	page, err := next(ctx, q)
	f.read.Add(int64(len(page.Rows)))
	return page, err
}

func (f *archiveFixture) must(err error) {
	f.Helper()
	if err != nil {
		f.Fatal(err)
	}
}

func (f *archiveFixture) load(key string) *journal.Actor {
	f.Helper()
	a, err := f.shard.Load(f.Context(), key)
	f.must(err)
	return a
}

// fill stores n changes.
func (f *archiveFixture) fill(a *journal.Actor, n int, change func(number uint64) journal.Change) {
	f.Helper()
	for i := 0; i < n; i += 64 {
		turn := journal.Delta{State: []byte("x")}
		for k := i; k < min(n, i+64); k++ {
			turn.Changes = append(turn.Changes, change(uint64(k+1)))
		}
		f.must(a.Commit(f.Context(), turn))
	}
}

// writeAsBefore writes the record of an actor again without the fields that release v0.3.0 does not know.
func (f *archiveFixture) writeAsBefore(key string) {
	f.Helper()
	id := state.Actor{Shard: shard, Key: key}
	record := new(statev1.ActorRecord)
	s, err := f.store.Load(f.Context(), id, mine)
	f.must(errors.Join(err, proto.Unmarshal(s.Record, record)))
	record.Dead = nil
	record.Past = nil
	encoded, err := proto.Marshal(record)
	f.must(errors.Join(err, f.store.Commit(f.Context(), []state.Commit{{Actor: id, Fence: mine, Version: s.Version, Record: encoded}})))
}

func givenUp(to string) *statev1.StoredTask {
	return &statev1.StoredTask{Message: &statev1.Message{Key: to, Level: uint32(guarantee.ExactlyOnce)}, Retry: &statev1.RetryState{Attempts: 1}}
}

// heldLetter returns one of the sorts of dead letters that stay in memory.
func heldLetter(sort int) *statev1.StoredTask {
	row := givenUp("receiver")
	switch sort % 3 {
	case 0:
		row.Retry.Maybe = true
	case 1:
		row.Retry.RetryNanos = math.MaxInt64 / 2
	default:
		row.StartedNanos = 1
		row.Inbox = true
	}
	return row
}

// TestArchiveOfDeadLetters compares an actor with a map, while turns are stored, prepared and undone, and while release v0.3.0 writes it.
func TestArchiveOfDeadLetters(t *testing.T) {
	t.Parallel()
	f := newArchive(t)
	random := rand.New(rand.NewPCG(1, 2))
	a := f.load("a")
	isHeld := make(map[uint64]bool)
	last := uint64(0)
	for step := range 300 {
		turn := journal.Delta{State: []byte("x"), Clear: step%100 == 70 || step%10 == 3}
		next := maps.Clone(isHeld)
		if turn.Clear {
			clear(next)
		}
		for _, n := range slices.Sorted(maps.Keys(next)) {
			switch {
			case random.IntN(len(next)+1) > 2:
			case !next[n]:
				turn.Changes = append(turn.Changes, journal.RemoveArchived(n, nil))
				delete(next, n)
			default:
				turn.Changes, next[n] = append(turn.Changes, journal.PutDead(n, givenUp("other"))), false
			}
		}
		for range 12 {
			last += 1 + random.Uint64N(1<<random.IntN(40))
			row := givenUp("other")
			if next[last] = random.IntN(3) == 0; next[last] {
				row = heldLetter(random.Int())
			}
			turn.Changes = append(turn.Changes, journal.PutDead(last, row))
		}
		if step%10 == 3 || step%10 == 4 {
			_, err := a.Prepare(turn)
			f.must(err)
			a.End(nil)
		} else {
			f.must(a.Commit(t.Context(), turn))
			isHeld = next
		}
		if step%7 == 0 {
			f.writeAsBefore("a")
		}
		if step%7 == 0 || step%5 == 0 {
			a = f.load("a")
		}
		f.wantDead(a, isHeld)
	}
}

func (f *archiveFixture) wantDead(a *journal.Actor, isHeld map[uint64]bool) {
	f.Helper()
	all := slices.Sorted(maps.Keys(isHeld))
	held := slices.DeleteFunc(slices.Clone(all), func(n uint64) bool { return !isHeld[n] })
	if got := slices.Sorted(maps.Keys(maps.Collect(a.DeadLetters))); !slices.Equal(got, held) {
		f.Fatalf("the actor holds %v, want %v", got, held)
	}
	agendas, err := f.store.Agenda(f.Context(), shard, "", 1)
	f.must(err)
	if a.Counts().Dead != len(all) || int(agendas[0].Agenda.Dead) != len(all) {
		f.Fatalf("the actor counts %d dead letters and its agenda %d, want %d", a.Counts().Dead, agendas[0].Agenda.Dead, len(all))
	}
	var listed []uint64
	for row, err := range journal.ReadDeadLetters(f.Context(), f.store, state.Actor{Shard: shard, Key: "a"}, 0) {
		f.must(err)
		listed = append(listed, row.GetSequence())
	}
	if !slices.Equal(listed, all) {
		f.Fatalf("the list has %v, want %v", listed, all)
	}
}

// everyHundredthHeld returns a dead letter for fill.
func everyHundredthHeld(n uint64) journal.Change {
	if n%100 == 0 && n <= 5000 {
		return journal.PutDead(n, heldLetter(int(n)))
	}
	return journal.PutDead(n, givenUp("other"))
}

// TestLoadLeavesTheArchive counts the rows of a load, and checks that a failed read fails it.
func TestLoadLeavesTheArchive(t *testing.T) {
	t.Parallel()
	f := newArchive(t)
	a := f.load("a")
	f.fill(a, 5000, everyHundredthHeld)
	f.fill(a, 1000, func(n uint64) journal.Change { return journal.PutPast(n, endedAt(time.Now(), time.Now())) })
	f.read.Store(0)
	if c, read := f.load("a").Counts(), f.read.Load(); read > 2*journal.FirstRows+50 || c.Dead != 5000 || c.Archived != 4950 || c.Bytes > 2000 {
		t.Errorf("the load has read %d rows, and the actor has %+v", read, c)
	}
	f.beforeRows = func() error { return errors.New("away") }
	for range 2 {
		if _, err := f.shard.Load(t.Context(), "a"); err == nil {
			t.Error("the load has succeeded without the dead letters that are retried")
		}
		f.writeAsBefore("a")
	}
}

// TestReceiverStaysForDeadLetterBehindTheArchive checks that an actor remembers a message while its sender may send it again, also if a
// load does not return that dead letter.
func TestReceiverStaysForDeadLetterBehindTheArchive(t *testing.T) {
	t.Parallel()
	for _, how := range []string{"with a summary", "without a summary", "sent again during the read", "discarded"} {
		t.Run(how, func(t *testing.T) {
			bubble.Test(t, func(t *testing.T) {
				f := newArchive(t)
				sender := f.load("sender")
				receiver := f.load("receiver")
				letter := heldLetter(0)
				f.fill(sender, 300, func(n uint64) journal.Change { return journal.PutDead(n, givenUp("receiver")) })
				change := func(c ...journal.Change) error {
					return sender.Commit(t.Context(), journal.Delta{State: []byte("x"), Changes: c})
				}
				f.must(change(journal.PutDead(301, letter)))
				f.must(receiver.Commit(t.Context(), journal.Delta{Reply: &statev1.Reply{Sequence: 301},
					Call: guarantee.CallID{Session: guarantee.ShardCaller(shard.Kind, shard.Number), Sequence: 301}}))
				time.Sleep(1000 * journal.Retention)
				switch how {
				case "without a summary":
					f.writeAsBefore("sender")
				case "sent again during the read":
					f.beforeRows = func() error { return change(journal.RemoveDead(301), journal.PutOutbox(301, letter)) }
				case "discarded":
					f.must(change(journal.RemoveDead(301)))
				}
				if removed, err := receiver.Remove(t.Context()); err != nil || removed != (how == "discarded") {
					t.Errorf("removed: %v, %v", removed, err)
				}
			})
		})
	}
}

func endedAt(started, ended time.Time) *statev1.StoredTask {
	return &statev1.StoredTask{StartedNanos: started.UnixNano(), Past: &statev1.PastProcess{EndedNanos: ended.UnixNano()}}
}

// searchPast makes all steps that are due, and returns the number of records that are left.
func (f *archiveFixture) searchPast(a *journal.Actor) (left int) {
	f.Helper()
	for q, isDue := a.PastSearch(time.Now().UnixNano()); isDue; q, isDue = a.PastSearch(time.Now().UnixNano()) {
		page, err := a.ReadRows(f.Context(), q)
		f.must(err)
		f.must(a.Commit(f.Context(), journal.Delta{State: []byte("x"), Changes: a.ForgetArchived(page, time.Now().UnixNano())}))
	}
	for _, err := range journal.ReadPast(f.Context(), f.store, state.Actor{Shard: shard, Key: "a"}, math.MaxUint64) {
		f.must(err)
		left++
	}
	return left
}

// TestOldPastLeavesBehindLongProcesses has records that stay before and behind old ones.
func TestOldPastLeavesBehindLongProcesses(t *testing.T) {
	t.Parallel()
	for _, isOfBefore := range []bool{false, true} {
		t.Run(fmt.Sprint("written by v0.3.0: ", isOfBefore), func(t *testing.T) {
			bubble.Test(t, func(t *testing.T) {
				f := newArchive(t)
				began := time.Now()
				a := f.load("a")
				f.fill(a, 300, func(n uint64) journal.Change { return journal.PutPast(100+n, endedAt(began, began)) })
				time.Sleep(12 * time.Hour)
				f.fill(a, 100, func(n uint64) journal.Change { return journal.PutPast(n, endedAt(began, time.Now())) })
				f.fill(a, 200, func(n uint64) journal.Change { return journal.PutPast(400+n, endedAt(time.Now(), time.Now())) })
				_, err := a.Prepare(journal.Delta{Clear: true})
				f.must(err)
				a.End(nil)
				f.must(a.Commit(t.Context(), journal.Delta{State: []byte("x")}))
				if isOfBefore {
					f.writeAsBefore("a")
				}
				for _, want := range []struct {
					after time.Duration
					left  int
				}{{23 * time.Hour, 600}, {25 * time.Hour, 300}, {35 * time.Hour, 300}, {48 * time.Hour, 0}} {
					time.Sleep(time.Until(began.Add(want.after)))
					if a = f.load("a"); f.searchPast(a) != want.left || a.HasPast() != (want.left > 0) {
						t.Fatalf("after %v, %d records are left, want %d", want.after, f.searchPast(a), want.left)
					}
				}
			})
		})
	}
}

// BenchmarkLoadWithDeadLetters loads an actor whose dead letters are given up, except for every hundredth of the first 5,000.
func BenchmarkLoadWithDeadLetters(b *testing.B) {
	for _, n := range []int{5000, 200_000} {
		b.Run(fmt.Sprint(n), func(b *testing.B) {
			f := newArchive(b)
			f.fill(f.load("a"), n, everyHundredthHeld)
			f.read.Store(0)
			b.ReportAllocs()
			for b.Loop() {
				f.load("a")
			}
			b.ReportMetric(float64(f.read.Load())/float64(b.N), "rows/op")
		})
	}
}
