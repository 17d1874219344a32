package gateway

import (
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/descriptorpb"

	"github.com/cajun-go/cajun/internal/schema"
	"github.com/cajun-go/cajun/internal/spec/protofile"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// isInternal reports whether the gateway hides a service or a method. The option internal can be
// set by nodes of the cluster, or by the generated code in this program, which may be newer.
func isInternal(k *schema.Kind, d protoreflect.Descriptor) bool {
	return k.Internal(d) || knownInternal(d.FullName())
}

// isHidden reports whether the gateway hides a whole kind from extensions and in effects.
func isHidden(k *schema.Kind) bool { return reserved(k.Name()) || isInternal(k, k.Descriptor()) }

// publicMethods returns the methods of a kind that are not internal.
func publicMethods(k *schema.Kind) []*schema.Method {
	return slices.DeleteFunc(k.Methods(), func(m *schema.Method) bool { return isInternal(k, m.Descriptor()) })
}

// knownInternal reports whether the generated code in this program declares a name internal.
func knownInternal(name protoreflect.FullName) bool {
	own, err := protoregistry.GlobalFiles.FindDescriptorByName(name)
	return err == nil && rpc.DeclaresInternal(own)
}

// publicFiles returns the file of a kind and its imports, without internal services and methods.
func publicFiles(k *schema.Kind) (*protoregistry.Files, error) {
	all := filesOf(k.Descriptor().ParentFile())
	set := new(descriptorpb.FileDescriptorSet)
	hides := false
	all.RangeFiles(func(f protoreflect.FileDescriptor) bool {
		public := protodesc.ToFileDescriptorProto(f)
		hides = hideInternal(k, f, public) || hides
		set.File = append(set.File, public)
		return true
	})
	if !hides {
		return all, nil
	}
	return protodesc.FileOptions{AllowUnresolvable: true}.NewFiles(set)
}

// hideInternal removes the internal services and methods from public, which is a copy of file. It
// reports whether there were any.
func hideInternal(k *schema.Kind, file protoreflect.FileDescriptor,
	public *descriptorpb.FileDescriptorProto) (hides bool) {
	hide := func(d protoreflect.Descriptor) bool {
		internal := isInternal(k, d)
		hides = hides || internal
		return internal
	}
	public.Service = slices.DeleteFunc(public.Service, func(service *descriptorpb.ServiceDescriptorProto) bool {
		s := file.Services().ByName(protoreflect.Name(service.GetName()))
		service.Method = slices.DeleteFunc(service.Method, func(m *descriptorpb.MethodDescriptorProto) bool {
			return hide(s.Methods().ByName(protoreflect.Name(m.GetName())))
		})
		return hide(s)
	})
	return hides
}

// filesOf returns a file and all its direct and indirect imports.
func filesOf(file protoreflect.FileDescriptor) *protoregistry.Files {
	files := new(protoregistry.Files)
	for _, f := range protofile.WithImports(file) {
		_ = files.RegisterFile(f) // it fails only if two files declare one name
	}
	return files
}

// reserved reports whether a service name belongs to the framework or to gRPC. Actors are not
// served under such names.
func reserved(service string) bool {
	return strings.HasPrefix(service, "cajun.") || strings.HasPrefix(service, "grpc.")
}
