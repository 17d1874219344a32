package cajun

import (
	"encoding/json"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/runtime/process"
)

// encodeResult encodes the result of a step. A nil message has no bytes, as an empty one.
func encodeResult[T any](value T, err error) ([]byte, error) {
	if err != nil {
		return nil, err
	}
	var b []byte
	if m, ok := any(value).(proto.Message); ok {
		b, err = proto.Marshal(m)
	} else {
		b, err = json.Marshal(value)
	}
	if err != nil {
		return nil, process.Mistake("its result cannot be encoded: %v", err)
	}
	return b, nil
}

// decodeResult decodes the result of a step, also in the run that has stored it, so that all runs get the same. If the
// program has changed the type, the process ends.
func decodeResult[T any](r *process.Run, name string, b []byte) (value T) {
	var err error
	if m, ok := any(value).(proto.Message); ok {
		m = m.ProtoReflect().New().Interface()
		value, err = m.(T), proto.Unmarshal(b, m)
	} else {
		err = json.Unmarshal(b, &value)
	}
	if err != nil {
		r.Exit(process.Mistake("the stored result of the step %q cannot be read as %T: use a new name for a step with another "+
			"type: %v", name, value, err))
	}
	return value
}
