package rollback

import (
	"strings"
	"testing"
	"time"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
)

// TestOneMessageInTwoPlacesIsReported expects the warning at once for a small state, and for a large one before the message is split.
func TestOneMessageInTwoPlacesIsReported(t *testing.T) {
	for name, c := range map[string]struct {
		first string
		split func(*shop)
	}{
		"small":       {"x runs", func(s *shop) { s.expect("b", "x link:x runs", "1") }},
		"undo":        {"x pad:200 runs", func(s *shop) { s.expect("a", "y fail", "refused") }},
		"passivation": {"x pad:200 runs", func(s *shop) { s.Advance(3 * time.Minute) }},
		"move":        {"x pad:200 runs", func(s *shop) { _ = s.Node(s.Owner(s.pid("a"))).Drain(s.t.Context()) }},
	} {
		for _, undo := range []cajunv1.Undo{search, renew, keep} {
			t.Run(name+"/"+undo.String(), func(t *testing.T) {
				bubble.Test(t, func(t *testing.T) {
					var log book
					s := openKind(t, declaring(t, undo), 1, plain, log.option())
					s.expect("a", c.first, "1")
					if len(log.lines("two places")) > 0 {
						t.Error("a state without a link is reported")
					}
					s.expect("a", "link:x runs", "2")
					c.split(s)
					if got := log.lines("two places"); len(got) != 1 || !strings.Contains(got[0], "Struct.Fields") {
						t.Errorf("the log has %q, want one warning with the field", got)
					}
				})
			})
		}
	}
}
