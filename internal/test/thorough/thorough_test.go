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

func TestOnly(t *testing.T) {
	for setting, skips := range map[string]bool{"": true, "all": false} {
		t.Setenv(variable, setting)
		t.Run("set to "+setting, func(t *testing.T) {
			t.Cleanup(func() {
				if t.Skipped() != skips {
					t.Errorf("with %s=%q, the test was skipped: %v", variable, setting, t.Skipped())
				}
			})
			Only(t, "this test takes long")
		})
	}
}
