//go:build slow

package pgstate

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/state"
)

// inEachWay runs a test of lone commits with plain statements, with commit_one_v6, and with the function that also stores groups.
func inEachWay(t *testing.T, test func(*testing.T, *Store)) {
	t.Run("inline", func(t *testing.T) { test(t, open(t, newSchema(t))) })
	t.Run("function", func(t *testing.T) { test(t, withoutInline(open(t, newSchema(t)))) })
	t.Run("lock of the session", func(t *testing.T) {
		s := withoutInline(open(t, newSchema(t)))
		s.hasCommitOne = false
		test(t, s)
	})
	t.Run("general call", func(t *testing.T) { test(t, withoutShortWays(open(t, newSchema(t)))) })
}

func withoutShortWays(s *Store) *Store {
	s.hasCommitOne = false
	s.hasSessionLock = false
	return withoutInline(s)
}

func withoutInline(s *Store) *Store {
	s.inlines = false
	return s
}

// TestShortWayWritesTheSame gives random commits to the short ways and to commit_v4, and compares all tables after each one.
func TestShortWayWritesTheSame(t *testing.T) {
	t.Parallel()
	short := open(t, newSchema(t))
	general := withoutShortWays(open(t, newSchema(t)))
	mustSeal(t, short, newer)
	mustSeal(t, general, newer)
	dice := rand.New(rand.NewPCG(1, 2))
	versions := make(map[state.Actor]uint64)
	refused := 0
	for range 400 {
		c := randomCommit(dice, versions)
		isStored, err := short.tryShortWay(deadline(t), &c)
		refusal := general.Commit(deadline(t), []state.Commit{c})
		if err != nil || isStored != (refusal == nil) {
			t.Fatalf("%+v: the short way returns %v, %v, and the general call %v", c, isStored, err, refusal)
		}
		if got, want := allRows(t, short), allRows(t, general); got != want {
			t.Fatalf("after %+v, the tables have\n%s\nwant\n%s", c, got, want)
		}
		if isStored {
			versions[c.Actor]++
		} else {
			refused++
		}
	}
	if refused < 50 || refused > 200 {
		t.Errorf("%d of 400 commits were refused, so the test misses one of the two results", refused)
	}
}

// randomCommit returns a commit that fits commit_one_v6. Some have a wrong fence or version.
func randomCommit(dice *rand.Rand, versions map[state.Actor]uint64) state.Commit {
	value := func() []byte { return []byte("xy")[:dice.IntN(3)] }
	c := state.Commit{Actor: state.Actor{Shard: testShard, Key: fmt.Sprint(dice.IntN(5))}, Fence: newer, Record: value()}
	if dice.IntN(4) == 0 {
		c.Actor.Key = fmt.Sprint("new", len(versions))
	}
	c.Version = versions[c.Actor]
	switch dice.IntN(14) {
	case 0:
		c.Fence.Epoch = older.Epoch
	case 1:
		c.Fence.Session = older.Session
	case 2:
		c.Version++
	case 3:
		c.Version = 0
	}
	names := []string{"a", "a\x00", "ab", "b", "\xff", "\xff\xff"}
	if dice.IntN(3) == 0 { // for the plain statements
		c.Put = []state.Row{{Name: names[dice.IntN(len(names))], Value: value()}}[:dice.IntN(2)]
		return c
	}
	if dice.IntN(3) == 0 {
		c.DeletePrefixes = []string{names[dice.IntN(len(names))]}
	}
	if dice.IntN(2) == 0 {
		c.Agenda = &state.Agenda{Due: dice.Int64N(2), Dead: dice.Uint32N(2)}
	}
	for _, name := range names {
		switch entry := (state.IndexEntry{Index: fmt.Sprint(dice.IntN(2)), Value: name}); dice.IntN(7) {
		case 0, 1:
			c.Put = append(c.Put, state.Row{Name: name, Value: value()})
		case 2:
			c.Delete = append(c.Delete, name)
		case 3:
			c.PutIndex = append(c.PutIndex, entry)
		case 4:
			c.DeleteIndex = append(c.DeleteIndex, entry)
		}
	}
	return c
}

// allRows returns the contents of the tables that commit_one_v6 changes.
func allRows(t *testing.T, s *Store) (text string) {
	t.Helper()
	if err := s.connections.Pool.QueryRow(deadline(t), inSchema(s.schema, `select array(
		select 'actor' || r::text from {schema}.actors r union all select 'row' || r::text from {schema}.actor_rows r union all
		select 'agenda' || r::text from {schema}.agendas r union all select 'entry' || r::text from {schema}.index_entries r
		order by 1)::text`)).Scan(&text); err != nil {
		t.Fatal(err)
	}
	return text
}

// TestShortWayIsOptional checks that a role gets the right for commit_one_v6 from the addition, and that it can commit without that
// right and without the function.
func TestShortWayIsOptional(t *testing.T) {
	role, plain := plainRole(t)
	own := database(t, "")
	owner := open(t, "other", own)
	do := func(sql string) error {
		_, err := owner.connections.Pool.Exec(deadline(t), strings.ReplaceAll(sql, "{role}", role))
		return err
	}
	before := tables("cajun")
	before.Additions = before.Additions[:5]
	if err := errors.Join(do("alter default privileges revoke execute on functions from public"), before.Prepare(deadline(t), owner.connections),
		do(`grant usage on schema cajun to {role}; grant select, insert, update, delete on all tables in schema cajun to {role};
			grant execute on all functions in schema cajun to {role}`)); err != nil {
		t.Fatal(err)
	}
	commit := func(version uint64, wantsShortWay bool) {
		t.Helper()
		s := withoutInline(open(t, "cajun", own, plain))
		mustSeal(t, s, older)
		mustCommit(t, s, aCommit(older, version, "r"))
		replacing := state.Seal{Shard: actorOf(0, "").Shard, Fence: state.Fence{Epoch: version + 1, Session: "s"}}
		if err := s.Seal(deadline(t), []state.Seal{replacing})[0]; err != nil {
			t.Error(err)
		}
		first, second := aCommit(older, 0, "r"), aCommit(older, 0, "r")
		first.Actor.Key, second.Actor.Key = fmt.Sprint("first ", version), fmt.Sprint("second ", version)
		mustCommit(t, s, first, second)
		first.Version, second.Version = 1, 1
		mustCommit(t, s, first, second)
		if s.hasCommitOne != wantsShortWay || s.hasSessionLock != wantsShortWay {
			t.Errorf("hasCommitOne is %v, and hasSessionLock is %v", s.hasCommitOne, s.hasSessionLock)
		}
	}
	commit(0, false)
	open(t, "cajun", own)
	commit(1, true)
	if err := do("revoke execute on function cajun.commit_one_v6, cajun.commit_v10 from {role}"); err != nil {
		t.Fatal(err)
	}
	commit(2, false)
}
