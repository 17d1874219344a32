package process

import (
	"bytes"
	"testing"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/wrapperspb"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/commit/collection"
)

// A node of v0.5.0 removes one guard byte, and then reads a reference or decodes the request. Both must fail for a process with a version.
func TestGuardOfVersion(t *testing.T) {
	small, _ := proto.Marshal(wrapperspb.String("order"))
	large := collection.Value{Collection: 7}
	method := &Method{Spec: &rpc.Method{Options: rpc.MethodOptions{Version: 2}}}

	for name, c := range map[string]struct{ payload, request []byte }{
		"empty":   {nil, nil},
		"small":   {small, small},
		"guarded": {append([]byte{guardByte}, small...), small},
		"large":   {ApartRequest(large), large.Encode()},
	} {
		row := &statev1.StoredTask{Message: &statev1.Message{Payload: c.payload}}
		method.Stamp(row)
		payload := row.GetMessage().GetPayload()
		if got := RequestOf(row.GetMessage()); !bytes.Equal(got, c.request) || !proto.Equal(Guarded(row), row) {
			t.Errorf("%s: the request is %q, and the guarded row %v", name, got, Guarded(row))
		}

		seen := bytes.TrimPrefix(payload, []byte{guardByte})
		if _, isApart := collection.ValueIn(seen); isApart || proto.Unmarshal(seen, new(wrapperspb.StringValue)) == nil {
			t.Errorf("%s: v0.5.0 can read the request in %q", name, payload)
		}
		if _, isKept := collection.ValueIn(payload); isKept != (name == "large") {
			t.Errorf("%s: v0.5.0 finds a reference in %q: %v", name, payload, isKept)
		}
		if again := append([]byte{guardByte}, seen...); !bytes.Equal(again, payload) {
			t.Errorf("%s: the guard of v0.5.0 changes %q to %q", name, payload, again)
		}
	}
}
