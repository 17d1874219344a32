package cajun

import (
	"reflect"

	"github.com/cajun-go/cajun/runtime/process"
	"github.com/cajun-go/cajun/runtime/stepresult"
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

// decodeResult decodes the result of a step, also in the run that has stored it, so that all runs get the same. If the bytes
// show that the program has changed the type, the process ends.
func decodeResult[T any](r *process.Run, name string, b []byte) T {
	value, err := stepresult.Decode[T](b)
	if err != nil {
		r.Exit(process.Mistake("the stored result of the step %q cannot be read as %v: use a new name for a step with another "+
			"type: %v", name, reflect.TypeFor[T](), err))
	}
	return value
}
