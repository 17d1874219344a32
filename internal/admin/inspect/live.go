package inspect

import (
	"bytes"
	"cmp"
	"context"
	"crypto/cipher"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/gen/cajun/admin/v1/adminv1connect"
	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/input"
	"github.com/cajun-go/cajun/internal/schema"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/spec/column"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/dispatch"
)

const (
	// maxWatches bounds the watches of operators on one node, so that they leave connections for other requests and for probes.
	maxWatches = 64
	// heartbeat is the longest time between two messages of a watch.
	heartbeat = 5 * time.Second
	// commitWait is the longest wait for a commit. It is short, because it takes one of the few connections of a browser.
	commitWait = 3 * time.Second
)

// Live implements the part of the API for operators that follows the changes of an actor.
type Live struct{ *Local }

// AwaitCommit implements the API.
func (l Live) AwaitCommit(ctx context.Context, r *adminv1.AwaitCommitRequest) (*adminv1.AwaitCommitResponse, error) {
	reply := new(adminv1.AwaitCommitResponse)
	fail := l.Calls.Visit(ctx, r.GetKind(), r.GetKey(), func(ctx context.Context, owner *member.Member) *rpc.Failure {
		if owner == nil {
			return rpc.Unavailable("the owner of the actor has just left the cluster")
		}
		return l.askWithin(ctx, commitWait+nodeTimeout, owner, r, reply)
	})
	return reply, fail.Err()
}

// awaitCommit is AwaitCommit for an actor whose shard this node serves.
func (l *Local) awaitCommit(ctx context.Context, r *adminv1.AwaitCommitRequest) (*adminv1.AwaitCommitResponse, *rpc.Failure) {
	id, fail := l.actorID(r.GetKind(), r.GetKey())
	if fail != nil {
		return nil, fail
	}
	ctx, cancel := context.WithTimeout(ctx, commitWait)
	defer cancel()
	ticket, fail := l.Actors.AwaitCommit(ctx, id, r.GetTicket())
	return &adminv1.AwaitCommitResponse{Ticket: ticket}, fail
}

// WatchCall implements the API. The handlers get the principal of ctx.
func (l Live) WatchCall(ctx context.Context, r *adminv1.WatchCallRequest, stream adminv1connect.LiveServiceWatchCallServerStream) error {
	defer l.watches.Add(-1)
	if l.watches.Add(1) > maxWatches {
		return rpc.Because(rpc.NodeBusy, "node %s already serves %d watches of operators, which is the maximum: end one, "+
			"or ask another node", l.Node, maxWatches).Err()
	}
	w, read, err := l.newWatch(ctx, r)
	if err != nil {
		return err
	}
	bell := sleep.NewBell()
	reader, err := dispatch.Watch(ctx, read, bell)
	if err != nil {
		return err
	}
	defer reader.Close()
	for sent := (time.Time{}); ctx.Err() == nil; {
		var reply *adminv1.WatchCallResponse
		switch u := reader.Take(); {
		case u != nil && u.IsLast:
			return u.Err
		case u != nil:
			reply = w.show(u, reader.Lives())
		}
		if reply == nil && time.Since(sent) < heartbeat {
			bell.Sleep(ctx, heartbeat-time.Since(sent))
			continue
		}
		if err := stream.Send(cmp.Or(reply, new(adminv1.WatchCallResponse))); err != nil && ctx.Err() == nil {
			return err
		}
		sent = time.Now()
	}
	return nil
}

// watch turns the results of a call into messages for an operator.
type watch struct {
	types    *schema.Types
	position *adminv1.WatchPosition
	// cipher encrypts positions, and scope ties them to their call.
	cipher cipher.AEAD
	scope  []byte
}

// newWatch checks a request, and returns the call at its position.
func (l Live) newWatch(ctx context.Context, r *adminv1.WatchCallRequest) (w *watch, read dispatch.Read, err error) {
	if strings.HasPrefix(r.GetKind(), "cajun.") {
		return nil, read, connect.Errorf(connect.CodePermissionDenied, "%s belongs to Cajun, and has no methods for operators", r.GetKind())
	}
	kind, err := l.Kinds.Kind(ctx, r.GetKind())
	if err != nil {
		return nil, read, err
	}
	method, ok := kind.Method(r.GetMethod())
	if !ok {
		return nil, read, connect.Errorf(connect.CodeNotFound, "%s has no method %.60q", r.GetKind(), r.GetMethod())
	}
	request := method.NewRequest(false)
	err = input.UnmarshalJSON(input.ChargeOf(ctx), protojson.UnmarshalOptions{Resolver: kind.Types()}, []byte(cmp.Or(r.GetRequestJson(), "{}")), request)
	if refusal := input.Refusal(err); refusal != nil {
		return nil, read, refusal
	}
	if err != nil {
		return nil, read, connect.Errorf(connect.CodeInvalidArgument, "nothing is watched, because the request is invalid: %v", err)
	}
	scope := sha256.Sum256(fmt.Appendf(nil, "watch %q %q %q %q", r.GetKind(), r.GetKey(), r.GetMethod(), r.GetRequestJson()))
	w = &watch{types: kind.Types(), position: new(adminv1.WatchPosition), scope: scope[:]}
	w.cipher, err = l.Cipher(ctx)
	if err != nil {
		return nil, read, err
	}
	first := proto.Clone(request)
	if len(r.GetPosition()) > 0 && w.resume(r.GetPosition(), request) != nil {
		return nil, read, connect.Errorf(connect.CodeInvalidArgument, "the position is not from this call in this cluster: begin without one")
	}
	read, err = method.ReadOf(l.Local, r.GetKey(), request)
	read.First, read.Lives = first, dispatch.Lives(w.position.GetLives())
	return w, read, err
}

// resume moves the watch to a position. After a page of a log, it replaces the content of the request.
func (w *watch) resume(position []byte, request proto.Message) error {
	plain, err := w.cipher.Open(nil, nil, position, w.scope)
	if err == nil {
		err = proto.Unmarshal(plain, w.position)
	}
	if err != nil || w.position.Request == nil {
		return err
	}
	return proto.Unmarshal(w.position.GetRequest(), request)
}

// show returns the message for a result, and moves the position behind it. It returns nil if the result tells nothing new: an earlier
// stream has sent it, or only hidden fields have changed.
func (w *watch) show(u *dispatch.Update, lives dispatch.Lives) *adminv1.WatchCallResponse {
	last := w.position
	reply := new(adminv1.WatchCallResponse)
	err := u.Err
	if err == nil {
		if last.GetIsPage() && len(u.Payload) == 0 {
			return nil
		}
		reply.ReplyJson, err = w.encode(u.Reply)
	}
	if err != nil {
		reply.Code, reply.Error = connect.CodeOf(err).String(), err.Error()
		if e, ok := errors.AsType[*connect.Error](err); ok {
			reply.Error = e.Message()
		}
		reply.Error = strings.ToValidUTF8(reply.GetError(), "?")
	}
	hash := sha256.Sum256(fmt.Appendf(nil, "%q %q %q %q", reply.GetReplyJson(), reply.GetCode(), reply.GetError(), u.Next))
	if bytes.Equal(hash[:], last.GetHash()) {
		return nil
	}
	w.position = (&adminv1.WatchPosition{Request: last.Request, Hash: hash[:], IsPage: u.HasNext, Lives: []byte(lives)})
	if u.HasNext {
		w.position.Request = append([]byte{}, u.Next...) // not nil, also if it is empty
	} else if u.IsRestart {
		w.position.Request = nil
	}
	plain, _ := proto.Marshal(w.position) // it has no text that could be invalid
	reply.Position = w.cipher.Seal(nil, nil, plain, w.scope)
	return reply
}

// encode returns a reply without its hidden fields. Equal replies have the same text in all programs.
func (w *watch) encode(reply proto.Message) (string, error) {
	reply = proto.Clone(reply) // other readers have the same update
	column.Hide(reply.ProtoReflect(), w.types)
	text, err := protojson.MarshalOptions{Resolver: w.types, UseProtoNames: true}.Marshal(reply)
	var line bytes.Buffer
	if err == nil {
		err = json.Compact(&line, text)
	}
	if err != nil {
		return "", connect.Errorf(connect.CodeInternal, "the reply cannot be written as JSON: %v", err)
	}
	return line.String(), nil
}
