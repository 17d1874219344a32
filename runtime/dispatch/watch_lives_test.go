package dispatch

import (
	"testing"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/commit/transaction"
)

func TestWhichLivesEndALog(t *testing.T) {
	const fields, state = linkv1.Life_SOURCE_FIELDS, linkv1.Life_SOURCE_STATE
	for name, c := range map[string]struct {
		source        linkv1.Life_Source
		beside        transaction.Seen
		before, after uint32
		warns, ends   bool
	}{
		"a new instance":           {fields, transaction.Seen{}, 0x701, 0x801, true, false},
		"one that reads an index":  {fields, transaction.Seen{IsPolled: true}, 0x701, 0x801, false, false},
		"one that calls v0.4.0":    {fields, transaction.Seen{Stamps: make([]transaction.Stamp, 2)}, 0x701, 0x801, false, false},
		"the first data":           {state, transaction.Seen{}, journal.NoBirth, 0x801, false, false},
		"an empty state of v0.7.0": {state, transaction.Seen{}, 0x701, 0x702, false, false},
		"the end of its record":    {state, transaction.Seen{}, 0x702, journal.NoBirth, false, false},
		"a commit of v0.4.0":       {state, transaction.Seen{}, 0x701, journal.UnknownBirth, false, false},
		"the deletion of old data": {state, transaction.Seen{}, journal.UnknownBirth, 0x801, false, true},
	} {
		run := func(birth uint32) seenLives {
			c.beside.Lives = []*linkv1.Life{{Actor: 1, Birth: birth, Source: c.source}}
			return livesIn(c.beside)
		}
		before := Lives("").after(run(c.before), true)
		if rest, ends := before.surviving(run(c.after)); ends != c.ends || (!ends && rest != before) != c.warns {
			t.Errorf("%s ends the log: %v, and leaves the lives %x", name, ends, rest)
		}
	}
}
