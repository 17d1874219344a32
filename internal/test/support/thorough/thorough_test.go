package thorough

import "testing"

func TestRounds(t *testing.T) {
	for _, c := range []struct {
		tests, rounds string
		want          int
	}{
		{"", "", 2}, {"", "5", 2}, {"all", "", 3}, {"all", "5", 15}, {"all", "-1", 3}, {"all", "many", 3},
	} {
		t.Setenv(variable, c.tests)
		t.Setenv(roundsVariable, c.rounds)
		if got := Rounds(2, 3); got != c.want {
			t.Errorf("%+v: Rounds returns %d", c, got)
		}
	}
}

func TestSkips(t *testing.T) {
	for name, c := range map[string]struct {
		skip    func(testing.TB, string)
		setting string
		skips   bool
	}{
		"Only": {Only, "", true}, "Only with all": {Only, "all", false},
		"Slow": {Slow, "", !isTagged()}, "Slow with all": {Slow, "all", false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Setenv(variable, c.setting)
			t.Cleanup(func() {
				if t.Skipped() != c.skips {
					t.Errorf("with %s=%q, the test was skipped: %v", variable, c.setting, t.Skipped())
				}
			})
			c.skip(t, "this test takes long")
		})
	}
}
