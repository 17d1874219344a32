package journal_test

import (
	"fmt"
	"log/slog"
	"slices"
	"testing"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/statetest"
)

// roomy claims the size of commits that PostgreSQL has.
func roomy(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Limits: func(l state.Limits) state.Limits {
		l.Bytes = 4 << 20
		return l
	}})
}

func newRoomyFixture(t *testing.T) *fixture {
	b := newFixture(t)
	b.Close()
	b.Journal = journal.New(roomy(b.store.Store()), b.sessions, wallClock{}, slog.New(slog.DiscardHandler))
	return b
}

func TestSmallRepliesNeedNoRow(t *testing.T) {
	t.Parallel()
	b := newRoomyFixture(t)
	commit := func(turn journal.Delta, want ...string) {
		t.Helper()
		b.commit(b.load("a", mine), turn)
		if names, _ := b.kept(); !slices.Equal(names, want) {
			t.Fatalf("after a call of %s, the rows are %q, want %q", turn.Call.Session, names, want)
		}
	}
	for deployment := range 10 {
		commit(of(fmt.Sprint(deployment), 1, 1))
		b.sessions.end(fmt.Sprint(deployment))
	}
	for _, session := range []string{"a", "b", "c", "d"} {
		commit(of(session, 1, 1))
	}
	commit(of("e", 1, 1), "c/e")
	large := of("a", 2, 1)
	large.Reply.Payload = make([]byte, 600)
	commit(large, "c/a", "c/e")
	sender := guarantee.ShardCaller("kind", 1)
	commit(of(sender, 1, 1), slices.Sorted(slices.Values([]string{"c/a", "c/e", "c/" + sender}))...)
}

// TestRepliesKeepRecordSmall lets nodes call in turns. PostgreSQL would move a record of 2,000 bytes to its TOAST table.
func TestRepliesKeepRecordSmall(t *testing.T) {
	t.Parallel()
	for _, size := range []struct{ state, reply, nodes, rows int }{{200, 200, 4, 0}, {400, 400, 1, 0}, {400, 400, 4, 4}, {10, 500, 4, 4}, {1500, 100, 4, 4}} {
		b := newRoomyFixture(t)
		for n := range uint64(12) {
			turn := of(fmt.Sprint(int(n)%size.nodes), n+1, n+1)
			turn.State, turn.Reply.Payload = make([]byte, size.state), make([]byte, size.reply)
			a := b.load("a", mine)
			a.Look(turn.Call, "M", turn.Watermark) // acknowledges the earlier reply
			b.commit(a, turn)
		}

		stored, err := b.real.Load(t.Context(), state.Actor{Shard: shard, Key: "a"}, mine)
		if err != nil || len(stored.Record) > 1850 || len(stored.Rows) != size.rows {
			t.Errorf("with the sizes %v, the record has %d bytes, and %d callers have rows: %v", size, len(stored.Record), len(stored.Rows), err)
		}
	}
}

// TestRepliesSurviveTheirMoves stores replies of random sizes in each way, and looks for all of them in the store after each step.
func TestRepliesSurviveTheirMoves(t *testing.T) {
	t.Parallel()
	for number := range seed.Range(t, 200) {
		bubble.Test(t, func(t *testing.T) {
			b := newRoomyFixture(t)
			chance := seed.New(number, 0)
			a := b.load("a", mine)
			wants := make(map[guarantee.CallID]guarantee.Verdict)
			for n := uint64(1); n <= 20; n++ {
				turn := of(fmt.Sprint(chance.IntN(5)), n, 1)
				turn.Reply.Payload = make([]byte, chance.IntN(400))
				acknowledge := func() {
					a.Look(turn.Call, "M", n)
					for earlier := range n {
						delete(wants, guarantee.CallID{Session: turn.Call.Session, Sequence: earlier})
					}
				}
				wants[turn.Call] = b.storeSomehow(a, turn, acknowledge, chance)
				fresh := b.load("a", mine)
				for call, want := range wants {
					if _, got := fresh.Look(call, "M", 1); got != want {
						t.Fatalf("seed %d: after step %d, the call %v is %v, want %v", number, n, call, got, want)
					}
				}
				if chance.IntN(4) == 0 {
					a = fresh
				}
			}
		})
	}
}

// storeSomehow stores or undoes a turn, and returns the verdict that its call must have then. It may call meanwhile for a prepared turn.
func (b *fixture) storeSomehow(a *journal.Actor, turn journal.Delta, meanwhile func(), chance seed.Random) guarantee.Verdict {
	check := func(err error) {
		b.t.Helper()
		if err != nil {
			b.t.Fatal(err)
		}
	}
	if chance.IntN(3) == 0 {
		b.store.SetPlan(statetest.CommitScript([]statetest.Fate{statetest.Deliver, statetest.Lose, statetest.Hide}[chance.IntN(3)]))
		defer b.store.SetPlan(nil)
		b.commit(a, turn)
		return guarantee.Known
	}
	p, err := a.Prepare(turn)
	check(err)
	if chance.IntN(2) == 0 {
		_, err := a.Prepare(journal.Delta{State: []byte("undone")})
		check(err)
		meanwhile()
		a.Restore(p.ID)
	}
	switch chance.IntN(3) {
	case 0:
		a.Adopt()
		check(a.Flush(b.t.Context()))
	case 1:
		check(b.real.Commit(b.t.Context(), []state.Commit{p.Commit}))
		a.End(p.ID)
	default:
		_, err := a.Resolve(b.t.Context(), p.ID)
		check(err)
		a.End(nil)
		return guarantee.New
	}
	return guarantee.Known
}
