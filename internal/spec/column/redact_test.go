package column

import (
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/descriptorpb"
	"google.golang.org/protobuf/types/dynamicpb"

	"github.com/cajun-go/cajun/internal/test/support/hiddenfields/enumform"
	"github.com/cajun-go/cajun/internal/test/support/protosource"
)

func TestEnumFormOfDebugRedact(t *testing.T) {
	published := protosource.Compile(t, enumform.Source) // this program lacks its options, as a gateway does
	for name, file := range map[string]protoreflect.FileDescriptor{"published": published, "generated": withKnownOptions(t, published)} {
		for _, f := range AllFields(file.Messages().ByName("State")) {
			if want := strings.HasPrefix(string(f.Name()), "hidden"); IsHidden(f) != want {
				t.Errorf("%s: IsHidden(%s) is not %t", name, f.Name(), want)
			}
		}
	}
}

// withKnownOptions returns a file as a program with its generated code has it.
func withKnownOptions(t *testing.T, file protoreflect.FileDescriptor) protoreflect.FileDescriptor {
	t.Helper()
	files := new(protoregistry.Files)
	if err := files.RegisterFile(file); err != nil {
		t.Fatal(err)
	}
	encoded, err := proto.Marshal(protodesc.ToFileDescriptorProto(file))
	if err != nil {
		t.Fatal(err)
	}
	decoded := new(descriptorpb.FileDescriptorProto)
	if err := (proto.UnmarshalOptions{Resolver: dynamicpb.NewTypes(files)}).Unmarshal(encoded, decoded); err != nil {
		t.Fatal(err)
	}
	known, err := protodesc.NewFile(decoded, protoregistry.GlobalFiles)
	if err != nil {
		t.Fatal(err)
	}
	return known
}
