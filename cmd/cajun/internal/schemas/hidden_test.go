//go:build slow

package schemas

import (
	"fmt"
	"strings"
	"testing"

	"github.com/bufbuild/protocompile"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protodesc"

	"github.com/cajun-go/cajun/internal/spec/column"
	"github.com/cajun-go/cajun/internal/test/support/hiddenfields/enumform"
)

const enumFormFile = "acme.proto"

// generatedFrom returns a file that has the code of protoc-gen-go for a source.
func generatedFrom(t *testing.T, source string) *File {
	t.Helper()
	sources := &protocompile.SourceResolver{Accessor: protocompile.SourceAccessorFromMap(map[string]string{enumFormFile: source})}
	compiler := protocompile.Compiler{Resolver: protocompile.WithStandardImports(sources)}
	files, err := compiler.Compile(t.Context(), enumFormFile)
	if err != nil {
		t.Fatal(err)
	}
	encoded, err := proto.Marshal(protodesc.ToFileDescriptorProto(files[0]))
	if err != nil {
		t.Fatal(err)
	}
	text := fmt.Sprintf("const file_acme_proto_rawDesc = %q\n", encoded)
	return &File{Name: enumFormFile, code: &code{text: text}, generated: descriptorIn(text)}
}

// link compiles a file from a source, or from its code if that is empty.
func link(t *testing.T, f *File, source string) {
	t.Helper()
	input := protocompile.SearchResult{Proto: f.generated}
	if source != "" {
		parsed, written, err := parse(f.Name, []byte(source))
		if err != nil {
			t.Fatal(err)
		}
		f.Source = f.Name
		f.written = written
		input = protocompile.SearchResult{ParseResult: parsed}
	}
	r := &reader{Set: &Set{Files: []*File{f}}, inputs: map[string]protocompile.SearchResult{f.Name: input}, problems: map[string]error{}}
	r.compile(t.Context())
	if f.Linked == nil {
		t.Fatal(r.problems)
	}
}

func TestCustomOptionsHideFields(t *testing.T) {
	for origin, source := range map[string]string{"source": enumform.Source, "code": ""} {
		f := generatedFrom(t, enumform.Source)
		link(t, f, source)
		for _, field := range column.AllFields(f.Linked.Messages().ByName("State")) {
			if want := strings.HasPrefix(string(field.Name()), "hidden"); column.IsHidden(field) != want {
				t.Errorf("from the %s, IsHidden(%s) is not %t", origin, field.Name(), want)
			}
		}
		if stale := f.Stale(); stale != "" {
			t.Errorf("from the %s, the code %s", origin, stale)
		}
	}
}

func TestCodeWithoutTheHidingOptionIsStale(t *testing.T) {
	f := generatedFrom(t, enumform.Source)
	link(t, f, strings.Replace(enumform.Source, "public = 2 [(class) = PUBLIC]", "public = 2 [(class) = PERSONAL]", 1))
	if stale := f.Stale(); stale != "has an older State.public" {
		t.Errorf("Stale returns %q", stale)
	}
}
