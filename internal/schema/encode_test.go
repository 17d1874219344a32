package schema

import (
	"bytes"
	"compress/gzip"
	"testing"

	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/runtime/call/rpc"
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
