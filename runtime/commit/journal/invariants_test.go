package journal

import (
	"reflect"
	"slices"
	"testing"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/state"
)

// stoppingLock ends a method at its assertion.
type stoppingLock struct{}

func (l stoppingLock) AssertLocked() { panic(l) }

// TestMethodsAssertLock checks that each exported method of an actor begins with the assertion of its lock.
func TestMethodsAssertLock(t *testing.T) {
	if !invariant.Enabled {
		t.Skip("this build has no assertions")
	}
	// These use only what never changes after the load.
	needNoLock := []string{"Actor", "AssertLoadedUnder", "ClusterVersion", "Failure", "FetchProcess", "Fits", "GuardWith", "HasArchivedCompensations",
		"IsForgotten", "Number", "OwnerOfReply", "ReadArchivePage", "ReadArchived", "ReadArchivedProcesses", "ReadPast", "ReadRows", "ReadTimers"}
	// These exist only in tests.
	needNoLock = append(needNoLock, "ExpireAfter", "IsSmall", "KeepPast", "Ticks", "WakeFor")

	w := Writer{new(Actor)}
	w.beginAudit(state.Fence{})
	w.GuardWith(stoppingLock{})
	for method, f := range reflect.ValueOf(w).Methods() {
		if !slices.Contains(needNoLock, method.Name) && !assertsLock(f) {
			t.Errorf("%s does not begin with assertLocked: add that, or shadow the method in invariants_inherited.go", method.Name)
		}
	}
}

// assertsLock calls a method with zero values, and reports whether stoppingLock has ended it.
func assertsLock(method reflect.Value) (asserts bool) {
	defer func() { asserts = recover() == stoppingLock{} }()

	var args []reflect.Value
	for in := range method.Type().Ins() {
		args = append(args, reflect.Zero(in))
	}
	if method.Type().IsVariadic() {
		method.CallSlice(args)
	} else {
		method.Call(args)
	}
	return false
}
