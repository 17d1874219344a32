//go:build slow && unix

package update

import (
	"strconv"
	"testing"

	"github.com/cajun-go/cajun/internal/test/released"
)

// TestFolderAfterKills kills programs that write to one folder: the newest release, and then this version. Each one must find
// all that the one before has acknowledged.
func TestFolderAfterKills(t *testing.T) {
	version := released.Newest(t).Version
	beside(t, version, func(t *testing.T) {
		dir := t.TempDir()
		old := compile(t, version, alone)
		next := compile(t, present, alone)
		stored := 0
		for _, binary := range []string{old, old, next, next, next} {
			p := launch(t, binary, "alone", dir)
			seen := 0
			for line := range p.lines {
				count, err := strconv.Atoi(line)
				if err != nil || count <= stored || count > stored+2 { // the call during the kill may be stored
					t.Fatalf("after %d, the count of %s is %s", stored, binary, line)
				}
				if stored, seen = count, seen+1; seen == 150 {
					_ = p.cmd.Process.Kill()
				}
			}
			_ = p.cmd.Wait()
			if seen < 150 {
				t.Fatalf("%s has ended after %d calls", binary, seen)
			}
		}
	})
}
