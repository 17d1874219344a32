// Command compiler is the child process of package protosource. It answers each source on its input with a descriptor or
// a problem, until the input ends.
package main

import (
	"context"
	"encoding/gob"
	"os"

	"github.com/bufbuild/protocompile"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protodesc"

	cajunproto "github.com/cajun-go/cajun/proto"
)

func main() {
	sources := gob.NewDecoder(os.Stdin)
	answers := gob.NewEncoder(os.Stdout)
	for {
		var source string
		if sources.Decode(&source) != nil {
			return
		}
		var answer struct {
			File    []byte
			Problem string
		}
		var err error
		answer.File, err = compile(source)
		if err != nil {
			answer.Problem = err.Error()
		}
		if answers.Encode(answer) != nil {
			return
		}
	}
}

// compile returns the encoded descriptor of a source.
func compile(source string) ([]byte, error) {
	const name = "t.proto"
	files := &protocompile.SourceResolver{Accessor: protocompile.SourceAccessorFromMap(map[string]string{
		name: source, cajunproto.OptionsPath: cajunproto.Options()})}
	compiler := protocompile.Compiler{Resolver: protocompile.WithStandardImports(files)}
	compiled, err := compiler.Compile(context.Background(), name)
	if err != nil {
		return nil, err
	}
	return proto.Marshal(protodesc.ToFileDescriptorProto(compiled[0]))
}
