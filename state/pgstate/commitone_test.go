//go:build slow

package pgstate

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/cajun-go/cajun/state"
)

// inEachWay runs a test of lone commits with commit_one_v6, and with the functions that also store groups.
func inEachWay(t *testing.T, test func(*testing.T, *Store)) {
	t.Run("short way", func(t *testing.T) { test(t, open(t, newSchema(t))) })
	t.Run("lock of the session", func(t *testing.T) { test(t, withoutCommitOne(open(t, newSchema(t)))) })
	t.Run("general call", func(t *testing.T) { test(t, withoutShortWays(open(t, newSchema(t)))) })
}

func withoutShortWays(s *Store) *Store { return withoutSessionLock(withoutCommitOne(s)) }

// withoutCommitOne lets a lone commit take the way of a group.
func withoutCommitOne(s *Store) *Store {
	s.sql.commitOne = ""
	return s
}

// withoutSessionLock calls commit_v4 in place of commit_v10.
func withoutSessionLock(s *Store) *Store {
	s.sql.commitOfSession = s.sql.commit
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
