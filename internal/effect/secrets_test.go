package effect

import (
	"encoding/hex"
	"encoding/json"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/known/anypb"
	"google.golang.org/protobuf/types/known/timestamppb"
	"google.golang.org/protobuf/types/known/wrapperspb"

	labv1 "github.com/cajun-go/cajun/internal/test/support/programs/dryrun/gen/v1"
)

// TestSecretsInArguments checks the texts that a driver makes of values with hidden fields.
func TestSecretsInArguments(t *testing.T) {
	const odd = "p<\"ä\\\n"
	state := &labv1.State{Cents: 250, Pin: "4711", Inner: &labv1.State{Pin: odd}}
	packed, _ := anypb.New(&labv1.PayRequest{To: "bob", Pin: "123"})
	whole := &labv1.State{Items: map[string]int32{"lamp": 77}, Log: []string{"diagnosis"},
		Changed: timestamppb.New(time.Date(1980, 5, 6, 0, 0, 0, 0, time.UTC))}
	s := secrets{}
	s.addMessage(state.ProtoReflect(), protoregistry.GlobalTypes, false)
	s.addMessage(packed.ProtoReflect(), protoregistry.GlobalTypes, false)
	s.addMessage(whole.ProtoReflect(), protoregistry.GlobalTypes, true)
	s.addMessage(wrapperspb.Bytes([]byte{0xfe, 1, 2}).ProtoReflect(), protoregistry.GlobalTypes, true)
	inJSON, _ := json.Marshal(state.GetInner())
	twice, _ := json.Marshal([]string{string(inJSON)})
	encoded, _ := proto.Marshal(state.GetInner())
	for _, arg := range []string{"4711", "123", "pin 4711 was set", `{"pin":"4711"}`, `{"cvc":123}`, "{a,123}", "(a,123)", string(inJSON), string(twice),
		`\x` + hex.EncodeToString(encoded), "(\"p<\"\"ä\\\\\n\")", `{"lamp":1}`, "77", "the diagnosis", "1980-05-06 00:00:00Z",
		`\xfe0102`, `{"key":"/gEC"}`, strings.Repeat("x", maxSearch/4)} {
		if !s.areIn(arg) {
			t.Errorf("%.60q is shown", arg)
		}
	}
	for _, arg := range []string{"", "bob", "250", "147110", "1234", "room 123", `{"cents":1234,"to":"bob","id":"a77"}`, `\x00`, `\`, "2026-05-06"} {
		if s.areIn(arg) {
			t.Errorf("%q is hidden", arg)
		}
	}
}
