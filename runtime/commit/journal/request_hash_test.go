package journal_test

import (
	"bytes"
	"crypto/sha256"
	"testing"

	"google.golang.org/protobuf/encoding/prototext"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/types/descriptorpb"
	"google.golang.org/protobuf/types/dynamicpb"
	"google.golang.org/protobuf/types/known/structpb"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/commit/journal"
)

// TestHashAcrossVersions hashes the same request with two versions of its message type, because a retry may reach an
// owner with another version.
func TestHashAcrossVersions(t *testing.T) {
	version := func(fields string) *dynamicpb.Message {
		f := new(descriptorpb.FileDescriptorProto)
		if err := prototext.Unmarshal([]byte(`name:"x.proto" syntax:"proto3" message_type:{name:"R" `+fields+`}`), f); err != nil {
			t.Fatal(err)
		}
		d, err := protodesc.NewFile(f, nil)
		if err != nil {
			t.Fatal(err)
		}
		return dynamicpb.NewMessage(d.Messages().Get(0))
	}
	field := func(name, number string) string {
		return `field:{name:"` + name + `" json_name:"` + name + `" number:` + number + ` type:TYPE_STRING label:LABEL_OPTIONAL} `
	}
	before := version(field("a", "1") + field("c", "3"))
	after := version(field("a", "1") + field("b", "2") + field("c", "3"))
	payload := []byte("\x0a\x01A\x12\x01B\x1a\x01C") // a: "A", b: "B", c: "C"
	var hashes [][]byte
	for _, m := range []*dynamicpb.Message{before, after} {
		if err := proto.Unmarshal(payload, m); err != nil {
			t.Fatal(err)
		}
		h, err := journal.RequestHash("Add", m)
		if err != nil {
			t.Fatal(err)
		}
		hashes = append(hashes, h)
	}
	if !bytes.Equal(hashes[0], hashes[1]) {
		t.Errorf("the same bytes have the hash %x before and %x after the upgrade", hashes[0], hashes[1])
	}
}

// TestHashWithoutDigestMatches repeats calls of which only the hash is stored. The hashes are those of a node that knew all fields, and of one
// that did not know the last field.
func TestHashWithoutDigestMatches(t *testing.T) {
	req := &structpb.Value{Kind: &structpb.Value_StringValue{StringValue: "card"}}
	p, err := journal.PrintRequest("Pay", "", req, true)
	if err != nil {
		t.Fatal(err)
	}
	if !p.Matches(&statev1.Reply{RequestHash: hashOf("Pay", "\x1a\x04card")}, req, "Pay") {
		t.Error("the hash of the same encoding does not match")
	}
	if !p.Matches(&statev1.Reply{RequestHash: hashOf("Charge", "\x1a\x04card")}, req, "Pay", "Charge") {
		t.Error("the hash with an earlier name of the method does not match")
	}
	if p.Matches(&statev1.Reply{RequestHash: hashOf("Pay", "\x1a\x04cash")}, req, "Pay") || p.Matches(&statev1.Reply{}, req, "Pay") {
		t.Error("another hash matches")
	}

	file := new(descriptorpb.FileDescriptorProto)
	if err := prototext.Unmarshal([]byte(`name:"x.proto" syntax:"proto3" message_type:{name:"R" oneof_decl:{name:"means"}
		field:{name:"card" number:1 type:TYPE_STRING label:LABEL_OPTIONAL oneof_index:0}
		field:{name:"note" number:2 type:TYPE_STRING label:LABEL_OPTIONAL}}`), file); err != nil {
		t.Fatal(err)
	}
	d, err := protodesc.NewFile(file, nil)
	if err != nil {
		t.Fatal(err)
	}
	const sorted = "\x0a\x01A\x12\x01B"
	withOneof := dynamicpb.NewMessage(d.Messages().Get(0))
	if err := proto.Unmarshal([]byte(sorted), withOneof); err != nil {
		t.Fatal(err)
	}
	if !(journal.RequestPrint{Hash: hashOf("Pay", "\x12\x01B\x0a\x01A")}).Matches(&statev1.Reply{RequestHash: hashOf("Pay", sorted)}, withOneof, "Pay") {
		t.Error("the hash of a node that did not know a field does not match")
	}
}

func hashOf(method, encoded string) []byte {
	sum := sha256.Sum256([]byte(method + "\x00" + encoded))
	return sum[:16]
}
