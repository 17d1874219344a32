package member

import (
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/bubble"
)

// TestBootID checks that processes of one machine have the same ID, and that a synctest bubble has none.
func TestBootID(t *testing.T) {
	if id := SystemClock().BootID(); id == "" || id != SystemClock().BootID() {
		t.Errorf("the ID is %q, and then %q", id, SystemClock().BootID())
	}
	bubble.Test(t, func(t *testing.T) {
		if id := SystemClock().BootID(); id != "" {
			t.Errorf("the ID in a bubble is %q", id)
		}
	})
}
