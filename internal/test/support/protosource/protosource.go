// Package protosource compiles the text of a proto file for a test.
//
// The compiler runs in a child process. `go mod tidy` in a user's module downloads what the tests of imported packages
// import, but it does not see the imports of that process.
package protosource

import (
	"encoding/gob"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"strings"
	"sync"
	"testing"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/descriptorpb"

	// A source may import these files.
	_ "google.golang.org/protobuf/types/known/anypb"
	_ "google.golang.org/protobuf/types/known/durationpb"
	_ "google.golang.org/protobuf/types/known/emptypb"
	_ "google.golang.org/protobuf/types/known/fieldmaskpb"
	_ "google.golang.org/protobuf/types/known/structpb"
	_ "google.golang.org/protobuf/types/known/timestamppb"
	_ "google.golang.org/protobuf/types/known/wrapperspb"

	_ "github.com/cajun-go/cajun/gen/cajun/v1"
)

// Compile returns the descriptor of a proto file, which may import the well-known types and Cajun's options. The test fails
// if the source has an error.
func Compile(t testing.TB, source string) protoreflect.FileDescriptor {
	t.Helper()
	c, err := shared()
	if err != nil {
		t.Fatalf("cannot start the compiler: %v", err)
	}
	file, err := c.compile(source)
	if err != nil {
		t.Fatalf("%v\n%s", err, source)
	}
	return file
}

// shared returns the compiler of this test program. One process serves all tests, because some compile thousands of
// files. It ends when its input is closed, and so with this program.
var shared = sync.OnceValues(func() (*compiler, error) {
	c := &compiler{cmd: exec.Command("go", "run", "github.com/cajun-go/cajun/internal/test/support/protosource/compiler")}
	c.cmd.Stderr = &c.failure
	in, inErr := c.cmd.StdinPipe()
	out, outErr := c.cmd.StdoutPipe()
	if err := errors.Join(inErr, outErr); err != nil {
		return nil, err
	}
	c.in, c.sources, c.answers = in, gob.NewEncoder(in), gob.NewDecoder(out)
	return c, c.cmd.Start()
})

// compiler is the child process.
type compiler struct {
	mu      sync.Mutex
	cmd     *exec.Cmd
	in      io.Closer
	sources *gob.Encoder
	answers *gob.Decoder
	failure strings.Builder
}

func (c *compiler) compile(source string) (protoreflect.FileDescriptor, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	var answer struct {
		File    []byte
		Problem string
	}
	err := c.sources.Encode(source)
	if err == nil {
		err = c.answers.Decode(&answer)
	}
	if err != nil {
		err = errors.Join(err, c.in.Close(), c.cmd.Wait())
		return nil, fmt.Errorf("the compiler has ended: %w\n%s", err, &c.failure)
	}
	if answer.Problem != "" {
		return nil, errors.New(answer.Problem)
	}
	var file descriptorpb.FileDescriptorProto
	if err := proto.Unmarshal(answer.File, &file); err != nil {
		return nil, err
	}
	return protodesc.NewFile(&file, protoregistry.GlobalFiles)
}
