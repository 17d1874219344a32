//go:build slow

package operate

import (
	"testing"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/runtime/commit/coverage"
)

// TestIsStuck checks the end of cajun refresh --wait, also with more failed shards than a pass describes.
func TestIsStuck(t *testing.T) {
	for _, c := range []struct {
		shards, done uint32
		failed       int
		want         bool
	}{
		{4, 0, 0, false},
		{4, 2, 1, false},
		{4, 3, 1, true},
		{4, 0, 4, true},
		{1000, 0, coverage.MaxFailed - 1, false},
		{1000, 0, coverage.MaxFailed, true},
		{1000, 999, 0, false},
	} {
		p := &adminv1.ActorPass{Shards: c.shards, Done: c.done, Failed: make([]*adminv1.FailedShard, c.failed)}
		if got := isStuck(p); got != c.want {
			t.Errorf("%+v: %v", c, got)
		}
	}
}
