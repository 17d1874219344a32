package console

import (
	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	api "github.com/cajun-go/cajun/gen/cajun/admin/v1/adminv1connect"
	"github.com/cajun-go/cajun/internal/spec/column"
)

// This file removes the data of actors from what operators without the permission Data get.

// reasonWithheld replaces the text of an error that can name actors.
const reasonWithheld = "the reason can name actors, so only operators with the permission Data see it"

// replyWithoutData returns a copy of a reply without the data of actors. The errors that are the only sign of a trouble leave a notice.
func replyWithoutData(reply proto.Message) proto.Message {
	public := proto.Clone(reply) // others can use the message at the same time
	redact(public.ProtoReflect())

	switch r := reply.(type) {
	case *adminv1.ListActorsResponse:
		if r.GetNotStored() != "" {
			public.(*adminv1.ListActorsResponse).NotStored = reasonWithheld
		}
	case *adminv1.GetClusterResponse:
		for i, m := range public.(*adminv1.GetClusterResponse).GetMembers() {
			if r.GetMembers()[i].GetLoad().GetFullStore() != "" {
				m.Load.FullStore = "a store is full: " + reasonWithheld
			}
		}
	}
	return public
}

// errorWithoutData returns the error of a procedure with only its code, unless its text cannot name an actor.
func errorWithoutData(spec connect.Spec, err error) error {
	switch spec.Procedure {
	case api.AdminServiceDrainNodeProcedure, api.AdminServiceRefreshActorsProcedure, api.AdminServiceResumeClusterProcedure:
		return err // they read no actor
	}
	switch connect.CodeOf(err) {
	case connect.CodeInvalidArgument, connect.CodeNotFound, connect.CodePermissionDenied, connect.CodeUnauthenticated, connect.CodeUnimplemented:
		return err // they are about the request, which has no key
	}

	text := "the request has failed: "
	if spec.IdempotencyLevel != connect.IdempotencyNoSideEffects {
		text = "the request has failed, and may have been executed in part: "
	}
	return connect.NewError(connect.CodeOf(err), text+reasonWithheld).WithCause(err)
}

// redact clears all fields with the option debug_redact, and reports whether any was set. It also clears the unknown fields, which can
// have that option in the version of another node.
func redact(m protoreflect.Message) (found bool) {
	m.SetUnknown(nil)
	m.Range(func(f protoreflect.FieldDescriptor, v protoreflect.Value) bool {
		switch {
		case column.IsHidden(f):
			m.Clear(f)
			found = true
		case f.IsMap() && f.MapValue().Message() != nil:
			for _, value := range v.Map().Range {
				found = redact(value.Message()) || found
			}
		case f.IsMap() || f.Message() == nil:
		case f.IsList():
			for i := range v.List().Len() {
				found = redact(v.List().Get(i).Message()) || found
			}
		default:
			found = redact(v.Message()) || found
		}
		return true
	})
	return found
}
