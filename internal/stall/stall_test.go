package stall

import (
	"errors"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/test/support/bubble"
)

func TestPartsShareALine(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		var b Board
		first := Task{Timers, "kind", 1}
		second := Task{Timers, "kind", 2}
		wantAge := func(want time.Duration) {
			t.Helper()
			if all := b.List(); len(all) != 1 || time.Since(all[0].Since) != want {
				t.Errorf("the list is %v, want one entry of the age %v", all, want)
			}
		}

		b.Note(first, errors.New("refused"))
		time.Sleep(time.Hour)
		b.Note(first, errors.New("refused again"))
		b.Note(second, errors.New("refused"))
		wantAge(time.Hour)
		b.Note(first, nil)
		wantAge(0)
	})
}

func TestOnlyLastingSeriesAreListed(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		var b Board
		for i, step := range []struct {
			pause time.Duration
			want  int
		}{{0, 0}, {minSeries, 1}, {repeatGap, 1}, {2 * repeatGap, 0}, {minSeries, 1}} {
			time.Sleep(step.pause)
			b.NoteFailure(Task{Work: ActorUpkeep}, errors.New("refused"))
			if got := b.List(); len(got) != step.want {
				t.Errorf("after failure %d, the list is %v", i, got)
			}
		}

		time.Sleep(2 * repeatGap)
		if got := b.List(); len(got) > 0 {
			t.Errorf("after the last failure, the list is %v", got)
		}
	})
}
