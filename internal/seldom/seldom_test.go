package seldom

import (
	"cmp"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cajun-go/cajun/internal/test/support/bubble"
)

func TestPause(t *testing.T) {
	for _, pause := range []time.Duration{0, time.Hour} {
		bubble.Test(t, func(t *testing.T) {
			w := Warnings[string]{Pause: pause}
			if w.IsRecent("a") || !w.Allow("a") || !w.Allow("b") {
				t.Error("the first warning of a key is refused")
			}

			synctest.Sleep(cmp.Or(pause, time.Minute) - 1)
			if !w.IsRecent("a") || w.Allow("a") {
				t.Error("a warning is allowed within its pause")
			}

			synctest.Sleep(1)
			if !w.Allow("a") {
				t.Error("a warning is refused after its pause")
			}
			if len(w.latest) != 1 {
				t.Errorf("old keys are kept: %v", w.latest)
			}
		})
	}
}

func TestLimit(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		var w Warnings[int]
		for key := range 4 {
			if got := w.AllowUpTo(key, 2); got != (key < 2) {
				t.Errorf("warning %d is allowed: %t", key, got)
			}
		}

		synctest.Sleep(time.Minute)
		if !w.AllowUpTo(3, 2) {
			t.Error("old warnings count")
		}
	})
}
