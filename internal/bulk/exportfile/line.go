package exportfile

import (
	"bytes"
	"encoding/json"
	"time"

	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
)

// This file has the JSON of the lines.

const (
	formatName, formatVersion = "cajun-export", 1
	// MaxLine is the maximum size of a line in bytes.
	MaxLine = 32 << 20
	// maxJSON is the size from which a value is written as base64.
	maxJSON = MaxLine / 4
)

// The types of lines. Those of tasks are in task.go.
const (
	headerLine     = "header"
	kindLine       = "kind"
	actorLine      = "actor"
	collectionLine = "collection"
	rowLine        = "row"
	historyLine    = "history"
	backlogLine    = "backlog"
	pieceLine      = "piece"
	keyLine        = "key"
	stepLine       = "step"
	resultLine     = "process_result"
	endLine        = "end"
)

// header is the first line.
type header struct {
	Type        string    `json:"type"`
	Format      string    `json:"format"`
	Version     int       `json:"version"`
	Selection   selection `json:"selection"`
	Time        time.Time `json:"time"`
	HasHidden   bool      `json:"has_hidden"`
	IsOneMoment bool      `json:"is_one_moment"`
	Cluster     string    `json:"cluster,omitempty"`
}

type selection struct {
	Kinds  []string `json:"kinds,omitempty"`
	Key    string   `json:"key,omitempty"`
	Option string   `json:"option,omitempty"`
	Name   string   `json:"name,omitempty"`
}

// line is any line behind the header. Numbers with 64 bits are strings, because tools for JSON would round them.
type line struct {
	Type string `json:"type"`
	Kind string `json:"kind,omitempty"`
	Key  string `json:"key,omitempty"`

	Method string `json:"method,omitempty"`
	Name   string `json:"name,omitempty"`
	// RawName replaces a name that is not UTF-8.
	RawName []byte `json:"name_base64,omitempty"`
	Number  uint64 `json:"number,omitempty,string"`
	Last    int64  `json:"last,omitempty,string"`

	Value json.RawMessage `json:"value,omitempty"`
	// Encoded replaces a value that JSON would change.
	Encoded []byte `json:"base64,omitempty"`
	// Exists tells an actor with an empty value from one that has only tasks or idempotency keys. Values and collections imply it.
	Exists bool `json:"exists,omitempty"`
	// Request and Reply replace the payload in the value. IsGuarded has no meaning, but older files have it.
	Request   json.RawMessage `json:"request,omitempty"`
	Reply     json.RawMessage `json:"reply,omitempty"`
	IsGuarded bool            `json:"is_guarded,omitempty"`
	Lacks     []string        `json:"lacks,omitempty"`

	// These describe a kind.
	Names   []string                     `json:"names,omitempty"`
	Home    string                       `json:"home,omitempty"`
	Shards  int                          `json:"shards,omitempty"`
	Schemas map[string][]json.RawMessage `json:"schemas,omitempty"`

	// These are in the end mark. Lines counts all lines before it.
	Actors int64 `json:"actors,omitempty"`
	Lines  int64 `json:"lines,omitempty"`
}

// noTypes is a resolver without types. So a file does not depend on the program that writes or reads it.
func noTypes() *protoregistry.Types { return new(protoregistry.Types) }

// encode returns the only encoding that this package writes.
func encode(m proto.Message) ([]byte, error) {
	return proto.MarshalOptions{AllowPartial: true, Deterministic: true}.Marshal(m)
}

func decode(encoded []byte, m proto.Message) error {
	return proto.UnmarshalOptions{AllowPartial: true, Resolver: noTypes()}.Unmarshal(encoded, m)
}

func fromJSON(text []byte, m proto.Message) error {
	return protojson.UnmarshalOptions{AllowPartial: true, Resolver: noTypes()}.Unmarshal(text, m)
}

// toJSON returns a message as JSON if that gives the same message back, and otherwise encoded.
func toJSON(m protoreflect.Message) (text json.RawMessage, encoded []byte, err error) {
	encoded, err = encode(m.Interface())
	if err != nil {
		return nil, nil, err
	}
	text, err = protojson.MarshalOptions{AllowPartial: true, UseProtoNames: true, Resolver: noTypes()}.Marshal(m.Interface())
	if back := m.New().Interface(); err == nil && len(text) < maxJSON && fromJSON(text, back) == nil {
		if again, err := encode(back); err == nil && bytes.Equal(again, encoded) {
			return text, nil, nil
		}
	}
	return nil, encoded, nil
}
