package rpc

import (
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/descriptorpb"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/spec/actoroption"
	"github.com/cajun-go/cajun/internal/spec/queuespec"
)

// DescribeKind returns the options that callers of a service need, from its descriptor. name is the
// name by which they know the service. It returns false if the service is not an actor.
func DescribeKind(service protoreflect.ServiceDescriptor, name string) (*Kind, bool) {
	actor := OptionsOf(service)
	if actor == nil {
		return nil, false
	}
	return &Kind{Name: name, Aliases: actor.GetAliases(), Delivery: levelOf(actor.GetDelivery()),
		Shards: int(actor.GetShards()), Home: actor.GetHome()}, true
}

// DescribeMethod returns the options that callers of a method need, from its descriptor. The caller
// must set the types of the messages.
func DescribeMethod(kind *Kind, method protoreflect.MethodDescriptor) Method {
	native, _ := method.Options().(*descriptorpb.MethodOptions)
	options, _ := proto.GetExtension(native, cajunv1.E_Method).(*cajunv1.Method)
	retry := options.GetRetry()
	spec := Method{Kind: kind, Name: string(method.Name()), Aliases: options.GetAliases()}
	spec.OneWay = queuespec.IsOneWay(method, options)
	spec.Streams = method.IsStreamingServer()
	spec.Options = MethodOptions{
		Delivery: levelOf(options.GetDelivery()),
		Timeout:  options.GetTimeout().AsDuration(),
		Retry: guarantee.RetryPolicy{
			InitialBackoff: retry.GetInitialBackoff().AsDuration(), MaxBackoff: retry.GetMaxBackoff().AsDuration(),
			MaxAttempts: int(retry.GetMaxAttempts()),
		},
		NoSideEffects: native.GetIdempotencyLevel() == descriptorpb.MethodOptions_NO_SIDE_EFFECTS,
		Immutable:     options.GetImmutable(),
		StoreWithin:   options.GetStoreWithin().AsDuration(),
		Version:       options.GetVersion(),
		OldestVersion: options.GetOldestVersion(),
		Once:          Once(options.GetOnce()),
		Queue:         queuespec.Of(options.GetQueue()),
		Process:       options.GetProcess() && !spec.OneWay,
	}
	if options.GetProcess() || (options.GetQueue() != nil && spec.Declared(guarantee.Unspecified) < guarantee.AtLeastOnce) {
		spec.Options.Delivery = guarantee.ExactlyOnce
	}
	if field := KeyFieldOf(method.Input()); field != nil {
		spec.Options.KeyField = field.Number()
	}
	return spec
}

// KeyFieldOf returns the field with the actor's key, or nil.
func KeyFieldOf(request protoreflect.MessageDescriptor) protoreflect.FieldDescriptor {
	fields := request.Fields()
	for i := range fields.Len() {
		if marked, _ := proto.GetExtension(fields.Get(i).Options(), cajunv1.E_Key).(bool); marked {
			return fields.Get(i)
		}
	}
	return nil
}

// levelOf converts a declared delivery level. An unknown level, from a newer version, becomes
// EXACTLY_ONCE.
func levelOf(d cajunv1.Delivery) guarantee.Level {
	if l := guarantee.Level(d); d >= 0 && l.Valid() {
		return l
	}
	return guarantee.ExactlyOnce
}

// KeyIn returns the actor's key from the key field of a request, and whether the field is set. The
// request may also be in raw form: a message of another type whose unknown fields are the encoded
// request.
func KeyIn(field protoreflect.FieldDescriptor, req proto.Message) (string, bool) {
	m := req.ProtoReflect()
	if m.Descriptor() == field.ContainingMessage() {
		if !m.Has(field) {
			return "", false
		}
		return keyText(field, m.Get(field)), true
	}
	if m.Descriptor().FullName() == field.ContainingMessage().FullName() {
		own := m.Descriptor().Fields().ByNumber(field.Number())
		if own == nil || !m.Has(own) {
			return "", false
		}
		return keyText(own, m.Get(own)), true
	}
	var found protoreflect.Value
	for b := []byte(m.GetUnknown()); len(b) > 0; {
		num, typ, n := protowire.ConsumeTag(b)
		size := protowire.ConsumeFieldValue(num, typ, b[max(n, 0):])
		if n < 0 || size < 0 {
			return "", false // the actor's node will refuse the request
		}
		if num == field.Number() {
			if v := decodeKeyField(field.Kind(), typ, b[n:n+size]); v.IsValid() {
				found = v // protobuf uses the last value of a repeated field number
			}
		}
		b = b[n+size:]
	}
	if !found.IsValid() || (!field.HasPresence() && found.Equal(field.Default())) {
		return "", false
	}
	return keyText(field, found), true
}

// decodeKeyField decodes the value of a key field. The result is invalid if b encodes another type.
func decodeKeyField(kind protoreflect.Kind, typ protowire.Type, b []byte) (none protoreflect.Value) {
	switch {
	case kind == protoreflect.StringKind && typ == protowire.BytesType:
		v, _ := protowire.ConsumeString(b)
		return protoreflect.ValueOfString(v)
	case typ == protowire.VarintType:
		v, _ := protowire.ConsumeVarint(b)
		switch kind {
		case protoreflect.Int32Kind:
			return protoreflect.ValueOfInt32(int32(v))
		case protoreflect.Sint32Kind:
			return protoreflect.ValueOfInt32(int32(protowire.DecodeZigZag(v & 0xffffffff)))
		case protoreflect.Int64Kind:
			return protoreflect.ValueOfInt64(int64(v))
		case protoreflect.Sint64Kind:
			return protoreflect.ValueOfInt64(protowire.DecodeZigZag(v))
		case protoreflect.Uint32Kind:
			return protoreflect.ValueOfUint32(uint32(v))
		case protoreflect.Uint64Kind:
			return protoreflect.ValueOfUint64(v)
		case protoreflect.EnumKind:
			return protoreflect.ValueOfEnum(protoreflect.EnumNumber(int32(v)))
		}
	case typ == protowire.Fixed32Type:
		v, _ := protowire.ConsumeFixed32(b)
		switch kind {
		case protoreflect.Fixed32Kind:
			return protoreflect.ValueOfUint32(v)
		case protoreflect.Sfixed32Kind:
			return protoreflect.ValueOfInt32(int32(v))
		}
	case typ == protowire.Fixed64Type:
		v, _ := protowire.ConsumeFixed64(b)
		switch kind {
		case protoreflect.Fixed64Kind:
			return protoreflect.ValueOfUint64(v)
		case protoreflect.Sfixed64Kind:
			return protoreflect.ValueOfInt64(int64(v))
		}
	}
	return none
}

// DeclaresInternal reports whether a service or a method has the option internal of
// cajun/v1/options.proto. Gateways do not serve internal methods.
func DeclaresInternal(d protoreflect.Descriptor) bool {
	switch d.(type) {
	case protoreflect.ServiceDescriptor:
		return OptionsOf(d).GetInternal()
	case protoreflect.MethodDescriptor:
		method, _ := proto.GetExtension(d.Options(), cajunv1.E_Method).(*cajunv1.Method)
		return method.GetInternal()
	}
	return false
}

// Internal returns the full names of the internal services and methods of the kind, under each of
// its names.
func (k *Kind) Internal() (names []string) {
	service, ok := k.Service()
	if !ok {
		return nil
	}
	for _, name := range append([]string{k.Name}, k.Aliases...) {
		if DeclaresInternal(service) {
			names = append(names, name)
		}
		for i := range service.Methods().Len() {
			if m := service.Methods().Get(i); DeclaresInternal(m) {
				for _, method := range append([]string{string(m.Name())}, k.MethodAliases[string(m.Name())]...) {
					names = append(names, name+"."+method)
				}
			}
		}
	}
	return names
}

// ShowsWriteBehind reports whether a call of the method can return before what it has seen or changed is stored.
func (m *Method) ShowsWriteBehind() bool {
	if m.Options.StoreWithin > 0 {
		return true
	}
	service, ok := m.Kind.Service()
	if !ok || !m.Options.NoSideEffects || m.Streams {
		return false
	}

	for i := range service.Methods().Len() {
		options, _ := proto.GetExtension(service.Methods().Get(i).Options(), cajunv1.E_Method).(*cajunv1.Method)
		if options.GetStoreWithin() != nil {
			return true
		}
	}
	return false
}

// HasSQLCopy reports whether the kind has the option sql_copy.
func (k *Kind) HasSQLCopy() bool {
	service, ok := k.Service()
	return ok && OptionsOf(service).GetSqlCopy()
}

// Service returns the descriptor of the kind, if it has a schema.
func (k *Kind) Service() (protoreflect.ServiceDescriptor, bool) {
	if k.Schema == nil || *k.Schema == nil {
		return nil, false
	}
	return ServiceIn(*k.Schema, k.Name)
}

// OptionsOf returns the actor option of a service with its defaults, or nil.
func OptionsOf(service protoreflect.Descriptor) *cajunv1.Actor {
	return actoroption.Of(service.Options())
}

// ServiceIn returns the service with this name from the file that declares it.
func ServiceIn(file protoreflect.FileDescriptor, name string) (protoreflect.ServiceDescriptor, bool) {
	full := protoreflect.FullName(name)
	if file.Package() != full.Parent() {
		return nil, false
	}
	service := file.Services().ByName(full.Name())
	return service, service != nil
}
