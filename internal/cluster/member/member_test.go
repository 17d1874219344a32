package member

import (
	"bytes"
	"math"
	"reflect"
	"testing"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/protocol"
	"github.com/cajun-go/cajun/metadata"
)

func TestMemberRoundTrip(t *testing.T) {
	m := Member{
		Session: "s", Name: "n", Address: "a:1", Gateway: "g:2", Version: "v", Draining: true, Weight: 2.5,
		Kinds: map[string][]string{"x": {"A", "B"}, "y": nil, "z": {"C"}}, Internal: []string{"x.A"}, Protocol: protocol.Own,
		Created: 3, Modified: 4, Lease: 5,
	}
	value, err := m.Encode()
	if err != nil {
		t.Fatal(err)
	}
	for range 20 {
		if again, _ := m.Encode(); !bytes.Equal(again, value) {
			t.Fatal("equal members encode differently")
		}
	}
	newer := protowire.AppendTag(value, 1000, protowire.VarintType) // from a newer version
	newer = protowire.AppendVarint(newer, 1)
	got, err := Decode("s", metadata.Entry{Value: newer, Created: 3, Modified: 4, Lease: 5})
	if err != nil || !reflect.DeepEqual(got, m) {
		t.Fatalf("got %+v, %v", got, err)
	}
}

func TestDecodeRefuses(t *testing.T) {
	const up = statev1.MemberPhase_MEMBER_PHASE_UP
	for name, rec := range map[string]*statev1.Member{
		"no session":      {Phase: up},
		"other session":   {Session: "t", Phase: up},
		"no phase":        {Session: "s"},
		"unknown phase":   {Session: "s", Phase: 99},
		"negative weight": {Session: "s", Phase: up, Weight: -1},
		"NaN weight":      {Session: "s", Phase: up, Weight: math.NaN()},
		"endless weight":  {Session: "s", Phase: up, Weight: math.Inf(1)},
		"client hosts":    {Session: "s", Phase: up, ClientOnly: true, Kinds: []*statev1.HostedKind{{Identity: "k"}}},
		"nameless kind":   {Session: "s", Phase: up, Kinds: []*statev1.HostedKind{{}}},
		"kind twice":      {Session: "s", Phase: up, Kinds: []*statev1.HostedKind{{Identity: "k"}, {Identity: "k"}}},
		"a path":          {Session: "s/t", Phase: up},
	} {
		value, err := proto.Marshal(rec)
		if err != nil {
			t.Fatal(err)
		}
		session := "s"
		if name == "a path" {
			session = rec.GetSession()
		}
		if m, err := Decode(session, metadata.Entry{Value: value}); err == nil {
			t.Errorf("%s: decoded %+v", name, m)
		}
	}
	if _, err := Decode("s", metadata.Entry{Value: []byte{0xff}}); err == nil {
		t.Error("garbage: decoded")
	}
}

// TestProtocolOfOlderRecords checks that a record without a protocol is refused. Nodes of v0.1.0 and v0.2.0 have
// written these bytes.
func TestProtocolOfOlderRecords(t *testing.T) {
	const (
		greeter = "\n\x12greeter.v1.Greeter\x12\x05Greet\x12\x05Tally\x12\x05Watch\x12\x04Wave"
		up      = "2\x050.1.08\x01A\x00\x00\x00\x00\x00\x00\xf0?" // the version, the phase and the weight
		process = "ZBc5f44851-5393-47e7-86b1-5adf91513cd8/pid:[4026531836]/21166/277782"
	)
	for _, test := range []struct{ name, record string }{
		{"host of v0.1.0", "\n\x01s\x12\x04old1\x1a\x0f127.0.0.1:42989*/" + greeter + up},
		{"client of v0.1.0", "\n\x01s\x12\x06caller" + up + "H\x01"},
		{"host of v0.2.0", "\n\x01s\x12\x02a5\x1a\x0f127.0.0.1:41591\"\x0f127.0.0.1:46471*\x83\x01" + greeter +
			"\x1a 74170e75af615cc557c8d9f88bd60a65\"\aindex/*\"'schema/2f9ff6fb3263f42efd44a72a99b305bb" + up + process},
		{"client of v0.2.0", "\n\x01s\x12\ba5client" + up + "H\x01" + process},
	} {
		m, err := Decode("s", metadata.Entry{Value: []byte(test.record)})
		if err != nil || m.CheckProtocol() == nil {
			t.Errorf("%s: protocol %d is accepted, or the record is not read: %v", test.name, m.Protocol, err)
		}
	}
}
