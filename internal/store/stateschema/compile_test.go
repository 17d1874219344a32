package stateschema

import (
	"testing"

	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/internal/test/support/protosource"
)

// compile returns the message State of a proto file. Without a syntax, the file has proto3.
func compile(t testing.TB, file string) protoreflect.MessageDescriptor {
	t.Helper()
	if len(file) < 6 || (file[:6] != "syntax" && file[:6] != "editio") {
		file = `syntax = "proto3"; ` + file
	}
	state := protosource.Compile(t, file).Messages().ByName("State")
	if state == nil {
		t.Fatalf("no message State in %s", file)
	}
	return state
}
