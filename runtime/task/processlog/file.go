package processlog

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/admin/processview"
	"github.com/cajun-go/cajun/runtime/commit/journal"
)

// This file has the form of logs in test data. Users commit these files, so later releases must read them.

// File has logs of one version of a method.
type File struct {
	Kind    string `json:"kind"`
	Method  string `json:"method"`
	Version uint32 `json:"version"`
}

// Name returns the name of the file in its folder.
func (f File) Name() string { return fmt.Sprintf("%s.%s.v%d.json", f.Kind, f.Method, f.Version) }

type fileJSON struct {
	File
	Logs []logJSON `json:"workflows"`
}

type logJSON struct {
	Key      string     `json:"key"`
	Started  time.Time  `json:"started"`
	Request  []byte     `json:"request,omitempty"`
	HasEnded bool       `json:"ended,omitempty"`
	Steps    []stepJSON `json:"steps"`
}

// stepJSON has no times, because the code of a process cannot see them.
type stepJSON struct {
	Name   string `json:"name"`
	Type   string `json:"type"`
	Begins uint32 `json:"begins"`
	Ends   uint32 `json:"ends,omitempty"`
	IsDone bool   `json:"done,omitempty"`
	// A result is in Bytes unless it is JSON.
	Result json.RawMessage `json:"result,omitempty"`
	Bytes  []byte          `json:"result_bytes,omitempty"`
	// Details has the other fields of the row.
	Details json.RawMessage `json:"details,omitempty"`
}

// Encode returns the content of a file with these logs, which must be whole.
func (f File) Encode(logs []Log) ([]byte, error) {
	content := fileJSON{File: f}
	for _, l := range logs {
		encoded := logJSON{Key: l.Key, Started: time.Unix(0, l.Row.GetStartedNanos()).UTC(), Request: l.Row.GetMessage().GetPayload(),
			HasEnded: l.HasEnded}
		for _, name := range l.Names() {
			step, err := encodeStep(name, l.Steps[name])
			if err != nil {
				return nil, err
			}
			encoded.Steps = append(encoded.Steps, step)
		}
		content.Logs = append(content.Logs, encoded)
	}

	var text bytes.Buffer
	encoder := json.NewEncoder(&text)
	encoder.SetEscapeHTML(false)
	encoder.SetIndent("", "  ")
	err := encoder.Encode(content)
	return text.Bytes(), err
}

// Names returns the names of the steps in the order of their begins.
func (l Log) Names() []string {
	return slices.SortedFunc(maps.Keys(l.Steps), func(x, y string) int {
		return cmp.Or(cmp.Compare(l.Steps[x].GetBegins(), l.Steps[y].GetBegins()), cmp.Compare(x, y))
	})
}

func encodeStep(name string, s *statev1.Step) (stepJSON, error) {
	step := stepJSON{Name: name, Type: strings.ToLower(strings.TrimPrefix(s.GetKind().String(), "KIND_")), Begins: s.GetBegins(), Ends: s.GetEnds(),
		IsDone: s.GetEndedNanos() != 0}
	if value := s.GetValue(); utf8.Valid(value) && bytes.Equal(processview.Compact(value), value) {
		step.Result = value
	} else {
		step.Bytes = value
	}

	rest := proto.CloneOf(s)
	rest.Kind, rest.Begins, rest.Ends, rest.Value = 0, 0, 0, nil
	rest.BeganNanos, rest.EndedNanos, rest.DueNanos = 0, 0, 0
	rest.Failures, rest.Retry, rest.Child = 0, nil, nil
	if proto.Size(rest) == 0 {
		return step, nil
	}
	var err error
	step.Details, err = protojson.MarshalOptions{UseProtoNames: true}.Marshal(rest)
	return step, err
}

// Decode returns the logs in the content of a file.
func Decode(text []byte) (File, []Log, error) {
	var content fileJSON
	if err := json.Unmarshal(text, &content); err != nil {
		return File{}, nil, err
	}
	if content.Kind == "" || content.Method == "" || len(content.Logs) == 0 {
		return File{}, nil, errors.New("it lacks the kind, the method or the workflows")
	}

	var logs []Log
	for _, encoded := range content.Logs {
		message := &statev1.Message{Kind: content.Kind, Key: encoded.Key, Method: content.Method, Version: journal.StoredVersion(content.Version),
			Payload: encoded.Request}
		l := Log{Kind: content.Kind, Key: encoded.Key, HasEnded: encoded.HasEnded, Steps: make(map[string]*statev1.Step),
			Row: &statev1.StoredTask{Message: message, StartedNanos: encoded.Started.UnixNano()}}
		for _, step := range encoded.Steps {
			s, err := step.decode(l.Row.GetStartedNanos())
			if err != nil {
				return File{}, nil, fmt.Errorf("the step %q: %w", step.Name, err)
			}
			l.Steps[step.Name] = s
		}
		logs = append(logs, l)
	}
	return content.File, logs, nil
}

// decode returns the row of a step that has begun and ended at one time.
func (step stepJSON) decode(at int64) (*statev1.Step, error) {
	s := new(statev1.Step)
	if step.Details != nil {
		if err := protojson.Unmarshal(step.Details, s); err != nil {
			return nil, err
		}
	}
	s.Kind = statev1.Step_Kind(statev1.Step_Kind_value["KIND_"+strings.ToUpper(step.Type)])
	if s.GetKind() == statev1.Step_KIND_UNSPECIFIED {
		return nil, fmt.Errorf("its type %q is unknown", step.Type)
	}

	s.Begins, s.Ends, s.BeganNanos = step.Begins, step.Ends, at
	if step.IsDone {
		s.EndedNanos = max(at, 1)
	}
	s.Value = step.Bytes
	if step.Result != nil {
		s.Value = processview.Compact(step.Result)
	}
	return s, nil
}
