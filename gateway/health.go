package gateway

import (
	"context"
	"errors"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/descriptorpb"
	"google.golang.org/protobuf/types/dynamicpb"
)

// healthService is the standard health service of gRPC.
const healthService = "grpc.health.v1.Health"

// These are values of its enum ServingStatus.
const (
	statusServing        protoreflect.EnumNumber = 1
	statusNotServing     protoreflect.EnumNumber = 2
	statusServiceUnknown protoreflect.EnumNumber = 3
)

// healthPeriod is how often Watch checks the health. It polls because health depends on many parts
// of the node and the cluster.
const healthPeriod = time.Second

// healthFile returns the descriptor of the service. The descriptor is not registered, because
// programs with gRPC have already registered it.
func healthFile() (protoreflect.FileDescriptor, error) {
	field := func(name string, kind descriptorpb.FieldDescriptorProto_Type,
		typeName *string) *descriptorpb.FieldDescriptorProto {
		return &descriptorpb.FieldDescriptorProto{Name: &name, JsonName: &name, Number: proto.Int32(1), Type: &kind,
			TypeName: typeName, Label: descriptorpb.FieldDescriptorProto_LABEL_OPTIONAL.Enum()}
	}
	status := &descriptorpb.EnumDescriptorProto{Name: proto.String("ServingStatus")}
	for i, name := range []string{"UNKNOWN", "SERVING", "NOT_SERVING", "SERVICE_UNKNOWN"} {
		status.Value = append(status.Value, &descriptorpb.EnumValueDescriptorProto{Name: &name,
			Number: proto.Int32(int32(i))})
	}
	request := ".grpc.health.v1.HealthCheckRequest"
	response := ".grpc.health.v1.HealthCheckResponse"
	return protodesc.NewFile(&descriptorpb.FileDescriptorProto{
		Name: proto.String("grpc/health/v1/health.proto"), Package: proto.String("grpc.health.v1"),
		Syntax: proto.String("proto3"),
		MessageType: []*descriptorpb.DescriptorProto{
			{Name: proto.String("HealthCheckRequest"), Field: []*descriptorpb.FieldDescriptorProto{field("service",
				descriptorpb.FieldDescriptorProto_TYPE_STRING, nil)}},
			{
				Name: proto.String("HealthCheckResponse"),
				Field: []*descriptorpb.FieldDescriptorProto{field("status", descriptorpb.FieldDescriptorProto_TYPE_ENUM,
					proto.String(response+".ServingStatus"))},
				EnumType: []*descriptorpb.EnumDescriptorProto{status},
			},
		},
		Service: []*descriptorpb.ServiceDescriptorProto{{Name: proto.String("Health"),
			Method: []*descriptorpb.MethodDescriptorProto{
				{Name: proto.String("Check"), InputType: &request, OutputType: &response},
				{Name: proto.String("Watch"), InputType: &request, OutputType: &response, ServerStreaming: proto.Bool(true)},
			}}},
	}, nil)
}

// health serves the health of the node and of the kinds of the cluster.
type health struct{ kinds *kindServers }

// methods returns the methods of the service.
func (h health) methods(file protoreflect.FileDescriptor) []connect.Method {
	method := func(name protoreflect.Name, kind connect.StreamType,
		serve func(context.Context, string, func(protoreflect.EnumNumber) error) error) connect.Method {
		desc := file.Services().ByName("Health").Methods().ByName(name)
		return connect.Method{
			Spec: connect.Spec{Schema: desc, Procedure: "/" + healthService + "/" + string(name), StreamType: kind},
			Handler: func(ctx context.Context, _ connect.Spec, stream connect.ServerStream) error {
				req := dynamicpb.NewMessage(desc.Input())
				in, err := inboundFrom(ctx)
				if err == nil {
					err = in.response.receive(stream, req, h.kinds.caller.config)
				}
				if err != nil {
					return err
				}
				return serve(ctx, req.Get(desc.Input().Fields().ByName("service")).String(),
					func(status protoreflect.EnumNumber) error {
						reply := dynamicpb.NewMessage(desc.Output())
						reply.Set(desc.Output().Fields().ByName("status"), protoreflect.ValueOfEnum(status))
						return stream.Send(reply)
					})
			},
		}
	}
	return []connect.Method{
		method("Check", connect.StreamTypeUnary, h.check),
		method("Watch", connect.StreamTypeServer, h.watch),
	}
}

// check sends the health of a service.
func (h health) check(ctx context.Context, service string, tell func(protoreflect.EnumNumber) error) error {
	status, err := h.status(ctx, service)
	if err != nil {
		return err
	}
	return tell(status)
}

// watch sends the health of a service now and after each change. It ends when the client
// cancels or the gateway closes. An unknown service may become known.
func (h health) watch(ctx context.Context, service string, tell func(protoreflect.EnumNumber) error) error {
	in, err := inboundFrom(ctx)
	if err == nil {
		err = in.response.reserveStreams(1)
	}
	if err != nil {
		return err
	}
	in.response.becomeStream()
	ticker := time.NewTicker(healthPeriod)
	defer ticker.Stop()
	for told := protoreflect.EnumNumber(-1); ; {
		status, err := h.status(ctx, service)
		if connect.CodeOf(err) == connect.CodeNotFound {
			status = statusServiceUnknown
		} else if err != nil {
			return err
		}
		if status != told {
			if err := in.response.afterSend(tell(status)); err != nil {
				return err
			}
			told = status
		}
		select {
		case <-ticker.C:
		case <-ctx.Done():
			return ctx.Err()
		case <-in.response.closing.Done():
			return refuse(connect.CodeUnavailable, "the gateway is closing: watch another gateway")
		}
	}
}

// status returns the health of the node or of a service of the cluster.
func (h health) status(ctx context.Context, service string) (protoreflect.EnumNumber, error) {
	node := h.kinds.caller.node
	if node.Ready() != nil || node.Draining() { // so that clients switch to another node early
		return statusNotServing, nil
	}
	if service == "" || service == healthService {
		return statusServing, nil
	}
	err := errNoService
	if !reserved(service) {
		_, err = h.kinds.server(ctx, service)
	}
	switch {
	case err == nil:
		return statusServing, nil
	case errors.Is(err, errNoService): // the health protocol has this code, unlike calls of the service
		return 0, refuse(connect.CodeNotFound, "the service %s does not exist", service)
	}
	return statusNotServing, nil
}
