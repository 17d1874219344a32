package journal

import (
	"errors"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/state"
)

// TestUnknownRow checks that a row of a newer release is refused, and that the error names it and the way out.
func TestUnknownRow(t *testing.T) {
	a := &Actor{shard: &Shard{Journal: new(Journal), ID: state.Shard{Kind: "k", Number: 3}}, key: "secret", extras: new(extras)}
	err := a.loadRow(state.Row{Name: "zz/secret", Value: []byte("x")})
	if !errors.Is(err, ErrCorrupt) {
		t.Fatalf("a row of a newer release: %v", err)
	}
	for _, part := range []string{`"zz/"`, "k/3", "a newer version", "update the program"} {
		if !strings.Contains(err.Error(), part) {
			t.Errorf("the error lacks %s: %v", part, err)
		}
	}
	if strings.Contains(err.Error(), "secret") {
		t.Errorf("the error contains data of the actor: %v", err)
	}
}
