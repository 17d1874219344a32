package group_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"
	"unicode/utf8"

	"github.com/cajun-go/cajun/runtime/commit/group"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
)

// TestActorsGoOn checks that actors take further turns during a commit. Transactions with a common actor share the next
// commit, and others do not.
func TestActorsGoOn(t *testing.T) {
	withGatedJournal(t, func(w *gatedJournal) {
		a := w.actor("a")
		b := w.actor("b")
		c := w.actor("c")
		d := w.actor("d")
		first := a.stage("1", b.becomes("1"))
		b.Close()
		synctest.Wait()
		if len(w.arrived) > 0 {
			t.Error("the commit began before all its actors were closed")
		}
		a.Close()
		flush := w.next("ab")
		second := c.stage("2", b.becomes("2"))
		other := d.stage("2")
		for _, x := range []*actor{b, c, d} {
			x.Close()
		}
		w.next("d").deliver()
		w.wantResult(other, "stored")
		w.idle()
		flush.deliver()
		w.wantResult(first, "stored")
		w.next("bc").deliver()
		w.wantResult(second, "stored")
		w.wantStored("a=1", "b=2", "c=2", "d=2")
	})
}

// TestSettleStoresReaders settles an actor that a waiting transaction has only read. Another node may change the actor afterwards,
// so the reader has to be stored first.
func TestSettleStoresReaders(t *testing.T) {
	withGatedJournal(t, func(w *gatedJournal) {
		root := w.actor("a")
		read := w.actor("b")
		root.stage("1")
		root.Close()
		earlier := w.next("a")
		locked := read.sees()
		locked.IsLocked = true
		result := root.stage("2", locked)
		settled := make(chan error, 1)
		go func() { settled <- read.Settle() }()
		synctest.Wait()
		if len(settled) > 0 {
			t.Error("the actor is settled, although its reader is not stored")
		}
		earlier.deliver()
		w.next("ab?").deliver()
		w.wantResult(result, "stored")
	})
}

// TestLockedReadIsCompared changes an actor through another node after a transaction has read it under a lock. That happens if
// the actor has given the lock up.
func TestLockedReadIsCompared(t *testing.T) {
	withGatedJournal(t, func(w *gatedJournal) {
		root := w.actor("a")
		read := w.actor("b")
		other := w.actor("c")
		root.stage("1")
		root.Close()
		earlier := w.next("a")
		locked := read.sees()
		locked.IsLocked = true
		read.Lock()
		sent, err := read.Journal.Prepare(change("1"))
		read.Unlock()
		result := root.stage("2", locked)
		err = errors.Join(err, other.Stage(journal.Write{Cause: journal.ByUpkeep, With: []state.Commit{sent.Commit}}, nil, nil, nil, nil))
		other.Close()
		w.next("bc").deliver()
		if err = errors.Join(err, other.Settle()); err != nil {
			t.Fatal(err)
		}
		read.Lock()
		read.Journal.End(sent.ID)
		read.Unlock()
		earlier.deliver()
		root.Close()
		synctest.Wait()
		if len(w.arrived) > 0 {
			w.next("ab?").deliver()
		}
		w.wantResult(result, "outdated")
	})
}

// TestSlowHandlerDelaysNoFlush checks that a group is flushed soon although an actor is not closed.
func TestSlowHandlerDelaysNoFlush(t *testing.T) {
	withGatedJournal(t, func(w *gatedJournal) {
		began := time.Now()
		result := w.actor("a").stage("1", w.actor("b").becomes("1"))
		w.next("ab").deliver()
		w.wantResult(result, "stored")
		if took := time.Since(began); took > 10*time.Millisecond {
			t.Errorf("the commit began after %v, want at most 10ms", took)
		}
	})
}

// TestOutdatedReads checks that a transaction is not staged if an actor has got another turn since its call, or has
// left memory.
func TestOutdatedReads(t *testing.T) {
	withGatedJournal(t, func(w *gatedJournal) {
		a := w.actor("a")
		b := w.actor("b")
		c := w.actor("c")
		d := w.actor("d")
		read := b.sees()
		changed := c.becomes("lost")
		gone := d.becomes("lost")
		b.stage("1")
		c.Lock()
		c.Journal.End(nil) // the lock has ended without the transaction
		c.Unlock()
		d.Leave()
		for what, p := range map[string]group.Called{"changed": read, "undone": changed, "gone": gone} {
			if err := a.Stage(change("1"), []group.Called{p}, nil, nil, nil); !errors.Is(err, group.ErrOutdated) {
				t.Errorf("after an actor was %s, the staging returned %v, want ErrOutdated", what, err)
			}
		}
		w.next("b").deliver()
		w.idle()
		w.wantStored("a=", "b=1", "c=")
	})
}

// TestReadsAreChecked checks the commit of a transaction that has read two actors. One was unchanged, and the other one
// had a change that was not stored. The store refuses the commit if another owner has changed one of them.
func TestReadsAreChecked(t *testing.T) {
	for _, moved := range []string{"", "B", "C"} {
		t.Run("moved "+moved, func(t *testing.T) {
			withGatedJournal(t, func(w *gatedJournal) {
				a := w.actor("a")
				b := w.actor("b")
				c := w.actor("c")
				switch moved {
				case "B":
					b = w.actor("B")
				case "C":
					c = w.actor("C")
				}
				before := c.stage("1")
				c.Close()
				flush := w.next(c.key)
				result := a.stage("1", b.sees(), c.sees())
				a.Close()
				w.idle()
				flush.deliver()
				w.wantResult(before, "stored")
				keys := []string{"a", b.key + "?", c.key + "?"}
				slices.Sort(keys)
				last := w.next(strings.Join(keys, ""))
				want := "stored"
				if moved != "" {
					w.seal(1, state.Fence{Epoch: 2, Session: "you"})
					want = "outdated"
				}
				last.deliver()
				w.wantResult(result, want)
			})
		})
	}
}

// TestRefusedGroup checks a refused commit. The transactions that have seen its changes are undone, too, and no others.
func TestRefusedGroup(t *testing.T) {
	withGatedJournal(t, func(w *gatedJournal) {
		a := w.actor("a")
		b := w.actor("B")
		c := w.actor("c")
		other := w.actor("d")
		first := a.stage("1", b.becomes("1"))
		flush := w.next("Ba")
		onTop := c.stage("2", a.sees())
		separate := other.stage("2")
		w.next("d").deliver()
		w.seal(1, state.Fence{Epoch: 2, Session: "you"}) // of b
		flush.deliver()
		w.wantResult(first, "outdated")
		w.wantResult(onTop, "outdated")
		w.wantResult(separate, "stored")
		w.idle()
		for _, x := range []*actor{a, b, c} {
			if x.Settle() == nil {
				t.Errorf("%s keeps what was not stored", x.key)
			}
		}
		if err := other.Settle(); err != nil {
			t.Error(err)
		}
		w.wantStored("a=", "c=", "d=2")
	})
}

// TestLoadAfterFlight checks an actor that is undone while an earlier commit of it is on its way. It must not be loaded
// before the result of this commit is known.
func TestLoadAfterFlight(t *testing.T) {
	withGatedJournal(t, func(w *gatedJournal) {
		a := w.actor("A")
		b := w.actor("b")
		first := b.stage("1")
		flush := w.next("b")
		second := a.stage("1")
		refused := w.next("A")
		onTop := a.stage("2", b.becomes("2"))
		w.seal(1, state.Fence{Epoch: 2, Session: "you"}) // of a
		refused.deliver()
		w.wantResult(second, "refused")
		w.wantResult(onTop, "outdated")
		settled := make(chan error, 1)
		go func() { settled <- b.Settle() }()
		synctest.Wait()
		if len(settled) > 0 {
			t.Error("the actor can be loaded during its commit")
		}
		flush.deliver()
		w.wantResult(first, "stored")
		if <-settled == nil {
			t.Error("the actor keeps what was not stored")
		}
		w.wantStored("b=1")
	})
}

// TestRepliesWait checks that a reply waits for the changes that it may show, and not for later ones.
func TestRepliesWait(t *testing.T) {
	withGatedJournal(t, func(w *gatedJournal) {
		a := w.actor("a")
		replies := make(chan string, 2)
		read := func(name string) {
			a.Lock()
			defer a.Unlock()
			if !a.DeferReply(func(group.CommitResult) { replies <- name }) {
				t.Error("a reply does not wait")
			}
		}
		a.stage("1")
		flush := w.next("a")
		read("first")
		w.idle()
		if len(replies) > 0 {
			t.Error("a reply has left before the commit")
		}
		flush.deliver()
		if got := <-replies; got != "first" {
			t.Errorf("got the %s reply", got)
		}
		w.idle()
		a.Lock()
		defer a.Unlock()
		if a.IsPending() || a.DeferReply(nil) {
			t.Error("a reply would wait although everything is stored")
		}
	})
}

// TestLeave checks that an actor leaves memory only after its turns are stored. A transaction that has read it before runs again.
func TestLeave(t *testing.T) {
	withGatedJournal(t, func(w *gatedJournal) {
		a := w.actor("a")
		b := w.actor("b")
		result := a.stage("1")
		read := a.sees()
		left := make(chan struct{})
		go func() { a.Leave(); close(left) }()
		commit := w.next("a")
		synctest.Wait()
		select {
		case <-left:
			t.Error("the actor has left before its commit")
		default:
		}
		commit.deliver()
		w.wantResult(result, "stored")
		<-left
		if err := b.Stage(change("1"), []group.Called{read}, nil, nil, nil); !errors.Is(err, group.ErrOutdated) {
			t.Errorf("the staging with an actor that has left returned %v", err)
		}
	})
}

// TestLostWrite checks a commit without an answer. One actor decides for all. If its shard has a new owner, that is the
// next one. Meanwhile, the actors go on, and nothing is stored on top.
func TestLostWrite(t *testing.T) {
	for _, moves := range []bool{false, true} {
		t.Run(fmt.Sprint("moves ", moves), func(t *testing.T) {
			withGatedJournal(t, func(w *gatedJournal) {
				a := w.actor("A")
				b := w.actor("b")
				result := a.stage("1", b.becomes("1"))
				flush := w.next("Ab")
				b.stage("2")
				want := "stored"
				if moves {
					w.seal(1, state.Fence{Epoch: 2, Session: "you"})
					a.cancel()
					want = "refused"
				}
				flush.lose()
				w.next("A").deliver() // writes the old state
				if moves {
					w.next("b").deliver()
				}
				w.next("Ab").deliver()
				w.wantResult(result, want)
				if moves {
					w.idle()
					w.wantStored("b=")
					return
				}
				w.next("b").deliver()
				if err := b.Settle(); err != nil {
					t.Error(err)
				}
				w.wantStored("A=1", "b=2")
			})
		})
	}
}

// TestFullCommit checks that a transaction waits for the earlier ones if one commit has no room for all.
func TestFullCommit(t *testing.T) {
	withGatedJournal(t, func(w *gatedJournal) {
		shop := w.actor("s")
		most := memstate.New().Limits().Commits
		stop := make(chan struct{})
		defer close(stop)
		go func() {
			for {
				select {
				case c := <-w.arrived:
					if n := utf8.RuneCountInString(c.keys); n > most {
						t.Errorf("a commit has %d actors, want at most %d", n, most)
					}
					c.deliver()
				case <-stop:
					return
				}
			}
		}()
		var results []chan error
		for i := range 2 * most {
			results = append(results, w.actor(string('α'+rune(i))).stage("1", shop.becomes(fmt.Sprint(i))))
		}
		for _, r := range results {
			w.wantResult(r, "stored")
		}
		w.wantStored(fmt.Sprint("s=", 2*most-1))
	})
}

// TestLostTurnsAreToldFirst checks that an actor is not loaded again before the functions that wait for its lost turns have
// run. The outbox notes in them which messages the actor may not have sent, and looks for these when the actor is loaded.
func TestLostTurnsAreToldFirst(t *testing.T) {
	withGatedJournal(t, func(w *gatedJournal) {
		a := w.actor("a")
		b := w.actor("b")
		var told sync.Map
		slowly := func(turn string) func(error) {
			return func(error) {
				time.Sleep(time.Second)
				told.Store(turn, true)
			}
		}
		hand := func(after func(error), called ...group.Called) {
			if err := a.Stage(change("1"), called, nil, after, nil); err != nil {
				t.Fatal(err)
			}
			a.Close()
		}
		hand(slowly("first"))
		lost := w.next("a")
		change := b.becomes("2")
		change.After = slowly("called")
		hand(slowly("second"), change)
		lost.decided <- func() error { return state.ErrFull }
		synctest.Wait() // the flush has failed, and tells its turns
		for _, c := range []struct {
			of    *actor
			turns []string
		}{{b, []string{"called"}}, {a, []string{"first", "second"}}} {
			if c.of.Settle() == nil {
				t.Errorf("the turns of %s are stored, although the store is full", c.of.key)
			}
			for _, turn := range c.turns {
				if _, ok := told.Load(turn); !ok {
					t.Errorf("%s can be loaded before what waits for its %s turn knows that it is lost", c.of.key, turn)
				}
			}
		}
	})
}
