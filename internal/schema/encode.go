package schema

import (
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"io"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/descriptorpb"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/spec/protofile"
)

const (
	// maxSchema is the maximum size of a compressed schema in bytes, because etcd accepts about 1.5 MB
	// per request.
	maxSchema = 1 << 20
	// maxPlainSchema is the maximum size after decompression. It limits the cost of a damaged entry.
	maxPlainSchema = 32 << 20
)

// describeFile returns an encoded FileDescriptorSet with file and all its imports. The file itself
// comes last, and the comments follow.
func describeFile(file protoreflect.FileDescriptor, comments map[string]string) ([]byte, error) {
	set := new(descriptorpb.FileDescriptorSet)
	for _, f := range protofile.WithImports(file) {
		set.File = append(set.File, protodesc.ToFileDescriptorProto(f))
	}
	options := proto.MarshalOptions{Deterministic: true}
	plain, err := options.Marshal(set)
	if err != nil {
		return nil, err
	}
	return options.MarshalAppend(plain, &statev1.SchemaComments{Comments: comments})
}

func compress(plain []byte) ([]byte, error) {
	var b bytes.Buffer
	w := gzip.NewWriter(&b)
	if _, err := w.Write(plain); err != nil {
		return nil, err
	}
	err := w.Close()
	return b.Bytes(), err
}

// encode returns the compressed schema of a file.
func encode(file protoreflect.FileDescriptor) ([]byte, error) {
	plain, err := describeFile(file, nil)
	if err != nil {
		return nil, err
	}
	return compress(plain)
}

// decoded is a published schema. main is the file that declares the kind.
type decoded struct {
	files    *protoregistry.Files
	main     protoreflect.FileDescriptor
	comments map[string]string
}

// decode decodes the result of encode.
func decode(value []byte) (d decoded, err error) {
	r, err := gzip.NewReader(bytes.NewReader(value))
	if err != nil {
		return d, err
	}
	plain, err := io.ReadAll(io.LimitReader(r, maxPlainSchema+1))
	if err == nil && len(plain) > maxPlainSchema {
		err = fmt.Errorf("it has more than %d bytes", maxPlainSchema)
	}
	if err != nil {
		return d, err
	}
	set := new(descriptorpb.FileDescriptorSet)
	rest := new(statev1.SchemaComments)
	if err := errors.Join(proto.Unmarshal(plain, set), proto.Unmarshal(plain, rest)); err != nil {
		return d, err
	}
	if len(set.GetFile()) == 0 {
		return d, errors.New("it contains no file")
	}
	registry, err := protodesc.FileOptions{AllowUnresolvable: true}.NewFiles(set)
	if err != nil {
		return d, err
	}
	main, err := registry.FindFileByPath(set.GetFile()[len(set.GetFile())-1].GetName())
	return decoded{registry, main, rest.GetComments()}, err
}
