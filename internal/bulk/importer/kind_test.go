//go:build slow

package importer

import (
	"testing"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/known/structpb"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/bulk/exportfile"
)

// A repair also writes its old values. So an empty one within a member of a oneof must not match another member, which it would replace.
func TestAnotherMemberOfAOneofDiffers(t *testing.T) {
	old := structpb.NewStructValue(new(structpb.Struct))
	before, _ := proto.Marshal(old)
	stored, _ := proto.Marshal(structpb.NewStringValue("cash"))

	k := &kind{Target: exportfile.Target{Types: protoregistry.GlobalTypes}}
	fieldsOfStruct := []*statev1.FieldPath{{Numbers: []int32{5, 1}}}
	changes, err := k.describe(old.ProtoReflect().Descriptor(), fieldsOfStruct, before, stored, false)
	if err != nil || len(changes) != 1 || changes[0].Name != "struct_value" {
		t.Errorf("the changes are %v, and the error is %v", changes, err)
	}
}
