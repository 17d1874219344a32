package gateway

import (
	"context"
	"errors"
	"io"
	"maps"
	"slices"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"

	reflectionv1 "github.com/cajun-go/cajun/gateway/internal/gen/cajun/gateway/reflection/v1"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// methods returns the reflection service of gRPC in its two versions, which have equal messages.
func (r reflection) methods() (all []connect.Method) {
	for _, version := range []string{"v1", "v1alpha"} {
		all = append(all, connect.Method{Handler: r.serve, Spec: connect.Spec{StreamType: connect.StreamTypeBidi,
			Procedure: "/grpc.reflection." + version + ".ServerReflection/ServerReflectionInfo"}})
	}
	return all
}

// serve answers the requests of one client.
func (r reflection) serve(ctx context.Context, _ connect.Spec, stream connect.ServerStream) error {
	in, err := inboundFrom(ctx)
	if err == nil {
		err = checkFlush(in.response.ResponseWriter)
	}
	if err != nil {
		return err
	}
	sent := make(map[string]bool)
	for {
		request := new(reflectionv1.ReflectionRequest)
		err := in.response.input.ReceiveNext(stream, request, r.kinds.caller.config.maxMessage)
		if errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return receiveError(err)
		}
		response, err := r.answer(request, sent)
		if err != nil {
			response = &reflectionv1.ReflectionResponse{MessageResponse: &reflectionv1.ReflectionResponse_ErrorResponse{
				ErrorResponse: &reflectionv1.Failure{ErrorCode: int32(connect.CodeOf(err)), ErrorMessage: rpc.ClientText(err.Error())}}}
		}
		response.ValidHost = request.GetHost()
		response.OriginalRequest = request
		if err := in.response.afterSend(stream.Send(response)); err != nil {
			return err
		}
	}
}

// answer returns the response to one request. It leaves out imported files that the client already has.
func (r reflection) answer(request *reflectionv1.ReflectionRequest, sent map[string]bool) (
	*reflectionv1.ReflectionResponse, error) {
	var found protoreflect.Descriptor
	switch wanted := request.GetMessageRequest().(type) {
	case *reflectionv1.ReflectionRequest_ListServices:
		list := new(reflectionv1.Services)
		for _, name := range r.services() {
			list.Service = append(list.Service, &reflectionv1.Service{Name: name})
		}
		return &reflectionv1.ReflectionResponse{
			MessageResponse: &reflectionv1.ReflectionResponse_ListServicesResponse{ListServicesResponse: list}}, nil
	case *reflectionv1.ReflectionRequest_AllExtensionNumbersOfType:
		return r.extensionNumbers(wanted.AllExtensionNumbersOfType)
	case *reflectionv1.ReflectionRequest_FileByFilename:
		found = find(r, (*protoregistry.Files).FindFileByPath, wanted.FileByFilename)
	case *reflectionv1.ReflectionRequest_FileContainingSymbol:
		found = find(r, (*protoregistry.Files).FindDescriptorByName, protoreflect.FullName(wanted.FileContainingSymbol))
	case *reflectionv1.ReflectionRequest_FileContainingExtension:
		found = r.extensions(wanted.FileContainingExtension.GetContainingType())[wanted.FileContainingExtension.GetExtensionNumber()]
	default:
		return nil, connect.NewError(connect.CodeInvalidArgument, "the reflection request is empty or unknown")
	}
	if found == nil {
		return nil, connect.NewError(connect.CodeNotFound, "not found")
	}
	encoded, err := encodeFiles(found.ParentFile(), sent)
	return &reflectionv1.ReflectionResponse{MessageResponse: &reflectionv1.ReflectionResponse_FileDescriptorResponse{
		FileDescriptorResponse: &reflectionv1.Files{FileDescriptorProto: encoded}}}, err
}

// extensionNumbers returns the numbers of all extensions of a message.
func (r reflection) extensionNumbers(message string) (*reflectionv1.ReflectionResponse, error) {
	numbers := slices.Sorted(maps.Keys(r.extensions(message)))
	if len(numbers) == 0 && find(r, (*protoregistry.Files).FindDescriptorByName, protoreflect.FullName(message)) == nil {
		return nil, connect.NewError(connect.CodeNotFound, "not found")
	}
	found := &reflectionv1.ExtensionNumbers{BaseTypeName: message, ExtensionNumber: numbers}
	return &reflectionv1.ReflectionResponse{
		MessageResponse: &reflectionv1.ReflectionResponse_AllExtensionNumbersResponse{
			AllExtensionNumbersResponse: found}}, nil
}

// encodeFiles returns a file, and the files that it imports unless they are in sent.
func encodeFiles(root protoreflect.FileDescriptor, sent map[string]bool) (encoded [][]byte, err error) {
	delete(sent, root.Path()) // the client asks for it again
	for waiting := []protoreflect.FileDescriptor{root}; len(waiting) > 0; waiting = waiting[1:] {
		file := waiting[0]
		if file.IsPlaceholder() || sent[file.Path()] {
			continue
		}
		sent[file.Path()] = true
		b, err := proto.Marshal(protodesc.ToFileDescriptorProto(file))
		if err != nil {
			return nil, err
		}
		encoded = append(encoded, b)
		for i := range file.Imports().Len() {
			waiting = append(waiting, file.Imports().Get(i).FileDescriptor)
		}
	}
	return encoded, nil
}
