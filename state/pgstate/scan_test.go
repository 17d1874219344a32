//go:build slow

package pgstate

import (
	"math"
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/state"
)

// TestScanIsOneMoment changes an actor while a scan has read its record, but not yet its rows.
func TestScanIsOneMoment(t *testing.T) {
	s := open(t, newSchema(t))
	watch := admin(t)
	change := admin(t)
	mustSeal(t, s, older)
	mustCommit(t, s, aCommit(older, 0, "first"))
	change.exec("begin")
	change.exec(inSchema(s.schema, "lock table {schema}.actor_rows in access exclusive mode"))
	var list []state.Stored
	done := make(chan error, 1)
	go func() {
		var err error
		list, err = s.Scan(deadline(t), testShard, "", 10)
		done <- err
	}()
	until(t, "the scan waits", func() bool { return watch.waiting(s.schema) == 1 })
	change.exec(s.sql.commit, commitArgs([]state.Commit{aCommit(older, 1, "second")})...)
	change.exec("commit")
	if err := <-done; err != nil {
		t.Fatal(err)
	}
	if len(list) != 1 || len(list[0].Rows) != 1 || string(list[0].Record) != string(list[0].Rows[0].Value) {
		t.Errorf("the scan returned %+v, want the record and the row of one commit", list)
	}
}

// TestScanStopsBySize reads a shard that is larger than a page. A row and a record count.
func TestScanStopsBySize(t *testing.T) {
	thorough.Only(t, "writing large states takes long")
	s := open(t, newSchema(t))
	mustSeal(t, s, older)
	const size = scanBytes / 8
	for n := range 12 {
		c := aCommit(older, 0, "")
		c.Actor.Key, c.Record, c.Put[0].Value = string(rune('a'+n)), make([]byte, size), make([]byte, size)
		mustCommit(t, s, c)
	}
	for after, want := range map[string]int{"": 4, "d": 4, "j": 2} {
		if list, err := s.Scan(deadline(t), testShard, after, math.MaxInt); err != nil || len(list) != want {
			t.Errorf("the page behind %q has %d actors, want %d: %v", after, len(list), want, err)
		}
	}
	// Small actors have a size, too.
	a := admin(t)
	a.exec(inSchema(s.schema, `insert into {schema}.actors
		select 'k', 1, n::text::bytea, 1, '' from generate_series(1, 100000) n`))
	list, err := s.Scan(deadline(t), state.Shard{Kind: "k", Number: 1}, "", math.MaxInt)
	if err != nil || len(list) < 10_000 || len(list) > scanBytes/64 {
		t.Errorf("a page has %d small actors: %v", len(list), err)
	}
}
