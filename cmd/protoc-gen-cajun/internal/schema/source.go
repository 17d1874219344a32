package schema

import (
	"slices"

	"google.golang.org/protobuf/compiler/protogen"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
)

// These field numbers of descriptors lead to positions in the source.
const (
	pathName           = 1
	pathPackage        = 2
	pathDependency     = 3
	pathServiceOptions = 3
	pathMethodOptions  = 4
	pathClientStream   = 5
	pathFieldOptions   = 8
	pathFileOptions    = 8
	pathGoPackage      = 11
	pathSyntax         = 12
	pathEdition        = 14
)

// These field numbers of cajun.v1.Actor lead to positions in the source.
const (
	actorState           = 1
	actorDelivery        = 2
	actorIdleTimeout     = 3
	actorMailboxCapacity = 4
	actorShards          = 5
	actorAliases         = 6
	actorIndexes         = 8
	actorTTL             = 9
	actorSQLCopy         = 10
)

// These field numbers of cajun.v1.Method and cajun.v1.Retry lead to positions in the source.
const (
	methodDelivery      = 1
	methodTimeout       = 2
	methodOneWay        = 3
	methodRetry         = 4
	methodProcess       = 7
	retryInitialBackoff = 1
	retryMaxBackoff     = 2
	retryMaxAttempts    = 3
)

// goPackage is the source path of a file's option go_package.
var goPackage = protoreflect.SourcePath{pathFileOptions, pathGoPackage}

// actorOptions returns nil for a service that is not an actor.
func actorOptions(service *protogen.Service) *cajunv1.Actor {
	options := service.Desc.Options()
	if !proto.HasExtension(options, cajunv1.E_Actor) {
		return nil
	}
	return proto.GetExtension(options, cajunv1.E_Actor).(*cajunv1.Actor)
}

// methodOptions returns nil for a method without the option (cajun.v1.method).
func methodOptions(method *protogen.Method) *cajunv1.Method {
	options := method.Desc.Options()
	if !proto.HasExtension(options, cajunv1.E_Method) {
		return nil
	}
	return proto.GetExtension(options, cajunv1.E_Method).(*cajunv1.Method)
}

func hasActors(file *protogen.File) bool {
	for _, service := range file.Services {
		if actorOptions(service) != nil {
			return true
		}
	}
	return false
}

// actorOption returns the source path of the option (cajun.v1.actor) of service, or of a field in
// it.
func actorOption(service *protogen.Service, fields ...int32) protoreflect.SourcePath {
	number := int32(cajunv1.E_Actor.TypeDescriptor().Number())
	return join(service.Location.Path, pathServiceOptions, number, fields)
}

// methodOption returns the source path of the option (cajun.v1.method) of method, or of a field in
// it.
func methodOption(method *protogen.Method, fields ...int32) protoreflect.SourcePath {
	number := int32(cajunv1.E_Method.TypeDescriptor().Number())
	return join(method.Location.Path, pathMethodOptions, number, fields)
}

func join(base protoreflect.SourcePath, options, extension int32, fields []int32) protoreflect.SourcePath {
	return slices.Concat(base, protoreflect.SourcePath{options, extension}, fields)
}

func name(base protoreflect.SourcePath) protoreflect.SourcePath {
	return slices.Concat(base, protoreflect.SourcePath{pathName})
}
