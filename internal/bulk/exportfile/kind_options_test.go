//go:build slow

package exportfile

import (
	"regexp"
	"testing"

	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/dynamicpb"

	"github.com/cajun-go/cajun/internal/cluster/declared"
	"github.com/cajun-go/cajun/internal/test/support/protosource"
)

// The command of v0.5.0 refuses an export whose schemas have a field that it does not know.
func TestSchemasInExportHaveNoOptions(t *testing.T) {
	file := protosource.Compile(t, `syntax = "proto3"; import "cajun/v1/options.proto";
		service Box {
			option (cajun.v1.durable_actor) = {state: "State" rows: "Rows"};
			rpc Put(State) returns (State) { option (cajun.v1.method) = {internal: true}; }
		}
		message State { int64 id = 1; string secret = 2 [debug_redact = true]; }
		message Rows { repeated State old = 1 [(cajun.v1.rows).key = "id"]; }`)
	files := new(protoregistry.Files)
	if err := files.RegisterFile(file); err != nil {
		t.Fatal(err)
	}
	box, err := declared.Of(file.Services().Get(0), dynamicpb.NewTypes(files))
	if err != nil {
		t.Fatal(err)
	}

	k := Kind{Schemas: make(declared.Lineage)}
	k.Schemas.Add(box)
	l, err := k.line()
	if err != nil {
		t.Fatal(err)
	}

	unknown := regexp.MustCompile(`options|hidden_in_`)
	for part, texts := range l.Schemas {
		if unknown.Match(texts[0]) {
			t.Errorf("the schema of the %s is %s", part, texts[0])
		}
	}
}
