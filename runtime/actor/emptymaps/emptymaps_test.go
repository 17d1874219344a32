package emptymaps_test

import (
	"testing"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/structpb"

	"github.com/cajun-go/cajun/runtime/actor/emptymaps"
)

func TestOnlyMapsOfTheActivationAreMadeAgain(t *testing.T) {
	for _, made := range []map[string]*structpb.Value{nil, {}} {
		s := &structpb.Struct{Fields: made}
		layout := emptymaps.NewLayout(s)
		activated := layout.Uses(s)
		s.Fields = map[string]*structpb.Value{"undone": {}}
		err := layout.Keep(activated, s, func() error { return proto.Unmarshal(nil, s) })
		if err != nil || (s.Fields == nil) != (made == nil) {
			t.Errorf("the map %#v of the activation is %#v after an undo: %v", made, s.Fields, err)
		}
	}
}

func TestMapInsideOfAOneofIsMadeAgain(t *testing.T) {
	s := &structpb.ListValue{Values: []*structpb.Value{structpb.NewStructValue(&structpb.Struct{Fields: map[string]*structpb.Value{}})}}
	encoded, _ := proto.Marshal(s)
	layout := emptymaps.NewLayout(s)
	err := layout.Keep(layout.Uses(s), s, func() error { return proto.Unmarshal(encoded, s) })
	if err != nil || s.Values[0].GetStructValue().Fields == nil {
		t.Errorf("the map is nil after an undo: %v", err)
	}
}
