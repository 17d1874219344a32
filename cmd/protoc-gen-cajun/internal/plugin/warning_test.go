package plugin

import (
	"strings"
	"testing"

	"google.golang.org/protobuf/compiler/protogen"
	"google.golang.org/protobuf/types/pluginpb"
)

// TestWarnsOnlyOfMissingVersion has methods that declare no delivery level, and a workflow without a version.
func TestWarnsOnlyOfMissingVersion(t *testing.T) {
	gen, err := protogen.Options{}.New(&pluginpb.CodeGeneratorRequest{
		FileToGenerate: []string{"golden/durable/v1/durable.proto"},
		ProtoFile:      descriptors(t).GetFile(),
	})
	if err != nil {
		t.Fatal(err)
	}

	var warnings strings.Builder
	if err := Generate(gen, Parameters{PackageSuffix: DefaultPackageSuffix}, &warnings); err != nil {
		t.Fatal(err)
	}
	if len(gen.Response().GetFile()) != 1 {
		t.Error("a warning has prevented the generation")
	}

	lines := strings.Split(strings.TrimSpace(warnings.String()), "\n")
	if len(lines) != 1 || !strings.Contains(lines[0], "warning: Pocket.Spend is a workflow without a version") {
		t.Errorf("got\n%s", &warnings)
	}
}
