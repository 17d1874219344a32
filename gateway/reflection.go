package gateway

import (
	"context"
	"maps"
	"slices"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"

	queryv1 "github.com/cajun-go/cajun/gen/cajun/query/v1"
	"github.com/cajun-go/cajun/internal/input"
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
	kinds.mount(own, server, input.NewBinaryCodec(nil), input.NewJSONCodec())
	if len(c.queried) > 0 {
		server = connect.NewServer(interceptors(c.logger, c.interceptors)...)
		server.Register(queries{kinds}.methods()...)
		kinds.mount(own, server, input.NewBinaryCodec(nil), typedJSON{input.NewJSONCodec()})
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

// services returns the sorted names of the services that the gateway serves.
func (r reflection) services() []string { return slices.Sorted(maps.Keys(maps.Collect(r.files))) }

// find returns the first result of a search in the files of the services, or nil.
func find[D protoreflect.Descriptor, K any](r reflection, search func(*protoregistry.Files, K) (D, error), key K) protoreflect.Descriptor {
	for _, files := range r.files {
		if d, err := search(files, key); err == nil {
			return d
		}
	}
	return nil
}

// extensions returns the extensions of a message by their numbers. If several have a number, it returns the first one.
func (r reflection) extensions(message string) map[int32]protoreflect.Descriptor {
	found := make(map[int32]protoreflect.Descriptor)
	var look func(protoreflect.ExtensionDescriptors, protoreflect.MessageDescriptors)
	look = func(extensions protoreflect.ExtensionDescriptors, messages protoreflect.MessageDescriptors) {
		for i := range extensions.Len() {
			if x := extensions.Get(i); string(x.ContainingMessage().FullName()) == message && found[int32(x.Number())] == nil {
				found[int32(x.Number())] = x
			}
		}
		for i := range messages.Len() {
			look(messages.Get(i).Extensions(), messages.Get(i).Messages())
		}
	}
	for _, files := range r.files {
		for f := range files.RangeFiles {
			look(f.Extensions(), f.Messages())
		}
	}
	return found
}
