package dispatch

import (
	"errors"
	"testing"

	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/encoding/prototext"
	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/types/descriptorpb"
	"google.golang.org/protobuf/types/dynamicpb"
)

func TestNextInEachEncoding(t *testing.T) {
	for _, encoding := range []string{"LENGTH_PREFIXED", "DELIMITED"} {
		source := new(descriptorpb.FileDescriptorProto)
		unread := prototext.Unmarshal([]byte(`name: "log.proto" syntax: "editions" edition: EDITION_2023
			options {features {message_encoding: `+encoding+`}}
			message_type {name: "After" field {name: "after" number: 1 type: TYPE_INT64}}
			message_type {name: "Page" field {name: "next" number: 2 type: TYPE_MESSAGE type_name: ".After"}}`), source)
		file, err := protodesc.NewFile(source, nil)
		if err := errors.Join(unread, err); err != nil {
			t.Fatal(err)
		}
		page := dynamicpb.NewMessage(file.Messages().Get(1))
		if err := protojson.Unmarshal([]byte(`{"next": {"after": 7}}`), page); err != nil {
			t.Fatal(err)
		}
		if u := newUpdate(page, nil, NextField(file.Messages().Get(0), page.Descriptor())); !u.HasNext || u.Next != "\x08\x07" {
			t.Errorf("%s: the next request is %q", encoding, u.Next)
		}
	}
}
