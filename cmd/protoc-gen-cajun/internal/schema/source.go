package schema

import (
	"slices"

	"google.golang.org/protobuf/compiler/protogen"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/internal/spec/actoroption"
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

// goPackage is the source path of a file's option go_package.
var goPackage = protoreflect.SourcePath{pathFileOptions, pathGoPackage}

// actorOptions returns the actor option with its defaults, or nil for a service that is not an actor.
func actorOptions(service *protogen.Service) *cajunv1.Actor {
	return actoroption.Of(service.Desc.Options())
}

// methodOptions returns nil for a method without the option (cajun.v1.method).
func methodOptions(method *protogen.Method) *cajunv1.Method {
	return proto.GetExtension(method.Desc.Options(), cajunv1.E_Method).(*cajunv1.Method)
}

func hasActors(file *protogen.File) bool {
	return slices.ContainsFunc(file.Services, func(s *protogen.Service) bool { return actorOptions(s) != nil })
}

// allMessages returns the messages, each followed by those that are declared in it.
func allMessages(messages []*protogen.Message) (all []*protogen.Message) {
	for _, m := range messages {
		all = append(append(all, m), allMessages(m.Messages)...)
	}
	return all
}

func name(base protoreflect.SourcePath) protoreflect.SourcePath {
	return slices.Concat(base, protoreflect.SourcePath{pathName})
}
