//go:build slow

package operate_test

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/internal/test/support/programs/dryrun"
	labv1 "github.com/cajun-go/cajun/internal/test/support/programs/dryrun/gen/v1"
	"github.com/cajun-go/cajun/internal/test/support/programs/dryrun/gen/v1/labv1cajun"
)

// TestJSONHasNoControlCharacters checks that a user's text cannot control the terminal of an operator, and keeps its value.
func TestJSONHasNoControlCharacters(t *testing.T) {
	const controls = "\x1b\x7f\u009b\u202e\U000e0041"
	const key = "ä😀\\" + controls
	c := cajuntest.Start(t, 1, new(dryrun.Lab).Host())
	addConsoleWithTokens(t, c, "data,changes")
	if _, err := labv1cajun.NewAccountPid(c.Client(), key).Put(t.Context(), &labv1.State{Cents: 1}); err != nil {
		t.Fatal(err)
	}

	code, stdout, stderr := cajun(t, "actors Account -o json")
	var list struct{ Actors []struct{ Key string } }
	if err := json.Unmarshal([]byte(stdout), &list); code != 0 || err != nil {
		t.Fatalf("exit code %d, %v: %s", code, err, stderr)
	}
	if strings.ContainsAny(stdout, controls) || len(list.Actors) != 1 || list.Actors[0].Key != key {
		t.Errorf("got %q", stdout)
	}
}

func TestTableWithoutDataIsNotPermitted(t *testing.T) {
	c := cajuntest.Start(t, 1, new(dryrun.Lab).Host())
	addConsoleWithTokens(t, c, "changes")
	dryrun.Put(t, c.Node(0), "alice", 1)

	if code, _, stderr := cajun(t, "actors Account --columns key,cents"); code != 4 {
		t.Errorf("exit code %d, want 4: %s", code, stderr)
	}
}
