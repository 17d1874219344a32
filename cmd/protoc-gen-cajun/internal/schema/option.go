package schema

import (
	"slices"
	"time"

	"google.golang.org/protobuf/compiler/protogen"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/known/durationpb"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/spec/actoroption"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
)

const (
	// minTimeout detects seconds that were written as nanos.
	minTimeout = time.Millisecond
	// maxDuration detects milliseconds or nanoseconds that were written as seconds.
	maxDuration = 365 * 24 * time.Hour
)

// where is an option of a service, a method or a field, or a part of that option.
type where struct {
	found   *Problems
	file    protoreflect.FileDescriptor
	subject string
	// field is the option or its part, and path leads to it in the source.
	field protoreflect.FieldDescriptor
	path  protoreflect.SourcePath
}

// atActor returns the option (cajun.v1.durable_actor) or (cajun.v1.actor) of a service.
func atActor(service *protogen.Service, found *Problems) where {
	option := cajunv1.E_Actor
	if actoroption.IsDurable(service.Desc.Options()) {
		option = cajunv1.E_DurableActor
	}

	w := where{found: found, file: service.Desc.ParentFile(), subject: string(service.Desc.Name()), path: service.Location.Path}
	return w.step(pathServiceOptions).into(option.TypeDescriptor())
}

// atMethod returns the option (cajun.v1.method) of a method.
func atMethod(method *protogen.Method, found *Problems) where {
	subject := string(method.Parent.Desc.Name()) + "." + string(method.Desc.Name())
	w := where{found: found, file: method.Desc.ParentFile(), subject: subject, path: method.Location.Path}
	return w.step(pathMethodOptions).into(cajunv1.E_Method.TypeDescriptor())
}

// atField returns an option of a field.
func atField(field *protogen.Field, option protoreflect.ExtensionType, found *Problems) where {
	w := where{found: found, file: field.Desc.ParentFile(), subject: string(field.Desc.Name()), path: field.Location.Path}
	if field.Parent != nil {
		w.subject = string(field.Parent.Desc.Name()) + "." + w.subject
	}
	return w.step(pathFieldOptions).into(option.TypeDescriptor())
}

// at returns the field of the option with this name.
func (w where) at(name protoreflect.Name) where {
	return w.into(w.field.Message().Fields().ByName(name))
}

func (w where) into(field protoreflect.FieldDescriptor) where {
	w.field = field
	return w.step(int(field.Number()))
}

// step extends the path by the number of a field, or by the index of an element.
func (w where) step(n int) where {
	w.path = append(slices.Clip(w.path), int32(n))
	return w
}

// refuse reports a problem at this place.
func (w where) refuse(format string, args ...any) {
	w.found.add(w.file, w.path, w.subject+": "+format, args...)
}

// refuseUnknown refuses fields that only a newer options.proto has, because the generated code
// would ignore them.
func (w where) refuseUnknown(options proto.Message) {
	if hasUnknown(options.ProtoReflect()) {
		w.refuse("(%s) sets a field that this protoc-gen-cajun does not know: upgrade the plugin to the version of "+
			"cajun/v1/options.proto", w.field.FullName())
	}
}

// hasUnknown reports whether m, or a message in it, has unknown fields.
func hasUnknown(m protoreflect.Message) bool {
	for field, v := range m.Range {
		if field.Message() != nil && field.Cardinality() != protoreflect.Repeated && hasUnknown(v.Message()) {
			return true
		}
	}
	return len(m.GetUnknown()) > 0
}

// level reads a delivery level. The options and package guarantee have the same numbers for levels.
func (w where) level(d cajunv1.Delivery) guarantee.Level {
	if d < 0 || d > cajunv1.Delivery_DELIVERY_EXACTLY_ONCE {
		w.refuse("delivery %d is unknown to this protoc-gen-cajun: upgrade the plugin to the version of cajun/v1/options.proto", d)
		return guarantee.Unspecified
	}
	return guarantee.Level(d)
}

// timeout reads the duration of a wait.
func (w where) timeout(d *durationpb.Duration) time.Duration {
	v := w.duration(d)
	if v > 0 && v < minTimeout {
		w.refuse("%s %v is too short: write at least %v, such as {seconds: 5}", w.field.Name(), v, minTimeout)
	}
	return v
}

// duration reads a positive duration. It returns 0 if the duration is not set or not valid.
func (w where) duration(d *durationpb.Duration) time.Duration {
	return w.durationUpTo(maxDuration, "a year", d)
}

// durationUpTo is duration with another limit than a year.
func (w where) durationUpTo(limit time.Duration, years string, d *durationpb.Duration) time.Duration {
	if d == nil {
		return 0
	}
	name := w.field.Name()
	if malformed(d) {
		w.refuse("%s {seconds: %d, nanos: %d} is not a valid duration: nanos must have the sign of seconds and be less than a second",
			name, d.GetSeconds(), d.GetNanos())
		return 0
	}
	switch v := d.AsDuration(); {
	case v < 0:
		w.refuse("%s %v is negative: write a positive duration such as {seconds: 5}, or leave it out", name, v)
	case v == 0:
		w.refuse("%s is zero: write a positive duration such as {seconds: 5}, or leave it out for the default", name)
	case v > limit:
		w.refuse("%s is longer than %s (%d s): write a shorter duration; the fields are seconds and nanos", name,
			years, d.GetSeconds())
	default:
		return v
	}
	return 0
}

// lifetime reads the time for which data is kept. It returns 0 if that is not set or not valid.
func (w where) lifetime(d *durationpb.Duration) time.Duration {
	v := w.durationUpTo(rowspec.MaxTTL, "20 years", d)
	if v > 0 && v < rowspec.MinTTL {
		w.refuse("%s %v is too short: write at least {seconds: 60}", w.field.Name(), v)
		return 0
	}
	return v
}

// ttl reads the lifetime of an unused actor.
func (w where) ttl(options *cajunv1.Actor) time.Duration {
	v := w.lifetime(options.GetTtl())
	if v > 0 && options.GetState() == "" {
		w.refuse("ttl deletes the state of unused actors, but they have no state: remove ttl, or set state")
	}
	return v
}

// malformed reports whether the fields of d contradict each other.
func malformed(d *durationpb.Duration) bool {
	seconds := d.GetSeconds()
	nanos := time.Duration(d.GetNanos())
	return nanos.Abs() >= time.Second || (seconds > 0 && nanos < 0) || (seconds < 0 && nanos > 0)
}
