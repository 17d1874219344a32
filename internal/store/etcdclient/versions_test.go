//go:build slow

package etcdclient

import (
	"log/slog"
	"strings"
	"testing"
)

func TestFaultsOf(t *testing.T) {
	for version, want := range map[string]struct {
		faults  int
		install string
	}{
		"3.4.23": {1, "3.5.28"}, "3.5.0": {6, "3.5.28"}, "3.5.12": {5, "3.5.28"}, "3.5.27": {1, "3.5.28"}, "3.5.28": {0, "3.5.28"},
		"3.6.0-rc.1": {2, "3.6.9"}, "3.6.8": {1, "3.6.9"}, "3.6.10": {0, "3.6.9"},
		"3.7.0": {}, "4.0.0": {}, "": {}, "unknown": {},
	} {
		if effects, install := faultsOf(version); len(effects) != want.faults || install != want.install {
			t.Errorf("%s: %d faults %q, install %q; want %+v", version, len(effects), effects, install, want)
		}
	}
}

// TestOpenWarnsOfFaults checks the warning for one endpoint, and for a cluster during an update.
func TestOpenWarnsOfFaults(t *testing.T) {
	for name, c := range map[string]struct {
		members []*stub
		want    []string
	}{
		"one endpoint":   {[]*stub{{version: "3.5.12"}}, []string{"3.5.12", "3.5.28", "outdated data", "revoked too early"}},
		"one old member": {[]*stub{{version: "3.6.9"}, {version: "3.6.8"}, {version: "3.6.9"}}, []string{"3.6.8", "3.6.9", "outdated data"}},
		"no fault":       {[]*stub{{version: "3.7.3"}, {version: "3.6.9"}}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			var logged strings.Builder
			openWith(t, serve(t, c.members...), slog.New(slog.NewTextHandler(&logged, &slog.HandlerOptions{Level: slog.LevelWarn})))
			if c.want == nil && logged.Len() > 0 {
				t.Errorf("logged %s", &logged)
			}
			for _, part := range c.want {
				if !strings.Contains(logged.String(), part) {
					t.Errorf("logged %q, want %q", &logged, part)
				}
			}
		})
	}
}
