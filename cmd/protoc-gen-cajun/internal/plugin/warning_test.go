package plugin

import (
	"strings"
	"testing"

	"google.golang.org/protobuf/compiler/protogen"
	"google.golang.org/protobuf/types/pluginpb"
)

func TestWarnsOfUndeclaredDelivery(t *testing.T) {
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

	want := []struct{ start, risk string }{
		{"golden/durable/v1/durable.proto:40:3: warning: Pocket.Add ", "not rolled back"},
		{"golden/durable/v1/durable.proto:41:3: warning: Pocket.Tip ", "not durable"},
	}
	lines := strings.Split(strings.TrimSpace(warnings.String()), "\n")
	if len(lines) != len(want) {
		t.Fatalf("want %d warnings, got\n%s", len(want), &warnings)
	}
	for i, line := range lines {
		explains := strings.Contains(line, want[i].risk) && strings.Contains(line, "(cajun.v1.durable_actor)")
		if !strings.HasPrefix(line, want[i].start) || !explains {
			t.Errorf("got %q, want %+v", line, want[i])
		}
	}
}
