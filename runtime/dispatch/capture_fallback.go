package dispatch

import (
	"reflect"
	"runtime"
	"strings"
)

// This file has all that a capture reads from the tables of Go's runtime.

// isCalledDirectly reports whether no function of the program stands between capture and the method of a Pid. It decides for method
// values that no generated code lists: those of a Pid behind an interface or a type parameter. These have the same address for a Pid
// and for a type around it, so only the stack can tell.
//
// Stacks leave out the functions that the compiler writes, and show inlined ones.
func isCalledDirectly() bool {
	var callers [16]uintptr
	frames := runtime.CallersFrames(callers[:runtime.Callers(0, callers[:])])
	for {
		frame, more := frames.Next()
		if strings.HasSuffix(frame.Function, "cajun.(*Method[...]).Call") || strings.HasSuffix(frame.Function, "cajun.(*OneWay[...]).Send") {
			frames.Next() // the method of the Pid
			// The loop ends at the function that capture has got. That of Cancel uses reflection.
			for frame, _ = frames.Next(); strings.HasPrefix(frame.Function, "reflect.Value."); frame, _ = frames.Next() {
			}
			frame, _ = frames.Next()
			return strings.HasSuffix(frame.Function, "dispatch.capture")
		}
		if !more {
			return false
		}
	}
}

// isNamedAsMethod reports whether code has the name of a method of a type. It decides for unexported methods, which reflection does not
// show. Only a Pid type that a program has written has them.
func isNamedAsMethod(t reflect.Type, code uintptr) bool {
	name := runtime.FuncForPC(code).Name()
	parts := strings.Split(name[strings.LastIndexByte(name, '/')+1:], ".") // the package, the type and the method
	return len(parts) == 3 && parts[1] == t.Name()
}

// mayBeMethodValue reports whether the compiler has written a function, as it does for each method value. It accepts nothing: it only
// spares other functions a call before their refusal. A name cannot tell that, because a method value of a type parameter is named like a
// closure.
func mayBeMethodValue(code uintptr) bool { return sortOf(code) == sortOf(codeOf(Pid{}.Key)) }

// sortOf returns the number by which the runtime tells the functions of the compiler from others. Go does not export it. If a later
// version lacks the field, all functions have the sort 0, so closures run before their refusal, and TestCaptureRunsNoClosure fails.
func sortOf(code uintptr) uint64 {
	frame, _ := runtime.CallersFrames([]uintptr{code}).Next()
	v := reflect.ValueOf(frame)
	for _, field := range []string{"funcInfo", "_func", "funcID"} {
		v = reflect.Indirect(v)
		if v.Kind() != reflect.Struct {
			return 0
		}
		v = v.FieldByName(field)
	}
	if !v.CanUint() {
		return 0
	}
	return v.Uint()
}
