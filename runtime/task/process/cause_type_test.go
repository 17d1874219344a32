package process

import (
	"io"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
)

type ownError struct{ error }

// TestOwnTypesKeepTheirStoredNames checks the names that workflows have stored for the errors of this module.
func TestOwnTypesKeepTheirStoredNames(t *testing.T) {
	for want, err := range map[string]error{
		"*github.com/cajun-go/cajun/internal/task/process.Final":        NewFinal(io.EOF),
		"*github.com/cajun-go/cajun/internal/commit/journal.TakenError": new(journal.TakenError),
		"*errors.errorString": rpc.ErrMailboxFull,
	} {
		if name, _, _ := strings.Cut(rpc.CausesOf(err, "", rpc.MaxCauses)[0].GetType(), "\n"); name != want {
			t.Errorf("%T is stored as %s, want %s", err, name, want)
		}
	}
	if rpc.CausesOf(ownError{}, "", rpc.MaxCauses)[0].GetValue() != nil {
		t.Error("a type that no program can name is restored")
	}
}
