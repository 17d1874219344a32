package schema

import (
	"bytes"
	"compress/gzip"
	"errors"
	"testing"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/types/descriptorpb"

	"github.com/cajun-go/cajun/internal/call/rpc"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
)

// TestSchemaContainsImports checks that an encoded schema also contains the imported files.
func TestSchemaContainsImports(t *testing.T) {
	value, err := encode(probev1.File_probe_v1_probe_proto)
	if err != nil {
		t.Fatal(err)
	}
	d, err := decode(value)
	files := d.files
	main := d.main
	if err != nil {
		t.Fatal(err)
	}
	if main.Path() != "probe/v1/probe.proto" {
		t.Errorf("the main file is %s", main.Path())
	}
	for _, path := range []string{"probe/v1/probe.proto", "cajun/v1/options.proto", "google/protobuf/empty.proto", "google/protobuf/descriptor.proto"} {
		if _, err := files.FindFileByPath(path); err != nil {
			t.Errorf("the schema lacks the file %s: %v", path, err)
		}
	}
	service := main.Services().ByName("Counter")
	if kind, ok := rpc.DescribeKind(service, "other.Name"); !ok || kind.Name != "other.Name" || kind.Shards != 64 {
		t.Errorf("DescribeKind returned %+v, %v", kind, ok)
	}
}

// TestFormerMethodsAreRemoved reads a schema as nodes of v0.5.0 publish it, with a copy of each method for each of its aliases.
func TestFormerMethodsAreRemoved(t *testing.T) {
	file := probev1.File_probe_v1_probe_proto
	plain, err := describeFile(file, nil)
	set := new(descriptorpb.FileDescriptorSet)
	if err = errors.Join(err, proto.Unmarshal(plain, set)); err != nil {
		t.Fatal(err)
	}
	main := set.File[len(set.File)-1]
	want := proto.CloneOf(main)

	for _, service := range main.GetService() {
		for _, m := range service.GetMethod() {
			for _, alias := range aliasesOf(m) {
				former := proto.CloneOf(m)
				former.Name = &alias
				service.Method = append(service.Method, former)
			}
		}
	}
	if proto.Equal(main, want) {
		t.Fatal("no method of the file has an alias")
	}

	plain, err = proto.Marshal(set)
	if err != nil {
		t.Fatal(err)
	}
	value, _ := compress(plain)
	d, err := decode(value)
	if err != nil || !proto.Equal(protodesc.ToFileDescriptorProto(d.main), want) {
		t.Errorf("this version reads another file: %v", err)
	}
}

// TestDamagedSchemasAreRefused checks that invalid data is not decoded as a schema.
func TestDamagedSchemasAreRefused(t *testing.T) {
	squeeze := func(b []byte) []byte {
		var out bytes.Buffer
		w := gzip.NewWriter(&out)
		_, _ = w.Write(b)
		_ = w.Close()
		return out.Bytes()
	}
	for what, value := range map[string][]byte{
		"nothing":      nil,
		"no gzip":      []byte("schema"),
		"empty":        squeeze(nil),
		"no proto":     squeeze([]byte("\xff\xff\xff")),
		"a large bomb": squeeze(make([]byte, maxPlainSchema+1)),
		"no such file": squeeze([]byte{0x0a, 0x00}),
	} {
		if _, err := decode(value); err == nil {
			t.Errorf("the invalid data %q was decoded as a schema", what)
		}
	}
}
