package schema

import (
	"strings"
	"testing"

	"google.golang.org/protobuf/compiler/protogen"
	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/types/pluginpb"

	"github.com/cajun-go/cajun/internal/spec/protofile"
	"github.com/cajun-go/cajun/internal/test/support/protosource"
)

func TestRefusesRedactionThatProgramsLack(t *testing.T) {
	file := protosource.Compile(t, `syntax = "proto3"; package acme.v1; option go_package = "example.com/acme";
import "cajun/v1/options.proto"; import "google/protobuf/descriptor.proto";
enum Class { PUBLIC = 0; PERSONAL = 1 [debug_redact = true]; }
extend google.protobuf.FieldOptions { Class kept = 50001; Class dropped = 50002 [retention = RETENTION_SOURCE]; }
service Patient { option (cajun.v1.durable_actor) = {state: "acme.v1.State"}; rpc Get(State) returns (State); }
message State { Chart chart = 1; string name = 2 [(kept) = PERSONAL]; string ward = 3 [(dropped) = PUBLIC]; }
message Chart { string diagnosis = 1 [(dropped) = PERSONAL]; string phone = 2 [(dropped) = PERSONAL, debug_redact = true]; }
message Unused { string text = 1 [(dropped) = PERSONAL]; }`)
	request := &pluginpb.CodeGeneratorRequest{FileToGenerate: []string{file.Path()}}
	for _, f := range protofile.WithImports(file) {
		request.ProtoFile = append(request.ProtoFile, protodesc.ToFileDescriptorProto(f))
	}
	request.SourceFileDescriptors = append(request.SourceFileDescriptors, protodesc.ToFileDescriptorProto(file))
	protofile.Fields(request.ProtoFile[len(request.ProtoFile)-1])["acme.v1.Chart.diagnosis"].Options = nil // as a compiler strips it
	gen, err := protogen.Options{}.New(request)
	if err != nil {
		t.Fatal(err)
	}

	_, err = Read(gen, Settings{PackageSuffix: "cajun"})
	const want = "acme.v1.Chart.diagnosis would not be hidden, because its option acme.v1.dropped has RETENTION_SOURCE"
	if err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "\n") {
		t.Errorf("the problems are %v, want only %q", err, want)
	}
}
