package dispatch

import (
	"testing"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	"github.com/cajun-go/cajun/internal/commit/journal"
	"github.com/cajun-go/cajun/internal/commit/transaction"
)

func TestWhichLivesEndALog(t *testing.T) {
	const fields, state = linkv1.Life_SOURCE_FIELDS, linkv1.Life_SOURCE_STATE
	for name, c := range map[string]struct {
		source        linkv1.Life_Source
		beside        transaction.Seen
		before, after uint32
		ends          bool
	}{
		"a new instance":           {fields, transaction.Seen{}, 7, 8, true},
		"one that reads an index":  {fields, transaction.Seen{IsPolled: true}, 7, 8, false},
		"one that calls v0.4.0":    {fields, transaction.Seen{Stamps: make([]transaction.Stamp, 2)}, 7, 8, false},
		"the first data":           {state, transaction.Seen{}, journal.NoBirth, 8, false},
		"a commit of v0.4.0":       {state, transaction.Seen{}, 7, journal.UnknownBirth, false},
		"the deletion of old data": {state, transaction.Seen{}, journal.UnknownBirth, 8, true},
	} {
		run := func(birth uint32) seenLives {
			c.beside.Lives = []*linkv1.Life{{Actor: 1, Birth: birth, Source: c.source}}
			return livesIn(c.beside)
		}
		if got := Lives("").after(run(c.before), true).haveEnded(run(c.after)); got != c.ends {
			t.Errorf("%s ends the log: %v", name, got)
		}
	}
}
