package gateway

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"reflect"
	"strconv"
	"strings"
	"unicode/utf8"

	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	watchv1 "github.com/cajun-go/cajun/gen/cajun/watch/v1"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// This file has the JSON of a socket's frames.

// These are the types of a client's frames.
const (
	typeHeaders = "headers"
	typeCall    = "call"
	typeStream  = "stream"
	typeWatch   = "watch"
	typeCancel  = "cancel"
	typeClose   = "close"
)

// maxFrameID is the highest integer that JavaScript represents exactly.
const maxFrameID = 1<<53 - 1

// clientFrame is a frame from a client.
type clientFrame struct {
	Type string `json:"type"`
	// Headers is decoded only in a headers frame, which has a lower limit.
	Headers json.RawMessage `json:"headers"`
	// ID is 0 in a call whose client wants no reply. SentID tells that from a client that counts from 0, and would wait for ever.
	ID      uint64          `json:"-"`
	SentID  *uint64         `json:"id"`
	Method  string          `json:"method"`
	Key     exactString     `json:"key"`
	Request json.RawMessage `json:"request"`

	TimeoutMs      uint32       `json:"timeoutMs"`
	IdempotencyKey *exactString `json:"idempotencyKey"`

	Tag    string `json:"tag"`
	Resend bool   `json:"resend"`
}

// exactString refuses unpaired surrogates. Package json replaces them with U+FFFD, so different keys would become the same.
type exactString string

// UnmarshalJSON implements json.Unmarshaler.
func (s *exactString) UnmarshalJSON(data []byte) error {
	isPlain := data[0] == '"' && bytes.IndexByte(data, '\\') < 0
	if isPlain {
		*s = exactString(data[1 : len(data)-1])
		return nil
	}

	var value wrapperspb.StringValue
	err := protojson.Unmarshal(data, &value)
	if err != nil {
		return errors.New("a key must be a string of valid Unicode")
	}
	*s = exactString(value.GetValue())
	return nil
}

// parseFrame decodes a client's frame, and keeps no reference to data. It refuses unknown and misplaced fields, because an ignored
// idempotency key could run a call twice.
func parseFrame(data []byte) (*clientFrame, error) {
	if !utf8.Valid(data) {
		return nil, errors.New("it is not UTF-8")
	}

	f := new(clientFrame)
	decoder := json.NewDecoder(bytes.NewReader(data))
	decoder.DisallowUnknownFields()
	err := decoder.Decode(f)
	var wrongType *json.UnmarshalTypeError
	switch {
	case errors.As(err, &wrongType) && wrongType.Field != "":
		return nil, fmt.Errorf("the field %s must be %s, not this %s", wrongType.Field, jsonTypeOf(wrongType.Type), wrongType.Value)
	case wrongType != nil, errors.Is(err, io.EOF):
		return nil, errors.New("send a JSON object")
	case err != nil:
		return nil, err
	case len(bytes.Trim(data[decoder.InputOffset():], " \t\r\n")) > 0:
		return nil, errors.New("send one JSON object per frame")
	}

	if f.SentID != nil {
		f.ID = *f.SentID
	}
	return f, f.check()
}

// parseHeaders decodes the field headers, which may be missing.
func parseHeaders(text json.RawMessage) (headers map[string]string, err error) {
	if text != nil && json.Unmarshal(text, &headers) != nil {
		return nil, errors.New("the field headers must be an object with a string for each header")
	}
	return headers, nil
}

// jsonTypeOf describes the JSON that fits a field of a frame.
func jsonTypeOf(field reflect.Type) string {
	switch field.Kind() {
	case reflect.Uint32, reflect.Uint64:
		return "a positive integer"
	case reflect.Bool:
		return "true or false"
	default:
		return "a string"
	}
}

func (f *clientFrame) isOperation() bool {
	return f.Type == typeCall || f.Type == typeStream || f.Type == typeWatch
}

// check returns an error if the fields do not fit the type.
func (f *clientFrame) check() error {
	isCall := f.Type == typeCall || f.Type == typeStream
	isOperation := f.isOperation()
	mayLackID := f.Type == typeCall || f.Type == typeHeaders || f.Type == typeClose
	needsID := !mayLackID || f.SentID != nil

	switch {
	case !isOperation && f.Type != typeHeaders && f.Type != typeCancel && f.Type != typeClose:
		return fmt.Errorf("the type %.20q is unknown: send headers, call, stream, watch, cancel or close", f.Type)
	case f.ID > maxFrameID, f.ID == 0 && needsID:
		return fmt.Errorf("a %s frame needs an id from 1 to 2^53-1", f.Type)
	case f.Type != typeHeaders && f.Headers != nil && string(f.Headers) != "null":
		return errors.New("only a headers frame has headers")
	case !isOperation && (f.Method != "" || f.Key != "" || f.Request != nil):
		return fmt.Errorf("a %s frame has no method, key or request", f.Type)
	case !isCall && (f.TimeoutMs != 0 || f.IdempotencyKey != nil):
		return fmt.Errorf("a %s frame has no timeoutMs or idempotencyKey", f.Type)
	case f.Type != typeWatch && (f.Tag != "" || f.Resend):
		return errors.New("only a watch frame has tag or resend")
	}
	return nil
}

// answer returns the frame for an operation with these further members, each of which begins with a comma. Without an ID, the frame
// names the method and the key, which it cuts if they are too long to be valid.
func (f *clientFrame) answer(members ...[]byte) []byte {
	size := len(`{"id":9007199254740991}`)
	for _, m := range members {
		size += len(m)
	}

	out := make([]byte, 0, size)
	if f.ID != 0 {
		out = strconv.AppendUint(append(out, `{"id":`...), f.ID, 10)
	} else {
		method, _ := json.Marshal(rpc.CutText(f.Method, cajun.MaxKey)) // strings always have JSON
		key, _ := json.Marshal(rpc.CutText(string(f.Key), cajun.MaxKey))
		out = fmt.Appendf(out, `{"method":%s,"key":%s`, method, key)
	}
	for _, m := range members {
		out = append(out, m...)
	}
	return append(out, '}')
}

const replyMember, lastMember = `,"reply":`, `,"last":true`

// socketMembers returns the members of the frame with a watch's update, except its ID and its tag.
func socketMembers(m *watchv1.Update) []byte {
	if m.GetError() == nil {
		return []byte(replyMember + m.GetJson())
	}

	failure, _ := protojson.Marshal(m.GetError()) // it has only valid texts
	out := append([]byte(`,"error":`), failure...)
	if m.GetLast() {
		out = append(out, lastMember...)
	}
	return out
}

// errorMember returns the member "error" from the response to a failed call: its body, with the outcome and Retry-After as fields.
func errorMember(response *recorded) []byte {
	out := fmt.Appendf(nil, `,"error":{"outcome":%q,`, response.header.Get(OutcomeHeader))
	if seconds := response.header.Get(retryAfterHeader); seconds != "" {
		out = fmt.Appendf(out, `"retryAfter":%s,`, seconds)
	}
	return append(out, strings.TrimPrefix(response.String(), "{")...)
}
