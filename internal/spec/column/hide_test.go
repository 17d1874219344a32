package column

import (
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/known/anypb"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
)

func TestHideTellsWhatIsMissing(t *testing.T) {
	const queue = "type.googleapis.com/cajun.admin.v1.Queue"
	hidden := []string{"cajun.admin.v1.Queue.error", "cajun.admin.v1.Queue.key"}
	for name, c := range map[string]struct {
		m       proto.Message
		hidden  []string
		hasLost bool
	}{
		"unset fields":   {m: new(adminv1.Queue), hidden: hidden},
		"empty Any":      {m: new(anypb.Any)},
		"unknown field":  {m: &anypb.Any{TypeUrl: queue, Value: []byte{0xf8, 0x07, 1}}, hidden: append([]string{"cajun.admin.v1.Queue.*"}, hidden...)},
		"unknown type":   {m: &anypb.Any{TypeUrl: "example.com/partner.v1.Document", Value: []byte{8, 1}}, hasLost: true},
		"damaged in Any": {m: &anypb.Any{TypeUrl: queue, Value: []byte{0xff}}, hasLost: true},
	} {
		if hidden, hasLost := HideAndTell(c.m.ProtoReflect(), protoregistry.GlobalTypes); !slices.Equal(hidden, c.hidden) || hasLost != c.hasLost {
			t.Errorf("%s: %q, %v", name, hidden, hasLost)
		}
	}
}
