package placement

import (
	"testing"
	"time"

	"github.com/cajun-go/cajun/guarantee"
)

// TestEpochs checks that the next epoch exceeds all earlier ones, and that the messages of its owner have higher
// numbers. The earlier epochs can come from different backups, and from releases whose epochs contain no time.
func TestEpochs(t *testing.T) {
	day := time.Date(2026, time.December, 24, 12, 0, 0, 0, time.UTC)
	for name, earlier := range map[string][]uint64{
		"a new shard":               {0},
		"an earlier release":        {3, 17},
		"a later time":              {epochAt(day.Add(time.Hour)) + 1},
		"many owners at a time":     {epochAt(day) + 5},
		"a record behind the fence": {epochAt(day.Add(-time.Hour)) + 1, epochAt(day.Add(-time.Minute)) + 9000},
		"an owner of a release without times after one with times": {epochAt(day.Add(-time.Hour)) + 900_000, 4},
	} {
		next := highestEpoch(append(earlier, epochAt(day))...) + 1
		for _, e := range append(earlier, epochAt(day)) {
			if next <= e || guarantee.FirstSequence(next) <= guarantee.FirstSequence(e) {
				t.Errorf("%s: the epoch after %d is %d", name, e, next)
			}
		}
	}
	// A restore that takes a few minutes gets numbers above all that were used before.
	if before, after := epochAt(day)+2, epochAt(day.Add(10*time.Minute))+1; guarantee.FirstSequence(after) <= guarantee.FirstSequence(before) {
		t.Errorf("the first sequence falls from %d to %d", guarantee.FirstSequence(before), guarantee.FirstSequence(after))
	}
	// A wrong clock must leave numbers for later owners.
	for _, year := range []int{1969, 1970, 2025, 2100, 2250} {
		e := epochAt(time.Date(year, 1, 1, 0, 0, 0, 0, time.UTC))
		if owner := e & ownerMask; owner > maxTimedOwner || (year < 2026 && owner != 0) {
			t.Errorf("in the year %d, the epoch is %d with the owner %d", year, e, owner)
		}
	}
}
