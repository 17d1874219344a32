package protocol

import "testing"

func TestBuildVersion(t *testing.T) {
	for module, want := range map[string]string{
		"v0.0.0-20261224093000-0123456789ab":       Release + "-0123456789ab",
		"v0.0.0-20261224093000-0123456789ab+dirty": Release + "-0123456789ab",
		"v0.1.0":      Release,
		"v0.1.0-rc.1": Release,
		"(devel)":     Release,
		"":            Release,
	} {
		if got := withCommit(module); got != want {
			t.Errorf("%q: %s, want %s", module, got, want)
		}
	}
}
