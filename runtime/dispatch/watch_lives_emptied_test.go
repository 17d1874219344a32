package dispatch

import (
	"testing"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
)

func TestDeletionAfterEmptyStateIsNoticed(t *testing.T) {
	seen := func(birth uint32) seenLives {
		return seenLives{byActor: map[uint64]*linkv1.Life{7: {Actor: 7, Birth: birth, Source: linkv1.Life_SOURCE_STATE}}}
	}
	lives, isDeleted := livesOf(map[uint64]uint32{7: 0x103}).surviving(seen(0x104))
	if isDeleted {
		t.Error("an empty state counts as a deletion")
	}
	if _, isDeleted = lives.surviving(seen(0x203)); !isDeleted {
		t.Error("the deletion is not noticed")
	}
}
