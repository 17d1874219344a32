package mono

import (
	"math"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/test/support/bubble"
)

func TestTimesKeepTheirDistance(t *testing.T) {
	check := func(t *testing.T) {
		now := time.Now()
		for _, d := range []time.Duration{-50 * 365 * 24 * time.Hour, -time.Second, 0, time.Nanosecond, 100 * 365 * 24 * time.Hour} {
			at := now.Add(d)
			if got := Of(at).Sub(OfReading(now)); got != d {
				t.Errorf("a distance of %v has become %v", d, got)
			}
			if got := Of(at).Std(); !got.Equal(at) {
				t.Errorf("%v has become %v", at, got)
			}
		}
	}
	t.Run("real time", check)
	t.Run("fake time", func(t *testing.T) { bubble.Test(t, check) })
}

// A deadline such as time.Unix(…) has only a wall time.
func TestWallTimeCountsFromNow(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		if got := Until(Of(time.Unix(time.Now().Unix()+60, 0))); got != time.Minute {
			t.Errorf("a minute has become %v", got)
		}
	})
}

func TestTimesBeyondTheRange(t *testing.T) {
	if !Of(time.Time{}).IsZero() || !Time(0).Std().IsZero() {
		t.Error("the zero time has become a moment")
	}
	if early := Of(time.Unix(1, 0).AddDate(-900, 0, 0)); early.IsZero() || !early.Before(Now()) {
		t.Errorf("a time long ago has become %d", early)
	}
	if late := Of(time.Now().AddDate(900, 0, 0)); Until(late) < 100*365*24*time.Hour {
		t.Errorf("a far deadline is in %v", Until(late))
	}
	if late := Now().Add(math.MaxInt64); !late.After(Now()) {
		t.Errorf("the longest timeout ends at %d", late)
	}
}
