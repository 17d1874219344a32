package gateway

import (
	"context"
	"slices"
	"time"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connectproto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/dynamicpb"

	queryv1 "github.com/cajun-go/cajun/gen/cajun/query/v1"
)

// reflectionTimeout is the timeout for loading the schemas for one reflection request.
const reflectionTimeout = 10 * time.Second

// ownServices returns the reflection and health services.
func ownServices(kinds *kindServers) routes {
	c := kinds.caller.config
	server := connect.NewServer(interceptors(c.logger, c.interceptors, authorizeOwnService(c.authorize))...)
	file, err := healthFile()
	if err != nil {
		c.logger.Error("the gateway does not serve health", "error", err)
	} else {
		server.Register(health{kinds}.methods(file)...)
	}
	if !c.noReflection {
		server.Register(reflection{kinds, file}.methods()...)
	}
	if len(c.extensions) > 0 {
		server.Register(admission())
	}
	own := routes{}
	own.mount(server, c, connectproto.NewJSONCodec())
	if len(c.queried) > 0 {
		server = connect.NewServer(interceptors(c.logger, c.interceptors)...)
		server.Register(queries{kinds}.methods()...)
		own.mount(server, c, typedJSON{connectproto.NewJSONCodec()})
	}
	return own
}

// reflection describes the kinds of the cluster. It does not describe other services that the
// program has linked.
type reflection struct {
	kinds  *kindServers
	health protoreflect.FileDescriptor
}

// files calls yield for the files of each kind, sorted by the kinds' names, until yield returns
// false. It skips kinds whose schema cannot be loaded.
func (r reflection) files(yield func(service string, files *protoregistry.Files) bool) {
	ctx, cancel := context.WithTimeout(r.kinds.caller.closing, reflectionTimeout)
	defer cancel()
	for _, name := range r.kinds.caller.node.KindNames() {
		if reserved(name) {
			continue
		}
		d, err := r.kinds.server(ctx, name)
		if err == nil && !yield(string(d.kind.Descriptor().FullName()), d.files()) {
			return
		}
	}
	query := queryv1.File_cajun_query_v1_query_proto
	if len(r.kinds.caller.config.queried) > 0 && !yield(string(query.Services().Get(0).FullName()), filesOf(query)) {
		return
	}
	if r.health != nil {
		yield(healthService, filesOf(r.health))
	}
}

// Names returns the services that the gateway serves.
func (r reflection) Names() (names []string) {
	for name := range r.files {
		names = append(names, name)
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// FindFileByPath returns the file with this path.
func (r reflection) FindFileByPath(path string) (protoreflect.FileDescriptor, error) {
	for _, files := range r.files {
		if f, err := files.FindFileByPath(path); err == nil {
			return f, nil
		}
	}
	return nil, protoregistry.NotFound
}

// FindDescriptorByName returns the descriptor with this name.
func (r reflection) FindDescriptorByName(name protoreflect.FullName) (protoreflect.Descriptor, error) {
	for _, files := range r.files {
		if d, err := files.FindDescriptorByName(name); err == nil {
			return d, nil
		}
	}
	return nil, protoregistry.NotFound
}

// FindExtensionByNumber returns the extension of a message with this number.
func (r reflection) FindExtensionByNumber(message protoreflect.FullName,
	number protoreflect.FieldNumber) (found protoreflect.ExtensionType, err error) {
	err = protoregistry.NotFound
	r.RangeExtensionsByMessage(message, func(x protoreflect.ExtensionType) bool {
		if x.TypeDescriptor().Number() != number {
			return true
		}
		found, err = x, nil
		return false
	})
	return found, err
}

// RangeExtensionsByMessage calls yield for each extension of a message, until yield returns false.
func (r reflection) RangeExtensionsByMessage(message protoreflect.FullName,
	yield func(protoreflect.ExtensionType) bool) {
	seen := make(map[protoreflect.FieldNumber]bool)
	look := func(xs protoreflect.ExtensionDescriptors) bool {
		for i := range xs.Len() {
			x := xs.Get(i)
			if x.ContainingMessage().FullName() != message || seen[x.Number()] {
				continue
			}
			seen[x.Number()] = true
			if !yield(dynamicpb.NewExtensionType(x)) {
				return false
			}
		}
		return true
	}
	var nested func(protoreflect.MessageDescriptors) bool
	nested = func(ms protoreflect.MessageDescriptors) bool {
		for i := range ms.Len() {
			if m := ms.Get(i); !look(m.Extensions()) || !nested(m.Messages()) {
				return false
			}
		}
		return true
	}
	for _, files := range r.files {
		more := true
		files.RangeFiles(func(f protoreflect.FileDescriptor) bool {
			more = look(f.Extensions()) && nested(f.Messages())
			return more
		})
		if !more {
			return
		}
	}
}
