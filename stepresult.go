package cajun

import (
	"reflect"

	"github.com/cajun-go/cajun/internal/task/process"
	"github.com/cajun-go/cajun/internal/task/stepresult"
)

// encodeResult encodes the result of a step. A result that would not come back as it is ends the process, because another
// attempt would only repeat the effect of the step.
func encodeResult[T any](value T, err error) ([]byte, error) {
	if err != nil {
		return nil, err
	}
	b, err := stepresult.Encode(value)
	if err != nil {
		return nil, process.Mistake("the function has run, but its result cannot be encoded: %v", err)
	}
	return b, nil
}

// result is the result of a step on its way to the code.
type result[T any] struct {
	name  string
	value T
}

// describe returns how the step passes its result to r.
func (r *result[T]) describe() process.Result {
	return process.Result{Type: reflect.TypeFor[T](), Read: r.read}
}

// read decodes the result, also in the run that has stored it, so that all runs get the same. If the bytes show that the program
// has changed the type, the process ends.
func (r *result[T]) read(b []byte) (err error) {
	if r.value, err = stepresult.Decode[T](b); err != nil {
		return process.Mistake("the stored result of the step %q cannot be read as %v: %v: restore a type that fits, and "+
			"resend the process", r.name, reflect.TypeFor[T](), err)
	}
	return nil
}

// get returns the result of a step that has ended with err. A pointer is not nil at the end of a run, because a goroutine that
// expects no error would crash the program with it.
func (r *result[T]) get(err error) T {
	if t := reflect.TypeFor[T](); err == ErrRunEnded && t.Kind() == reflect.Pointer {
		return reflect.New(t.Elem()).Convert(t).Interface().(T)
	}
	if err != nil { // see process.Read
		var none T
		return none
	}
	return r.value
}
