package member

import (
	"math"
	"reflect"
	"testing"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/metadata"
)

// TestDecoderAgreesWithDecode compares the fast decoder of a View with Decode, with and without remembered kinds.
func TestDecoderAgreesWithDecode(t *testing.T) {
	kinds := []*statev1.HostedKind{{Identity: "shop.v1.Cart", Methods: []string{"Add", "Get"}, Schema: "a1", Features: []string{"f"}}, {Identity: "shop.v1.Stock"}}
	full := &statev1.Member{
		Session: "s", Name: "n", Address: "a:1", Gateway: "g:1", Kinds: kinds, Version: "1", Phase: statev1.MemberPhase_MEMBER_PHASE_UP,
		Weight: 2, Internal: []string{"shop.v1.Stock"}, Process: "p", Loopback: "l",
	}
	changed := func(change func(*statev1.Member)) *statev1.Member {
		m := proto.CloneOf(full)
		change(m)
		return m
	}
	var records [][]byte
	for _, m := range []*statev1.Member{
		full,
		changed(func(m *statev1.Member) { m.Phase = statev1.MemberPhase_MEMBER_PHASE_JOINING }),
		changed(func(m *statev1.Member) { m.Phase = statev1.MemberPhase_MEMBER_PHASE_DRAINING }),
		changed(func(m *statev1.Member) { m.Phase = 17 }),
		changed(func(m *statev1.Member) { m.Phase = 0 }),
		changed(func(m *statev1.Member) { m.Weight = -1 }),
		changed(func(m *statev1.Member) { m.Weight = math.NaN() }),
		changed(func(m *statev1.Member) { m.Weight = math.Inf(1) }),
		changed(func(m *statev1.Member) { m.Session = "other" }),
		changed(func(m *statev1.Member) { m.Session = "" }),
		changed(func(m *statev1.Member) { m.ClientOnly = true }),
		changed(func(m *statev1.Member) {
			m.ClientOnly = true
			m.Kinds = nil
		}),
		changed(func(m *statev1.Member) { m.Kinds = append(m.Kinds, kinds[0]) }),
		changed(func(m *statev1.Member) { m.Internal = nil }),
		changed(func(m *statev1.Member) { m.Protocol = 7 }),
		changed(func(m *statev1.Member) { m.Paused = true }),
		changed(func(m *statev1.Member) { m.Databases = 3 }),
		changed(func(m *statev1.Member) {
			m.Kinds = []*statev1.HostedKind{{Identity: "k"}}
			m.Internal = nil
			m.Process = ""
		}),
		changed(func(m *statev1.Member) {
			m.Name = ""
			m.Gateway = ""
			m.Process = "other"
		}),
	} {
		record, err := proto.MarshalOptions{Deterministic: true}.Marshal(m)
		if err != nil {
			t.Fatal(err)
		}
		newer := protowire.AppendVarint(protowire.AppendTag(nil, 900, protowire.VarintType), 1)
		notText := protowire.AppendBytes(protowire.AppendTag(nil, fieldName, protowire.BytesType), []byte{0xff})
		records = append(records, record, append(record[:len(record):len(record)], newer...),
			append(record[:len(record):len(record)], notText...), record[:len(record)-1])
	}
	var d decoder
	for range 2 {
		for i, record := range records {
			e := metadata.Entry{Value: record, Created: 1, Modified: 2, Lease: 3}
			want, wantErr := Decode("s", e)
			got, err := d.decode("s", e)
			if (err == nil) != (wantErr == nil) || (err == nil && !reflect.DeepEqual(*got, want)) {
				t.Errorf("record %d: %+v, %v, want %+v, %v", i, got, err, want, wantErr)
			}
		}
	}
}
