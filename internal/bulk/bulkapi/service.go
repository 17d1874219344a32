// Package bulkapi implements BulkService on one node, for all nodes. It reads the state store itself, and writes only through the owners
// of the actors. It remembers nothing between two requests.
package bulkapi

import (
	"cmp"
	"context"
	"errors"
	"sync"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/descriptorpb"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/gen/cajun/admin/v1/adminv1connect"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/admin/inspect"
	"github.com/cajun-go/cajun/internal/bulk/export"
	"github.com/cajun-go/cajun/internal/cluster/declared"
	"github.com/cajun-go/cajun/internal/ctxowner"
	"github.com/cajun-go/cajun/internal/schema"
	"github.com/cajun-go/cajun/internal/spec/protofile"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
)

const (
	// maxStepRows and maxStepBytes bound a step in each store, so that several ones fit into a request of the console.
	maxStepRows, maxStepBytes = 5000, 256 << 10
	// rowOverhead is more than a row takes in a step besides its key and its values.
	rowOverhead = 24
)

// Service implements BulkService. It does not check the caller.
type Service struct {
	adminv1connect.UnimplementedBulkServiceHandler
	// CheckHidden returns an error unless the caller may read and write fields with debug_redact. reason is a clause that tells why the
	// request needs that. If it is nil, each caller may. Set it before the first request.
	CheckHidden func(ctx context.Context, reason string) error

	node *inspect.Local
	// slots has one element for each actor that a request writes or calls now.
	slots chan struct{}
	// fences has the latest known state.Fence of each state.Shard, which saves a read.
	fences sync.Map
}

// New returns the service of a node. engine.InspectorOf gives its argument.
func New(node *inspect.Local) *Service {
	return &Service{node: node, slots: make(chan struct{}, writtenAtOnce)}
}

func invalid(format string, args ...any) error {
	return rpc.Refuse(connect.CodeInvalidArgument, "nothing was done, because "+format, args...).Err()
}

func refused(format string, args ...any) error {
	return rpc.FailedPrecondition("nothing was done, because "+format, args...).Err()
}

// unread returns the error of a request that cannot read the state store.
func unread(err error) error {
	if errors.Is(err, journal.ErrCorrupt) {
		return rpc.Refuse(connect.CodeDataLoss, "a stored actor cannot be read: %v", err).WithCause(err).Err()
	}
	return rpc.Unavailable("the state store cannot be read now: %v", err).WithCause(err).Err()
}

func (s *Service) checkStore() error {
	if s.node.State == nil {
		return refused("node %s has no state store: ask a node that has one, or use WithState", s.node.Node)
	}
	return nil
}

// checkWrites refuses a change that the cluster cannot make now.
func (s *Service) checkWrites(ctx context.Context) error {
	if _, isForeign := ctxowner.Foreign(ctx); isForeign || actor.IsInside(ctx) {
		return refused("this cannot be part of a handler or of Atomically: do it outside of actors, or in a step with its context")
	}
	return s.checkStore()
}

// info returns the kind with a full name or an alias. It refuses Cajun's own kinds.
func (s *Service) info(name string) (placement.KindInfo, error) {
	info, ok := s.node.Table.Kind(name)
	switch {
	case !ok:
		return info, rpc.Refuse(connect.CodeNotFound, "no node of cluster %q has ever hosted the kind %.300s", s.node.Cluster, name).Err()
	case export.IsCajuns(info):
		return info, refused("the kind %s belongs to Cajun itself", info.Identity)
	}
	return info, nil
}

// kind is a kind as its hosts declare it.
type kind struct {
	placement.KindInfo
	schema *schema.Kind
	// state is nil if the kind has none.
	state       protoreflect.MessageDescriptor
	collections map[uint32]*rowspec.Spec
}

// kinds has those of one request, by the names in it.
type kinds map[string]*kind

// kindsOf describes the kinds of some actors.
func (s *Service) kindsOf(ctx context.Context, actors []*adminv1.ActorSteps) (all kinds, err error) {
	all = make(kinds)
	for _, a := range actors {
		if all[a.GetKind()] == nil {
			all[a.GetKind()], err = s.kind(ctx, a.GetKind())
			if err != nil {
				return nil, err
			}
		}
	}
	return all, nil
}

// kind describes a kind that a live node hosts.
func (s *Service) kind(ctx context.Context, name string) (k *kind, err error) {
	k = &kind{collections: make(map[uint32]*rowspec.Spec)}
	k.KindInfo, err = s.info(name)
	if err != nil {
		return nil, err
	}
	k.schema, err = s.node.Kinds.Kind(ctx, name)
	if err != nil {
		return nil, err
	}
	if k.schema.HasState() {
		t, err := k.schema.State()
		if err != nil {
			return nil, err
		}
		k.state = t.Descriptor()
	}
	specs, err := k.schema.Collections()
	for _, spec := range specs {
		k.collections[spec.Number] = spec
	}
	return k, err
}

// checkKey refuses a key that no actor of the kind can have.
func checkKey(k placement.KindInfo, key string) *rpc.Failure {
	return cmp.Or(rpc.CheckKey(k.Identity, key), rpc.CheckHome(k.Identity, k.Home, key))
}

func idOf(k placement.KindInfo, key string) state.Actor {
	return state.Actor{Shard: state.Shard{Kind: k.Identity, Number: k.ShardOf(key)}, Key: key}
}

// peek reads an actor without its owner. Reads at the same time share the requests to the store.
func (s *Service) peek(ctx context.Context, id state.Actor) (state.Snapshot, error) {
	known, _ := s.fences.Load(id.Shard)
	guess, _ := known.(state.Fence)
	fence := guess
	stored, err := state.Peek(journal.WithFirstRows(ctx), s.node.State, id, &fence)
	if fence == (state.Fence{}) {
		return state.Snapshot{}, nil // the shard never had an actor
	}
	if err == nil && fence != guess {
		s.fences.Store(id.Shard, fence)
	}
	return stored, err
}

// PrepareImport implements the API.
func (s *Service) PrepareImport(ctx context.Context, r *adminv1.PrepareImportRequest) (*adminv1.PrepareImportResponse, error) {
	if err := s.checkWrites(ctx); err != nil {
		return nil, err
	}
	cluster, err := s.node.State.Cluster(ctx)
	if err != nil {
		return nil, unread(err)
	}
	limits := s.node.State.Limits()
	message := s.node.Calls.MaxMessage
	// The other half of the store's limits is for headers, the entry of the history, the reply, and the fields that a patch keeps.
	reply := &adminv1.PrepareImportResponse{ClusterId: cluster, NowNanos: s.node.Actors.Time.Now(),
		StepRows:  uint32(max(min(maxStepRows, limits.CollectionRows/2, message/4/rowOverhead), 1)),
		StepBytes: uint32(min(maxStepBytes, limits.Bytes/4, message/2))}
	for _, name := range r.GetKinds() {
		k, err := s.kind(ctx, name)
		if err != nil {
			return nil, err
		}
		files, err := k.files()
		if err != nil {
			return nil, rpc.Refuse(connect.CodeInternal, "the kind %s cannot be described: %v", name, err).Err()
		}
		schemas, err := s.schemasOf(ctx, k)
		if err != nil {
			return nil, unread(err)
		}
		reply.Kinds = append(reply.Kinds, &adminv1.ImportKind{Identity: k.Identity, Home: k.Home, Files: files, Schemas: schemas,
			Service: string(k.schema.Descriptor().FullName()), MethodIdentities: methodIdentities(s.node.View.Snapshot().Service(k.Identity))})
	}
	return reply, nil
}

// schemasOf returns the stored schemas of the data of a kind.
func (s *Service) schemasOf(ctx context.Context, k *kind) (all []*adminv1.PartSchema, _ error) {
	lineage, err := declared.Load(ctx, s.node.State, k.Identity)
	if err != nil {
		return nil, err
	}
	delete(lineage, declared.Service)

	for part, schemas := range lineage {
		for _, schema := range schemas {
			encoded, err := proto.Marshal(schema)
			if err != nil {
				return nil, err
			}
			all = append(all, &adminv1.PartSchema{Part: string(part), Schema: encoded})
		}
	}
	return all, nil
}

// methodIdentities returns the identities of the renamed methods of a service, by each of their names.
func methodIdentities(s *statev1.ServiceSchema) map[string]string {
	identities := make(map[string]string)
	for _, m := range s.GetMethods() {
		for _, name := range m.GetNames() {
			identities[name] = declared.NamesOf(m)[0]
		}
	}
	return identities
}

// files returns the encoded files of the service, the state and the rows, each behind those that it imports.
func (k *kind) files() ([]byte, error) {
	var roots []protoreflect.FileDescriptor
	if k.state != nil {
		roots = append(roots, k.state.ParentFile())
	}
	for _, spec := range k.collections {
		roots = append(roots, spec.Field.ParentFile())
	}
	set := new(descriptorpb.FileDescriptorSet)
	seen := make(map[string]bool)
	for _, f := range protofile.WithImports(append(roots, k.schema.Descriptor().ParentFile())...) {
		if seen[f.Path()] {
			continue
		}
		seen[f.Path()] = true

		set.File = append(set.File, protodesc.ToFileDescriptorProto(f))
	}
	return proto.MarshalOptions{Deterministic: true}.Marshal(set)
}
