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

func TestReleaseOf(t *testing.T) {
	for _, test := range []struct {
		protocol        Version
		published, want string
	}{
		{V1, "0.1.0", "0.1.0"},
		{V2, "0.1.0", "0.2.0"},
		{V3, "0.1.0-0123456789ab", "0.3.0-0123456789ab"},
		{V4, "0.4.1", "0.4.1"},
		{Own + 1, "9.0.0", "9.0.0"},
		{0, "0.1.0", "0.1.0"},
		{0, "", ""},
	} {
		if got := ReleaseOf(test.protocol, test.published); got != test.want {
			t.Errorf("%+v: %q", test, got)
		}
	}
}
