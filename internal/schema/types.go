package schema

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/dynamicpb"
	"google.golang.org/protobuf/types/known/wrapperspb"

	// Every node knows the well-known types, whatever else its program has.
	_ "google.golang.org/protobuf/types/known/anypb"
	_ "google.golang.org/protobuf/types/known/fieldmaskpb"
	_ "google.golang.org/protobuf/types/known/structpb"
	_ "google.golang.org/protobuf/types/known/timestamppb"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/peer"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

const (
	// typeTimeout bounds the search for one type on all nodes.
	typeTimeout = 3 * time.Second
	// missingTypeTTL is how long a node remembers that no host knows a type.
	missingTypeTTL = time.Second
	// maxTypeHosts bounds how many nodes are asked for one type.
	maxTypeHosts = 3
	// typeTries is how often a node is asked for a type if no answer arrives. firstTypePause is how long the first
	// attempt waits, and maxTypePause how long the last one does.
	typeTries      = 3
	firstTypePause = 500 * time.Millisecond
	maxTypePause   = 2 * time.Second
	// maxTypeRequests bounds how many types are described for other nodes at the same time.
	maxTypeRequests = 4096
	// maxTypes bounds how many types are remembered per kind.
	maxTypes = 1024
)

// Types finds the types of messages that are packed in a google.protobuf.Any. It knows the types of
// the kind's schema and the well-known types. For other types it asks the nodes that host the kind,
// because their programs contain all types that their actors use. So the result is the same on
// every node.
//
// Its methods are safe for concurrent use. They wait for up to three seconds when a type is
// requested for the first time.
type Types struct {
	// registry is a *Registry. The interface hides it from the users of cajun.DynamicKind, see "Compile time" in docs/architecture.md.
	registry any
	identity string
	// schema has the types of a kind that is described by another node. It is nil if this program
	// describes the kind. Then Types knows all types of this program.
	schema *dynamicpb.Types

	mu    sync.Mutex
	found map[protoreflect.FullName]*foundType
}

// foundType is the result of a search for a type.
type foundType struct {
	done  chan struct{} // closed when the fields below are set
	typ   protoreflect.MessageType
	err   error
	until time.Time // the search may be repeated after this time if err is set
}

// Schema returns the types of the kind's schema. It is nil if this program describes the kind.
func (t *Types) Schema() *dynamicpb.Types { return t.schema }

// AtHand returns the types for which no other node has to be asked.
func (t *Types) AtHand() interface {
	protoregistry.MessageTypeResolver
	protoregistry.ExtensionTypeResolver
} {
	if t.schema != nil {
		return t.schema
	}
	return protoregistry.GlobalTypes
}

// FindMessageByName implements protoregistry.MessageTypeResolver.
func (t *Types) FindMessageByName(name protoreflect.FullName) (protoreflect.MessageType, error) {
	if t.schema != nil {
		if typ, err := t.schema.FindMessageByName(name); err == nil {
			return typ, nil
		}
	}
	if t.schema == nil || name.Parent() == "google.protobuf" {
		if typ, err := protoregistry.GlobalTypes.FindMessageByName(name); err == nil {
			return typ, nil
		}
	}
	return t.search(name)
}

// FindMessageByURL implements protoregistry.MessageTypeResolver.
func (t *Types) FindMessageByURL(url string) (protoreflect.MessageType, error) {
	return t.FindMessageByName(protoreflect.FullName(url[strings.LastIndexByte(url, '/')+1:]))
}

// FindExtensionByName implements protoregistry.ExtensionTypeResolver.
func (t *Types) FindExtensionByName(field protoreflect.FullName) (protoreflect.ExtensionType, error) {
	if t.schema != nil {
		return t.schema.FindExtensionByName(field)
	}
	return protoregistry.GlobalTypes.FindExtensionByName(field)
}

// FindExtensionByNumber implements protoregistry.ExtensionTypeResolver.
func (t *Types) FindExtensionByNumber(
	message protoreflect.FullName, field protoreflect.FieldNumber,
) (protoreflect.ExtensionType, error) {
	if t.schema != nil {
		return t.schema.FindExtensionByNumber(message, field)
	}
	return protoregistry.GlobalTypes.FindExtensionByNumber(message, field)
}

// search asks the hosts of the kind for a type. Concurrent searches for the same type share the
// result.
func (t *Types) search(name protoreflect.FullName) (protoreflect.MessageType, error) {
	if !name.IsValid() {
		return nil, protoregistry.NotFound // the name may come from a client of a gateway, and the link does not check it
	}
	r := t.registry.(*Registry)
	t.mu.Lock()
	f := t.found[name]
	if f == nil || f.expired() {
		if t.found == nil || len(t.found) >= maxTypes {
			t.found = make(map[protoreflect.FullName]*foundType)
		}
		f = &foundType{done: make(chan struct{})}
		t.found[name] = f
		r.Tasks.Go(func() {
			defer close(f.done)
			f.typ, f.err = t.fetch(name)
			f.until = time.Now().Add(missingTypeTTL)
		})
	}
	t.mu.Unlock()
	select {
	case <-f.done:
		return f.typ, f.err
	case <-r.Context.Done():
		return nil, protoregistry.NotFound
	}
}

// expired reports whether the hosts must be asked again.
func (f *foundType) expired() bool {
	select {
	case <-f.done:
		return f.err != nil && time.Now().After(f.until)
	default:
		return false
	}
}

// fetch asks the hosts of the kind one after the other.
func (t *Types) fetch(name protoreflect.FullName) (protoreflect.MessageType, error) {
	r := t.registry.(*Registry)
	ctx, cancel := context.WithTimeout(r.Context, typeTimeout)
	defer cancel()
	asked := 0
	for _, m := range describingMembers(t.identity, r.View.Snapshot(), nil) {
		if m.Session == r.Session.ID() {
			if typ, err := protoregistry.GlobalTypes.FindMessageByName(name); err == nil {
				return typ, nil // other hosts have another version of the program
			}
			continue
		}
		asked++
		if asked > maxTypeHosts || ctx.Err() != nil {
			break
		}
		typ, err := r.fetchType(ctx, m, t.identity, name)
		if err == nil {
			return typ, nil
		}
		r.Logger.Debug("a node does not describe a type", "peer", m.Name, "type", name, "error", err)
	}
	return nil, fmt.Errorf("no node that hosts %s knows the type %s", t.identity, name)
}

// fetchType asks a node for a type that its program contains.
func (r *Registry) fetchType(
	ctx context.Context, to member.Member, identity string, name protoreflect.FullName,
) (protoreflect.MessageType, error) {
	call := rpc.NodeCall(ctx, link.TaskCall, nil, rpc.TypeOf[*wrapperspb.BytesValue]())
	call.Kind, call.Key = identity, string(name)
	backoff := sleep.Backoff{First: firstTypePause, Longest: maxTypePause}
	for attempt := 1; ; attempt++ {
		call.Resend = backoff.Pause(attempt) // each attempt waits longer for the answer
		got := peer.Call(ctx, r.Peers.Peer(to.Session), call, nil)
		if got.Fail == nil {
			d, err := decode(got.Message.(*wrapperspb.BytesValue).GetValue())
			if err != nil {
				return nil, err
			}
			return dynamicpb.NewTypes(d.files).FindMessageByName(name)
		}
		if got.Fail.Outcome != guarantee.MaybeExecuted || attempt == typeTries || ctx.Err() != nil {
			return nil, got.Fail.Err()
		}
	}
}

// DescribeType answers a node that asks for a type that this program contains.
func (r *Registry) DescribeType(from *peer.Peer, id uint64, name protoreflect.FullName) {
	if r.requests.Add(1) > maxTypeRequests {
		r.requests.Add(-1)
		return // the caller asks again
	}
	r.Tasks.Go(func() {
		defer r.requests.Add(-1)
		typ, err := protoregistry.GlobalTypes.FindMessageByName(name)
		var schema []byte
		if err == nil {
			schema, err = encode(typ.Descriptor().ParentFile())
		}
		if err != nil {
			from.Respond(id, rpc.Failed(rpc.Refuse(connect.CodeNotFound, "node %s cannot describe the type %s: %v",
				r.Node, name, err)))
			return
		}
		from.Respond(id, rpc.Result{Message: wrapperspb.Bytes(schema)})
	})
}
